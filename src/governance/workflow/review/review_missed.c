/* Counts a late review as a missed duty of its reviewers. See review.h. */
#include "common/base/state_version.h"
#include "governance/group/group.h"
#include "governance/run/duty.h"
#include "governance/state/timer.h"
#include "governance/workflow/review/review.h"
#include "governance/workflow/review/reviewers.h"
#include "governance/workflow/workflow_step.h"

/* Sets `has_missed` for a holder of the reviewers' group at `place`. Leaves out a holder of one of
 * the earlier groups, who has been counted there. */
static enum conclave_code find_missed(const struct reviewers *reviewers,
                                      const struct workflow_run *run, uint32_t place,
                                      uint32_t number, bool *has_missed)
{
    struct labels earlier = reviewers->groups;
    struct member member;
    struct key key;
    bool is_counted = false;
    bool has_reviewed = false;
    earlier.count = place;
    review_key(&key, run->number, run->round, number);
    TRY(store_has(reviewers->transaction, &key, &has_reviewed));
    TRY(member_load(reviewers->transaction, number, &member));
    TRY(groups_include(reviewers->transaction, &earlier, &member, reviewers->now_ms, &is_counted));
    TRY(reviewers_admit(reviewers, run, &member, has_missed));
    *has_missed = *has_missed && !has_reviewed && !is_counted;
    return CONCLAVE_OK;
}

static enum conclave_code note_group(const struct duty *duty, const struct reviewers *reviewers,
                                     const struct workflow_run *run, uint32_t place)
{
    const struct slice group = reviewers->groups.items[place];
    struct group_size size;
    uint32_t number = 0;
    TRY(group_size(reviewers->transaction, group, reviewers->now_ms, &size));
    if (size.holders > DUTY_MEMBERS_MAX) {
        return CONCLAVE_OK;
    }
    timer_add_load(duty->context, size.holders);
    enum conclave_code code;
    while ((code = group_next_place(reviewers->transaction, group, &number)) == CONCLAVE_OK) {
        bool has_missed = false;
        TRY(find_missed(reviewers, run, place, number, &has_missed));
        if (has_missed) {
            TRY(duty_missed(duty, number));
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code review_note_missed(const struct workflow *workflow)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    struct reviewers reviewers;
    struct duty duty;
    if (context->head.state_version < STATE_VERSION_7 || run->constitution == 0) {
        return CONCLAVE_OK;
    }
    TRY(reviewers_find(context->transaction, context->head.time_ms, context->head.state_version,
                       run, &workflow->version.track, &reviewers));
    /* Silence is a fair answer to the first two. A stand-in may have been asked only just now. */
    if (reviewers.sponsors || reviewers.timed ||
        slice_equal(reviewers.by, workflow->version.track.steps[run->step].stand_in)) {
        return CONCLAVE_OK;
    }
    TRY(duty_end(context, run->since_ms, &duty));
    for (uint32_t i = 0; i < reviewers.groups.count; i++) {
        TRY(note_group(&duty, &reviewers, run, i));
    }
    return CONCLAVE_OK;
}
