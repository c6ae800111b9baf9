/* See paged.h.
 *
 * The file grows by segments, each with a mapping of its own. Blocks are cut from the last segment.
 * Their sizes are rounded up to a class, and each class has a list of free blocks. */
#include "common/base/paged.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "common/base/memory.h"
#include "common/base/portable.h"

/* The size classes of blocks are the multiples of STEP_BYTES up to SMALL_BYTES, and then the powers
 * of two. */
#define STEP_BYTES  16u
#define SMALL_BYTES 1024u
#define CLASSES     (SMALL_BYTES / STEP_BYTES + 30u)

#define SEGMENT_BYTES ((size_t)1 << 20) /* the size of a segment is a multiple of this */
#define COPY_BYTES    4096u             /* bytes copied between two checks of the resident limit */

/* The header of a block. */
union block {
    size_t size_class;      /* while the block is allocated */
    union block *next_free; /* while it is free: the next free block of its size class */
};

/* The header of a segment. */
struct segment {
    struct segment *earlier;
    size_t size;
};

struct paged {
    int file;
    size_t file_size;
    struct segment *last;
    size_t used; /* bytes of the last segment that are already cut into blocks */
    union block *free_blocks[CLASSES];
    struct resident_limit *limit;
    enum conclave_code failure;
};

/* Returns the block size of a size class, including the block header. */
static size_t class_bytes(size_t size_class)
{
    const size_t small = SMALL_BYTES / STEP_BYTES;
    return size_class <= small ? size_class * STEP_BYTES
                               : (size_t)SMALL_BYTES << (size_class - small);
}

/* Returns the smallest size class that holds `size` bytes, or CLASSES if there is none. */
static size_t class_of(size_t size)
{
    size_t size_class = (size < SMALL_BYTES ? size : SMALL_BYTES) / STEP_BYTES;
    while (size_class < CLASSES &&
           (size_class == 0 || class_bytes(size_class) - sizeof(union block) < size)) {
        size_class++;
    }
    return size_class;
}

/* --- The file --- */

struct paged *paged_open(const char *directory, struct resident_limit *limit)
{
    char path[PATH_MAX];
    if ((size_t)snprintf(path, sizeof path, "%s/conclave-XXXXXX", directory) >= sizeof path) {
        errno = ENAMETOOLONG;
        return NULL;
    }
    int file = mkostemp(path, O_CLOEXEC);
    if (file < 0) {
        return NULL;
    }
    struct paged *heap = unlink(path) == 0 ? memory_allocate(sizeof *heap) : NULL;
    if (heap == NULL) {
        (void)close(file);
        return NULL;
    }
    *heap = (struct paged){.file = file, .limit = limit};
    return heap;
}

void paged_close(struct paged *heap)
{
    if (heap == NULL) {
        return;
    }
    while (heap->last != NULL) {
        struct segment *segment = heap->last;
        heap->last = segment->earlier;
        int rv = munmap(segment, segment->size);
        ASSERT(rv == 0);
    }
    (void)close(heap->file); /* an error is harmless: the data is discarded */
    memory_free(heap);
}

/* Adds a segment with room for `bytes`. The larger the file, the larger each new segment, so that
 * the number of mappings stays small. */
static bool add_segment(struct paged *heap, size_t bytes)
{
    size_t wanted = sizeof(struct segment) + bytes + heap->file_size / 8;
    size_t size = (wanted / SEGMENT_BYTES + 1) * SEGMENT_BYTES;
    if (!portable_extend(heap->file, (off_t)heap->file_size, (off_t)(heap->file_size + size))) {
        heap->failure = errno == ENOSPC || errno == EDQUOT ? CONCLAVE_DISK_FULL : CONCLAVE_IO;
        return false;
    }
    struct segment *segment =
        mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, heap->file, (off_t)heap->file_size);
    if (segment == MAP_FAILED) {
        heap->failure = CONCLAVE_NO_MEMORY;
        return false;
    }
    /* cppcheck-suppress nullPointerOutOfMemory ; mmap fails with MAP_FAILED */
    *segment = (struct segment){.earlier = heap->last, .size = size};
    heap->last = segment;
    heap->used = sizeof *segment;
    heap->file_size += size;
    return true;
}

/* --- Blocks --- */

/* Copies `size` bytes, or writes zeros if `from` is NULL. Enforces the limit on resident memory as
 * it goes. */
static void fill(struct paged *heap, uint8_t *to, const uint8_t *from, size_t size)
{
    for (size_t done = 0; done < size; done += COPY_BYTES) {
        size_t part = size - done < COPY_BYTES ? size - done : COPY_BYTES;
        paged_enforce_limit(heap);
        if (from == NULL) {
            memset(to + done, 0, part);
        } else {
            memcpy(to + done, from + done, part);
        }
    }
}

/* Returns an uninitialised block, or NULL. */
static void *allocate_block(struct paged *heap, size_t size)
{
    size_t size_class = class_of(size);
    if (size_class == CLASSES) {
        return NULL;
    }
    size_t bytes = class_bytes(size_class);
    union block *block = heap->free_blocks[size_class];
    if (block != NULL) {
        heap->free_blocks[size_class] = block->next_free;
    } else if ((heap->last != NULL && heap->last->size - heap->used >= bytes) ||
               add_segment(heap, bytes)) {
        block = (void *)((uint8_t *)heap->last + heap->used);
        heap->used += bytes;
    } else {
        return NULL;
    }
    block->size_class = size_class;
    return block + 1;
}

void *paged_allocate(struct paged *heap, size_t count, size_t size)
{
    ASSERT(count > 0 && size > 0);
    if (heap == NULL) {
        return memory_allocate_zeroed(count, size);
    }
    void *block = count > SIZE_MAX / size ? NULL : allocate_block(heap, count * size);
    if (block != NULL) {
        fill(heap, block, NULL, count * size);
    }
    return block;
}

void *paged_resize(struct paged *heap, void *block, size_t size)
{
    ASSERT(size > 0);
    if (heap == NULL) {
        return memory_resize(block, size);
    }
    size_t room = block == NULL
                      ? 0
                      : class_bytes(((union block *)block - 1)->size_class) - sizeof(union block);
    if (size <= room) {
        return block;
    }
    void *larger = allocate_block(heap, size);
    if (larger != NULL) {
        fill(heap, larger, block, room);
        paged_free(heap, block);
    }
    return larger;
}

void paged_free(struct paged *heap, void *block)
{
    if (heap == NULL) {
        memory_free(block);
    } else if (block != NULL) {
        union block *header = (union block *)block - 1;
        size_t size_class = header->size_class;
        ASSERT(size_class < CLASSES);
        header->next_free = heap->free_blocks[size_class];
        heap->free_blocks[size_class] = header;
        paged_enforce_limit(heap);
    }
}

void paged_enforce_limit(struct paged *heap)
{
    if (heap != NULL) {
        resident_limit_enforce(heap->limit);
    }
}

enum conclave_code paged_failure(const struct paged *heap)
{
    return heap == NULL ? CONCLAVE_OK : heap->failure;
}
