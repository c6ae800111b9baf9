/* Compares the auditor with the state machine on random histories in which proposals are options of
 * questions, are decided alone, and replace each other. For each decision both must have the same
 * links, and for each proposal the same stage. They share no code for these. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/machine_audit.h"
#include "unit/support/random_rule.h"

#define PROPOSALS 60u
#define STEPS     500u
#define SEEDS     10u

static struct machine_fixture fixture;
static unsigned polls, tasks; /* in the current history */
static unsigned replacing;    /* the last proposal that was revised, to replace another one */
static unsigned opened_with_options, superseded, upheld, rejected, stopped;

static bool accepted(void)
{
    return strcmp(json_string_value(machine_at(fixture.replies, "0.code")), "ok") == 0;
}

static void begin(void)
{
    machine_audit_open(&fixture, NULL, 4);
    (void)machine_ok(&fixture, "chair", "policy.put",
                     "{'id': 'choice', 'policy': {'method': 'approval', 'pass': [1, 2, '>'], "
                     "'quorum': [1, 1, 'heads']}}");
    (void)machine_ok(&fixture, "chair", "member.update",
                     "{'id': 'chair', 'add_classes': ['v'], 'add_roles': ['expert:x']}");
    (void)machine_ok(&fixture, "chair", "policy.put",
                     "{'id': 'gated', 'policy': {'method': 'ranked', 'unranked': 'last', 'none': "
                     "false, 'veto': {'class': 'v', 'trigger': 'explicit', 'reject': [1, 1], "
                     "'revise': [1, 1], 'share_of': 'roll', 'justification': 0}, 'experts': "
                     "{'domain': 'x', 'approvals': 1, 'objections': 0}}}");
    (void)machine_ok(
        &fixture, "chair", "track.put",
        "{'id': 'brief', 'track': {'steps': [{'name': 'check', 'kind': 'review', 'by': "
        "'chair', 'approvals': 1, 'within': 100000}, {'name': 'vote', 'kind': 'vote', "
        "'policy': 'simple-majority', 'open_for': 50}, {'name': 'work', 'kind': 'work', "
        "'within': 100000}]}}");
    for (unsigned i = 0; i < PROPOSALS; i++) {
        (void)machine_ok(&fixture, "chair", "proposal.submit",
                         "{'id': 'p%u', 'title': 'T', 'body': 'b' %s}", i,
                         i % 2 == 0 ? "" : ", 'track': 'brief'");
    }
    polls = 0;
    tasks = 0;
    replacing = 0;
}

/* --- Steps, many of which are refused --- */

/* Opens a question with three options. The last one has no proposal in a third of the polls. */
static void open_options(void)
{
    bool two = random_one_in(2);
    unsigned first = random_one_in(4) ? replacing : random_in(0, PROPOSALS - 1);
    unsigned second = random_in(0, PROPOSALS - 1);
    unsigned third = random_in(0, PROPOSALS - 1);
    char last[32] = "'title': 'L'";
    if (!random_one_in(3)) {
        (void)snprintf(last, sizeof last, "'proposal': 'p%u'", third);
    }
    (void)machine_submit(&fixture, "chair", "poll.open",
                         "{'id': 'n%u', 'title': 'P', 'open_for_ms': 50, 'questions': [{'id': 'q', "
                         "'title': 'Q', 'policy': '%s', 'winners': %u, 'options': [{'id': 'a', "
                         "'proposal': 'p%u'}, {'id': 'b', 'proposal': 'p%u'}, {'id': 'c', %s}]}]}",
                         polls, !two && random_one_in(2) ? "gated" : "choice", two ? 2 : 1, first,
                         second, last);
    opened_with_options += accepted();
    polls += accepted();
}

static void open_alone(void)
{
    char over[48] = "";
    if (polls > 0 && random_one_in(2)) {
        (void)snprintf(over, sizeof over, ", 'supersedes': 'n%u/q'", random_in(0, polls - 1));
    }
    (void)machine_submit(&fixture, "chair", "poll.open",
                         "{'id': 'n%u', 'title': 'P', 'open_for_ms': 50, 'questions': [{'id': 'q', "
                         "'policy': 'simple-majority', 'proposal': 'p%u' %s}]}",
                         polls, random_one_in(2) ? replacing : random_in(0, PROPOSALS - 1), over);
    polls += accepted();
}

/* The chair is the only voter, so that many polls pass. */
static void vote(void)
{
    static const char *const answers[] = {"['a']",
                                          "['a', 'b']",
                                          "['b', 'c']",
                                          "['c']",
                                          "[]",
                                          "['a'], 'review': {'a': 'approve'}",
                                          "['b', 'a'], 'veto': ['b']",
                                          "['c', 'a'], 'veto': ['a']"};
    if (random_one_in(2)) {
        (void)machine_submit(&fixture, "chair", "ballot.cast",
                             "{'poll': 'n%u', 'answers': [{'q': 'q', 'a': '%s'}]}", polls - 1,
                             random_one_in(4) ? "no" : "yes");
    } else {
        (void)machine_submit(&fixture, "chair", "ballot.cast",
                             "{'poll': 'n%u', 'answers': [{'q': 'q', 'a': %s}]}", polls - 1,
                             answers[random_in(0, 7)]);
    }
}

static bool has_stage(unsigned proposal, const char *stage)
{
    json_t *found = machine_ask(&fixture, "proposal.get", "{'id': 'p%u'}", proposal);
    bool has = strcmp(json_string_value(machine_at(found, "stage")), stage) == 0;
    json_decref(found);
    return has;
}

/* Revises a proposal, so that it replaces another one. Prefers accepted ones, because only those
 * can be replaced. */
static void revise(void)
{
    unsigned proposal = random_in(0, PROPOSALS - 1);
    unsigned old = random_in(0, PROPOSALS - 1);
    for (unsigned i = 0; i < 10 && !has_stage(old, "accepted"); i++) {
        old = random_in(0, PROPOSALS - 1);
    }
    (void)machine_submit(&fixture, "chair", "proposal.revise",
                         "{'id': 'p%u', 'title': 'T', 'replaces': ['p%u']}", proposal, old);
    replacing = accepted() ? proposal : replacing;
}

/* Adds a task about a proposal or a decision, or finishes one. The work on a proposal ends with its
 * last task. */
static void work(void)
{
    if (random_one_in(2)) {
        (void)machine_submit(&fixture, "chair", "task.update", "{'task': %u, 'status': 'done'}",
                             random_in(1, tasks + 1));
        return;
    }
    bool decision = random_one_in(2);
    (void)machine_submit(&fixture, "chair", "task.add",
                         "{'on': '%s%u%s', 'title': 'T', 'owner': 'chair'}",
                         decision ? "decision/n" : "proposal/p",
                         random_in(0, decision ? polls : PROPOSALS - 1), decision ? "/q" : "");
    tasks += accepted();
}

static void step(void)
{
    fixture.time_ms += random_in(0, 3);
    switch (random_in(0, 11)) {
    case 0:
    case 1:
        revise();
        break;
    case 2:
        open_alone();
        break;
    case 3:
    case 4:
        open_options();
        break;
    case 5:
    case 6:
        if (polls > 0) {
            bool cancels = random_one_in(8);
            (void)machine_submit(&fixture, "chair", cancels ? "poll.cancel" : "poll.close",
                                 "{'id': 'n%u' %s}", polls - 1, cancels ? ", 'reason': 'r'" : "");
        }
        break;
    case 7:
    case 8:
        work();
        break;
    default:
        if (polls > 0) {
            vote();
        }
    }
}

/* --- Comparing --- */

static void expect_links(const json_t *decision, const char *poll)
{
    const struct audit_matter *matter =
        audit_matter(fixture.auditor, slice_of_text(poll), slice_of_text("q"));
    const char *by = json_string_value(machine_at(decision, "superseded_by"));
    const char *replaced_by = json_string_value(machine_at(decision, "replaced_by"));
    const json_t *upheld_by = machine_at(decision, "upheld_by");
    assert_string_equal(matter->superseded_by == NULL ? "" : matter->superseded_by->id,
                        by == NULL ? "" : by);
    assert_string_equal(matter->replaced_by == NULL ? "" : matter->replaced_by,
                        replaced_by == NULL ? "" : replaced_by);
    assert_int_equal(matter->upheld_count, json_array_size(upheld_by));
    for (uint32_t i = 0; i < matter->upheld_count; i++) {
        assert_string_equal(matter->upheld_by[i]->id,
                            json_string_value(json_array_get(upheld_by, i)));
    }
    const char *outcome = json_string_value(machine_at(decision, "outcome"));
    stopped += strcmp(outcome, "rejected_by_veto") == 0 || strcmp(outcome, "experts_missing") == 0;
    superseded += by != NULL;
    upheld += matter->upheld_count;
}

/* Expects the stage of each proposal to follow from the auditor's record of its latest vote. */
static void expect_stages(void)
{
    for (unsigned i = 0; i < PROPOSALS; i++) {
        char id[8];
        (void)snprintf(id, sizeof id, "p%u", i);
        json_t *proposal = machine_ask(&fixture, "proposal.get", "{'id': '%s'}", id);
        const char *stage = json_string_value(machine_at(proposal, "stage"));
        const struct audit_matter *latest =
            audit_links_latest(&fixture.auditor->links, slice_of_text(id));
        bool votes = latest != NULL && !latest->decided;
        bool decided = latest != NULL && latest->decided && latest->in_force;
        assert_int_equal(votes, strcmp(stage, "voting") == 0);
        assert_int_equal(decided, strcmp(stage, "accepted") == 0 || strcmp(stage, "rejected") == 0);
        rejected += strcmp(stage, "rejected") == 0;
        json_decref(proposal);
    }
}

/* Expects the decisions in force to be those that passed and were not superseded. */
static void expect_in_force(void)
{
    size_t expected = 0;
    for (unsigned i = 0; i < polls; i++) {
        json_t *decision =
            machine_ask(&fixture, "decision.get", "{'poll': 'n%u', 'question': 'q'}", i);
        expected += strcmp(json_string_value(machine_at(decision, "outcome")), "passed") == 0 &&
                    json_is_null(machine_at(decision, "superseded_by"));
        json_decref(decision);
    }
    json_t *list = machine_ask(&fixture, "decision.list", "{'in_force': true, 'limit': 1000}");
    assert_int_equal(json_array_size(machine_at(list, "items")), expected);
    json_decref(list);
}

static void links_and_stages_agree(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        print_message("seed %llu\n", (unsigned long long)seed);
        random_seed(seed);
        begin();
        for (unsigned i = 0; i < STEPS; i++) {
            step();
            if (i % 10 == 0) {
                expect_stages();
            }
        }
        for (unsigned i = 0; i < polls; i++) {
            char poll[16];
            (void)snprintf(poll, sizeof poll, "n%u", i);
            (void)machine_submit(&fixture, "chair", "poll.close", "{'id': '%s'}", poll);
        }
        expect_stages();
        expect_in_force();
        for (unsigned i = 0; i < polls; i++) {
            char poll[16];
            (void)snprintf(poll, sizeof poll, "n%u", i);
            json_t *decision =
                machine_ask(&fixture, "decision.get", "{'poll': '%s', 'question': 'q'}", poll);
            machine_audit_decision(&fixture, decision);
            expect_links(decision, poll);
            json_decref(decision);
        }
        assert_int_equal(audit_finish(fixture.auditor), CONCLAVE_OK);
        machine_close(&fixture);
    }
    print_message("%u with options, %u superseded, %u upheld, %u rejected, %u stopped\n",
                  opened_with_options, superseded, upheld, rejected, stopped);
    assert_true(opened_with_options > 100 && superseded > 0 && upheld > 0 && rejected > 10 &&
                stopped > 10);
}

/* A model's ballot has the hash of what the poll asks. The auditor and the state machine must
 * compute the same hash. */
static void a_ballot_names_what_was_asked(void **state)
{
    (void)state;
    begin();
    machine_sign_with(&fixture, "m0", "m0");
    (void)machine_ok(&fixture, "chair", "member.admit",
                     "{'id': 'm0', 'key': '%s', 'kind': 'model', 'model': 'M'}",
                     machine_real_key("m0"));
    (void)machine_ok(&fixture, "chair", "policy.put",
                     "{'id': 'choice', 'policy': {'method': 'approval', 'pass': [1, 2, '>'], 'by': "
                     "'required'}}");
    (void)machine_ok(&fixture, "chair", "proposal.revise", "{'id': 'p1', 'title': 'New'}");
    (void)machine_ok(&fixture, "chair", "poll.open",
                     "{'id': 'n', 'title': 'P', 'open_for_ms': 50, 'questions': [{'id': 'q', "
                     "'title': 'Q', 'policy': 'choice', 'options': [{'id': 'a', 'proposal': 'p0', "
                     "'title': 'Own'}, {'id': 'b', 'proposal': 'p1'}, {'id': 'c', 'title': 'C'}]}, "
                     "{'id': 'r', 'proposal': 'p2', 'policy': 'simple-majority'}]}");
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'n'}");
    const char *asked = json_string_value(machine_at(poll, "asked"));
    (void)machine_refused(&fixture, "by_missing", "m0", "ballot.cast",
                          "{'poll': 'n', 'answers': [{'q': 'q', 'a': ['a']}]}");
    (void)machine_ok(&fixture, "m0", "ballot.cast",
                     "{'poll': 'n', 'answers': [{'q': 'q', 'a': ['a']}], 'by': {'model': 'M', "
                     "'prompt': '%s', 'question': '%s'}}",
                     asked, asked);
    json_decref(poll);
    (void)machine_ok(&fixture, "chair", "poll.close", "{'id': 'n'}");
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(links_and_stages_agree),
                                       cmocka_unit_test(a_ballot_names_what_was_asked)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
