/* Tells `bench/run budget` which instructions belong to which operation.
 *
 * callgrind instruments the program from the first count_begin on. It counts within the functions
 * on_leader, on_follower and on_gateway, and while count_client is on. It writes a profile at the
 * end of each operation, and the script matches the n-th profile with the n-th line of the output.
 */
#ifndef TESTS_BUDGET_COUNT_H
#define TESTS_BUDGET_COUNT_H

/* Also leaves the code between two operations uninstrumented. Each switch makes valgrind translate
 * all code again, so this pays only for a long set-up. */
void count_skip_set_up(bool skips);

void count_begin(void);
bool count_is_on(void);

/* Begins or ends counting for the place `client`, which must be off while a node runs. Does nothing
 * outside an operation. */
void count_client(bool is_on);

/* Prints the name of the operation, and how often it was repeated since count_begin. The operation
 * concerns one item, so it should cost the same in a larger cluster. */
void count_end_constant(const char *operation, unsigned repetitions);

/* Likewise for an operation that concerns all members or all open items, and may grow with them. */
void count_end_linear(const char *operation);

/* Ends the program with a message unless `good` is true. */
void must(bool good, const char *what);

#endif
