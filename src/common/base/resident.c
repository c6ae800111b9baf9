/* See resident.h. proc(5) describes the files. Without them, there is no limit. */
#include "common/base/resident.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "common/base/portable.h"

/* The memory is measured once in this many calls. A page fault maps up to 64 KiB, so the limit is
 * exceeded by about 16 MiB at most between two measurements. */
#define CALLS_BETWEEN_LOOKS 256u

void resident_limit_open(struct resident_limit *limit, uint64_t bytes)
{
    *limit = (struct resident_limit){.statm = portable_open_own("statm"), .bytes = bytes};
}

void resident_limit_close(struct resident_limit *limit)
{
    if (limit->statm >= 0) {
        (void)close(limit->statm);
    }
    limit->statm = -1;
}

/* Returns the resident bytes of mapped files, which are the third number of statm, or 0. */
static uint64_t read_mapped_bytes(int statm)
{
    char text[128];
    char *at = text;
    uint64_t pages = 0;
    ssize_t size = pread(statm, text, sizeof text - 1, 0);
    text[size < 0 ? 0 : size] = '\0';
    for (unsigned i = 0; i < 3; i++) {
        pages = strtoull(at, &at, 10);
    }
    return pages * (uint64_t)sysconf(_SC_PAGESIZE);
}

/* Unmaps the pages of all shared mappings. Their lines in /proc/self/maps begin like
 * "7f00-7f80 r--s". */
static void unmap_shared_pages(void)
{
    char *line = NULL;
    size_t capacity = 0;
    int fd = portable_open_own("maps");
    FILE *maps = fd < 0 ? NULL : fdopen(fd, "r");
    if (maps == NULL) {
        if (fd >= 0) {
            /* cppcheck-suppress doubleFree ; a failed fdopen leaves the file open */
            (void)close(fd);
        }
        return;
    }
    while (getline(&line, &capacity, maps) > 0) {
        char *at;
        uintptr_t from = strtoull(line, &at, 16);
        uintptr_t to = *at == '-' ? strtoull(at + 1, &at, 16) : 0;
        if (to > from && strlen(at) > 4 && at[4] == 's') {
            /* A failure is harmless: the pages just stay resident. */
            (void)madvise((void *)from, to - from, MADV_DONTNEED);
        }
    }
    free(line);
    (void)fclose(maps);
}

void resident_limit_enforce(struct resident_limit *limit)
{
    if (limit != NULL && ++limit->calls % CALLS_BETWEEN_LOOKS == 0 && limit->statm >= 0 &&
        read_mapped_bytes(limit->statm) > limit->bytes) {
        unmap_shared_pages();
    }
}
