/* Asks a quorum whether reads are public.
 *
 * `hello` says that too, but from one node's own state, so that it needs no quorum. A node that
 * lags may therefore call reads public after the group has closed them. */
#ifndef WEB_API_OPENNESS_H
#define WEB_API_OPENNESS_H

#include <conclave/client.h>

#include "common/base/assert.h"

enum openness {
    OPENNESS_UNKNOWN,
    OPENNESS_PUBLIC,
    OPENNESS_CLOSED
};

/* Makes a linearizable read. Returns OPENNESS_UNKNOWN after a few seconds without a quorum. */
enum openness openness_ask(struct conclave_client *client) MUST_USE;

#endif
