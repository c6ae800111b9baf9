/* The stored rules on who may hold a seat, and the facts about members that these rules need.
 * roster/eligibility.h applies them. From STATE_VERSION_6 on. */
#ifndef GOVERNANCE_ELIGIBILITY_RECORD_H
#define GOVERNANCE_ELIGIBILITY_RECORD_H

#include "governance/group/group_record.h"

/* The slices point into the store. */
struct eligibility {
    struct labels required;
    struct labels excluded; /* also the groups that exclude this one */
    uint32_t max_terms;     /* 0: no limit */
    uint64_t terms_from_ms; /* when the group got a limit on terms */
    uint64_t member_for_ms;
    uint8_t waived; /* 1: only `excluded` applies to candidates, until somebody takes a seat */
    /* From STATE_VERSION_7 on. */
    bool ends_with_required; /* a holder who loses a required seat loses this one too */
    bool has_dependents;     /* a group with that key requires this one */
};

/* Load and store the rules of a group. A group without rules has no record, and loads as zeros. */
enum conclave_code eligibility_load(struct kv_transaction *transaction, uint32_t group,
                                    struct eligibility *rules) MUST_USE;
enum conclave_code eligibility_save(struct machine_context *context, uint32_t group,
                                    const struct eligibility *rules) MUST_USE;

/* Sets `served_ms` to the member's time in a group with `max_terms`, since the last break of half a
 * term. Counting time, and not elections, leaves nothing to gain by resigning early. */
enum conclave_code eligibility_served(const struct machine_context *context,
                                      const struct group *group, const struct eligibility *rules,
                                      uint32_t member, bool has_place, uint64_t *served_ms)
    MUST_USE;

/* Records that a member has joined or left the group. */
enum conclave_code eligibility_follow_holder(struct machine_context *context,
                                             const struct group *group, uint32_t member,
                                             bool joined) MUST_USE;

/* Records that an applicant or a former member becomes a member now. */
enum conclave_code membership_begin(struct machine_context *context, uint32_t member) MUST_USE;

/* Sets `since_ms` to the latest such time, or else to the time of the member's admission. */
enum conclave_code membership_since(struct kv_transaction *transaction, const struct member *member,
                                    uint64_t *since_ms) MUST_USE;

#endif
