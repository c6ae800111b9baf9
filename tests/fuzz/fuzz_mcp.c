/* Fuzzes the MCP server with the lines of a client. Checks that a request gets one answer, at once
 * or after the client gave input, that nothing else is answered, and that all messages of the
 * server can be written as JSON.
 *
 * fuzz: -max_len=4096
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/harness.h"
#include "support/mcp_example.h"

#define META                                                                 \
    "\"_meta\":{\"io.modelcontextprotocol/protocolVersion\":\"2026-07-28\"," \
    "\"io.modelcontextprotocol/clientCapabilities\":{\"elicitation\":{}}}"
#define CALL_HOME                                                                                 \
    "\"method\":\"tools/call\",\"params\":{\"name\":\"get_weather\",\"arguments\":{\"location\":" \
    "\"home\"}"

/* What one client has sent and received. */
struct tally {
    size_t requests; /* that can be answered, at most */
    size_t answers;
    size_t asked; /* requests of the server */
};

static uint64_t now(void *context)
{
    (void)context;
    return 1000;
}

static void take_message(struct tally *tally, const json_t *message)
{
    ASSERT(strcmp(json_string_value(json_object_get(message, "jsonrpc")), "2.0") == 0);
    bool is_result = json_object_get(message, "result") != NULL;
    bool is_error = json_object_get(message, "error") != NULL;
    bool is_own = json_object_get(message, "method") != NULL;
    ASSERT(is_result + is_error + is_own == 1);
    ASSERT(!is_result || json_object_get(message, "id") != NULL);
    tally->answers += !is_own;
    tally->asked += is_own && json_object_get(message, "id") != NULL;
}

static void take(void *context, const char *line)
{
    ASSERT(line != NULL && strchr(line, '\n') == NULL);
    json_error_t error;
    json_t *message = json_loads(line, JSON_ALLOW_NUL, &error);
    if (message == NULL) { /* an id that jansson cannot hold */
        ASSERT(json_error_code(&error) == json_error_numeric_overflow ||
               strstr(error.text, "invalid Unicode '") != NULL);
        ((struct tally *)context)->answers++;
        return;
    }
    take_message(context, message);
    json_decref(message);
}

/* Counts the answers that a line can have. `must_react` tells whether the server has to answer it
 * or to ask for input. */
static size_t count_requests(struct slice line, bool *must_react)
{
    json_t *message = json_loadb((const char *)line.data, line.size, JSON_REJECT_DUPLICATES, NULL);
    size_t count = 1;
    const json_t *id = json_object_get(message, "id");
    *must_react = (json_is_string(id) || json_is_number(id)) &&
                  json_is_string(json_object_get(message, "method"));
    if (message ==
        NULL) { /* may have several ids, or be without a request: empty, or only responses */
        count += line.size / strlen("\"id\":1");
        *must_react = line.size > 1 && memmem(line.data, line.size, "\"result\"", 8) == NULL &&
                      memmem(line.data, line.size, "\"error\"", 7) == NULL &&
                      memmem(line.data, line.size, "\\u", 2) == NULL;
    }
    json_decref(message);
    return count;
}

void fuzz_open(void)
{
}

void fuzz_run(struct slice input)
{
    static const struct clock clock = {.monotonic_ms = now, .wall_ms = now};
    struct tally tally = {0};
    struct mcp_server *server = mcp_server_new(&mcp_example, &clock, take, &tally);
    ASSERT(server != NULL);
    while (input.size > 0) {
        const uint8_t *end = memchr(input.data, '\n', input.size);
        size_t size = end == NULL ? input.size : (size_t)(end - input.data);
        uint8_t *line = fuzz_copy(slice_of(input.data, size));
        size_t before = tally.answers + tally.asked;
        bool must_react;
        tally.requests += count_requests(slice_of(line, size), &must_react);
        mcp_server_look(server, slice_of(line, size)); /* cancels nothing, because none waits */
        mcp_server_receive(server, slice_of(line, size));
        free(line);
        ASSERT(tally.answers <= tally.requests);
        ASSERT(!must_react || tally.answers + tally.asked > before);
        input = slice_of(input.data + size, input.size - size);
        input = input.size == 0 ? input : slice_of(input.data + 1, input.size - 1);
    }
    mcp_server_free(server);
}

void fuzz_seeds(void)
{
    fuzz_seed_text("discover", "{\"jsonrpc\":\"2.0\",\"id\":\"discover-1\",\"method\":"
                               "\"server/discover\",\"params\":{" META "}}");
    fuzz_seed_text("alone",
                   "{\"jsonrpc\":\"2.0\",\"id\":1," CALL_HOME "," META "}}\n"
                   "{\"jsonrpc\":\"2.0\",\"id\":2," CALL_HOME
                   ",\"inputResponses\":{\"github_login\":{\"action\":\"accept\","
                   "\"content\":{\"name\":\"octocat\"}}},\"requestState\":\"e30.AA\"," META "}}");
    fuzz_seed_text("session",
                   "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"initialize\",\"params\":{"
                   "\"protocolVersion\":\"2025-11-25\",\"capabilities\":{\"elicitation\":{}}}}\n"
                   "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/initialized\"}\n"
                   "{\"jsonrpc\":\"2.0\",\"id\":2," CALL_HOME "}}\n"
                   "{\"jsonrpc\":\"2.0\",\"id\":\"ask-1\",\"result\":{\"action\":\"accept\","
                   "\"content\":{\"name\":\"octocat\"}}}\n"
                   "{\"jsonrpc\":\"2.0\",\"id\":3," CALL_HOME "}}\n"
                   "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/cancelled\",\"params\":{"
                   "\"requestId\":3}}");
    fuzz_seed_text("batch", "[{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"ping\"},{\"jsonrpc\":"
                            "\"2.0\",\"id\":2,\"method\":\"prompts/get\",\"params\":{\"name\":"
                            "\"code_review\",\"arguments\":{\"code\":\"x\"}," META "}}]");
}
