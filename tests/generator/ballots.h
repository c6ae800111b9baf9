/* Writes answers that fit the questions of a poll (docs/reference/PROTOCOL.md, "ballot.cast"). */
#ifndef TESTS_GENERATOR_BALLOTS_H
#define TESTS_GENERATOR_BALLOTS_H

#include "generator/draft.h"

/* Writes the `answers` for the poll that the draft names. Returns false if there is none. */
bool ballots_write_answers(struct draft *draft, struct buffer *out);

#endif
