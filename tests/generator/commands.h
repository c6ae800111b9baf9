/* Chooses the commands of a history and their authors, and learns from their results. */
#ifndef TESTS_GENERATOR_COMMANDS_H
#define TESTS_GENERATOR_COMMANDS_H

#include "generator/history.h"

/* Draws how often each kind is sent in this history. Call it after genesis. */
void commands_begin(struct history *history);

/* Replaces the content of `command` with a signed command that nodes would let into the log. */
void commands_make(struct history *history, struct buffer *command);

/* Counts a decided command, and remembers the objects and keys that it made. */
void commands_learn(struct history *history, struct slice command, enum conclave_code code);

#endif
