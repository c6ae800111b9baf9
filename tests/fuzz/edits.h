/* Applies an input as a list of edits to valid words (common/hidden/curve.h).
 *
 * Random bytes would never get past the first point of a proof. Edited words reach every check, and
 * give a harness a strong property: a proof is accepted only if it is unchanged. */
#ifndef FUZZ_EDITS_H
#define FUZZ_EDITS_H

#include "fuzz/harness.h"

/* Returns the edited words, in memory of their exact size, which the caller frees. Each edit has a
 * byte for its kind, two for a word's position, and its arguments. */
uint8_t *edits_apply(struct slice words, struct slice edits, size_t *size);

/* Adds seeds that begin with `first`: one without an edit, and one for each kind of edit. */
void edits_seed(const char *name, const char *first);

#endif
