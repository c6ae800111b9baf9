/* Stores the calls that wait for news, and runs them again. See server.h.
 *
 * The happy path is: a tool returns MCP_WAITS -> store the call, and go on with other requests ->
 * the service has news -> run the call again, which answers it or lets it wait on.
 *
 * The failure modes are:
 *
 *   - The time is over, or the client has closed its output: run the call for the last time.
 *   - MCP_WAITING_MAX calls are stored already: answer the new one with a failure.
 *   - The client cancels the call, or sends `initialize` again: drop the call without an answer.
 *
 * A stored call is {id, params, capabilities, stateless, until}, and gets `last` for each run. */
#include "client/mcp/server.h"

void mcp_wait(struct mcp_server *server, const struct mcp_request *request, uint64_t until_ms)
{
    ASSERT(server->service->has_news != NULL && server->service->end_waiting != NULL);
    if (json_array_size(server->waiting) == MCP_WAITING_MAX) {
        mcp_answer_problem(server, request, "Too many calls wait. Call again after some of them");
        return;
    }
    server->has_waiters = true;
    (void)json_array_append_new(server->waiting,
                                json_pack("{s:O, s:O, s:O?, s:b, s:I}", "id", request->id, "params",
                                          request->params, "capabilities", request->capabilities,
                                          "stateless", request->is_stateless, "until",
                                          (json_int_t)until_ms));
}

void mcp_cancel_wait(struct mcp_server *server, const json_t *id)
{
    for (size_t i = 0; i < json_array_size(server->waiting); i++) {
        if (json_equal(json_object_get(json_array_get(server->waiting, i), "id"), id) == 1) {
            (void)json_array_remove(server->waiting, i);
            return;
        }
    }
}

static void resume_call(struct mcp_server *server, json_t *stored, bool is_last)
{
    const struct mcp_request request = {
        .id = json_object_get(stored, "id"),
        .method = "tools/call",
        .params = json_object_get(stored, "params"),
        .capabilities = json_object_get(stored, "capabilities"),
        .is_stateless = json_is_true(json_object_get(stored, "stateless"))};
    (void)json_object_set_new(stored, "last", json_boolean(is_last));
    mcp_call(server, &request, stored);
}

bool mcp_server_tick(struct mcp_server *server, bool is_closing)
{
    ASSERT(server != NULL);
    const struct mcp_service *service = server->service;
    size_t count = json_array_size(server->waiting);
    bool has_news = count > 0 && !is_closing && service->has_news(service->context);
    /* Each call is taken from the front. If it waits on, it is appended again. */
    for (size_t i = 0; i < count && json_array_size(server->waiting) > 0; i++) {
        json_t *stored = json_incref(json_array_get(server->waiting, 0));
        uint64_t until_ms = (uint64_t)json_integer_value(json_object_get(stored, "until"));
        bool is_last = is_closing || clock_monotonic_ms(server->clock) >= until_ms;
        (void)json_array_remove(server->waiting, 0);
        if (has_news || is_last) {
            resume_call(server, stored, is_last);
        } else {
            (void)json_array_append(server->waiting, stored);
        }
        json_decref(stored);
    }
    if (server->has_waiters && json_array_size(server->waiting) == 0) {
        server->has_waiters = false;
        service->end_waiting(service->context);
    }
    return server->has_waiters;
}
