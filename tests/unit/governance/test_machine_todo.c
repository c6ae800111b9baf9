/* Tests the to-do list of members (the query `todo`), and what poll.waiting shares with it. The
 * expected quorums were counted by hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"

static struct machine_fixture fixture;

#define POLL_MS 8000u

/* Opens a poll of eight seconds with the questions in `questions`. */
static void open_poll(const char *id, const char *questions)
{
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': '%s', 'title': 'The %s', 'open_for_ms': %u, 'questions': [%s]}", id, id,
               POLL_MS, questions);
}

static void admit(const char *id)
{
    machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", id, machine_key(id));
}

/* Expects the kinds and ids of a member's items, as one text "vote:lunch quorum:lunch". */
static void expect_todo(const char *member, const char *expected)
{
    char text[1024] = "";
    json_t *answer = machine_ask(&fixture, "todo", "{'member': '%s'}", member);
    size_t i;
    json_t *item;
    json_array_foreach(machine_at(answer, "items"), i, item)
    {
        size_t size = strlen(text);
        snprintf(text + size, sizeof text - size, "%s%s:%s", i == 0 ? "" : " ",
                 json_string_value(json_object_get(item, "kind")),
                 json_string_value(json_object_get(item, "id")));
    }
    assert_string_equal(text, expected);
    machine_expect_at(answer, "more", "false");
    json_decref(answer);
}

static void vote(const char *member, const char *poll, const char *answers)
{
    machine_ok(&fixture, member, "ballot.cast", "{'poll': '%s', 'answers': [%s]}", poll, answers);
}

/* Advances log time, by an entry without commands. */
static void pass_time(uint64_t ms)
{
    fixture.time_ms += ms;
    machine_apply_batch(&fixture, NULL);
}

#define YES_NO "{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}"

static void the_soonest_deadline_comes_first(void **state)
{
    (void)state;
    admit("ann");
    expect_todo("ann", "");
    open_poll("b", YES_NO);
    fixture.time_ms += 1000;
    open_poll("a", YES_NO);
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'c', 'title': 'C', 'open_for_ms': 3000, 'questions': [" YES_NO "]}");
    admit("bob"); /* on no roll */
    expect_todo("ann", "vote:c vote:b vote:a");
    expect_todo("bob", "");
    json_t *answer = machine_ask(&fixture, "todo", "{'member': 'ann', 'limit': 1}");
    machine_expect(machine_at(answer, "items"),
                   "[{'kind': 'vote', 'id': 'c', 'on': '', 'title': 'C', 'detail': '', 'since': "
                   "1001000, 'due': 1004000}]");
    machine_expect_at(answer, "more", "true");
    json_decref(answer);
    vote("ann", "b", "{'q': 'q', 'a': 'no'}");
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'c', 'reason': 'r'}");
    expect_todo("ann", "vote:a");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_MEMBER, "todo", "{'member': 'eve'}");
}

static void nothing_waits_for_a_revoked_key(void **state)
{
    (void)state;
    admit("ann");
    admit("bob");
    open_poll("lunch", YES_NO);
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'suspended'}");
    machine_ok(&fixture, "chair", "member.revoke", "{'id': 'ann'}");
    expect_todo("ann", "");
    expect_todo("bob", "vote:lunch"); /* the roll is frozen */
    json_t *answer = machine_ask(&fixture, "poll.waiting", "{'member': 'ann'}");
    machine_expect_at(answer, "items", "[]");
    json_decref(answer);
    answer = machine_ask(&fixture, "poll.waiting", "{'member': 'bob'}");
    machine_expect_at(answer, "items.0.id", "'lunch'");
    json_decref(answer);
}

static void chairs_see_polls_without_a_quorum(void **state)
{
    (void)state;
    static const char *const people[] = {"ann", "bob", "cid", "dan", "eve", "fay"};
    for (size_t i = 0; i < 6; i++) {
        admit(people[i]);
    }
    /* Three fifths of the seven members with the chair are 4.2, so five must answer. Half of their
     * weight is 3.5, so answers must have a weight of 4. */
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'free', 'policy': {'method': 'yesno', 'pass': [1, 2, '>']}}");
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'most', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], 'quorum': [3, 5, "
               "'heads']}}");
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'half', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], 'quorum': [1, 2, "
               "'weight']}}");
    open_poll("lunch", "{'id': 'soup', 'title': 'S', 'policy': 'most'}, "
                       "{'id': 'tea', 'title': 'T', 'policy': 'most'}");
    open_poll("move", "{'id': 'q', 'title': 'Q', 'policy': 'half'}");
    open_poll("none", "{'id': 'q', 'title': 'Q', 'policy': 'free'}");
    for (size_t i = 0; i < 3; i++) {
        static const char *const polls[] = {"lunch", "move", "none"};
        machine_ok(&fixture, "chair", "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': '%s', 'a': 'abstain'}]}", polls[i],
                   i == 0 ? "tea" : "q");
    }
    vote("ann", "lunch", "{'q': 'soup', 'a': 'no'}, {'q': 'tea', 'a': 'no'}");
    pass_time(5999);
    expect_todo("chair", "");
    pass_time(1);
    expect_todo("chair", "quorum:lunch quorum:move");
    expect_todo("bob", "vote:lunch vote:move vote:none");
    json_t *answer = machine_ask(&fixture, "todo", "{'member': 'chair'}");
    machine_expect_at(answer, "items.0.detail",
                      "'soup: 4 answers are missing, and 1 more question has no quorum'");
    machine_expect_at(answer, "items.0.since", "1006000");
    machine_expect_at(answer, "items.0.due", "1008000");
    machine_expect_at(answer, "items.1.detail", "'answers with a weight of 3 are missing'");
    json_decref(answer);

    for (size_t i = 1; i < 4; i++) {
        vote(people[i], "lunch", "{'q': 'soup', 'a': 'no'}, {'q': 'tea', 'a': 'no'}");
        vote(people[i], "move", "{'q': 'q', 'a': 'no'}");
    }
    answer = machine_ask(&fixture, "todo", "{'member': 'chair'}");
    machine_expect_at(answer, "items.0.detail", "'soup: 1 answer is missing'");
    json_decref(answer);
    expect_todo("chair", "quorum:lunch");
    vote("eve", "lunch", "{'q': 'soup', 'a': 'no'}");
    expect_todo("chair", "");
}

#define TEST(name_) MACHINE_TEST(name_, &fixture, 4)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_soonest_deadline_comes_first),
        TEST(nothing_waits_for_a_revoked_key),
        TEST(chairs_see_polls_without_a_quorum),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
