/* See absence.h. */
#include "governance/group/absence.h"

#include "common/base/mutant.h"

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
    return absence_unpack(value, ABSENCE_VERSION, absence);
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

enum conclave_code absences_reset_missed(struct machine_context *context, const struct group *group)
{
    uint32_t member = 0;
    enum conclave_code code = CONCLAVE_OK;
    while (code == CONCLAVE_OK &&
           (code = group_next_member(context->transaction, group, &member)) == CONCLAVE_OK) {
        struct absence absence;
        code = absence_load(context->transaction, group, member, &absence);
        if (code == CONCLAVE_OK && absence.missed > 0) {
            code = absence_clear(context, group, member);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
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

enum conclave_code absences_write_inactive(struct kv_transaction *transaction, uint32_t member,
                                           struct buffer *answer)
{
    struct scan scan;
    struct group group;
    struct buffer names;
    uint32_t count = 0;
    enum conclave_code code = CONCLAVE_OK;
    group_scan(&scan);
    buffer_init(&names, KV_VALUE_BYTES);
    while (code == CONCLAVE_OK && (code = group_next(transaction, &scan, &group)) == CONCLAVE_OK) {
        struct absence absence;
        code = absence_load(transaction, &group, member, &absence);
        if (absence.inactive) {
            codec_write_text(&names, group.name);
            count++;
        }
    }
    codec_write_array(answer, count);
    if (count > 0) {
        codec_write_raw(answer, buffer_slice(&names));
    }
    code = code == CONCLAVE_NOT_FOUND ? names.status : code;
    buffer_close(&names);
    return code;
}

bool absence_is_too_long(const struct group *group, const struct absence *absence)
{
    uint64_t least_ms = MUTANT(quick_votes_make_inactive) ? 0 : LIMIT_ABSENCE_LEAST_MS;
    return !absence->inactive && group->inactive_after > 0 &&
           absence->missed >= group->inactive_after &&
           absence->until_ms >= absence->since_ms + least_ms;
}
