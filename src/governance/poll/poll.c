/* The records of polls. poll_hold.c manages the current poll. */
#include "governance/poll/poll.h"

#include "common/base/memory.h"
#include "governance/poll/meter_store.h"
#include "governance/poll/poll_conditions.h"
#include "governance/poll/poll_contest.h"
#include "governance/poll/poll_record.h"
#include "governance/poll/tally_record.h"

/* Versions of the stored records. POLL: 2 adds the roll, which polls may share, 3 the options,
 * delegations and the hash of the questions, 4 the fields for a constitution, 5 extensions and
 * withdrawals. 6 is like 5, and tells that the poll has a record HIDDEN. PROGRESS: 2 adds the
 * number of roll changes, 3 the chair who ended the poll early, 4 `overruled`. Each record is
 * written in the earliest version that can hold it. */
#define POLL_HIDDEN_VERSION 6u
#define POLL_VERSION        6u
#define PROGRESS_VERSION    4u

const char *poll_state_name(enum poll_state state)
{
    static const char *const names[] = {"open", "closed", "cancelled"};
    ASSERT(state >= POLL_STATE_OPEN && state <= POLL_STATE_CANCELLED);
    return names[state - POLL_STATE_OPEN];
}

const char *poll_closed_by_name(enum poll_closed_by by)
{
    static const char *const names[] = {NULL, "deadline", "settled", "chair", "cancelled"};
    ASSERT(by <= POLL_BY_CANCEL);
    return names[by];
}

struct poll *poll_new(void)
{
    struct poll *poll = memory_allocate(sizeof *poll);
    if (poll != NULL) {
        memset(poll, 0, offsetof(struct poll, options));
        buffer_init(&poll->bytes, KV_VALUE_BYTES);
        buffer_init(&poll->progress_bytes, KV_VALUE_BYTES);
    }
    return poll;
}

void poll_free(struct poll *poll)
{
    if (poll != NULL) {
        buffer_close(&poll->bytes);
        buffer_close(&poll->progress_bytes);
        memory_free(poll->sums);
        memory_free(poll->meters);
        memory_free(poll);
    }
}

void poll_clear(struct poll *poll)
{
    ASSERT(!poll->dirty);
    struct buffer bytes = poll->bytes;
    struct buffer progress_bytes = poll->progress_bytes;
    struct poll_sums *sums = poll->sums;
    uint32_t sums_capacity = poll->sums_capacity;
    struct meter *meters = poll->meters;
    uint32_t meter_capacity = poll->meter_capacity;
    memset(poll, 0, offsetof(struct poll, options));
    poll->meters = meters;
    poll->meter_capacity = meter_capacity;
    poll->bytes = bytes;
    poll->progress_bytes = progress_bytes;
    poll->sums = sums;
    poll->sums_capacity = sums_capacity;
}

enum conclave_code poll_find(struct kv_transaction *transaction, struct slice id, uint32_t *number)
{
    if (id.size == 0 || id.size > LIMIT_ID_BYTES) {
        return CONCLAVE_NOT_FOUND;
    }
    struct key key;
    key_of_id(&key, KEY_POLL_ID, id);
    return store_get_u32(transaction, &key, number);
}

/* --- The record POLL --- */

static void encode_question(struct buffer *buffer, const struct poll_question *question)
{
    encode_slice(buffer, question->id);
    encode_slice(buffer, question->title);
    encode_slice(buffer, question->proposal);
    encode_u32(buffer, question->proposal_revision);
    encode_slice(buffer, question->policy_id);
    encode_u32(buffer, question->policy_version);
    encode_slice(buffer, question->supersedes);
    encode_u8(buffer, question->veto_label);
    encode_u8(buffer, question->expert_label);
    policy_encode(buffer, &question->policy);
}

static void decode_question(struct decoder *decoder, struct poll *poll,
                            struct poll_question *question)
{
    question->id = decode_slice(decoder);
    question->title = decode_slice(decoder);
    question->proposal = decode_slice(decoder);
    question->proposal_revision = decode_u32(decoder);
    question->policy_id = decode_slice(decoder);
    question->policy_version = decode_u32(decoder);
    question->supersedes = decode_slice(decoder);
    question->veto_label = decode_u8(decoder);
    question->expert_label = decode_u8(decoder);
    policy_decode(decoder, &question->policy);
    bool veto_known = question->policy.rule.has_veto ? question->veto_label < poll->veto_class_count
                                                     : question->veto_label == POLL_NO_LABEL;
    bool expert_known = question->policy.rule.has_experts
                            ? question->expert_label < poll->domain_count
                            : question->expert_label == POLL_NO_LABEL;
    if (!veto_known || !expert_known) {
        decoder->failed = true;
    }
}

static void encode_roll_labels(struct buffer *buffer, uint32_t count, const struct slice *labels,
                               const uint64_t *heads)
{
    encode_u8(buffer, (uint8_t)count);
    for (uint32_t i = 0; i < count; i++) {
        encode_slice(buffer, labels[i]);
        encode_u64(buffer, heads[i]);
    }
}

static uint32_t decode_roll_labels(struct decoder *decoder, struct slice *labels, uint64_t *heads)
{
    uint32_t count = decode_u8(decoder);
    if (count > LIMIT_QUESTIONS) {
        decoder->failed = true;
        return 0;
    }
    for (uint32_t i = 0; i < count; i++) {
        labels[i] = decode_slice(decoder);
        heads[i] = decode_u64(decoder);
    }
    return count;
}

static bool has_changes(const struct poll *poll)
{
    bool has = poll->extend_ms > 0 || poll->extensions > 0;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        has = has || poll->questions[i].withdrawn != 0 || poll->questions[i].removed != 0;
    }
    return has;
}

/* A poll from before state machine version 4 has no hash of its questions, but can be extended. */
static void encode_changes(struct buffer *buffer, const struct poll *poll)
{
    encode_u8(buffer, poll->has_asked ? 1 : 0);
    encode_u64(buffer, poll->extend_ms);
    encode_u8(buffer, (uint8_t)poll->extensions);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        encode_u32(buffer, poll->questions[i].withdrawn);
        if (poll->has_rules_8) {
            encode_u32(buffer, poll->questions[i].removed);
        }
    }
}

static void decode_changes(struct decoder *decoder, bool stored, struct poll *poll)
{
    poll->has_asked = stored ? decode_u8(decoder) != 0 : poll->has_asked;
    poll->extend_ms = stored ? decode_u64(decoder) : 0;
    poll->extensions = stored ? decode_u8(decoder) : 0;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        poll->questions[i].withdrawn = stored ? decode_u32(decoder) : 0;
        poll->questions[i].removed = stored && poll->has_rules_8 ? decode_u32(decoder) : 0;
    }
}

/* Reads the conditions of the options, and finds out whether the poll needs meters. */
static void decode_conditions(struct decoder *decoder, bool stored, struct poll *poll)
{
    poll->metered = false;
    for (uint32_t i = 0; i < poll->option_count; i++) {
        struct condition_list *conditions = &poll->options[i].conditions;
        conditions->count = 0;
        if (stored) {
            condition_list_decode(decoder, CONDITION_OF_VOTE, conditions);
        }
        poll->metered = poll->metered || conditions->count > 0;
    }
    for (uint32_t i = 0; stored && i < poll->question_count; i++) {
        poll->metered = poll->metered || policy_has_conditions(&poll->questions[i].policy);
    }
}

void poll_encode(struct buffer *buffer, const struct poll *poll)
{
    uint8_t version = poll_is_hidden(poll)         ? POLL_HIDDEN_VERSION
                      : has_changes(poll)          ? 5
                      : poll->constitution > 0     ? 4
                      : poll->has_asked            ? 3
                      : poll->roll != poll->number ? 2
                                                   : 1;
    encode_u8(buffer, version);
    encode_u32(buffer, poll->number);
    if (version > 1) {
        encode_u32(buffer, poll->roll);
    }
    encode_slice(buffer, poll->id);
    encode_slice(buffer, poll->title);
    encode_slice(buffer, poll->author);
    encode_u64(buffer, poll->index);
    encode_u64(buffer, poll->opened_at_ms);
    encode_u64(buffer, poll->closes_at_ms);
    encode_u8(buffer, poll->imported ? 1 : 0);
    encode_slice(buffer, poll->imported_source);
    encode_bytes(buffer, poll->imported_sha256, POLL_SHA256_BYTES);
    labels_encode(buffer, &poll->electorate);
    encode_u8(buffer, (poll->early_close ? 1 : 0) | (poll->ends_when_complete ? 2 : 0) |
                          (poll->asks_time_back ? 4 : 0) | (poll->has_lost_time ? 8 : 0) |
                          (poll->was_restored ? 16 : 0) | (poll->ends_with_room ? 32 : 0) |
                          (poll->presider_extends ? 64 : 0) | (poll->has_rules_8 ? 128 : 0));
    encode_u64(buffer, poll->min_open_ms);
    encode_u64(buffer, poll->roll_heads);
    encode_u64(buffer, poll->roll_weight);
    encode_roll_labels(buffer, poll->veto_class_count, poll->veto_classes, poll->veto_heads);
    encode_roll_labels(buffer, poll->domain_count, poll->domains, poll->expert_heads);
    ASSERT(poll->question_count > 0 && poll->question_count <= LIMIT_QUESTIONS);
    encode_u8(buffer, (uint8_t)poll->question_count);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        encode_question(buffer, &poll->questions[i]);
    }
    if (version > 2) {
        poll_encode_options(buffer, poll);
    }
    if (version > 3) {
        encode_u32(buffer, poll->constitution);
        encode_u8(buffer, (uint8_t)poll->pool);
        encode_u32(buffer, poll->recused);
        encode_u32(buffer, poll->call);
        for (uint32_t i = 0; i < poll->option_count; i++) {
            condition_list_encode(buffer, &poll->options[i].conditions);
        }
    }
    if (version > 4) {
        encode_changes(buffer, poll);
    }
}

/* Decodes the start of a record POLL: its version, and the fields up to `imported`. */
static enum conclave_code decode_head(struct decoder *decoder, struct poll *poll, uint8_t *found)
{
    uint8_t version = decode_u8(decoder);
    *found = version;
    if (version < 1 || version > POLL_VERSION) {
        return CONCLAVE_CORRUPT;
    }
    poll->number = decode_u32(decoder);
    poll->roll = version == 1 ? poll->number : decode_u32(decoder);
    poll->id = decode_slice(decoder);
    poll->title = decode_slice(decoder);
    poll->author = decode_slice(decoder);
    poll->index = decode_u64(decoder);
    poll->opened_at_ms = decode_u64(decoder);
    poll->closes_at_ms = decode_u64(decoder);
    poll->imported = decode_u8(decoder) != 0;
    return decoder->failed ? CONCLAVE_CORRUPT : CONCLAVE_OK;
}

enum conclave_code poll_decode(struct poll *poll, struct slice record)
{
    buffer_clear(&poll->bytes);
    buffer_append(&poll->bytes, record.data, record.size);
    if (poll->bytes.status != CONCLAVE_OK) {
        return poll->bytes.status;
    }
    struct decoder decoder = decoder_of(buffer_slice(&poll->bytes));
    uint8_t version;
    TRY(decode_head(&decoder, poll, &version));
    poll->imported_source = decode_slice(&decoder);
    decode_bytes(&decoder, poll->imported_sha256, POLL_SHA256_BYTES);
    labels_decode(&decoder, &poll->electorate);
    uint8_t closing = decode_u8(&decoder);
    poll->early_close = (closing & 1u) != 0;
    poll->ends_when_complete = (closing & 2u) != 0;
    poll->asks_time_back = (closing & 4u) != 0;
    poll->has_lost_time = (closing & 8u) != 0;
    poll->was_restored = (closing & 16u) != 0;
    poll->ends_with_room = (closing & 32u) != 0;
    poll->presider_extends = (closing & 64u) != 0;
    poll->has_rules_8 = (closing & 128u) != 0;
    poll->is_postal = false;
    poll->min_open_ms = decode_u64(&decoder);
    poll->roll_heads = decode_u64(&decoder);
    poll->roll_weight = decode_u64(&decoder);
    poll->veto_class_count = decode_roll_labels(&decoder, poll->veto_classes, poll->veto_heads);
    poll->domain_count = decode_roll_labels(&decoder, poll->domains, poll->expert_heads);
    poll->question_count = decode_u8(&decoder);
    if (poll->question_count == 0 || poll->question_count > LIMIT_QUESTIONS) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        decode_question(&decoder, poll, &poll->questions[i]);
    }
    if (version > 2) {
        poll_decode_options(&decoder, poll);
    } else {
        poll_clear_options(poll);
    }
    poll->constitution = version > 3 ? decode_u32(&decoder) : 0;
    poll->pool = version > 3 ? decode_u8(&decoder) : POLL_POOL_COMMON;
    poll->recused = version > 3 ? decode_u32(&decoder) : 0;
    poll->call = version > 3 ? decode_u32(&decoder) : 0;
    decode_conditions(&decoder, version > 3, poll);
    decode_changes(&decoder, version > 4, poll);
    return decoder_done(&decoder) && poll->pool <= POLL_POOL_APPLICATION ? CONCLAVE_OK
                                                                         : CONCLAVE_CORRUPT;
}

/* --- The record PROGRESS --- */

void poll_encode_progress(struct buffer *buffer, const struct poll *poll)
{
    bool counts_changes = poll->roll_changes != POLL_CHANGES_ALL;
    bool ended_early = poll->ended_by.size > 0;
    uint8_t version = poll->can_overrule ? PROGRESS_VERSION
                      : ended_early      ? 3
                      : counts_changes   ? 2
                                         : 1;
    encode_u8(buffer, version);
    encode_u8(buffer, (uint8_t)poll->state);
    encode_u8(buffer, (uint8_t)poll->closed_by);
    encode_u64(buffer, poll->closed_at_ms);
    encode_u64(buffer, poll->closed_index);
    encode_slice(buffer, poll->reason);
    encode_u64(buffer, poll->due_ms);
    encode_u8(buffer, poll->settled ? 1 : 0);
    encode_u32(buffer, poll->voters);
    encode_u64(buffer, poll->cast_heads);
    encode_u64(buffer, poll->cast_weight);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        tally_encode(buffer, &poll->counts[i].tally);
        encode_u64(buffer, poll->counts[i].veto_heads);
        encode_u64(buffer, poll->counts[i].expert_heads);
    }
    if (version > 1) {
        encode_u32(buffer, poll->roll_changes);
    }
    if (version > 2) {
        encode_slice(buffer, poll->ended_by);
    }
    if (version > 3) {
        encode_u32(buffer, poll->overruled);
    }
}

static enum conclave_code decode_progress(struct poll *poll, struct slice record)
{
    buffer_clear(&poll->progress_bytes);
    buffer_append(&poll->progress_bytes, record.data, record.size);
    if (poll->progress_bytes.status != CONCLAVE_OK) {
        return poll->progress_bytes.status;
    }
    struct decoder decoder = decoder_of(buffer_slice(&poll->progress_bytes));
    uint8_t version = decode_u8(&decoder);
    poll->state = decode_u8(&decoder);
    poll->closed_by = decode_u8(&decoder);
    poll->closed_at_ms = decode_u64(&decoder);
    poll->closed_index = decode_u64(&decoder);
    poll->reason = decode_slice(&decoder);
    poll->due_ms = decode_u64(&decoder);
    poll->settled = decode_u8(&decoder) != 0;
    poll->voters = decode_u32(&decoder);
    poll->cast_heads = decode_u64(&decoder);
    poll->cast_weight = decode_u64(&decoder);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        tally_decode(&decoder, &poll->counts[i].tally);
        poll->counts[i].veto_heads = decode_u64(&decoder);
        poll->counts[i].expert_heads = decode_u64(&decoder);
    }
    poll->roll_changes = version == 1 ? POLL_CHANGES_ALL : decode_u32(&decoder);
    poll->ended_by = version < 3 ? slice_of("", 0) : decode_slice(&decoder);
    poll->can_overrule = version > 3;
    poll->overruled = poll->can_overrule ? decode_u32(&decoder) : 0;
    poll->isolated = 0;
    bool whole = decoder_done(&decoder) && version >= 1 && version <= PROGRESS_VERSION &&
                 poll->state >= POLL_STATE_OPEN && poll->state <= POLL_STATE_CANCELLED &&
                 poll->closed_by <= POLL_BY_CANCEL;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

/* Sets poll->hidden, given the poll's record POLL. */
static enum conclave_code load_hidden(struct kv_transaction *transaction, struct slice record,
                                      struct poll *poll)
{
    if (record.data[0] == POLL_HIDDEN_VERSION) {
        enum conclave_code code = poll_hidden_load(transaction, poll->id, &poll->hidden);
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    if (poll_is_hidden(poll)) {
        poll->hidden = (struct poll_hidden){0};
    }
    return CONCLAVE_OK;
}

enum conclave_code poll_load(struct kv_transaction *transaction, uint32_t number, struct poll *poll)
{
    ASSERT(!poll->dirty);
    poll->held = false;
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_POLL, number);
    TRY(store_get_known(transaction, &key, &value));
    TRY(poll_decode(poll, value));
    TRY(load_hidden(transaction, value, poll));
    key_of_u32(&key, KEY_PROGRESS, number);
    TRY(store_get_known(transaction, &key, &value));
    TRY(decode_progress(poll, value));
    TRY(poll_load_sums(transaction, poll));
    if (poll->metered) {
        TRY(meters_load(transaction, poll));
    }
    poll->held = true;
    return CONCLAVE_OK;
}

enum conclave_code poll_load_head(struct kv_transaction *transaction, uint32_t number,
                                  struct poll *poll)
{
    ASSERT(!poll->dirty);
    poll->held = false;
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_POLL, number);
    TRY(store_get_known(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version;
    TRY(decode_head(&decoder, poll, &version));
    return load_hidden(transaction, value, poll);
}

/* --- Sums --- */

struct tally_roll poll_question_roll(const struct poll *poll, uint32_t question)
{
    ASSERT(question < poll->question_count);
    const struct poll_question *asked = &poll->questions[question];
    struct tally_roll roll = {.heads = poll->roll_heads,
                              .weight = poll->roll_weight,
                              .overruled = poll->overruled,
                              .absent_halvings = poll->call > 1 ? poll->call - 1 : 0};
    if (asked->veto_label != POLL_NO_LABEL) {
        roll.veto_heads = poll->veto_heads[asked->veto_label];
    }
    if (asked->expert_label != POLL_NO_LABEL) {
        roll.expert_heads = poll->expert_heads[asked->expert_label];
    }
    return roll;
}

struct tally_parts poll_question_parts(const struct poll *poll, uint32_t question)
{
    return (struct tally_parts){
        .cast = &poll->counts[question].tally,
        .carried = poll->carried.heads > 0 ? &poll->carried.tallies[question] : NULL,
        .carried_in_quorum = poll->delegation_quorum};
}

void poll_judge_quorum(const struct poll *poll, uint32_t question, struct tally_verdict *verdict)
{
    const struct tally_roll roll = poll_question_roll(poll, question);
    const struct tally turnout = {.abstain_heads = poll->cast_heads,
                                  .abstain_weight = poll->cast_weight};
    const struct tally_parts parts = {
        .cast = poll_hides_answers(poll) ? &turnout : &poll->counts[question].tally};
    struct tally_verdict gates;
    const struct tally_rule *rule = &poll->questions[question].policy.rule;
    tally_decide_gates(&parts, rule, &roll, &gates);
    verdict->quorum_have = gates.quorum_have;
    verdict->quorum_of = gates.quorum_of;
    verdict->quorum_met = rule->quorum != TALLY_QUORUM_NONE
                              ? gates.quorum_met
                              : !poll_conditions_lack_quorum(poll, question, NULL);
}

uint64_t poll_quorum_missing(const struct poll *poll, uint32_t question)
{
    const struct tally_rule *rule = &poll->questions[question].policy.rule;
    struct tally_verdict verdict = {0};
    uint64_t absent = 0;
    if (rule->quorum != TALLY_QUORUM_WEIGHT) {
        (void)poll_conditions_lack_quorum(poll, question, &absent);
    }
    if (rule->quorum == TALLY_QUORUM_NONE) {
        return absent;
    }
    poll_judge_quorum(poll, question, &verdict);
    uint64_t missing = tally_quorum_missing(&verdict, rule);
    return missing > absent ? missing : absent;
}

struct tally_outstanding poll_question_outstanding(const struct poll *poll, uint32_t question)
{
    struct tally_roll roll = poll_question_roll(poll, question);
    const struct poll_count *count = &poll->counts[question];
    ASSERT(poll->cast_heads <= roll.heads && poll->cast_weight <= roll.weight);
    ASSERT(count->veto_heads <= roll.veto_heads && count->expert_heads <= roll.expert_heads);
    return (struct tally_outstanding){.heads = roll.heads - poll->cast_heads,
                                      .weight = roll.weight - poll->cast_weight,
                                      .veto_heads = roll.veto_heads - count->veto_heads,
                                      .expert_heads = roll.expert_heads - count->expert_heads};
}

uint32_t poll_question_find(const struct poll *poll, struct slice id)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (slice_equal(poll->questions[i].id, id)) {
            return i;
        }
    }
    return UINT32_MAX;
}
