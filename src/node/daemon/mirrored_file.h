/* A small file with a copy: `path` and `path`.new. The reader checks which of them is valid. An
 * invalid one is rebuilt from the other.
 *
 * A write overwrites and syncs the copy, exchanges the two files, and then overwrites the new copy.
 * Both files keep their disk space, so a write succeeds on a full disk. After a crash, `path` has
 * the old or the new contents. The copy may have either too, or be partly written.
 */
#ifndef DAEMON_MIRRORED_FILE_H
#define DAEMON_MIRRORED_FILE_H

#include <conclave/codes.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

#define MIRRORED_FILE_PATH_BYTES 560u

/* Writes the file durably. Any thread may call it, but only one at a time for a file. Errors: IO,
 * DISK_FULL; `*why` is then an errno. */
enum conclave_code mirrored_file_write(const char *path, struct slice bytes, int *why) MUST_USE;

/* Reads the first valid copy. It must be shorter than `capacity`; a NUL is added. Logs an invalid
 * copy, and rebuilds it if possible. Errors: NOT_FOUND if there is none; CORRUPT if neither is
 * valid; IO, with `*why`. */
enum conclave_code mirrored_file_read(const char *path,
                                      bool (*valid)(void *context, struct slice bytes),
                                      void *context, uint8_t *bytes, size_t capacity, size_t *size,
                                      int *why) MUST_USE;

#endif
