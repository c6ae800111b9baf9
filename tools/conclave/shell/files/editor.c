/* See editor.h. */
#include "shell/files/editor.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/portable.h"
#include "shell/frame/cli.h"
#include "shell/files/directory.h"
#include "shell/files/kept_file.h"
#include "common/codec/saved_text.h"

#define PATH_BYTES 200u /* size of the temporary file's path */

const char *editor_command(void)
{
    static const char *const names[] = {"VISUAL", "EDITOR"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const char *command = getenv(names[i]);
        if (command != NULL && command[0] != '\0') {
            return command;
        }
    }
    return "vi";
}

/* Creates an empty file of mode 0600. */
static bool make_file(struct scope *scope, char path[PATH_BYTES], const char **problem)
{
    const char *directory = getenv("TMPDIR");
    directory = directory == NULL || directory[0] == '\0' ? "/tmp" : directory;
    int size = snprintf(path, PATH_BYTES, "%s/conclave-XXXXXX.txt", directory);
    int fd = size < 0 || (size_t)size >= PATH_BYTES ? -1 : mkstemps(path, 4);
    if (fd < 0) {
        *problem = scope_format(scope, "cannot create a file in %.150s (TMPDIR)", directory);
        return false;
    }
    (void)close(fd);
    return true;
}

/* Runs the editor in a shell, because the command may have options. Returns the editor's
 * exit status, or -1 with errno set if the editor did not run or a signal ended it. */
static int run(struct scope *scope, const char *path)
{
    const char *command = scope_format(scope, "%s \"$1\"", editor_command());
    if (scope->failed) {
        errno = ENOMEM;
        return -1;
    }
    const char *const words[] = {"sh", "-c", command, "sh", path, NULL};
    posix_spawnattr_t attributes;
    int cause = posix_spawnattr_init(&attributes);
    if (cause != 0) {
        errno = cause;
        return -1;
    }
    /* Ctrl-C in the editor must not end this program. */
    const struct sigaction ignore = {.sa_handler = SIG_IGN};
    struct sigaction interrupt, quit;
    sigset_t keys;
    (void)sigemptyset(&keys);
    (void)sigaddset(&keys, SIGINT);
    (void)sigaddset(&keys, SIGQUIT);
    (void)posix_spawnattr_setsigdefault(&attributes, &keys);
    (void)posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGDEF);
    (void)sigaction(SIGINT, &ignore, &interrupt);
    (void)sigaction(SIGQUIT, &ignore, &quit);
    pid_t child;
    int status = -1;
    cause = posix_spawn(&child, "/bin/sh", NULL, &attributes, (char **)(uintptr_t)words, environ);
    while (cause == 0 && waitpid(child, &status, 0) < 0) {
        cause = errno == EINTR ? 0 : errno;
    }
    (void)sigaction(SIGINT, &interrupt, NULL);
    (void)sigaction(SIGQUIT, &quit, NULL);
    (void)posix_spawnattr_destroy(&attributes);
    errno = cause != 0 ? cause : EINTR;
    return cause == 0 && WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

bool editor_edit(struct scope *scope, struct buffer *text, const char **problem)
{
    ASSERT(text != NULL && problem != NULL);
    char path[PATH_BYTES];
    if (!make_file(scope, path, problem)) {
        return false;
    }
    if (kept_file_write(path, buffer_slice(text)) != CONCLAVE_OK) {
        *problem = scope_format(scope, "%s: %s", path, strerror(errno));
        (void)unlink(path);
        return false;
    }
    int status = run(scope, path);
    int cause = errno;
    struct buffer edited;
    buffer_init(&edited, text->limit);
    enum conclave_code code = kept_file_read(path, &edited);
    struct saved_text_problem encoding;
    if (code != CONCLAVE_OK) {
        *problem = scope_format(scope, "the text in %s cannot be read (the file is kept): %s", path,
                                kept_file_why(scope, code, &edited));
    } else if (status != 0) {
        bool changed = !slice_equal(buffer_slice(text), buffer_slice(&edited));
        *problem =
            scope_format(scope, "the editor `%.100s` failed (%s %d)%s%s", editor_command(),
                         status < 0 ? "error" : "exit status", status < 0 ? cause : status,
                         changed ? ": the saved text is in " : ": set VISUAL or EDITOR to another",
                         changed ? path : "");
        if (!changed) {
            (void)unlink(path);
        }
    } else if (!saved_text_decode(&edited, NULL, &encoding)) {
        *problem = scope_format(scope, "%s:%d: %s", path, encoding.line, encoding.text);
    } else {
        saved_text_use_line_feeds(&edited);
        (void)unlink(path);
        buffer_close(text);
        *text = edited;
        return true;
    }
    buffer_close(&edited);
    return false;
}

/* --- Private texts --- */

/* Creates a directory for the owner only, in memory if possible. Returns NULL on failure. */
static const char *make_private_directory(struct scope *scope)
{
    const char *const parents[] = {getenv("XDG_RUNTIME_DIR"), "/dev/shm", getenv("TMPDIR"), "/tmp"};
    for (size_t i = 0; i < sizeof parents / sizeof parents[0]; i++) {
        char path[PATH_BYTES];
        int size = parents[i] == NULL || parents[i][0] == '\0'
                       ? -1
                       : snprintf(path, sizeof path, "%s/conclave-XXXXXX", parents[i]);
        if (size > 0 && (size_t)size < sizeof path && mkdtemp(path) != NULL) {
            const char *copy = scope_copy(scope, slice_of_text(path));
            return copy[0] != '\0' || rmdir(path) != 0 ? copy : NULL;
        }
    }
    return NULL;
}

/* Overwrites a file with zeros, and removes it. */
static void wipe_file(const char *path)
{
    static const uint8_t zeros[4096];
    struct stat status;
    int fd = open(path, O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (fd >= 0 && fstat(fd, &status) == 0 && S_ISREG(status.st_mode) && status.st_nlink == 1) {
        for (off_t left = status.st_size; left > 0 && write(fd, zeros, sizeof zeros) > 0;) {
            left -= (off_t)sizeof zeros;
        }
        (void)fsync(fd);
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    (void)unlink(path);
}

/* Removes a directory with its files, which include the editor's backup and swap files. */
static bool wipe_directory(struct scope *scope, const char *path)
{
    struct directory directory;
    size_t count = directory_read(scope, path, NULL, &directory) ? directory.count : 0;
    for (size_t i = 0; i < count; i++) {
        wipe_file(scope_format(scope, "%s/%s", path, directory.names[i]));
    }
    return rmdir(path) == 0;
}

bool editor_edit_private(struct scope *scope, struct buffer *text, const char **problem)
{
    ASSERT(text != NULL && problem != NULL);
    const char *directory = make_private_directory(scope);
    if (directory == NULL || directory[0] == '\0') {
        *problem = "cannot create a directory for the editor (XDG_RUNTIME_DIR)";
        return false;
    }
    const char *path = scope_format(scope, "%s/reason.txt", directory);
    struct saved_text_problem encoding;
    struct buffer edited;
    buffer_init(&edited, text->limit);
    *problem = NULL;
    if (kept_file_write(path, buffer_slice(text)) != CONCLAVE_OK) {
        *problem = scope_format(scope, "%s: %s", path, strerror(errno));
    } else if (run(scope, path) != 0) {
        *problem = scope_format(scope, "the editor `%.100s` failed", editor_command());
    } else if (kept_file_read(path, &edited) != CONCLAVE_OK) {
        *problem = "the saved text cannot be read, or is too long";
    } else if (!saved_text_decode(&edited, NULL, &encoding)) {
        *problem = scope_format(scope, "line %d: %s", encoding.line, encoding.text);
    }
    if (!wipe_directory(scope, directory)) {
        *problem = scope_format(scope, "cannot remove %s, which may have your text", directory);
    }
    if (*problem != NULL) {
        buffer_close(&edited);
        return false;
    }
    saved_text_use_line_feeds(&edited);
    buffer_close(text);
    *text = edited;
    return true;
}

/* --- Unsent texts --- */

void editor_keep(const struct output *output, const char *folder, struct slice text)
{
    ASSERT(output != NULL && folder != NULL);
    char directory[CLI_PATH_BYTES];
    struct scope scope = {0};
    bool kept = kept_path(folder, directory, sizeof directory) == CONCLAVE_OK &&
                kept_directory_make(directory) == CONCLAVE_OK;
    const char *path = kept ? scope_format(&scope, "%s/unsent.md", directory) : "";
    if (path[0] != '\0' && kept_file_write(path, text) == CONCLAVE_OK) {
        fprintf(output->error, "your text is kept, send it with --file %s\n", path);
    } else {
        fprintf(output->error, "your text was not sent:\n%.*s\n", (int)text.size,
                (const char *)text.data);
    }
    scope_clear(&scope);
}
