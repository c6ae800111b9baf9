/* See time_back.h. */
#include "governance/cluster/time_back.h"

#include "common/base/state_version.h"
#include "common/schema/poll.h"
#include "governance/recovery/departure.h"
#include "governance/state/events.h"
#include "governance/state/timer.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/floor.h"
#include "governance/workflow/workflow.h"

/* Moves a deadline that members must meet, and notes whether they must be told of that. */
static enum conclave_code follow(struct time_back *time_back, const struct period *period,
                                 uint64_t *end_ms, bool *is_hit)
{
    const uint64_t was_ms = *end_ms;
    TRY(period_follow(time_back->context, &time_back->gap, period, end_ms, is_hit));
    if (*end_ms != was_ms) {
        time_back->has_moved = true;
    }
    return CONCLAVE_OK;
}

/* Members who wait in a room need no day to learn that the cluster is back, and the meeting's other
 * business waits too. So there a period gets at most its original length. */
static enum conclave_code find_notice(struct workflow *workflow, uint64_t length_ms,
                                      uint64_t *notice_ms)
{
    bool is_in_room = false;
    TRY(floor_is_in_room(workflow, &is_in_room));
    *notice_ms = is_in_room && length_ms < PERIOD_NOTICE_MS ? length_ms : PERIOD_NOTICE_MS;
    return CONCLAVE_OK;
}

/* --- Polls --- */

bool time_back_moves_poll(uint32_t state_version, const struct poll *poll)
{
    return state_version >= STATE_VERSION_8 || poll_is_binding(poll) || poll->asks_time_back;
}

static enum conclave_code find_vote_notice(struct machine_context *context, const struct poll *poll,
                                           uint64_t *notice_ms)
{
    struct proposal proposal;
    struct workflow workflow;
    *notice_ms = PERIOD_NOTICE_MS;
    if (!poll_is_binding(poll)) {
        return CONCLAVE_OK;
    }
    enum conclave_code code =
        proposal_load(context->transaction, poll->questions[0].proposal, &proposal);
    if (code == CONCLAVE_OK) {
        code = workflow_open(&workflow, context, proposal.number);
        if (code == CONCLAVE_OK) {
            uint64_t length_ms = workflow.version.track.steps[workflow.run.step].within_ms;
            code = find_notice(&workflow, length_ms, notice_ms);
        }
        workflow_close(&workflow);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* The trustees get their time back in every hidden poll, or an outage would destroy its ballots. */
static enum conclave_code follow_count(struct time_back *time_back, struct poll *poll)
{
    struct poll_hidden *hidden = &poll->hidden;
    const struct period period = {.kind = PERIOD_COUNT,
                                  .number = poll->number,
                                  .instance = (uint64_t)hidden->round << 8 | hidden->phase,
                                  .notice_ms = PERIOD_NOTICE_MS,
                                  .length_ms = hidden->hiding.open_within_ms};
    bool is_hit = false;
    if (!poll_hidden_has_secret(hidden)) {
        TRY(period_follow(time_back->context, &time_back->gap, &period, &hidden->open_by_ms,
                          &is_hit));
    }
    return is_hit ? poll_move_due(time_back->context->transaction, poll, hidden->open_by_ms + 1)
                  : CONCLAVE_OK;
}

/* Moves the time before which a poll cannot close early, or by which it must have its first key.
 * `min_open_ms` holds both. */
static enum conclave_code follow_least(struct time_back *time_back, struct period period,
                                       struct poll *poll, bool *is_hit)
{
    const bool lacks_key = poll->hidden.phase == PHASE_PREPARING;
    const uint64_t was_ms = lacks_key && !time_back->gap.is_correction
                                ? poll_regular_due(poll) - 1
                                : poll->opened_at_ms + poll->min_open_ms;
    uint64_t end_ms = was_ms;
    if (period.stays || (poll_is_hidden(poll) && !lacks_key)) {
        return CONCLAVE_OK;
    }
    period.kind = PERIOD_VOTE_LEAST;
    TRY(follow(time_back, &period, &end_ms, is_hit));
    if (end_ms != was_ms) {
        poll->min_open_ms = end_ms > poll->opened_at_ms ? end_ms - poll->opened_at_ms : 0;
    }
    return CONCLAVE_OK;
}

static enum conclave_code announce_deadline(struct machine_context *context,
                                            const struct poll *poll)
{
    const struct poll_extended_event event = {.poll = poll->id,
                                              .title = poll->title,
                                              .closes_at = poll->closes_at_ms,
                                              .by = slice_of("", 0)};
    for (uint32_t i = 0; i < poll->question_count; i++) {
        TRY(workflow_vote_extended(context, poll->questions[i].proposal, poll->id,
                                   poll->closes_at_ms));
    }
    return event_emit(context, "poll.extended", &event);
}

enum conclave_code time_back_to_poll(struct time_back *time_back, uint32_t number)
{
    struct machine_context *context = time_back->context;
    struct poll *poll = NULL;
    TRY(poll_hold_number(context, number, &poll));
    if (poll_awaits_trustees(poll)) {
        return follow_count(time_back, poll);
    }
    struct period period = {.kind = PERIOD_VOTE,
                            .number = number,
                            .instance = poll->hidden.round,
                            .stays = !time_back_moves_poll(context->head.state_version, poll)};
    if (poll->hidden.round > 1) {
        period.length_ms = poll->hidden.hiding.second_for_ms;
    } else {
        period.since_ms = poll->opened_at_ms;
    }
    const uint64_t was_ms = poll->closes_at_ms;
    bool is_least_hit = false;
    bool is_hit = false;
    TRY(find_vote_notice(context, poll, &period.notice_ms));
    TRY(follow_least(time_back, period, poll, &is_least_hit));
    TRY(follow(time_back, &period, &poll->closes_at_ms, &is_hit));
    if (is_hit) {
        poll->has_lost_time = true;
    }
    if (is_hit || is_least_hit) {
        TRY(poll_save_changed(context, poll));
    }
    return poll->closes_at_ms != was_ms ? announce_deadline(context, poll) : CONCLAVE_OK;
}

/* --- Steps --- */

/* Moves the time before which a discussion or a review cannot be done, and sets `end_ms` to it. */
static enum conclave_code follow_step_least(struct time_back *time_back, struct workflow *workflow,
                                            uint64_t *end_ms, bool *is_hit)
{
    struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[run->step];
    struct period period = {.kind = PERIOD_STEP_LEAST,
                            .number = run->number,
                            .instance = run->steps,
                            .since_ms = run->since_ms};
    struct period_record record;
    TRY(period_load(workflow->context->transaction, &period, &record));
    /* The `least_ms` of a review has no time if that has passed, or if nobody may review. */
    const bool is_review = run->kind == STEP_REVIEW;
    const uint64_t was_ms = is_review ? run->since_ms + step->at_least_ms + record.added_ms
                                      : workflow_discussion_least_ms(workflow);
    *end_ms = was_ms;
    TRY(find_notice(workflow, step->at_least_ms, &period.notice_ms));
    TRY(follow(time_back, &period, end_ms, is_hit));
    const bool has_no_time = is_review && (run->least_ms == 0 || run->least_ms == LEAST_UNKNOWN);
    if (*end_ms != was_ms && !has_no_time) {
        run->least_ms = *end_ms;
    }
    return CONCLAVE_OK;
}

static enum conclave_code follow_step(struct time_back *time_back, struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    const bool moves = run->constitution != 0 ||
                       workflow->context->head.state_version >= STATE_VERSION_8;
    if (!moves || run->state != RUN_ACTIVE || run->late != 0 || run->kind == STEP_WORK ||
        option_is_qualified(run)) {
        return CONCLAVE_OK;
    }
    const struct track_step *step = &workflow->version.track.steps[run->step];
    struct period period = {.kind = PERIOD_STEP,
                            .number = run->number,
                            .instance = run->steps,
                            .since_ms = run->since_ms};
    uint64_t least_ms = 0;
    bool is_hit = false;
    if (run->kind != STEP_ENACT) {
        TRY(follow_step_least(time_back, workflow, &least_ms, &is_hit));
    }
    period.must_follow = is_hit;
    TRY(find_notice(workflow, run->kind == STEP_ENACT ? step->at_least_ms : step->within_ms,
                    &period.notice_ms));
    TRY(follow(time_back, &period, &run->due_ms, &is_hit));
    if (!is_hit) {
        return CONCLAVE_OK;
    }
    if (run->due_ms < least_ms) { /* or the step would be late before it can be done */
        run->due_ms = least_ms;
    }
    /* A discussion whose least time is over may still await its timer, which would not be set
     * again. */
    const struct machine_head *head = &workflow->context->head;
    const bool keeps_timer = head->state_version >= STATE_VERSION_8 &&
                             run->kind == STEP_DISCUSSION && run->timer_ms != 0 &&
                             run->timer_ms <= least_ms && least_ms < head->time_ms;
    if (!keeps_timer) {
        TRY(workflow_set_timer(workflow));
    }
    return workflow_run_save(workflow->context, run);
}

enum conclave_code time_back_to_step(struct time_back *time_back, uint32_t number)
{
    struct workflow workflow;
    enum conclave_code code = workflow_open(&workflow, time_back->context, number);
    if (code == CONCLAVE_OK) {
        code = follow_step(time_back, &workflow);
    }
    workflow_close(&workflow);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Public waits --- */

static enum conclave_code follow_recovery(struct time_back *time_back, const struct member *member)
{
    struct machine_context *context = time_back->context;
    struct recovery recovery;
    enum conclave_code code =
        recovery_load(context->transaction, member, context->head.time_ms, &recovery);
    if (code != CONCLAVE_OK || recovery.state != RECOVERY_WAITING) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    const struct period period = {.kind = PERIOD_RECOVERY,
                                  .number = member->number,
                                  .instance = recovery.index,
                                  .notice_ms = PERIOD_NOTICE_MS,
                                  .since_ms = recovery.since_ms};
    const uint64_t was_ms = recovery.until_ms;
    bool is_hit = false;
    TRY(follow(time_back, &period, &recovery.until_ms, &is_hit));
    if (recovery.until_ms == was_ms) {
        return CONCLAVE_OK;
    }
    TRY(timer_clear(context, was_ms, TIMER_RECOVERY, member->number));
    TRY(timer_set(context, recovery.until_ms, TIMER_RECOVERY, member->number));
    return recovery_save(context, member, &recovery);
}

static enum conclave_code follow_departure(struct time_back *time_back, const struct member *member)
{
    struct machine_context *context = time_back->context;
    struct departure_record departure;
    TRY(departure_load(context->transaction, member->id, context->head.time_ms, &departure));
    if (departure.state != DEPARTURE_WAITING) {
        return CONCLAVE_OK;
    }
    const struct period period = {.kind = PERIOD_DEPARTURE,
                                  .number = member->number,
                                  .instance = departure.index,
                                  .notice_ms = PERIOD_NOTICE_MS,
                                  .since_ms = departure.since_ms};
    const uint64_t was_ms = departure.until_ms;
    bool is_hit = false;
    TRY(follow(time_back, &period, &departure.until_ms, &is_hit));
    return departure.until_ms != was_ms ? departure_save(context, member->id, &departure)
                                        : CONCLAVE_OK;
}

static enum conclave_code with_member(struct time_back *time_back, uint32_t number,
                                      enum conclave_code (*function)(struct time_back *time_back,
                                                                     const struct member *member))
{
    struct buffer copy;
    struct member member;
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code =
        member_load_copy(time_back->context->transaction, number, &copy, &member);
    if (code == CONCLAVE_OK) {
        code = function(time_back, &member);
    }
    buffer_close(&copy);
    return code;
}

enum conclave_code time_back_to_recovery(struct time_back *time_back, uint32_t number)
{
    return with_member(time_back, number, follow_recovery);
}

enum conclave_code time_back_to_departure(struct time_back *time_back, uint32_t number)
{
    return with_member(time_back, number, follow_departure);
}
