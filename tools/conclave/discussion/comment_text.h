/* Takes the text of a comment: from the command line, a file, or the user's editor. */
#ifndef CONCLAVE_COMMENT_TEXT_H
#define CONCLAVE_COMMENT_TEXT_H

#include "common/base/buffer.h"
#include "frame/cli.h"

/* Appends the text of the command to `text`, with a NUL. It is `word`, unless that is NULL, or the
 * contents of --file. Without both, opens the editor with the text `before` and a note `about` what
 * the comment is for. Refuses an empty text and more than LIMIT_COMMENT_BYTES. Returns 0 or the
 * exit status. */
int comment_text_take(struct cli *cli, const char *word, const char *before, const char *about,
                      struct buffer *text) MUST_USE;

/* Saves a text from the editor that could not be sent, and says where. Does nothing if the text
 * came from the command line or a file. */
void comment_text_keep(const struct cli *cli, const struct buffer *text);

#endif
