/* Describes the groups and powers of a constitution. The texts contain only ids. */
#ifndef WORDS_GROUP_H
#define WORDS_GROUP_H

#include "client/words/words.h"

/* Says what a power allows: "add and remove holders of the group architects". Also accepts a kind
 * of command, as in `may` of a track: "run member.revoke". */
const char *words_power(struct scope *scope, const char *power);

/* Like words_power, followed by the name of the power: "open straw polls (polls)". */
const char *words_named_power(struct scope *scope, const char *power);

/* Names the members of an array of groups, as in `from`, `by` and `managers`: "holders of leader or
 * reviewer", "all members", "the author". Returns "nobody" if it is empty or missing. */
const char *words_holders(struct answer groups);

/* Describes the size and the terms of a group: "2 of 3 seats filled, terms of 365 days". Accepts
 * the answer of group.get, and a group of a file. Returns "" for a file's group without seats. */
const char *words_group(struct answer group);

/* Says which constitution is in force, or that the chairs can overrule everything. `constitution`
 * is this field of cluster.get. */
const char *words_constitution(struct answer constitution);

/* Returns whether a file lets former members go on reading. `file` may be missing. */
bool words_leavers_read(struct answer file);

/* Returns sentences that tell a member what leaving means under a file, which may be missing. */
const char *words_leaving(struct answer file, const char *member);

#endif
