/* Carries the sealed and secret polls of a history through their phases, with real cryptography
 * (support/hidden_play.h). Random commands open these polls, but could never make a key.
 *
 * A sealed ballot contains the answers of an ordinary draft, often with a value at an edge, or
 * bytes that are no answers at all. Some ballots have false proofs, as a lying node would let them
 * in. The first trustees of a poll sometimes lie, but they are a minority, so the auditor must
 * accept the result. Group arithmetic is slow, so each history has a budget for it. */
#ifndef TESTS_GENERATOR_HIDDEN_H
#define TESTS_GENERATOR_HIDDEN_H

#include "generator/history.h"

/* Works on a recent hidden poll: lets its trustees send a few commands, or its members vote. */
void hidden_work(struct history *history);

/* Lets all trustees of the poll send what is due, without lies. Returns false if nothing was. */
bool hidden_serve(struct history *history, const char *poll);

/* Replaces the body of an ordinary ballot with that of an encrypted one. Returns false if the poll
 * cannot have it. */
bool hidden_encrypt(struct history *history, const char *poll, const struct person *voter,
                    struct buffer *body);

#endif
