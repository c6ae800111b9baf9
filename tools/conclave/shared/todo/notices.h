/* Tells a member what the unread notices say. The to-do list has only one item for all of them. */
#ifndef CONCLAVE_NOTICES_H
#define CONCLAVE_NOTICES_H

#include "shell/frame/cli.h"

#define NOTICES_SHOWN 10u

/* Returns the number of the latest notice that the to-do items cover, or 0. `items` is an object
 * whose keys are "{kind} {on} {id}". */
uint64_t notices_told(struct answer items);

/* Gives the item for the notices, if `items` has one, the field `notices`: a sentence for each of
 * the latest unread notices with a number above `told`, the newest first. Adds nothing if the query
 * fails, because the item itself matters more. */
void notices_add(struct cli *cli, const char *member, struct answer items, uint64_t told);

#endif
