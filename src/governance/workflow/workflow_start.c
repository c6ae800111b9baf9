/* Starts a proposal on its track, and takes it back after a revision. */
#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/notice/notice.h"
#include "governance/state/daily.h"
#include "governance/state/share.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/attached/slate_vote.h"
#include "governance/workflow/placement.h"
#include "governance/workflow/presiding.h"
#include "governance/workflow/workflow.h"
#include "governance/workflow/workflow_step.h"

/* Counts a workflow run towards the quota (share) of its author. It stays there after a transfer,
 * because the new author has not consented. */
static enum conclave_code hold_share(struct machine_context *context,
                                     const struct workflow_run *run)
{
    struct key share;
    enum share_kind kind = run->constitution == 0 ? SHARE_PROPOSALS : SHARE_TRACK_PROPOSALS;
    share_key(&share, kind, run->author);
    if (kind == SHARE_TRACK_PROPOSALS) {
        key_bytes(&share, run->track);
    }
    return share_hold(context, &share, &(struct share_item){.kind = kind, .number = run->number});
}

/* Puts the workflow run on the newest version of a track. `id` may point into the store. */
static enum conclave_code take_track(struct workflow *workflow, struct slice id)
{
    struct workflow_run *run = &workflow->run;
    ASSERT(id.size > 0 && id.size <= sizeof workflow->track_id);
    memcpy(workflow->track_id, id.data, id.size);
    run->track = slice_of(workflow->track_id, id.size);
    enum conclave_code code = track_load(workflow->context->transaction, run->track, 0,
                                         &workflow->track_bytes, &workflow->version);
    run->version = workflow->version.version;
    run->of = (uint8_t)workflow->version.track.step_count;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Copies the placement of a revision into the workflow run, and resets the votes and attempts of
 * earlier revisions. */
static enum conclave_code take_placement(struct workflow *workflow,
                                         const struct placement *placement)
{
    struct workflow_run *run = &workflow->run;
    run->constitution = workflow->context->head.constitution;
    run->policy_version = placement->policy_version;
    run->recused = placement->recused;
    run->admits = placement->of_applicant ? 1 : 0;
    run->call = run->everybody = run->open_ballots = 0;
    run->last_poll = slice_of("", 0);
    run->passed = slice_of("", 0);
    memset(run->begun, 0, sizeof run->begun);
    enum conclave_code code = attached_unindex(workflow->context, run);
    run->has_turn = 0;
    run->main = placement->main;
    run->main_revision = placement->main_revision;
    run->attaches = (uint8_t)workflow->version.track.attaches;
    TRY(code);
    TRY(slate_release(workflow));
    return option_record(workflow);
}

enum conclave_code workflow_start(struct workflow *workflow, const struct placement *placement,
                                  struct slice by)
{
    struct machine_context *context = workflow->context;
    struct workflow_run *run = &workflow->run;
    bool is_new = run->steps == 0;
    uint32_t last = run->steps + (by.size > 0 ? 1 : 0); /* the history gets an item for `by` */
    if (!is_new) {
        TRY(workflow_run_leave_track(context, run, last));
    }
    TRY(workflow_release_share(workflow));
    TRY(take_track(workflow, slice_of_text(placement->track)));
    TRY(take_placement(workflow, placement));
    run->done = 0;
    run->kept_round = 0;
    TRY(hold_share(context, run));
    const struct departure departure = {.end = is_new ? END_NONE : END_RESTARTED, .by = by};
    return workflow_to(workflow, 0, &departure);
}

/* Tells all members that an amendment was submitted or revised. */
static enum conclave_code announce(struct machine_context *context, const struct proposal *proposal,
                                   const struct placement *placement)
{
    const struct notice notice = {.kind = NOTICE_AMENDMENT,
                                  .by = proposal->author,
                                  .proposal = proposal->id,
                                  .version = proposal->revision,
                                  .reason = proposal->title};
    return placement->amends || placement->is_rival_amendment ? notice_add(context, &notice)
                                                              : CONCLAVE_OK;
}

static void workflow_new(struct workflow *workflow, struct machine_context *context,
                         const struct proposal *proposal, uint32_t author)
{
    *workflow = (struct workflow){
        .context = context,
        .run = {.number = proposal->number, .id = proposal->id, .author = author}};
    buffer_init(&workflow->workflow_run_bytes, KV_VALUE_BYTES);
    buffer_init(&workflow->track_bytes, KV_VALUE_BYTES);
    buffer_init(&workflow->proposal_bytes, KV_VALUE_BYTES);
}

enum conclave_code workflow_begin(struct machine_context *context, const struct proposal *proposal,
                                  uint32_t author, struct slice track)
{
    struct workflow workflow;
    enum conclave_code code = CONCLAVE_OK;
    if (track.size == 0) {
        code = track_of_category(context->transaction, proposal->category, &track);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    workflow_new(&workflow, context, proposal, author);
    code = take_track(&workflow, track);
    if (code == CONCLAVE_OK && workflow.version.track.step_count > 0) {
        workflow.run.admits = workflow.version.track.admits ? 1 : 0;
        code = hold_share(context, &workflow.run);
        if (code == CONCLAVE_OK) {
            code = workflow_to(&workflow, 0, &(struct departure){.end = END_NONE});
        }
    }
    workflow_close(&workflow);
    return code;
}

enum conclave_code workflow_begin_placed(struct machine_context *context,
                                         const struct proposal *proposal, uint32_t author,
                                         const struct placement *placement)
{
    struct workflow workflow;
    workflow_new(&workflow, context, proposal, author);
    enum conclave_code code = announce(context, proposal, placement);
    if (code == CONCLAVE_OK) {
        code = workflow_start(&workflow, placement, slice_of("", 0));
    }
    workflow_close(&workflow);
    return code;
}

static enum conclave_code resume(struct workflow *workflow, const struct command *command,
                                 struct placement *placement)
{
    struct machine_context *context = workflow->context;
    TRY(workflow_copy_proposal(workflow));
    TRY(workflow_place_again(workflow, true, placement));
    if (placement->is_heavy) {
        TRY(daily_check(context, command, DAILY_AMENDMENTS, 1));
        TRY(daily_count(context, command, DAILY_AMENDMENTS, 1));
    }
    TRY(announce(context, &workflow->proposal, placement));
    return workflow_start(workflow, placement, command->envelope->author);
}

enum conclave_code workflow_resume(struct workflow *workflow, const struct command *command)
{
    struct placement placement;
    ASSERT(workflow->run.state == RUN_POSTPONED);
    placement_open(&placement);
    enum conclave_code code = resume(workflow, command, &placement);
    placement_close(&placement);
    return code;
}

/* --- Revisions --- */

static bool keeps_reviews(const struct track_step *step)
{
    return step->kind == STEP_REVIEW && step->keep_reviews;
}

/* Records how far the proposal has come, so that the reviews which its track keeps still count when
 * it comes to them again. */
static void keep_reviews(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    if (run->constitution == 0) { /* such a track is a straight line */
        run->done |= (1u << (run->state == RUN_DONE ? run->of : run->step)) - 1;
    }
    if (keeps_reviews(&workflow->version.track.steps[run->step]) &&
        !workflow_is_kept(workflow, run->step)) {
        run->kept_step = run->step;
        run->kept_round = run->round;
    }
}

/* Returns whether the present step is a review that a revision need not restart. This keeps an
 * author from putting off its deadline. A review with `at_least` always restarts, because the
 * reviewers must have the full time to object to the new text. */
static bool review_goes_on(const struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[run->step];
    bool needs_new_roll = step->condition_count > 0 && run->stuck == STUCK_NO_REVIEWERS;
    return run->state == RUN_ACTIVE && run->kind == STEP_REVIEW &&
           (step->at_least_ms == 0 || MUTANT(revision_keeps_silence)) &&
           (step->keep_reviews || (run->approvals + run->objections == 0 && !needs_new_roll));
}

/* Handles a revision under state machine version 4.
 * - A returned proposal repeats the step that returned it. Instead of a vote, it repeats the
 *   discussion before the vote, if there is one.
 * - A review begins anew if it has reviews of an earlier revision. */
static enum conclave_code revised_4(struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[run->step];
    keep_reviews(workflow);
    if (run->state == RUN_RETURNED) {
        bool discuss = step->kind == STEP_VOTE && run->step > 0 && step[-1].kind == STEP_DISCUSSION;
        return workflow_to(workflow, run->step - (discuss ? 1u : 0u),
                           &(struct departure){.end = END_NONE});
    }
    if (run->state == RUN_ACTIVE && step->kind == STEP_REVIEW && !review_goes_on(workflow)) {
        return workflow_to(workflow, run->step, &(struct departure){.end = END_REVISED});
    }
    return CONCLAVE_OK;
}

/* Returns whether a revision must pass this step again, even if the proposal has finished it.
 * `is_amended` says that an attached amendment has made the revision, and not the author. */
static bool is_repeated(const struct workflow *workflow, uint32_t step, bool is_amended)
{
    if (is_amended && workflow->version.track.steps[step].is_notice) {
        return false;
    }
    enum step_kind kind = workflow->version.track.steps[step].kind;
    return kind != STEP_WORK && !workflow_is_kept(workflow, step) &&
           (kind != STEP_VOTE || workflow->run.constitution != 0);
}

/* Finds the first step that a revision must pass again. Returns false if there is none. */
static bool find_first_to_repeat(const struct workflow *workflow, bool is_amended, uint32_t *first)
{
    const struct workflow_run *run = &workflow->run;
    *first = 0;
    for (uint32_t hops = 0;
         hops < LIMIT_STEPS && *first != run->step && (run->done & 1u << *first) != 0 &&
         !is_repeated(workflow, *first, is_amended);
         hops++) {
        *first = workflow_onward(workflow, *first);
    }
    return *first != run->step || is_repeated(workflow, *first, false) ||
           run->state == RUN_RETURNED;
}

/* Takes a revised proposal back, so that the text of its vote has been reviewed and discussed. */
static enum conclave_code revised(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    uint32_t first;
    if (workflow->context->head.state_version < STATE_VERSION_5) {
        return revised_4(workflow);
    }
    keep_reviews(workflow);
    if (!find_first_to_repeat(workflow, false, &first) ||
        (first == run->step &&
         (review_goes_on(workflow) || workflow_discussion_has_quiet(workflow)))) {
        run->begun[run->step] = 1;
        return workflow_discussion_restart_quiet(workflow);
    }
    if (run->state == RUN_DONE) {
        TRY(hold_share(workflow->context, run));
    }
    const struct departure departure = {.end = run->state == RUN_ACTIVE ? END_REVISED : END_NONE};
    return workflow_to(workflow, first, &departure);
}

/* Sets `any` to whether an amendment to the proposal waits for its vote, or is in it. */
static enum conclave_code has_queued_amendment(const struct workflow *workflow, bool *any)
{
    struct scan scan;
    struct workflow_run each;
    enum conclave_code code;
    attached_scan(&scan, workflow->run.number, ATTACHED_PENDING);
    do {
        code = workflow_run_next(workflow->context->transaction, &scan, &each);
    } while (code == CONCLAVE_OK && (each.attaches != ATTACHES_AMEND || each.kind != STEP_VOTE));
    *any = code == CONCLAVE_OK;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Like `revised`, after an attached amendment. If no earlier step must be repeated, the discussion
 * goes on, so that amendments cannot put off its deadline. */
static enum conclave_code amended(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    uint32_t first;
    if (!find_first_to_repeat(workflow, true, &first) || first != run->step ||
        MUTANT(amendment_restarts_debate)) {
        return revised(workflow);
    }
    const struct track_step *step = &workflow->version.track.steps[run->step];
    uint64_t for_ms = step->quiet_ms > 0 ? step->quiet_ms : step->at_least_ms;
    bool needs_longer = false;
    if (run->floor != FLOOR_NONE && for_ms < PRESIDING_REWRITE_MS) {
        TRY(has_queued_amendment(workflow, &needs_longer));
    }
    run->begun[run->step] = 1;
    return workflow_discussion_keep_open(workflow, needs_longer ? PRESIDING_REWRITE_MS : for_ms);
}

enum conclave_code workflow_revised(struct machine_context *context, uint32_t proposal)
{
    return workflow_with_run(context, proposal, revised);
}

/* Continues on the same track after a revision, or starts again if the placement has changed. */
static enum conclave_code follow_revision(struct workflow *workflow,
                                          const struct proposal *proposal,
                                          const struct placement *placement, bool recategorized)
{
    const struct workflow_run *run = &workflow->run;
    TRY(announce(workflow->context, proposal, placement));
    TRY(option_set_sponsors(workflow, 0));
    /* Another recused member starts the track again, because that member may have reviewed. */
    bool is_same = !recategorized && run->constitution != 0 && run->state != RUN_POSTPONED &&
                   slice_is_text(run->track, placement->track) &&
                   run->version == placement->version &&
                   run->policy_version == placement->policy_version &&
                   run->recused == placement->recused;
    if (!is_same) {
        return workflow_start(workflow, placement, slice_of("", 0));
    }
    TRY(take_placement(workflow, placement));
    if (!(MUTANT(revision_keeps_reviews) && run->state == RUN_ACTIVE)) {
        TRY(placement->by_amendment ? amended(workflow) : revised(workflow));
    }
    return attached_wake(workflow->context, proposal->number);
}

enum conclave_code workflow_revised_placed(struct machine_context *context,
                                           const struct proposal *proposal,
                                           const struct placement *placement, bool recategorized)
{
    struct workflow workflow;
    enum conclave_code code = workflow_open(&workflow, context, proposal->number);
    if (code == CONCLAVE_OK) {
        code = follow_revision(&workflow, proposal, placement, recategorized);
    }
    workflow_close(&workflow);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}
