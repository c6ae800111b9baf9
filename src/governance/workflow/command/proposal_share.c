/* The commands by which a proposal gets a second owner: share, join and decline.
 *
 * Owners do not review. So an offer has no effect until its member accepts, or an author could
 * exclude a critic by naming her. A member who has reviewed cannot accept, so no owner's approval
 * counts, and no objection is lost. */
#include "common/schema/proposal.h"
#include "governance/discussion/discussion.h"
#include "governance/proposal/proposal_record.h"
#include "governance/run/authors.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/workflow/review/review.h"
#include "governance/workflow/review/reviewers.h"
#include "governance/workflow/workflow.h"
#include "governance/workflow/workflow_step.h"

/* A command in progress. The slices point into the buffers, so they survive writes. */
struct sharing {
    const struct command *command;
    struct slice to; /* only in proposal.share */
    struct workflow workflow;
    struct proposal proposal;
    struct member partner;
    struct buffer proposal_bytes, partner_bytes;
};

/* Refuses a partner without whom a review could not end. Finished reviews count too, because a
 * revision repeats them. */
static enum conclave_code check_reviewers_remain(const struct sharing *sharing)
{
    struct machine_context *context = sharing->workflow.context;
    const struct track *track = &sharing->workflow.version.track;
    struct workflow_run run = sharing->workflow.run;
    run.partner = sharing->partner.number; /* a group may then stand in */
    run.partner_owns = 1;
    for (run.step = 0; run.step < run.of; run.step++) {
        const struct track_step *step = &track->steps[run.step];
        struct reviewers reviewers;
        bool needed = false;
        if (step->kind == STEP_REVIEW) {
            TRY(reviewers_find(context->transaction, context->head.time_ms,
                               context->head.state_version, &run, track, &reviewers));
            TRY(reviewers_need(&reviewers, &run, &sharing->partner, &needed));
        }
        if (needed) {
            return refuse(context, REFUSAL_OWNER_MUST_REVIEW, .member = sharing->partner.id,
                          .step = step->name, .least = step->approvals);
        }
    }
    return CONCLAVE_OK;
}

/* Loads the partner, and refuses one who cannot become an owner now. */
static enum conclave_code load_partner(struct sharing *sharing, struct slice id)
{
    struct machine_context *context = sharing->workflow.context;
    const struct proposal *proposal = &sharing->proposal;
    if (!proposal_may_be_put(proposal, false)) {
        return refuse(context, REFUSAL_PROPOSAL_STAGE, .proposal = proposal->id,
                      .state = slice_of_text(proposal_stage_name(proposal->stage)));
    }
    TRY(member_named(context, id, &sharing->partner_bytes, &sharing->partner));
    TRY(workflow_check_new_author(context, proposal, &sharing->partner));
    return check_reviewers_remain(sharing);
}

static enum conclave_code save(struct sharing *sharing, struct slice partner, const char *state)
{
    struct machine_context *context = sharing->workflow.context;
    const struct proposal_shared_event event = {
        .proposal = sharing->proposal.id, .to = partner, .state = slice_of_text(state)};
    TRY(proposal_store(context, &sharing->proposal));
    TRY(workflow_run_save(context, &sharing->workflow.run));
    return event_emit(context, "proposal.shared", &event);
}

static enum conclave_code share(struct sharing *sharing)
{
    struct machine_context *context = sharing->workflow.context;
    struct workflow_run *run = &sharing->workflow.run;
    struct proposal *proposal = &sharing->proposal;
    if (!workflow_run_is_owner(run, sharing->command->author)) {
        return refuse(context, REFUSAL_PROPOSAL_NOT_OWN, .proposal = run->id,
                      .member = proposal->author);
    }
    if (run->partner != 0) {
        return refuse(context, REFUSAL_OWNERS_FULL, .proposal = run->id,
                      .member = run->partner_owns != 0 ? proposal->co_owner : proposal->offered_to);
    }
    if (slice_equal(sharing->to, proposal->author)) {
        return refuse(context, REFUSAL_OWNER_ALREADY, .proposal = run->id);
    }
    TRY(load_partner(sharing, sharing->to));
    run->partner = sharing->partner.number;
    proposal->offered_to = sharing->to;
    return save(sharing, sharing->to, "offered");
}

/* Takes the offer out of the proposal, and sets `to` to its member. Only that member may do so, and
 * the author if `or_author`. */
static enum conclave_code take_offer(struct sharing *sharing, bool or_author, struct slice *to)
{
    const struct workflow_run *run = &sharing->workflow.run;
    uint32_t sender = sharing->command->author;
    *to = sharing->proposal.offered_to;
    sharing->proposal.offered_to = slice_of("", 0);
    return to->size > 0 && (sender == run->partner || (or_author && sender == run->author))
               ? CONCLAVE_OK
               : refuse(sharing->workflow.context, REFUSAL_OWNER_NOT_ASKED, .proposal = run->id,
                        .member = sharing->proposal.author);
}

static enum conclave_code join(struct sharing *sharing)
{
    struct machine_context *context = sharing->workflow.context;
    struct workflow_run *run = &sharing->workflow.run;
    struct slice partner;
    TRY(take_offer(sharing, false, &partner));
    TRY(load_partner(sharing, partner));
    run->partner_owns = 1;
    sharing->proposal.co_owner = partner;
    TRY(former_author_add(context, run->number, run->partner));
    TRY(discussion_transfer(context, run->id, slice_of("", 0), partner));
    TRY(save(sharing, partner, "joined"));
    return run->state == RUN_ACTIVE && run->kind == STEP_REVIEW ? review_recount(&sharing->workflow)
                                                                : CONCLAVE_OK;
}

static enum conclave_code decline(struct sharing *sharing)
{
    struct workflow_run *run = &sharing->workflow.run;
    struct slice partner;
    TRY(take_offer(sharing, true, &partner));
    TRY(workflow_run_transfer(sharing->workflow.context, run, run->author));
    return save(sharing, partner, "declined");
}

static enum conclave_code apply(struct machine_context *context, struct sharing *sharing,
                                struct slice id, enum conclave_code (*act)(struct sharing *sharing))
{
    buffer_init(&sharing->proposal_bytes, KV_VALUE_BYTES);
    buffer_init(&sharing->partner_bytes, KV_VALUE_BYTES);
    enum conclave_code code =
        workflow_open_named(&sharing->workflow, context, id, &sharing->proposal);
    if (code == CONCLAVE_OK) {
        code = proposal_load_copy(context->transaction, id, &sharing->proposal_bytes,
                                  &sharing->proposal);
    }
    if (code == CONCLAVE_OK) {
        code = sharing->workflow.run.constitution == 0
                   ? refuse(context, REFUSAL_OWNERS_NEED_CONSTITUTION, .proposal = id)
                   : act(sharing);
    }
    workflow_close(&sharing->workflow);
    buffer_close(&sharing->partner_bytes);
    buffer_close(&sharing->proposal_bytes);
    return code;
}

enum conclave_code proposal_apply_share(struct machine_context *context,
                                        const struct command *command)
{
    struct proposal_share_body body = {0};
    TRY(body_decode(context, command, &body));
    return apply(context, &(struct sharing){.command = command, .to = body.to}, body.id, share);
}

enum conclave_code proposal_apply_join(struct machine_context *context,
                                       const struct command *command)
{
    struct proposal_join_body body = {0};
    TRY(body_decode(context, command, &body));
    return apply(context, &(struct sharing){.command = command}, body.id, join);
}

enum conclave_code proposal_apply_decline(struct machine_context *context,
                                          const struct command *command)
{
    struct proposal_decline_body body = {0};
    TRY(body_decode(context, command, &body));
    return apply(context, &(struct sharing){.command = command}, body.id, decline);
}
