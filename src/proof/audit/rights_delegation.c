/* Checks who may delegate to whom. */
#include "proof/audit/rights.h"
#include "proof/audit/roll.h"

/* Checks that the poll is open, and that the author may vote in it. */
static enum conclave_code check_may_vote(const struct audit_action *action, struct slice id)
{
    const struct audit_polls *polls = action->rights->polls;
    const struct audit_poll *poll = audit_polls_find(polls, id);
    struct audit_voter voter = {.elector = false};
    enum conclave_code code = poll == NULL || poll->state != AUDIT_POLL_OPEN
                                  ? CONCLAVE_NOT_FOUND
                                  : audit_roll_voter(polls, poll, action->author->number, &voter);
    return code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && !voter.elector)
               ? audit_action_wrong(action, "the author could not vote in this poll")
               : code;
}

enum conclave_code audit_delegation_apply(const struct audit_action *action)
{
    const msgpack_object *poll = value_get(action->body, "poll");
    struct slice to = value_bytes(value_get(action->body, "to"));
    uint64_t until_ms = value_u64(value_get(action->body, "until"), 0);
    const struct audit_person *delegate = audit_people_find(action->rights->people, to);
    if (poll != NULL && value_get(action->body, "category") != NULL) {
        return audit_action_wrong(action, "it was for a poll and for a category");
    }
    if (poll != NULL) {
        TRY(check_may_vote(action, value_bytes(poll)));
    }
    if (until_ms != 0 && until_ms <= action->time_ms) {
        return audit_action_wrong(action, "it had ended already");
    }
    if (to.size > 0 && (delegate == NULL || !delegate->active)) {
        return audit_action_wrong(action, "the delegate was not an active member");
    }
    if (to.size > 0 && delegate->key_count == 0) {
        return audit_action_wrong(action, "the delegate had not joined");
    }
    return delegate == action->author
               ? audit_action_wrong(action, "the author was the delegate, too")
               : CONCLAVE_OK;
}
