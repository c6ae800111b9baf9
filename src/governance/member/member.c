/* See member.h. */
#include "governance/member/member.h"

#include "common/base/state_version.h"
#include "governance/member/member_key.h"

#define MEMBER_VERSION  4u /* record version 3 adds the name of the model, and 4 the join */
#define MEMBER_ID_BYTES 5u /* size of a MEMBER_ID value */

struct name_of {
    const char *name;
    int value;
};

static const struct name_of kinds[] = {
    {"model", MEMBER_MODEL}, {"person", MEMBER_PERSON}, {"service", MEMBER_SERVICE}};
static const struct name_of statuses[] = {
    {"active", MEMBER_ACTIVE},   {"suspended", MEMBER_SUSPENDED}, {"retired", MEMBER_RETIRED},
    {"revoked", MEMBER_REVOKED}, {"applicant", MEMBER_APPLICANT}, {"historic", MEMBER_HISTORIC},
    {"trustee", MEMBER_TRUSTEE}};

/* Returns the value with this name, or 0. */
static int value_of(const struct name_of *names, size_t count, struct slice name)
{
    for (size_t i = 0; i < count; i++) {
        if (slice_is_text(name, names[i].name)) {
            return names[i].value;
        }
    }
    return 0;
}

int member_kind_from_name(struct slice name)
{
    return value_of(kinds, sizeof kinds / sizeof kinds[0], name);
}

int member_status_from_name(struct slice name)
{
    return value_of(statuses, sizeof statuses / sizeof statuses[0], name);
}

const char *member_kind_name(enum member_kind kind)
{
    ASSERT(kind >= MEMBER_MODEL && kind <= MEMBER_SERVICE);
    return kinds[kind - 1].name;
}

const char *member_status_name(enum member_status status)
{
    ASSERT(status >= MEMBER_ACTIVE && status <= MEMBER_TRUSTEE);
    return statuses[status - 1].name;
}

bool member_is_active_chair(const struct member *member)
{
    return member->status == MEMBER_ACTIVE && labels_have(&member->roles, slice_of_text("chair"));
}

bool member_is_operator(const struct member *member, uint32_t state_version)
{
    return state_version >= STATE_VERSION_5 && member_contributes(member) &&
           labels_have(&member->roles, slice_of_text("operator"));
}

bool member_has_label(const struct member *member, struct slice label)
{
    return labels_have(&member->classes, label) || labels_have(&member->roles, label);
}

bool member_may_hold(const struct member *member)
{
    return member->status == MEMBER_ACTIVE || member->status == MEMBER_SUSPENDED;
}

bool member_contributes(const struct member *member)
{
    return member->status == MEMBER_ACTIVE || member->status == MEMBER_APPLICANT;
}

role_set member_roles(const struct member *member, bool bound)
{
    switch (member->status) {
    case MEMBER_SUSPENDED:
        return ROLE_SET(ROLE_SUSPENDED);
    case MEMBER_RETIRED:
        return ROLE_SET(ROLE_RETIRED);
    case MEMBER_REVOKED:
        return ROLE_SET(ROLE_REVOKED);
    case MEMBER_APPLICANT:
        return ROLE_SET(ROLE_APPLICANT);
    case MEMBER_HISTORIC:
        return ROLE_SET(ROLE_HISTORIC);
    case MEMBER_TRUSTEE:
        return ROLE_SET(ROLE_TRUSTEE);
    case MEMBER_ACTIVE:
        return (role_set)(ROLE_SET(ROLE_MEMBER) |
                          (!bound && member_is_active_chair(member) ? ROLE_SET(ROLE_CHAIR) : 0u));
    }
    UNREACHABLE("status of a member");
}

enum conclave_code member_find_decode(struct slice value, uint32_t *number, bool *key_ended)
{
    if (value.size != MEMBER_ID_BYTES || value.data[4] > 1) {
        return CONCLAVE_CORRUPT;
    }
    *number = load_be32(value.data);
    *key_ended = value.data[4] != 0;
    return CONCLAVE_OK;
}

enum conclave_code member_find(struct kv_transaction *transaction, struct slice id,
                               uint32_t *number, bool *key_ended)
{
    if (id.size == 0 || id.size > LIMIT_ID_BYTES) {
        return CONCLAVE_NOT_FOUND;
    }
    struct key key;
    key_of_id(&key, KEY_MEMBER_ID, id);
    struct slice value;
    TRY(store_get(transaction, &key, &value));
    return member_find_decode(value, number, key_ended);
}

enum conclave_code member_decode(struct slice record, struct member *member)
{
    struct decoder decoder = decoder_of(record);
    uint8_t version = decode_u8(&decoder);
    member->number = decode_u32(&decoder);
    member->kind = decode_u8(&decoder);
    member->status = decode_u8(&decoder);
    member->weight = decode_u32(&decoder);
    member->class_set = decode_u32(&decoder);
    member->index = decode_u64(&decoder);
    member->time_ms = decode_u64(&decoder);
    decode_bytes(&decoder, member->public_key, MEMBER_KEY_BYTES);
    member->keys = decode_u32(&decoder);
    member->key_index = decode_u64(&decoder);
    member->id = decode_slice(&decoder);
    member->name = decode_slice(&decoder);
    labels_decode(&decoder, &member->classes);
    labels_decode(&decoder, &member->roles);
    member->model = version > 2 ? decode_slice(&decoder) : slice_of("", 0);
    member->invited = version > 3;
    member->disputed = member->invited && decode_u8(&decoder) != 0;
    member->joined_ms = member->invited ? decode_u64(&decoder) : member->time_ms;
    bool has_profile = decoder.offset < record.size;
    member->specialization = has_profile ? decode_slice(&decoder) : slice_of("", 0);
    member->hours = has_profile ? decode_u8(&decoder) : 0;
    bool whole = decoder_done(&decoder) && version >= 2 && version <= MEMBER_VERSION &&
                 member->kind >= MEMBER_MODEL && member->kind <= MEMBER_SERVICE &&
                 member->status >= MEMBER_ACTIVE && member->status <= MEMBER_TRUSTEE &&
                 (member->keys >= 1 || member->invited);
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code member_load(struct kv_transaction *transaction, uint32_t number,
                               struct member *member)
{
    struct key key;
    key_of_u32(&key, KEY_MEMBER, number);
    struct slice value;
    TRY(store_get_known(transaction, &key, &value));
    return member_decode(value, member);
}

enum conclave_code member_load_copy(struct kv_transaction *transaction, uint32_t number,
                                    struct buffer *copy, struct member *member)
{
    struct key key;
    key_of_u32(&key, KEY_MEMBER, number);
    struct slice value;
    TRY(store_get_known(transaction, &key, &value));
    buffer_clear(copy);
    buffer_append(copy, value.data, value.size);
    return copy->status == CONCLAVE_OK ? member_decode(buffer_slice(copy), member) : copy->status;
}

enum conclave_code member_named(struct machine_context *context, struct slice id,
                                struct buffer *copy, struct member *member)
{
    uint32_t number;
    bool key_ended;
    *member = (struct member){0};
    enum conclave_code code = member_find(context->transaction, id, &number, &key_ended);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_MEMBER_UNKNOWN, .member = id);
    }
    TRY(code);
    TRY(member_load_copy(context->transaction, number, copy, member));
    return member->status == MEMBER_TRUSTEE
               ? refuse(context, REFUSAL_MEMBER_IS_TRUSTEE, .member = id)
               : CONCLAVE_OK;
}

enum conclave_code member_check_named(struct machine_context *context, struct slice id)
{
    struct buffer copy;
    struct member member;
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = member_named(context, id, &copy, &member);
    buffer_close(&copy);
    return code;
}

enum conclave_code member_check_free(struct machine_context *context, const struct member *member)
{
    struct key key;
    key_of_id(&key, KEY_MEMBER_ID, member->id);
    bool taken;
    TRY(store_has(context->transaction, &key, &taken));
    if (taken) {
        return refuse(context, REFUSAL_MEMBER_EXISTS, .member = member->id);
    }
    return member_check_key_free(context, member->public_key);
}

enum conclave_code member_save_id(struct machine_context *context, const struct member *member,
                                  bool key_ended)
{
    uint8_t value[MEMBER_ID_BYTES];
    store_be32(value, member->number);
    value[4] = key_ended ? 1 : 0;
    struct key key;
    key_of_id(&key, KEY_MEMBER_ID, member->id);
    return kv_put(context->transaction, key_slice(&key), slice_of(value, sizeof value));
}

enum conclave_code member_save_key(struct machine_context *context, uint32_t number,
                                   const uint8_t public_key[MEMBER_KEY_BYTES])
{
    struct key key;
    key_of_id(&key, KEY_MEMBER_KEY, slice_of(public_key, MEMBER_KEY_BYTES));
    return store_put_u32(context->transaction, &key, number);
}

enum conclave_code member_save(struct machine_context *context, const struct member *member)
{
    uint8_t version = member->invited ? 4 : member->model.size > 0 ? 3 : 2;
    struct buffer *record = record_begin(context, version);
    encode_u32(record, member->number);
    encode_u8(record, (uint8_t)member->kind);
    encode_u8(record, (uint8_t)member->status);
    encode_u32(record, member->weight);
    encode_u32(record, member->class_set);
    encode_u64(record, member->index);
    encode_u64(record, member->time_ms);
    encode_bytes(record, member->public_key, MEMBER_KEY_BYTES);
    encode_u32(record, member->keys);
    encode_u64(record, member->key_index);
    encode_slice(record, member->id);
    encode_slice(record, member->name);
    labels_encode(record, &member->classes);
    labels_encode(record, &member->roles);
    if (version > 2) {
        encode_slice(record, member->model);
    }
    if (version > 3) {
        encode_u8(record, member->disputed ? 1 : 0);
        encode_u64(record, member->joined_ms);
    }
    if (member->specialization.size > 0 || member->hours > 0) {
        encode_slice(record, member->specialization);
        encode_u8(record, member->hours);
    }
    struct key key;
    key_of_u32(&key, KEY_MEMBER, member->number);
    return store_put(context->transaction, &key, record);
}

enum conclave_code member_check_chairs(struct machine_context *context, const struct member *before,
                                       const struct member *after)
{
    if (!has_constitution(context) && member_is_active_chair(before) &&
        !member_is_active_chair(after) && context->head.active_chairs <= 1) {
        return refuse(context, REFUSAL_CHAIR_LAST, .member = before->id);
    }
    if (!has_constitution(context) && !member_has_joined(after) &&
        labels_have(&after->roles, slice_of_text("chair"))) {
        return refuse(context, REFUSAL_NOT_JOINED, .member = before->id);
    }
    return CONCLAVE_OK;
}
