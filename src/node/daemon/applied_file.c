/* See applied_file.h. */
#include "node/daemon/applied_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <xxhash.h>

#include "common/base/logger.h"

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

static int open_in(const char *directory, int flags)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/APPLIED", directory);
    return open(path, flags | O_CLOEXEC, 0640);
}

struct replica_position applied_file_read(const char *directory)
{
    const struct replica_position none = {0};
    struct stored stored;
    int descriptor = open_in(directory, O_RDONLY);
    if (descriptor < 0) {
        return none;
    }
    bool is_whole = read(descriptor, &stored, sizeof stored) == (ssize_t)sizeof stored;
    (void)close(descriptor);
    return is_whole && stored.checksum == checksum_of(stored.applied) ? stored.applied : none;
}

enum conclave_code applied_file_open(struct applied_file *file, const char *directory)
{
    ASSERT(file != NULL && directory != NULL);
    file->saved = applied_file_read(directory);
    /* A write to a part of an unreadable block would fail, so truncate a damaged file. */
    file->descriptor = open_in(directory, O_RDWR | O_CREAT | (file->saved.index > 0 ? 0 : O_TRUNC));
    file->is_open = file->descriptor >= 0;
    if (file->is_open) {
        return CONCLAVE_OK;
    }
    const int error = errno;
    LOG_WARN("cannot open state/APPLIED", FIELD_TEXT("why", strerror(error)));
    return tolerate_full_disk(error);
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
