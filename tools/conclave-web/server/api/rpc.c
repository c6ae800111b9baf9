/* See rpc.h. */
#include "server/api/rpc.h"

#include "common/base/clock.h"
#include "common/codec/rpc_message.h"
#include "common/schema/schema.h"
#include "server/api/access.h"
#include "server/api/commands.h"
#include "server/api/rpc_caller.h"
#include "server/api/rpc_read.h"
#include "server/http/problem.h"
#include "server/limits.h"

/* The params that the gateway itself looks at. */
struct common_params {
    uint64_t timeout_ms;
    bool stale;
};

/* Returns what to do instead if a method cannot be used through a gateway, or else NULL. */
static const char *find_alternative(const struct schema_query *query)
{
    const char *method = query->rule.name;
    if (strcmp(method, "prove") == 0) {
        return "a gateway has no sessions: send a bearer token instead (docs/reference/HTTP.md, "
               "\"Reading as a member\")";
    }
    if (strcmp(method, "watch") == 0) {
        return "a gateway sends no notifications here: follow GET /api/v1/events, or read "
               "event.list";
    }
    return role_allows(&query->rule, ROLES_MEMBERS, false)
               ? NULL
               : "this method is not for members: connect to a node's client address";
}

static bool decode_common(const msgpack_object *params, struct common_params *common,
                          struct codec_error *error)
{
    static const struct codec_field fields[] = {
        {"timeout_ms", CODEC_U64, false, offsetof(struct common_params, timeout_ms), 1,
         LIMIT_REQUEST_TIMEOUT_MS},
        {"stale", CODEC_BOOL, false, offsetof(struct common_params, stale), 0, 0},
    };
    *common = (struct common_params){.timeout_ms = LIMIT_WEB_RPC_DEFAULT_MS};
    return codec_decode_map(params, fields, 2, false, common, error) == CONCLAVE_OK;
}

static uint64_t deadline_after(uint64_t timeout_ms)
{
    timeout_ms = timeout_ms < LIMIT_WEB_RPC_LEAST_MS ? LIMIT_WEB_RPC_LEAST_MS : timeout_ms;
    timeout_ms = timeout_ms > LIMIT_WEB_CLUSTER_MS ? LIMIT_WEB_CLUSTER_MS : timeout_ms;
    return clock_monotonic_ms(&clock_system) + timeout_ms;
}

static void submit(struct gateway *gateway, const struct rpc_caller *caller,
                   const msgpack_object *params)
{
    static const struct codec_field fields[] = {{"command", CODEC_BYTES, true, 0, 1, 0}};
    struct slice command;
    struct codec_error error;
    if (codec_decode_map(params, fields, 1, false, &command, &error) == CONCLAVE_OK) {
        commands_answer_rpc(gateway, caller, command);
    } else {
        rpc_caller_refuse(caller, CONCLAVE_BAD_REQUEST, error.text);
    }
}

static void dispatch(struct gateway *gateway, struct http_request *request,
                     const struct rpc_message *message)
{
    struct rpc_caller caller = {.request = request, .message_id = message->message_id};
    const struct schema_query *query = schema_find_query(message->method);
    const msgpack_object *params;
    uint32_t count;
    struct common_params common;
    struct codec_error error;
    if (codec_get_array(message->params, 1, 1, &params, &count) != CONCLAVE_OK ||
        params->type != MSGPACK_OBJECT_MAP) {
        rpc_caller_refuse(&caller, CONCLAVE_BAD_REQUEST,
                          "params must be an array with exactly one map (it may be empty)");
    } else if (query == NULL) {
        rpc_caller_refuse(&caller, CONCLAVE_UNKNOWN_METHOD,
                          "this gateway knows no such method: see \"Methods\" in "
                          "docs/reference/PROTOCOL.md");
    } else if (find_alternative(query) != NULL) {
        rpc_caller_refuse(&caller, CONCLAVE_NOT_SUPPORTED, find_alternative(query));
    } else if (!decode_common(params, &common, &error)) {
        rpc_caller_refuse(&caller, CONCLAVE_BAD_REQUEST, error.text);
    } else {
        caller.deadline_ms = deadline_after(common.timeout_ms);
        if (strcmp(query->rule.name, "submit") == 0) {
            submit(gateway, &caller, params);
        } else if (access_check(gateway, request, &query->rule)) {
            rpc_read_answer(gateway, &caller, query->rule.name, params, common.stale);
        }
    }
}

void rpc_answer(struct gateway *gateway, struct http_request *request)
{
    struct codec_tree tree;
    struct rpc_message message;
    struct codec_error error;
    enum conclave_code code = codec_parse(&tree, http_body(request));
    if (code != CONCLAVE_OK) {
        problem_answer(request, code,
                       code == CONCLAVE_NO_MEMORY
                           ? NULL
                           : "the body must be one request in MessagePack: [0, msgid, method, "
                             "[params]]");
        return;
    }
    if (rpc_message_decode(&tree.root, &message, &error) == CONCLAVE_OK) {
        dispatch(gateway, request, &message);
    } else {
        problem_answer(request, CONCLAVE_BAD_REQUEST, error.text);
    }
    codec_tree_close(&tree);
}
