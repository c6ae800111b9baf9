/* Lists the names in a directory, and makes paths independent of the working directory. */
#ifndef CONCLAVE_DIRECTORY_H
#define CONCLAVE_DIRECTORY_H

#include "client/answer/scope.h"

struct directory {
    const char **names; /* in byte order, so that the order does not depend on the locale */
    size_t count;
};

/* Reads the names for which `is_wanted` returns true (NULL: all, also "." and ".."). The scope owns
 * them. On failure returns false with errno set, and the list is empty. */
bool directory_read(struct scope *scope, const char *path, bool (*is_wanted)(const char *name),
                    struct directory *directory) MUST_USE;

/* Returns whether a path ends with `extension`, such as ".csv", in any letter case. */
bool directory_has_extension(const char *path, const char *extension);

/* Returns a copy of a path that also holds in another directory, or NULL for NULL. Keeps symbolic
 * links, whose targets change when a program or a certificate is renewed. */
const char *directory_absolute_path(struct scope *scope, const char *path);

/* Creates the missing parent directories of `path` with mode 0700. Returns false with errno set on
 * failure. */
bool directory_make_parents(const char *path);

/* Makes a private directory that is removed with its contents when the scope is cleared, or when
 * the process ends in any way. Returns its absolute path, or NULL with errno set. */
const char *directory_make_temporary(struct scope *scope);

#endif
