/* Checks commands about tasks. */
#include "proof/audit/constitution/constitution.h"

/* The ways in which the author of a command can manage the tasks of a proposal. */
struct standing {
    bool is_author; /* and no applicant */
    bool manages;   /* as a manager, or as a chair without a constitution */
    bool moderates; /* by the power `moderate`, or as an effect */
};

/* Returns true if the proposal is an application whose tasks are left to its managers. */
static bool is_of_newcomer(const struct audit_rights *rights,
                           const struct audit_authorship *proposal)
{
    const msgpack_object *track = audit_steps_track(proposal);
    const msgpack_object *managers = value_get(track, "managers");
    return rights->links->rules >= AUDIT_RULES_LIFE && value_names(audit_file_from(track)) == 1 &&
           value_lists_text(audit_file_from(track), "applicants") && value_names(managers) > 0 &&
           !value_lists_text(managers, "author");
}

static struct standing standing_of(const struct audit_action *action,
                                   const struct audit_authorship *proposal)
{
    const struct audit_constitution *constitution = action->rights->constitution;
    const struct audit_person *author = action->author;
    if (action->origin == AUDIT_BY_EFFECT || !author->active) {
        return (struct standing){.moderates = action->origin == AUDIT_BY_EFFECT};
    }
    return (struct standing){
        .is_author = proposal != NULL && audit_is_owner(proposal, author) &&
                     !is_of_newcomer(action->rights, proposal),
        .manages = audit_action_by_chair(action) || audit_action_by_manager(action, proposal),
        .moderates = constitution != NULL && audit_has_power(constitution, author, "moderate",
                                                             slice_of("", 0), action->time_ms)};
}

enum conclave_code audit_task_check_planner(const struct audit_action *action,
                                            const struct audit_authorship *proposal)
{
    const struct standing standing = standing_of(action, proposal);
    return standing.is_author || standing.manages
               ? CONCLAVE_OK
               : audit_action_wrong(action, "the plan was somebody else's");
}

static bool has_any(struct standing standing)
{
    return standing.is_author || standing.manages || standing.moderates;
}

/* Returns the proposal whose author manages the tasks of the subject, or NULL. For a decision on
 * several options this is the proposal that won, if there is only one. */
static struct audit_authorship *managed_proposal(const struct audit_rights *rights,
                                                 const struct audit_subject *subject)
{
    const struct audit_matter *winner = NULL;
    if (subject->decision == NULL || subject->decision->next_option == NULL) {
        return subject->proposal;
    }
    for (const struct audit_matter *option = subject->decision->next_option; option != NULL;
         option = option->next_option) {
        if (option->passed && winner != NULL) {
            return NULL;
        }
        winner = option->passed ? option : winner;
    }
    return winner == NULL ? NULL : audit_authorship_find(rights, slice_of_text(winner->proposal));
}

static enum conclave_code append(struct audit_rights *rights, const struct audit_task *task)
{
    if (rights->task_count == rights->task_capacity) {
        size_t capacity = rights->task_capacity == 0 ? 64 : 2 * rights->task_capacity;
        struct audit_task *tasks =
            paged_resize(rights->heap, rights->tasks, capacity * sizeof *tasks);
        if (tasks == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        rights->tasks = tasks;
        rights->task_capacity = capacity;
    }
    rights->tasks[rights->task_count++] = *task;
    return CONCLAVE_OK;
}

/* Returns true if the command sets a deadline that has passed. 0 means no deadline. */
static bool is_past(const struct audit_action *action)
{
    uint64_t due_ms = value_u64(value_get(action->body, "due"), 0);
    return due_ms != 0 && due_ms <= action->time_ms;
}

static enum conclave_code add(const struct audit_action *action)
{
    struct audit_rights *rights = action->rights;
    const struct audit_person *owner =
        audit_people_find(rights->people, value_bytes(value_get(action->body, "owner")));
    struct audit_subject subject =
        audit_subject_find(rights, value_bytes(value_get(action->body, "on")));
    if (subject.identity == NULL || subject.poll != NULL) {
        return audit_action_wrong(action, "there was no such decision or proposal");
    }
    struct audit_authorship *proposal = managed_proposal(rights, &subject);
    const struct standing standing = standing_of(action, proposal);
    if (subject.decision != NULL && !subject.decision->passed) {
        return audit_action_wrong(action, "the decision had not passed");
    }
    if (owner == NULL || !audit_contributes(owner)) {
        return audit_action_wrong(action, "its owner was not an active member");
    }
    if (owner != action->author && !has_any(standing)) {
        return audit_action_wrong(action, "the author could not give tasks to others");
    }
    if (is_past(action)) {
        return audit_action_wrong(action, "its deadline had passed");
    }
    struct audit_work *work = subject.decision != NULL               ? &subject.decision->work
                              : subject.identity == subject.proposal ? &subject.proposal->work
                                                                     : NULL;
    if (rights->links->rules >= AUDIT_RULES_CORRECTED && !standing.is_author && !standing.manages) {
        work = NULL;
    }
    if (standing.manages && !standing.is_author) {
        rights->managed = proposal;
    }
    const struct audit_task task = {
        .proposal = proposal, .decision = subject.decision, .work = work, .owner = owner->number};
    if (work != NULL) {
        work->tasks++;
        work->unfinished++;
    }
    return append(rights, &task);
}

/* Updates the counts after a task was finished or opened again. */
static void finish(struct audit_rights *rights, const struct audit_task *task)
{
    if (task->work != NULL) {
        /* Adding UINT64_MAX subtracts 1. */
        task->work->unfinished += task->finished ? UINT64_MAX : 1;
    }
    if (task->finished && task->work != NULL) {
        rights->relieved = task->proposal;
        rights->carried_out = task->decision;
    }
}

static enum conclave_code update(const struct audit_action *action, struct audit_task *task)
{
    const msgpack_object *status = value_get(action->body, "status");
    const msgpack_object *owner = value_get(action->body, "owner");
    bool opens = value_is(status, "open") || value_is(status, "doing");
    const struct audit_person *to =
        owner == NULL ? NULL : audit_people_find(action->rights->people, value_bytes(owner));
    bool moves = owner != NULL && (to == NULL || to->number != task->owner);
    const struct standing standing = standing_of(action, task->proposal);
    if (task->owner != action->author->number && !has_any(standing)) {
        return audit_action_wrong(action, "the task was somebody else's");
    }
    if (task->finished && !opens) {
        return action->origin == AUDIT_BY_EFFECT
                   ? CONCLAVE_OK
                   : audit_action_wrong(action, "the task was finished");
    }
    bool replans = task->finished || value_is(status, "dropped") ||
                   value_get(action->body, "title") != NULL ||
                   value_get(action->body, "due") != NULL;
    if (replans && task->work != NULL && !has_any(standing) && task->proposal != NULL &&
        is_of_newcomer(action->rights, task->proposal)) {
        return audit_action_wrong(action, "only a manager could change the application's plan");
    }
    /* The named owner must be active or an applicant, even if the task already belongs to them. */
    if (owner != NULL && (to == NULL || !audit_contributes(to))) {
        return audit_action_wrong(action, "its new owner was not an active member");
    }
    if (moves && !has_any(standing)) {
        return audit_action_wrong(action, "the author could not give tasks to others");
    }
    if (is_past(action)) {
        return audit_action_wrong(action, "its deadline had passed");
    }
    if (standing.manages && !standing.is_author && !standing.moderates &&
        (moves || task->owner != action->author->number)) {
        action->rights->managed = task->proposal;
    }
    task->owner = moves ? to->number : task->owner;
    if (status != NULL && task->finished == opens) {
        task->finished = !opens;
        finish(action->rights, task);
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_task_apply(const struct audit_action *action)
{
    if (audit_action_is(action, "task.add")) {
        return add(action);
    }
    uint64_t at = value_u64(value_get(action->body, "task"), 0);
    if (at == 0 || at > action->rights->task_count) {
        return audit_action_wrong(action, "there was no such task");
    }
    return audit_action_is(action, "task.update") ? update(action, &action->rights->tasks[at - 1])
                                                  : CONCLAVE_OK;
}
