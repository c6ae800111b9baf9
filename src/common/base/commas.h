/* Reads lists as people type them: "a,b" or "a, b". */
#ifndef BASE_COMMAS_H
#define BASE_COMMAS_H

#include "common/base/slice.h"

/* Sets `item` to the next item of `*rest`, without the blanks around it, and moves `*rest` past it.
 * Skips empty items. Returns false at the end. */
[[nodiscard]] bool commas_next(const char **rest, struct slice *item);

#endif
