/* The request to add a key to a member: a string without spaces that a new device prints, and that
 * another device of the member accepts. The web pages use the same format:
 *
 *     conclave-key~1~MEMBER~KEY~PROOF~NAME
 *
 * KEY and PROOF are base64url without padding, and NAME is percent-encoded (RFC 3986, section 2.1).
 * PROOF is the signature of member.add-key (docs/reference/PROTOCOL.md, "Statements"), so the
 * request has no secrets. */
#ifndef CONCLAVE_KEY_REQUEST_H
#define CONCLAVE_KEY_REQUEST_H

#include <conclave/limits.h>

#include "common/auth/auth.h"
#include "client/answer/scope.h"

#define KEY_REQUEST_BYTES 1024u /* more than the longest request */

struct key_request {
    char member[LIMIT_ID_BYTES + 1];
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    char name[LIMIT_NAME_BYTES + 1]; /* may be empty */
};

/* Returns the request as text, or "" if memory runs out. */
const char *key_request_text(struct scope *scope, const struct key_request *request) MUST_USE;

/* Reads a request. Ignores white space around it. Returns a sentence about the fault, or NULL if
 * there is none. Does not verify the proof. */
const char *key_request_read(struct key_request *request, const char *text) MUST_USE;

/* Signs the statement that proves possession of the new key. Errors: NO_MEMORY. */
enum conclave_code key_request_sign(struct key_request *request, const struct auth_key *key,
                                    const uint8_t cluster[AUTH_CLUSTER_ID_BYTES]) MUST_USE;

/* Returns whether the proof is valid in this cluster. Also returns false if there is no memory. */
bool key_request_proven(const struct key_request *request,
                        const uint8_t cluster[AUTH_CLUSTER_ID_BYTES]) MUST_USE;

#endif
