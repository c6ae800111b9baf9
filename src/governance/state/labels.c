/* See labels.h. */
#include "governance/state/labels.h"

#include <sodium.h>

#include "common/base/state_version.h"
#include "governance/state/set_pack.h"

#define CLASS_SET_VERSION 1u

enum conclave_code labels_parse(struct machine_context *context, const char *field,
                                const msgpack_object *array, uint32_t count_max,
                                struct labels *labels)
{
    ASSERT(count_max <= LABELS_MAX);
    labels->count = 0;
    const msgpack_object *items;
    uint32_t count;
    if (codec_get_array(array, 0, UINT32_MAX, &items, &count) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_FIELD_NOT_ARRAY, .field = slice_of_text(field));
    }
    if (count > count_max) {
        return refuse(context, REFUSAL_LABELS_TOO_MANY, .field = slice_of_text(field), .got = count,
                      .limit = count_max);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct slice label;
        if (codec_get_string(&items[i], &label) != CONCLAVE_OK) {
            return refuse(context, REFUSAL_FIELD_NOT_TEXTS, .field = slice_of_text(field));
        }
        if (!envelope_label_valid(label)) {
            return refuse(context, REFUSAL_LABEL_FORM, .field = slice_of_text(field),
                          .label = label, .limit = LIMIT_LABEL_BYTES);
        }
        if (labels_have(labels, label)) {
            return refuse(context, REFUSAL_LABEL_TWICE, .field = slice_of_text(field),
                          .label = label);
        }
        labels->items[labels->count++] = label;
    }
    return CONCLAVE_OK;
}

void labels_remove(struct labels *labels, struct slice label)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < labels->count; i++) {
        if (!slice_equal(labels->items[i], label)) {
            labels->items[kept++] = labels->items[i];
        }
    }
    labels->count = kept;
}

static enum conclave_code remove_labels(struct machine_context *context, struct slice member,
                                        const struct labels_change *change, uint32_t count_max,
                                        struct labels *labels)
{
    struct labels removed;
    TRY(labels_parse(context, change->field, change->remove, count_max, &removed));
    for (uint32_t i = 0; i < removed.count; i++) {
        if (!labels_have(labels, removed.items[i])) {
            return refuse(context, REFUSAL_LABEL_MISSING, .member = member,
                          .field = slice_of_text(change->one), .label = removed.items[i]);
        }
        labels_remove(labels, removed.items[i]);
    }
    return CONCLAVE_OK;
}

static enum conclave_code add_labels(struct machine_context *context, struct slice member,
                                     const struct labels_change *change, uint32_t count_max,
                                     struct labels *labels)
{
    struct labels added;
    TRY(labels_parse(context, change->field, change->add, count_max, &added));
    for (uint32_t i = 0; i < added.count; i++) {
        if (labels_have(labels, added.items[i])) {
            continue;
        }
        if (labels->count == count_max) {
            return refuse(context, REFUSAL_LABELS_FULL, .member = member, .limit = count_max,
                          .field = slice_of_text(change->field));
        }
        labels->items[labels->count++] = added.items[i];
    }
    return CONCLAVE_OK;
}

/* Refuses a label that is both added and removed, because the command is ambiguous. */
static enum conclave_code check_apart(struct machine_context *context,
                                      const struct labels_change *change, uint32_t count_max)
{
    struct labels added;
    struct labels removed;
    TRY(labels_parse(context, change->field, change->add, count_max, &added));
    TRY(labels_parse(context, change->field, change->remove, count_max, &removed));
    for (uint32_t i = 0; i < added.count; i++) {
        if (labels_have(&removed, added.items[i])) {
            return refuse(context, REFUSAL_LABEL_BOTH_WAYS, .field = slice_of_text(change->field),
                          .label = added.items[i]);
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code labels_apply(struct machine_context *context, struct slice member,
                                const struct labels_change *change, uint32_t count_max,
                                struct labels *labels)
{
    ASSERT(count_max <= LABELS_MAX);
    if (change->add != NULL && change->remove != NULL) {
        TRY(check_apart(context, change, count_max));
    }
    /* Remove labels first, so that a full set has room for the new ones. */
    if (change->remove != NULL) {
        TRY(remove_labels(context, member, change, count_max, labels));
    }
    if (change->add != NULL) {
        TRY(add_labels(context, member, change, count_max, labels));
    }
    return CONCLAVE_OK;
}

bool labels_have(const struct labels *labels, struct slice label)
{
    for (uint32_t i = 0; i < labels->count; i++) {
        if (slice_equal(labels->items[i], label)) {
            return true;
        }
    }
    return false;
}

bool labels_have_any(const struct labels *labels, const struct labels *wanted)
{
    for (uint32_t i = 0; i < wanted->count; i++) {
        if (labels_have(labels, wanted->items[i])) {
            return true;
        }
    }
    return false;
}

bool labels_equal(const struct labels *a, const struct labels *b)
{
    if (a->count != b->count) {
        return false;
    }
    for (uint32_t i = 0; i < a->count; i++) {
        if (!slice_equal(a->items[i], b->items[i])) {
            return false;
        }
    }
    return true;
}

void labels_encode(struct buffer *buffer, const struct labels *labels)
{
    ASSERT(labels->count <= LABELS_MAX);
    encode_u8(buffer, (uint8_t)labels->count);
    for (uint32_t i = 0; i < labels->count; i++) {
        encode_slice(buffer, labels->items[i]);
    }
}

void labels_decode(struct decoder *decoder, struct labels *labels)
{
    labels->count = decode_u8(decoder);
    if (labels->count > LABELS_MAX) {
        labels->count = 0;
        decoder->failed = true;
    }
    for (uint32_t i = 0; i < labels->count; i++) {
        labels->items[i] = decode_slice(decoder);
    }
}

void labels_write(struct buffer *buffer, const struct labels *labels)
{
    codec_write_array(buffer, labels->count);
    for (uint32_t i = 0; i < labels->count; i++) {
        codec_write_string(buffer, labels->items[i]);
    }
}

/* Returns the key under which a set's number is found. From STATE_VERSION_5 on it begins with the
 * last label, so the sets of 1,000 members who join a group are on a few pages and not on 1,000.
 * A set from an earlier version is then stored once more, which does no harm. */
static struct key key_of_set(const struct machine_context *context, const struct labels *labels,
                             struct slice encoded)
{
    uint8_t hash[crypto_hash_sha256_BYTES];
    struct key key;
    crypto_hash_sha256(hash, encoded.data, encoded.size);
    key_begin(&key, KEY_CLASS_SET_HASH);
    if (context->head.state_version >= STATE_VERSION_5 && labels->count > 0) {
        key_bytes(&key, labels->items[labels->count - 1]);
    }
    key_bytes(&key, slice_of(hash, sizeof hash));
    return key;
}

enum conclave_code class_set_number(struct machine_context *context, const struct labels *labels,
                                    uint32_t *number)
{
    struct buffer *record = record_begin(context, CLASS_SET_VERSION);
    labels_encode(record, labels);
    if (record->status != CONCLAVE_OK) {
        return record->status;
    }
    const struct key hash_key = key_of_set(context, labels, buffer_slice(record));
    enum conclave_code code = store_get_u32(context->transaction, &hash_key, number);
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    *number = ++context->head.class_sets;
    struct key key;
    key_of_u32(&key, KEY_CLASS_SET, *number);
    TRY(store_put(context->transaction, &key, record));
    if (*number % PACK_SETS == 0 && context->head.state_version >= STATE_VERSION_5) {
        TRY(set_pack_write(context->transaction, *number / PACK_SETS - 1));
    }
    return store_put_u32(context->transaction, &hash_key, *number);
}

static enum conclave_code decode_class_set(struct slice value, struct labels *labels)
{
    struct decoder decoder = decoder_of(value);
    if (decode_u8(&decoder) != CLASS_SET_VERSION) {
        return CONCLAVE_CORRUPT;
    }
    labels_decode(&decoder, labels);
    return decoder_done(&decoder) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code class_set_load(struct kv_transaction *transaction, uint32_t number,
                                  struct labels *labels)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_CLASS_SET, number);
    TRY(store_get_known(transaction, &key, &value));
    return decode_class_set(value, labels);
}

enum conclave_code class_set_load_near(struct kv_transaction *transaction, uint32_t number,
                                       struct labels *labels)
{
    struct key key;
    struct slice found;
    struct slice value;
    key_of_u32(&key, KEY_CLASS_SET, number);
    enum conclave_code code = kv_seek(transaction, key_slice(&key), &found, &value);
    if (store_failed(code)) {
        return code;
    }
    return code == CONCLAVE_OK && slice_equal(found, key_slice(&key))
               ? decode_class_set(value, labels)
               : CONCLAVE_CORRUPT;
}
