/* See constitution.h. */
#include "governance/state/constitution.h"

#define CONSTITUTION_VERSION 1u

#define CONSTITUTION_FIELDS(FIELD) \
    FIELD(BYTES, sha256)           \
    FIELD(SLICE, title)            \
    FIELD(SLICE, default_category) \
    FIELD(SLICE, amending_track)   \
    FIELD(U64, second_call_ms)     \
    FIELD(U32, recovery_officers)  \
    FIELD(U64, recovery_wait_ms)   \
    FIELD(SLICE, by)               \
    FIELD(SLICE, proposal)         \
    FIELD(SLICE, decision)         \
    FIELD(U64, index)              \
    FIELD(U64, time_ms)
RECORD_FUNCTIONS(constitution, CONSTITUTION_FIELDS)

/* These follow only if one of them is set. */
#define LATER_FIELDS(FIELD)         \
    FIELD(U64, room.early_close_ms) \
    FIELD(U64, room.extend_ms)      \
    FIELD(U64, room.overtime_ms)    \
    FIELD(U64, room.special_ms)     \
    FIELD(U8, revokes_leavers)

static void encode_later(struct buffer *buffer, const struct constitution *record)
{
    const struct room_rules *room = &record->room;
    if (room->early_close_ms > 0 || room->extend_ms > 0 || room->overtime_ms > 0 ||
        room->special_ms > 0 || record->revokes_leavers != 0) {
        LATER_FIELDS(RECORD_ENCODE)
    }
}

static void decode_later(struct decoder *decoder, struct constitution *record)
{
    record->room = (struct room_rules){0};
    record->revokes_leavers = 0;
    if (!decoder_done(decoder)) {
        LATER_FIELDS(RECORD_DECODE)
    }
}

static void part_key(struct key *key, uint32_t version, enum constitution_part part)
{
    key_of_u32(key, KEY_CONSTITUTION, version);
    key_u8(key, (uint8_t)part);
}

enum conclave_code constitution_load(struct kv_transaction *transaction, uint32_t version,
                                     struct constitution *constitution)
{
    struct key key;
    struct slice value;
    if (version == 0) {
        key_begin(&key, KEY_CONSTITUTION);
        TRY(store_get_u32(transaction, &key, &version));
    }
    key_of_u32(&key, KEY_CONSTITUTION, version);
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t record_version = decode_u8(&decoder);
    constitution->version = version;
    constitution_decode(&decoder, constitution);
    decode_later(&decoder, constitution);
    bool whole = decoder_done(&decoder) && record_version == CONSTITUTION_VERSION;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code constitution_load_room(struct kv_transaction *transaction,
                                          struct room_rules *rules)
{
    struct constitution constitution = {0};
    enum conclave_code code = constitution_load(transaction, 0, &constitution);
    *rules = constitution.room;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code constitution_load_part(struct kv_transaction *transaction, uint32_t version,
                                          enum constitution_part part, struct slice *text)
{
    struct key key;
    struct slice value;
    part_key(&key, version, part);
    TRY(store_get_known(transaction, &key, &value));
    if (value.size == 0 || value.data[0] != CONSTITUTION_VERSION) {
        return CONCLAVE_CORRUPT;
    }
    *text = slice_of(value.data + 1, value.size - 1);
    return CONCLAVE_OK;
}

static enum conclave_code save_part(struct machine_context *context, uint32_t version,
                                    enum constitution_part part, struct slice text)
{
    struct key key;
    struct buffer *record = record_begin(context, CONSTITUTION_VERSION);
    encode_bytes(record, text.data, text.size);
    part_key(&key, version, part);
    return store_put(context->transaction, &key, record);
}

enum conclave_code constitution_save(struct machine_context *context,
                                     const struct constitution *constitution, struct slice file,
                                     struct slice source)
{
    ASSERT(constitution->version > 0);
    struct key key;
    key_begin(&key, KEY_CONSTITUTION);
    TRY(store_put_u32(context->transaction, &key, constitution->version));
    constitution_encode(record_begin(context, CONSTITUTION_VERSION), constitution);
    encode_later(&context->record, constitution);
    key_of_u32(&key, KEY_CONSTITUTION, constitution->version);
    TRY(store_put(context->transaction, &key, &context->record));
    TRY(save_part(context, constitution->version, CONSTITUTION_FILE, file));
    return save_part(context, constitution->version, CONSTITUTION_SOURCE, source);
}
