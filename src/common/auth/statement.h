/* The texts that keys sign, other than commands. Each kind of text begins with a different fixed
 * line. So a signature for one text is never valid for another one, or for a command, which begins
 * with the header of an array. docs/reference/PROTOCOL.md, "Statements", describes them. */
#ifndef AUTH_STATEMENT_H
#define AUTH_STATEMENT_H

#include "common/auth/auth.h"
#include "common/base/buffer.h"

#define STATEMENT_CHALLENGE_BYTES 32u
#define STATEMENT_BINDING_BYTES   32u

/* Writes the statement that the new key signs for `member.rotate-key`, to prove that the member
 * holds this key. */
void statement_rotation(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                        struct slice member, const uint8_t old_key[AUTH_PUBLIC_KEY_BYTES],
                        const uint8_t new_key[AUTH_PUBLIC_KEY_BYTES]);

/* Writes the statement that the new key signs for `member.add-key`, to prove that the member holds
 * this key. */
void statement_new_key(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                       struct slice member, const uint8_t new_key[AUTH_PUBLIC_KEY_BYTES]);

/* Writes the statement by which a client proves that its session belongs to a member. `challenge`
 * comes from the node's answer to `hello` on this connection. `binding` is the connection's TLS
 * exporter value (RFC 9266), or empty without TLS. */
void statement_session(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                       uint64_t node_id, const uint8_t challenge[STATEMENT_CHALLENGE_BYTES],
                       struct slice binding, struct slice member);

/* Writes the statement by which the holder of a key may ask `key.whose` until `not_after_ms`. */
void statement_whose(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                     uint64_t not_after_ms, const uint8_t key[AUTH_PUBLIC_KEY_BYTES]);

/* Writes the statement that lets a member read through the web gateways until `not_after_ms`. */
void statement_web(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                   uint64_t not_after_ms, struct slice member);

/* A gateway's messages if it refuses `not_after_ms`. Clients compare them, so they cannot change.
 */
#define STATEMENT_WEB_EXPIRED  "the token has expired: sign another one"
#define STATEMENT_WEB_TOO_LONG "a token is valid for 15 minutes at most"

/* Parses the statement that lets a member read through the web gateways until `not_after_ms`. A
 * bearer token consists of this statement and its signature. `member` points into `text`. Returns
 * false if `text` is not such a statement. */
bool statement_web_read(struct slice text, uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                        uint64_t *not_after_ms, struct slice *member) MUST_USE;

#endif
