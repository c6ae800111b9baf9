/* See rpc.h. */
#include "server/api/rpc.h"

#include "common/base/clock.h"
#include "server/api/access.h"
#include "server/api/commands.h"
#include "server/api/rpc_read.h"
#include "server/http/problem.h"

static void dispatch(struct gateway *gateway, struct http_request *request,
                     const msgpack_object *body)
{
    struct rpc_call call;
    struct codec_error error;
    enum conclave_code code = rpc_call_decode(body, &call, &error);
    const struct rpc_caller caller = {.request = request,
                                      .message_id = call.message_id,
                                      .deadline_ms = monotonic_now_ms() + call.timeout_ms};
    if (!call.has_message_id) {
        problem_answer(request, code, error.text);
    } else if (code != CONCLAVE_OK) {
        rpc_caller_refuse(&caller, code, error.text);
    } else if (call.command.data != NULL) {
        commands_answer_rpc(gateway, &caller, call.command);
    } else if (access_check_query(gateway, request, call.rule, call.params, NULL)) {
        rpc_read_answer(gateway, &caller, &call);
    }
}

void rpc_answer(struct gateway *gateway, struct http_request *request)
{
    struct codec_tree tree;
    enum conclave_code code = codec_parse(&tree, http_body(request));
    if (code == CONCLAVE_OK) {
        dispatch(gateway, request, &tree.root);
        codec_tree_close(&tree);
    } else if (code == CONCLAVE_NO_MEMORY) {
        problem_answer(request, code, NULL);
    } else {
        problem_answer(request, code,
                       "the body must be one request in MessagePack: [0, msgid, method, [params]]");
    }
}
