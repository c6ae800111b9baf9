/* The command proposal.transfer. */
#include "governance/discussion/discussion.h"
#include "governance/member/member.h"
#include "governance/proposal/proposal_record.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/track/workflow.h"
#include "common/schema/proposal.h"

/* Finds the member who becomes the author. The slices of `member` point into `record`. */
static enum conclave_code load_new_author(struct machine_context *context, struct slice id,
                                          struct buffer *record, struct member *member)
{
    enum conclave_code code = member_named(context, id, record, member);
    if (code == CONCLAVE_OK && member->status != MEMBER_ACTIVE) {
        return refuse(context, REFUSAL_NEW_AUTHOR_NOT_ACTIVE, .member = id,
                      .state = slice_of_text(member_status_name(member->status)));
    }
    return code;
}

enum conclave_code proposal_apply_transfer(struct machine_context *context,
                                           const struct command *command)
{
    struct proposal_transfer_body body = {0};
    struct proposal proposal;
    struct member author;
    struct buffer copy;
    struct buffer record;
    enum conclave_code code = body_decode(context, command, &body);
    if (code != CONCLAVE_OK) {
        return code;
    }
    buffer_init(&copy, KV_VALUE_BYTES);
    buffer_init(&record, KV_VALUE_BYTES);
    code = proposal_load_editable(context, command, body.id, &copy, &proposal);
    if (code == CONCLAVE_OK) {
        code = workflow_check_transfer(context, &proposal);
    }
    if (code == CONCLAVE_OK) {
        code = load_new_author(context, body.to, &record, &author);
    }
    if (code == CONCLAVE_OK) {
        const struct proposal_transferred_event event = {
            .proposal = proposal.id, .from = proposal.author, .to = author.id};
        proposal.author = author.id;
        code = proposal_save(context, &proposal, proposal.stage);
        if (code == CONCLAVE_OK) {
            code = discussion_transfer(context, proposal.id, event.from, event.to);
        }
        if (code == CONCLAVE_OK) {
            code = workflow_transferred(context, proposal.number, author.number);
        }
        if (code == CONCLAVE_OK) {
            code = event_emit(context, "proposal.transferred", &event);
        }
    }
    buffer_close(&record);
    buffer_close(&copy);
    return code;
}
