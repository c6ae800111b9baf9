/* Tests the spelling of roles that users type. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tools/conclave/commands/people/member_words.h"

static void a_role_is_removed_in_any_case(void **state)
{
    (void)state;
    static const struct {
        const char *roles, *typed, *removed;
    } cases[] = {
        {"[\"chair\", \"expert:law\"]", "CHAIR", "chair"},
        {"[\"chair\", \"expert:law\"]", " Expert : law", "expert:law"},
        {"[\"chair\", \"CHAIR\"]", " CHAIR", "CHAIR"}, /* stored by an earlier release */
        {"[\"chair\", \"CHAIR\"]", "chair", "chair"},
        {"[\"Scribe\"]", "Scribe", "Scribe"},
        {"[]", "Chair", "chair"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct scope scope = {0};
        struct answer roles = answer_own(&scope, json_loads(cases[i].roles, 0, NULL));
        assert_non_null(roles.json);
        struct member_word word = member_words_removed_role(roles, slice_of_text(cases[i].typed));
        assert_int_equal(word.kind, MEMBER_WORD_KNOWN);
        assert_string_equal(word.text, cases[i].removed);
        assert_string_equal(word.remark, "");
        scope_clear(&scope);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_role_is_removed_in_any_case),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
