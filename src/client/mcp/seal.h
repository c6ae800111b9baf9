/* Authenticates the state of a call that waits for the client's input (`requestState` in MCP).
 *
 * In revision 2026-07-28 the server stores no calls. Instead, the client gets the state of the
 * call, and returns it with the input. The client could change the state, or return it with another
 * request. So the state is sent with an HMAC, a deadline, and a hash of its request. The HMAC key
 * is random and only in memory, so a state is no longer valid after a restart of the server. */
#ifndef MCP_SEAL_H
#define MCP_SEAL_H

#include <jansson.h>
#include <stdint.h>

#include "common/base/assert.h"

#define MCP_SEAL_KEY_BYTES 32u

struct mcp_seal {
    uint8_t key[MCP_SEAL_KEY_BYTES];
};

/* Generates the random key. */
void mcp_seal_open(struct mcp_seal *seal);

/* Returns the authenticated state as a JSON string, or NULL if there is no memory. `state` may be
 * NULL. `request` identifies the request: {method, name, arguments}. The state is valid until
 * `until_ms` on the monotonic clock. */
json_t *mcp_seal_write(const struct mcp_seal *seal, const json_t *state, const json_t *request,
                       uint64_t until_ms) MUST_USE;

/* Verifies a string from mcp_seal_write, and returns the state as a new reference. Returns JSON
 * null if the state was NULL. Returns NULL if the HMAC is wrong, the deadline has passed, or the
 * state belongs to another request. */
json_t *mcp_seal_read(const struct mcp_seal *seal, const json_t *sealed, const json_t *request,
                      uint64_t now_ms) MUST_USE;

#endif
