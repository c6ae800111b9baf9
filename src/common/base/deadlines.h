/* Deadlines in a binary heap, which finds the earliest of many in constant time, and changes one in
 * logarithmic time. The argument `heap` is where its memory comes from, and may be NULL (paged.h).
 */
#ifndef BASE_DEADLINES_H
#define BASE_DEADLINES_H

#include "common/base/paged.h"

#include <stdint.h>

#define DEADLINE_NEVER UINT64_MAX

/* A part of its owner's record. A struct of zeros is not in the heap. */
struct deadline {
    uint64_t time_ms;
    uint32_t order; /* of equal times, the lowest comes first */
    size_t place;   /* in the heap, from 1; 0: there is no deadline */
    void *owner;
};

/* A struct of zeros is an empty heap. */
struct deadlines {
    struct deadline **all; /* from index 1 */
    size_t count, capacity;
};

void deadlines_close(struct deadlines *deadlines, struct paged *heap);

/* Makes room for `count` deadlines, so that deadlines_set cannot fail. Errors: NO_MEMORY. */
enum conclave_code deadlines_reserve(struct deadlines *deadlines, struct paged *heap, size_t count)
    MUST_USE;

/* Sets or changes a deadline. DEADLINE_NEVER removes it. */
void deadlines_set(struct deadlines *deadlines, struct deadline *deadline, uint64_t time_ms);

/* Returns the earliest deadline if it is before `time_ms`, or NULL. */
struct deadline *deadlines_before(const struct deadlines *deadlines, uint64_t time_ms);

#endif
