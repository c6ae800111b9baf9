/* Brings undecided proposals under a new constitution, restarts waits after a restore, and takes
 * revoked members off the sponsors of options.
 *
 * There can be too many proposals for one log entry, so a timer sweeps them, a few in each entry.
 * The rules do not depend on its speed: whatever would move a proposal that the sweep has not
 * reached calls workflow_follow_constitution or workflow_wait_is_void first. A vote with options
 * waits until the sweep is over. */
#include "common/base/state_version.h"
#include "governance/effect/effect_store.h"
#include "governance/meeting/meeting_queue.h"
#include "governance/run/lapse.h"
#include "governance/run/review_sweep.h"
#include "governance/run/slate.h"
#include "governance/state/timer.h"
#include "governance/track/ways.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/election/election.h"
#include "governance/workflow/placement.h"
#include "governance/workflow/turn.h"
#include "governance/workflow/workflow.h"
#include "governance/workflow/workflow_step.h"

#define SWEEP_VERSION 1u
#define SWEEP_READS   256u /* the most proposals that one timer reads */
#define SWEEP_MOVES   4u   /* the most that it moves; each can run a trial of its effects */

static const enum proposal_stage swept[] = {PROPOSAL_SUBMITTED, PROPOSAL_REVISION, PROPOSAL_VOTING};
#define SWEPT_STAGES (sizeof swept / sizeof swept[0])

struct sweep {
    uint32_t restores; /* how often the cluster was restored under a constitution */
    uint32_t starts;   /* how often the sweep has begun */
    uint8_t stage;     /* index in `swept`; SWEPT_STAGES when the sweep is over */
    uint8_t after_size;
    uint8_t after[LIMIT_ID_BYTES]; /* the id of the last proposal that was swept in this stage */
};

#define SWEEP_FIELDS(FIELD) \
    FIELD(U32, restores)    \
    FIELD(U32, starts)      \
    FIELD(U8, stage)        \
    FIELD(U8, after_size)   \
    FIELD(BYTES, after)
RECORD_FUNCTIONS(sweep, SWEEP_FIELDS)

static enum conclave_code sweep_load(struct kv_transaction *transaction, struct sweep *sweep)
{
    struct key key;
    struct slice value;
    *sweep = (struct sweep){.stage = SWEPT_STAGES};
    key_begin(&key, KEY_SWEEP);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    code = sweep_unpack(value, SWEEP_VERSION, sweep);
    return sweep->after_size <= sizeof sweep->after ? code : CONCLAVE_CORRUPT;
}

/* This key exists from an upgrade until the sweep is over. */
static void upgrade_key(struct key *key)
{
    key_begin(key, KEY_SWEEP);
    key_u8(key, 0);
}

/* Saves the sweep, and sets its timer. If the sweep is over, wakes the votes instead. */
static enum conclave_code sweep_save(struct machine_context *context, const struct sweep *sweep)
{
    struct key key;
    key_begin(&key, KEY_SWEEP);
    sweep_encode(record_begin(context, SWEEP_VERSION), sweep);
    TRY(store_put(context->transaction, &key, &context->record));
    if (sweep->stage < SWEPT_STAGES) {
        return timer_set(context, context->head.time_ms, TIMER_SWEEP, 0);
    }
    upgrade_key(&key);
    TRY(store_remove_if_present(context->transaction, &key));
    return workflow_votes_wake(context);
}

enum conclave_code workflow_is_upgrading(struct kv_transaction *transaction, bool *upgrades)
{
    struct key key;
    upgrade_key(&key);
    return store_has(transaction, &key, upgrades);
}

enum conclave_code workflow_sweep_holds_vote(const struct workflow *workflow, bool *holds)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    struct sweep sweep;
    TRY(sweep_load(transaction, &sweep));
    *holds = sweep.stage < SWEPT_STAGES;
    return *holds ? attached_any(transaction, workflow->run.number, ATTACHED_OPTIONS, holds)
                  : CONCLAVE_OK;
}

enum conclave_code workflow_count_restores(struct kv_transaction *transaction, uint32_t *restores)
{
    struct sweep sweep;
    enum conclave_code code = sweep_load(transaction, &sweep);
    *restores = sweep.restores;
    return code;
}

static enum conclave_code sweep_begin(struct machine_context *context, uint32_t new_restores)
{
    struct sweep last;
    TRY(sweep_load(context->transaction, &last));
    const struct sweep next = {.restores = last.restores + new_restores, .starts = last.starts + 1};
    return sweep_save(context, &next);
}

enum conclave_code workflow_sweep_again(struct machine_context *context)
{
    return sweep_begin(context, 0);
}

enum conclave_code workflow_constitution_changed(struct machine_context *context)
{
    TRY(workflow_sweep_again(context));
    if (context->head.state_version >= STATE_VERSION_6) { /* `preside` may have come or gone */
        TRY(meeting_queue_look_at(context, context->head.time_ms));
    }
    return reviews_changed(context);
}

enum conclave_code workflow_restored(struct machine_context *context)
{
    return has_constitution(context) ? sweep_begin(context, 1) : CONCLAVE_OK;
}

enum conclave_code workflow_upgraded(struct machine_context *context)
{
    struct key key;
    if (!has_constitution(context)) {
        return CONCLAVE_OK;
    }
    upgrade_key(&key);
    TRY(store_put_empty(context->transaction, &key));
    return workflow_constitution_changed(context);
}

/* --- One proposal --- */

/* Refuses a placement that is not that of the proposal's newest revision. */
static enum conclave_code check_same_revision(struct machine_context *context,
                                              const struct proposal *proposal,
                                              const struct placement *placement)
{
    struct slice effects;
    struct slice track = slice_of_text(placement->track);
    if (!slice_is_text(proposal->category, placement->category)) {
        return refuse(context, REFUSAL_TRACK_NEEDS_CATEGORY, .track = track,
                      .value = slice_of_text(placement->category));
    }
    TRY(effects_load(context->transaction, proposal->id, proposal->revision, &effects));
    return !slice_equal(effects, buffer_slice(&placement->effects))
               ? refuse(context, REFUSAL_TRACK_EFFECTS_CHANGED, .track = track)
               : CONCLAVE_OK;
}

enum conclave_code workflow_place_again(const struct workflow *workflow, bool counted,
                                        struct placement *placement)
{
    struct machine_context *context = workflow->context;
    const struct proposal *proposal = &workflow->proposal;
    struct replaces replaces;
    const struct placement_request request = {
        .proposal = proposal->id, .author = workflow->run.author, .replaces = &replaces};
    TRY(replaces_load(context->transaction, proposal->id, proposal->revision, &replaces));
    TRY(placement_for_revision(context, proposal, &request, counted, placement));
    return check_same_revision(context, proposal, placement);
}

/* Starts the proposal again under the file in force, or returns it if that refuses it. */
static enum conclave_code restart(struct workflow *workflow)
{
    struct placement placement;
    placement_open(&placement);
    enum conclave_code code = workflow_place_again(workflow, false, &placement);
    if (code == CONCLAVE_OK) {
        code = workflow_start(workflow, &placement, slice_of("", 0));
    } else if (!store_failed(code)) {
        code = workflow_send_back(workflow, &workflow->context->error.refusal);
    }
    placement_close(&placement);
    return code;
}

/* Sets `restarts` if members have begun to decide on an amendment, and compared it with a file that
 * is no longer in force. If its track can do without its first vote, the reviews decide. */
static enum conclave_code was_judged(const struct workflow *workflow, bool *restarts)
{
    const struct track *track = &workflow->version.track;
    struct ways ways;
    struct slate slate;
    TRY(turn_is_needed(workflow, restarts));
    if (!*restarts || workflow->run.passed.size > 0 || workflow->run.stuck == STUCK_CANCELLED) {
        return CONCLAVE_OK;
    }
    ways_init(&ways, track);
    uint32_t first = track_find_vote(track);
    uint32_t vote = track_route(track, first, ROUTE_UNOPPOSED) == ROUTE_DEFAULT ? WAYS_STEP(first)
                                                                                : 0;
    enum conclave_code code =
        slate_load(workflow->context->transaction, workflow->run.number, &slate);
    *restarts = code == CONCLAVE_OK ||
                (ways_reach(&ways, WAYS_STEP(0) & ~vote, vote) & WAYS_STEP(ways.enact)) != 0;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Refuses a text that could not be enacted. A main text with rivals waits for the vote, which can
 * then go on without it. */
static enum conclave_code check_text_fits(struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    struct workflow deciding;
    bool has_rivals = false;
    TRY(attached_any(workflow->context->transaction, run->number, ATTACHED_OPTIONS, &has_rivals));
    enum conclave_code code =
        workflow_open(&deciding, workflow->context, run->main != 0 ? run->main : run->number);
    if (code == CONCLAVE_OK && !has_rivals) {
        code = workflow_check_text(&deciding, &workflow->proposal);
    }
    workflow_close(&deciding);
    return code;
}

/* Lets a proposal go on under the file in force, unless it carries a file that no longer fits. */
static enum conclave_code carry_over(struct workflow *workflow, bool *moved)
{
    struct machine_context *context = workflow->context;
    bool carries = false;
    if (context->head.state_version >= STATE_VERSION_6) {
        TRY(turn_carries_file(context->transaction, workflow->run.id, &carries));
    }
    if (carries && context->in_effect) { /* effects do not nest, so the sweep checks it */
        return CONCLAVE_OK;
    }
    enum conclave_code code = carries ? check_text_fits(workflow) : CONCLAVE_OK;
    if (code != CONCLAVE_OK) {
        *moved = true;
        return store_failed(code) ? code : workflow_send_back(workflow, &context->error.refusal);
    }
    workflow->run.constitution = context->head.constitution;
    return workflow_run_save(context, &workflow->run);
}

static enum conclave_code follow(struct workflow *workflow, bool *moved)
{
    const struct proposal *proposal = &workflow->proposal;
    struct kv_transaction *transaction = workflow->context->transaction;
    struct workflow_run *run = &workflow->run;
    struct track_version version;
    uint32_t policy_version = 0;
    enum conclave_code code = track_load(transaction, run->track, 0, NULL, &version);
    if (code == CONCLAVE_NOT_FOUND) {
        *moved = true;
        return workflow_halt_for(workflow, RUN_WITHDRAWN, REFUSAL_TRACK_NOT_IN_CONSTITUTION,
                                 .track = run->track);
    }
    if (code != CONCLAVE_OK || proposal->stage == PROPOSAL_REVISION ||
        run->state == RUN_POSTPONED) {
        return code; /* the proposal is placed again when it is revised or resumed */
    }
    TRY(placement_policy_version(transaction, &version.track, proposal->category, &policy_version));
    bool adopts_policies = false;
    TRY(election_can_adopt_policies(workflow, &adopts_policies));
    if (adopts_policies) {
        run->policy_version = policy_version;
    }
    *moved = run->constitution == 0 || run->version != version.version ||
             run->policy_version != policy_version;
    if (!*moved) {
        TRY(was_judged(workflow, moved));
    }
    if (*moved && workflow_run_is_election(run)) { /* its seats and nominations may not fit */
        return workflow_halt_for(workflow, RUN_WITHDRAWN, REFUSAL_ELECTION_OUTDATED,
                                 .track = run->track);
    }
    if (*moved) {
        /* A restart checks the proposal's effects, which cannot be done inside another effect. The
         * sweep has not reached the proposal, and will restart it. */
        return workflow->context->in_effect ? CONCLAVE_OK : restart(workflow);
    }
    return carry_over(workflow, moved);
}

enum conclave_code workflow_follow_constitution(struct workflow *workflow, bool *moved)
{
    TRY(attached_follow_main(workflow, moved));
    if (*moved || workflow->run.constitution == workflow->context->head.constitution) {
        return CONCLAVE_OK;
    }
    bool is_fixed = false; /* an option on a slate counts as being under vote */
    TRY(option_is_fixed(workflow->context->transaction, &workflow->run, &is_fixed));
    bool has_winners = workflow_run_is_election(&workflow->run) &&
                       workflow->run.kind == STEP_ENACT &&
                       workflow->context->head.state_version >= STATE_VERSION_6;
    if (is_fixed || has_winners) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = workflow_copy_proposal(workflow);
    bool is_open = code == CONCLAVE_OK && (workflow->proposal.stage == PROPOSAL_SUBMITTED ||
                                           workflow->proposal.stage == PROPOSAL_REVISION);
    return is_open ? follow(workflow, moved) : code;
}

/* --- The timer --- */

static enum conclave_code sweep_run(struct workflow *workflow, bool *moved)
{
    TRY(lapse_follow(workflow->context, &workflow->run)); /* it may predate the upgrade */
    TRY(turn_inherit(workflow));
    TRY(option_drop_revoked(workflow));
    TRY(workflow_wait_is_void(workflow, moved));
    if (*moved) {
        return workflow_repeat(workflow, &(struct departure){.end = END_RESTARTED});
    }
    return workflow_follow_constitution(workflow, moved);
}

static enum conclave_code sweep_proposal(struct machine_context *context, struct slice id,
                                         bool *moved)
{
    struct proposal proposal;
    struct workflow workflow;
    enum conclave_code code = proposal_load(context->transaction, id, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    code = workflow_open(&workflow, context, proposal.number);
    if (code == CONCLAVE_OK) {
        code = sweep_run(&workflow, moved);
    } else if (code == CONCLAVE_NOT_FOUND) { /* no constitution has the track `direct` */
        code = proposal.stage == PROPOSAL_VOTING
                   ? CONCLAVE_OK
                   : proposal_put_stage(context, id, PROPOSAL_WITHDRAWN);
    }
    workflow_close(&workflow);
    return code;
}

/* Advances the sweep to the next proposal. Returns NOT_FOUND when it is over. */
static enum conclave_code sweep_next(struct kv_transaction *transaction, struct sweep *sweep)
{
    // NOLINTNEXTLINE(bugprone-too-small-loop-variable): there are only a few stages
    for (; sweep->stage < SWEPT_STAGES; sweep->stage++, sweep->after_size = 0) {
        struct key key;
        struct scan scan;
        struct slice id;
        key_begin(&key, KEY_PROPOSAL_STAGE);
        key_u8(&key, (uint8_t)swept[sweep->stage]);
        scan_begin(&scan, &key);
        key_bytes(&key, slice_of(sweep->after, sweep->after_size));
        scan_after(&scan, &key);
        enum conclave_code code = scan_next(transaction, &scan, &id, NULL);
        if (code == CONCLAVE_OK && id.size > sizeof sweep->after) {
            return CONCLAVE_CORRUPT;
        }
        if (code == CONCLAVE_OK) {
            memcpy(sweep->after, id.data, id.size);
            sweep->after_size = (uint8_t)id.size;
        }
        if (code != CONCLAVE_NOT_FOUND) {
            return code;
        }
    }
    return CONCLAVE_NOT_FOUND;
}

enum conclave_code track_timer_sweep(struct machine_context *context, uint32_t number)
{
    struct sweep sweep;
    uint32_t moves = 0;
    (void)number;
    enum conclave_code code = sweep_load(context->transaction, &sweep);
    for (uint32_t reads = 0; code == CONCLAVE_OK && reads < SWEEP_READS && moves < SWEEP_MOVES &&
                             context->timer_load < TIMER_LOAD_MAX;
         reads++) {
        bool moved = false;
        code = sweep_next(context->transaction, &sweep);
        if (code == CONCLAVE_OK) {
            code = sweep_proposal(context, slice_of(sweep.after, sweep.after_size), &moved);
        }
        moves += moved ? 1 : 0;
    }
    if (store_failed(code)) {
        return code;
    }
    /* A proposal that frees its options begins the sweep again, and that must not be undone. */
    struct sweep stored;
    TRY(sweep_load(context->transaction, &stored));
    return stored.starts == sweep.starts ? sweep_save(context, &sweep) : CONCLAVE_OK;
}

enum conclave_code reviews_revoked_member(struct machine_context *context, uint32_t member)
{
    bool sponsored = false;
    TRY(option_has_sponsored(context->transaction, member, &sponsored));
    return sponsored ? workflow_sweep_again(context) : CONCLAVE_OK;
}
