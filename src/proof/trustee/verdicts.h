/* What a trustee has found when it checked the proofs of secret ballots.
 *
 * A verdict is remembered by everything that it depends on: the election's fingerprint, which
 * follows from the terms, the member, and the ballot's bytes. So it holds in any log, and cannot
 * be mistaken for that of a later ballot. Verdicts are never stored, so nobody can plant one. */
#ifndef TRUSTEE_VERDICTS_H
#define TRUSTEE_VERDICTS_H

#include "common/hidden/secret_election.h"

enum trustee_verdict {
    TRUSTEE_UNCHECKED,
    TRUSTEE_VALID,
    TRUSTEE_VOID
};

/* Begins as zeros. Each verdict takes 33 bytes, and a member has at most LIMIT_HIDDEN_BALLOTS. */
struct trustee_verdicts {
    struct trustee_remembered *sorted; /* by their hashes */
    size_t count, capacity;
};

void trustee_verdicts_close(struct trustee_verdicts *verdicts);

enum trustee_verdict trustee_verdicts_find(const struct trustee_verdicts *verdicts,
                                           const struct secret_election *election,
                                           struct slice member, struct slice ballot);

/* Remembers the answer of secret_ballot_valid. Errors: NO_MEMORY. */
enum conclave_code trustee_verdicts_add(struct trustee_verdicts *verdicts,
                                        const struct secret_election *election, struct slice member,
                                        struct slice ballot, bool valid) MUST_USE;

#endif
