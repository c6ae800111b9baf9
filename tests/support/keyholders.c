/* See keyholders.h. */
#include "support/keyholders.h"

struct slice keyholders_make(struct keyholders *holders, uint32_t seat, enum pedersen_stage stage)
{
    uint8_t *words = holders->words[seat][stage];
    enum conclave_code code =
        pedersen_make(&holders->ceremony, seat, stage, holders->seeds[seat], words);
    ASSERT(code == CONCLAVE_OK);
    return slice_of(words, pedersen_words_size(&holders->ceremony, stage));
}

void keyholders_meet(struct keyholders *holders, uint32_t size, uint32_t need,
                     enum pedersen_stage until)
{
    memset(holders, 0, sizeof *holders);
    bool done = pedersen_init(&holders->ceremony, size, need);
    for (uint32_t seat = 0; seat < size; seat++) {
        memset(holders->seeds[seat], (int)seat + 1, PEDERSEN_SEED_BYTES);
    }
    for (enum pedersen_stage stage = PEDERSEN_JOIN; stage < until; stage++) {
        for (uint32_t seat = 0; done && seat < size; seat++) {
            done = pedersen_accept(&holders->ceremony, seat, stage,
                                   keyholders_make(holders, seat, stage));
        }
    }
    for (uint32_t seat = 0; done && until == PEDERSEN_DONE && seat < size; seat++) {
        done = pedersen_key(&holders->ceremony, &holders->key) &&
               pedersen_share(&holders->ceremony, seat, holders->seeds[seat],
                              &holders->shares[seat]) == CONCLAVE_OK;
    }
    ASSERT(done);
}

void keyholders_terms(const struct keyholders *holders, struct terms *terms)
{
    uint32_t size = holders->ceremony.size, fewest = 2 * holders->ceremony.need - 2;
    fewest = fewest < LIMIT_TRUSTEES_LEAST ? LIMIT_TRUSTEES_LEAST : fewest;
    *terms = (struct terms){.poll = slice_of_text("budget"),
                            .round = 1,
                            .attempt = 1,
                            .secret = true,
                            .least = LIMIT_SECRET_LEAST,
                            .key = holders->key,
                            .trustee_count = size > fewest ? size : fewest,
                            .seat_count = size};
    for (uint32_t i = 0; i < terms->trustee_count; i++) {
        terms->trustees[i] = (struct terms_trustee){.id = slice_of(&"t1t2t3t4t5t6t7"[2 * i], 2),
                                                    .public_key = {(uint8_t)(i + 1)},
                                                    .operator_id = slice_of_text("chair")};
        terms->seats[i] = i;
    }
    ASSERT(terms_need(terms) == holders->ceremony.need);
}

void keyholders_ask(struct terms *terms, const char *id, struct terms_question question)
{
    struct slice options[LIMIT_OPTIONS];
    for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
        options[i] = slice_of(&"abcdefghijklmnopqrstuvwxyzABCDEF"[i], 1);
    }
    question.id = slice_of_text(id);
    enum terms_fit fit = terms_add_question(terms, &question, options);
    ASSERT(fit == TERMS_FITS);
}
