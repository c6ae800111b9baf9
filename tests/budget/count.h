/* Tells bench/budget/run which instructions belong to which operation.
 *
 * callgrind counts only within the functions on_leader, on_follower and on_gateway. A program calls
 * them only between count_begin and count_end. callgrind writes a profile
 * at each count_end, and the script matches the n-th profile with the n-th line of the output. */
#ifndef TESTS_BUDGET_COUNT_H
#define TESTS_BUDGET_COUNT_H

#include <stdbool.h>

void count_begin(void);
bool count_is_on(void);

/* Prints the name of the operation, and how often it was repeated since count_begin. */
void count_end(const char *operation, unsigned repetitions);

/* Ends the program with a message unless `good` is true. */
void must(bool good, const char *what);

#endif
