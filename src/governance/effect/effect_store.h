/* The effects of each revision of a proposal, as a packed array. Empty bytes mean no effects. */
#ifndef GOVERNANCE_EFFECT_STORE_H
#define GOVERNANCE_EFFECT_STORE_H

#include "governance/state/context.h"

/* Stores the effects of the newest revision, also if they are empty. They must have passed
 * effects_check. */
enum conclave_code effects_save(struct machine_context *context, struct slice proposal,
                                uint32_t revision, struct slice packed) MUST_USE;

/* Sets `reserved` to whether any stored effect opens a poll with this id. Only effects may use such
 * an id, or a straw poll could make a whole proposal fail. */
enum conclave_code effects_want_poll_id(struct kv_transaction *transaction, struct slice id,
                                        bool *reserved) MUST_USE;

/* Loads the effects of a revision. `packed` points into the store, or is empty. */
enum conclave_code effects_load(struct kv_transaction *transaction, struct slice proposal,
                                uint32_t revision, struct slice *packed) MUST_USE;

/* Writes effects as an array in an answer. */
void effects_write(struct buffer *buffer, struct slice packed);

#endif
