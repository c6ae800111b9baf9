/* The commands about tasks: add and update. */
#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/schema/task.h"
#include "governance/decision/decision.h"
#include "governance/group/power.h"
#include "governance/member/member.h"
#include "governance/proposal/proposal.h"
#include "governance/run/manager.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/task/task_record.h"
#include "governance/task/task_share.h"
#include "governance/task/task_subject.h"
#include "governance/workflow/workflow.h"

/* Finds the rights of the command's author. An effect has only the power that its track allows. */
static enum conclave_code find_rights(struct machine_context *context,
                                      const struct command *command, const struct subject *subject,
                                      struct task_rights *rights)
{
    struct member member;
    if (command->enactment != NULL) {
        *rights = (struct task_rights){.moderates = true};
        return power_require(context, command, POWER_MODERATE, slice_of("", 0));
    }
    TRY(member_load(context->transaction, command->author, &member));
    return task_subject_rights(context->transaction, has_constitution(context),
                               context->head.time_ms, subject, &member, rights);
}

static enum conclave_code note_manager(struct machine_context *context,
                                       const struct command *command,
                                       const struct task_rights *rights)
{
    return manager_acted(context, command, slice_of_text(rights->proposal), slice_of("", 0));
}

/* Finds the new owner of a task. Refuses a member who is neither active nor an applicant. An author
 * who does not manage the tasks of the subject may only name themselves. */
static enum conclave_code check_owner(struct machine_context *context,
                                      const struct command *command, struct slice id, bool manages,
                                      uint32_t *owner)
{
    struct buffer record;
    struct member member;
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = member_named(context, id, &record, &member);
    if (code == CONCLAVE_OK && !manages && member.number != command->author) {
        code = refuse(context,
                      has_constitution(context) ? REFUSAL_TASK_NOT_GIVER : REFUSAL_TASK_FOR_OTHER,
                      .member = id);
    }
    if (code == CONCLAVE_OK && !member_contributes(&member)) {
        code = refuse(context, REFUSAL_TASK_OWNER_NOT_ACTIVE, .member = id,
                      .state = slice_of_text(member_status_name(member.status)));
    }
    *owner = code == CONCLAVE_OK ? member.number : 0;
    buffer_close(&record);
    return code;
}

static enum conclave_code check_due(struct machine_context *context, uint64_t due_ms)
{
    if (due_ms > context->head.time_ms) {
        return CONCLAVE_OK;
    }
    return refuse(context, REFUSAL_TASK_DUE_PAST, .time = due_ms, .now = context->head.time_ms);
}

/* --- task.add --- */

/* Refuses a task on a decision that did not pass. */
static enum conclave_code check_passed(struct machine_context *context,
                                       const struct subject *subject)
{
    struct slice poll;
    struct slice question;
    struct decision decision;
    if (!decision_id_split(subject->id, &poll, &question)) {
        return CONCLAVE_CORRUPT;
    }
    enum conclave_code code = decision_load(context->transaction, poll, question, &decision);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    return decision.verdict.outcome == TALLY_PASSED
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_TASK_NOT_PASSED, .decision = subject->id,
                        .state = slice_of_text(tally_outcome_name(decision.verdict.outcome)));
}

static enum conclave_code check_subject(struct machine_context *context, struct slice on,
                                        struct subject *subject)
{
    struct task_counts counts;
    TRY(subject_check(context, "on", on, subject));
    if (subject->kind == SUBJECT_POLL) {
        return refuse(context, REFUSAL_TASK_ON_POLL, .poll = subject->id);
    }
    if (subject->kind == SUBJECT_DECISION) {
        TRY(check_passed(context, subject));
    }
    TRY(task_count(context->transaction, on, &counts));
    if (counts.tasks >= LIMIT_SUBJECT_TASKS) {
        return refuse(context, REFUSAL_TASKS_FULL, .limit = LIMIT_SUBJECT_TASKS);
    }
    return CONCLAVE_OK;
}

/* Returns whether work steps count a new task. The power `moderate` does not plan work. */
static bool is_planned(const struct machine_context *context, const struct task_rights *rights)
{
    return context->head.state_version < STATE_VERSION_5 || rights->is_author || rights->manages ||
           (rights->moderates && !has_constitution(context));
}

static enum conclave_code insert(struct machine_context *context, const struct command *command,
                                 const struct task_add_body *body, uint32_t owner,
                                 const struct task_rights *rights)
{
    struct task task = {.on = body->on,
                        .title = body->title,
                        .owner = owner,
                        .author = command->author,
                        .status = TASK_OPEN,
                        .due_ms = body->due == SCHEMA_ABSENT ? 0 : body->due,
                        .changes = 1,
                        .time_ms = context->head.time_ms,
                        .changed_ms = context->head.time_ms,
                        .unplanned = !is_planned(context, rights)};
    TRY(task_next_number(context->transaction, &task.number));
    TRY(task_share_charge(context, command, NULL, &task, false));
    TRY(task_save(context, command->author, NULL, &task));
    if (rights->manages && !rights->is_author) {
        TRY(note_manager(context, command, rights));
    }
    context_set_result(context, "task", task.number);
    const struct task_added_event event = {.task = task.number,
                                           .on = task.on,
                                           .title = task.title,
                                           .owner = body->owner,
                                           .due = task.due_ms,
                                           .author = command->envelope->author};
    return event_emit(context, "task.added", &event);
}

enum conclave_code task_apply_add(struct machine_context *context, const struct command *command)
{
    struct task_add_body body = {0};
    struct subject subject;
    struct task_rights rights;
    uint32_t owner = 0;
    TRY(body_decode(context, command, &body));
    TRY(check_subject(context, body.on, &subject));
    TRY(find_rights(context, command, &subject, &rights));
    TRY(check_owner(context, command, body.owner, task_rights_any(&rights), &owner));
    if (body.due != SCHEMA_ABSENT) {
        TRY(check_due(context, body.due));
    }
    return insert(context, command, &body, owner, &rights);
}

/* --- task.update --- */

/* Refuses a command by a member who may not change the task. Sets `rights`. */
static enum conclave_code check_author(struct machine_context *context,
                                       const struct command *command, const struct task *task,
                                       struct task_rights *rights)
{
    struct subject subject;
    struct member owner;
    if (!subject_parse(task->on, &subject)) {
        return CONCLAVE_CORRUPT;
    }
    TRY(find_rights(context, command, &subject, rights));
    if (task_rights_any(rights) || task->owner == command->author) {
        return CONCLAVE_OK;
    }
    TRY(member_load(context->transaction, task->owner, &owner));
    return refuse(context,
                  has_constitution(context) ? REFUSAL_TASK_NOT_MANAGED : REFUSAL_TASK_BY_OTHER,
                  .task = task->number, .member = owner.id);
}

/* Returns whether the command finishes the task and changes nothing else. From version 5 on no
 * limit prevents this, so that a task can always leave the to-do list. */
static bool only_finishes(const struct machine_context *context,
                          const struct task_update_body *body)
{
    return context->head.state_version >= STATE_VERSION_5 && body->status.data != NULL &&
           task_is_finished(task_status_from_name(body->status)) && body->title.data == NULL &&
           body->owner.data == NULL && body->due == SCHEMA_ABSENT;
}

/* Sets the fields of `task` that the command changes. */
static enum conclave_code change(struct machine_context *context, const struct command *command,
                                 const struct task_update_body *body, bool manages,
                                 struct task *task)
{
    enum conclave_code code = CONCLAVE_OK;
    uint8_t status = task->status;
    if (body->status.data != NULL) {
        status = task_status_from_name(body->status);
        if (status == 0) {
            return refuse(context, REFUSAL_TASK_STATUS, .value = body->status);
        }
    }
    if (task_is_finished(task->status) && task_is_finished(status) &&
        !MUTANT(finished_task_changed)) {
        return refuse(context, REFUSAL_TASK_FINISHED, .task = task->number,
                      .state = slice_of_text(task_status_name(task->status)));
    }
    if (task->changes >= LIMIT_TASK_CHANGES && !only_finishes(context, body)) {
        return refuse(context, REFUSAL_TASK_CHANGES_FULL, .task = task->number,
                      .limit = LIMIT_TASK_CHANGES);
    }
    if (body->owner.data != NULL) {
        code = check_owner(context, command, body->owner, manages, &task->owner);
    }
    if (code == CONCLAVE_OK && body->due != SCHEMA_ABSENT && body->due != 0) {
        code = check_due(context, body->due);
    }
    task->status = status;
    task->due_ms = body->due == SCHEMA_ABSENT ? task->due_ms : body->due;
    task->title = body->title.data == NULL ? task->title : body->title;
    task->changes++;
    task->changed_ms = context->head.time_ms;
    return code;
}

static enum conclave_code emit_changed(struct machine_context *context,
                                       const struct command *command, const struct task *task)
{
    struct member owner;
    TRY(member_load(context->transaction, task->owner, &owner));
    const struct task_changed_event event = {
        .task = task->number,
        .on = task->on,
        .title = task->title,
        .owner = owner.id,
        .due = task->due_ms,
        .author = command->envelope->author,
        .status = slice_of_text(task_status_name(task->status))};
    return event_emit(context, "task.changed", &event);
}

static enum conclave_code find_proposals(struct machine_context *context, const struct task *task,
                                         struct task_proposals *proposals)
{
    struct subject subject;
    return subject_parse(task->on, &subject)
               ? task_subject_proposals(context->transaction, &subject, proposals)
               : CONCLAVE_CORRUPT;
}

/* Refuses to let its owner drop, rename, reschedule or reopen a task of an application. A newcomer
 * could otherwise end a step without the work that the managers ask for. */
static enum conclave_code check_replanning(struct machine_context *context, const struct task *task)
{
    struct task_proposals proposals;
    struct proposal proposal;
    bool is_application = false;
    enum conclave_code code = find_proposals(context, task, &proposals);
    if (code == CONCLAVE_OK && proposals.count == 1 && has_constitution(context)) {
        code = proposal_load(context->transaction, slice_of_text(proposals.ids[0]), &proposal);
        if (code == CONCLAVE_OK) {
            code = manager_plans(context->transaction, proposal.number, &is_application);
        }
    }
    TRY(code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code);
    return is_application ? refuse(context, REFUSAL_TASK_OF_APPLICATION, .task = task->number)
                          : CONCLAVE_OK;
}

/* Reports to the tracks of the subject's proposals that the task was finished. */
static enum conclave_code report_finished(struct machine_context *context, const struct task *task)
{
    struct task_proposals proposals;
    enum conclave_code code = find_proposals(context, task, &proposals);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < proposals.count; i++) {
        code = workflow_task_finished(context, slice_of_text(proposals.ids[i]));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static enum conclave_code update(struct machine_context *context, const struct command *command,
                                 const struct task_update_body *body, struct buffer *copy)
{
    struct task was;
    struct task_rights rights = {0};
    enum conclave_code code =
        task_load_copy(context->transaction, (uint32_t)body->task, copy, &was);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_TASK_UNKNOWN, .task = body->task);
    }
    TRY(code);
    TRY(check_author(context, command, &was, &rights));
    if (command->enactment != NULL && only_finishes(context, body) &&
        task_is_finished(was.status)) {
        return CONCLAVE_OK; /* the aim is reached */
    }
    struct task task = was;
    TRY(change(context, command, body, task_rights_any(&rights), &task));
    bool replans = task_is_finished(was.status) || task.status == TASK_DROPPED ||
                   body->title.data != NULL || body->due != SCHEMA_ABSENT;
    if (replans && !was.unplanned && !task_rights_any(&rights)) {
        TRY(check_replanning(context, &was));
    }
    TRY(task_share_charge(context, command, &was, &task, only_finishes(context, body)));
    TRY(task_save(context, command->author, &was, &task));
    if (rights.manages && !rights.is_author && !rights.moderates &&
        (was.owner != command->author || task.owner != command->author)) {
        TRY(note_manager(context, command, &rights));
    }
    TRY(emit_changed(context, command, &task));
    return task_is_finished(task.status) && !task.unplanned ? report_finished(context, &task)
                                                            : CONCLAVE_OK;
}

enum conclave_code task_apply_update(struct machine_context *context, const struct command *command)
{
    struct task_update_body body = {0};
    struct buffer copy;
    TRY(body_decode(context, command, &body));
    if (body.status.data == NULL && body.note.data == NULL && body.title.data == NULL &&
        body.owner.data == NULL && body.due == SCHEMA_ABSENT) {
        return refuse(context, REFUSAL_TASK_EMPTY);
    }
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = update(context, command, &body, &copy);
    buffer_close(&copy);
    return code;
}
