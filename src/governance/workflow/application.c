/* Applications: proposals on a track that admits their authors. Only applicants submit them. If a
 * poll about an application passes, its author becomes an active member. */
#include "common/base/state_version.h"
#include "governance/member/member.h"
#include "governance/roster/member_change.h"
#include "governance/state/share.h"
#include "governance/workflow/workflow.h"
#include "governance/workflow/workflow_step.h"

/* Refuses an application if its author is not an applicant, or has another open application. */
static enum conclave_code check_application(struct machine_context *context,
                                            const struct command *command, struct slice track)
{
    struct scan scan;
    struct workflow_run open;
    if ((command->author_roles & ROLE_SET(ROLE_APPLICANT)) == 0) {
        return refuse(context, REFUSAL_TRACK_FOR_APPLICANTS, .track = track);
    }
    workflow_run_scan(&scan, LIST_APPLICATIONS, command->author);
    enum conclave_code code = workflow_run_next(context->transaction, &scan, &open);
    if (code == CONCLAVE_OK) {
        return refuse(context, REFUSAL_APPLICATION_OPEN, .proposal = open.id);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Refuses a proposal on a track if its author has too many there. Each one can cause an open poll,
 * a timer, and an item in the to-do lists of others. */
static enum conclave_code check_share(struct machine_context *context,
                                      const struct command *command)
{
    struct key share;
    bool full = false;
    uint32_t limit = (command->author_roles & ROLES_MEMBERS) != 0 ? LIMIT_SHARE_PROPOSALS
                                                                  : LIMIT_SHARE_APPLICANT_PROPOSALS;
    if (!share_limits(context, command)) {
        return CONCLAVE_OK;
    }
    share_key(&share, SHARE_PROPOSALS, command->author);
    enum conclave_code code = share_is_full(context->transaction, &share, limit, &full);
    return full ? refuse(context, REFUSAL_SHARE_PROPOSALS, .member = command->envelope->author,
                         .limit = limit)
                : code;
}

enum conclave_code workflow_check_submit(struct machine_context *context,
                                         const struct command *command, struct slice category,
                                         struct slice track, bool replaces)
{
    struct track_version version;
    enum conclave_code code = CONCLAVE_OK;
    if (track.data == NULL) {
        code = track_of_category(context->transaction, category, &track);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
    }
    code = track_load(context->transaction, track, 0, NULL, &version);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_TRACK_UNKNOWN, .track = track);
    }
    if (code != CONCLAVE_OK || version.track.step_count == 0) {
        return code;
    }
    if (version.track.admits && replaces && context->head.state_version >= STATE_VERSION_5) {
        return refuse(context, REFUSAL_APPLICATION_REPLACES);
    }
    /* Shares do not limit applications, because an applicant can have only one open. */
    return version.track.admits ? check_application(context, command, track)
                                : check_share(context, command);
}

enum conclave_code workflow_check_replacing(struct machine_context *context,
                                            const struct proposal *proposal)
{
    struct workflow_run run;
    enum conclave_code code = workflow_run_load(context->transaction, proposal->number, NULL, &run);
    if (code == CONCLAVE_OK && run.admits != 0 && context->head.state_version >= STATE_VERSION_5) {
        return refuse(context, REFUSAL_APPLICATION_REPLACES);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code workflow_admit(struct workflow *workflow)
{
    struct buffer copy;
    struct member before;
    if (workflow->run.admits == 0) {
        return CONCLAVE_OK;
    }
    workflow->run.admits = 0;
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code =
        member_load_copy(workflow->context->transaction, workflow->run.author, &copy, &before);
    if (code == CONCLAVE_OK && before.status == MEMBER_APPLICANT) {
        struct member after = before;
        after.status = MEMBER_ACTIVE;
        code = member_replace(workflow->context, &before, &after);
    }
    buffer_close(&copy);
    return code == CONCLAVE_OK ? workflow_run_save(workflow->context, &workflow->run) : code;
}
