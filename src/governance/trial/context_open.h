/* Opens and closes the context of a batch or of a trial (state/context.h). */
#ifndef GOVERNANCE_CONTEXT_OPEN_H
#define GOVERNANCE_CONTEXT_OPEN_H

#include "governance/state/context.h"

/* Opens a context on the state in `transaction`. The caller sets `parts`, and calls context_close
 * also after an error. */
enum conclave_code context_open(struct machine_context *context, struct kv_transaction *transaction,
                                uint64_t index, const struct machine_sink *sink) MUST_USE;

/* Gives the context new, empty buffers, events and current poll, without freeing those that it
 * has. The caller calls context_close also after an error. */
enum conclave_code context_allocate(struct machine_context *context) MUST_USE;

/* Gives the context the transaction, sink and parts of `from`, and all that context_allocate gave
 * to `from`. Frees nothing. */
void context_take_resources(struct machine_context *context, const struct machine_context *from);

void context_close(struct machine_context *context);

#endif
