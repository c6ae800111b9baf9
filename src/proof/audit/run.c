/* See run.h. */
#include "proof/audit/run.h"

#include "common/base/numbers.h"
#include "proof/audit/constitution/attached.h"
#include "proof/audit/constitution/discussion.h"
#include "proof/audit/constitution/review_roll.h"
#include "proof/audit/constitution/floor.h"
#include "proof/audit/core.h"
#include "proof/audit/kinds.h"
#include "proof/audit/route.h"

/* --- Deadlines --- */

/* Returns when the step is late, or when the wait of `enact` is over. */
static uint64_t end_of(const struct audit_workflow_run *run)
{
    return run->step.kind == AUDIT_STEP_ENACT ? audit_step_wait_ms(run)
           : run->late                        ? DEADLINE_NEVER
                                              : audit_step_due_ms(run);
}

void audit_run_set_timer(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_workflow_run *run = &proposal->run;
    uint64_t least_ms = audit_step_least_ms(run);
    uint64_t timer_ms = end_of(run);
    if (run->step.kind == AUDIT_STEP_DISCUSSION && audit->times.now_ms <= least_ms) {
        timer_ms = min_u64(timer_ms, least_ms);
    }
    if (run->report_ms != 0) {
        timer_ms = min_u64(timer_ms, run->report_ms);
    }
    bool timed = run->state == AUDIT_RUN_ACTIVE && !audit_attached_is_qualified(proposal) &&
                 run->step.kind != AUDIT_STEP_VOTE && !run->awaits_meeting;
    deadlines_set(&audit->rights.deadlines, &run->timer, timed ? timer_ms : DEADLINE_NEVER);
}

struct audit_authorship *audit_run_find_forgotten(struct audit *audit)
{
    struct deadlines *deadlines = &audit->rights.deadlines;
    struct deadline *first;
    /* A timer is due one millisecond after its deadline. */
    while ((first = deadlines_before(deadlines, audit->replay.next_due_ms - 1)) != NULL) {
        struct audit_authorship *proposal = first->owner;
        const struct audit_workflow_run *run = &proposal->run;
        /* No event tells of a timer that finds an open concern, and reports are not followed. */
        bool had_to_end = proposal->debate.newest == NULL && audit_floor_of(proposal) == NULL &&
                          run->step.kind == AUDIT_STEP_DISCUSSION &&
                          !audit_discussion_is_blocked(&audit->rights, proposal) &&
                          !audit->times.was_set;
        bool awaits_turn = run->step.kind == AUDIT_STEP_ENACT && run->passed == NULL &&
                           audit->links.rules >= AUDIT_RULES_LIFE &&
                           audit_file_amends(audit_steps_track(proposal));
        /* Under a constitution, a step whose timer is set aside becomes stuck. */
        if (awaits_turn || (audit->times.timers_lost && (run->file == NULL || run->stuck))) {
            deadlines_set(deadlines, first, DEADLINE_NEVER);
        } else if (!had_to_end && first->time_ms < end_of(run)) {
            deadlines_set(deadlines, first, end_of(run));
        } else {
            return proposal;
        }
    }
    return NULL;
}

/* --- Beginning and stopping --- */

enum conclave_code audit_run_begin(struct audit *audit, struct audit_authorship *proposal,
                                   const struct audit_track_steps *track, uint32_t place)
{
    struct audit_workflow_run *run = &proposal->run;
    uint32_t vote = audit_steps_find(track, AUDIT_STEP_VOTE);
    bool resumes = place == run->kept_place && run->kept_round != 0;
    uint32_t kept_round = run->kept_round;
    run->kept_round = resumes ? 0 : kept_round;
    run->done &= ~(1u << place);
    run->place = place;
    run->vote = vote < track->count ? vote : UINT32_MAX;
    run->state = AUDIT_RUN_ACTIVE;
    run->step = track->all[place];
    run->late = false;
    run->quiet_ms = run->held_ms = run->moved_due_ms = 0;
    run->period = run->least_period = (struct audit_period){0};
    run->since_ms = audit->times.now_ms;
    run->restores = audit->constitution.restores;
    run->report_ms = run->step.report_ms == 0 ? 0 : run->since_ms + run->step.report_ms;
    run->reviews = (struct audit_reviews){.round = resumes ? kept_round : ++audit->rights.rounds,
                                          .revocations = audit->people.revocations};
    if (run->step.kind == AUDIT_STEP_REVIEW && run->file != NULL) {
        run->last_round = run->reviews.round;
        run->last_reviewers = audit_file_by(&run->step);
    }
    audit_convening_begin(audit, proposal);
    audit_run_set_timer(audit, proposal);
    return resumes                            ? audit_reviews_count(audit, run)
           : audit_review_has_conditions(run) ? audit_review_roll_begin(audit, proposal)
                                              : CONCLAVE_OK;
}

void audit_run_stop(struct audit *audit, struct audit_authorship *proposal,
                    enum audit_workflow_run_state state)
{
    proposal->run.state = state;
    audit_run_set_timer(audit, proposal);
}

/* --- Conditions --- */

static enum conclave_code find_review_obstacle(struct audit *audit,
                                               struct audit_authorship *proposal,
                                               const char **obstacle)
{
    struct audit_workflow_run *run = &proposal->run;
    enum conclave_code code = audit_reviews_refresh(audit, run);
    if (audit_review_has_conditions(run)) {
        *obstacle = run->reviews.met ? NULL : "ended without meeting its conditions";
    } else {
        *obstacle = run->reviews.approvals < run->step.approvals ? "ended without its approvals"
                    : run->reviews.objections > run->step.objections
                        ? "ended despite too many objections"
                        : NULL;
    }
    *obstacle = *obstacle == NULL ? audit_reviews_object_to_time(audit, proposal) : *obstacle;
    return code;
}

enum conclave_code audit_run_find_obstacle(struct audit *audit, struct audit_authorship *proposal,
                                           const char **obstacle)
{
    const struct audit_workflow_run *run = &proposal->run;
    const struct audit_matter *decision = proposal->accepted_by;
    uint64_t tasks = proposal->work.tasks + (decision == NULL ? 0 : decision->work.tasks);
    uint64_t unfinished = proposal->work.unfinished +
                          (decision == NULL ? 0 : decision->work.unfinished);
    switch (run->step.kind) {
    case AUDIT_STEP_DISCUSSION:
        *obstacle = run->awaits_meeting ? "ended before its meeting"
                    : audit_floor_of(proposal) != NULL
                        ? "ended, although nobody had opened its vote"
                    : audit->times.now_ms < audit_step_least_ms(run)
                        ? "ended before its least time was over"
                    : audit_discussion_is_blocked(&audit->rights, proposal)
                        ? "ended while a concern was open"
                    : audit_attached_holds(audit, proposal)
                        ? "ended before an attached proposal was decided"
                        : NULL;
        return CONCLAVE_OK;
    case AUDIT_STEP_WORK:
        if (run->step.ready && tasks > 0) {
            *obstacle = run->reviews.approvals == 0 ? "ended before its plan was ready" : NULL;
            return CONCLAVE_OK;
        }
        *obstacle = tasks == 0       ? "ended without a task"
                    : unfinished > 0 ? "ended while a task was unfinished"
                                     : NULL;
        return CONCLAVE_OK;
    case AUDIT_STEP_VOTE:
        *obstacle = "ended without a poll that passed";
        return CONCLAVE_OK;
    case AUDIT_STEP_ENACT:
        *obstacle = "ended without an enactment";
        return CONCLAVE_OK;
    case AUDIT_STEP_REVIEW:
        return find_review_obstacle(audit, proposal, obstacle);
    }
    UNREACHABLE("kind of step");
}

enum conclave_code audit_run_is_waived(const struct audit *audit,
                                       const struct audit_authorship *proposal, bool *waived)
{
    const struct audit_workflow_run *run = &proposal->run;
    *waived = false;
    if (run->step.kind == AUDIT_STEP_DISCUSSION && run->step.ready &&
        !audit_discussion_is_blocked(&audit->rights, proposal)) {
        return audit_reviews_all_ready(audit, proposal, waived);
    }
    /* An amendment needs no more sponsors than there are. */
    if (run->step.sponsors && !audit_review_has_conditions(run) &&
        audit_reviews_object_to_time(audit, proposal) == NULL &&
        audit_file_amends(audit_steps_track(proposal))) {
        return audit_reviews_all_approve(audit, proposal, waived);
    }
    return CONCLAVE_OK;
}

bool audit_run_can_finish(const struct audit_workflow_run *run, struct slice kind)
{
    switch (run->step.kind) {
    case AUDIT_STEP_REVIEW:
        return slice_is_text(kind, "proposal.review") || slice_is_text(kind, "proposal.transfer") ||
               slice_is_text(kind, "proposal.join");
    case AUDIT_STEP_DISCUSSION:
        return audit_kind_begins(kind, "comment.");
    case AUDIT_STEP_WORK:
        return audit_kind_begins(kind, "task.") ||
               (run->step.ready && slice_is_text(kind, "proposal.review"));
    case AUDIT_STEP_VOTE:
    case AUDIT_STEP_ENACT:
        return false;
    }
    UNREACHABLE("kind of step");
}

bool audit_run_is_objected(const struct audit_workflow_run *run)
{
    return run->state == AUDIT_RUN_ACTIVE && run->reviews.last_objects &&
           (audit_review_has_conditions(run) ? run->reviews.objected && !run->step.sponsors
                                             : run->reviews.objections > run->step.objections);
}

/* --- Revisions --- */

static bool is_kept(const struct audit_workflow_run *run, const struct audit_track_steps *track,
                    uint32_t place)
{
    return place < track->count && (run->done >> place & 1) != 0 && track->all[place].keeps_reviews;
}

/* Returns true if a revision must pass this step again. */
static bool is_repeated(const struct audit_workflow_run *run, const struct audit_track_steps *track,
                        uint32_t place)
{
    enum audit_step_kind kind = track->all[place].kind;
    return kind == AUDIT_STEP_DISCUSSION || kind == AUDIT_STEP_ENACT ||
           (kind == AUDIT_STEP_VOTE && run->file != NULL) ||
           (kind == AUDIT_STEP_REVIEW && !is_kept(run, track, place));
}

static uint32_t find_repeated(const struct audit_workflow_run *run,
                              const struct audit_track_steps *track, bool skips_notice)
{
    uint32_t place = 0;
    for (uint32_t hops = 0;
         hops < LIMIT_STEPS && place < track->count && place != run->place &&
         (run->done >> place & 1) != 0 &&
         (!is_repeated(run, track, place) || (skips_notice && track->all[place].is_notice));
         hops++) {
        place = audit_route_onward(track, place);
    }
    return place;
}

uint32_t audit_run_first_to_repeat(const struct audit_workflow_run *run,
                                   const struct audit_track_steps *track)
{
    return find_repeated(run, track, false);
}

bool audit_run_stays_if_amended(const struct audit_workflow_run *run,
                                const struct audit_track_steps *track)
{
    return find_repeated(run, track, true) == run->place;
}

uint32_t audit_run_skip_kept(const struct audit_workflow_run *run,
                             const struct audit_track_steps *track, uint32_t place)
{
    for (uint32_t hops = 0; hops < LIMIT_STEPS && is_kept(run, track, place); hops++) {
        place = audit_route_onward(track, place);
    }
    return place;
}

enum conclave_code audit_run_revise(struct audit *audit, struct audit_authorship *proposal,
                                    const struct audit_track_steps *track, bool *goes_back)
{
    struct audit_workflow_run *run = &proposal->run;
    if (run->file == NULL) { /* such a track is a straight line */
        run->done |= (1u << (run->state == AUDIT_RUN_OVER ? track->count : run->place)) - 1;
    }
    enum conclave_code code = audit_reviews_refresh(audit, run);
    uint32_t first = audit_run_first_to_repeat(run, track);
    /* A review that has nothing to lose goes on, so that an author cannot put off its deadline. */
    bool goes_on =
        run->state == AUDIT_RUN_ACTIVE && run->step.kind == AUDIT_STEP_REVIEW &&
        first == run->place && run->step.at_least_ms == 0 &&
        (run->step.keeps_reviews || run->reviews.approvals + run->reviews.objections == 0);
    goes_on = goes_on || (first == run->place &&
                          audit_discussion_stir(&audit->rights, proposal, audit->times.now_ms));
    *goes_back = run->state == AUDIT_RUN_RETURNED || first != run->place ||
                 (is_repeated(run, track, first) && !goes_on);
    if (*goes_back && run->step.keeps_reviews && !is_kept(run, track, run->place)) {
        run->kept_place = run->place;
        run->kept_round = run->reviews.round;
    }
    return code;
}
