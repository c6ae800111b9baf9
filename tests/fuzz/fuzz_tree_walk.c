/* Fuzzes src/common/base/tree_walk.h: for any data file, the walk ends, reads only the file's
 * pages, and gives the same result twice.
 *
 * The input is the file, with pages of 512 bytes. The harness corrects the head of each page, so
 * that the fuzzer reaches the trees.
 *
 * fuzz: -max_len=24576
 */
#include "common/base/tree_walk.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/tree_meta.h"
#include "fuzz/harness.h"
#include "common/kv/kv_lmdb.h"

#define PAGE 512u

static int file;

void fuzz_open(void)
{
    static struct fuzz_file memory;
    fuzz_file_open(&memory);
    file = memory.descriptor;
}

/* Writes the input over a file made by LMDB, without changing the heads of its pages. */
void fuzz_run(struct slice input)
{
    ASSERT(ftruncate(file, 0) == 0 && tree_meta_make(file, PAGE) == CONCLAVE_OK);
    for (uint64_t number = 0; input.size > 0; number++) {
        struct slice page = fuzz_take_bytes(&input, PAGE);
        /* keeps the number, flags, magic, version and page size */
        size_t kept = number < 2 ? 44 : 0;
        off_t at = (off_t)(number * PAGE);
        if (page.size > kept) {
            size_t size = page.size - kept;
            ASSERT(pwrite(file, page.data + kept, size, at + (off_t)kept) == (ssize_t)size);
        }
        if (number >= 2) {
            ASSERT(pwrite(file, &number, sizeof number, at) == (ssize_t)sizeof number);
        }
    }
    struct tree_found found, again;
    enum conclave_code code = tree_walk_whole(file, false, &found);
    ASSERT(code == CONCLAVE_OK || code == CONCLAVE_CORRUPT || code == CONCLAVE_IO);
    ASSERT(tree_walk_whole(file, false, &again) == code);
    ASSERT(again.lost_pages == found.lost_pages);
}

static void put(struct kv *kv, unsigned first, size_t value_bytes)
{
    static const uint8_t value[1500];
    struct kv_transaction *transaction;
    char key[16];
    ASSERT(kv_begin(kv, true, &transaction) == CONCLAVE_OK);
    for (unsigned i = first; i < first + 20; i++) {
        ASSERT(snprintf(key, sizeof key, "key-%05u", i) > 0);
        ASSERT(kv_put(transaction, slice_of_text(key),
                      slice_of(value, i % 10 == 0 ? sizeof value : value_bytes)) == CONCLAVE_OK);
    }
    ASSERT(kv_commit(transaction) == CONCLAVE_OK);
}

/* The seeds are stores written by LMDB with pages of the same size. */
void fuzz_seeds(void)
{
    for (unsigned commits = 1; commits < 5; commits++) {
        char path[] = "/tmp/conclave-fuzz-XXXXXX", data[64], lock[64], name[16];
        struct kv *kv;
        struct stat status;
        ASSERT(mkdtemp(path) != NULL);
        ASSERT(snprintf(data, sizeof data, "%s/data.mdb", path) > 0);
        ASSERT(snprintf(lock, sizeof lock, "%s/lock.mdb", path) > 0);
        int made = open(data, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
        ASSERT(made >= 0 && tree_meta_make(made, PAGE) == CONCLAVE_OK);
        ASSERT(kv_lmdb_open(path, 0, &kv) == CONCLAVE_OK);
        for (unsigned i = 0; i < commits; i++) {
            put(kv, 10 * (i % 2), 20 + 10 * i);
        }
        kv_close(kv);
        ASSERT(fstat(made, &status) == 0);
        uint8_t *bytes = malloc((size_t)status.st_size);
        ASSERT(bytes != NULL && pread(made, bytes, (size_t)status.st_size, 0) == status.st_size);
        ASSERT(snprintf(name, sizeof name, "store-%u", commits) > 0);
        fuzz_seed(name, slice_of(bytes, (size_t)status.st_size));
        free(bytes);
        ASSERT(close(made) == 0 && unlink(data) == 0 && unlink(lock) == 0 && rmdir(path) == 0);
    }
}
