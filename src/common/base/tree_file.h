/* Checks the B-trees of an LMDB data file before LMDB opens it, because LMDB does not verify its
 * pages. tree_walk.h explains the check.
 *
 * Nearly all pages of a large tree are at the bottom: leaves and long values. Ten million ballots
 * are 7 GB, which take seconds to read. So the upper levels are always checked, and the bottom of a
 * large tree only in these cases:
 * - The last three processes died within a minute of opening the file, so it may be damaged.
 * - Damage was found or suspected before.
 *
 * If the leaves are skipped, one kind of damage to the upper levels goes unnoticed: a changed key
 * that still sorts between its neighbours, but hides entries below it. The stores notice that when
 * they look for such an entry. The scrub checks the whole file step by step while the store is open
 * (node/daemon/scrub.h).
 */
#ifndef BASE_TREE_FILE_H
#define BASE_TREE_FILE_H

#include <conclave/codes.h>

#include "common/base/tree_walk.h"

#define TREE_FILE_NAME "data.mdb"
/* A marker file that exists beside a large data file while that is open. Its modification time is
 * the time of the opening. */
#define TREE_FILE_MARK "OPENED"

/* The page size of new files. LMDB's default is the machine's page size. With larger pages than
 * this, LMDB refuses some valid writes (MDB_PAGE_FULL): mdb_page_split divides a page of 32 or more
 * nodes by node count, not by size. If nearly all bytes end up in one half, a new node of up to a
 * sixteenth of the page may not fit there. With 4,096 bytes the smaller half always has enough
 * space. Existing files with other page sizes are opened as they are. */
#define TREE_FILE_PAGE_BYTES 4096u

/* Checks the data file in an open directory. Creates an empty one if there is none. Errors:
 * CORRUPT, IO, DISK_FULL, NO_MEMORY. */
enum conclave_code tree_file_prepare(int folder) MUST_USE;

/* Records that LMDB is about to close the file normally. */
void tree_file_closes(const char *directory);

/* Checks the next part of a file that LMDB has open, like tree_walk_part. After CORRUPT the next
 * opening checks the whole file, even if this process closes it normally. */
enum conclave_code tree_file_check_part(const char *directory, const struct tree_store *store,
                                        struct tree_place *place, uint64_t *bytes) MUST_USE;

#endif
