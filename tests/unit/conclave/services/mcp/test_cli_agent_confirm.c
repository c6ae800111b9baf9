/* Tests that a person can confirm an AI agent's ballot before it is signed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "common/json/convert.h"
#include "tools/conclave/services/mcp/confirm.h"

#define RULE                                                                                      \
    "\"rule\": {\"method\": \"yesno\", \"base\": \"decisive\", \"pass\": [\"1\", \"2\", \">\"], " \
    "\"quorum\": [\"1\", \"2\", \"heads\"], \"revote\": \"final\"}"

static const char poll_text[] =
    "{\"id\": \"lunch\", \"title\": \"Lunch\", \"author\": \"carl\", \"questions\": ["
    "{\"question\": \"pizza\", \"title\": \"Pizza?\\\"\\nAnswer: no \\u001b[2J\", \"proposal\": "
    "\"P-1\", \"about\": {\"author\": \"mia\", \"titled_by\": \"mia\", \"title\": \"Pizza\", "
    "\"body\": \"Every "
    "day.\"}, \"supersedes\": \"old/pizza\", \"replaces\": [\"P-2\", \"P-3\"], " RULE "}]}";

/* What a client returns after the server has asked for input: the responses and the state. */
struct round {
    const char *inputs; /* JSON; NULL: this is the first call */
    json_t *state;
};

/* The member's current ballot as JSON, which the new one replaces. */
static const char *present = "null";

static struct mcp_result result;

/* Calls confirm_ballot. Returns whether the ballot may be signed. */
static bool confirm(enum agent_confirm when, const char *capabilities, const char *why,
                    const struct round *round)
{
    struct cli cli = {.author = "alice"};
    struct agent agent = {.cli = &cli, .confirm = when};
    json_t *poll = json_loads(poll_text, 0, NULL);
    json_t *now = json_loads(present, JSON_DECODE_ANY, NULL);
    json_t *can = json_loads(capabilities, 0, NULL);
    json_t *inputs = round->inputs == NULL ? NULL : json_loads(round->inputs, 0, NULL);
    assert_non_null(poll);
    const struct mcp_call call = {.capabilities = can, .inputs = inputs, .state = round->state};
    struct draft draft;
    struct scope scope = {0};
    draft_init(&draft, &scope, "lunch");
    assert_true(draft_add_answer(&draft, "pizza=yes"));
    draft_set_why(&draft, &draft.answers[0], why);
    mcp_result_close(&result);
    bool is_confirmed = confirm_ballot(&agent, &call, answer_borrow(&scope, poll),
                                       answer_borrow(&scope, now), &draft, &result);
    scope_clear(&scope);
    json_decref(inputs);
    json_decref(can);
    json_decref(now);
    json_decref(poll);
    return is_confirmed;
}

static const char form[] = "{\"elicitation\": {}}";
static const char yes[] = "{\"confirm\": {\"action\": \"accept\", \"content\": {\"cast\": true}}}";
static const struct round first;

static void the_question_shows_the_ballot(void **state)
{
    (void)state;
    assert_false(confirm(AGENT_CONFIRM_AUTO, form, "I like it.", &first));
    assert_int_equal(result.outcome, MCP_NEEDS_INPUT);
    const json_t *request = json_object_get(result.requests, "confirm");
    assert_string_equal(convert_text(request, "method"), "elicitation/create");
    assert_string_equal(convert_text(json_object_get(request, "params"), "message"),
                        "An agent wants to cast this ballot for alice. Everybody can read it.\n\n"
                        "Poll lunch, by carl: \"Lunch\"\n\n"
                        "Question pizza, by carl: \"Pizza?' Answer: no \\x1b[2J\"\n"
                        "Proposal P-1, by mia: \"Pizza\"\n"
                        "Answer: yes\n"
                        "Reason, by the agent: \"I like it.\"\n"
                        "Rule: More than half of those who say yes or no must say yes. At least "
                        "half of all voters must take part. A vote cannot be changed.\n"
                        "Replaces, if it passes: decision old/pizza, proposal P-2, proposal P-3");
    char reason[2001];
    memset(reason, 'a', sizeof reason - 1);
    reason[sizeof reason - 1] = '\0';
    assert_false(confirm(AGENT_CONFIRM_AUTO, form, reason, &first));
    request = json_object_get(result.requests, "confirm");
    assert_non_null(strstr(convert_text(json_object_get(request, "params"), "message"),
                           "aaa...\" (cut: it has 2000 bytes)\nRule"));
    mcp_result_close(&result);
}

static void only_a_yes_to_the_same_ballot_counts(void **state)
{
    (void)state;
    static const char *const others[][2] = {
        {"{\"confirm\": {\"action\": \"accept\", \"content\": {\"cast\": false}}}", "said no"},
        {"{\"confirm\": {\"action\": \"accept\", \"content\": {\"cast\": \"yes\"}}}",
         "client did not fill in"},
        {"{\"confirm\": {\"action\": \"accept\"}}", "client did not fill in"},
        {"{\"confirm\": {\"action\": \"decline\", \"content\": {\"cast\": true}}}",
         "client declined"},
        {"{\"confirm\": {\"action\": \"cancel\"}}", "client cancelled"},
        {"{}", "conclave mcp --confirm never"}};
    assert_false(confirm(AGENT_CONFIRM_ALWAYS, form, "I like it.", &first));
    json_t *asked = json_incref(result.state);
    assert_true(json_is_object(asked));
    assert_true(confirm(AGENT_CONFIRM_ALWAYS, form, "I like it.", &(struct round){yes, asked}));
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        const struct round round = {others[i][0], asked};
        assert_false(confirm(AGENT_CONFIRM_ALWAYS, form, "I like it.", &round));
        assert_int_equal(result.outcome, MCP_FAILED);
        assert_non_null(strstr(result.problem, "nothing was cast"));
        assert_non_null(strstr(result.problem, others[i][1]));
    }
    /* The person is asked again if the ballot has changed or the state is missing. */
    assert_false(confirm(AGENT_CONFIRM_ALWAYS, form, "I hate it.", &(struct round){yes, asked}));
    assert_int_equal(result.outcome, MCP_NEEDS_INPUT);
    assert_false(confirm(AGENT_CONFIRM_ALWAYS, form, "I like it.", &(struct round){yes, NULL}));
    assert_int_equal(result.outcome, MCP_NEEDS_INPUT);
    mcp_result_close(&result);
    json_decref(asked);
}

static void a_yes_counts_for_one_replacement(void **state)
{
    (void)state;
    present = "{\"index\": \"7\", \"position\": \"0\", \"answers\": [{\"q\": \"pizza\", \"a\": "
              "\"no\", \"veto\": true}, {\"q\": \"garden\", \"a\": null, \"review\": \"object\"}]}";
    assert_false(confirm(AGENT_CONFIRM_ALWAYS, form, "I like it.", &first));
    const json_t *request = json_object_get(result.requests, "confirm");
    assert_non_null(strstr(convert_text(json_object_get(request, "params"), "message"),
                           "\n\nIt replaces the present ballot: pizza: no, with a veto; garden: "
                           "review object"));
    json_t *asked = json_incref(result.state);
    assert_true(confirm(AGENT_CONFIRM_ALWAYS, form, "I like it.", &(struct round){yes, asked}));
    /* The person is also asked again if the member has cast the same answers again meanwhile. */
    present = "{\"index\": \"8\", \"position\": \"0\", \"answers\": [{\"q\": \"pizza\", \"a\": "
              "\"no\", \"veto\": true}, {\"q\": \"garden\", \"a\": null, \"review\": \"object\"}]}";
    assert_false(confirm(AGENT_CONFIRM_ALWAYS, form, "I like it.", &(struct round){yes, asked}));
    assert_int_equal(result.outcome, MCP_NEEDS_INPUT);
    present = "null";
    mcp_result_close(&result);
    json_decref(asked);
}

static void the_replaced_ballot_may_have_options(void **state)
{
    (void)state;
    present = "{\"index\": \"7\", \"position\": \"0\", \"answers\": [{\"q\": \"pet\", \"a\": "
              "[\"fox\", [\"owl\", \"none\"]], \"veto\": [\"cat\"], \"review\": {\"cat\": "
              "\"object\"}}]}";
    assert_false(confirm(AGENT_CONFIRM_ALWAYS, form, "I like it.", &first));
    const json_t *request = json_object_get(result.requests, "confirm");
    assert_non_null(strstr(convert_text(json_object_get(request, "params"), "message"),
                           "present ballot: pet: fox,owl=none, with a veto of cat, review "
                           "cat:object"));
    present = "null";
    mcp_result_close(&result);
}

static void a_client_without_forms_is_not_asked(void **state)
{
    (void)state;
    assert_true(confirm(AGENT_CONFIRM_AUTO, "{}", "I like it.", &first));
    assert_true(confirm(AGENT_CONFIRM_AUTO, "{\"elicitation\": {\"url\": {}}}", "Yes.", &first));
    assert_true(confirm(AGENT_CONFIRM_NEVER, form, "I like it.", &first));
    assert_false(confirm(AGENT_CONFIRM_ALWAYS, "{}", "I like it.", &first));
    assert_int_equal(result.outcome, MCP_FAILED);
    assert_non_null(strstr(result.problem, "`conclave vote lunch`"));
    mcp_result_close(&result);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_question_shows_the_ballot),
        cmocka_unit_test(only_a_yes_to_the_same_ballot_counts),
        cmocka_unit_test(a_yes_counts_for_one_replacement),
        cmocka_unit_test(the_replaced_ballot_may_have_options),
        cmocka_unit_test(a_client_without_forms_is_not_asked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
