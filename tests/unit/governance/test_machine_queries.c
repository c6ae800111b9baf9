/* Tests lists, pages, filters and malformed queries. */
#include <conclave/limits.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "common/codec/writer.h"
#include "common/base/state_version.h"
#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"

/* Expects the values of `key` in all items of a list, read page by page, as one text "a b c". The
 * next page begins after the last item's `cursor`. */
static void expect_pages(const char *method, const char *params, const char *key,
                         const char *cursor, int limit, const char *expected)
{
    char text[4096] = "";
    char after[256] = "";
    for (int page = 0; page < 1000; page++) {
        json_t *answer = machine_ask(&fixture, method, "{%s%s 'limit': %d}", params, after, limit);
        const json_t *items = machine_at(answer, "items");
        size_t i;
        json_t *item;
        assert_true(json_array_size(items) <= (size_t)limit);
        json_array_foreach(items, i, item)
        {
            size_t size = strlen(text);
            snprintf(text + size, sizeof text - size, "%s%s", size == 0 ? "" : " ",
                     json_string_value(json_object_get(item, key)));
            snprintf(after, sizeof after, "'after': '%s',",
                     json_string_value(json_object_get(item, cursor)));
        }
        bool more = json_is_true(machine_at(answer, "more"));
        assert_true(!more || json_array_size(items) == (size_t)limit);
        machine_expect_at(answer, "index", "%llu", (unsigned long long)fixture.index);
        json_decref(answer);
        if (!more) {
            assert_string_equal(text, expected);
            return;
        }
    }
    fail_msg("the list does not end");
}

static void expect_all_pages(const char *method, const char *params, const char *key,
                             const char *cursor, const char *expected)
{
    for (int limit = 1; limit <= 6; limit++) {
        expect_pages(method, params, key, cursor, limit, expected);
    }
}

static void members_by_id(void **state)
{
    (void)state;
    static const char *const ids[] = {"m", "b", "a", "Z", "a-1"};
    for (size_t i = 0; i < 5; i++) {
        machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", ids[i],
                   machine_key(ids[i]));
    }
    expect_all_pages("member.list", "", "id", "id", "Z a a-1 b chair m");
    json_t *page = machine_ask(&fixture, "member.list", "{'after': 'zz'}");
    machine_expect(page, "{'index': 6, 'items': [], 'more': false}");
    json_decref(page);
    /* `after` may be an unknown id */
    page = machine_ask(&fixture, "member.list", "{'after': 'a.', 'limit': 1}");
    machine_expect_at(page, "items.0.id", "'b'");
    json_decref(page);
}

/* An accepted proposal is underway until the end of its track. */
static void proposals_underway(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "track.put",
               "{'id': 'quick', 'track': {'steps': [{'name': 'vote', 'kind': 'vote', 'policy': "
               "'simple-majority', 'open_for': 1000}, {'name': 'do', 'kind': 'work', 'within': "
               "1000}]}}");
    machine_ok(&fixture, "chair", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'body': '', 'track': 'quick'}");
    machine_ok(&fixture, "chair", "ballot.cast",
               "{'poll': 'a-vote', 'answers': [{'q': 'a', 'a': 'yes'}]}");
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'a-vote'}");
    expect_all_pages("proposal.list", "'underway': true, 'stage': 'accepted',", "id", "id", "a");
    static const char *const others[][2] = {
        {"c", "direct"}, {"a-1", "quick"}, {"B", "charter"}, {"b", "direct"}};
    for (size_t i = 0; i < 4; i++) {
        machine_ok(&fixture, "chair", "proposal.submit",
                   "{'id': '%s', 'title': 'T', 'body': '', 'track': '%s'}", others[i][0],
                   others[i][1]);
    }
    machine_ok(&fixture, "chair", "proposal.withdraw", "{'id': 'b'}");
    expect_all_pages("proposal.list", "'underway': true,", "id", "id", "B a a-1 c");
    expect_all_pages("proposal.list", "'underway': true, 'search': 'a-',", "id", "id", "a-1");
    machine_ok(&fixture, "chair", "proposal.move", "{'id': 'a', 'to': 'done', 'why': 'Done'}");
    expect_all_pages("proposal.list", "'underway': true,", "id", "id", "B a-1 c");
}

/* A page ends after LIMIT_PAGE_ITEMS proposals that it omits. Those that have ended do not count.
 */
static void underway_skips_the_past(void **state)
{
    (void)state;
    for (unsigned i = 0; i <= LIMIT_PAGE_ITEMS; i++) {
        machine_add(&fixture, "chair", "proposal.submit",
                    "{'id': 'a%04u', 'title': 'T', 'body': ''}", i);
    }
    machine_apply_batch(&fixture, NULL);
    json_t *page = machine_ask(&fixture, "proposal.list", "{'underway': true, 'search': 'a1000'}");
    machine_expect_at(page, "items", "[]");
    machine_expect_at(page, "more", "true");
    machine_expect_at(page, "next", "'a0999'");
    json_decref(page);
    for (unsigned i = 0; i < LIMIT_PAGE_ITEMS; i++) {
        machine_add(&fixture, "chair", "proposal.withdraw", "{'id': 'a%04u'}", i);
    }
    machine_apply_batch(&fixture, NULL);
    expect_pages("proposal.list", "'underway': true,", "id", "id", 1, "a1000");
}

static void a_brief_proposal_has_no_text(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "proposal.submit", "{'id': 'a', 'title': 'A', 'body': 'Text'}");
    json_t *proposal = machine_ask(&fixture, "proposal.get", "{'id': 'a', 'brief': true}");
    machine_expect_at(proposal, "title", "'A'");
    machine_expect_at(proposal, "body", "null");
    json_decref(proposal);
}

static void applicants_in_the_order_of_admission(void **state)
{
    (void)state;
    static const char *const ids[] = {"m", "b", "a", "c"};
    for (size_t i = 0; i < 4; i++) {
        machine_ok(&fixture, "chair", "member.admit",
                   "{'id': '%s', 'key': '%s', 'status': 'applicant'}", ids[i], machine_key(ids[i]));
    }
    machine_ok(&fixture, "chair", "member.update", "{'id': 'b', 'status': 'active'}");
    expect_all_pages("member.list", "'applicants': true,", "id", "id", "m a c");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_MEMBER, "member.list",
                        "{'applicants': true, 'after': 'zz'}");
}

static void lists_filter_by_state_and_stage(void **state)
{
    (void)state;
    for (int i = 0; i < 6; i++) {
        machine_ok(&fixture, "chair", "proposal.submit", "{'id': 'a%d', 'title': 'T', 'body': ''}",
                   i);
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': 'p%d', 'title': 'P', 'open_for_ms': 1000, "
                   "'questions': [{'id': 'q', 'proposal': 'a%d', 'policy': 'simple-majority'}]}",
                   i, i);
    }
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p1'}");
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'p2', 'reason': 'r'}");
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p4'}");
    expect_all_pages("poll.list", "", "id", "id", "p0 p1 p2 p3 p4 p5");
    expect_all_pages("poll.list", "'state': 'open',", "id", "id", "p0 p3 p5");
    expect_all_pages("poll.list", "'state': 'closed',", "id", "id", "p1 p4");
    expect_all_pages("poll.list", "'state': 'cancelled',", "id", "id", "p2");
    expect_all_pages("poll.list", "'newest': true,", "id", "id", "p5 p4 p3 p2 p1 p0");
    expect_all_pages("poll.list", "'newest': true, 'state': 'closed',", "id", "id", "p4 p1");
    expect_all_pages("proposal.list", "", "id", "id", "a0 a1 a2 a3 a4 a5");
    expect_all_pages("proposal.list", "'stage': 'voting',", "id", "id", "a0 a3 a5");
    expect_all_pages("proposal.list", "'stage': 'submitted',", "id", "id", "a1 a2 a4");
    expect_all_pages("proposal.list", "'stage': 'accepted',", "id", "id", "");
    expect_all_pages("proposal.list", "'search': 'A5',", "id", "id", "a5");
    expect_all_pages("proposal.list", "'search': 'CHAIR', 'stage': 'voting',", "id", "id",
                     "a0 a3 a5");
    expect_all_pages("proposal.list", "'search': 'chairs',", "id", "id", "");
    expect_all_pages("proposal.list", "'underway': true,", "id", "id", "a0 a1 a2 a3 a4 a5");
    expect_all_pages("decision.list", "", "id", "id", "p1/q p2/q p4/q");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "poll.list", "{'state': 'ajar'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_POLL, "poll.list",
                        "{'newest': true, 'after': 'p6'}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "proposal.list", "{'stage': 'central'}");
    json_t *list = machine_ask(&fixture, "poll.list", "{'limit': 1}");
    assert_null(json_object_get(json_array_get(machine_at(list, "items"), 0), "questions"));
    json_decref(list);
    list = machine_ask(&fixture, "proposal.list", "{'limit': 1}");
    assert_null(json_object_get(json_array_get(machine_at(list, "items"), 0), "body"));
    assert_null(json_object_get(json_array_get(machine_at(list, "items"), 0), "history"));
    json_decref(list);
}

/* Poll "a" closes at 1,001,000 ms and "b" at 1,002,000 ms. "c" stays open. The quorum is 2 of 4
 * members. */
static void polls_and_decisions_since_a_time(void **state)
{
    (void)state;
    static const char *const polls[] = {"a", "b", "c"};
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, "chair", "member.admit", "{'id': 'm%zu', 'key': '%s'}", i,
                   machine_key(polls[i]));
    }
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'half', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], "
               "'quorum': [1, 2, 'heads']}}");
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': '%s', 'title': 'T', 'open_for_ms': 90000, 'questions': [{'id': 'q', "
                   "'title': 'T', 'policy': 'half'}]}",
                   polls[i]);
    }
    for (size_t i = 0; i < 2; i++) {
        fixture.time_ms += 1000;
        machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", polls[i]);
    }
    expect_all_pages("poll.list", "'since': 1001000,", "id", "id", "a b c");
    expect_all_pages("poll.list", "'since': 1001001,", "id", "id", "b c");
    expect_all_pages("poll.list", "'since': 1002001,", "id", "id", "c");
    expect_all_pages("decision.list", "'since': 1001000,", "id", "id", "a/q b/q");
    expect_all_pages("decision.list", "'since': 1001001,", "id", "id", "b/q");
    expect_all_pages("decision.list", "'since': 1002001,", "id", "id", "");

    machine_ok(&fixture, "m0", "ballot.cast", "{'poll': 'c', 'answers': [{'q': 'q', 'a': 'no'}]}");
    json_t *list = machine_ask(&fixture, "poll.list", "{}");
    machine_expect_at(list, "items.0.quorum_missing", "0"); /* the poll is closed */
    machine_expect_at(list, "items.2.quorum_missing", "1");
    machine_expect_at(list, "items.0.voted", "0");
    machine_expect_at(list, "items.2.voted", "1");
    /* Polls share rolls only from state machine version 4 on. */
    machine_expect_at(list, "items.2.roll_number", "3");
    json_decref(list);
}

static void decisions_of_one_poll(void **state)
{
    (void)state;
    static const char *const polls[] = {"a", "a-b", "a.b", "b"};
    for (size_t i = 0; i < 4; i++) {
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': '%s', 'title': 'P', 'open_for_ms': 1000, 'questions': ["
                   "{'id': 'y', 'title': 'T', 'policy': 'simple-majority'}, "
                   "{'id': 'x', 'title': 'T', 'policy': 'simple-majority'}]}",
                   polls[i]);
    }
    expect_all_pages("decision.list", "", "id", "id", "");
    for (size_t i = 0; i < 4; i++) {
        machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", polls[i]);
    }
    expect_all_pages("decision.list", "'poll': 'a',", "id", "id", "a/x a/y");
    expect_all_pages("decision.list", "'poll': 'a-b',", "question", "id", "x y");
    expect_all_pages("decision.list", "", "id", "id", "a-b/x a-b/y a.b/x a.b/y a/x a/y b/x b/y");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_POLL, "decision.list", "{'poll': 'c'}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "decision.list",
                        "{'poll': 'a', 'after': 'b/x'}");
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "decision.get",
                        "{'poll': 'a', 'question': 'z'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_POLL, "decision.get",
                        "{'poll': 'c', 'question': 'z'}");
}

static void ballots_in_the_order_of_admission(void **state)
{
    (void)state;
    static const char *const ids[] = {"zoe", "bob", "ann"};
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", ids[i],
                   machine_key(ids[i]));
    }
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p', 'title': 'P', 'open_for_ms': 1000, "
               "'questions': [{'id': 'q', 'title': 'T', 'policy': 'simple-majority'}]}");
    expect_all_pages("ballot.list", "'poll': 'p',", "member", "member", "");
    machine_ok(&fixture, "ann", "ballot.cast", "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'no'}]}");
    machine_ok(&fixture, "zoe", "ballot.cast",
               "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes', 'why': 'so'}]}");
    expect_all_pages("ballot.list", "'poll': 'p',", "member", "member", "zoe ann");
    expect_all_pages("poll.roll", "'id': 'p',", "member", "member", "chair zoe bob ann");
    json_t *list =
        machine_ask(&fixture, "ballot.list", "{'poll': 'p', 'after': 'chair', 'limit': 1}");
    machine_expect_at(
        list, "items.0",
        "{'poll': 'p', 'member': 'zoe', 'ballot': 1, 'index': 7, 'position': 0, "
        "'time': 1000000, 'claimed_at': null, 'weight': 1, 'imported': null, 'by': null, "
        "'answers': [{'q': 'q', 'a': 'yes', 'veto': false, 'review': null, "
        "'why': 'so'}]}");
    json_decref(list);
    json_t *roll = machine_ask(&fixture, "poll.roll", "{'id': 'p', 'after': 'chair', 'limit': 2}");
    machine_expect_at(roll, "items.0.voted", "true");
    machine_expect_at(roll, "items.1.voted", "false");
    json_decref(roll);
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "ballot.get",
                        "{'poll': 'p', 'member': 'bob'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_MEMBER, "ballot.get",
                        "{'poll': 'p', 'member': 'eve'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_POLL, "ballot.get",
                        "{'poll': 'x', 'member': 'bob'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_MEMBER, "ballot.list",
                        "{'poll': 'p', 'after': 'eve'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_POLL, "poll.roll", "{'id': 'x'}");
    expect_pages("poll.roll", "'id': 'p', 'member': 'bob',", "member", "member", 6, "bob");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_MEMBER, "poll.roll",
                        "{'id': 'p', 'member': 'nobody'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_POLL, "poll.get", "{'id': 'x'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_POLL, "tally", "{'poll': 'x'}");
}

/* Ballots with long rationales: a page ends before 512 KiB and says that there are more, and no
 * ballot is missing between pages. */
static void pages_are_bounded_in_bytes(void **state)
{
    (void)state;
    char *why = malloc(8001);
    assert_non_null(why);
    memset(why, 'w', 8000);
    why[8000] = '\0';
    for (int i = 0; i < 150; i++) {
        char id[16];
        snprintf(id, sizeof id, "m%03d", i);
        machine_add(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", id,
                    machine_key(id));
    }
    machine_apply_batch(&fixture, NULL);
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p', 'title': 'P', 'open_for_ms': 1000, "
               "'questions': [{'id': 'q', 'title': 'T', 'policy': 'simple-majority'}]}");
    for (int i = 0; i < 150; i++) {
        char id[16];
        snprintf(id, sizeof id, "m%03d", i);
        machine_add(&fixture, id, "ballot.cast",
                    "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes', 'why': '%s'}]}", why);
    }
    machine_apply_batch(&fixture, NULL);
    free(why);
    int seen = 0;
    char after[32] = "";
    for (int page = 0; page < 10; page++) {
        json_t *list =
            machine_ask(&fixture, "ballot.list", "{'poll': 'p', %s 'limit': 1000}", after);
        const json_t *items = machine_at(list, "items");
        size_t i;
        json_t *item;
        json_array_foreach(items, i, item)
        {
            snprintf(after, sizeof after, "'after': '%s',",
                     json_string_value(json_object_get(item, "member")));
            char expected[32];
            snprintf(expected, sizeof expected, "'after': 'm%03d',", seen++);
            assert_string_equal(after, expected);
        }
        /* 64 or 65 items of 8000 bytes and a little are 512 KiB */
        assert_true(json_array_size(items) <= 65);
        bool more = json_is_true(machine_at(list, "more"));
        json_decref(list);
        assert_true(more == (seen < 150));
        if (!more) {
            break;
        }
    }
    assert_int_equal(seen, 150);
}

static void parameters_are_checked(void **state)
{
    (void)state;
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "member.list", "{'limit': 0}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "member.list", "{'limit': 1001}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "member.list", "{'limit': 'ten'}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "member.list", "{'after': 5}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "member.get", "{}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "member.get", "[]");
    char long_id[200];
    memset(long_id, 'x', sizeof long_id);
    long_id[199] = '\0';
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "member.list", "{'after': '%s'}", long_id);
    static const struct {
        enum conclave_code code;
        const char *method;
        const char *key;
    } cases[] = {
        {CONCLAVE_UNKNOWN_MEMBER, "member.get", "id"},
        {CONCLAVE_UNKNOWN_POLICY, "policy.get", "id"},
        {CONCLAVE_UNKNOWN_PROPOSAL, "proposal.get", "id"},
        {CONCLAVE_UNKNOWN_POLL, "poll.get", "id"},
        {CONCLAVE_UNKNOWN_POLL, "tally", "poll"},
        {CONCLAVE_UNKNOWN_POLL, "decision.list", "poll"},
        {CONCLAVE_UNKNOWN_POLL, "ballot.list", "poll"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        machine_ask_refused(&fixture, cases[i].code, cases[i].method, "{'%s': '%s'}", cases[i].key,
                            long_id);
        machine_ask_refused(&fixture, cases[i].code, cases[i].method, "{'%s': ''}", cases[i].key);
    }
    /* unknown params are ignored, because the node uses some of them */
    json_t *cluster =
        machine_ask(&fixture, "cluster.get", "{'stale': true, 'timeout_ms': 5, 'x': 1}");
    json_decref(cluster);
}

static void unknown_methods(void **state)
{
    (void)state;
    struct kv_transaction *transaction;
    struct codec_tree tree;
    struct codec_error error;
    struct buffer answer;
    buffer_init(&answer, LIMIT_FRAME_BYTES);
    assert_int_equal(codec_parse(&tree, slice_of("\x80", 1)), CONCLAVE_OK);
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_false(machine_is_query(slice_of_text("submit")));
    assert_int_equal(machine_query(transaction, NULL, slice_of_text("submit"), &tree.root, 1,
                                   slice_of("", 0), &answer, &error),
                     CONCLAVE_UNKNOWN_METHOD);
    assert_int_equal(answer.size, 0);
    kv_abort(transaction);
    codec_tree_close(&tree);
    buffer_close(&answer);
}

static void polls_wait_for_members(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s', 'classes': ['a']}",
               machine_key("ann"));
    static const char *const polls[] = {"all", "closed", "others", "two", "voted"};
    for (size_t i = 0; i < 5; i++) {
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': '%s', 'title': 'Poll', 'open_for_ms': 1000, %s 'questions': "
                   "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}",
                   polls[i], strcmp(polls[i], "two") == 0 ? "'classes': ['a']," : "");
    }
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'minutes', 'title': 'Poll', 'open_for_ms': 1000, 'questions': [{'id': 'q', "
               "'title': 'Q', 'policy': 'simple-majority'}], 'imported': {'source': 'm', 'sha256': "
               "'%s'}}",
               machine_key("minutes"));
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'closed', 'reason': 'why'}");
    machine_ok(&fixture, "ann", "ballot.cast",
               "{'poll': 'voted', 'answers': [{'q': 'q', 'a': 'no'}]}");
    expect_all_pages("poll.waiting", "'member': 'ann',", "id", "id", "all others two");
    expect_all_pages("poll.waiting", "'member': 'chair',", "id", "id", "all others voted");
    json_t *page = machine_ask(&fixture, "poll.waiting", "{'member': 'ann', 'after': 'others'}");
    machine_expect(machine_at(page, "items"),
                   "[{'id': 'two', 'title': 'Poll', 'closes_at': 1001000}]");
    json_decref(page);
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_MEMBER, "poll.waiting", "{'member': 'bob'}");

    /* Expects poll.list to return all polls of a member, including those in which the member has
     * voted. */
    expect_all_pages("poll.list", "'state': 'open', 'member': 'ann',", "id", "id",
                     "all minutes others two voted");
    expect_all_pages("poll.list", "'state': 'open', 'member': 'chair',", "id", "id",
                     "all minutes others voted");
    expect_all_pages("poll.list", "'state': 'cancelled', 'member': 'ann',", "id", "id", "closed");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_MEMBER, "poll.list", "{'member': 'bob'}");
}

/* 1,100 polls have ended, and then the poll "z" is opened. A page ends after 1,000 polls that do
 * not match. */
static void pages_end_after_many_other_items(void **state)
{
    (void)state;
    static const char *const lists[][2] = {{"poll.list", "e0999"}, {"decision.list", "e0999/q"}};
    for (unsigned i = 0; i < 1100; i += 20) {
        for (unsigned j = i; j < i + 20; j++) {
            machine_add(&fixture, "chair", "poll.open",
                        "{'id': 'e%04u', 'title': 'T', 'open_for_ms': 90000, 'questions': [{'id': "
                        "'q', 'title': 'T', 'policy': 'simple-majority'}]}",
                        j);
            machine_add(&fixture, "chair", "poll.cancel", "{'id': 'e%04u', 'reason': 'r'}", j);
        }
        machine_apply_batch(&fixture, NULL);
    }
    fixture.time_ms += 1000;
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'z', 'title': 'T', 'open_for_ms': 90000, 'questions': [{'id': 'q', 'title': "
               "'T', 'policy': 'simple-majority'}]}");
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'z', 'reason': 'r'}");
    for (size_t i = 0; i < 2; i++) {
        json_t *page = machine_ask(&fixture, lists[i][0], "{'since': %llu}",
                                   (unsigned long long)fixture.time_ms);
        machine_expect_at(page, "items", "[]");
        machine_expect_at(page, "more", "true");
        machine_expect_at(page, "next", "'%s'", lists[i][1]);
        json_decref(page);
        page = machine_ask(&fixture, lists[i][0], "{'since': %llu, 'after': '%s'}",
                           (unsigned long long)fixture.time_ms, lists[i][1]);
        machine_expect_at(page, "items.0.id", i == 0 ? "'z'" : "'z/q'");
        machine_expect_at(page, "more", "false");
        assert_null(json_object_get(page, "next"));
        json_decref(page);
    }
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_default_machine, close_machine)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(members_by_id),
        MACHINE_TEST(proposals_underway, &fixture, STATE_VERSION_4),
        TEST(underway_skips_the_past),
        TEST(a_brief_proposal_has_no_text),
        MACHINE_TEST(applicants_in_the_order_of_admission, &fixture, STATE_VERSION_4),
        TEST(lists_filter_by_state_and_stage),
        TEST(polls_and_decisions_since_a_time),
        TEST(pages_end_after_many_other_items),
        TEST(decisions_of_one_poll),
        TEST(ballots_in_the_order_of_admission),
        TEST(pages_are_bounded_in_bytes),
        TEST(parameters_are_checked),
        TEST(polls_wait_for_members),
        TEST(unknown_methods),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
