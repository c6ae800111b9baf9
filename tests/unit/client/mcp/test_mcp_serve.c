/* Tests the stdio transport of the MCP server: lines that are not messages, the end of the input,
 * cancelled requests, failed writes, and failed allocations. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/memory.h"
#include "client/mcp/serve.h"
#include "support/mcp_example.h"

#define PING        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"ping\"}"
#define PONG        "{\"id\":1,\"result\":{},\"jsonrpc\":\"2.0\"}\n"
#define ERROR(text) "{\"error\":{\"code\":" text "\"},\"jsonrpc\":\"2.0\"}\n"
#define TOO_BIG     "A number is too large. Integers have at most 64 bits"
#define NOT_JSON    ERROR("-32700,\"message\":\"Parse error: Invalid JSON")

/* Returns a temporary file with this text, positioned at its beginning. */
static FILE *file_of(const char *text, size_t size)
{
    FILE *file = tmpfile();
    assert_non_null(file);
    assert_int_equal(fwrite(text, 1, size, file), size);
    rewind(file);
    return file;
}

/* Runs a server on this input. Returns its output, which the caller frees. */
static char *serve(const char *input, size_t size, bool *good)
{
    char *output = NULL;
    size_t output_size = 0;
    FILE *in = file_of(input, size);
    FILE *out = open_memstream(&output, &output_size);
    assert_non_null(out);
    *good = mcp_serve(&mcp_example, fileno(in), out);
    (void)fclose(in);
    (void)fclose(out);
    return output;
}

static void expect(const char *input, size_t size, const char *expected)
{
    bool good;
    char *output = serve(input, size, &good);
    assert_true(good);
    assert_string_equal(output, expected);
    free(output);
}

static void bad_lines_get_an_error_and_the_next_one_is_read(void **state)
{
    (void)state;
#define EXPECT(line, answer) expect(line "\n" PING "\n", sizeof line + sizeof PING, answer PONG)
    EXPECT("{\"jsonrpc\"", NOT_JSON);
    EXPECT("{\"jsonrpc\":\"2.0\",\0\"id\":1,\"method\":\"ping\"}", NOT_JSON);
    EXPECT("{\"jsonrpc\":\"2.0\",\"id\":\"\xff\",\"method\":\"ping\"}", NOT_JSON);
    EXPECT("{\"jsonrpc\":\"2.0\",\"id\":\"\xed\xa0\x80\",\"method\":\"ping\"}", NOT_JSON);
    EXPECT("{\"a\":1e999,\"id\":1\0}", ERROR("-32600,\"message\":\"" TOO_BIG));
    EXPECT("", "");
    EXPECT("\r", "");
    EXPECT(PING "\r", PONG);
#undef EXPECT
    expect(PING, strlen(PING), PONG); /* the last line may lack its line feed */
}

static void long_and_deep_messages_are_refused(void **state)
{
    (void)state;
    size_t size = MCP_LINE_BYTES + 2 + strlen(PING);
    char *input = malloc(size);
    assert_non_null(input);
    memset(input, ' ', size);
    memcpy(input + MCP_LINE_BYTES + 1, "\n" PING, 1 + strlen(PING));
    expect(input, size, ERROR("-32600,\"message\":\"The message is larger than 1 MiB") PONG);
    memcpy(input, PING, strlen(PING));
    input[MCP_LINE_BYTES] = '\n'; /* the longest valid line */
    expect(input, MCP_LINE_BYTES + 1, PONG);
    memset(input, '[', MCP_DEPTH_MAX + 1);
    expect(input, MCP_DEPTH_MAX + 1,
           ERROR("-32600,\"message\":\"The message is nested deeper than 32 levels"));
    free(input);
}

/* --- Valid JSON that the server cannot parse --- */

#define REFUSED(id, text) \
    "{\"id\":" id ",\"error\":{\"code\":-32600,\"message\":\"" text "\"},\"jsonrpc\":\"2.0\"}"
#define HAS_NUL  "A text contains \\\\u0000. Send the request without it"
#define HAS_HALF "A text contains half of a surrogate pair. Send whole characters"

static void unsupported_json_is_refused_with_its_id(void **state)
{
    (void)state;
    static const char *const lines[][2] = {
        {"{\"id\":7,\"method\":\"a\",\"params\":{\"a\":\"\\u0000\"}}", REFUSED("7", HAS_NUL)},
        {"{\"params\":{\"\\u0000\":{\"id\":1}},\"method\":\"a\", \"\\u0069d\" : \"}\\\",\" }",
         REFUSED("\"}\\\",\"", HAS_NUL)},
        {"{\"id\":\"\\u0000\",\"method\":\"ping\"}", REFUSED("\"\\u0000\"", HAS_NUL)},
        {"{\"method\":\"\\ud83d\",\"id\":\"\\\\\"}", REFUSED("\"\\\\\"", HAS_HALF)},
        {"{\"method\":\"a\",\"id\":\"\\uDE00\"}", REFUSED("\"\\uDE00\"", HAS_HALF)},
        {"{\"id\":18446744073709551616,\"method\":\"a\"}",
         REFUSED("18446744073709551616", TOO_BIG)},
        {"{\"id\":-3,\"method\":\"a\",\"params\":[1e999]}", REFUSED("-3", TOO_BIG)},
        {"{\"id\":4,\"method\":\"a\",\"method\":\"b\"}",
         REFUSED("4", "An object has the same key twice. Send each key once")},
        {"{\"id\":[5],\"method\":\"\\u0000\"}",
         "{\"error\":{\"code\":-32600,\"message\":\"" HAS_NUL "\"},\"jsonrpc\":\"2.0\"}"}};
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        char expected[512];
        (void)snprintf(expected, sizeof expected, "%s\n", lines[i][1]);
        expect(lines[i][0], strlen(lines[i][0]), expected);
    }
}

/* Expects the answers to a request whose `params` are `count` times `open` and as many times
 * `close`. The id is the request's last field, as the official TypeScript client writes it. */
static void expect_large(int open, int close, size_t count, const char *after, const char *answers)
{
    char *input = NULL;
    size_t size = 0;
    FILE *text = open_memstream(&input, &size);
    assert_non_null(text);
    (void)fputs("{\"method\":\"ping\",\"params\":[", text);
    for (size_t i = 0; i < 2 * count; i++) {
        (void)fputc(i < count ? open : close, text);
    }
    (void)fprintf(text, "],\"jsonrpc\":\"2.0\",\"id\":8}%s", after);
    assert_int_equal(fclose(text), 0);
    expect(input, size, answers);
    free(input);
}

static void requests_past_a_limit_are_refused_with_their_id(void **state)
{
    (void)state;
#define TOO_LONG REFUSED("8", "The message is larger than 1 MiB") "\n"
    expect_large(' ', ' ', MCP_LINE_BYTES / 2, "\n" PING, TOO_LONG PONG);
    expect_large(' ', ' ', MCP_LINE_BYTES / 2, "", TOO_LONG);
    expect_large(' ', ' ', 5 * (size_t)MCP_LINE_BYTES, "\n" PING, TOO_LONG PONG);
    expect_large('[', ']', 100000, "\n" PING,
                 REFUSED("8", "The message is nested deeper than 32 levels") "\n" PONG);
}

/* --- Queued calls --- */

#define CALL(id) \
    "{\"jsonrpc\":\"2.0\",\"id\":" id ",\"method\":\"tools/call\",\"params\":" COUNTED "}\n"
#define COUNTED                                                                                  \
    "{\"name\":\"count\",\"_meta\":{\"io.modelcontextprotocol/protocolVersion\":\"2026-07-28\"," \
    "\"io.modelcontextprotocol/clientCapabilities\":{}}}"
#define CANCEL(id)                                                                              \
    "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/cancelled\",\"params\":{\"requestId\":" id \
    "}}\n"

/* A tool that counts its calls. */
static void count_call(void *context, const struct mcp_tool *tool, const struct mcp_call *call,
                       struct mcp_result *result)
{
    (void)tool;
    (void)call;
    *(unsigned *)context += 1;
    result->value = json_object();
}

static json_t *no_schema(const struct mcp_tool *tool)
{
    (void)tool;
    return json_object();
}

static const struct mcp_tool counting = {
    .name = "count", .title = "", .description = "", .input_schema = no_schema, .run = count_call};

/* Runs a server with the counting tool on this input. Returns how often the tool was called. */
static unsigned count_calls(const char *input, FILE *out, bool *good)
{
    unsigned calls = 0;
    const struct mcp_service service = {.name = "counter",
                                        .title = "",
                                        .version = "1",
                                        .instructions = "",
                                        .tools = &counting,
                                        .tool_count = 1,
                                        .context = &calls};
    FILE *in = file_of(input, strlen(input));
    *good = mcp_serve(&service, fileno(in), out);
    (void)fclose(in);
    return calls;
}

static void a_cancelled_call_that_waits_is_not_made(void **state)
{
    (void)state;
    static const struct {
        const char *input;
        unsigned calls;
    } cases[] = {
        {CALL("1") CALL("2") CALL("3") CANCEL("2"), 2},
        {CALL("1") CALL("\"1\"") CANCEL("\"1\"") CANCEL("7"), 1},
        {CALL("1") CANCEL("1") CALL("1"), 1}, /* reuses the id */
        {CANCEL("1") CALL("1"), 1},
        {CALL("1") "{\"method\":\"notifications/cancelled\",\"params\":{\"requestId\":1}}\n", 1},
        {CALL("1") "{\"jsonrpc\":\"2.0\",\"method\":\"cancelled\",\"params\":{\"requestId\":1}}\n",
         1},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char *output = NULL;
        size_t size = 0;
        bool good;
        FILE *out = open_memstream(&output, &size);
        assert_non_null(out);
        assert_int_equal(count_calls(cases[i].input, out, &good), cases[i].calls);
        assert_true(good);
        (void)fclose(out);
        size_t answers = 0;
        for (const char *at = output; (at = strstr(at, "\"result\":")) != NULL; at++) {
            answers++;
        }
        assert_int_equal(answers, cases[i].calls);
        free(output);
    }
}

static void no_call_is_made_for_a_client_that_has_gone(void **state)
{
    (void)state;
    int ends[2];
    bool good;
    assert_int_equal(pipe(ends), 0);
    assert_int_equal(close(ends[0]), 0);
    FILE *out = fdopen(ends[1], "w");
    assert_non_null(out);
    assert_int_equal(count_calls(CALL("1") CALL("2"), out, &good), 0);
    assert_false(good);
    (void)fclose(out);
}

/* A session with most kinds of messages. It causes no answer with `requestState`, which would
 * differ in each run. */
static const char conversation[] =
    "{'jsonrpc': '2.0', 'id': 1, 'method': 'initialize', 'params': {'protocolVersion': "
    "'2025-11-25', 'capabilities': {'elicitation': {}}}}\n"
    "{'jsonrpc': '2.0', 'id': 2, 'method': 'tools/list'}\n"
    "{'jsonrpc': '2.0', 'id': 3, 'method': 'prompts/list'}\n"
    "{'jsonrpc': '2.0', 'id': 4}\n"
    "{'jsonrpc': '2.0', 'id': 5, 'method': 'tools/call', 'params': {'name': 'get_weather', "
    "'arguments': {'location': 'home'}}}\n"
    "{'jsonrpc': '2.0', 'id': 'ask-1', 'result': {'action': 'accept', 'content': {'name': "
    "'octocat'}}}\n"
    "{'jsonrpc': '2.0', 'id': 6, 'method': 'tools/call', 'params': {'name': 'get_weather', "
    "'arguments': {'location': 'home'}}}\n"
    "{'jsonrpc': '2.0', 'method': 'notifications/cancelled', 'params': {'requestId': 6}}\n"
    "{'jsonrpc': '2.0', 'id': 7, 'method': 'prompts/get', 'params': {'name': 'code_review', "
    "'arguments': {'code': 'x'}, '_meta': {'io.modelcontextprotocol/protocolVersion': "
    "'2026-07-28', 'io.modelcontextprotocol/clientCapabilities': {}}}}\n"
    "{'jsonrpc': '2.0', 'id': 8, 'method': 'tools/call', 'params': {'name': 'get_weather', "
    "'arguments': {'location': 'home'}}}\n"; /* still needs input when the session ends */

/* Runs the session again and again, and lets the first allocation fail, then the second, and so on.
 * The server may stop early, but all lines that it has written must be complete and correct. */
static void without_memory_no_answer_is_wrong(void **state)
{
    (void)state;
    char input[sizeof conversation];
    memcpy(input, conversation, sizeof conversation);
    for (char *quote = input; (quote = strchr(quote, '\'')) != NULL;) {
        *quote = '"';
    }
    bool good;
    char *right = serve(input, strlen(input), &good);
    assert_true(good);
    unsigned failures = 0;
    for (uint32_t countdown = 1;; countdown++) {
        memory_fault_arm(countdown);
        char *output = serve(input, strlen(input), &good);
        bool failed = memory_fault_hit();
        memory_fault_arm(0);
        size_t size = strlen(output);
        assert_memory_equal(output, right, size);
        assert_true(size == 0 || output[size - 1] == '\n');
        assert_true(good != failed);
        free(output);
        if (!failed) {
            break;
        }
        failures++;
    }
    assert_true(failures > 100);
    free(right);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(bad_lines_get_an_error_and_the_next_one_is_read),
        cmocka_unit_test(long_and_deep_messages_are_refused),
        cmocka_unit_test(unsupported_json_is_refused_with_its_id),
        cmocka_unit_test(requests_past_a_limit_are_refused_with_their_id),
        cmocka_unit_test(a_cancelled_call_that_waits_is_not_made),
        cmocka_unit_test(no_call_is_made_for_a_client_that_has_gone),
        cmocka_unit_test(without_memory_no_answer_is_wrong),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
