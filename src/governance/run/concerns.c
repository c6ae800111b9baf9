/* See concerns.h. A CONCERN record has the hash of a combination of groups. The CONCERN_COUNT
 * record under that hash has the counter, and then the names of the groups. */
#include "governance/run/concerns.h"

#include "common/auth/auth.h"
#include "governance/group/group.h"

#define CONCERN_COUNT_VERSION 1u
#define HASH_BYTES            32u

/* Encodes the names of the groups that a member holds, including `members`. */
static enum conclave_code encode_groups(const struct machine_context *context, uint32_t number,
                                        struct buffer *names)
{
    const struct labels everybody = {.count = 1, .items = {slice_of_text(GROUP_MEMBERS)}};
    struct member member;
    const struct labels *lists[] = {&everybody, &member.classes, &member.roles};
    TRY(member_load(context->transaction, number, &member));
    for (size_t list = 0; list < sizeof lists / sizeof lists[0]; list++) {
        for (uint32_t i = 0; i < lists[list]->count; i++) {
            const struct labels group = {.count = 1, .items = {lists[list]->items[i]}};
            bool holds = false;
            TRY(groups_include(context->transaction, &group, &member, context->head.time_ms,
                               &holds));
            if (holds) {
                encode_slice(names, group.items[0]);
            }
        }
    }
    return names->status == CONCLAVE_OK ? CONCLAVE_OK : store_buffer_failure(names);
}

static bool names_one_of(struct slice names, const struct labels *groups)
{
    struct decoder decoder = decoder_of(names);
    while (!decoder.failed && decoder.offset < names.size) {
        if (labels_have(groups, decode_slice(&decoder))) {
            return true;
        }
    }
    return false;
}

static enum conclave_code decode_count(struct slice value, uint64_t *count, struct slice *names)
{
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    *count = decode_u64(&decoder);
    *names = decode_slice(&decoder);
    bool whole = decoder_done(&decoder) && version == CONCERN_COUNT_VERSION && *count > 0;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

/* Loads the counter with this hash, and sets `key` to its key. */
static enum conclave_code load_count(struct kv_transaction *transaction, uint32_t proposal,
                                     struct slice hash, struct key *key, uint64_t *count,
                                     struct slice *names)
{
    struct slice value;
    key_of_u32(key, KEY_CONCERN_COUNT, proposal);
    key_bytes(key, hash);
    TRY(store_get(transaction, key, &value));
    return decode_count(value, count, names);
}

static enum conclave_code save_count(struct machine_context *context, const struct key *key,
                                     uint64_t count, struct slice names)
{
    struct buffer *record = record_begin(context, CONCERN_COUNT_VERSION);
    encode_u64(record, count);
    encode_slice(record, names);
    return count == 0 ? store_remove(context->transaction, key)
                      : store_put(context->transaction, key, record);
}

enum conclave_code concerns_add(struct machine_context *context, uint32_t proposal,
                                uint64_t comment, uint32_t author)
{
    struct buffer names;
    struct key key;
    uint8_t bytes[HASH_BYTES];
    buffer_init(&names, KV_VALUE_BYTES);
    enum conclave_code code = encode_groups(context, author, &names);
    if (code == CONCLAVE_OK && names.size > 0) {
        /* cppcheck-suppress uninitvar ; the slice is read only after the bytes are written */
        const struct slice hash = slice_of(bytes, sizeof bytes);
        struct slice stored = buffer_slice(&names);
        uint64_t count = 0;
        auth_sha256(stored, bytes);
        code = load_count(context->transaction, proposal, hash, &key, &count, &stored);
        code = store_failed(code) ? code : save_count(context, &key, count + 1, stored);
        key_of_u64(&key, KEY_CONCERN, comment);
        code = code == CONCLAVE_OK ? kv_put(context->transaction, key_slice(&key), hash) : code;
    }
    buffer_close(&names);
    return code;
}

enum conclave_code concerns_remove(struct machine_context *context, uint32_t proposal,
                                   uint64_t comment, const struct labels *groups, bool *counted)
{
    struct key key;
    struct key counter;
    struct slice hash;
    struct slice names;
    uint64_t count;
    *counted = false;
    key_of_u64(&key, KEY_CONCERN, comment);
    enum conclave_code code = store_get(context->transaction, &key, &hash);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    code = hash.size == HASH_BYTES
               ? load_count(context->transaction, proposal, hash, &counter, &count, &names)
               : CONCLAVE_CORRUPT;
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    *counted = names_one_of(names, groups);
    TRY(save_count(context, &counter, count - 1, names));
    return store_remove(context->transaction, &key);
}

enum conclave_code concerns_count(struct kv_transaction *transaction, uint32_t proposal,
                                  const struct labels *groups, uint64_t *count)
{
    struct key prefix;
    struct scan scan;
    struct slice value;
    *count = 0;
    key_of_u32(&prefix, KEY_CONCERN_COUNT, proposal);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(transaction, &scan, NULL, &value)) == CONCLAVE_OK) {
        struct slice names;
        uint64_t open;
        TRY(decode_count(value, &open, &names));
        *count += names_one_of(names, groups) ? open : 0;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
