/* Refusals because an author has used their share of a limit (governance/state/share.h). See
 * refusals.h. */
#ifndef CODEC_REFUSALS_SHARES_H
#define CODEC_REFUSALS_SHARES_H

#define REFUSALS_OF_SHARES(X)                                                                \
    X(SHARE_PROPOSALS, "share_proposals", LIMIT_REACHED, WITH_MEMBER | WITH_LIMIT,           \
      "member \"{member}\" has submitted {limit} proposals that are still on their tracks: " \
      "withdraw one, or wait until one has ended")                                           \
    X(SHARE_POLLS, "share_polls", LIMIT_REACHED, WITH_LIMIT,                                 \
      "{limit} polls are open, and the remaining places are reserved for chairs")            \
    X(SHARE_GIVEN_TASKS, "share_given_tasks", LIMIT_REACHED, WITH_MEMBER | WITH_LIMIT,       \
      "member \"{member}\" has {limit} unfinished tasks from you: finish or drop one first") \
    X(SHARE_SUBJECT_TASKS, "share_subject_tasks", LIMIT_REACHED, WITH_MEMBER | WITH_LIMIT,   \
      "member \"{member}\" has added {limit} tasks on this: a chair can add more")           \
    X(SHARE_TASK_CHANGES, "share_task_changes", LIMIT_REACHED,                               \
      WITH_MEMBER | WITH_TASK | WITH_LIMIT,                                                  \
      "member \"{member}\" has changed task {task} {limit} times: finish it, and add a new task")

#endif
