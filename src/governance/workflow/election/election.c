/* The timer that begins and ends elections. See election.h. */
#include "governance/workflow/election/election.h"

#include <stdio.h>

#include "common/base/state_version.h"
#include "common/codec/utf8.h"
#include "governance/group/election_plan.h"
#include "governance/notice/notice.h"
#include "governance/policy/policy_store.h"
#include "governance/run/slate.h"
#include "governance/state/kept_version.h"
#include "governance/state/timer.h"
#include "governance/workflow/placement.h"
#include "governance/workflow/revision.h"
#include "governance/workflow/workflow.h"
#include "governance/workflow/workflow_step.h"

/* The id of an election has room for six digits. At one election a day, they last 2,700 years. */
#define ELECTIONS_MAX 999999u

/* --- Ids --- */

enum conclave_code election_check_id(struct machine_context *context, struct slice id)
{
    const struct slice prefix = slice_of_text(ELECTION_ID_PREFIX);
    bool is_reserved = has_constitution(context) && id.size >= prefix.size;
    for (size_t i = 0; is_reserved && i < prefix.size; i++) {
        is_reserved = slice_lower_case(id.data[i]) == prefix.data[i];
    }
    return is_reserved ? refuse(context, REFUSAL_ELECTION_ID_RESERVED, .proposal = id)
                       : CONCLAVE_OK;
}

/* --- Beginning an election --- */

static enum conclave_code place(struct kv_transaction *transaction,
                                const struct election_plan *plan, struct placement *placement)
{
    struct track_version version;
    enum conclave_code code =
        track_load(transaction, slice_of_text(plan->track), 0, NULL, &version);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    memcpy(placement->track, plan->track, sizeof placement->track);
    placement->version = version.version;
    return placement_policy_version(transaction, &version.track, slice_of("", 0),
                                    &placement->policy_version);
}

/* Sets `word` to the title of the policy `election`, if any, which is in the members' language. */
static enum conclave_code find_own_word(struct machine_context *context, struct slice *word)
{
    struct policy_version found;
    enum conclave_code code =
        policy_load(context->transaction, slice_of_text("election"), 0, &found);
    if (code == CONCLAVE_OK && found.policy.title.size > 0) {
        *word = found.policy.title;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code submit(struct machine_context *context, const struct group *group,
                                 const struct election_plan *plan, struct slice id)
{
    struct slice word = slice_of_text("Election");
    TRY(context->head.state_version >= STATE_VERSION_6 ? find_own_word(context, &word)
                                                       : CONCLAVE_OK);
    char text[sizeof ": " + LIMIT_TITLE_BYTES + LIMIT_TITLE_BYTES];
    int size = snprintf(text, sizeof text, "%.*s: %s", (int)word.size, (const char *)word.data,
                        group->title[0] != '\0' ? group->title : group->name);
    struct proposal proposal = {
        .id = id,
        .title = codec_utf8_whole(
            slice_of(text, size < (int)LIMIT_TITLE_BYTES ? (size_t)size : LIMIT_TITLE_BYTES))};
    const struct notice notice = {
        .kind = NOTICE_ELECTION, .proposal = id, .group = group_name(group)};
    struct placement placement;
    placement_open(&placement);
    enum conclave_code code = place(context->transaction, plan, &placement);
    if (code == CONCLAVE_OK) {
        code = notice_add(context, &notice);
    }
    if (code == CONCLAVE_OK) {
        code = proposal_insert_own(context, &proposal, &placement);
    }
    if (code == CONCLAVE_OK) {
        code = workflow_begin_placed(context, &proposal, 0, &placement);
    }
    placement_close(&placement);
    return code;
}

static enum conclave_code begin(struct machine_context *context, const struct group *group,
                                struct election_plan *plan, const struct election_due *due)
{
    char text[LIMIT_ID_BYTES + 1];
    struct proposal other;
    const struct slice id = election_id(text, group->name, ++plan->count);
    enum conclave_code code = proposal_load(context->transaction, id, &other);
    if (code != CONCLAVE_NOT_FOUND) { /* a proposal from before the constitution has this id */
        return code == CONCLAVE_OK ? election_plan_save(context, group->number, plan) : code;
    }
    struct election election = {.group_number = group->number,
                                .seats = due->seats < LIMIT_OPTIONS ? due->seats : LIMIT_OPTIONS,
                                .stake = due->stake,
                                .is_called = plan->called != ELECTION_TERM_UNSET};
    election.stake.seats = group->seats;
    election.stake.after_index = context->index - 1;
    memcpy(election.group, group->name, strlen(group->name));
    plan->running = context->head.proposals + 1;
    plan->refills = due->stake.vacant;
    plan->timer_ms = SEATS_NEVER;
    TRY(election_plan_save(context, group->number, plan));
    TRY(election_save(context, plan->running, &election));
    return submit(context, group, plan, id);
}

static enum conclave_code begin_if_due(struct machine_context *context, const struct group *group,
                                       struct election_plan *plan)
{
    const uint64_t now_ms = context->head.time_ms;
    struct seats seats;
    struct election_due due;
    TRY(seats_load(context->transaction, group, &seats));
    TRY(election_plan_due(context->transaction, plan, group, &seats, now_ms, &due));
    if (plan->count == ELECTIONS_MAX) {
        return CONCLAVE_OK;
    }
    if (due.time_ms < now_ms) {
        ASSERT(due.seats > 0);
        TRY(begin(context, group, plan, &due));
    }
    return election_plan_update(context, group, &seats);
}

/* --- Amendments --- */

enum conclave_code election_can_adopt_policies(const struct workflow *workflow, bool *can_adopt)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    struct slate slate;
    struct election election;
    struct group group;
    *can_adopt = false;
    if (!workflow_run_is_election(&workflow->run) ||
        workflow->context->head.state_version < STATE_VERSION_7) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = slate_load(transaction, workflow->run.number, &slate);
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    TRY(election_load(transaction, workflow->run.number, &election));
    code = group_load_numbered(transaction, election.group_number, &group);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    /* The adoption has checked the policies only for the group's present number of seats. An
     * election from before version 6 has not recorded its own, and so never adopts any. */
    *can_adopt = group.seats == election.stake.seats;
    return CONCLAVE_OK;
}

/* --- Ending an election --- */

/* Returns the step that would follow if the vote on the tie passed. */
static uint32_t step_after_tie(const struct workflow *workflow)
{
    const struct track *track = &workflow->version.track;
    uint32_t step = workflow->run.step;
    for (uint32_t hops = 0; hops < LIMIT_STEPS && step < track->step_count; hops++) {
        if (track->steps[step].kind == STEP_VOTE) {
            return workflow_onward(workflow, step);
        }
        step = workflow_onward(workflow, step);
    }
    return track->step_count;
}

/* Sets `voids` if a tie still voids the whole election, because it began under version 5 and was
 * running at the raise (kept_version.h). Only such an election has not recorded its seats. */
static enum conclave_code is_voided_by_tie(const struct workflow *workflow, bool *voids)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    struct election election;
    TRY(kept_version_defers(transaction, STATE_VERSION_6, voids));
    if (*voids) {
        TRY(election_load(transaction, workflow->run.number, &election));
        *voids = election.stake.seats == 0;
    }
    return CONCLAVE_OK;
}

enum conclave_code election_keep_winners(struct workflow *workflow, bool *goes_on)
{
    struct machine_context *context = workflow->context;
    struct workflow_run *run = &workflow->run;
    struct slate slate;
    *goes_on = false;
    if (!workflow_run_is_election(run) || context->head.state_version < STATE_VERSION_6) {
        return CONCLAVE_OK;
    }
    uint32_t to = step_after_tie(workflow);
    enum conclave_code code = slate_load(context->transaction, run->number, &slate);
    if (code != CONCLAVE_OK || slate.from == 0 || to >= workflow->version.track.step_count) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    bool voids = false;
    TRY(is_voided_by_tie(workflow, &voids));
    if (voids) {
        return CONCLAVE_OK;
    }
    *goes_on = true;
    const enum route_end end = slate.runoff_after != 0 ? ROUTE_RUNOFF : ROUTE_TIED;
    slate.ranked = slate.from; /* the tie leaves open who the substitutes would be */
    slate_decide(&slate, 0);
    TRY(slate_save(context, run->number, &slate));
    memcpy(workflow->won_in, slate.won_in, sizeof workflow->won_in);
    run->passed = slice_of_text(workflow->won_in);
    if (workflow->poll_closes) {
        TRY(proposal_put_stage(context, run->id, PROPOSAL_SUBMITTED));
    }
    workflow->poll_closes = true; /* so that a further vote waits in the queue */
    return workflow_enter(workflow, to,
                          &(struct departure){.end = END_ROUTED, .cause = (uint8_t)(end + 1)});
}

/* Rejects the running election if it has stalled. Once the election is over, records its end in the
 * plan, so that the next election can be scheduled. */
static enum conclave_code supervise(struct workflow *workflow, struct election_plan *plan)
{
    struct machine_context *context = workflow->context;
    struct proposal proposal;
    struct election election;
    TRY(workflow_proposal(workflow, &proposal));
    TRY(election_load(context->transaction, plan->running, &election));
    bool is_undecided = !proposal_stage_decided(proposal.stage) &&
                        proposal.stage != PROPOSAL_WITHDRAWN;
    bool goes_on = is_undecided && !election_is_stalled(&workflow->run);
    if (is_undecided && !goes_on) {
        TRY(election_keep_winners(workflow, &goes_on));
    }
    if (goes_on) {
        return CONCLAVE_OK;
    }
    plan->running = 0;
    /* Only an amendment withdraws an election. A new election then begins without a wait. */
    if (proposal.stage != PROPOSAL_WITHDRAWN) {
        plan->fruitless = election.seated != 0 ? 0 : plan->fruitless + 1;
        plan->last_ms = proposal.time_ms;
    }
    TRY(election_plan_save(context, election.group_number, plan));
    return is_undecided ? workflow_halt(workflow, RUN_REJECTED, NULL) : CONCLAVE_OK;
}

enum conclave_code election_timer(struct machine_context *context, uint32_t number)
{
    struct election_plan plan;
    struct group group;
    enum conclave_code code = election_plan_load(context->transaction, number, &plan);
    bool was_running = plan.running != 0;
    if (code == CONCLAVE_OK && was_running) {
        struct workflow workflow;
        code = workflow_open(&workflow, context, plan.running);
        code = code == CONCLAVE_OK ? supervise(&workflow, &plan) : code;
        workflow_close(&workflow);
    }
    if (code == CONCLAVE_OK) {
        code = group_load_numbered(context->transaction, number, &group);
    }
    timer_add_load(context, TIMER_LOAD_MAX / 16);
    if (code == CONCLAVE_OK) {
        code = was_running ? election_plan_update(context, &group, NULL)
                           : begin_if_due(context, &group, &plan);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
