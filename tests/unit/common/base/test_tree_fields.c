/* Flips every bit of every field that LMDB 0.9 relies on, and expects the tree walk to find it.
 * These fields are in the meta pages, in the heads and directories of pages, in the heads of nodes
 * and trees, and in the lists of free pages. The positions of the fields are written independently
 * from the structs MDB_meta, MDB_page, MDB_node and MDB_db of its mdb.c (0.9.24).
 *
 * LMDB never reads these fields:
 *
 * - In both meta pages: the page's own `lower` and `upper`, mm_address (only used with a fixed
 *   map),
 *   mm_mapsize (only used without mdb_env_set_mapsize, which we always call), and md_pad and mp_pad
 *   (only used with values of one fixed size, MDB_DUPFIXED).
 * - In the older meta page: the trees and the last page.
 * - The size of a list of free pages that has its own pages: LMDB uses the count in the list.
 *
 * Not tested here is the damage that a value's checksum finds: keys, values, the size of a value
 * with its own pages, and the lowest bit of the sizes in a node, which are rounded up to an even
 * number of bytes. See test_tree_file.c. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "common/base/tree_walk.h"
#include "common/kv/kv_lmdb.h"
#include "node/log/log_lmdb.h"
#include "support/scratch.h"

#define PAGE    4096u
#define NO_PAGE UINT64_MAX

/* The bytes of the data file, and a copy in memory in which bits are flipped. */
struct image {
    uint8_t *bytes;
    size_t size;
    int file;
    unsigned bits;
};

static uint64_t number_at(const uint8_t *bytes, size_t size)
{
    uint64_t number = 0;
    memcpy(&number, bytes, size);
    return number;
}

static void open_image(struct image *image, const char *directory)
{
    char path[SCRATCH_PATH_BYTES];
    struct stat info;
    scratch_join(path, directory, "data.mdb");
    int file = open(path, O_RDONLY | O_CLOEXEC);
    assert_true(file >= 0);
    assert_int_equal(fstat(file, &info), 0);
    *image = (struct image){.size = (size_t)info.st_size, .file = memfd_create("image", 0)};
    image->bytes = malloc(image->size);
    assert_non_null(image->bytes);
    assert_int_equal(pread(file, image->bytes, image->size, 0), image->size);
    assert_int_equal(pwrite(image->file, image->bytes, image->size, 0), image->size);
    assert_int_equal(close(file), 0);
}

static void close_image(struct image *image)
{
    assert_int_equal(close(image->file), 0);
    free(image->bytes);
}

static bool is_found(const struct image *image)
{
    struct tree_found found;
    enum conclave_code code = tree_walk_whole(image->file, false, &found);
    assert_true(code == CONCLAVE_OK || code == CONCLAVE_CORRUPT || code == CONCLAVE_IO);
    return code != CONCLAVE_OK || found.lost_pages > 0;
}

static void flip_from(struct image *image, size_t at, size_t first_bit, size_t size,
                      const char *field)
{
    for (size_t bit = first_bit; bit < 8 * size; bit++) {
        size_t byte = at + bit / 8;
        uint8_t flipped = image->bytes[byte] ^ (uint8_t)(1u << bit % 8);
        assert_int_equal(pwrite(image->file, &flipped, 1, (off_t)byte), 1);
        if (!is_found(image)) {
            fail_msg("%s: bit %zu of byte %zu is not found", field, bit % 8, byte);
        }
        assert_int_equal(pwrite(image->file, &image->bytes[byte], 1, (off_t)byte), 1);
        image->bits++;
    }
}

static void flip(struct image *image, size_t at, size_t size, const char *field)
{
    flip_from(image, at, 0, size, field);
}

/* Flips the bits of the meta pages. Returns the offset of the newer one. */
static size_t flip_metas(struct image *image)
{
    bool second = number_at(image->bytes + PAGE + 144, 8) > number_at(image->bytes + 144, 8);
    size_t newest = second ? PAGE : 0;
    for (size_t at = 0; at <= PAGE; at += PAGE) {
        flip(image, at, 8, "number of a meta page");
        flip(image, at + 10, 2, "flags of a meta page");
        flip(image, at + 16, 8, "mm_magic, mm_version");
        flip(image, at + 40, 4, "mm_psize");
        flip(image, at + 144, 8, "mm_txnid");
    }
    flip(image, newest + 44, 44, "tree of free pages");
    flip(image, newest + 92, 44, "main tree");
    flip(image, newest + 136, 8, "mm_last_pg");
    return newest;
}

static void flip_tree(struct image *image, size_t head, bool is_free_list);

static void flip_list(struct image *image, size_t at)
{
    flip(image, at, 8 * (1 + number_at(image->bytes + at, 8)), "list of free pages");
}

static void flip_leaf_node(struct image *image, size_t node, bool is_free_list)
{
    size_t flags = number_at(image->bytes + node + 4, 2);
    size_t value = node + 8 + number_at(image->bytes + node + 6, 2);
    if (flags == 1) {
        size_t big = number_at(image->bytes + value, 8) * PAGE;
        flip(image, node + 4, 2, "mn_flags");
        flip_from(image, node + 6, 1, 2, "mn_ksize");
        flip(image, value, 8, "number of a value's page");
        flip(image, big, 8, "number of a page of a value");
        flip(image, big + 10, 6, "flags and mp_pages of a value");
        value = big + 16;
    } else {
        flip_from(image, node, 1, 6, "mn_lo, mn_hi, mn_flags");
        flip_from(image, node + 6, 1, 2, "mn_ksize");
    }
    if (flags == 2) {
        flip(image, value + 4, 44, "head of a tree");
        flip_tree(image, value, false);
    }
    if (is_free_list) {
        flip_list(image, value);
    }
}

static void flip_page(struct image *image, size_t at, unsigned levels, bool is_free_list)
{
    size_t count = (number_at(image->bytes + at + 12, 2) - 16) / 2;
    flip(image, at, 8, "number of a page");
    flip(image, at + 10, 6, "mp_flags, mp_lower, mp_upper");
    flip(image, at + 16, 2 * count, "directory of a page");
    for (size_t i = 0; i < count; i++) {
        size_t node = at + number_at(image->bytes + at + 16 + 2 * i, 2);
        if (levels == 1) {
            flip_leaf_node(image, node, is_free_list);
        } else {
            flip(image, node, 8, "head of a branch's node");
            flip_page(image, number_at(image->bytes + node, 6) * PAGE, levels - 1, is_free_list);
        }
    }
}

static void flip_tree(struct image *image, size_t head, bool is_free_list)
{
    uint64_t root = number_at(image->bytes + head + 40, 8);
    if (root != NO_PAGE) {
        unsigned depth = (unsigned)number_at(image->bytes + head + 6, 2);
        flip_page(image, root * PAGE, depth, is_free_list);
    }
}

static void flip_all(const char *directory)
{
    struct image image;
    open_image(&image, directory);
    assert_false(is_found(&image));
    size_t newest = flip_metas(&image);
    flip_tree(&image, newest + 40, true);
    flip_tree(&image, newest + 88, false);
    assert_false(is_found(&image));
    print_message("%u bits of %zu pages\n", image.bits, image.size / PAGE);
    close_image(&image);
}

static void flip_metas_alone(const char *directory)
{
    struct image image;
    open_image(&image, directory);
    (void)flip_metas(&image);
    close_image(&image);
}

/* --- The files --- */

static void put_keys(struct kv *kv, unsigned first, unsigned count, size_t value_bytes)
{
    static const uint8_t value[9000] = {1, 2, 3};
    struct kv_transaction *transaction;
    char key[16];
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    for (unsigned i = first; i < first + count; i++) {
        (void)snprintf(key, sizeof key, "key-%05u", i);
        size_t size = i % 16 == 0 ? sizeof value : value_bytes;
        assert_int_equal(kv_put(transaction, slice_of_text(key), slice_of(value, size)),
                         CONCLAVE_OK);
    }
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
}

static void drop_keys(struct kv *kv, unsigned first, unsigned count)
{
    struct kv_transaction *transaction;
    char key[16];
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    for (unsigned i = first; i < first + count; i++) {
        (void)snprintf(key, sizeof key, "key-%05u", i);
        assert_int_equal(kv_remove(transaction, slice_of_text(key)), CONCLAVE_OK);
    }
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
}

/* Makes a store with branches, values that have their own pages, and several lists of free pages.
 * It has four commits in a row, because a flipped bit in the commit's number may select an older
 * commit, and the bits that do so depend on the number. */
static void test_a_state(void **state)
{
    (void)state;
    char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES];
    struct kv *kv;
    scratch_make(scratch);
    scratch_join(directory, scratch, "state");
    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    put_keys(kv, 0, 120, 300);
    for (unsigned i = 0; i < 4; i++) {
        put_keys(kv, 30 * i, 10, 200 + i);
        flip_metas_alone(directory);
    }
    flip_all(directory);
    kv_close(kv);
    scratch_remove(scratch);
}

/* A list of more than 509 free pages has its own page. */
static void test_a_long_free_list(void **state)
{
    (void)state;
    char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES];
    struct kv *kv;
    scratch_make(scratch);
    scratch_join(directory, scratch, "state");
    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    put_keys(kv, 0, 1100, 1900);
    drop_keys(kv, 2, 1090);
    flip_all(directory);
    kv_close(kv);
    scratch_remove(scratch);
}

static void test_a_log(void **state)
{
    (void)state;
    char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES];
    static const uint8_t data[6000] = {9};
    struct log *log;
    scratch_make(scratch);
    scratch_join(directory, scratch, "log");
    assert_int_equal(log_lmdb_open(directory, 0, &log), CONCLAVE_OK);
    flip_metas_alone(directory); /* the very first commit */
    for (unsigned i = 0; i < 40; i++) {
        const struct log_entry entry = {.term = 1,
                                        .type = LOG_ENTRY_COMMAND,
                                        .data = slice_of(data, i % 8 == 0 ? sizeof data : 500)};
        assert_int_equal(log_append(log, i + 1, &entry, 1), CONCLAVE_OK);
    }
    for (unsigned i = 0; i < 4; i++) {
        assert_int_equal(log_save_vote(log, (struct log_vote){.term = i + 2}), CONCLAVE_OK);
        flip_metas_alone(directory);
    }
    flip_all(directory);
    log_close(log);
    scratch_remove(scratch);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_state),
        cmocka_unit_test(test_a_long_free_list),
        cmocka_unit_test(test_a_log),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
