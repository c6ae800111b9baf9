/* See notes.h. */
#include "proof/audit/notes.h"

#include <arpa/inet.h>

/* --- Keys --- */

struct audit_note_key audit_note_key_of(enum audit_space space, struct slice first, uint32_t second)
{
    struct audit_note_key key = {.size = 1 + first.size + sizeof second, .bytes = {(uint8_t)space}};
    uint32_t big_endian = htonl(second); /* so that keys sort like numbers */
    ASSERT(first.size > 0 && key.size <= sizeof key.bytes);
    memcpy(key.bytes + 1, first.data, first.size);
    memcpy(key.bytes + 1 + first.size, &big_endian, sizeof big_endian);
    return key;
}

struct audit_note_key audit_note_key(enum audit_space space, uint32_t first, uint32_t second)
{
    uint32_t big_endian = htonl(first);
    return audit_note_key_of(space, slice_of(&big_endian, sizeof big_endian), second);
}

/* --- Reading and writing --- */

enum conclave_code audit_note_read(struct kv *store, struct audit_note_key key,
                                   struct buffer *value)
{
    struct kv_transaction *transaction;
    TRY(kv_begin(store, false, &transaction));
    struct slice found;
    enum conclave_code code = kv_get(transaction, slice_of(key.bytes, key.size), &found);
    if (code == CONCLAVE_OK && value != NULL) {
        buffer_append(value, found.data, found.size);
        code = value->status;
    }
    kv_abort(transaction);
    return code;
}

enum conclave_code audit_note_write(struct kv *store, struct audit_note_key key, struct slice value)
{
    struct kv_transaction *transaction;
    TRY(kv_begin(store, true, &transaction));
    enum conclave_code code = kv_put(transaction, slice_of(key.bytes, key.size), value);
    if (code != CONCLAVE_OK) {
        kv_abort(transaction);
        return code;
    }
    return kv_commit(transaction);
}

enum conclave_code audit_note_command(struct kv *store, enum audit_space set, uint32_t author,
                                      const struct envelope *envelope, bool *again)
{
    /* Our clients' nonces begin with the time, so new keys are close to each other. */
    uint8_t id[ENVELOPE_NONCE_BYTES + sizeof envelope->not_after_ms];
    ASSERT(envelope->nonce.size == ENVELOPE_NONCE_BYTES);
    memcpy(id, envelope->nonce.data, ENVELOPE_NONCE_BYTES);
    memcpy(id + ENVELOPE_NONCE_BYTES, &envelope->not_after_ms, sizeof envelope->not_after_ms);
    struct audit_note_key key = audit_note_key_of(set, slice_of(id, sizeof id), author);
    enum conclave_code code = audit_note_read(store, key, NULL);
    *again = code == CONCLAVE_OK;
    return code == CONCLAVE_NOT_FOUND ? audit_note_write(store, key, slice_of("", 0)) : code;
}

enum conclave_code audit_notes_each(struct kv *store, enum audit_space space, uint32_t first,
                                    audit_note_visit *visit, void *context)
{
    const struct audit_note_key least = audit_note_key(space, first, 0);
    const size_t prefix_size = least.size - sizeof(uint32_t);
    struct slice from = slice_of(least.bytes, least.size);
    uint8_t next[KV_KEY_BYTES + 1];
    struct slice key;
    struct slice value;
    struct kv_transaction *transaction;
    TRY(kv_begin(store, false, &transaction));
    enum conclave_code code;
    while ((code = kv_seek(transaction, from, &key, &value)) == CONCLAVE_OK &&
           key.size == least.size && memcmp(key.data, least.bytes, prefix_size) == 0) {
        uint32_t second;
        memcpy(&second, key.data + prefix_size, sizeof second);
        visit(context, ntohl(second), value);
        from = kv_key_after(key, next);
    }
    kv_abort(transaction);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
