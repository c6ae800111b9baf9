/* Tests the commands delegation.set and delegation.end, and the query delegation.list. Which
 * ballots count for whom is tested by the vectors in test_machine_methods.c. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"

#define RULES 4u

static struct machine_fixture fixture;

static void admit(const char *id)
{
    machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", id, machine_key(id));
}

static void open_poll(const char *id)
{
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': '%s', 'title': 'Poll', 'open_for_ms': 100000, 'category': 'technical', "
               "'delegation': {}, 'questions': [{'id': 'q', 'title': 'Q', 'policy': "
               "'simple-majority'}]}",
               id);
}

static void admit_three(void)
{
    admit("ann");
    admit("bob");
    admit("cyd");
}

/* Expects the last batch to have emitted one event, about a delegation of ann. */
static void expect_event(const char *to, const char *scope)
{
    assert_int_equal(json_array_size(fixture.events), 1);
    machine_expect_at(fixture.events, "0.type", "'delegation.changed'");
    machine_expect_at(fixture.events, "0.member", "'ann'");
    machine_expect_at(fixture.events, "0.to", "'%s'", to);
    machine_expect_at(fixture.events, "0.scope", "'%s'", scope);
}

/* Expects the places of the items in a list, in their order. */
static void expect_places(const char *params, const char *places)
{
    json_t *answer = machine_ask(&fixture, "delegation.list", "%s", params);
    json_t *found = json_array();
    size_t i;
    const json_t *item;
    json_array_foreach(json_object_get(answer, "items"), i, item)
    {
        json_array_append(found, json_object_get(item, "place"));
    }
    machine_expect(found, "%s", places);
    json_decref(found);
    json_decref(answer);
}

/* Lets bob and cyd vote, closes the poll, and expects ann's vote to be carried by `delegate`. */
static void expect_carried_by(const char *poll, const char *delegate)
{
    machine_ok(&fixture, "bob", "ballot.cast",
               "{'poll': '%s', 'answers': [{'q': 'q', 'a': 'yes'}]}", poll);
    machine_ok(&fixture, "cyd", "ballot.cast", "{'poll': '%s', 'answers': [{'q': 'q', 'a': 'no'}]}",
               poll);
    machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", poll);
    json_t *roll = machine_ask(&fixture, "poll.roll", "{'id': '%s'}", poll);
    machine_expect_at(roll, "items.1.member", "'ann'");
    machine_expect_at(roll, "items.1.carried_by", "%s", delegate);
    json_decref(roll);
}

static void a_delegation_is_set_replaced_and_ended(void **state)
{
    (void)state;
    admit_three();
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob', 'until': %llu}",
               (unsigned long long)(MACHINE_START_MS + HOUR_MS));
    expect_event("bob", "all");
    json_t *list = machine_ask(&fixture, "delegation.list", "{'member': 'ann'}");
    machine_expect(list,
                   "{'index': %llu, 'items': [{'place': 'ann/all', 'member': 'ann', 'to': 'bob', "
                   "'poll': null, 'category': null, 'until': %llu, 'index': %llu, 'time': %llu}], "
                   "'more': false}",
                   (unsigned long long)fixture.index,
                   (unsigned long long)(MACHINE_START_MS + HOUR_MS),
                   (unsigned long long)fixture.index, (unsigned long long)MACHINE_START_MS);
    json_decref(list);

    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'cyd'}");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob', 'category': 'technical'}");
    expect_event("bob", "category/technical");
    expect_places("{'member': 'ann'}", "['ann/all', 'ann/category/technical']");
    expect_places("{'to': 'bob'}", "['ann/category/technical']");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob', 'category': 'Technical'}");
    expect_event("bob", "category/technical");
    expect_places("{'to': 'bob'}", "['ann/category/technical']"); /* the same category */
    expect_places("{'to': 'cyd'}", "['ann/all']");

    machine_ok(&fixture, "ann", "delegation.end", "{'category': 'technical'}");
    expect_event("", "category/technical");
    expect_places("{'to': 'bob'}", "[]");
    open_poll("first");
    expect_carried_by("first", "'cyd'");
    machine_ok(&fixture, "ann", "delegation.end", "{}");
    expect_places("{'member': 'ann'}", "[]");
    open_poll("second");
    expect_carried_by("second", "null");
}

static void nobody_stops_a_wider_delegation(void **state)
{
    (void)state;
    admit_three();
    open_poll("lunch");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob'}");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': null, 'poll': 'lunch'}");
    expect_event("", "poll/lunch");
    json_t *list = machine_ask(&fixture, "delegation.list", "{'member': 'ann'}");
    machine_expect_at(list, "items.1.to", "null");
    machine_expect_at(list, "items.1.poll", "'lunch'");
    json_decref(list);
    expect_carried_by("lunch", "null");
}

/* A delegation still counts at the time of its `until`. After that, nobody votes for ann, because
 * she has no wider delegation. */
static void a_delegation_expires(void **state)
{
    (void)state;
    admit_three();
    unsigned long long until_ms = MACHINE_START_MS + 1000;
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob', 'until': %llu}", until_ms);
    open_poll("early");
    open_poll("late");
    fixture.time_ms = until_ms;
    expect_places("{'member': 'ann'}", "['ann/all']");
    expect_carried_by("early", "'bob'");
    fixture.time_ms = until_ms + 1;
    expect_carried_by("late", "null");
    expect_places("{'member': 'ann'}", "[]");
    expect_places("{'to': 'bob'}", "[]");
    machine_refused(&fixture, "bad_value", "ann", "delegation.set", "{'to': 'bob', 'until': %llu}",
                    until_ms + 1);
}

/* A delegation up to the deadline of a poll counts, however late the closing entry is. One that
 * ends a moment earlier does not. */
static void a_delegation_until_the_deadline(void **state)
{
    (void)state;
    unsigned long long deadline_ms = MACHINE_START_MS + 100000;
    admit_three();
    open_poll("lunch");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'cyd', 'until': %llu}", deadline_ms);
    machine_ok(&fixture, "bob", "delegation.set", "{'to': 'cyd', 'until': %llu}", deadline_ms - 1);
    machine_ok(&fixture, "cyd", "ballot.cast",
               "{'poll': 'lunch', 'answers': [{'q': 'q', 'a': 'no'}]}");
    fixture.time_ms = deadline_ms + 5000;
    assert_int_equal(machine_close_due(&fixture), 1);
    json_t *roll = machine_ask(&fixture, "poll.roll", "{'id': 'lunch'}");
    machine_expect_at(roll, "items.1.carried_by", "'cyd'");
    machine_expect_at(roll, "items.2.carried_by", "null");
    json_decref(roll);
}

/* After the deadline everybody can read the ballots. So nobody can change a delegation until the
 * poll has its closing entry. */
static void no_delegation_after_the_deadline(void **state)
{
    (void)state;
    admit_three();
    open_poll("lunch");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob'}");
    fixture.time_ms = MACHINE_START_MS + 100000;
    machine_ok(&fixture, "cyd", "delegation.set", "{'to': 'bob'}");
    fixture.time_ms++;
    machine_refused(&fixture, "poll_closed", "ann", "delegation.set", "{'to': 'cyd'}");
    machine_refused(&fixture, "poll_closed", "ann", "delegation.set",
                    "{'to': 'cyd', 'category': 'technical'}");
    machine_refused(&fixture, "poll_closed", "ann", "delegation.end", "{}");
    assert_int_equal(machine_close_due(&fixture), 1);
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'cyd'}");
}

/* After log time was set back, a delegation is in force again until log time has caught up. */
static void log_time_decides(void **state)
{
    (void)state;
    admit_three();
    unsigned long long until_ms = MACHINE_START_MS + HOUR_MS;
    fixture.time_ms = until_ms - 1;
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob', 'until': %llu}", until_ms);
    fixture.time_ms = until_ms + 1;
    machine_ok(&fixture, "chair", "member.update", "{'id': 'cyd', 'weight': 1}");
    expect_places("{'member': 'ann'}", "[]");
    machine_set_back(&fixture, 1000);
    assert_true(machine_now(&fixture) < until_ms);
    open_poll("poll");
    expect_places("{'member': 'ann'}", "['ann/all']");
    expect_carried_by("poll", "'bob'");
}

static void faults_are_refused(void **state)
{
    (void)state;
    admit_three();
    open_poll("lunch");
    machine_refused(&fixture, "bad_value", "ann", "delegation.set", "{'to': 'ann'}");
    machine_refused(&fixture, "unknown_member", "ann", "delegation.set", "{'to': 'dan'}");
    machine_refused(&fixture, "bad_request", "ann", "delegation.set", "{}");
    machine_refused(&fixture, "bad_request", "ann", "delegation.set", "{'to': 5}");
    machine_refused(&fixture, "bad_value", "ann", "delegation.set",
                    "{'to': 'bob', 'poll': 'lunch', 'category': 'technical'}");
    machine_refused(&fixture, "bad_value", "ann", "delegation.set",
                    "{'to': 'bob', 'category': 'two words'}");
    machine_refused(&fixture, "unknown_poll", "ann", "delegation.set",
                    "{'to': 'bob', 'poll': 'dinner'}");
    machine_refused(&fixture, "not_found", "ann", "delegation.end", "{}");
    machine_refused(&fixture, "not_found", "ann", "delegation.end", "{'poll': 'lunch'}");
    machine_refused(&fixture, "bad_value", "ann", "delegation.end",
                    "{'poll': 'lunch', 'category': 'technical'}");
    admit("eve"); /* after the poll has opened */
    machine_refused(&fixture, "not_on_roll", "eve", "delegation.set",
                    "{'to': 'bob', 'poll': 'lunch'}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'suspended'}");
    machine_refused(&fixture, "bad_value", "ann", "delegation.set", "{'to': 'bob'}");
}

static void a_closed_poll_ends_its_delegations(void **state)
{
    (void)state;
    admit_three();
    open_poll("lunch");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob', 'poll': 'lunch'}");
    expect_places("{'to': 'bob'}", "['ann/poll/lunch']");
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'lunch'}");
    expect_places("{'to': 'bob'}", "[]");
    machine_refused(&fixture, "poll_closed", "ann", "delegation.set",
                    "{'to': 'bob', 'poll': 'lunch'}");
}

static void a_revoked_member_has_no_delegations(void **state)
{
    (void)state;
    admit_three();
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob'}");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'cyd', 'category': 'technical'}");
    machine_ok(&fixture, "bob", "delegation.set", "{'to': 'ann'}");
    machine_ok(&fixture, "chair", "member.revoke", "{'id': 'ann', 'reason': 'The key was stolen'}");
    expect_places("{'member': 'ann'}", "[]");
    expect_places("{'to': 'cyd'}", "[]");
    expect_places("{'to': 'ann'}", "['bob/all']"); /* bob sees it and can choose another delegate */
}

/* Delegations without an effect make room for others. */
static void delegations_are_limited(void **state)
{
    (void)state;
    admit_three();
    open_poll("lunch");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob', 'poll': 'lunch'}");
    for (unsigned i = 1; i < LIMIT_DELEGATIONS; i++) {
        machine_add(&fixture, "ann", "delegation.set", "{'to': 'bob', 'category': 'c%03u'}", i);
    }
    machine_apply_batch(&fixture, NULL);
    machine_refused(&fixture, "limit_reached", "ann", "delegation.set", "{'to': 'bob'}");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'cyd', 'category': 'c001'}");
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'lunch'}");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob'}");
    machine_refused(&fixture, "limit_reached", "ann", "delegation.set",
                    "{'to': 'bob', 'category': 'c000'}");
}

/* Reads both lists in pages of two. */
static void lists_have_pages(void **state)
{
    (void)state;
    admit_three();
    admit("dan");
    machine_ok(&fixture, "dan", "delegation.set", "{'to': 'bob'}");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob', 'category': 'b'}");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob', 'category': 'a'}");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'bob'}");
    expect_places("{'member': 'ann', 'limit': 2}", "['ann/all', 'ann/category/a']");
    expect_places("{'member': 'ann', 'limit': 2, 'after': 'ann/category/a'}", "['ann/category/b']");
    json_t *first = machine_ask(&fixture, "delegation.list", "{'to': 'bob', 'limit': 3}");
    machine_expect_at(first, "more", "true");
    json_decref(first);
    expect_places("{'to': 'bob', 'limit': 3}", "['ann/all', 'ann/category/a', 'ann/category/b']");
    json_t *last = machine_ask(&fixture, "delegation.list",
                               "{'to': 'bob', 'limit': 3, 'after': 'ann/category/b'}");
    machine_expect_at(last, "more", "false");
    machine_expect_at(last, "items.0.place", "'dan/all'");
    json_decref(last);

    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "delegation.list", "{}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "delegation.list",
                        "{'member': 'ann', 'to': 'bob'}");
    static const char *const places[] = {"ann", "ann/", "ann/poll/", "ann/every"};
    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
        machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "delegation.list",
                            "{'member': 'ann', 'after': '%s'}", places[i]);
    }
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_MEMBER, "delegation.list", "{'member': 'zoe'}");
}

static void earlier_versions_have_no_delegations(void **state)
{
    (void)state;
    admit_three();
    machine_refused(&fixture, "unknown_kind", "ann", "delegation.set", "{'to': 'bob'}");
    machine_refused(&fixture, "unknown_kind", "ann", "delegation.end", "{}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(a_delegation_is_set_replaced_and_ended, &fixture, RULES),
        MACHINE_TEST(nobody_stops_a_wider_delegation, &fixture, RULES),
        MACHINE_TEST(a_delegation_expires, &fixture, RULES),
        MACHINE_TEST(a_delegation_until_the_deadline, &fixture, RULES),
        MACHINE_TEST(no_delegation_after_the_deadline, &fixture, RULES),
        MACHINE_TEST(log_time_decides, &fixture, RULES),
        MACHINE_TEST(faults_are_refused, &fixture, RULES),
        MACHINE_TEST(a_closed_poll_ends_its_delegations, &fixture, RULES),
        MACHINE_TEST(a_revoked_member_has_no_delegations, &fixture, RULES),
        MACHINE_TEST(delegations_are_limited, &fixture, RULES),
        MACHINE_TEST(lists_have_pages, &fixture, RULES),
        MACHINE_TEST(earlier_versions_have_no_delegations, &fixture, 2),
        MACHINE_TEST(earlier_versions_have_no_delegations, &fixture, 3),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
