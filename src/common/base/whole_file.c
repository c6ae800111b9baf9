/* See whole_file.h. */
#include "common/base/whole_file.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/portable.h"

#define TEMPORARY_DIGITS 16u
#define TEMPORARY_SUFFIX ".partial"

/* --- Names --- */

static void name_parent(const char *path, char parent[PATH_MAX])
{
    const char *slash = strrchr(path, '/');
    int size = slash == NULL || slash == path ? 1 : (int)(slash - path);
    (void)snprintf(parent, PATH_MAX, "%.*s", size, slash == NULL ? "." : path);
}

static bool name_temporary(const char *path, char temporary[PATH_MAX])
{
    int size = snprintf(temporary, PATH_MAX, "%s.%0*" PRIx64 TEMPORARY_SUFFIX, path,
                        (int)TEMPORARY_DIGITS, random_next(&random_system));
    errno = ENAMETOOLONG;
    return size < PATH_MAX;
}

static bool is_temporary_of(const char *name, const char *base)
{
    size_t size = strlen(base);
    return strncmp(name, base, size) == 0 && name[size] == '.' &&
           strspn(name + size + 1, "0123456789abcdef") == TEMPORARY_DIGITS &&
           strcmp(name + size + 1 + TEMPORARY_DIGITS, TEMPORARY_SUFFIX) == 0;
}

/* Syncs the directory, so that a rename survives a power failure. It is not an error if the file
 * system cannot sync directories, or if the directory is writable but not readable, because the
 * file is already in place. */
static bool sync_parent(const char *path)
{
    char parent[PATH_MAX];
    name_parent(path, parent);
    int fd = open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0) {
        return errno == EACCES;
    }
    bool synced = portable_sync(fd) || errno == EINVAL || errno == ENOTSUP;
    int why = errno;
    (void)close(fd);
    errno = why;
    return synced;
}

/* Blocks the signals that are commonly sent to terminate a process. */
static void block_signals(sigset_t *before)
{
    sigset_t ending;
    (void)sigemptyset(&ending);
    (void)sigaddset(&ending, SIGHUP);
    (void)sigaddset(&ending, SIGINT);
    (void)sigaddset(&ending, SIGQUIT);
    (void)sigaddset(&ending, SIGTERM);
    (void)pthread_sigmask(SIG_BLOCK, &ending, before);
}

/* --- Opening and writing --- */

bool whole_file_open(struct whole_file *file, const char *path, mode_t mode)
{
    ASSERT(file != NULL && path != NULL);
    char parent[PATH_MAX];
    name_parent(path, parent);
    *file = (struct whole_file){.fd = portable_open_unnamed(parent, mode), .path = path};
    if (file->fd < 0) {
        if (name_temporary(path, file->temporary)) {
            file->fd = open(file->temporary, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, mode);
        }
        if (file->fd < 0) {
            file->temporary[0] = '\0';
            return false;
        }
    }
    /* The lock tells whole_file_remove_abandoned that the file is in use. If locks are not
     * supported, that function removes nothing. */
    (void)flock(file->fd, LOCK_EX | LOCK_NB);
    return true;
}

bool whole_file_append(const struct whole_file *file, struct slice bytes)
{
    ASSERT(file != NULL && file->fd >= 0);
    size_t written = 0;
    while (written < bytes.size) {
        ssize_t rv = write(file->fd, bytes.data + written, bytes.size - written);
        if (rv < 0 && errno != EINTR) {
            return false;
        }
        written += rv < 0 ? 0 : (size_t)rv;
    }
    return true;
}

/* --- Committing --- */

static bool move_into_place(const char *beside, const char *path, enum whole_file_place place)
{
    if (place != WHOLE_FILE_NEW) {
        return rename(beside, path) == 0;
    }
    if (portable_rename_new(beside, path)) {
        return true;
    }
    if (errno != EINVAL && errno != ENOSYS) {
        return false;
    }
    /* That is not supported. A link does not replace an existing file either. */
    if (link(beside, path) == 0) {
        return unlink(beside) == 0;
    }
    if (errno == EEXIST || access(path, F_OK) == 0) {
        errno = EEXIST;
        return false;
    }
    /* Links are not supported either, so here two writers could replace each other's file. */
    return rename(beside, path) == 0;
}

static bool link_into_place(struct whole_file *file, enum whole_file_place place)
{
    if (file->temporary[0] == '\0') {
        if (portable_name_file(file->fd, file->path)) {
            return true;
        }
        if (errno != EEXIST || place == WHOLE_FILE_NEW) {
            return false;
        }
        /* A link cannot replace an existing file, so link to a temporary name and rename it. */
        if (!name_temporary(file->path, file->temporary) ||
            !portable_name_file(file->fd, file->temporary)) {
            file->temporary[0] = '\0';
            return false;
        }
    }
    if (!move_into_place(file->temporary, file->path, place)) {
        return false;
    }
    file->temporary[0] = '\0';
    return true;
}

/* Gets the write errors that network file systems report only when a descriptor is closed. */
static bool flush(int fd)
{
    int copy = fcntl(fd, F_DUPFD_CLOEXEC, 0);
    return copy >= 0 && close(copy) == 0;
}

bool whole_file_commit(struct whole_file *file, enum whole_file_place place)
{
    ASSERT(file != NULL && file->fd >= 0);
    bool synced = place != WHOLE_FILE_REPLACE_UNSYNCED;
    if (synced ? !portable_sync(file->fd) : !flush(file->fd)) {
        return false;
    }
    sigset_t before;
    block_signals(&before);
    bool named = link_into_place(file, place);
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    /* Sync the file again, because its number of links has changed. */
    return named && (!synced || (portable_sync(file->fd) && sync_parent(file->path)));
}

void whole_file_close(struct whole_file *file)
{
    ASSERT(file != NULL);
    int why = errno;
    if (file->fd >= 0) {
        (void)close(file->fd);
    }
    if (file->temporary[0] != '\0') {
        (void)unlink(file->temporary);
    }
    file->fd = -1;
    file->temporary[0] = '\0';
    errno = why;
}

void whole_file_remove_abandoned(const char *path)
{
    ASSERT(path != NULL);
    char parent[PATH_MAX];
    const char *slash = strrchr(path, '/');
    const struct dirent *entry;
    name_parent(path, parent);
    DIR *directory = opendir(parent);
    if (directory == NULL) {
        return;
    }
    while ((entry = readdir(directory)) != NULL) {
        if (!is_temporary_of(entry->d_name, slash == NULL ? path : slash + 1)) {
            continue;
        }
        int fd = openat(dirfd(directory), entry->d_name, O_RDWR | O_NOFOLLOW | O_CLOEXEC);
        if (fd < 0) {
            continue;
        }
        if (flock(fd, LOCK_EX | LOCK_NB) == 0) {
            (void)unlinkat(dirfd(directory), entry->d_name, 0);
        }
        (void)close(fd);
    }
    (void)closedir(directory);
}

/* --- Files in one piece --- */

bool whole_file_write(const char *path, struct slice bytes, mode_t mode,
                      enum whole_file_place place)
{
    struct whole_file file;
    sigset_t before;
    block_signals(&before);
    bool written = whole_file_open(&file, path, mode) && whole_file_append(&file, bytes) &&
                   whole_file_commit(&file, place);
    whole_file_close(&file);
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    return written;
}

bool whole_file_move(const char *from, const char *to)
{
    ASSERT(from != NULL && to != NULL);
    return rename(from, to) == 0 && sync_parent(to);
}
