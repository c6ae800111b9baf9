/* Shuffles encrypted rankings, with the proof of Terelius and Wikström in the form of CHVote and
 * Belenios. A shuffle is a head, and then a row for each ciphertext. */
#ifndef HIDDEN_SHUFFLE_H
#define HIDDEN_SHUFFLE_H

#include "common/hidden/secret_election.h"

/* The comments have the names of the specification. */
struct shuffle {
    struct point sum_commitment, chain_commitment, weighted_commitment; /* t1, t2, t3 */
    struct point beta_commitment, alpha_commitment;                     /* t4,1 and t4,2 */
    struct scalar sum_response, chain_response, weighted_response;      /* s1, s2, s3 */
    struct scalar encryption_response;                                  /* s4 */
    struct shuffle_row {
        struct ciphertext output;
        struct point permutation;      /* c */
        struct point link;             /* c with a hat */
        struct point link_commitment;  /* t with a hat */
        struct scalar link_response;   /* s with a hat */
        struct scalar output_response; /* s' */
    } rows[];
};

static inline size_t shuffle_size(uint32_t count)
{
    return sizeof(struct shuffle) + count * sizeof(struct shuffle_row);
}

/* Both take 1 to LIMIT_SECRET_RANKED_ROLL ciphertexts whose points are in the group. */

/* Writes shuffle_size(count) bytes, and wipes the permutation. Returns OK or NO_MEMORY. */
enum conclave_code shuffle_make(struct shuffle *shuffle, const struct secret_election *election,
                                const struct ciphertext *inputs, uint32_t count) MUST_USE;

/* Returns whether the bytes are a valid shuffle of the inputs. */
bool shuffle_valid(struct slice words, const struct secret_election *election,
                   const struct ciphertext *inputs, uint32_t count) MUST_USE;

#endif
