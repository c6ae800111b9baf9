/* See progress.h. */
#include "generator/progress.h"

#include "common/codec/writer.h"
#include "generator/queries.h"

/* Returns true if `id` names an object whose field `key` has one of two values. */
static bool has_either(struct history *history, const char *method, const msgpack_object *id,
                       const char *key, const char *first, const char *second)
{
    char text[LIMIT_ID_BYTES + 1];
    struct query_answer answer;
    if (value_bytes(id).size == 0 || !value_copy_id(text, value_bytes(id))) {
        return false;
    }
    const msgpack_object *value = value_get(queries_get(history, method, text, &answer), key);
    bool has = value_is(value, first) || value_is(value, second);
    queries_close(&answer);
    return has;
}

static bool is_undecided(const msgpack_object *proposal)
{
    const msgpack_object *stage = value_get(proposal, "stage");
    return value_is(stage, "submitted") || value_is(stage, "voting") || value_is(stage, "revision");
}

/* Returns true if the proposal waits for its main proposal, or for an attached proposal. */
static bool waits_for_proposal(struct history *history, const msgpack_object *proposal)
{
    const msgpack_object *attachment = value_get(proposal, "attachment");
    const msgpack_object *other = value_true(value_get(attachment, "queued")) ||
                                          value_true(value_get(attachment, "qualified"))
                                      ? value_get(attachment, "main")
                                      : value_get(value_get(proposal, "debate"), "waits_for");
    char id[LIMIT_ID_BYTES + 1];
    struct query_answer answer;
    if (value_bytes(other).size == 0 || !value_copy_id(id, value_bytes(other))) {
        return false;
    }
    bool waits = is_undecided(queries_get(history, "proposal.get", id, &answer));
    queries_close(&answer);
    return waits;
}

/* Returns true if a timer or a poll will move the step. `next_ms` is the next time at which
 * anything in the cluster is due. */
static bool waits_for_time(struct history *history, const msgpack_object *step, uint64_t next_ms)
{
    const msgpack_object *poll = value_get(step, "poll");
    uint64_t due_ms = value_u64(value_get(step, "due"), 0);
    uint64_t earliest_ms = value_u64(value_get(step, "earliest"), 0);
    if (!value_is(value_get(step, "state"), "active") || next_ms == UINT64_MAX) {
        return false;
    }
    return due_ms >= next_ms - 1 || earliest_ms >= next_ms - 1 ||
           value_true(value_get(step, "waits")) ||
           (value_is(value_get(step, "kind"), "vote") && value_bytes(poll).size > 0 &&
            !has_either(history, "poll.get", poll, "state", "closed", "cancelled"));
}

static bool is_on_list_of(struct history *history, const char *member, const char *id)
{
    char subject[sizeof "proposal/" + LIMIT_ID_BYTES];
    struct buffer params;
    struct query_answer answer;
    (void)snprintf(subject, sizeof subject, "proposal/%s", id);
    buffer_init(&params, LIMIT_COMMAND_BYTES);
    codec_write_map(&params, 2);
    codec_write_text(&params, "member");
    codec_write_text(&params, member);
    codec_write_text(&params, "limit");
    codec_write_u64(&params, 1000);
    const msgpack_object *items =
        value_get(queries_ask(history, "todo", buffer_slice(&params), &answer), "items");
    bool found = false;
    for (uint32_t i = 0; !found && i < value_count(items); i++) {
        found = value_is(value_get(value_item(items, i), "on"), subject);
    }
    queries_close(&answer);
    buffer_close(&params);
    return found;
}

/* Returns true if a member is asked to act. Nobody may be asked if the author has left. */
static bool waits_for_member(struct history *history, const char *id, const msgpack_object *author)
{
    bool found = value_bytes(author).size > 0 &&
                 !has_either(history, "member.get", author, "status", "active", "applicant");
    for (uint32_t i = 0; !found && i < history->people.count; i++) {
        found = is_on_list_of(history, history->people.all[i].id, id);
    }
    return found;
}

static void check_proposal(struct history *history, const char *id, uint64_t next_ms)
{
    struct query_answer answer;
    const msgpack_object *proposal = queries_get(history, "proposal.get", id, &answer);
    const msgpack_object *step = value_get(proposal, "step");
    if (is_undecided(proposal) && value_get(step, "groups") != NULL &&
        !value_is(value_get(step, "state"), "postponed") && value_get(step, "meeting") == NULL &&
        !waits_for_time(history, step, next_ms) && !waits_for_proposal(history, proposal) &&
        !waits_for_member(history, id, value_get(proposal, "author"))) {
        history_show(id, buffer_slice(&answer.bytes));
        history_fail(history, "the proposal %s waits for nothing, and is on no to-do list", id);
    }
    queries_close(&answer);
}

void progress_check(struct history *history)
{
    struct kv_transaction *transaction;
    uint64_t next_ms = UINT64_MAX;
    history_expect(history, kv_begin(history->replay.kv, false, &transaction), "reading the state");
    enum conclave_code code = machine_next_due(transaction, &next_ms);
    kv_abort(transaction);
    if (code == CONCLAVE_NOT_FOUND) {
        next_ms = UINT64_MAX;
    } else {
        history_expect(history, code, "reading the next deadline");
    }
    const struct names_topic *known = names_of(&history->names, "proposal");
    /* A timer that is set for the present moment is due one millisecond later. */
    bool is_at_rest = next_ms > history->now_ms + 1;
    for (uint32_t i = 0; is_at_rest && known != NULL && i < known->count; i++) {
        check_proposal(history, known->all[i].id, next_ms);
    }
}
