/* Explains why this process may not open a file, and gives files created by root to the user of a
 * service.
 *
 * A daemon that was once started by root leaves files that its own user cannot open. The message
 * "Permission denied" alone does not say which file or directory is the reason.
 */
#ifndef BASE_FILE_OWNER_H
#define BASE_FILE_OWNER_H

#include <conclave/codes.h>
#include <stddef.h>

#include "common/base/assert.h"

#define FILE_OWNER_TEXT_BYTES 1024u

/* Returns strerror(error). For EACCES, returns a longer explanation in `text`: the owner of the
 * file at `path` or of the directory that denies access, and the command that grants access. */
const char *file_owner_why(const char *path, int error, char text[FILE_OWNER_TEXT_BYTES]);

/* Like file_owner_why for EACCES, but suggests a command that changes the directory `tree` and
 * everything in it. */
const char *file_owner_why_in(const char *tree, const char *path, char text[FILE_OWNER_TEXT_BYTES]);

/* Classifies an errno of opening a file. Returns CONFIG if trying again does not help, because the
 * file is missing or this process may not open it. Returns IO for other errors, such as EMFILE,
 * ENOSPC and EIO. */
enum conclave_code file_owner_code(int error);

/* If the process runs as root, changes the owner of a file from root to the owner of the directory
 * `like`. `name` is looked up in the open directory `folder`, or is "" for the open file `folder`
 * itself. Skips symbolic links, files with several hard links, and missing files. Returns false,
 * with errno set, if the owner could not be changed. */
bool file_owner_follow(int folder, const char *name, const char *like) MUST_USE;

#endif
