/* See decryption.h. The pair (share key, factor) is an encryption of 0 under the key alpha, so the
 * proof of ballots serves here too. */
#include "common/hidden/decryption.h"

static struct transcript statement(const char *label, const struct secret_election *election,
                                   struct point share_key)
{
    struct transcript text = transcript_begin(label);
    transcript_text(&text, election->fingerprint);
    transcript_text(&text, "|");
    transcript_point(&text, share_key, "|");
    return text;
}

static struct transcript strong_statement(const struct secret_election *election,
                                          struct point share_key, struct ciphertext ciphertext,
                                          struct point factor)
{
    struct transcript text = statement("conclave decrypt v1|", election, share_key);
    transcript_ciphertext(&text, ciphertext, ",");
    transcript_point(&text, factor, "|");
    return text;
}

static CURVE_OWN_FRAME void make(struct decryption *decryption,
                                 const struct secret_election *election, struct point share_key,
                                 struct ciphertext ciphertext, const struct scalar *share)
{
    const struct knowledge_opening opening = {*share, 0};
    decryption->factor = curve_multiply(*share, ciphertext.alpha);
    knowledge_prove_zero(statement("decrypt|", election, share_key), ciphertext.alpha, &opening, 1,
                         &decryption->belenios);
    knowledge_prove_zero(strong_statement(election, share_key, ciphertext, decryption->factor),
                         ciphertext.alpha, &opening, 1, &decryption->strong);
}

void decryption_make(struct decryption *decryption, const struct secret_election *election,
                     struct point share_key, struct ciphertext ciphertext,
                     const struct scalar *share)
{
    make(decryption, election, share_key, ciphertext, share);
    curve_wipe_stack();
}

bool decryption_valid(const struct decryption *decryption, const struct secret_election *election,
                      struct point share_key, struct ciphertext ciphertext)
{
    const struct ciphertext claim = {share_key, decryption->factor};
    /* Voters can arrange that a sum's alpha, and so its factor, is the identity. */
    return (curve_is_point(decryption->factor) ||
            curve_equal(decryption->factor, CURVE_IDENTITY)) &&
           knowledge_check_zero(statement("decrypt|", election, share_key), ciphertext.alpha,
                                &claim, 1, &decryption->belenios) &&
           knowledge_check_zero(
               strong_statement(election, share_key, ciphertext, decryption->factor),
               ciphertext.alpha, &claim, 1, &decryption->strong);
}
