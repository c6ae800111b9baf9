/* Honest trustees and voters of a hidden poll, without a log, for tests and fuzz harnesses. */
#ifndef TESTS_SUPPORT_KEYHOLDERS_H
#define TESTS_SUPPORT_KEYHOLDERS_H

#include "common/hidden/pedersen.h"
#include "common/hidden/terms.h"

struct keyholders {
    struct pedersen ceremony;
    uint8_t seeds[LIMIT_TRUSTEES][PEDERSEN_SEED_BYTES]; /* seed i has the bytes i + 1 */
    uint8_t words[LIMIT_TRUSTEES][PEDERSEN_DONE][PEDERSEN_WORDS_BYTES_MAX];
    struct scalar shares[LIMIT_TRUSTEES]; /* these two are set when the ceremony is done */
    struct point key;
};

/* Holds a ceremony, and stops at the start of the stage `until`. */
void keyholders_meet(struct keyholders *holders, uint32_t size, uint32_t need,
                     enum pedersen_stage until);

/* Makes a seat's words for a stage, without adding them to the ceremony. */
struct slice keyholders_make(struct keyholders *holders, uint32_t seat, enum pedersen_stage stage);

/* Sets the terms of the secret poll "budget", with `least` 3, but without questions. Its trustees
 * are t1, t2, ..., as many as make `need` their majority. */
void keyholders_terms(const struct keyholders *holders, struct terms *terms);

/* Adds a question with the options a, b, c, ... */
void keyholders_ask(struct terms *terms, const char *id, struct terms_question question);

#endif
