/* Compares the outcomes of random polls under random conditions with an independent calculation.
 * The test builds each condition from its parts, and so needs no parser. The auditor counts every
 * poll too. */
#include <stdio.h>

#include "support/tier.h"
#include "unit/support/bound_votes.h"
#include "unit/support/hidden_scene.h"

#define VOTERS     5u
#define CONDITIONS 3u
#define POLLS      8u

static const char *const ids[VOTERS] = {"chair", "ada", "bob", "cy", "dee"};
static const char *const measures[] = {"yes",     "no",      "abstain", "veto",
                                       "present", "missing", "roll"};
static const char *const outcomes[] = {"failed", "no_quorum", "rejected_by_veto", "to_revision"};

enum measure {
    YES,
    NO,
    ABSTAIN,
    VETO,
    PRESENT,
    MISSING,
    ROLL,
    MEASURES
};
enum unit {
    HEADS,
    WEIGHT,
    AFFILIATION
};

struct voter {
    unsigned weight;
    unsigned firm;       /* 0: no affiliation */
    unsigned groups;     /* bit 0: everybody; bit 1: g1, which can veto; bit 2: g2 */
    enum measure answer; /* YES, NO, ABSTAIN or MISSING */
    bool vetoes;
};

struct term {
    enum measure measure;
    unsigned group;
};

struct rule {
    struct term terms[2][2];
    /* The number of terms on each side; the right side may be a number instead. */
    unsigned counts[2];
    bool is_less, or_equal;
    unsigned numerator, denominator; /* without a denominator there is no fraction */
    enum unit unit;
    unsigned outcome;
};

static struct voter voters[VOTERS];
static uint64_t seed;

static unsigned below(unsigned limit)
{
    seed = seed * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (unsigned)((seed >> 33) % limit);
}

/* --- The calculation --- */

static bool is_counted(const struct voter *voter, enum measure measure)
{
    return measure == ROLL || voter->answer == measure || (measure == VETO && voter->vetoes) ||
           (measure == PRESENT && voter->answer != MISSING);
}

static unsigned value_of(struct term term, enum unit unit)
{
    unsigned total = 0;
    unsigned firms = 0;
    if (term.measure == MISSING && unit == AFFILIATION) {
        return value_of((struct term){ROLL, term.group}, unit) -
               value_of((struct term){PRESENT, term.group}, unit);
    }
    for (const struct voter *voter = voters; voter < voters + VOTERS; voter++) {
        if ((voter->groups >> term.group & 1u) != 0 && is_counted(voter, term.measure)) {
            total += unit == WEIGHT ? voter->weight : 1;
            firms |= 1u << voter->firm;
        }
    }
    return unit == AFFILIATION ? (unsigned)__builtin_popcount(firms) : total;
}

static unsigned sum_of(const struct rule *rule, unsigned side)
{
    unsigned sum = rule->counts[side] == 0 ? rule->numerator : 0;
    for (unsigned i = 0; i < rule->counts[side]; i++) {
        sum += value_of(rule->terms[side][i], rule->unit);
    }
    return sum;
}

static bool holds(const struct rule *rule, unsigned have)
{
    bool has_fraction = rule->denominator > 0;
    unsigned of = sum_of(rule, 1);
    int margin = (int)(has_fraction ? have * rule->denominator : have) -
                 (int)(has_fraction ? of * rule->numerator : of);
    if (has_fraction && of == 0 && !rule->is_less && rule->or_equal) {
        return false;
    }
    return (rule->is_less ? -margin : margin) >= (rule->or_equal ? 0 : 1);
}

static const char *outcome_of(const struct rule *rules)
{
    const char *outcome = value_of((struct term){YES, 0}, HEADS) > 0 ? "passed" : "failed";
    bool has_quorum = true;
    for (unsigned i = CONDITIONS; i-- > 0;) {
        if (!holds(&rules[i], sum_of(&rules[i], 0))) {
            outcome = outcomes[rules[i].outcome];
            has_quorum = has_quorum && rules[i].outcome != 1;
        }
    }
    return has_quorum ? outcome : "no_quorum";
}

/* --- Drawing --- */

static struct rule draw_rule(void)
{
    struct rule rule = {.unit = (enum unit)below(3)};
    rule.is_less = below(2) == 0;
    rule.or_equal = below(2) == 0;
    rule.outcome = below(4);
    rule.counts[0] = 1 + (rule.unit == AFFILIATION ? 0 : below(2));
    rule.counts[1] = below(rule.unit == AFFILIATION ? 2 : 3);
    rule.denominator = rule.counts[1] == 0 ? 0 : below(4);
    rule.numerator = below(rule.denominator > 0 ? rule.denominator + 1 : 4);
    for (unsigned i = 0; i < 4; i++) {
        rule.terms[i / 2][i % 2].measure = (enum measure)below(MEASURES);
        rule.terms[i / 2][i % 2].group = below(3);
    }
    return rule;
}

static void print_sum(FILE *text, const struct rule *rule, unsigned side)
{
    static const char *const groups[] = {"", " in g1", " in g2"};
    for (unsigned i = 0; i < rule->counts[side]; i++) {
        const struct term *term = &rule->terms[side][i];
        (void)fprintf(text, "%s%s%s", i > 0 ? " + " : "", measures[term->measure],
                      groups[term->group]);
    }
}

static void print_rule(FILE *text, const struct rule *rule)
{
    static const char *const units[] = {"", " by weight", " by affiliation"};
    (void)fputc('\'', text);
    print_sum(text, rule, 0);
    (void)fprintf(text, " %s%s ", rule->is_less ? "<" : ">", rule->or_equal ? "=" : "");
    if (rule->counts[1] == 0) {
        (void)fprintf(text, "%u", rule->numerator);
    } else if (rule->denominator > 0) {
        (void)fprintf(text, "%u/%u of ", rule->numerator, rule->denominator);
    }
    print_sum(text, rule, 1);
    (void)fprintf(text, "%s else %s',", units[rule->unit], outcomes[rule->outcome]);
}

/* The last condition is always met. It lets the policy omit the thresholds of its veto. */
static json_t *file_of(const struct rule *rules)
{
    char list[1024];
    FILE *text = fmemopen(list, sizeof list, "w");
    assert_non_null(text);
    for (unsigned i = 0; i < CONDITIONS; i++) {
        print_rule(text, &rules[i]);
    }
    assert_int_equal(fclose(text), 0);
    return constitution_file(
        "{'groups':{'g1':{'initial':['ada','bob','cy']},'g2':{'initial':['chair','cy']}},'powers':{"
        "'rules':['g2'],'polls':['members']},'policies':{'own':{'method':'yesno','veto':{'class':"
        "'g1','trigger':'explicit'},'conditions':[%s'veto <= 9']}}}",
        list);
}

/* Draws conditions until the state machine finds that they can pass. */
static void adopt_random(struct rule *rules)
{
    for (;;) {
        for (unsigned i = 0; i < CONDITIONS; i++) {
            rules[i] = draw_rule();
        }
        json_t *reply = machine_submit(&scene, "chair", "constitution.apply", "%s",
                                       constitution_body(&scene, file_of(rules)));
        if (json_object_get(reply, "reason") == NULL) {
            return;
        }
        tracks_expect_reason(&scene, "condition_never");
    }
}

static void vote_at_random(const char *poll)
{
    unsigned at = below(VOTERS);
    struct voter *voter = &voters[at];
    voter->answer = below(2) == 0 ? YES : (enum measure)below(3);
    voter->vetoes = voter->answer == NO && (voter->groups & 2u) != 0 && below(2) == 0;
    machine_ok(&scene, ids[at], "ballot.cast", "{'poll':'%s','answers':[{'q':'q','a':'%s'%s}]}",
               poll, measures[voter->answer], voter->vetoes ? ",'veto':true" : "");
}

static void compare(const char *poll, const struct rule *rules)
{
    json_t *answer = machine_ask(&scene, "tally", "{'poll':'%s'}", poll);
    const json_t *tally = machine_at(answer, "questions.0");
    for (unsigned i = 0; i < CONDITIONS; i++) {
        const struct rule *rule = &rules[i];
        const json_t *shown = json_array_get(machine_at(tally, "conditions"), i);
        unsigned needs = (unsigned)json_integer_value(machine_at(shown, "needs"));
        assert_int_equal(json_integer_value(machine_at(shown, "have")), sum_of(rule, 0));
        assert_int_equal(json_integer_value(machine_at(shown, "of")), sum_of(rule, 1));
        assert_int_equal(json_is_true(machine_at(shown, "met")), holds(rule, sum_of(rule, 0)));
        if (holds(rule, needs)) {
            assert_true(rule->is_less ? !holds(rule, needs + 1)
                                      : needs == 0 || !holds(rule, needs - 1));
        } else {
            assert_true(!holds(rule, 0) && !holds(rule, 1000));
        }
    }
    assert_string_equal(json_string_value(machine_at(tally, "verdict.outcome")), outcome_of(rules));
    json_decref(answer);
}

static void play_poll(unsigned number)
{
    struct rule rules[CONDITIONS];
    char poll[16];
    (void)snprintf(poll, sizeof poll, "p%u", number);
    adopt_random(rules);
    machine_ok(&scene, "chair", "poll.open", "%s",
               scene_body(poll, "", "{'id':'q','title':'Q','policy':'own'}"));
    for (unsigned i = 0; i < VOTERS; i++) {
        voters[i].answer = MISSING;
        voters[i].vetoes = false;
    }
    for (unsigned ballots = below(10); ballots > 0; ballots--) {
        vote_at_random(poll);
        compare(poll, rules);
    }
    tracks_pass(&scene, HOUR + 1);
    compare(poll, rules);
}

static void play_cluster(void)
{
    static const unsigned groups[VOTERS] = {5, 3, 3, 7, 1};
    struct rule rules[CONDITIONS];
    for (unsigned i = 0; i < VOTERS; i++) {
        voters[i] = (struct voter){.weight = 1 + below(4), .groups = groups[i]};
        machine_ok(&scene, "chair", "member.update", "{'id':'%s','weight':%u}", ids[i],
                   voters[i].weight);
    }
    adopt_random(rules);
    for (unsigned i = 0; i < VOTERS; i++) {
        voters[i].firm = below(4);
        if (voters[i].firm > 0) {
            machine_ok(&scene, ids[i], "member.affiliate", "{'affiliation':'Firm %u'}",
                       voters[i].firm);
        }
    }
    for (unsigned i = 0; i < POLLS; i++) {
        play_poll(i);
    }
}

static void random_polls_match_the_calculation(void **state)
{
    for (uint64_t i = 0; i < tier_seeds(12, 400); i++) {
        seed = tier_first_seed() + i;
        (void)scene_set_up(state);
        play_cluster();
        (void)scene_tear_down(state);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(random_polls_match_the_calculation)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
