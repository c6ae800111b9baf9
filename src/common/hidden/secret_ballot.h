/* A secret ballot: Belenios' encrypted answers with their proofs, as words. It has for each
 * question in turn either a `secret_ranking`, or else:
 *
 *   - a `secret_cell` for each cell
 *   - the overall proof (max - min + 2 proofs): the voter abstains, or min to max cells are 1
 *   - the blank proof (2 proofs): the voter does not abstain, or no other cell is 1
 */
#ifndef HIDDEN_SECRET_BALLOT_H
#define HIDDEN_SECRET_BALLOT_H

#include "common/hidden/knowledge.h"
#include "common/hidden/secret_choices.h"
#include "common/hidden/secret_election.h"

struct secret_cell {
    struct ciphertext ciphertext;
    struct knowledge is_bit[2];
};

struct secret_ranking {
    struct ciphertext ciphertext;
    struct knowledge knows_randomness;
};

#define SECRET_BLANK_PROOFS 2u

static inline uint32_t secret_overall_proofs(const struct secret_question *question)
{
    return question->max - question->min + 2;
}

/* Writes election->ballot_bytes bytes, and wipes its randomness. Illegal cells give a ballot that
 * fails the check. */
void secret_ballot_make(uint8_t *ballot, const struct secret_election *election,
                        struct slice member, const struct secret_choices *choices);

/* Returns whether the bytes are a valid ballot of this member. Takes about 2 ms for each cell, and
 * can run on any thread. */
bool secret_ballot_valid(struct slice ballot, const struct secret_election *election,
                         struct slice member) MUST_USE;

/* The same for any public credential, as in a ballot that Belenios made. */
bool secret_ballot_proves(struct slice ballot, const struct secret_election *election,
                          struct point credential) MUST_USE;

#endif
