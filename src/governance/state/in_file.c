/* See in_file.h. */
#include "governance/state/in_file.h"

#include <conclave/limits.h>

static void list_key(struct key *key, enum key_space space)
{
    key_begin(key, KEY_IN_FILE);
    key_u8(key, (uint8_t)space);
}

static enum conclave_code has_file(struct kv_transaction *transaction, bool *has)
{
    struct key key;
    key_begin(&key, KEY_IN_FILE);
    return store_has(transaction, &key, has);
}

enum conclave_code in_file_begin(struct kv_transaction *transaction, enum key_space space)
{
    struct key key;
    key_begin(&key, KEY_IN_FILE);
    TRY(store_put_empty(transaction, &key));
    list_key(&key, space);
    return store_remove_prefix(transaction, &key);
}

enum conclave_code in_file_add(struct kv_transaction *transaction, enum key_space space,
                               struct slice id)
{
    struct key key;
    list_key(&key, space);
    key_bytes(&key, id);
    return store_put_empty(transaction, &key);
}

enum conclave_code in_file_find(struct kv_transaction *transaction, enum key_space space,
                                struct slice id)
{
    bool has;
    TRY(has_file(transaction, &has));
    if (!has) {
        return CONCLAVE_OK;
    }
    if (id.size > LIMIT_ID_BYTES) {
        return CONCLAVE_NOT_FOUND;
    }
    struct key key;
    struct slice value;
    list_key(&key, space);
    key_bytes(&key, id);
    return store_get(transaction, &key, &value);
}

enum conclave_code in_file_scan(struct kv_transaction *transaction, enum key_space space,
                                struct scan *scan)
{
    struct key prefix;
    bool has = false;
    enum conclave_code code = has_file(transaction, &has);
    if (has) {
        list_key(&prefix, space);
    } else {
        key_begin(&prefix, space);
    }
    scan_begin(scan, &prefix);
    return code;
}
