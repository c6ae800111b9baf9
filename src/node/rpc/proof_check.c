/* See proof_check.h. */
#include "node/rpc/proof_check.h"

#include "common/base/mutant.h"
#include "common/hidden/secret_ballot.h"

void proof_check_run(struct proof_check *check)
{
    ASSERT(check != NULL);
    struct terms terms;
    struct secret_election election;
    check->code = terms_read(&terms, check->terms);
    if (check->code == CONCLAVE_OK) {
        secret_election_init(&election, &terms);
        bool valid = MUTANT(skips_ballot_proofs) ||
                     secret_ballot_valid(check->ballot, &election, check->member);
        check->code = valid ? CONCLAVE_OK : CONCLAVE_NOT_PROVEN;
    }
}
