/* A heap in a temporary file without a name, for records that need not fit into memory.
 *
 * The file is mapped, so its blocks are used like any other memory. Only the pages in use are
 * resident (resident.h). Disk space is reserved before it is handed out, so a full disk makes an
 * allocation fail, and causes no SIGBUS. The heap is for one thread.
 *
 * All functions but paged_open accept a NULL heap, and then use ordinary memory. */
#ifndef BASE_PAGED_H
#define BASE_PAGED_H

#include <conclave/codes.h>
#include <stddef.h>

#include "common/base/assert.h"
#include "common/base/resident.h"

struct paged;

/* Creates a heap in an existing directory. `limit` must outlive the heap, or may be NULL. Returns
 * NULL with errno set. */
struct paged *paged_open(const char *directory, struct resident_limit *limit) MUST_USE;

/* Frees the heap with all its blocks. */
void paged_close(struct paged *heap);

/* Like calloc, realloc and free, but blocks are aligned to 8 bytes only. A size of 0 is not
 * allowed. */
void *paged_allocate(struct paged *heap, size_t count, size_t size) MUST_USE;
void *paged_resize(struct paged *heap, void *block, size_t size) MUST_USE;
void paged_free(struct paged *heap, void *block);

/* Enforces the limit on resident memory, as each allocation does. Call it in loops over many
 * blocks. */
void paged_enforce_limit(struct paged *heap);

/* Returns why an allocation has failed (DISK_FULL, IO, NO_MEMORY), or OK. */
enum conclave_code paged_failure(const struct paged *heap) MUST_USE;

#endif
