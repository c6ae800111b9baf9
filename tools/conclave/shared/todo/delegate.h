/* Tells a member which delegate's ballot counts if the member does not vote, or that the delegate
 * cannot vote (docs/reference/SEMANTICS.md, "Delegation"). */
#ifndef CONCLAVE_DELEGATE_H
#define CONCLAVE_DELEGATE_H

#include "shell/frame/cli.h"

/* Returns the delegate of a member in a poll, or "" if nobody's ballot counts for the member.
 * `delegations` are all delegations of the member, as delegation.list returns them. `poll` is the
 * answer of poll.get. */
const char *delegate_in(struct answer delegations, struct answer poll);

/* Adds the delegate to the details of each open vote in `items`, which are items of the member's
 * to-do list. Adds nothing if a query fails, because the vote itself matters more. */
void delegate_add(struct cli *cli, const char *member, struct answer items);

#endif
