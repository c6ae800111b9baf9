/* The two meta pages of an LMDB 0.9 data file (struct MDB_meta in mdb.c), which have the roots of
 * its trees. Only for tree_walk.c and tree_file.c.
 *
 * Transactions write them alternately: transaction n writes page n mod 2, and leaves the other page
 * as transaction n - 1 wrote it. LMDB uses the page with the greater transaction number. So a
 * flipped bit in that number can bring back the previous commit, which is valid by itself. The list
 * of free pages reveals this, because transaction n stores the pages that it freed under the key n.
 */
#ifndef BASE_TREE_META_H
#define BASE_TREE_META_H

#include <conclave/codes.h>

#include "common/base/assert.h"
#include "common/base/tree_page.h"

#define TREE_META_BYTES 152u

struct tree_meta {
    uint64_t page_bytes;
    struct tree free_list, main;
    uint64_t last_page; /* last page ever allocated */
    uint64_t transaction;
};

/* Writes both pages for an empty file with this page size. Errors: IO, DISK_FULL. */
enum conclave_code tree_meta_make(int file, uint32_t page_bytes) MUST_USE;

/* Reads LMDB's two meta pages. Returns CORRUPT if one is invalid, or their page sizes differ. Other
 * errors: IO. */
enum conclave_code tree_meta_load(int file, struct tree_meta metas[2]) MUST_USE;

/* Finds the meta page that LMDB will use. Nobody may write to the file. Returns CORRUPT if the
 * transactions of the two pages are not consecutive, or a page does not belong to its transaction.
 * Other errors: IO, NO_MEMORY. */
enum conclave_code tree_meta_find_newest(int file, const struct tree_meta metas[2],
                                         const struct tree_meta **newest) MUST_USE;

#endif
