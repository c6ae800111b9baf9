/* Creates the server's answers, and sends its messages. See server.h. */
#include "client/mcp/server.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/memory.h"

#define LISTS_MS 3600000 /* how long clients may cache the lists of tools and prompts: an hour */

json_t *mcp_server_info(const struct mcp_service *service)
{
    return json_pack("{s:s, s:s, s:s}", "name", service->name, "title", service->title, "version",
                     service->version);
}

json_t *mcp_text(const char *text)
{
    size_t size = strlen(text);
    json_t *value = json_stringn(text, size);
    for (size_t cut = 1; value == NULL && cut <= 3 && cut <= size; cut++) {
        value = json_stringn(text, size - cut);
    }
    return value == NULL ? json_string("This text is not UTF-8") : value;
}

void mcp_send_message(struct mcp_server *server, json_t *message)
{
    (void)json_object_set_new(message, "jsonrpc", json_string("2.0"));
    if (message != NULL) {
        char *line = json_dumps(message, JSON_COMPACT);
        server->send(server->send_context, line);
        memory_free(line);
    }
    json_decref(message);
}

void mcp_answer(struct mcp_server *server, const struct mcp_request *request, json_t *result,
                bool is_list)
{
    if (result == NULL) {
        mcp_refuse(server, request->id, MCP_ERROR_INTERNAL, "Internal error", NULL);
        return;
    }
    if (request->is_stateless) {
        if (json_object_get(result, "resultType") == NULL) {
            (void)json_object_set_new(result, "resultType", json_string("complete"));
        }
        if (is_list) {
            bool is_fixed = server->service->refresh_tools == NULL;
            (void)json_object_set_new(result, "ttlMs", json_integer(is_fixed ? LISTS_MS : 0));
            (void)json_object_set_new(result, "cacheScope", json_string("private"));
        }
        (void)json_object_set_new(result, "_meta",
                                  json_pack("{s:o}", "io.modelcontextprotocol/serverInfo",
                                            mcp_server_info(server->service)));
    }
    mcp_send_message(server, json_pack("{s:O, s:o}", "id", request->id, "result", result));
}

void mcp_refuse(struct mcp_server *server, const json_t *id, int code, const char *message,
                json_t *data)
{
    mcp_send_message(server, json_pack("{s:O*, s:{s:i, s:o, s:o*}}", "id", id, "error", "code",
                                       code, "message", mcp_text(message), "data", data));
}

/* Writes an error for the request of the outline. `error` is a message without an id. jansson
 * cannot hold all ids, so the id is copied as text. */
static void write_error(struct buffer *line, const struct mcp_outline *outline, const char *error)
{
    const char *const parts[] = {"{\"id\":", (const char *)outline->requests.data, ",", error + 1};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        buffer_append(line, parts[i], strlen(parts[i]));
    }
    buffer_append(line, "", 1);
}

void mcp_refuse_line(struct mcp_server *server, int code, const char *message)
{
    if (server->outline.requests.size == 0) {
        if (server->outline.responses.size == 0) {
            mcp_refuse(server, NULL, code, message, NULL);
        }
        return;
    }
    json_t *error = json_pack("{s:{s:i, s:s}, s:s}", "error", "code", code, "message", message,
                              "jsonrpc", "2.0");
    char *text = json_dumps(error, JSON_COMPACT);
    struct buffer line;
    buffer_init(&line, SIZE_MAX);
    if (text != NULL) {
        write_error(&line, &server->outline, text);
    }
    server->send(server->send_context, line.status == CONCLAVE_OK ? (const char *)line.data : NULL);
    buffer_close(&line);
    memory_free(text);
    json_decref(error);
}
