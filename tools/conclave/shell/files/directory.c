/* See directory.h. */
#include "shell/files/directory.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PATH_BYTES 4096u

static int by_bytes(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

bool directory_read(struct scope *scope, const char *path, bool (*is_wanted)(const char *name),
                    struct directory *directory)
{
    ASSERT(path != NULL && directory != NULL);
    struct dirent **entries = NULL;
    *directory = (struct directory){.count = 0};
    int count = scandir(path, &entries, NULL, by_bytes);
    if (count < 0) {
        return false;
    }
    directory->names = scope_allocate(scope, (size_t)count, sizeof *directory->names);
    bool is_complete = directory->names != NULL;
    for (int i = 0; i < count; i++) {
        if (is_complete && (is_wanted == NULL || is_wanted(entries[i]->d_name))) {
            const char *name = scope_copy(scope, slice_of_text(entries[i]->d_name));
            directory->names[directory->count++] = name;
            is_complete = name[0] != '\0';
        }
        free(entries[i]);
    }
    free(entries);
    if (!is_complete) {
        directory->count = 0;
        errno = ENOMEM;
    }
    return is_complete;
}

const char *directory_absolute_path(struct scope *scope, const char *path)
{
    char directory[PATH_MAX];
    if (path == NULL) {
        return NULL;
    }
    return path[0] == '/' || getcwd(directory, sizeof directory) == NULL
               ? scope_copy(scope, slice_of_text(path))
               : scope_format(scope, "%s/%s", directory, path);
}

bool directory_make_parents(const char *path)
{
    ASSERT(path != NULL);
    if (strlen(path) >= PATH_BYTES) {
        errno = ENAMETOOLONG;
        return false;
    }
    struct scope scope = {0};
    int cause = 0;
    for (size_t i = 0; cause == 0 && path[i] != '\0'; i++) {
        if (i > 0 && path[i] == '/' && mkdir(scope_copy(&scope, slice_of(path, i)), 0700) != 0 &&
            errno != EEXIST) {
            cause = scope.failed ? ENOMEM : errno;
        }
        scope_clear(&scope);
    }
    errno = cause;
    return cause == 0;
}
