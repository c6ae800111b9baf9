/* Reads events that are no longer in memory, for one reader. */
#ifndef WEB_LIVE_OLD_EVENTS_H
#define WEB_LIVE_OLD_EVENTS_H

#include "server/gateway.h"
#include "server/live/types.h"

/* Receives the requested messages, possibly none. With them, the reader has all messages up to
 * `index`; there may be more after it. The code is NOT_FOUND if events are not stored, and
 * BAD_REQUEST if the log ends before the requested place. */
typedef void old_events_done(void *context, enum conclave_code code, uint64_t index,
                             struct slice messages);

/* Starts to read the messages after `after` that match `types`. Returns false if the gateway is
 * overloaded; `done` is not called then. */
bool old_events_read(struct gateway *gateway, uint64_t after, type_set types, void *context,
                     old_events_done *done) MUST_USE;

#endif
