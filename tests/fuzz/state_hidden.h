/* Trustees, and sealed and secret polls in every phase, in the state of the harnesses. */
#ifndef FUZZ_STATE_HIDDEN_H
#define FUZZ_STATE_HIDDEN_H

#include "unit/support/machine_fixture.h"

/* The ids of the polls. */
#define STATE_HIDDEN_POLLS 8u
extern const char *const state_hidden_polls[STATE_HIDDEN_POLLS];

/* Adds them to a state that has only its genesis, under state machine version 5. */
void state_hidden_make(struct machine_fixture *fixture);

/* Appends [author, kind, body] of a command that the poll with this number accepts next. */
void state_hidden_write_next(struct machine_fixture *fixture, unsigned number, struct buffer *out);

#endif
