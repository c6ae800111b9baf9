/* Holds the answers, replies and events of a history, and the bodies of its accepted commands,
 * against their descriptions (src/common/schema/answers). A difference is a fault. */
#ifndef TESTS_GENERATOR_DESCRIBED_H
#define TESTS_GENERATOR_DESCRIBED_H

#include "generator/history.h"

void described_check_answer(const struct history *history, const char *method,
                            const msgpack_object *answer);

/* Applies a batch in a transaction that it aborts, and checks the replies, events and bodies. */
void described_check_batch(struct history *history, uint64_t index, const struct batch_parts *parts,
                           struct slice batch);

#endif
