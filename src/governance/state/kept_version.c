/* See kept_version.h. */
#include "governance/state/kept_version.h"

#include "common/base/state_version.h"

static void kept_key(struct key *key)
{
    key_begin(key, KEY_CLUSTER);
    key_u8(key, 0);
}

enum conclave_code kept_version_begin(struct machine_context *context, uint32_t former)
{
    if (!has_constitution(context) || former >= STATE_VERSION_7) {
        return CONCLAVE_OK;
    }
    struct key key;
    kept_key(&key);
    return store_put_u32(context->transaction, &key, former);
}

enum conclave_code kept_version_end(struct kv_transaction *transaction)
{
    struct key key;
    kept_key(&key);
    return store_remove_if_present(transaction, &key);
}

enum conclave_code kept_version_defers(struct kv_transaction *transaction, uint32_t version,
                                       bool *defers)
{
    struct key key;
    uint32_t kept = 0;
    kept_key(&key);
    const enum conclave_code code = store_get_u32(transaction, &key, &kept);
    *defers = code == CONCLAVE_OK && kept < version;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
