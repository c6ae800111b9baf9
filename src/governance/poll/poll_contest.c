/* See poll_contest.h. */
#include "governance/poll/poll_contest.h"

#include "common/base/memory.h"
#include "governance/poll/poll_conditions.h"
#include "governance/poll/tally_record.h"

#define CONTEST_VERSION 1u
#define CARRIED_VERSION 1u

enum sums_part {
    PART_CAST = 0,
    PART_CARRIED = 1
};

struct contest poll_contest(const struct poll *poll, uint32_t question)
{
    ASSERT(question < poll->question_count && poll->questions[question].option_count > 0);
    const struct poll_question *asked = &poll->questions[question];
    /* The voters of an imported poll were not offered "none of these". */
    const bool counts_none = poll->has_rules_8 && !poll->imported && poll_reveals_none(poll, asked);
    return (struct contest){.rule = &asked->policy.rule,
                            .options = asked->option_count,
                            .seats = asked->seats,
                            .withdrawn = asked->withdrawn,
                            .removed = asked->removed,
                            .counts_none = counts_none};
}

uint32_t poll_option_find(const struct poll *poll, const struct poll_question *question,
                          struct slice id)
{
    const struct poll_option *options = poll_options(poll, question);
    for (uint32_t i = 0; i < question->option_count; i++) {
        if (slice_equal(options[i].id, id)) {
            return i;
        }
    }
    return UINT32_MAX;
}

void poll_verdict_now(const struct poll *poll, uint32_t question, struct tally_verdict *verdict,
                      struct contest_result *result)
{
    poll_verdict_if(poll, question, poll_question_roll(poll, question).absent_halvings, verdict,
                    result);
}

void poll_verdict_if(const struct poll *poll, uint32_t question, uint32_t absent_halvings,
                     struct tally_verdict *verdict, struct contest_result *result)
{
    struct tally_roll roll = poll_question_roll(poll, question);
    roll.absent_halvings = absent_halvings;
    const struct poll_question *asked = &poll->questions[question];
    const struct tally_parts parts = poll_question_parts(poll, question);
    if (asked->option_count == 0) {
        tally_decide_parts(&parts, &asked->policy.rule, &roll, verdict);
        poll_conditions_decide(poll, question, absent_halvings, verdict);
        return;
    }
    struct contest contest = poll_conditions_contest(poll, question, absent_halvings);
    const struct poll_sums *sums = &poll->sums[asked->contest];
    const struct contest_parts contest_parts = {.tally = parts,
                                                .cast = &sums->cast,
                                                .carried = parts.carried != NULL ? &sums->carried
                                                                                 : NULL};
    struct contest_result own = {0};
    result = result == NULL ? &own : result;
    contest_decide(&contest_parts, &contest, &roll, result);
    poll_conditions_decide(poll, question, absent_halvings, &result->verdict);
    *verdict = result->verdict;
}

void poll_explain(const struct poll *poll, uint32_t question, const struct tally_verdict *verdict,
                  const struct contest_result *result, enum contest_wording wording,
                  char text[CONTEST_TEXT_BYTES])
{
    const struct poll_question *asked = &poll->questions[question];
    if (poll_conditions_explain(poll, question, verdict, text)) {
        return;
    }
    if (asked->option_count == 0) {
        tally_explain(verdict, &asked->policy.rule, text);
        return;
    }
    struct contest contest =
        poll_conditions_contest(poll, question, poll_question_roll(poll, question).absent_halvings);
    struct contest_sums sums = poll->sums[asked->contest].cast;
    struct slice ids[LIMIT_OPTIONS];
    contest_sum(&sums, &poll->sums[asked->contest].carried);
    for (uint32_t i = 0; i < asked->option_count; i++) {
        ids[i] = poll_options(poll, asked)[i].id;
    }
    contest_explain(result, &contest, &sums, ids, wording, text);
}

/* --- The record POLL --- */

void poll_clear_options(struct poll *poll)
{
    poll->option_count = 0;
    poll->contest_count = 0;
    poll->category = slice_of("", 0);
    poll->delegation_steps = 0;
    poll->delegation_quorum = false;
    poll->delegation_most = 0;
    poll->has_asked = false;
    memset(poll->asked, 0, sizeof poll->asked); /* an extension stores it */
    for (uint32_t i = 0; i < poll->question_count; i++) {
        poll->questions[i].option_count = 0;
        poll->questions[i].seats = 0;
        poll->questions[i].none = slice_of("", 0);
    }
}

/* The flags of a poll's delegations. */
#define DELEGATION_IN_QUORUM 1u
#define DELEGATION_HAS_MOST  2u /* `delegation_most` follows */

void poll_encode_options(struct buffer *buffer, const struct poll *poll)
{
    encode_slice(buffer, poll->category);
    encode_u8(buffer, (uint8_t)poll->delegation_steps);
    encode_u8(buffer, (uint8_t)((poll->delegation_quorum ? DELEGATION_IN_QUORUM : 0) |
                                (poll->delegation_most > 0 ? DELEGATION_HAS_MOST : 0)));
    if (poll->delegation_most > 0) {
        encode_u32(buffer, poll->delegation_most);
    }
    encode_bytes(buffer, poll->asked, sizeof poll->asked);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        encode_u8(buffer, (uint8_t)question->option_count);
        if (question->option_count == 0) {
            continue;
        }
        encode_u8(buffer, (uint8_t)question->seats);
        encode_u8(buffer, question->fixed_order ? 1 : 0);
        encode_slice(buffer, question->none);
        for (uint32_t j = 0; j < question->option_count; j++) {
            const struct poll_option *option = &poll_options(poll, question)[j];
            encode_slice(buffer, option->id);
            encode_slice(buffer, option->title);
            encode_slice(buffer, option->proposal);
            encode_u32(buffer, option->proposal_revision);
        }
    }
}

static void decode_contest(struct decoder *decoder, struct poll *poll,
                           struct poll_question *question)
{
    question->seats = decode_u8(decoder);
    question->fixed_order = decode_u8(decoder) != 0;
    question->none = decode_slice(decoder);
    question->first_option = poll->option_count;
    question->contest = poll->contest_count++;
    if (question->option_count > LIMIT_OPTIONS || question->seats < 1 ||
        question->seats > question->option_count ||
        poll->option_count + question->option_count > LIMIT_POLL_OPTIONS) {
        question->option_count = 0;
        decoder->failed = true;
        return;
    }
    for (uint32_t i = 0; i < question->option_count; i++) {
        struct poll_option *option = &poll->options[poll->option_count++];
        option->id = decode_slice(decoder);
        option->title = decode_slice(decoder);
        option->proposal = decode_slice(decoder);
        option->proposal_revision = decode_u32(decoder);
    }
}

void poll_decode_options(struct decoder *decoder, struct poll *poll)
{
    poll_clear_options(poll);
    poll->category = decode_slice(decoder);
    poll->delegation_steps = decode_u8(decoder);
    uint8_t flags = decode_u8(decoder);
    poll->delegation_quorum = (flags & DELEGATION_IN_QUORUM) != 0;
    if ((flags & DELEGATION_HAS_MOST) != 0) {
        poll->delegation_most = decode_u32(decoder);
    }
    decode_bytes(decoder, poll->asked, sizeof poll->asked);
    poll->has_asked = true;
    if (poll->delegation_steps > LIMIT_DELEGATION_STEPS) {
        decoder->failed = true;
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        struct poll_question *question = &poll->questions[i];
        question->option_count = decode_u8(decoder);
        if (question->option_count > 0) {
            decode_contest(decoder, poll, question);
        } else if (question->policy.rule.method > TALLY_SCORE) {
            decoder->failed = true;
        }
    }
}

/* --- The records CONTEST --- */

enum conclave_code poll_clear_sums(struct poll *poll)
{
    if (poll->contest_count > poll->sums_capacity) {
        struct poll_sums *sums = memory_resize(poll->sums, poll->contest_count * sizeof *sums);
        if (sums == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        poll->sums = sums;
        poll->sums_capacity = poll->contest_count;
    }
    if (poll->contest_count > 0) {
        memset(poll->sums, 0, poll->contest_count * sizeof *poll->sums);
    }
    poll->sums_dirty = 0;
    return CONCLAVE_OK;
}

/* Writes or reads each figure that the question's policy needs, in the order of the record. */
static void copy_figures(const struct contest *contest, struct contest_sums *sums,
                         const struct figure_record *record)
{
    const struct tally_rule *rule = contest->rule;
    uint32_t places = rule->method == TALLY_RANKED ? contest->options + rule->has_none : 0;
    for (uint32_t i = 0; i < contest->options; i++) {
        figures_copy(record, &sums->votes[i], 1);
        if (rule->has_veto) {
            figures_copy(record, &sums->vetoes[i], 1);
        }
        if (rule->has_experts) {
            figures_copy(record, &sums->approvals[i], 1);
            figures_copy(record, &sums->objections[i], 1);
        }
    }
    if (contest->counts_none) {
        figures_copy(record, &sums->none, 1);
    }
    for (uint32_t x = 0; x < places; x++) {
        for (uint32_t y = 0; y < places; y++) {
            if (x != y) {
                figures_copy(record, &sums->pairs[x][y], 1);
            }
        }
    }
}

void poll_encode_sums(struct buffer *buffer, const struct contest *contest,
                      struct contest_sums *sums)
{
    copy_figures(contest, sums, &(struct figure_record){.written = buffer});
}

void poll_decode_sums(struct decoder *decoder, const struct contest *contest,
                      struct contest_sums *sums)
{
    copy_figures(contest, sums, &(struct figure_record){.read = decoder});
}

static void sums_key(struct key *key, const struct poll *poll, uint32_t question,
                     enum sums_part part)
{
    key_of_u32(key, KEY_CONTEST, poll->number);
    key_u8(key, (uint8_t)question);
    key_u8(key, (uint8_t)part);
}

static enum conclave_code save_sums(struct machine_context *context, const struct poll *poll,
                                    uint32_t question, enum sums_part part)
{
    struct contest contest = poll_contest(poll, question);
    struct poll_sums *sums = &poll->sums[poll->questions[question].contest];
    struct buffer *record = record_begin(context, CONTEST_VERSION);
    poll_encode_sums(record, &contest, part == PART_CAST ? &sums->cast : &sums->carried);
    struct key key;
    sums_key(&key, poll, question, part);
    return store_put(context->transaction, &key, record);
}

/* Loads the sums of one question. There is no record before the first ballot. */
static enum conclave_code load_sums(struct kv_transaction *transaction, struct poll *poll,
                                    uint32_t question, enum sums_part part)
{
    struct key key;
    struct slice value;
    sums_key(&key, poll, question, part);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct contest contest = poll_contest(poll, question);
    struct poll_sums *sums = &poll->sums[poll->questions[question].contest];
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    poll_decode_sums(&decoder, &contest, part == PART_CAST ? &sums->cast : &sums->carried);
    return decoder_done(&decoder) && version == CONTEST_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code poll_save_sums(struct machine_context *context, struct poll *poll)
{
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        if (question->option_count > 0 && (poll->sums_dirty >> question->contest & 1u) != 0) {
            code = save_sums(context, poll, i, PART_CAST);
        }
    }
    poll->sums_dirty = code == CONCLAVE_OK ? 0 : poll->sums_dirty;
    return code;
}

/* --- The record CARRIED --- */

enum conclave_code poll_save_carried(struct machine_context *context, const struct poll *poll)
{
    const struct poll_carried *carried = &poll->carried;
    struct buffer *record = record_begin(context, CARRIED_VERSION);
    encode_u64(record, carried->heads);
    encode_u64(record, carried->weight);
    for (uint32_t i = 0; i < poll_carry_results(poll); i++) {
        encode_u64(record, carried->lost[i]);
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        tally_encode(record, &carried->tallies[i]);
    }
    struct key key;
    key_of_u32(&key, KEY_CARRIED, poll->number);
    TRY(store_put(context->transaction, &key, record));
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (poll->questions[i].option_count > 0) {
            TRY(save_sums(context, poll, i, PART_CARRIED));
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code load_carried(struct kv_transaction *transaction, struct poll *poll)
{
    struct poll_carried *carried = &poll->carried;
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_CARRIED, poll->number);
    TRY(store_get_known(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    carried->heads = decode_u64(&decoder);
    carried->weight = decode_u64(&decoder);
    for (uint32_t i = 0; i < poll_carry_results(poll); i++) {
        carried->lost[i] = decode_u64(&decoder);
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        tally_decode(&decoder, &carried->tallies[i]);
    }
    if (!decoder_done(&decoder) || version != CARRIED_VERSION) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (poll->questions[i].option_count > 0) {
            TRY(load_sums(transaction, poll, i, PART_CARRIED));
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code poll_load_sums(struct kv_transaction *transaction, struct poll *poll)
{
    enum conclave_code code = poll_clear_sums(poll);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < poll->question_count; i++) {
        if (poll->questions[i].option_count > 0) {
            code = load_sums(transaction, poll, i, PART_CAST);
        }
    }
    bool has_carried = poll->delegation_steps > 0 && poll->state == POLL_STATE_CLOSED;
    if (!has_carried) {
        poll->carried.heads = 0;
        return code;
    }
    return code == CONCLAVE_OK ? load_carried(transaction, poll) : code;
}
