/* Compares the fewest members who can pass or block with brute force, on small random assemblies.
 * The brute force plays every way in which the opponents can vote, and the real tally decides. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/constitution/coalition.h"
#include "common/json/convert.h"
#include "unit/support/random_rule.h"

#define MEMBERS_MAX 5u
#define REVIEWS     2u
#define TRACK_CASES 3000u
#define COVER_CASES 2000u

/* Sets of members are bitmaps. */
struct world {
    unsigned count;
    uint64_t weights[MEMBERS_MAX];
    unsigned voters, vetoers, experts, managers, authors;
    bool from_applicants, recuses, has_firm_discussion;
    struct review {
        unsigned by, approvals, objections;
        bool sponsors, ends_late, self_review;
    } reviews[REVIEWS];
    /* Lazy consensus comes first. Only objections lead to the other steps. */
    bool is_lazy;
    unsigned lazy_by, lazy_objections;
    unsigned condition; /* of the policy: an index of `conditions` */
    struct tally_rule rule;
};

static const char *const conditions[] = {NULL,
                                         "yes >= 2",
                                         "yes + abstain >= 1/2 of roll by weight else no_quorum",
                                         "yes > 2/3 of yes + no",
                                         "no in first < 1",
                                         "present >= 1/2 of roll else no_quorum",
                                         "yes in first > 1/2 of roll in first"};

/* One proposal. Its author and the recused member are sets of at most one. */
struct play {
    const struct world *world;
    unsigned author, present;
};

static unsigned below(unsigned limit)
{
    return random_in(0, limit - 1);
}

static unsigned size_of(unsigned set)
{
    return (unsigned)__builtin_popcount(set);
}

static struct answer as_answer(struct scope *scope, json_t *json)
{
    const char *what;
    struct buffer *packed = scope_buffer(scope, 1u << 20);
    assert_true(convert_to_msgpack(packed, scope_json(scope, json), &what));
    return answer_own(scope, convert_packed_to_json(buffer_slice(packed)));
}

/* --- Random worlds --- */

static struct tally_fraction random_share(unsigned least)
{
    unsigned denominator = 1 + below(5);
    return (struct tally_fraction){least + below(denominator + 1 - least), denominator};
}

static struct tally_rule small_rule(void)
{
    struct tally_rule rule = {.method = below(4) == 0 ? TALLY_SCORE : TALLY_YESNO,
                              .comparison = TALLY_AT_LEAST,
                              .trigger = TALLY_TRIGGER_EXPLICIT};
    rule.score_min = rule.method == TALLY_SCORE ? below(3) : 0;
    rule.score_max = rule.method == TALLY_SCORE ? 5 : 0;
    rule.base = rule.method == TALLY_SCORE ? TALLY_DECISIVE : (enum tally_base)(1 + below(3));
    rule.pass = random_share(0);
    if (rule.pass.numerator < rule.pass.denominator && below(2) == 0) {
        rule.comparison = TALLY_GREATER;
    }
    rule.quorum = (enum tally_quorum)below(3);
    rule.quorum_share = random_share(0);
    rule.has_veto = below(3) == 0;
    rule.veto_share_of = (enum tally_share_of)(1 + below(2));
    rule.veto_reject = (struct tally_fraction){1, 1};
    rule.veto_revise = random_share(1);
    rule.has_experts = below(3) == 0;
    rule.expert_approvals = below(3);
    rule.expert_objections = below(3);
    return rule;
}

static struct world random_world(void)
{
    struct world world = {.count = 2 + below(MEMBERS_MAX - 1)};
    unsigned all = (1u << world.count) - 1;
    unsigned spread = 1 + below(6);
    for (unsigned i = 0; i < world.count; i++) {
        world.weights[i] = 1 + below(spread);
    }
    world.voters = below(2) == 0 ? all : below(all + 1);
    world.vetoers = below(all + 1);
    world.experts = below(all + 1);
    world.managers = below(3) == 0 ? below(all + 1) : 0;
    world.authors = below(2) == 0 ? all : below(all + 1);
    world.from_applicants = below(6) == 0;
    world.recuses = below(4) == 0;
    world.has_firm_discussion = below(8) == 0;
    for (struct review *review = world.reviews; review < world.reviews + REVIEWS; review++) {
        review->by = below(all + 1);
        review->approvals = below(2) == 0 ? 0 : 1 + below(2); /* 0: the track lacks the step */
        review->objections = below(3);
        review->sponsors = below(3) == 0;
        review->ends_late = below(3) == 0;
        review->self_review = below(4) == 0;
    }
    world.rule = small_rule();
    world.is_lazy = below(4) == 0;
    world.lazy_by = below(2) == 0 ? all : below(all + 1);
    world.lazy_objections = below(2);
    world.condition = world.rule.method == TALLY_YESNO && below(2) == 0
                          ? below(sizeof conditions / sizeof conditions[0])
                          : 0;
    return world;
}

/* --- A world as a file --- */

static json_t *policy_of(const struct world *world)
{
    const struct tally_rule *rule = &world->rule;
    static const char *const bases[] = {NULL, "decisive", "cast", "eligible"};
    json_t *policy = json_pack("{s:s, s:i, s:i, s:s, s:[i,i,s]}", "method",
                               rule->method == TALLY_SCORE ? "score" : "yesno", "min",
                               rule->score_min, "max", rule->score_max, "base", bases[rule->base],
                               "pass", rule->pass.numerator, rule->pass.denominator,
                               rule->comparison == TALLY_GREATER ? ">" : ">=");
    if (rule->quorum != TALLY_QUORUM_NONE) {
        json_object_set_new(policy, "quorum",
                            json_pack("[i,i,s]", rule->quorum_share.numerator,
                                      rule->quorum_share.denominator,
                                      rule->quorum == TALLY_QUORUM_HEADS ? "heads" : "weight"));
    }
    if (rule->has_veto) {
        json_object_set_new(policy, "veto",
                            json_pack("{s:s, s:[i,i]}", "class", "vetoers", "revise",
                                      rule->veto_revise.numerator, rule->veto_revise.denominator));
    }
    if (rule->has_experts) {
        json_object_set_new(policy, "experts",
                            json_pack("{s:s, s:i, s:i}", "domain", "x", "approvals",
                                      rule->expert_approvals, "objections",
                                      rule->expert_objections));
    }
    if (world->condition > 0) {
        json_object_set_new(policy, "conditions", json_pack("[s]", conditions[world->condition]));
    }
    return policy;
}

static json_t *track_of(const struct world *world)
{
    json_t *steps = json_array();
    for (unsigned i = 0; i < REVIEWS; i++) {
        const struct review *review = &world->reviews[i];
        if (review->approvals > 0) {
            json_array_append_new(
                steps,
                json_pack("{s:o, s:b, s:s, s:[s], s:i, s:o, s:s}", "name", json_sprintf("r%u", i),
                          "self_review", review->self_review, "kind", "review", "by",
                          i == 0 ? "first" : "second", "approvals", review->approvals, "objections",
                          review->sponsors ? json_string("ignore")
                                           : json_integer(review->objections),
                          "late", review->ends_late ? "next" : "escalate"));
        }
    }
    json_array_append_new(steps, json_pack("{s:s, s:s, s:i, s:s}", "name", "talk", "kind",
                                           "discussion", "at_least", 1, "late",
                                           world->has_firm_discussion ? "remind" : "next"));
    json_array_append_new(
        steps, json_pack("{s:s, s:s, s:[s]}", "name", "vote", "kind", "vote", "by", "voters"));
    if (world->is_lazy) {
        json_t *next = json_object_get(json_array_get(steps, 0), "name");
        json_array_insert_new(steps, 0,
                              json_pack("{s:s, s:s, s:s, s:i, s:i, s:i, s:{s:s, s:O}}", "name",
                                        "lazy", "by", "lazy", "kind", "review", "approvals", 0,
                                        "objections", world->lazy_objections, "at_least", 1,
                                        "routes", "done", "enact", "objected", next));
    }
    /* A step after the enactment changes no figure. */
    json_array_append_new(steps, json_pack("{s:s, s:s, s:s, s:i}", "name", "after", "kind",
                                           "review", "by", "first", "approvals", 9));
    return json_pack("{s:[s], s:[s], s:b, s:o}", "from",
                     world->from_applicants ? "applicants" : "authors", "managers", "managers",
                     "recuse", world->recuses, "steps", steps);
}

static void add_member(struct census *census, unsigned number, uint64_t weight, json_t *labels)
{
    census_add(census, as_answer(census->scope,
                                 json_pack("{s:o, s:s, s:I, s:o}", "id",
                                           json_sprintf("m%u", number), "status", "active",
                                           "weight", (json_int_t)weight, "classes", labels)));
}

static void assemble(struct scope *scope, const struct world *world, struct census *census)
{
    static const char *const names[] = {"voters",  "vetoers", "expert:x", "managers",
                                        "authors", "first",   "second",   "lazy"};
    const unsigned sets[] = {world->voters,        world->vetoers, world->experts,
                             world->managers,      world->authors, world->reviews[0].by,
                             world->reviews[1].by, world->lazy_by};
    json_t *groups = json_object();
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        json_object_set_new(groups, names[i], json_object());
    }
    census_begin(census, answer_borrow(scope, NULL),
                 answer_own(scope, json_pack("{s:o}", "groups", groups)));
    for (unsigned member = 0; member < world->count; member++) {
        json_t *labels = json_array();
        for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
            if (sets[i] >> member & 1) {
                json_array_append_new(labels, json_string(names[i]));
            }
        }
        add_member(census, member, world->weights[member], labels);
    }
    assert_true(census_finish(census));
}

/* --- Brute force --- */

static uint64_t weight_of(const struct world *world, unsigned set)
{
    uint64_t weight = 0;
    for (unsigned i = 0; i < world->count; i++) {
        weight += set >> i & 1 ? world->weights[i] : 0;
    }
    return weight;
}

/* Returns true if the vote meets the policy's condition. Each set of voters is a subset of
 * `roll`. */
static bool meets_condition(const struct world *world, unsigned roll, unsigned yes, unsigned no,
                            unsigned abstaining)
{
    const unsigned first = world->reviews[0].by;
    const bool is_met[] = {true,
                           size_of(yes) >= 2,
                           2 * weight_of(world, yes | abstaining) >= weight_of(world, roll),
                           3 * size_of(yes) > 2 * size_of(yes | no),
                           (no & first) == 0,
                           2 * size_of(yes | no | abstaining) >= size_of(roll),
                           2 * size_of(yes & first) > size_of(roll & first)};
    return is_met[world->condition];
}

/* Members in no set stay away. If `are_hostile`, opponents also veto, and object as experts. */
static bool vote_passes(const struct play *play, unsigned yes, unsigned no, unsigned abstaining,
                        bool are_hostile)
{
    const struct world *world = play->world;
    const struct tally_rule *rule = &world->rule;
    struct tally tally = {0};
    struct tally_roll roll = {0};
    struct tally_verdict verdict;
    for (unsigned i = 0, bit = 1; i < world->count; i++, bit <<= 1) {
        bool votes = (world->voters & play->present & bit) != 0;
        bool reviews = rule->has_experts && (world->experts & play->present & bit) != 0;
        const struct tally_voter voter = {world->weights[i], votes,
                                          votes && rule->has_veto && (world->vetoers & bit) != 0};
        struct tally_answer answer = {.veto = are_hostile && voter.in_veto_class &&
                                              ((no | abstaining) & bit) != 0};
        roll.heads += votes;
        roll.weight += votes ? voter.weight : 0;
        roll.veto_heads += voter.in_veto_class;
        roll.expert_heads += reviews;
        reviews = reviews && (are_hostile || (yes & bit) != 0);
        if (((yes | no | abstaining) & bit) == 0 || (!votes && !reviews)) {
            continue;
        }
        answer.choice = !votes                        ? TALLY_NONE
                        : (abstaining & bit) != 0     ? TALLY_ABSTAIN
                        : rule->method == TALLY_SCORE ? TALLY_SCORED
                        : (yes & bit) != 0            ? TALLY_YES
                                                      : TALLY_NO;
        if (answer.choice == TALLY_SCORED) {
            answer.score = (yes & bit) != 0 ? rule->score_max : rule->score_min;
        }
        answer.review = !reviews ? TALLY_REVIEW_NONE : (yes & bit) ? TALLY_APPROVE : TALLY_OBJECT;
        tally_add(&tally, rule, &voter, &answer);
    }
    tally_decide(&tally, rule, &roll, &verdict);
    unsigned voters = world->voters & play->present;
    return verdict.outcome == TALLY_PASSED &&
           meets_condition(world, voters, yes & voters, no & voters, abstaining & voters);
}

/* What those do who are not in favour. */
enum others {
    OTHERS_HELP,   /* whatever makes it pass, short of supporting it */
    OTHERS_SAY_NO, /* they vote no, and review after the friends */
    OTHERS_HINDER  /* whatever stops it */
};

static bool vote_survives(const struct play *play, unsigned yes, unsigned opponents,
                          enum others others)
{
    if (others == OTHERS_SAY_NO) {
        return vote_passes(play, yes, opponents, 0, true);
    }
    bool helps = others == OTHERS_HELP;
    for (unsigned no = 0; no <= opponents; no++) {
        for (unsigned abstaining = 0; (no & ~opponents) == 0 && abstaining <= opponents;
             abstaining++) {
            if ((abstaining & (no | ~opponents)) == 0 &&
                vote_passes(play, yes, no, abstaining, !helps) == helps) {
                return helps;
            }
        }
    }
    return !helps;
}

static bool is_enacted(const struct play *play, unsigned friends, unsigned opponents,
                       enum others others)
{
    const struct world *world = play->world;
    bool has_manager = (world->managers & play->present) != 0;
    if ((world->managers & opponents) != 0 ||
        (world->is_lazy && (world->lazy_by & play->present & ~play->author) == 0)) {
        return false;
    }
    if (world->is_lazy && size_of(opponents & world->lazy_by) <= world->lazy_objections) {
        return true;
    }
    if ((world->has_firm_discussion && !has_manager && opponents != 0) ||
        (world->recuses && size_of(world->voters & play->present) < 2)) {
        return false;
    }
    for (const struct review *review = world->reviews; review < world->reviews + REVIEWS;
         review++) {
        unsigned barred = review->self_review ? 0 : play->author;
        bool is_approved = size_of(review->by & friends & ~barred) >= review->approvals;
        bool is_returned = !review->sponsors &&
                           size_of(review->by & opponents) > review->objections;
        if (review->approvals > 0 && !(is_approved && others != OTHERS_HINDER) &&
            (is_returned || !(is_approved || review->ends_late))) {
            return false;
        }
    }
    return vote_survives(play, friends,
                         others == OTHERS_HELP ? play->present & ~friends : opponents, others);
}

static void lower(uint32_t *figure, bool is_enough, unsigned set)
{
    *figure = is_enough && size_of(set) < *figure ? size_of(set) : *figure;
}

static void try_coalitions(const struct play *play, struct coalition *best, unsigned *alone)
{
    if (!is_enacted(play, play->present, 0, OTHERS_SAY_NO)) {
        return;
    }
    for (unsigned friends = 0; friends <= play->present; friends++) {
        unsigned others = play->present & ~friends;
        if ((friends & ~play->present) == 0 && (friends & play->author) == play->author) {
            bool passes = is_enacted(play, friends, others, OTHERS_SAY_NO);
            *alone |= passes && size_of(friends) == 1 ? friends : 0;
            lower(&best->pass, passes, friends);
            lower(&best->unopposed, is_enacted(play, friends, 0, OTHERS_SAY_NO), friends);
            lower(&best->least, is_enacted(play, friends, 0, OTHERS_HELP), friends);
            lower(&best->block, !is_enacted(play, friends, others, OTHERS_HINDER), others);
        }
    }
}

static struct coalition brute_force(const struct world *world, unsigned *alone)
{
    struct coalition best = {
        .pass = COVER_NONE, .unopposed = COVER_NONE, .least = COVER_NONE, .block = COVER_NONE};
    unsigned all = (1u << world->count) - 1;
    for (unsigned recused = 0; recused < (world->recuses ? world->count : 1); recused++) {
        struct play play = {.world = world, .present = world->recuses ? all ^ 1u << recused : all};
        for (unsigned i = 0; i < (world->from_applicants ? 1 : world->count); i++) {
            play.author = world->from_applicants ? 0 : 1u << i;
            if (world->from_applicants || (world->authors & play.present & play.author) != 0) {
                try_coalitions(&play, &best, alone);
            }
        }
    }
    return best;
}

/* --- Tests --- */

static unsigned numbers_of(const struct census *census, const uint64_t *set)
{
    unsigned numbers = 0;
    for (uint32_t rank = 0; rank < census->count; rank++) {
        numbers |= census_has(set, rank) ? 1u << (census->members[rank].id[1] - '0') : 0;
    }
    return numbers;
}

static void the_figures_of_a_track_are_those_of_brute_force(void **state)
{
    (void)state;
    unsigned possible = 0;
    for (unsigned seed = 1; seed <= TRACK_CASES; seed++) {
        struct scope scope = {0};
        struct census census;
        random_seed(seed);
        struct world world = random_world();
        assemble(&scope, &world, &census);
        const struct coalition_question question = {.track = as_answer(&scope, track_of(&world)),
                                                    .policy = as_answer(&scope, policy_of(&world)),
                                                    .budget = 100000};
        uint64_t *alone = census_nobody(&census, &scope);
        unsigned expected_alone = 0;
        struct coalition found = coalition_count(&census, &question, alone);
        struct coalition expected = brute_force(&world, &expected_alone);
        if (found.pass != expected.pass || found.unopposed != expected.unopposed ||
            found.block != expected.block || numbers_of(&census, alone) != expected_alone) {
            fail_msg("seed %u: pass %u (%u), unopposed %u (%u), block %u (%u), alone %x (%x)", seed,
                     found.pass, expected.pass, found.unopposed, expected.unopposed, found.block,
                     expected.block, numbers_of(&census, alone), expected_alone);
        }
        if (found.least > expected.least ||
            (found.least < expected.least && !found.counts_abstentions)) {
            fail_msg("seed %u: least %u (%u)", seed, found.least, expected.least);
        }
        assert_true(found.is_exact);
        possible += found.pass != COVER_NONE;
        scope_clear(&scope);
    }
    assert_true(possible > TRACK_CASES / 4);
}

#define COVER_MEMBERS   10u
#define COVER_SETS_USED 5u

static uint32_t cover_by_brute_force(const struct census *census, const uint64_t *bitmaps,
                                     const struct cover_demand *demand)
{
    uint32_t best = COVER_NONE;
    for (unsigned chosen = 0; chosen < 1u << COVER_MEMBERS; chosen++) {
        bool is_enough = size_of(chosen) < best;
        uint64_t weight = 0;
        for (unsigned set = 0; set < COVER_SETS_USED && is_enough; set++) {
            is_enough = size_of(chosen & (unsigned)bitmaps[set]) >= demand->heads[set];
        }
        for (unsigned rank = 0; rank < COVER_MEMBERS && is_enough; rank++) {
            weight += (chosen & bitmaps[0]) >> rank & 1 ? census->members[rank].weight : 0;
        }
        lower(&best, is_enough && weight >= demand->weight, chosen);
    }
    return best;
}

static void overlapping_sets_are_covered_by_the_fewest(void **state)
{
    (void)state;
    unsigned improved = 0;
    for (unsigned seed = 1; seed <= COVER_CASES; seed++) {
        struct scope scope = {0};
        struct census census;
        struct cover cover;
        struct cover_demand demand = {.weight = 0};
        uint64_t bitmaps[COVER_SETS_USED];
        const uint64_t *sets[COVER_SETS] = {NULL};
        random_seed(seed);
        census_begin(&census, answer_borrow(&scope, NULL), answer_own(&scope, json_object()));
        for (unsigned i = 0; i < COVER_MEMBERS; i++) {
            add_member(&census, i, 1 + below(9), json_array());
        }
        assert_true(census_finish(&census));
        for (unsigned set = 0; set < COVER_SETS_USED; set++) {
            bitmaps[set] = below(1u << COVER_MEMBERS);
            sets[set] = &bitmaps[set];
            demand.heads[set] = below(4);
        }
        demand.weight = below(16);
        uint32_t expected = cover_by_brute_force(&census, bitmaps, &demand);
        assert_true(cover_init(&cover, &scope, &census, sets, 1000000));
        assert_int_equal(cover_fewest(&cover, &demand, COVER_NONE, COVER_NONE), expected);
        assert_true(cover.is_exact);

        /* Without a budget the result is a bound, and is not called exact if it is too high. */
        cover.budget = 0;
        uint32_t hasty = cover_fewest(&cover, &demand, COVER_NONE, COVER_NONE);
        assert_true(hasty == expected || (hasty > expected && !cover.is_exact));
        assert_int_equal(hasty == COVER_NONE, expected == COVER_NONE);
        improved += hasty > expected;
        scope_clear(&scope);
    }
    assert_true(improved > COVER_CASES / 10);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_figures_of_a_track_are_those_of_brute_force),
        cmocka_unit_test(overlapping_sets_are_covered_by_the_fewest),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
