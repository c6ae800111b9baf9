/* Internal declarations of the MCP server, shared by the files of this folder. */
#ifndef MCP_SERVER_H
#define MCP_SERVER_H

#include "client/mcp/mcp.h"

#include "client/mcp/outline.h"
#include "client/mcp/seal.h"

/* The supported revisions of the protocol: the stateless one, and those with `initialize`, newest
 * first. */
#define MCP_REVISION          "2026-07-28"
#define MCP_REVISIONS_EARLIER "2025-11-25", "2025-06-18"

/* The error codes of JSON-RPC 2.0, then those of MCP (basic/index, "Error Codes"). */
enum {
    MCP_ERROR_PARSE = -32700,
    MCP_ERROR_REQUEST = -32600,
    MCP_ERROR_METHOD = -32601,
    MCP_ERROR_PARAMS = -32602,
    MCP_ERROR_INTERNAL = -32603,
    MCP_ERROR_CAPABILITY = -32021, /* the client lacks a capability that the call needs */
    MCP_ERROR_REVISION = -32022    /* the server does not support the request's revision */
};

/* A request of the client. The pointers are valid while the request is processed. */
struct mcp_request {
    const json_t *id;
    const char *method;
    const json_t *params;       /* an object */
    const json_t *capabilities; /* the client's capabilities */
    bool is_stateless;          /* uses the stateless revision 2026-07-28 */
};

struct mcp_server {
    const struct mcp_service *service;
    const struct clock *clock;
    mcp_send *send;
    void *send_context;
    struct mcp_seal seal;
    json_t *capabilities; /* of the client, from `initialize`; NULL before `initialize` */
    /* An array of the calls that wait for the client's input (asking.c). */
    json_t *asking;
    uint64_t asked; /* the number of the last request that the server sent */
    /* An array of request ids whose cancellation was found by reading ahead (mcp_server_look). */
    json_t *cancelled;
    json_t *waiting;            /* an array of the calls that wait for news (waiting.c) */
    bool has_waiters;           /* a call has waited since the service's last `end_waiting` */
    struct mcp_outline outline; /* the outline of the line that is being received */
};

/* --- message.c --- */

/* Sends the result of a request, and releases `result`. Adds the fields that revision 2026-07-28
 * requires if the request uses it. `is_list` is true for results that clients may cache. If
 * `result` is NULL, because it could not be created, sends an internal error. */
void mcp_answer(struct mcp_server *server, const struct mcp_request *request, json_t *result,
                bool is_list);

/* Sends an error as the answer to the request `id`, or without an id if that is NULL. Releases
 * `data`, the details of the error, which may be NULL. */
void mcp_refuse(struct mcp_server *server, const json_t *id, int code, const char *message,
                json_t *data);

/* Sends an error for the request in server->outline, or without an id if the line has neither a
 * request nor a response. */
void mcp_refuse_line(struct mcp_server *server, int code, const char *message);

/* Sends a message, and releases it. */
void mcp_send_message(struct mcp_server *server, json_t *message);

/* Returns a text as a JSON string. Drops an incomplete UTF-8 character at the end, which a
 * truncated text can have. */
json_t *mcp_text(const char *text);

/* Returns the name, title and version of the server. */
json_t *mcp_server_info(const struct mcp_service *service);

/* --- call.c --- */

/* Runs a tool or prompt, and answers the request `tools/call` or `prompts/get`. `waiting` is NULL
 * for a new request. For a call that waited, it is the stored call (asking.c, waiting.c). */
void mcp_call(struct mcp_server *server, const struct mcp_request *request, const json_t *waiting);

/* Answers `tools/call` or `prompts/get` with a failure. For a tool this is a result that the model
 * reads. For a prompt it is a JSON-RPC error. */
void mcp_answer_problem(struct mcp_server *server, const struct mcp_request *request,
                        const char *problem);

/* --- asking.c: requests of the server, before revision 2026-07-28 --- */

/* Sends the requests in `result` to the client, and stores the call until the client has responded
 * to them. `round` is the number of times that this call has asked for input before. */
void mcp_ask(struct mcp_server *server, const struct mcp_request *request,
             const struct mcp_result *result, uint32_t round);

/* Processes a response of the client. Runs the stored call again when all its requests have
 * responses. Ignores responses to unknown or cancelled requests. */
void mcp_handle_response(struct mcp_server *server, const json_t *message);

/* Drops the stored call with this request id, if there is one, and sends no answer to it. */
void mcp_cancel(struct mcp_server *server, const json_t *id);

/* --- waiting.c: calls that wait for news --- */

/* Stores a call until there is news, or until the monotonic time `until_ms`. */
void mcp_wait(struct mcp_server *server, const struct mcp_request *request, uint64_t until_ms);

/* Drops the call with this request id if it waits for news, and sends no answer to it. */
void mcp_cancel_wait(struct mcp_server *server, const json_t *id);

#endif
