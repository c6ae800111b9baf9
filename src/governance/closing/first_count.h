/* The count of the first round of a sealed poll with two rounds. It is made as a decision would be,
 * with delegations, but decides nothing. */
#ifndef GOVERNANCE_FIRST_COUNT_H
#define GOVERNANCE_FIRST_COUNT_H

#include "governance/poll/poll.h"
#include "governance/tally/meter.h"

/* The figures of one question. */
struct first_count {
    struct tally cast, carried;
    struct contest_result result; /* without options, only its verdict is set */
    contest_set withdrawn;
    struct poll_sums sums;
    struct meter meter; /* only if the poll is metered */
};

/* Counts the opened ballots, and stores the figures of every question. */
enum conclave_code first_count_save(struct machine_context *context, struct poll *poll) MUST_USE;

/* Loads the figures of a poll that has reached its second round. `count` must be all zeros. */
enum conclave_code first_count_load(struct kv_transaction *transaction, const struct poll *poll,
                                    uint32_t question, struct first_count *count) MUST_USE;

#endif
