/* Encodes and decodes commands and batches. */
#include "common/codec/envelope.h"

#include <conclave/limits.h>

#include "common/codec/writer.h"

#define ENVELOPE_ELEMENTS 7u
#define ENVELOPE_KIND     5u /* index of the kind in the envelope's array */
#define BATCH_ELEMENTS    4u /* elements of a batch of version 1; version 2 has one more */

/* The most bytes that a command adds to its envelope: the MessagePack headers of the array and of
 * the two bins, and the signature. */
#define COMMAND_OVERHEAD_BYTES (1u + 5u + 5u + ENVELOPE_SIGNATURE_BYTES)

static bool is_letter_or_digit(uint8_t byte)
{
    return (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z') ||
           (byte >= '0' && byte <= '9');
}

static bool is_one_of(uint8_t byte, const char *set)
{
    return byte != 0 && strchr(set, byte) != NULL;
}

bool envelope_id_valid(struct slice id)
{
    if (id.size == 0 || id.size > LIMIT_ID_BYTES || !is_letter_or_digit(id.data[0])) {
        return false;
    }
    for (size_t i = 1; i < id.size; i++) {
        if (!is_letter_or_digit(id.data[i]) && !is_one_of(id.data[i], "._-:+")) {
            return false;
        }
    }
    return true;
}

bool envelope_label_valid(struct slice label)
{
    if (label.size == 0 || label.size > LIMIT_LABEL_BYTES) {
        return false;
    }
    for (size_t i = 0; i < label.size; i++) {
        if (!is_letter_or_digit(label.data[i]) && !is_one_of(label.data[i], "_-.:")) {
            return false;
        }
    }
    return true;
}

/* Sets `error` for bytes that codec_parse could not parse. */
static enum conclave_code refuse_parse(struct codec_error *error, enum conclave_code code,
                                       enum refusal_reason reason)
{
    if (code == CONCLAVE_NO_MEMORY) {
        codec_error_set(error, "out of memory");
        return code;
    }
    return codec_refuse(error, reason);
}

static bool skip_bytes(struct slice *rest, size_t count)
{
    if (rest->size < count) {
        return false;
    }
    *rest = slice_of(rest->data + count, rest->size - count);
    return true;
}

static bool skip_head(struct slice *rest, uint8_t head)
{
    return rest->size > 0 && rest->data[0] == head && skip_bytes(rest, 1);
}

/* Takes a bin 8 or a bin 16 from the front of `rest`. */
static bool take_bin(struct slice *rest, struct slice *bytes)
{
    const uint8_t *head = rest->data;
    if (rest->size >= 2 && head[0] == 0xc4) {
        *bytes = slice_of(head + 2, head[1]);
    } else if (rest->size >= 3 && head[0] == 0xc5) {
        *bytes = slice_of(head + 3, (size_t)head[1] << 8 | head[2]);
    } else {
        return false;
    }
    return skip_bytes(rest, (size_t)(bytes->data - head) + bytes->size);
}

/* The fast path of split_command, which needs no tree. Returns false unless the command is valid,
 * and has the usual MessagePack headers. */
static bool split_usual(struct envelope *envelope, struct slice command)
{
    static_assert(UINT16_MAX <= LIMIT_COMMAND_BYTES, "a bin 16 is never too large");
    struct slice rest = command;
    return skip_head(&rest, 0x92) && take_bin(&rest, &envelope->bytes) &&
           take_bin(&rest, &envelope->signature) && rest.size == 0 &&
           envelope->signature.size == ENVELOPE_SIGNATURE_BYTES;
}

/* Splits a command into envelope and signature. */
static enum conclave_code split_command(struct envelope *envelope, struct slice command,
                                        struct codec_error *error)
{
    if (split_usual(envelope, command)) {
        return CONCLAVE_OK;
    }
    struct codec_tree outer;
    enum conclave_code rv = codec_parse(&outer, command);
    if (rv != CONCLAVE_OK) {
        return refuse_parse(error, rv, REFUSAL_COMMAND_MALFORMED);
    }
    const msgpack_object *items;
    uint32_t count;
    if (codec_get_array(&outer.root, 2, 2, &items, &count) != CONCLAVE_OK ||
        codec_get_bytes(&items[0], &envelope->bytes) != CONCLAVE_OK ||
        codec_get_bytes(&items[1], &envelope->signature) != CONCLAVE_OK) {
        rv = codec_refuse(error, REFUSAL_COMMAND_FORM);
    } else if (envelope->signature.size != ENVELOPE_SIGNATURE_BYTES) {
        rv = codec_refuse(error, REFUSAL_SIGNATURE_SIZE, .got = envelope->signature.size,
                          .expected = ENVELOPE_SIGNATURE_BYTES);
    } else if (envelope->bytes.size > LIMIT_COMMAND_BYTES) {
        rv = codec_refuse(error, REFUSAL_ENVELOPE_TOO_LARGE, .got = envelope->bytes.size,
                          .limit = LIMIT_COMMAND_BYTES);
    }
    codec_tree_close(&outer);
    return rv;
}

static enum conclave_code decode_elements(struct envelope *envelope, struct codec_error *error)
{
    const msgpack_object *items;
    uint32_t count;
    uint64_t version;
    if (codec_get_array(&envelope->tree.root, 1, UINT32_MAX, &items, &count) != CONCLAVE_OK ||
        codec_get_u64(&items[0], &version) != CONCLAVE_OK) {
        return codec_refuse(error, REFUSAL_ENVELOPE_FORM);
    }
    if (version != ENVELOPE_VERSION) {
        return codec_refuse(error, REFUSAL_ENVELOPE_VERSION_UNKNOWN, .got = version,
                            .expected = ENVELOPE_VERSION);
    }
    if (count != ENVELOPE_ELEMENTS) {
        return codec_refuse(error, REFUSAL_ENVELOPE_ELEMENTS);
    }
    if (codec_get_bytes(&items[1], &envelope->cluster) != CONCLAVE_OK ||
        envelope->cluster.size != ENVELOPE_CLUSTER_BYTES) {
        return codec_refuse(error, REFUSAL_ENVELOPE_CLUSTER);
    }
    if (codec_get_string(&items[2], &envelope->author) != CONCLAVE_OK ||
        !envelope_id_valid(envelope->author)) {
        return codec_refuse(error, REFUSAL_ENVELOPE_AUTHOR);
    }
    if (codec_get_bytes(&items[3], &envelope->nonce) != CONCLAVE_OK ||
        envelope->nonce.size != ENVELOPE_NONCE_BYTES) {
        return codec_refuse(error, REFUSAL_ENVELOPE_NONCE);
    }
    if (codec_get_u64(&items[4], &envelope->not_after_ms) != CONCLAVE_OK) {
        return codec_refuse(error, REFUSAL_ENVELOPE_NOT_AFTER);
    }
    if (codec_get_string(&items[5], &envelope->kind) != CONCLAVE_OK) {
        return codec_refuse(error, REFUSAL_ENVELOPE_KIND);
    }
    if (items[6].type != MSGPACK_OBJECT_MAP) {
        return codec_refuse(error, REFUSAL_ENVELOPE_BODY);
    }
    envelope->body = &items[6];
    return CONCLAVE_OK;
}

enum conclave_code envelope_decode(struct envelope *envelope, struct slice command,
                                   struct codec_error *error)
{
    ASSERT(envelope != NULL && error != NULL);
    *envelope = (struct envelope){0};
    if (command.size > LIMIT_COMMAND_BYTES + COMMAND_OVERHEAD_BYTES) {
        return codec_refuse(error, REFUSAL_COMMAND_TOO_LARGE, .got = command.size,
                            .limit = LIMIT_COMMAND_BYTES + COMMAND_OVERHEAD_BYTES);
    }
    enum conclave_code rv = split_command(envelope, command, error);
    if (rv != CONCLAVE_OK) {
        goto err;
    }
    rv = codec_parse(&envelope->tree, envelope->bytes);
    if (rv != CONCLAVE_OK) {
        rv = refuse_parse(error, rv, REFUSAL_ENVELOPE_MALFORMED);
        goto err;
    }
    rv = decode_elements(envelope, error);
    if (rv != CONCLAVE_OK) {
        goto err_after_parse;
    }
    return CONCLAVE_OK;

err_after_parse:
    codec_tree_close(&envelope->tree);
err:
    ASSERT(rv != CONCLAVE_OK);
    *envelope = (struct envelope){0};
    return rv;
}

void envelope_close(struct envelope *envelope)
{
    ASSERT(envelope != NULL);
    codec_tree_close(&envelope->tree);
    *envelope = (struct envelope){0};
}

static bool skip_values(struct slice *rest, unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        struct codec_scan scan = {0};
        if (codec_scan(&scan, *rest) != CODEC_SCAN_COMPLETE || !skip_bytes(rest, scan.offset)) {
            return false;
        }
    }
    return true;
}

/* The fast path of envelope_kind: finds the kind without parsing. Returns false unless the
 * MessagePack headers have the usual, shortest encoding. */
static bool find_kind(struct slice command, struct slice *kind)
{
    static const uint8_t size_bytes[] = {1, 2, 4}; /* length bytes of bin 8, bin 16 and bin 32 */
    struct slice rest = command;
    if (!skip_head(&rest, 0x92) || rest.size == 0 || rest.data[0] < 0xc4 || rest.data[0] > 0xc6 ||
        !skip_bytes(&rest, 1u + size_bytes[rest.data[0] - 0xc4]) ||
        !skip_head(&rest, 0x90 | ENVELOPE_ELEMENTS) || !skip_values(&rest, ENVELOPE_KIND) ||
        rest.size == 0 || (rest.data[0] & 0xe0) != 0xa0) {
        return false;
    }
    *kind = slice_of(rest.data + 1, rest.data[0] & 0x1f);
    return skip_bytes(&rest, 1 + kind->size);
}

struct slice envelope_kind(struct slice command)
{
    struct slice kind;
    if (find_kind(command, &kind)) {
        return kind;
    }
    struct envelope envelope;
    struct codec_error error;
    if (envelope_decode(&envelope, command, &error) != CONCLAVE_OK) {
        return slice_of("", 0);
    }
    kind = envelope.kind;
    envelope_close(&envelope);
    return kind;
}

void envelope_write_head(struct buffer *buffer, const struct envelope *head)
{
    ASSERT(head != NULL);
    ASSERT(head->cluster.size == ENVELOPE_CLUSTER_BYTES &&
           head->nonce.size == ENVELOPE_NONCE_BYTES);
    codec_write_array(buffer, ENVELOPE_ELEMENTS);
    codec_write_u64(buffer, ENVELOPE_VERSION);
    codec_write_bytes(buffer, head->cluster);
    codec_write_string(buffer, head->author);
    codec_write_bytes(buffer, head->nonce);
    codec_write_u64(buffer, head->not_after_ms);
    codec_write_string(buffer, head->kind);
}

void envelope_write_command(struct buffer *buffer, struct slice envelope, struct slice signature)
{
    ASSERT(signature.size == ENVELOPE_SIGNATURE_BYTES);
    codec_write_array(buffer, 2);
    codec_write_bytes(buffer, envelope);
    codec_write_bytes(buffer, signature);
}

static enum conclave_code decode_batch_elements(struct batch *batch)
{
    const msgpack_object *items;
    uint32_t count;
    uint64_t version;
    struct slice piece;
    if (codec_get_array(&batch->tree.root, 1, UINT32_MAX, &items, &count) != CONCLAVE_OK ||
        codec_get_u64(&items[0], &version) != CONCLAVE_OK) {
        return CONCLAVE_BAD_REQUEST;
    }
    if (version < BATCH_FIRST || version > BATCH_RAISING) {
        return CONCLAVE_BAD_VERSION;
    }
    bool has_internal = version != BATCH_FIRST;
    batch->version = (uint32_t)version;
    if (count != BATCH_ELEMENTS + has_internal ||
        codec_get_u64(&items[1], &batch->time_ms) != CONCLAVE_OK ||
        codec_get_array(&items[2], 0, UINT32_MAX, &batch->closes, &batch->close_count) !=
            CONCLAVE_OK ||
        codec_get_array(&items[3], 0, UINT32_MAX, &batch->commands, &batch->command_count) !=
            CONCLAVE_OK ||
        (has_internal &&
         codec_get_array(&items[4], 0, LIMIT_BATCH_NOTICES, &batch->internal_commands,
                         &batch->internal_count) != CONCLAVE_OK)) {
        return CONCLAVE_BAD_REQUEST;
    }
    for (uint32_t i = 0; i < batch->close_count; i++) {
        if (codec_get_string(&batch->closes[i], &piece) != CONCLAVE_OK ||
            !envelope_id_valid(piece)) {
            return CONCLAVE_BAD_REQUEST;
        }
    }
    for (uint32_t i = 0; i < batch->command_count; i++) {
        if (codec_get_bytes(&batch->commands[i], &piece) != CONCLAVE_OK) {
            return CONCLAVE_BAD_REQUEST;
        }
    }
    for (uint32_t i = 0; i < batch->internal_count; i++) {
        if (codec_get_bytes(&batch->internal_commands[i], &piece) != CONCLAVE_OK ||
            piece.size == 0 || piece.size > LIMIT_NOTICE_BYTES) {
            return CONCLAVE_BAD_REQUEST;
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code batch_decode(struct batch *batch, struct slice data)
{
    ASSERT(batch != NULL);
    *batch = (struct batch){0};
    TRY(codec_parse(&batch->tree, data));
    enum conclave_code rv = decode_batch_elements(batch);
    if (rv != CONCLAVE_OK) {
        batch_close(batch);
    }
    return rv;
}

void batch_close(struct batch *batch)
{
    ASSERT(batch != NULL);
    codec_tree_close(&batch->tree);
    *batch = (struct batch){0};
}

static void write_bins(struct buffer *buffer, const struct slice *items, uint32_t count)
{
    ASSERT(items != NULL || count == 0);
    codec_write_array(buffer, count);
    for (uint32_t i = 0; i < count; i++) {
        codec_write_bytes(buffer, items[i]);
    }
}

void batch_write_parts(struct buffer *buffer, const struct batch_parts *parts)
{
    bool has_internal = parts->version != BATCH_FIRST;
    ASSERT(parts->version >= BATCH_FIRST && parts->version <= BATCH_RAISING);
    ASSERT(parts->closes != NULL || parts->close_count == 0);
    ASSERT(has_internal || parts->internal_count == 0);
    codec_write_array(buffer, BATCH_ELEMENTS + has_internal);
    codec_write_u64(buffer, parts->version);
    codec_write_u64(buffer, parts->time_ms);
    codec_write_array(buffer, parts->close_count);
    for (uint32_t i = 0; i < parts->close_count; i++) {
        codec_write_string(buffer, parts->closes[i]);
    }
    write_bins(buffer, parts->commands, parts->command_count);
    if (has_internal) {
        write_bins(buffer, parts->internal_commands, parts->internal_count);
    }
}
