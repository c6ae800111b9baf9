/* Opens texts in the user's editor. */
#ifndef CONCLAVE_EDITOR_H
#define CONCLAVE_EDITOR_H

#include "client/answer/scope.h"
#include "shell/terminal/output.h"

/* Returns the editor command: $VISUAL, $EDITOR, or vi. */
const char *editor_command(void);

/* Opens `text` in the editor, waits until the editor ends, and replaces `text` with the saved text,
 * in UTF-8 with LF line ends. Returns false with `problem` set if the editor could not be run or
 * failed, or if the saved text is not readable. `text` then stays unchanged.
 *
 * Meanwhile the text is in a temporary file (TMPDIR). After a failure a changed file is not
 * deleted, and `problem` names it. */
bool editor_edit(struct scope *scope, struct buffer *text, const char **problem) MUST_USE;

/* Likewise for a text that must not stay in any file. It is in a directory of its own, if possible
 * in memory. All files in there are overwritten and removed, also after a failure. */
bool editor_edit_private(struct scope *scope, struct buffer *text, const char **problem) MUST_USE;

/* Saves a text that could not be sent to FOLDER/unsent.md in the user's data directory, and prints
 * its path. Prints the text if it cannot be saved. */
void editor_keep(const struct output *output, const char *folder, struct slice text);

#endif
