/* See share.h. */
#include "client/words/share.h"

#include <inttypes.h>

#include "client/answer/phrase.h"

const char *words_fraction(struct answer share)
{
    return scope_format(share.scope, "%" PRIu64 "/%" PRIu64, answer_u64(share, "0"),
                        answer_u64(share, "1"));
}

/* Returns a share of `of` as a number, or NULL if that needs more than two decimals. */
static const char *short_decimal(struct answer share, uint64_t of)
{
    uint64_t hundredths = answer_u64(share, "0") * of * 100;
    uint64_t denominator = answer_u64(share, "1");
    return denominator == 0 || hundredths % denominator != 0
               ? NULL
               : words_units(share.scope, hundredths / denominator * (PHRASE_VOTE_UNITS / 100));
}

const char *words_share(struct answer share)
{
    static const struct {
        uint64_t numerator, denominator;
        const char *id;
    } named[] = {{1, 2, "share.half"},
                 {1, 3, "share.third"},
                 {2, 3, "share.two_thirds"},
                 {1, 4, "share.quarter"},
                 {3, 4, "share.three_quarters"}};
    uint64_t numerator = answer_u64(share, "0");
    for (size_t i = 0; i < sizeof named / sizeof named[0] && numerator > 0; i++) {
        if (numerator * named[i].denominator == answer_u64(share, "1") * named[i].numerator) {
            return words_say(share.scope, named[i].id);
        }
    }
    const char *percent = short_decimal(share, 100);
    return percent == NULL ? words_fraction(share)
                           : words_say(share.scope, "share.percent", "number", percent);
}

const char *words_least(struct answer pass)
{
    return words_say(pass.scope, answer_is(pass, "2", ">") ? "share.above" : "share.least", "share",
                     words_share(pass));
}

const char *words_least_score(struct answer policy)
{
    struct answer pass = answer_at(policy, "pass");
    const char *score = short_decimal(pass, answer_u64(policy, "max"));
    if (score == NULL) {
        score = words_say(pass.scope, "share.of", "share", words_fraction(pass), "max",
                          words_number(policy, "max"));
    }
    return words_say(pass.scope,
                     answer_is(pass, "2", ">") ? "share.score_above" : "share.score_least", "score",
                     score);
}
