/* See directory.h. */
#include "shell/files/directory.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/temporary_file.h"
#include "shell/frame/program.h"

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

bool directory_has_extension(const char *path, const char *extension)
{
    const char *dot = strrchr(path, '.');
    return dot != nullptr && strcasecmp(dot, extension) == 0;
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

/* A shell that removes a directory when it reads a line or the end of its input. Our later children
 * inherit the pipe, so after Ctrl-C it waits until none of them can write files. */
struct remover {
    struct program program;
    int pipe[2];
    char path[PATH_MAX];
};

static void remove_now(void *data)
{
    struct remover *remover = data;
    if (write(remover->pipe[1], "\n", 1) == 1) {
        (void)waitpid(remover->program.id, NULL, 0);
    }
    (void)close(remover->pipe[0]);
    (void)close(remover->pipe[1]);
}

const char *directory_make_temporary(struct scope *scope)
{
    struct remover *remover = scope_allocate(scope, 1, sizeof *remover);
    if (remover == NULL) {
        return NULL;
    }
    (void)snprintf(remover->path, sizeof remover->path, "%s/conclave-XXXXXX",
                   directory_absolute_path(scope, temporary_file_directory()));
    if (mkdtemp(remover->path) == NULL || pipe(remover->pipe) != 0) {
        return NULL;
    }
    const struct program_options options = {
        .words = (const char *const[]){"/bin/sh", "-c", "read -r line; command -p rm -rf \"$0\"",
                                       remover->path, NULL},
        .variables = (const char *const[]){NULL},
        .files = {remover->pipe[0]}};
    (void)fcntl(remover->pipe[1], F_SETFD, FD_CLOEXEC);
    bool has_started = program_start(scope, &options, &remover->program) == NULL;
    (void)fcntl(remover->pipe[1], F_SETFD, 0);
    return has_started && scope_own(scope, remover, remove_now) != NULL ? remover->path : NULL;
}
