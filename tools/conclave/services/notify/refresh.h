/* Reads the members' texts of a stored message again, because some may have been withheld since
 * it was made (docs/guides/TAKING_DOWN.md). The message keeps its id. */
#ifndef NOTIFY_REFRESH_H
#define NOTIFY_REFRESH_H

#include "shell/frame/cli.h"

/* Returns the item of `items` that is about the same thing as `wanted`. It is missing if there is
 * none. */
struct answer refresh_find(struct answer items, struct answer wanted);

/* Sends the query `todo` for a member, without reporting a failure. */
struct answer refresh_ask_list(struct cli *cli, struct scope *scope, const char *member);

/* Gives the items of a message their titles from `list`, the member's to-do list, and reads their
 * notices again. An item that is not in the list loses its title. Marks the message's scope as
 * failed if memory runs out. */
void refresh_message(struct cli *cli, struct answer message, struct answer list);

#endif
