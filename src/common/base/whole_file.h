/* Writes files as a whole: a file gets its name only when it is complete and synced. After a crash,
 * and for concurrent readers, there is either the old file or the new one, never a part.
 *
 * Until then the file has no name (O_TMPFILE), so the kernel removes it however the process ends.
 * It has the temporary name PATH.<16 hexadecimal digits>.partial in two cases: from the start on
 * systems without O_TMPFILE, such as NFS or macOS, and for a moment before it replaces another
 * file. A process that is killed then leaves that file.
 */
#ifndef BASE_WHOLE_FILE_H
#define BASE_WHOLE_FILE_H

#include <limits.h>
#include <sys/types.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

enum whole_file_place {
    WHOLE_FILE_NEW,     /* fails with EEXIST if the file exists */
    WHOLE_FILE_REPLACE, /* replaces an existing file */
    /* Replaces an existing file, but does not sync it, so that the caller can sync many files
     * together. A power failure before that may leave an empty file. */
    WHOLE_FILE_REPLACE_UNSYNCED
};

/* Writes a file durably, except with WHOLE_FILE_REPLACE_UNSYNCED. `mode` is subject to the umask.
 * Terminating signals are blocked during the call. Returns false on failure, with errno set. */
bool whole_file_write(const char *path, struct slice bytes, mode_t mode,
                      enum whole_file_place place) MUST_USE;

/* Renames a file within its directory, durably. Replaces an existing file. Returns false on
 * failure, with errno set. */
bool whole_file_move(const char *from, const char *to) MUST_USE;

/* --- Files that are written in pieces. Functions return false on failure, with errno set. --- */

struct whole_file {
    int fd;                   /* for reading and writing; -1: closed */
    const char *path;         /* owned by the caller */
    char temporary[PATH_MAX]; /* "": the file has no temporary name */
};

bool whole_file_open(struct whole_file *file, const char *path, mode_t mode) MUST_USE;
bool whole_file_append(const struct whole_file *file, struct slice bytes) MUST_USE;

/* Syncs the file and gives it its name. */
bool whole_file_commit(struct whole_file *file, enum whole_file_place place) MUST_USE;

/* Closes the file, and removes it unless it was committed. Leaves errno unchanged. */
void whole_file_close(struct whole_file *file);

/* Removes the temporary files for `path` that killed processes have left. Those of running
 * processes are locked, and stay. */
void whole_file_remove_abandoned(const char *path);

#endif
