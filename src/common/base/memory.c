/* Allocates memory, with a counter that makes one allocation fail. */
#include "common/base/memory.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/portable.h"

static uint64_t fault_countdown; /* 0: no fault is planned */
static int fault_hit;
static bool wipes;

int memory_fault_next(void)
{
    if (__builtin_expect(fault_countdown == 0, 1)) {
        return 0;
    }
    fault_countdown--;
    if (fault_countdown > 0) {
        return 0;
    }
    fault_hit = 1;
    return 1;
}

void *memory_allocate(size_t size)
{
    ASSERT(size > 0);
    return memory_fault_next() ? NULL : malloc(size);
}

void *memory_allocate_zeroed(size_t count, size_t size)
{
    ASSERT(count > 0 && size > 0);
    if (count > SIZE_MAX / size) {
        return NULL;
    }
    return memory_fault_next() ? NULL : calloc(count, size);
}

void memory_wipe_when_freed(void)
{
    wipes = true;
}

/* Replaces realloc, which may move the bytes without wiping their old place. */
static void *move(void *data, size_t size)
{
    size_t old_size = portable_block_bytes(data);
    void *moved = memory_allocate(size);
    if (moved != NULL) {
        memcpy(moved, data, old_size < size ? old_size : size);
        memory_free(data);
    }
    return moved;
}

void *memory_resize(void *data, size_t size)
{
    ASSERT(size > 0);
    if (wipes && data != NULL) {
        return move(data, size);
    }
    return memory_fault_next() ? NULL : realloc(data, size);
}

void memory_free(void *data)
{
    if (wipes && data != NULL) {
        sodium_memzero(data, portable_block_bytes(data));
    }
    free(data);
}

void memory_fault_arm(uint64_t countdown)
{
    fault_countdown = countdown;
    fault_hit = 0;
}

int memory_fault_hit(void)
{
    return fault_hit;
}
