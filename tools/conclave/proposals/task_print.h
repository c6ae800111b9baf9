/* Shows the tasks of decisions and proposals. */
#ifndef CONCLAVE_TASK_PRINT_H
#define CONCLAVE_TASK_PRINT_H

#include "frame/listing.h"

/* Add the tasks of a proposal, or of a decision and its proposal, to the answer of proposal.get or
 * decision.get. The new key `tasks` has at most 100 tasks of each, unfinished ones first.
 * `tasks_more` is true if there are others. Nodes of earlier releases have no tasks.
 * task_add_to_decision returns false if a query failed for another reason. */
void task_add_to_proposal(struct cli *cli, json_t *proposal);
bool task_add_to_decision(struct cli *cli, json_t *decision);

/* Returns all tasks, grouped by subject, for task_add_listed. Returns NULL if there are too many
 * to keep in memory, or if the query fails, for example because the nodes are of an earlier
 * release. */
json_t *task_list_all(struct cli *cli) MUST_USE;

/* Like task_add_to_decision, but takes the tasks from the result of task_list_all. */
void task_add_listed(const json_t *tasks, json_t *decision);

/* Prints the tasks in such an answer after an empty line. Prints nothing if there are none. */
void task_print_of(const struct output *output, const json_t *answer);

/* The table of tasks. `with_subject` points to a bool: whether it says what each task is about. */
extern const struct listing_column task_columns[];
void task_print_row(struct output_table *table, const json_t *task, void *with_subject);

/* Runs `decision list --overdue`. */
int task_list_overdue_decisions(struct cli *cli) MUST_USE;

#endif
