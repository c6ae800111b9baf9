/* Reserves disk space for files. */
#include "common/base/file_space.h"

#include <errno.h>
#include <fcntl.h>
#include <stddef.h>
#include <sys/stat.h>
#include <unistd.h>

#define CHUNK_BYTES ((size_t)256 * 1024)

static int write_zeros(int file, uint64_t from, uint64_t to)
{
    static const uint8_t zeros[CHUNK_BYTES];
    while (from < to) {
        size_t size = to - from < CHUNK_BYTES ? (size_t)(to - from) : CHUNK_BYTES;
        ssize_t written = pwrite(file, zeros, size, (off_t)from);
        if (written < 0 && errno != EINTR) {
            return errno;
        }
        from += written > 0 ? (uint64_t)written : 0;
    }
    return 0;
}

static int write_behind_end(int file, uint64_t to)
{
    struct stat status;
    if (fstat(file, &status) != 0) {
        return errno;
    }
    return write_zeros(file, (uint64_t)status.st_size, to);
}

static int allocate_range(int file, uint64_t from, uint64_t to)
{
    int rv;
    do {
        rv = fallocate(file, FALLOC_FL_KEEP_SIZE, (off_t)from, (off_t)(to - from)) == 0 ? 0 : errno;
    } while (rv == EINTR);
    return rv == EOPNOTSUPP || rv == ENOSYS ? write_behind_end(file, to) : rv;
}

enum conclave_code file_space_reserve(struct file_space *space, int file, uint64_t wanted,
                                      uint64_t ahead)
{
    ASSERT(space != NULL && file >= 0 && wanted <= INT64_MAX - ahead);
    if (space->end >= wanted) {
        return CONCLAVE_OK;
    }
    uint64_t end = wanted + ahead;
    int rv = allocate_range(file, space->end, end);
    if (rv == ENOSPC || rv == EDQUOT) {
        end = wanted;
        rv = allocate_range(file, space->end, end);
    }
    if (rv != 0) {
        return rv == ENOSPC || rv == EDQUOT ? CONCLAVE_DISK_FULL : CONCLAVE_IO;
    }
    space->end = end;
    return CONCLAVE_OK;
}
