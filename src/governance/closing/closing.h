/* Reads the ballots of a poll that closes, if its decisions need more than the running sums: an stv
 * question needs every ranking, and delegations need the delegates' ballots.
 *
 * The roll of such a poll has at most LIMIT_READ_ROLL members, because a node answers no requests
 * while it closes a poll. */
#ifndef GOVERNANCE_CLOSING_H
#define GOVERNANCE_CLOSING_H

#include "governance/poll/poll.h"
#include "governance/tally/stv.h"

/* A member of the electorate. */
struct closing_voter {
    uint32_t member;
    uint32_t weight;
    uint64_t veto_mask; /* as in a roll_voter */
};

/* The effect of delegations on one member of the electorate. */
struct closing_line {
    uint32_t heads;    /* number of absent voters for whom this member's ballot counts */
    uint64_t carries;  /* total weight of those absent voters */
    uint32_t delegate; /* index of the voter whose ballot counts for this one, or CARRY_TO_NOBODY */
    /* Links a delegate's absent voters into a list of length `heads`. This is the index of the
     * first in the line of the delegate, and of the next in the line of an absent voter. */
    uint32_t next;
    uint8_t result; /* enum carry_result */
    bool revoked;   /* in a hidden poll: this member was a revoked delegate at the close */
};

struct closing {
    struct closing_voter *voters; /* in the order of member numbers */
    struct closing_line *lines;   /* one for each voter; NULL if the poll has no delegations */
    uint32_t voter_count;
    struct stv_papers *papers;     /* one for each question with options; used by stv only */
    bool has_papers;               /* false: the ballots are not counted */
    struct contest_result *result; /* result of the question with options that was decided last */
};

/* Prepares the decisions on an open poll. If `reads`, reads the ballots and delegations that they
 * need, and sets poll->carried and the carried sums of its options. Writes nothing. */
enum conclave_code closing_open(struct machine_context *context, struct poll *poll, bool reads,
                                struct closing *closing) MUST_USE;
void closing_close(struct closing *closing, const struct poll *poll);

/* Takes the rankings of a secret poll in the place of ballots. */
enum conclave_code closing_add_rankings(struct closing *closing, const struct poll *poll,
                                        const struct contest_answer *rankings, uint32_t count)
    MUST_USE;

/* Stores what delegates have carried, if the poll has delegations. */
enum conclave_code closing_save(struct machine_context *context, const struct poll *poll,
                                const struct closing *closing) MUST_USE;

/* Computes the verdict of a question. For a question with options, also sets closing->result. */
enum conclave_code closing_decide(struct closing *closing, const struct poll *poll,
                                  uint32_t question, struct tally_verdict *verdict) MUST_USE;

#endif
