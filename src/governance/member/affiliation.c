/* See affiliation.h. */
#include "governance/member/affiliation.h"

#include "common/codec/utf8.h"

#define AFFILIATION_VERSION 1u

#define AFFILIATION(FIELD)      \
    FIELD(U32, number)          \
    FIELD(U64, locked_until_ms) \
    FIELD(SLICE, text)
RECORD_FUNCTIONS(affiliation, AFFILIATION)

static_assert(1 + 4 * LIMIT_AFFILIATION_BYTES <= KV_KEY_BYTES, "a folded text fits into a key");

enum conclave_code affiliation_load(struct kv_transaction *transaction, uint32_t member,
                                    uint64_t moment, struct affiliation *affiliation)
{
    struct scan scan;
    struct slice value;
    key_of_u32(&scan.prefix, KEY_AFFILIATION, member);
    scan.next = scan.prefix;
    key_u64(&scan.next, ~moment);
    *affiliation = (struct affiliation){.text = slice_of("", 0)};
    enum conclave_code code = scan_next(transaction, &scan, NULL, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return affiliation_unpack(value, AFFILIATION_VERSION, affiliation);
}

enum conclave_code affiliation_save(struct machine_context *context, uint32_t member,
                                    const struct affiliation *affiliation)
{
    struct key key;
    key_of_u32(&key, KEY_AFFILIATION, member);
    key_u64(&key, ~++context->head.member_changes);
    struct buffer *record = record_begin(context, AFFILIATION_VERSION);
    affiliation_encode(record, affiliation);
    return store_put(context->transaction, &key, record);
}

/* Converts a code point to lower case. This cannot use a Unicode library, because nodes with
 * different versions of the library would compute different states. */
static uint32_t lower_case(uint32_t code)
{
    static const struct {
        uint16_t first, last, step, distance;
    } capitals[] = {
        {'A', 'Z', 1, 32},     {0xc0, 0xd6, 1, 32},   {0xd8, 0xde, 1, 32},  {0x100, 0x12e, 2, 1},
        {0x132, 0x136, 2, 1},  {0x139, 0x147, 2, 1},  {0x14a, 0x176, 2, 1}, {0x179, 0x17d, 2, 1},
        {0x391, 0x3ab, 1, 32}, {0x3c2, 0x3c2, 1, 1}, /* the final sigma */
        {0x400, 0x40f, 1, 80}, {0x410, 0x42f, 1, 32},
    };
    for (size_t i = 0; i < sizeof capitals / sizeof capitals[0]; i++) {
        if (code >= capitals[i].first && code <= capitals[i].last &&
            (code - capitals[i].first) % capitals[i].step == 0) {
            return code + capitals[i].distance;
        }
    }
    return code;
}

/* Appends the characters of a text to a key, in lower case and without spaces. */
static void key_folded(struct key *key, struct slice text)
{
    for (size_t at = 0; at < text.size;) {
        uint32_t code = text.data[at];
        size_t size = codec_utf8_decode(slice_of(text.data + at, text.size - at), &code);
        at += size > 0 ? size : 1;
        if (code != ' ') {
            key_u32(key, lower_case(code));
        }
    }
}

enum conclave_code affiliation_number(struct machine_context *context, struct slice text,
                                      uint32_t *number)
{
    ASSERT(text.size <= LIMIT_AFFILIATION_BYTES);
    struct kv_transaction *transaction = context->transaction;
    struct key latest;
    key_begin(&latest, KEY_AFFILIATION_NAME);
    struct key key = latest;
    key_folded(&key, text);
    *number = 0;
    enum conclave_code code = key.size == latest.size ? CONCLAVE_OK
                                                      : store_get_u32(transaction, &key, number);
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    code = store_get_u32(transaction, &latest, number);
    if (code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND) {
        code = store_put_u32(transaction, &latest, ++*number);
    }
    return code == CONCLAVE_OK ? store_put_u32(transaction, &key, *number) : code;
}
