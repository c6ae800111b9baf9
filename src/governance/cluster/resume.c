/* See resume.h. */
#include "governance/cluster/resume.h"

#include "governance/group/election_plan.h"
#include "governance/hidden/hidden.h"
#include "governance/notice/notice_record.h"
#include "governance/poll/poll_note.h"
#include "governance/state/head.h"
#include "governance/state/outage.h"
#include "governance/state/period.h"
#include "governance/state/timer.h"
#include "governance/workflow/workflow.h"
#include "governance/workflow/workflow_step.h"

/* The least time that voters get to learn of the restore, and to cast lost ballots again. */
#define RECAST_MS (UINT64_C(24) * 3600 * 1000)

enum conclave_code resume_prepare(struct machine_context *context)
{
    struct machine_head backup; /* this entry's own time is the restorer's choice */
    TRY(head_load(context->transaction, &backup));
    struct outage outage = {.index = context->index, .from_ms = backup.time_ms};
    struct trustee_list named;
    TRY(trustees_named(context->transaction, &named));
    if (named.is_lost) {
        outage.trustees = named.count < LIMIT_TRUSTEES_LEAST ? named.count : LIMIT_TRUSTEES_LEAST;
    }
    TRY(notice_latest(context->transaction, &outage.notice));
    TRY(outage_save(context, &outage));
    /* Any due timer makes the first leader write an entry, and this one is always harmless. */
    return timer_set(context, context->head.time_ms, TIMER_VOTES, 0);
}

static enum conclave_code extend(struct machine_context *context, const struct outage *outage,
                                 struct poll *poll)
{
    uint64_t least_ms = outage->until_ms + RECAST_MS;
    /* The trustees have until `least_ms` to make a key, and only then can anybody vote. */
    uint64_t end_ms = least_ms + (poll->hidden.phase == PHASE_PREPARING ? RECAST_MS : 0);
    uint64_t moved_ms = outage->until_ms + (poll->closes_at_ms - outage->from_ms);
    const struct poll_note note = {.member = slice_of("", 0),
                                   .text = slice_of("", 0),
                                   .to_ms = moved_ms > end_ms ? moved_ms : end_ms};
    poll->closes_at_ms = note.to_ms;
    poll->was_restored = context->head.state_version >= STATE_VERSION_7;
    if (poll->opened_at_ms + poll->min_open_ms < least_ms) {
        poll->min_open_ms = least_ms - poll->opened_at_ms;
    }
    TRY(poll_note_save(context, poll->number, NOTE_RESTORE, 0, &note));
    TRY(poll_save_changed(context, poll));
    for (uint32_t i = 0; i < poll->question_count; i++) {
        TRY(workflow_vote_extended(context, poll->questions[i].proposal, poll->id, note.to_ms));
    }
    return CONCLAVE_OK;
}

static enum conclave_code resume_poll(struct machine_context *context, const struct outage *outage,
                                      uint32_t number)
{
    struct poll *poll = NULL;
    bool waits = false;
    TRY(poll_find_waiting(context->transaction, number, &waits));
    if (waits) {
        return CONCLAVE_OK; /* its closing was set aside, so even loading it may fail */
    }
    TRY(poll_hold_number(context, number, &poll));
    if (poll_awaits_trustees(poll)) {
        return hidden_await_again(context, poll);
    }
    /* A poll whose deadline is within the backup has lost no ballots. */
    return poll->closes_at_ms < outage->from_ms ? CONCLAVE_OK : extend(context, outage, poll);
}

/* Sets `has_moved` to whether an earlier outage has moved the present step. */
static enum conclave_code find_moved(const struct workflow *workflow, bool *has_moved)
{
    struct period period = {
        .kind = PERIOD_STEP, .number = workflow->run.number, .instance = workflow->run.steps};
    struct period_record deadline;
    struct period_record least;
    TRY(period_load(workflow->context->transaction, &period, &deadline));
    period.kind = PERIOD_STEP_LEAST;
    TRY(period_load(workflow->context->transaction, &period, &least));
    *has_moved = deadline.added_ms > 0 || least.added_ms > 0;
    return CONCLAVE_OK;
}

/* The start of such a discussion no longer tells how much time is left, so this moves its ends. */
static void move_ends(struct workflow *workflow, const struct outage *outage)
{
    struct workflow_run *run = &workflow->run;
    const uint64_t lost_ms = outage->until_ms - outage->from_ms;
    run->least_ms = workflow_discussion_least_ms(workflow) + lost_ms;
    if (run->least_ms < outage->until_ms + RECAST_MS) {
        run->least_ms = outage->until_ms + RECAST_MS;
    }
    run->due_ms += lost_ms;
    if (run->due_ms < run->least_ms) {
        run->due_ms = run->least_ms;
    }
}

/* Moves the start of an election's discussion, so that lost nominations can be made again.
 * Otherwise the remaining candidates could be seated unopposed. */
static enum conclave_code resume_nominations(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    struct outage outage;
    TRY(outage_latest(workflow->context->transaction, &outage));
    if (run->state != RUN_ACTIVE || run->kind != STEP_DISCUSSION || run->late != 0 ||
        run->due_ms < outage.from_ms) {
        return CONCLAVE_OK;
    }
    const struct track_step *step = &workflow->version.track.steps[run->step];
    bool has_moved = false;
    TRY(find_moved(workflow, &has_moved));
    if (has_moved) {
        move_ends(workflow, &outage);
        return workflow_discussion_keep_open(workflow, step->quiet_ms);
    }
    uint64_t used_ms = outage.from_ms > run->since_ms ? outage.from_ms - run->since_ms : 0;
    uint64_t most_ms = step->at_least_ms > RECAST_MS ? step->at_least_ms - RECAST_MS : 0;
    run->since_ms = outage.until_ms - (used_ms < most_ms ? used_ms : most_ms);
    run->due_ms = run->since_ms + step->within_ms;
    return workflow_discussion_keep_open(workflow, step->quiet_ms);
}

static enum conclave_code resume_elections(struct machine_context *context)
{
    struct key prefix;
    struct scan scan;
    struct slice group;
    key_begin(&prefix, KEY_ELECTION_PLAN);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(context->transaction, &scan, &group, NULL)) == CONCLAVE_OK) {
        struct election_plan plan;
        if (group.size != sizeof(uint32_t)) {
            return CONCLAVE_CORRUPT;
        }
        TRY(election_plan_load(context->transaction, load_be32(group.data), &plan));
        if (plan.running != 0) {
            TRY(workflow_with_run(context, plan.running, resume_nominations));
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code resume_if_restored(struct machine_context *context)
{
    struct outage outage;
    TRY(outage_latest(context->transaction, &outage));
    if (outage.index == 0 || outage.until_ms != 0) {
        return CONCLAVE_OK;
    }
    outage.until_ms = context->head.time_ms;
    context->gap_from_ms = context->head.time_ms; /* a pulse must not give this time back again */
    TRY(outage_save(context, &outage));
    TRY(resume_elections(context));
    struct key prefix;
    struct scan scan;
    struct slice number;
    key_begin(&prefix, KEY_POLL_STATE);
    key_u8(&prefix, POLL_STATE_OPEN);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(context->transaction, &scan, NULL, &number)) == CONCLAVE_OK) {
        if (number.size != sizeof(uint32_t)) {
            return CONCLAVE_CORRUPT;
        }
        TRY(resume_poll(context, &outage, load_be32(number.data)));
    }
    return code == CONCLAVE_NOT_FOUND ? poll_flush(context) : code;
}
