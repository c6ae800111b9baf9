/* The to-do list of a member: `conclave todo`, and what other commands show of it. */
#ifndef CONCLAVE_TODO_H
#define CONCLAVE_TODO_H

#include "shell/frame/cli.h"

/* Asks for the list of a member, without printing anything. cli->client must be open. If the query
 * fails, the answer is missing and `code` has the reason. */
struct answer todo_ask(struct cli *cli, struct scope *scope, const char *member,
                       enum conclave_code *code) MUST_USE;

/* Prints the list, or a line that says it is empty. `own` is true for the list of the member whose
 * key is used. */
void todo_print_list(const struct cli *cli, const char *member, struct answer answer, bool own,
                     uint64_t now_ms);

/* Prints a one-line summary of the user's to-do list at the end of another command. Does so only on
 * a terminal, and prints nothing if the query is slow or needs a passphrase. With `says_nothing`,
 * also prints a line for an empty list. */
void todo_tell(struct cli *cli, bool says_nothing);

#endif
