/* Ends a poll: decides its questions, and passes the outcomes on to their proposals. */
#ifndef GOVERNANCE_DECISION_CLOSE_H
#define GOVERNANCE_DECISION_CLOSE_H

#include "governance/decision/decision.h"

/* Why a poll ends, and who ended it. */
struct decision_end {
    enum poll_closed_by by;
    struct slice reason; /* for a cancelled poll; otherwise empty */
    struct slice author; /* the chair who closes or cancels the poll early; otherwise empty */
    /* For a hidden poll whose ballots are not counted: the outcome of all questions. Otherwise 0.
     */
    enum tally_outcome uncounted;
    /* For a secret poll with a ranking: those that do not abstain. Otherwise NULL. */
    const struct contest_answer *rankings;
    uint32_t ranking_count;
};

/* Closes the loaded poll, decides every question and sends the event. Writes a packed array of
 * [question id, outcome] to `decisions`. */
enum conclave_code decision_close(struct machine_context *context, struct poll *poll,
                                  const struct decision_end *end, struct buffer *decisions)
    MUST_USE;

#endif
