/* Tests when a poll with several options may close early: nothing that the other voters could still
 * do may change the outcome or the winners. The test completes random elections in random ways. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/contest.h"
#include "unit/support/random_rule.h"

#define VOTERS      6u
#define ELECTIONS   40000u
#define COMPLETIONS 30u

struct election {
    struct audit_rule rule;
    struct audit_contest contest;
    struct audit_voter voters[VOTERS];
    struct audit_answer answers[VOTERS];
    struct audit_marks marks[VOTERS];
    struct audit_roll roll;
};

static void choose_rule(struct election *election)
{
    static const struct audit_share shares[] = {{1, 2}, {0, 1}, {1, 3}, {2, 3}};
    struct audit_rule *rule = &election->rule;
    *rule = (struct audit_rule){
        .method = (enum audit_method)random_in(AUDIT_METHOD_SCORE, AUDIT_METHOD_RANKED),
        .max = random_in(1, 3),
        .base = (enum audit_base)random_in(0, 2),
        .pass = shares[random_in(0, 3)],
        .at_least = random_one_in(2),
        .quorum = (enum audit_quorum)random_in(0, 2),
        .quorum_share = shares[random_in(0, 3)],
        .listed = random_one_in(2)};
    if (rule->method == AUDIT_METHOD_RANKED) {
        rule->none = random_one_in(2);
        rule->skips_unranked = random_one_in(2);
    }
    election->contest = (struct audit_contest){.options = random_in(2, 4), .seats = 1};
    if (random_one_in(3)) {
        rule->veto = true;
        rule->veto_explicit = true;
        rule->veto_of_roll = random_one_in(2);
        rule->reject = (struct audit_share){2, 3};
        rule->revise = (struct audit_share){1, 3};
        rule->experts = true;
        rule->approvals = random_in(0, 1);
        rule->objections = random_in(0, 1);
    } else if (random_one_in(2)) {
        election->contest.seats = random_in(1, election->contest.options);
    }
}

/* Fills in a ballot. Half of the voters prefer the first option, so that many elections are
 * settled. */
static void vote(struct election *election, unsigned i)
{
    const struct audit_rule *rule = &election->rule;
    struct audit_voter *voter = &election->voters[i];
    struct audit_marks *marks = &election->marks[i];
    struct audit_answer *answer = &election->answers[i];
    uint32_t options = election->contest.options;
    *answer = (struct audit_answer){.choice = AUDIT_CHOSEN};
    *marks = (struct audit_marks){.vetoes = 0};
    for (uint32_t option = 0; option < options + (rule->none ? 1 : 0); option++) {
        uint32_t most = rule->method == AUDIT_METHOD_SCORE      ? (uint32_t)rule->max
                        : rule->method == AUDIT_METHOD_APPROVAL ? 1
                                                                : 4;
        marks->values[option] = (uint16_t)random_in(0, most);
    }
    if (random_one_in(2)) {
        marks->values[0] = rule->method == AUDIT_METHOD_SCORE ? (uint16_t)rule->max : 1;
    }
    if (random_one_in(8)) {
        answer->choice = random_one_in(2) ? AUDIT_ABSTAIN : AUDIT_LEFT_OUT;
    }
    if (rule->veto && voter->vetoer != 0 && answer->choice != AUDIT_LEFT_OUT && random_one_in(4)) {
        marks->vetoes = 1u << random_in(0, options - 1);
    }
    if (rule->experts && voter->expert != 0 && random_one_in(2)) {
        uint32_t review = 1u << random_in(0, options - 1);
        *(random_one_in(3) ? &marks->objections : &marks->approvals) = review;
    }
    voter->answers = answer;
    voter->marks = marks;
}

static void begin(struct election *election)
{
    choose_rule(election);
    election->roll = (struct audit_roll){.voters = election->voters, .count = VOTERS};
    for (unsigned i = 0; i < VOTERS; i++) {
        election->voters[i] = (struct audit_voter){.member = i,
                                                   .elector = true,
                                                   .weight = random_in(1, 3),
                                                   .vetoer = election->rule.veto && i % 2 == 0,
                                                   .expert = election->rule.experts && i < 2};
        if (!random_one_in(3)) {
            vote(election, i);
        }
    }
}

/* Returns the outcome, and sets the winners. */
static const char *count(const struct election *election, uint32_t *winners)
{
    struct audit_result result;
    audit_contest_count(&election->roll, &election->rule, &election->contest, 0, false, &result);
    *winners = 0;
    for (uint32_t i = 0; i < result.leader_count; i++) {
        *winners |= 1u << result.leaders[i];
    }
    return result.figures.outcome;
}

/* Completes the election: each other voter votes, or does not. */
static void complete(const struct election *election, uint64_t seed)
{
    struct election then = *election;
    uint32_t winners, winners_then;
    then.roll.voters = then.voters;
    for (unsigned i = 0; i < VOTERS; i++) {
        if (election->voters[i].answers == NULL && !random_one_in(5)) {
            vote(&then, i);
        } else if (election->voters[i].answers != NULL) {
            then.voters[i].answers = &then.answers[i];
            then.voters[i].marks = &then.marks[i];
        }
    }
    const char *now = count(election, &winners);
    const char *later = count(&then, &winners_then);
    if (strcmp(now, later) != 0 || (strcmp(now, "passed") == 0 && winners != winners_then)) {
        fail_msg("seed %llu: %s %x became %s %x", (unsigned long long)seed, now, winners, later,
                 winners_then);
    }
}

static void nothing_changes_a_settled_election(void **state)
{
    (void)state;
    unsigned settled = 0, passed = 0;
    for (uint64_t seed = 1; seed <= ELECTIONS; seed++) {
        struct election election;
        uint32_t winners;
        bool open = false;
        memset(&election, 0, sizeof election);
        random_seed(seed);
        begin(&election);
        for (unsigned i = 0; i < VOTERS; i++) {
            open = open || election.voters[i].answers == NULL;
        }
        if (!open || !audit_contest_settled(&election.roll, &election.rule, &election.contest, 0)) {
            continue;
        }
        for (unsigned i = 0; i < COMPLETIONS; i++) {
            complete(&election, seed);
        }
        settled++;
        passed += strcmp(count(&election, &winners), "passed") == 0;
    }
    print_message("%u settled, %u of them passed\n", settled, passed);
    assert_true(settled > 500 && passed > 200);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(nothing_changes_a_settled_election)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
