/* Tests the MCP server with the sessions of revisions up to 2025-11-25, which begin with
 * `initialize`: negotiated revisions, requests to the client, and cancelled calls. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "unit/support/mcp_talk.h"

#define INITIALIZE(id, version, capabilities)                                         \
    "{'jsonrpc': '2.0', 'id': " id                                                    \
    ", 'method': 'initialize', 'params': {'protocolVersion': '" version               \
    "', 'capabilities': {" capabilities "}, 'clientInfo': {'name': 'ExampleClient', " \
    "'version': '1.0.0'}}}"
#define CALL(id) \
    "{'jsonrpc': '2.0', 'id': " id ", 'method': 'tools/call', 'params': {" CALL_HOME "}}"
#define ASKED(number)            "{'jsonrpc': '2.0', 'id': 'ask-" number "', " ASK_NAME "}"
#define RESPONSE(number, result) "{'jsonrpc': '2.0', 'id': 'ask-" number "', 'result': " result "}"
#define CANCELLED(number)                                                                          \
    "{'jsonrpc': '2.0', 'method': 'notifications/cancelled', 'params': {'requestId': 'ask-" number \
    "'}}"
#define PROBLEM(id, text)                                                                     \
    "{'jsonrpc': '2.0', 'id': " id ", 'result': {'content': [{'type': 'text', 'text': '" text \
    "'}], 'isError': true}}"
#define DONE(id)                                                                                  \
    "{'jsonrpc': '2.0', 'id': " id ", 'result': {'content': [{'type': 'text', 'text': "           \
    "'{\\u0022name\\u0022:\\u0022octocat\\u0022,\\u0022asked\\u0022:1}'}], 'structuredContent': " \
    "{'name': 'octocat', 'asked': 1}}}"

/* Starts a session as a client that can show forms. */
static void begin(struct mcp_talk *talk)
{
    mcp_say(talk, INITIALIZE("0", "2025-11-25", "'elicitation': {}"));
    json_decref(mcp_next(talk));
    mcp_say(talk, "{'jsonrpc': '2.0', 'method': 'notifications/initialized'}");
    mcp_silence(talk);
}

static void the_version_is_negotiated(void **state)
{
    struct mcp_talk *talk = *state;
    static const char *const versions[][2] = {
        {"2025-11-25", "2025-11-25"}, {"2025-06-18", "2025-06-18"}, {"2025-03-26", "2025-11-25"},
        {"2024-11-05", "2025-11-25"}, {"2026-07-28", "2025-11-25"}, {"1.0.0", "2025-11-25"},
    };
    mcp_say(talk, "{'jsonrpc': '2.0', 'id': 1, 'method': 'tools/list'}");
    mcp_hear_error(talk, "1", -32602);
    mcp_say(talk, "{'jsonrpc': '2.0', 'id': '123', 'method': 'ping'}");
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': '123', 'result': {}}");
    for (size_t i = 0; i < sizeof versions / sizeof versions[0]; i++) {
        char text[1024];
        (void)snprintf(text, sizeof text, INITIALIZE("1", "%s", ""), versions[i][0]);
        mcp_say(talk, text);
        (void)snprintf(text, sizeof text,
                       "{'jsonrpc': '2.0', 'id': 1, 'result': {'protocolVersion': '%s', "
                       "'capabilities': {'prompts': {}, 'tools': {}}, 'serverInfo': {'name': "
                       "'ExampleServer', 'title': 'Example Server Display Name', 'version': "
                       "'1.0.0'}, 'instructions': 'Optional instructions for the client'}}",
                       versions[i][1]);
        mcp_hear(talk, text);
    }
    mcp_say(talk, "{'jsonrpc': '2.0', 'id': 2, 'method': 'server/discover'}");
    mcp_hear_error(talk, "2", -32602);
}

static void the_server_asks_during_a_call(void **state)
{
    struct mcp_talk *talk = *state;
    begin(talk);
    mcp_say(talk, CALL("1"));
    mcp_hear(talk, ASKED("1"));
    mcp_say(talk,
            "{'jsonrpc': '2.0', 'id': 2, 'method': 'ping'}"); /* works while a call needs input */
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 2, 'result': {}}");
    mcp_say(talk, RESPONSE("7", OCTOCAT)); /* the server sent no such request */
    mcp_silence(talk);
    mcp_say(talk, RESPONSE("1", OCTOCAT));
    mcp_hear(talk, DONE("1"));
    mcp_say(talk, RESPONSE("1", OCTOCAT)); /* a second response is ignored */
    mcp_silence(talk);
}

static void a_call_ends_if_the_client_gives_no_input(void **state)
{
    struct mcp_talk *talk = *state;
    begin(talk);
    mcp_say(talk, CALL("1"));
    mcp_hear(talk, ASKED("1"));
    mcp_say(talk, "{'jsonrpc': '2.0', 'id': 'ask-1', 'error': {'code': -32601, 'message': 'Method "
                  "not found'}}");
    mcp_hear(talk, PROBLEM("1", "The client could not ask for the input that this needs"));
    mcp_say(talk, CALL("2"));
    mcp_hear(talk, ASKED("2"));
    talk->now_ms += MCP_STATE_MS + 1;
    mcp_say(talk, RESPONSE("2", OCTOCAT));
    mcp_hear(talk, PROBLEM("2", "The input came too late. Call again"));
    mcp_say(talk, CALL("3"));
    for (unsigned round = 0; round < MCP_ROUNDS_MAX; round++) {
        char text[1024];
        (void)snprintf(text, sizeof text, ASKED("%u"), 3 + round);
        mcp_hear(talk, text);
        (void)snprintf(text, sizeof text, RESPONSE("%u", "{'action': 'decline'}"), 3 + round);
        mcp_say(talk, text);
    }
    mcp_hear(talk, PROBLEM("3", "The client gave no usable input. Call again"));
    mcp_silence(talk);
}

static void a_cancelled_call_has_no_answer(void **state)
{
    struct mcp_talk *talk = *state;
    begin(talk);
    mcp_say(talk, CALL("'123'"));
    mcp_hear(talk, ASKED("1"));
    mcp_say(talk, "{'jsonrpc': '2.0', 'method': 'notifications/cancelled', 'params': {'requestId': "
                  "'unknown'}}");
    mcp_silence(talk);
    mcp_say(talk, "{'jsonrpc': '2.0', 'method': 'notifications/cancelled', 'params': {'requestId': "
                  "'123', 'reason': 'User requested cancellation'}}");
    mcp_hear(talk, CANCELLED("1"));
    mcp_say(talk, RESPONSE("1", OCTOCAT));
    mcp_silence(talk);
    mcp_say(talk, CALL("2"));
    mcp_hear(talk, ASKED("2"));
    mcp_say(talk, "{'jsonrpc': '2.0', 'id': 2, 'method': 'ping'}"); /* reuses the id */
    mcp_hear(talk, CANCELLED("2"));
    mcp_hear(talk, "{'jsonrpc': '2.0', 'id': 2, 'result': {}}");
    mcp_say(talk, CALL("3"));
    mcp_hear(talk, ASKED("3"));
    begin(talk); /* a new session */
    mcp_say(talk, RESPONSE("3", OCTOCAT));
    mcp_silence(talk);
}

static void the_oldest_of_too_many_calls_ends(void **state)
{
    struct mcp_talk *talk = *state;
    char text[1024];
    begin(talk);
    for (unsigned i = 1; i <= MCP_ASKING_MAX + 1; i++) {
        (void)snprintf(text, sizeof text, CALL("%u"), i);
        mcp_say(talk, text);
        if (i == MCP_ASKING_MAX + 1) {
            mcp_hear(talk, CANCELLED("1"));
            mcp_hear(talk,
                     PROBLEM("1", "Too many calls wait for input. Call again after some of them"));
        }
        (void)snprintf(text, sizeof text, ASKED("%u"), i);
        mcp_hear(talk, text);
    }
    mcp_say(talk, RESPONSE("2", OCTOCAT));
    mcp_hear(talk, DONE("2"));
    mcp_silence(talk);
}

/* Revision 2025-06-18 has removed batches. */
static void a_batch_is_refused(void **state)
{
    struct mcp_talk *talk = *state;
    begin(talk);
    mcp_say(talk, "[{'jsonrpc': '2.0', 'id': 1, 'method': 'ping'}]");
    mcp_hear_error(talk, NULL, -32600);
    mcp_silence(talk);
}

static void an_unreadable_response_ends_its_call(void **state)
{
    struct mcp_talk *talk = *state;
    begin(talk);
    mcp_say(talk, CALL("2"));
    mcp_hear(talk, ASKED("1"));
    mcp_server_receive(talk->server,
                       slice_of_text("{\"id\":\"ask-1\",\"result\":{\"a\":\"\\u0000\"}}"));
    json_t *answer = mcp_next(talk);
    assert_int_equal(json_integer_value(json_object_get(answer, "id")), 2);
    assert_true(json_is_true(json_object_get(json_object_get(answer, "result"), "isError")));
    json_decref(answer);
    mcp_silence(talk);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(an_unreadable_response_ends_its_call, mcp_talk_open,
                                        mcp_talk_close),
        cmocka_unit_test_setup_teardown(the_version_is_negotiated, mcp_talk_open, mcp_talk_close),
        cmocka_unit_test_setup_teardown(the_server_asks_during_a_call, mcp_talk_open,
                                        mcp_talk_close),
        cmocka_unit_test_setup_teardown(a_call_ends_if_the_client_gives_no_input, mcp_talk_open,
                                        mcp_talk_close),
        cmocka_unit_test_setup_teardown(a_cancelled_call_has_no_answer, mcp_talk_open,
                                        mcp_talk_close),
        cmocka_unit_test_setup_teardown(the_oldest_of_too_many_calls_ends, mcp_talk_open,
                                        mcp_talk_close),
        cmocka_unit_test_setup_teardown(a_batch_is_refused, mcp_talk_open, mcp_talk_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
