/* The diff of one file, as hunks of the unified format (POSIX, diff -u).
 *
 * The hunks have no file names, and no text after "@@ ... @@", because nothing could prove that.
 * The file's contents must have been read. */
#ifndef CONCLAVE_CHANGE_HUNKS_H
#define CONCLAVE_CHANGE_HUNKS_H

#include "commands/change/git.h"

/* Sets `hunks` to the file's diff, which is "" if the contents are the same, and nullptr if no text
 * can show it. Returns 0 or the exit status. */
[[nodiscard]] int hunks_make(const struct git *git, const struct git_file *file,
                             const char **hunks);

/* Returns whether the hunks, applied to the file's old contents, give its new ones, and have true
 * line numbers and three lines of context. Any such diff will do, because versions of git differ.
 */
bool hunks_are_true(struct scope *scope, const struct git_file *file, const char *hunks);

#endif
