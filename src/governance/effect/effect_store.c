/* See effect_store.h. */
#include "governance/effect/effect_store.h"

/* Only a revision that changes the effects has a record. Otherwise a short command that changes the
 * title could store another copy of a whole constitution. The newest revision sorts first. */
static void effects_key(struct key *key, struct slice proposal, uint32_t revision)
{
    key_of_version(key, KEY_EFFECTS, proposal, ~revision);
}

enum conclave_code effects_save(struct machine_context *context, struct slice proposal,
                                uint32_t revision, struct slice packed)
{
    struct key key;
    struct slice before;
    enum conclave_code code = effects_load(context->transaction, proposal, revision, &before);
    if (code != CONCLAVE_OK || slice_equal(before, packed)) {
        return code;
    }
    effects_key(&key, proposal, revision);
    return packed.size == 0 ? store_put_empty(context->transaction, &key)
                            : kv_put(context->transaction, key_slice(&key), packed);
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
