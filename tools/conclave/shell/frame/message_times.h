/* Makes the times in the state machine's messages readable. Up to state machine version 3, the
 * stored messages have times in milliseconds since 1970. Later versions write readable times. */
#ifndef CONCLAVE_MESSAGE_TIMES_H
#define CONCLAVE_MESSAGE_TIMES_H

#include "client/answer/scope.h"

/* Returns `message` with readable times and durations: "closed at 1790000000000" becomes "closed at
 * 2026-09-21 14:13:20Z", and "open for 60000 ms" becomes "open for 1 min". Text in quotes is not
 * changed. */
const char *message_times(struct scope *scope, const char *message) MUST_USE;

#endif
