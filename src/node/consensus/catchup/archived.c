/* Reports missing archive files. See the header. */
#include "node/consensus/catchup/archived.h"

#include <stdio.h>

#include "common/base/log_repeat.h"

#define FILE_NAME_BYTES 64u

void archived_log(struct replica *replica, uint64_t index)
{
    struct log_archive archive;
    if (log_archive_of(replica->config.log, index, &archive) != CONCLAVE_OK) {
        return;
    }
    char file[FILE_NAME_BYTES];
    (void)snprintf(file, sizeof file, LOG_ARCHIVE_NAME, archive.first, archive.last);
    LOG_REPEATING(LOGGER_WARN, archive.first,
                  "the archive file of a log entry is missing or cannot be read: put it back into "
                  "the data directory",
                  FIELD_U64("index", index), FIELD_TEXT("file", file));
}

void archived_error(struct replica *replica, uint64_t index, struct codec_error *error)
{
    struct log_archive archive;
    archived_log(replica, index);
    if (log_archive_of(replica->config.log, index, &archive) != CONCLAVE_OK) {
        codec_error_set(error, "entry %llu is archived", (unsigned long long)index);
        return;
    }
    codec_error_set(error,
                    "entry %llu is archived, and node %llu lacks the file: put " LOG_ARCHIVE_NAME
                    " back into its data directory",
                    (unsigned long long)index, (unsigned long long)replica->config.node_id,
                    archive.first, archive.last);
}
