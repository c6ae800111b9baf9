/* The result of a secret poll, as each trustee sends it. It has exactly one packed form:
 *
 *   [hash of the box: bin, void: bin, [[count of each cell] for each summed question], [ranking:
 * bin]]
 *
 * The *box* is the last ballot of each member. Bit i % 8 of byte i / 8 of `void` is set if its
 * ballot i has an invalid proof. If fewer than `least` ballots are valid, nothing is decrypted: the
 * counts are nil, and there are no rankings. Otherwise a poll with a ranked question has a ranking
 * for each valid ballot, in shuffled order. One that had more bytes than places is empty.
 */
#ifndef HIDDEN_SECRET_RESULT_H
#define HIDDEN_SECRET_RESULT_H

#include "common/hidden/terms.h"

#define SECRET_RESULT_BYTES_MAX (16u * 1024u)

/* The slices point into the packed bytes. */
struct secret_result {
    uint8_t box_hash[CURVE_WORD_BYTES];
    struct slice void_bits;
    uint32_t valid;                      /* ballots that are not void */
    bool decrypted;                      /* false: too few are valid */
    uint32_t counts[LIMIT_SECRET_CELLS]; /* question after question */
    uint32_t ranking_count;
    struct slice rankings[LIMIT_SECRET_RANKED_ROLL]; /* see secret_ranking_kind */
};

/* Appends the packed result. A failure sets the buffer's status. */
void secret_result_write(struct buffer *buffer, const struct terms *terms,
                         const struct secret_result *result);

/* Reads a result from outside, for a box of `ballots` ballots. Returns BAD_VALUE unless it is in
 * its one packed form, and that many valid ballots can give its counts. Or NO_MEMORY. */
enum conclave_code secret_result_read(struct secret_result *result, const struct terms *terms,
                                      uint32_t ballots, struct slice packed) MUST_USE;

static inline bool secret_result_is_void(const struct secret_result *result, uint32_t ballot)
{
    return (result->void_bits.data[ballot / 8] >> ballot % 8 & 1) != 0;
}

/* The totals of a question that is not ranked. */
struct secret_totals {
    uint32_t abstained, answered; /* together: result->valid */
    /* yesno: yes, then no. approval: the approvals of each option. score: the sum of the scores of
     * each option, or one sum if the question has no options. */
    uint64_t values[LIMIT_OPTIONS];
};
void secret_result_totals(const struct secret_result *result, const struct terms *terms,
                          uint32_t question, struct secret_totals *totals);

#endif
