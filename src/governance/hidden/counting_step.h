/* What the trustees send to count a secret poll: mixes, parts and results. They are stored in the
 * order of the log, and numbered from 1 to poll->hidden.step_count.
 *
 * The state machine checks only their authors, order and sizes, because their proofs take seconds.
 * Each trustee checks those before it relies on them, and so does the auditor. */
#ifndef GOVERNANCE_COUNTING_STEP_H
#define GOVERNANCE_COUNTING_STEP_H

#include "governance/state/context.h"

/* The numbers are stored. */
enum counting_kind {
    COUNTING_MIX,
    COUNTING_PART,
    COUNTING_RESULT
};

struct counting_step {
    uint32_t trustee; /* member number */
    enum counting_kind kind;
    uint8_t step;      /* of a mix; otherwise 0 */
    struct slice data; /* points into the store */
};

const char *counting_kind_name(enum counting_kind kind);

/* Loads a step that must exist. */
enum conclave_code counting_step_load(struct kv_transaction *transaction, uint32_t poll,
                                      uint32_t number, struct counting_step *step) MUST_USE;

#endif
