/* A conversation with the example server, for tests. JSON is written with ' instead of ". */
#ifndef TESTS_UNIT_SUPPORT_MCP_TALK_H
#define TESTS_UNIT_SUPPORT_MCP_TALK_H

#include "client/mcp/mcp.h"

/* The `_meta` of a stateless request. */
#define ALONE(capabilities)                                               \
    "'_meta': {'io.modelcontextprotocol/protocolVersion': '2026-07-28', " \
    "'io.modelcontextprotocol/clientCapabilities': {" capabilities "}}"

#define CALL_HOME "'name': 'get_weather', 'arguments': {'location': 'home'}"
#define OCTOCAT   "{'action': 'accept', 'content': {'name': 'octocat'}}"

/* How the example server asks for a name (elicitation, "Simple Text Request"). */
#define ASK_NAME                                                                                  \
    "'method': 'elicitation/create', 'params': {'mode': 'form', 'message': 'Please provide your " \
    "GitHub username', 'requestedSchema': {'type': 'object', 'properties': {'name': {'type': "    \
    "'string'}}, 'required': ['name']}}"

struct mcp_talk {
    struct mcp_server *server;
    json_t *sent; /* messages of the server that were not heard yet */
    struct clock clock;
    uint64_t now_ms;
};

/* cmocka's setup and teardown. */
int mcp_talk_open(void **state);
int mcp_talk_close(void **state);

/* Sends a message to the server. */
void mcp_say(struct mcp_talk *talk, const char *json);

/* Expects that the next message of the server is this one, apart from `_meta` of its result. */
void mcp_hear(struct mcp_talk *talk, const char *json);

/* Expects an error with this code, for the request `id` (JSON), or for none if it is NULL. */
void mcp_hear_error(struct mcp_talk *talk, const char *id, int code);

/* Returns the next message of the server. */
json_t *mcp_next(struct mcp_talk *talk);

/* Expects no more messages. */
void mcp_silence(struct mcp_talk *talk);

#endif
