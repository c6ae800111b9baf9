/* Records when and how each holder of a group with `seats` came into office. This decides who gives
 * way to the winners of an election, and whom a vote of no confidence removes.
 *
 * The records exist from STATE_VERSION_6 on. A missing one is all zeros. */
#ifndef GOVERNANCE_MANDATE_H
#define GOVERNANCE_MANDATE_H

#include "governance/group/seats.h"

struct mandate {
    uint64_t joined_index;  /* the log entry in which the member last joined the group */
    uint64_t elected_index; /* of the latest election or succession since then; 0: appointed */
    uint64_t quit_until_ms; /* the end of the last term that the member left without a vote */
};

enum conclave_code mandate_load(struct kv_transaction *transaction, const struct group *group,
                                uint32_t member, struct mandate *mandate) MUST_USE;

enum mandate_change {
    MANDATE_JOINED,
    MANDATE_ELECTED,
    MANDATE_QUIT
};

/* Records a change that happens now. `until_ms` is only for MANDATE_QUIT. */
enum conclave_code mandate_note(struct machine_context *context, const struct group *group,
                                uint32_t member, enum mandate_change change, uint64_t until_ms)
    MUST_USE;

/* Fills the list of caretakers of `stake`, as its other fields define them. */
enum conclave_code mandate_find_caretakers(struct kv_transaction *transaction,
                                           const struct group *group, struct stake *stake) MUST_USE;

#endif
