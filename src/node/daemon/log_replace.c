/* See the header. */
#include "node/daemon/log_replace.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/logger.h"
#include "node/consensus/raft/configuration.h"
#include "node/consensus/replica.h"
#include "node/daemon/state_trust.h"
#include "node/log/log_journal.h"

#define DAMAGED_PREFIX "log.damaged-"
#define PATH_BYTES     (DATA_DIR_PATH_BYTES + 300u)

/* Disk space that must remain free beside a damaged log and a new one of the same size. With less,
 * the damaged log is deleted. */
#define SPARE_BYTES (UINT64_C(256) << 20)

static enum conclave_code refuse(struct settings_error *error, const char *path)
{
    enum conclave_code code = errno == ENOSPC || errno == EDQUOT ? CONCLAVE_DISK_FULL : CONCLAVE_IO;
    settings_error_set(error, "%s: %s", path, strerror(errno));
    return code;
}

bool log_replace_possible(const struct node_file *node_file)
{
    return node_file->ticket.node_count > 0;
}

enum conclave_code log_replace_declare_lost(const char *data_dir, struct node_file *node_file,
                                            const char *reason, struct settings_error *error)
{
    ASSERT(node_file->log == NODE_FILE_LOG_WHOLE && log_replace_possible(node_file));
    LOG_ERROR("the log is damaged beyond repair: this node takes no part until the others have "
              "removed it from the configuration, and then returns with a new log automatically",
              FIELD_TEXT("data_dir", data_dir), FIELD_TEXT("reason", reason));
    node_file->log = NODE_FILE_LOG_LOST;
    node_file->has_lost_token = node_file->ticket.has_token;
    memcpy(node_file->lost_token, node_file->ticket.token, sizeof node_file->lost_token);
    node_file->ticket.has_token = true;
    randombytes_buf(node_file->ticket.token, sizeof node_file->ticket.token);
    return node_file_save(data_dir, node_file, error);
}

/* --- Checking a log --- */

struct voters {
    uint64_t node_id;
    bool sole; /* by the last configuration read, this node is the only voter */
};

static enum conclave_code note_voters(void *context, uint64_t index, const struct log_entry *entry)
{
    struct voters *voters = context;
    (void)index;
    return entry->type == LOG_ENTRY_CONFIGURATION
               ? configuration_is_sole_voter(entry->data, voters->node_id, &voters->sole)
               : CONCLAVE_OK;
}

static enum conclave_code check_log(struct log *log)
{
    struct replica_identity identity = {0};
    struct log_vote vote;
    TRY(replica_identity(log, &identity));
    TRY(log_load_vote(log, &vote));
    struct voters voters = {.node_id = identity.node_id};
    uint64_t last_index = log_last_index(log);
    for (uint64_t index = 1; index <= last_index; index++) {
        uint64_t term;
        enum log_entry_type type;
        TRY(log_read_header(log, index, &term, &type));
        if (index <= REPLICA_BOOTSTRAP_ENTRIES || index == identity.founded_index ||
            type == LOG_ENTRY_CONFIGURATION) {
            TRY(log_read(log, index, index, note_voters, &voters));
        }
    }
    /* An incomplete copy of the log may end where this node was still the only voter. The replica
     * would elect itself with such a log (node/consensus/start.c). */
    return voters.sole && last_index < identity.votes_after ? CONCLAVE_CORRUPT : CONCLAVE_OK;
}

enum conclave_code log_replace_check(struct log *log)
{
    enum conclave_code code = check_log(log);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* --- Directories --- */

/* Removes a directory of the node, which has no subdirectories. */
static enum conclave_code remove_directory(const char *path, struct settings_error *error)
{
    char name[PATH_BYTES];
    DIR *entries = opendir(path);
    if (entries == NULL) {
        return errno == ENOENT ? CONCLAVE_OK : refuse(error, path);
    }
    const struct dirent *entry;
    while ((errno = 0, entry = readdir(entries)) != NULL) {
        (void)snprintf(name, sizeof name, "%s/%s", path, entry->d_name);
        if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0 &&
            unlink(name) != 0) {
            break;
        }
    }
    int why = errno;
    (void)closedir(entries);
    errno = why;
    if (why != 0) {
        return refuse(error, path);
    }
    return rmdir(path) == 0 ? CONCLAVE_OK : refuse(error, path);
}

/* Removes damaged logs of earlier failures. At most one is kept: `kept`. */
static enum conclave_code remove_older(const char *data_dir, const char *kept,
                                       struct settings_error *error)
{
    char path[PATH_BYTES];
    enum conclave_code code = CONCLAVE_OK;
    DIR *entries = opendir(data_dir);
    if (entries == NULL) {
        return refuse(error, data_dir);
    }
    const struct dirent *entry;
    while (code == CONCLAVE_OK && (entry = readdir(entries)) != NULL) {
        (void)snprintf(path, sizeof path, "%s/%s", data_dir, entry->d_name);
        if (strncmp(entry->d_name, DAMAGED_PREFIX, sizeof DAMAGED_PREFIX - 1) == 0 &&
            strcmp(path, kept) != 0) {
            code = remove_directory(path, error);
        }
    }
    (void)closedir(entries);
    return code;
}

static bool has_space(const char *log)
{
    char path[PATH_BYTES];
    struct statvfs disk;
    struct stat file;
    (void)snprintf(path, sizeof path, "%s/data.mdb", log);
    uint64_t bytes = stat(path, &file) == 0 ? (uint64_t)file.st_blocks * 512 : 0;
    return statvfs(log, &disk) == 0 &&
           (uint64_t)disk.f_bavail * disk.f_frsize > bytes + SPARE_BYTES;
}

static enum conclave_code sync_directory(const char *path, struct settings_error *error)
{
    int directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool synced = directory >= 0 && fsync(directory) == 0;
    enum conclave_code code = synced ? CONCLAVE_OK : refuse(error, path);
    if (directory >= 0) {
        (void)close(directory);
    }
    return code;
}

/* Moves the damaged log away, at most once. A repeated call finds that the target directory exists,
 * and returns. */
static enum conclave_code move_away(const char *data_dir, const struct data_dir *paths,
                                    const struct node_file *node_file, struct settings_error *error)
{
    char moved[PATH_BYTES];
    (void)snprintf(moved, sizeof moved, "%s/" DAMAGED_PREFIX "%" PRIu64, data_dir,
                   node_file->since_s);
    TRY(remove_older(data_dir, moved, error));
    if (access(moved, F_OK) == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = CONCLAVE_OK;
    /* The directory `moved` marks this step as done. It is empty if the damaged log is not kept. */
    if (has_space(paths->log)) {
        if (rename(paths->log, moved) != 0) {
            return refuse(error, paths->log);
        }
        LOG_WARN("the damaged log was moved away, and can be deleted",
                 FIELD_TEXT("directory", moved));
    } else {
        code = remove_directory(paths->log, error);
        if (code == CONCLAVE_OK && mkdir(moved, 0750) != 0) {
            code = refuse(error, moved);
        }
        LOG_WARN("the damaged log was deleted: there is no disk space for it beside a new one");
    }
    return code == CONCLAVE_OK ? sync_directory(data_dir, error) : code;
}

/* --- The new log --- */

static enum conclave_code make_new(struct log *log, const struct node_file *node_file,
                                   struct settings_error *error)
{
    struct codec_error why = {.text = ""};
    const struct replica_return new_log = {
        .cluster_id = node_file->ticket.cluster_id,
        .node_id = node_file->ticket.node_id,
        .token = slice_of(node_file->ticket.token, sizeof node_file->ticket.token),
        .leader_id = node_file->leader_id,
        .term = node_file->term,
        .votes_after = node_file->votes_after,
    };
    enum conclave_code code = replica_come_back(log, &new_log, &why);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "the new log: %s",
                           why.text[0] != '\0' ? why.text : conclave_code_text(code));
    }
    return code;
}

/* Returns true if the log has its new identity, which is written last. */
static bool is_made(struct log *log, const struct node_file *node_file)
{
    struct replica_identity identity;
    uint8_t disk_id[REPLICA_DISK_BYTES];
    replica_disk_of_token(slice_of(node_file->ticket.token, sizeof node_file->ticket.token),
                          disk_id);
    return replica_identity(log, &identity) == CONCLAVE_OK &&
           memcmp(identity.disk_id, disk_id, sizeof disk_id) == 0;
}

enum conclave_code log_replace_make(const char *data_dir, const struct data_dir *paths,
                                    const struct node_file *node_file, struct settings_error *error)
{
    ASSERT(node_file->log == NODE_FILE_LOG_FREE && node_file->ticket.has_token);
    struct log *log = NULL;
    bool wiped;
    TRY(move_away(data_dir, paths, node_file, error));
    enum conclave_code code = log_journal_open(paths->log, NULL, &log);
    if (code == CONCLAVE_OK && is_made(log, node_file)) {
        log_close(log);
        return CONCLAVE_OK;
    }
    log_close(log);
    /* The new log was never used, so remove any remains of an interrupted attempt. */
    TRY(remove_directory(paths->log, error));
    if (state_trust_wipe(paths->state, &wiped) != CONCLAVE_OK) {
        return refuse(error, paths->state);
    }
    code = log_journal_open(paths->log, NULL, &log);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: %s", paths->log, conclave_code_text(code));
        return code;
    }
    code = make_new(log, node_file, error);
    log_close(log);
    if (code == CONCLAVE_OK) {
        LOG_INFO("a new log takes the place of the damaged one: the node fetches the entries from "
                 "the others");
    }
    return code;
}
