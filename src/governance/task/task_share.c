/* See task_share.h. */
#include "governance/task/task_share.h"

#include "common/base/state_version.h"
#include "governance/member/member.h"
#include "governance/state/share.h"
#include "governance/state/subject.h"

#define SHARE_YEAR_MS (36525ull * 24u * 36u * 1000u) /* 365.25 days */

/* Sets `share` to the key of the author's quota of tasks on this subject. Refuses the task if the
 * quota is used up. */
static enum conclave_code check_added(struct machine_context *context,
                                      const struct command *command, const struct task *task,
                                      struct key *share)
{
    const uint32_t unreserved = LIMIT_SUBJECT_TASKS - LIMIT_CHAIRS_SUBJECT_TASKS;
    struct task_counts counts;
    struct subject subject;
    bool full = false;
    share_key(share, SHARE_SUBJECT_TASKS, command->author);
    key_bytes(share, task->on);
    /* A meeting can repeat for ever, so each year has a quota of its own. */
    if (context->head.state_version >= STATE_VERSION_6 && subject_parse(task->on, &subject) &&
        subject.kind == SUBJECT_MEETING) {
        key_u8(share, 0);
        key_u64(share, context->head.time_ms / SHARE_YEAR_MS);
    }
    TRY(task_count(context->transaction, task->on, &counts));
    /* A constitution has no chairs, so the reserved tasks are for the author and the managers. */
    bool may_use_reserved = has_constitution(context) && !task->unplanned;
    if (counts.tasks >= unreserved && !may_use_reserved) {
        return refuse(context, REFUSAL_TASKS_FULL, .limit = unreserved);
    }
    TRY(share_is_full(context->transaction, share, LIMIT_SHARE_SUBJECT_TASKS, &full));
    return full ? refuse(context, REFUSAL_SHARE_SUBJECT_TASKS, .member = command->envelope->author,
                         .limit = LIMIT_SHARE_SUBJECT_TASKS)
                : CONCLAVE_OK;
}

/* Sets `share` to the key of the author's quota of changes to this task. Refuses the change if the
 * quota is used up. */
static enum conclave_code check_changed(struct machine_context *context,
                                        const struct command *command, const struct task *task,
                                        struct key *share)
{
    bool full;
    share_key(share, SHARE_TASK_CHANGES, command->author);
    key_u32(share, task->number);
    /* Each half of a year has a quota of its own, which is enough for a daily note. */
    if (context->head.state_version >= STATE_VERSION_6) {
        key_u64(share, context->head.time_ms / (SHARE_YEAR_MS / 2));
    }
    enum conclave_code code =
        share_is_full(context->transaction, share, LIMIT_SHARE_TASK_CHANGES, &full);
    return full ? refuse(context, REFUSAL_SHARE_TASK_CHANGES, .member = command->envelope->author,
                         .task = task->number, .limit = LIMIT_SHARE_TASK_CHANGES)
                : code;
}

/* Sets `share` to the key of the author's quota of tasks for this owner. Refuses the task if the
 * quota is used up. */
static enum conclave_code check_given(struct machine_context *context,
                                      const struct command *command, const struct task *task,
                                      struct key *share)
{
    struct member owner;
    bool full;
    share_key(share, SHARE_GIVEN_TASKS, command->author);
    key_u32(share, task->owner);
    enum conclave_code code =
        share_is_full(context->transaction, share, LIMIT_SHARE_GIVEN_TASKS, &full);
    if (!full) {
        return code;
    }
    TRY(member_load(context->transaction, task->owner, &owner));
    return refuse(context, REFUSAL_SHARE_GIVEN_TASKS, .member = owner.id,
                  .limit = LIMIT_SHARE_GIVEN_TASKS);
}

enum conclave_code task_share_charge(struct machine_context *context, const struct command *command,
                                     const struct task *was, const struct task *task,
                                     bool only_finishes)
{
    const struct share_item item = {.kind = SHARE_GIVEN_TASKS, .number = task->number};
    struct key used;
    struct key given;
    bool finished = task_is_finished(task->status);
    bool gives = !finished &&
                 (was == NULL || was->owner != task->owner || task_is_finished(was->status));
    bool limited = share_limits(context, command) && !only_finishes;
    if (limited) {
        TRY(was == NULL ? check_added(context, command, task, &used)
                        : check_changed(context, command, task, &used));
    }
    if (limited && gives) {
        TRY(check_given(context, command, task, &given));
    }
    if (was != NULL && (finished || gives)) {
        TRY(share_release(context, &item));
    }
    if (limited && gives) {
        TRY(share_hold(context, &given, &item));
    }
    return limited ? share_add(context, &used) : CONCLAVE_OK;
}
