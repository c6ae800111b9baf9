/* Tests the object and the text of `conclave insight` with invented answers of a cluster. All
 * expected numbers were counted by hand. '@10' is the time 10 hours after the start, as in
 * support/report_source.h. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/memory.h"
#include "common/json/convert.h"
#include "client/report/insight/insight.h"
#include "unit/support/machine_json.h"
#include "unit/support/report_source.h"

/* The poll "lunch" is about the proposal P-1, which was submitted at hour 10 and revised at
 * hour 20. Cleo replaced her ballot, and changed from no to yes. */
static const char *const lunch =
    "{'cluster.get': {'time': '@60'},"
    " 'poll.get': {"
    "  'lunch': {'id': 'lunch', 'title': 'Lunch', 'state': 'closed', 'opened_at': '@30',"
    "   'closed_at': '@50', 'imported': null, 'ballots': 5, 'questions': [{'question': 'q',"
    "   'proposal': 'P-1', 'proposal_revision': 2, 'rule': {'method': 'yesno'}}]},"
    "  'old': {'id': 'old', 'title': 'Old', 'state': 'closed', 'opened_at': '@1',"
    "   'closed_at': '@5', 'imported': null, 'ballots': 1, 'questions': [{'question': 'o',"
    "   'proposal': null, 'proposal_revision': 0, 'rule': {'method': 'yesno'}}]}},"
    " 'poll.list': ["
    "  {'id': 'later', 'state': 'closed', 'closed_at': '@55', 'imported': null, 'ballots': 3},"
    "  {'id': 'lunch', 'state': 'closed', 'closed_at': '@50', 'imported': null, 'ballots': 5},"
    "  {'id': 'minutes', 'state': 'closed', 'closed_at': '@9', 'imported': {}, 'ballots': 9},"
    "  {'id': 'old', 'state': 'closed', 'closed_at': '@5', 'imported': null, 'ballots': 1}],"
    " 'ballot.list': {'lunch': ["
    "  {'member': 'ann', 'ballot': 1, 'index': 31, 'position': 0, 'time': '@31', 'answers':"
    "   [{'q': 'q', 'a': 'yes', 'why': 'We need to eat together more often.'}]},"
    "  {'member': 'bob', 'ballot': 1, 'index': 32, 'position': 0, 'time': '@32', 'answers':"
    "   [{'q': 'q', 'a': 'yes', 'why': null}]},"
    "  {'member': 'cleo', 'ballot': 2, 'index': 40, 'position': 0, 'time': '@40', 'answers':"
    "   [{'q': 'q', 'a': 'yes', 'why': 'We need to eat together more often.'}]},"
    "  {'member': 'dan', 'ballot': 1, 'index': 34, 'position': 1, 'time': '@34', 'answers':"
    "   [{'q': 'q', 'a': 'yes', 'why': 'Good food helps us all to talk.'}]},"
    "  {'member': 'eve', 'ballot': 1, 'index': 34, 'position': 0, 'time': '@34', 'answers':"
    "   [{'q': 'q', 'a': 'no', 'why': 'Good food helps us all to talk.'}]}],"
    "  'old': [{'member': 'ann', 'ballot': 1, 'index': 2, 'time': '@2', 'answers':"
    "   [{'q': 'o', 'a': 'yes', 'why': null}]}]},"
    " 'event.list': ["
    "  {'type': 'ballot.in', 'poll': 'lunch', 'member': 'ann', 'ballot': 1, 'index': 31},"
    "  {'type': 'ballot.in', 'poll': 'other', 'member': 'cleo', 'ballot': 1, 'index': 32},"
    "  {'type': 'ballot.in', 'poll': 'lunch', 'member': 'cleo', 'ballot': 1, 'index': 33,"
    "   'time': '@33'}],"
    " 'log.read': {'33': [{'index': 33, 'commands': ["
    "  {'code': 'poll_closed', 'kind': 'ballot.cast', 'author': 'cleo', 'body': {'poll': 'lunch',"
    "   'answers': [{'q': 'q', 'a': 'abstain'}]}},"
    "  {'code': 'ok', 'kind': 'ballot.cast', 'author': 'cleo', 'body': {'poll': 'lunch', 'answers':"
    "   [{'q': 'q', 'a': 'no', 'why': 'I am not hungry.'}]}}]}]},"
    " 'proposal.get': {"
    "  'P-1/2': {'id': 'P-1', 'body': 'Eat together on Friday at noon', 'history':"
    "   [{'author': 'eve', 'time': '@10'}, {'author': 'eve', 'time': '@20'}]},"
    "  'P-1/1': {'id': 'P-1', 'body': 'Eat together on Monday', 'history': []}},"
    " 'member.list': [{'id': 'ann', 'kind': 'person'}, {'id': 'bob', 'kind': 'person'},"
    "  {'id': 'cleo', 'kind': 'model'}]}";

/* Answers the queries for a poll, a log entry or a revision, whose answers depend on their
 * parameters. Leaves all other queries to report_source.h. */
static json_t *ask(void *context, const char *method, json_t *params)
{
    json_t *answers = context;
    char name[64] = "";
    if (strcmp(method, "poll.get") == 0) {
        (void)snprintf(name, sizeof name, "%s", convert_text(params, "id"));
    } else if (strcmp(method, "log.read") == 0) {
        (void)snprintf(name, sizeof name, "%d", (int)convert_u64(params, "from"));
    } else if (strcmp(method, "proposal.get") == 0) {
        (void)snprintf(name, sizeof name, "%s/%d", convert_text(params, "id"),
                       (int)convert_u64(params, "revision"));
    }
    if (name[0] == '\0' || strcmp(convert_text(answers, "broken"), method) == 0 ||
        strcmp(convert_text(answers, "archived"), method) == 0) {
        return report_source_ask(answers, method, params);
    }
    json_t *answer = json_object_get(json_object_get(answers, method), name);
    assert_non_null(answer);
    return json_is_array(answer) ? json_pack("{s:O}", "items", answer) : json_incref(answer);
}

/* Returns the insight of a poll, and releases `answers`. */
static json_t *make(json_t *answers, const char *poll)
{
    struct json_source fake;
    struct source *source = report_source_open(&fake, answers);
    fake.ask = ask;
    json_t *insight = json_source_close(&fake, insight_make(source, poll, 0));
    json_decref(answers);
    return insight;
}

static void expect(const json_t *insight, const char *path, const char *expected)
{
    json_t *value = report_json(expected);
    char *text = json_dumps(value, JSON_ENCODE_ANY);
    machine_expect_at(insight, path, "%s", text);
    free(text);
    json_decref(value);
}

static void set(json_t *answers, const char *key, const char *text)
{
    assert_int_equal(json_object_set_new(answers, key, json_string(text)), 0);
}

/* "lunch" is compared only with "old": "later" closed after it, and "minutes" was imported. */
static void compared_polls(void **state)
{
    (void)state;
    json_t *insight = make(report_json(lunch), "lunch");
    expect(insight, "poll", "'lunch'");
    expect(insight, "ballots", "5");
    expect(insight, "earlier", "['old']");
    expect(insight, "archived", "[]");
    expect(insight, "questions", "2");
    expect(insight, "pairs.pairs", "10");
    expect(insight, "independence.why", "'few_questions'");
    expect(insight, "independence.text",
           "'With fewer than 10 comparable questions, it cannot be said how "
           "independently members vote.'");
    expect(insight, "forecast", "null");
    json_decref(insight);
}

/* Cleo wrote her present reason at hour 40, 9 hours after Ann. Eve and Dan voted in the same log
 * entry, Eve first. */
static void who_wrote_it_first(void **state)
{
    (void)state;
    json_t *insight = make(report_json(lunch), "lunch");
    expect(insight, "reasons",
           "{'reasons': 4, 'items': ["
           "{'question': 'q', 'member': 'dan', 'of': 'eve', 'percent': 100, 'after': 0},"
           "{'question': 'q', 'member': 'cleo', 'of': 'ann', 'percent': 100, 'after': 32400000}]}");
    json_decref(insight);
}

/* Cleo gave the same reason in both of her ballots, at hours 33 and 40. Ann gave it at hour 35. So
 * Ann's reason is the later one, because Cleo's first ballot counts. */
static void a_repeated_reason_counts_once(void **state)
{
    (void)state;
    json_t *answers = report_json(lunch);
    json_t *entry = json_object_get(json_object_get(answers, "log.read"), "33");
    json_t *answer = (json_t *)(uintptr_t)machine_at(entry, "0.commands.1.body.answers.0");
    json_t *ballots = json_object_get(json_object_get(answers, "ballot.list"), "lunch");
    json_t *ann = json_array_get(ballots, 0);
    assert_int_equal(
        json_object_set_new(answer, "why", json_string("We need to eat together more often.")), 0);
    assert_int_equal(json_object_set_new(ann, "index", json_integer(35)), 0);
    assert_int_equal(json_object_set_new(ann, "time", report_json("'@35'")), 0);
    json_t *insight = make(answers, "lunch");
    expect(insight, "reasons.items.1",
           "{'question': 'q', 'member': 'ann', 'of': 'cleo', 'percent': 100, 'after': 7200000}");
    json_decref(insight);
}

/* Bob gave the same reason as Ann one hour after her, and Cleo 9 hours after her. */
static void two_reasons_like_another(void **state)
{
    (void)state;
    json_t *answers = report_json(lunch);
    json_t *ballots = json_object_get(json_object_get(answers, "ballot.list"), "lunch");
    json_t *bob = json_object_get(json_array_get(ballots, 1), "answers");
    assert_int_equal(json_object_set_new(json_array_get(bob, 0), "why",
                                         json_string("We need to eat together more often.")),
                     0);
    json_t *insight = make(answers, "lunch");
    expect(insight, "findings.1.text",
           "'For q, 2 reasons resemble that of ann: bob (100 % alike, 1 h later) and cleo (100 % "
           "alike, 9 h later).'");
    json_decref(insight);
}

/* When Cleo changed to yes, Ann, Bob and Dan had said yes, and Eve no. */
static void changes_to_the_leader(void **state)
{
    (void)state;
    json_t *insight = make(report_json(lunch), "lunch");
    expect(insight, "changes",
           "{'replaced': 1, 'answers': 1, 'why': null, 'items': [{'question': 'q', 'member': "
           "'cleo', 'from': 'no', 'to': 'yes', 'same': 3, 'others': 4, 'after': 25200000, "
           "'before_index': 33, 'index': 40}]}");
    json_decref(insight);
}

/* Replaces the question q by a ranking of fox and owl. Whoever said yes prefers the fox. */
static json_t *rank_animals(void)
{
    json_t *answers = report_json(lunch);
    json_t *poll = json_object_get(json_object_get(answers, "poll.get"), "lunch");
    json_t *ballots = json_object_get(json_object_get(answers, "ballot.list"), "lunch");
    assert_int_equal(
        json_object_set_new(
            poll, "questions",
            report_json("[{'question': 'q', 'proposal': null, 'proposal_revision': 0, 'none': "
                        "null, 'rule': {'method': 'ranked', 'unranked': 'last'}, 'options': ["
                        "{'id': 'fox', 'proposal': 'P-1', 'proposal_revision': 2},"
                        "{'id': 'owl', 'proposal': null, 'proposal_revision': 0}]}]")),
        0);
    for (size_t i = 0; i < json_array_size(ballots); i++) {
        json_t *given = json_object_get(json_array_get(ballots, i), "answers");
        json_t *answer = json_array_get(given, 0);
        bool is_yes = strcmp(convert_text(answer, "a"), "yes") == 0;
        json_t *ranking = report_json(is_yes ? "['fox', 'owl']" : "['owl', 'fox']");
        assert_int_equal(json_object_set_new(answer, "a", ranking), 0);
    }
    json_t *replaced = (json_t *)(uintptr_t)machine_at(json_object_get(answers, "log.read"),
                                                       "33.0.commands.1.body.answers.0");
    assert_int_equal(json_object_set_new(replaced, "a", report_json("['owl']")), 0);
    return answers;
}

/* Cleo first ranked only the owl. Then she ranked the fox first, as Ann, Bob and Dan had done. The
 * text of P-1 belongs to an option. */
static void rankings_can_change(void **state)
{
    (void)state;
    json_t *insight = make(rank_animals(), "lunch");
    expect(insight, "changes",
           "{'replaced': 1, 'answers': 1, 'why': null, 'items': [{'question': 'q', 'member': "
           "'cleo', 'from': 'owl', 'to': 'fox', 'same': 3, 'others': 4, 'after': 25200000, "
           "'before_index': 33, 'index': 40}]}");
    expect(insight, "reading.words", "6");
    json_decref(insight);
}

static void replaced_ballots_may_be_unreadable(void **state)
{
    (void)state;
    json_t *answers = report_json(lunch);
    set(answers, "archived", "log.read");
    json_t *insight = make(answers, "lunch");
    expect(insight, "changes", "{'replaced': 1, 'answers': 0, 'why': 'archived', 'items': []}");
    expect(insight, "reasons.reasons", "4");
    json_decref(insight);
    answers = report_json(lunch);
    assert_int_equal(json_object_set_new(answers, "event.list", json_array()), 0);
    insight = make(answers, "lunch");
    expect(insight, "changes.why", "'not_stored'");
    json_decref(insight);
}

/* Of the 6 words of the second revision, "Friday", "at" and "noon" are new. A person reads a word
 * in 200 ms. So Ann needs 600 ms after the revision, and Bob too, who has exactly that time. A
 * model reads a word in 1 ms, so that Cleo had enough time. Eve wrote the text. */
static void ballots_before_the_text_was_read(void **state)
{
    (void)state;
    json_t *answers = report_json(lunch);
    const unsigned after_ms[] = {599, 600, 3, 0, 0};
    json_t *ballots = json_object_get(json_object_get(answers, "ballot.list"), "lunch");
    for (size_t i = 0; i < json_array_size(ballots); i++) {
        json_t *time = json_integer((json_int_t)(REPORT_START_MS + 20 * HOUR_MS + after_ms[i]));
        assert_int_equal(json_object_set_new(json_array_get(ballots, i), "time", time), 0);
    }
    assert_int_equal(json_array_remove(ballots, 3), 0);
    json_t *insight = make(answers, "lunch");
    expect(insight, "reading",
           "{'words': 6, 'unknown_texts': 0, 'why': null, 'items': [{'member': 'ann', 'person': "
           "true, 'proposal': 'P-1', 'words': 3, 'needed': 600, 'after': 599}]}");
    expect(insight, "findings.1.text",
           "'ann voted 599 ms after the text of P-1 was published. A fast reader needs 600 ms for "
           "its 3 new words.'");
    json_decref(insight);
}

static void the_text_may_be_archived(void **state)
{
    (void)state;
    json_t *answers = report_json(lunch);
    set(answers, "archived", "proposal.get");
    json_t *insight = make(answers, "lunch");
    expect(insight, "reading", "{'words': 0, 'unknown_texts': 1, 'why': null, 'items': []}");
    json_decref(insight);
}

static void ballots_may_be_archived(void **state)
{
    (void)state;
    json_t *answers = report_json(lunch);
    set(answers, "archived", "ballot.list");
    json_t *insight = make(answers, "lunch");
    expect(insight, "archived", "['lunch', 'old']");
    expect(insight, "questions", "0");
    expect(insight, "findings", "[]");
    json_decref(insight);
}

/* --- The text --- */

static void expect_text(json_t *answers, const char *poll, const char *expected)
{
    struct buffer buffer;
    json_t *insight = make(answers, poll);
    buffer_init(&buffer, 65536);
    struct scope scope = {0};
    const char *text = insight_text(answer_borrow(&scope, insight), NULL);
    buffer_append(&buffer, text, strlen(text));
    scope_clear(&scope);
    buffer_append(&buffer, "", 1);
    assert_int_equal(buffer.status, CONCLAVE_OK);
    assert_string_equal((const char *)buffer.data, expected);
    buffer_close(&buffer);
    json_decref(insight);
}

static void text_of_a_poll(void **state)
{
    (void)state;
    expect_text(
        report_json(lunch), "lunch",
        "Lunch\n"
        "lunch, closed, 5 ballots; compared with 1 earlier poll, together 2 questions\n"
        "\n"
        "cleo changed the answer to q from no to yes after 7 h, when 3 of 4 others had answered "
        "yes.\n"
        "    conclave log --from 33 --limit 1 --json\n"
        "    conclave log --from 40 --limit 1 --json\n"
        "\n"
        "For q, the reason of dan resembles that of eve (100 % alike, at the same time).\n"
        "    conclave ballot show lunch eve\n"
        "    conclave ballot show lunch dan\n"
        "\n"
        "For q, the reason of cleo resembles that of ann (100 % alike, 9 h later).\n"
        "    conclave ballot show lunch ann\n"
        "    conclave ballot show lunch cleo\n"
        "\n"
        "These are counts, and say nothing about intentions. To ask the voters:\n"
        "    conclave comment add poll/lunch --kind question\n"
        "\n"
        "With fewer than 10 comparable questions, it cannot be said how independently members "
        "vote.\n");
}

static void text_without_findings(void **state)
{
    (void)state;
    expect_text(
        report_json(lunch), "old",
        "Old\n"
        "old, closed, 1 ballot\n"
        "\n"
        "Nothing stands out.\n"
        "\n"
        "With fewer than 10 comparable questions, it cannot be said how independently members "
        "vote.\n");
    json_t *answers = report_json(lunch);
    json_t *old = json_object_get(json_object_get(answers, "poll.get"), "old");
    json_t *ballots = json_object_get(answers, "ballot.list");
    assert_int_equal(json_object_set_new(old, "ballots", json_integer(0)), 0);
    assert_int_equal(json_object_set_new(ballots, "old", json_array()), 0);
    expect_text(answers, "old",
                "Old\n"
                "old, closed, 0 ballots\n"
                "\n"
                "Nobody voted, so there is nothing to compare.\n");
}

/* --- Answers side by side --- */

static void answers_side_by_side(void **state)
{
    (void)state;
    json_t *answers = report_json(lunch);
    const char *const members[] = {"ann", "eve"};
    struct json_source fake;
    struct source *source = report_source_open(&fake, answers);
    fake.ask = ask;
    json_t *both = json_incref(insight_answers(source, "lunch", 0, members, 2).json);
    json_t *one = json_source_close(&fake, insight_answers(source, "lunch", 0, members, 1));
    machine_expect(both, "{'poll': 'lunch', 'same': 0, 'of': 1, 'questions': [{'poll': 'lunch', "
                         "'question': 'q', 'answers': ['yes', 'no'], 'same': false, "
                         "'all': {'no': 1, 'yes': 4}}]}");
    machine_expect(one, "{'poll': 'lunch', 'same': 1, 'of': 1, 'questions': ["
                        "{'poll': 'lunch', 'question': 'q', 'answers': ['yes'], 'same': true, "
                        "'all': {'no': 1, 'yes': 4}},"
                        "{'poll': 'old', 'question': 'o', 'answers': ['yes'], 'same': null, "
                        "'all': {'yes': 1}}]}");
    json_decref(both);
    json_decref(one);
    json_decref(answers);
}

/* --- Failures --- */

static void any_query_may_fail(void **state)
{
    (void)state;
    static const char *const methods[] = {"poll.get",   "poll.list", "ballot.list",
                                          "event.list", "log.read",  "proposal.get"};
    for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
        json_t *answers = report_json(lunch);
        set(answers, "broken", methods[i]);
        assert_null(make(answers, "lunch"));
    }
}

/* Lets each allocation fail in turn, until all succeed. */
static void memory_may_end(void **state)
{
    (void)state;
    bool hit = true;
    uint64_t failed = 0;
    for (uint64_t n = 1; hit; n++) {
        json_t *answers = report_json(lunch);
        memory_fault_arm(n);
        json_t *insight = make(answers, "lunch");
        hit = memory_fault_hit() != 0;
        memory_fault_arm(0);
        assert_int_equal(insight == NULL, hit);
        json_decref(insight);
        failed += hit;
    }
    assert_true(failed > 10);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(compared_polls),
                                       cmocka_unit_test(who_wrote_it_first),
                                       cmocka_unit_test(a_repeated_reason_counts_once),
                                       cmocka_unit_test(two_reasons_like_another),
                                       cmocka_unit_test(changes_to_the_leader),
                                       cmocka_unit_test(rankings_can_change),
                                       cmocka_unit_test(replaced_ballots_may_be_unreadable),
                                       cmocka_unit_test(ballots_before_the_text_was_read),
                                       cmocka_unit_test(the_text_may_be_archived),
                                       cmocka_unit_test(ballots_may_be_archived),
                                       cmocka_unit_test(text_of_a_poll),
                                       cmocka_unit_test(text_without_findings),
                                       cmocka_unit_test(answers_side_by_side),
                                       cmocka_unit_test(any_query_may_fail),
                                       cmocka_unit_test(memory_may_end)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
