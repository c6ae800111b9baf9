/* An MCP server with the tools and prompts that the official conformance suite calls. It serves
 * test_conformance.mjs, to test src/client/mcp. The suite describes its tools and prompts:
 * npx @modelcontextprotocol/conformance list --server. */
#include <string.h>
#include <unistd.h>

#include "client/mcp/serve.h"
#include "common/base/numbers.h"

#define IMAGE                                                                                   \
    "{'type': 'image', 'mimeType': 'image/png', 'data': "                                       \
    "'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5E" \
    "rkJggg=='}"
#define AUDIO                                             \
    "{'type': 'audio', 'mimeType': 'audio/wav', 'data': " \
    "'UklGRiYAAABXQVZFZm10IBAAAAABAAEAQB8AAIA+AAACABAAZGF0YQIAAAAAAA=='}"
#define FORM(properties, required)                                                       \
    "'requestedSchema': {'type': 'object', 'properties': {" properties "}, 'required': " \
    "[" required "]}}}"
#define ASK_NAME                                                                         \
    "'user_name': {'method': 'elicitation/create', 'params': {'message': 'What is your " \
    "name?', " FORM("'name': {'type': 'string'}", "'name'")
#define ASK_OK                                                                                   \
    "'confirm': {'method': 'elicitation/create', 'params': {'message': 'Please confirm', " FORM( \
        "'ok': {'type': 'boolean'}", "'ok'")
#define ASK_MODEL                                                                                \
    "'capital_question': {'method': 'sampling/createMessage', 'params': {'messages': [{'role': " \
    "'user', 'content': {'type': 'text', 'text': 'What is the capital of France?'}}], "          \
    "'maxTokens': 100}}"
#define ASK_ROOTS "'client_roots': {'method': 'roots/list', 'params': {}}"

/* What a tool does. All strings except `text` are JSON with single quotes. */
struct example {
    const char *schema;  /* JSON Schema of the arguments; NULL: there are none */
    const char *content; /* the result */
    /* Requests to which the client must respond first, in one or two rounds. %s is replaced by the
     * argument `text`. */
    const char *requests[2];
    const char *text;
    bool asks_what_it_can; /* leaves out requests that the client does not support */
};

static json_t *parse(const char *text, const char *argument)
{
    json_error_t error;
    char json[4096];
    const char *insert = strstr(text, "%s");
    int size = insert == NULL ? snprintf(json, sizeof json, "%s", text)
                              : snprintf(json, sizeof json, "%.*s%s%s", (int)(insert - text), text,
                                         argument, insert + 2);
    ASSERT(size > 0 && (size_t)size < sizeof json);
    for (char *quote = json; (quote = strchr(quote, '\'')) != NULL;) {
        *quote = '"';
    }
    json_t *value = json_loads(json, 0, &error);
    ASSERT(value != NULL);
    return value;
}

static json_t *input_schema(const struct mcp_tool *tool)
{
    const struct example *example = tool->details;
    return parse(example->schema == NULL ? "{'type': 'object', 'additionalProperties': false}"
                                         : example->schema,
                 "");
}

static void remove_impossible(json_t *requests, const json_t *capabilities)
{
    const char *key;
    json_t *request;
    void *next;
    json_object_foreach_safe(requests, next, key, request)
    {
        const char *method = json_string_value(json_object_get(request, "method"));
        if (strcmp(method, "elicitation/create") == 0
                ? !mcp_can_ask(capabilities)
                : json_object_get(capabilities, "sampling") == NULL) {
            (void)json_object_del(requests, key);
        }
    }
}

/* Returns whether `inputs` has a response to each request. */
static bool has_answers(const json_t *inputs, json_t *requests)
{
    const char *key;
    json_t *request;
    json_object_foreach(requests, key, request)
    {
        if (json_object_get(inputs, key) == NULL) {
            return false;
        }
    }
    return true;
}

/* Runs a tool. Requests the input of the next round, which depends on the state. After the last
 * round returns the content. */
static void run(const struct example *example, const struct mcp_call *call,
                struct mcp_result *result)
{
    const char *argument = example->text == NULL
                               ? ""
                               : json_string_value(json_object_get(call->arguments, example->text));
    json_int_t round = json_integer_value(json_object_get(call->state, "round"));
    ASSERT(argument != NULL && round >= 0);
    while (round < (json_int_t)COUNT_OF(example->requests) && example->requests[round] != NULL) {
        json_t *requests = parse(example->requests[round], argument);
        if (example->asks_what_it_can) {
            remove_impossible(requests, call->capabilities);
        }
        if (!has_answers(call->inputs, requests)) {
            result->outcome = MCP_NEEDS_INPUT;
            result->requests = requests;
            result->state = json_pack("{s:I}", "round", round);
            return;
        }
        json_decref(requests);
        round++;
    }
    char *inputs = json_dumps(call->inputs, 0);
    result->content = example->content != NULL
                          ? parse(example->content, "")
                          : json_pack("[{s:s, s:s}]", "type", "text", "text", inputs);
    free(inputs);
}

static void run_tool(void *context, const struct mcp_tool *tool, const struct mcp_call *call,
                     struct mcp_result *result)
{
    (void)context;
    run(tool->details, call, result);
}

static void run_failing(void *context, const struct mcp_tool *tool, const struct mcp_call *call,
                        struct mcp_result *result)
{
    (void)context;
    (void)tool;
    (void)call;
    result->outcome = MCP_FAILED;
    (void)snprintf(result->problem, sizeof result->problem, "%s",
                   "This tool intentionally returns an error for testing");
}

#define TOOL(id, ...)                                                                     \
    {                                                                                     \
        .name = id, .title = id, .description = "A tool of the conformance suite",        \
        .input_schema = input_schema, .run = run_tool, .details = &(const struct example) \
        {                                                                                 \
            __VA_ARGS__                                                                   \
        }                                                                                 \
    }

static const struct mcp_tool tools[] = {
    TOOL("test_simple_text",
         .content = "[{'type': 'text', 'text': 'This is a simple text response for testing.'}]"),
    TOOL("test_logging_tool", .content = "[{'type': 'text', 'text': 'Nothing was logged.'}]"),
    TOOL("test_image_content", .content = "[" IMAGE "]"),
    TOOL("test_audio_content", .content = "[" AUDIO "]"),
    TOOL("test_embedded_resource",
         .content = "[{'type': 'resource', 'resource': {'uri': 'test://embedded-resource', "
                    "'mimeType': 'text/plain', 'text': 'This is an embedded resource content.'}}]"),
    TOOL("test_multiple_content_types",
         .content = "[{'type': 'text', 'text': 'Multiple content types test:'}, " IMAGE
                    ", {'type': 'resource', 'resource': {'uri': 'test://mixed-content-resource', "
                    "'mimeType': 'application/json', 'text': '{}'}}]"),
    {.name = "test_error_handling",
     .title = "test_error_handling",
     .description = "A tool of the conformance suite",
     .input_schema = input_schema,
     .run = run_failing,
     .details = &(const struct example){0}},
    TOOL("test_sampling",
         .schema = "{'type': 'object', 'properties': {'prompt': {'type': 'string'}}, 'required': "
                   "['prompt']}",
         .text = "prompt",
         .requests = {"{'answer': {'method': 'sampling/createMessage', 'params': {'messages': "
                      "[{'role': 'user', 'content': {'type': 'text', 'text': '%s'}}], "
                      "'maxTokens': 100}}}"}),
    TOOL("test_elicitation",
         .schema = "{'type': 'object', 'properties': {'message': {'type': 'string'}}, 'required': "
                   "['message']}",
         .text = "message",
         .requests = {"{'user': {'method': 'elicitation/create', 'params': {'message': '%s', " FORM(
             "'username': {'type': 'string', 'description': 'Name'}, "
             "'email': {'type': 'string', 'description': 'Address'}",
             "'username', 'email'") "}"}),
    TOOL("test_elicitation_sep1034_defaults",
         .requests =
             {"{'user': {'method': 'elicitation/create', 'params': {'message': 'Who?', " FORM(
                 "'name': {'type': 'string', 'default': 'John Doe'}, "
                 "'age': {'type': 'integer', 'default': 30}, "
                 "'score': {'type': 'number', 'default': 95.5}, "
                 "'status': {'type': 'string', 'enum': ['active', 'inactive', 'pending'], "
                 "'default': 'active'}, "
                 "'verified': {'type': 'boolean', 'default': true}",
                 "") "}"}),
    TOOL(
        "test_elicitation_sep1330_enums",
        .requests =
            {"{'user': {'method': 'elicitation/create', 'params': {'message': 'Which?', " FORM(
                "'untitledSingle': {'type': 'string', 'enum': ['option1', 'option2', 'option3']}, "
                "'titledSingle': {'type': 'string', 'oneOf': [{'const': 'value1', 'title': "
                "'First'}, "
                "{'const': 'value2', 'title': 'Second'}, {'const': 'value3', 'title': 'Third'}]}, "
                "'legacyEnum': {'type': 'string', 'enum': ['opt1', 'opt2', 'opt3'], "
                "'enumNames': ['Option One', 'Option Two', 'Option Three']}, "
                "'untitledMulti': {'type': 'array', 'items': {'type': 'string', "
                "'enum': ['option1', 'option2', 'option3']}}, "
                "'titledMulti': {'type': 'array', 'items': {'anyOf': [{'const': 'value1', 'title': "
                "'First'}, {'const': 'value2', 'title': 'Second'}, {'const': 'value3', 'title': "
                "'Third'}]}}",
                "") "}"}),
    TOOL("test_streaming_elicitation", .requests = {"{" ASK_NAME "}"}),
    TOOL("test_missing_capability", .requests = {"{" ASK_MODEL "}"}),
    TOOL("test_input_required_result_elicitation", .requests = {"{" ASK_NAME "}"}),
    TOOL("test_input_required_result_sampling", .requests = {"{" ASK_MODEL "}"}),
    TOOL("test_input_required_result_list_roots", .requests = {"{" ASK_ROOTS "}"}),
    TOOL("test_input_required_result_request_state", .requests = {"{" ASK_OK "}"}),
    TOOL("test_input_required_result_tampered_state", .requests = {"{" ASK_OK "}"}),
    TOOL("test_input_required_result_multiple_inputs",
         .requests = {"{" ASK_NAME ", " ASK_MODEL ", " ASK_ROOTS "}"}),
    TOOL("test_input_required_result_multi_round", .requests = {"{" ASK_NAME "}", "{" ASK_OK "}"}),
    TOOL("test_input_required_result_capabilities", .requests = {"{" ASK_NAME ", " ASK_MODEL "}"},
         .asks_what_it_can = true),
    TOOL("json_schema_2020_12_tool", .content = "[{'type': 'text', 'text': 'done'}]",
         .schema = "{'$schema': 'https://json-schema.org/draft/2020-12/schema', 'type': 'object', "
                   "'$defs': {'address': {'$anchor': 'addressDef', 'type': 'object', 'properties': "
                   "{'street': {'type': 'string'}, 'city': {'type': 'string'}}}}, 'properties': "
                   "{'name': {'type': 'string'}, 'address': {'$ref': '#/$defs/address'}, "
                   "'contactMethod': {'type': 'string', 'enum': ['phone', 'email']}, 'phone': "
                   "{'type': 'string'}, 'email': {'type': 'string'}}, 'allOf': [{'anyOf': "
                   "[{'required': ['phone']}, {'required': ['email']}]}], 'if': {'properties': "
                   "{'contactMethod': {'const': 'phone'}}, 'required': ['contactMethod']}, 'then': "
                   "{'required': ['phone']}, 'else': {'required': ['email']}, "
                   "'additionalProperties': false}"),
};

/* --- Prompts --- */

static void answer_prompt(struct mcp_result *result, json_t *content)
{
    result->value = json_pack("{s:[{s:s, s:o}]}", "messages", "role", "user", "content", content);
}

static void run_simple(void *context, const struct mcp_prompt *prompt, const struct mcp_call *call,
                       struct mcp_result *result)
{
    (void)context;
    (void)prompt;
    (void)call;
    answer_prompt(result,
                  parse("{'type': 'text', 'text': 'This is a simple prompt for testing.'}", ""));
}

static void run_arguments(void *context, const struct mcp_prompt *prompt,
                          const struct mcp_call *call, struct mcp_result *result)
{
    (void)context;
    (void)prompt;
    answer_prompt(
        result,
        json_pack("{s:s, s:o}", "type", "text", "text",
                  json_sprintf("Prompt with arguments: arg1='%s', arg2='%s'",
                               json_string_value(json_object_get(call->arguments, "arg1")),
                               json_string_value(json_object_get(call->arguments, "arg2")))));
}

static void run_resource(void *context, const struct mcp_prompt *prompt,
                         const struct mcp_call *call, struct mcp_result *result)
{
    (void)context;
    (void)prompt;
    answer_prompt(result,
                  json_pack("{s:s, s:{s:O, s:s, s:s}}", "type", "resource", "resource", "uri",
                            json_object_get(call->arguments, "resourceUri"), "mimeType",
                            "text/plain", "text", "Embedded resource content for testing."));
}

static void run_image(void *context, const struct mcp_prompt *prompt, const struct mcp_call *call,
                      struct mcp_result *result)
{
    (void)context;
    (void)prompt;
    (void)call;
    answer_prompt(result, parse(IMAGE, ""));
}

static void run_asking(void *context, const struct mcp_prompt *prompt, const struct mcp_call *call,
                       struct mcp_result *result)
{
    static const struct example example = {.requests = {"{" ASK_NAME "}"}};
    run(&example, call, result);
    if (result->outcome == MCP_DONE) {
        run_simple(context, prompt, call, result);
    }
}

#define PROMPT(id, function, ...)                                                    \
    {                                                                                \
        .name = id, .title = id, .description = "A prompt of the conformance suite", \
        .run = function, .arguments = (const struct mcp_argument[])                  \
        {                                                                            \
            __VA_ARGS__                                                              \
            {                                                                        \
                0                                                                    \
            }                                                                        \
        }                                                                            \
    }
#define ARGUMENT(id) {.name = id, .description = "A text", .is_required = true},

static const struct mcp_prompt prompts[] = {
    PROMPT("test_simple_prompt", run_simple, ),
    PROMPT("test_prompt_with_arguments", run_arguments, ARGUMENT("arg1") ARGUMENT("arg2")),
    PROMPT("test_prompt_with_embedded_resource", run_resource, ARGUMENT("resourceUri")),
    PROMPT("test_prompt_with_image", run_image, ),
    PROMPT("test_input_required_result_prompt", run_asking, ),
};

int main(void)
{
    static const struct mcp_service service = {.name = "conformance-server",
                                               .title = "Conformance server",
                                               .version = "1",
                                               .instructions = "For tests only.",
                                               .tools = tools,
                                               .tool_count = COUNT_OF(tools),
                                               .prompts = prompts,
                                               .prompt_count = COUNT_OF(prompts)};
    return mcp_serve(&service, STDIN_FILENO, stdout) ? 0 : 1;
}
