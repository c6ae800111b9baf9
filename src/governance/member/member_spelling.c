/* See member_spelling.h. */
#include "governance/member/member_spelling.h"

/* The most seeks in one search. Bounds the cost if many ids begin with other spellings of the
 * wanted id. */
#define SEEKS_MAX (2u * LIMIT_ID_BYTES)

static uint8_t upper_case(uint8_t letter)
{
    return letter >= 'a' && letter <= 'z' ? (uint8_t)(letter - 'a' + 'A') : letter;
}

/* Returns the length of the common prefix of `a` and `b`, ignoring letter case. */
static size_t common_size(struct slice a, struct slice b)
{
    size_t size = 0;
    while (size < a.size && size < b.size && upper_case(a.data[size]) == upper_case(b.data[size])) {
        size++;
    }
    return size;
}

/* Sets `key` to the first spelling of `id` that sorts after the id `other`. Capitals sort first.
 * Returns false if there is no such spelling. */
static bool next_spelling(struct slice id, struct slice other, struct key *key)
{
    size_t common = common_size(id, other);
    for (size_t kept = common < id.size ? common + 1 : id.size; kept-- > 0;) {
        uint8_t passed = kept < other.size ? other.data[kept] : 0;
        uint8_t capital = upper_case(id.data[kept]);
        uint8_t letter = capital > passed ? capital : slice_lower_case(capital);
        if (letter > passed) {
            key_of_id(key, KEY_MEMBER_ID, slice_of(other.data, kept));
            key_u8(key, letter);
            for (size_t i = kept + 1; i < id.size; i++) {
                key_u8(key, upper_case(id.data[i]));
            }
            return true;
        }
    }
    return false;
}

enum conclave_code member_spellings_find(struct kv_transaction *transaction, struct slice id,
                                         struct member_spellings *found)
{
    struct key prefix;
    struct scan scan;
    struct slice other = slice_of("", 0);
    *found = (struct member_spellings){.count = 0};
    key_begin(&prefix, KEY_MEMBER_ID);
    scan_begin(&scan, &prefix);
    for (uint32_t seeks = 0; id.size <= LIMIT_ID_BYTES && next_spelling(id, other, &scan.next);
         seeks++) {
        struct slice value;
        bool key_ended;
        if (seeks == SEEKS_MAX || found->count == MEMBER_SPELLINGS_MAX) {
            found->more = true;
            break;
        }
        enum conclave_code code = scan_next(transaction, &scan, &other, &value);
        if (code == CONCLAVE_OK && other.size == id.size && common_size(id, other) == id.size) {
            code = member_find_decode(value, &found->members[found->count++], &key_ended);
        }
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code member_spellings_write(struct kv_transaction *transaction,
                                          const struct member_spellings *found, struct buffer *text)
{
    for (uint32_t i = 0; i < found->count; i++) {
        struct member member;
        TRY(member_load(transaction, found->members[i], &member));
        const char *before = i == 0 ? "" : i + 1 < found->count ? ", " : " or ";
        buffer_append(text, before, strlen(before));
        buffer_append(text, member.id.data, member.id.size);
    }
    return text->status;
}
