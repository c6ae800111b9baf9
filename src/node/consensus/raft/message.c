/* Decodes the messages between nodes. message_write.c encodes them. */
#include "node/consensus/raft/message.h"

#include <conclave/limits.h>
#include <xxhash.h>

#include "common/auth/set_aside.h"
#include "common/auth/signers.h"
#include "common/base/memory.h"
#include "common/codec/utf8.h"
#include "node/consensus/raft/configuration.h"
#include "node/consensus/replica.h"
#include "proof/tlog/checkpoint.h"

/* The library's versions of its messages, as release 0.22 sets them. The library uses them to see
 * which fields are present. */
#define RAFT_VOTE_VERSION          2
#define RAFT_VOTE_RESULT_VERSION   2
#define RAFT_APPEND_RESULT_VERSION 2

/* Far above the length of any log, and far below the point where sums of indexes overflow. */
#define INDEX_MAX (UINT64_C(1) << 62)

#define ELEMENTS_MAX 8u

/* Reads the elements of a message one after the other, and remembers the first error. */
struct elements {
    const msgpack_object *items;
    uint32_t count;
    uint32_t next;
    bool bad;
};

static const msgpack_object *next_element(struct elements *elements)
{
    if (elements->bad || elements->next >= elements->count) {
        elements->bad = true;
        return NULL;
    }
    return &elements->items[elements->next++];
}

static uint64_t next_u64(struct elements *elements)
{
    const msgpack_object *object = next_element(elements);
    uint64_t value = 0;
    if (object != NULL && codec_get_u64(object, &value) != CONCLAVE_OK) {
        elements->bad = true;
    }
    return value;
}

/* Reads an index or a term. */
static uint64_t next_index(struct elements *elements)
{
    uint64_t value = next_u64(elements);
    if (value > INDEX_MAX) {
        elements->bad = true;
        return 0;
    }
    return value;
}

static bool next_bool(struct elements *elements)
{
    const msgpack_object *object = next_element(elements);
    bool value = false;
    if (object != NULL && codec_get_bool(object, &value) != CONCLAVE_OK) {
        elements->bad = true;
    }
    return value;
}

static struct slice next_bytes(struct elements *elements, size_t size_min, size_t size_max)
{
    const msgpack_object *object = next_element(elements);
    struct slice value = {0};
    if (object != NULL && (codec_get_bytes(object, &value) != CONCLAVE_OK ||
                           value.size < size_min || value.size > size_max)) {
        elements->bad = true;
        return (struct slice){0};
    }
    return value;
}

/* Reads a signature, or the empty bytes that request one. */
static struct slice next_optional_signature(struct elements *elements)
{
    struct slice signature = next_bytes(elements, 0, NOTE_ED25519_BYTES);
    elements->bad |= signature.size != 0 && signature.size != NOTE_ED25519_BYTES;
    return signature;
}

/* --- Decoding --- */

static bool decode_entry(const msgpack_object *object, struct raft_entry *entry)
{
    const msgpack_object *items;
    uint32_t count;
    if (codec_get_array(object, 3, 3, &items, &count) != CONCLAVE_OK) {
        return false;
    }
    struct elements elements = {.items = items, .count = count};
    uint64_t term = next_index(&elements);
    uint64_t type = next_u64(&elements);
    struct slice data = next_bytes(&elements, 0, LIMIT_PEER_FRAME_BYTES);
    if (elements.bad || term == 0 || type < RAFT_COMMAND || type > RAFT_CHANGE) {
        return false;
    }
    if (type == RAFT_CHANGE && !configuration_valid(data)) {
        return false;
    }
    *entry = (struct raft_entry){.term = term,
                                 .type = (enum raft_entry_type)type,
                                 .buf = {.base = (void *)(uintptr_t)data.data, .len = data.size}};
    return true;
}

/* Decodes entries that follow one of `previous_term` (0: none), sent by a node in `term`. */
static enum conclave_code decode_entries(struct message *message, const msgpack_object *object,
                                         uint64_t previous_term, uint64_t term, uint32_t *count_out)
{
    const msgpack_object *items;
    uint32_t count;
    if (object == NULL ||
        codec_get_array(object, 0, MESSAGE_ENTRIES_MAX, &items, &count) != CONCLAVE_OK) {
        return CONCLAVE_BAD_REQUEST;
    }
    *count_out = count;
    if (count == 0) {
        return CONCLAVE_OK;
    }
    message->entries = memory_allocate_zeroed(count, sizeof *message->entries);
    if (message->entries == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    uint64_t least_term = previous_term;
    for (uint32_t i = 0; i < count; i++) {
        struct raft_entry *entry = &message->entries[i];
        if (!decode_entry(&items[i], entry) || entry->term < least_term || entry->term > term) {
            return CONCLAVE_BAD_REQUEST;
        }
        least_term = entry->term;
    }
    /* The first entry of every log is a configuration. */
    if (previous_term == 0 && message->entries[0].type != RAFT_CHANGE) {
        return CONCLAVE_BAD_REQUEST;
    }
    return CONCLAVE_OK;
}

static enum conclave_code decode_append(struct message *message, struct elements *elements)
{
    struct raft_append_entries *append = &message->raft.append_entries;
    message->raft.type = RAFT_APPEND_ENTRIES;
    append->term = next_index(elements);
    append->prev_log_index = next_index(elements);
    append->prev_log_term = next_index(elements);
    append->leader_commit = next_index(elements);
    const msgpack_object *entries = next_element(elements);
    if (elements->bad || append->term == 0 ||
        (append->prev_log_index == 0) != (append->prev_log_term == 0) ||
        append->prev_log_term > append->term) {
        return CONCLAVE_BAD_REQUEST;
    }
    uint32_t count = 0;
    enum conclave_code rv =
        decode_entries(message, entries, append->prev_log_term, append->term, &count);
    append->n_entries = count;
    append->entries = message->entries;
    return rv;
}

static void decode_append_result(struct message *message, struct elements *elements)
{
    struct raft_append_entries_result *result = &message->raft.append_entries_result;
    message->raft.type = RAFT_APPEND_ENTRIES_RESULT;
    result->version = RAFT_APPEND_RESULT_VERSION;
    result->term = next_index(elements);
    result->rejected = next_index(elements);
    result->last_log_index = next_index(elements);
    elements->bad |= result->term == 0;
}

static void decode_vote(struct message *message, struct elements *elements, uint64_t sender)
{
    struct raft_request_vote *vote = &message->raft.request_vote;
    message->raft.type = RAFT_REQUEST_VOTE;
    vote->version = RAFT_VOTE_VERSION;
    vote->candidate_id = sender;
    vote->term = next_index(elements);
    vote->last_log_index = next_index(elements);
    vote->last_log_term = next_index(elements);
    vote->disrupt_leader = next_bool(elements);
    vote->pre_vote = next_bool(elements);
    elements->bad |= vote->term == 0 || vote->last_log_term > vote->term;
}

static void decode_vote_result(struct message *message, struct elements *elements)
{
    struct raft_request_vote_result *result = &message->raft.request_vote_result;
    message->raft.type = RAFT_REQUEST_VOTE_RESULT;
    result->version = RAFT_VOTE_RESULT_VERSION;
    result->term = next_index(elements);
    result->vote_granted = next_bool(elements);
    result->pre_vote = next_bool(elements);
    elements->bad |= result->term == 0;
}

static void decode_timeout_now(struct message *message, struct elements *elements)
{
    struct raft_timeout_now *timeout = &message->raft.timeout_now;
    message->raft.type = RAFT_TIMEOUT_NOW;
    timeout->term = next_index(elements);
    timeout->last_log_index = next_index(elements);
    timeout->last_log_term = next_index(elements);
    elements->bad |= timeout->term == 0;
}

static void decode_forward(struct message *message, struct elements *elements)
{
    /* The largest command that a node accepts from a client: an envelope, its signature and their
     * MessagePack headers. */
    const size_t command_bytes_max = LIMIT_COMMAND_BYTES + 128u;
    message->forward.incarnation = next_u64(elements);
    message->forward.attempt = next_u64(elements);
    message->forward.command = next_bytes(elements, 1, command_bytes_max);
    elements->bad |= message->forward.attempt == 0;
}

static void decode_forward_result(struct message *message, struct elements *elements)
{
    struct message_forward_result *result = &message->forward_result;
    result->incarnation = next_u64(elements);
    result->attempt = next_u64(elements);
    result->command_id = next_bytes(elements, MESSAGE_COMMAND_ID_BYTES, MESSAGE_COMMAND_ID_BYTES);
    const msgpack_object *object = next_element(elements);
    struct slice name = {0};
    if (object == NULL || codec_get_string(object, &name) != CONCLAVE_OK) {
        elements->bad = true;
        return;
    }
    result->code = conclave_code_from_name((const char *)name.data, name.size);
    result->reply = next_bytes(elements, 0, LIMIT_FRAME_BYTES);
    if (result->code == CONCLAVE_OK) {
        /* The reply is passed on to a client as it is, so it must be a map. */
        struct codec_tree reply;
        if (codec_parse(&reply, result->reply) != CONCLAVE_OK) {
            elements->bad = true;
            return;
        }
        elements->bad |= reply.root.type != MSGPACK_OBJECT_MAP;
        codec_tree_close(&reply);
    } else if (result->code == CONCLAVE_NOT_SUPPORTED) {
        elements->bad |= result->reply.size == 0 || result->reply.size > MESSAGE_SENTENCE_BYTES ||
                         codec_utf8_whole(result->reply).size != result->reply.size;
    } else {
        elements->bad |= (result->code != CONCLAVE_BUSY && result->code != CONCLAVE_DISK_FULL) ||
                         result->reply.size != 0;
    }
}

/* Reads the size of a tree. */
static uint64_t next_size(struct elements *elements)
{
    uint64_t value = next_u64(elements);
    if (value > MERKLE_SIZE_MAX) {
        elements->bad = true;
        return 0;
    }
    return value;
}

static void decode_checkpoint(struct message *message, struct elements *elements)
{
    struct message_checkpoint *checkpoint = &message->checkpoint;
    checkpoint->size = next_size(elements);
    checkpoint->root = next_bytes(elements, MERKLE_HASH_BYTES, MERKLE_HASH_BYTES);
    checkpoint->time_s = next_u64(elements);
    checkpoint->signature = next_bytes(elements, 0, NOTE_ED25519_BYTES);
    bool whole = checkpoint->signature.size == NOTE_ED25519_BYTES;
    bool none = message->type == MESSAGE_CHECKPOINT_COSIGNED && checkpoint->signature.size == 0;
    elements->bad |= checkpoint->size == 0 || (!whole && !none);
}

static void decode_repair(struct message *message, struct elements *elements)
{
    struct message_repair *repair = &message->repair;
    repair->index = next_index(elements);
    repair->term = next_index(elements);
    elements->bad |= repair->index == 0 || repair->term == 0;
    if (message->type == MESSAGE_REPAIR_ENTRY) {
        repair->type = next_u64(elements);
        repair->data = next_bytes(elements, 0, LIMIT_PEER_FRAME_BYTES);
        elements->bad |= repair->type < RAFT_COMMAND || repair->type > RAFT_CHANGE;
    }
}

static void decode_lost_log(struct message *message, struct elements *elements)
{
    struct message_lost_log *lost_log = &message->lost_log;
    lost_log->token_hash = next_bytes(elements, MESSAGE_TOKEN_HASH_BYTES, MESSAGE_TOKEN_HASH_BYTES);
    if (message->type == MESSAGE_MAY_RETURN) {
        lost_log->term = next_index(elements);
        lost_log->index = next_index(elements);
        elements->bad |= lost_log->term == 0 || lost_log->index == 0;
    }
}

static void decode_catchup_ask(struct message *message, struct elements *elements)
{
    message->catchup_ask.first_index = next_index(elements);
    message->catchup_ask.bytes_max = next_u64(elements);
    elements->bad |= message->catchup_ask.first_index == 0;
}

/* Decodes the body of a chunk. It must contain committed entries only, at valid positions. */
static enum conclave_code decode_catchup_body(struct message *message, const msgpack_object *object)
{
    struct message_catchup_chunk *chunk = &message->catchup_chunk;
    struct elements elements = {0};
    if (codec_get_array(object, 5, 5, &elements.items, &elements.count) != CONCLAVE_OK) {
        return CONCLAVE_BAD_REQUEST;
    }
    chunk->term = next_index(&elements);
    chunk->first_index = next_index(&elements);
    chunk->previous_term = next_index(&elements);
    chunk->commit_index = next_index(&elements);
    const msgpack_object *entries = next_element(&elements);
    if (elements.bad || chunk->term == 0 || chunk->first_index == 0 ||
        (chunk->first_index == 1 && chunk->previous_term != 0) ||
        chunk->previous_term > chunk->term) {
        return CONCLAVE_BAD_REQUEST;
    }
    TRY(decode_entries(message, entries, chunk->previous_term, chunk->term, &chunk->entry_count));
    if (chunk->entry_count > 0 &&
        ((chunk->first_index > 1) != (chunk->previous_term > 0) ||
         chunk->first_index + chunk->entry_count - 1 > chunk->commit_index)) {
        return CONCLAVE_BAD_REQUEST;
    }
    return CONCLAVE_OK;
}

static enum conclave_code decode_catchup_chunk(struct message *message, struct elements *elements)
{
    struct message_catchup_chunk *chunk = &message->catchup_chunk;
    chunk->body = next_bytes(elements, 1, LIMIT_PEER_FRAME_BYTES);
    uint64_t checksum = next_u64(elements);
    if (elements->bad) {
        return CONCLAVE_BAD_REQUEST;
    }
    if (XXH3_64bits(chunk->body.data, chunk->body.size) != checksum) {
        return CONCLAVE_CORRUPT;
    }
    TRY(codec_parse(&message->body, chunk->body));
    return decode_catchup_body(message, &message->body.root);
}

static enum conclave_code decode_body(struct message *message, struct elements *elements,
                                      uint64_t sender)
{
    enum conclave_code rv = CONCLAVE_OK;
    switch (message->type) {
    case MESSAGE_APPEND:
        rv = decode_append(message, elements);
        break;
    case MESSAGE_APPEND_RESULT:
        decode_append_result(message, elements);
        break;
    case MESSAGE_VOTE:
        decode_vote(message, elements, sender);
        break;
    case MESSAGE_VOTE_RESULT:
        decode_vote_result(message, elements);
        break;
    case MESSAGE_SNAPSHOT:
        message->raft.type = RAFT_INSTALL_SNAPSHOT;
        break;
    case MESSAGE_TIMEOUT_NOW:
        decode_timeout_now(message, elements);
        break;
    case MESSAGE_FORWARD:
        decode_forward(message, elements);
        break;
    case MESSAGE_FORWARD_RESULT:
        decode_forward_result(message, elements);
        break;
    case MESSAGE_REPAIR_ASK:
    case MESSAGE_REPAIR_ENTRY:
        decode_repair(message, elements);
        break;
    case MESSAGE_LOST_LOG:
    case MESSAGE_MAY_RETURN:
        decode_lost_log(message, elements);
        break;
    case MESSAGE_CATCHUP_ASK:
        decode_catchup_ask(message, elements);
        break;
    case MESSAGE_CATCHUP_CHUNK:
        rv = decode_catchup_chunk(message, elements);
        break;
    case MESSAGE_CATCHUP_HOLD:
        message->hold_ms = next_index(elements);
        break;
    case MESSAGE_LOG_HELD:
        message->log_held.term = next_index(elements);
        message->log_held.index = next_index(elements);
        elements->bad |= message->log_held.term == 0;
        break;
    case MESSAGE_CLOCK_ASK:
    case MESSAGE_CLOCK_ANSWER:
        message->clock.ask = next_u64(elements);
        message->clock.time_ms = message->type == MESSAGE_CLOCK_ASK ? 0 : next_u64(elements);
        break;
    case MESSAGE_READ_PING:
    case MESSAGE_READ_PONG:
        message->read_round.term = next_index(elements);
        message->read_round.round = next_u64(elements);
        break;
    case MESSAGE_READ_ASK:
        message->read_ask.ask = next_u64(elements);
        break;
    case MESSAGE_READ_ANSWER:
        message->read_ask.ask = next_u64(elements);
        message->read_ask.index = next_index(elements);
        message->read_ask.term = next_index(elements);
        break;
    case MESSAGE_CHECKPOINT:
    case MESSAGE_CHECKPOINT_COSIGNED:
        decode_checkpoint(message, elements);
        break;
    case MESSAGE_CHECKPOINT_FINAL:
        message->note = next_bytes(elements, 1, CHECKPOINT_NOTE_BYTES_MAX);
        break;
    case MESSAGE_CHECKPOINT_HELD:
    case MESSAGE_CHECKPOINT_WANTED:
        message->checkpoint.size = next_size(elements);
        break;
    case MESSAGE_NODE_KEY:
        message->node_key.key = next_bytes(elements, NOTE_PUBLIC_KEY_BYTES, NOTE_PUBLIC_KEY_BYTES);
        message->node_key.proof = next_bytes(elements, NOTE_ED25519_BYTES, NOTE_ED25519_BYTES);
        break;
    case MESSAGE_SIGNERS:
        message->signers.set = next_bytes(elements, 1, SIGNERS_SET_BYTES);
        message->signers.signature = next_optional_signature(elements);
        break;
    case MESSAGE_HALTED:
        message->halted.entry = next_index(elements);
        message->halted.scanned_index = next_index(elements);
        break;
    case MESSAGE_ENDORSEMENT:
        message->endorsement.command = next_bytes(elements, 1, SET_ASIDE_COMMAND_BYTES);
        message->endorsement.signature = next_optional_signature(elements);
        break;
    case MESSAGE_CONSENT:
        message->consent.is_held = next_bool(elements);
        message->consent.lacks_backup = next_bool(elements);
        message->consent.trustees =
            next_bytes(elements, 0, REPLICA_TRUSTEES * NOTE_PUBLIC_KEY_BYTES);
        break;
    case MESSAGE_GATEWAY_REPORTED:
        break;
    default:
        rv = CONCLAVE_BAD_REQUEST;
        break;
    }
    if (rv == CONCLAVE_OK && (elements->bad || elements->next != elements->count)) {
        return CONCLAVE_BAD_REQUEST;
    }
    return rv;
}

enum conclave_code message_decode(struct message *message, uint64_t sender, struct slice bytes)
{
    ASSERT(message != NULL && sender != 0);
    *message = (struct message){0};
    if (bytes.size == 0 || bytes.size > LIMIT_PEER_FRAME_BYTES) {
        return CONCLAVE_BAD_REQUEST;
    }
    enum conclave_code rv = codec_parse(&message->tree, bytes);
    if (rv != CONCLAVE_OK) {
        return rv;
    }
    struct elements elements = {0};
    rv = codec_get_array(&message->tree.root, 2, ELEMENTS_MAX, &elements.items, &elements.count);
    if (rv != CONCLAVE_OK) {
        goto err_after_parse;
    }
    uint64_t version = next_u64(&elements);
    uint64_t type = next_u64(&elements);
    if (elements.bad || type > MESSAGE_CONSENT) {
        rv = CONCLAVE_BAD_REQUEST;
        goto err_after_parse;
    }
    if (version != MESSAGE_VERSION) {
        rv = CONCLAVE_BAD_VERSION;
        goto err_after_parse;
    }
    message->type = (enum message_type)type;
    rv = decode_body(message, &elements, sender);
    if (rv != CONCLAVE_OK) {
        goto err_after_parse;
    }
    return CONCLAVE_OK;

err_after_parse:
    ASSERT(rv != CONCLAVE_OK);
    message_close(message);
    return rv;
}

void message_close(struct message *message)
{
    ASSERT(message != NULL);
    memory_free(message->entries);
    codec_tree_close(&message->body);
    codec_tree_close(&message->tree);
    *message = (struct message){0};
}
