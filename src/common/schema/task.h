/* Tasks: commands, queries and events. See schema.h. */
#ifndef SCHEMA_TASK_H
#define SCHEMA_TASK_H

#include "common/schema/schema.h"

#define TASK_ADD(F) \
    F(on, TEXT, REQUIRED, 0, 0, "Its subject: decision/POLL/QUESTION, proposal/ID or meeting/ID") \
    F(title, TEXT, REQUIRED, 1, LIMIT_TITLE_BYTES, "What is to be done") \
    F(owner, ID, REQUIRED, 0, 0, "The member who does it") \
    F(due, TIME, OPTIONAL, 0, 0, "Its deadline") \
    F(note, PROSE, OPTIONAL, 0, LIMIT_RATIONALE_BYTES, "More about it")

#define TASK_UPDATE(F) \
    F(task, NUMBER, REQUIRED, 1, UINT32_MAX, "The task's number") \
    F(status, WORD, OPTIONAL, 0, 0, "open, doing, done or dropped") \
    F(note, PROSE, OPTIONAL, 1, LIMIT_RATIONALE_BYTES, "What happened, for its history") \
    F(title, TEXT, OPTIONAL, 1, LIMIT_TITLE_BYTES, "A better title") \
    F(owner, ID, OPTIONAL, 0, 0, "Another owner") \
    F(due, TIME, OPTIONAL, 0, 0, "Another deadline, or 0 for none")

#define TASK_COMMANDS(C) \
    C(task_add, TASK_ADD, "task.add", STATE_VERSION_4, MEMBERS, \
      .summary = "Add a task that carries out a decision, a proposal or what a meeting agreed on", \
      .details = "Chairs and the proposal's author add tasks for everybody who is active or an " \
                 "applicant. Under a constitution, managers and the power `moderate` replace the " \
                 "chairs. Other members add tasks for themselves.", \
      .example = "{'on': 'decision/lunch/pizza', 'title': 'Order it', 'owner': 'bob'}") \
    C(task_update, TASK_UPDATE, "task.update", STATE_VERSION_4, CONTRIBUTORS, \
      .summary = "Change a task", \
      .details = "At least one field besides `task` is needed. Possible for the task's owner, " \
                 "chairs and the proposal's author. The owner cannot give the task to another " \
                 "member. A task that is done or dropped can only be opened again, by the status " \
                 "`open` or `doing`. Under a constitution, managers and the power `moderate` " \
                 "replace the chairs. Only they drop, rename, reschedule or reopen an " \
                 "application's tasks.", \
      .example = "{'task': 1, 'status': 'done', 'note': 'It was warm'}")

#define TASK_GET(F) F(task, NUMBER, REQUIRED, 1, UINT32_MAX, "The task's number")

#define TASK_HISTORY(F) \
    F(task, NUMBER, REQUIRED, 1, UINT32_MAX, "The task's number") \
    F(after, NUMBER, OPTIONAL, 0, UINT32_MAX, "Start after this change") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define TASK_LIST(F) \
    F(on, TEXT, OPTIONAL, 0, 0, "Only tasks of this decision, proposal or meeting") \
    F(owner, ID, OPTIONAL, 0, 0, "Only tasks of this member") \
    F(unfinished, FLAG, OPTIONAL, 0, 0, "Only tasks that are open or doing") \
    F(due_before, TIME, OPTIONAL, 0, 0, "Only unfinished tasks with an earlier deadline") \
    F(finished_since, TIME, OPTIONAL, 0, 0, \
      "Only tasks that are done or dropped, with this deadline or a later one") \
    F(since, TIME, OPTIONAL, 0, 0, "Only tasks that changed from this time on; implies `recent`") \
    F(recent, FLAG, OPTIONAL, 0, 0, "Unfinished tasks first, and the latest change first") \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after this `place`") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define DECISION_OVERDUE(F) \
    F(due_before, TIME, OPTIONAL, 0, 0, "The time at which a deadline has passed (default: now)") \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after this `place`") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define TASK_QUERIES(Q) \
    Q(task_get, TASK_GET, "task.get", .path = "tasks/{task}", .example = "{'task': 1}") \
    Q(task_history, TASK_HISTORY, "task.history", .path = "tasks/{task}/history", \
      .details = "Oldest first.", .example = "{'task': 1}") \
    Q(task_list, TASK_LIST, "task.list", .path = "tasks", \
      .details = "Unfinished tasks come first, by their deadline.", \
      .example = "{'owner': 'bob', 'unfinished': true}") \
    Q(decision_overdue, DECISION_OVERDUE, "decision.overdue", .path = "decisions/overdue", \
      .details = "Decisions with an overdue task, the earliest deadline first.", \
      .example = "{'limit': 5}")

#define TASK_ADDED(F) \
    F(task, NUMBER, REQUIRED, 0, 0, "The task's number") \
    F(on, TEXT, REQUIRED, 0, 0, "Its subject, such as proposal/P-001") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title") \
    F(owner, ID, REQUIRED, 0, 0, "The member who does it") \
    F(due, TIME, REQUIRED, 0, 0, "Its deadline, or 0") \
    F(author, ID, REQUIRED, 0, 0, "The member who added it")

#define TASK_CHANGED(F) \
    F(task, NUMBER, REQUIRED, 0, 0, "The task's number") \
    F(on, TEXT, REQUIRED, 0, 0, "Its subject, such as proposal/P-001") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title") \
    F(owner, ID, REQUIRED, 0, 0, "The member who does it") \
    F(due, TIME, REQUIRED, 0, 0, "Its deadline, or 0") \
    F(author, ID, REQUIRED, 0, 0, "The member who changed it") \
    F(status, WORD, REQUIRED, 0, 0, "open, doing, done or dropped")

#define TASK_EVENTS(E) \
    E(task_added, TASK_ADDED, "task.added", "a task was added") \
    E(task_changed, TASK_CHANGED, "task.changed", "a task was changed")

TASK_COMMANDS(SCHEMA_BODY)
TASK_QUERIES(SCHEMA_PARAMS)
TASK_EVENTS(SCHEMA_EVENT)

#endif
