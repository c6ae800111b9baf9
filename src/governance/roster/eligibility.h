/* Checks who may take a seat (docs/reference/CONSTITUTION.md, "Who may hold a seat").
 *
 * The rules only guard the ways into a group, so no change of another group unseats anybody. An
 * election checks its candidates before the vote, so that every winner is seated. To
 * keep that safe, a candidacy and a promised term exclude other groups as a seat does. */
#ifndef GOVERNANCE_ELIGIBILITY_H
#define GOVERNANCE_ELIGIBILITY_H

#include "governance/group/eligibility_record.h"

enum eligibility_occasion {
    ELIGIBILITY_SEAT,      /* `initial`, a command or an effect gives the seat */
    ELIGIBILITY_STANDS,    /* members nominate themselves */
    ELIGIBILITY_NOMINATED, /* another member nominates */
    ELIGIBILITY_BALLOT     /* the slate is drawn up; groups are checked again, and who has left */
};

/* Refuses a member who may not take a seat in the group. Writes nothing. */
enum conclave_code eligibility_check(struct machine_context *context, const struct group *group,
                                     const struct member *member,
                                     enum eligibility_occasion occasion) MUST_USE;

/* Refuses a candidate only for `max_terms`. */
enum conclave_code eligibility_check_terms(struct machine_context *context,
                                           const struct group *group, const struct member *member)
    MUST_USE;

/* Like eligibility_check, for the group of an election. Accepts any member if the proposal elects
 * no group. Holders may defend their running terms despite `max_terms`, or a call would unseat
 * them. */
enum conclave_code eligibility_check_candidate(struct machine_context *context, uint32_t proposal,
                                               uint32_t member, enum eligibility_occasion occasion)
    MUST_USE;

/* Records that an election has found no candidate. If at least half of the seats are vacant, waives
 * the rules for later candidates, because the group could otherwise stay unable to act. */
enum conclave_code eligibility_nobody_stands(struct machine_context *context, uint32_t proposal)
    MUST_USE;

/* Sets `is_candidate` to whether the member stands in any running election. */
enum conclave_code eligibility_is_candidate(struct kv_transaction *transaction,
                                            const struct member *member, bool *is_candidate)
    MUST_USE;

#endif
