/* Opens a node's stored data in this order: lock, log, genesis, state. */
#include "node/daemon/storage.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/duration.h"
#include "node/daemon/copy_check.h"
#include "node/daemon/join_file.h"
#include "node/daemon/log_replace.h"
#include "node/daemon/restore_log.h"
#include "node/daemon/start_note.h"
#include "node/daemon/state_trust.h"
#include "common/kv/kv_buffered.h"
#include "node/log/log_journal.h"

/* How far the time in a new genesis may be ahead of this machine's clock. Log time begins at that
 * time. */
#define GENESIS_AHEAD_MS 60000u

static enum conclave_code refuse(struct settings_error *error, const char *path,
                                 enum conclave_code code)
{
    settings_error_set(error, "%s: %s", path, conclave_code_text(code));
    return code;
}

static const char *data_dir_of(const struct config *config)
{
    return settings_text(&config->settings, SETTING_DATA_DIR);
}

/* Checks that a genesis file given for an existing data directory belongs to it. */
static enum conclave_code check_same_genesis(const struct config *config,
                                             const struct storage *storage,
                                             const struct genesis_file *genesis,
                                             struct settings_error *error)
{
    char has[33], wants[33];
    sodium_bin2hex(has, sizeof has, storage->identity.cluster_id, 16);
    sodium_bin2hex(wants, sizeof wants, genesis->cluster_id, 16);
    if (strcmp(has, wants) != 0) {
        settings_error_set(error, "%s holds data of the cluster %s, but %s is the genesis of %s",
                           data_dir_of(config), has, config->bootstrap, wants);
        return CONCLAVE_CONFIG;
    }
    LOG_INFO("bootstrapped already with this genesis", FIELD_TEXT("cluster", has));
    return CONCLAVE_OK;
}

/* Deletes a log without an identity, and opens an empty one. The first start was interrupted before
 * it wrote the identity, so the node has not taken part in anything yet. */
enum conclave_code storage_start_log_over(struct storage *storage)
{
    static const char *const files[] = {"data.mdb", "lock.mdb", "journal"};
    char path[DATA_DIR_PATH_BYTES + 16];
    LOG_WARN("the first start was interrupted: repeating it");
    log_close(storage->log);
    storage->log = NULL;
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        (void)snprintf(path, sizeof path, "%s/%s", storage->data_dir.log, files[i]);
        if (unlink(path) != 0) {
            return CONCLAVE_IO;
        }
    }
    return log_journal_open(storage->data_dir.log, NULL, &storage->log);
}

/* Refuses a genesis whose time is ahead of this machine's clock. Log time never goes back by
 * itself, so polls would close late until the clocks reach that time. The error is not CONFIG: this
 * machine's clock may be the wrong one, and then a later start succeeds. */
static enum conclave_code check_time(const struct config *config,
                                     const struct genesis_file *genesis,
                                     struct settings_error *error)
{
    char ahead[DURATION_BYTES];
    uint64_t now_ms = clock_wall_ms(&clock_system);
    if (genesis->created_ms <= now_ms || genesis->created_ms - now_ms <= GENESIS_AHEAD_MS) {
        return CONCLAVE_OK;
    }
    duration_words(genesis->created_ms - now_ms, ahead);
    settings_error_set(
        error,
        "%s was made %s ahead of this machine's clock, and the cluster's time would "
        "begin there. Set the clock that is wrong (`timedatectl`): if it was that of "
        "the machine where `conclave init` ran, create the genesis again there",
        config->bootstrap, ahead);
    return CONCLAVE_BAD_VALUE;
}

static enum conclave_code bootstrap(const struct config *config, struct storage *storage,
                                    const struct genesis_file *genesis,
                                    struct settings_error *error)
{
    struct codec_error why = {.text = ""};
    struct slice command = buffer_slice(&genesis->command);
    TRY(start_note_check(config, genesis->cluster_id, error));
    if (genesis->restores) {
        TRY(restore_log(config, storage, genesis, error));
        return replica_identity(storage->log, &storage->identity);
    }
    if (config->restore != NULL) {
        settings_error_set(error,
                           "--restore: %s is the genesis of a new cluster, it restores nothing: "
                           "`conclave restore` makes one that does",
                           config->bootstrap);
        return CONCLAVE_CONFIG;
    }
    TRY(check_time(config, genesis, error));
    uint64_t last_index = log_last_index(storage->log);
    enum conclave_code code = CONCLAVE_OK;
    if (last_index > REPLICA_BOOTSTRAP_ENTRIES) {
        /* The node has been in the cluster and has lost its identity: keep the log. */
        code = CONCLAVE_CORRUPT;
    } else if (last_index > 0) {
        code = storage_start_log_over(storage);
    }
    if (code != CONCLAVE_OK) {
        return refuse(error, storage->data_dir.log, code);
    }
    code = replica_bootstrap(storage->log, command, config->node_id, &random_system, &why);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: not the genesis of a cluster: %s", config->bootstrap,
                           why.text[0] != '\0' ? why.text : conclave_code_text(code));
        return code == CONCLAVE_BAD_REQUEST || code == CONCLAVE_BAD_SIGNATURE ? CONCLAVE_CONFIG
                                                                              : code;
    }
    LOG_INFO("bootstrapped", FIELD_TEXT("genesis", config->bootstrap));
    return replica_identity(storage->log, &storage->identity);
}

/* Joins a cluster with a ticket. Stores the ticket beside the log, because later starts need its
 * addresses and token. Writes the identity after the ticket, so that an interrupted start can be
 * repeated. */
static enum conclave_code join(const struct config *config, struct storage *storage, bool found,
                               struct settings_error *error)
{
    struct join_ticket *ticket = &storage->ticket;
    TRY(join_file_read(config->join, ticket, error));
    if (found && memcmp(ticket->cluster_id, storage->identity.cluster_id, 16) != 0) {
        settings_error_set(error, "%s holds data of another cluster than that of the ticket %s",
                           data_dir_of(config), config->join);
        return CONCLAVE_CONFIG;
    }
    if (!found && !ticket->has_token) {
        settings_error_set(error,
                           "%s: this ticket is for a node that has data, and %s holds none: add "
                           "the node with `conclave cluster add`",
                           config->join, data_dir_of(config));
        return CONCLAVE_CONFIG;
    }
    TRY(join_file_save(data_dir_of(config), ticket, error));
    if (found) {
        return CONCLAVE_OK;
    }
    struct codec_error why = {.text = ""};
    enum conclave_code code =
        replica_join(storage->log, ticket->cluster_id, config->node_id, &random_system, &why);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: %s", storage->data_dir.log,
                           why.text[0] != '\0' ? why.text : conclave_code_text(code));
        return code;
    }
    LOG_INFO("joining", FIELD_TEXT("ticket", config->join));
    return replica_identity(storage->log, &storage->identity);
}

/* Merges the file `seat` into the ticket, which may be outdated because a service passes the same
 * one at every start. A log that replaces a lost one has its own token, which is in that file. The
 * file's nodes take precedence while the log is empty or incomplete (members_report). */
static void use_last_known_nodes(struct storage *storage)
{
    struct join_ticket *ticket = &storage->ticket;
    uint64_t last_index = log_last_index(storage->log);
    const struct join_ticket *last = &storage->node_file.ticket;
    const struct join_ticket given = *ticket;
    if (last->has_token && (!given.has_token || storage->identity.votes_after > 0)) {
        ticket->has_token = true;
        memcpy(ticket->token, last->token, sizeof ticket->token);
    }
    if (last_index == 0 || last_index < storage->identity.votes_after) {
        ticket->node_count = 0;
    }
    join_ticket_add_nodes(ticket, last);
    join_ticket_add_nodes(ticket, &given);
}

/* Finds the ticket of a node that joined, or whose lost log was replaced. Prefers the file `seat`,
 * which has the newest addresses and a checksum. */
static enum conclave_code find_ticket(const struct config *config, struct storage *storage,
                                      struct settings_error *error)
{
    if (config->join != NULL) {
        storage->joined = true;
        if (storage->node_file_known) {
            use_last_known_nodes(storage);
        }
        return CONCLAVE_OK;
    }
    if (storage->node_file_known && storage->identity.joined) {
        storage->joined = true;
        storage->ticket = storage->node_file.ticket;
        return CONCLAVE_OK;
    }
    enum conclave_code code = join_file_load(data_dir_of(config), &storage->ticket, error);
    if (code == CONCLAVE_CONFIG && storage->node_file_known) {
        LOG_WARN("cannot read the stored ticket: using the file `seat` instead",
                 FIELD_TEXT("reason", error->text));
        storage->ticket = storage->node_file.ticket;
        code = CONCLAVE_OK;
    }
    storage->joined = code == CONCLAVE_OK;
    if (storage->joined && storage->node_file_known) {
        use_last_known_nodes(storage);
    }
    return code == CONCLAVE_NOT_FOUND && !storage->identity.joined ? CONCLAVE_OK : code;
}

static enum conclave_code find_identity(const struct config *config, struct storage *storage,
                                        struct settings_error *error)
{
    enum conclave_code code = replica_identity(storage->log, &storage->identity);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return refuse(error, storage->data_dir.log, code);
    }
    bool found = code == CONCLAVE_OK;
    if (!found && storage->node_file_known) {
        settings_error_set(error, "%s has no identity any more", storage->data_dir.log);
        return CONCLAVE_CORRUPT;
    }
    if (!found && config->bootstrap == NULL && config->join == NULL) {
        settings_error_set(error,
                           "%s holds no data: start a node of a new cluster with --bootstrap "
                           "GENESIS_FILE (from `conclave init`), one that comes to a cluster with "
                           "--join TICKET (from `conclave cluster add`)",
                           data_dir_of(config));
        return CONCLAVE_CONFIG;
    }
    if (config->join != NULL) {
        TRY(join(config, storage, found, error));
    }
    if (config->bootstrap != NULL) {
        struct genesis_file genesis;
        struct genesis_file_error why;
        code = genesis_file_read(config->bootstrap, &genesis, &why);
        if (code != CONCLAVE_OK) {
            settings_error_set(error, "%s", why.text);
            return code;
        }
        code = found ? check_same_genesis(config, storage, &genesis, error)
                     : bootstrap(config, storage, &genesis, error);
        genesis_file_close(&genesis);
        TRY(code);
    }
    if (storage->identity.node_id != config->node_id) {
        settings_error_set(error, "%s: %s holds data of node %" PRIu64 ", not of node %" PRIu64,
                           settings_where(&config->settings, SETTING_NODE_ID), data_dir_of(config),
                           storage->identity.node_id, config->node_id);
        return CONCLAVE_CONFIG;
    }
    return find_ticket(config, storage, error);
}

/* Reads the genesis from the log. A node that joined is not in the genesis, and may not have that
 * entry yet. */
static enum conclave_code find_genesis(const struct config *config, struct storage *storage)
{
    const struct replica_identity *identity = &storage->identity;
    enum conclave_code code =
        genesis_file_read_log(storage->log, identity->founded_index, &storage->genesis);
    if (code == CONCLAVE_OK && identity->joined &&
        memcmp(storage->genesis.cluster_id, identity->cluster_id, 16) != 0) {
        storage->genesis.node_count = 0; /* genesis of a former cluster, whose log was restored */
    }
    if (identity->joined) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    if (code == CONCLAVE_OK && genesis_file_find(&storage->genesis, config->node_id) == NULL) {
        return CONCLAVE_CORRUPT;
    }
    return code;
}

/* --- The file `seat` --- */

static enum conclave_code find_node_file(const struct config *config, struct storage *storage,
                                         struct settings_error *error)
{
    struct settings_error why;
    enum conclave_code code = node_file_read(data_dir_of(config), &storage->node_file, &why);
    if (code == CONCLAVE_CORRUPT) {
        LOG_ERROR("the file `seat`, which the node needs if its log is lost, is damaged; it is "
                  "rebuilt if the log is valid",
                  FIELD_TEXT("reason", why.text));
    } else if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        *error = why;
        return code;
    }
    /* The file `seat` may belong to another node or, with --bootstrap, to another cluster. In
     * doubt, the identity in the log counts. */
    storage->node_file_known = code == CONCLAVE_OK &&
                               storage->node_file.ticket.node_id == config->node_id;
    if (storage->node_file_known && storage->node_file.log == NODE_FILE_LOG_LOST) {
        settings_error_set(error, "%s: the log is lost", storage->data_dir.log);
        return CONCLAVE_CORRUPT;
    }
    if (storage->node_file_known && storage->node_file.log == NODE_FILE_LOG_FREE) {
        return log_replace_make(data_dir_of(config), &storage->data_dir, &storage->node_file,
                                error);
    }
    return CONCLAVE_OK;
}

/* Fills in the addresses of this node and of its peers. */
static void fill_ticket(const struct config *config, const struct storage *storage,
                        struct join_ticket *ticket)
{
    const struct genesis_file *genesis = &storage->genesis;
    if (storage->joined) {
        *ticket = storage->ticket;
        return;
    }
    const struct genesis_file_node *self = genesis_file_find(genesis, config->node_id);
    ASSERT(self != NULL);
    *ticket = (struct join_ticket){.node_id = config->node_id};
    memcpy(ticket->cluster_id, storage->identity.cluster_id, sizeof ticket->cluster_id);
    memcpy(ticket->peer_address, self->peer_address, sizeof ticket->peer_address);
    memcpy(ticket->client_address, self->client_address, sizeof ticket->client_address);
    if (storage->node_file_known && storage->node_file.ticket.node_count > 0) {
        ticket->node_count = storage->node_file.ticket.node_count;
        memcpy(ticket->nodes, storage->node_file.ticket.nodes, sizeof ticket->nodes);
        return;
    }
    for (unsigned i = 0; i < genesis->node_count; i++) {
        if (genesis->nodes[i].node_id != config->node_id) {
            struct join_node *node = &ticket->nodes[ticket->node_count++];
            node->node_id = genesis->nodes[i].node_id;
            memcpy(node->address, genesis->nodes[i].peer_address, sizeof node->address);
        }
    }
}

/* Stores the file `seat`. Call it before other nodes learn of this start. */
static enum conclave_code save_node_file(const struct config *config, struct storage *storage,
                                         struct settings_error *error)
{
    struct node_file node_file = {.log = NODE_FILE_LOG_WHOLE};
    const struct replica_identity *identity = &storage->identity;
    fill_ticket(config, storage, &node_file.ticket);
    memcpy(node_file.disk.id, identity->disk_id, sizeof node_file.disk.id);
    node_file.disk.generation = identity->generation;
    node_file.disk.start_count = identity->start_count;
    memcpy(node_file.disk.starts, identity->starts, sizeof node_file.disk.starts);
    storage->node_file = node_file;
    storage->node_file_known = log_replace_possible(&node_file);
    return storage->node_file_known ? node_file_save(data_dir_of(config), &node_file, error)
                                    : CONCLAVE_OK;
}

enum conclave_code storage_set_nodes(struct storage *storage, const char *data_dir,
                                     const struct join_node *nodes, unsigned count,
                                     struct settings_error *error)
{
    ASSERT(storage != NULL && count <= LIMIT_NODES);
    struct join_ticket *ticket = &storage->node_file.ticket;
    if (count == 0) {
        return CONCLAVE_OK; /* keep the former nodes as contacts */
    }
    storage->node_file_known = true;
    bool same = ticket->node_count == count;
    for (unsigned i = 0; i < count && same; i++) {
        same = ticket->nodes[i].node_id == nodes[i].node_id &&
               strcmp(ticket->nodes[i].address, nodes[i].address) == 0;
    }
    if (same) {
        return CONCLAVE_OK;
    }
    ticket->node_count = count;
    memcpy(ticket->nodes, nodes, count * sizeof nodes[0]);
    return node_file_save(data_dir, &storage->node_file, error);
}

/* Records durably that the log is lost. The decision is final. */
static enum conclave_code lose(struct storage *storage, const char *data_dir,
                               struct settings_error *error)
{
    char reason[SETTINGS_ERROR_BYTES];
    if (!storage->node_file_known || !log_replace_possible(&storage->node_file)) {
        return CONCLAVE_CORRUPT; /* `error` already has the reason */
    }
    (void)snprintf(reason, sizeof reason, "%s", error->text);
    TRY(log_replace_declare_lost(data_dir, &storage->node_file, reason, error));
    return CONCLAVE_CORRUPT;
}

enum conclave_code storage_diagnose_damage(struct storage *storage, const char *data_dir,
                                           struct settings_error *error)
{
    ASSERT(storage != NULL && storage->log != NULL && data_dir != NULL && error != NULL);
    enum conclave_code code = log_replace_check(storage->log);
    if (code == CONCLAVE_CORRUPT) {
        settings_error_set(error, "%s: %s", storage->data_dir.log, conclave_code_text(code));
        return lose(storage, data_dir, error);
    }
    if (code != CONCLAVE_OK) {
        return refuse(error, storage->data_dir.log, code);
    }
    LOG_WARN("the state is damaged and the log is valid: rebuilding the state from the log");
    code = state_trust_withdraw(storage->data_dir.state);
    return code == CONCLAVE_OK ? code : refuse(error, storage->data_dir.state, code);
}

static enum conclave_code read_log(const struct config *config, struct storage *storage,
                                   struct settings_error *error)
{
    enum conclave_code code = log_journal_open(storage->data_dir.log, NULL, &storage->log);
    if (code != CONCLAVE_OK) {
        return refuse(error, storage->data_dir.log, code);
    }
    TRY(find_identity(config, storage, error));
    TRY(copy_check_start(storage->data_dir.log, error));
    /* Count this start before other nodes learn of it. From now on the disk differs from any copy
     * of it. */
    code = replica_count_start(storage->log, &random_system, &storage->identity);
    if (code != CONCLAVE_OK) {
        return refuse(error, storage->data_dir.log, code);
    }
    code = find_genesis(config, storage);
    return code == CONCLAVE_OK ? code : refuse(error, storage->data_dir.log, code);
}

static enum conclave_code open_log(const struct config *config, struct storage *storage,
                                   struct settings_error *error)
{
    TRY(find_node_file(config, storage, error));
    enum conclave_code code = read_log(config, storage, error);
    if (code == CONCLAVE_CORRUPT) {
        return lose(storage, data_dir_of(config), error);
    }
    TRY(code);
    copy_check_note(storage->data_dir.log, true);
    return save_node_file(config, storage, error);
}

static enum conclave_code open_state(struct storage *storage, struct settings_error *error)
{
    const char *directory = storage->data_dir.state;
    enum conclave_code code =
        state_trust_open(directory, storage->identity.node_id, &storage->durable_kv);
    if (code == CONCLAVE_OK) {
        code = kv_buffered_open(storage->durable_kv, &storage->kv);
    }
    if (code == CONCLAVE_OK) {
        code = applied_file_open(&storage->applied_file, directory);
    }
    return code == CONCLAVE_OK ? code : refuse(error, directory, code);
}

enum conclave_code storage_open(const struct config *config, struct storage *storage,
                                struct settings_error *error)
{
    ASSERT(config != NULL && storage != NULL && error != NULL);
    memset(storage, 0, sizeof *storage);
    TRY(data_dir_open(data_dir_of(config), &storage->data_dir, error));
    enum conclave_code code = open_log(config, storage, error);
    if (code != CONCLAVE_OK) {
        storage_close(storage);
    }
    return code;
}

enum conclave_code storage_open_state(struct storage *storage, struct settings_error *error)
{
    ASSERT(storage != NULL && storage->log != NULL && error != NULL);
    enum conclave_code code = open_state(storage, error);
    if (code != CONCLAVE_OK) {
        storage_close(storage);
    }
    return code;
}

enum conclave_code storage_run(struct storage *storage, struct replica_position applied,
                               uint64_t now_ms)
{
    TRY(applied_file_save(&storage->applied_file, applied));
    return kv_buffered_run(storage->kv, now_ms);
}

void storage_close(struct storage *storage)
{
    ASSERT(storage != NULL);
    applied_file_close(&storage->applied_file);
    kv_close(storage->kv);
    kv_close(storage->durable_kv);
    log_close(storage->log);
    genesis_file_close(&storage->genesis);
    data_dir_close(&storage->data_dir);
}

enum conclave_code storage_close_clean(struct storage *storage)
{
    ASSERT(storage != NULL && storage->kv != NULL);
    enum conclave_code code = kv_sync(storage->kv);
    copy_check_note(storage->data_dir.log, false);
    storage_close(storage);
    return code;
}
