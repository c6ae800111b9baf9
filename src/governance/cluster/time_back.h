/* Applies a gap (state/period.h) to the periods of one poll, proposal or member, and stores their
 * new ends. See pulse.h. */
#ifndef GOVERNANCE_TIME_BACK_H
#define GOVERNANCE_TIME_BACK_H

#include "governance/poll/poll.h"
#include "governance/state/period.h"

struct time_back {
    struct machine_context *context;
    struct gap gap;
    bool has_moved; /* a deadline of members has moved */
};

/* `number` is that of an open poll, or of a timer. Returns only failures. */
typedef enum conclave_code time_back_function(struct time_back *time_back, uint32_t number);

/* Returns whether an outage moves the deadline of the poll. */
bool time_back_moves_poll(uint32_t state_version, const struct poll *poll);

enum conclave_code time_back_to_poll(struct time_back *time_back, uint32_t number) MUST_USE;
enum conclave_code time_back_to_step(struct time_back *time_back, uint32_t number) MUST_USE;
enum conclave_code time_back_to_recovery(struct time_back *time_back, uint32_t number) MUST_USE;
enum conclave_code time_back_to_departure(struct time_back *time_back, uint32_t number) MUST_USE;

#endif
