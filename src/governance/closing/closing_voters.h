/* The voters of a poll that closes, and their ballots. */
#ifndef GOVERNANCE_CLOSING_VOTERS_H
#define GOVERNANCE_CLOSING_VOTERS_H

#include "governance/closing/closing.h"

/* Reads the electorate into closing->voters. */
enum conclave_code closing_load_voters(struct machine_context *context, const struct poll *poll,
                                       struct closing *closing) MUST_USE;

/* Returns the index of the first voter whose member number is at least `member`, or the number of
 * voters. */
uint32_t closing_voter_from(const struct closing *closing, uint32_t member);

/* Passes each ballot of the electorate to `visit`, in the order of the voters. */
typedef enum conclave_code visit_ballot(void *context, uint32_t voter, struct slice record);
enum conclave_code closing_visit_ballots(struct kv_transaction *transaction,
                                         const struct poll *poll, const struct closing *closing,
                                         visit_ballot *visit, void *context) MUST_USE;

#endif
