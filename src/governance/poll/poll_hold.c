/* Manages the current poll while a batch is applied, and the keys of polls in POLL_STATE and
 * DUE. */
#include "common/base/seeded.h"
#include "governance/poll/meter_store.h"
#include "governance/poll/poll.h"
#include "governance/poll/poll_conditions.h"
#include "governance/poll/poll_contest.h"
#include "governance/poll/poll_record.h"
#include "governance/tally/meter.h"

enum conclave_code poll_put_state(struct kv_transaction *transaction, const struct poll *poll)
{
    struct key key;
    key_begin(&key, KEY_POLL_STATE);
    key_u8(&key, (uint8_t)poll->state);
    key_bytes(&key, poll->id);
    return store_put_u32(transaction, &key, poll->number);
}

enum conclave_code poll_move_state(struct kv_transaction *transaction, const struct poll *poll,
                                   enum poll_state was)
{
    ASSERT(was != poll->state);
    struct key key;
    key_begin(&key, KEY_POLL_STATE);
    key_u8(&key, (uint8_t)was);
    key_bytes(&key, poll->id);
    TRY(store_remove(transaction, &key));
    return poll_put_state(transaction, poll);
}

static void due_key(struct key *key, uint64_t due_ms, uint32_t number)
{
    key_of_u64(key, KEY_DUE, due_ms);
    key_u32(key, number);
}

enum conclave_code poll_put_due(struct kv_transaction *transaction, const struct poll *poll)
{
    struct key key;
    due_key(&key, poll->due_ms, poll->number);
    return kv_put(transaction, key_slice(&key), poll->id);
}

enum conclave_code poll_remove_due(struct kv_transaction *transaction, const struct poll *poll)
{
    struct key key;
    due_key(&key, poll->due_ms, poll->number);
    return store_remove(transaction, &key);
}

enum conclave_code poll_move_due(struct kv_transaction *transaction, struct poll *poll,
                                 uint64_t due_ms)
{
    enum conclave_code code = poll_remove_due(transaction, poll);
    poll->due_ms = due_ms;
    poll->dirty = true;
    return code == CONCLAVE_OK ? poll_put_due(transaction, poll) : code;
}

enum conclave_code poll_save_changed(struct machine_context *context, struct poll *poll)
{
    struct key key;
    key_of_u32(&key, KEY_POLL, poll->number);
    buffer_clear(&context->record);
    poll_encode(&context->record, poll);
    enum conclave_code code = store_put(context->transaction, &key, &context->record);
    poll->settled = false; /* poll_flush finds out again */
    return code == CONCLAVE_OK ? poll_move_due(context->transaction, poll, poll_regular_due(poll))
                               : code;
}

/* Finds the poll's key in the index DUE by a scan, without loading the poll. Returns NOT_FOUND if
 * the poll is not open. */
static enum conclave_code find_due(struct kv_transaction *transaction, struct slice id,
                                   uint64_t *due_ms, uint32_t *number)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    struct slice found;
    key_begin(&prefix, KEY_DUE);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    do {
        code = scan_next(transaction, &scan, &rest, &found);
    } while (code == CONCLAVE_OK && !slice_equal(found, id));
    if (code != CONCLAVE_OK) {
        return code;
    }
    if (rest.size != sizeof *due_ms + sizeof *number) {
        return CONCLAVE_CORRUPT;
    }
    *due_ms = load_be64(rest.data);
    *number = load_be32(rest.data + sizeof *due_ms);
    return CONCLAVE_OK;
}

enum conclave_code poll_let_wait(struct machine_context *context, struct slice id)
{
    uint64_t due_ms;
    uint32_t number;
    enum conclave_code code = find_due(context->transaction, id, &due_ms, &number);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    if (context->poll->held && context->poll->number == number) {
        context->poll->due_ms = POLL_DUE_NEVER;
    }
    struct key key;
    due_key(&key, due_ms, number);
    TRY(store_remove(context->transaction, &key));
    due_key(&key, POLL_DUE_NEVER, number);
    return kv_put(context->transaction, key_slice(&key), id);
}

enum conclave_code poll_find_waiting(struct kv_transaction *transaction, uint32_t number,
                                     bool *waits)
{
    struct key key;
    due_key(&key, POLL_DUE_NEVER, number);
    return store_has(transaction, &key, waits);
}

enum conclave_code poll_hold_number(struct machine_context *context, uint32_t number,
                                    struct poll **poll)
{
    struct poll *held = context->poll;
    *poll = held;
    if (held->held && held->number == number) {
        context->parts->uses_poll = true;
        return CONCLAVE_OK;
    }
    TRY(poll_flush(context));
    context->parts->uses_poll = true;
    TRY(poll_load(context->transaction, number, held));
    bool waits = false; /* poll_let_wait changes only the index DUE, not the poll's record */
    TRY(poll_find_waiting(context->transaction, number, &waits));
    held->due_ms = waits ? POLL_DUE_NEVER : held->due_ms;
    return CONCLAVE_OK;
}

enum conclave_code poll_hold(struct machine_context *context, struct slice id, struct poll **poll)
{
    *poll = context->poll;
    if (context->poll->held && slice_equal(context->poll->id, id)) {
        context->parts->uses_poll = true;
        return CONCLAVE_OK;
    }
    uint32_t number;
    enum conclave_code code = poll_find(context->transaction, id, &number);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_POLL_UNKNOWN, .poll = id);
    }
    return code == CONCLAVE_OK ? poll_hold_number(context, number, poll) : code;
}

/* Returns whether no missing ballot can change the outcome, if the others stay as they are.
 *
 * An expert's approval in an earlier review counts until the expert's ballot replaces it, which
 * tally_settled does not know. So while missing experts matter, only an outcome that comes before
 * their rule is settled. */
static bool is_beyond_missing(const struct poll *poll, uint32_t question)
{
    const struct tally_rule *rule = &poll->questions[question].policy.rule;
    const struct tally *tally = &poll->counts[question].tally;
    const struct tally_roll roll = poll_question_roll(poll, question);
    struct tally_outstanding outstanding = poll_question_outstanding(poll, question);
    struct tally_verdict verdict;
    tally_decide(tally, rule, &roll, &verdict);
    bool experts_matter =
        (verdict.outcome == TALLY_PASSED || verdict.outcome == TALLY_EXPERTS_MISSING) &&
        tally->objections <= rule->expert_objections;
    if (outstanding.expert_heads > 0 && experts_matter) {
        return false;
    }
    outstanding.expert_heads = 0;
    return tally_settled(tally, rule, &roll, &outstanding);
}

/* Returns whether all who attend the poll's meeting have voted, and the quorum is met. */
static bool has_room_voted(const struct poll *poll, uint32_t question)
{
    const struct meter_cell *all = &poll->meters[question].cast[0];
    struct tally_verdict verdict;
    if (poll->cast_heads == 0 || all->of[MEASURE_PRESENT][CONDITION_HEADS] > poll->cast_heads) {
        return false;
    }
    poll_verdict_now(poll, question, &verdict, NULL);
    return verdict.outcome != TALLY_NO_QUORUM;
}

static bool is_settled(const struct poll *poll, uint32_t question)
{
    const struct poll_question *asked = &poll->questions[question];
    if (poll->ends_with_room) {
        return has_room_voted(poll, question);
    }
    if (policy_closes_both_ways(&asked->policy)) {
        return poll_conditions_close(poll, question) ||
               (asked->option_count == 0 && is_beyond_missing(poll, question));
    }
    if (!asked->policy.early_close) {
        return poll_conditions_close(poll, question);
    }
    struct tally_roll roll = poll_question_roll(poll, question);
    struct tally_outstanding outstanding = poll_question_outstanding(poll, question);
    const struct tally *tally = &poll->counts[question].tally;
    if (asked->option_count == 0) {
        return tally_settled(tally, &asked->policy.rule, &roll, &outstanding);
    }
    struct contest contest = poll_contest(poll, question);
    const struct contest_parts parts = {.tally = {.cast = tally},
                                        .cast = &poll->sums[asked->contest].cast};
    return contest_settled(&parts, &contest, &roll, &outstanding);
}

static bool all_settled(const struct poll *poll)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (!is_settled(poll, i)) {
            return false;
        }
    }
    return true;
}

/* Returns whether a settled poll need not wait for its minimum open time, because that time is only
 * meant for `early_close`. After a restore it must wait, so that voters can repeat lost changes. */
static bool ends_at_once(const struct poll *poll)
{
    bool has_both_ways = false;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct policy *policy = &poll->questions[i].policy;
        if (!policy_closes_both_ways(policy)) {
            if (policy->min_open_ms > 0) {
                return false;
            }
        } else if (poll_conditions_close(poll, i)) {
            has_both_ways = true;
        } else {
            return false;
        }
    }
    return has_both_ways && !poll->was_restored;
}

/* Marks the current poll as settled if it is, and updates its due time. It is then due when its
 * minimum open time has passed, but no later than its deadline. With `early_close` it stays
 * settled, because it has no revotes. With `close_when`, each ballot can change that. */
static enum conclave_code note_settled(struct machine_context *context, struct poll *poll)
{
    if (poll->state != POLL_STATE_OPEN || !poll->early_close || (poll->settled && !poll->metered) ||
        poll_waits(poll)) {
        return CONCLAVE_OK;
    }
    const bool was_settled = poll->settled;
    poll->settled = all_settled(poll);
    if (!poll->settled && !was_settled) {
        return CONCLAVE_OK;
    }
    uint64_t latest_ms = was_settled ? poll_regular_due(poll) : poll->due_ms;
    uint64_t due_ms = ends_at_once(poll) ? 0 : poll->opened_at_ms + poll->min_open_ms;
    due_ms = due_ms > context->head.time_ms ? due_ms : context->head.time_ms;
    due_ms = poll->settled && due_ms < latest_ms ? due_ms : latest_ms;
    return due_ms != poll->due_ms ? poll_move_due(context->transaction, poll, due_ms) : CONCLAVE_OK;
}

static enum conclave_code write_progress(struct machine_context *context, struct poll *poll)
{
    buffer_clear(&context->record);
    poll_encode_progress(&context->record, poll);
    struct key key;
    key_of_u32(&key, KEY_PROGRESS, poll->number);
    TRY(store_put(context->transaction, &key, &context->record));
    if (poll_is_hidden(poll)) {
        TRY(poll_hidden_save(context, poll));
    }
    if (poll->metered) {
        TRY(meters_save(context, poll));
    }
    return poll_save_sums(context, poll);
}

static enum conclave_code save(struct machine_context *context, struct poll *poll)
{
    enum conclave_code code = note_settled(context, poll);
    if (code == CONCLAVE_OK) {
        code = write_progress(context, poll);
    }
    poll->dirty = code != CONCLAVE_OK;
    return code;
}

enum conclave_code poll_save_copy(struct machine_context *context, struct poll *poll)
{
    uint64_t sums_dirty = poll->sums_dirty;
    enum conclave_code code = poll->held && poll->dirty ? write_progress(context, poll)
                                                        : CONCLAVE_OK;
    poll->sums_dirty = sums_dirty;
    return code;
}

enum conclave_code poll_flush(struct machine_context *context)
{
    struct parts *parts = context->parts;
    if (!context->poll->held || !context->poll->dirty) {
        return CONCLAVE_OK;
    }
    /* If saving fails, the failure is attributed to the last command that changed the poll, not to
     * the part of the entry that happens to save it. */
    const struct part current = parts->current;
    if (!parts->uses_poll && parts->unsaved.kind == PART_COMMAND) {
        parts->current = parts->unsaved;
    }
    TRY(SEEDED_FAULT("saving", context->poll->id, context->transaction, &context->refusals));
    TRY(save(context, context->poll));
    parts->current = current;
    parts->unsaved = (struct part){.kind = PART_ENTRY};
    return CONCLAVE_OK;
}
