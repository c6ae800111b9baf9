/* Tests scopes, builders, paths and templates, also when memory runs out. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "client/answer/answer.h"
#include "common/base/memory.h"

static const char poll_json[] =
    "{\"id\": \"lunch\", \"title\": \"{id} [%s]\", \"author\": \"\", \"closed_at\": null,"
    " \"opened_at\": \"86400000\", \"late\": false, \"secret\": true, \"count\": 7,"
    " \"roll\": {\"heads\": \"3\", \"sum\": \"-4\", \"a.b\": \"dot\"}, \"pass\": [\"1\", \"2\"]}";

static struct answer poll_in(struct scope *scope)
{
    return answer_own(scope, json_loads(poll_json, 0, NULL));
}

static void paths_find_values(void **state)
{
    (void)state;
    struct scope scope = {.parent = NULL};
    struct answer poll = poll_in(&scope);
    assert_int_equal(answer_u64(poll, "roll.heads"), 3);
    assert_int_equal(answer_u64(poll, "count"), 7);
    assert_int_equal(answer_i64(poll, "roll.sum"), -4);
    assert_string_equal(answer_text(poll, "pass.1"), "2");
    assert_string_equal(answer_text(answer_field(answer_at(poll, "roll"), "a.b"), ""), "dot");
    assert_true(answer_has(poll, "secret") && answer_has(poll, "author"));
    assert_true(answer_contains(poll, "pass", "2") && answer_is(poll, "id", "lunch"));
    assert_int_equal(answer_count(poll, "pass"), 2);
    scope_clear(&scope);
}

static void missing_values_are_empty(void **state)
{
    (void)state;
    static const char *const paths[] = {"closed_at", "late",   "nothing.deep",
                                        "pass.2",    "pass.x", "id.0"};
    struct scope scope = {.parent = NULL};
    struct answer poll = poll_in(&scope);
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        assert_false(answer_has(poll, paths[i]));
        assert_string_equal(answer_text(poll, paths[i]), "");
        assert_int_equal(answer_u64(poll, paths[i]), 0);
        answer_foreach (item, poll, paths[i]) {
            fail();
        }
    }
    scope_clear(&scope);
}

static void templates_are_filled(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"{id}: {roll.heads} of {count}", "lunch: 3 of 7"},
        {"{title}", "{id} [%s]"}, /* values are not expanded again */
        {"by {author|the track}", "by the track"},
        {"{opened_at:time}, {opened_at:duration}", "1970-01-02 00:00:00Z, 1d 0h"},
        {"{closed_at:time|open}", "open"},
        {"a[, by {author}][, {pass.0}/{pass.1}][ {id} {author}].", "a, 1/2."},
        {"{pass:list}; {pass:quoted}; {pass:count}", "1, 2; \"1\", \"2\"; 2"},
        {"{late:yes|no} {secret:yes|no}", "no yes"},
        {"\\[{id}\\] \\{\\\\\\}", "[lunch] {\\}"},
    };
    struct scope scope = {.parent = NULL};
    struct answer poll = poll_in(&scope);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_string_equal(answer_format(poll, cases[i][0]), cases[i][1]);
    }
    scope_clear(&scope);
}

static void long_texts_are_not_cut(void **state)
{
    (void)state;
    struct scope scope = {.parent = NULL};
    struct builder text = builder_begin(&scope);
    builder_add(&text, "ab");
    for (int i = 0; i < 20; i++) {
        builder_add(&text, text.text);
    }
    const char *copy = scope_format(&scope, "%s!", text.text);
    assert_int_equal(strlen(copy), (2u << 20) + 1);
    assert_string_equal(copy + (2u << 20) - 4, "abab!");
    assert_string_equal(scope_join(&scope, ", ", "", "a", "", "b"), "a, b");
    assert_string_equal(scope_safe(&scope, "plain"), "plain");
    assert_null(strchr(scope_safe(&scope, "\033[2J"), '\033'));
    scope_clear(&scope);
}

static void a_kept_answer_outlives_its_scope(void **state)
{
    (void)state;
    struct scope scope = {.parent = NULL};
    struct scope *page = scope_child(&scope);
    struct answer roll = answer_keep(&scope, answer_at(poll_in(page), "roll"));
    scope_clear(page);
    assert_string_equal(answer_text(roll, "heads"), "3");
    assert_string_equal(scope_number(page, 5), "5"); /* released with the parent */
    scope_clear(&scope);
}

static void a_lack_of_memory_reaches_the_outermost_scope(void **state)
{
    (void)state;
    bool hit = true;
    for (uint64_t nth = 1; hit; nth++) {
        struct scope command = {.parent = NULL};
        struct scope page = {.parent = &command};
        memory_fault_arm(nth);
        const char *text = answer_format(poll_in(&page), "{id}[ at {opened_at:time}] {count}");
        hit = memory_fault_hit();
        memory_fault_arm(0);
        assert_int_equal(command.failed, hit);
        assert_true(hit ? text != NULL : strcmp(text, "lunch at 1970-01-02 00:00:00Z 7") == 0);
        scope_clear(&page);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(paths_find_values),
        cmocka_unit_test(missing_values_are_empty),
        cmocka_unit_test(templates_are_filled),
        cmocka_unit_test(long_texts_are_not_cut),
        cmocka_unit_test(a_kept_answer_outlives_its_scope),
        cmocka_unit_test(a_lack_of_memory_reaches_the_outermost_scope),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
