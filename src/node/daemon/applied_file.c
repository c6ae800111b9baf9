/* See applied_file.h. */
#include "node/daemon/applied_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>
#include <xxhash.h>

/* The bytes of the file, in this machine's order, like LMDB's. */
struct stored {
    struct replica_position applied;
    uint64_t checksum;
};

static uint64_t checksum_of(struct replica_position applied)
{
    return XXH3_64bits(&applied, sizeof applied);
}

static enum conclave_code tolerate_full_disk(int error)
{
    return error == ENOSPC || error == EDQUOT ? CONCLAVE_OK : CONCLAVE_IO;
}

enum conclave_code applied_file_open(struct applied_file *file, const char *directory)
{
    ASSERT(file != NULL && directory != NULL);
    char path[PATH_MAX];
    struct stored stored;
    (void)snprintf(path, sizeof path, "%s/APPLIED", directory);
    int descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0640);
    *file = (struct applied_file){.is_open = descriptor >= 0, .descriptor = descriptor};
    if (!file->is_open) {
        return tolerate_full_disk(errno);
    }
    if (pread(descriptor, &stored, sizeof stored, 0) == (ssize_t)sizeof stored &&
        stored.checksum == checksum_of(stored.applied)) {
        file->saved = stored.applied;
    }
    return CONCLAVE_OK;
}

enum conclave_code applied_file_save(struct applied_file *file, struct replica_position applied)
{
    if (!file->is_open || applied.index <= file->saved.index) {
        return CONCLAVE_OK;
    }
    const struct stored stored = {.applied = applied, .checksum = checksum_of(applied)};
    ssize_t size = pwrite(file->descriptor, &stored, sizeof stored, 0);
    if (size == (ssize_t)sizeof stored) {
        file->saved = applied;
    }
    return size < 0 ? tolerate_full_disk(errno) : CONCLAVE_OK;
}

void applied_file_close(struct applied_file *file)
{
    if (file->is_open) {
        (void)close(file->descriptor);
    }
    file->is_open = false;
}
