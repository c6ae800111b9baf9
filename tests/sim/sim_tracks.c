/* An independent implementation of docs/reference/PROCEDURE.md. See sim_tracks.h. */
#include "common/base/numbers.h"
#include "sim/sim_hidden.h"
#include "sim/sim_tracks.h"

#include <inttypes.h>
#include <stdlib.h>
#include <strings.h>

#include "sim/sim_delegation.h"
#include "sim/sim_options.h"
#include "sim/sim_policy.h"
#include "sim/sim_subjects.h"
#include "sim/sim_unpack.h"

#define TIMERS 5u /* type of the internal command */

/* --- Tracks --- */

void sim_tracks_open(struct sim *sim)
{
    static const struct sim_track membership = {
        .id = SIM_MEMBERSHIP,
        .admits = true,
        .step_count = 5,
        .steps = {
            {.name = "application",
             .kind = SIM_REVIEW,
             .late = SIM_ESCALATE,
             .within_ms = 3 * DAY_MS,
             .by = "chair",
             .approvals = 1},
            {.name = "assessment", .kind = SIM_WORK, .late = SIM_NEXT, .within_ms = 7 * DAY_MS},
            {.name = "interview",
             .kind = SIM_DISCUSSION,
             .late = SIM_ESCALATE,
             .within_ms = 14 * DAY_MS,
             .at_least_ms = 3 * DAY_MS},
            {.name = "vote",
             .kind = SIM_VOTE,
             .within_ms = 7 * DAY_MS,
             .policy = "simple-majority"},
            {.name = "onboarding", .kind = SIM_WORK, .late = SIM_NEXT, .within_ms = 14 * DAY_MS}}};
    struct sim_tracks *tracks = sim->tracks = sim_checked(calloc(1, sizeof *tracks));
    tracks->versions[tracks->version_count++] = membership;
    tracks->overtaken_ms = UINT64_MAX;
}

void sim_tracks_close(struct sim *sim)
{
    free(sim->tracks);
}

/* Returns the place of a text among four names, or 0 if it is none of them. */
static unsigned place_of(const msgpack_object *text, const char *const names[4])
{
    unsigned place = 3;
    while (place > 0 && !unpack_is(text, names[place])) {
        place--;
    }
    return place;
}

static void read_step(const msgpack_object *map, struct sim_step *step)
{
    static const char *const kinds[] = {"review", "discussion", "vote", "work"};
    static const char *const times[] = {"within", "at_most", "open_for", "within"};
    static const char *const lates[] = {"remind", "escalate", "return", "next"};
    const msgpack_object *policies = unpack_get(map, "policies");
    sim_model_name(step->name, unpack_get(map, "name"));
    step->kind = (enum sim_step_kind)place_of(unpack_get(map, "kind"), kinds);
    step->late = (enum sim_late)place_of(unpack_get(map, "late"), lates);
    step->within_ms = unpack_u64(unpack_get(map, times[step->kind]), 0);
    step->at_least_ms = unpack_u64(unpack_get(map, "at_least"), 0);
    sim_model_name(step->by, unpack_get(map, "by"));
    step->approvals = unpack_u64(unpack_get(map, "approvals"), 0);
    step->objections = unpack_u64(unpack_get(map, "objections"), 0);
    step->keep_reviews = unpack_true(unpack_get(map, "keep_reviews"));
    sim_model_name(step->policy, unpack_get(map, "policy"));
    sim_model_name(step->electorate, unpack_item(unpack_get(map, "classes"), 0));
    step->carrying = sim_delegation_read(unpack_get(map, "delegation"));
    if (policies != NULL) {
        ASSERT(policies->via.map.size == 1);
        sim_model_name(step->category, &policies->via.map.ptr[0].key);
        sim_model_name(step->category_policy, &policies->via.map.ptr[0].val);
    }
}

/* Returns true if there is a policy with this id, and it is for questions with options only. */
static bool needs_options(struct sim_model *model, const char *id)
{
    const struct sim_policy *policy = sim_policy_of(model, slice_of_text(id));
    return policy != NULL && sim_options_needed(&policy->rule);
}

const char *sim_tracks_put(struct sim *sim, const msgpack_object *body)
{
    const msgpack_object *map = unpack_get(body, "track");
    const msgpack_object *steps = unpack_get(map, "steps");
    struct sim_track track = {.admits = unpack_true(unpack_get(map, "admits")),
                              .step_count = unpack_size(steps)};
    ASSERT(track.step_count <= SIM_STEPS && sim->tracks->version_count < SIM_VERSIONS);
    sim_model_name(track.id, unpack_get(body, "id"));
    sim_model_name(track.category, unpack_item(unpack_get(map, "categories"), 0));
    for (uint32_t i = 0; i < track.step_count; i++) {
        read_step(unpack_item(steps, i), &track.steps[i]);
        if (needs_options(sim->model, track.steps[i].policy) ||
            needs_options(sim->model, track.steps[i].category_policy)) {
            return "?";
        }
    }
    sim->tracks->versions[sim->tracks->version_count++] = track;
    return "ok";
}

static bool same_category(const char *listed, const char *category)
{
    return category[0] != '\0' && strcasecmp(listed, category) == 0;
}

const struct sim_track *sim_tracks_find(const struct sim *sim, const char *id, const char *category)
{
    for (unsigned i = sim->tracks->version_count; i > 0; i--) {
        const struct sim_track *track = &sim->tracks->versions[i - 1];
        if (id[0] != '\0' ? strcmp(track->id, id) == 0 : same_category(track->category, category)) {
            return track;
        }
    }
    return NULL;
}

/* --- From step to step --- */

static const struct sim_step *step_of(const struct sim_proposal *proposal)
{
    return &proposal->run.track->steps[proposal->run.step];
}

static bool is_in(const struct sim_proposal *proposal, enum sim_step_kind kind)
{
    return proposal->run.track != NULL && proposal->run.state == SIM_ACTIVE &&
           step_of(proposal)->kind == kind;
}

static void remove_timer(struct sim *sim, struct sim_run *run)
{
    if (run->timer_ms != 0 && run->timer_ms < sim->tracks->overtaken_ms) {
        sim->tracks->overtaken_ms = run->timer_ms;
    }
    run->timer_ms = 0;
}

static void stop(struct sim *sim, struct sim_proposal *proposal, enum sim_run_state state)
{
    remove_timer(sim, &proposal->run);
    proposal->run.state = state;
    proposal->run.due_ms = 0;
    proposal->run.stuck = "";
}

/* Opens the poll of a vote step, with the policy for the proposal's category. */
static const struct sim_poll *open_vote(struct sim *sim, struct sim_proposal *proposal,
                                        const struct sim_step *step)
{
    bool by_category = same_category(step->category, proposal->category);
    const struct sim_poll *poll =
        sim_model_ask(sim, proposal, step, by_category ? step->category_policy : step->policy);
    sim_count(sim, poll != NULL ? SIM_track_poll_opened : SIM_track_poll_impossible);
    if (poll != NULL) {
        SOMETIMES(sim, by_category, track_poll_by_category);
        SOMETIMES(sim, step->electorate[0] != '\0', track_poll_of_classes);
        SOMETIMES(sim, strstr(poll->id, "-vote-") != NULL, track_poll_again);
    }
    return poll;
}

/* Drops the reviews of revoked members. */
static void drop_revoked(const struct sim *sim, struct sim_run *run)
{
    const struct sim_model *model = sim->model;
    for (unsigned m = 0; model->rules >= SIM_CORRECTED_FROM && m < model->member_count; m++) {
        uint64_t bit = (uint64_t)model->members[m].revoked << m;
        run->approved &= ~bit;
        run->objected &= ~bit;
    }
}

static bool is_objected(const struct sim_proposal *proposal)
{
    return (uint64_t)__builtin_popcountll(proposal->run.objected) > step_of(proposal)->objections;
}

static bool is_approved(const struct sim_proposal *proposal)
{
    return is_in(proposal, SIM_REVIEW) && !is_objected(proposal) &&
           (uint64_t)__builtin_popcountll(proposal->run.approved) >= step_of(proposal)->approvals;
}

/* Puts away the reviews of the round that ends. */
static void end_round(struct sim_proposal *proposal)
{
    const struct sim_run *run = &proposal->run;
    struct sim_past *past = &proposal->past;
    if (past->is_kept && run->step == past->reached) {
        past->approved = run->approved;
        past->objected = run->objected;
    } else {
        past->reviewers |= run->approved | run->objected;
    }
}

/* Makes the next round of an unfinished review begin without reviews. */
static void end_kept_round(struct sim_proposal *proposal)
{
    struct sim_past *past = &proposal->past;
    if (past->is_kept && proposal->run.step != past->reached) {
        past->reviewers |= past->approved | past->objected;
    }
    past->is_kept = false;
}

/* Begins a step. `poll` is the poll that the cluster has opened for it, or NULL. */
static void begin(struct sim *sim, struct sim_proposal *proposal, unsigned to,
                  const struct sim_poll *poll)
{
    const struct sim_track *track = proposal->run.track;
    const struct sim_step *step = &track->steps[to];
    struct sim_run *run = &proposal->run;
    uint64_t now_ms = sim->model->time_ms;
    remove_timer(sim, run);
    end_round(proposal);
    *run = (struct sim_run){.track = track,
                            .step = to,
                            .state = SIM_ACTIVE,
                            .stuck = "",
                            .since_ms = now_ms,
                            .due_ms = now_ms + step->within_ms,
                            .least_ms = now_ms + step->at_least_ms};
    if (step->kind == SIM_VOTE) {
        bool waits = poll == NULL && proposal->stage == SIM_VOTING; /* for a chair's poll */
        run->due_ms = poll != NULL ? poll->closes_ms : 0;
        run->stuck = poll != NULL || waits ? "" : "no_poll";
        SOMETIMES(sim, waits, track_waits_for_chair);
    } else {
        run->timer_ms = step->kind == SIM_DISCUSSION ? run->least_ms : run->due_ms;
    }
    if (proposal->past.is_kept && to == proposal->past.reached) {
        run->approved = proposal->past.approved;
        run->objected = proposal->past.objected;
        drop_revoked(sim, run);
        sim_count(sim, SIM_review_resumed);
    }
    if (sim->model->rules >= SIM_CORRECTED_FROM && is_approved(proposal)) {
        run->timer_ms = now_ms;
    }
    proposal->stage = proposal->stage == SIM_REVISION ? SIM_SUBMITTED : proposal->stage;
}

/* Returns true if the step is a finished review that revisions do not repeat. */
static bool is_skipped(const struct sim_proposal *proposal, unsigned step)
{
    return step < proposal->past.reached && proposal->run.track->steps[step].keep_reviews;
}

static void enter(struct sim *sim, struct sim_proposal *proposal, unsigned to)
{
    const struct sim_track *track = proposal->run.track;
    while (is_skipped(proposal, to)) {
        to++;
        sim_count(sim, SIM_review_skipped);
    }
    if (to == track->step_count) {
        stop(sim, proposal, SIM_DONE);
        return;
    }
    bool opens = track->steps[to].kind == SIM_VOTE && proposal->stage != SIM_VOTING;
    begin(sim, proposal, to, opens ? open_vote(sim, proposal, &track->steps[to]) : NULL);
}

static void go_on(struct sim *sim, struct sim_proposal *proposal)
{
    enter(sim, proposal, proposal->run.step + 1);
}

/* Returns the proposal to its author. If it cannot be revised any more, it is `stuck` instead. */
static void send_back(struct sim *sim, struct sim_proposal *proposal, const char *stuck)
{
    if (proposal->stage == SIM_SUBMITTED) {
        proposal->stage = SIM_REVISION;
        stop(sim, proposal, SIM_RETURNED);
        sim_count(sim, SIM_step_returned);
    } else {
        proposal->run.stuck = stuck;
    }
}

const char *sim_tracks_decide_move(struct sim *sim, struct sim_proposal *proposal,
                                   const msgpack_object *body)
{
    const struct sim_track *track = proposal->run.track;
    const msgpack_object *name = unpack_get(body, "to");
    if (track == NULL || proposal->stage == SIM_VOTING || proposal->stage == SIM_WITHDRAWN) {
        return "?";
    }
    unsigned to = 0;
    while (to < track->step_count && !unpack_is(name, track->steps[to].name)) {
        to++;
    }
    if (to == track->step_count && !unpack_is(name, "done")) {
        return "?";
    }
    bool votes = to < track->step_count && track->steps[to].kind == SIM_VOTE;
    const struct sim_poll *poll = votes ? open_vote(sim, proposal, &track->steps[to]) : NULL;
    if (votes && poll == NULL) {
        return "?";
    }
    end_kept_round(proposal);
    proposal->past.reached = 0;
    if (votes) {
        begin(sim, proposal, to, poll);
    } else {
        enter(sim, proposal, to);
    }
    sim_count(sim, SIM_proposal_moved);
    return "ok";
}

/* --- Reviews --- */

/* Ends a review that has enough approvals, and not too many objections. Returns false if it has too
 * many. */
static bool judge(struct sim *sim, struct sim_proposal *proposal)
{
    struct sim_run *run = &proposal->run;
    drop_revoked(sim, run);
    if (is_objected(proposal)) {
        return false;
    }
    run->stuck = strcmp(run->stuck, "objections") == 0 ? "" : run->stuck;
    if (is_approved(proposal)) {
        go_on(sim, proposal);
        sim_count(sim, SIM_review_passed);
    }
    return true;
}

const char *sim_tracks_decide_review(struct sim *sim, struct sim_proposal *proposal,
                                     unsigned author, const msgpack_object *body)
{
    struct sim_run *run = &proposal->run;
    uint64_t bit = UINT64_C(1) << author;
    if (!is_in(proposal, SIM_REVIEW) || (proposal->authors & bit) != 0 ||
        !sim_model_has_label(&sim->model->members[author], step_of(proposal)->by)) {
        sim_count(sim, SIM_review_refused);
        return "?";
    }
    bool approves = unpack_is(unpack_get(body, "verdict"), "approve");
    run->approved = approves ? run->approved | bit : run->approved & ~bit;
    run->objected = approves ? run->objected & ~bit : run->objected | bit;
    if (!judge(sim, proposal) && !approves) {
        send_back(sim, proposal, "objections");
    }
    return "ok";
}

bool sim_tracks_has_reviewed(const struct sim_proposal *proposal, unsigned member)
{
    const struct sim_past *past = &proposal->past;
    uint64_t all = past->reviewers | proposal->run.approved | proposal->run.objected |
                   (past->is_kept ? past->approved | past->objected : 0);
    return (all >> member & 1) != 0;
}

/* Returns the place of the first proposal in review from `place` on, or the number of proposals. */
static unsigned next_in_review(const struct sim_model *model, unsigned place)
{
    while (place < model->proposal_count && !is_in(&model->proposals[place], SIM_REVIEW)) {
        place++;
    }
    return place;
}

/* Sets the timer of the sweep, or ends the sweep if no review is left. */
static void plan_sweep(struct sim *sim)
{
    const struct sim_model *model = sim->model;
    struct sim_sweep *sweep = &sim->tracks->sweep;
    if (sweep->again && next_in_review(model, sweep->next) == model->proposal_count) {
        *sweep = (struct sim_sweep){0};
    }
    if (next_in_review(model, sweep->next) == model->proposal_count) {
        *sweep = (struct sim_sweep){0};
    } else {
        sweep->timer_ms = model->time_ms - 1;
    }
}

void sim_tracks_reviewers_changed(struct sim *sim)
{
    struct sim_sweep *sweep = &sim->tracks->sweep;
    if (sim->model->rules >= SIM_CORRECTED_FROM && sweep->timer_ms == 0) {
        plan_sweep(sim);
    } else {
        sweep->again = sweep->next > 0;
    }
}

static void run_sweep(struct sim *sim)
{
    struct sim_model *model = sim->model;
    unsigned place = next_in_review(model, sim->tracks->sweep.next);
    bool found = place < model->proposal_count;
    sim->tracks->sweep.next = found ? place + 1 : place;
    plan_sweep(sim);
    if (found) {
        (void)judge(sim, &model->proposals[place]);
        sim_count(sim, SIM_review_recounted);
    }
}

/* --- What happens to a proposal --- */

void sim_tracks_submitted(struct sim *sim, struct sim_proposal *proposal)
{
    if (proposal->run.track != NULL) {
        enter(sim, proposal, 0);
    }
}

/* Notes how far a revised proposal has come. */
static void note_reached(struct sim_proposal *proposal)
{
    const struct sim_run *run = &proposal->run;
    struct sim_past *past = &proposal->past;
    if (run->state == SIM_DONE || run->step >= past->reached) {
        end_kept_round(proposal);
        past->reached = run->state == SIM_DONE ? run->track->step_count : run->step;
        past->is_kept = run->state != SIM_DONE && step_of(proposal)->keep_reviews;
        past->approved = past->objected = 0;
    }
}

/* Returns the step to which a revision takes the proposal, or SIM_STEPS if there is none. */
static unsigned step_to_repeat(const struct sim *sim, const struct sim_proposal *proposal)
{
    const struct sim_run *run = &proposal->run;
    const struct sim_step *steps = run->track->steps;
    bool returned = run->state == SIM_RETURNED;
    if (sim->model->rules < SIM_CORRECTED_FROM) {
        bool discusses = steps[run->step].kind == SIM_VOTE && run->step > 0 &&
                         steps[run->step - 1].kind == SIM_DISCUSSION;
        return returned                      ? run->step - discusses
               : is_in(proposal, SIM_REVIEW) ? run->step
                                             : SIM_STEPS;
    }
    for (unsigned i = 0; i <= run->step; i++) {
        if (steps[i].kind == SIM_DISCUSSION ||
            (steps[i].kind == SIM_REVIEW && !is_skipped(proposal, i))) {
            return i;
        }
    }
    return returned ? run->step : SIM_STEPS;
}

void sim_tracks_revised(struct sim *sim, struct sim_proposal *proposal)
{
    const struct sim_run *run = &proposal->run;
    if (run->track == NULL) {
        return;
    }
    note_reached(proposal);
    unsigned to = step_to_repeat(sim, proposal);
    bool goes_on = to == run->step && is_in(proposal, SIM_REVIEW) &&
                   (step_of(proposal)->keep_reviews || (run->approved | run->objected) == 0);
    if (to < SIM_STEPS && !goes_on) {
        SOMETIMES(sim, run->state == SIM_RETURNED, step_after_revision);
        SOMETIMES(sim, run->state == SIM_ACTIVE && to < run->step, revision_went_back);
        enter(sim, proposal, to);
    }
    if (sim->model->rules < SIM_CORRECTED_FROM) {
        end_kept_round(proposal);
        proposal->past.reached = 0;
    }
}

void sim_tracks_withdrawn(struct sim *sim, struct sim_proposal *proposal)
{
    if (proposal->run.track != NULL) {
        stop(sim, proposal, SIM_ENDED_WITHDRAWN);
    }
}

void sim_tracks_transferred(struct sim *sim, struct sim_proposal *proposal)
{
    struct sim_run *run = &proposal->run;
    if (run->state == SIM_ACTIVE || run->state == SIM_RETURNED) {
        run->approved &= ~(UINT64_C(1) << proposal->author);
        run->objected &= ~(UINT64_C(1) << proposal->author);
    }
    if (is_in(proposal, SIM_REVIEW)) {
        (void)judge(sim, proposal);
    }
}

/* Ends a discussion if its least time is over and no concern is open. Returns true if it did. */
static bool end_discussion(struct sim *sim, struct sim_proposal *proposal)
{
    bool ends = is_in(proposal, SIM_DISCUSSION) && sim->model->time_ms >= proposal->run.least_ms &&
                sim_subjects_concerns(sim, proposal) == 0;
    if (ends) {
        go_on(sim, proposal);
        sim_count(sim, SIM_step_discussed);
    }
    return ends;
}

void sim_tracks_concern_ended(struct sim *sim, struct sim_proposal *proposal)
{
    (void)end_discussion(sim, proposal);
}

void sim_tracks_task_finished(struct sim *sim, struct sim_proposal *proposal)
{
    if (is_in(proposal, SIM_WORK) && !sim_task_waits(sim, proposal)) {
        go_on(sim, proposal);
        sim_count(sim, SIM_step_worked);
    }
}

/* Begins the step after the vote, whoever opened the poll. On a track without a vote, a returned or
 * rejected proposal repeats its last step. */
static void pass(struct sim *sim, struct sim_proposal *proposal)
{
    const struct sim_run *run = &proposal->run;
    unsigned next = run->step;
    for (unsigned i = 0; i < run->track->step_count; i++) {
        next = run->track->steps[i].kind == SIM_VOTE ? i + 1 : next;
    }
    if (run->state != SIM_ACTIVE || run->step < next) {
        enter(sim, proposal, next);
    }
}

void sim_tracks_decided(struct sim *sim, struct sim_proposal *proposal, const char *outcome)
{
    struct sim_run *run = &proposal->run;
    if (run->track == NULL || run->state == SIM_DONE) {
        return;
    }
    bool passed = strcmp(outcome, "passed") == 0;
    bool unheard = strcmp(outcome, "no_quorum") == 0 || strcmp(outcome, "cancelled") == 0;
    sim_count(sim, !proposal->poll->by_cluster ? SIM_track_decided_beside
                   : passed                    ? SIM_track_poll_passed
                                               : SIM_track_poll_not_passed);
    if (passed) {
        pass(sim, proposal);
    } else if (!unheard && strcmp(outcome, "tied") != 0) {
        stop(sim, proposal, proposal->stage == SIM_REJECTED ? SIM_ENDED_REJECTED : SIM_RETURNED);
    } else if (is_in(proposal, SIM_VOTE)) { /* nothing was decided, so it waits for a chair */
        run->due_ms = 0;
        run->stuck = unheard ? outcome : "no_poll";
        proposal->stage = proposal->stage == SIM_REVISION ? SIM_SUBMITTED : proposal->stage;
    }
}

/* --- Timers --- */

/* Returns the proposal with the earliest timer, the first submitted of several; NULL: none. */
static struct sim_proposal *next_due(const struct sim *sim)
{
    struct sim_proposal *found = NULL;
    for (unsigned i = 0; i < sim->model->proposal_count; i++) {
        struct sim_proposal *proposal = &sim->model->proposals[i];
        if (proposal->run.timer_ms != 0 &&
            (found == NULL || proposal->run.timer_ms < found->run.timer_ms)) {
            found = proposal;
        }
    }
    return found;
}

uint64_t sim_tracks_next(const struct sim *sim)
{
    const struct sim_proposal *proposal = next_due(sim);
    uint64_t step_ms = proposal == NULL ? UINT64_MAX : proposal->run.timer_ms;
    uint64_t sweep_ms = sim->tracks->sweep.timer_ms;
    return sweep_ms != 0 && sweep_ms < step_ms ? sweep_ms : step_ms;
}

uint64_t sim_tracks_next_vote(const struct sim *sim)
{
    uint64_t next_ms = UINT64_MAX;
    for (unsigned i = 0; i < sim->model->proposal_count; i++) {
        const struct sim_run *run = &sim->model->proposals[i].run;
        if (run->timer_ms != 0 && run->timer_ms < next_ms &&
            run->step + 1 < run->track->step_count &&
            run->track->steps[run->step + 1].kind == SIM_VOTE) {
            next_ms = run->timer_ms;
        }
    }
    return next_ms;
}

static void run_timer(struct sim *sim, struct sim_proposal *proposal)
{
    struct sim_run *run = &proposal->run;
    enum sim_late late = step_of(proposal)->late;
    run->timer_ms = 0;
    if (end_discussion(sim, proposal)) {
        return;
    }
    if (sim->model->rules >= SIM_CORRECTED_FROM && is_approved(proposal)) {
        drop_revoked(sim, run);
        if (is_approved(proposal)) {
            (void)judge(sim, proposal);
            return;
        }
    }
    if (sim->model->time_ms <= run->due_ms) { /* such as a discussion with an open concern */
        run->timer_ms = run->due_ms;
        return;
    }
    run->late = true;
    if (late == SIM_ESCALATE) {
        run->stuck = "late";
    } else if (late == SIM_RETURN) {
        send_back(sim, proposal, "late");
    } else if (late == SIM_NEXT) {
        go_on(sim, proposal);
    }
}

/* Runs timers that are due, at most `most` of them. */
static void run_timers(struct sim *sim, uint64_t most)
{
    uint64_t now_ms = sim->model->time_ms;
    uint64_t ran = 0;
    while (ran < most && sim_tracks_next(sim) < now_ms) {
        struct sim_proposal *proposal = next_due(sim);
        if (proposal != NULL && proposal->run.timer_ms == sim_tracks_next(sim)) {
            run_timer(sim, proposal);
        } else {
            run_sweep(sim);
        }
        ran++;
    }
    sim->report.counts[SIM_timer_ran] += ran;
    SOMETIMES(sim, ran > 1, timers_at_once);
    /* A leader may propose to run a timer before it applies the command that ended the step. It has
     * applied its previous command that runs timers, so older steps do not matter. The timers of
     * hidden polls are not modelled. */
    if (ran == 0 && sim->tracks->overtaken_ms >= now_ms && sim->hidden->poll_count == 0) {
        sim_break(sim, "entry %" PRIu64 " runs timers, and none is due at %" PRIu64,
                  sim->model->index, now_ms);
    }
    sim->tracks->overtaken_ms = UINT64_MAX;
}

void sim_tracks_internal_command(struct sim *sim, struct slice bytes)
{
    msgpack_unpacked internal_command;
    msgpack_unpacked_init(&internal_command);
    ASSERT(msgpack_unpack_next(&internal_command, (const char *)bytes.data, bytes.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    if (unpack_u64(unpack_item(&internal_command.data, 0), 0) == TIMERS) {
        run_timers(sim, unpack_u64(unpack_item(&internal_command.data, 1), 0));
    }
    msgpack_unpacked_destroy(&internal_command);
}
