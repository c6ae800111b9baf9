/* Writes a large file as a stream, for exports and backups.
 *
 * The file gets its name only when it is complete (common/base/whole_file.h). An error or a signal
 * leaves no unfinished file, and an existing file of that name stays.
 *
 * The data is synced in small steps and then dropped from the page cache. A node on the same disk
 * would otherwise wait for hundreds of megabytes in its next fsync, and lose its cached state. */
#ifndef CONCLAVE_OUT_STREAM_H
#define CONCLAVE_OUT_STREAM_H

#include "proof/backup/backup_file.h"
#include "common/base/whole_file.h"
#include "shell/frame/cli.h"

struct out_stream {
    FILE *file;               /* write to this; NULL: closed */
    struct backup_hash *hash; /* gets the bytes when they are flushed; may be NULL */
    uint64_t size_bytes;

    struct whole_file whole;
    uint64_t synced_bytes;
    int error; /* errno of the first failed write; 0: none */
    char buffer[64u * 1024u];
};

/* These functions return 0, or the exit status of an error that they have reported. */

/* Starts a file. `path` must outlive the stream. One stream can be open at a time. */
int out_stream_open(struct cli *cli, struct out_stream *out, const char *path, mode_t mode)
    MUST_USE;

/* Flushes the stream, and reports any write error so far. */
int out_stream_flush(struct cli *cli, struct out_stream *out) MUST_USE;

/* Syncs the file and gives it its name. */
int out_stream_commit(struct cli *cli, struct out_stream *out, enum whole_file_place place)
    MUST_USE;

/* Closes the stream, also after a failed out_stream_open. Removes a file that was not committed. */
void out_stream_close(struct out_stream *out);

#endif
