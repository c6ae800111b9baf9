/* The auditor's own delegations: who votes for members without a ballot
 * (docs/reference/SEMANTICS.md, "Delegation"). Shares no code with src/governance. */
#ifndef AUDIT_CARRY_H
#define AUDIT_CARRY_H

#include "proof/audit/count.h"
#include "proof/audit/people.h"

enum audit_scope {
    AUDIT_SCOPE_ALL,
    AUDIT_SCOPE_CATEGORY,
    AUDIT_SCOPE_POLL,
    AUDIT_SCOPE_NONE /* not a delegation: the dummy head of a member's list */
};

/* The delegation of one member for one scope. */
struct audit_delegation {
    uint32_t member;
    uint8_t scope;               /* enum audit_scope */
    char id[LIMIT_ID_BYTES + 1]; /* id of the poll or category; "": all polls */
    /* The delegate; NULL: nobody votes for the member in this scope. */
    const struct audit_person *to;
    uint64_t until_ms; /* the last moment in force; 0: no end */
    bool ended;
    struct audit_delegation *next;
    struct audit_delegation *next_of_member;
};

struct audit_delegations {
    struct paged *heap;          /* allocator of the records; NULL: ordinary memory */
    struct audit_index by_scope; /* finds a delegation by member, scope and id */
    struct audit_delegation *first;
    bool is_copy; /* it has the delegates as they were at a close */
};

/* Frees the delegations. A zeroed struct is allowed. */
void audit_delegations_close(struct audit_delegations *delegations);

/* Apply the body of an accepted delegation.set or delegation.end. Errors: BAD_REQUEST if the
 * delegate does not exist, or there is no such delegation; NO_MEMORY. */
enum conclave_code audit_delegations_set(struct audit_delegations *delegations,
                                         const struct audit_people *people, uint32_t member,
                                         uint64_t time_ms, const msgpack_object *body) MUST_USE;
enum conclave_code audit_delegations_end(struct audit_delegations *delegations, uint32_t member,
                                         const msgpack_object *body) MUST_USE;

/* Ends all delegations of a member whose keys were revoked. */
void audit_delegations_revoke(struct audit_delegations *delegations, uint32_t member);

/* A closing poll in which delegations count. */
struct audit_closing {
    const char *poll, *category; /* the poll's id, and its category or "" */
    uint64_t steps;              /* longest chain of delegates that counts */
    uint64_t most;               /* the most votes that a delegate carries; 0: no limit */
    uint64_t time_ms;            /* when the poll closed, or its deadline if that is earlier */
    uint32_t revocations;        /* audit_people.revocations at the close */
};

/* Copies the delegations that apply to a poll into the empty `copy`, for a count after the close.
 * Errors: NO_MEMORY. */
enum conclave_code audit_delegations_copy(struct audit_delegations *copy,
                                          const struct audit_delegations *delegations,
                                          const struct audit_closing *closing) MUST_USE;

/* Follows the delegations of each voter without a ballot. Sets the voter's `delegate`, or `lost` to
 * the reason why no delegate's ballot counts. */
void audit_delegations_resolve(const struct audit_delegations *delegations,
                               const struct audit_closing *closing, struct audit_roll *roll);

#endif
