/* A server of the Model Context Protocol (MCP), by which AI agents use the functions of a program.
 * Its messages are JSON-RPC 2.0. The terms of MCP are:
 *
 *   client        the program that runs the AI model for a user, such as an editor
 *   server        the program that offers functions to the model: this one
 *   tool          a function that the model can call, with arguments and a result in JSON
 *   prompt        a text that the user can choose, and that the client then gives to the model
 *   revision      a version of the protocol, named by its date
 *   capabilities  the optional parts of the protocol that a client or server supports
 *   elicitation   a request of the server to the client, to show a form to the user
 *
 * The program describes its tools and prompts in tables, from which the server answers the client's
 * requests. The server has no thread and does no I/O: it gets each message as a string, and sends
 * messages through a callback. serve.h connects it to standard input and output.
 *
 * The server supports two generations of the protocol:
 *
 *   - Since revision 2026-07-28 the protocol is stateless: each request has the revision and the
 *     client's capabilities in its field `_meta`.
 *   - Up to revision 2025-11-25 there are sessions: the client sends both once, in `initialize`.
 *
 * A tool can ask the client for input, for example to let a person confirm something. It returns
 * MCP_NEEDS_INPUT, and is called again with the client's responses. A tool does not notice which
 * generation the client uses. In the stateless one, the client repeats its request and adds the
 * responses. In the older one, the server sends requests to the client, and stores the call until
 * the client has responded.
 *
 * A tool can also wait for news, without blocking other requests. It returns MCP_WAITS, and the
 * server stores the call. mcp_server_tick runs it again when there is news or its time is over.
 *
 * Specification: modelcontextprotocol.io/specification/2026-07-28 */
#ifndef MCP_MCP_H
#define MCP_MCP_H

#include <jansson.h>

#include "common/base/clock.h"
#include "common/base/slice.h"
#include "common/base/assert.h"

#define MCP_LINE_BYTES  (1024u * 1024u) /* the largest message */
#define MCP_DEPTH_MAX   32u             /* most levels of nested arrays and objects */
#define MCP_ASKING_MAX  16u /* most calls that wait for input (revisions before 2026-07-28) */
#define MCP_ROUNDS_MAX  8u  /* most requests for input in one call (before 2026-07-28) */
#define MCP_STATE_MS    (10u * 60u * 1000u) /* how long the client may take to give input */
#define MCP_WAITING_MAX 16u                 /* most calls that wait for news */

/* One call of a tool, or one request for a prompt. */
struct mcp_call {
    const char *name;
    const json_t *arguments;    /* an object, not checked against the schema */
    const json_t *capabilities; /* the client's capabilities: {"elicitation": {}, ...} */
    /* The client's responses if the tool returned MCP_NEEDS_INPUT before, or NULL. Each response is
     * an object under the key that its request has in mcp_result.requests. Responses may be
     * missing, and their contents are not checked. */
    const json_t *inputs;
    /* The mcp_result.state that the tool returned with MCP_NEEDS_INPUT, or NULL if the client did
     * not return it. Without the state, `inputs` may answer a request that was never sent. The
     * server has checked that the state is unchanged, recent, and from a call of the same tool with
     * the same arguments. */
    const json_t *state;
    bool has_waited; /* the tool returned MCP_WAITS for this call before */
    bool is_last;    /* the time to wait is over, so the tool must not return MCP_WAITS again */
};

enum mcp_outcome {
    MCP_DONE,
    MCP_FAILED,      /* the model reads `problem`, and can correct its call */
    MCP_NEEDS_INPUT, /* the client must respond to `requests` first */
    MCP_WAITS,       /* the tool has nothing to report yet, and waits for up to `wait_ms` */
    MCP_INVALID,     /* the request is wrong: the client gets a JSON-RPC error with `problem` */
};

#define MCP_PROBLEM_BYTES 2048u

/* The result of a call. The server releases the JSON values. Fields that the outcome does not need
 * stay NULL. */
struct mcp_result {
    enum mcp_outcome outcome;
    /* MCP_DONE: the result of a tool as an object ("structured content" in MCP), or a prompt as
     * {description, messages}. */
    json_t *value;
    /* MCP_DONE: the result of a tool as a list of texts, images and the like, for clients that do
     * not support structured content. If it is NULL, these clients get `value` as JSON text. */
    json_t *content;
    /* MCP_NEEDS_INPUT: requests to the client, {key: {method, params}}. The client's capabilities
     * must include their methods. */
    json_t *requests;
    json_t *state;    /* MCP_NEEDS_INPUT: data for the next call (mcp_call.state), or NULL */
    json_t *details;  /* MCP_FAILED of a tool: an object that follows `problem`, or NULL */
    uint64_t wait_ms; /* MCP_WAITS: counted from the start of the call's first run */
    char problem[MCP_PROBLEM_BYTES];
};

/* Releases the JSON values of a result, and resets it. */
void mcp_result_close(struct mcp_result *result);

struct mcp_tool {
    const char *name;
    const char *title;
    const char *description;
    /* Returns the JSON Schema of the arguments, as a new reference. */
    json_t *(*input_schema)(const struct mcp_tool *tool);
    const void *details; /* data of the program, for `input_schema` and `run` */
    bool is_read_only;   /* changes nothing */
    bool is_destructive; /* may replace existing data */
    /* Returns whether the tool is listed now. NULL: always. `run` must refuse it otherwise. */
    bool (*is_offered)(void *context, const struct mcp_tool *tool);
    void (*run)(void *context, const struct mcp_tool *tool, const struct mcp_call *call,
                struct mcp_result *result);
};

/* An argument of a prompt. Its value is a string. */
struct mcp_argument {
    const char *name; /* NULL: the end of the table */
    const char *description;
    bool is_required;
};

struct mcp_prompt {
    const char *name;
    const char *title;
    const char *description;
    const struct mcp_argument *arguments;
    void (*run)(void *context, const struct mcp_prompt *prompt, const struct mcp_call *call,
                struct mcp_result *result);
};

/* The tools and prompts of a server. They must stay valid until mcp_server_free. */
struct mcp_service {
    const char *name;
    const char *title;
    const char *version;
    const char *instructions; /* tell the model how to use the tools */
    const struct mcp_tool *tools;
    size_t tool_count;
    const struct mcp_prompt *prompts;
    size_t prompt_count;
    /* Finds out which tools are offered, when the list `is_asked` and after each call in a session.
     * Returns whether that has changed. NULL: the list is fixed. */
    bool (*refresh_tools)(void *context, bool is_asked);
    /* Is called after each tool and prompt, and may change the result. May be NULL. */
    void (*finish)(void *context, struct mcp_result *result);
    /* Returns whether the calls that wait should run again. Does not wait for news. It and
     * `end_waiting` may be NULL if no tool returns MCP_WAITS. */
    bool (*has_news)(void *context);
    void (*end_waiting)(void *context); /* is called when no call waits any more */
    void *context; /* first argument of these functions and the `run` functions */
};

/* Sends a line of JSON to the client. The line has no line feed. It is NULL if there was no memory
 * for it. */
typedef void mcp_send(void *context, const char *line);

struct mcp_server;

/* Returns NULL if there is no memory. */
struct mcp_server *mcp_server_new(const struct mcp_service *service, const struct clock *clock,
                                  mcp_send *send, void *send_context) MUST_USE;
void mcp_server_free(struct mcp_server *server);

/* Processes one message of the client, without its line feed. Ignores an empty line. */
void mcp_server_receive(struct mcp_server *server, struct slice line);

/* Receives a part of a message that is longer than MCP_LINE_BYTES. Its last part goes to
 * mcp_server_receive, which refuses the message. */
void mcp_server_receive_part(struct mcp_server *server, struct slice part);

/* Reads ahead: looks for a cancellation in a message that mcp_server_receive gets later. If the
 * message cancels a request that was not processed yet, the server will skip the request. */
void mcp_server_look(struct mcp_server *server, struct slice line);

/* Runs the calls that wait for news again, if there is news or their time is over. `is_closing`
 * ends the time of all. Returns whether calls still wait, so that another tick is needed soon. */
bool mcp_server_tick(struct mcp_server *server, bool is_closing);

/* Returns whether a client with these capabilities can show a form to its user (the request
 * `elicitation/create`). */
bool mcp_can_ask(const json_t *capabilities);

#endif
