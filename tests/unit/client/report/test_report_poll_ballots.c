/* Tests that reports get back each answer of the ballots that they store, in the order of the log.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/report/facts/poll_ballots.h"
#include "unit/support/json_source.h"

#define BALLOTS 40

/* Answers ballot.list, the last ballot first. Everybody agrees on "tea", and ballot 3 says why.
 * Every ballot has another score for "cake". */
static json_t *ask(void *context, const char *method, json_t *params)
{
    (void)context;
    assert_string_equal(method, "ballot.list");
    (void)params;
    json_t *items = json_array();
    for (int i = BALLOTS; i-- > 0;) {
        json_t *ballot =
            json_pack("{s:o, s:i, s:i, s:i, s:i, s:[{s:s, s:s, s:s?}, {s:s, s:i, s:n}]}", "member",
                      json_sprintf("m%d", i), "ballot", 1, "index", 100 + i, "position", 0, "time",
                      5000 + i, "answers", "q", "tea", "a", "yes", "why", i == 3 ? "Warm." : NULL,
                      "q", "cake", "a", i, "why");
        assert_int_equal(json_array_append_new(items, ballot), 0);
    }
    return json_pack("{s:o, s:b}", "items", items, "more", 0);
}

static void answers_are_kept(void **state)
{
    (void)state;
    struct json_source fake;
    struct source *source = json_source_open(&fake, ask, NULL);
    struct scope *scope = &fake.scope;
    struct poll_ballots ballots;
    assert_true(poll_ballots_read(&ballots, source, scope, "party"));
    assert_int_equal(poll_ballots_count(&ballots), BALLOTS);
    for (size_t i = 0; i < BALLOTS; i++) {
        struct ballot ballot = poll_ballots_at(&ballots, i);
        assert_string_equal(ballot.member, scope_format(scope, "m%zu", i));
        assert_int_equal(ballot.time_ms, 5000 + i);
        assert_int_equal(ballot.has_reason, i == 3);
        assert_string_equal(json_string_value(ballot_choice(&ballots, &ballot, "tea", scope)),
                            "yes");
        assert_string_equal(ballot_reason(&ballots, &ballot, "tea", scope), i == 3 ? "Warm." : "");
        assert_string_equal(json_string_value(ballot_choice(&ballots, &ballot, "cake", scope)),
                            scope_number(scope, i));
        assert_false(ballot_has_answer(&ballots, &ballot, "soup"));
    }
    assert_true(poll_ballots_have_reasons(&ballots, "tea"));
    assert_false(poll_ballots_have_reasons(&ballots, "cake"));
    assert_null(json_source_close(&fake, answer_borrow(scope, NULL)));
}

/* Answers ballot.list with one ballot. Each question is named after its answer. */
static json_t *ask_words(void *context, const char *method, json_t *params)
{
    (void)context;
    (void)method;
    (void)params;
    json_t *answers = json_pack("[{s:s, s:s}, {s:s, s:s}, {s:s, s:s}, {s:s, s:s}, {s:s, s:o}]", "q",
                                "yes", "a", "yes", "q", "no", "a", "no", "q", "abstain", "a",
                                "abstain", "q", "nope", "a", "nope", "q", "review", "why",
                                json_string_nocheck("caf\xe9"));
    return json_pack("{s:[{s:s, s:o}], s:b}", "items", "member", "ann", "answers", answers, "more",
                     0);
}

static void words_and_reviews_are_told_apart(void **state)
{
    (void)state;
    static const char *const words[] = {"yes", "no", "abstain", "nope"};
    struct json_source fake;
    struct source *source = json_source_open(&fake, ask_words, NULL);
    struct scope *scope = &fake.scope;
    struct poll_ballots ballots;
    assert_true(poll_ballots_read(&ballots, source, scope, "party"));
    struct ballot ballot = poll_ballots_at(&ballots, 0);
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        assert_true(ballot_has_answer(&ballots, &ballot, words[i]));
        assert_string_equal(json_string_value(ballot_choice(&ballots, &ballot, words[i], scope)),
                            words[i]);
        assert_string_equal(ballot_reason(&ballots, &ballot, words[i], scope), "");
    }
    assert_true(json_is_null(ballot_choice(&ballots, &ballot, "review", scope)));
    /* A byte that is not UTF-8 becomes the replacement character, U+FFFD. */
    assert_string_equal(ballot_reason(&ballots, &ballot, "review", scope), "caf\xef\xbf\xbd");
    assert_null(json_source_close(&fake, answer_borrow(scope, NULL)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(answers_are_kept),
                                       cmocka_unit_test(words_and_reviews_are_told_apart)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
