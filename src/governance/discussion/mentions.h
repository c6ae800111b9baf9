/* Finds the names after @ in a comment. */
#ifndef GOVERNANCE_MENTIONS_H
#define GOVERNANCE_MENTIONS_H

#include <conclave/limits.h>

#include "common/base/slice.h"

/* Finds the first LIMIT_MENTIONS names that follow an @, in their order, and returns their number.
 * A name has the characters of an id, and may end with punctuation of the sentence.
 *
 * An @ after a letter, a digit or one of . _ + - % / \ @ begins no name, as in an e-mail address or
 * the path of a URL. Markdown code has no names: text between backticks within a paragraph, and
 * lines between fences of backticks or tildes. */
size_t mentions_find(struct slice text, struct slice names[LIMIT_MENTIONS]);

/* Returns the name without . _ - : + at its end. */
struct slice mentions_trim(struct slice name);

#endif
