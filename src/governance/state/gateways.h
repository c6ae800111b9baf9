/* What the leaders have reported of the web gateways (cluster/pulse.h), from STATE_VERSION_8 on.
 * The state has it, so that a restart or a new leader forgets neither that the group has a gateway
 * nor since when it is down. */
#ifndef GOVERNANCE_GATEWAYS_H
#define GOVERNANCE_GATEWAYS_H

#include "common/kv/kv.h"

struct machine_context;

/* After an outage of this length, the group counts as one without a gateway. Otherwise removing the
 * last gateway for good would double the length of every later vote. */
constexpr uint64_t GATEWAYS_FORGET_MS = UINT64_C(30) * 24 * 3600 * 1000;

/* The numbers are stored. */
enum gateways_state : uint8_t {
    GATEWAYS_NONE, /* none has ever reported, or that is forgotten */
    GATEWAYS_UP,
    GATEWAYS_DOWN
};

struct gateways {
    uint8_t state; /* enum gateways_state */
    /* Only while they are down; otherwise 0: */
    uint64_t down_since_ms; /* log time */
    uint8_t has_moved;      /* 1: the outage has moved a deadline of members */
};

/* Loads the record, or zeros. */
[[nodiscard]] enum conclave_code gateways_load(struct kv_transaction *transaction,
                                               struct gateways *gateways);
[[nodiscard]] enum conclave_code gateways_save(struct machine_context *context,
                                               const struct gateways *gateways);

#endif
