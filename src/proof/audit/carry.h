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
    AUDIT_SCOPE_NONE /* marks the head of a member's list, which is not a delegation */
};

/* The delegation of one member for one scope. */
struct audit_delegation {
    uint32_t member;
    uint8_t scope;                 /* enum audit_scope */
    char id[LIMIT_ID_BYTES + 1];   /* of the poll or category; "": all polls */
    const struct audit_person *to; /* NULL: nobody votes for the member in this scope */
    uint64_t until_ms;             /* the last moment in force; 0: no end */
    bool ended;
    struct audit_delegation *next;
    struct audit_delegation *next_of_member;
};

struct audit_delegations {
    struct paged *heap;          /* allocator of the records; NULL: ordinary memory */
    struct audit_index by_scope; /* by member, scope and id */
    struct audit_delegation *first;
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
    const char *poll, *category; /* "": no category */
    uint64_t steps;              /* limit of delegates between a voter and the ballot that counts */
    uint64_t time_ms;            /* when it closed, or its deadline if earlier */
};

/* Sets `delegate` or `lost` of each voter without a ballot. */
void audit_delegations_resolve(const struct audit_delegations *delegations,
                               const struct audit_closing *closing, struct audit_roll *roll);

#endif
