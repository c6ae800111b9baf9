/* See the header. */
#include "common/base/file_cache.h"

#include <errno.h>
#include <fcntl.h>
#include <stdint.h>

/* The write hint that marks a file. It tells the disk that the data has a short lifetime. That is
 * true, because the file's pages are often overwritten. */
#define MARK RWH_WRITE_LIFE_SHORT

bool file_cache_mark(int file)
{
    ASSERT(file >= 0);
    uint64_t hint = MARK;
    return fcntl(file, F_SET_RW_HINT, &hint) == 0 && file_cache_is_marked(file);
}

bool file_cache_is_marked(int file)
{
    ASSERT(file >= 0);
    uint64_t hint = 0;
    return fcntl(file, F_GET_RW_HINT, &hint) == 0 && hint == MARK;
}

bool file_cache_lost_writes(int file)
{
    ASSERT(file >= 0);
    int rv;
    do {
        rv = sync_file_range(file, 0, 0, SYNC_FILE_RANGE_WAIT_BEFORE) == 0 ? 0 : errno;
    } while (rv == EINTR);
    return rv == EIO || rv == ENOSPC || rv == EDQUOT;
}
