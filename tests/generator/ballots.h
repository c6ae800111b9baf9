/* Writes answers that fit the questions of a poll (docs/reference/PROTOCOL.md, "ballot.cast"). */
#ifndef TESTS_GENERATOR_BALLOTS_H
#define TESTS_GENERATOR_BALLOTS_H

#include "generator/draft.h"

/* Writes the `answers` for the poll that the draft names. Returns false if there is none. */
bool ballots_write_answers(struct draft *draft, struct buffer *out);

/* The forms of a ballot: with or without an expert's approval, and with or without `by`. */
#define BALLOTS_FORMS 4u

/* Returns the form that a voter must use. A hidden poll cannot tell the voter to try another. */
unsigned ballots_right_form(struct history *history, const msgpack_object *poll,
                            const struct person *voter);

/* Replaces `body` with that of a ballot which supports the only question of a poll as strongly as
 * it can. `poll` is an answer to poll.get. Returns false if the poll has no use for this form. */
bool ballots_write_support(struct history *history, const msgpack_object *poll,
                           const struct person *voter, unsigned form, struct buffer *body);

#endif
