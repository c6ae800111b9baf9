/* See data_dir.h. */
#include "node/daemon/data_dir.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/file_owner.h"
#include "node/daemon/data_dir_files.h"

#define DATA_DIR_MODE 0750

static enum conclave_code make(const char *path, struct settings_error *error)
{
    char why[FILE_OWNER_TEXT_BYTES];
    if (mkdir(path, DATA_DIR_MODE) != 0 && errno != EEXIST) {
        settings_error_set(error, "%s: cannot be made: %s", path, file_owner_why(path, errno, why));
        return CONCLAVE_IO;
    }
    return CONCLAVE_OK;
}

/* Makes the directory's own name durable, by syncing its parent. Without the name, synced files in
 * the directory would be lost too. */
static enum conclave_code sync_above(const char *path, struct settings_error *error)
{
    int folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    int above = folder < 0 ? -1 : openat(folder, "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    int failed = above < 0 || fsync(above) != 0 ? errno : 0;
    if (above >= 0) {
        (void)close(above);
    }
    if (folder >= 0) {
        (void)close(folder);
    }
    /* Ignore EACCES: a user who may not open the parent directory has not created `path`, so its
     * name is already durable. */
    if (failed != 0 && failed != EACCES) {
        settings_error_set(error, "%s: the directory above it cannot be synced: %s", path,
                           strerror(failed));
        return CONCLAVE_IO;
    }
    return CONCLAVE_OK;
}

/* Reports that another process uses the directory, with the pid from the open LOCK file. `lock` is
 * -1 if LOCK is missing. */
static enum conclave_code refuse_locked(int lock, const char *path, struct settings_error *error)
{
    char pid[16] = "";
    ssize_t size = lock < 0 ? -1 : pread(lock, pid, sizeof pid - 1, 0);
    pid[size < 0 ? 0 : size] = '\0';
    pid[strcspn(pid, "\n")] = '\0';
    settings_error_set(error, "%s is in use by another conclaved (pid %s)", path,
                       pid[0] == '\0' ? "unknown" : pid);
    return CONCLAVE_BUSY;
}

/* Locks the directory itself, because people delete LOCK files that seem stale. Some file systems
 * cannot lock a directory. The lock on LOCK must be enough there. */
static enum conclave_code lock_folder(const char *path, int *folder, struct settings_error *error)
{
    *folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (*folder < 0 || flock(*folder, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) {
        return CONCLAVE_OK;
    }
    int lock = openat(*folder, "LOCK", O_RDONLY | O_CLOEXEC);
    enum conclave_code code = refuse_locked(lock, path, error);
    if (lock >= 0) {
        (void)close(lock);
    }
    (void)close(*folder);
    return code;
}

static enum conclave_code acquire_lock(const char *path, int *lock, struct settings_error *error)
{
    char name[DATA_DIR_PATH_BYTES];
    char why[FILE_OWNER_TEXT_BYTES];
    (void)snprintf(name, sizeof name, "%s/LOCK", path);
    int file = open(name, O_RDWR | O_CREAT | O_CLOEXEC, 0640);
    if (file < 0) {
        settings_error_set(error, "%s: cannot be opened: %s", name,
                           errno == EACCES ? file_owner_why_in(path, name, why) : strerror(errno));
        return CONCLAVE_IO;
    }
    if (flock(file, LOCK_EX | LOCK_NB) != 0) {
        enum conclave_code code = refuse_locked(file, path, error);
        (void)close(file);
        return code;
    }
    /* The pid is only information for people. A full disk must not prevent the start. */
    if ((ftruncate(file, 0) != 0 || dprintf(file, "%ld\n", (long)getpid()) < 0) &&
        errno != ENOSPC && errno != EDQUOT) {
        settings_error_set(error, "%s: cannot be written: %s", name, strerror(errno));
        (void)close(file);
        return CONCLAVE_IO;
    }
    *lock = file;
    return CONCLAVE_OK;
}

static void release_folder(struct data_dir *data_dir)
{
    if (data_dir->folder >= 0) {
        (void)close(data_dir->folder);
        data_dir->folder = -1;
    }
}

enum conclave_code data_dir_open(const char *path, struct data_dir *data_dir,
                                 struct settings_error *error)
{
    ASSERT(path != NULL && strlen(path) < SETTINGS_VALUE_BYTES && data_dir != NULL);
    (void)snprintf(data_dir->path, sizeof data_dir->path, "%s", path);
    (void)snprintf(data_dir->log, sizeof data_dir->log, "%s/log", path);
    (void)snprintf(data_dir->state, sizeof data_dir->state, "%s/state", path);
    TRY(make(path, error));
    TRY(sync_above(path, error));
    TRY(lock_folder(path, &data_dir->folder, error));
    enum conclave_code code = acquire_lock(path, &data_dir->lock, error);
    if (code != CONCLAVE_OK) {
        release_folder(data_dir);
        return code;
    }
    code = make(data_dir->log, error);
    if (code == CONCLAVE_OK) {
        code = make(data_dir->state, error);
    }
    if (code == CONCLAVE_OK) {
        /* includes files that a killed process of root has left */
        data_dir_files_chown(path);
        code = data_dir_files_check(path, error);
    }
    if (code != CONCLAVE_OK) {
        data_dir_close(data_dir);
    }
    return code;
}

void data_dir_close(struct data_dir *data_dir)
{
    ASSERT(data_dir != NULL);
    data_dir_files_chown(data_dir->path);
    (void)close(data_dir->lock); /* releases the lock */
    data_dir->lock = -1;
    release_folder(data_dir);
}
