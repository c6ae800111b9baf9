/* Handles damaged data that is found by a read or by the scrub while the node runs, and damage
 * found when the node opens its storage.
 *
 * While the node runs, a damaged log entry is fetched from a peer
 * (node/consensus/catchup/repair.h). After any other damage the process ends. The next start
 * rebuilds a damaged state from the log. A log that cannot be repaired is recorded as lost,
 * durably, before the process ends or the storage is opened again (storage_diagnose_damage). */
#include "node/daemon/node_internal.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "node/daemon/lost_log.h"

#define COMPLAIN_MS    1000
#define FILES_CHECK_MS 1000

void node_report_error(const struct node *node, const char *message, const char *reason)
{
    if (settings_text(&node->config->settings, SETTING_LOG_FILE)[0] != '\0') {
        LOG_ERROR(message, FIELD_TEXT("reason", reason));
    }
    /* A full pipe on standard error must not keep the process from ending. */
    struct pollfd file = {.fd = STDERR_FILENO, .events = POLLOUT};
    if (poll(&file, 1, COMPLAIN_MS) > 0) {
        (void)fprintf(stderr, "conclaved: %s\n", reason);
    }
}

enum node_status node_report(const struct node *node, enum conclave_code code)
{
    node_report_error(node, "the node did not start", node->error.text);
    return code == CONCLAVE_CONFIG || code == CONCLAVE_WRONG_CLUSTER ? NODE_CONFIG : NODE_FAILED;
}

/* Adds the nodes of the ticket that the log does not name yet, because a restarted node finds the
 * cluster through them. */
static unsigned add_guests(const struct node *node, struct join_node kept[LIMIT_NODES],
                           unsigned count)
{
    const struct join_ticket *last = &node->storage.node_file.ticket;
    for (unsigned i = 0; i < last->node_count && count < LIMIT_NODES - 1; i++) {
        uint64_t id = last->nodes[i].node_id;
        unsigned place = 0;
        while (place < count && kept[place].node_id != id) {
            place++;
        }
        if (place == count && (node->replica == NULL || !replica_has_removed(node->replica, id))) {
            kept[count++] = last->nodes[i];
        }
    }
    return count;
}

void node_save_nodes(struct node *node, const struct peers_node *nodes, unsigned count)
{
    struct join_node kept[LIMIT_NODES];
    struct settings_error error;
    unsigned kept_count = 0;
    for (unsigned i = 0; i < count; i++) {
        if (nodes[i].node_id != node->config->node_id) {
            kept[kept_count].node_id = nodes[i].node_id;
            memcpy(kept[kept_count++].address, nodes[i].address, sizeof nodes[i].address);
        }
    }
    kept_count = add_guests(node, kept, kept_count);
    enum conclave_code code =
        storage_set_nodes(&node->storage, settings_text(&node->config->settings, SETTING_DATA_DIR),
                          kept, kept_count, &error);
    if (code != CONCLAVE_OK) {
        LOG_ERROR("cannot store the addresses of the cluster's nodes",
                  FIELD_TEXT("reason", error.text));
    }
}

void node_diagnose_damage(struct node *node, enum conclave_code code)
{
    struct settings_error error;
    if (code == CONCLAVE_CORRUPT &&
        storage_diagnose_damage(&node->storage,
                                settings_text(&node->config->settings, SETTING_DATA_DIR),
                                &error) != CONCLAVE_OK) {
        LOG_ERROR("the log is damaged", FIELD_TEXT("reason", error.text));
    }
}

/* --- While the node runs --- */

/* Continues a paused scrub unless an entry is being repaired. */
static void look_again(struct node *node, bool repairs)
{
    if (node->scrub != NULL && node->scrub_index != 0 && !repairs) {
        scrub_resume(node->scrub, node->scrub_index);
        node->scrub_index = 0;
    }
}

void node_repaired(void *context, uint64_t index)
{
    struct node *node = context;
    metric_add(&node->probes->instruments.repairs, 1);
    LOG_INFO("the damaged log entry was repaired: the node votes again",
             FIELD_TEXT("log", node->storage.data_dir.log), FIELD_U64("index", index));
    look_again(node, false);
}

/* Starts the repair of a log entry. Returns false if the entry cannot be repaired. */
static bool repair_entry(struct node *node, uint64_t index)
{
    enum conclave_code code = replica_repair(node->replica, index);
    if (code == CONCLAVE_CORRUPT) {
        return false;
    }
    /* The entry is being repaired or no longer exists. BUSY: another entry is repaired first. */
    node->scrub_index = index;
    look_again(node, code == CONCLAVE_OK || code == CONCLAVE_BUSY);
    return true;
}

/* Handles damage found by the scrub. A log entry with a valid header is fetched from another node.
 * In all other cases the process ends: the next start rebuilds a damaged state, and checks a log
 * whose B-tree is damaged. Such a log may have lost entries, and can only be checked as a whole
 * while nobody writes to it. */
static void on_damage(void *context, const struct scrub_finding *finding)
{
    struct node *node = context;
    char reason[DATA_DIR_PATH_BYTES + 256];
    if (finding->store == SCRUB_STATE) {
        node_diagnose_damage(node, CONCLAVE_CORRUPT);
        (void)snprintf(reason, sizeof reason,
                       "%s: %s: start the node again, and it rebuilds the state from the log",
                       node->storage.data_dir.state,
                       finding->in_trees ? "a tree of the store is damaged, and may hide values"
                                         : "a value does not match its checksum");
    } else if (finding->in_trees) {
        (void)snprintf(reason, sizeof reason,
                       "%s: a tree of the store is damaged, and may hide entries: start the node "
                       "again, and it returns with a new log",
                       node->storage.data_dir.log);
    } else if (repair_entry(node, finding->index)) {
        return;
    } else {
        node_diagnose_damage(node, CONCLAVE_CORRUPT);
        (void)snprintf(reason, sizeof reason,
                       "%s: entry %" PRIu64 " does not match its checksum, and cannot be repaired: "
                       "start the node again, and it returns with a new log",
                       node->storage.data_dir.log, finding->index);
    }
    node_report_error(node, "stored data is damaged: the node stops", reason);
    _exit(NODE_FAILED);
}

enum conclave_code node_open_scrub(struct node *node)
{
    const struct scrub_config config = {.loop = &node->loop,
                                        .log = node->storage.log,
                                        .kv = node->storage.durable_kv,
                                        .instruments = &node->probes->instruments,
                                        .bytes_a_second = LIMIT_SCRUB_BYTES_A_SECOND,
                                        .tree_bytes_a_second = LIMIT_SCRUB_TREE_BYTES_A_SECOND,
                                        .begin_ms = LIMIT_SCRUB_BEGIN_MS,
                                        .rest_ms = LIMIT_SCRUB_REST_MS,
                                        .found = on_damage,
                                        .context = node};
    enum conclave_code code = scrub_open(&config, &node->scrub);
    if (code != CONCLAVE_OK) {
        settings_error_set(&node->error, "cannot start: %s", conclave_code_text(code));
    }
    return code;
}

/* Logs when the disk becomes full, and when it has free space again. */
static void log_full_disk(struct node *node)
{
    bool full = replica_disk_full(node->replica);
    if (full == node->disk_full) {
        return;
    }
    const char *data_dir = settings_text(&node->config->settings, SETTING_DATA_DIR);
    struct statvfs status;
    uint64_t free_bytes =
        statvfs(data_dir, &status) == 0 ? (uint64_t)status.f_bavail * status.f_frsize : 0;
    node->disk_full = full;
    if (full) {
        LOG_ERROR("the disk is full: commands are refused until there is disk space, and the node "
                  "then continues automatically",
                  FIELD_TEXT("data_dir", data_dir), FIELD_U64("free_bytes", free_bytes));
    } else {
        LOG_INFO("the disk has space again", FIELD_TEXT("data_dir", data_dir),
                 FIELD_U64("free_bytes", free_bytes));
    }
}

/* Logs when a write to the log hangs, and when it has ended. */
static void log_slow_disk(struct node *node)
{
    uint64_t since_ms = log_writer_since_ms(node->writer);
    bool hangs = since_ms != 0 && monotonic_now_ms() - since_ms > HEALTH_WRITE_MS;
    const char *data_dir = settings_text(&node->config->settings, SETTING_DATA_DIR);
    if (hangs && !node->disk_hangs) {
        LOG_ERROR("the disk hangs, or is slow: this node stores nothing until a write has ended",
                  FIELD_TEXT("data_dir", data_dir));
    } else if (!hangs && node->disk_hangs) {
        LOG_INFO("the disk writes again", FIELD_TEXT("data_dir", data_dir));
    }
    node->disk_hangs = hangs;
}

/* Returns false if `folder` no longer has the data file that the node opened. The first call
 * records the file. */
static bool is_in_place(const char *folder, struct data_file *file)
{
    char path[DATA_DIR_PATH_BYTES + 16];
    struct stat info;
    (void)snprintf(path, sizeof path, "%s/data.mdb", folder);
    if (stat(path, &info) != 0) {
        return errno != ENOENT && errno != ENOTDIR;
    }
    if (file->inode == 0) {
        *file = (struct data_file){.device = info.st_dev, .inode = info.st_ino};
    }
    return file->device == info.st_dev && file->inode == info.st_ino;
}

/* Logs when a data file was deleted or replaced, for example by a clean-up or a new mount, and when
 * the file is back. Writes do not fail then, because the node has the old file open. */
static void log_lost_files(struct node *node)
{
    uint64_t now_ms = uv_now(&node->loop);
    if (node->disk_hangs || now_ms - node->files_checked_ms < FILES_CHECK_MS) {
        return;
    }
    node->files_checked_ms = now_ms;
    const struct data_dir *data_dir = &node->storage.data_dir;
    bool lost = !is_in_place(data_dir->log, &node->log_file);
    lost = !is_in_place(data_dir->state, &node->state_file) || lost;
    if (lost && !node->files_lost) {
        LOG_ERROR(
            "the data files were deleted or replaced: this node's data is lost when it stops. If "
            "the other nodes are healthy, restart this one, and it fetches the data from them",
            FIELD_TEXT("data_dir", data_dir->path));
    } else if (!lost && node->files_lost) {
        LOG_INFO("the data files are in their place again", FIELD_TEXT("data_dir", data_dir->path));
    }
    node->files_lost = lost;
}

void node_log_disk_problems(struct node *node)
{
    log_full_disk(node);
    log_slow_disk(node);
    log_lost_files(node);
}

/* --- Opening the storage --- */

/* See node_internal.h. */
enum node_status node_open_storage(struct node *node, bool *ended)
{
    const struct config *config = node->config;
    *ended = false;
    for (unsigned times = 1;; times++) {
        probes_start(node->probes, "reading the log");
        enum conclave_code code = storage_open(config, &node->storage, &node->error);
        if (code == CONCLAVE_OK) {
            probes_start(node->probes, "reading the state");
            code = storage_open_state(&node->storage, &node->error);
        }
        bool lost = code == CONCLAVE_CORRUPT && node->storage.node_file_known &&
                    node->storage.node_file.log == NODE_FILE_LOG_LOST;
        if (code == CONCLAVE_OK) {
            return NODE_STOPPED;
        }
        if (!lost || times == NODE_OPEN_TIMES) {
            return node_report(node, code);
        }
        node_report_error(
            node,
            "the log is lost: waiting for the other nodes to remove this one from the "
            "configuration",
            node->error.text);
        struct data_dir data_dir;
        code = data_dir_open(settings_text(&config->settings, SETTING_DATA_DIR), &data_dir,
                             &node->error);
        if (code != CONCLAVE_OK) {
            return node_report(node, code);
        }
        struct node_file node_file = node->storage.node_file;
        enum lost_log_end end = lost_log_wait(config, node->probes, &node_file, &node->error);
        data_dir_close(&data_dir);
        *ended = end == LOST_LOG_STOPPED;
        if (end != LOST_LOG_FREE) {
            return *ended ? NODE_STOPPED : node_report(node, CONCLAVE_IO);
        }
    }
}
