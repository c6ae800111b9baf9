/* The replica functions that the RPC server calls, as a table. Tests can replace them. */
#ifndef RPC_OPERATIONS_H
#define RPC_OPERATIONS_H

#include "node/consensus/replica.h"

/* Each entry has the contract of replica_<name> in node/consensus/replica.h. */
struct rpc_replica_operations {
    void (*status)(struct replica *replica, struct replica_status *status);
    enum conclave_code (*submit)(struct replica *replica, struct slice command, uint64_t token,
                                 uint64_t timeout_ms);
    enum conclave_code (*read)(struct replica *replica, uint64_t token, uint64_t timeout_ms);
    enum conclave_code (*query)(struct replica *replica, struct slice method,
                                const msgpack_object *params, struct buffer *answer,
                                struct codec_error *error);
    enum conclave_code (*await_receipt)(struct replica *replica, const msgpack_object *params,
                                        uint64_t token, uint64_t timeout_ms,
                                        struct codec_error *error);
    enum conclave_code (*author)(struct replica *replica, struct slice author,
                                 struct machine_author *out);
    enum conclave_code (*reply)(struct replica *replica, struct slice author, struct slice nonce,
                                struct slice envelope, struct buffer *reply);
    enum conclave_code (*screen)(struct replica *replica, struct slice command,
                                 struct buffer *reply);
    enum conclave_code (*screen_hidden)(struct replica *replica, struct slice command,
                                        struct machine_screening *screening);
    enum conclave_code (*reads_public)(struct replica *replica, bool *reads_public);
    void (*gateway_reported)(struct replica *replica);
};

#endif
