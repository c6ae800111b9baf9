/* A secret poll as an election of Belenios (specification 3, crypto version 1, group Ed25519).
 *
 * The election follows from the terms. Its fingerprint, the hash of its JSON text, is part of every
 * proof. The struct has no secrets and no pointers, so it can be copied to another thread.
 */
#ifndef HIDDEN_SECRET_ELECTION_H
#define HIDDEN_SECRET_ELECTION_H

#include "common/hidden/terms.h"
#include "common/hidden/transcript.h"

#define SECRET_UUID_BYTES 23u /* with its NUL */

struct secret_question {
    bool ranked;
    uint32_t width;    /* its places if it is ranked, otherwise its cells with abstain */
    uint32_t min, max; /* how many cells after the first are 1, unless the voter abstains */
    uint32_t offset;   /* of its answer in a ballot, in bytes */
};

struct secret_election {
    struct point key;
    char uuid[SECRET_UUID_BYTES];
    char fingerprint[TRANSCRIPT_BASE64_BYTES];
    uint32_t question_count;
    struct secret_question questions[LIMIT_QUESTIONS];
    uint32_t cells;      /* of all questions */
    uint32_t places;     /* of the ranked question; 0: there is none */
    size_t ballot_bytes; /* the size of every ballot */
};

/* Derives the election from secret terms that terms_read or terms_add_question accepted. */
void secret_election_init(struct secret_election *election, const struct terms *terms);

/* Returns the member's private credential. Anybody can calculate it: it only ties a ballot's proofs
 * to the member, so that a copy fails. The signature of the command proves who voted. */
struct scalar secret_election_credential(const struct secret_election *election,
                                         struct slice member);

#endif
