/* What an enacted amendment or motion does to its main proposal. See attached.h. */
#include "common/base/mutant.h"
#include "governance/effect/effect_store.h"
#include "governance/track/attached/attached.h"
#include "governance/track/placement.h"
#include "governance/track/workflow_step.h"

/* Appends the effects that an attached proposal carries. */
static enum conclave_code load_carried(struct kv_transaction *transaction,
                                       const struct proposal *proposal, struct buffer *carried)
{
    struct slice effects;
    enum conclave_code code = effects_load(transaction, proposal->id, proposal->revision, &effects);
    return code == CONCLAVE_OK ? attached_carried(effects, carried) : code;
}

/* --- Checks --- */

/* Refuses a proposal whose track has lost its effect since the vote opened. */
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

/* Refuses if the main proposal is about to start again on a new version of its track. */
static enum conclave_code check_main(const struct workflow *workflow)
{
    struct machine_context *context = workflow->context;
    struct workflow_run run;
    struct track_version version;
    enum conclave_code code =
        workflow_run_load(context->transaction, workflow->run.main, NULL, &run);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    code = track_load(context->transaction, run.track, 0, NULL, &version);
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && version.version != run.version)) {
        return refuse(context, REFUSAL_ATTACHED_TOO_LATE, .proposal = run.id);
    }
    bool is_full = workflow->run.attaches == ATTACHES_AMEND &&
                   (workflow->run.main_revision >= LIMIT_REVISIONS ||
                    (MUTANT(carried_amendment_returns) && workflow->run.kind == STEP_ENACT));
    return code == CONCLAVE_OK && is_full ? refuse(context, REFUSAL_REVISIONS_FULL,
                                                   .proposal = run.id, .limit = LIMIT_REVISIONS)
                                          : code;
}

enum conclave_code attached_check_enact(struct workflow *workflow, const struct proposal *proposal)
{
    struct machine_context *context = workflow->context;
    struct buffer carried;
    buffer_init(&carried, KV_VALUE_BYTES);
    enum conclave_code code = check_own_track(workflow);
    if (code == CONCLAVE_OK) {
        code = check_main(workflow);
    }
    if (code == CONCLAVE_OK) {
        code = load_carried(context->transaction, proposal, &carried);
    }
    if (code == CONCLAVE_OK) {
        code = attached_check_carried(context, workflow->run.main, buffer_slice(&carried));
    }
    buffer_close(&carried);
    return code;
}

/* --- Effects --- */

/* Places the amended proposal where it is. Its author need not be allowed to submit it any more,
 * because the voters have made this revision. */
static enum conclave_code place_amended(const struct workflow *amended, struct slice category,
                                        struct placement *placement)
{
    const struct workflow_run *run = &amended->run;
    ASSERT(run->track.size < sizeof placement->track && category.size < sizeof placement->category);
    memcpy(placement->track, run->track.data, run->track.size);
    memcpy(placement->category, category.data, category.size);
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
    struct slice effects;
    enum conclave_code code =
        proposal_revision_load(transaction, proposal->number, proposal->revision, &revision);
    if (code == CONCLAVE_OK) {
        code = effects_load(transaction, proposal->id, proposal->revision, &effects);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    ASSERT(revision.member.size < sizeof placement->member);
    memcpy(placement->member, revision.member.data, revision.member.size);
    buffer_append(&placement->effects, effects.data, effects.size);
    return placement->effects.status;
}

static enum conclave_code amend(const struct workflow *amended, const struct proposal *amendment)
{
    struct kv_transaction *transaction = amended->context->transaction;
    struct buffer copy;
    struct proposal proposal;
    struct placement placement;
    buffer_init(&copy, KV_VALUE_BYTES);
    placement_open(&placement);
    enum conclave_code code = workflow_proposal_copy(amended, &copy, &proposal);
    if (code == CONCLAVE_OK) {
        code = place_amended(amended, proposal.category, &placement);
    }
    if (code == CONCLAVE_OK && amended->version.track.effects.size > 0) {
        code = keep_fixed(transaction, &proposal, &placement);
    } else if (code == CONCLAVE_OK && !MUTANT(amendment_drops_effects)) {
        code = load_carried(transaction, amendment, &placement.effects);
    }
    if (code == CONCLAVE_OK) {
        code = proposal_amend(amended->context, &proposal, amendment, &placement);
    }
    placement_close(&placement);
    buffer_close(&copy);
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
    enum conclave_code code = workflow_open(&other, workflow->context, workflow->run.main);
    if (code == CONCLAVE_OK) {
        code = track->attaches == ATTACHES_AMEND ? amend(&other, proposal)
                                                 : move(&other, track->move_to);
    }
    workflow_close(&other);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}
