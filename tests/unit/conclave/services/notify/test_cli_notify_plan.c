/* Tests which messages `conclave notify` sends to a member and when, with a virtual clock. The
 * times were converted by hand. In Berlin, summer time ended on Sunday, 25 October 2026, and begins
 * on Sunday, 28 March 2027, both at 01:00 UTC (tz database, rule EU). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "client/answer/format.h"
#include "tools/conclave/services/notify/plan.h"

#define TEXT_BYTES 512u

static struct recipient ada;
static struct plan_told told;

static uint64_t at(const char *time)
{
    uint64_t time_ms = 0;
    assert_true(format_parse_time(time, &time_ms));
    return time_ms;
}

static int start(void **state)
{
    (void)state;
    recipient_init(&ada);
    told = (struct plan_told){.items = json_object()};
    assert_true(hours_use_zone("Europe/Berlin"));
    return 0;
}

static int end(void **state)
{
    (void)state;
    json_decref(told.items);
    return 0;
}

/* Returns a to-do list with one vote for each "id=deadline" in `votes`. The deadline "-" stands for
 * none. */
static json_t *list_of(const char *votes)
{
    json_t *items = json_array();
    char id[32];
    char due[32];
    for (int size = 0; sscanf(votes, " %31[^=]=%31s%n", id, due, &size) == 2; votes += size) {
        char due_ms[32];
        (void)snprintf(due_ms, sizeof due_ms, "%" PRIu64, strcmp(due, "-") == 0 ? 0 : at(due));
        assert_int_equal(json_array_append_new(items, json_pack("{s:s, s:s, s:s, s:s, s:s}", "kind",
                                                                "vote", "on", "", "id", id, "since",
                                                                "1000", "due", due_ms)),
                         0);
    }
    return json_pack("{s:o, s:b}", "items", items, "more", 0);
}

/* Makes the plan for this time. Expects these messages, such as "new:lunch reminder:tea", and this
 * time of the next plan (NULL: none). The next plan then assumes that the messages were sent. */
static void expect(const char *time, const char *votes, const char *sent, const char *wake)
{
    char text[TEXT_BYTES] = "";
    struct plan plan;
    json_t *answer = list_of(votes);
    struct scope scope = {0};
    assert_true(plan_make(&ada, answer_borrow(&scope, answer), &told, at(time), &plan));
    size_t i;
    json_t *item;
    json_array_foreach(plan.items, i, item)
    {
        size_t size = strlen(text);
        (void)snprintf(text + size, sizeof text - size, "%s%s:%s", i == 0 ? "" : " ",
                       json_string_value(json_object_get(item, "change")),
                       json_string_value(json_object_get(item, "id")));
    }
    assert_string_equal(text, sent);
    assert_int_equal(plan.wake_ms, wake == NULL ? UINT64_MAX : at(wake));
    json_decref(told.items);
    told = plan.told;
    plan.told.items = NULL;
    plan_close(&plan);
    scope_clear(&scope);
    json_decref(answer);
}

static void an_item_is_told_when_new_and_before_its_deadline(void **state)
{
    (void)state;
    const char *votes = "tea=2026-12-10T12:00Z";
    expect("2026-12-07T10:00Z", votes, "new:tea", "2026-12-09T12:00Z");
    expect("2026-12-07T10:01Z", votes, "", "2026-12-09T12:00Z");
    expect("2026-12-09T12:00Z", votes, "reminder:tea", "2026-12-10T11:00Z");
    expect("2026-12-09T12:01Z", votes, "", "2026-12-10T11:00Z");
    expect("2026-12-10T11:00Z", votes, "reminder:tea", NULL);
    expect("2026-12-10T12:30Z", votes, "", NULL);
}

static void one_reminder_follows_a_pause(void **state)
{
    (void)state;
    expect("2026-12-07T10:00Z", "tea=2026-12-10T12:00Z", "new:tea", "2026-12-09T12:00Z");
    expect("2026-12-10T11:30Z", "tea=2026-12-10T12:00Z", "reminder:tea", NULL);
}

static void a_settled_item_is_not_told_again(void **state)
{
    (void)state;
    expect("2026-12-07T10:00Z", "tea=2026-12-10T12:00Z cake=-", "new:tea new:cake",
           "2026-12-09T12:00Z");
    expect("2026-12-09T12:00Z", "cake=-", "", NULL);
    assert_int_equal(json_object_size(told.items), 1);
}

static void a_new_deadline_has_reminders_of_its_own(void **state)
{
    (void)state;
    expect("2026-12-09T18:00Z", "tea=2026-12-10T12:00Z", "new:tea", "2026-12-10T11:00Z");
    expect("2026-12-09T19:00Z", "tea=2026-12-14T12:00Z", "", "2026-12-13T12:00Z");
    expect("2026-12-13T12:00Z", "tea=2026-12-14T12:00Z", "reminder:tea", "2026-12-14T11:00Z");
}

/* Makes the plan for this time and a meeting that begins at `begins`. Expects a message about a new
 * item if `is_new` is true, and otherwise no message. */
static void expect_meeting(const char *time, const char *begins, bool is_new)
{
    struct plan plan;
    json_t *answer = json_pack("{s:[{s:s, s:s, s:s, s:s, s:o}], s:b}", "items", "kind", "meeting",
                               "on", "meeting/weekly", "id", "weekly", "since", "1000", "due",
                               json_sprintf("%" PRIu64, at(begins)), "more", 0);
    struct scope scope = {0};
    assert_true(plan_make(&ada, answer_borrow(&scope, answer), &told, at(time), &plan));
    assert_int_equal(json_array_size(plan.items), is_new ? 1 : 0);
    if (is_new) {
        const json_t *change = json_object_get(json_array_get(plan.items, 0), "change");
        assert_string_equal(json_string_value(change), "new");
    }
    json_decref(told.items);
    told = plan.told;
    plan.told.items = NULL;
    plan_close(&plan);
    scope_clear(&scope);
    json_decref(answer);
}

static void each_occurrence_of_a_meeting_is_new(void **state)
{
    (void)state;
    expect_meeting("2026-12-07T17:00Z", "2026-12-14T16:00Z", true);
    expect_meeting("2026-12-07T18:00Z", "2026-12-14T16:00Z", false);
    expect_meeting("2026-12-08T18:00Z", "2026-12-15T15:00Z", true); /* the meeting was moved */
    expect_meeting("2026-12-15T16:01Z", "2026-12-22T15:00Z", true); /* the next occurrence */
}

/* The quiet hours from 22:00 to 07:00 in Berlin are from 21:00 to 06:00 UTC in winter. */
static void quiet_hours_delay_what_can_wait(void **state)
{
    (void)state;
    const char *votes = "tea=2026-12-24T12:00Z night=2026-12-08T05:30Z free=-";
    assert_true(hours_parse("22:00-07:00", &ada.quiet));
    expect("2026-12-07T22:00Z", votes, "new:night", "2026-12-08T04:30Z");
    expect("2026-12-08T04:30Z", votes, "reminder:night", "2026-12-08T06:00Z");
    expect("2026-12-08T05:59Z", "tea=2026-12-24T12:00Z free=-", "", "2026-12-08T06:00Z");
    expect("2026-12-08T06:00Z", "tea=2026-12-24T12:00Z free=-", "new:tea new:free",
           "2026-12-23T12:00Z");
}

static void quiet_hours_follow_daylight_saving_time(void **state)
{
    (void)state;
    assert_true(hours_parse("22:00-07:00", &ada.quiet));
    expect("2027-03-27T20:59Z", "a=-", "new:a", NULL);
    expect("2027-03-27T21:00Z", "a=- b=-", "", "2027-03-28T05:00Z"); /* 8 hours, not 9 */
    expect("2027-03-28T05:00Z", "a=- b=-", "new:b", NULL);
    expect("2026-10-24T20:00Z", "c=-", "", "2026-10-25T06:00Z"); /* 10 hours, not 9 */
    expect("2026-10-25T05:59Z", "c=-", "", "2026-10-25T06:00Z");
    expect("2026-10-25T06:00Z", "c=-", "new:c", NULL);
}

static void a_digest_has_everything_once_a_day(void **state)
{
    (void)state;
    assert_true(hours_parse_minute("08:00", &ada.digest));
    expect("2026-12-07T10:00Z", "tea=2026-12-24T12:00Z", "waits:tea", "2026-12-08T07:00Z");
    expect("2026-12-07T11:00Z", "tea=2026-12-24T12:00Z free=-", "", "2026-12-08T07:00Z");
    expect("2026-12-07T12:00Z", "soon=2026-12-07T20:00Z free=-", "new:soon", "2026-12-08T07:00Z");
    expect("2026-12-07T19:00Z", "soon=2026-12-07T20:00Z free=-", "", "2026-12-08T07:00Z");
    expect("2026-12-08T07:00Z", "tea=2026-12-24T12:00Z free=-", "waits:tea waits:free",
           "2026-12-09T07:00Z");
    expect("2026-12-09T07:00Z", "", "", "2026-12-10T07:00Z");
    expect("2026-12-09T09:00Z", "free=-", "", "2026-12-10T07:00Z");
}

static void a_digest_comes_once_when_clocks_change(void **state)
{
    (void)state;
    assert_true(hours_parse_minute("02:30", &ada.digest));
    told.digest_ms = at("2026-10-24T00:30Z");
    expect("2026-10-25T00:30Z", "a=-", "waits:a", "2026-10-26T01:30Z"); /* the first 02:30 */
    expect("2026-10-25T01:30Z", "a=-", "", "2026-10-26T01:30Z");        /* the second 02:30 */
    expect("2026-10-26T01:30Z", "a=-", "waits:a", "2026-10-27T01:30Z");
    told.digest_ms = at("2027-03-27T01:30Z");
    expect("2027-03-28T00:59Z", "a=-", "", "2027-03-28T01:00Z"); /* this day has no 02:30 */
    expect("2027-03-28T01:00Z", "a=-", "waits:a", "2027-03-29T00:30Z");
}

static void items_beyond_the_list_stay_told(void **state)
{
    (void)state;
    struct plan plan;
    expect("2026-12-07T10:00Z", "tea=2026-12-24T12:00Z", "new:tea", "2026-12-23T12:00Z");
    json_t *answer = json_pack("{s:[], s:b}", "items", "more", 1);
    struct scope scope = {0};
    assert_true(
        plan_make(&ada, answer_borrow(&scope, answer), &told, at("2026-12-07T11:00Z"), &plan));
    assert_int_equal(json_object_size(plan.told.items), 1);
    plan_close(&plan);
    scope_clear(&scope);
    json_decref(answer);
}

static void times_of_day_are_parsed(void **state)
{
    (void)state;
    static const char *const wrong[] = {
        "",    "22",          "22:00",       "22:00-",      "24:00-07:00",
        "8-9", "08:60-09:00", "08:00-08:00", "08:00-09:00x"};
    struct hours hours;
    assert_true(hours_parse("22:15 - 7:00", &hours));
    assert_int_equal(hours.from, 22 * 60 + 15);
    assert_int_equal(hours.until, 7 * 60);
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        assert_false(hours_parse(wrong[i], &hours));
    }
    assert_false(hours_use_zone("Europe/Berlln"));
    assert_true(hours_use_zone("Europe/Berlin"));
}

int main(void)
{
#define TEST(function_) cmocka_unit_test_setup_teardown(function_, start, end)
    const struct CMUnitTest tests[] = {
        TEST(an_item_is_told_when_new_and_before_its_deadline),
        TEST(one_reminder_follows_a_pause),
        TEST(a_settled_item_is_not_told_again),
        TEST(a_new_deadline_has_reminders_of_its_own),
        TEST(each_occurrence_of_a_meeting_is_new),
        TEST(quiet_hours_delay_what_can_wait),
        TEST(quiet_hours_follow_daylight_saving_time),
        TEST(a_digest_has_everything_once_a_day),
        TEST(a_digest_comes_once_when_clocks_change),
        TEST(items_beyond_the_list_stay_told),
        TEST(times_of_day_are_parsed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
