/* See access_key.h. */
#include "governance/member/access_key.h"

#define ACCESS_KEY_VERSION 1u

/* The name follows these fields. */
#define ACCESS_KEY(FIELD)   \
    FIELD(U32, member)      \
    FIELD(U32, inviter)     \
    FIELD(U8, purpose)      \
    FIELD(U8, ended)        \
    FIELD(U8, disputed)     \
    FIELD(U32, replaces)    \
    FIELD(U64, from_index)  \
    FIELD(U64, from_ms)     \
    FIELD(U64, expires_ms)  \
    FIELD(U64, until_index) \
    FIELD(U64, until_ms)
RECORD_FUNCTIONS(access_key, ACCESS_KEY)

const char *key_purpose_name(enum key_purpose purpose)
{
    static const char *const names[] = {"device", "link", "passkey", "code"};
    ASSERT(purpose >= PURPOSE_DEVICE && purpose <= PURPOSE_CODE);
    return names[purpose - PURPOSE_DEVICE];
}

const char *member_key_end_name(enum member_key_end how)
{
    static const char *const names[] = {"replaced", "revoked", "removed", "used"};
    ASSERT(how >= MEMBER_KEY_REPLACED && how <= MEMBER_KEY_USED);
    return names[how - MEMBER_KEY_REPLACED];
}

void access_key_set_name(struct access_key *key, struct slice name)
{
    ASSERT(name.size <= sizeof key->name);
    key->name_size = name.size;
    if (name.size > 0) {
        memcpy(key->name, name.data, name.size);
    }
}

enum conclave_code access_key_load(struct kv_transaction *transaction,
                                   const uint8_t public_key[MEMBER_KEY_BYTES],
                                   struct access_key *key)
{
    struct key place;
    struct slice value;
    key_of_id(&place, KEY_ACCESS_KEY, slice_of(public_key, MEMBER_KEY_BYTES));
    TRY(store_get(transaction, &place, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    access_key_decode(&decoder, key);
    struct slice name = decode_slice(&decoder);
    if (!decoder_done(&decoder) || version != ACCESS_KEY_VERSION || name.size > sizeof key->name ||
        key->purpose < PURPOSE_DEVICE || key->purpose > PURPOSE_CODE ||
        key->ended > MEMBER_KEY_USED) {
        return CONCLAVE_CORRUPT;
    }
    memcpy(key->public_key, public_key, MEMBER_KEY_BYTES);
    access_key_set_name(key, name);
    return CONCLAVE_OK;
}

enum conclave_code access_key_save(struct machine_context *context, const struct access_key *key)
{
    struct key place;
    struct buffer *record = record_begin(context, ACCESS_KEY_VERSION);
    access_key_encode(record, key);
    encode_slice(record, slice_of(key->name, key->name_size));
    key_of_id(&place, KEY_ACCESS_KEY, slice_of(key->public_key, MEMBER_KEY_BYTES));
    return store_put(context->transaction, &place, record);
}

/* Sets `place` to the key's entry among the member's spare keys. Returns false if it has none. */
static bool spare_place(const struct access_key *key, struct key *place)
{
    key_of_u32(place, KEY_SPARE_KEY, key->member);
    key_bytes(place, slice_of(key->public_key, MEMBER_KEY_BYTES));
    return key->inviter == 0;
}

enum conclave_code access_key_add(struct machine_context *context, struct access_key *key)
{
    struct key place;
    key->from_index = context->index;
    key->from_ms = context->head.time_ms;
    TRY(member_save_key(context, key->member, key->public_key));
    if (spare_place(key, &place)) {
        TRY(store_put_empty(context->transaction, &place));
    }
    return access_key_save(context, key);
}

enum conclave_code access_key_end(struct machine_context *context, struct access_key *key,
                                  enum member_key_end how)
{
    ASSERT(key->ended == MEMBER_KEY_IN_FORCE && how != MEMBER_KEY_IN_FORCE);
    struct key place;
    key->ended = (uint8_t)how;
    key->until_index = context->index;
    key->until_ms = context->head.time_ms;
    TRY(access_key_save(context, key));
    return spare_place(key, &place) ? store_remove(context->transaction, &place) : CONCLAVE_OK;
}

enum conclave_code access_key_check_valid(struct machine_context *context,
                                          const struct access_key *key)
{
    if (key->ended != MEMBER_KEY_IN_FORCE) {
        return refuse(context, REFUSAL_SIGNER_ENDED,
                      .state = slice_of_text(member_key_end_name(key->ended)),
                      .time = key->until_ms);
    }
    return access_key_has_expired(key, context->head.time_ms)
               ? refuse(context, REFUSAL_LINK_EXPIRED, .time = key->expires_ms)
               : CONCLAVE_OK;
}

enum conclave_code spare_keys_load(struct kv_transaction *transaction, uint32_t member,
                                   struct spare_keys *keys)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    enum conclave_code code;
    keys->count = 0;
    key_of_u32(&prefix, KEY_SPARE_KEY, member);
    scan_begin(&scan, &prefix);
    while ((code = scan_next(transaction, &scan, &rest, NULL)) == CONCLAVE_OK) {
        struct access_key key;
        if (rest.size != MEMBER_KEY_BYTES || keys->count == LIMIT_SPARE_KEYS) {
            return CONCLAVE_CORRUPT;
        }
        code = access_key_load(transaction, rest.data, &key);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        uint32_t place = keys->count++;
        for (; place > 0 && keys->items[place - 1].from_index > key.from_index; place--) {
            keys->items[place] = keys->items[place - 1];
        }
        keys->items[place] = key;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
