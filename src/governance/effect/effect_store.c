/* See effect_store.h. */
#include "governance/effect/effect_store.h"

#include "governance/effect/effect_kind.h"

/* Only a revision that changes the effects has a record. Otherwise a short command that changes the
 * title could store another copy of a whole constitution. The newest revision sorts first. */
static void effects_key(struct key *key, struct slice proposal, uint32_t revision)
{
    key_of_version(key, KEY_EFFECTS, proposal, ~revision);
}

static enum conclave_code reserve_poll_ids(struct kv_transaction *transaction, struct slice packed)
{
    struct codec_tree tree;
    struct effect effect;
    TRY(effects_parse(packed, &tree));
    const msgpack_object_array *effects = &tree.root.via.array;
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0;
         code == CONCLAVE_OK && i < effects->size && effect_read(&effects->ptr[i], &effect); i++) {
        if (slice_is_text(effect.name, "poll.open")) {
            struct key key;
            key_of_id(&key, KEY_POLL_RESERVED, effect_text(&effect, "id"));
            code = store_put_empty(transaction, &key);
        }
    }
    codec_tree_close(&tree);
    return code;
}

enum conclave_code effects_want_poll_id(struct kv_transaction *transaction, struct slice id,
                                        bool *reserved)
{
    struct key key;
    key_of_id(&key, KEY_POLL_RESERVED, id);
    return store_has(transaction, &key, reserved);
}

enum conclave_code effects_save(struct machine_context *context, struct slice proposal,
                                uint32_t revision, struct slice packed)
{
    struct key key;
    struct slice before;
    TRY(effects_load(context->transaction, proposal, revision, &before));
    if (slice_equal(before, packed)) {
        return CONCLAVE_OK;
    }
    effects_key(&key, proposal, revision);
    if (packed.size == 0) {
        return store_put_empty(context->transaction, &key);
    }
    TRY(kv_put(context->transaction, key_slice(&key), packed));
    return reserve_poll_ids(context->transaction, packed);
}

enum conclave_code effects_load(struct kv_transaction *transaction, struct slice proposal,
                                uint32_t revision, struct slice *packed)
{
    struct key later;
    struct scan scan;
    effects_key(&later, proposal, revision + 1);
    struct key prefix = later;
    prefix.size -= sizeof revision;
    scan_begin(&scan, &prefix);
    scan_after(&scan, &later);
    enum conclave_code code = scan_next(transaction, &scan, NULL, packed);
    if (code != CONCLAVE_OK) {
        *packed = slice_of("", 0);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

void effects_write(struct buffer *buffer, struct slice packed)
{
    if (packed.size == 0) {
        codec_write_array(buffer, 0);
    } else {
        codec_write_raw(buffer, packed);
    }
}
