/* Who may call and change meetings under a constitution. Without one, command.c has already checked
 * that the author is a chair. See meeting_change.h. */
#include "governance/group/group.h"
#include "governance/group/power.h"
#include "governance/meeting/meeting_change.h"
#include "governance/meeting/meeting_notice.h"
#include "governance/meeting/meeting_queue.h"
#include "governance/proposal/proposal.h"

struct slice meeting_group_of(const struct meeting_call_body *body)
{
    return slice_is_text(body->group, GROUP_MEMBERS) ? slice_of(NULL, 0) : body->group;
}

enum conclave_code meeting_check_power(struct machine_context *context,
                                       const struct command *command, struct slice group)
{
    return has_constitution(context) ? power_require(context, command, POWER_MEETINGS, group)
                                     : CONCLAVE_OK;
}

enum conclave_code meeting_check_change(struct machine_context *context,
                                        const struct command *command,
                                        const struct meeting *meeting)
{
    if (meeting->origin == MEETING_BY_CONSTITUTION) {
        return refuse(context, REFUSAL_MEETING_OF_CONSTITUTION, .meeting = meeting->id);
    }
    if (meeting->origin == MEETING_BY_EFFECT && command->enactment == NULL) {
        return refuse(context, REFUSAL_MEETING_OF_EFFECT, .meeting = meeting->id);
    }
    return meeting_check_reschedule(context, command, meeting);
}

enum conclave_code meeting_check_reschedule(struct machine_context *context,
                                            const struct command *command,
                                            const struct meeting *meeting)
{
    TRY(meeting_check_power(context, command, meeting->group));
    struct key key;
    uint64_t at_ms = 0;
    bool has_business = false;
    uint64_t end_ms = 0;
    enum conclave_code code = meeting_find_overtime(context->transaction, meeting,
                                                    context->head.time_ms, &at_ms, &end_ms);
    if (code == CONCLAVE_NOT_FOUND) {
        (void)meeting_next(&meeting->times, context->head.time_ms, &at_ms);
    } else {
        TRY(code);
    }
    const struct sitting_id id = sitting_id_of(meeting->id, at_ms);
    meeting_queue_sitting_key(&key, &id);
    TRY(store_has(context->transaction, &key, &has_business));
    return has_business && command->enactment == NULL
               ? refuse(context, REFUSAL_MEETING_IN_SESSION, .meeting = meeting->id)
               : CONCLAVE_OK;
}

/* An effect replaces a meeting that was called by hand after its proposal was submitted. Otherwise
 * an officer could block the effect by taking its id. */
enum conclave_code meeting_check_replace(struct machine_context *context,
                                         const struct command *command, const struct meeting *was)
{
    struct proposal proposal;
    enum conclave_code code =
        command->enactment != NULL && was->origin == MEETING_BY_HAND
            ? proposal_load(context->transaction, command->enactment->proposal, &proposal)
            : CONCLAVE_NOT_FOUND;
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && was->index < proposal.index)) {
        return refuse(context, REFUSAL_MEETING_EXISTS, .meeting = was->id);
    }
    return code;
}
