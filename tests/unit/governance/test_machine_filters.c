/* member.count, and the filters with which pages avoid reading whole lists. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"

static struct machine_fixture fixture;

/* Admits the people m1, m2 and so on. Each has their number as weight, and in their name. */
static void admit(unsigned count)
{
    for (unsigned i = 1; i <= count; i++) {
        char id[16];
        (void)snprintf(id, sizeof id, "m%u", i);
        machine_add(&fixture, "chair", "member.admit",
                    "{'id':'%s','key':'%s','name':'Voter %u','kind':'person','weight':%u}", id,
                    machine_key(id), i, i);
    }
    machine_apply_batch(&fixture, NULL);
}

/* Expects a query to answer with items that have these values in `field`. */
static void expect_items(const char *method, const char *params, const char *field,
                         const char *expected)
{
    json_t *page = machine_ask(&fixture, method, "%s", params);
    json_t *items = json_object_get(page, "items");
    json_t *values = json_array();
    for (size_t i = 0; i < json_array_size(items); i++) {
        json_array_append(values, json_object_get(json_array_get(items, i), field));
    }
    machine_expect(values, "%s", expected);
    json_decref(values);
    json_decref(page);
}

static void members_are_counted_by_status(void **state)
{
    (void)state;
    admit(5);
    machine_ok(&fixture, "chair", "member.revoke", "{'id':'m1'}");
    json_t *page = machine_ask(&fixture, "member.count", "{'status':'active','named':'voter'}");
    machine_expect_at(page, "items",
                      "[{'status':'active','kind':'person','invitation':'none','members':4,"
                      "'weight':14,'lightest':2,'heaviest':5}]");
    json_decref(page);
    expect_items("member.count", "{'status':'revoked'}", "members", "[1]");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "member.count", "{'status':7}");
}

/* A call compares at most 4,096 pairs of a member and a name, so 50 names allow 81 members. */
static void many_names_make_pages_shorter(void **state)
{
    (void)state;
    char names[1024] = "";
    admit(100);
    for (size_t i = 1, size = 0; i <= 50; i++) {
        size += (size_t)snprintf(names + size, sizeof names - size, "%s'Voter %zu'",
                                 i == 1 ? "" : ",", 2 * i);
    }
    json_t *page = machine_ask(&fixture, "member.count", "{'any_name':[%s]}", names);
    machine_expect_at(page, "next", "'m80'"); /* the chair is the first member */
    machine_expect_at(page, "items.0.members", "40");
    json_decref(page);
    page = machine_ask(&fixture, "member.count", "{'any_name':[%s],'after':'m80'}", names);
    machine_expect_at(page, "more", "false");
    machine_expect_at(page, "items.0.members", "10");
    json_decref(page);
}

static void vote_at(uint64_t time_ms, const char *voter)
{
    fixture.time_ms = time_ms;
    machine_ok(&fixture, voter, "ballot.cast", "{'poll':'p','answers':[{'q':'q','a':'yes'}]}");
}

static void ballots_are_selected_by_time_and_electors_by_absence(void **state)
{
    (void)state;
    admit(4);
    machine_ok(&fixture, "chair", "poll.open",
               "{'id':'p','title':'P','open_for_ms':3600000,"
               "'questions':[{'id':'q','title':'Q','policy':'simple-majority'}]}");
    vote_at(2000000, "m3");
    vote_at(2001000, "m1");
    vote_at(2002000, "chair");
    expect_items("ballot.list", "{'poll':'p','since':2001000}", "member", "['chair','m1']");
    expect_items("ballot.list", "{'poll':'p','until':2001000}", "member", "['m3']");
    expect_items("poll.roll", "{'id':'p','missing':true}", "member", "['m2','m4']");
}

#define TEST(name) MACHINE_TEST(name, &fixture, 5)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(members_are_counted_by_status),
        TEST(many_names_make_pages_shorter),
        TEST(ballots_are_selected_by_time_and_electors_by_absence),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
