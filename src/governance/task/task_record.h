/* The records and indexes of tasks. */
#ifndef GOVERNANCE_TASK_RECORD_H
#define GOVERNANCE_TASK_RECORD_H

#include "governance/task/task.h"

/* Stands for "no deadline" in the indexes, so that such tasks sort last. */
#define TASK_NEVER UINT64_MAX

/* A task, as stored. The slices point into the record. */
struct task {
    uint32_t number;
    struct slice on; /* its subject, such as "decision/lunch/pizza" */
    struct slice title;
    uint32_t owner;   /* member number of the member who does the task */
    uint32_t author;  /* member number of the member who added the task */
    uint8_t status;   /* enum task_status */
    uint64_t due_ms;  /* its deadline; 0: none */
    uint32_t changes; /* number of changes in the task's history; adding the task is the first */
    uint64_t time_ms; /* when it was added */
    uint64_t changed_ms;
    bool unplanned; /* work steps do not count it (task.h) */
};

/* A change of a task, with the status, owner and deadline after it. The command at `index` and
 * `position` in the log has the note. */
struct task_change {
    uint32_t author;
    uint8_t status;
    uint32_t owner;
    uint64_t due_ms;
    uint64_t time_ms;
    uint64_t index;
    uint32_t position;
};

/* The summary of the tasks on one subject. `due_ms` and `due_task` are the deadline and the number
 * of the unfinished task that is due first, or TASK_NEVER and 0. */
struct task_subject {
    uint32_t tasks;
    uint32_t unfinished;
    uint64_t due_ms;
    uint32_t due_task;
    uint32_t unplanned; /* how many of `tasks` are unplanned */
    uint32_t unplanned_unfinished;
};

const char *task_status_name(uint8_t status);

/* Returns the status with this name, or 0. */
uint8_t task_status_from_name(struct slice name);

bool task_is_finished(uint8_t status);

/* Load a task or one of its changes. Return NOT_FOUND if there is none. The slices point into the
 * store. */
enum conclave_code task_load(struct kv_transaction *transaction, uint32_t number, struct task *task)
    MUST_USE;
enum conclave_code task_change_load(struct kv_transaction *transaction, uint32_t number,
                                    uint32_t change, struct task_change *out) MUST_USE;

/* Loads a task with the slices in `copy`, so that they stay valid after writes. */
enum conclave_code task_load_copy(struct kv_transaction *transaction, uint32_t number,
                                  struct buffer *copy, struct task *task) MUST_USE;

/* Loads the summary of the tasks on a subject. Without a record, the subject has no tasks. */
enum conclave_code task_subject_load(struct kv_transaction *transaction, struct slice on,
                                     struct task_subject *subject) MUST_USE;

/* Reads the number that the next new task gets. */
enum conclave_code task_next_number(struct kv_transaction *transaction, uint32_t *number) MUST_USE;

/* Writes a task, its latest change, its places in the indexes and the state of its subject.
 * `author` made the change. `was` is the task before it, or NULL if the task is new. No slice may
 * point into the store. */
enum conclave_code task_save(struct machine_context *context, uint32_t author,
                             const struct task *was, const struct task *task) MUST_USE;

/* Starts a TASK_ORDER key: subject, 0, owner. task_place_append adds the rest: finished, deadline,
 * task. Each task has four such keys, so that lists by subject, by owner, by both and of all tasks
 * have a prefix of their own. An empty subject means all subjects, and owner 0 all owners. */
void task_order_key(struct key *key, struct slice on, uint32_t owner);

/* The end of a TASK_ORDER key, by which lists are sorted. */
#define TASK_PLACE_BYTES 13u
struct task_place {
    bool finished;
    uint64_t due_ms; /* TASK_NEVER: none */
    uint32_t number;
};
struct task_place task_place_of(const struct task *task);
void task_place_append(struct key *key, const struct task_place *place);
struct task_place task_place_read(struct slice rest);

#endif
