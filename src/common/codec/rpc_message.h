/* The shape of a MessagePack-RPC request: [0, msgid, method, params].
 *
 * Source: https://github.com/msgpack-rpc/msgpack-rpc/blob/master/spec.md, "Request Message".
 */
#ifndef CODEC_RPC_MESSAGE_H
#define CODEC_RPC_MESSAGE_H

#include "common/codec/reader.h"

/* The slices and `params` point into the decoded tree. */
struct rpc_message {
    uint32_t message_id;
    struct slice method;
    const msgpack_object *params; /* an array */
};

/* Decodes a request. Returns BAD_REQUEST with `error` set if the message has a different shape. */
enum conclave_code rpc_message_decode(const msgpack_object *message, struct rpc_message *request,
                                      struct codec_error *error) MUST_USE;

/* Reads the msgid from the first bytes of a malformed or incomplete request. Returns false if they
 * do not contain it. */
bool rpc_message_peek_id(struct slice bytes, uint32_t *message_id) MUST_USE;

/* Returns the smallest possible size of the incomplete value that `scan` found in `input`. Declared
 * lengths count before their bytes arrive, so that a message that is too large can be refused
 * early. */
size_t rpc_message_least_bytes(const struct codec_scan *scan, struct slice input);

#endif
