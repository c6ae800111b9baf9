/* Fuzzes the counts of questions with options (contest.h, stv.h) with any rule, options, answers
 * and weights.
 *
 * Removing all answers leaves zeros. The order of the ballots does not matter. A Condorcet winner
 * wins a ranked question. No vote disappears from an stv count. A question that is settled keeps
 * its result, whatever the last ballots are.
 *
 * fuzz: -max_len=400
 */
#include <stdlib.h>

#include "fuzz/harness.h"
#include "governance/tally/stv.h"

#define VOTERS_MAX 60u

struct voter {
    struct tally_voter voter;
    struct tally_answer answer;
    struct contest_answer options;
};

static struct tally_rule rule;
static struct contest contest;
static struct voter voters[VOTERS_MAX];
static uint32_t voter_count;

void fuzz_open(void)
{
}

/* --- Reading the input --- */

static void take_rule(struct slice *input)
{
    static const enum tally_method methods[] = {TALLY_SCORE, TALLY_APPROVAL, TALLY_RANKED,
                                                TALLY_STV};
    uint8_t kind = fuzz_take(input);
    uint8_t share = fuzz_take(input);
    uint8_t gates = fuzz_take(input);
    uint8_t size = fuzz_take(input);
    const char *why = "";
    rule = (struct tally_rule){
        .method = methods[kind % 4],
        .score_max = kind % 4 == 0 ? 1u + share % 10 : 0,
        .base = (enum tally_base)(1 + (kind >> 2) % 3),
        .pass = {share % 16, 15},
        .comparison = (kind >> 4 & 1) != 0 ? TALLY_GREATER : TALLY_AT_LEAST,
        .unranked = (kind >> 5 & 1) != 0 ? TALLY_UNRANKED_LAST : TALLY_UNRANKED_SKIP,
        .has_none = kind % 4 == 2 && (kind >> 6 & 1) != 0,
        .tie = kind % 4 == 3 || kind >> 7 != 0 ? TALLY_TIE_LISTED : TALLY_TIE_SAID,
        .quorum = (enum tally_quorum)(gates % 3),
        .quorum_share = {(gates >> 2) % 8, 7},
        .has_veto = kind % 4 != 3 && gates >> 5 != 0,
        .trigger = TALLY_TRIGGER_EXPLICIT,
        .veto_share_of = (gates >> 5 & 1) != 0 ? TALLY_OF_ROLL : TALLY_OF_ANSWERED,
        .veto_reject = {gates >> 5 == 0 ? 1 : gates >> 5, 7},
        .veto_revise = {1, 7},
    };
    uint32_t least = rule.method == TALLY_STV ? 2 : 1;
    uint32_t options = least + size % (LIMIT_OPTIONS + 1 - least);
    uint32_t seats = 1 + size / 32 % (options - least + 1);
    contest =
        (struct contest){.rule = &rule, .options = options, .seats = rule.has_veto ? 1 : seats};
    bool valid = tally_rule_valid(&rule, &why);
    ASSERT(valid);
}

/* Gives ranks from 1, by the options' bytes. Equal bytes are equal ranks, except for stv. A 0 is no
 * rank. Returns the number of options that have one. */
static uint32_t take_ranks(struct slice bytes, uint16_t ranks[CONTEST_PLACES])
{
    uint32_t ranked = 0;
    for (size_t i = 0; i < bytes.size; i++) {
        ranks[i] = bytes.data[i] > 0 ? 1 : 0;
        ranked += ranks[i];
        for (size_t j = 0; j < bytes.size && ranks[i] > 0; j++) {
            bool equal = rule.method == TALLY_STV && bytes.data[j] == bytes.data[i] && j < i;
            ranks[i] += (bytes.data[j] > 0 && bytes.data[j] < bytes.data[i]) || equal;
        }
    }
    return ranked;
}

static void take_voter(struct slice *input, struct voter *voter)
{
    uint8_t head = fuzz_take(input);
    uint64_t weight = 1u + fuzz_take(input);
    uint32_t places = contest.options + (rule.has_none ? 1 : 0);
    struct slice bytes = fuzz_take_bytes(input, places);
    bool heavy = (head & 1) != 0;
    *voter = (struct voter){.voter = {.weight = heavy ? weight * 3906249 : weight,
                                      .in_electorate = true,
                                      .in_veto_class = (head >> 1 & 1) != 0},
                            .answer = {.choice = TALLY_CHOSEN}};
    if (rule.method == TALLY_RANKED || rule.method == TALLY_STV) {
        uint32_t ranked = take_ranks(bytes, voter->options.values);
        bool skips = rule.method == TALLY_RANKED && rule.unranked == TALLY_UNRANKED_SKIP;
        voter->answer.choice = ranked < (skips ? 2 : 1) ? TALLY_ABSTAIN : TALLY_CHOSEN;
    } else {
        for (size_t i = 0; i < bytes.size; i++) {
            voter->options.values[i] =
                (uint16_t)(bytes.data[i] % (rule.method == TALLY_SCORE ? rule.score_max + 1 : 2));
        }
    }
    if (rule.has_veto && voter->voter.in_veto_class && (head >> 2 & 1) != 0) {
        voter->options.vetoes = 1u << (head >> 3) % contest.options;
    }
    if ((head >> 2 & 3) == 3) {
        voter->answer.choice = TALLY_ABSTAIN;
    }
    if (voter->answer.choice == TALLY_ABSTAIN) {
        memset(voter->options.values, 0, sizeof voter->options.values);
    }
}

/* --- Counting --- */

struct count {
    struct tally tally;
    struct contest_sums sums;
};

static void add(struct count *count, const struct voter *voter)
{
    tally_add(&count->tally, &rule, &voter->voter, &voter->answer);
    contest_add(&count->sums, &contest, &voter->options, voter->voter.weight);
}

static void remove_voter(struct count *count, const struct voter *voter)
{
    tally_remove(&count->tally, &rule, &voter->voter, &voter->answer);
    contest_remove(&count->sums, &contest, &voter->options, voter->voter.weight);
}

static struct tally_roll whole_roll(void)
{
    struct tally_roll roll = {.heads = voter_count};
    for (uint32_t i = 0; i < voter_count; i++) {
        roll.weight += voters[i].voter.weight;
        roll.veto_heads += rule.has_veto && voters[i].voter.in_veto_class;
    }
    return roll;
}

/* Counts the papers from the first voter to the last, or the other way round. */
static void count_papers(bool backwards, struct contest_result *result)
{
    struct stv_papers papers;
    stv_papers_open(&papers, contest.options);
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; i < voter_count && code == CONCLAVE_OK; i++) {
        const struct voter *voter = &voters[backwards ? voter_count - 1 - i : i];
        if (voter->answer.choice == TALLY_CHOSEN) {
            code = stv_papers_add(&papers, &voter->options, voter->voter.weight);
        }
    }
    ASSERT(code == CONCLAVE_OK);
    code = stv_count(&contest, &papers, result);
    ASSERT(code == CONCLAVE_OK);
    stv_papers_close(&papers);
}

static void decide(const struct count *count, bool backwards, struct contest_result *result)
{
    struct tally_roll roll = whole_roll();
    const struct contest_parts parts = {.tally = {.cast = &count->tally}, .cast = &count->sums};
    memset(result, 0, sizeof *result);
    if (rule.method == TALLY_STV) {
        count_papers(backwards, result);
    }
    contest_decide(&parts, &contest, &roll, result);
}

/* --- Checks --- */

static void same_winners(const struct contest_result *one, const struct contest_result *other)
{
    ASSERT(one->verdict.outcome == other->verdict.outcome);
    ASSERT(one->leader_count == other->leader_count);
    ASSERT(memcmp(one->leaders, other->leaders, one->leader_count) == 0);
}

/* Checks that at each stage, every vote is with an option, spent or lost. */
static void check_stages(const struct contest_result *result)
{
    uint32_t elected = 0;
    for (uint32_t i = 0; i < result->stage_count; i++) {
        const struct contest_stage *stage = &result->stages[i];
        uint64_t units = stage->spent + stage->lost;
        for (uint32_t j = 0; j < contest.options; j++) {
            units += stage->votes[j];
        }
        ASSERT(units == result->of * STV_UNITS);
        ASSERT((elected & stage->elected) == 0);
        elected |= stage->elected;
    }
    uint32_t ranked = (uint32_t)__builtin_popcount(result->passes);
    ASSERT((uint32_t)__builtin_popcount(elected) == result->leader_count);
    ASSERT(result->leader_count == (ranked < contest.seats ? ranked : contest.seats));
}

/* Checks that an option is first if it beats every other option. */
static void check_condorcet(const struct contest_sums *sums, const struct contest_result *result)
{
    for (uint32_t x = 0; x < contest.options; x++) {
        bool wins = (result->passes >> x & 1u) != 0;
        for (uint32_t y = 0; y < contest.options; y++) {
            bool other = x != y && (result->passes >> y & 1u) != 0;
            wins = wins && (!other || sums->pairs[x][y] > sums->pairs[y][x]);
        }
        ASSERT(!wins || (result->leader_count > 0 && result->leaders[0] == x));
    }
}

/* Checks that a question keeps its result if it was settled before the last voters voted. */
static void check_settled(const struct contest_result *last)
{
    struct count count = {0};
    struct tally_roll roll = whole_roll();
    struct tally_outstanding rest = {
        .heads = roll.heads, .weight = roll.weight, .veto_heads = roll.veto_heads};
    for (uint32_t i = 0; i < voter_count; i++) {
        const struct contest_parts parts = {.tally = {.cast = &count.tally}, .cast = &count.sums};
        struct contest_result now;
        if (contest_settled(&parts, &contest, &roll, &rest)) {
            decide(&count, false, &now);
            ASSERT(now.verdict.outcome == last->verdict.outcome);
            if (now.verdict.outcome == TALLY_PASSED) {
                uint32_t winners[2] = {0};
                for (uint32_t j = 0; j < now.leader_count; j++) {
                    winners[0] |= 1u << now.leaders[j];
                }
                for (uint32_t j = 0; j < last->leader_count; j++) {
                    winners[1] |= 1u << last->leaders[j];
                }
                ASSERT(winners[0] == winners[1]);
            }
        }
        add(&count, &voters[i]);
        rest.heads--;
        rest.weight -= voters[i].voter.weight;
        rest.veto_heads -= rule.has_veto && voters[i].voter.in_veto_class;
    }
}

/* Input: four bytes for the rule, then the voters. */
void fuzz_run(struct slice input)
{
    static const struct count zeros;
    struct count forwards = {0};
    struct count backwards = {0};
    struct contest_result results[2];
    take_rule(&input);
    for (voter_count = 0; voter_count < VOTERS_MAX && input.size > 0; voter_count++) {
        take_voter(&input, &voters[voter_count]);
    }
    for (uint32_t i = 0; i < voter_count; i++) {
        add(&forwards, &voters[i]);
        add(&backwards, &voters[voter_count - 1 - i]);
    }
    ASSERT(memcmp(&forwards, &backwards, sizeof forwards) == 0);
    decide(&forwards, false, &results[0]);
    decide(&backwards, true, &results[1]);
    same_winners(&results[0], &results[1]);
    if (rule.method == TALLY_STV) {
        check_stages(&results[0]);
    } else {
        check_settled(&results[0]);
    }
    if (rule.method == TALLY_RANKED) {
        check_condorcet(&forwards.sums, &results[0]);
    }
    for (uint32_t i = 0; i < voter_count; i++) {
        remove_voter(&forwards, &voters[i]);
    }
    ASSERT(memcmp(&forwards, &zeros, sizeof forwards) == 0);
}

void fuzz_seeds(void)
{
    /* Three options and five voters for each method. Each voter has a head, a weight and a byte for
     * each option. */
    static const char ballots[] = "\0\0\1\2\3"
                                  "\0\1\3\2\1"
                                  "\0\2\2\0\1"
                                  "\0\3\1\1\0"
                                  "\1\4\0\3\1";
    static const char *const names[] = {"score", "approval", "ranked", "stv"};
    struct buffer seed;
    buffer_init(&seed, 64);
    for (uint8_t i = 0; i < 4; i++) {
        const uint8_t head[4] = {(uint8_t)(i | 0x10), 5, 0, i == 3 ? 33 : 2};
        buffer_append(&seed, head, sizeof head);
        buffer_append(&seed, ballots, sizeof ballots - 1);
        fuzz_seed_buffer(names[i], "", &seed);
    }
    buffer_close(&seed);
}
