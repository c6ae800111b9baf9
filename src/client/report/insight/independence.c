/* Calculates the effective number of independent voters. See agreement.h.
 *
 * Effective sample size (L. Kish, Survey Sampling, 1965): n / (1 + (n - 1) r). It is the size of a
 * random sample that tells as much as n voters whose answers are correlated. The divisor is called
 * the design effect.
 *
 * Agreement beyond chance: r = 1 - within / overall. `within` is the mean difference between two
 * answers to the same question, and `overall` is the mean difference between two answers drawn from
 * all questions. r is 1 if all voters always agree, and 0 if their agreement is that of chance.
 *
 * - Two of the answers yes, no and abstain differ by 1. Then r is Fleiss' kappa (J. L. Fleiss,
 *   Measuring nominal scale agreement among many raters, 1971).
 * - Scores differ by the square of their distance, as in Krippendorff's alpha for interval data
 *   (1970).
 * - Answers that choose between options are left out, because each question has options of its
 *   own, so answers to different questions cannot be compared. */
#include <string.h>

#include "client/report/insight/agreement.h"

typedef __int128 wide;

/* Sums over a set of answers. With them, `differences` does not have to compare all pairs. */
struct sums {
    wide count;                     /* number of answers */
    wide scores;                    /* sum of the scores */
    wide squares;                   /* sum of their squares */
    uint64_t codes[ANSWER_OPTIONS]; /* how often each answer was given */
};

static void add_answers(struct sums *sums, const struct votes_question *question)
{
    /* An abstention is not a score. */
    uint32_t first = question->scale == 0 ? ANSWER_ABSTAIN : ANSWER_SCORE;
    for (uint32_t code = first; code < ANSWER_OPTIONS; code++) {
        uint32_t voters = spill_u32(question->counts, code);
        wide score = code < ANSWER_SCORE ? 0 : code - ANSWER_SCORE;
        sums->count += voters;
        sums->scores += voters * score;
        sums->squares += voters * score * score;
        sums->codes[code] += voters;
    }
}

/* Returns the sum of the differences over all ordered pairs of answers. For scores x this is
 * 2 (n sum(x^2) - sum(x)^2). For other answers it is n^2 minus the number of ordered pairs with
 * equal answers. */
static wide differences(const struct sums *sums, bool has_scores)
{
    if (has_scores) {
        return 2 * (sums->count * sums->squares - sums->scores * sums->scores);
    }
    wide same = 0;
    for (size_t i = 0; i < ANSWER_OPTIONS; i++) {
        same += (wide)sums->codes[i] * (wide)sums->codes[i];
    }
    return sums->count * sums->count - same;
}

/* Returns the most frequent `scale` among the questions of a poll, or of all polls if `poll` is
 * NULL. Returns VOTES_NO_SCALE if none of them has a scale. */
static uint32_t find_scale(const struct votes *votes, const char *poll)
{
    uint32_t scale = VOTES_NO_SCALE;
    size_t most = 0;
    for (size_t i = 0; i < votes->count; i++) {
        size_t count = 0;
        for (size_t j = i; j < votes->count; j++) {
            count += votes->questions[j].scale == votes->questions[i].scale &&
                     (poll == NULL || strcmp(votes->questions[j].poll, poll) == 0);
        }
        if (count > most && votes->questions[i].scale != VOTES_NO_SCALE) {
            most = count;
            scale = votes->questions[i].scale;
        }
    }
    return scale;
}

/* Divides, and rounds to the nearest number. */
static wide divide(wide number, wide by)
{
    return (2 * number + (number < 0 ? -by : by)) / (2 * by);
}

/* Returns the object for an effective number that cannot be calculated because of `why`. */
static json_t *write_unknown(uint64_t voters, uint64_t questions, const char *why)
{
    return json_pack("{s:I, s:I, s:n, s:n, s:s}", "voters", (json_int_t)voters, "questions",
                     (json_int_t)questions, "effective_tenths", "agreement_permille", "why", why);
}

json_t *agreement_independence(const struct votes *votes, const char *poll)
{
    ASSERT(votes != NULL && poll != NULL);
    struct sums all = {0};
    wide inside = 0;       /* sum of the differences between two answers to the same question */
    wide inside_pairs = 0; /* how many pairs were added to it */
    uint64_t questions = 0;
    uint32_t scale = find_scale(votes, poll);
    scale = scale == VOTES_NO_SCALE ? find_scale(votes, NULL) : scale;
    for (size_t i = 0; i < votes->count; i++) {
        struct sums sums = {0};
        if (votes->questions[i].scale == scale && scale != VOTES_NO_SCALE) {
            add_answers(&sums, &votes->questions[i]);
        }
        if (sums.count > 1) {
            add_answers(&all, &votes->questions[i]);
            inside += differences(&sums, scale != 0);
            inside_pairs += sums.count * (sums.count - 1);
            questions++;
        }
    }
    wide voters = questions == 0 ? 0 : divide(all.count, (wide)questions);
    if (questions < AGREEMENT_QUESTIONS_MIN) {
        return write_unknown((uint64_t)voters, questions, "few_questions");
    }
    /* `within` is inside / inside_pairs, and `overall` is differences / count^2. Cross-multiply, so
     * that within / overall = low / high in integers. */
    wide high = differences(&all, scale != 0) * inside_pairs;
    wide low = inside * all.count * all.count;
    if (high == 0) {
        return write_unknown((uint64_t)voters, questions, "all_equal");
    }
    while (high >> 100 != 0) { /* prevents an overflow of the products below */
        high /= 2;
        low /= 2;
    }
    wide effective = low >= high ? 10 * voters
                                 : divide(10 * voters * high, voters * high - (voters - 1) * low);
    return json_pack("{s:I, s:I, s:I, s:I, s:n}", "voters", (json_int_t)voters, "questions",
                     (json_int_t)questions, "effective_tenths", (json_int_t)effective,
                     "agreement_permille", (json_int_t)divide(1000 * (high - low), high), "why");
}
