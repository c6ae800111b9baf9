/* Chooses the commands of a history and their authors, and learns from their results. */
#ifndef TESTS_GENERATOR_COMMANDS_H
#define TESTS_GENERATOR_COMMANDS_H

#include "generator/history.h"

/* Draws how often each kind is sent in this history. Call it after genesis. */
void commands_begin(struct history *history);

/* Replaces the content of `command` with a signed command that nodes would let into the log. */
void commands_make(struct history *history, struct buffer *command);

/* Replaces the content of `command` with a command that has a sound envelope. */
void commands_sign(struct history *history, const struct person *author, const char *kind,
                   struct slice body, struct buffer *command);

/* Decides a command on trial, without keeping its effect. */
struct outcome commands_try(const struct history *history, const struct buffer *command);

/* Remembers what an adoption or an enactment has made. Call it after their entry. */
void commands_learn_rules(struct history *history);

/* Counts a decided command, and remembers the objects and keys that it made. */
void commands_learn(struct history *history, struct slice command, enum conclave_code code);

#endif
