/* Tests questions with several options in the state machine: gates, revotes, proposals as options,
 * delegations, votes of models, limits, and what earlier versions do. The figures are counted by
 * hand. test_machine_methods.c has the counting rules. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"

static struct machine_fixture fixture;

/* Admits ann, bob, cid and dan. ann and bob have the class g, and cid is an expert of x. */
static void admit(void)
{
    const char *const extra[] = {", 'classes': ['g']", ", 'classes': ['g']",
                                 ", 'roles': ['expert:x'], 'weight': 2", ""};
    const char *const ids[] = {"ann", "bob", "cid", "dan"};
    for (size_t i = 0; i < 4; i++) {
        machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'%s}", ids[i],
                   machine_key(ids[i]), extra[i]);
    }
}

static void put_policy(const char *id, const char *policy)
{
    machine_ok(&fixture, "chair", "policy.put", "{'id': '%s', 'policy': {%s}}", id, policy);
}

#define THREE \
    "'options': [{'id': 'a', 'title': 'A'}, {'id': 'b', 'title': 'B'}, {'id': 'c', 'title': 'C'}]"

/* Opens the poll `p` with the question `q` about a, b and c. */
static void open_three(const char *policy, const char *more)
{
    machine_ok(
        &fixture, "chair", "poll.open",
        "{'id': 'p', 'title': 'P', 'open_for_ms': 100000, 'questions': [{'id': 'q', 'title': "
        "'Q', 'policy': '%s', " THREE "%s}]}",
        policy, more);
}

static void cast(const char *member, const char *answer)
{
    machine_ok(&fixture, member, "ballot.cast", "{'poll': 'p', 'answers': [{'q': 'q', %s}]}",
               answer);
}

static json_t *decide(void)
{
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p'}");
    return machine_ask(&fixture, "decision.get", "{'poll': 'p', 'question': 'q'}");
}

/* --- Gates --- */

#define VETO(reject_)                                                                        \
    "'veto': {'class': 'g', 'trigger': 'explicit', 'justification': 2, 'share_of': 'roll', " \
    "'reject': " reject_ ", 'revise': [1, 2]}"

/* b has the most approvals. Vetoes against it stop it, and a does not win instead. */
static void a_veto_stops_the_winner(void **state)
{
    (void)state;
    admit();
    put_policy("veto", "'method': 'approval', 'pass': [0, 1, '>='], " VETO("[1, 1]"));
    open_three("veto", "");
    machine_refused(
        &fixture, "veto_not_allowed", "ann", "ballot.cast",
        "{'poll': 'p', 'answers': [{'q': 'q', 'a': ['b'], 'veto': ['b'], 'why': 'no'}]}");
    machine_refused(
        &fixture, "justification_length", "ann", "ballot.cast",
        "{'poll': 'p', 'answers': [{'q': 'q', 'a': ['a'], 'veto': ['b'], 'why': 'n'}]}");
    machine_refused(
        &fixture, "veto_not_allowed", "dan", "ballot.cast",
        "{'poll': 'p', 'answers': [{'q': 'q', 'a': ['a'], 'veto': ['b'], 'why': 'no'}]}");
    cast("ann", "'a': ['a'], 'veto': ['b', 'c'], 'why': 'no'");
    cast("bob", "'a': ['a', 'b']");
    cast("cid", "'a': ['b']");
    json_t *decision = decide();
    machine_expect_at(decision, "outcome", "'to_revision'"); /* 1 of 2 in the class */
    machine_expect_at(decision, "tally.result.winners", "[]");
    machine_expect_at(decision, "tally.result.leading", "['b']");
    machine_expect_at(decision, "tally.result.approvals", "{'a': 2, 'b': 3, 'c': 0}");
    machine_expect_at(decision, "tally.verdict.veto", "[1, 2]");
    machine_expect_at(decision, "text",
                      "'b 3, a 2, c 0 of 4, pass >= 0/1: b, but veto 1/2 >= 1/2 "
                      "of class: yes'");
    json_decref(decision);
}

/* Both members of the class veto c, which nobody ranks. So the vetoes have no effect. */
static void a_veto_against_another_option(void **state)
{
    (void)state;
    admit();
    put_policy("veto", "'method': 'ranked', 'unranked': 'last', " VETO("[1, 1]"));
    open_three("veto", "");
    cast("ann", "'a': ['a', 'none'], 'veto': ['c'], 'why': 'no'");
    cast("bob", "'a': ['a', 'none'], 'veto': ['c'], 'why': 'no'");
    json_t *decision = decide();
    machine_expect_at(decision, "outcome", "'passed'");
    machine_expect_at(decision, "tally.result.winners", "['a']");
    json_decref(decision);
}

static void the_winner_needs_its_reviews(void **state)
{
    (void)state;
    admit();
    put_policy("experts", "'method': 'approval', 'pass': [1, 2, '>'], 'experts': {'domain': 'x', "
                          "'approvals': 1, 'objections': 0}");
    open_three("experts", "");
    cast("ann", "'a': ['a']");
    cast("cid", "'review': {'b': 'approve', 'c': 'object'}");
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "questions.0.verdict.outcome", "'experts_missing'");
    json_decref(poll);
    cast("cid", "'a': ['a', 'b'], 'review': {'a': 'approve'}");
    json_t *ballot = machine_ask(&fixture, "ballot.get", "{'poll': 'p', 'member': 'cid'}");
    machine_expect_at(ballot, "answers",
                      "[{'q': 'q', 'a': ['a', 'b'], 'veto': [], 'review': {'a': "
                      "'approve'}, 'why': null}]");
    json_decref(ballot);
    json_t *decision = decide();
    machine_expect_at(decision, "outcome", "'passed'");
    machine_expect_at(decision, "tally.result.approvals", "{'a': 3, 'b': 2, 'c': 0}");
    json_decref(decision);
}

/* --- Revotes --- */

/* After each revote the figures are those of the last ballots alone. */
static void revotes_are_exact(void **state)
{
    (void)state;
    admit();
    open_three("ranked", "");
    cast("ann", "'a': ['a', 'b', 'c']");
    cast("cid", "'a': [['b', 'c'], 'none']");
    cast("ann", "'a': ['c', 'none']");
    cast("ann", "'a': 'abstain'");
    cast("cid", "'a': ['c', 'a']");
    cast("ann", "'a': ['b', 'a', 'none']");
    json_t *ballot = machine_ask(&fixture, "ballot.get", "{'poll': 'p', 'member': 'ann'}");
    machine_expect_at(ballot, "ballot", "4");
    machine_expect_at(ballot, "answers.0.a", "['b', 'a', 'none']");
    json_decref(ballot);
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    /* ann (weight 1): b a none c; cid (weight 2): c a, and then b and `none`, which are equal */
    machine_expect_at(poll, "questions.0.result.pairs",
                      "{'a': {'b': 2, 'c': 1, 'none': 3}, 'b': {'a': 1, 'c': 1, 'none': 1}, "
                      "'c': {'a': 2, 'b': 2, 'none': 2}, 'none': {'a': 0, 'b': 0, 'c': 1}}");
    machine_expect_at(poll, "questions.0.result.order", "[['c'], ['a'], ['b']]");
    machine_expect_at(poll, "questions.0.abstain", "[0, 0]");
    json_decref(poll);
}

/* --- Proposals --- */

static void submit(const char *id, const char *more)
{
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': '%s', 'title': '%s', 'body': '%s'%s}",
               id, id, id, more);
}

static void expect_stage(const char *id, const char *stage)
{
    json_t *proposal = machine_ask(&fixture, "proposal.get", "{'id': '%s'}", id);
    machine_expect_at(proposal, "stage", "'%s'", stage);
    json_decref(proposal);
}

/* Opens a poll about proposals. */
static void open_proposals(const char *poll, const char *policy, const char *options,
                           const char *more)
{
    machine_ok(
        &fixture, "chair", "poll.open",
        "{'id': '%s', 'title': 'P', 'open_for_ms': 100000, 'questions': [{'id': 'q', 'title': "
        "'Q', 'policy': '%s', 'options': [%s]%s}]}",
        poll, policy, options, more);
}

static void choose(const char *poll, const char *options)
{
    const char *const members[] = {"ann", "bob", "cid"};
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, members[i], "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': 'q', 'a': [%s]}]}", poll, options);
    }
    machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", poll);
}

#define TWO "{'id': 'x', 'proposal': 'X'}, {'id': 'y', 'proposal': 'Y'}"

/* The winner is accepted, and the others can be voted on again at once. */
static void the_winner_is_accepted(void **state)
{
    (void)state;
    admit();
    submit("X", "");
    submit("Y", "");
    open_proposals("p1", "approval", TWO, "");
    expect_stage("X", "voting");
    expect_stage("Y", "voting");
    machine_refused(&fixture, "wrong_stage", "chair", "poll.open",
                    "{'id': 'p2', 'title': 'P', 'open_for_ms': 1, 'questions': [{'id': 'q', "
                    "'proposal': 'Y', 'policy': 'simple-majority'}]}");
    choose("p1", "'x'");
    expect_stage("X", "accepted");
    expect_stage("Y", "submitted");
    json_t *proposal = machine_ask(&fixture, "proposal.get", "{'id': 'X'}");
    machine_expect_at(proposal, "standing.state", "'in_force'");
    machine_expect_at(proposal, "standing.decision", "'p1/q'");
    json_decref(proposal);
    machine_refused(&fixture, "bad_value", "chair", "poll.open",
                    "{'id': 'p2', 'title': 'P', 'open_for_ms': 1, 'questions': [{'id': 'q', "
                    "'proposal': 'X', 'policy': 'simple-majority', 'supersedes': 'p1/q'}]}");
    open_proposals("p2", "approval", "{'id': 'y', 'proposal': 'Y'}", "");
    choose("p2", "'y'");
    expect_stage("Y", "accepted");
}

/* If no option passes, all proposals are rejected. One of them passes later on its own, without
 * superseding the decision. */
static void all_are_rejected(void **state)
{
    (void)state;
    admit();
    submit("X", "");
    submit("Y", "");
    open_proposals("p1", "approval", TWO, "");
    choose("p1", "");
    expect_stage("X", "rejected");
    expect_stage("Y", "rejected");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p2', 'title': 'P', 'open_for_ms': 100000, 'questions': [{'id': 'q', "
               "'proposal': 'Y', 'policy': 'simple-majority'}]}");
    const char *const members[] = {"ann", "bob", "cid"};
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, members[i], "ballot.cast",
                   "{'poll': 'p2', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    }
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p2'}");
    expect_stage("X", "rejected");
    expect_stage("Y", "accepted");
}

static void a_tie_decides_nothing(void **state)
{
    (void)state;
    admit();
    submit("X", "");
    submit("Y", "");
    open_proposals("p1", "approval", TWO, "");
    choose("p1", "'x', 'y'");
    expect_stage("X", "submitted");
    expect_stage("Y", "submitted");
    json_t *decisions = machine_ask(&fixture, "decision.list", "{'in_force': true}");
    machine_expect_at(decisions, "items", "[]");
    json_decref(decisions);
}

/* A decision with two winners holds until both are replaced. */
static void a_decision_holds_for_its_last_winner(void **state)
{
    (void)state;
    admit();
    submit("X", "");
    submit("Y", "");
    open_proposals("p1", "approval", TWO, ", 'winners': 2");
    choose("p1", "'x', 'y'");
    const char *const held[] = {"p1/q", "p1/q", "p3/q"};
    const char *const replaced[] = {"", "X", "Y"};
    for (size_t i = 0; i < 3; i++) {
        if (i > 0) {
            char poll[4];
            char id[4];
            char more[32];
            snprintf(poll, sizeof poll, "p%zu", i + 1);
            snprintf(id, sizeof id, "N%zu", i);
            snprintf(more, sizeof more, ", 'replaces': ['%s']", replaced[i]);
            submit(id, more);
            char option[64];
            snprintf(option, sizeof option, "{'id': 'n', 'proposal': '%s'}", id);
            open_proposals(poll, "approval", option, "");
            choose(poll, "'n'");
        }
        json_t *decisions = machine_ask(&fixture, "decision.list", "{'in_force': true}");
        const json_t *items = json_object_get(decisions, "items");
        assert_int_equal(json_array_size(items), i == 0 ? 1 : 2);
        bool found = false;
        for (size_t j = 0; j < json_array_size(items); j++) {
            const json_t *id = json_object_get(json_array_get(items, j), "id");
            found = found || strcmp(json_string_value(id), held[i]) == 0;
        }
        assert_true(found);
        json_decref(decisions);
    }
}

/* --- Delegation --- */

/* ann votes, bob and cid (weight 2) are carried by her, dan votes himself, and the chair did not
 * delegate. A quorum of all heads counts only those who voted. */
static void figures_in_two_parts(void **state)
{
    (void)state;
    admit();
    put_policy("half", "'method': 'approval', 'pass': [1, 2, '>'], 'quorum': [1, 2, 'heads']");
    for (int quorum = 0; quorum < 2; quorum++) {
        const char *poll = quorum == 1 ? "p1" : "p0";
        machine_ok(
            &fixture, "chair", "poll.open",
            "{'id': '%s', 'title': 'P', 'open_for_ms': 100000, 'delegation': {'quorum': %s}, "
            "'questions': [{'id': 'q', 'title': 'Q', 'policy': 'half', " THREE "}]}",
            poll, quorum == 1 ? "true" : "false");
        machine_ok(&fixture, "bob", "delegation.set", "{'to': 'ann', 'poll': '%s'}", poll);
        machine_ok(&fixture, "cid", "delegation.set", "{'to': 'ann'}");
        machine_ok(&fixture, "ann", "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': 'q', 'a': ['a']}]}", poll);
        machine_ok(&fixture, "dan", "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': 'q', 'a': ['b']}]}", poll);
        machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", poll);
        json_t *decision =
            machine_ask(&fixture, "decision.get", "{'poll': '%s', 'question': 'q'}", poll);
        machine_expect_at(decision, "outcome", quorum == 1 ? "'passed'" : "'no_quorum'");
        machine_expect_at(decision, "tally.verdict.quorum", quorum == 1 ? "[4, 5]" : "[2, 5]");
        machine_expect_at(decision, "tally.result.approvals", "{'a': 4, 'b': 1, 'c': 0}");
        machine_expect_at(decision, "tally.scored", "[2, 2]");
        machine_expect_at(decision, "tally.carried.scored", "[2, 3]");
        machine_expect_at(decision, "tally.carried.votes", "{'a': 3, 'b': 0, 'c': 0}");
        machine_expect_at(decision, "delegation.carried", "[2, 3]");
        machine_expect_at(decision, "delegation.carriers",
                          "[{'member': 'ann', 'heads': 2, 'weight': 3}]");
        json_decref(decision);
        machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "ballot.get",
                            "{'poll': '%s', 'member': 'bob'}", poll);
        assert_non_null(strstr(fixture.query_error, "delegate \"ann\""));
    }
}

/* A revoked member carries nobody, and their own delegations end. */
static void revoked_members_carry_nobody(void **state)
{
    (void)state;
    admit();
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p', 'title': 'P', 'open_for_ms': 100000, 'delegation': {}, 'questions': "
               "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}");
    machine_ok(&fixture, "bob", "delegation.set", "{'to': 'ann'}");
    machine_ok(&fixture, "dan", "delegation.set", "{'to': 'cid'}");
    cast("ann", "'a': 'yes'");
    cast("cid", "'a': 'yes'");
    machine_ok(&fixture, "chair", "member.revoke", "{'id': 'ann'}");
    machine_ok(&fixture, "chair", "member.revoke", "{'id': 'dan'}");
    json_t *decision = decide();
    machine_expect_at(decision, "delegation.carried", "[0, 0]");
    machine_expect_at(decision, "delegation.lost.revoked", "1"); /* bob; dan has none any more */
    machine_expect_at(decision, "tally.yes", "[2, 3]");
    json_decref(decision);
}

/* --- Votes of models --- */

static void a_model_says_who_it_is(void **state)
{
    (void)state;
    const char *hash = "hex:0000000000000000000000000000000000000000000000000000000000000000";
    admit();
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': 'bot', 'key': '%s', 'kind': 'model', 'model': 'm-1'}", machine_key("bot"));
    put_policy("by", "'method': 'yesno', 'pass': [1, 2, '>'], 'by': 'required'");
    machine_ok(
        &fixture, "chair", "poll.open",
        "{'id': 'p', 'title': 'P', 'open_for_ms': 100000, 'questions': [{'id': 'q', 'title': "
        "'Q', 'policy': 'by'}]}");
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    const char *asked = json_string_value(json_object_get(poll, "asked"));
#define BY                                                                      \
    "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}], 'by': {'model': '%s', " \
    "'prompt': '%s', 'question': '%s'}}"
    machine_refused(&fixture, "by_missing", "bot", "ballot.cast",
                    "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    machine_refused(&fixture, "wrong_model", "bot", "ballot.cast", BY, "m-2", hash, asked);
    machine_refused(&fixture, "wrong_question", "bot", "ballot.cast", BY, "m-1", hash, hash);
    machine_refused(&fixture, "bad_value", "bot", "ballot.cast", BY, "m-1", "hex:00", asked);
    machine_ok(&fixture, "bot", "ballot.cast", BY, "m-1", hash, asked);
    machine_ok(&fixture, "chair", "ballot.cast", /* a person */
               "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    json_t *ballot = machine_ask(&fixture, "ballot.get", "{'poll': 'p', 'member': 'bot'}");
    machine_expect_at(ballot, "by",
                      "{'model': 'm-1', 'version': null, 'prompt': '%s', 'question': "
                      "'%s'}",
                      hash, asked);
    json_decref(ballot);
    json_decref(poll);
}

/* --- What is refused --- */

static void open_refused(const char *code, const char *question)
{
    machine_refused(
        &fixture, code, "chair", "poll.open",
        "{'id': 'x', 'title': 'P', 'open_for_ms': 1, 'questions': [{'id': 'q', 'title': "
        "'Q', %s}]}",
        question);
}

static void questions_that_cannot_work(void **state)
{
    (void)state;
    admit();
    put_policy("veto", "'method': 'approval', 'pass': [1, 2, '>'], " VETO("[1, 1]"));
    put_policy("low", "'method': 'score', 'min': 1, 'max': 5, 'pass': [1, 2, '>'], 'veto': "
                      "{'class': 'g', 'trigger': ['score', 2], 'share_of': 'roll', 'reject': "
                      "[1, 1], 'revise': [1, 1]}");
    open_refused("bad_value", "'policy': 'ranked'");
    open_refused("bad_value", "'policy': 'simple-majority', " THREE);
    open_refused("bad_value", "'policy': 'simple-majority', 'winners': 2");
    open_refused("bad_value", "'policy': 'approval', 'options': []");
    open_refused("bad_value",
                 "'policy': 'ranked-election', 'options': [{'id': 'a', 'title': 'A'}]");
    open_refused("bad_value", "'policy': 'ranked', 'options': [{'id': 'none', 'title': 'A'}]");
    open_refused("bad_value", "'policy': 'ranked', 'options': [{'id': 'a'}]");
    open_refused("duplicate_id", "'policy': 'approval', 'options': [{'id': 'a', 'title': 'A'}, "
                                 "{'id': 'a', 'title': 'B'}]");
    open_refused("unknown_proposal", "'policy': 'approval', 'options': [{'id': 'a', 'proposal': "
                                     "'Z'}]");
    open_refused("bad_value", "'policy': 'seats', 'winners': 3, " THREE);
    open_refused("bad_value", "'policy': 'approval', 'winners': 4, " THREE);
    open_refused("bad_value", "'policy': 'approval', 'winners': 0, " THREE);
    open_refused("bad_value", "'policy': 'veto', 'winners': 2, " THREE);
    open_refused("bad_value", "'policy': 'low', " THREE);
    open_refused("bad_value", "'policy': 'seats', 'none': 'None', " THREE);
    open_refused("bad_value", "'policy': 'approval', 'order': 'random', " THREE);
}

static void policies_that_cannot_work(void **state)
{
    (void)state;
    static const char *const policies[] = {
        "'method': 'ranked'",
        "'method': 'ranked', 'unranked': 'first'",
        "'method': 'ranked', 'unranked': 'last', 'none': false, 'pass': [1, 2, '>']",
        "'method': 'ranked', 'unranked': 'last', 'base': 'cast'",
        "'method': 'ranked', 'unranked': 'last', 'pass': [49, 99, '>=']",
        "'method': 'stv'",
        "'method': 'stv', 'tie': 'said'",
        "'method': 'stv', 'tie': 'listed', 'pass': [1, 2, '>']",
        "'method': 'approval', 'pass': [1, 2, '>'], 'most': 0",
        "'method': 'approval', 'pass': [1, 2, '>'], 'unranked': 'last'",
        "'method': 'yesno', 'pass': [1, 2, '>'], 'tie': 'listed'",
        "'method': 'irv'",
    };
    for (size_t i = 0; i < sizeof policies / sizeof policies[0]; i++) {
        machine_refused(&fixture, "bad_value", "chair", "policy.put", "{'id': 'x', 'policy': {%s}}",
                        policies[i]);
    }
    machine_refused(&fixture, "bad_request", "chair", "policy.put",
                    "{'id': 'x', 'policy': {'method': 'approval'}}");
}

/* Under an earlier version the new methods and fields do not exist, as in its releases. */
static void earlier_versions_know_nothing(void **state)
{
    (void)state;
    admit();
    machine_refused(&fixture, "bad_value", "chair", "policy.put",
                    "{'id': 'x', 'policy': {'method': 'approval', 'pass': [1, 2, '>']}}");
    machine_refused(&fixture, "bad_request", "chair", "policy.put",
                    "{'id': 'x', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], 'by': "
                    "'required'}}");
    open_refused("bad_request", "'policy': 'simple-majority', 'options': []");
    machine_refused(
        &fixture, "bad_request", "chair", "poll.open",
        "{'id': 'x', 'title': 'P', 'open_for_ms': 1, 'category': 'c', 'questions': []}");
    machine_refused(&fixture, "unknown_kind", "ann", "delegation.set", "{'to': 'bob'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_POLICY, "policy.get", "{'id': 'ranked'}");
}

/* The upgrade adds the new presets, but keeps a policy of the same name. */
static void the_upgrade_keeps_own_policies(void **state)
{
    (void)state;
    put_policy("approval", "'method': 'yesno', 'pass': [1, 2, '>']");
    machine_add(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
    fixture.later_batches = true;
    machine_apply_batch(&fixture, NULL);
    json_t *policy = machine_ask(&fixture, "policy.get", "{'id': 'approval'}");
    machine_expect_at(policy, "version", "1");
    machine_expect_at(policy, "policy.method", "'yesno'");
    json_decref(policy);
    policy = machine_ask(&fixture, "policy.get", "{'id': 'seats'}");
    machine_expect_at(policy, "policy.method", "'stv'");
    machine_expect_at(policy, "policy.tie", "'listed'");
    json_decref(policy);
}

#define AT_4(test_) MACHINE_TEST(test_, &fixture, 4)
#define AT_3(test_) MACHINE_TEST(test_, &fixture, 3)

int main(void)
{
    const struct CMUnitTest tests[] = {
        AT_4(a_veto_stops_the_winner),        AT_4(a_veto_against_another_option),
        AT_4(the_winner_needs_its_reviews),   AT_4(revotes_are_exact),
        AT_4(the_winner_is_accepted),         AT_4(all_are_rejected),
        AT_4(a_tie_decides_nothing),          AT_4(a_decision_holds_for_its_last_winner),
        AT_4(figures_in_two_parts),           AT_4(revoked_members_carry_nobody),
        AT_4(a_model_says_who_it_is),         AT_4(questions_that_cannot_work),
        AT_4(policies_that_cannot_work),      AT_3(earlier_versions_know_nothing),
        AT_3(the_upgrade_keeps_own_policies),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
