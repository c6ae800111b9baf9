/* Reserves disk space for a growing file, so that later writes do not find the disk full.
 *
 * The file's contents and size do not change if the file system supports that (fallocate with
 * FALLOC_FL_KEEP_SIZE). Otherwise zeros are written after its end. Copy-on-write file systems
 * (btrfs, zfs) may report a full disk in spite of the reservation. Then the write itself fails.
 */
#ifndef BASE_FILE_SPACE_H
#define BASE_FILE_SPACE_H

#include <conclave/codes.h>
#include <stdint.h>

#include "common/base/assert.h"

/* The space reserved for an open file. Start with zeros. */
struct file_space {
    uint64_t end; /* the bytes before this offset have disk space */
};

/* Reserves disk space up to the offset `wanted`, and up to `ahead` bytes more if possible. Nobody
 * may write after the file's end meanwhile. Errors: DISK_FULL, IO. */
enum conclave_code file_space_reserve(struct file_space *space, int file, uint64_t wanted,
                                      uint64_t ahead) MUST_USE;

#endif
