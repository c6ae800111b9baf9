/* Memory allocation with fault injection. Tests make the n-th allocation fail, and increase n until
 * none fails (as SQLite's tests do). All code of the project must allocate here, never by malloc
 * directly. */
#ifndef BASE_MEMORY_H
#define BASE_MEMORY_H

#include <stddef.h>
#include <stdint.h>

#include "common/base/assert.h"

/* Like malloc, calloc, realloc and free. Return NULL if there is no memory. A size of 0 is not
 * allowed. */
void *memory_allocate(size_t size) MUST_USE;
void *memory_allocate_zeroed(size_t count, size_t size) MUST_USE;
void *memory_resize(void *data, size_t size) MUST_USE;
void memory_free(void *data);

/* Makes memory_free and memory_resize overwrite the memory that they release, until the process
 * ends. For programs that hold the answers of a hidden poll in many texts and JSON values. Call it
 * before other threads start. */
void memory_wipe_when_freed(void);

/* Injects faults into libraries that allocate memory themselves. Call it before calling the
 * library. If the result is nonzero, treat the library's allocation as failed. */
int memory_fault_next(void) MUST_USE;

/* For tests: makes the `countdown`-th allocation from now fail once. 1 is the next one, 0 none.
 * memory_fault_hit returns whether it has happened since. Not for use with several threads. */
void memory_fault_arm(uint64_t countdown);
int memory_fault_hit(void);

#endif
