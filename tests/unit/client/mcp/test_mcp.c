/* Tests the MCP server with the stateless requests of revision 2026-07-28. The expected messages
 * are the examples of the specification. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "unit/support/mcp_talk.h"

#define CAN_ASK "'elicitation': {}"
#define CALL_WEATHER(id, more)                                                  \
    "{'jsonrpc': '2.0', 'id': " id ", 'method': 'tools/call', 'params': {" more \
    ", " ALONE(CAN_ASK) "}}"

static void discover_names_versions_and_capabilities(void **state)
{
    struct mcp_talk *talk = *state;
    mcp_say(talk, "{'jsonrpc': '2.0', 'id': 'discover-1', 'method': 'server/discover', "
                  "'params': {" ALONE("") "}}");
    json_t *answer = mcp_next(talk);
    json_t *meta = json_object_get(json_object_get(answer, "result"), "_meta");
    const json_t *server = json_object_get(meta, "io.modelcontextprotocol/serverInfo");
    assert_string_equal(json_string_value(json_object_get(server, "name")), "ExampleServer");
    assert_string_equal(json_string_value(json_object_get(server, "version")), "1.0.0");
    (void)json_array_append_new(talk->sent, answer);
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 'discover-1', 'result': {'resultType': 'complete', "
                   "'supportedVersions': ['2026-07-28'], 'capabilities': {'tools': {}, 'prompts': "
                   "{}}, 'instructions': 'Optional instructions for the client', 'ttlMs': 3600000, "
                   "'cacheScope': 'private'}}");
}

static void lists_have_one_page(void **state)
{
    struct mcp_talk *talk = *state;
    mcp_say(talk,
            "{'jsonrpc': '2.0', 'id': 1, 'method': 'prompts/list', 'params': {" ALONE("") "}"
                                                                                          "}");
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 1, 'result': {'resultType': 'complete', 'prompts': "
                   "[{'name': 'code_review', 'title': 'Request Code Review', 'description': 'Asks "
                   "the LLM to analyze code quality and suggest improvements', 'arguments': "
                   "[{'name': 'code', 'description': 'The code to review', 'required': true}]}], "
                   "'ttlMs': 3600000, 'cacheScope': 'private'}}");
    mcp_say(talk, "{'jsonrpc': '2.0', 'id': 2, 'method': 'tools/list', 'params': "
                  "{'cursor': 'optional-cursor-value', " ALONE("") "}}");
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 2, 'error': {'code': -32602, 'message': "
                   "'Invalid cursor'}}");
}

static void tools_answer_with_structured_content(void **state)
{
    struct mcp_talk *talk = *state;
    mcp_say(talk, CALL_WEATHER("5", "'name': 'get_weather', 'arguments': {'location': "
                                    "'New York'}"));
    json_t *answer = mcp_next(talk);
    json_t *result = json_object_get(answer, "result");
    json_t *text = json_object_get(json_array_get(json_object_get(result, "content"), 0), "text");
    json_t *parsed = json_loads(json_string_value(text), 0, NULL);
    assert_int_equal(json_equal(parsed, json_object_get(result, "structuredContent")), 1);
    json_decref(parsed);
    (void)json_object_del(result, "content");
    (void)json_array_append_new(talk->sent, answer);
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 5, 'result': {'resultType': 'complete', "
                   "'structuredContent': {'temperature': 22.5, 'conditions': 'Partly cloudy', "
                   "'humidity': 65}}}");
}

static void prompts_answer_with_messages(void **state)
{
    struct mcp_talk *talk = *state;
    mcp_say(talk, "{'jsonrpc': '2.0', 'id': 2, 'method': 'prompts/get', 'params': {'name': "
                  "'code_review', 'arguments': {'code': 'def hello()'}, " ALONE("") "}}");
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 2, 'result': {'resultType': 'complete', "
                   "'description': 'Code review prompt', 'messages': [{'role': 'user', 'content': "
                   "{'type': 'text', 'text': 'Please review this Python code:\\ndef hello()'}}]}}");
}

static void errors_have_the_codes_of_the_specification(void **state)
{
    struct mcp_talk *talk = *state;
    mcp_say(talk, CALL_WEATHER("3", "'name': 'invalid_tool_name'"));
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 3, 'error': {'code': -32602, 'message': "
                   "'Unknown tool: invalid_tool_name'}}");
    mcp_say(talk, "{'jsonrpc': '2.0', 'id': 4, 'method': 'prompts/get', 'params': {'name': "
                  "'invalid_prompt_name', " ALONE("") "}}");
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 4, 'error': {'code': -32602, 'message': "
                   "'Unknown prompt: invalid_prompt_name'}}");
    mcp_say(talk, "{'jsonrpc': '2.0', 'id': 1, 'method': 'tools/list', 'params': {'_meta': "
                  "{'io.modelcontextprotocol/protocolVersion': '1900-01-01', "
                  "'io.modelcontextprotocol/clientCapabilities': {}}}}");
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 1, 'error': {'code': -32022, 'message': 'Unsupported "
                   "protocol version', 'data': {'supported': ['2026-07-28'], 'requested': "
                   "'1900-01-01'}}}");
    mcp_say(talk, CALL_WEATHER("5", "'name': 'get_weather'"));
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 5, 'result': {'resultType': 'complete', 'content': "
                   "[{'type': 'text', 'text': '`location` must be a text'}], 'isError': true}}");
    static const struct {
        const char *request;
        const char *id;
        int code;
    } cases[] = {
        {"{'jsonrpc': '2.0', 'id': 6, 'method': 'ping', 'params': {" ALONE("") "}}", "6", -32601},
        {"{'jsonrpc': '2.0', 'id': 'x', 'method': 'tools/list'}", "'x'", -32602},
        {"{'jsonrpc': '2.0', 'id': 7, 'method': 'tools/list', 'params': []}", "7", -32602},
        {"{'jsonrpc': '2.0', 'id': 8, 'method': 'prompts/get', 'params': {'name': 'code_review', "
         "'arguments': {}, " ALONE("") "}}",
         "8", -32602},
        {"{'jsonrpc': '2.0', 'id': 9, 'method': 9}", "9", -32600},
        {"{'jsonrpc': '1.0', 'id': 10, 'method': 'tools/list'}", "10", -32600},
        {"{'jsonrpc': '2.0', 'id': null, 'method': 'tools/list'}", NULL, -32600},
        {"{'jsonrpc': '2.0', 'id': 1.5, 'method': 'tools/list'}", "1.5", -32600},
        {"17", NULL, -32600},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        mcp_say(talk, cases[i].request);
        mcp_hear_error(talk, cases[i].id, cases[i].code);
    }
    mcp_silence(talk);
}

/* Long error messages are truncated, which must not leave an incomplete UTF-8 character. */
static void a_long_text_is_cut_between_characters(void **state)
{
    struct mcp_talk *talk = *state;
    char name[2 * 1100 + 1] = "";
    char text[4096];
    for (size_t i = 0; i < 1100; i++) {
        memcpy(name + 2 * i, "\u00fc", 2);
    }
    (void)snprintf(
        text, sizeof text,
        "{'jsonrpc': '2.0', 'id': 1, 'method': 'tools/call', 'params': {'name': '%s', " ALONE(
            "") "}}",
        name);
    mcp_say(talk, text);
    json_t *message = mcp_next(talk);
    const json_t *said = json_object_get(json_object_get(message, "error"), "message");
    /* The message has the 14 bytes of "Unknown tool: ", then as many 2-byte characters as fit. */
    assert_int_equal(json_string_length(said), 14 + (MCP_PROBLEM_BYTES - 1 - 14) / 2 * 2);
    json_decref(message);
}

/* Calls a tool that needs input. Returns `requestState` of the answer, which the caller frees. */
static char *ask(struct mcp_talk *talk)
{
    mcp_say(talk, CALL_WEATHER("1", CALL_HOME));
    json_t *answer = mcp_next(talk);
    json_t *result = json_object_get(answer, "result");
    char *sealed = strdup(json_string_value(json_object_get(result, "requestState")));
    (void)json_object_del(result, "requestState");
    (void)json_array_append_new(talk->sent, answer);
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 1, 'result': {'resultType': 'input_required', "
                   "'inputRequests': {'github_login': {" ASK_NAME "}}}}");
    return sealed;
}

/* Repeats a call with the state and with a response that has the needed input. */
static void answer(struct mcp_talk *talk, const char *call, const char *sealed)
{
    char text[4096];
    int size = snprintf(text, sizeof text,
                        CALL_WEATHER("2", "%s, 'requestState': '%s', "
                                          "'inputResponses': {'github_login': %s}"),
                        call, sealed, OCTOCAT);
    assert_true(size > 0 && (size_t)size < sizeof text);
    mcp_say(talk, text);
}

static void input_comes_with_the_repeated_request(void **state)
{
    struct mcp_talk *talk = *state;
    char *sealed = ask(talk);
    talk->now_ms += MCP_STATE_MS;
    answer(talk, CALL_HOME, sealed);
    json_t *message = mcp_next(talk);
    json_t *value = json_object_get(json_object_get(message, "result"), "structuredContent");
    assert_string_equal(json_string_value(json_object_get(value, "name")), "octocat");
    assert_int_equal(json_integer_value(json_object_get(value, "asked")), 1);
    json_decref(message);
    free(sealed);
}

static void a_state_is_valid_for_its_request_and_ten_minutes(void **state)
{
    struct mcp_talk *talk = *state;
    char *sealed = ask(talk);
    answer(talk, "'name': 'get_weather', 'arguments': {'location': 'New York'}", sealed);
    mcp_hear_error(talk, "2", -32602);
    for (size_t i = 0; sealed[i] != '\0'; i++) { /* change each character in turn */
        char kept = sealed[i];
        sealed[i] = kept == 'A' ? 'B' : 'A';
        answer(talk, CALL_HOME, sealed);
        mcp_hear_error(talk, "2", -32602);
        sealed[i] = kept;
    }
    answer(talk, CALL_HOME, "");
    mcp_hear_error(talk, "2", -32602);
    talk->now_ms += MCP_STATE_MS + 1;
    answer(talk, CALL_HOME, sealed);
    mcp_hear_error(talk, "2", -32602);
    free(sealed);
}

static void malformed_input_is_refused_and_missing_input_asked_again(void **state)
{
    struct mcp_talk *talk = *state;
    mcp_say(talk, CALL_WEATHER("1", CALL_HOME ", 'inputResponses': null"));
    mcp_hear_error(talk, "1", -32602);
    mcp_say(talk, CALL_WEATHER("2", CALL_HOME ", 'inputResponses': {'github_login': 12345}"));
    mcp_hear_error(talk, "2", -32602);
    mcp_say(talk, CALL_WEATHER("3", CALL_HOME ", 'inputResponses': {'other': {}}"));
    json_t *message = mcp_next(talk);
    const json_t *type = json_object_get(json_object_get(message, "result"), "resultType");
    assert_string_equal(json_string_value(type), "input_required");
    json_decref(message);
}

static void a_client_that_cannot_ask_is_told_so(void **state)
{
    struct mcp_talk *talk = *state;
    static const char *const capabilities[] = {"", "'elicitation': {'url': {}}", "'roots': {}"};
    for (size_t i = 0; i < 3; i++) {
        char text[1024];
        (void)snprintf(text, sizeof text,
                       "{'jsonrpc': '2.0', 'id': 1, 'method': 'tools/call', 'params': {" CALL_HOME
                       ", " ALONE("%s") "}}",
                       capabilities[i]);
        mcp_say(talk, text);
        mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 1, 'error': {'code': -32021, 'message': 'The "
                       "client cannot give the input that this needs', 'data': "
                       "{'requiredCapabilities': {'elicitation': {}}}}}");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(discover_names_versions_and_capabilities, mcp_talk_open,
                                        mcp_talk_close),
        cmocka_unit_test_setup_teardown(lists_have_one_page, mcp_talk_open, mcp_talk_close),
        cmocka_unit_test_setup_teardown(tools_answer_with_structured_content, mcp_talk_open,
                                        mcp_talk_close),
        cmocka_unit_test_setup_teardown(prompts_answer_with_messages, mcp_talk_open,
                                        mcp_talk_close),
        cmocka_unit_test_setup_teardown(errors_have_the_codes_of_the_specification, mcp_talk_open,
                                        mcp_talk_close),
        cmocka_unit_test_setup_teardown(a_long_text_is_cut_between_characters, mcp_talk_open,
                                        mcp_talk_close),
        cmocka_unit_test_setup_teardown(input_comes_with_the_repeated_request, mcp_talk_open,
                                        mcp_talk_close),
        cmocka_unit_test_setup_teardown(a_state_is_valid_for_its_request_and_ten_minutes,
                                        mcp_talk_open, mcp_talk_close),
        cmocka_unit_test_setup_teardown(malformed_input_is_refused_and_missing_input_asked_again,
                                        mcp_talk_open, mcp_talk_close),
        cmocka_unit_test_setup_teardown(a_client_that_cannot_ask_is_told_so, mcp_talk_open,
                                        mcp_talk_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
