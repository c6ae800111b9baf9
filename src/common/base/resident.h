/* Limits the resident memory of shared file mappings.
 *
 * Linux counts each mapped page that was touched as memory of the process, and reclaims it only if
 * the machine is short of memory. This module unmaps such pages when they exceed a limit. Their
 * contents stay in the page cache or the file, and pointers stay valid: the next access maps the
 * page again. Without /proc it does nothing. */
#ifndef BASE_RESIDENT_H
#define BASE_RESIDENT_H

#include <stdint.h>

struct resident_limit {
    int statm;      /* /proc/self/statm, or -1 */
    uint64_t bytes; /* limit for all mapped files, including the program and its libraries */
    unsigned calls;
};

void resident_limit_open(struct resident_limit *limit, uint64_t bytes);
void resident_limit_close(struct resident_limit *limit);

/* Enforces the limit. Call it about once for each access to a mapping. It is cheap, because it
 * measures the memory only once in a few hundred calls. `limit` may be NULL. */
void resident_limit_enforce(struct resident_limit *limit);

#endif
