/* See effect_store.h. */
#include "governance/effect/effect_store.h"

enum conclave_code effects_save(struct machine_context *context, struct slice proposal,
                                uint32_t revision, struct slice packed)
{
    struct key key;
    key_of_version(&key, KEY_EFFECTS, proposal, revision);
    return packed.size == 0 ? CONCLAVE_OK : kv_put(context->transaction, key_slice(&key), packed);
}

enum conclave_code effects_load(struct kv_transaction *transaction, struct slice proposal,
                                uint32_t revision, struct slice *packed)
{
    struct key key;
    key_of_version(&key, KEY_EFFECTS, proposal, revision);
    enum conclave_code code = store_get(transaction, &key, packed);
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
