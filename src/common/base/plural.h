/* Chooses the singular or the plural for a number in a message. */
#ifndef BASE_PLURAL_H
#define BASE_PLURAL_H

#include <inttypes.h>

/* A format and its arguments for "1 entry" or "2 entries":
 *
 *     printf("read " PLURAL_FORMAT "\n", PLURAL(count, "entry", "entries")); */
#define PLURAL_FORMAT            "%" PRIu64 " %s"
#define PLURAL(count, one, many) (uint64_t)(count), (count) == 1 ? (one) : (many)

#endif
