/* Tests the rights of applicants and historic members, and how a vote on the track `membership`
 * admits an applicant. The expected codes and dates are written by hand from
 * docs/reference/PROTOCOL.md and docs/guides/TRACKS.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/one_machine.h"
#include "unit/support/tracks.h"

/* Registers bob as an applicant and ida as a historic member. */
static int open_fixture(void **state)
{
    (void)state;
    tracks_open(&fixture);
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': 'bob', 'key': '%s', 'status': 'applicant'}", machine_key("bob"));
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': 'ida', 'key': '%s', 'status': 'historic'}", machine_key("ida"));
    return 0;
}

static void expect_status(const char *member, const char *status)
{
    json_t *found = machine_ask(&fixture, "member.get", "{'id': '%s'}", member);
    machine_expect_at(found, "status", "'%s'", status);
    json_decref(found);
}

static void apply(const char *member, const char *id)
{
    machine_ok(&fixture, member, "proposal.submit",
               "{'id': '%s', 'title': 'Bob', 'body': 'I can help', 'track': 'membership'}", id);
}

static void move(const char *id, const char *to)
{
    machine_ok(&fixture, "chair", "proposal.move", "{'id': '%s', 'to': '%s', 'why': 'so'}", id, to);
}

/* Lets all active members give the same answer about a proposal, and closes the poll after its
 * seven days. */
static void vote(const char *id, const char *choice)
{
    static const char *const members[] = {"chair", "ann", "eve", "fay"};
    for (size_t i = 0; i < 4; i++) {
        machine_ok(&fixture, members[i], "ballot.cast",
                   "{'poll': '%s-vote', 'answers': [{'q': '%s', 'a': '%s'}]}", id, id, choice);
    }
    tracks_pass(&fixture, 7 * DAY + 1);
}

/* Returns the number of `member.changed` events in the last batch. Expects all of them to be about
 * this member and this status. */
static size_t count_changed(const char *member, const char *status)
{
    size_t i, count = 0;
    json_t *event;
    json_array_foreach(fixture.events, i, event)
    {
        const char *type = json_string_value(json_object_get(event, "type"));
        if (strcmp(type, "member.changed") == 0) {
            assert_string_equal(json_string_value(json_object_get(event, "member")), member);
            assert_string_equal(json_string_value(json_object_get(event, "status")), status);
            count++;
        }
    }
    return count;
}

/* --- Rights --- */

static void rights_follow_from_the_status(void **state)
{
    (void)state;
    static const struct {
        const char *kind;
        const char *body;
        const char *applicant; /* the code for bob; ida is always refused */
    } cases[] = {
        {"proposal.submit", "{'id': 'b', 'title': 'B', 'body': ''}", "ok"},
        {"proposal.revise", "{'id': 'b', 'title': 'C'}", "ok"},
        {"proposal.revise", "{'id': 'a', 'title': 'C'}", "not_author"},
        {"proposal.withdraw", "{'id': 'a'}", "not_author"},
        {"proposal.withdraw", "{'id': 'b'}", "ok"},
        {"proposal.review", "{'id': 'r', 'verdict': 'approve'}", "not_active"},
        {"proposal.move", "{'id': 'r', 'to': 'done', 'why': 'so'}", "not_active"},
        {"comment.add", "{'on': 'proposal/a', 'body': 'Why?', 'kind': 'question'}", "ok"},
        {"comment.edit", "{'comment': 2, 'body': 'Why not?'}", "ok"},
        {"comment.edit", "{'comment': 1, 'body': 'Why not?'}", "not_author"},
        {"comment.resolve", "{'comment': 1}", "not_author"},
        {"comment.resolve", "{'comment': 2}", "ok"},
        {"comment.reopen", "{'comment': 2}", "ok"},
        {"comment.hide", "{'comment': 2, 'reason': 'so'}", "not_active"},
        {"task.add", "{'on': 'proposal/a', 'title': 'T', 'owner': 'bob'}", "not_active"},
        {"task.update", "{'task': 1, 'status': 'done'}", "not_author"},
        {"task.update", "{'task': 2, 'owner': 'ann'}", "not_author"},
        {"task.update", "{'task': 2, 'status': 'done'}", "ok"},
        {"poll.open", "{}", "not_active"},
        {"member.update", "{'id': 'bob', 'status': 'active'}", "not_active"},
        {"ballot.cast", "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}", "not_on_roll"},
    };
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': 'a', 'title': 'A', 'body': ''}");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'r', 'title': 'R', 'body': '', 'track': 'charter'}");
    machine_ok(&fixture, "ann", "comment.add",
               "{'on': 'proposal/a', 'body': 'Who?', 'kind': 'question'}");
    machine_ok(&fixture, "ann", "task.add", "{'on': 'proposal/a', 'title': 'T', 'owner': 'ann'}");
    machine_ok(&fixture, "ann", "task.add", "{'on': 'proposal/a', 'title': 'T', 'owner': 'bob'}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'q', 'title': "
               "'Q', 'policy': 'simple-majority'}]}");
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        bool casts = strcmp(cases[i].kind, "ballot.cast") == 0;
        machine_refused(&fixture, casts ? "not_on_roll" : "not_active", "ida", cases[i].kind, "%s",
                        cases[i].body);
        json_t *reply = machine_submit(&fixture, "bob", cases[i].kind, "%s", cases[i].body);
        print_message("%s %s\n", cases[i].kind, cases[i].body);
        assert_string_equal(json_string_value(json_object_get(reply, "code")), cases[i].applicant);
    }
}

static void statuses_are_checked(void **state)
{
    (void)state;
    const char *message = machine_refused(&fixture, "not_active", "bob", "policy.put", "{}");
    assert_string_equal(message,
                        "member \"bob\" is an applicant: policy.put is for active members");
    machine_refused(&fixture, "bad_value", "chair", "member.admit",
                    "{'id': 'new', 'key': '%s', 'status': 'applicant', 'roles': ['chair']}",
                    machine_key("new"));
    machine_refused(&fixture, "bad_value", "chair", "member.update",
                    "{'id': 'bob', 'add_roles': ['chair']}");
    machine_refused(&fixture, "bad_value", "chair", "member.update",
                    "{'id': 'bob', 'status': 'revoked'}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ida', 'status': 'active'}");
    machine_ok(&fixture, "ida", "proposal.submit", "{'id': 'i', 'title': 'I', 'body': ''}");
    machine_refused(&fixture, "not_active", "chair", "proposal.transfer",
                    "{'id': 'i', 'to': 'bob'}");
}

static void earlier_versions_refuse_them(void **state)
{
    (void)state;
    machine_refused(&fixture, "bad_value", "chair", "member.update",
                    "{'id': 'chair', 'status': 'applicant'}");
    assert_string_equal(machine_refused(&fixture, "bad_value", "chair", "member.update",
                                        "{'id': 'chair', 'status': 'historic'}"),
                        "status \"historic\" is not active, suspended or retired");
    machine_refused(&fixture, "bad_request", "chair", "member.admit",
                    "{'id': 'bob', 'key': '%s', 'status': 'applicant'}", machine_key("bob"));
}

/* A member who becomes an applicant stays on the roll of an open poll. The decision lists the
 * change. */
static void rolls_note_the_change(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'q', 'title': "
               "'Q', 'policy': 'simple-majority'}]}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'status': 'applicant'}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'eve', 'status': 'historic'}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'active'}");
    machine_ok(&fixture, "ann", "ballot.cast",
               "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    tracks_pass(&fixture, 1001);
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'p', 'question': 'q'}");
    assert_int_equal(json_array_size(json_object_get(decision, "roll_changes")), 2);
    machine_expect_at(decision, "roll_changes.0.what", "'applicant'");
    machine_expect_at(decision, "roll_changes.1.what", "'historic'");
    machine_expect_at(decision, "tally.roll.heads", "4"); /* the chair, ann, eve and fay */
    json_decref(decision);
}

/* --- Applications --- */

/* Follows an application through all steps of the track `membership`. */
static void a_vote_admits_the_applicant(void **state)
{
    (void)state;
    tracks_expect_todo(&fixture, "bob", "apply bob");
    apply("bob", "B");
    tracks_expect_todo(&fixture, "bob", "");
    tracks_expect(&fixture, "B", "submitted: application 1 active");
    tracks_expect_todo(&fixture, "chair", "review B");
    machine_ok(&fixture, "chair", "proposal.review", "{'id': 'B', 'verdict': 'approve'}");
    tracks_expect(&fixture, "B", "submitted: assessment 2 active");
    tracks_expect_todo(&fixture, "bob", ""); /* waits for a task from a chair */
    tracks_expect_todo(&fixture, "chair", "plan B");
    machine_ok(&fixture, "chair", "task.add",
               "{'on': 'proposal/B', 'title': 'Review a proposal', 'owner': 'bob'}");
    tracks_expect_todo(&fixture, "chair", "");
    tracks_expect_todo(&fixture, "bob", "task 1");
    machine_ok(&fixture, "bob", "task.update", "{'task': 1, 'status': 'done'}");
    tracks_expect(&fixture, "B", "submitted: interview 3 active");
    tracks_pass(&fixture, 3 * DAY + 1);
    tracks_expect(&fixture, "B", "voting: vote 4 active");
    expect_status("bob", "applicant");
    vote("B", "yes");
    tracks_expect(&fixture, "B", "accepted: onboarding 5 active");
    expect_status("bob", "active");
    assert_int_equal(count_changed("bob", "active"), 1);
    tracks_expect_todo(&fixture, "bob", "plan B");
    tracks_pass(&fixture, 14 * DAY + 1);
    tracks_expect(&fixture, "B", "accepted: onboarding 5 done");
    assert_int_equal(count_changed("bob", "active"), 0);
    machine_refused(&fixture, "bad_value", "bob", "proposal.submit",
                    "{'id': 'B2', 'title': 'B', 'body': '', 'track': 'membership'}");
}

/* If the applicant gets no tasks, the interview begins after seven days. */
static void a_rejected_applicant_can_apply_again(void **state)
{
    (void)state;
    apply("bob", "B");
    assert_string_equal(
        machine_refused(&fixture, "limit_reached", "bob", "proposal.submit",
                        "{'id': 'B2', 'title': 'B', 'body': '', 'track': 'membership'}"),
        "your proposal or application \"B\" has not ended yet: revise it, or withdraw it first");
    machine_ok(&fixture, "bob", "proposal.submit", "{'id': 'b', 'title': 'An idea', 'body': ''}");
    machine_ok(&fixture, "chair", "proposal.review", "{'id': 'B', 'verdict': 'approve'}");
    tracks_pass(&fixture, 7 * DAY + 1);
    tracks_expect(&fixture, "B", "submitted: interview 3 active");
    tracks_pass(&fixture, 3 * DAY + 1);
    vote("B", "no");
    tracks_expect(&fixture, "B", "rejected: vote 4 rejected");
    expect_status("bob", "applicant");
    apply("bob", "B2");
    tracks_expect_todo(&fixture, "bob", "");
    machine_ok(&fixture, "bob", "proposal.withdraw", "{'id': 'B2'}");
    tracks_expect_todo(&fixture, "bob", "apply bob");
    apply("bob", "B3");
    move("B3", "vote");
    vote("B3", "yes");
    expect_status("bob", "active");
}

/* An application that an objection has returned still counts as open. */
static void a_returned_application_is_open(void **state)
{
    (void)state;
    apply("bob", "B");
    machine_ok(&fixture, "chair", "proposal.review",
               "{'id': 'B', 'verdict': 'object', 'reason': 'Too short'}");
    tracks_expect_todo(&fixture, "bob", "revise B");
    tracks_expect_todo(&fixture, "chair", "");
    machine_refused(&fixture, "limit_reached", "bob", "proposal.submit",
                    "{'id': 'B2', 'title': 'B', 'body': '', 'track': 'membership'}");
    machine_ok(&fixture, "bob", "proposal.revise", "{'id': 'B', 'body': 'Long'}");
    tracks_expect(&fixture, "B", "submitted: application 1 active");
}

static void only_applicants_are_admitted(void **state)
{
    (void)state;
    machine_refused(&fixture, "bad_value", "ann", "proposal.submit",
                    "{'id': 'A', 'title': 'A', 'body': '', 'track': 'membership'}");
    apply("bob", "B");
    machine_refused(&fixture, "wrong_stage", "chair", "proposal.transfer",
                    "{'id': 'B', 'to': 'ann'}");
    machine_refused(&fixture, "wrong_stage", "bob", "proposal.transfer",
                    "{'id': 'B', 'to': 'ann'}");
    machine_ok(&fixture, "bob", "proposal.submit", "{'id': 'idea', 'title': 'Idea', 'body': ''}");
    machine_ok(&fixture, "bob", "proposal.transfer", "{'id': 'idea', 'to': 'ann'}");
    move("B", "vote");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'suspended'}");
    vote("B", "yes");
    expect_status("bob", "suspended");
}

/* A poll that a chair opens also admits the applicant, in any step of the track. */
static void another_poll_admits_too(void **state)
{
    (void)state;
    apply("bob", "B");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'retired'}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'applicant'}");
    tracks_expect_todo(&fixture, "bob", ""); /* the application is still open */
    move("B", "done");
    expect_status("bob", "applicant");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'B-vote', 'title': 'B', 'open_for_ms': 1000, 'questions': [{'id': 'B', "
               "'proposal': 'B', 'policy': 'simple-majority'}]}");
    vote("B", "yes");
    expect_status("bob", "active");
}

/* One log entry admits bob and then opens a poll for all members. The poll must not reuse the roll
 * of the vote on bob's application, because bob is not on that roll. */
static void new_members_are_on_the_next_roll(void **state)
{
    (void)state;
    apply("bob", "B");
    move("B", "vote");
    machine_ok(&fixture, "chair", "ballot.cast",
               "{'poll': 'B-vote', 'answers': [{'q': 'B', 'a': 'yes'}]}");
    machine_ok(&fixture, "ann", "ballot.cast",
               "{'poll': 'B-vote', 'answers': [{'q': 'B', 'a': 'yes'}]}");
    fixture.time_ms += 7 * DAY + 1;
    machine_add(&fixture, "chair", "poll.open",
                "{'id': 'p', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'q', 'title': "
                "'Q', 'policy': 'simple-majority'}]}");
    machine_add(&fixture, "bob", "ballot.cast",
                "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    machine_apply_batch(&fixture, "['B-vote']");
    expect_status("bob", "active");
    machine_expect_at(fixture.replies, "0.result.roll", "5"); /* the chair, ann, eve, fay and bob */
    machine_expect_at(fixture.replies, "1.code", "'ok'");
}

#define WORK "{'name': 'w', 'kind': 'work', 'within': 5}"
#define VOTE "{'name': 'v', 'kind': 'vote', 'policy': 'simple-majority', 'open_for': 5000}"

static void other_tracks_can_admit(void **state)
{
    (void)state;
    assert_string_equal(machine_refused(&fixture, "bad_value", "chair", "track.put",
                                        "{'id': 't', 'track': {'admits': true, 'steps': [" WORK
                                        "]}}"),
                        "a track that admits its authors needs a vote");
    machine_ok(&fixture, "chair", "track.put",
               "{'id': 't', 'track': {'admits': true, 'categories': ['people'], 'steps': [" VOTE
               "]}}");
    /* The category also selects this track. */
    machine_refused(&fixture, "bad_value", "ann", "proposal.submit",
                    "{'id': 'B', 'title': 'B', 'category': 'People', 'body': ''}");
    machine_ok(&fixture, "bob", "proposal.submit",
               "{'id': 'B', 'title': 'B', 'category': 'People', 'body': ''}");
    vote("B", "yes");
    expect_status("bob", "active");
}

/* --- The to-do list of chairs --- */

/* Expects the chair's to-do list to have only an item about bob with this detail, or to be empty if
 * `detail` is NULL. */
static void expect_waiting(const char *detail)
{
    json_t *answer = machine_ask(&fixture, "todo", "{'member': 'chair'}");
    const json_t *items = json_object_get(answer, "items");
    assert_int_equal(json_array_size(items), detail == NULL ? 0 : 1);
    if (detail != NULL) {
        machine_expect_at(answer, "items.0.kind", "'applicant'");
        machine_expect_at(answer, "items.0.id", "'bob'");
        machine_expect_at(answer, "items.0.detail", "'%s'", detail);
    }
    json_decref(answer);
}

static void chairs_see_who_waits_for_them(void **state)
{
    (void)state;
    tracks_pass(&fixture, 7 * DAY - 1);
    expect_waiting(NULL);
    tracks_pass(&fixture, 1);
    expect_waiting("has not applied yet");
    tracks_expect_todo(&fixture, "ann", "");
    /* On the track `direct`, only a chair can open the poll. */
    machine_ok(&fixture, "bob", "proposal.submit", "{'id': 'b', 'title': 'Me', 'body': ''}");
    expect_waiting("b waits for a poll");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'b-vote', 'title': 'B', 'open_for_ms': 1000, 'questions': [{'id': 'b', "
               "'proposal': 'b', 'policy': 'simple-majority'}]}");
    tracks_expect_todo(&fixture, "chair", "vote b-vote");
    vote("b", "yes");
    expect_waiting("b accepted");
    /* The track of an application creates its own to-do items. */
    apply("bob", "B");
    tracks_expect_todo(&fixture, "chair", "review B");
    machine_ok(&fixture, "bob", "proposal.withdraw", "{'id': 'B'}");
    expect_waiting(NULL);
    tracks_pass(&fixture, 7 * DAY);
    expect_waiting("B withdrawn");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'retired'}");
    expect_waiting(NULL);
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_fixture, close_machine)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(rights_follow_from_the_status),
        TEST(statuses_are_checked),
        TEST(rolls_note_the_change),
        TEST(a_vote_admits_the_applicant),
        TEST(a_rejected_applicant_can_apply_again),
        TEST(a_returned_application_is_open),
        TEST(only_applicants_are_admitted),
        TEST(another_poll_admits_too),
        TEST(new_members_are_on_the_next_roll),
        TEST(other_tracks_can_admit),
        TEST(chairs_see_who_waits_for_them),
        MACHINE_TEST(earlier_versions_refuse_them, &fixture, 3),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
