/* The command proposal.transfer. */
#include "common/schema/proposal.h"
#include "governance/discussion/discussion.h"
#include "governance/member/member.h"
#include "governance/proposal/proposal_record.h"
#include "governance/run/manager.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/workflow/command/proposal_apply.h"
#include "governance/workflow/workflow.h"

/* Finds the member who becomes the author. The slices of `member` point into `record`. */
static enum conclave_code load_new_author(struct machine_context *context, struct slice id,
                                          struct buffer *record, struct member *member)
{
    TRY(member_named(context, id, record, member));
    if (member->status != MEMBER_ACTIVE) {
        return refuse(context, REFUSAL_NEW_AUTHOR_NOT_ACTIVE, .member = id,
                      .state = slice_of_text(member_status_name(member->status)));
    }
    return CONCLAVE_OK;
}

/* Sets `manages` to whether the command comes from a manager of the proposal under a constitution,
 * and not from its author. Refuses such a command unless the author has left. */
static enum conclave_code check_manager(struct machine_context *context,
                                        const struct command *command, struct slice id,
                                        bool *manages)
{
    struct proposal proposal;
    struct member member;
    uint32_t author;
    bool key_ended;
    *manages = false;
    enum conclave_code code = has_constitution(context)
                                  ? proposal_load(context->transaction, id, &proposal)
                                  : CONCLAVE_NOT_FOUND;
    if (code != CONCLAVE_OK || slice_equal(proposal.author, command->envelope->author)) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    TRY(member_load(context->transaction, command->author, &member));
    TRY(manager_is(context->transaction, id, &member, context->head.time_ms, manages));
    if (!*manages) {
        return CONCLAVE_OK;
    }
    code = member_find(context->transaction, proposal.author, &author, &key_ended);
    if (code == CONCLAVE_OK) {
        code = member_load(context->transaction, author, &member);
    }
    if (code == CONCLAVE_OK && member.status != MEMBER_RETIRED && member.status != MEMBER_REVOKED &&
        member.status != MEMBER_HISTORIC) {
        return refuse(context, REFUSAL_TRANSFER_AUTHOR_STAYS, .proposal = id, .member = member.id);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* `copy` and `record` receive the bytes of the proposal and of its new author. */
static enum conclave_code transfer(struct machine_context *context, const struct command *command,
                                   const struct proposal_transfer_body *body, struct buffer *copy,
                                   struct buffer *record)
{
    struct proposal proposal = {0};
    struct member author;
    bool manages = false;
    TRY(check_manager(context, command, body->id, &manages));
    struct command acting = *command; /* a manager acts in place of the author */
    acting.author_roles |= manages ? ROLE_SET(ROLE_AUTHOR) : 0u;
    TRY(proposal_load_editable(context, &acting, body->id, copy, &proposal));
    if (!manages && slice_equal(proposal.co_owner, command->envelope->author)) {
        return refuse(context, REFUSAL_PROPOSAL_NOT_OWN, .proposal = proposal.id,
                      .member = proposal.author);
    }
    if (has_constitution(context)) {
        TRY(workflow_check_in_time(context, proposal.number));
    }
    TRY(workflow_check_transfer(context, &proposal));
    TRY(load_new_author(context, body->to, record, &author));
    TRY(workflow_check_new_author(context, &proposal, &author));
    if (manages) {
        TRY(manager_acted(context, command, body->id, slice_of("", 0)));
    }
    const struct proposal_transferred_event event = {
        .proposal = proposal.id, .from = proposal.author, .to = author.id};
    if (!slice_equal(event.from, event.to)) {
        /* The new author has not consented, and cannot review. So a remaining owner could keep the
         * proposal, and be rid of a critic. */
        TRY(discussion_transfer(context, proposal.id, proposal.co_owner, slice_of("", 0)));
        proposal.co_owner = proposal.offered_to = slice_of("", 0);
    }
    proposal.author = author.id;
    TRY(proposal_save(context, &proposal, proposal.stage));
    TRY(discussion_transfer(context, proposal.id, event.from, event.to));
    TRY(workflow_transferred(context, proposal.number, author.number));
    return event_emit(context, "proposal.transferred", &event);
}

enum conclave_code proposal_apply_transfer(struct machine_context *context,
                                           const struct command *command)
{
    struct proposal_transfer_body body = {0};
    struct buffer copy;
    struct buffer record;
    TRY(body_decode(context, command, &body));
    buffer_init(&copy, KV_VALUE_BYTES);
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = transfer(context, command, &body, &copy, &record);
    buffer_close(&record);
    buffer_close(&copy);
    return code;
}
