/* See set_pack.h. */
#include "governance/state/set_pack.h"

#include <xxhash.h>

#define PACK_VERSION 1u

static_assert(UINT16_MAX >= PACK_SETS * LABELS_MAX, "a position in a pack is a u16");

#define NAME_SLOTS 2048u
static_assert(NAME_SLOTS > PACK_NAMES, "a search ends at an empty slot");

/* The different labels of a pack's sets, in the order of their first use. */
struct names {
    uint32_t count;
    struct slice items[PACK_NAMES];
    uint16_t slots[NAME_SLOTS]; /* a hash table of positions in `items`, plus 1 */
};

/* Finds the position of a label, and adds the label if it is new. Returns false if it has no room.
 */
static bool find_name(struct names *names, struct slice label, uint16_t *position)
{
    size_t slot = XXH3_64bits(label.data, label.size) % NAME_SLOTS;
    while (names->slots[slot] != 0 && !slice_equal(names->items[names->slots[slot] - 1], label)) {
        slot = (slot + 1) % NAME_SLOTS;
    }
    if (names->slots[slot] == 0) {
        if (names->count == PACK_NAMES) {
            return false;
        }
        names->items[names->count++] = label;
        names->slots[slot] = (uint16_t)names->count;
    }
    *position = (uint16_t)(names->slots[slot] - 1u);
    return true;
}

/* Returns LIMIT_REACHED if the sets from `first` on have too many names. */
static enum conclave_code encode_pack(struct kv_transaction *transaction, uint32_t first,
                                      struct buffer *record)
{
    struct names names = {0};
    uint16_t positions[PACK_SETS * LABELS_MAX];
    uint32_t count = 0;
    encode_u8(record, PACK_VERSION);
    for (uint32_t set = first; set < first + PACK_SETS; set++) {
        struct labels labels;
        TRY(class_set_load_near(transaction, set, &labels));
        encode_u16(record, (uint16_t)count);
        for (uint32_t i = 0; i < labels.count; i++) {
            if (!find_name(&names, labels.items[i], &positions[count++])) {
                return CONCLAVE_LIMIT_REACHED;
            }
        }
    }
    encode_u16(record, (uint16_t)count);
    for (uint32_t i = 0; i < count; i++) {
        encode_u16(record, positions[i]);
    }
    encode_u16(record, (uint16_t)names.count);
    for (uint32_t i = 0; i < names.count; i++) {
        encode_slice(record, names.items[i]);
    }
    return CONCLAVE_OK;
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
    for (uint32_t i = 0; i < context->head.class_sets / PACK_SETS; i++) {
        TRY(set_pack_write(context->transaction, i));
    }
    return CONCLAVE_OK;
}

enum conclave_code set_pack_load(struct kv_transaction *transaction, uint32_t number,
                                 struct set_pack *pack)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_SET_PACK, number);
    TRY(store_get(transaction, &key, &value));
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
    return valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}
