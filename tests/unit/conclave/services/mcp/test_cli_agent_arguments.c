/* Tests that arguments of tools for AI agents are converted to the schema's types and checked. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "tools/conclave/services/mcp/arguments.h"

static const char schema_text[] =
    "{\"type\": \"object\", \"required\": [\"number\"], \"properties\": {"
    "\"number\": {\"type\": \"integer\", \"minimum\": 1, \"maximum\": 20, \"description\": \"How "
    "many\"},"
    "\"text\": {\"type\": \"string\", \"maxLength\": 4},"
    "\"word\": {\"type\": \"string\", \"enum\": [\"approve\", \"object\"]},"
    "\"flag\": {\"type\": \"boolean\"},"
    "\"time\": {\"type\": \"string\", \"format\": \"date-time\"},"
    "\"list\": {\"type\": \"array\", \"minItems\": 1, \"items\": {\"type\": \"string\"}},"
    "\"items\": {\"type\": \"array\", \"items\": {\"type\": \"object\", \"required\": [\"q\"], "
    "\"properties\": {\"q\": {\"type\": \"string\"}}}}}}";

/* Expects that the arguments are converted to the JSON text `expected`. If `expected` is not JSON,
 * expects this error message. */
static void expect(const char *arguments, const char *expected)
{
    struct mcp_result result = {.outcome = MCP_DONE};
    struct scope scope = {0};
    json_t *schema = json_loads(schema_text, 0, NULL);
    json_t *given = json_loads(arguments, 0, NULL);
    assert_non_null(schema);
    assert_non_null(given);
    json_t *taken = arguments_check(answer_borrow(&scope, schema), given, &result);
    char *text = taken == NULL ? NULL : json_dumps(taken, JSON_COMPACT | JSON_SORT_KEYS);
    assert_string_equal(text == NULL ? result.problem : text, expected);
    free(text);
    scope_clear(&scope);
    json_decref(given);
    json_decref(schema);
}

static void clear_values_are_converted(void **state)
{
    (void)state;
    expect("{\"number\": 12}", "{\"number\":12}");
    expect("{\"number\": \"12\"}", "{\"number\":12}");
    expect("{\"number\": 12.0}", "{\"number\":12}");
    expect("{\"number\": 1, \"text\": 7}", "{\"number\":1,\"text\":\"7\"}");
    expect("{\"number\": 1, \"text\": null}", "{\"number\":1}");
    expect("{\"number\": 1, \"word\": \"Approve\"}", "{\"number\":1,\"word\":\"approve\"}");
    expect("{\"number\": 1, \"flag\": \"True\"}", "{\"flag\":true,\"number\":1}");
    expect("{\"number\": 1, \"list\": \"P-1\"}", "{\"list\":[\"P-1\"],\"number\":1}");
    expect("{\"number\": 1, \"list\": \"[\\\"a\\\", 2]\"}",
           "{\"list\":[\"a\",\"2\"],\"number\":1}");
    expect("{\"number\": 1, \"items\": {\"q\": 3}}", "{\"items\":[{\"q\":\"3\"}],\"number\":1}");
    /* The expected time is from GNU date: date -u -d 2026-12-22T17:00:00Z +%s */
    expect("{\"number\": 1, \"time\": \"2026-12-22T17:00:00Z\"}",
           "{\"number\":1,\"time\":1797958800000}");
    expect("{\"number\": 1, \"time\": 0}", "{\"number\":1,\"time\":0}");
}

static void other_values_are_refused_with_a_sentence(void **state)
{
    (void)state;
    expect("{}", "`number` is missing: How many");
    expect("{\"number\": null}", "`number` is missing: How many");
    expect("{\"number\": \"many\"}", "`number` must be of the type integer");
    expect("{\"number\": 1.5}", "`number` must be of the type integer");
    expect("{\"number\": 0}", "`number` must be at least 1");
    expect("{\"number\": \"21\"}", "`number` must be at most 20");
    expect("{\"number\": 1, \"text\": \"12345\"}", "`text` must have a length of at most 4");
    expect("{\"number\": 1, \"text\": true}", "`text` must be of the type string");
    expect("{\"number\": 1, \"word\": \"maybe\"}", "`word` must be one of: approve, object");
    expect("{\"number\": 1, \"list\": []}", "`list` must have at least 1");
    expect("{\"number\": 1, \"items\": [{}]}", "`q` is missing");
    expect("{\"number\": 1, \"time\": \"soon\"}",
           "`time` must be a time such as 2026-12-31T16:00:00Z");
    expect("{\"number\": 1, \"count\": 2}", "there is no argument `count`; there are: number, "
                                            "text, word, flag, time, list, items");
}

static void clients_get_a_short_schema(void **state)
{
    (void)state;
    const struct agent_tool review = {.source = "proposal.review", .fields = "id verdict"};
    json_t *schema = arguments_short_schema(&review);
    char *text = json_dumps(schema, JSON_COMPACT | JSON_SORT_KEYS);
    assert_string_equal(text, "{\"properties\":{\"id\":"
                              "{\"description\":\"The proposal\",\"type\":\"string\"},\"verdict\":"
                              "{\"enum\":[\"approve\",\"object\",\"ready\"],\"type\":\"string\"}},"
                              "\"required\":[\"id\",\"verdict\"],\"type\":\"object\"}");
    free(text);
    json_decref(schema);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(clear_values_are_converted),
        cmocka_unit_test(other_values_are_refused_with_a_sentence),
        cmocka_unit_test(clients_get_a_short_schema),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
