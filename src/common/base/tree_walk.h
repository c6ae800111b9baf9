/* Checks the B-trees of an LMDB 0.9 data file, with our own code.
 *
 * LMDB does not verify its pages. A flipped bit may crash the process, or hide a part of the data.
 * So this code checks everything that LMDB relies on: each page must have the right number, be
 * valid by itself, be in order with its neighbours and have exactly one reference, and the trees
 * must have as many pages and entries as their headers say. Values are not checked, because they
 * have their own checksums.
 *
 * A file without writers is checked at once. An open file is checked in parts: each part reads the
 * whole list of free pages, and some leaves with all pages above them, in a read transaction of its
 * own. LMDB does not reuse the pages of a snapshot while a transaction reads it, so one long
 * transaction would make the file grow. Between two parts everything may change; the next part
 * continues after the last key of the previous one. A page that is damaged when its part is checked
 * is always found.
 *
 * mdb.c of LMDB 0.9 defines the format (struct MDB_page, MDB_node, MDB_db, MDB_meta). This code
 * needs a 64-bit little-endian machine.
 */
#ifndef BASE_TREE_WALK_H
#define BASE_TREE_WALK_H

#include <conclave/codes.h>
#include <stdint.h>

#include "common/base/assert.h"

/* A tree is large if it has more leaves, or more pages of long values, than this. That is 16 MB,
 * which take a tenth of a second to read from a disk. */
#define TREE_WALK_LARGE_PAGES 4096u

struct tree_found {
    bool has_large; /* a tree exceeds TREE_WALK_LARGE_PAGES */
    /* The number of leaked pages: neither in a tree nor free, so LMDB never uses them again. A
     * flipped bit in a list of free pages or in the number of the last page causes such a leak, and
     * does no other harm. 0 if leaves were skipped. */
    uint64_t lost_pages;
};

/* Checks a whole file that has no writers. With `skips_large`, skips the leaves and long values of
 * large trees. Errors: CORRUPT, IO, NO_MEMORY. */
enum conclave_code tree_walk_whole(int file, bool skips_large, struct tree_found *found) MUST_USE;

/* Returns the progress of tree_walk_whole in per cent, 0 while it does not run. Any thread may call
 * it. */
unsigned tree_walk_percent(void);

#define TREE_KEY_BYTES 511u /* LMDB's maximum key size */
struct tree_key {
    size_t size; /* 0: before all keys */
    uint8_t bytes[TREE_KEY_BYTES];
};

/* The position at which the next call of tree_walk_part continues. Start with zeros. */
struct tree_place {
    struct tree_key main; /* the main tree is checked up to this key */
    /* If `is_within` is set, the tree stored under `main` is checked only up to this key. */
    struct tree_key sub;
    bool is_within;
};

/* A store that LMDB has open. */
struct tree_store {
    int file;
    /* Renews the read transaction, and returns the id of its snapshot (mdb_txn_id). */
    enum conclave_code (*renew)(void *context, uint64_t *snapshot);
    void *context;
};

/* Checks the next part within the store's read transaction. Sets `bytes` to the number of bytes
 * read. Returns OK if more remains, NOT_FOUND after the last part, and BUSY if concurrent commits
 * kept it from reading the meta page; then try again. Other errors: CORRUPT, IO, NO_MEMORY, and
 * those of `renew`. */
enum conclave_code tree_walk_part(const struct tree_store *store, struct tree_place *place,
                                  uint64_t *bytes) MUST_USE;

#endif
