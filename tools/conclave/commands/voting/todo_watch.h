/* conclave watch --mine: follows the to-do list of the member whose key is used. */
#ifndef CONCLAVE_TODO_WATCH_H
#define CONCLAVE_TODO_WATCH_H

#include "shell/frame/cli.h"

/* Prints the list, and then each change: new items, settled ones, and reminders a day, an hour and
 * ten minutes before a deadline. Ends after `changes_left` changes, or at `until_ms` of the
 * monotonic clock. Returns the exit status. */
int todo_watch(struct cli *cli, uint64_t changes_left, uint64_t until_ms);

#endif
