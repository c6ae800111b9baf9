/* Sends requests to the client when a tool needs input, in the revisions before 2026-07-28. See
 * server.h.
 *
 * The happy path is: a tool returns MCP_NEEDS_INPUT -> store the call, and send the tool's requests
 * to the client -> the client responds to all of them -> call the tool again with the responses.
 *
 * The failure modes are:
 *
 *   - The client responds with an error or too late, or the tool asks again after MCP_ROUNDS_MAX
 *     rounds: answer the call with a failure.
 *   - MCP_ASKING_MAX calls are stored already: answer the oldest one with a failure.
 *   - The client cancels the call, or sends `initialize` again: drop the call without an answer.
 *
 * A stored call is {id, method, params, state, round, until, inputs, open}. `open` maps the id of
 * each request without a response to the key that the tool gave the request. */
#include <inttypes.h>
#include <string.h>

#include "client/mcp/server.h"

/* Returns the client's request that led to a stored call. */
static struct mcp_request request_of(const struct mcp_server *server, const json_t *waiting)
{
    return (struct mcp_request){.id = json_object_get(waiting, "id"),
                                .method = json_string_value(json_object_get(waiting, "method")),
                                .params = json_object_get(waiting, "params"),
                                .capabilities = server->capabilities};
}

/* Removes the i-th stored call, and returns it. The caller releases it. Notifies the client that
 * the open requests of the call are cancelled. */
static json_t *remove_call(struct mcp_server *server, size_t i)
{
    json_t *waiting = json_incref(json_array_get(server->asking, i));
    const char *number;
    json_t *key;
    (void)json_array_remove(server->asking, i);
    json_object_foreach(json_object_get(waiting, "open"), number, key)
    {
        mcp_send_message(server, json_pack("{s:s, s:{s:s}}", "method", "notifications/cancelled",
                                           "params", "requestId", number));
    }
    return waiting;
}

/* Removes the i-th stored call. Answers it with `problem`, or runs it again if that is NULL. */
static void resume_call(struct mcp_server *server, size_t i, const char *problem)
{
    json_t *waiting = remove_call(server, i);
    const struct mcp_request request = request_of(server, waiting);
    if (problem == NULL) {
        mcp_call(server, &request, waiting);
    } else {
        mcp_answer_problem(server, &request, problem);
    }
    json_decref(waiting);
}

static json_t *request_id(uint64_t number)
{
    return json_sprintf("ask-%" PRIu64, number);
}

void mcp_ask(struct mcp_server *server, const struct mcp_request *request,
             const struct mcp_result *result, uint32_t round)
{
    json_t *open = json_object();
    const char *key;
    json_t *asked;
    if (round == MCP_ROUNDS_MAX) {
        json_decref(open);
        mcp_answer_problem(server, request, "The client gave no usable input. Call again");
        return;
    }
    if (json_array_size(server->asking) == MCP_ASKING_MAX) { /* end the oldest call */
        resume_call(server, 0, "Too many calls wait for input. Call again after some of them");
    }
    uint64_t first = server->asked + 1;
    json_object_foreach(result->requests, key, asked)
    {
        json_t *number = request_id(++server->asked);
        (void)json_object_set_new(open, json_string_value(number), json_string(key));
        json_decref(number);
    }
    uint64_t until = clock_monotonic_ms(server->clock) + MCP_STATE_MS;
    (void)json_array_append_new(
        server->asking,
        json_pack("{s:O, s:s, s:O, s:O?, s:i, s:I, s:{}, s:o}", "id", request->id, "method",
                  request->method, "params", request->params, "state", result->state, "round",
                  (int)round + 1, "until", (json_int_t)until, "inputs", "open", open));
    json_object_foreach(result->requests, key, asked)
    {
        json_t *message = json_copy(asked);
        (void)json_object_set_new(message, "id", request_id(first++));
        mcp_send_message(server, message);
    }
}

/* Processes the response to a request of the i-th stored call. `number` is the request's id. */
static void handle_input(struct mcp_server *server, size_t i, const char *number,
                         const json_t *message)
{
    const json_t *waiting = json_array_get(server->asking, i);
    json_t *open = json_object_get(waiting, "open");
    json_t *response = json_object_get(message, "result");
    uint64_t until = (uint64_t)json_integer_value(json_object_get(waiting, "until"));
    (void)json_object_set(json_object_get(waiting, "inputs"),
                          json_string_value(json_object_get(open, number)), response);
    (void)json_object_del(open, number);
    if (!json_is_object(response)) {
        resume_call(server, i, "The client could not ask for the input that this needs");
    } else if (clock_monotonic_ms(server->clock) > until) {
        resume_call(server, i, "The input came too late. Call again");
    } else if (json_object_size(open) == 0) {
        resume_call(server, i, NULL);
    }
}

void mcp_handle_response(struct mcp_server *server, const json_t *message)
{
    const char *number = json_string_value(json_object_get(message, "id"));
    for (size_t i = 0; number != NULL && i < json_array_size(server->asking); i++) {
        const json_t *open = json_object_get(json_array_get(server->asking, i), "open");
        if (json_object_get(open, number) != NULL) {
            handle_input(server, i, number, message);
            return;
        }
    }
}

void mcp_cancel(struct mcp_server *server, const json_t *id)
{
    mcp_cancel_wait(server, id);
    for (size_t i = 0; i < json_array_size(server->asking); i++) {
        if (json_equal(json_object_get(json_array_get(server->asking, i), "id"), id) == 1) {
            json_decref(remove_call(server, i));
            return;
        }
    }
}
