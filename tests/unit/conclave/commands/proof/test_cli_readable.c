/* Tests the comparison of two JSON values for people. The expected differences were written by
 * hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tools/conclave/commands/proof/readable.h"

static const struct {
    const char *shown, *derived;
    const char *where; /* expected place of the first difference; NULL: the values are equal */
    const char *shows, *is;
} pairs[] = {
    {"{\"a\":\"1\"}", "{\"a\":\"1\"}", NULL, NULL, NULL},
    {"{\"a\":\"1\",\"b\":null}", "{\"c\":[],\"a\":\"1\"}", NULL, NULL, NULL},
    {"{\"a\":[]}", "{\"a\":null}", NULL, NULL, NULL},
    {"{\"a\":\"1\"}", "{\"a\":\"2\"}", "a", "\"1\"", "\"2\""},
    {"{\"a\":1}", "{\"a\":\"1\"}", "a", "1", "\"1\""},
    {"{\"a\":false}", "{}", "a", "false", "nothing"},
    {"{\"a\":\"\"}", "{}", "a", "\"\"", "nothing"},
    {"{}", "{\"a\":{\"b\":\"x\"}}", "a", "nothing", "{\"b\":\"x\"}"},
    {"{\"a\":{}}", "{\"a\":{\"b\":\"x\"}}", "a.b", "nothing", "\"x\""},
    {"{\"a\":{\"b\":[\"x\",\"y\"]}}", "{\"a\":{\"b\":[\"x\",\"z\"]}}", "a.b[1]", "\"y\"", "\"z\""},
    {"{\"a\":[\"x\"]}", "{\"a\":[\"x\",\"y\"]}", "a[1]", "nothing", "\"y\""},
    {"{\"a\":[\"x\",\"y\"]}", "{\"a\":[\"x\"]}", "a[1]", "\"y\"", "nothing"},
    {"{\"a\":[{\"b\":\"x\",\"more\":true}]}", "{\"a\":[{\"b\":\"x\"}]}", "a[0].more", "true",
     "nothing"},
    {"{\"a\":[{\"b\":\"x\"}],\"c\":\"1\"}", "{\"a\":[{\"b\":\"x\"}],\"c\":\"2\"}", "c", "\"1\"",
     "\"2\""},
    {"{\"a\":\"\\u202e\\u001b\"}", "{\"a\":\"b\"}", "a", "\"\\u202E\\u001B\"", "\"b\""},
};

static void finds_the_first_difference(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        struct readable_difference difference = {.where = ""};
        json_t *shown = json_loads(pairs[i].shown, 0, NULL);
        json_t *derived = json_loads(pairs[i].derived, 0, NULL);
        assert_non_null(shown);
        assert_non_null(derived);
        assert_int_equal(readable_differs(shown, derived, &difference), pairs[i].where != NULL);
        if (pairs[i].where != NULL) {
            assert_string_equal(difference.where, pairs[i].where);
            assert_string_equal(difference.shown, pairs[i].shows);
            assert_string_equal(difference.derived, pairs[i].is);
        }
        json_decref(shown);
        json_decref(derived);
    }
}

/* Names and values from a file may have any length. */
static void truncates_long_names_and_values(void **state)
{
    (void)state;
    char name[400];
    struct readable_difference difference = {.where = ""};
    memset(name, 'n', sizeof name - 1);
    name[sizeof name - 1] = '\0';
    json_t *shown = json_pack("{s:{s:s}}", name, name, name);
    json_t *derived = json_pack("{s:{}}", name);
    assert_true(readable_differs(shown, derived, &difference));
    assert_int_equal(strlen(difference.where), READABLE_WHERE_BYTES - 1);
    assert_int_equal(strlen(difference.shown), READABLE_VALUE_BYTES - 1);
    assert_string_equal(difference.shown + strlen(difference.shown) - 3, "...");
    json_decref(shown);
    json_decref(derived);
}

/* A refused command may contain anything within the limits: LIMIT_NESTING nested maps, of which the
 * innermost has many members. The comparison visits each member once. Two visits at each level
 * would take hours. */
static void compares_deep_values_in_linear_time(void **state)
{
    (void)state;
    struct readable_difference difference = {.where = ""};
    json_t *shown = json_object();
    for (unsigned i = 0; i < 10000; i++) {
        char name[16];
        snprintf(name, sizeof name, "m%u", i);
        assert_int_equal(json_object_set_new(shown, name, json_true()), 0);
    }
    for (unsigned depth = 1; depth < LIMIT_NESTING; depth++) {
        shown = json_pack("{s:o}", "d", shown);
    }
    json_t *derived = json_deep_copy(shown);
    assert_false(readable_differs(shown, derived, &difference));
    json_decref(shown);
    json_decref(derived);
}

/* The log time of an entry is the latest timestamp up to this entry. It differs from the entry's
 * own timestamp if the leader's clock was behind. */
static void shows_log_time_if_it_differs_from_the_timestamp(void **state)
{
    (void)state;
    static const struct {
        uint64_t stamp_ms;
        bool dated;
        const char *log_time;
    } cases[] = {{17, true, "19"}, {17, false, NULL}, {19, true, NULL}};
    const struct audit_summary summary = {.entry_ms = 19};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct audit_entry entry = {.index = 2, .batch = true, .time_ms = cases[i].stamp_ms};
        json_t *shown = readable_entry(&entry, &summary, cases[i].dated, "1", "batch");
        const char *log_time = json_string_value(json_object_get(shown, "log_time"));
        assert_true((log_time == NULL) == (cases[i].log_time == NULL));
        if (log_time != NULL) {
            assert_string_equal(log_time, cases[i].log_time);
        }
        json_decref(shown);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(finds_the_first_difference),
        cmocka_unit_test(truncates_long_names_and_values),
        cmocka_unit_test(compares_deep_values_in_linear_time),
        cmocka_unit_test(shows_log_time_if_it_differs_from_the_timestamp),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
