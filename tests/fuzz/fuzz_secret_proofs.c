/* Fuzzes src/common/hidden/secret_ballot.h and secret_count.h: the words of a secret ballot, a mix
 * and a part. They count if and only if they are unchanged.
 *
 * fuzz: -max_len=128
 */
#include <sodium.h>
#include <stdlib.h>

#include "common/hidden/secret_ballot.h"
#include "common/hidden/secret_count.h"
#include "fuzz/edits.h"
#include "support/keyholders.h"

#define VOTERS 3u

/* A count of rankings for the mix, and a count of sums for the part, because the part of a count of
 * rankings would need two valid mixes in each run. The ballot has both kinds of questions. */
struct sample {
    struct buffer terms, step;
    struct secret_election election;
    uint8_t ballots[VOTERS][1024];
};

static struct keyholders holders;
static struct sample both, rankings, sums;

static struct slice member(uint32_t voter)
{
    return slice_of(&"abc"[voter], 1);
}

static struct secret_count *open_count(const struct sample *sample)
{
    struct secret_count *count;
    enum conclave_code code =
        secret_count_open(&count, buffer_slice(&sample->terms), &holders.ceremony);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < VOTERS; i++) {
        code = secret_count_add_ballot(
            count, member(i), slice_of(sample->ballots[i], sample->election.ballot_bytes), true);
    }
    uint8_t hash[CURVE_WORD_BYTES];
    code = code == CONCLAVE_OK ? secret_count_end_ballots(count, hash) : code;
    ASSERT(code == CONCLAVE_OK);
    return count;
}

static void make_sample(struct sample *sample, bool summed, bool ranked)
{
    static struct terms terms;
    keyholders_terms(&holders, &terms);
    if (ranked) {
        keyholders_ask(&terms, "r",
                       (struct terms_question){.method = TERMS_STV, .option_count = 2});
    }
    if (summed) {
        keyholders_ask(&terms, "y", (struct terms_question){.method = TERMS_YESNO});
    }
    buffer_init(&sample->terms, TERMS_BYTES_MAX);
    terms_write(&sample->terms, &terms);
    secret_election_init(&sample->election, &terms);
    ASSERT(sample->election.ballot_bytes <= sizeof sample->ballots[0]);
    for (uint32_t i = 0; i < VOTERS; i++) {
        const struct secret_choices choices = {{0, 1, 0}, {2, 1}};
        secret_ballot_make(sample->ballots[i], &sample->election, member(i), &choices);
    }
    struct secret_count *count = open_count(sample);
    buffer_init(&sample->step, LIMIT_COMMAND_BYTES);
    enum conclave_code code = secret_count_make(count, 0, &holders.shares[0], &sample->step);
    ASSERT(code == CONCLAVE_OK);
    secret_count_close(count);
}

void fuzz_open(void)
{
    ASSERT(sodium_init() >= 0);
    keyholders_meet(&holders, 2, 2, PEDERSEN_DONE);
    make_sample(&both, true, true);
    make_sample(&rankings, false, true);
    make_sample(&sums, true, false);
}

static bool step_counts(const struct sample *sample, struct slice words)
{
    struct secret_count *count = open_count(sample);
    enum secret_step_verdict verdict;
    enum conclave_code code =
        secret_count_add_step(count, secret_count_due(count, 0), words, &verdict);
    ASSERT(code == CONCLAVE_OK && verdict != SECRET_STEP_LATE);
    ASSERT(secret_count_result(count).size == 0);
    secret_count_close(count);
    return verdict == SECRET_STEP_COUNTS;
}

/* Input: a byte that selects the ballot, the mix or the part, then edits of its words. */
void fuzz_run(struct slice input)
{
    const struct sample *samples[] = {&both, &rankings, &sums};
    const struct sample *sample = samples[fuzz_take(&input) % 3];
    struct slice honest = sample == &both ? slice_of(both.ballots[0], both.election.ballot_bytes)
                                          : buffer_slice(&sample->step);
    size_t size;
    uint8_t *bytes = edits_apply(honest, input, &size);
    struct slice words = slice_of(bytes, size);
    bool counts = sample == &both ? secret_ballot_valid(words, &both.election, member(0))
                                  : step_counts(sample, words);
    ASSERT(counts == slice_equal(words, honest));
    free(bytes);
}

void fuzz_seeds(void)
{
    edits_seed("ballot", "0");
    edits_seed("mix", "1");
    edits_seed("part", "2");
}
