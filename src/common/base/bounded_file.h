/* Reads files, pipes and devices that may be of any size, up to a limit.
 *
 * A regular file that is too large is refused by its size, before any of it is read. Other input is
 * read until it ends or exceeds the limit. Meanwhile only its first BOUNDED_FILE_MEMORY_BYTES are
 * kept in memory, and the rest goes to a temporary file. So input that is too large takes little
 * memory, even if the limit is high. docs/reference/LIMITS.md has the limits of all readers. */
#ifndef BASE_BOUNDED_FILE_H
#define BASE_BOUNDED_FILE_H

#include <stdio.h>
#include <sys/stat.h>

#include "common/base/buffer.h"
#include "common/base/file_owner.h"

#define BOUNDED_FILE_MEMORY_BYTES   (16u * 1024u * 1024u)
#define BOUNDED_FILE_SETTINGS_BYTES (1024u * 1024u) /* settings, certificates, a genesis */
#define BOUNDED_FILE_SIZE_BYTES     32u

/* Appends the rest of `file` to `contents`, which may grow to `limit` bytes. Returns TOO_LARGE,
 * NO_MEMORY, or IO with errno set. */
enum conclave_code bounded_file_read(FILE *file, size_t limit, struct buffer *contents) MUST_USE;

/* Replaces the bytes of `line` with the next line and its line feed, and puts a NUL behind them.
 * Returns NOT_FOUND at the end, TOO_LARGE at the buffer's limit, NO_MEMORY, or IO with errno
 * set. */
enum conclave_code bounded_file_read_line(FILE *file, struct buffer *line) MUST_USE;

/* Copies a small file into memory and opens the copy, for parsers that need a stream. Fills `info`
 * unless it is NULL. On failure returns NULL, with `code` set as by file_owner_code and the reason
 * in `why`. */
FILE *bounded_file_open(const char *path, size_t limit, struct stat *info, enum conclave_code *code,
                        char why[FILE_OWNER_TEXT_BYTES]) MUST_USE;

/* Formats a size for a message, and returns `text`: "256 MiB", "64 KiB", "1000 bytes". */
const char *bounded_file_size_text(size_t bytes, char text[BOUNDED_FILE_SIZE_BYTES]);

/* --- For callers that check a file piece by piece, before it is in memory --- */

struct bounded_file {
    FILE *file;
    struct buffer *contents;
    size_t limit, size; /* `size`: bytes read so far, also those not in memory */
    bool is_regular;
    /* Where the bytes that were read but not kept in memory can be read again, from `rest_offset`
     * on: `file` if it is regular, else a temporary file. NULL: all bytes are in memory. */
    FILE *rest;
    off_t rest_offset;
    enum conclave_code status; /* the first failure */
};

void bounded_file_begin(struct bounded_file *input, FILE *file, size_t limit,
                        struct buffer *contents);

/* Reads the next bytes into `piece`. Returns their number, or 0 at the end and after a failure. */
size_t bounded_file_next(struct bounded_file *input, uint8_t *piece, size_t size) MUST_USE;

/* Reads to the end, and leaves the whole file in `contents`. Errors are those of
 * bounded_file_read. */
enum conclave_code bounded_file_finish(struct bounded_file *input) MUST_USE;

/* Removes the temporary file. Leaves `file` open, and errno unchanged. */
void bounded_file_close(struct bounded_file *input);

#endif
