/* See warrants.h. */
#include "node/consensus/halt/warrants.h"

#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "governance/set_aside.h"

/* Largest size of an entry that contains a warrant. Such an entry has one command, and the warrant
 * as its last internal command. A pulse may come before that. */
#define CARRIER_BYTES (2u * LIMIT_NOTICE_BYTES)

void warrants_close(struct warrants *warrants)
{
    memory_free(warrants->items);
    *warrants = (struct warrants){0};
}

static enum conclave_code add(struct warrants *warrants, uint64_t index, struct slice bytes)
{
    struct warrant warrant;
    enum conclave_code rv = warrant_read(&warrant, bytes);
    if (rv != CONCLAVE_OK || warrant.entry >= index || bytes.size > LIMIT_NOTICE_BYTES) {
        return rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_OK;
    }
    struct found_warrant *items =
        memory_resize(warrants->items, (warrants->count + 1) * sizeof *items);
    if (items == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    struct found_warrant *found = &items[warrants->count++];
    warrants->items = items;
    *found = (struct found_warrant){
        .index = index, .entry = warrant.entry, .part = warrant.part, .size = bytes.size};
    memcpy(found->bytes, bytes.data, bytes.size);
    return CONCLAVE_OK;
}

enum conclave_code warrants_find(void *context, uint64_t index, const struct log_entry *entry)
{
    struct batch batch;
    struct slice bytes;
    /* This runs for every entry, so search the bytes before decoding them. */
    if (entry->type != LOG_ENTRY_COMMAND || entry->data.size == 0 ||
        entry->data.size > CARRIER_BYTES ||
        memmem(entry->data.data, entry->data.size, SET_ASIDE_KIND, strlen(SET_ASIDE_KIND)) ==
            NULL) {
        return CONCLAVE_OK;
    }
    enum conclave_code rv = batch_decode(&batch, entry->data);
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_OK; /* applying it reports the error */
    }
    if ((batch.internal_count == 1 || batch.internal_count == 2) &&
        codec_get_bytes(&batch.internal_commands[batch.internal_count - 1], &bytes) ==
            CONCLAVE_OK) {
        rv = add(context, index, bytes);
    }
    batch_close(&batch);
    return rv;
}

uint64_t warrants_last_for(const struct warrants *warrants, uint64_t index)
{
    for (size_t i = warrants->count; i > 0; i--) {
        if (warrants->items[i - 1].entry == index) {
            return warrants->items[i - 1].index;
        }
    }
    return 0;
}

enum conclave_code warrants_amend(const struct warrants *warrants,
                                  struct kv_transaction *transaction, uint64_t index,
                                  struct slice data, struct buffer *amended)
{
    if (warrants_last_for(warrants, index) == 0) {
        return CONCLAVE_OK;
    }
    struct slice *all = memory_allocate(warrants->count * sizeof *all);
    if (all == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    for (size_t i = 0; i < warrants->count; i++) {
        all[i] = slice_of(warrants->items[i].bytes, warrants->items[i].size);
    }
    enum conclave_code rv =
        set_aside_amend(transaction, index, data, all, warrants->count, amended);
    memory_free(all);
    return rv;
}

/* --- Amended entries. The key is 0, 'a' and the index; the value is the index of the last warrant
 * and the batch. --- */

#define KEY_BYTES 10u

static struct slice amended_key(uint8_t key[KEY_BYTES], uint64_t index)
{
    key[0] = 0;
    key[1] = 'a';
    store_be64(key + 2, index);
    return slice_of(key, KEY_BYTES);
}

enum conclave_code amended_save(struct kv_transaction *transaction, uint64_t index,
                                uint64_t warrant_index, struct slice data)
{
    uint8_t key[KEY_BYTES];
    struct buffer value;
    buffer_init(&value, KV_VALUE_BYTES);
    encode_u64(&value, warrant_index);
    buffer_append(&value, data.data, data.size);
    enum conclave_code rv = value.status;
    if (rv == CONCLAVE_OK) {
        rv = kv_put(transaction, amended_key(key, index), buffer_slice(&value));
    }
    buffer_close(&value);
    return rv;
}

enum conclave_code amended_load(struct kv_transaction *transaction, uint64_t index,
                                struct slice *data)
{
    uint8_t key[KEY_BYTES];
    struct slice value;
    enum conclave_code rv = kv_get(transaction, amended_key(key, index), &value);
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : rv;
    }
    if (value.size <= sizeof(uint64_t)) {
        return CONCLAVE_CORRUPT;
    }
    *data = slice_of(value.data + sizeof(uint64_t), value.size - sizeof(uint64_t));
    return CONCLAVE_OK;
}

enum conclave_code amended_last(struct kv_transaction *transaction, uint64_t *index,
                                uint64_t *warrant_index)
{
    uint8_t limit[KEY_BYTES];
    struct slice key;
    struct slice value;
    *index = 0;
    *warrant_index = 0;
    enum conclave_code rv = kv_seek_last(transaction, amended_key(limit, UINT64_MAX), &key, &value);
    if (rv != CONCLAVE_OK || key.size != KEY_BYTES || memcmp(key.data, limit, 2) != 0) {
        return rv == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : rv;
    }
    struct decoder decoder = decoder_of(value);
    *index = load_be64(key.data + 2);
    *warrant_index = decode_u64(&decoder);
    return decoder.failed ? CONCLAVE_CORRUPT : CONCLAVE_OK;
}
