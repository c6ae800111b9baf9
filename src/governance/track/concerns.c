/* See concerns.h. A CONCERN record has the hash of a combination of groups. The CONCERN_COUNT
 * record under that hash has the counter, and then the names of the groups. */
#include "governance/track/concerns.h"

#include "common/auth/auth.h"
#include "governance/group/group.h"

#define CONCERN_COUNT_VERSION 1u
#define HASH_BYTES            32u

/* Encodes the name of each of the labels that is a group of the member. */
static enum conclave_code encode_held(const struct machine_context *context,
                                      const struct member *member, const struct labels *labels,
                                      struct buffer *names)
{
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < labels->count; i++) {
        const struct labels group = {.count = 1, .items = {labels->items[i]}};
        bool holds = false;
        code = groups_include(context->transaction, &group, member, context->head.time_ms, &holds);
        if (holds) {
            encode_slice(names, labels->items[i]);
        }
    }
    return code;
}

static enum conclave_code encode_groups(const struct machine_context *context, uint32_t number,
                                        struct buffer *names)
{
    const struct labels everybody = {.count = 1, .items = {slice_of_text(GROUP_MEMBERS)}};
    struct member member;
    const struct labels *lists[] = {&everybody, &member.classes, &member.roles};
    enum conclave_code code = member_load(context->transaction, number, &member);
    for (size_t i = 0; code == CONCLAVE_OK && i < sizeof lists / sizeof lists[0]; i++) {
        code = encode_held(context, &member, lists[i], names);
    }
    return code == CONCLAVE_OK && names->status != CONCLAVE_OK ? store_buffer_failure(names) : code;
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

/* Raises a counter if `names` is not NULL, and otherwise lowers it. */
static enum conclave_code change_count(struct machine_context *context, const struct key *key,
                                       const struct buffer *names)
{
    struct slice value;
    struct slice stored = names == NULL ? slice_of("", 0) : buffer_slice(names);
    uint64_t count = 0;
    enum conclave_code code = store_get(context->transaction, key, &value);
    if (code == CONCLAVE_OK) {
        code = decode_count(value, &count, &stored);
    } else if (code == CONCLAVE_NOT_FOUND) {
        code = names == NULL ? CONCLAVE_CORRUPT : CONCLAVE_OK;
    }
    if (code != CONCLAVE_OK || (names == NULL && count == 1)) {
        return code == CONCLAVE_OK ? store_remove(context->transaction, key) : code;
    }
    struct buffer *record = record_begin(context, CONCERN_COUNT_VERSION);
    encode_u64(record, names == NULL ? count - 1 : count + 1);
    encode_slice(record, stored);
    return store_put(context->transaction, key, record);
}

enum conclave_code concerns_add(struct machine_context *context, uint32_t proposal,
                                uint64_t comment, uint32_t author)
{
    struct buffer names;
    struct key key;
    uint8_t hash[HASH_BYTES];
    buffer_init(&names, KV_VALUE_BYTES);
    enum conclave_code code = encode_groups(context, author, &names);
    if (code == CONCLAVE_OK && names.size > 0) {
        auth_sha256(buffer_slice(&names), hash);
        key_of_u32(&key, KEY_CONCERN_COUNT, proposal);
        key_bytes(&key, slice_of(hash, sizeof hash));
        code = change_count(context, &key, &names);
    }
    if (code == CONCLAVE_OK && names.size > 0) {
        key_of_u64(&key, KEY_CONCERN, comment);
        code = kv_put(context->transaction, key_slice(&key), slice_of(hash, sizeof hash));
    }
    buffer_close(&names);
    return code;
}

enum conclave_code concerns_remove(struct machine_context *context, uint32_t proposal,
                                   uint64_t comment)
{
    struct key key;
    struct key counter;
    struct slice hash;
    key_of_u64(&key, KEY_CONCERN, comment);
    enum conclave_code code = store_get(context->transaction, &key, &hash);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    if (hash.size != HASH_BYTES) {
        return CONCLAVE_CORRUPT;
    }
    key_of_u32(&counter, KEY_CONCERN_COUNT, proposal);
    key_bytes(&counter, hash);
    code = change_count(context, &counter, NULL);
    return code == CONCLAVE_OK ? store_remove(context->transaction, &key) : code;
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

enum conclave_code concerns_count(struct kv_transaction *transaction, uint32_t proposal,
                                  const struct labels *groups, uint64_t *count)
{
    struct key prefix;
    struct scan scan;
    struct slice value;
    enum conclave_code code;
    *count = 0;
    key_of_u32(&prefix, KEY_CONCERN_COUNT, proposal);
    scan_begin(&scan, &prefix);
    while ((code = scan_next(transaction, &scan, NULL, &value)) == CONCLAVE_OK) {
        struct slice names;
        uint64_t open;
        code = decode_count(value, &open, &names);
        if (code != CONCLAVE_OK) {
            return code;
        }
        *count += names_one_of(names, groups) ? open : 0;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
