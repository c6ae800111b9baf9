/* Tests which names in a comment are mentions. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "governance/discussion/mentions.h"
#include "unit/support/random_rule.h"

/* Expects the names, separated by spaces. */
static void expect_names(const char *text, const char *expected)
{
    struct slice names[LIMIT_MENTIONS];
    char found[4096] = "";
    size_t count = mentions_find(slice_of_text(text), names);
    for (size_t i = 0; i < count; i++) {
        size_t used = strlen(found);
        assert_true(used + names[i].size + 2 < sizeof found);
        if (i > 0) {
            found[used++] = ' ';
        }
        memcpy(found + used, names[i].data, names[i].size);
        found[used + names[i].size] = '\0';
    }
    assert_string_equal(found, expected);
}

static void names_follow_an_at(void **state)
{
    (void)state;
    expect_names("", "");
    expect_names("@", "");
    expect_names("@ann", "ann");
    expect_names("Who pays, @ann or @bob?", "ann bob");
    expect_names("(@ann) *@bob* \"@carl\" cc:@dora\n@eve", "ann bob carl dora eve");
    expect_names("@gpt-4.1: thanks. @ann. @.no @-no", "gpt-4.1: ann.");
    expect_names("@@ann @ ann", "");
}

static void addresses_and_paths_are_none(void **state)
{
    (void)state;
    expect_names("ann@example.org a.b+c@example.org a-@b a_@b", "");
    expect_names("https://example.org/@ann \\@ann 50%@ann", "");
}

static void code_has_none(void **state)
{
    (void)state;
    expect_names("`@ann` @bob", "bob");
    expect_names("``a ` @ann`` @bob", "bob");
    expect_names("a stray ` and @ann", "ann");
    expect_names("a stray ` and @ann\n\nand ` @bob", "ann bob");
    expect_names("two `` and @ann ` end", "ann");
    expect_names("a\n```c\n@ann\n\n@ann\n```\n@bob", "bob");
    expect_names("~~~\n@ann\n```\n@ann\n~~~~ \n@bob", "bob");
    expect_names("````\n```\n@ann\n````\n@bob", "bob");
    expect_names("```\n@ann to the end", "");
    expect_names("   ```\n@ann\n   ```\n@bob", "bob");
    expect_names("```@ann``` @bob\n@carl", "bob carl");
    expect_names("~~\n@ann", "ann");
}

static void only_the_first_names_count(void **state)
{
    (void)state;
    char text[40 * 5 + 1] = "";
    struct slice names[LIMIT_MENTIONS];
    for (int i = 0; i < 40; i++) {
        memcpy(text + i * 5, "@abc ", 6);
    }
    assert_int_equal(mentions_find(slice_of_text(text), names), 32);
}

/* Many backticks that close nothing must not take quadratic time: with 15 MB, a second search for
 * each run would take hours. */
static void backticks_take_linear_time(void **state)
{
    (void)state;
    static char text[15000001];
    struct slice names[LIMIT_MENTIONS];
    for (size_t i = 0; i + 3 <= sizeof text - 1; i += 3) {
        memcpy(text + i, i % 2 == 0 ? "` a" : "``a", 3);
    }
    text[0] = 'a';
    assert_int_equal(mentions_find(slice_of(text, sizeof text - 1), names), 0);
}

/* Searches random texts of the characters that matter. The text is allocated with its exact size,
 * so that the sanitizer sees a read after its end. */
static void any_text_can_be_searched(void **state)
{
    (void)state;
    static const char characters[] = "``~~@@a1.- \n\n\\\r";
    random_seed(1);
    for (int i = 0; i < 200000; i++) {
        size_t size = random_in(1, 24);
        char *text = malloc(size);
        struct slice names[LIMIT_MENTIONS];
        assert_non_null(text);
        for (size_t j = 0; j < size; j++) {
            text[j] = characters[random_in(0, sizeof characters - 2)];
        }
        size_t count = mentions_find(slice_of(text, size), names);
        for (size_t j = 0; j < count; j++) {
            const char *name = (const char *)names[j].data;
            assert_true(name > text && name + names[j].size <= text + size && name[-1] == '@');
            assert_true(name[0] == 'a' || name[0] == '1');
        }
        free(text);
    }
}

static void punctuation_is_trimmed(void **state)
{
    (void)state;
    assert_int_equal(mentions_trim(slice_of_text("ann.:")).size, 3);
    assert_int_equal(mentions_trim(slice_of_text("a.b")).size, 3);
    assert_int_equal(mentions_trim(slice_of_text("")).size, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_follow_an_at),
        cmocka_unit_test(addresses_and_paths_are_none),
        cmocka_unit_test(code_has_none),
        cmocka_unit_test(only_the_first_names_count),
        cmocka_unit_test(backticks_take_linear_time),
        cmocka_unit_test(any_text_can_be_searched),
        cmocka_unit_test(punctuation_is_trimmed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
