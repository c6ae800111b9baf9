/* Reads values in packed answers by a path of map keys and array positions, such as
 * "items.0.code". */
#ifndef TESTS_SUPPORT_PACKED_H
#define TESTS_SUPPORT_PACKED_H

#include "common/base/slice.h"

/* Returns true if the value at `path` is the text `expected`. */
bool packed_is(struct slice packed, const char *path, const char *expected);

/* Returns the unsigned integer at `path`. Aborts if there is none. */
uint64_t packed_u64(struct slice packed, const char *path);

/* Returns the number of items of the array or map at `path`. Aborts if there is none. */
uint32_t packed_count(struct slice packed, const char *path);

/* Returns the bin at `path`, which points into `packed`, or an empty slice if there is none. */
struct slice packed_bytes(struct slice packed, const char *path);

#endif
