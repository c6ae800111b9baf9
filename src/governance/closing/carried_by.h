/* The delegates of absent voters in a closed poll, and the votes that each delegate carried, that
 * is, cast by proxy. */
#ifndef GOVERNANCE_CARRIED_BY_H
#define GOVERNANCE_CARRIED_BY_H

#include "governance/closing/closing.h"

/* A voter without a ballot who had a delegate. */
struct carried_by {
    uint32_t member;
    uint32_t delegate; /* member number of the voter whose ballot counts for `member`; 0: none */
    enum carry_result result;
};

/* Stores the delegations of the closing poll. */
enum conclave_code carried_by_save(struct machine_context *context, const struct poll *poll,
                                   const struct closing *closing) MUST_USE;

/* Finds the delegate whose ballot counted for a member, or the reason why none did. Returns
 * NOT_FOUND if the member voted or had no delegate. */
enum conclave_code carried_by_find(struct kv_transaction *transaction, uint32_t poll,
                                   uint32_t member, struct carried_by *carried) MUST_USE;

/* A delegate, with the number and total weight of the votes that they carried. */
struct carrier {
    uint32_t member;
    uint32_t heads;
    uint64_t weight;
};
#define CARRIERS_MAX 100u

/* Loads the delegates of a closed poll who carried the most weight, the greatest first. */
enum conclave_code carriers_load(struct kv_transaction *transaction, uint32_t poll,
                                 struct carrier carriers[CARRIERS_MAX], uint32_t *count) MUST_USE;

#endif
