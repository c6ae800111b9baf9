/* The step `enact`, in which a proposal comes into force and its effects run.
 *
 * From its last vote until then, the proposal stays in the stage `voting`. Without one it stays
 * `submitted`. The step ends in a timer, so proposals are enacted in order of time, and then of
 * submission. */
#include "common/base/state_version.h"
#include "common/schema/proposal.h"
#include "governance/decision/enact.h"
#include "governance/effect/effect.h"
#include "governance/proposal/standing.h"
#include "governance/state/events.h"
#include "governance/state/share.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/attached/slate_vote.h"
#include "governance/workflow/election/election.h"
#include "governance/workflow/placement.h"
#include "governance/workflow/turn.h"

/* A timer that is later than this suggests that the cluster was down, so members could not act. */
#define ENACT_LATE_MS (3600u * 1000u)

typedef enum conclave_code effects_function(struct machine_context *context,
                                            const struct enactment *enactment, struct slice author,
                                            struct slice packed);

/* Sets `index` to the log entry that opened the last vote that the proposal has passed. */
static enum conclave_code find_opening(const struct workflow *workflow, uint64_t *index)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    uint32_t number;
    TRY(poll_find(transaction, workflow->run.passed, &number));
    struct poll *poll = poll_new();
    enum conclave_code code = poll == NULL ? CONCLAVE_NO_MEMORY
                                           : poll_load_head(transaction, number, poll);
    *index = code == CONCLAVE_OK ? poll->index : 0;
    poll_free(poll);
    return code;
}

/* Calls effects_check or effects_run, if the track in force still allows the effects. */
static enum conclave_code within_track(struct workflow *workflow, const struct proposal *proposal,
                                       struct slice effects, struct slice decision,
                                       effects_function *function)
{
    struct machine_context *context = workflow->context;
    struct slice id = workflow->run.track;
    struct track_version version;
    struct proposal_revision revision;
    struct buffer copy;
    enum conclave_code code = proposal_revision_load(context->transaction, proposal->number,
                                                     proposal->revision, &revision);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    uint64_t asked_index = workflow->run.kind == STEP_ENACT ? revision.index : 0;
    if (decision.size > 0) {
        TRY(find_opening(workflow, &asked_index));
    }
    buffer_init(&copy, KV_VALUE_BYTES);
    code = track_load(context->transaction, id, 0, &copy, &version);
    if (code == CONCLAVE_NOT_FOUND) {
        code = refuse(context, REFUSAL_TRACK_NOT_IN_CONSTITUTION, .track = id);
    } else if (code == CONCLAVE_OK) {
        code = effects_allowed(context, id, &version.track, proposal->author, revision.member,
                               effects);
    }
    if (code == CONCLAVE_OK) {
        const struct enactment enactment = {.proposal = proposal->id,
                                            .decision = decision,
                                            .track = id,
                                            .fixed = version.track.effects.size > 0,
                                            .may = &version.track.may,
                                            .asked_index = asked_index};
        code = function(context, &enactment, proposal->author, effects);
    }
    buffer_close(&copy);
    return code;
}

/* Checks what the proposal replaces, and then checks or runs its effects. A refusal writes nothing.
 * Sets `count` to the number of effects. */
static enum conclave_code carry_out(struct workflow *workflow, const struct proposal *proposal,
                                    struct slice decision, effects_function *function,
                                    uint64_t *count)
{
    struct machine_context *context = workflow->context;
    struct buffer effects;
    struct codec_tree tree = {0};
    *count = 0;
    buffer_init(&effects, KV_VALUE_BYTES);
    enum conclave_code code = decision_check_enact(context, proposal->id, proposal->revision);
    if (code == CONCLAVE_OK) {
        code = option_effects(context->transaction, proposal->id, proposal->revision,
                              proposal->number == workflow->run.number, &effects);
    }
    if (code == CONCLAVE_OK && effects.size > 0) {
        code = codec_parse(&tree, buffer_slice(&effects));
    }
    if (code == CONCLAVE_OK && effects.size > 0) {
        *count = tree.root.via.array.size;
        bool has_passed = (workflow->run.passed.size > 0 || workflow->run.kind == STEP_ENACT) &&
                          context->head.state_version >= STATE_VERSION_6;
        context->passed_effects = has_passed ? tree.root.via.array.size : 0;
        code = within_track(workflow, proposal, buffer_slice(&effects), decision, function);
        context->passed_effects = 0;
    }
    codec_tree_close(&tree);
    buffer_close(&effects);
    return code;
}

/* Refuses a proposal whose track and category may not replace its targets under the file in force.
 * An amendment can take that right away without changing this track. */
static enum conclave_code check_may_replace(const struct workflow *workflow,
                                            const struct proposal *proposal)
{
    struct machine_context *context = workflow->context;
    struct replaces replaces;
    TRY(replaces_load(context->transaction, proposal->id, proposal->revision, &replaces));
    return placement_check_replaces(context, workflow->run.track, proposal->category, &replaces);
}

enum conclave_code workflow_check_text(struct workflow *workflow, const struct proposal *text)
{
    uint64_t count;
    return carry_out(workflow, text, slice_of("", 0), effects_check, &count);
}

enum conclave_code workflow_check_enact(struct workflow *workflow)
{
    const struct proposal *proposal = &workflow->proposal;
    if (workflow->run.main != 0) {
        return attached_check_enact(workflow, proposal);
    }
    TRY(check_may_replace(workflow, proposal));
    return workflow_check_text(workflow, proposal);
}

/* Enacts the workflow run's own proposal, or the rival text that has won its vote. */
static enum conclave_code enact(struct workflow *workflow, const struct proposal *proposal)
{
    struct machine_context *context = workflow->context;
    struct proposal_enacted_event event = {
        .proposal = proposal->id, .revision = proposal->revision, .effects = 1};
    struct slice poll = workflow->run.passed;
    uint8_t bytes[STANDING_ID_BYTES]; /* the question has the id of its proposal */
    struct slice decision = poll.size > 0 ? decision_id_of(poll, workflow->run.id, bytes)
                                          : slice_of("", 0);
    /* An attached proposal is never in force, because it only changes an undecided one. */
    bool is_attached = workflow->run.main != 0;
    /* A proposal that has passed a vote had this check when the vote opened. */
    enum conclave_code code = poll.size == 0 ? check_may_replace(workflow, proposal) : CONCLAVE_OK;
    if (code == CONCLAVE_OK) {
        code = is_attached ? attached_check_enact(workflow, proposal)
                           : carry_out(workflow, proposal, decision, effects_run, &event.effects);
    }
    if (code == CONCLAVE_OK && workflow_run_is_election(&workflow->run)) {
        code = election_enact(context, &workflow->run);
    }
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : workflow_send_back(workflow, &context->error.refusal);
    }
    TRY(proposal_put_stage(context, proposal->id, PROPOSAL_ACCEPTED));
    if (!is_attached) {
        TRY(decision_enact(context, poll, proposal->id, proposal->revision));
    }
    TRY(share_release(
        context, &(struct share_item){.kind = SHARE_TRACK_PROPOSALS, .number = proposal->number}));
    TRY(event_emit(context, "proposal.enacted", &event));
    if (is_attached) {
        TRY(attached_enact(workflow, proposal));
    }
    TRY(slate_end(workflow, true));
    if (proposal->number != workflow->run.number) {
        return workflow_halt_for(workflow, RUN_REJECTED, REFUSAL_OPTION_OTHER_WON,
                                 .proposal = proposal->id);
    }
    workflow->run.admits = 0;
    workflow->run.has_turn = is_attached ? workflow->run.has_turn : 0;
    workflow->run.attaches = ATTACHES_NONE;
    return workflow_leave(workflow, ROUTE_DONE);
}

enum conclave_code workflow_wait_is_void(const struct workflow *workflow, bool *is_void)
{
    const struct workflow_run *run = &workflow->run;
    uint32_t restores = 0;
    *is_void = false;
    uint64_t end_ms = run->kind == STEP_ENACT    ? run->due_ms
                      : run->kind == STEP_REVIEW ? run->least_ms
                                                 : 0;
    if (run->state != RUN_ACTIVE || end_ms <= run->since_ms || end_ms == LEAST_UNKNOWN) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = workflow_count_restores(workflow->context->transaction, &restores);
    *is_void = run->restores != restores ||
               workflow->context->head.time_ms > end_ms + ENACT_LATE_MS;
    return code;
}

enum conclave_code workflow_enact(struct workflow *workflow)
{
    struct buffer copy;
    struct proposal proposal;
    bool is_void = false;
    if (workflow->run.attaches == ATTACHES_OPTION) { /* an option waits here for the main vote */
        return workflow_run_save(workflow->context, &workflow->run);
    }
    bool moved = false;
    TRY(workflow_follow_constitution(workflow, &moved));
    if (!moved) {
        TRY(workflow_wait_is_void(workflow, &is_void));
    }
    if (moved) {
        return CONCLAVE_OK;
    }
    if (is_void) {
        return workflow_repeat(workflow, &(struct departure){.end = END_RESTARTED});
    }
    bool waits = false; /* only without a vote can an amendment get here before its turn */
    if (workflow->run.passed.size == 0) {
        TRY(turn_is_needed(workflow, &waits));
    }
    if (waits) {
        TRY(workflow_awaits_turn(workflow, &waits));
    }
    if (waits) {
        return workflow_vote_enqueue(workflow);
    }
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = slate_load_winner(
        workflow->context->transaction, workflow->run.number, workflow->run.id, &copy, &proposal);
    if (code == CONCLAVE_OK) {
        code = enact(workflow, &proposal);
    }
    buffer_close(&copy);
    return code;
}
