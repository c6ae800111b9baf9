/* `vote --why QUESTION=@FILE`: reads the rationale from a file.
 *
 * A rationale may itself begin with @, as in "@bob is right". Releases without @FILE accept any
 * such text, so @FILE is only read if the file exists. Otherwise the text itself is the rationale,
 * unless it is probably a file name: a single word with a dot or slash inside, or a name similar to
 * that of an existing file. */
#ifndef CONCLAVE_REASON_FILE_H
#define CONCLAVE_REASON_FILE_H

#include "common/base/buffer.h"
#include "shell/frame/cli.h"

enum reason_kind {
    REASON_TEXT,   /* the text itself */
    REASON_INPUT,  /* "@-": standard input */
    REASON_FILE,   /* a file that exists */
    REASON_MISTAKE /* probably the name of a file that does not exist */
};

/* Returns the kind of a rationale. Sets `near` to the name of a similar file, or to "". */
enum reason_kind reason_kind_of(struct scope *scope, const char *text, const char **near);

/* Reads the text of a file, or of standard input if `path` is "-". Removes white space at the end
 * and adds a NUL. Returns 0, or the exit status of an error that it has reported. */
int reason_read(struct cli *cli, const char *path, struct buffer *text) MUST_USE;

#endif
