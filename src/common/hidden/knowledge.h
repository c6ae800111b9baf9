/* The two zero-knowledge proofs from which Belenios builds signatures, ballots and decryptions.
 *
 * Both are non-interactive (Fiat-Shamir): the challenge is the hash of `prefix` and the
 * commitments. A response is the nonce less the secret times the challenge.
 */
#ifndef HIDDEN_KNOWLEDGE_H
#define HIDDEN_KNOWLEDGE_H

#include "common/hidden/transcript.h"

struct knowledge {
    struct scalar challenge, response;
};

/* Make and check Schnorr's proof that the prover knows the discrete logarithm of a point. The check
 * is safe on untrusted input, and returns false for a malformed point or scalar. */
struct knowledge knowledge_prove(struct transcript prefix, struct scalar secret);
bool knowledge_check(struct transcript prefix, struct point public_key, struct knowledge proof)
    MUST_USE;

/* What the prover knows of a ciphertext: beta = randomness Y + contents G. */
struct knowledge_opening {
    struct scalar randomness;
    int32_t contents;
};

/* Proves that at least one of `count` ciphertexts under `key` contains 0, without showing which
 * (Chaum and Pedersen; Cramer, Damgård and Schoenmakers). Writes one proof for each ciphertext. For
 * the check, `key` and the ciphertexts must be in the group, and the proofs may be any bytes. */
void knowledge_prove_zero(struct transcript prefix, struct point key,
                          const struct knowledge_opening *openings, uint32_t count,
                          struct knowledge *proofs);
bool knowledge_check_zero(struct transcript prefix, struct point key,
                          const struct ciphertext *ciphertexts, uint32_t count,
                          const struct knowledge *proofs) MUST_USE;

/* Returns true if the proofs show that `ciphertext` encrypts 0 or 1. This is knowledge_check_zero
 * for the ciphertext and the ciphertext minus 1. But the ciphertext may come from outside: the
 * result is false unless both its points pass curve_is_point. */
bool knowledge_check_bit(struct transcript prefix, struct point key, struct ciphertext ciphertext,
                         const struct knowledge proofs[2]) MUST_USE;

#endif
