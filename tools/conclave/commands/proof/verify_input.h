/* Reads the lines of an export from a file, an incremental backup or a pipe, in bounded memory. */
#ifndef CONCLAVE_VERIFY_INPUT_H
#define CONCLAVE_VERIFY_INPUT_H

#include "proof/backup/backup_source.h"
#include "common/base/buffer.h"

/* A line reader. Its buffer is limited to BACKUP_LINE_BYTES_MAX and one more read. */
struct verify_input {
    struct backup_source source;
    struct buffer bytes;
    /* the next line begins at `start` in `bytes`, and has no newline before `searched` */
    size_t start, searched;
    bool ended;
    int cause; /* errno of a failed read */
};

/* Opens a file or directory, or standard input for "-". Errors are those of backup_source_open. The
 * caller closes the input, also after an error. */
enum conclave_code verify_input_open(struct verify_input *input, const char *path) MUST_USE;
void verify_input_close(struct verify_input *input);

/* Reads the next line with its newline, which the last line may lack. `line` is valid until the
 * next call. Errors: NOT_FOUND at the end; TOO_LARGE; NO_MEMORY; IO, with errno set for
 * backup_source_failure. */
enum conclave_code verify_input_next(struct verify_input *input, struct slice *line) MUST_USE;

#endif
