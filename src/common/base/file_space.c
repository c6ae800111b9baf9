/* Reserves disk space for files. */
#include "common/base/file_space.h"

#include <errno.h>
#include <sys/stat.h>

#include "common/base/portable.h"

static int write_behind_end(int file, uint64_t to)
{
    struct stat status;
    if (fstat(file, &status) != 0) {
        return errno;
    }
    return portable_write_zeros(file, status.st_size, (off_t)to) ? 0 : errno;
}

static int allocate_range(int file, uint64_t from, uint64_t to)
{
    int rv;
    do {
        rv = portable_reserve(file, (off_t)from, (off_t)to) ? 0 : errno;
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
