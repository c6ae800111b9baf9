/* Shows the tasks of decisions and proposals. */
#ifndef CONCLAVE_TASK_PRINT_H
#define CONCLAVE_TASK_PRINT_H

#include "shared/session/listing.h"

/* These functions add the tasks of a proposal, or of a decision and its proposal, to the answer of
 * proposal.get or decision.get. The new key `tasks` has at most 100 tasks of each, unfinished ones
 * first. `tasks_more` is true if there are others.
 * task_add_to_decision returns false if a query failed. */
void task_add_to_proposal(struct cli *cli, struct answer proposal);
bool task_add_to_decision(struct cli *cli, struct answer decision);

/* Returns all tasks, grouped by subject, for task_add_listed. The result is missing if there are
 * too many to keep in memory, or if the query fails. */
struct answer task_list_all(struct cli *cli) MUST_USE;

/* Like task_add_to_decision, but uses the result of task_list_all instead of a query. */
void task_add_listed(struct answer tasks, struct answer decision);

/* Prints an empty line and the field `tasks` of a proposal or decision. Prints nothing if there are
 * no tasks. */
void task_print_of(const struct output *output, struct answer answer);

/* The table of tasks. Its context points to a bool: whether to show the subject of each task. */
extern const struct listing_column task_columns[];

/* Runs `decision list --overdue`. */
int task_list_overdue_decisions(struct cli *cli) MUST_USE;

#endif
