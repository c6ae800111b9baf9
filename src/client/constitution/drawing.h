/* Draws a track for a terminal: its steps from top to bottom, and its other routes as lines at the
 * left. */
#ifndef CONSTITUTION_DRAWING_H
#define CONSTITUTION_DRAWING_H

#include "client/answer/answer.h"

/* Returns a list of lines. They have at most `columns` characters, unless one word is longer. The
 * figure is ASCII. `flow` is the result of words_flow. */
struct answer drawing_lines(struct answer flow, size_t columns);

#endif
