/* See knowledge.h. */
#include "common/hidden/knowledge.h"

static bool is_reduced(struct knowledge proof)
{
    return curve_is_scalar(proof.challenge) && curve_is_scalar(proof.response);
}

struct knowledge knowledge_prove(struct transcript prefix, struct scalar secret)
{
    struct scalar nonce = scalar_random();
    transcript_point(&prefix, curve_base(nonce), "");
    struct scalar challenge = transcript_challenge(prefix);
    return (struct knowledge){challenge,
                              scalar_subtract(nonce, scalar_multiply(secret, challenge))};
}

bool knowledge_check(struct transcript prefix, struct point public_key, struct knowledge proof)
{
    if (!is_reduced(proof) || !curve_is_point(public_key)) {
        return false;
    }
    transcript_point(
        &prefix, curve_add(curve_base(proof.response), curve_multiply(proof.challenge, public_key)),
        "");
    return scalar_equal(transcript_challenge(prefix), proof.challenge);
}

/* Every branch of the proof gets the same work, whichever is true. With nonce = response +
 * randomness * challenge, the specification's commitments are nonce G, and nonce Y + contents *
 * challenge G. The last term is calculated as a difference, so that no scalar is 0. */
void knowledge_prove_zero(struct transcript prefix, struct point key,
                          const struct knowledge_opening *openings, uint32_t count,
                          struct knowledge *proofs)
{
    struct scalar sum = scalar_of(0);
    for (uint32_t i = 0; i < count; i++) {
        struct scalar nonce = scalar_random(), challenge = scalar_random();
        struct scalar shift = scalar_multiply(scalar_of(openings[i].contents), challenge);
        struct ciphertext commitment = {.alpha = curve_base(nonce)};
        commitment.beta =
            curve_add(curve_multiply(nonce, key),
                      curve_subtract(curve_base(scalar_add(nonce, shift)), commitment.alpha));
        transcript_ciphertext(&prefix, commitment, i + 1 < count ? "," : "");
        proofs[i] = (struct knowledge){challenge, nonce};
        sum = scalar_add(sum, challenge);
    }
    /* The first true branch takes the rest of the challenge. */
    struct scalar rest = scalar_subtract(transcript_challenge(prefix), sum);
    const struct scalar zero = scalar_of(0);
    for (uint32_t i = 0; i < count; i++) {
        bool is_true = openings[i].contents == 0;
        struct scalar taken = zero;
        curve_copy_if(is_true, &taken, &rest, sizeof taken);
        curve_copy_if(is_true, &rest, &zero, sizeof rest);
        proofs[i].challenge = scalar_add(proofs[i].challenge, taken);
        proofs[i].response = scalar_subtract(
            proofs[i].response, scalar_multiply(openings[i].randomness, proofs[i].challenge));
    }
}

/* Recomputes the prover's commitment for one ciphertext of a disjunctive proof. `challenged` is
 * that ciphertext multiplied by its challenge. */
static struct ciphertext commitment_of(struct point key, struct ciphertext challenged,
                                       struct scalar response)
{
    return (struct ciphertext){curve_add(curve_base(response), challenged.alpha),
                               curve_add(curve_multiply(response, key), challenged.beta)};
}

static struct ciphertext multiply(struct scalar scalar, struct ciphertext ciphertext)
{
    return (struct ciphertext){curve_multiply(scalar, ciphertext.alpha),
                               curve_multiply(scalar, ciphertext.beta)};
}

bool knowledge_check_zero(struct transcript prefix, struct point key,
                          const struct ciphertext *ciphertexts, uint32_t count,
                          const struct knowledge *proofs)
{
    struct scalar sum = scalar_of(0);
    for (uint32_t i = 0; i < count; i++) {
        if (!is_reduced(proofs[i])) {
            return false;
        }
        struct ciphertext challenged = multiply(proofs[i].challenge, ciphertexts[i]);
        transcript_ciphertext(&prefix, commitment_of(key, challenged, proofs[i].response),
                              i + 1 < count ? "," : "");
        sum = scalar_add(sum, proofs[i].challenge);
    }
    return scalar_equal(transcript_challenge(prefix), sum);
}

bool knowledge_check_bit(struct transcript prefix, struct point key, struct ciphertext ciphertext,
                         const struct knowledge proofs[2])
{
    struct ciphertext challenged;
    if (!is_reduced(proofs[0]) || !is_reduced(proofs[1]) ||
        !curve_check_and_multiply(proofs[0].challenge, ciphertext.alpha, &challenged.alpha) ||
        !curve_check_and_multiply(proofs[0].challenge, ciphertext.beta, &challenged.beta)) {
        return false;
    }
    transcript_ciphertext(&prefix, commitment_of(key, challenged, proofs[0].response), ",");
    ciphertext.beta = curve_subtract(ciphertext.beta, CURVE_BASE);
    challenged = multiply(proofs[1].challenge, ciphertext);
    transcript_ciphertext(&prefix, commitment_of(key, challenged, proofs[1].response), "");
    return scalar_equal(transcript_challenge(prefix),
                        scalar_add(proofs[0].challenge, proofs[1].challenge));
}
