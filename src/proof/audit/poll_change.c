/* See poll_change.h. */
#include "proof/audit/poll_change.h"

#include "common/base/numbers.h"
#include "proof/audit/hidden/hidden.h"
#include "proof/audit/value.h"

bool audit_changes_poll(struct slice kind)
{
    return slice_is_text(kind, "poll.extend") || slice_is_text(kind, "poll.withdraw") ||
           slice_is_text(kind, "decision.state");
}

uint64_t audit_first_deadline(const msgpack_object *shown)
{
    const msgpack_object *extensions = value_get(shown, "extensions");
    return value_u64(value_count(extensions) > 0 ? value_get(value_item(extensions, 0), "from")
                                                 : value_get(shown, "closes_at"),
                     0);
}

static struct audit_question *find_question(const struct audit_poll *poll,
                                            const msgpack_object *body)
{
    for (unsigned q = 0; poll != NULL && q < poll->question_count; q++) {
        if (value_is(value_get(body, "question"), poll->questions[q].id)) {
            return &poll->questions[q];
        }
    }
    return NULL;
}

static const struct audit_option *find_option(const struct audit_question *question,
                                              const msgpack_object *body)
{
    for (uint32_t i = 0; question != NULL && i < question->contest.options; i++) {
        if (value_is(value_get(body, "option"), question->options[i].id)) {
            return &question->options[i];
        }
    }
    return NULL;
}

bool audit_is_own_withdrawal(const struct audit_polls *polls, const struct audit_person *author,
                             const msgpack_object *body)
{
    const struct audit_poll *poll = audit_polls_find(polls, value_bytes(value_get(body, "id")));
    const struct audit_option *option = find_option(find_question(poll, body), body);
    return option != NULL && option->candidate == author;
}

enum conclave_code audit_withdrawal_check(const struct audit_action *action)
{
    bool by_chair = action->author->active && audit_action_by_chair(action);
    return action->rights->constitution != NULL || by_chair ||
                   audit_is_own_withdrawal(action->rights->polls, action->author, action->body)
               ? CONCLAVE_OK
               : audit_action_wrong(action, "the author was neither the candidate nor a chair");
}

static enum conclave_code withdraw(const struct audit_action *action, struct audit_poll *poll)
{
    struct audit_question *question = find_question(poll, action->body);
    const struct audit_option *option = find_option(question, action->body);
    if (option == NULL || option->proposal[0] != '\0') {
        return audit_action_wrong(action, "it names no option that can be withdrawn");
    }
    uint32_t bit = 1u << (option - question->options);
    if ((question->contest.withdrawn & bit) != 0) {
        return audit_action_wrong(action, "the option was withdrawn before");
    }
    bool has_ballots = poll->cast_count > 0 || (poll->hidden != NULL && poll->hidden->voters > 0);
    if (option->candidate != action->author && has_ballots) {
        return audit_action_wrong(action, "after the first ballot, only a candidate withdraws");
    }
    question->contest.withdrawn |= bit;
    question->rule.early = false;
    return CONCLAVE_OK;
}

static enum conclave_code extend(const struct audit_action *action, struct audit_poll *poll)
{
    uint64_t closes_ms = value_u64(value_get(action->body, "closes_at"), 0);
    bool binds = poll->proposal != NULL;
    uint64_t latest_ms = binds ? poll->closes_ms + poll->extend_ms
                               : poll->opened_ms + LIMIT_POLL_DURATION_MS;
    /* audit_floor_check_extension checks a presiding member. */
    if (binds && !poll->presider_extends && !audit_action_by_manager(action, poll->proposal)) {
        return audit_action_wrong(action, "the author did not manage the proposal");
    }
    if (poll->extensions >= (binds ? 1 : LIMIT_EXTENSIONS)) {
        return audit_action_wrong(action, "the poll was extended too often");
    }
    if (closes_ms <= poll->closes_ms || closes_ms > latest_ms ||
        (poll->presider_extends && closes_ms != latest_ms)) {
        return audit_action_wrong(action, "the poll may not have this deadline");
    }
    poll->closes_ms = closes_ms;
    poll->extensions++;
    poll->cast_ms = action->time_ms; /* a settled poll is due again from now on */
    if (!poll->presider_extends) {
        action->rights->managed = poll->proposal;
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_poll_change_apply(const struct audit_action *action)
{
    bool states = audit_action_is(action, "decision.state");
    struct audit_poll *poll = audit_polls_find(
        action->rights->polls, value_bytes(value_get(action->body, states ? "poll" : "id")));
    if (states) {
        return find_question(poll, action->body) != NULL && poll->state != AUDIT_POLL_OPEN
                   ? CONCLAVE_OK
                   : audit_action_wrong(action, "it is about no decision");
    }
    if (poll == NULL || poll->state != AUDIT_POLL_OPEN || poll->waits ||
        audit_poll_is_paused(poll) || action->time_ms > poll->closes_ms) {
        return audit_action_wrong(action, "the poll was not open");
    }
    return audit_action_is(action, "poll.extend") ? extend(action, poll) : withdraw(action, poll);
}

void audit_polls_resume(struct audit_polls *polls, uint64_t from_ms, uint64_t now_ms)
{
    for (struct audit_poll *poll = polls->first; poll != NULL; poll = poll->next) {
        paged_enforce_limit(polls->heap);
        if (poll->state != AUDIT_POLL_OPEN || poll->waits) {
            continue;
        }
        if (audit_poll_is_paused(poll)) {
            poll->hidden->since_ms = now_ms;
        } else if (poll->closes_ms >= from_ms) {
            uint64_t left_ms = poll->closes_ms - from_ms;
            bool lacks_key = poll->hidden != NULL && poll->hidden->phase == AUDIT_PHASE_PREPARING;
            uint64_t least_ms = lacks_key ? 2 * DAY_MS : DAY_MS;
            poll->closes_ms = now_ms + (left_ms < least_ms ? least_ms : left_ms);
            poll->held_ms = now_ms + DAY_MS > poll->held_ms ? now_ms + DAY_MS : poll->held_ms;
            poll->cast_ms = now_ms;
            poll->was_restored = true;
        }
    }
}
