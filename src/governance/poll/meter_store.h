/* Stores the counters of a poll with conditions (poll_meter.h), in the key space METER. */
#ifndef GOVERNANCE_METER_STORE_H
#define GOVERNANCE_METER_STORE_H

#include "governance/poll/poll.h"
#include "governance/tally/meter.h"

/* Allocates poll->meters, and gives each its circles and empty counters. The totals are 0. */
enum conclave_code meters_clear(struct poll *poll) MUST_USE;

/* Load and save the meters of all questions. */
enum conclave_code meters_load(struct kv_transaction *transaction, struct poll *poll) MUST_USE;
enum conclave_code meters_save(struct machine_context *context, const struct poll *poll) MUST_USE;

/* Save and load a copy of a meter, as it was after the first round of a sealed poll. */
enum conclave_code meter_save_first(struct machine_context *context, const struct poll *poll,
                                    uint32_t question) MUST_USE;
enum conclave_code meter_load_first(struct kv_transaction *transaction, const struct poll *poll,
                                    uint32_t question, struct meter *meter) MUST_USE;

/* How many voters of one affiliation are in each counter of a meter. The affiliation counts once in
 * each counter where this number is above 0. */
struct meter_share {
    uint64_t heads[METER_CELLS][METER_COUNTERS];
};

/* Load and save the share of an affiliation. It is all zeros until it is first saved. */
enum conclave_code meter_share_load(struct kv_transaction *transaction, const struct poll *poll,
                                    uint32_t question, uint32_t affiliation,
                                    struct meter_share *share) MUST_USE;
enum conclave_code meter_share_save(struct machine_context *context, const struct poll *poll,
                                    uint32_t question, uint32_t affiliation,
                                    struct meter_share *share) MUST_USE;

/* Read and change whether a voter is present by attending the poll's meeting. */
enum conclave_code meter_attends(struct kv_transaction *transaction, const struct poll *poll,
                                 uint32_t member, bool *attends) MUST_USE;
enum conclave_code meter_set_attends(struct kv_transaction *transaction, const struct poll *poll,
                                     uint32_t member, bool attends) MUST_USE;

#endif
