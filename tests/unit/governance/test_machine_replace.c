/* Tests proposals that replace others, and what is in force. The expected values are those of
 * docs/reference/SEMANTICS.md, "Replacing a proposal" and "What holds today". */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"

static struct machine_fixture fixture;

#define SHA      "44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a" /* of "{}" */
#define IMPORTED "'imported': {'source': 'm', 'sha256': 'hex:" SHA "'}, "

/* The body of a poll on one proposal. Its question has the proposal's id. */
#define POLL                                                                         \
    "{'id': '%s', 'title': 'P', 'open_for_ms': 1000, %s 'questions': [{'id': '%s', " \
    "'policy': 'simple-majority', 'proposal': '%s' %s}]}"

static void submit(const char *id, const char *replaces)
{
    machine_ok(&fixture, "chair", "proposal.submit",
               "{'id': '%s', 'title': 'T', 'body': 'b', 'replaces': [%s]}", id, replaces);
}

static const char *submit_refused(const char *code, const char *replaces)
{
    return machine_refused(&fixture, code, "chair", "proposal.submit",
                           "{'id': 'refused', 'title': 'T', 'body': 'b', 'replaces': %s}",
                           replaces);
}

static void open_poll(const char *poll, const char *proposal, const char *more)
{
    machine_ok(&fixture, "chair", "poll.open", POLL, poll, "", proposal, proposal, more);
}

static const char *open_refused(const char *code, const char *proposal, const char *more)
{
    return machine_refused(&fixture, code, "chair", "poll.open", POLL, "refused", "", proposal,
                           proposal, more);
}

/* Closes a poll with this answer of the only member. NULL: the poll has no quorum. */
static void close_poll(const char *poll, const char *question, const char *answer)
{
    if (answer != NULL) {
        machine_ok(&fixture, "chair", "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': '%s', 'a': '%s'}]}", poll, question, answer);
    }
    machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", poll);
}

static void decide(const char *poll, const char *proposal, const char *answer)
{
    open_poll(poll, proposal, "");
    close_poll(poll, proposal, answer);
}

static void import(const char *poll, const char *proposal, const char *more, const char *answer)
{
    machine_ok(&fixture, "chair", "poll.open", POLL, poll, IMPORTED, proposal, proposal, more);
    machine_ok(&fixture, "chair", "ballot.cast",
               "{'poll': '%s', 'answers': [{'q': '%s', 'a': '%s'}], "
               "'imported': {'file': 'f', 'sha256': 'hex:" SHA "', 'bytes': 'hex:7b7d'}}",
               poll, proposal, answer);
    close_poll(poll, proposal, NULL);
}

/* `by` and `upheld_by` are JSON. */
static void expect_standing(const char *proposal, const char *state, const char *by,
                            const char *upheld_by, unsigned upheld)
{
    json_t *answer = machine_ask(&fixture, "proposal.get", "{'id': '%s'}", proposal);
    machine_expect_at(answer, "stage", "'accepted'");
    machine_expect_at(answer, "standing.state", "'%s'", state);
    machine_expect_at(answer, "standing.superseded_by", "%s", by);
    machine_expect_at(answer, "standing.upheld_by", "%s", upheld_by);
    machine_expect_at(answer, "standing.upheld", "%u", upheld);
    json_decref(answer);
}

static void expect_decision(const char *poll, const char *question, const char *superseded_by,
                            const char *replaced_by, const char *upheld_by)
{
    json_t *answer =
        machine_ask(&fixture, "decision.get", "{'poll': '%s', 'question': '%s'}", poll, question);
    machine_expect_at(answer, "superseded_by", "%s", superseded_by);
    machine_expect_at(answer, "replaced_by", "%s", replaced_by);
    machine_expect_at(answer, "upheld_by", "%s", upheld_by);
    json_decref(answer);
}

/* Compares the ids of all decisions in force, which are in pages of two. */
static void expect_in_force(const char *expected)
{
    char all[512] = "";
    char after[160] = "";
    bool more = true;
    while (more) {
        json_t *page =
            machine_ask(&fixture, "decision.list", "{'in_force': true, 'limit': 2 %s}", after);
        size_t i;
        const json_t *item;
        json_array_foreach(json_object_get(page, "items"), i, item)
        {
            const char *id = json_string_value(json_object_get(item, "id"));
            size_t size = strlen(all);
            (void)snprintf(all + size, sizeof all - size, "%s%s", size == 0 ? "" : " ", id);
            (void)snprintf(after, sizeof after, ", 'after': '%s'", id);
        }
        more = json_is_true(json_object_get(page, "more"));
        json_decref(page);
    }
    assert_string_equal(all, expected);
}

/* --- The rules of SEMANTICS.md --- */

static void a_replaced_proposal_is_superseded(void **state)
{
    (void)state;
    submit("A", "");
    decide("a", "A", "yes");
    submit("B", "'A'");
    decide("b1", "B", "no");
    expect_standing("A", "in_force", "null", "'B'", 1);
    expect_decision("a", "A", "null", "null", "['b1/B']");
    expect_in_force("a/A");
    open_poll("b2", "B", ", 'supersedes': 'b1/B'"); /* the next attempt, at once */
    close_poll("b2", "B", "yes");
    expect_standing("A", "superseded", "'B'", "'B'", 1);
    expect_standing("B", "in_force", "null", "null", 0);
    expect_decision("a", "A", "'b2/B'", "'B'", "['b1/B']");
    expect_in_force("b2/B");
    submit("C", "'B'");
    decide("c", "C", "yes");
    expect_standing("A", "superseded", "'B'", "'B'", 1); /* stays so: C does not bring A back */
    expect_standing("B", "superseded", "'C'", "null", 0);
    expect_in_force("c/C");
}

static void a_vote_without_a_result_changes_nothing(void **state)
{
    (void)state;
    submit("A", "");
    decide("a", "A", "yes");
    submit("B", "'A'");
    decide("b1", "B", NULL);
    open_poll("b2", "B", "");
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'b2', 'reason': 'r'}");
    expect_standing("A", "in_force", "null", "null", 0);
    expect_decision("a", "A", "null", "null", "[]");
    decide("b3", "B", "yes");
    expect_standing("A", "superseded", "'B'", "null", 0);
}

static void one_open_poll_at_a_time(void **state)
{
    (void)state;
    submit("A", "");
    decide("a", "A", "yes");
    submit("B", "'A'");
    submit("C", "'A'");
    open_poll("b", "B", "");
    assert_non_null(strstr(open_refused("wrong_stage", "C", ""), "b/B"));
    assert_non_null(strstr(open_refused("bad_value", "A", ", 'supersedes': 'a/A'"), "b/B"));
    close_poll("b", "B", "no");
    open_poll("c", "C", "");
    close_poll("c", "C", "yes");
    /* B named A, which C has replaced meanwhile. */
    const char *message = open_refused("wrong_stage", "B", ", 'supersedes': 'b/B'");
    assert_non_null(strstr(message, "\"C\" replaced it"));
    expect_in_force("c/C");
}

static void a_poll_does_not_replace_what_it_votes_on(void **state)
{
    (void)state;
    submit("A", "");
    decide("a", "A", "yes");
    submit("B", "'A'");
    submit("C", "'A'");
    static const char *const questions[] = {
        "{'id': 'q1', 'policy': 'simple-majority', 'proposal': 'B'}, "
        "{'id': 'q2', 'policy': 'simple-majority', 'proposal': 'C'}",
        "{'id': 'q1', 'policy': 'simple-majority', 'proposal': 'B'}, "
        "{'id': 'q2', 'policy': 'simple-majority', 'proposal': 'A', 'supersedes': 'a/A'}",
        "{'id': 'q2', 'policy': 'simple-majority', 'proposal': 'A', 'supersedes': 'a/A'}, "
        "{'id': 'q1', 'policy': 'simple-majority', 'proposal': 'B'}"};
    for (size_t i = 0; i < sizeof questions / sizeof questions[0]; i++) {
        const char *message = machine_refused(
            &fixture, "wrong_stage", "chair", "poll.open",
            "{'id': 'x', 'title': 'P', 'open_for_ms': 1000, 'questions': [%s]}", questions[i]);
        assert_non_null(strstr(message, "q2"));
    }
}

/* A poll that chooses among D, E and F, each of which replaces A. */
#define DESIGNS                                                                                \
    "{'id': '%s', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'q', 'title': 'Q', " \
    "'policy': 'approval', 'winners': %u, 'options': [{'id': 'd', 'proposal': 'D'}, {'id': "   \
    "'e', 'proposal': 'E'}, {'id': 'f', 'proposal': 'F'}]}]}"

static void choose_design(const char *poll, const char *approved)
{
    machine_ok(&fixture, "chair", "poll.open", DESIGNS, poll, 1u);
    machine_ok(&fixture, "chair", "ballot.cast",
               "{'poll': '%s', 'answers': [{'q': 'q', 'a': [%s]}]}", poll, approved);
    machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", poll);
}

static void one_of_several_options_replaces(void **state)
{
    (void)state;
    submit("A", "");
    decide("a", "A", "yes");
    submit("D", "'A'");
    submit("E", "'A'");
    submit("F", "'A'");
    (void)machine_refused(&fixture, "wrong_stage", "chair", "poll.open", DESIGNS, "two", 2u);
    choose_design("none", "");
    expect_standing("A", "in_force", "null", "'F'", 3);
    expect_decision("a", "A", "null", "null", "['none/q']");
    choose_design("one", "'e'");
    expect_standing("A", "superseded", "'E'", "'F'", 3);
    expect_decision("a", "A", "'one/q'", "'E'", "['none/q']");
    expect_standing("E", "in_force", "null", "null", 0);
    expect_in_force("one/q");
}

static void a_replaced_proposal_is_not_voted_on_again(void **state)
{
    (void)state;
    submit("A", "");
    decide("a", "A", "yes");
    submit("B", "'A'");
    decide("b", "B", "yes");
    assert_non_null(strstr(open_refused("wrong_stage", "A", ", 'supersedes': 'a/A'"), "\"B\""));
    assert_non_null(strstr(open_refused("wrong_stage", "A", ""), "\"B\""));
    /* Another vote on B does not concern A. */
    open_poll("again", "B", ", 'supersedes': 'b/B'");
    expect_in_force("b/B");
    close_poll("again", "B", "no");
    expect_standing("A", "superseded", "'B'", "null", 0);
    expect_standing("B", "in_force", "null", "'again/B'", 1);
    open_poll("third", "B", ", 'supersedes': 'b/B'");
    close_poll("third", "B", "yes");
    expect_standing("A", "superseded", "'B'", "null", 0);
    expect_standing("B", "in_force", "null", "null", 0);
    expect_decision("a", "A", "'b/B'", "'B'", "[]");
    expect_decision("b", "B", "'third/B'", "null", "['again/B']");
    expect_in_force("third/B");
}

static void a_revision_may_change_the_list(void **state)
{
    (void)state;
    submit("A", "");
    submit("B", "");
    decide("a", "A", "yes");
    decide("b", "B", "yes");
    submit("C", "'A'");
    machine_ok(&fixture, "chair", "proposal.revise", "{'id': 'C', 'title': 'Same list'}");
    json_t *answer = machine_ask(&fixture, "proposal.get", "{'id': 'C'}");
    machine_expect_at(answer, "replaces", "['A']");
    json_decref(answer);
    machine_ok(&fixture, "chair", "proposal.revise", "{'id': 'C', 'replaces': ['B']}");
    answer = machine_ask(&fixture, "proposal.get", "{'id': 'C', 'revision': 1}");
    machine_expect_at(answer, "replaces", "['A']");
    json_decref(answer);
    decide("c", "C", "yes");
    expect_standing("A", "in_force", "null", "null", 0);
    expect_standing("B", "superseded", "'C'", "null", 0);
    submit("D", "'A'");
    machine_ok(&fixture, "chair", "proposal.revise", "{'id': 'D', 'replaces': []}");
    decide("d", "D", "yes");
    expect_in_force("d/D c/C a/A");
    submit("E", "'A', 'C'");
    machine_ok(&fixture, "chair", "proposal.withdraw", "{'id': 'E'}");
    expect_in_force("d/D c/C a/A");
}

static void wrong_references_are_refused(void **state)
{
    (void)state;
    submit("A", "");
    submit("open", "");
    decide("a", "A", "yes");
    submit("B", "'A'");
    decide("b", "B", "yes");
    static const struct {
        const char *code;
        const char *replaces;
        const char *named;
    } cases[] = {
        {"unknown_proposal", "['none']", "no proposal \"none\""},
        {"wrong_stage", "['open']", "\"open\" has stage submitted"},
        {"wrong_stage", "['A']", "can replace \"B\""},
        {"unknown_proposal", "['refused']", "\"refused\""}, /* itself */
        {"bad_value", "['B', 'B']", "twice"},
        {"bad_value", "['B', 7]", "item 2"},
        {"bad_value", "['a/b']", "item 1"},
        {"bad_request", "'B'", "replaces"},
        {"bad_request", "['1', '2', '3', '4', '5', '6', '7', '8', '9']", "at most 8"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_non_null(strstr(submit_refused(cases[i].code, cases[i].replaces), cases[i].named));
    }
    submit("C", "");
    machine_refused(&fixture, "wrong_stage", "chair", "proposal.revise",
                    "{'id': 'C', 'replaces': ['C']}");
}

/* --- Imported minutes --- */

static void imported_minutes_replace_imported_decisions(void **state)
{
    (void)state;
    submit("A", "");
    import("m1", "A", "", "yes");
    submit("B", "'A'");
    import("m2", "B", "", "no");
    expect_standing("A", "in_force", "null", "'B'", 1);
    import("m3", "B", ", 'supersedes': 'm2/B'", "yes");
    expect_standing("A", "superseded", "'B'", "'B'", 1);
    expect_in_force("m3/B");
    /* The minutes were wrong: B had failed. */
    import("m4", "B", ", 'supersedes': 'm3/B'", "no");
    expect_standing("A", "in_force", "null", "'B'", 2);
    expect_decision("m1", "A", "null", "null", "['m2/B', 'm4/B']");
    expect_in_force("m1/A");
    /* Corrected minutes of A itself */
    import("m5", "A", ", 'supersedes': 'm1/A'", "no");
    expect_in_force("");
    submit("here", "");
    decide("h", "here", "yes");
    submit("C", "'here'");
    const char *message = machine_refused(&fixture, "bad_value", "chair", "poll.open", POLL, "m6",
                                          IMPORTED, "C", "C", "");
    assert_non_null(strstr(message, "h/here"));
}

/* --- Questions without a proposal --- */

static void passed_questions_are_in_force(void **state)
{
    (void)state;
#define LUNCH                                                                                  \
    "{'id': '%s', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'q', 'title': 'T', " \
    "'policy': 'simple-majority' %s}]}"
    machine_ok(&fixture, "chair", "poll.open", LUNCH, "a", "");
    close_poll("a", "q", "yes");
    machine_ok(&fixture, "chair", "poll.open", LUNCH, "b", "");
    close_poll("b", "q", "no");
    expect_in_force("a/q");
    machine_ok(&fixture, "chair", "poll.open", LUNCH, "c", ", 'supersedes': 'a/q'");
    close_poll("c", "q", "no");
    expect_in_force("a/q");
    machine_ok(&fixture, "chair", "poll.open", LUNCH, "d", ", 'supersedes': 'a/q'");
    close_poll("d", "q", "yes");
    expect_in_force("d/q");
    machine_ok(&fixture, "chair", "poll.open", LUNCH, "e", ", 'supersedes': 'b/q'");
    close_poll("e", "q", "yes");
    expect_in_force("e/q d/q");
}

/* --- Earlier versions --- */

static void the_upgrade_finds_what_is_in_force(void **state)
{
    (void)state;
    static const char *const proposals[] = {"A", "B", "C", "D"};
    machine_refused(&fixture, "bad_request", "chair", "proposal.submit",
                    "{'id': 'A', 'title': 'T', 'body': 'b', 'replaces': []}");
    for (size_t i = 0; i < 4; i++) {
        machine_ok(&fixture, "chair", "proposal.submit", "{'id': '%s', 'title': 'T', 'body': 'b'}",
                   proposals[i]);
    }
    decide("a", "A", "yes");
    decide("z", "B", "yes"); /* accepted twice; the poll of the later vote sorts first */
    open_poll("b", "B", ", 'supersedes': 'z/B'");
    close_poll("b", "B", "yes");
    decide("c", "C", "yes"); /* rejected later */
    open_poll("c2", "C", ", 'supersedes': 'c/C'");
    close_poll("c2", "C", "no");
    machine_ok(&fixture, "chair", "poll.open", LUNCH, "l1", "");
    close_poll("l1", "q", "yes");
    machine_ok(&fixture, "chair", "poll.open", LUNCH, "l2", ", 'supersedes': 'l1/q'");
    close_poll("l2", "q", "yes");
    open_poll("a2", "A", ", 'supersedes': 'a/A'"); /* open during the upgrade */
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "decision.list", "{'in_force': true}");
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
    expect_in_force("l2/q b/B a/A");
    close_poll("a2", "A", "no");
    expect_standing("A", "in_force", "null", "'a2/A'", 1);
    expect_standing("B", "in_force", "null", "null", 0);
    submit("E", "'A', 'B'");
    decide("e", "E", "yes");
    expect_in_force("e/E l2/q");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(a_replaced_proposal_is_superseded, &fixture, 4),
        MACHINE_TEST(a_vote_without_a_result_changes_nothing, &fixture, 4),
        MACHINE_TEST(one_open_poll_at_a_time, &fixture, 4),
        MACHINE_TEST(a_poll_does_not_replace_what_it_votes_on, &fixture, 4),
        MACHINE_TEST(one_of_several_options_replaces, &fixture, 4),
        MACHINE_TEST(a_replaced_proposal_is_not_voted_on_again, &fixture, 4),
        MACHINE_TEST(a_revision_may_change_the_list, &fixture, 4),
        MACHINE_TEST(wrong_references_are_refused, &fixture, 4),
        MACHINE_TEST(imported_minutes_replace_imported_decisions, &fixture, 4),
        MACHINE_TEST(passed_questions_are_in_force, &fixture, 4),
        MACHINE_TEST(the_upgrade_finds_what_is_in_force, &fixture, 3),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
