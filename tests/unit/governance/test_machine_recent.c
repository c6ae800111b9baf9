/* Tests the order `recent` of lists, and ballot.list with `brief`. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "common/json/convert.h"
#include "unit/support/machine_fixture.h"

#define TEXT_BYTES 512u

static struct machine_fixture fixture;

/* Lets a second pass. Returns the time of the next batch. */
static unsigned long long later(void)
{
    fixture.time_ms += 1000;
    return machine_now(&fixture);
}

static void add_poll(const char *id)
{
    machine_add(&fixture, "chair", "poll.open",
                "{'id': '%s', 'title': 'T', 'open_for_ms': 3600000, 'questions': ["
                "{'id': 'y', 'title': 'Y', 'policy': 'simple-majority'},"
                "{'id': 'x', 'title': 'X', 'policy': 'simple-majority'}]}",
                id);
}

static void open_poll(const char *id)
{
    add_poll(id);
    machine_apply_batch(&fixture, NULL);
    (void)later();
}

/* Applies a command whose body has only an id, and lets a second pass. */
static void act(const char *kind, const char *id, const char *more)
{
    machine_ok(&fixture, "chair", kind, "{'id': '%s'%s}", id, more);
    (void)later();
}

/* Appends the items of a page to `text`, and writes the params of the next page to `after`. Returns
 * whether there is one. */
static bool read_page(const char *method, const char *params, int limit, char text[TEXT_BYTES],
                      char after[TEXT_BYTES])
{
    json_t *page =
        machine_ask(&fixture, method, "{%s%s'recent': true, 'limit': %d}", params, after, limit);
    const json_t *items = machine_at(page, "items");
    machine_expect_at(page, "recent", "true");
    for (size_t i = 0; i < json_array_size(items); i++) {
        const char *key = strcmp(method, "task.list") == 0 ? "title" : "id";
        size_t size = strlen(text);
        snprintf(text + size, TEXT_BYTES - size, "%s%s", size == 0 ? "" : " ",
                 convert_text(json_array_get(items, i), key));
    }
    bool more = convert_bool(page, "more");
    assert_int_equal(more, json_object_get(page, "next") != NULL);
    snprintf(after, TEXT_BYTES, "'after': '%s', ", convert_text(page, "next"));
    json_decref(page);
    return more;
}

/* Expects the same items with pages of every size. `format` is "" or ends with a comma. */
__attribute__((format(printf, 3, 4))) static void expect(const char *expected, const char *method,
                                                         const char *format, ...)
{
    char params[TEXT_BYTES];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(params, sizeof params, format, arguments);
    va_end(arguments);
    for (int limit = 1; limit <= 7; limit++) {
        char text[TEXT_BYTES] = "";
        char after[TEXT_BYTES] = "";
        for (int pages = 1; read_page(method, params, limit, text, after); pages++) {
            assert_in_range(pages, 1, 10);
        }
        assert_string_equal(text, expected);
    }
}

/* Makes polls and proposals. Returns the time at which poll a was cancelled. */
static unsigned long long make_history(void)
{
    open_poll("c");
    open_poll("a");
    open_poll("e");
    open_poll("b");
    open_poll("d");
    act("proposal.submit", "Q", ", 'title': 'T', 'body': ''");
    act("proposal.submit", "S", ", 'title': 'T', 'body': ''");
    act("poll.close", "d", "");
    unsigned long long cancelled_ms = later();
    act("poll.cancel", "a", ", 'reason': 'R'");
    act("poll.close", "c", "");
    act("proposal.submit", "P", ", 'title': 'T', 'body': ''");
    act("proposal.submit", "R", ", 'title': 'T', 'body': ''");
    act("proposal.withdraw", "R", "");
    act("proposal.withdraw", "Q", "");
    return cancelled_ms;
}

static void expect_history(unsigned long long cancelled_ms)
{
    expect("c d", "poll.list", "'state': 'closed',");
    expect("c/x c/y a/x a/y d/x d/y", "decision.list", " ");
    expect("c/x c/y a/x a/y", "decision.list", "'since': %llu,", cancelled_ms);
    expect("c/x c/y", "decision.list", "'since': %llu,", cancelled_ms + 1);
    expect("P S R Q", "proposal.list", " ");
    expect("R Q", "proposal.list", "'stage': 'withdrawn',");
    expect("P R", "proposal.list", "'since': %llu,", cancelled_ms);
    expect("S", "proposal.list", "'search': 's',");
    expect("d/x d/y", "decision.list", "'until': %llu,", cancelled_ms);
    expect("a/x a/y", "decision.list", "'since': %llu, 'until': %llu,", cancelled_ms,
           cancelled_ms + 1);
    expect("S Q", "proposal.list", "'until': %llu,", cancelled_ms);
    expect("", "proposal.list", "'until': 0,");
}

static void open_items_come_first_and_then_the_newest(void **state)
{
    (void)state;
    unsigned long long cancelled_ms = make_history();
    expect_history(cancelled_ms);
    expect("b e c a d", "poll.list", " ");
    expect("b e", "poll.list", "'state': 'open',");
    expect("b e c a", "poll.list", "'since': %llu,", cancelled_ms);
    expect("b e", "poll.list", "'since': %llu,", later());
    expect("b e a d", "poll.list", "'until': %llu,", cancelled_ms + 1);
    expect("b e", "poll.list", "'until': 0,");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "poll.list",
                        "{'recent': true, 'after': 'b'}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "poll.list",
                        "{'recent': true, 'after': '0000000000000000000000000z'}");
}

static void an_upgrade_adds_the_earlier_items(void **state)
{
    (void)state;
    unsigned long long cancelled_ms = make_history();
    json_t *page = machine_ask(&fixture, "poll.list", "{'recent': true}");
    assert_null(json_object_get(page, "recent"));
    machine_expect_at(page, "items.0.id", "'a'");
    json_decref(page);
    add_poll("f"); /* in the same batch as the upgrade */
    machine_add(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
    machine_apply_batch(&fixture, NULL);
    expect_history(cancelled_ms);
    expect("f b e c a d", "poll.list", " ");
    act("poll.close", "b", "");
    act("proposal.withdraw", "P", "");
    expect("f e b c a d", "poll.list", " ");
    expect("S R P Q", "proposal.list", " ");
}

static void a_page_continues_although_its_last_item_has_moved(void **state)
{
    (void)state;
    char text[TEXT_BYTES] = "";
    char after[TEXT_BYTES] = "";
    (void)make_history();
    assert_true(read_page("poll.list", "", 1, text, after));
    act("poll.close", "b", "");
    assert_false(read_page("poll.list", "", 10, text, after));
    assert_string_equal(text, "b e b c a d");
}

static void tasks_are_sorted_by_their_last_change(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    act("proposal.submit", "P", ", 'title': 'T', 'body': ''");
    act("proposal.submit", "Q", ", 'title': 'T', 'body': ''");
    for (int i = 1; i <= 4; i++) {
        machine_ok(&fixture, "chair", "task.add",
                   "{'on': 'proposal/%s', 'title': 't%d', 'owner': '%s'}", i == 2 ? "Q" : "P", i,
                   i == 3 ? "ann" : "chair");
    }
    unsigned long long done_ms = later();
    machine_ok(&fixture, "chair", "task.update", "{'task': 4, 'status': 'done'}");
    (void)later();
    machine_ok(&fixture, "chair", "task.update", "{'task': 1, 'owner': 'ann'}");
    expect("t1 t3 t2 t4", "task.list", " ");
    expect("t1 t4", "task.list", "'since': %llu,", done_ms);
    expect("t1 t3", "task.list", "'owner': 'ann',");
    expect("t2 t4", "task.list", "'owner': 'chair',");
    expect("t1 t3", "task.list", "'on': 'proposal/P', 'unfinished': true,");
}

static void meetings_are_sorted_by_their_end(void **state)
{
    (void)state;
    static const char *const calls[][2] = {
        {"b", "never"}, {"w", "weekly"}, {"a", "never"}, {"c", "never"}};
    unsigned long long start_ms = machine_now(&fixture);
    for (unsigned i = 0; i < 4; i++) {
        machine_ok(&fixture, "chair", "meeting.call",
                   "{'id': '%s', 'title': 'T', 'at': %llu, 'for_ms': 1000, 'repeat': '%s'}",
                   calls[i][0], start_ms + (i + 1) * HOUR_MS, calls[i][1]);
    }
    expect("w c a b", "meeting.list", " ");
    act("meeting.cancel", "c", "");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'b', 'at': %llu}",
               start_ms + 9 * HOUR_MS);
    expect("w b a c", "meeting.list", " ");
    expect("w b", "meeting.list", "'since': %llu,", start_ms + 4 * HOUR_MS);
}

static void a_brief_ballot_has_no_rationale(void **state)
{
    (void)state;
    open_poll("a");
    machine_ok(&fixture, "chair", "ballot.cast",
               "{'poll': 'a', 'answers': [{'q': 'x', 'a': 'no', 'why': 'Because'}]}");
    json_t *whole = machine_ask(&fixture, "ballot.list", "{'poll': 'a'}");
    json_t *brief = machine_ask(&fixture, "ballot.list", "{'poll': 'a', 'brief': true}");
    machine_expect_at(whole, "items.0.answers.0.why", "'Because'");
    machine_expect_at(brief, "items.0.answers",
                      "[{'q': 'x', 'a': 'no', 'veto': false, 'review': null, 'why': null}]");
    json_decref(whole);
    json_decref(brief);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(open_items_come_first_and_then_the_newest, &fixture, STATE_VERSION_4),
        MACHINE_TEST(an_upgrade_adds_the_earlier_items, &fixture, STATE_VERSION_3),
        MACHINE_TEST(a_page_continues_although_its_last_item_has_moved, &fixture, STATE_VERSION_4),
        MACHINE_TEST(tasks_are_sorted_by_their_last_change, &fixture, STATE_VERSION_4),
        MACHINE_TEST(meetings_are_sorted_by_their_end, &fixture, STATE_VERSION_4),
        MACHINE_TEST(a_brief_ballot_has_no_rationale, &fixture, STATE_VERSION_3),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
