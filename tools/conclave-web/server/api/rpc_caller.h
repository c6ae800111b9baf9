/* The caller of POST rpc, and the responses that it gets: [1, msgid, error, result], as
 * docs/reference/PROTOCOL.md, "Connections", defines them. */
#ifndef WEB_API_RPC_CALLER_H
#define WEB_API_RPC_CALLER_H

#include "server/api/job.h"

#define RPC_MEDIA_TYPE "application/vnd.msgpack"

struct rpc_caller {
    struct http_request *request;
    uint32_t message_id;
    uint64_t deadline_ms; /* when its `timeout_ms` ends, by the monotonic clock */
};

/* Answers with a packed result. `index` is for the header Conclave-Index; 0: none. */
void rpc_caller_answer(const struct rpc_caller *caller, struct slice result, uint64_t index);

/* Answers with an error of the protocol. `message` must be UTF-8. */
void rpc_caller_refuse(const struct rpc_caller *caller, enum conclave_code code,
                       const char *message);

/* Answers with the failure of a job. What the cluster says about the request is an error of the
 * protocol. A fault of the gateway itself is a problem (http/problem.h). */
void rpc_caller_fail(const struct rpc_caller *caller, const struct api_job *job);

#endif
