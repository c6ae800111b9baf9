/* Reads the text of a comment: from the command line, a file, or the user's editor. */
#ifndef CONCLAVE_COMMENT_TEXT_H
#define CONCLAVE_COMMENT_TEXT_H

#include "shell/frame/cli.h"

/* Sets `text` to the comment's text, which belongs to cli->scope: the command's second word, or the
 * contents of --file. Without both, opens the editor with the text `before`, and the note `about`
 * below it. Refuses an empty text and more than LIMIT_COMMENT_BYTES. Returns 0 or the exit status.
 */
int comment_text_read(struct cli *cli, const char *before, const char *about, const char **text)
    MUST_USE;

/* Likewise for another kind of text. */
struct text_kind {
    const char *name;
    unsigned most_bytes;
};
int comment_text_read_as(struct cli *cli, const struct text_kind *kind, const char *before,
                         const char *about, const char **text) MUST_USE;

/* Saves a text from the editor that could not be sent, and says where. Does nothing if the text
 * came from the command line or a file. */
void comment_text_keep(const struct cli *cli, struct slice text);

#endif
