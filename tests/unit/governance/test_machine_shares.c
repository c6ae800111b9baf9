/* Tests the shares of authors, and that no author displaces others from a to-do list. The expected
 * numbers are those of docs/reference/QUOTAS.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "unit/support/crowd.h"
#include "unit/support/machine_audit.h"
#include "unit/support/one_machine.h"
#include "unit/support/tracks.h"

#define ON_TRACK "{'id': 'S-#', 'title': 'Tea', 'body': 'b', 'track': 'open'}"
#define POLL                                                                              \
    "{'id': 'poll-#', 'title': 'Budget', 'open_for_ms': 999999999, 'questions': [{'id': " \
    "'q', 'title': 'Q', 'policy': 'simple-majority'}]}"
#define TASK_FOR(owner) "{'on': 'proposal/P', 'title': 'Cup', 'owner': '" owner "', 'due': 9000000}"
#define NOTE            "{'task': 1, 'note': 'Again'}"

static unsigned repeat(const char *author, const char *kind, unsigned count, const char *body)
{
    return crowd_send(&fixture, author, kind, 1, count, body);
}

static unsigned submit(const char *author, unsigned first, unsigned count)
{
    return crowd_send(&fixture, author, "proposal.submit", first, count, ON_TRACK);
}

static size_t listed(const char *member, unsigned limit, const char *field, const char *text)
{
    return crowd_count_todo(&fixture, member, limit, field, text);
}

/* --- Proposals and polls --- */

static void proposals_on_tracks_have_a_share(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, true);
    assert_int_equal(submit("new", 1, 25), 20);
    assert_int_equal(submit("ann", 100, 205), 200);
    machine_refused(&fixture, "limit_reached", "new", "proposal.submit",
                    "{'id': 'more', 'title': 'T', 'body': 'b', 'track': 'open'}");
    machine_ok(&fixture, "new", "proposal.submit", "{'id': 'direct', 'title': 'T', 'body': 'b'}");
    machine_ok(&fixture, "new", "proposal.submit",
               "{'id': 'apply', 'title': 'T', 'body': 'b', 'track': 'membership'}");
    machine_ok(&fixture, "new", "proposal.withdraw", "{'id': 'apply'}");

    /* A transfer frees nothing, and costs the new author nothing. */
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'S-1-vote', 'reason': 'Noise'}");
    machine_ok(&fixture, "new", "proposal.transfer", "{'id': 'S-1', 'to': 'bob'}");
    assert_int_equal(submit("new", 30, 1), 0);
    assert_int_equal(submit("bob", 400, 201), 200);
    machine_ok(&fixture, "bob", "proposal.withdraw", "{'id': 'S-1'}");
    assert_int_equal(submit("new", 30, 2), 1);

    /* A proposal that has passed its last step no longer counts. */
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, (const char *[]){"chair", "ann", "bob"}[i], "ballot.cast",
                   "{'poll': 'S-2-vote', 'answers': [{'q': 'S-2', 'a': 'yes'}]}");
    }
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'S-2-vote'}");
    assert_int_equal(submit("new", 40, 2), 1);
    machine_audit_finish(&fixture);
}

static void chairs_keep_places_for_polls(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, false);
    assert_int_equal(submit("chair", 1, 895), 895);
    assert_int_equal(submit("ann", 1001, 2), 2);
    tracks_expect(&fixture, "S-1001", "voting: vote 1 active");
    tracks_expect_field(&fixture, "S-1002", "stuck", "'no_poll'");
    machine_ok(&fixture, "chair", "proposal.move", "{'id': 'S-1002', 'to': 'vote', 'why': 'Now'}");
    tracks_expect(&fixture, "S-1002", "voting: vote 1 active");
    assert_int_equal(repeat("chair", "poll.open", 130, POLL), 127);

    /* All 1,024 votes are listed, and other items too. */
    assert_int_equal(repeat("ann", "task.add", 150, TASK_FOR("bob")), 150);
    assert_int_equal(listed("bob", 0, "kind", "vote"), 1024);
    assert_int_equal(listed("bob", 0, "kind", "task"), 100);
    assert_int_equal(listed("bob", 1000, "kind", "vote"), 1024);
    assert_int_equal(listed("bob", 1000, "kind", "task"), 150);
    assert_int_equal(listed("bob", 7, "kind", "vote"), 7);
    assert_int_equal(listed("bob", 7, "kind", "task"), 0);
}

/* --- Tasks --- */

static void given_tasks_have_a_share(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, true);
    assert_int_equal(repeat("ann", "task.add", 255, TASK_FOR("bob")), 250);
    machine_expect(machine_ok(&fixture, "ann", "task.add", TASK_FOR("ann")), "{'task': 251}");
    machine_refused(&fixture, "limit_reached", "ann", "task.add", TASK_FOR("bob"));
    machine_refused(&fixture, "limit_reached", "ann", "task.update",
                    "{'task': 251, 'owner': 'bob'}");
    machine_ok(&fixture, "ann", "task.update", NOTE);
    machine_ok(&fixture, "bob", "task.update", "{'task': 1, 'status': 'dropped'}");
    machine_ok(&fixture, "ann", "task.update", "{'task': 251, 'owner': 'bob'}");
    machine_refused(&fixture, "limit_reached", "ann", "task.update",
                    "{'task': 1, 'status': 'open'}");
    machine_ok(&fixture, "bob", "task.update", "{'task': 1, 'status': 'open'}");
    machine_ok(&fixture, "ann", "task.update", "{'task': 2, 'owner': 'new'}");
    assert_int_equal(repeat("ann", "task.add", 2, TASK_FOR("bob")), 1);
    assert_int_equal(repeat("chair", "task.add", 251, TASK_FOR("bob")), 251);
    machine_audit_finish(&fixture);
}

static void tasks_of_a_subject_have_a_share(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, false);
    for (unsigned first = 1; first <= 1000; first += 250) {
        assert_int_equal(repeat("bob", "task.add", 250, TASK_FOR("bob")), 250);
        assert_int_equal(
            crowd_send(&fixture, "bob", "task.update", first, 250, "{'task': #, 'status': 'done'}"),
            250);
    }
    machine_refused(&fixture, "limit_reached", "bob", "task.add", TASK_FOR("bob"));
    machine_ok(&fixture, "bob", "task.add", "{'on': 'proposal/Q', 'title': 'T', 'owner': 'bob'}");
    machine_ok(&fixture, "ann", "task.add", TASK_FOR("bob"));
}

static void a_meeting_has_a_new_share_each_year_from_version_6(void **state)
{
    (void)state;
    const char *task = "{'on': 'meeting/M', 'title': 'T', 'owner': 'bob'}";
    for (unsigned version = 5; version <= 6; version++) {
        crowd_open(&fixture, version, false);
        machine_ok(&fixture, "chair", "meeting.call",
                   "{'id': 'M', 'title': 'T', 'at': 9000000, 'for_ms': 1000, 'repeat': 'weekly'}");
        for (unsigned first = 1; first <= 1000; first += 250) {
            assert_int_equal(repeat("bob", "task.add", 250, task), 250);
            assert_int_equal(crowd_send(&fixture, "bob", "task.update", first, 250,
                                        "{'task': #, 'status': 'done'}"),
                             250);
        }
        assert_int_equal(repeat("bob", "task.add", 1, task), 0);
        fixture.time_ms += 366ull * 24 * 3600 * 1000;
        assert_int_equal(repeat("bob", "task.add", 1, task), version == 6);
        machine_close(&fixture);
    }
}

static void a_task_takes_daily_notes_from_version_6(void **state)
{
    (void)state;
    for (unsigned version = 5; version <= 6; version++) {
        unsigned notes = 0;
        crowd_open(&fixture, version, false);
        machine_ok(&fixture, "ann", "task.add", TASK_FOR("bob"));
        for (unsigned day = 0; day < 400; day++) {
            fixture.time_ms += DAY_MS;
            notes += repeat("bob", "task.update", 1, NOTE);
        }
        assert_int_equal(notes, version == 6 ? 400 : 250);
        assert_int_equal(repeat("ann", "task.update", 255, NOTE), 250);
        machine_close(&fixture);
    }
}

static void chairs_keep_places_for_tasks(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, false);
    assert_int_equal(repeat("chair", "task.add", 89998, TASK_FOR("chair")), 89998);
    assert_int_equal(repeat("ann", "task.add", 5, TASK_FOR("bob")), 2);
    assert_int_equal(repeat("chair", "task.add", 10005, TASK_FOR("chair")), 10000);
}

static void a_task_can_always_be_finished(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, true);
    machine_ok(&fixture, "ann", "task.add", TASK_FOR("bob"));
    assert_int_equal(repeat("bob", "task.update", 255, NOTE), 250);
    machine_ok(&fixture, "bob", "task.update", "{'task': 1, 'status': 'done'}");
    machine_ok(&fixture, "ann", "task.update", "{'task': 1, 'status': 'open'}");
    assert_int_equal(repeat("chair", "task.update", 750, NOTE), 1000 - 253);
    machine_refused(&fixture, "limit_reached", "bob", "task.update",
                    "{'task': 1, 'status': 'done', 'title': 'Other'}");
    machine_ok(&fixture, "bob", "task.update", "{'task': 1, 'status': 'done', 'note': 'At last'}");
    machine_refused(&fixture, "limit_reached", "chair", "task.update",
                    "{'task': 1, 'status': 'open'}");
    json_t *history = machine_ask(&fixture, "task.history", "{'task': 1, 'after': 1000}");
    machine_expect_at(history, "items.0.note", "'At last'");
    json_decref(history);
    machine_audit_finish(&fixture);
}

/* --- Comments --- */

#define MENTION  "{'on': 'proposal/P', 'body': 'Look, @bob'}"
#define QUESTION "{'on': 'proposal/Q', 'kind': 'question', 'body': 'Why?'}"

static void mentions_have_a_share(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, false);
    assert_int_equal(repeat("new", "comment.add", 1100, MENTION), 1100);
    machine_ok(&fixture, "ann", "comment.add", MENTION);
    assert_int_equal(listed("bob", 1000, "detail", "by new"), 250);
    assert_int_equal(listed("bob", 11, "detail", "by ann"), 1);
    machine_ok(&fixture, "bob", "comment.acknowledge", "{'comment': 1}");
    machine_ok(&fixture, "chair", "comment.hide", "{'comment': 2, 'reason': 'Noise'}");
    machine_ok(&fixture, "new", "comment.edit", "{'comment': 3, 'body': 'Nobody'}");
    assert_int_equal(listed("bob", 1000, "detail", "by new"), 247);
    assert_int_equal(repeat("new", "comment.add", 5, MENTION), 5);
    assert_int_equal(listed("bob", 1000, "detail", "by new"), 250);
    machine_ok(&fixture, "bob", "comment.add", "{'on': 'proposal/P', 'body': 'Enough'}");
    assert_int_equal(repeat("new", "comment.add", 5, MENTION), 5);
    assert_int_equal(listed("bob", 1000, "detail", "by new"), 5);
}

static void open_questions_have_a_share(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, false);
    assert_int_equal(repeat("new", "comment.add", 1100, QUESTION), 1100);
    machine_ok(&fixture, "ann", "comment.add", QUESTION);
    assert_int_equal(listed("bob", 1000, "detail", "by new"), 250);
    assert_int_equal(listed("bob", 11, "detail", "by ann"), 1);
    json_t *counts = machine_ask(&fixture, "comment.count", "{'on': 'proposal/Q'}");
    machine_expect_at(counts, "questions", "1101");
    json_decref(counts);
    machine_ok(&fixture, "new", "comment.resolve", "{'comment': 1}");
    machine_ok(&fixture, "new", "comment.resolve", "{'comment': 1000}");
    machine_ok(&fixture, "bob", "comment.add", "{'on': 'proposal/Q', 'body': 'So', 'reply_to': 2}");
    assert_int_equal(listed("bob", 1000, "detail", "by new"), 248);
    assert_int_equal(repeat("new", "comment.add", 5, QUESTION), 5);
    assert_int_equal(listed("bob", 1000, "detail", "by new"), 250);
}

static void ignored_mentions_make_room_for_new_ones(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, false);
    for (unsigned day = 1; day <= 700; day++) {
        fixture.time_ms += DAY_MS + 1;
        machine_ok(&fixture, "ann", "comment.add", MENTION);
        if (day == 300) {
            assert_int_equal(listed("bob", 1000, "kind", "mention"), 250);
            assert_int_equal(listed("bob", 1000, "id", "300"), 0);
            machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 6}");
        }
    }
    assert_int_equal(listed("bob", 1000, "kind", "mention"), 60);
    assert_int_equal(listed("bob", 0, "id", "700"), 1);
}

static void old_questions_wait_only_on_undecided_proposals(void **state)
{
    (void)state;
    crowd_open(&fixture, 6, true);
    machine_ok(&fixture, "new", "comment.add", QUESTION);
    machine_ok(&fixture, "new", "comment.add",
               "{'on': 'proposal/P', 'kind': 'question', 'body': 'Why?'}");
    machine_ok(&fixture, "bob", "comment.add", "{'on': 'proposal/P', 'body': 'So', 'reply_to': 2}");
    machine_ok(&fixture, "ann", "proposal.withdraw", "{'id': 'P'}");
    for (unsigned days = 59; days <= 118; days += 59) {
        fixture.time_ms += 59 * DAY_MS;
        machine_ok(&fixture, "chair", "comment.add", "{'on': 'proposal/Q', 'body': 'Hello'}");
        assert_int_equal(listed("bob", 0, "kind", "question"), 1);
        assert_int_equal(listed("ann", 0, "kind", "question"), days < 60);
        assert_int_equal(listed("new", 0, "kind", "answered"), days < 60);
    }
    /* The question is still open, and its author can raise it again. */
    machine_ok(&fixture, "new", "comment.resolve", "{'comment': 2}");
    machine_ok(&fixture, "new", "comment.reopen", "{'comment': 2}");
    assert_int_equal(listed("ann", 0, "kind", "question"), 1);
    machine_audit_finish(&fixture);
}

static void comment_after(unsigned days)
{
    fixture.time_ms += days * DAY_MS;
    machine_ok(&fixture, "chair", "comment.add", "{'on': 'proposal/P', 'body': 'Hello'}");
}

static void an_edited_comment_ages_from_its_edit(void **state)
{
    (void)state;
    crowd_open(&fixture, 6, true);
    comment_after(0);
    comment_after(59);
    machine_ok(&fixture, "chair", "comment.edit", "{'comment': 1, 'body': 'Hello, @bob'}");
    comment_after(2);
    comment_after(57);
    assert_int_equal(listed("bob", 0, "kind", "mention"), 1);
    comment_after(2);
    assert_int_equal(listed("bob", 0, "kind", "mention"), 0);
    machine_audit_finish(&fixture);
}

static void expect_listed_for_60_days(const char *member, const char *kind)
{
    comment_after(59);
    assert_int_equal(listed(member, 0, "kind", kind), 1);
    comment_after(2);
    assert_int_equal(listed(member, 0, "kind", kind), 0);
}

#define ANSWER "{'on': 'proposal/Q', 'body': 'So', 'reply_to': 1}"

static void a_comment_that_returns_to_a_list_ages_again(void **state)
{
    (void)state;
    crowd_open(&fixture, 6, true);
    machine_ok(&fixture, "new", "comment.add", QUESTION);
    machine_ok(&fixture, "bob", "proposal.withdraw", "{'id': 'Q'}");
    expect_listed_for_60_days("bob", "question");
    machine_ok(&fixture, "new", "comment.resolve", "{'comment': 1}");
    machine_ok(&fixture, "new", "comment.reopen", "{'comment': 1}");
    expect_listed_for_60_days("bob", "question");
    machine_ok(&fixture, "bob", "comment.add", ANSWER);
    comment_after(30);
    machine_ok(&fixture, "ann", "comment.add", ANSWER);
    expect_listed_for_60_days("new", "answered");
    machine_ok(&fixture, "chair", "comment.edit", "{'comment': 2, 'body': 'Hello, @bob'}");
    expect_listed_for_60_days("bob", "mention");
    machine_ok(&fixture, "chair", "comment.hide", "{'comment': 2, 'reason': 'Noise'}");
    comment_after(61);
    machine_ok(&fixture, "chair", "comment.unhide", "{'comment': 2}");
    expect_listed_for_60_days("bob", "mention");
    machine_audit_finish(&fixture);
}

static void a_new_answer_to_an_old_question_survives_the_upgrade(void **state)
{
    (void)state;
    crowd_open(&fixture, 5, false);
    machine_ok(&fixture, "new", "comment.add", QUESTION);
    machine_ok(&fixture, "bob", "proposal.withdraw", "{'id': 'Q'}");
    comment_after(100);
    machine_ok(&fixture, "bob", "comment.add", ANSWER);
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 6}");
    comment_after(0);
    expect_listed_for_60_days("new", "answered");
}

static void old_questions_free_their_share_when_the_proposal_ends(void **state)
{
    (void)state;
    crowd_open(&fixture, 6, false);
    assert_int_equal(repeat("new", "comment.add", 250, QUESTION), 250);
    for (unsigned day = 0; day < 200; day++) {
        comment_after(1);
    }
    assert_int_equal(listed("bob", 1000, "kind", "question"), 250);
    machine_ok(&fixture, "bob", "proposal.withdraw", "{'id': 'Q'}");
    for (unsigned day = 0; day < 70; day++) {
        comment_after(1);
    }
    machine_ok(&fixture, "new", "comment.add", QUESTION);
    assert_int_equal(listed("bob", 1000, "kind", "question"), 1);
}

/* --- Long lists --- */

#define RANDOM_TASKS 150u

/* Compares lists of many lengths with the rule: a task's turn is the number of sooner tasks of its
 * author, divided by ten. The list has the first tasks by turn and deadline. */
static void authors_take_turns(void **state)
{
    (void)state;
    static const char *const authors[] = {"ann", "ann", "ann", "ann", "bob", "bob", "chair"};
    const char *author[RANDOM_TASKS];
    unsigned due[RANDOM_TASKS];
    unsigned order[RANDOM_TASKS];
    uint32_t seed = 7;
    crowd_open(&fixture, 5, false);
    for (unsigned i = 0; i < RANDOM_TASKS; i++) {
        seed = seed * 1664525u + 1013904223u;
        author[i] = authors[(seed >> 8) % 7];
        due[i] = (seed >> 22) * RANDOM_TASKS + i;
        machine_add(&fixture, author[i], "task.add",
                    "{'on': 'proposal/P', 'title': 'T', 'owner': 'bob', 'due': %u}",
                    9000000 + due[i]);
    }
    machine_apply_batch(&fixture, NULL);
    for (unsigned i = 0; i < RANDOM_TASKS; i++) {
        unsigned sooner = 0;
        for (unsigned j = 0; j < RANDOM_TASKS; j++) {
            sooner += strcmp(author[i], author[j]) == 0 && due[j] < due[i] ? 1 : 0;
        }
        order[i] = sooner / 10 * 1000000 + due[i];
    }
    for (unsigned i = 0; i < RANDOM_TASKS; i++) {
        char id[16];
        unsigned before = 0;
        for (unsigned j = 0; j < RANDOM_TASKS; j++) {
            before += order[j] < order[i] ? 1 : 0;
        }
        (void)snprintf(id, sizeof id, "%u", i + 1);
        assert_int_equal(listed("bob", before + 1, "id", id), 1);
        assert_true(before == 0 || listed("bob", before, "id", id) == 0);
    }
}

/* --- Version 4 --- */

static void version_4_has_no_shares_but_fair_lists(void **state)
{
    (void)state;
    crowd_open(&fixture, 4, false);
    assert_int_equal(submit("new", 1, 21), 21);
    assert_int_equal(repeat("ann", "task.add", 300, TASK_FOR("bob")), 300);
    assert_int_equal(repeat("bob", "task.update", 1000, NOTE), 999);
    machine_refused(&fixture, "limit_reached", "chair", "task.update",
                    "{'task': 1, 'status': 'dropped'}");
    machine_ok(&fixture, "chair", "task.add",
               "{'on': 'proposal/Q', 'title': 'Late', 'owner': 'bob'}");
    machine_ok(&fixture, "ann", "comment.add", QUESTION);
    assert_int_equal(listed("bob", 40, "kind", "vote"), 21);
    assert_int_equal(listed("bob", 40, "title", "Late"), 1);
    assert_int_equal(listed("bob", 40, "kind", "question"), 1);
    assert_int_equal(listed("bob", 40, "title", "Cup"), 17);

    /* After the upgrade the old items count for nobody, and can end. */
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 5}");
    machine_ok(&fixture, "chair", "task.update", "{'task': 1, 'status': 'dropped'}");
    machine_ok(&fixture, "ann", "comment.resolve", "{'comment': 1}");
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'S-1-vote', 'reason': 'Noise'}");
    machine_ok(&fixture, "chair", "proposal.withdraw", "{'id': 'S-1'}");
    assert_int_equal(submit("new", 100, 21), 20);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(proposals_on_tracks_have_a_share, close_machine),
        cmocka_unit_test_teardown(chairs_keep_places_for_polls, close_machine),
        cmocka_unit_test_teardown(given_tasks_have_a_share, close_machine),
        cmocka_unit_test_teardown(tasks_of_a_subject_have_a_share, close_machine),
        cmocka_unit_test(a_meeting_has_a_new_share_each_year_from_version_6),
        cmocka_unit_test(a_task_takes_daily_notes_from_version_6),
        cmocka_unit_test_teardown(chairs_keep_places_for_tasks, close_machine),
        cmocka_unit_test_teardown(a_task_can_always_be_finished, close_machine),
        cmocka_unit_test_teardown(mentions_have_a_share, close_machine),
        cmocka_unit_test_teardown(open_questions_have_a_share, close_machine),
        cmocka_unit_test_teardown(ignored_mentions_make_room_for_new_ones, close_machine),
        cmocka_unit_test_teardown(old_questions_wait_only_on_undecided_proposals, close_machine),
        cmocka_unit_test_teardown(an_edited_comment_ages_from_its_edit, close_machine),
        cmocka_unit_test_teardown(old_questions_free_their_share_when_the_proposal_ends,
                                  close_machine),
        cmocka_unit_test_teardown(a_comment_that_returns_to_a_list_ages_again, close_machine),
        cmocka_unit_test_teardown(a_new_answer_to_an_old_question_survives_the_upgrade,
                                  close_machine),
        cmocka_unit_test_teardown(authors_take_turns, close_machine),
        cmocka_unit_test_teardown(version_4_has_no_shares_but_fair_lists, close_machine),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
