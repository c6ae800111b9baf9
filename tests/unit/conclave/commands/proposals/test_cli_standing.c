/* Tests the words for how proposals and decisions stand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tools/conclave/commands/proposals/standing.h"

struct words {
    const char *json, *text;
};

static json_t *parse(const char *text)
{
    json_t *value = json_loads(text, 0, NULL);
    assert_non_null(value);
    return value;
}

static void proposals(void **state)
{
    (void)state;
#define STANDING(state_, by_, upheld_by_, upheld_)                                       \
    "\"standing\":{\"state\":\"" state_ "\",\"decision\":\"a/P\",\"superseded_by\":" by_ \
    ",\"upheld_by\":" upheld_by_ ",\"upheld\":\"" upheld_ "\"}"
    static const struct words cases[] = {
        {"{\"stage\":\"submitted\",\"standing\":null}", "submitted"},
        {"{\"stage\":\"accepted\"}", "accepted"}, /* from an earlier release */
        {"{\"stage\":\"accepted\"," STANDING("in_force", "null", "null", "0") "}", "accepted"},
        {"{\"stage\":\"accepted\"," STANDING("in_force", "null", "\"P-013\"", "1") "}",
         "in force, upheld by P-013"},
        {"{\"stage\":\"accepted\"," STANDING("in_force", "null", "\"b/P\"", "3") "}",
         "in force, upheld 3 times, last by b/P"},
        {"{\"stage\":\"accepted\"," STANDING("superseded", "\"P-014\"", "\"P-013\"", "1") "}",
         "superseded by P-014"},
        {"{\"stage\":\"voting\"," STANDING("in_force", "null", "null", "0") "}",
         "voting, in force"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct scope scope = {0};
        json_t *proposal = parse(cases[i].json);
        const char *text = standing_text(answer_own(&scope, proposal));
        assert_string_equal(text, cases[i].text);
        scope_clear(&scope);
    }
}

static void decisions(void **state)
{
    (void)state;
    static const struct words cases[] = {
        {"{\"outcome\":\"failed\",\"upheld_by\":[]}", "failed"},
        {"{\"outcome\":\"passed\",\"superseded_by\":\"b/q\"}", "passed, superseded by b/q"},
        {"{\"outcome\":\"passed\",\"superseded_by\":\"b/q\",\"replaced_by\":\"P-014\"}",
         "passed, superseded by P-014"},
        {"{\"outcome\":\"passed\",\"upheld_by\":[\"b/q\",\"c/q\"]}",
         "passed, upheld 2 times, last by c/q"},
        {"{\"outcome\":\"passed\",\"tally\":{\"result\":{\"winners\":[\"ada\",\"ben\"]}}}",
         "passed: ada, ben"},
        {"{\"outcome\":\"passed\",\"replaced_by\":\"P-014\","
         "\"tally\":{\"result\":{\"winners\":[\"a\",\"b\",\"c\",\"d\"]}}}",
         "passed: a, b and 2 more, superseded by P-014"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct scope scope = {0};
        json_t *decision = parse(cases[i].json);
        const char *text = standing_of_decision(answer_own(&scope, decision));
        assert_string_equal(text, cases[i].text);
        scope_clear(&scope);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(proposals), cmocka_unit_test(decisions)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
