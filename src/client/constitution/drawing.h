/* Draws a track for a terminal: its steps from top to bottom, and its other routes as lines at the
 * left. */
#ifndef CONSTITUTION_DRAWING_H
#define CONSTITUTION_DRAWING_H

#include "client/answer/answer.h"

/* Returns the drawing as a list of lines, wrapped to `columns`. The arrows are ASCII. `flow` is the
 * result of words_flow. */
struct answer drawing_lines(struct answer flow, size_t columns);

#endif
