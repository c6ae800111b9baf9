/* Detects whether the kernel's page cache still has the unsynced writes to a file.
 *
 * Unsynced writes survive the end of a process, in the page cache. They are lost in three cases:
 * the machine stops, the volume is unmounted and mounted again, or the disk reports an error when
 * the kernel writes them back. In the last case the kernel drops the pages, and later reads return
 * the old data from the disk.
 *
 * The first two cases remove the file's inode from memory, and with it a mark that this code has
 * set: the write hint of fcntl(2), F_SET_RW_HINT, which Linux stores only in the inode in memory.
 * For the third case, the kernel keeps an error in the inode until it was reported.
 */
#ifndef BASE_FILE_CACHE_H
#define BASE_FILE_CACHE_H

#include <stdbool.h>

#include "common/base/assert.h"

/* Marks an open file. Returns false if the kernel does not support it. */
bool file_cache_mark(int file);

/* Returns true if the inode has stayed in memory since it was marked. */
bool file_cache_is_marked(int file) MUST_USE;

/* Returns true if a write-back has failed since the file was opened, or earlier without being
 * reported. Waits for write-backs in progress, but does not start any. */
bool file_cache_lost_writes(int file) MUST_USE;

#endif
