/* Tests the to-do list of an AI agent: for each kind of item in src/common/schema, it must name
 * tools that exist, with valid arguments. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/json/convert.h"
#include "common/json/field_schema.h"
#include "tools/conclave/services/mcp/argument_value.h"
#include "tools/conclave/services/mcp/arguments.h"
#include "unit/support/client_calls.h"
#include "unit/support/machine_json.h"

static bool has_constitution;

/* Returns the possible values of `kind` in the schema of the to-do list. */
static json_t *kinds(void)
{
    const struct schema_query *todo = schema_find_query(slice_of_text("todo"));
    json_t *schema = field_schema(&todo->items()[0]);
    json_t *words = json_incref(json_object_get(schema, "enum"));
    assert_string_equal(todo->items()[0].name, "kind");
    json_decref(schema);
    return words;
}

/* Answers `cluster.get`, and the query `todo` with one item. `context` is the item's kind. */
static enum conclave_code answer_todo(void *context, struct slice method, struct slice params,
                                      struct buffer *answer)
{
    (void)params;
    if (slice_is_text(method, "cluster.get")) {
        json_t *cluster =
            machine_json("{'constitution': %s}", has_constitution ? "{'version': 1}" : "null");
        machine_pack(answer, cluster);
        json_decref(cluster);
        return CONCLAVE_OK;
    }
    if (slice_is_text(method, "constitution.get")) {
        return CONCLAVE_NOT_FOUND;
    }
    if (!slice_is_text(method, "todo")) {
        return CONCLAVE_UNKNOWN_METHOD;
    }
    json_t *todo = machine_json("{'index': 1, 'more': false, 'items': [{'kind': '%s', 'id': '7', "
                                "'on': 'proposal/P-1', 'title': 'Lunch', 'detail': '', 'since': 1, "
                                "'due': 0}]}",
                                *(const char **)context);
    machine_pack(answer, todo);
    json_decref(todo);
    return CONCLAVE_OK;
}

static const struct agent_tool *find_tool(const struct agent_tool *tools, size_t count,
                                          const char *name)
{
    for (size_t i = 0; i < count; i++) {
        if (strcmp(tools[i].name, name) == 0) {
            return &tools[i];
        }
    }
    return NULL;
}

/* Expects that a tool exists and accepts the arguments. `call` is {tool, arguments}. */
static void expect_call(const json_t *call)
{
    const char *name = convert_text(call, "tool");
    const struct agent_tool *tool = find_tool(agent_reading, agent_reading_count, name);
    tool = tool == NULL ? find_tool(agent_voting, agent_voting_count, name) : tool;
    tool = tool == NULL ? find_tool(agent_contributing, agent_contributing_count, name) : tool;
    tool = tool == NULL ? find_tool(agent_governing, agent_governing_count, name) : tool;
    assert_non_null(tool);
    json_t *schema = arguments_schema(tool);
    const char *argument;
    json_t *value;
    json_object_foreach(json_object_get(call, "arguments"), argument, value)
    {
        const json_t *property = json_object_get(json_object_get(schema, "properties"), argument);
        if (!argument_has_type(value, convert_text(property, "type"))) {
            fail_msg("%s does not take this `%s`", name, argument);
        }
    }
    json_decref(schema);
}

/* Expects tools for every kind except those in `owners`. */
static void expect_tools(const char *owners)
{
    const char *kind = "";
    const struct fake_script script[] = {
        {.step = FAKE_COMPUTE, .compute = answer_todo, .context = &kind}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct cli cli = {.client = client_of_one(node, ENOUGH_MS), .key_loaded = true};
    struct agent agent = {.cli = &cli};
    const struct agent_tool *todo = find_tool(agent_reading, agent_reading_count, "todo");
    const struct mcp_call call = {.name = "todo"};
    json_t *words = kinds();
    (void)snprintf(cli.author, sizeof cli.author, "eve");
    cli.output.json = true;
    cli.output.file = stdout;
    cli.output.error = open_memstream(&agent.errors, &agent.errors_size);
    assert_non_null(cli.output.error);
    assert_true(json_array_size(words) >= 16);
    for (size_t i = 0; i < json_array_size(words); i++) {
        struct mcp_result result = {.outcome = MCP_DONE};
        kind = convert_item_text(words, i);
        todo->run(&agent, todo, &call, &result);
        agent_finish(&agent, &result);
        if (result.outcome != MCP_DONE) {
            fail_msg("%s: %s", kind, result.problem);
        }
        const json_t *item = json_array_get(json_object_get(result.value, "items"), 0);
        if (item == NULL ||
            (json_object_get(item, "owner_runs") != NULL) != arguments_has(owners, kind)) {
            fail_msg("todo_way.c does not say how an agent settles \"%s\"", kind);
        }
        if (strcmp(kind, "departure") == 0) { /* of another member */
            assert_null(json_object_get(item, "settle"));
        }
        static const char *const calls[] = {"read", "settle"};
        for (size_t j = 0; j < sizeof calls / sizeof calls[0]; j++) {
            if (json_object_get(item, calls[j]) != NULL) {
                expect_call(json_object_get(item, calls[j]));
            }
        }
        json_decref(result.value);
    }
    json_decref(agent.todo_shown);
    json_decref(words);
    (void)fclose(cli.output.error);
    free(agent.errors);
    conclave_close(cli.client);
    fake_node_stop(node);
}

/* No tool admits a member, removes one by hand, or changes keys. Meetings need --office. */
#define FOR_OWNERS "applicant join recover asks restorer depart silent agenda minutes"

/* Chairs settle their own kinds at the command line. */
static void every_kind_leads_to_a_tool(void **state)
{
    (void)state;
    has_constitution = false;
    expect_tools("quorum stuck " FOR_OWNERS);
}

static void authors_and_managers_see_more_under_a_constitution(void **state)
{
    (void)state;
    has_constitution = true;
    expect_tools(FOR_OWNERS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_kind_leads_to_a_tool),
        cmocka_unit_test(authors_and_managers_see_more_under_a_constitution),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
