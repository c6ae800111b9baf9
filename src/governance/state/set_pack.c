/* See set_pack.h. */
#include "governance/state/set_pack.h"

#include "common/base/slice_order.h"

#define PACK_VERSION 1u

_Static_assert(UINT16_MAX >= PACK_SETS * LABELS_MAX, "a position in a pack is a u16");

/* The different labels of a pack's sets, sorted. */
struct names {
    uint32_t count;
    struct slice items[PACK_NAMES];
};

/* Returns the position of the first name that is not less than `label`. */
static uint32_t position_of(const struct names *names, struct slice label)
{
    uint32_t low = 0;
    uint32_t high = names->count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (slice_compare(names->items[middle], label) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* Adds a label unless it is there. Returns false if there is no room. */
static bool add_name(struct names *names, struct slice label)
{
    uint32_t at = position_of(names, label);
    if (at < names->count && slice_equal(names->items[at], label)) {
        return true;
    }
    if (names->count == PACK_NAMES) {
        return false;
    }
    memmove(&names->items[at + 1], &names->items[at], (names->count++ - at) * sizeof label);
    names->items[at] = label;
    return true;
}

/* Collects the names of the sets from `first` on, and encodes where each set begins. Returns
 * LIMIT_REACHED if there are too many names. */
static enum conclave_code encode_starts(struct kv_transaction *transaction, uint32_t first,
                                        struct names *names, struct buffer *record)
{
    uint32_t start = 0;
    for (uint32_t set = first; set < first + PACK_SETS; set++) {
        struct labels labels;
        enum conclave_code code = class_set_load_near(transaction, set, &labels);
        if (code != CONCLAVE_OK) {
            return code;
        }
        for (uint32_t i = 0; i < labels.count; i++) {
            if (!add_name(names, labels.items[i])) {
                return CONCLAVE_LIMIT_REACHED;
            }
        }
        encode_u16(record, (uint16_t)start);
        start += labels.count;
    }
    encode_u16(record, (uint16_t)start);
    return CONCLAVE_OK;
}

static enum conclave_code encode_pack(struct kv_transaction *transaction, uint32_t first,
                                      struct buffer *record)
{
    struct names names = {0};
    encode_u8(record, PACK_VERSION);
    enum conclave_code code = encode_starts(transaction, first, &names, record);
    for (uint32_t set = first; code == CONCLAVE_OK && set < first + PACK_SETS; set++) {
        struct labels labels;
        code = class_set_load_near(transaction, set, &labels);
        for (uint32_t i = 0; code == CONCLAVE_OK && i < labels.count; i++) {
            encode_u16(record, (uint16_t)position_of(&names, labels.items[i]));
        }
    }
    encode_u16(record, (uint16_t)names.count);
    for (uint32_t i = 0; i < names.count; i++) {
        encode_slice(record, names.items[i]);
    }
    return code;
}

enum conclave_code set_pack_write(struct kv_transaction *transaction, uint32_t number)
{
    struct key key;
    struct buffer record;
    key_of_u32(&key, KEY_SET_PACK, number);
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = encode_pack(transaction, number * PACK_SETS + 1, &record);
    if (code == CONCLAVE_OK) {
        code = store_put(transaction, &key, &record);
    } else if (code == CONCLAVE_LIMIT_REACHED) {
        code = CONCLAVE_OK; /* these sets are read from their own records */
    }
    buffer_close(&record);
    return code;
}

enum conclave_code set_packs_begin(struct machine_context *context)
{
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < context->head.class_sets / PACK_SETS; i++) {
        code = set_pack_write(context->transaction, i);
    }
    return code;
}

enum conclave_code set_pack_load(struct kv_transaction *transaction, uint32_t number,
                                 struct set_pack *pack)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_SET_PACK, number);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code;
    }
    struct decoder decoder = decoder_of(value);
    bool valid = decode_u8(&decoder) == PACK_VERSION;
    pack->starts = decode_view(&decoder, (PACK_SETS + 1) * sizeof(uint16_t)).data;
    if (decoder.failed) {
        return CONCLAVE_CORRUPT;
    }
    size_t total = load_be16(pack->starts + PACK_SETS * sizeof(uint16_t));
    pack->labels = decode_view(&decoder, total * sizeof(uint16_t)).data;
    pack->name_count = decode_u16(&decoder);
    pack->names = decoder;
    for (uint32_t i = 0; i < pack->name_count; i++) {
        (void)decode_slice(&decoder);
    }
    valid = valid && decoder_done(&decoder);
    for (size_t i = 0; valid && i < PACK_SETS; i++) {
        const uint8_t *start = pack->starts + i * sizeof(uint16_t);
        valid = (uint32_t)(load_be16(start + sizeof(uint16_t)) - load_be16(start)) <= LABELS_MAX;
    }
    for (size_t i = 0; valid && i < total; i++) {
        valid = load_be16(pack->labels + i * sizeof(uint16_t)) < pack->name_count;
    }
    return valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}
