/* See share.h. */
#include "governance/state/share.h"

#include "common/base/state_version.h"

static bool has_shares(const struct machine_context *context)
{
    return context->head.state_version >= STATE_VERSION_5;
}

bool share_limits(const struct machine_context *context, const struct command *command)
{
    return has_shares(context) && (command->author_roles & ROLES_CHAIRS) == 0 &&
           command->enactment == NULL;
}

void share_key(struct key *share, enum share_kind kind, uint32_t author)
{
    key_begin(share, KEY_SHARE);
    key_u8(share, (uint8_t)kind);
    key_u32(share, author);
}

static void item_key(struct key *key, const struct share_item *item)
{
    key_begin(key, KEY_SHARE_ITEM);
    key_u8(key, (uint8_t)item->kind);
    key_u64(key, item->number);
    key_u32(key, item->member);
}

/* An empty share has no record. */
enum conclave_code share_count(struct kv_transaction *transaction, const struct key *share,
                               uint32_t *count)
{
    *count = 0;
    enum conclave_code code = store_get_u32(transaction, share, count);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code share_is_full(struct kv_transaction *transaction, const struct key *share,
                                 uint32_t limit, bool *full)
{
    uint32_t count;
    enum conclave_code code = share_count(transaction, share, &count);
    *full = count >= limit;
    return code;
}

enum conclave_code share_add(struct machine_context *context, const struct key *share)
{
    uint32_t count;
    if (!has_shares(context)) {
        return CONCLAVE_OK;
    }
    TRY(share_count(context->transaction, share, &count));
    return store_put_u32(context->transaction, share, count + 1);
}

enum conclave_code share_hold(struct machine_context *context, const struct key *share,
                              const struct share_item *item)
{
    struct key key;
    if (!has_shares(context)) {
        return CONCLAVE_OK;
    }
    item_key(&key, item);
    TRY(kv_put(context->transaction, key_slice(&key), key_slice(share)));
    return share_add(context, share);
}

enum conclave_code share_release(struct machine_context *context, const struct share_item *item)
{
    struct key key;
    struct key share = {.size = 0};
    struct slice value;
    uint32_t count;
    if (!has_shares(context)) {
        return CONCLAVE_OK;
    }
    item_key(&key, item);
    enum conclave_code code = store_get(context->transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    if (value.size == 0 || value.size > sizeof share.bytes) {
        return CONCLAVE_CORRUPT;
    }
    key_bytes(&share, value);
    TRY(share_count(context->transaction, &share, &count));
    TRY(count > 1 ? store_put_u32(context->transaction, &share, count - 1)
                  : store_remove(context->transaction, &share));
    return store_remove(context->transaction, &key);
}
