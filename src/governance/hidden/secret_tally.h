/* Turns the result of a secret poll into the tallies of an ordinary one, so that the same code
 * decides and explains both. */
#ifndef GOVERNANCE_SECRET_TALLY_H
#define GOVERNANCE_SECRET_TALLY_H

#include "common/hidden/secret_result.h"
#include "governance/poll/poll.h"

/* The slices point into the poll and the packed result. */
struct secret_tally {
    struct terms terms; /* only `secret`, `least` and the questions */
    struct secret_result result;
};

/* Reads a packed result for a box of `ballots` ballots. Returns BAD_VALUE if they cannot have it,
 * or NO_MEMORY. */
enum conclave_code secret_tally_read(struct secret_tally *tally, const struct poll *poll,
                                     uint32_t ballots, struct slice packed) MUST_USE;

/* Returns the index of the poll's question with a ranking, or UINT32_MAX. */
uint32_t secret_tally_ranked(const struct poll *poll);

/* Sets `answer` to the ranking with this index. Returns TALLY_CHOSEN, or TALLY_ABSTAIN if it is
 * empty or `illegal`. */
enum tally_choice secret_tally_ranking(const struct secret_tally *tally, uint32_t index,
                                       struct contest_answer *answer, bool *illegal);

/* Removes the void ballots, counts the result, and decides the poll. Returns only failures. */
enum conclave_code secret_tally_decide(struct machine_context *context, struct poll *poll,
                                       const struct secret_tally *tally) MUST_USE;

#endif
