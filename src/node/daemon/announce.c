/* See announce.h. */
#include "node/daemon/announce.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>

#include "common/auth/node_author.h"
#include "common/base/state_version.h"
#include "common/codec/envelope.h"
#include "common/codec/refusal.h"
#include "common/codec/reply.h"
#include "common/codec/writer.h"
#include "governance/cluster/node.h"
#include "node/daemon/node_internal.h"
#include "node/daemon/start_note.h"

#define DELAY_MIN_MS  1000u
#define DELAY_MAX_MS  300000u
#define TIMEOUT_MS    5000u
#define VALID_MS      60000u /* how long the signed command stays valid */
#define COMMAND_BYTES 1024u

#define NOT_ANNOUNCED "cannot record this node's addresses and keys in the cluster"

/* The fields of node.announce whose values differ from the node's record. */
struct changes {
    struct buffer pairs;
    uint32_t count;
};

/* Begins a field. The caller writes its value to the returned buffer. */
static struct buffer *add_field(struct changes *changes, const char *name)
{
    changes->count++;
    codec_write_text(&changes->pairs, name);
    return &changes->pairs;
}

/* An address that is not set stays as an officer has recorded it. */
static void compare_address(const struct node *node, enum setting setting, const char *name,
                            struct slice recorded, struct changes *changes)
{
    char address[LIMIT_ADDRESS_BYTES + 1];
    const char *given = settings_text(&node->config->settings, setting);
    if (given[0] != '\0' && peers_expand_address(node->peers, given, address) &&
        !slice_is_text(recorded, address)) {
        codec_write_text(add_field(changes, name), address);
    }
}

/* A key that is not set is withdrawn. */
static void compare_key(const struct node *node, enum setting setting, const char *name,
                        struct slice recorded, struct changes *changes)
{
    uint8_t bytes[AUTH_PUBLIC_KEY_BYTES];
    const char *given = settings_text(&node->config->settings, setting);
    bool is_set = auth_public_key_parse(given, bytes) == CONCLAVE_OK;
    struct slice key = slice_of(bytes, is_set ? sizeof bytes : 0);
    if (!slice_equal(key, recorded)) {
        codec_write_bytes(add_field(changes, name), key);
    }
}

static struct slice own_key(const struct node *node)
{
    return slice_of(node->signing_store.key.public_key, AUTH_PUBLIC_KEY_BYTES);
}

static void compare(const struct node *node, const struct node_record *record,
                    struct changes *changes)
{
    compare_address(node, SETTING_ADVERTISE_PEER, "peer", record->peer, changes);
    compare_address(node, SETTING_ADVERTISE_CLIENT, "client", record->client, changes);
    compare_key(node, SETTING_READER_KEY, "reader", record->reader, changes);
    compare_key(node, SETTING_TRUSTEE_KEY, "trustee", record->trustee, changes);
    if (record->pinned != node->config->has_ca_key) {
        codec_write_bool(add_field(changes, "pinned"), node->config->has_ca_key);
    }
}

/* Returns why the node cannot announce anything, or NULL if it can. */
static const char *find_obstacle(const struct node *node, const struct node_record *record,
                                 const struct replica_status *status)
{
    if (status->state_version < STATE_VERSION_5) {
        return "that needs state machine version 5 (conclave cluster upgrade)";
    }
    if (!node->signing_store.signs) {
        return "this node has no key: name it with node_key";
    }
    if (!slice_equal(record->identity, own_key(node))) {
        return "the cluster does not have this node's key, or not yet";
    }
    return NULL;
}

static enum conclave_code submit(struct node *node, const struct replica_status *status,
                                 const struct changes *changes)
{
    uint8_t nonce[ENVELOPE_NONCE_BYTES], signature[AUTH_SIGNATURE_BYTES];
    randombytes_buf(nonce, sizeof nonce);
    if (status->epoch_until_ms != 0) {
        memcpy(nonce + sizeof nonce - sizeof status->epoch, status->epoch, sizeof status->epoch);
    }
    const struct envelope head = {
        .cluster = slice_of(status->cluster_id, sizeof status->cluster_id),
        .author = slice_of_text(NODE_AUTHOR),
        .nonce = slice_of(nonce, sizeof nonce),
        .not_after_ms = status->log_now_ms + VALID_MS,
        .kind = slice_of_text("node.announce")};
    struct buffer envelope, command;
    buffer_init(&envelope, COMMAND_BYTES);
    buffer_init(&command, COMMAND_BYTES);
    envelope_write_head(&envelope, &head);
    codec_write_map(&envelope, 1 + changes->count);
    codec_write_text(&envelope, "by");
    codec_write_bytes(&envelope, own_key(node));
    codec_write_raw(&envelope, buffer_slice(&changes->pairs));
    enum conclave_code code = envelope.status;
    if (code == CONCLAVE_OK) {
        auth_sign(&node->signing_store.key, buffer_slice(&envelope), signature);
        envelope_write_command(&command, buffer_slice(&envelope),
                               slice_of(signature, sizeof signature));
        code = command.status;
    }
    if (code == CONCLAVE_OK) {
        code = replica_submit(node->replica, buffer_slice(&command), ANNOUNCE_TOKEN, TIMEOUT_MS);
    }
    buffer_close(&envelope);
    buffer_close(&command);
    return code;
}

/* Submits the changes once the delay after the last command has passed. */
static void announce_changes(struct node *node, const struct replica_status *status,
                             const struct changes *changes)
{
    struct announce *announce = &node->announce;
    uint64_t now_ms = monotonic_now_ms();
    if (now_ms < announce->next_ms) {
        return;
    }
    announce->delay_ms = announce->delay_ms == 0 ? DELAY_MIN_MS : 2 * announce->delay_ms;
    announce->delay_ms = announce->delay_ms < DELAY_MAX_MS ? announce->delay_ms : DELAY_MAX_MS;
    announce->next_ms = now_ms + announce->delay_ms;
    enum conclave_code code = submit(node, status, changes);
    announce->submitted = code == CONCLAVE_OK;
    if (code != CONCLAVE_OK) {
        LOG_WARN(NOT_ANNOUNCED, FIELD_TEXT("reason", conclave_code_text(code)));
    }
}

/* Stores the client addresses of the nodes outside the data directory. A host that has lost its
 * data finds the cluster through them. */
static void note_nodes(struct node *node, const struct node_list *list)
{
    char text[LIMIT_NODES * (LIMIT_ADDRESS_BYTES + 24)] = "";
    uint8_t digest[AUTH_SHA256_BYTES];
    size_t size = 0;
    for (uint32_t i = 0, listed = 0; i < list->count && listed < LIMIT_NODES; i++) {
        const struct node_record *record = &list->nodes[i];
        if (record->role != NODE_REMOVED && record->client.size <= LIMIT_ADDRESS_BYTES) {
            size += (size_t)snprintf(text + size, sizeof text - size, "%" PRIu64 " %.*s\n",
                                     record->id, (int)record->client.size,
                                     (const char *)record->client.data);
            listed++;
        }
    }
    auth_sha256(slice_of(text, size), digest);
    if (memcmp(digest, node->announce.noted, sizeof digest) != 0) {
        memcpy(node->announce.noted, digest, sizeof digest);
        start_note_save_nodes(node->config, node->storage.identity.cluster_id,
                              slice_of(text, size));
    }
}

/* Reads the state, and finds the changes that this node can announce. */
static void find_changes(struct node *node, const struct replica_status *status,
                         struct changes *changes)
{
    struct kv_transaction *transaction;
    struct node_list list;
    if (kv_begin(node->storage.kv, false, &transaction) != CONCLAVE_OK) {
        return; /* the replica reports a store that fails */
    }
    bool loaded = node_list_load(transaction, &list) == CONCLAVE_OK;
    const struct node_record *record = loaded ? node_list_find(&list, status->node_id) : NULL;
    if (record != NULL && record->role != NODE_REMOVED) {
        compare(node, record, changes);
        const char *obstacle = changes->count > 0 ? find_obstacle(node, record, status) : NULL;
        if (obstacle != NULL && obstacle != node->announce.obstacle) {
            LOG_WARN(NOT_ANNOUNCED, FIELD_TEXT("reason", obstacle));
        }
        node->announce.obstacle = obstacle;
        changes->count = obstacle == NULL ? changes->count : 0;
    }
    if (record != NULL && node->config->has_ca_key) {
        note_nodes(node, &list);
    }
    kv_abort(transaction);
}

void announce_update(struct node *node)
{
    struct announce *announce = &node->announce;
    if (node->phase != NODE_PHASE_RUNNING || announce->submitted ||
        announce->read_ms == node->monitoring.read_ok_ms) {
        return;
    }
    announce->read_ms = node->monitoring.read_ok_ms;
    struct replica_status status;
    struct changes changes = {0};
    buffer_init(&changes.pairs, COMMAND_BYTES);
    replica_status(node->replica, &status);
    find_changes(node, &status, &changes);
    if (changes.count == 0) {
        announce->delay_ms = announce->next_ms = 0;
    } else if (changes.pairs.status == CONCLAVE_OK) {
        announce_changes(node, &status, &changes);
    }
    buffer_close(&changes.pairs);
}

void announce_decided(struct node *node, enum conclave_code code, struct slice reply)
{
    char sentence[REFUSAL_SENTENCE_BYTES] = "";
    struct codec_tree tree;
    ASSERT(node->announce.submitted);
    node->announce.submitted = false;
    code = code == CONCLAVE_OK ? codec_parse(&tree, reply) : code;
    if (code == CONCLAVE_OK) {
        reply_sentence(&tree.root, sentence);
        codec_tree_close(&tree);
    }
    if (code == CONCLAVE_OK && sentence[0] == '\0') {
        LOG_INFO("recorded this node's addresses and keys in the cluster");
    } else {
        LOG_WARN(NOT_ANNOUNCED,
                 FIELD_TEXT("reason", code == CONCLAVE_OK ? sentence : conclave_code_text(code)));
    }
}
