/* The terms of one round of a sealed or secret poll: its key, its trustees and its questions.
 *
 * Every seat signs the packed terms, and a client encrypts from them alone. So a node can neither
 * hand out a false key nor reorder the options. Terms have exactly one packed form:
 *
 *   [1, cluster: bin, poll, round, attempt, "sealed" | "secret", asked: bin, least, key: bin,
 *    [[trustee, public key: bin, operator]], [seat], [question]]
 *   question = [id, method, [option], has_none, most, min, max]
 *
 * The slices of `struct terms` point into the packed bytes, or into the memory of whoever filled
 * it.
 */
#ifndef HIDDEN_TERMS_H
#define HIDDEN_TERMS_H

#include <conclave/limits.h>

#include "common/base/buffer.h"
#include "common/hidden/curve.h"

#define TERMS_CLUSTER_BYTES 16u
#define TERMS_OPTIONS       (LIMIT_SECRET_CELLS + LIMIT_SECRET_RANKED) /* of all questions */
#define TERMS_BYTES_MAX     (20u * 1024u)                              /* packed */
#define TERMS_DIGITS_MAX    10u /* of a score up to LIMIT_SCORE */

enum terms_method {
    TERMS_YESNO,
    TERMS_APPROVAL,
    TERMS_SCORE,
    TERMS_RANKED,
    TERMS_STV
};

/* A number or flag that does not apply to the method is 0. */
struct terms_question {
    struct slice id;
    enum terms_method method;
    uint32_t first_option; /* index into terms.options; set by terms_add_question */
    uint32_t option_count; /* without `none`; 0 for yesno, and for a score without options */
    bool has_none;         /* ranked: `none` can be ranked too */
    uint32_t most;         /* approval: the most options that a ballot approves; 0: all */
    /* score: the range. ranked: `min` is 2 if a ranking must name two options (`unranked: skip`).
     */
    uint32_t min, max;
};

struct terms {
    uint8_t cluster[TERMS_CLUSTER_BYTES];
    struct slice poll;
    uint32_t round;   /* 1, or 2 for the revision of a sealed poll */
    uint64_t attempt; /* from 1 */
    bool secret;      /* false: sealed, and then `least` and `question_count` are 0 */
    uint8_t asked[CURVE_WORD_BYTES];
    uint32_t least; /* the fewest valid ballots that are decrypted */
    struct point key;
    uint32_t trustee_count; /* all that the poll has frozen */
    struct terms_trustee {
        struct slice id;
        uint8_t public_key[CURVE_WORD_BYTES];
        struct slice operator_id;
    } trustees[LIMIT_TRUSTEES];
    uint32_t seat_count;            /* the trustees of this attempt */
    uint32_t seats[LIMIT_TRUSTEES]; /* ascending indexes into `trustees` */
    uint32_t question_count;
    struct terms_question questions[LIMIT_QUESTIONS];
    uint32_t option_count;
    struct slice options[TERMS_OPTIONS];
};

/* Why a question cannot be part of a secret poll. */
enum terms_fit {
    TERMS_FITS,
    TERMS_MALFORMED,        /* its fields do not fit its method */
    TERMS_TOO_MANY_CELLS,   /* the poll would have more than LIMIT_SECRET_CELLS */
    TERMS_RANKING_TOO_LONG, /* more than LIMIT_SECRET_RANKED options, with `none` */
    TERMS_SECOND_RANKING
};

/* Appends a question with its option_count options, in their listed order, if it fits. */
enum terms_fit terms_add_question(struct terms *terms, const struct terms_question *question,
                                  const struct slice *options) MUST_USE;

/* Appends the packed terms. A failure sets the buffer's status. */
void terms_write(struct buffer *buffer, const struct terms *terms);

/* Reads terms from outside. Returns BAD_VALUE unless they are in their one packed form, all fields
 * are in range, trustees and their keys are distinct, and the key is in the group. Or NO_MEMORY. */
enum conclave_code terms_read(struct terms *terms, struct slice packed) MUST_USE;

/* Returns how many trustees can use the key: a majority of all that the poll has frozen. */
uint32_t terms_need(const struct terms *terms);

/* Finds the seat of a trustee. Returns false if the trustee has none. */
bool terms_find_seat(const struct terms *terms, struct slice trustee, uint32_t *seat) MUST_USE;

/* --- The form of a secret answer ---
 *
 * A ranking has a byte for each *place*: the options, and then `none`. Any other answer has
 * *cells*, each an encrypted 0 or 1. The first cell means abstain. It is followed by yes and no,
 * by one cell for each option of an approval, or by the digits of each score less `min`. */

static inline bool terms_is_ranking(const struct terms_question *question)
{
    return question->method == TERMS_RANKED || question->method == TERMS_STV;
}

uint32_t terms_places(const struct terms_question *question); /* 0 unless it is a ranking */
uint32_t terms_cells(const struct terms_question *question);  /* with abstain; 0 for a ranking */

/* Returns the number of cells that the questions before this one have. */
uint32_t terms_first_cell(const struct terms *terms, uint32_t question);

/* Writes what each digit of a score is worth, and returns their number. They are 1, 2, 4, ... and a
 * last one that completes the range, so that every combination is a legal score. */
uint32_t terms_digits(const struct terms_question *question, uint32_t worth[TERMS_DIGITS_MAX]);

/* Returns the poll's ranked question, or NULL. */
const struct terms_question *terms_ranking(const struct terms *terms);

#endif
