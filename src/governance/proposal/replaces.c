/* See replaces.h. */
#include "governance/proposal/replaces.h"

#include "governance/proposal/standing.h"

#define REPLACES_VERSION 1u

static void replaces_key(struct key *key, struct slice proposal, uint32_t revision)
{
    key_of_u32(key, KEY_REPLACES, revision);
    key_bytes(key, proposal);
}

static void add(struct replaces *replaces, struct slice id)
{
    ASSERT(replaces->count < LIMIT_REPLACES && id.size <= LIMIT_ID_BYTES);
    char *to = replaces->ids[replaces->count++];
    memcpy(to, id.data, id.size);
    to[id.size] = '\0';
}

bool replaces_has(const struct replaces *replaces, struct slice proposal)
{
    for (uint32_t i = 0; i < replaces->count; i++) {
        if (slice_is_text(proposal, replaces->ids[i])) {
            return true;
        }
    }
    return false;
}

enum conclave_code replaces_parse(struct machine_context *context, const msgpack_object *array,
                                  struct replaces *replaces)
{
    const msgpack_object *items;
    uint32_t count;
    *replaces = (struct replaces){0};
    if (codec_get_array(array, 0, UINT32_MAX, &items, &count) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_FIELD_NOT_ARRAY, .field = slice_of_text("replaces"));
    }
    if (count > LIMIT_REPLACES) {
        return refuse(context, REFUSAL_FIELD_MANY, .field = slice_of_text("replaces"), .got = count,
                      .limit = LIMIT_REPLACES);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct slice id;
        if (codec_get_string(&items[i], &id) != CONCLAVE_OK || !envelope_id_valid(id)) {
            return refuse(context, REFUSAL_REPLACES_FORM, .position = i + 1);
        }
        if (replaces_has(replaces, id)) {
            return refuse(context, REFUSAL_REPLACES_TWICE, .proposal = id);
        }
        TRY(standing_check_in_force(context, id));
        add(replaces, id);
    }
    return CONCLAVE_OK;
}

enum conclave_code replaces_load(struct kv_transaction *transaction, struct slice proposal,
                                 uint32_t revision, struct replaces *replaces)
{
    struct key key;
    struct slice value;
    *replaces = (struct replaces){0};
    replaces_key(&key, proposal, revision);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    uint8_t count = decode_u8(&decoder);
    for (uint8_t i = 0; i < count; i++) {
        struct slice id = decode_slice(&decoder);
        if (i >= LIMIT_REPLACES || id.size == 0 || id.size > LIMIT_ID_BYTES) {
            return CONCLAVE_CORRUPT;
        }
        add(replaces, id);
    }
    return decoder_done(&decoder) && version == REPLACES_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code replaces_save(struct machine_context *context, struct slice proposal,
                                 uint32_t revision, const struct replaces *replaces)
{
    if (replaces->count == 0) {
        return CONCLAVE_OK;
    }
    struct key key;
    struct buffer *record = record_begin(context, REPLACES_VERSION);
    encode_u8(record, (uint8_t)replaces->count);
    for (uint32_t i = 0; i < replaces->count; i++) {
        encode_slice(record, slice_of_text(replaces->ids[i]));
    }
    replaces_key(&key, proposal, revision);
    return store_put(context->transaction, &key, record);
}
