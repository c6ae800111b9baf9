/* Quotes the arguments of commands that are printed for the user to paste. */
#ifndef CONCLAVE_SHELL_WORD_H
#define CONCLAVE_SHELL_WORD_H

#include "client/answer/scope.h"

/* Returns a word for a POSIX shell, quoted if necessary. */
const char *shell_word(struct scope *scope, const char *word) MUST_USE;

#endif
