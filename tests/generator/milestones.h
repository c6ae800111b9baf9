/* Counts what happens in a history without a command of its own, such as an enactment or the end of
 * a term. counts.h lists these milestones. */
#ifndef TESTS_GENERATOR_MILESTONES_H
#define TESTS_GENERATOR_MILESTONES_H

#include "generator/history.h"

/* Call this for each event of an entry. It also counts history->rule_changes, and remembers new
 * polls. */
void milestones_note_event(struct history *history, const struct batch_parts *parts,
                           const msgpack_object *event);

/* Call this with the state after each entry. */
void milestones_note_state(struct history *history, struct kv_transaction *transaction);

#endif
