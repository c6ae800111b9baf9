/* Tests the heap in a temporary file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/resource.h>

#include "common/base/paged.h"

#define BLOCKS 600u

static void expect_filled(const uint8_t *block, size_t size, uint8_t byte)
{
    assert_non_null(block);
    assert_int_equal((uintptr_t)block % 8, 0);
    assert_int_equal(block[0], byte);
    assert_int_equal(memcmp(block, block + 1, size - 1), 0);
}

/* The sizes are around the borders of the classes, and beyond a segment. */
static size_t size_of(unsigned i)
{
    return i == BLOCKS - 1 ? 3000000 : i < 300 ? i + 1 : i < 350 ? 700 + i : 4000 + i * i / 8;
}

static void check_blocks(struct paged *heap)
{
    uint8_t *blocks[BLOCKS];
    for (unsigned round = 0; round < 2; round++) { /* the second one gets used blocks */
        for (unsigned i = 0; i < BLOCKS; i++) {
            blocks[i] = paged_allocate(heap, 1, size_of(i));
            expect_filled(blocks[i], size_of(i), 0);
            memset(blocks[i], (uint8_t)i, size_of(i));
        }
        for (unsigned i = 0; i < BLOCKS; i++) {
            blocks[i] = paged_resize(heap, blocks[i], 2 * size_of(i));
            expect_filled(blocks[i], size_of(i), (uint8_t)i);
            memset(blocks[i], (uint8_t)~i, 2 * size_of(i));
        }
        for (unsigned i = 0; i < BLOCKS; i++) {
            expect_filled(blocks[i], 2 * size_of(i), (uint8_t)~i);
            paged_free(heap, blocks[i]);
        }
    }
    assert_int_equal(paged_failure(heap), CONCLAVE_OK);
}

/* With a limit of 0, the pages are unmapped again and again. */
static void blocks_keep_their_contents(void **state)
{
    (void)state;
    struct resident_limit limit;
    resident_limit_open(&limit, 0);
    struct paged *heap = paged_open("/tmp", &limit);
    assert_non_null(heap);
    check_blocks(heap);
    check_blocks(NULL);
    paged_close(heap);
    resident_limit_close(&limit);
}

static void a_file_that_cannot_grow_is_reported(void **state)
{
    (void)state;
    struct rlimit usual;
    assert_null(paged_open("/dev/null/missing", NULL));
    assert_int_equal(errno, ENOTDIR);
    struct paged *heap = paged_open("/tmp", NULL);
    uint8_t *block = paged_allocate(heap, 100, 1);
    assert_null(paged_allocate(heap, SIZE_MAX / 2, 4));
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &usual), 0);
    assert_true(signal(SIGXFSZ, SIG_IGN) != SIG_ERR);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){2000000, usual.rlim_max}), 0);
    void *larger = paged_resize(heap, block, 3000000);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &usual), 0);
    assert_null(larger);
    expect_filled(block, 100, 0);
    assert_int_equal(paged_failure(heap), CONCLAVE_IO);
    paged_close(heap);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(blocks_keep_their_contents),
        cmocka_unit_test(a_file_that_cannot_grow_is_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
