/* See absence.h. */
#include "governance/group/absence.h"

#define ABSENCE_VERSION 1u

#define ABSENCE(FIELD)   \
    FIELD(U8, inactive)  \
    FIELD(U32, missed)   \
    FIELD(U64, since_ms) \
    FIELD(U64, until_ms)
RECORD_FUNCTIONS(absence, ABSENCE)

enum conclave_code absence_load(struct kv_transaction *transaction, const struct group *group,
                                uint32_t member, struct absence *absence)
{
    struct key key;
    struct slice value;
    key_of_u32_u32(&key, KEY_ABSENCE, group->number, member);
    *absence = (struct absence){0};
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    absence_decode(&decoder, absence);
    return decoder_done(&decoder) && version == ABSENCE_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code absence_save(struct machine_context *context, const struct group *group,
                                uint32_t member, const struct absence *absence)
{
    struct key key;
    key_of_u32_u32(&key, KEY_ABSENCE, group->number, member);
    struct buffer *record = record_begin(context, ABSENCE_VERSION);
    absence_encode(record, absence);
    return store_put(context->transaction, &key, record);
}

enum conclave_code absence_clear(struct machine_context *context, const struct group *group,
                                 uint32_t member)
{
    struct key key;
    key_of_u32_u32(&key, KEY_ABSENCE, group->number, member);
    return store_remove_if_present(context->transaction, &key);
}

enum conclave_code absences_clear(struct machine_context *context, const struct group *group)
{
    struct key prefix;
    key_of_u32(&prefix, KEY_ABSENCE, group->number);
    return store_remove_prefix(context->transaction, &prefix);
}

enum conclave_code group_has_place(struct kv_transaction *transaction, const struct group *group,
                                   const struct member *member, bool *has_place)
{
    struct absence absence = {0};
    *has_place = group_has(group, member);
    enum conclave_code code = *has_place || !member_may_hold(member)
                                  ? CONCLAVE_OK
                                  : absence_load(transaction, group, member->number, &absence);
    *has_place = *has_place || absence.inactive;
    return code;
}
