/* One seat's contribution to the decryption of one ciphertext. A trustee.part is an array of them.
 *
 * Belenios does not hash the ciphertext and the factor into its proof (weak Fiat-Shamir), so a
 * trustee could choose a false factor after the challenge. `strong` is the same proof with both.
 */
#ifndef HIDDEN_DECRYPTION_H
#define HIDDEN_DECRYPTION_H

#include "common/hidden/knowledge.h"
#include "common/hidden/secret_election.h"

struct decryption {
    struct point factor; /* the share times alpha */
    struct knowledge belenios, strong;
};

/* The points of `ciphertext` and `share_key` must be in the group, or the identity. */
void decryption_make(struct decryption *decryption, const struct secret_election *election,
                     struct point share_key, struct ciphertext ciphertext,
                     const struct scalar *share);
bool decryption_valid(const struct decryption *decryption, const struct secret_election *election,
                      struct point share_key, struct ciphertext ciphertext) MUST_USE;

#endif
