/* Follows the delegations of voters without a ballot, when a poll closes
 * (docs/reference/SEMANTICS.md, "Delegation"). */
#ifndef TALLY_CARRY_H
#define TALLY_CARRY_H

#include <stddef.h>
#include <stdint.h>

#define CARRY_TO_NOBODY  UINT32_MAX        /* the voter has no delegate here */
#define CARRY_TO_OUTSIDE (UINT32_MAX - 1u) /* the delegate is not in the electorate */

/* A member of the electorate. */
struct carry_voter {
    uint32_t to; /* index of the delegate, or one of the values above */
    bool voted;  /* has a ballot in the poll */
};

/* Whether a delegate's ballot counts for a voter without a ballot, or why not. */
enum carry_result {
    CARRY_DONE = 0,    /* a delegate's ballot counts for the voter */
    CARRY_NOT_ASKED,   /* the voter has no delegate */
    CARRY_NO_BALLOT,   /* the last delegate of the chain has not voted */
    CARRY_NOT_ON_ROLL, /* a delegate in the chain may not vote in this poll */
    CARRY_CYCLE,       /* the chain of delegates has a cycle */
    CARRY_TOO_FAR,     /* the chain is longer than the poll allows */
    /* The caller of carry_follow sets these two. */
    CARRY_REVOKED, /* the keys of the delegate were revoked */
    CARRY_TOO_MANY /* the delegate carries as many votes as the poll allows */
};
#define CARRY_RESULTS (CARRY_TOO_MANY + 1u)

/* Follows the chain of delegates from a voter without a ballot, over at most `steps` delegates (1
 * to LIMIT_DELEGATION_STEPS). With CARRY_DONE, sets `delegate` to the index of the voter whose
 * ballot counts. */
enum carry_result carry_follow(const struct carry_voter *voters, uint32_t from, uint32_t steps,
                               uint32_t *delegate);

/* Returns "no_ballot", "not_on_roll", "circle", "too_far", "revoked" or "too_many". */
const char *carry_result_name(enum carry_result result);

#endif
