/* Adds tasks to a member's to-do list: their own, and abandoned ones that they can give to another
 * member. */
#include <stdio.h>

#include "governance/member/member.h"
#include "governance/query/todo/todo.h"
#include "governance/task/task_record.h"
#include "governance/task/task_subject.h"

/* Adds a task to the to-do list. `detail` may be NULL. */
static enum conclave_code add(const struct todo *todo, const char *kind, const struct task *task,
                              const char *detail)
{
    char id[16];
    bool is_doing = task->status == TASK_DOING &&
                    (task->due_ms == 0 || todo->now_ms < task->due_ms);
    (void)snprintf(id, sizeof id, "%u", task->number);
    return todo_add(todo, &(struct todo_waiting){.kind = kind,
                                                 .id = slice_of_text(id),
                                                 .on = task->on,
                                                 .title = task->title,
                                                 .detail = detail,
                                                 .state = is_doing ? "doing" : NULL,
                                                 .from = task->author,
                                                 .since_ms = task->time_ms,
                                                 .due_ms = task->due_ms});
}

/* Calls `function` for each unfinished task of a member, the earliest deadline first, but at most
 * `left` times. Subtracts the number of calls from `left`. */
static enum conclave_code for_each_task(const struct todo *todo, const struct member *owner,
                                        uint32_t *left,
                                        enum conclave_code (*function)(const struct todo *todo,
                                                                       const struct member *owner,
                                                                       const struct task *task))
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    enum conclave_code code = CONCLAVE_OK;
    task_order_key(&prefix, slice_of("", 0), owner->number);
    scan_begin(&scan, &prefix);
    for (; *left > 0 && code == CONCLAVE_OK; (*left)--) {
        struct task task;
        code = scan_next(todo->query->transaction, &scan, &rest, NULL);
        if (code != CONCLAVE_OK || task_place_read(rest).finished) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        code = task_load(todo->query->transaction, task_place_read(rest).number, &task);
        if (code == CONCLAVE_OK) {
            code = function(todo, owner, &task);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static enum conclave_code add_own(const struct todo *todo, const struct member *owner,
                                  const struct task *task)
{
    (void)owner;
    return add(todo, "task", task, NULL);
}

/* Adds the member's unfinished tasks. Stops at one more than fits into an answer, so that the
 * answer can report that there are more. */
enum conclave_code todo_tasks(const struct todo *todo)
{
    uint32_t left = LIMIT_PAGE_ITEMS + 1;
    return member_contributes(todo->member) ? for_each_task(todo, todo->member, &left, add_own)
                                            : CONCLAVE_OK; /* the member could not act on them */
}

/* --- Abandoned tasks --- */

static enum conclave_code add_abandoned(const struct todo *todo, const struct member *owner,
                                        const struct task *task)
{
    char detail[LIMIT_ID_BYTES + 32];
    struct subject subject;
    struct task_rights rights;
    if (!subject_parse(task->on, &subject)) {
        return CONCLAVE_CORRUPT;
    }
    TRY(task_subject_rights(todo->query->transaction, todo->has_constitution, todo->now_ms,
                            &subject, todo->member, &rights));
    if (!task_rights_any(&rights)) {
        return CONCLAVE_OK;
    }
    (void)snprintf(detail, sizeof detail, "%.*s is %s", (int)owner->id.size,
                   (const char *)owner->id.data, member_status_name(owner->status));
    return add(todo, "reassign", task, detail);
}

/* Adds the abandoned tasks that the member can reassign. Reads at most one task more than fits into
 * an answer, because this scan runs for the to-do list of every member. */
enum conclave_code todo_abandoned_tasks(const struct todo *todo)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    uint32_t left = LIMIT_PAGE_ITEMS + 1;
    if (todo->member->status != MEMBER_ACTIVE) {
        return CONCLAVE_OK;
    }
    key_begin(&prefix, KEY_TASK_ABANDONED);
    scan_begin(&scan, &prefix);
    while (left > 0) {
        struct member owner;
        enum conclave_code code = scan_next(todo->query->transaction, &scan, &rest, NULL);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        ASSERT(rest.size == 4);
        TRY(member_load(todo->query->transaction, load_be32(rest.data), &owner));
        TRY(for_each_task(todo, &owner, &left, add_abandoned));
    }
    return CONCLAVE_OK;
}
