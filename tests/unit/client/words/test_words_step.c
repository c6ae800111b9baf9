/* Tests the sentences about steps of tracks. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "client/words/catalogue.h"
#include "client/words/flow.h"
#include "client/words/group.h"
#include "client/words/route.h"
#include "client/words/step.h"
#include "client/words/todo.h"
#include "common/base/numbers.h"
#include "common/codec/refusal.h"
#include "unit/support/machine_json.h"

/* Thursday 2026-12-17T15:00:00Z, from `date -d @1797519600` */
#define NOW_MS 1797519600000ull

__attribute__((format(printf, 2, 3))) static void expect(const char *sentence, const char *format,
                                                         ...)
{
    struct scope scope = {0};
    va_list arguments;
    va_start(arguments, format);
    json_t *step = machine_json_of(format, arguments);
    va_end(arguments);
    assert_string_equal(words_step(answer_own(&scope, step), NOW_MS), sentence);
    scope_clear(&scope);
}

static void where_a_proposal_is(void **state)
{
    (void)state;
    assert_int_equal(setenv("TZ", "UTC0", 1), 0);
    tzset();
    expect(
        "in technical review since Monday, 1 of 2 approvals, due tomorrow",
        "{'name': 'technical-review', 'kind': 'review', 'state': 'active', 'since': %lld, 'due': "
        "%lld, 'approvals': 1, 'needed': 2}",
        (long long)NOW_MS - 3 * DAY_MS, (long long)NOW_MS + DAY_MS);
    expect("in review since yesterday, 0 of 1 approval, 1 objection, was due today at 14:59; waits "
           "for a "
           "chair: it is late",
           "{'name': 'review', 'state': 'active', 'since': %lld, 'due': %lld, 'needed': 1, "
           "'objections': 1, 'late': true, 'stuck': 'late'}",
           (long long)NOW_MS - DAY_MS, (long long)NOW_MS - 1000);
    expect("in discussion since 2026-12-10, 2 open concerns, due 2026-12-24",
           "{'name': 'discussion', 'state': 'active', 'since': %lld, 'due': %lld, 'concerns': 2}",
           (long long)NOW_MS - 7 * DAY_MS, (long long)NOW_MS + 7 * DAY_MS);
    expect("in vote since today, poll P-1-vote, due tomorrow",
           "{'name': 'vote', 'state': 'active', 'since': %lld, 'due': %lld, 'poll': 'P-1-vote'}",
           (long long)NOW_MS, (long long)NOW_MS + DAY_MS);
    expect("returned by vote: waits for a revision by its author",
           "{'name': 'vote', 'state': 'returned'}");
    expect("all steps are done", "{'name': 'work', 'state': 'done'}");
    expect("", "null");
}

static void expect_condition(const char *condition, const char *step)
{
    struct scope scope = {0};
    json_t *map = machine_json("%s", step);
    assert_string_equal(words_track_step_short(answer_own(&scope, map)), condition);
    scope_clear(&scope);
}

static void when_a_step_ends(void **state)
{
    (void)state;
    expect_condition("2 approvals by expert:technical, no objection",
                     "{'kind': 'review', 'by': 'expert:technical', 'approvals': 2}");
    expect_condition("no concern is open, after 3d at the earliest",
                     "{'kind': 'discussion', 'at_least': 259200000}");
    expect_condition("its poll has passed by simple-majority, security: unanimous; voters: team",
                     "{'kind': 'vote', 'policy': 'simple-majority', 'policies': {'security': "
                     "'unanimous'}, 'classes': ['team']}");
    expect_condition("its tasks are done; a report every 7d",
                     "{'kind': 'work', 'report_every': 604800000}");
}

static void expect_words(const char *(*say)(struct answer), const char *object, const char *text)
{
    struct scope scope = {0};
    assert_string_equal(say(answer_own(&scope, machine_json("%s", object))), text);
    scope_clear(&scope);
}

static void a_lazy_review_says_why_it_restarted_and_asks_for_no_approval(void **state)
{
    (void)state;
    const char *item = "{'kind': 'review', 'detail': 'passes unless somebody objects'}";
    expect_words(words_route, "{'kind': 'review', 'end': 'restarted'}",
                 "it started again, because its rules or its text changed, or because members "
                 "could not use its time, as in an outage");
    expect_words(words_route, "{'kind': 'review', 'end': 'restarted', 'by': 'ada'}", "");
    expect_words(words_todo, item, "you can object");
    expect_words(words_todo_advice, item,
                 "You can object. The proposal passes unless somebody objects: read it in time.");
}

static void missed_votes_count_only_in_a_row(void **state)
{
    (void)state;
    expect_words(words_group, "{'inactive_after': 3}",
                 "inactive after 3 missed votes in a row over at least 30 days");
}

static void the_reason_of_a_stop_is_worded_from_its_code(void **state)
{
    (void)state;
    const char *lost = "{'why': 'English', 'reason': 'option_other_won', "
                       "'details': {'proposal': 'P-2'}}";
    expect_words(words_step_why, lost, "the vote chose P-2 instead");
    expect_words(
        words_step_why,
        "{'why': 'English', 'reason': 'attempts_used', "
        "'details': {'step': 'second-ballot', 'limit': 3}}",
        "the step “second ballot” has no attempt left: its track allows 3 for each version");
    expect_words(words_step_why, "{'why': 'no such group', 'reason': 'unknown_group'}",
                 "a check failed: no such group");
    expect_words(words_step_why, "{'why': null}", "");
}

static void each_worded_reason_is_a_refusal(void **state)
{
    (void)state;
    struct scope scope = {0};
    const char *id;
    json_t *message;
    json_t *messages = catalogue_export(&scope, "why.");
    assert_true(json_object_size(messages) > 0);
    json_object_foreach(messages, id, message)
    {
        struct slice name = slice_of_text(id + strlen("why."));
        name.size -= strstr(id, "_plain") != NULL ? strlen("_plain") : 0;
        assert_int_not_equal(refusal_from_name(name), REFUSAL_NONE);
    }
    scope_clear(&scope);
}

static void a_nominee_and_a_postponed_author_read_what_they_can_do(void **state)
{
    (void)state;
    expect_words(words_todo_note, "{'kind': 'nominated', 'detail': ''}",
                 "you were nominated, and can withdraw until the vote opens");
    expect_words(words_todo_note, "{'kind': 'postponed', 'detail': ''}",
                 "your proposal was postponed, and you can start it again");
    expect_words(words_todo_note, "{'kind': 'task', 'detail': 'Paint it'}", "Paint it");
}

static const char *bound_step(struct answer step)
{
    return words_track_step(step, true);
}

static void the_keys_of_a_room_have_words(void **state)
{
    (void)state;
    expect_words(bound_step, "{'kind': 'discussion', 'notice': 864000000}",
                 "All members get a notice of 10 days, and can comment meanwhile.");
    expect_words(words_step_terms, "{'kind': 'vote', 'meeting': {'group': 'board'}}",
                 "It begins only during a meeting of the group board.");
    expect_words(words_track_step_short,
                 "{'kind': 'vote', 'policy': 'p', 'delegation': {'most': 2}}",
                 "its poll has passed by p; delegations count (the most votes that one member "
                 "carries for others: 2)");
    expect_words(
        words_routes_of, "{'kind': 'vote', 'routes': {'runoff': 'vote', 'no_meeting': 'post'}}",
        "If seats stayed open, the best two candidates for each go to a runoff in “vote”. If "
        "the election is not held at a meeting, it goes to “post”.");
    expect_words(words_group, "{'requires': ['board'], 'ends_with_required': true}",
                 "only for holders of board (the seat ends with that membership)");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(where_a_proposal_is),
        cmocka_unit_test(when_a_step_ends),
        cmocka_unit_test(a_lazy_review_says_why_it_restarted_and_asks_for_no_approval),
        cmocka_unit_test(missed_votes_count_only_in_a_row),
        cmocka_unit_test(the_reason_of_a_stop_is_worded_from_its_code),
        cmocka_unit_test(each_worded_reason_is_a_refusal),
        cmocka_unit_test(a_nominee_and_a_postponed_author_read_what_they_can_do),
        cmocka_unit_test(the_keys_of_a_room_have_words),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
