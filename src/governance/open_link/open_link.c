/* See open_link.h. */
#include "governance/open_link/open_link.h"

#include "governance/group/power.h"

#define LINK_VERSION 1u
#define ASK_VERSION  1u

static_assert(LIMIT_NAME_BYTES <= UINT8_MAX, "the size of a name fits into a byte");

/* In both records, the bytes of the name follow these fields. */
#define LINK_FIELDS(FIELD) \
    FIELD(BYTES, key)      \
    FIELD(U32, officer)    \
    FIELD(U64, time_ms)    \
    FIELD(U64, until_ms)   \
    FIELD(U32, most)       \
    FIELD(U32, asked)      \
    FIELD(U8, closed)      \
    FIELD(U8, name_size)
#define ASK_FIELDS(FIELD) \
    FIELD(BYTES, key)     \
    FIELD(U32, link)      \
    FIELD(U64, time_ms)   \
    FIELD(U8, answered)   \
    FIELD(U8, name_size)
RECORD_FUNCTIONS(open_link, LINK_FIELDS)
RECORD_FUNCTIONS(ask, ASK_FIELDS)

/* Reads the name at the end of a record. */
static enum conclave_code decode_name(struct decoder *decoder, char name[LIMIT_NAME_BYTES],
                                      size_t size)
{
    if (size > LIMIT_NAME_BYTES) {
        return CONCLAVE_CORRUPT;
    }
    if (size > 0) {
        decode_bytes(decoder, name, size);
    }
    return decoder_done(decoder) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

/* --- Links --- */

enum conclave_code open_link_is_officer(struct kv_transaction *transaction,
                                        const struct member *member, uint64_t now_ms, bool *may)
{
    const struct slice all = slice_of("", 0);
    TRY(power_holds(transaction, member, POWER_REGISTER, all, now_ms, may));
    return !*may ? power_holds(transaction, member, POWER_MEMBERSHIP, all, now_ms, may)
                 : CONCLAVE_OK;
}

const char *open_link_state_name(enum open_link_state state)
{
    static const char *const names[] = {"open", "full", "expired", "closed", "powerless"};
    ASSERT(state <= OPEN_LINK_POWERLESS);
    return names[state];
}

enum conclave_code open_link_state(struct kv_transaction *transaction, const struct open_link *link,
                                   uint64_t now_ms, enum open_link_state *state)
{
    struct member officer;
    bool has_power = false;
    enum conclave_code code = member_load(transaction, link->officer, &officer);
    if (code == CONCLAVE_OK) {
        code = open_link_is_officer(transaction, &officer, now_ms, &has_power);
    }
    *state = link->closed                ? OPEN_LINK_CLOSED
             : now_ms > link->until_ms   ? OPEN_LINK_EXPIRED
             : link->asked >= link->most ? OPEN_LINK_FULL
             : has_power                 ? OPEN_LINK_OPEN
                                         : OPEN_LINK_POWERLESS;
    return code;
}

enum conclave_code open_link_latest(struct kv_transaction *transaction, uint32_t *number)
{
    struct key key;
    *number = 0;
    key_begin(&key, KEY_OPEN_LINK);
    enum conclave_code code = store_get_u32(transaction, &key, number);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code open_link_load(struct kv_transaction *transaction, uint32_t number,
                                  struct open_link *link)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_OPEN_LINK, number);
    TRY(store_get_known(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    link->number = number;
    open_link_decode(&decoder, link);
    return version == LINK_VERSION ? decode_name(&decoder, link->name, link->name_size)
                                   : CONCLAVE_CORRUPT;
}

enum conclave_code open_link_find(struct kv_transaction *transaction,
                                  const uint8_t public_key[MEMBER_KEY_BYTES],
                                  struct open_link *link)
{
    struct key key;
    uint32_t number = 0;
    key_of_id(&key, KEY_OPEN_LINK_KEY, slice_of(public_key, MEMBER_KEY_BYTES));
    TRY(store_get_u32(transaction, &key, &number));
    return open_link_load(transaction, number, link);
}

enum conclave_code open_link_save(struct machine_context *context, const struct open_link *link)
{
    struct key key;
    struct buffer *record = record_begin(context, LINK_VERSION);
    open_link_encode(record, link);
    encode_bytes(record, link->name, link->name_size);
    key_of_u32(&key, KEY_OPEN_LINK, link->number);
    return store_put(context->transaction, &key, record);
}

enum conclave_code open_link_insert(struct machine_context *context, struct open_link *link)
{
    struct key key;
    TRY(open_link_latest(context->transaction, &link->number));
    link->number++;
    key_begin(&key, KEY_OPEN_LINK);
    TRY(store_put_u32(context->transaction, &key, link->number));
    key_of_id(&key, KEY_OPEN_LINK_KEY, slice_of(link->key, sizeof link->key));
    TRY(store_put_u32(context->transaction, &key, link->number));
    return open_link_save(context, link);
}

/* --- Requests --- */

enum conclave_code ask_load(struct kv_transaction *transaction, struct slice id, struct ask *ask)
{
    struct key key;
    struct slice value;
    if (id.size != ASK_ID_BYTES) {
        return CONCLAVE_NOT_FOUND;
    }
    key_of_id(&key, KEY_ASK, id);
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    memcpy(ask->id, id.data, ASK_ID_BYTES);
    ask_decode(&decoder, ask);
    return version == ASK_VERSION ? decode_name(&decoder, ask->name, ask->name_size)
                                  : CONCLAVE_CORRUPT;
}

/* Loads a request that an index names. */
static enum conclave_code load_known(struct kv_transaction *transaction, struct slice id,
                                     struct ask *ask)
{
    enum conclave_code code = ask_load(transaction, id, ask);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code ask_find(struct kv_transaction *transaction,
                            const uint8_t public_key[MEMBER_KEY_BYTES], struct ask *ask)
{
    struct key key;
    struct slice id;
    key_of_id(&key, KEY_ASK_KEY, slice_of(public_key, MEMBER_KEY_BYTES));
    TRY(store_get(transaction, &key, &id));
    return load_known(transaction, id, ask);
}

enum conclave_code ask_load_of(struct kv_transaction *transaction, const struct open_link *link,
                               uint32_t place, struct ask *ask)
{
    struct key key;
    struct slice id;
    key_of_u32_u32(&key, KEY_ASK_OF, link->number, place);
    TRY(store_get_known(transaction, &key, &id));
    return load_known(transaction, id, ask);
}

static void queue_key(struct key *key, const struct ask *ask)
{
    key_of_u64(key, KEY_ASK_QUEUE, ask->time_ms);
    key_bytes(key, ask_id(ask));
}

static enum conclave_code save(struct machine_context *context, const struct ask *ask)
{
    struct key key;
    struct buffer *record = record_begin(context, ASK_VERSION);
    ask_encode(record, ask);
    encode_bytes(record, ask->name, ask->name_size);
    key_of_id(&key, KEY_ASK, ask_id(ask));
    return store_put(context->transaction, &key, record);
}

enum conclave_code ask_insert(struct machine_context *context, struct open_link *link,
                              const struct ask *ask)
{
    struct key key;
    TRY(save(context, ask));
    key_of_id(&key, KEY_ASK_KEY, slice_of(ask->key, sizeof ask->key));
    TRY(kv_put(context->transaction, key_slice(&key), ask_id(ask)));
    key_of_u32_u32(&key, KEY_ASK_OF, link->number, link->asked++);
    TRY(kv_put(context->transaction, key_slice(&key), ask_id(ask)));
    queue_key(&key, ask);
    TRY(store_put_empty(context->transaction, &key));
    return open_link_save(context, link);
}

enum conclave_code ask_settle(struct machine_context *context, struct ask *ask)
{
    ASSERT(!ask->answered);
    struct key key;
    ask->answered = true;
    queue_key(&key, ask);
    TRY(store_remove(context->transaction, &key));
    return save(context, ask);
}

void ask_scan(struct scan *scan, uint64_t now_ms, const struct ask *after)
{
    const uint64_t oldest_ms = now_ms > ASK_LASTS_MS ? now_ms - ASK_LASTS_MS : 0;
    struct key key;
    key_begin(&key, KEY_ASK_QUEUE);
    scan_begin(scan, &key);
    if (after != NULL && after->time_ms >= oldest_ms) {
        queue_key(&key, after);
    } else {
        key_u64(&key, oldest_ms);
    }
    scan_after(scan, &key);
}

enum conclave_code ask_next(struct kv_transaction *transaction, struct scan *scan, struct ask *ask)
{
    struct slice rest;
    TRY(scan_next(transaction, scan, &rest, NULL));
    return rest.size == sizeof(uint64_t) + ASK_ID_BYTES
               ? load_known(transaction, slice_of(rest.data + sizeof(uint64_t), ASK_ID_BYTES), ask)
               : CONCLAVE_CORRUPT;
}
