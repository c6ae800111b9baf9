/* Sets of event types, by which readers choose messages. Each type of src/common/schema is a bit.
 */
#ifndef WEB_LIVE_TYPES_H
#define WEB_LIVE_TYPES_H

#include "common/base/assert.h"
#include "common/base/slice.h"

typedef unsigned __int128 type_set;
#define TYPES_ALL (~(type_set)0)

/* Reads a list of types: "poll.closed,ballot.in". Returns false for an unknown type, and sets
 * `unknown` to its name. */
bool types_parse(const char *list, type_set *types, struct slice *unknown) MUST_USE;

/* Returns whether a message has an event of one of the types. Messages without events, such as
 * `reset`, match every set. */
bool types_match(type_set types, struct slice message) MUST_USE;

#endif
