/* The vote step: opens its poll, and keeps the queue of votes that must wait for one. */
#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/effect/effect.h"
#include "governance/state/constitution.h"
#include "governance/state/timer.h"
#include "governance/voting/poll_request.h"
#include "governance/workflow/attached/slate_vote.h"
#include "governance/workflow/review/experts.h"
#include "governance/workflow/turn.h"
#include "governance/workflow/workflow.h"
#include "governance/workflow/workflow_meeting.h"
#include "governance/workflow/workflow_step.h"

/* Each pool of polls has its own queue, so that other votes never delay an amendment. */
static const uint8_t pools[] = {TURN_QUEUE, POLL_POOL_AMENDMENT, POLL_POOL_ELECTION,
                                POLL_POOL_COMMON, POLL_POOL_APPLICATION};

static enum poll_pool pool_of(const struct workflow *workflow)
{
    const struct track *track = &workflow->version.track;
    if (workflow->run.constitution != 0 && workflow->run.admits != 0) {
        return POLL_POOL_APPLICATION;
    }
    if (track->amends) {
        return POLL_POOL_AMENDMENT;
    }
    return track->elects ? POLL_POOL_ELECTION : POLL_POOL_COMMON;
}

/* Describes the poll of a vote step. The slices point into `workflow` and `proposal`. */
static enum conclave_code make_request(const struct workflow *workflow,
                                       const struct track_step *step,
                                       const struct proposal *proposal,
                                       struct poll_request *request)
{
    const struct workflow_run *run = &workflow->run;
    *request = (struct poll_request){
        .proposal = run->id,
        .policy = MUTANT(category_policy_ignored) ? step->policy
                                                  : track_policy_for(step, proposal->category),
        .open_for_ms = step->within_ms,
        .classes = run->everybody != 0 ? NULL : &step->classes,
        .category = MUTANT(track_poll_without_category) ? slice_of("", 0) : proposal->category,
        .delegation_steps = step->delegation_steps,
        .delegation_quorum = step->delegation_quorum,
        .delegation_most = step->delegation_most,
        .pool = pool_of(workflow),
        .recused = run->recused,
        .extend_ms = step->extend_ms,
        .call = run->call,
        .sitting = step->at_meeting ? &workflow->vote.sitting : NULL,
        .prepare = experts_prepare,
        .caller = workflow,
        .open_ballots = run->open_ballots != 0};
    if (!request->open_ballots) {
        request->hiding = step->hiding;
    }
    if (run->constitution != 0) {
        struct slice effects;
        TRY(effects_load(workflow->context->transaction, run->id, proposal->revision, &effects));
        TRY(effects_are_adverse(effects, &request->is_adverse));
    }
    if (run->call == 0) {
        return CONCLAVE_OK;
    }
    struct constitution constitution;
    enum conclave_code code = constitution_load(workflow->context->transaction, 0, &constitution);
    request->open_for_ms = code == CONCLAVE_OK ? constitution.second_call_ms : 0;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code workflow_open_poll(struct workflow *workflow, struct poll_request *request)
{
    struct workflow_vote *vote = &workflow->vote;
    uint64_t closes_ms = workflow->context->head.time_ms + request->open_for_ms;
    size_t id_size;
    request->open_for_ms += MUTANT(track_poll_closes_late) ? 1 : 0;
    TRY(poll_open_requested(workflow->context, request, vote->id, &id_size));
    vote->id_size = id_size;
    vote->closes_ms = closes_ms;
    return CONCLAVE_OK;
}

/* --- Without a constitution --- */

/* Opens the poll, or finds the one that a chair has opened. */
static enum conclave_code open_plain(struct workflow *workflow, const struct track_step *step,
                                     bool by_chair)
{
    struct workflow_vote *vote = &workflow->vote;
    struct proposal proposal;
    struct poll_request request;
    TRY(workflow_proposal(workflow, &proposal));
    if (proposal.stage == PROPOSAL_VOTING) {
        memcpy(vote->id, proposal.poll.data, proposal.poll.size);
        vote->id_size = proposal.poll.size;
        return CONCLAVE_OK;
    }
    if (has_constitution(workflow->context)) { /* it was decided before the constitution */
        return refuse(workflow->context, REFUSAL_PROPOSAL_STAGE, .proposal = proposal.id,
                      .state = slice_of_text(proposal_stage_name(proposal.stage)));
    }
    TRY(make_request(workflow, step, &proposal, &request));
    request.by_chair = by_chair;
    return workflow_open_poll(workflow, &request);
}

/* --- The queue --- */

static void queue_prefix(struct key *key, uint8_t pool)
{
    key_begin(key, KEY_VOTE_QUEUE);
    key_u8(key, pool);
}

static void queue_key(struct key *key, const struct workflow_run *run)
{
    queue_prefix(key, run->pool);
    if (run->pool == TURN_QUEUE) {
        key_u32(key, run->author);
    }
    key_u64(key, run->since_ms);
    key_u32(key, run->number);
}

/* Finds the first proposal in a queue, or returns NOT_FOUND. In TURN_QUEUE the search begins after
 * the proposals of `author`, and wraps around. For other queues `author` is 0. */
static enum conclave_code queue_first(struct kv_transaction *transaction, uint8_t pool,
                                      uint32_t author, uint32_t *proposal)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    queue_prefix(&prefix, pool);
    scan_begin(&scan, &prefix);
    if (author != 0) {
        key_u32(&prefix, author + 1);
        scan_after(&scan, &prefix);
    }
    enum conclave_code code = scan_next(transaction, &scan, &rest, NULL);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND && author != 0
                   ? queue_first(transaction, pool, 0, proposal)
                   : code;
    }
    if (rest.size < 8 + 4) {
        return CONCLAVE_CORRUPT;
    }
    *proposal = load_be32(rest.data + rest.size - 4);
    return CONCLAVE_OK;
}

/* Finds the waiting proposal whose turn it is, or returns NOT_FOUND. */
static enum conclave_code next_in_turn(struct kv_transaction *transaction, uint32_t *proposal)
{
    struct workflow_run last;
    TRY(turn_load(transaction, &last));
    if (!turn_is_held(&last)) {
        return queue_first(transaction, TURN_QUEUE, last.author, proposal);
    }
    *proposal = last.number;
    return last.waits != 0 ? CONCLAVE_OK : CONCLAVE_NOT_FOUND;
}

enum conclave_code workflow_awaits_turn(const struct workflow *workflow, bool *waits)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    struct workflow_run last;
    uint32_t next = workflow->run.number;
    *waits = false;
    if (workflow->run.has_turn != 0) {
        return CONCLAVE_OK;
    }
    TRY(workflow_is_upgrading(transaction, waits)); /* the sweep may still call turn_inherit */
    TRY(turn_load(transaction, &last));
    enum conclave_code code = queue_first(transaction, TURN_QUEUE, last.author, &next);
    bool is_taken = turn_is_held(&last) && last.number != workflow->run.number;
    *waits = *waits || is_taken || next != workflow->run.number;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code look_at_queue_soon(struct machine_context *context)
{
    return timer_set(context, context->head.time_ms, TIMER_VOTES, 0);
}

enum conclave_code workflow_votes_wake(struct machine_context *context)
{
    struct key prefix;
    struct scan scan;
    key_begin(&prefix, KEY_VOTE_QUEUE);
    scan_begin(&scan, &prefix);
    enum conclave_code code = scan_next(context->transaction, &scan, NULL, NULL);
    return code == CONCLAVE_OK          ? look_at_queue_soon(context)
           : code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK
                                        : code;
}

static enum conclave_code queue_enter(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    struct key key;
    bool takes_turns = false;
    TRY(turn_is_needed(workflow, &takes_turns));
    run->waits = 1;
    run->pool = takes_turns ? TURN_QUEUE : (uint8_t)pool_of(workflow);
    queue_key(&key, run);
    TRY(store_put_empty(workflow->context->transaction, &key));
    return look_at_queue_soon(workflow->context);
}

enum conclave_code workflow_vote_enqueue(struct workflow *workflow)
{
    TRY(queue_enter(workflow));
    return workflow_run_save(workflow->context, &workflow->run);
}

/* Removes a proposal from its queue. If it was transferred while it waited for its turn, its key
 * still has the former author. */
static enum conclave_code queue_leave(struct kv_transaction *transaction,
                                      const struct workflow_run *run)
{
    struct key key;
    bool is_there = false;
    queue_key(&key, run);
    TRY(store_has(transaction, &key, &is_there));
    if (!is_there && run->pool == TURN_QUEUE) {
        struct scan scan;
        struct slice rest;
        queue_prefix(&key, TURN_QUEUE);
        scan_begin(&scan, &key);
        do {
            const enum conclave_code code = scan_next(transaction, &scan, &rest, nullptr);
            TRY(code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code);
        } while (rest.size != 4 + 8 + 4 || load_be32(rest.data + 4 + 8) != run->number);
        struct workflow_run queued = *run;
        queued.author = load_be32(rest.data);
        queue_key(&key, &queued);
    }
    return store_remove(transaction, &key);
}

enum conclave_code workflow_vote_unqueue(struct workflow *workflow)
{
    if (workflow->run.waits == 0) { /* a turn can end with the step, even by a change of track */
        bool has_turns = workflow->context->head.state_version >= STATE_VERSION_6;
        return has_turns ? workflow_votes_wake(workflow->context) : CONCLAVE_OK;
    }
    TRY(queue_leave(workflow->context->transaction, &workflow->run));
    workflow->run.waits = 0;
    return look_at_queue_soon(workflow->context);
}

/* --- Under a constitution --- */

/* Opens the poll, unless the vote must wait. */
static enum conclave_code try_open(struct workflow *workflow, const struct track_step *step)
{
    struct workflow_vote *vote = &workflow->vote;
    struct poll_request request;
    TRY(workflow_copy_proposal(workflow));
    TRY(make_request(workflow, step, &workflow->proposal, &request));
    TRY(poll_request_waits(workflow->context, &request, &vote->waits));
    if (!vote->waits) {
        TRY(workflow_sweep_holds_vote(workflow, &vote->waits));
    }
    TRY(turn_is_needed(workflow, &vote->takes_turns));
    if (!vote->waits && vote->takes_turns) {
        TRY(workflow_awaits_turn(workflow, &vote->waits));
    }
    if (vote->waits) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = workflow_check_enact(workflow);
    if (code != CONCLAVE_OK && !store_failed(code)) {
        TRY(slate_leave_to_rivals(workflow, step));
    }
    vote->returns = code != CONCLAVE_OK && !vote->rivals_only;
    return vote->returns ? code : slate_open_vote(workflow, step, &request);
}

/* Opens the poll, unless the vote must wait or is refused. Sets workflow->vote. */
static enum conclave_code open_bound(struct workflow *workflow, const struct track_step *step)
{
    struct workflow_vote *vote = &workflow->vote;
    enum conclave_code code =
        step->at_meeting ? workflow_meeting_find(workflow, step, &vote->sitting) : CONCLAVE_OK;
    vote->lacks_meeting = step->at_meeting && vote->sitting.meeting_size == 0;
    if (code != CONCLAVE_OK || vote->lacks_meeting) {
        return code;
    }
    code = try_open(workflow, step);
    if (code != CONCLAVE_OK && !store_failed(code)) {
        vote->why = workflow->context->error.refusal;
        return CONCLAVE_OK;
    }
    return code;
}

enum conclave_code workflow_vote_open(struct workflow *workflow, const struct track_step *step,
                                      bool by_chair)
{
    uint32_t first;
    if (workflow->run.constitution == 0) {
        enum conclave_code code = open_plain(workflow, step, by_chair);
        return by_chair || store_failed(code) ? code : CONCLAVE_OK;
    }
    if (workflow->run.main != 0 && workflow->run.has_turn == 0) {
        workflow->vote.waits_turn = true;
        return CONCLAVE_OK;
    }
    /* A vote that follows a closing poll always waits in the queue. Otherwise one entry that closes
     * many polls would build a roll for each of them. */
    enum conclave_code code =
        workflow->poll_closes
            ? CONCLAVE_OK
            : queue_first(workflow->context->transaction, (uint8_t)pool_of(workflow), 0, &first);
    workflow->vote.waits = code == CONCLAVE_OK;
    code = code == CONCLAVE_NOT_FOUND ? open_bound(workflow, step) : code;
    /* A skipped vote is queued too, because the command that begins a step never ends it. */
    workflow->vote.waits = workflow->vote.waits || workflow->vote.is_skipped;
    return code;
}

/* Returns whether a poll was refused only because its ballots would be sealed or secret. */
static bool is_about_hiding(const struct refusal *why)
{
    return why->reason == REFUSAL_HIDDEN_NO_TRUSTEES || why->reason == REFUSAL_HIDDEN_ROLL_LARGE ||
           why->reason == REFUSAL_SECRET_ROLL_SMALL || why->reason == REFUSAL_SECRET_WEIGHTS;
}

enum conclave_code workflow_vote_begin(struct workflow *workflow)
{
    const struct workflow_vote *vote = &workflow->vote;
    struct workflow_run *run = &workflow->run;
    run->poll = slice_of(vote->id, vote->id_size);
    run->due_ms = vote->closes_ms;
    bool waits = vote->waits || vote->waits_turn || vote->lacks_meeting;
    run->stuck = vote->id_size > 0 || waits || vote->returns ? STUCK_NOT : STUCK_NO_POLL;
    run->why = vote->why;
    if (run->stuck == STUCK_NO_POLL && workflow->version.track.amends &&
        is_about_hiding(&run->why)) {
        run->open_ballots = 1;
    }
    if (vote->takes_turns && vote->id_size > 0) {
        TRY(turn_grant(workflow));
    }
    if (vote->waits_turn) {
        run->has_turn = 0;
        return CONCLAVE_OK;
    }
    if (vote->lacks_meeting || (vote->id_size > 0 && vote->sitting.meeting_size > 0)) {
        return workflow_meeting_begin(workflow, &vote->sitting);
    }
    return vote->waits ? queue_enter(workflow) : CONCLAVE_OK;
}

enum conclave_code workflow_vote_extended(struct machine_context *context, struct slice proposal,
                                          struct slice poll, uint64_t closes_ms)
{
    struct proposal found;
    struct workflow_run run;
    struct buffer copy;
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = proposal_load(context->transaction, proposal, &found);
    if (code == CONCLAVE_OK) {
        code = workflow_run_load(context->transaction, found.number, &copy, &run);
    }
    /* cppcheck-suppress uninitvar ; loaded if the code is OK */
    if (code == CONCLAVE_OK && run.kind == STEP_VOTE && run.due_ms != 0 &&
        slice_equal(run.poll, poll)) {
        run.due_ms = closes_ms;
        code = workflow_run_save(context, &run);
    }
    buffer_close(&copy);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Opens the poll of the first vote in a queue, if it need not wait any more. */
static enum conclave_code open_waiting(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    bool moved = false;
    TRY(workflow_follow_constitution(workflow, &moved));
    if (moved) {
        return CONCLAVE_OK;
    }
    if (run->kind == STEP_ENACT) {
        TRY(workflow_vote_unqueue(workflow));
        TRY(turn_grant(workflow));
        TRY(workflow_set_timer(workflow));
        return workflow_run_save(workflow->context, run);
    }
    TRY(open_bound(workflow, &workflow->version.track.steps[run->step]));
    if (workflow->vote.waits && workflow->vote.takes_turns && run->pool != TURN_QUEUE) {
        TRY(workflow_vote_unqueue(workflow)); /* it was queued before the upgrade */
        return workflow_vote_enqueue(workflow);
    }
    if (workflow->vote.is_skipped) {
        return slate_skip_vote(workflow);
    }
    if (workflow->vote.waits) {
        struct machine_context *context = workflow->context;
        uint32_t due = 0; /* a timer that is due may end a term which holds up the vote */
        TRY(timer_count_due(context->transaction, context->head.time_ms, 1, &due));
        return due > 0 ? look_at_queue_soon(context) : CONCLAVE_OK;
    }
    TRY(workflow_vote_unqueue(workflow));
    TRY(workflow_vote_begin(workflow));
    if (workflow->vote.returns) {
        return workflow_send_back(workflow, &workflow->vote.why);
    }
    TRY(workflow_run_save(workflow->context, run));
    return workflow_emit_stuck(workflow);
}

/* A vote that leaves a queue sets this timer again, and so does a poll that ends. */
enum conclave_code track_timer_votes(struct machine_context *context, uint32_t number)
{
    enum conclave_code code = CONCLAVE_OK;
    (void)number;
    for (size_t i = 0; code == CONCLAVE_OK && i < sizeof pools / sizeof pools[0]; i++) {
        uint32_t first;
        struct workflow workflow;
        code = pools[i] == TURN_QUEUE ? next_in_turn(context->transaction, &first)
                                      : queue_first(context->transaction, pools[i], 0, &first);
        if (code != CONCLAVE_OK) {
            code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
            continue;
        }
        if (context->timer_built_roll) {
            return look_at_queue_soon(context);
        }
        code = workflow_open(&workflow, context, first);
        code = code == CONCLAVE_OK ? open_waiting(&workflow) : code;
        workflow_close(&workflow);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}
