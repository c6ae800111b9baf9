/* A small text file whose last line is the hash of the lines before ("sha256 <hex>"). It has a copy
 * (mirrored_file.h). */
#ifndef DAEMON_CHECKSUM_FILE_H
#define DAEMON_CHECKSUM_FILE_H

#include "common/base/buffer.h"

#define CHECKSUM_FILE_BYTES_MAX (128u * 1024u) /* enough for a line for each node id */

/* Writes the file durably. `lines` end with a newline and contain no NUL bytes. Any thread may call
 * it, but only one at a time for a file. Errors: IO, DISK_FULL, NO_MEMORY; `*why` is an errno, or
 * 0. */
enum conclave_code checksum_file_write(const char *path, struct slice lines, int *why) MUST_USE;

/* Reads the file into `text`, without its checksum line, and appends a NUL. Errors: NOT_FOUND;
 * CORRUPT if both copies are damaged; IO, with `*why`. */
enum conclave_code checksum_file_read(const char *path, char text[CHECKSUM_FILE_BYTES_MAX],
                                      int *why) MUST_USE;

#endif
