/* Checks the answer of poll.key, so that a node cannot hand out a key of its own. */
#ifndef CLIENT_HIDDEN_KEY_H
#define CLIENT_HIDDEN_KEY_H

#include <conclave/voting.h>

#include "common/codec/reader.h"
#include "common/hidden/terms.h"

/* Reads the terms of `key`. Checks that every seat has signed them, and that they agree with
 * `poll`, the answer of poll.get for `id`. Returns the problem, such as "a
 * trustee has not signed its terms", or NULL. `terms` points into `key`.
 *
 * This proves nothing unless the cluster and the trustees in the terms are the right ones. */
const char *hidden_key_check(struct terms *terms, const msgpack_object *key, const char *id,
                             const msgpack_object *poll) MUST_USE;

/* Writes a hash of the trustees' ids, keys and operators as hexadecimal text. Their order has no
 * effect on it. */
void hidden_key_fingerprint(const struct terms *terms, char text[CONCLAVE_TRUSTEES_BYTES]);

#endif
