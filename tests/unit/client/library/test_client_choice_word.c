/* What a word of a typed answer means. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "client/library/choice_word.h"
#include "common/base/numbers.h"

static struct choice_word resolve(const char *word)
{
    static const char *const options[][2] = {{"None", "No fee"},   {"Abstain", "Stay out"},
                                             {"keep", "Old hall"}, {"x", "Twin"},
                                             {"y", "twin"},        {"7", "Seven"}};
    struct choice_names names = {.has_none = true, .none_title = slice_of_text("Old hall")};
    for (; names.count < COUNT_OF(options); names.count++) {
        names.ids[names.count] = slice_of_text(options[names.count][0]);
        names.titles[names.count] = slice_of_text(options[names.count][1]);
    }
    return choice_word_resolve(&names, slice_of_text(word));
}

static void an_option_keeps_its_votes(void **)
{
    static const struct {
        const char *word;
        size_t option;
    } cases[] = {{"None", 0}, {"no FEE", 0}, {"Abstain", 1}, {"KEEP", 2}, {"7", 5}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const struct choice_word found = resolve(cases[i].word);
        assert_int_equal(found.meaning, CHOICE_OPTION);
        assert_int_equal(found.option, cases[i].option);
    }
}

static void a_word_with_two_meanings_is_explained(void **)
{
    static const char *const words[] = {"none", "NONE", "abstain", "old hall", "twin"};
    for (size_t i = 0; i < COUNT_OF(words); i++) {
        assert_int_equal(resolve(words[i]).meaning, CHOICE_AMBIGUOUS);
    }
    const struct choice_word none = resolve("none");
    assert_string_equal(none.problem, "\"none\" has two meanings here: write None for the option, "
                                      "or @none for none of the options");
    assert_int_equal(resolve("@none").meaning, CHOICE_NONE);
    assert_int_equal(resolve("@Abstain").meaning, CHOICE_ABSTAIN);
    assert_int_equal(resolve("").meaning, CHOICE_UNKNOWN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(an_option_keeps_its_votes),
                                       cmocka_unit_test(a_word_with_two_meanings_is_explained)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
