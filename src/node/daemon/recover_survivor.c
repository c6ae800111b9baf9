/* Reads the disk of a surviving node.
 *
 * The happy path is: lock the directory -> copy log and state -> open the copy of the log as a node
 * does, which applies the journal -> read the identity and the last entry -> read the applied index
 * of the state if the state can be trusted -> read the stored checkpoints. The failure modes are: a
 * directory that is not a node's, a running node, a log that cannot be opened (reported as damage),
 * and no disk space for the copy. A state that cannot be opened is ignored, because it can be
 * rebuilt from the log. */
#include "node/daemon/recover_survivor.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/memory.h"
#include "common/base/tree_file.h"
#include "node/consensus/state.h"
#include "node/daemon/applied_file.h"
#include "node/daemon/state_trust.h"
#include "common/kv/kv_lmdb.h"
#include "node/log/log_journal.h"

#define CHUNK_BYTES     ((size_t)1024 * 1024)
#define SAVED_BYTES_MAX ((size_t)1024 * 1024)
#define CHECKPOINT_FILE "checkpoint"

/* The files to copy. */
static const char *const copied[] = {"log/data.mdb", "log/journal", "state/data.mdb",
                                     "state/TRUST"};
static const char *const made[] = {
    "archive",         "log/lock.mdb",        "log/owner.lock",       "state/lock.mdb",
    "state/TRUST.new", "log/" TREE_FILE_MARK, "state/" TREE_FILE_MARK};

static void join(char path[2 * DATA_DIR_PATH_BYTES], const char *directory, const char *name)
{
    (void)snprintf(path, 2 * DATA_DIR_PATH_BYTES, "%s/%s", directory, name);
}

/* --- The lock --- */

/* Returns true if another process holds the lock, else takes it. Ignores other errors, because some
 * file systems cannot lock a directory. */
static bool is_held(int file)
{
    return file >= 0 && flock(file, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
}

/* Locks the directory and LOCK, as a node does, so that no node can start. LOCK may have been
 * deleted. */
static enum conclave_code acquire_lock(struct recover_survivor *survivor,
                                       struct settings_error *error)
{
    char path[2 * DATA_DIR_PATH_BYTES];
    struct stat information;
    join(path, survivor->path, "log/data.mdb");
    if (stat(path, &information) != 0) {
        settings_error_set(error, "%s: this is no data directory of a node: log/data.mdb in it: %s",
                           survivor->path, strerror(errno));
        return CONCLAVE_CONFIG;
    }
    survivor->folder = open(survivor->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    join(path, survivor->path, "LOCK");
    survivor->lock = open(path, O_RDONLY | O_CLOEXEC);
    if (survivor->lock < 0 && errno != ENOENT) {
        settings_error_set(error, "%s: cannot be opened: %s", path, strerror(errno));
        return CONCLAVE_CONFIG;
    }
    if (is_held(survivor->folder) || is_held(survivor->lock)) {
        settings_error_set(error,
                           "%s is in use by a conclaved: stop that node first, and keep it from "
                           "being started again",
                           survivor->path);
        return CONCLAVE_BUSY;
    }
    return CONCLAVE_OK;
}

/* --- Copying --- */

static bool is_zero(const uint8_t *bytes, size_t size)
{
    return size > 0 && bytes[0] == 0 && memcmp(bytes, bytes + 1, size - 1) == 0;
}

/* Copies a file, with holes for blocks of zeros. Returns 0 or errno. */
static int copy_bytes(int from, int to, uint8_t *chunk)
{
    off_t size = 0;
    for (;;) {
        ssize_t got = read(from, chunk, CHUNK_BYTES);
        if (got <= 0) {
            return got < 0 ? errno : ftruncate(to, size) != 0 ? errno : 0;
        }
        for (ssize_t put = is_zero(chunk, (size_t)got) ? got : 0; put < got;) {
            ssize_t written = pwrite(to, chunk + put, (size_t)(got - put), size + put);
            if (written <= 0) {
                return written < 0 ? errno : EIO;
            }
            put += written;
        }
        size += got;
    }
}

/* Copies a file if it exists. */
static enum conclave_code copy_file(const struct recover_survivor *survivor, const char *name,
                                    uint8_t *chunk, struct settings_error *error)
{
    char path[2 * DATA_DIR_PATH_BYTES];
    join(path, survivor->path, name);
    int from = open(path, O_RDONLY | O_CLOEXEC);
    if (from < 0 && errno == ENOENT) {
        return CONCLAVE_OK;
    }
    if (from < 0) {
        settings_error_set(error, "%s: cannot be read: %s", path, strerror(errno));
        return CONCLAVE_IO;
    }
    join(path, survivor->copy, name);
    int to = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    int failed = to < 0 ? errno : copy_bytes(from, to, chunk);
    if (to >= 0 && close(to) != 0 && failed == 0) {
        failed = errno;
    }
    (void)close(from);
    if (failed != 0) {
        bool is_full = failed == ENOSPC || failed == EDQUOT;
        /* The last applied index is also in the file APPLIED. */
        bool is_optional = strcmp(name, "state/data.mdb") == 0;
        settings_error_set(error, "%s: the copy of %s/%s cannot be made: %s (%s)", path,
                           survivor->path, name, strerror(failed),
                           is_optional && !is_full ? "to continue without this file, move it away"
                                                   : "--work names another directory for it");
        return is_full ? CONCLAVE_DISK_FULL : CONCLAVE_IO;
    }
    return CONCLAVE_OK;
}

static enum conclave_code make_copy(struct recover_survivor *survivor, const char *work,
                                    struct settings_error *error)
{
    char path[2 * DATA_DIR_PATH_BYTES];
    char name[DATA_DIR_PATH_BYTES];
    (void)snprintf(name, sizeof name, "%s/conclaved-recover-XXXXXX", work);
    if (mkdtemp(name) == NULL) {
        settings_error_set(error, "%s: no directory for a copy can be made in it: %s", work,
                           strerror(errno));
        return CONCLAVE_IO;
    }
    memcpy(survivor->copy, name, sizeof survivor->copy);
    static const char *const folders[] = {"log", "state"};
    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        join(path, survivor->copy, folders[i]);
        if (mkdir(path, 0700) != 0) {
            settings_error_set(error, "%s: cannot be made: %s", path, strerror(errno));
            return CONCLAVE_IO;
        }
    }
    /* Link to the archive files instead of copying them, because they never change. */
    char archives[2 * DATA_DIR_PATH_BYTES];
    char *real = realpath(survivor->path, NULL);
    (void)snprintf(archives, sizeof archives, "%s/archive", real == NULL ? "" : real);
    join(path, survivor->copy, "archive");
    bool linked = real != NULL && symlink(archives, path) == 0;
    free(real);
    if (!linked) {
        settings_error_set(error, "%s: cannot be made: %s", path, strerror(errno));
        return CONCLAVE_IO;
    }
    uint8_t *chunk = memory_allocate(CHUNK_BYTES);
    enum conclave_code code = chunk == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
    for (size_t i = 0; code == CONCLAVE_OK && i < sizeof copied / sizeof *copied; i++) {
        code = copy_file(survivor, copied[i], chunk, error);
    }
    memory_free(chunk);
    if (code == CONCLAVE_NO_MEMORY) {
        settings_error_set(error, "no memory");
    }
    return code;
}

static void remove_copy(const struct recover_survivor *survivor)
{
    char path[2 * DATA_DIR_PATH_BYTES];
    for (size_t i = 0; i < sizeof copied / sizeof *copied; i++) {
        join(path, survivor->copy, copied[i]);
        (void)unlink(path);
    }
    for (size_t i = 0; i < sizeof made / sizeof *made; i++) {
        join(path, survivor->copy, made[i]);
        (void)unlink(path);
    }
    join(path, survivor->copy, "log");
    (void)rmdir(path);
    join(path, survivor->copy, "state");
    (void)rmdir(path);
    (void)rmdir(survivor->copy);
}

/* --- Contents --- */

static enum conclave_code damaged(const struct recover_survivor *survivor, const char *what,
                                  enum conclave_code code, struct settings_error *error)
{
    settings_error_set(error,
                       "%s: %s: %s. Take another survivor; when there is none, the newest backup "
                       "(`conclave restore`)",
                       survivor->path, what, conclave_code_text(code));
    return code;
}

static enum conclave_code open_log(struct recover_survivor *survivor, struct settings_error *error)
{
    char path[2 * DATA_DIR_PATH_BYTES];
    enum log_entry_type type;
    join(path, survivor->copy, "log");
    enum conclave_code code = log_journal_open(path, NULL, &survivor->log);
    if (code != CONCLAVE_OK) {
        survivor->log = NULL;
        return damaged(survivor, "its log cannot be opened", code, error);
    }
    code = replica_identity(survivor->log, &survivor->identity);
    survivor->last_index = log_last_index(survivor->log);
    survivor->decided_index = log_committed(survivor->log);
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && survivor->last_index == 0)) {
        settings_error_set(error, "%s: %s: there is nothing to recover", survivor->path,
                           code == CONCLAVE_OK
                               ? "the node was joining a cluster, and has no log entries yet"
                               : "its log belongs to no cluster: the first start was interrupted");
        return CONCLAVE_CONFIG;
    }
    if (code == CONCLAVE_OK) {
        code = log_read_header(survivor->log, survivor->last_index, &survivor->last_term, &type);
    }
    return code == CONCLAVE_OK ? code : damaged(survivor, "its log cannot be read", code, error);
}

static enum conclave_code load_applied(struct kv *kv, struct recover_survivor *survivor)
{
    struct kv_transaction *transaction;
    struct state *state = memory_allocate_zeroed(1, sizeof *state);
    if (state == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = kv_begin(kv, false, &transaction);
    if (code == CONCLAVE_OK) {
        code = state_load(transaction, state);
        kv_abort(transaction);
    }
    if (code == CONCLAVE_OK) {
        survivor->applied_index = state->applied_index;
        memcpy(survivor->digest, state->digest, sizeof survivor->digest);
    }
    memory_free(state);
    return code;
}

static void note_decided(struct recover_survivor *survivor, uint64_t index)
{
    if (index > survivor->decided_index) {
        survivor->decided_index = index;
    }
}

/* Reads the applied index and the digest from the state. Skips a state that cannot be trusted or
 * opened, because recovery works without it. */
static void read_state(struct recover_survivor *survivor)
{
    char path[2 * DATA_DIR_PATH_BYTES], copy[2 * DATA_DIR_PATH_BYTES];
    struct kv *kv;
    join(path, survivor->path, "state");
    join(copy, survivor->copy, "state");
    if (!state_trust_holds(path, survivor->identity.node_id)) {
        return;
    }
    survivor->last_applied = applied_file_read(path);
    note_decided(survivor, survivor->last_applied.index);
    if (kv_lmdb_open(copy, 0, &kv) != CONCLAVE_OK) {
        return;
    }
    if (load_applied(kv, survivor) == CONCLAVE_OK) {
        note_decided(survivor, survivor->applied_index);
    }
    kv_close(kv);
}

/* Reads one of the two copies of the file `checkpoint` (mirrored_file.h). Returns NOT_FOUND, IO,
 * NO_MEMORY or an error of checkpoint_read_saved. */
static enum conclave_code read_saved_copy(struct recover_survivor *survivor, const char *path)
{
    int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0 && errno == ENOENT) {
        return CONCLAVE_NOT_FOUND;
    }
    uint8_t *bytes = memory_allocate(SAVED_BYTES_MAX);
    ssize_t size = file < 0 || bytes == NULL ? -1 : read(file, bytes, SAVED_BYTES_MAX);
    enum conclave_code code = bytes == NULL ? CONCLAVE_NO_MEMORY
                              : size < 0    ? CONCLAVE_IO
                                            : CONCLAVE_OK;
    if (code == CONCLAVE_OK && size > 0) {
        buffer_close(&survivor->saved.note);
        code = checkpoint_read_saved(survivor->identity.cluster_id, slice_of(bytes, (size_t)size),
                                     &survivor->saved);
    }
    memory_free(bytes);
    if (file >= 0) {
        (void)close(file);
    }
    return code;
}

/* Reads the stored checkpoints from either copy of the file. Does not repair the other copy,
 * because a survivor's disk stays unchanged. */
static enum conclave_code read_saved(struct recover_survivor *survivor,
                                     struct settings_error *error)
{
    char path[2 * DATA_DIR_PATH_BYTES], beside[2 * DATA_DIR_PATH_BYTES];
    join(path, survivor->path, CHECKPOINT_FILE);
    join(beside, survivor->path, CHECKPOINT_FILE ".new");
    enum conclave_code code = read_saved_copy(survivor, path);
    if (code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND ||
        read_saved_copy(survivor, beside) == CONCLAVE_OK) {
        return CONCLAVE_OK;
    }
    settings_error_set(error,
                       "%s: what the node has signed cannot be read (%s). To continue without this "
                       "file, move it away: then fewer entries are known to have been decided",
                       path, conclave_code_text(code));
    return code;
}

enum conclave_code recover_survivor_open(struct recover_survivor *survivor, const char *path,
                                         const char *work, struct settings_error *error)
{
    ASSERT(survivor != NULL && path != NULL && work != NULL && error != NULL);
    *survivor = (struct recover_survivor){.folder = -1, .lock = -1};
    buffer_init(&survivor->saved.note, CHECKPOINT_NOTE_BYTES_MAX);
    if (strlen(path) >= sizeof survivor->path || strlen(work) >= sizeof survivor->path - 32u) {
        settings_error_set(error, "%s: the path is too long", path);
        return CONCLAVE_CONFIG;
    }
    memcpy(survivor->path, path, strlen(path) + 1);
    enum conclave_code code = acquire_lock(survivor, error);
    if (code == CONCLAVE_OK) {
        code = make_copy(survivor, work, error);
    }
    if (code == CONCLAVE_OK) {
        code = open_log(survivor, error);
    }
    if (code == CONCLAVE_OK) {
        read_state(survivor);
        code = read_saved(survivor, error);
    }
    if (code != CONCLAVE_OK) {
        recover_survivor_close(survivor);
    }
    return code;
}

void recover_survivor_close(struct recover_survivor *survivor)
{
    ASSERT(survivor != NULL);
    log_close(survivor->log);
    survivor->log = NULL;
    buffer_close(&survivor->saved.note);
    if (survivor->copy[0] != '\0') {
        remove_copy(survivor);
        survivor->copy[0] = '\0';
    }
    if (survivor->lock >= 0) {
        (void)close(survivor->lock);
        survivor->lock = -1;
    }
    if (survivor->folder >= 0) {
        (void)close(survivor->folder);
        survivor->folder = -1;
    }
}

bool recover_survivor_longer(const struct recover_survivor *survivor,
                             const struct recover_survivor *other)
{
    return survivor->last_term != other->last_term ? survivor->last_term > other->last_term
                                                   : survivor->last_index > other->last_index;
}
