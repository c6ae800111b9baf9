/* Decodes the body of POST rpc, and decides whether a gateway carries its method. Pure
 * functions. */
#ifndef WEB_API_RPC_CALL_H
#define WEB_API_RPC_CALL_H

#include "common/schema/schema.h"

/* A request that the gateway carries. It points into the tree of the body. */
struct rpc_call {
    bool has_message_id; /* the body has the shape of a request, so it can get a response */
    uint32_t message_id;
    const struct role_rule *rule; /* the method's name, and who may call it */
    const msgpack_object_map *params;
    uint64_t timeout_ms; /* the caller's, within the gateway's limits */
    bool stale;
    struct slice command; /* of `submit`; otherwise `data` is NULL */
};

/* Returns BAD_REQUEST, UNKNOWN_METHOD, or NOT_SUPPORTED for a method that needs a connection to a
 * node. `error` then says what to do. */
enum conclave_code rpc_call_decode(const msgpack_object *body, struct rpc_call *call,
                                   struct codec_error *error) MUST_USE;

/* Writes a map without its field `name`. The caller must append `more` fields. */
void rpc_call_write_without(struct buffer *buffer, const msgpack_object_map *map, const char *name,
                            uint32_t more);

#endif
