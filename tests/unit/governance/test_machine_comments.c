/* Tests comments: adding, editing, hiding and resolving them, threads, and the to-do list. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"

/* Opens a cluster with ann, bob and carl, ann's proposal P-1, and the poll "tea" of the chair with
 * a ballot of bob. */
static int open_fixture(void **state)
{
    (void)state;
    static const char *const members[] = {"ann", "bob", "carl"};
    machine_open_rules(&fixture, NULL, 4);
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", members[i],
                   machine_key(members[i]));
    }
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': 'P-1', 'title': 'Tea', 'body': 'x'}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'tea', 'title': 'Tea poll', 'open_for_ms': 100000, 'questions': "
               "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}");
    machine_ok(&fixture, "bob", "ballot.cast",
               "{'poll': 'tea', 'answers': [{'q': 'q', 'a': 'yes', 'why': 'Good'}]}");
    return 0;
}

/* Adds a comment on P-1 and expects its number. `more` has further fields. */
static void comment(const char *author, int number, const char *body, const char *more)
{
    json_t *result = machine_ok(&fixture, author, "comment.add",
                                "{'on': 'proposal/P-1', 'body': '%s'%s}", body, more);
    machine_expect(result, "{'comment': %d}", number);
}

static void expect_count(const char *on, const char *expected)
{
    json_t *counts = machine_ask(&fixture, "comment.count", "{'on': '%s'}", on);
    json_object_del(counts, "index");
    machine_expect(counts, "%s", expected);
    json_decref(counts);
}

/* Expects the to-do list of a member, without polls: "question 1, mention 3". */
static void expect_todo(const char *member, const char *expected)
{
    char found[1024] = "";
    json_t *list = machine_ask(&fixture, "todo", "{'member': '%s'}", member);
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(list, "items"), i, item)
    {
        const char *kind = json_string_value(json_object_get(item, "kind"));
        if (strcmp(kind, "vote") != 0) {
            size_t used = strlen(found);
            snprintf(found + used, sizeof found - used, "%s%s %s", used == 0 ? "" : ", ", kind,
                     json_string_value(json_object_get(item, "id")));
        }
    }
    assert_string_equal(found, expected);
    json_decref(list);
}

/* Expects the numbers of the comments that a list has: "1 2 5". */
static void expect_list(const char *params, const char *expected)
{
    char found[1024] = "";
    json_t *list = machine_ask(&fixture, "comment.list", "{'on': 'proposal/P-1'%s}", params);
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(list, "items"), i, item)
    {
        size_t used = strlen(found);
        snprintf(found + used, sizeof found - used, "%s%d", used == 0 ? "" : " ",
                 (int)json_integer_value(json_object_get(item, "comment")));
    }
    assert_string_equal(found, expected);
    json_decref(list);
}

static void a_comment_is_read_from_the_log(void **state)
{
    (void)state;
    comment("bob", 1, "Why *tea*, @ann?", ", 'kind': 'question'");
    machine_expect(fixture.events,
                   "[{'type': 'comment.added', 'index': 8, 'time': 1000000, 'comment': 1, "
                   "'on': 'proposal/P-1', 'author': 'bob', 'kind': 'question', 'reply_to': 0, "
                   "'mentions': ['ann']}]");
    fixture.time_ms += 5;
    machine_expect(machine_ok(&fixture, "bob", "comment.edit", "{'comment': 1, 'body': 'Why?'}"),
                   "{'version': 2}");
    machine_expect(fixture.events,
                   "[{'type': 'comment.changed', 'index': 9, 'time': 1000005, 'comment': 1, "
                   "'on': 'proposal/P-1', 'author': 'bob', 'kind': 'question', 'change': 'edited', "
                   "'by': 'bob', 'mentions': []}]");
    json_t *read = machine_ask(&fixture, "comment.get", "{'comment': 1}");
    machine_expect(read, "{'applied': 9, 'comment': 1, 'on': 'proposal/P-1', 'place': 1, "
                         "'author': 'bob', 'kind': 'question', 'open': true, 'reply_to': null, "
                         "'voter': null, 'index': 8, 'time': 1000000, 'version': 2, "
                         "'edited': 1000005, 'resolved': null, 'hidden': null, 'body': 'Why?', "
                         "'versions': ["
                         "{'version': 1, 'time': 1000000, 'index': 8, 'body': 'Why *tea*, @ann?'}, "
                         "{'version': 2, 'time': 1000005, 'index': 9, 'body': 'Why?'}]}");
    json_decref(read);
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "comment.get", "{'comment': 2}");
}

/* Log time advances to 1,003,000 ms and is then set back to 1,001,000 ms. */
static void a_thread_has_all_comments_of_a_time_that_was_set_back(void **state)
{
    (void)state;
    comment("bob", 1, "a", "");
    fixture.time_ms += 2000;
    comment("bob", 2, "b", ", 'kind': 'question'");
    fixture.time_ms += 1000;
    machine_set_back(&fixture, 2000);
    comment("bob", 3, "c", ", 'kind': 'question'");
    fixture.time_ms += 700;
    comment("bob", 4, "d", "");
    expect_list(", 'since': 1001500", "2 4");
    expect_list(", 'since': 1001800", "2");
    expect_list(", 'since': 1001000", "2 3 4");
    expect_list(", 'since': 1001500, 'open': true", "2");
}

static void a_thread_has_pages_and_filters(void **state)
{
    (void)state;
    comment("bob", 1, "a", "");
    machine_ok(&fixture, "bob", "comment.add", "{'on': 'poll/tea', 'body': 'elsewhere'}");
    fixture.time_ms += 1000;
    comment("bob", 3, "b", ", 'kind': 'concern'");
    comment("carl", 4, "c", ", 'reply_to': 3");
    fixture.time_ms += 1000;
    comment("bob", 5, "d", ", 'kind': 'question'");
    comment("bob", 6, "e", ", 'kind': 'suggestion'");
    expect_list("", "1 3 4 5 6");
    expect_list(", 'limit': 2", "1 3");
    expect_list(", 'limit': 2, 'after': 3", "4 5");
    expect_list(", 'after': 2", "3 4 5 6"); /* a comment on another subject */
    expect_list(", 'after': 6", "");
    expect_list(", 'after': 99", "");
    expect_list(", 'since': 1001000", "3 4 5 6");
    expect_list(", 'since': 1001001", "5 6");
    expect_list(", 'since': 1002001", "");
    expect_list(", 'last': 2", "5 6");
    expect_list(", 'last': 9", "1 3 4 5 6");
    expect_list(", 'last': 3, 'after': 4", "5 6");
    expect_list(", 'open': true", "3 5");
    expect_list(", 'open': true, 'after': 3", "5");
    expect_list(", 'open': true, 'since': 1001001", "5");
    expect_count("proposal/P-1", "{'comments': 5, 'hidden': 0, 'questions': 1, 'concerns': 1}");
    expect_count("poll/tea", "{'comments': 1, 'hidden': 0, 'questions': 0, 'concerns': 0}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "comment.list", "{'on': 'P-1'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_PROPOSAL, "comment.list",
                        "{'on': 'proposal/P-2'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_POLL, "comment.count", "{'on': 'poll/P-1'}");
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "comment.count", "{'on': 'decision/tea/q'}");
}

/* Expects these subjects with open questions or concerns, each as "SUBJECT QUESTIONS CONCERNS
 * TITLE". */
static void expect_threads(const char *params, const char *expected)
{
    char found[1024] = "";
    json_t *list = machine_ask(&fixture, "comment.threads", "%s", params);
    size_t i;
    const json_t *item;
    json_array_foreach(json_object_get(list, "items"), i, item)
    {
        size_t used = strlen(found);
        snprintf(found + used, sizeof found - used, "%s%s %d %d %s", i == 0 ? "" : ", ",
                 json_string_value(json_object_get(item, "on")),
                 (int)json_integer_value(json_object_get(item, "questions")),
                 (int)json_integer_value(json_object_get(item, "concerns")),
                 json_string_value(json_object_get(item, "title")));
    }
    assert_string_equal(found, expected);
    json_decref(list);
}

static void open_threads_are_listed_once(void **state)
{
    (void)state;
    static const char *const subjects[] = {"poll/tea", "proposal/P-1", "proposal/P-1",
                                           "proposal/P-10", "proposal/P-1"};
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': 'P-10', 'title': 'Cake', 'body': 'x'}");
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': 'P-2', 'title': 'Jam', 'body': 'x'}");
    machine_ok(&fixture, "bob", "comment.add", "{'on': 'proposal/P-2', 'body': 'x'}");
    for (size_t i = 0; i < sizeof subjects / sizeof subjects[0]; i++) {
        machine_ok(&fixture, "bob", "comment.add", "{'on': '%s', 'kind': '%s', 'body': 'x'}",
                   subjects[i], i == 4 ? "concern" : "question");
    }
    expect_threads("{}", "proposal/P-1 2 1 Tea, proposal/P-10 1 0 Cake, poll/tea 1 0 Tea poll");
    expect_threads("{'limit': 1}", "proposal/P-1 2 1 Tea");
    expect_threads("{'limit': 1, 'after': 'proposal/P-1'}", "proposal/P-10 1 0 Cake");
    expect_threads("{'after': 'proposal/P-10'}", "poll/tea 1 0 Tea poll");
    expect_threads("{'after': 'poll/tea'}", "");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "comment.threads", "{'after': 'tea'}");
    machine_ok(&fixture, "bob", "comment.resolve", "{'comment': 2}");
    expect_threads("{}", "proposal/P-1 2 1 Tea, proposal/P-10 1 0 Cake");
}

static void a_hidden_comment_shows_who_and_why(void **state)
{
    (void)state;
    comment("bob", 1, "rude", ", 'kind': 'concern'");
    machine_refused(&fixture, "not_chair", "ann", "comment.hide", "{'comment': 1, 'reason': 'x'}");
    fixture.time_ms += 9;
    machine_ok(&fixture, "chair", "comment.hide", "{'comment': 1, 'reason': 'Be kind'}");
    expect_count("proposal/P-1", "{'comments': 0, 'hidden': 1, 'questions': 0, 'concerns': 0}");
    json_t *list = machine_ask(&fixture, "comment.list", "{'on': 'proposal/P-1'}");
    machine_expect_at(list, "items.0.body", "null");
    machine_expect_at(list, "items.0.open", "false");
    machine_expect_at(list, "items.0.hidden",
                      "{'by': 'chair', 'time': 1000009, 'reason': 'Be kind'}");
    json_decref(list);
    json_t *read = machine_ask(&fixture, "comment.get", "{'comment': 1}");
    machine_expect_at(read, "versions.0.body", "null");
    json_decref(read);
    read = machine_ask(&fixture, "comment.get", "{'comment': 1, 'hidden': true}");
    machine_expect_at(read, "body", "'rude'");
    machine_expect_at(read, "versions.0.body", "'rude'");
    json_decref(read);
    const char *message = machine_refused(&fixture, "bad_value", "chair", "comment.hide",
                                          "{'comment': 1, 'reason': 'x'}");
    assert_string_equal(message, "comment 1 is hidden already");
    machine_ok(&fixture, "chair", "comment.unhide", "{'comment': 1}");
    expect_count("proposal/P-1", "{'comments': 1, 'hidden': 0, 'questions': 0, 'concerns': 1}");
    expect_list(", 'open': true", "1");
    machine_refused(&fixture, "bad_value", "chair", "comment.unhide", "{'comment': 1}");
}

static void questions_and_concerns_are_resolved(void **state)
{
    (void)state;
    comment("bob", 1, "a", ", 'kind': 'question'");
    comment("bob", 2, "b", ", 'kind': 'concern'");
    comment("bob", 3, "c", "");
    const char *message =
        machine_refused(&fixture, "not_author", "ann", "comment.resolve", "{'comment': 1}");
    assert_string_equal(message,
                        "comment 1 is by \"bob\": only they or a chair may resolve or reopen it");
    machine_refused(&fixture, "bad_value", "bob", "comment.resolve", "{'comment': 3}");
    machine_refused(&fixture, "bad_value", "bob", "comment.reopen", "{'comment': 1}");
    machine_ok(&fixture, "bob", "comment.resolve", "{'comment': 1}");
    machine_expect_at(fixture.events, "0.change", "'resolved'");
    machine_ok(&fixture, "chair", "comment.resolve", "{'comment': 2}");
    machine_refused(&fixture, "bad_value", "bob", "comment.resolve", "{'comment': 1}");
    expect_count("proposal/P-1", "{'comments': 3, 'hidden': 0, 'questions': 0, 'concerns': 0}");
    /* hiding a resolved concern, and showing it again, does not open it */
    machine_ok(&fixture, "chair", "comment.hide", "{'comment': 2, 'reason': 'x'}");
    machine_ok(&fixture, "chair", "comment.unhide", "{'comment': 2}");
    expect_list(", 'open': true", "");
    machine_ok(&fixture, "bob", "comment.reopen", "{'comment': 2}");
    expect_list(", 'open': true", "2");
}

static void what_waits_for_me(void **state)
{
    (void)state;
    comment("bob", 1, "What for?", ", 'kind': 'question'");
    comment("bob", 2, "Too dear, @ann", ", 'kind': 'concern'");
    comment("bob", 3, "@carl, how much?", ", 'kind': 'question'");
    comment("bob", 4, "see @carl and @bob and @nobody", "");
    machine_ok(&fixture, "bob", "comment.add",
               "{'on': 'poll/tea', 'kind': 'concern', 'body': '@ann, too early?'}");
    expect_todo("ann", "mention 5, question 1, concern 2");
    expect_todo("carl", "question 3, mention 4");
    expect_todo("chair", "concern 5");
    machine_ok(&fixture, "ann", "comment.acknowledge", "{'comment': 5}");
    expect_todo("bob", "");
    json_t *list = machine_ask(&fixture, "todo", "{'member': 'ann'}");
    machine_expect_at(list, "items.1",
                      "{'kind': 'question', 'id': '1', 'on': 'proposal/P-1', "
                      "'title': 'Tea', 'detail': 'by bob', 'since': 1000000, 'due': 0}");
    json_decref(list);
    /* A comment answers mentions, and a reply answers a question. */
    comment("carl", 6, "Hello", "");
    expect_todo("carl", "question 3");
    comment("carl", 7, "A pound", ", 'reply_to': 3");
    expect_todo("carl", "");
    expect_todo("bob", "answered 3");
    comment("ann", 8, "For drinking", ", 'reply_to': 1");
    expect_todo("ann", "concern 2");
    expect_todo("bob", "answered 1, answered 3");
    machine_ok(&fixture, "bob", "comment.resolve", "{'comment': 3}");
    expect_todo("bob", "answered 1");
    comment("bob", 9, "Not for washing?", "");
    expect_todo("bob", "");
    machine_ok(&fixture, "ann", "comment.acknowledge", "{'comment': 2}");
    expect_todo("ann", "concern 2"); /* until it is resolved */
    machine_ok(&fixture, "bob", "comment.resolve", "{'comment': 2}");
    expect_todo("ann", "");
    /* a question that is open again needs another answer */
    machine_ok(&fixture, "bob", "comment.resolve", "{'comment': 1}");
    machine_ok(&fixture, "bob", "comment.reopen", "{'comment': 1}");
    expect_todo("ann", "question 1");
}

static void concerns_end_with_their_proposal(void **state)
{
    (void)state;
    comment("bob", 1, "Too dear", ", 'kind': 'concern'");
    comment("carl", 2, "Too hot", ", 'kind': 'concern'");
    comment("bob", 3, "Who drinks it?", ", 'kind': 'question'");
    comment("ann", 4, "It is cheap", ", 'reply_to': 1");
    expect_todo("ann", "concern 1, concern 2, question 3");
    expect_todo("bob", "answered 1");
    machine_ok(&fixture, "ann", "proposal.withdraw", "{'id': 'P-1'}");
    expect_todo("ann", "question 3");
    expect_todo("bob", "");
}

static void acknowledged_edited_and_hidden_comments_wait_no_more(void **state)
{
    (void)state;
    comment("bob", 1, "@ann @carl", ", 'kind': 'question'");
    machine_ok(&fixture, "carl", "comment.acknowledge", "{'comment': 1}");
    machine_ok(&fixture, "carl", "comment.acknowledge", "{'comment': 1}");
    expect_todo("carl", "");
    machine_ok(&fixture, "bob", "comment.edit", "{'comment': 1, 'body': '@carl @chair'}");
    expect_todo("carl", ""); /* was mentioned before */
    expect_todo("chair", "question 1");
    expect_todo("ann", "");
    machine_ok(&fixture, "bob", "comment.edit", "{'comment': 1, 'body': 'Anybody?'}");
    expect_todo("chair", "");
    expect_todo("ann", "question 1"); /* the proposal's author */
    machine_ok(&fixture, "ann", "comment.acknowledge", "{'comment': 1}");
    expect_todo("ann", "");
    comment("bob", 2, "@ann", "");
    machine_ok(&fixture, "chair", "comment.hide", "{'comment': 2, 'reason': 'x'}");
    expect_todo("ann", "");
    machine_ok(&fixture, "chair", "comment.unhide", "{'comment': 2}");
    expect_todo("ann", "mention 2");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'status': 'suspended'}");
    expect_todo("ann", "");
}

static void a_new_author_gets_the_open_comments(void **state)
{
    (void)state;
    comment("bob", 1, "a", ", 'kind': 'question'");
    comment("carl", 2, "b", ", 'kind': 'concern'");
    machine_ok(&fixture, "ann", "proposal.transfer", "{'id': 'P-1', 'to': 'carl'}");
    expect_todo("ann", "");
    expect_todo("carl", "question 1"); /* not the own concern */
    machine_ok(&fixture, "carl", "comment.resolve", "{'comment': 2}");
    machine_ok(&fixture, "bob", "comment.resolve", "{'comment': 1}");
    expect_todo("carl", "");
}

static void reasons_of_a_voter_are_answered(void **state)
{
    (void)state;
    machine_ok(&fixture, "ann", "comment.add",
               "{'on': 'poll/tea', 'voter': 'bob', 'body': 'Why good?'}");
    machine_expect_at(fixture.events, "0.mentions", "['bob']");
    expect_todo("bob", "mention 1");
    expect_todo("chair", "");
    machine_refused(&fixture, "bad_value", "ann", "comment.add",
                    "{'on': 'poll/tea', 'voter': 'carl', 'body': 'a'}");
    machine_refused(&fixture, "unknown_member", "ann", "comment.add",
                    "{'on': 'poll/tea', 'voter': 'zoe', 'body': 'a'}");
    machine_refused(&fixture, "bad_value", "ann", "comment.add",
                    "{'on': 'proposal/P-1', 'voter': 'bob', 'body': 'a'}");
    /* the poll and its decision have threads of their own */
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'tea'}");
    machine_ok(&fixture, "ann", "comment.add",
               "{'on': 'decision/tea/q', 'kind': 'question', 'body': 'From when?'}");
    expect_todo("chair", "question 2");
    expect_count("decision/tea/q", "{'comments': 1, 'hidden': 0, 'questions': 1, 'concerns': 0}");
}

/* The state of a poll is written at the end of its batch. */
static void a_poll_is_discussed_in_the_batch_that_opens_it(void **state)
{
    (void)state;
    machine_add(&fixture, "chair", "poll.open",
                "{'id': 'new', 'title': 'New', 'open_for_ms': 1000, 'questions': "
                "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}");
    machine_add(&fixture, "bob", "ballot.cast",
                "{'poll': 'new', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    machine_add(&fixture, "ann", "comment.add",
                "{'on': 'poll/new', 'kind': 'question', 'body': 'Why?'}");
    machine_add(&fixture, "ann", "comment.add",
                "{'on': 'poll/new', 'voter': 'bob', 'body': 'And why yes?'}");
    machine_add(&fixture, "carl", "ballot.cast",
                "{'poll': 'new', 'answers': [{'q': 'q', 'a': 'no'}]}");
    machine_add(&fixture, "chair", "poll.close", "{'id': 'new'}");
    machine_add(&fixture, "ann", "comment.add",
                "{'on': 'decision/new/q', 'kind': 'concern', 'body': 'Too early'}");
    machine_apply_batch(&fixture, NULL);
    for (size_t i = 0; i < 7; i++) {
        machine_expect_at(json_array_get(fixture.replies, i), "code", "'ok'");
    }
    expect_todo("chair", "question 1, concern 3");
    expect_todo("bob", "mention 2");
}

static void refusals(void **state)
{
    (void)state;
    comment("bob", 1, "a", "");
    machine_ok(&fixture, "bob", "comment.add", "{'on': 'poll/tea', 'body': 'b'}");
    static const struct {
        const char *code;
        const char *reason;
        const char *kind;
        const char *body;
    } cases[] = {
        {"bad_value", "subject_form", "comment.add", "{'on': 'P-1', 'body': 'a'}"},
        {"unknown_proposal", "proposal_unknown", "comment.add",
         "{'on': 'proposal/P-2', 'body': 'a'}"},
        {"not_found", "decision_unknown", "comment.add", "{'on': 'decision/tea/q', 'body': 'a'}"},
        {"bad_value", "text_size", "comment.add", "{'on': 'proposal/P-1', 'body': ''}"},
        {"bad_value", "text_blank", "comment.add", "{'on': 'proposal/P-1', 'body': ' \\n '}"},
        {"bad_value", "text_control", "comment.add",
         "{'on': 'proposal/P-1', 'body': 'a\\u001b[2J'}"},
        {"bad_value", "comment_kind", "comment.add",
         "{'on': 'proposal/P-1', 'body': 'a', 'kind': 'rant'}"},
        {"not_found", "comment_unknown", "comment.add",
         "{'on': 'proposal/P-1', 'body': 'a', 'reply_to': 3}"},
        {"not_found", "comment_unknown", "comment.add",
         "{'on': 'proposal/P-1', 'body': 'a', 'reply_to': 0}"},
        {"bad_value", "comment_reply_subject", "comment.add",
         "{'on': 'proposal/P-1', 'body': 'a', 'reply_to': 2}"},
        {"not_found", "comment_unknown", "comment.edit", "{'comment': 3, 'body': 'a'}"},
        {"not_author", "comment_edit_by_other", "comment.edit", "{'comment': 1, 'body': 'a'}"},
        {"not_found", "comment_unknown", "comment.acknowledge", "{'comment': 3}"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        machine_refused(&fixture, cases[i].code, "ann", cases[i].kind, "%s", cases[i].body);
        machine_expect_at(json_array_get(fixture.replies, 0), "reason", "'%s'", cases[i].reason);
    }
    machine_refused(&fixture, "not_author", "chair", "comment.edit", "{'comment': 1, 'body': 'a'}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'retired'}");
    machine_refused(&fixture, "not_active", "bob", "comment.add",
                    "{'on': 'proposal/P-1', 'body': 'a'}");
    char *body = malloc(16386);
    assert_non_null(body);
    memset(body, 'x', 16385);
    body[16385] = '\0';
    machine_refused(&fixture, "bad_value", "ann", "comment.add",
                    "{'on': 'proposal/P-1', 'body': '%s'}", body);
    comment("ann", 3, body + 1, "");
    free(body);
    for (int i = 2; i <= 100; i++) {
        machine_add(&fixture, "ann", "comment.edit", "{'comment': 3, 'body': '%d'}", i);
    }
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(fixture.replies, "98.result.version", "100");
    machine_refused(&fixture, "limit_reached", "ann", "comment.edit",
                    "{'comment': 3, 'body': 'a'}");
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_fixture, close_machine)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_comment_is_read_from_the_log),
        TEST(a_thread_has_pages_and_filters),
        TEST(a_thread_has_all_comments_of_a_time_that_was_set_back),
        TEST(a_hidden_comment_shows_who_and_why),
        TEST(questions_and_concerns_are_resolved),
        TEST(what_waits_for_me),
        TEST(concerns_end_with_their_proposal),
        TEST(acknowledged_edited_and_hidden_comments_wait_no_more),
        TEST(a_new_author_gets_the_open_comments),
        TEST(reasons_of_a_voter_are_answered),
        TEST(a_poll_is_discussed_in_the_batch_that_opens_it),
        TEST(refusals),
        TEST(open_threads_are_listed_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
