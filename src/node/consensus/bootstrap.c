/* Creates the log of a new node, and reads and writes the identity of its disk. */
#include "common/base/memory.h"
#include "common/base/state_version.h"
#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "node/consensus/bootstrap.h"
#include "node/consensus/raft/configuration.h"
#include "node/consensus/replica.h"

#define IDENTITY_VERSION  2u
#define IDENTITY_ELEMENTS 7u
/* Format of the identity in a restored cluster: adds the index of the entry that founds the
 * cluster. */
#define IDENTITY_RESTORED_VERSION  3u
#define IDENTITY_RESTORED_ELEMENTS 8u
/* Format of the identity of a disk that replaces a lost one: adds the index before which the node
 * does not vote. */
#define IDENTITY_AGAIN_VERSION  4u
#define IDENTITY_AGAIN_ELEMENTS 9u
/* Format of the identity in the first releases, which did not count starts: lacks the last two
 * elements. */
#define IDENTITY_FIRST_VERSION  1u
#define IDENTITY_FIRST_ELEMENTS 5u
#define FIRST_TERM              1u

/* Saves the identity: [version 2, cluster id, node id, disk id, joined, generation, start numbers].
 * Version 3 adds the founded index, version 4 also the index before which the node does not
 * vote. */
static enum conclave_code save_identity(struct log *log, const struct replica_identity *identity)
{
    struct buffer buffer;
    buffer_init(&buffer, LOG_IDENTITY_BYTES);
    bool again = identity->votes_after > 0;
    bool restored = identity->founded_index > 0 || again;
    codec_write_array(&buffer, again      ? IDENTITY_AGAIN_ELEMENTS
                               : restored ? IDENTITY_RESTORED_ELEMENTS
                                          : IDENTITY_ELEMENTS);
    codec_write_u64(&buffer, again      ? IDENTITY_AGAIN_VERSION
                             : restored ? IDENTITY_RESTORED_VERSION
                                        : IDENTITY_VERSION);
    codec_write_bytes(&buffer, slice_of(identity->cluster_id, sizeof identity->cluster_id));
    codec_write_u64(&buffer, identity->node_id);
    codec_write_bytes(&buffer, slice_of(identity->disk_id, sizeof identity->disk_id));
    codec_write_bool(&buffer, identity->joined);
    codec_write_u64(&buffer, identity->generation);
    codec_write_bytes(
        &buffer, slice_of(identity->starts, (size_t)identity->start_count * REPLICA_START_BYTES));
    if (restored) {
        codec_write_u64(&buffer, identity->founded_index);
    }
    if (again) {
        codec_write_u64(&buffer, identity->votes_after);
    }
    enum conclave_code rv = buffer.status;
    if (rv == CONCLAVE_OK) {
        rv = log_save_identity(log, buffer_slice(&buffer));
    }
    buffer_close(&buffer);
    return rv;
}

static bool decode_starts(const msgpack_object *items, struct replica_identity *identity)
{
    struct slice starts;
    if (codec_get_u64(&items[0], &identity->generation) != CONCLAVE_OK ||
        codec_get_bytes(&items[1], &starts) != CONCLAVE_OK) {
        return false;
    }
    uint64_t count = identity->generation < REPLICA_STARTS ? identity->generation : REPLICA_STARTS;
    if (starts.size != count * REPLICA_START_BYTES) {
        return false;
    }
    identity->start_count = (unsigned)count;
    if (starts.size > 0) {
        memcpy(identity->starts, starts.data, starts.size);
    }
    return true;
}

static bool decode_identity(const msgpack_object *object, struct replica_identity *identity)
{
    const msgpack_object *items;
    uint32_t count;
    uint64_t version;
    struct slice cluster_id;
    struct slice disk_id;
    if (codec_get_array(object, IDENTITY_FIRST_ELEMENTS, IDENTITY_AGAIN_ELEMENTS, &items, &count) !=
            CONCLAVE_OK ||
        codec_get_u64(&items[0], &version) != CONCLAVE_OK ||
        !((version == IDENTITY_VERSION && count == IDENTITY_ELEMENTS) ||
          (version == IDENTITY_RESTORED_VERSION && count == IDENTITY_RESTORED_ELEMENTS) ||
          (version == IDENTITY_AGAIN_VERSION && count == IDENTITY_AGAIN_ELEMENTS) ||
          (version == IDENTITY_FIRST_VERSION && count == IDENTITY_FIRST_ELEMENTS)) ||
        codec_get_bytes(&items[1], &cluster_id) != CONCLAVE_OK ||
        cluster_id.size != sizeof identity->cluster_id ||
        codec_get_u64(&items[2], &identity->node_id) != CONCLAVE_OK || identity->node_id == 0 ||
        codec_get_bytes(&items[3], &disk_id) != CONCLAVE_OK ||
        disk_id.size != sizeof identity->disk_id ||
        codec_get_bool(&items[4], &identity->joined) != CONCLAVE_OK) {
        return false;
    }
    memcpy(identity->cluster_id, cluster_id.data, cluster_id.size);
    memcpy(identity->disk_id, disk_id.data, disk_id.size);
    if (version == IDENTITY_RESTORED_VERSION &&
        (codec_get_u64(&items[7], &identity->founded_index) != CONCLAVE_OK ||
         identity->founded_index == 0)) {
        return false;
    }
    if (version == IDENTITY_AGAIN_VERSION &&
        (codec_get_u64(&items[7], &identity->founded_index) != CONCLAVE_OK ||
         codec_get_u64(&items[8], &identity->votes_after) != CONCLAVE_OK ||
         identity->votes_after == 0)) {
        return false;
    }
    return version == IDENTITY_FIRST_VERSION || decode_starts(&items[5], identity);
}

enum conclave_code replica_identity(struct log *log, struct replica_identity *identity)
{
    ASSERT(log != NULL && identity != NULL);
    uint8_t bytes[LOG_IDENTITY_BYTES];
    size_t size = 0;
    TRY(log_load_identity(log, bytes, &size));
    struct codec_tree tree;
    enum conclave_code rv = codec_parse(&tree, slice_of(bytes, size));
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_CORRUPT;
    }
    *identity = (struct replica_identity){0};
    rv = decode_identity(&tree.root, identity) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
    codec_tree_close(&tree);
    return rv;
}

enum conclave_code replica_count_start(struct log *log, const struct random *random,
                                       struct replica_identity *identity)
{
    ASSERT(log != NULL && random != NULL && identity != NULL);
    TRY(replica_identity(log, identity));
    if (identity->start_count == REPLICA_STARTS) {
        memmove(identity->starts[0], identity->starts[1],
                (size_t)(REPLICA_STARTS - 1) * REPLICA_START_BYTES);
        identity->start_count--;
    }
    const uint64_t number = random_next(random);
    memcpy(identity->starts[identity->start_count], &number, REPLICA_START_BYTES);
    identity->start_count++;
    identity->generation++;
    return save_identity(log, identity);
}

enum conclave_code bootstrap_configuration(const struct genesis *genesis,
                                           struct raft_buffer *buffer)
{
    struct raft_configuration configuration;
    raft_configuration_init(&configuration);
    int rv = 0;
    for (uint32_t i = 0; i < genesis->node_count && rv == 0; i++) {
        char address[LIMIT_ADDRESS_BYTES + 1];
        struct slice text = genesis->nodes[i].address;
        memcpy(address, text.data, text.size);
        address[text.size] = 0;
        rv = raft_configuration_add(&configuration, genesis->nodes[i].id, address, RAFT_VOTER);
    }
    if (rv == 0) {
        rv = raft_configuration_encode(&configuration, buffer);
    }
    raft_configuration_close(&configuration);
    ASSERT(rv == 0 || rv == RAFT_NOMEM); /* ids and addresses were checked before */
    return rv == 0 ? CONCLAVE_OK : CONCLAVE_NO_MEMORY;
}

static enum conclave_code write_log(struct log *log, const struct genesis *genesis,
                                    struct slice command)
{
    struct raft_buffer configuration;
    enum conclave_code rv = bootstrap_configuration(genesis, &configuration);
    if (rv != CONCLAVE_OK) {
        return rv;
    }
    struct buffer batch;
    buffer_init(&batch, LIMIT_BATCH_BYTES);
    /* Every founding node must write the same bytes, so the time is the command's own. */
    const struct batch_parts parts = {
        .version = genesis->rules >= STATE_VERSION_3 ? BATCH_WITH_INTERNAL_COMMANDS : BATCH_FIRST,
        .time_ms = genesis->created_ms,
        .commands = &command,
        .command_count = 1,
    };
    batch_write_parts(&batch, &parts);
    rv = batch.status;
    if (rv != CONCLAVE_OK) {
        goto out;
    }
    const struct log_entry entries[] = {
        {FIRST_TERM, LOG_ENTRY_CONFIGURATION, slice_of(configuration.base, configuration.len)},
        {FIRST_TERM, LOG_ENTRY_COMMAND, buffer_slice(&batch)},
    };
    rv = log_append(log, 1, entries, 2);
    if (rv != CONCLAVE_OK) {
        goto out;
    }
    rv = log_save_vote(log, (struct log_vote){.term = FIRST_TERM});

out:
    buffer_close(&batch);
    raft_free(configuration.base);
    return rv;
}

/* Checks that the log is empty, or has only the entries of a bootstrap that was interrupted before
 * it saved the identity. */
static enum conclave_code check_empty(struct log *log, struct codec_error *error)
{
    struct replica_identity identity;
    enum conclave_code rv = replica_identity(log, &identity);
    if (rv != CONCLAVE_OK && rv != CONCLAVE_NOT_FOUND) {
        codec_error_set(error, "the log's identity cannot be read: %s", conclave_code_text(rv));
        return rv;
    }
    if (rv == CONCLAVE_OK || log_last_index(log) > REPLICA_BOOTSTRAP_ENTRIES) {
        codec_error_set(error, "the log is not empty: it belongs to a cluster already");
        return CONCLAVE_DUPLICATE_ID;
    }
    return CONCLAVE_OK;
}

static enum conclave_code save_new(struct log *log, const struct replica_identity *identity,
                                   struct codec_error *error)
{
    enum conclave_code rv = save_identity(log, identity);
    if (rv != CONCLAVE_OK) {
        codec_error_set(error, "the log could not be written: %s", conclave_code_text(rv));
    }
    return rv;
}

/* Saves a new identity with a random disk id. */
static enum conclave_code make_identity(struct log *log, const uint8_t cluster_id[16],
                                        struct replica_identity identity,
                                        const struct random *random, struct codec_error *error)
{
    memcpy(identity.cluster_id, cluster_id, sizeof identity.cluster_id);
    const uint64_t disk_id[2] = {random_next(random), random_next(random)};
    memcpy(identity.disk_id, disk_id, sizeof identity.disk_id);
    return save_new(log, &identity, error);
}

enum conclave_code bootstrap_identity(struct log *log, const uint8_t cluster_id[16],
                                      uint64_t node_id, uint64_t founded_index,
                                      const struct random *random, struct codec_error *error)
{
    const struct replica_identity identity = {.node_id = node_id, .founded_index = founded_index};
    return make_identity(log, cluster_id, identity, random, error);
}

enum conclave_code bootstrap_check(struct log *log, struct slice command, uint64_t node_id,
                                   struct genesis *genesis, struct codec_error *error)
{
    enum conclave_code rv = genesis_decode(genesis, command, error);
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_BAD_REQUEST;
    }
    if (genesis->rules > STATE_VERSION_MAX) {
        codec_error_set(
            error,
            "the cluster begins with state machine version %u, and this program knows at most %u: "
            "start it with a newer conclaved",
            genesis->rules, STATE_VERSION_MAX);
        return CONCLAVE_BAD_REQUEST;
    }
    bool is_node = false;
    for (uint32_t i = 0; i < genesis->node_count; i++) {
        is_node |= genesis->nodes[i].id == node_id;
    }
    if (!is_node) {
        codec_error_set(error, "node %llu is not one of the nodes that genesis names",
                        (unsigned long long)node_id);
        return CONCLAVE_BAD_REQUEST;
    }
    return check_empty(log, error);
}

enum conclave_code replica_bootstrap(struct log *log, struct slice genesis_command,
                                     uint64_t node_id, const struct random *random,
                                     struct codec_error *error)
{
    ASSERT(log != NULL && random != NULL && error != NULL);
    struct genesis genesis;
    TRY(bootstrap_check(log, genesis_command, node_id, &genesis, error));
    if (genesis.former.count > 0) {
        codec_error_set(error, "it founds a cluster that is restored from a backup");
        return CONCLAVE_BAD_REQUEST;
    }
    enum conclave_code rv = write_log(log, &genesis, genesis_command);
    if (rv != CONCLAVE_OK) {
        codec_error_set(error, "the log could not be written: %s", conclave_code_text(rv));
        return rv;
    }
    return bootstrap_identity(log, genesis.cluster_id, node_id, 0, random, error);
}

enum conclave_code replica_join(struct log *log, const uint8_t cluster_id[16], uint64_t node_id,
                                const struct random *random, struct codec_error *error)
{
    ASSERT(log != NULL && cluster_id != NULL && node_id != 0 && random != NULL && error != NULL);
    TRY(check_empty(log, error));
    if (log_last_index(log) > 0) {
        codec_error_set(error, "the log is not empty: its first start was to make a new cluster");
        return CONCLAVE_DUPLICATE_ID;
    }
    const struct replica_identity identity = {.node_id = node_id, .joined = true};
    return make_identity(log, cluster_id, identity, random, error);
}

void replica_disk_of_token(struct slice token, uint8_t disk_id[REPLICA_DISK_BYTES])
{
    static const char purpose[] = "conclave disk of token";
    uint8_t bytes[sizeof purpose - 1 + AUTH_SHA256_BYTES];
    uint8_t hash[AUTH_SHA256_BYTES];
    memcpy(bytes, purpose, sizeof purpose - 1);
    auth_sha256(token, bytes + sizeof purpose - 1);
    auth_sha256(slice_of(bytes, sizeof bytes), hash);
    memcpy(disk_id, hash, REPLICA_DISK_BYTES);
}

enum conclave_code replica_come_back(struct log *log, const struct replica_return *come_back,
                                     struct codec_error *error)
{
    ASSERT(log != NULL && come_back != NULL && come_back->node_id != 0 && error != NULL);
    ASSERT(come_back->term > 0 && come_back->votes_after > 0 && come_back->leader_id != 0);
    TRY(check_empty(log, error));
    if (log_last_index(log) > 0) {
        codec_error_set(error, "the log is not empty");
        return CONCLAVE_DUPLICATE_ID;
    }
    enum conclave_code rv = log_save_vote(
        log, (struct log_vote){.term = come_back->term, .voted_for = come_back->leader_id});
    if (rv != CONCLAVE_OK) {
        codec_error_set(error, "the log could not be written: %s", conclave_code_text(rv));
        return rv;
    }
    struct replica_identity identity = {
        .node_id = come_back->node_id, .joined = true, .votes_after = come_back->votes_after};
    memcpy(identity.cluster_id, come_back->cluster_id, sizeof identity.cluster_id);
    replica_disk_of_token(come_back->token, identity.disk_id);
    return save_new(log, &identity, error);
}
