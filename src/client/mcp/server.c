/* Parses the client's messages, and dispatches its requests by method. See mcp.h. */
#include "client/mcp/server.h"

#include <stdio.h>
#include <string.h>

#include "common/base/memory.h"

#define META(name) "io.modelcontextprotocol/" name
#define CANCELLED  "notifications/cancelled"

static const char *const earlier_revisions[] = {MCP_REVISIONS_EARLIER};
#define EARLIER_COUNT (sizeof earlier_revisions / sizeof earlier_revisions[0])

struct mcp_server *mcp_server_new(const struct mcp_service *service, const struct clock *clock,
                                  mcp_send *send, void *send_context)
{
    ASSERT(service != NULL && clock != NULL && send != NULL);
    struct mcp_server *server = memory_allocate_zeroed(1, sizeof *server);
    if (server == NULL) {
        return NULL;
    }
    server->service = service;
    server->clock = clock;
    server->send = send;
    server->send_context = send_context;
    server->asking = json_array();
    server->cancelled = json_array();
    server->waiting = json_array();
    mcp_seal_open(&server->seal);
    mcp_outline_init(&server->outline);
    if (server->asking == NULL || server->cancelled == NULL || server->waiting == NULL) {
        mcp_server_free(server);
        return NULL;
    }
    return server;
}

void mcp_server_free(struct mcp_server *server)
{
    if (server != NULL) {
        json_decref(server->asking);
        json_decref(server->cancelled);
        json_decref(server->waiting);
        json_decref(server->capabilities);
        mcp_outline_close(&server->outline);
        memory_free(server);
    }
}

/* --- Answers --- */

static json_t *capabilities_of(const struct mcp_service *service, bool has_session)
{
    json_t *capabilities = json_object();
    if (service->tool_count > 0) {
        json_t *notifies = has_session && service->refresh_tools != NULL ? json_true() : NULL;
        (void)json_object_set_new(capabilities, "tools",
                                  json_pack("{s:o*}", "listChanged", notifies));
    }
    if (service->prompt_count > 0) {
        (void)json_object_set_new(capabilities, "prompts", json_object());
    }
    return capabilities;
}

/* Answers `server/discover`, by which a client of revision 2026-07-28 gets to know the server. */
static void discover(struct mcp_server *server, const struct mcp_request *request)
{
    mcp_answer(server, request,
               json_pack("{s:[s], s:o, s:s}", "supportedVersions", MCP_REVISION, "capabilities",
                         capabilities_of(server->service, false), "instructions",
                         server->service->instructions),
               true);
}

/* Starts a session, in the revisions up to 2025-11-25. Answers with the revision that the client
 * requests, or with the newest of them if the server does not support it. A second `initialize`
 * starts a new session, so the stored calls of the old one are dropped. */
static void initialize(struct mcp_server *server, const struct mcp_request *request)
{
    const char *wanted = json_string_value(json_object_get(request->params, "protocolVersion"));
    const char *revision = earlier_revisions[0];
    for (size_t i = 0; wanted != NULL && i < EARLIER_COUNT; i++) {
        revision = strcmp(wanted, earlier_revisions[i]) == 0 ? earlier_revisions[i] : revision;
    }
    json_t *capabilities = json_object_get(request->params, "capabilities");
    (void)json_array_clear(server->asking);
    (void)json_array_clear(server->waiting);
    json_decref(server->capabilities);
    server->capabilities = json_is_object(capabilities) ? json_incref(capabilities) : json_object();
    mcp_answer(server, request,
               json_pack("{s:s, s:o, s:o, s:s}", "protocolVersion", revision, "capabilities",
                         capabilities_of(server->service, true), "serverInfo",
                         mcp_server_info(server->service), "instructions",
                         server->service->instructions),
               false);
}

/* Checks that the client requests the first page of a list, which is the only one. If the request
 * has a cursor for a later page, sends an error and returns false. */
static bool is_first_page(struct mcp_server *server, const struct mcp_request *request)
{
    const json_t *cursor = json_object_get(request->params, "cursor");
    if (cursor == NULL || json_is_null(cursor)) {
        return true;
    }
    mcp_refuse(server, request->id, MCP_ERROR_PARAMS, "Invalid cursor", NULL);
    return false;
}

static void list_tools(struct mcp_server *server, const struct mcp_request *request)
{
    const struct mcp_service *service = server->service;
    if (!is_first_page(server, request)) {
        return;
    }
    if (service->refresh_tools != NULL) {
        (void)service->refresh_tools(service->context, true);
    }
    json_t *tools = json_array();
    for (size_t i = 0; i < service->tool_count; i++) {
        const struct mcp_tool *tool = &service->tools[i];
        if (tool->is_offered != NULL && !tool->is_offered(service->context, tool)) {
            continue;
        }
        /* The specification gives `idempotentHint` no meaning for a tool that only reads. */
        json_t *hints = json_pack("{s:b, s:b, s:o*, s:b}", "readOnlyHint", tool->is_read_only,
                                  "destructiveHint", tool->is_destructive, "idempotentHint",
                                  tool->is_read_only ? NULL : json_true(), "openWorldHint", 0);
        (void)json_array_append_new(
            tools, json_pack("{s:s, s:s, s:s, s:o, s:o}", "name", tool->name, "title", tool->title,
                             "description", tool->description, "inputSchema",
                             tool->input_schema(tool), "annotations", hints));
    }
    mcp_answer(server, request, json_pack("{s:o}", "tools", tools), true);
}

static void list_prompts(struct mcp_server *server, const struct mcp_request *request)
{
    const struct mcp_service *service = server->service;
    if (!is_first_page(server, request)) {
        return;
    }
    json_t *prompts = json_array();
    for (size_t i = 0; i < service->prompt_count; i++) {
        const struct mcp_prompt *prompt = &service->prompts[i];
        json_t *arguments = json_array();
        for (const struct mcp_argument *argument = prompt->arguments;
             argument != NULL && argument->name != NULL; argument++) {
            (void)json_array_append_new(
                arguments, json_pack("{s:s, s:s, s:b}", "name", argument->name, "description",
                                     argument->description, "required", argument->is_required));
        }
        (void)json_array_append_new(
            prompts, json_pack("{s:s, s:s, s:s, s:o}", "name", prompt->name, "title", prompt->title,
                               "description", prompt->description, "arguments", arguments));
    }
    mcp_answer(server, request, json_pack("{s:o}", "prompts", prompts), true);
}

static void call(struct mcp_server *server, const struct mcp_request *request)
{
    const struct mcp_service *service = server->service;
    mcp_call(server, request, NULL);
    if (!request->is_stateless && service->refresh_tools != NULL &&
        service->refresh_tools(service->context, false)) {
        mcp_send_message(server, json_pack("{s:s}", "method", "notifications/tools/list_changed"));
    }
}

static void pong(struct mcp_server *server, const struct mcp_request *request)
{
    mcp_answer(server, request, json_object(), false);
}

/* The methods, and the generations of the protocol that have them. */
static const struct {
    const char *name;
    bool alone;   /* allowed in revision 2026-07-28, which is stateless */
    bool earlier; /* allowed in the earlier revisions, which begin with `initialize` */
    void (*run)(struct mcp_server *server, const struct mcp_request *request);
} methods[] = {
    {"server/discover", true, false, discover},
    {"initialize", false, true, initialize},
    {"ping", false, true, pong},
    {"tools/list", true, true, list_tools},
    {"tools/call", true, true, call},
    {"prompts/list", true, true, list_prompts},
    {"prompts/get", true, true, call},
};
#define METHOD_COUNT (sizeof methods / sizeof methods[0])

/* --- Requests --- */

/* Determines the generation of the protocol that a request uses, and the client's capabilities. If
 * the request's `_meta` is not valid, sends an error and returns false. */
static bool read_meta(struct mcp_server *server, struct mcp_request *request)
{
    const json_t *meta = json_object_get(request->params, "_meta");
    const json_t *revision = json_object_get(meta, META("protocolVersion"));
    bool begins = strcmp(request->method, "initialize") == 0 ||
                  strcmp(request->method, "ping") == 0;
    request->is_stateless = revision != NULL;
    if (revision == NULL && (begins || (server->capabilities != NULL &&
                                        strcmp(request->method, "server/discover") != 0))) {
        request->capabilities = server->capabilities;
        return true;
    }
    request->capabilities = json_object_get(meta, META("clientCapabilities"));
    if (!json_is_string(revision)) {
        mcp_refuse(server, request->id, MCP_ERROR_PARAMS,
                   "`_meta` lacks " META("protocolVersion") ", and there was no `initialize`",
                   NULL);
    } else if (strcmp(json_string_value(revision), MCP_REVISION) != 0) {
        mcp_refuse(server, request->id, MCP_ERROR_REVISION, "Unsupported protocol version",
                   json_pack("{s:[s], s:O}", "supported", MCP_REVISION, "requested", revision));
    } else if (!json_is_object(request->capabilities)) {
        mcp_refuse(server, request->id, MCP_ERROR_PARAMS,
                   "`_meta` lacks " META("clientCapabilities"), NULL);
    } else {
        return true;
    }
    return false;
}

/* Returns the position of an id in server->cancelled, or the size of the array if it is missing. */
static size_t find_cancelled(const struct mcp_server *server, const json_t *id)
{
    size_t i = 0;
    while (i < json_array_size(server->cancelled) &&
           json_equal(json_array_get(server->cancelled, i), id) != 1) {
        i++;
    }
    return i;
}

/* Returns false for a method about tools if the server has no tools, and likewise for prompts. */
static bool is_offered(const struct mcp_service *service, const char *method)
{
    return (strncmp(method, "tools/", 6) != 0 || service->tool_count > 0) &&
           (strncmp(method, "prompts/", 8) != 0 || service->prompt_count > 0);
}

static void handle_request(struct mcp_server *server, struct mcp_request *request)
{
    if (find_cancelled(server, request->id) < json_array_size(server->cancelled)) {
        return;
    }
    if (!json_is_object(request->params)) {
        mcp_refuse(server, request->id, MCP_ERROR_PARAMS, "`params` must be an object", NULL);
        return;
    }
    if (!read_meta(server, request)) {
        return;
    }
    /* A client reuses an id only after it has abandoned the earlier call, so drop that call. */
    mcp_cancel(server, request->id);
    for (size_t i = 0; i < METHOD_COUNT; i++) {
        if (strcmp(methods[i].name, request->method) == 0 &&
            (request->is_stateless ? methods[i].alone : methods[i].earlier) &&
            is_offered(server->service, request->method)) {
            methods[i].run(server, request);
            return;
        }
    }
    mcp_refuse(server, request->id, MCP_ERROR_METHOD, "There is no such method", NULL);
}

static void handle_notification(struct mcp_server *server, const char *method, const json_t *params)
{
    if (strcmp(method, CANCELLED) == 0) {
        const json_t *id = json_object_get(params, "requestId");
        (void)json_array_remove(server->cancelled, find_cancelled(server, id));
        mcp_cancel(server, id);
    }
}

static void handle_message(struct mcp_server *server, const json_t *message)
{
    const json_t *id = json_object_get(message, "id");
    const json_t *params = json_object_get(message, "params");
    const char *version = json_string_value(json_object_get(message, "jsonrpc"));
    const char *method = json_string_value(json_object_get(message, "method"));
    bool is_id = json_is_string(id) || json_is_integer(id);
    if (method == NULL &&
        (json_object_get(message, "result") != NULL || json_object_get(message, "error") != NULL)) {
        mcp_handle_response(server, message);
    } else if (method == NULL || version == NULL || strcmp(version, "2.0") != 0 ||
               (id != NULL && !is_id)) {
        mcp_refuse(server, is_id || json_is_real(id) ? id : NULL, MCP_ERROR_REQUEST,
                   "This is not a JSON-RPC request", NULL);
    } else if (id == NULL) {
        handle_notification(server, method, params);
    } else {
        json_t *none = json_object();
        struct mcp_request request = {
            .id = id, .method = method, .params = params == NULL ? none : params};
        handle_request(server, &request);
        json_decref(none);
    }
}

/* Refuses all messages of the line. If the line has a response that a stored call waits for, that
 * call fails. */
static void refuse_line(struct mcp_server *server, int code, const char *message)
{
    const struct buffer *responses = &server->outline.responses;
    mcp_refuse_line(server, code, message);
    for (size_t at = 0; at < responses->size;) {
        const char *id = (const char *)responses->data + at;
        json_t *failure = json_pack("{s:o*}", "id", json_loads(id, JSON_DECODE_ANY, NULL));
        mcp_handle_response(server, failure);
        json_decref(failure);
        at += strlen(id) + 1;
    }
}

/* Returns the limit that a line exceeds, as an error message, or NULL. Reports a lack of memory for
 * the outline, which ends the server. */
static const char *exceeded_limit(struct mcp_server *server, const struct mcp_outline *outline)
{
    if (outline->lacks_memory) {
        server->send(server->send_context, NULL);
        return "Out of memory";
    }
    return outline->size_bytes > MCP_LINE_BYTES ? "The message is larger than 1 MiB"
           : outline->deepest > MCP_DEPTH_MAX   ? "The message is nested deeper than 32 levels"
                                                : NULL;
}

/* Returns an error message for valid JSON that jansson does not support, or NULL for a syntax
 * error. */
static const char *unsupported_json(const json_error_t *error)
{
    switch (json_error_code(error)) {
    case json_error_null_character:
    case json_error_null_byte_in_key:
        return "A text contains \\u0000. Send the request without it";
    case json_error_numeric_overflow:
        return "A number is too large. Integers have at most 64 bits";
    case json_error_duplicate_key:
        return "An object has the same key twice. Send each key once";
    default: /* jansson has no error code for half a surrogate pair, so match its text */
        return strncmp(error->text, "invalid Unicode '", strlen("invalid Unicode '")) == 0
                   ? "A text contains half of a surrogate pair. Send whole characters"
                   : NULL;
    }
}

static void handle_line(struct mcp_server *server, struct slice line)
{
    json_error_t error;
    json_t *message = json_loadb((const char *)line.data, line.size,
                                 JSON_REJECT_DUPLICATES | JSON_DECODE_ANY, &error);
    const char *unsupported = message == NULL ? unsupported_json(&error) : NULL;
    if (unsupported != NULL) {
        refuse_line(server, MCP_ERROR_REQUEST, unsupported);
    } else if (message == NULL) {
        mcp_refuse(server, NULL, MCP_ERROR_PARSE, "Parse error: Invalid JSON", NULL);
    } else {
        handle_message(server, message);
    }
    json_decref(message);
}

void mcp_server_receive_part(struct mcp_server *server, struct slice part)
{
    ASSERT(server != NULL);
    mcp_outline_add(&server->outline, part);
}

void mcp_server_receive(struct mcp_server *server, struct slice line)
{
    ASSERT(server != NULL);
    mcp_outline_add(&server->outline, line);
    const char *limit = exceeded_limit(server, &server->outline);
    if (limit != NULL) {
        refuse_line(server, MCP_ERROR_REQUEST, limit);
    } else if (line.size > 0 && !slice_is_text(line, "\r")) {
        handle_line(server, line);
    }
    mcp_outline_close(&server->outline);
    mcp_outline_init(&server->outline);
}

/* Returns whether a message is a notification with this method. A notification is a message without
 * an id, which gets no answer. */
static bool is_notification(const json_t *message, const char *method)
{
    const char *version = json_string_value(json_object_get(message, "jsonrpc"));
    const char *own = json_string_value(json_object_get(message, "method"));
    return version != NULL && strcmp(version, "2.0") == 0 && own != NULL &&
           strcmp(own, method) == 0 && json_object_get(message, "id") == NULL;
}

void mcp_server_look(struct mcp_server *server, struct slice line)
{
    ASSERT(server != NULL);
    if (memmem(line.data, line.size, "cancelled", strlen("cancelled")) == NULL) {
        return;
    }
    struct mcp_outline outline;
    mcp_outline_init(&outline);
    mcp_outline_add(&outline, line);
    bool is_refused = exceeded_limit(server, &outline) != NULL;
    mcp_outline_close(&outline);
    if (is_refused) {
        return;
    }
    json_t *message = json_loadb((const char *)line.data, line.size, JSON_REJECT_DUPLICATES, NULL);
    json_t *id = json_object_get(json_object_get(message, "params"), "requestId");
    if (id != NULL && is_notification(message, CANCELLED)) {
        (void)json_array_append(server->cancelled, id);
    }
    json_decref(message);
}
