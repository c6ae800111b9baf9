/* The deadlines of the steps of proposals, in a binary heap: the earliest first, and among equal
 * ones that of the proposal that was submitted first. */
#ifndef AUDIT_DEADLINES_H
#define AUDIT_DEADLINES_H

#include "common/base/paged.h"

#include <stdint.h>

#define AUDIT_NEVER UINT64_MAX

/* A part of its owner's record. A struct of zeros is not in the heap. */
struct audit_deadline {
    uint64_t time_ms;
    uint32_t order; /* decides between equal times */
    size_t place;   /* in the heap, from 1; 0: there is no deadline */
    void *owner;
};

/* A struct of zeros is an empty heap. */
struct audit_deadlines {
    struct audit_deadline **all; /* from index 1 */
    size_t count, capacity;
};

void audit_deadlines_close(struct audit_deadlines *deadlines, struct paged *heap);

/* Makes room for `count` deadlines, so that audit_deadlines_set cannot fail. Errors: NO_MEMORY. */
enum conclave_code audit_deadlines_reserve(struct audit_deadlines *deadlines, struct paged *heap,
                                           size_t count) MUST_USE;

/* Sets or changes a deadline. AUDIT_NEVER removes it. */
void audit_deadlines_set(struct audit_deadlines *deadlines, struct audit_deadline *deadline,
                         uint64_t time_ms);

/* Returns the earliest deadline if it is before `time_ms`, or NULL. */
struct audit_deadline *audit_deadlines_before(const struct audit_deadlines *deadlines,
                                              uint64_t time_ms);

#endif
