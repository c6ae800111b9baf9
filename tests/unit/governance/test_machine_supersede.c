/* Tests superseding: which decisions a question may replace, and the effects of a failed attempt.
 * The expected links and stages are those of docs/reference/SEMANTICS.md, "Superseding". */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "support/tier.h"
#include "unit/support/machine_fixture.h"
#include "unit/support/random_rule.h"

static struct machine_fixture fixture;

/* The body of a poll with the question "q". */
#define POLL                                                                     \
    "{'id': '%s', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'q', " \
    "'policy': 'simple-majority', %s}]}"
#define ON_P "'proposal': 'p'"

static void submit(const char *proposal)
{
    machine_ok(&fixture, "chair", "proposal.submit", "{'id': '%s', 'title': 'T', 'body': 'b'}",
               proposal);
}

static void open_poll(const char *poll, const char *question)
{
    machine_ok(&fixture, "chair", "poll.open", POLL, poll, question);
}

static const char *refused(const char *code, const char *question)
{
    return machine_refused(&fixture, code, "chair", "poll.open", POLL, "refused", question);
}

/* Closes a poll with this answer of the only member. NULL: the poll has no quorum. */
static void close_poll(const char *poll, const char *answer)
{
    if (answer != NULL) {
        machine_ok(&fixture, "chair", "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': 'q', 'a': '%s'}]}", poll, answer);
    }
    machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", poll);
}

static void cancel_poll(const char *poll)
{
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': '%s', 'reason': 'r'}", poll);
}

static void decide(const char *poll, const char *question, const char *answer)
{
    open_poll(poll, question);
    close_poll(poll, answer);
}

static void upgrade(void)
{
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
}

static void expect_links(const char *poll, const char *superseded_by, const char *upheld_by)
{
    json_t *decision =
        machine_ask(&fixture, "decision.get", "{'poll': '%s', 'question': 'q'}", poll);
    machine_expect_at(decision, "superseded_by", "%s", superseded_by);
    machine_expect_at(decision, "upheld_by", "%s", upheld_by);
    json_decref(decision);
}

static void expect_stage(const char *proposal, const char *stage)
{
    json_t *answer = machine_ask(&fixture, "proposal.get", "{'id': '%s'}", proposal);
    machine_expect_at(answer, "stage", "'%s'", stage);
    json_decref(answer);
}

/* --- State machine version 4 --- */

static void only_passing_supersedes(void **state)
{
    (void)state;
    submit("p");
    decide("a", ON_P, "yes");
    decide("b", ON_P ", 'supersedes': 'a/q'", "no");
    expect_links("a", "null", "['b/q']");
    expect_stage("p", "accepted");
    decide("c", ON_P ", 'supersedes': 'a/q'", NULL); /* without a decision */
    expect_links("a", "null", "['b/q']");
    expect_stage("p", "accepted");
    decide("d", ON_P ", 'supersedes': 'a/q'", "yes");
    expect_links("a", "'d/q'", "['b/q']");
    expect_links("d", "null", "[]");
    expect_stage("p", "accepted");
}

static void a_rejected_proposal_is_accepted_later(void **state)
{
    (void)state;
    submit("p");
    decide("a", ON_P, "no");
    expect_stage("p", "rejected");
    decide("b", ON_P ", 'supersedes': 'a/q'", "abstain");
    expect_stage("p", "rejected");
    decide("c", ON_P ", 'supersedes': 'a/q'", "yes");
    expect_stage("p", "accepted");
    expect_links("a", "'c/q'", "['b/q']");
}

/* A vote on a decided proposal may ask for a revision. The decision remains in force. */
static void a_decided_proposal_does_not_go_to_revision(void **state)
{
    (void)state;
    submit("p");
    decide("a", ON_P, "yes");
    machine_ok(&fixture, "chair", "member.update",
               "{'id': 'chair', 'roles': ['chair', 'expert:x']}");
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'reviewed', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], "
               "'experts': {'domain': 'x', 'approvals': 1, 'objections': 0}}}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'b', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'q', "
               "'policy': 'reviewed', 'proposal': 'p', 'supersedes': 'a/q'}]}");
    close_poll("b", "yes");
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'b', 'question': 'q'}");
    machine_expect_at(decision, "outcome", "'experts_missing'");
    json_decref(decision);
    expect_stage("p", "accepted");
    expect_links("a", "null", "['b/q']");
}

/* Imported minutes supersede earlier ones with any outcome, but never a decision that was voted on
 * in this cluster. */
static void imported_minutes_correct_imported_ones(void **state)
{
    (void)state;
#define SHA "44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a" /* of "{}" */
    static const struct {
        const char *poll;
        const char *supersedes;
        const char *answer;
        const char *stage;
    } versions[] = {{"v1", "", "yes", "accepted"},
                    {"v2", ", 'supersedes': 'v1/q'", "no", "rejected"},
                    {"v3", ", 'supersedes': 'v2/q'", "yes", "accepted"}};
    submit("p");
    for (size_t i = 0; i < sizeof versions / sizeof versions[0]; i++) {
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': '%s', 'title': 'P', 'open_for_ms': 1000, 'imported': {'source': 'm', "
                   "'sha256': 'hex:" SHA
                   "'}, 'questions': [{'id': 'q', 'policy': 'simple-majority', "
                   "'proposal': 'p' %s}]}",
                   versions[i].poll, versions[i].supersedes);
        machine_ok(&fixture, "chair", "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': 'q', 'a': '%s'}], "
                   "'imported': {'file': 'f', 'sha256': 'hex:" SHA "', 'bytes': 'hex:7b7d'}}",
                   versions[i].poll, versions[i].answer);
        close_poll(versions[i].poll, NULL);
        expect_stage("p", versions[i].stage);
    }
    expect_links("v1", "'v2/q'", "[]");
    expect_links("v2", "'v3/q'", "[]");
    submit("living");
    decide("here", "'proposal': 'living'", "no");
    const char *message = machine_refused(
        &fixture, "bad_value", "chair", "poll.open",
        "{'id': 'v4', 'title': 'P', 'open_for_ms': 1000, 'imported': {'source': 'm', "
        "'sha256': 'hex:" SHA "'}, 'questions': [{'id': 'q', 'policy': 'simple-majority', "
        "'proposal': 'living', 'supersedes': 'here/q'}]}");
    assert_non_null(strstr(message, "here/q"));
}

#define IMPORTED_POLL                                                                   \
    "{'id': '%s', 'title': 'P', 'open_for_ms': 1000, 'imported': {'source': 'm', "      \
    "'sha256': 'hex:" SHA "'}, 'questions': [{'id': 'q', 'policy': 'simple-majority', " \
    "%s}]}"

static void import_poll(const char *poll, const char *question, const char *answer)
{
    machine_ok(&fixture, "chair", "poll.open", IMPORTED_POLL, poll, question);
    machine_ok(&fixture, "chair", "ballot.cast",
               "{'poll': '%s', 'answers': [{'q': 'q', 'a': '%s'}], "
               "'imported': {'file': 'f', 'sha256': 'hex:" SHA "', 'bytes': 'hex:7b7d'}}",
               poll, answer);
    close_poll(poll, NULL);
}

/* Imported minutes cannot supersede a decision that a vote in this cluster upheld. */
static void imported_minutes_do_not_undo_a_vote_that_upheld_them(void **state)
{
    (void)state;
    submit("p");
    import_poll("v1", ON_P, "no");
    decide("here", ON_P ", 'supersedes': 'v1/q'", "no");
    expect_links("v1", "null", "['here/q']");
    const char *message = machine_refused(&fixture, "bad_value", "chair", "poll.open",
                                          IMPORTED_POLL, "v2", ON_P ", 'supersedes': 'v1/q'");
    assert_non_null(strstr(message, "here/q"));
    expect_stage("p", "rejected");
    decide("again", ON_P ", 'supersedes': 'v1/q'", "yes");
    expect_stage("p", "accepted");
}

static void questions_without_a_proposal_form_a_matter(void **state)
{
    (void)state;
    decide("a", "'title': 'Lunch at noon'", "no");
    decide("b", "'title': 'Lunch at one', 'supersedes': 'a/q'", "yes");
    expect_links("a", "'b/q'", "[]");
    decide("c", "'title': 'Lunch at two', 'supersedes': 'b/q'", "no");
    expect_links("b", "null", "['c/q']");
    assert_non_null(strstr(refused("bad_value", "'title': 'T', 'supersedes': 'a/q'"), "b/q"));
    assert_non_null(strstr(refused("bad_value", "'title': 'T', 'supersedes': 'c/q'"), "b/q"));
    open_poll("d", "'title': 'Lunch at two', 'supersedes': 'b/q'");
}

static void only_the_decision_in_force_is_superseded(void **state)
{
    (void)state;
    submit("p");
    submit("other");
    decide("lunch", "'title': 'Lunch?'", "yes");
    open_poll("cancelled", ON_P);
    cancel_poll("cancelled");
    decide("silent", ON_P, NULL);
    refused("bad_value", ON_P ", 'supersedes': 'silent/q'"); /* no decision is in force yet */
    decide("first", ON_P, "yes");
    decide("failed", ON_P ", 'supersedes': 'first/q'", "no");
    decide("second", ON_P ", 'supersedes': 'first/q'", "yes");
    static const struct {
        const char *question;
        const char *named; /* name in the error message */
    } cases[] = {
        {ON_P ", 'supersedes': 'cancelled/q'", "cancelled"},
        {ON_P ", 'supersedes': 'silent/q'", "no_quorum"},
        {ON_P ", 'supersedes': 'first/q'", "second/q"},
        {ON_P ", 'supersedes': 'failed/q'", "first/q"},
        {ON_P ", 'supersedes': 'lunch/q'", "not about proposal \"p\""},
        {"'proposal': 'other', 'supersedes': 'second/q'", "about proposal \"p\""},
        {"'title': 'Lunch?', 'supersedes': 'second/q'", "about proposal \"p\""},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_non_null(strstr(refused("bad_value", cases[i].question), cases[i].named));
    }
    assert_non_null(strstr(refused("wrong_stage", ON_P), "supersedes"));
    open_poll("third", ON_P ", 'supersedes': 'second/q'");
    /* one open poll at a time */
    assert_non_null(strstr(refused("bad_value", ON_P ", 'supersedes': 'second/q'"), "third/q"));
    cancel_poll("third");
    expect_links("second", "null", "[]");
    expect_stage("p", "accepted");
    open_poll("fourth", ON_P ", 'supersedes': 'second/q'");
}

static void the_first_hundred_attempts_are_kept(void **state)
{
    (void)state;
    decide("a", "'title': 'T'", "yes");
    for (int i = 1; i <= 102; i++) {
        char poll[16];
        snprintf(poll, sizeof poll, "n%d", i);
        decide(poll, "'title': 'T', 'supersedes': 'a/q'", "no");
    }
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'a', 'question': 'q'}");
    assert_int_equal(json_array_size(json_object_get(decision, "upheld_by")), 100);
    machine_expect_at(decision, "upheld_by.0", "'n1/q'");
    machine_expect_at(decision, "upheld_by.99", "'n100/q'");
    json_decref(decision);
    decide("b", "'title': 'T', 'supersedes': 'a/q'", "yes");
    decision = machine_ask(&fixture, "decision.get", "{'poll': 'a', 'question': 'q'}");
    machine_expect_at(decision, "superseded_by", "'b/q'");
    json_decref(decision);
}

/* --- Upgrades from version 3 to version 4 --- */

/* Under version 3, a question on another subject could supersede the decision on p for good. */
static void a_stuck_proposal_is_free_after_the_upgrade(void **state)
{
    (void)state;
    submit("p");
    decide("a", ON_P, "yes");
    decide("b", "'title': 'Lunch?', 'supersedes': 'a/q'", "no");
    expect_links("a", "'b/q'", "[]");
    refused("bad_value", ON_P ", 'supersedes': 'a/q'");
    refused("wrong_stage", ON_P ", 'supersedes': 'b/q'");
    upgrade();
    expect_links("a", "null", "[]");
    decide("c", ON_P ", 'supersedes': 'a/q'", "no");
    expect_links("a", "null", "['c/q']");
    decide("d", ON_P ", 'supersedes': 'a/q'", "yes");
    expect_links("a", "'d/q'", "['c/q']");
    decide("e", "'title': 'Lunch?', 'supersedes': 'b/q'", "yes");
    expect_links("b", "'e/q'", "[]");
}

/* Under version 3, a failed vote that superseded a cancelled one could reject an accepted
 * proposal. */
static void the_decision_of_the_stage_is_in_force_after_the_upgrade(void **state)
{
    (void)state;
    submit("p");
    open_poll("a", ON_P);
    cancel_poll("a");
    decide("b", ON_P, "yes");
    decide("c", ON_P ", 'supersedes': 'a/q'", "no");
    expect_stage("p", "rejected");
    upgrade();
    refused("wrong_stage", ON_P ", 'supersedes': 'b/q'");
    decide("d", ON_P ", 'supersedes': 'c/q'", "yes");
    expect_stage("p", "accepted");
    expect_links("c", "'d/q'", "[]");
    open_poll("e", ON_P ", 'supersedes': 'd/q'");
}

/* Polls that were opened under version 3 close under version 4. */
static void open_polls_go_over(void **state)
{
    (void)state;
    submit("p");
    submit("other");
    decide("a", ON_P, "no");
    decide("b", "'title': 'Lunch?'", "yes");
    open_poll("c", ON_P ", 'supersedes': 'a/q'");
    open_poll("d", "'proposal': 'other', 'supersedes': 'b/q'"); /* another subject */
    upgrade();
    close_poll("c", "no");
    close_poll("d", "yes");
    expect_links("a", "null", "['c/q']");
    expect_stage("p", "rejected");
    expect_links("b", "null", "[]");
    expect_stage("other", "accepted");
    open_poll("e", ON_P ", 'supersedes': 'a/q'");
    open_poll("f", "'proposal': 'other', 'supersedes': 'd/q'");
    open_poll("g", "'title': 'Lunch?', 'supersedes': 'b/q'");
}

/* A vote without a quorum is not a decision. The vote that supersedes it decides, whatever its
 * outcome. */
static void a_first_decision_goes_over(void **state)
{
    (void)state;
    submit("p");
    decide("a", ON_P, NULL);
    open_poll("b", ON_P ", 'supersedes': 'a/q'");
    upgrade();
    close_poll("b", "no");
    expect_stage("p", "rejected");
    expect_links("a", "'b/q'", "[]");
    open_poll("c", ON_P ", 'supersedes': 'b/q'");
}

/* --- Random histories --- */

#define RANDOM_POLLS 30u

/* Closes or cancels a poll, with or without the vote of the only member. This is refused if the
 * poll has ended.
 */
static void end_poll(unsigned number)
{
    static const char *const answers[] = {"yes", "no", "abstain"};
    if (random_in(0, 3) > 0) {
        const char *answer = answers[random_in(0, 2)];
        machine_submit(&fixture, "chair", "ballot.cast",
                       "{'poll': 'n%u', 'answers': [{'q': 'q', 'a': '%s'}]}", number, answer);
        machine_submit(&fixture, "chair", "ballot.cast",
                       "{'poll': 'n%u', 'answers': [{'q': 'q', 'a': '%s'}], "
                       "'imported': {'file': 'f', 'sha256': 'hex:" SHA "', 'bytes': 'hex:7b7d'}}",
                       number, answer);
    }
    if (random_one_in(5)) {
        machine_submit(&fixture, "chair", "poll.cancel", "{'id': 'n%u', 'reason': 'r'}", number);
    } else {
        machine_submit(&fixture, "chair", "poll.close", "{'id': 'n%u'}", number);
    }
}

/* Opens random polls on two proposals or on none, some of which supersede an earlier question, and
 * ends some of them. Many commands are refused. */
static void run_random_polls(unsigned upgrade_before)
{
    static const char *const matters[] = {"'proposal': 'p0'", "'proposal': 'p1'", "'title': 'T'"};
    for (unsigned i = 0; i < RANDOM_POLLS; i++) {
        char poll[16];
        char question[96];
        char over[48] = "";
        if (i == upgrade_before) {
            upgrade();
        }
        if (!random_one_in(4)) {
            snprintf(over, sizeof over, ", 'supersedes': 'n%u/q'", random_in(0, i));
        }
        snprintf(poll, sizeof poll, "n%u", i);
        snprintf(question, sizeof question, "%s%s", matters[random_in(0, 2)], over);
        if (random_one_in(2)) {
            machine_submit(&fixture, "chair", "poll.open", IMPORTED_POLL, poll, question);
        } else {
            machine_submit(&fixture, "chair", "poll.open", POLL, poll, question);
        }
        for (uint32_t ends = random_in(0, 2); ends > 0; ends--) {
            end_poll(random_in(0, i));
        }
    }
    for (unsigned i = 0; i < RANDOM_POLLS; i++) {
        end_poll(i);
    }
}

/* Returns true if a poll with this question may open. It is cancelled at once. */
static bool may_open(const char *question)
{
    static unsigned tries;
    char poll[16];
    snprintf(poll, sizeof poll, "try%u", tries++);
    json_t *reply = machine_submit(&fixture, "chair", "poll.open", POLL, poll, question);
    bool ok = strcmp(json_string_value(json_object_get(reply, "code")), "ok") == 0;
    if (ok) {
        cancel_poll(poll);
    }
    return ok;
}

/* Expects that a proposal can be put to a vote, either without `supersedes` or by superseding the
 * one decision in force. `many`: after a history under version 3, several decisions may qualify. */
static void expect_not_stuck(const char *proposal, bool many)
{
    char question[96];
    unsigned in_force = 0;
    snprintf(question, sizeof question, "'proposal': '%s'", proposal);
    bool is_free = may_open(question);
    for (unsigned i = 0; i < RANDOM_POLLS; i++) {
        snprintf(question, sizeof question, "'proposal': '%s', 'supersedes': 'n%u/q'", proposal, i);
        in_force += may_open(question) ? 1 : 0;
    }
    assert_true(is_free ? in_force == 0 : in_force == 1 || (many && in_force > 1));
}

static void no_proposal_gets_stuck(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= tier_seeds(30, 120); seed++) {
        bool upgraded = seed % 3 != 0;
        machine_close(&fixture);
        machine_open_rules(&fixture, NULL, upgraded ? 3 : 4);
        random_seed(seed);
        submit("p0");
        submit("p1");
        run_random_polls(upgraded ? random_in(1, RANDOM_POLLS - 1) : RANDOM_POLLS);
        expect_not_stuck("p0", upgraded);
        expect_not_stuck("p1", upgraded);
    }
}

/* --- Versions 2 and 3 --- */

/* Under these versions a failed vote supersedes too, unless it had no decision. */
static void any_outcome_superseded(void **state)
{
    (void)state;
    submit("p");
    submit("other");
    open_poll("a", ON_P);
    refused("poll_open", "'title': 'T', 'supersedes': 'a/q'");
    close_poll("a", "no");
    static const struct {
        const char *code;
        const char *question;
    } cases[] = {
        {"bad_value", "'title': 'T', 'supersedes': 'a'"},
        {"bad_value", "'title': 'T', 'supersedes': 'a/'"},
        {"bad_value", "'title': 'T', 'supersedes': ''"},
        {"bad_value", "'title': 'T', 'supersedes': 'a/q/r'"},
        {"unknown_poll", "'title': 'T', 'supersedes': 'none/q'"},
        {"unknown_question", "'title': 'T', 'supersedes': 'a/none'"},
        {"wrong_stage", ON_P},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        refused(cases[i].code, cases[i].question);
    }
    open_poll("b", "'proposal': 'other', 'supersedes': 'a/q'");
    assert_string_equal(refused("bad_value", "'title': 'T', 'supersedes': 'a/q'"),
                        "\"a/q\" is superseded by \"b/q\" already");
    cancel_poll("b");
    expect_links("a", "null", "[]");
    open_poll("c", ON_P ", 'supersedes': 'a/q'");
    expect_stage("p", "voting");
    expect_links("a", "null", "[]"); /* only after it is decided */
    close_poll("c", "yes");
    expect_links("a", "'c/q'", "[]");
    expect_stage("p", "accepted");
    refused("bad_value", "'title': 'T', 'supersedes': 'a/q'");
    decide("d", ON_P ", 'supersedes': 'c/q'", NULL);
    expect_links("c", "null", "[]");
    expect_stage("p", "accepted");
    decide("e", ON_P ", 'supersedes': 'c/q'", "no");
    expect_links("c", "'e/q'", "[]");
    expect_stage("p", "rejected");
}

/* The digest covers each write, and nodes compare their digests with those of nodes that run the
 * release. The expected digests were computed by the release's program. */
static void earlier_rules_write_as_the_release_did(void **state)
{
    (void)state;
    static const char *const expected[] = {"41b99e3918f6ece41644d18f6b5bd234",
                                           "ba28384ab0a1c4bc514234a566d0a7b3"};
    for (unsigned rules = 2; rules <= 3; rules++) {
        machine_close(&fixture);
        machine_open_rules(&fixture, NULL, rules);
        submit("p");
        decide("a", ON_P, "no");
        decide("b", ON_P ", 'supersedes': 'a/q'", "yes");
        decide("c", ON_P ", 'supersedes': 'b/q'", NULL);
        open_poll("d", "'title': 'T', 'supersedes': 'b/q'");
        cancel_poll("d");
        decide("e", ON_P ", 'supersedes': 'b/q'", "no");
        char digest[2 * KV_DIGEST_BYTES + 1];
        for (size_t i = 0; i < KV_DIGEST_BYTES; i++) {
            snprintf(digest + 2 * i, 3, "%02x", fixture.digests[0][i]);
        }
        assert_string_equal(digest, expected[rules - 2]);
    }
}

static void two_questions_cannot_supersede_one_decision(void **state)
{
    (void)state;
    decide("a", "'title': 'T'", "yes");
    machine_refused(
        &fixture, "duplicate_id", "chair", "poll.open",
        "{'id': 'b', 'title': 'P', 'open_for_ms': 1000, 'questions': ["
        "{'id': 'x', 'title': 'X', 'policy': 'simple-majority', 'supersedes': 'a/q'}, "
        "{'id': 'y', 'title': 'Y', 'policy': 'simple-majority', 'supersedes': 'a/q'}]}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(only_passing_supersedes, &fixture, 4),
        MACHINE_TEST(a_rejected_proposal_is_accepted_later, &fixture, 4),
        MACHINE_TEST(a_decided_proposal_does_not_go_to_revision, &fixture, 4),
        MACHINE_TEST(imported_minutes_correct_imported_ones, &fixture, 4),
        MACHINE_TEST(imported_minutes_do_not_undo_a_vote_that_upheld_them, &fixture, 4),
        MACHINE_TEST(questions_without_a_proposal_form_a_matter, &fixture, 4),
        MACHINE_TEST(only_the_decision_in_force_is_superseded, &fixture, 4),
        MACHINE_TEST(the_first_hundred_attempts_are_kept, &fixture, 4),
        MACHINE_TEST(two_questions_cannot_supersede_one_decision, &fixture, 4),
        MACHINE_TEST(a_stuck_proposal_is_free_after_the_upgrade, &fixture, 3),
        MACHINE_TEST(the_decision_of_the_stage_is_in_force_after_the_upgrade, &fixture, 3),
        MACHINE_TEST(open_polls_go_over, &fixture, 3),
        MACHINE_TEST(a_first_decision_goes_over, &fixture, 3),
        MACHINE_TEST(no_proposal_gets_stuck, &fixture, 3),
        MACHINE_TEST(earlier_rules_write_as_the_release_did, &fixture, 2),
        MACHINE_TEST(any_outcome_superseded, &fixture, 2),
        MACHINE_TEST(any_outcome_superseded, &fixture, 3),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
