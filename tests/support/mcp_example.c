/* See mcp_example.h. */
/* cppcheck-suppress-file nullPointerOutOfMemory ; a test ends at such a failure */
#include "support/mcp_example.h"

#include <stdlib.h>
#include <string.h>

json_t *mcp_json(const char *text)
{
    char *copy = strdup(text);
    ASSERT(copy != NULL);
    for (char *quote = copy; (quote = strchr(quote, '\'')) != NULL;) {
        *quote = '"';
    }
    json_t *value = json_loads(copy, JSON_DECODE_ANY, NULL);
    ASSERT(value != NULL);
    free(copy);
    return value;
}

static json_t *weather_schema(const struct mcp_tool *tool)
{
    (void)tool;
    return json_pack("{s:s, s:{s:{s:s}}, s:[s]}", "type", "object", "properties", "location",
                     "type", "string", "required", "location");
}

/* Asks for the name, and keeps in the state how often it has asked. */
static void ask_name(const struct mcp_call *call, struct mcp_result *result)
{
    result->outcome = MCP_NEEDS_INPUT;
    result->requests = json_pack("{s:{s:s, s:{s:s, s:s, s:{s:s, s:{s:{s:s}}, s:[s]}}}}",
                                 "github_login", "method", "elicitation/create", "params", "mode",
                                 "form", "message", "Please provide your GitHub username",
                                 "requestedSchema", "type", "object", "properties", "name", "type",
                                 "string", "required", "name");
    result->state = json_integer(json_integer_value(call->state) + 1);
}

static void get_weather(void *context, const struct mcp_tool *tool, const struct mcp_call *call,
                        struct mcp_result *result)
{
    (void)context;
    (void)tool;
    const char *location = json_string_value(json_object_get(call->arguments, "location"));
    if (location == NULL) {
        result->outcome = MCP_FAILED;
        (void)snprintf(result->problem, sizeof result->problem, "%s", "`location` must be a text");
    } else if (strcmp(location, "home") != 0) {
        result->value = json_pack("{s:f, s:s, s:i}", "temperature", 22.5, "conditions",
                                  "Partly cloudy", "humidity", 65);
    } else {
        const json_t *login = json_object_get(call->inputs, "github_login");
        const json_t *name = json_object_get(json_object_get(login, "content"), "name");
        if (call->state == NULL || !json_is_string(name)) {
            ask_name(call, result);
        } else {
            result->value = json_pack("{s:O, s:O}", "name", name, "asked", call->state);
        }
    }
}

static void code_review(void *context, const struct mcp_prompt *prompt, const struct mcp_call *call,
                        struct mcp_result *result)
{
    (void)context;
    (void)prompt;
    const char *code = json_string_value(json_object_get(call->arguments, "code"));
    json_t *text = json_sprintf("Please review this Python code:\n%s", code);
    result->value = json_pack("{s:s, s:[{s:s, s:{s:s, s:o}}]}", "description", "Code review prompt",
                              "messages", "role", "user", "content", "type", "text", "text", text);
}

static const struct mcp_tool tools[] = {
    {.name = "get_weather",
     .title = "Weather Information Provider",
     .description = "Get current weather information for a location",
     .input_schema = weather_schema,
     .is_read_only = true,
     .run = get_weather},
};

static const struct mcp_prompt prompts[] = {
    {.name = "code_review",
     .title = "Request Code Review",
     .description = "Asks the LLM to analyze code quality and suggest improvements",
     .arguments =
         (const struct mcp_argument[]){
             {.name = "code", .description = "The code to review", .is_required = true}, {0}},
     .run = code_review},
};

const struct mcp_service mcp_example = {
    .name = "ExampleServer",
    .title = "Example Server Display Name",
    .version = "1.0.0",
    .instructions = "Optional instructions for the client",
    .tools = tools,
    .tool_count = 1,
    .prompts = prompts,
    .prompt_count = 1,
};
