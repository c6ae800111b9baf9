/* Tests that the ballots which reports keep in memory share equal answers, and lose no others. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/json/convert.h"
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

static const json_t *answer_of(const json_t *ballots, size_t ballot, size_t question)
{
    return json_array_get(json_object_get(json_array_get(ballots, ballot), "answers"), question);
}

static void only_equal_answers_are_shared(void **state)
{
    (void)state;
    struct json_source fake;
    struct source *source = json_source_open(&fake, ask, NULL);
    json_t *ballots = json_source_close(&fake, poll_ballots_read(source, &fake.scope, "party"));
    assert_int_equal(json_array_size(ballots), BALLOTS);
    for (size_t i = 0; i < BALLOTS; i++) {
        const json_t *tea = answer_of(ballots, i, 0);
        assert_int_equal(convert_u64(json_array_get(ballots, i), "time"), 5000 + i);
        assert_string_equal(convert_text(tea, "a"), "yes");
        assert_string_equal(convert_text(tea, "why"), i == 3 ? "Warm." : "");
        assert_int_equal(tea == answer_of(ballots, 0, 0), i != 3);
        assert_string_equal(convert_text(answer_of(ballots, i, 1), "q"), "cake");
        assert_int_equal(convert_u64(answer_of(ballots, i, 1), "a"), i);
    }
    json_decref(ballots);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_equal_answers_are_shared)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
