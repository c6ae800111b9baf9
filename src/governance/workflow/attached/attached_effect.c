/* Carries out an enacted amendment or motion on its main proposal. See attached.h. */
#include "common/base/mutant.h"
#include "governance/effect/effect_store.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/placement.h"
#include "governance/workflow/revision.h"
#include "governance/workflow/workflow_step.h"

/* --- Checks --- */

/* Refuses a proposal whose track was removed, or got another effect, since the vote opened. */
static enum conclave_code check_own_track(const struct workflow *workflow)
{
    struct machine_context *context = workflow->context;
    const struct track *own = &workflow->version.track;
    struct track_version version;
    enum conclave_code code =
        track_load(context->transaction, workflow->run.track, 0, NULL, &version);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_TRACK_NOT_IN_CONSTITUTION, .track = workflow->run.track);
    }
    return code == CONCLAVE_OK && !slice_equal(version.track.effects, own->effects)
               ? refuse(context, REFUSAL_EFFECTS_CHANGED, .track = workflow->run.track)
               : code;
}

/* Refuses if the main proposal is about to start again on a new version of its track, or has no
 * revision left for an amendment. */
static enum conclave_code check_main(const struct workflow *workflow,
                                     const struct workflow_run *run)
{
    struct machine_context *context = workflow->context;
    struct track_version version;
    enum conclave_code code = track_load(context->transaction, run->track, 0, NULL, &version);
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && version.version != run->version)) {
        return refuse(context, REFUSAL_ATTACHED_TOO_LATE, .proposal = run->id);
    }
    bool is_full = workflow->run.attaches == ATTACHES_AMEND &&
                   (workflow->run.main_revision >= LIMIT_REVISIONS ||
                    (MUTANT(carried_amendment_returns) && workflow->run.kind == STEP_ENACT));
    return code == CONCLAVE_OK && is_full ? refuse(context, REFUSAL_REVISIONS_FULL,
                                                   .proposal = run->id, .limit = LIMIT_REVISIONS)
                                          : code;
}

enum conclave_code attached_check_enact(struct workflow *workflow, const struct proposal *proposal)
{
    struct machine_context *context = workflow->context;
    struct workflow main_workflow;
    struct buffer carried;
    buffer_init(&carried, KV_VALUE_BYTES);
    enum conclave_code code = attached_open_main(&main_workflow, context, workflow->run.main);
    code = code == CONCLAVE_OK ? check_own_track(workflow) : code;
    code = code == CONCLAVE_OK ? check_main(workflow, &main_workflow.run) : code;
    if (code == CONCLAVE_OK) {
        code =
            option_effects(context->transaction, proposal->id, proposal->revision, false, &carried);
    }
    if (code == CONCLAVE_OK) {
        code = attached_check_carried(&main_workflow, buffer_slice(&carried));
    }
    buffer_close(&carried);
    workflow_close(&main_workflow);
    return code;
}

/* --- Effects --- */

/* Fills in a placement that keeps the amended proposal on its track. Does not check that its author
 * may still submit there, because the revision is not the author's. */
static enum conclave_code place_amended(const struct workflow *amended, struct slice category,
                                        struct placement *placement)
{
    const struct workflow_run *run = &amended->run;
    COPY_TEXT(placement->track, run->track);
    COPY_TEXT(placement->category, category);
    placement->version = run->version;
    placement->recused = run->recused;
    placement->amends = amended->version.track.amends;
    placement->of_applicant = run->admits != 0;
    placement->by_amendment = true;
    return placement_policy_version(amended->context->transaction, &amended->version.track,
                                    category, &placement->policy_version);
}

/* Keeps the fixed effects of the amended proposal, and the member whom they concern. */
static enum conclave_code keep_fixed(struct kv_transaction *transaction,
                                     const struct proposal *proposal, struct placement *placement)
{
    struct proposal_revision revision;
    enum conclave_code code =
        proposal_revision_load(transaction, proposal->number, proposal->revision, &revision);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    COPY_TEXT(placement->member, revision.member);
    return option_effects(transaction, proposal->id, proposal->revision, true, &placement->effects);
}

static enum conclave_code amend(struct workflow *amended, const struct proposal *amendment)
{
    struct kv_transaction *transaction = amended->context->transaction;
    struct proposal proposal = amended->proposal;
    struct slice effects;
    char title[LIMIT_TITLE_BYTES + 1];
    TRY(effects_load(transaction, amendment->id, amendment->revision, &effects));
    TRY(attached_new_title(effects, title));
    if (title[0] != '\0') {
        proposal.title = slice_of_text(title);
    }
    struct placement placement;
    placement_open(&placement);
    enum conclave_code code = place_amended(amended, proposal.category, &placement);
    if (code == CONCLAVE_OK && amended->version.track.effects.size > 0) {
        code = keep_fixed(transaction, &proposal, &placement);
    } else if (code == CONCLAVE_OK && !MUTANT(amendment_drops_effects)) {
        code = option_effects(transaction, amendment->id, amendment->revision, false,
                              &placement.effects);
    }
    if (code == CONCLAVE_OK) {
        code = proposal_amend(amended->context, &proposal, amendment, &placement);
    }
    placement_close(&placement);
    return code;
}

/* The file's checks have made sure that the target exists, and skips no review or vote. */
static enum conclave_code move(struct workflow *moved, struct slice to)
{
    uint32_t target = route_find_target(&moved->version.track, to);
    return target == ROUTE_DEFAULT
               ? CONCLAVE_CORRUPT
               : workflow_route(moved, target, &(struct departure){.end = END_MOVED});
}

enum conclave_code attached_enact(struct workflow *workflow, const struct proposal *proposal)
{
    const struct track *track = &workflow->version.track;
    struct workflow other;
    ASSERT(track->attaches == ATTACHES_AMEND || track->attaches == ATTACHES_MOVE);
    enum conclave_code code = attached_open_main(&other, workflow->context, workflow->run.main);
    if (code == CONCLAVE_OK) {
        code = track->attaches == ATTACHES_AMEND ? amend(&other, proposal)
                                                 : move(&other, track->move_to);
    }
    workflow_close(&other);
    return code;
}
