/* Finds the repeated texts among any number of texts, in constant memory.
 *
 * Texts are compared by a hash of 128 bits with a random key. If there are many, the hashes go to a
 * temporary file without a name in TMPDIR or /var/tmp, 24 bytes for each text. */
#ifndef CONCLAVE_REPEATS_H
#define CONCLAVE_REPEATS_H

#include <stdint.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

#define REPEATS_IN_MEMORY (256u * 1024u) /* a suitable `in_memory` for repeats_open: takes 6 MB */

/* Called n - 1 times for a text that was added n times, at any time up to repeats_finish. */
typedef void (*repeats_on_repeat)(void *context, uint64_t value);

struct repeats;

/* Returns NULL if there is no memory. `in_memory` is at least 1,024. */
struct repeats *repeats_open(size_t in_memory, repeats_on_repeat on_repeat, void *context) MUST_USE;
void repeats_close(struct repeats *repeats);

/* Adds a text with a value for `on_repeat`. Equal texts should have equal values. A failure is
 * reported by repeats_finish. */
void repeats_add(struct repeats *repeats, struct slice text, uint64_t value);

/* Reports the remaining repeats. Returns 0, or the errno of the first failure. */
int repeats_finish(struct repeats *repeats) MUST_USE;

#endif
