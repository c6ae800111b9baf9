/* See private_library.h. */
#include "common/base/private_library.h"

#include <dlfcn.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/portable.h"

/* The owners of the program's directory `bin` and of its parent can replace the program. */
static bool is_trusted(const struct stat *file, const struct stat *bin, const struct stat *parent)
{
    bool shares_group = file->st_gid == bin->st_gid && (bin->st_mode & S_IWGRP) != 0;
    mode_t forbidden = shares_group ? S_IWOTH : S_IWOTH | S_IWGRP;
    return !S_ISLNK(file->st_mode) && (file->st_mode & forbidden) == 0 &&
           (file->st_uid == 0 || file->st_uid == bin->st_uid || file->st_uid == parent->st_uid);
}

bool private_library_open(const char *name, char problem[LIBRARY_PROBLEM_BYTES])
{
    const char *const steps[] = {"lib", "conclave", name};
    char path[PATH_MAX + NAME_MAX];
    struct stat bin, parent, file;
    /* Only Linux names the program, and there dirname shortens its argument. */
    if (realpath(portable_own_program(""), path) == NULL || stat(dirname(path), &bin) != 0 ||
        stat(dirname(path), &parent) != 0) {
        return false;
    }
    int untrusted_length = 0;
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        size_t length = strlen(path);
        (void)snprintf(path + length, sizeof path - length, "/%s", steps[i]);
        if (lstat(path, &file) != 0) {
            return false;
        }
        if (!is_trusted(&file, &bin, &parent)) {
            untrusted_length = (int)strlen(path);
        }
    }
    if (untrusted_length > 0) {
        (void)snprintf(problem, LIBRARY_PROBLEM_BYTES,
                       "%.*s is a link, or other users can change it", untrusted_length, path);
        return false;
    }
    /* cppcheck-suppress leakReturnValNotUsed ; the library stays loaded */
    if (dlopen(path, RTLD_NOW | RTLD_LOCAL) == NULL) {
        (void)snprintf(problem, LIBRARY_PROBLEM_BYTES, "cannot load the library: %s", dlerror());
        return false;
    }
    return true;
}
