/* Tests translations of the catalogue. The Polish plural forms are those of Unicode CLDR.
 * tests/process/test_translation.mjs checks the English catalogue, and all front ends. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "client/words/catalogue.h"
#include "client/words/words.h"
#include "support/scratch.h"
#include "unit/support/machine_json.h"

#define POLISH                                                                 \
    "{'language': 'pl', 'plural.one': '1', 'plural.few': '[2-4] *[!1][2-4]', " \
    "'time.hours_one': 'godzina', 'time.hours_few': '{count} godziny', "       \
    "'time.hours_other': '{count} godzin', 'time.in': 'za {duration}', 'time.now': ''}"

/* Loads a translation that is written with ' instead of ". Returns the problem, or NULL. */
static const char *load(struct scope *scope, const char *text)
{
    char directory[SCRATCH_PATH_BYTES];
    char path[SCRATCH_PATH_BYTES];
    scratch_make(directory);
    scratch_join(path, directory, "words.json");
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    for (; *text != '\0'; text++) {
        assert_int_not_equal(fputc(*text == '\'' ? '"' : *text, file), EOF);
    }
    assert_int_equal(fclose(file), 0);
    const char *problem = catalogue_load(scope, path);
    scratch_remove(directory);
    return problem;
}

static void values_are_not_expanded_again(void **state)
{
    (void)state;
    struct scope scope = {0};
    assert_string_equal(words_say(&scope, "text.note", "note", "{text}", "text", "{note} %s"),
                        "{note} %s ({text})");
    assert_string_equal(words_count(&scope, "time.days", 1), "1 day");
    assert_string_equal(words_count(&scope, "time.days", 1200), "1,200 days");
    assert_string_equal(words_sentence(&scope, "żaden"), "Żaden.");
    scope_clear(&scope);
}

static void a_translation_has_its_own_plural_forms(void **state)
{
    (void)state;
    static const struct {
        uint64_t count;
        const char *text;
    } cases[] = {{0, "0 godzin"},   {1, "godzina"},     {2, "2 godziny"},   {5, "5 godzin"},
                 {12, "12 godzin"}, {22, "22 godziny"}, {112, "112 godzin"}};
    struct scope scope = {0};
    assert_null(load(&scope, POLISH));
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_string_equal(words_count(&scope, "time.hours", cases[i].count), cases[i].text);
    }
    assert_string_equal(words_id(&scope, "time.", "hours"), "time.hours");
    assert_null(words_id(&scope, "time.", "hours_few")); /* a node can send any word */
    machine_expect(catalogue_export(&scope, "time.hours"), "%s",
                   "{'time.hours_one': 'godzina', 'time.hours_few': '{count} godziny', "
                   "'time.hours_other': '{count} godzin'}");
    scope_clear(&scope);
    assert_string_equal(catalogue_find("language"), "en");
}

static void a_language_lasts_as_long_as_its_scope(void **state)
{
    (void)state;
    struct scope outer = {0};
    struct scope inner = {.parent = &outer};
    assert_true(words_set_language(&outer, "de-AT"));
    assert_string_equal(words_units(&outer, 123450000), "1.234,5");
    assert_false(words_set_language(&inner, "tlh"));
    assert_true(words_set_language(&inner, "en"));
    assert_string_equal(words_units(&inner, 123450000), "1,234.5");
    scope_clear(&inner);
    assert_string_equal(catalogue_find("language"), "de");
    scope_clear(&outer);
    assert_string_equal(catalogue_find("language"), "en");
}

static void a_loaded_translation_takes_the_place_of_english(void **state)
{
    (void)state;
    struct scope scope = {0};
    assert_null(load(&scope, POLISH));
    assert_true(words_set_language(&scope, "pt"));
    assert_string_equal(catalogue_find("language"), "pt");
    assert_true(words_set_language(&scope, "en"));
    assert_string_equal(words_count(&scope, "time.hours", 1), "godzina");
    scope_clear(&scope);
}

static void missing_and_empty_messages_stay_english(void **state)
{
    (void)state;
    struct scope scope = {0};
    assert_null(load(&scope, POLISH));
    assert_string_equal(
        words_say(&scope, "time.in", "duration", words_count(&scope, "time.days", 2)), "za 2 days");
    assert_string_equal(words_say(&scope, "time.now"), "now");
    scope_clear(&scope);
}

static void bad_translations_are_refused(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"{\n'time.now' 'teraz'}", "words.json:2: "},
        {"{'time.now': 'a', 'time.now': 'b'}", "duplicate object key"},
        {"['teraz']", "is not a JSON object of messages"},
        {"{'time.now': 1}", "\"time.now\" is not a string"},
        {"{'time.nov': 'teraz'}", "\"time.nov\" is not the id of a message"},
        {"{'time.hours': 'godzin'}", "\"time.hours\" is not the id of a message"},
        {"{'time.now_other': 'teraz'}", "is not the id of a message"},
        {"{'time.in': 'za {czas}'}", "has the unknown value {czas}; the English text is: in {dur"},
        {"{'time.in': 'za {count}'}", "has the unknown value {count}"},
        {"{'time.in': 'za {duration'}", "has a { without its }"},
        {"{'time.in': 'za {{duration}}'}", "has a { without its }"},
        {"{'time.now': '\\u001b[2J'}", "has a control character"},
        {"{'time.now': '\\u009b2J'}", "has a control character"},
        {"{'time.hours_few': 'godziny'}", "needs the entry \"plural.few\""},
        {"{'plural.few': 'n % 10 = 2'}", "is not a list of patterns for numbers"},
        {"{'language': 'po polsku'}", "is not a language tag"},
        {"{'language': 'p'}", "is not a language tag"},
        {"{'language': 'pl-'}", "is not a language tag"},
        {"{'time.in': 'zaraz'}", "lacks the value {duration}; the English text is: in {dur"},
        {"\xff\xfe{", "words.json:1: the file is not valid UTF-16LE"},
        {"{'time.now': 'f\xfcr'}", "words.json:1: byte 0xfc is not valid UTF-8"},
        {"teraz", "words.json:1: not valid JSON: "},
    };
    struct scope scope = {0};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *problem = load(&scope, cases[i][0]);
        if (problem == NULL || strstr(problem, cases[i][1]) == NULL) {
            fail_msg("%s: %s", cases[i][0], problem == NULL ? "accepted" : problem);
        }
        assert_string_equal(catalogue_find("time.now"), "now");
    }
    assert_non_null(strstr(catalogue_load(&scope, "/no/such.json"), "No such file"));
    assert_null(catalogue_load(&scope, ""));
    scope_clear(&scope);
}

static void a_byte_order_mark_is_skipped(void **state)
{
    (void)state;
    struct scope scope = {0};
    assert_null(load(&scope, "\xef\xbb\xbf{'language': 'pl-PL', 'time.now': 'teraz'}"));
    assert_string_equal(catalogue_find("time.now"), "teraz");
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(values_are_not_expanded_again),
        cmocka_unit_test(a_translation_has_its_own_plural_forms),
        cmocka_unit_test(a_language_lasts_as_long_as_its_scope),
        cmocka_unit_test(a_loaded_translation_takes_the_place_of_english),
        cmocka_unit_test(missing_and_empty_messages_stay_english),
        cmocka_unit_test(bad_translations_are_refused),
        cmocka_unit_test(a_byte_order_mark_is_skipped),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
