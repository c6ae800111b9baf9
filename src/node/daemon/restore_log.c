/* Makes a node's log from a backup.
 *
 * The happy path is: check that the directory is empty -> create the file RESTORING, synced ->
 * write the entries of the backup, the command that founds the cluster, and the identity -> delete
 * RESTORING. The failure modes are: a directory that is not empty, and a backup that is damaged or
 * is not the one that was signed for (all refused before anything is written); and an interrupted
 * start. Its log has no identity yet, so the node cannot start as anything else, and RESTORING
 * shows that the log may be deleted and made again. */
#include "node/daemon/restore_log.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "proof/backup/backup_read.h"
#include "node/log/log_journal.h"

#define MARK "RESTORING"

static const char *directory_of(const struct config *config)
{
    return settings_text(&config->settings, SETTING_DATA_DIR);
}

static void mark_path(const struct config *config, char path[DATA_DIR_PATH_BYTES])
{
    (void)snprintf(path, DATA_DIR_PATH_BYTES, "%s/%s", directory_of(config), MARK);
}

static bool sync_directory(const char *path)
{
    int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool synced = fd >= 0 && fsync(fd) == 0;
    return fd >= 0 && close(fd) == 0 && synced;
}

static enum conclave_code put_mark(const struct config *config, struct settings_error *error)
{
    char path[DATA_DIR_PATH_BYTES];
    mark_path(config, path);
    int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0640);
    bool synced = fd >= 0 && fsync(fd) == 0;
    if (fd < 0 || close(fd) != 0 || !synced || !sync_directory(directory_of(config))) {
        settings_error_set(error, "%s: cannot be made: %s", path, strerror(errno));
        return CONCLAVE_IO;
    }
    return CONCLAVE_OK;
}

static enum conclave_code remove_mark(const struct config *config, struct settings_error *error)
{
    char path[DATA_DIR_PATH_BYTES];
    mark_path(config, path);
    if (unlink(path) != 0 && errno != ENOENT) {
        settings_error_set(error, "%s: cannot be removed: %s", path, strerror(errno));
        return CONCLAVE_IO;
    }
    return CONCLAVE_OK;
}

static bool is_marked(const struct config *config)
{
    char path[DATA_DIR_PATH_BYTES];
    mark_path(config, path);
    return access(path, F_OK) == 0;
}

/* Finds the first name in a directory that is not in `expected`, a list that ends with NULL. */
static bool find_other(const char *path, const char *const *expected, char *name, size_t size)
{
    DIR *directory = opendir(path);
    const struct dirent *entry;
    bool found = false;
    while (directory != NULL && !found && (entry = readdir(directory)) != NULL) {
        size_t i = 0;
        while (expected[i] != NULL && strcmp(expected[i], entry->d_name) != 0) {
            i++;
        }
        found = expected[i] == NULL;
        if (found) {
            (void)snprintf(name, size, "%s", entry->d_name);
        }
    }
    if (directory != NULL) {
        (void)closedir(directory);
    }
    return found;
}

/* Checks that the directory is empty. Files of an earlier node would be mistaken for those of the
 * new one. */
static enum conclave_code check_empty(const struct config *config, const struct storage *storage,
                                      struct settings_error *error)
{
    static const char *const own[] = {".", "..", "LOCK", "log", "state", "lost+found", MARK, NULL};
    static const char *const none[] = {".", "..", NULL};
    char name[256];
    bool other = find_other(directory_of(config), own, name, sizeof name) ||
                 find_other(storage->data_dir.state, none, name, sizeof name);
    if (!other && log_last_index(storage->log) > 0 && !is_marked(config)) {
        (void)snprintf(name, sizeof name, "a log");
        other = true;
    }
    if (other) {
        settings_error_set(error,
                           "%s: not empty, it has %s: a backup is restored into an empty "
                           "directory, as a new node. Name another one, or move this one away",
                           directory_of(config), name);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

static enum conclave_code on_entry(void *context, const struct backup_entry *entry,
                                   struct codec_error *error)
{
    static const enum replica_restore_type types[] = {
        [BACKUP_BATCH] = REPLICA_RESTORE_BATCH,
        [BACKUP_BARRIER] = REPLICA_RESTORE_BARRIER,
        [BACKUP_CONFIGURATION] = REPLICA_RESTORE_CONFIGURATION,
    };
    const struct replica_restore_entry restored = {
        .index = entry->index,
        .term = entry->term,
        .type = types[entry->type],
        .time_ms = entry->time_ms,
        .closes = entry->closes,
        .close_count = entry->close_count,
        .commands = entry->commands,
        .command_count = entry->command_count,
        .with_internal_commands = entry->with_internal_commands,
        .internal_commands = entry->internal_commands,
        .internal_count = entry->internal_count};
    return replica_restore_entry(context, &restored, error);
}

enum conclave_code restore_log_fill(const struct replica_restore_config *config, const char *backup,
                                    struct codec_error *error)
{
    struct replica_restore *restore;
    TRY(replica_restore_open(config, &restore, error));
    enum conclave_code code =
        backup_read(backup, replica_restore_backup(restore), on_entry, restore, error);
    if (code == CONCLAVE_OK) {
        code = replica_restore_finish(restore, error);
    }
    replica_restore_close(restore);
    return code;
}

enum conclave_code restore_log(const struct config *config, struct storage *storage,
                               const struct genesis_file *genesis, struct settings_error *error)
{
    ASSERT(config != NULL && storage != NULL && genesis != NULL && genesis->restores);
    struct codec_error why = {.text = ""};
    if (config->restore == NULL) {
        settings_error_set(error,
                           "%s restores a backup: name it with --restore FILE (`conclave restore` "
                           "has said which)",
                           config->bootstrap);
        return CONCLAVE_CONFIG;
    }
    TRY(check_empty(config, storage, error));
    enum conclave_code code = CONCLAVE_OK;
    if (log_last_index(storage->log) > 0) {
        code = storage_start_log_over(storage);
    }
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: %s", storage->data_dir.log, conclave_code_text(code));
        return code;
    }
    TRY(put_mark(config, error));
    const struct replica_restore_config restore = {.log = storage->log,
                                                   .command = buffer_slice(&genesis->command),
                                                   .node_id = config->node_id,
                                                   .random = &random_system};
    code = restore_log_fill(&restore, config->restore, &why);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: it cannot be restored: %s", config->restore,
                           why.text[0] != '\0' ? why.text : conclave_code_text(code));
        bool about_input = code == CONCLAVE_NOT_FOUND || code == CONCLAVE_NOT_PROVEN ||
                           code == CONCLAVE_BAD_REQUEST || code == CONCLAVE_BAD_VERSION ||
                           code == CONCLAVE_BAD_SIGNATURE || code == CONCLAVE_DUPLICATE_ID;
        return about_input ? CONCLAVE_CONFIG : code;
    }
    LOG_INFO("restored", FIELD_TEXT("backup", config->restore),
             FIELD_TEXT("genesis", config->bootstrap),
             FIELD_U64("entries", log_last_index(storage->log)));
    return remove_mark(config, error);
}
