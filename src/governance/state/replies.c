/* See replies.h. */
#include "governance/state/replies.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/state/epoch.h"
#include "governance/state/sentences_3.h"

#define REPLY_VERSION       1u
#define REPLY_QUEUE_VERSION 1u
#define BATCH_VERSION       1u /* with state machine versions 2 and 3 */
#define BATCH_WITH_EVENTS   2u
#define REPLY_KEY_BYTES     (ENVELOPE_NONCE_BYTES + 4u)

static void reply_key(struct key *key, struct slice nonce, uint32_t author)
{
    ASSERT(nonce.size == ENVELOPE_NONCE_BYTES);
    key_of_id(key, KEY_REPLY, nonce);
    key_u32(key, author);
}

/* --- Packing --- */

/* The sentences of refusals in state machine versions 2 and 3, which store them. */
static const char *const sentences_3[REFUSAL_COUNT] = {
#define X(reason, sentence) [REFUSAL_##reason] = (sentence),
    SENTENCES_3(X)
#undef X
};

/* Writes the sentence that state machine versions 2 and 3 store. */
static enum conclave_code write_sentence_3(struct machine_context *context,
                                           char text[CODEC_ERROR_BYTES])
{
    const struct refusal *refusal = &context->error.refusal;
    struct refusal_details details;
    struct codec_tree tree;
    const char *sentence = sentences_3[refusal->reason];
    if (sentence == NULL) { /* the decoder of genesis commands has its own error texts */
        struct slice whole = text_whole(
            refusal->reason == REFUSAL_NONE ? context->error.text : refusal_name(refusal->reason));
        memcpy(text, whole.data, whole.size);
        text[whole.size] = '\0';
        return CONCLAVE_OK;
    }
    TRY(codec_parse(&tree, slice_of(refusal->details, refusal->size)));
    enum conclave_code code = refusal_unpack(&tree.root, &details);
    ASSERT(code == CONCLAVE_OK); /* the details were packed by this node */
    refusal_write(text, CODEC_ERROR_BYTES, sentence, &details, REFUSAL_MILLISECONDS);
    codec_tree_close(&tree);
    return CONCLAVE_OK;
}

/* Writes the code of a refused command's reply, and its sentence or details. */
static enum conclave_code write_refusal(struct machine_context *context, enum conclave_code decided)
{
    char sentence[CODEC_ERROR_BYTES];
    struct buffer *reply = &context->reply;
    const struct refusal *refusal = &context->error.refusal;
    bool is_data = context->head.state_version >= STATE_VERSION_4;
    codec_write_text(reply, "code");
    codec_write_text(reply, conclave_code_name(decided));
    if (!is_data) {
        enum conclave_code code = write_sentence_3(context, sentence);
        codec_write_text(reply, "message");
        codec_write_text(reply, code == CONCLAVE_OK ? sentence : "");
        return code;
    }
    if (refusal->reason != REFUSAL_NONE) {
        codec_write_text(reply, "reason");
        codec_write_text(reply, refusal_name(refusal->reason));
        codec_write_text(reply, "details");
        codec_write_raw(reply, slice_of(refusal->details, refusal->size));
    }
    return CONCLAVE_OK;
}

enum conclave_code reply_pack(struct machine_context *context, enum conclave_code decided)
{
    struct buffer *reply = &context->reply;
    enum conclave_code code = CONCLAVE_OK;
    if (context->result.status != CONCLAVE_OK) {
        return store_buffer_failure(&context->result);
    }
    buffer_clear(reply);
    struct codec_map map = codec_map_begin(reply);
    if (decided == CONCLAVE_OK) {
        codec_write_text(reply, "code");
        codec_write_text(reply, "ok");
        codec_write_text(reply, "message"); /* always empty; needed because the reply is hashed */
        codec_write_text(reply, "");
    } else {
        code = write_refusal(context, decided);
    }
    codec_write_text(reply, "index");
    codec_write_u64(reply, context->index);
    codec_write_text(reply, "position");
    codec_write_u64(reply, context->position);
    codec_write_text(reply, "time");
    codec_write_u64(reply, context->head.time_ms);
    codec_write_text(reply, "result");
    size_t result_start = reply->size;
    if (decided == CONCLAVE_OK && context->result.size > 0) {
        codec_write_raw(reply, buffer_slice(&context->result));
    } else {
        codec_write_map(reply, 0);
    }
    codec_map_skip(&map, result_start);
    codec_map_end(map);
    return code == CONCLAVE_OK && reply->status != CONCLAVE_OK ? store_buffer_failure(reply) : code;
}

/* --- Storing --- */

#define STORED_REPLY(FIELD) \
    FIELD(BYTES, hash)      \
    FIELD(CODE, code)       \
    FIELD(SLICE, packed)
RECORD_FUNCTIONS(stored_reply, STORED_REPLY)

enum conclave_code reply_load(struct kv_transaction *transaction, struct slice nonce,
                              uint32_t author, struct stored_reply *reply)
{
    struct key key;
    reply_key(&key, nonce, author);
    struct slice value;
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    stored_reply_decode(&decoder, reply);
    bool whole = decoder_done(&decoder) && version == REPLY_VERSION;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code reply_save(struct machine_context *context, const struct command *command,
                              const uint8_t hash[REPLY_HASH_BYTES], enum conclave_code reply_code)
{
    struct key key;
    reply_key(&key, command->envelope->nonce, command->author);
    struct buffer *record = record_begin(context, REPLY_VERSION);
    struct stored_reply reply = {.code = reply_code, .packed = buffer_slice(&context->reply)};
    memcpy(reply.hash, hash, sizeof reply.hash);
    stored_reply_encode(record, &reply);
    if (reply_code != CONCLAVE_NOT_AFTER_TOO_FAR &&
        !epoch_is_foreseen(&context->head, command->envelope)) {
        encode_bytes(&context->replies, key.bytes + 1, REPLY_KEY_BYTES);
    }
    return store_put(context->transaction, &key, record);
}

/* Drops the replies that one batch has stored. `keys` are their keys. */
static enum conclave_code drop_batch(struct machine_context *context, struct slice keys)
{
    for (size_t i = 0; i < keys.size; i += REPLY_KEY_BYTES) {
        struct key key;
        key_of_id(&key, KEY_REPLY, slice_of(keys.data + i, REPLY_KEY_BYTES));
        TRY(store_remove(context->transaction, &key));
        context->head.replies_dropped++;
    }
    return CONCLAVE_OK;
}

enum conclave_code replies_drop_old(struct machine_context *context)
{
    struct key prefix;
    key_begin(&prefix, KEY_REPLY_QUEUE);
    size_t room = (size_t)LIMIT_REPLIES_EXPIRED_PER_BATCH * REPLY_KEY_BYTES;
    for (;;) {
        struct scan scan;
        scan_begin(&scan, &prefix);
        struct slice rest;
        struct slice value;
        enum conclave_code code = scan_next(context->transaction, &scan, &rest, &value);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        struct decoder decoder = decoder_of(value);
        uint8_t version = decode_u8(&decoder);
        uint64_t time_ms = decode_u64(&decoder);
        size_t size = value.size - decoder.offset;
        if (decoder.failed || version != REPLY_QUEUE_VERSION || rest.size != 8 ||
            size % REPLY_KEY_BYTES != 0) {
            return CONCLAVE_CORRUPT;
        }
        if (context->head.stamp_ms <=
                time_ms + (MUTANT(replies_expire_early) ? 100 : REPLIES_KEEP_MS) ||
            size > room) {
            return CONCLAVE_OK;
        }
        room -= size;
        struct key key;
        key_of_id(&key, KEY_REPLY_QUEUE, rest);
        buffer_clear(&context->record); /* a copy, because a remove invalidates `value` */
        encode_bytes(&context->record, value.data + decoder.offset, size);
        if (context->record.status != CONCLAVE_OK) {
            return context->record.status;
        }
        TRY(drop_batch(context, buffer_slice(&context->record)));
        TRY(store_remove(context->transaction, &key));
    }
}

void batch_note_code(struct machine_context *context, enum conclave_code decided)
{
    if (decided != CONCLAVE_OK) {
        encode_u32(&context->refusals, context->position);
        encode_code(&context->refusals, decided);
        context->refusal_count++;
    }
}

/* Writes the events that do not fit into the record BATCH. */
static enum conclave_code save_more_events(struct machine_context *context)
{
    const struct event_list *events = &context->events;
    for (uint32_t i = 1; i <= events->last_record; i++) {
        struct key key;
        struct buffer *record = record_begin(context, BATCH_WITH_EVENTS);
        encode_u32(record, 0); /* number of commands */
        encode_u32(record, 0); /* number of refusals */
        event_list_encode(record, events, i, context->head.time_ms);
        key_of_u64(&key, KEY_BATCH, context->index);
        key_u32(&key, events->records[i].position);
        TRY(store_put(context->transaction, &key, record));
    }
    return CONCLAVE_OK;
}

enum conclave_code batch_save(struct machine_context *context, uint32_t count)
{
    struct key key;
    bool has_events = context->head.state_version >= STATE_VERSION_4;
    struct buffer *record = record_begin(context, has_events ? BATCH_WITH_EVENTS : BATCH_VERSION);
    encode_u32(record, count);
    encode_u32(record, context->refusal_count);
    encode_bytes(record, context->refusals.data, context->refusals.size);
    if (has_events) {
        event_list_encode(record, &context->events, 0, context->head.time_ms);
    }
    const struct buffer *lists[] = {&context->refusals, &context->replies, &context->events.stored};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        if (lists[i]->status != CONCLAVE_OK) {
            return store_buffer_failure(lists[i]);
        }
    }
    key_of_u64(&key, KEY_BATCH, context->index);
    TRY(store_put(context->transaction, &key, record));
    if (has_events) {
        TRY(save_more_events(context));
    }
    if (context->replies.size == 0) {
        return CONCLAVE_OK;
    }
    record = record_begin(context, REPLY_QUEUE_VERSION);
    encode_u64(record, context->head.stamp_ms);
    encode_bytes(record, context->replies.data, context->replies.size);
    key_of_u64(&key, KEY_REPLY_QUEUE, context->index);
    return store_put(context->transaction, &key, record);
}

/* Reads the start of a record BATCH: its version and the numbers of commands and refusals. */
static bool decode_batch(struct decoder *decoder, uint8_t *version, uint32_t *count,
                         uint32_t *refused)
{
    *version = decode_u8(decoder);
    *count = decode_u32(decoder);
    *refused = decode_u32(decoder);
    return (*version == BATCH_VERSION || *version == BATCH_WITH_EVENTS) && *refused <= *count;
}

enum conclave_code batch_codes(struct kv_transaction *transaction, uint64_t index,
                               enum conclave_code *codes, uint32_t codes_max, uint32_t *count)
{
    ASSERT(codes != NULL || codes_max == 0);
    struct key key;
    key_of_u64(&key, KEY_BATCH, index);
    struct slice value;
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version;
    uint32_t refused;
    if (!decode_batch(&decoder, &version, count, &refused) || *count > codes_max) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; i < *count; i++) {
        codes[i] = CONCLAVE_OK;
    }
    for (uint32_t i = 0; i < refused; i++) {
        uint32_t position = decode_u32(&decoder);
        if (position >= *count) {
            return CONCLAVE_CORRUPT;
        }
        codes[position] = decode_code(&decoder);
    }
    bool whole = version == BATCH_VERSION ? decoder_done(&decoder) : !decoder.failed;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code batch_events(struct slice record, uint32_t position, struct event_reader *reader)
{
    struct decoder decoder = decoder_of(record);
    uint8_t version;
    uint32_t count;
    uint32_t refused;
    if (!decode_batch(&decoder, &version, &count, &refused) || version != BATCH_WITH_EVENTS) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; i < refused; i++) {
        (void)decode_u32(&decoder);
        (void)decode_slice(&decoder);
    }
    *reader = event_reader_of(decoder, position);
    return reader->decoder.failed ? CONCLAVE_CORRUPT : CONCLAVE_OK;
}
