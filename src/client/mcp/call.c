/* Runs tools and prompts, and answers the client's requests with their results. See server.h. */
#include <string.h>

#include "client/mcp/server.h"

#include "common/base/memory.h"

void mcp_result_close(struct mcp_result *result)
{
    json_decref(result->value);
    json_decref(result->content);
    json_decref(result->requests);
    json_decref(result->state);
    json_decref(result->details);
    *result = (struct mcp_result){.outcome = MCP_DONE};
}

/* Returns the parts of a request that must stay the same when the client repeats it with input. */
static json_t *identity_of(const struct mcp_request *request)
{
    return json_pack("{s:s, s:O?, s:O?}", "method", request->method, "name",
                     json_object_get(request->params, "name"), "arguments",
                     json_object_get(request->params, "arguments"));
}

/* --- Input --- */

/* Returns the capability that a client needs to answer a request of the server. "sampling" lets the
 * client's model write a text, "roots" lists the user's folders, and "elicitation" shows a form. */
static const char *capability_of(const char *method)
{
    return strcmp(method, "sampling/createMessage") == 0 ? "sampling"
           : strcmp(method, "roots/list") == 0           ? "roots"
                                                         : "elicitation";
}

bool mcp_can_ask(const json_t *capabilities)
{
    const json_t *elicitation = json_object_get(capabilities, "elicitation");
    return json_is_object(elicitation) &&
           (json_object_size(elicitation) == 0 || json_object_get(elicitation, "form") != NULL);
}

/* Returns the capabilities that the requests need and the client lacks, or NULL if it has all. */
static json_t *missing_capabilities(const json_t *capabilities, json_t *requests)
{
    json_t *missing = json_object();
    const char *key;
    json_t *request;
    json_object_foreach(requests, key, request)
    {
        const char *name = capability_of(json_string_value(json_object_get(request, "method")));
        if (strcmp(name, "elicitation") == 0 ? !mcp_can_ask(capabilities)
                                             : json_object_get(capabilities, name) == NULL) {
            (void)json_object_set_new(missing, name, json_object());
        }
    }
    if (json_object_size(missing) == 0) {
        json_decref(missing);
        return NULL;
    }
    return missing;
}

/* Asks the client for input. In revision 2026-07-28 this is an answer to the client's request. In
 * earlier revisions the server sends requests of its own. */
static void need_input(struct mcp_server *server, const struct mcp_request *request,
                       struct mcp_result *result, uint32_t round)
{
    json_t *missing = missing_capabilities(request->capabilities, result->requests);
    if (missing != NULL) {
        mcp_refuse(server, request->id, MCP_ERROR_CAPABILITY,
                   "The client cannot give the input that this needs",
                   json_pack("{s:o}", "requiredCapabilities", missing));
    } else if (json_object_size(result->requests) == 0) {
        mcp_refuse(server, request->id, MCP_ERROR_INTERNAL, "Internal error", NULL);
    } else if (!request->is_stateless) {
        mcp_ask(server, request, result, round);
    } else {
        json_t *identity = identity_of(request);
        json_t *sealed = mcp_seal_write(&server->seal, result->state, identity,
                                        clock_monotonic_ms(server->clock) + MCP_STATE_MS);
        json_decref(identity);
        mcp_answer(server, request,
                   json_pack("{s:s, s:O, s:o}", "resultType", "input_required", "inputRequests",
                             result->requests, "requestState", sealed),
                   false);
    }
}

/* Returns whether `inputs` is an object of objects, as the protocol requires ("InputResponses"). */
static bool are_responses(const json_t *inputs)
{
    const char *key;
    json_t *response;
    json_object_foreach((json_t *)(uintptr_t)inputs, key, response)
    {
        if (!json_is_object(response)) {
            return false;
        }
    }
    return json_is_object(inputs);
}

/* Reads the input and the state with which the client repeats a request of revision 2026-07-28.
 * Sets `kept` to the state if there is one. The caller releases it. If a field is not valid, sends
 * an error and returns false. */
static bool read_input(struct mcp_server *server, const struct mcp_request *request,
                       struct mcp_call *call, json_t **kept)
{
    const json_t *sealed = json_object_get(request->params, "requestState");
    call->inputs = json_object_get(request->params, "inputResponses");
    if (call->inputs != NULL && !are_responses(call->inputs)) {
        mcp_refuse(server, request->id, MCP_ERROR_PARAMS,
                   "`inputResponses` must be an object of objects", NULL);
        return false;
    }
    if (sealed != NULL) {
        json_t *identity = identity_of(request);
        *kept = mcp_seal_read(&server->seal, sealed, identity, clock_monotonic_ms(server->clock));
        json_decref(identity);
        if (*kept == NULL) {
            mcp_refuse(server, request->id, MCP_ERROR_PARAMS,
                       "`requestState` was changed, is too old, or belongs to another request. "
                       "Repeat the request without it",
                       NULL);
            return false;
        }
        call->state = *kept;
    }
    return true;
}

/* --- Results --- */

/* Returns the result of a tool for clients that do not support structured content. */
static json_t *content_of(const struct mcp_result *result)
{
    if (result->content != NULL) {
        return json_incref(result->content);
    }
    char *text = json_dumps(result->value, JSON_COMPACT);
    json_t *content = json_pack("[{s:s, s:s}]", "type", "text", "text", text);
    memory_free(text);
    return content;
}

void mcp_answer_problem(struct mcp_server *server, const struct mcp_request *request,
                        const char *problem)
{
    if (strcmp(request->method, "tools/call") == 0) {
        mcp_answer(server, request,
                   json_pack("{s:[{s:s, s:o}], s:b}", "content", "type", "text", "text",
                             mcp_text(problem), "isError", 1),
                   false);
    } else {
        mcp_refuse(server, request->id, MCP_ERROR_INTERNAL, problem, NULL);
    }
}

static void answer_details(struct mcp_server *server, const struct mcp_request *request,
                           const struct mcp_result *result)
{
    char *details = json_dumps(result->details, JSON_COMPACT);
    mcp_answer(server, request,
               json_pack("{s:[{s:s, s:o}, {s:s, s:s}], s:b}", "content", "type", "text", "text",
                         mcp_text(result->problem), "type", "text", "text", details, "isError", 1),
               false);
    memory_free(details);
}

static void answer_result(struct mcp_server *server, const struct mcp_request *request,
                          struct mcp_result *result, uint32_t round)
{
    if (result->outcome == MCP_NEEDS_INPUT) {
        need_input(server, request, result, round);
    } else if (result->outcome == MCP_FAILED && result->details != NULL) {
        answer_details(server, request, result);
    } else if (result->outcome == MCP_FAILED) {
        mcp_answer_problem(server, request, result->problem);
    } else if (result->outcome == MCP_INVALID) {
        mcp_refuse(server, request->id, MCP_ERROR_PARAMS, result->problem, NULL);
    } else if (strcmp(request->method, "tools/call") == 0) {
        mcp_answer(server, request,
                   json_pack("{s:o, s:O*}", "content", content_of(result), "structuredContent",
                             result->value),
                   false);
    } else {
        mcp_answer(server, request, json_incref(result->value), false);
    }
}

/* --- Calls --- */

static const struct mcp_tool *find_tool(const struct mcp_service *service, const char *name)
{
    for (size_t i = 0; i < service->tool_count; i++) {
        if (strcmp(service->tools[i].name, name) == 0) {
            return &service->tools[i];
        }
    }
    return NULL;
}

static const struct mcp_prompt *find_prompt(const struct mcp_service *service, const char *name)
{
    for (size_t i = 0; i < service->prompt_count; i++) {
        if (strcmp(service->prompts[i].name, name) == 0) {
            return &service->prompts[i];
        }
    }
    return NULL;
}

/* Returns the name of an argument that is not a string, or that is required and missing. Returns
 * NULL if all arguments are valid. */
static const char *missing_argument(const struct mcp_prompt *prompt, const json_t *arguments)
{
    for (const struct mcp_argument *argument = prompt->arguments;
         argument != NULL && argument->name != NULL; argument++) {
        const json_t *value = json_object_get(arguments, argument->name);
        if (value == NULL ? argument->is_required : !json_is_string(value)) {
            return argument->name;
        }
    }
    return NULL;
}

static void run_tool(struct mcp_server *server, const struct mcp_call *call,
                     struct mcp_result *result)
{
    const struct mcp_tool *tool = find_tool(server->service, call->name);
    if (tool == NULL) {
        result->outcome = MCP_INVALID;
        (void)snprintf(result->problem, sizeof result->problem, "Unknown tool: %s", call->name);
    } else {
        tool->run(server->service->context, tool, call, result);
    }
}

static void run_prompt(struct mcp_server *server, const struct mcp_call *call,
                       struct mcp_result *result)
{
    const struct mcp_prompt *prompt = find_prompt(server->service, call->name);
    const char *missing = prompt == NULL ? NULL : missing_argument(prompt, call->arguments);
    if (prompt == NULL) {
        result->outcome = MCP_INVALID;
        (void)snprintf(result->problem, sizeof result->problem, "Unknown prompt: %s", call->name);
    } else if (missing != NULL) {
        result->outcome = MCP_INVALID;
        (void)snprintf(result->problem, sizeof result->problem,
                       "The argument `%s` must be a string", missing);
    } else {
        prompt->run(server->service->context, prompt, call, result);
    }
}

void mcp_call(struct mcp_server *server, const struct mcp_request *request, const json_t *waiting)
{
    json_t *none = json_object();
    const json_t *arguments = json_object_get(request->params, "arguments");
    struct mcp_call call = {.name = json_string_value(json_object_get(request->params, "name")),
                            .arguments = arguments == NULL ? none : arguments,
                            .capabilities = request->capabilities,
                            .inputs = json_object_get(waiting, "inputs"),
                            .state = json_object_get(waiting, "state"),
                            .has_waited = json_object_get(waiting, "last") != NULL,
                            .is_last = json_is_true(json_object_get(waiting, "last"))};
    uint64_t start_ms = clock_monotonic_ms(server->clock);
    struct mcp_result result = {.outcome = MCP_DONE};
    json_t *kept = NULL;
    if (call.name == NULL || !json_is_object(call.arguments)) {
        mcp_refuse(server, request->id, MCP_ERROR_PARAMS,
                   "`name` must be a string, and `arguments` an object", NULL);
    } else if (!request->is_stateless || read_input(server, request, &call, &kept)) {
        if (strcmp(request->method, "tools/call") == 0) {
            run_tool(server, &call, &result);
        } else {
            run_prompt(server, &call, &result);
        }
        if (server->service->finish != NULL) {
            server->service->finish(server->service->context, &result);
        }
        if (result.outcome == MCP_WAITS) {
            ASSERT(!call.is_last && strcmp(request->method, "tools/call") == 0);
            mcp_wait(server, request,
                     call.has_waited
                         ? (uint64_t)json_integer_value(json_object_get(waiting, "until"))
                         : start_ms + result.wait_ms);
        } else {
            answer_result(server, request, &result,
                          (uint32_t)json_integer_value(json_object_get(waiting, "round")));
        }
    }
    json_decref(kept);
    json_decref(none);
    mcp_result_close(&result);
}
