/* See trustee.h. */
#include "governance/trustee/trustee.h"

#include "common/auth/node_trustee.h"
#include "common/schema/trustee.h"
#include "governance/state/events.h"
#include "governance/trustee/secrecy.h"

#define TRUSTEE_VERSION    1u
#define FOLLOWS_LOST_NODES 2u /* stored instead of 1 for `follows_nodes`, if `is_lost` */

#define TRUSTEE_RECORD(FIELD)   \
    FIELD(U32, operator_member) \
    FIELD(U32, polls)           \
    FIELD(U8, named)
RECORD_FUNCTIONS(trustee, TRUSTEE_RECORD)

/* The record TRUSTEES. */
struct roster {
    uint32_t added;
    struct trustee_list named;
};

/* --- Records --- */

enum conclave_code trustee_load(struct kv_transaction *transaction, uint32_t member,
                                struct trustee *trustee)
{
    struct key key;
    struct slice value;
    *trustee = (struct trustee){0};
    key_of_u32(&key, KEY_TRUSTEE, member);
    TRY(store_get_known(transaction, &key, &value));
    return trustee_unpack(value, TRUSTEE_VERSION, trustee);
}

static enum conclave_code trustee_save(struct machine_context *context, uint32_t member,
                                       const struct trustee *trustee)
{
    struct key key;
    struct buffer *record = record_begin(context, TRUSTEE_VERSION);
    trustee_encode(record, trustee);
    key_of_u32(&key, KEY_TRUSTEE, member);
    return store_put(context->transaction, &key, record);
}

static enum conclave_code roster_load(struct kv_transaction *transaction, struct roster *roster)
{
    struct key key;
    struct slice value;
    *roster = (struct roster){0};
    key_begin(&key, KEY_TRUSTEES);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    roster->added = decode_u32(&decoder);
    uint8_t following = decode_u8(&decoder);
    roster->named.follows_nodes = following != 0;
    roster->named.is_lost = following == FOLLOWS_LOST_NODES;
    uint8_t count = decode_u8(&decoder);
    while (roster->named.count < count && roster->named.count < LIMIT_TRUSTEES) {
        roster->named.members[roster->named.count++] = decode_u32(&decoder);
    }
    return decoder_done(&decoder) && version == TRUSTEE_VERSION && count <= LIMIT_TRUSTEES
               ? CONCLAVE_OK
               : CONCLAVE_CORRUPT;
}

static enum conclave_code roster_save(struct machine_context *context, const struct roster *roster)
{
    struct key key;
    struct buffer *record = record_begin(context, TRUSTEE_VERSION);
    encode_u32(record, roster->added);
    encode_u8(record, roster->named.is_lost ? FOLLOWS_LOST_NODES : roster->named.follows_nodes);
    encode_u8(record, (uint8_t)roster->named.count);
    for (uint32_t i = 0; i < roster->named.count; i++) {
        encode_u32(record, roster->named.members[i]);
    }
    key_begin(&key, KEY_TRUSTEES);
    return store_put(context->transaction, &key, record);
}

enum conclave_code trustees_named(struct kv_transaction *transaction, struct trustee_list *list)
{
    struct roster roster;
    enum conclave_code code = roster_load(transaction, &roster);
    *list = roster.named;
    return code;
}

enum conclave_code trustees_added(struct kv_transaction *transaction, uint32_t *count)
{
    struct roster roster;
    enum conclave_code code = roster_load(transaction, &roster);
    *count = roster.added;
    return code;
}

/* --- Service --- */

enum change {
    CHANGE_NAME,
    CHANGE_UNNAME,
    CHANGE_HOLD,
    CHANGE_RELEASE
};

static enum conclave_code change_each(struct machine_context *context,
                                      const struct trustee_list *list, enum change change)
{
    for (uint32_t i = 0; i < list->count; i++) {
        struct trustee trustee;
        TRY(trustee_load(context->transaction, list->members[i], &trustee));
        if (change == CHANGE_RELEASE && trustee.polls == 0) {
            return CONCLAVE_CORRUPT;
        }
        if (change == CHANGE_NAME || change == CHANGE_UNNAME) {
            trustee.named = change == CHANGE_NAME ? 1 : 0;
        } else {
            trustee.polls = change == CHANGE_HOLD ? trustee.polls + 1 : trustee.polls - 1;
        }
        TRY(trustee_save(context, list->members[i], &trustee));
    }
    return CONCLAVE_OK;
}

enum conclave_code trustees_hold(struct machine_context *context, const struct trustee_list *list)
{
    return change_each(context, list, CHANGE_HOLD);
}

enum conclave_code trustees_release(struct machine_context *context,
                                    const struct trustee_list *list)
{
    return change_each(context, list, CHANGE_RELEASE);
}

/* --- The list --- */

static enum conclave_code find_trustee(struct machine_context *context, const msgpack_object *item,
                                       struct member *member)
{
    struct slice id;
    uint32_t number;
    bool key_ended;
    if (codec_get_string(item, &id) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_FIELD_NOT_TEXTS, .field = slice_of_text("trustees"));
    }
    enum conclave_code code = member_find(context->transaction, id, &number, &key_ended);
    code = code == CONCLAVE_OK ? member_load(context->transaction, number, member) : code;
    return code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && member->status != MEMBER_TRUSTEE)
               ? refuse(context, REFUSAL_TRUSTEE_UNKNOWN, .member = id)
               : code;
}

enum conclave_code trustees_parse(struct machine_context *context, const msgpack_object *ids,
                                  struct trustee_list *list)
{
    ASSERT(ids->type == MSGPACK_OBJECT_ARRAY);
    uint8_t keys[LIMIT_TRUSTEES][MEMBER_KEY_BYTES];
    uint32_t count = ids->via.array.size;
    *list = (struct trustee_list){0};
    struct slice word;
    if (count == 1 && codec_get_string(&ids->via.array.ptr[0], &word) == CONCLAVE_OK &&
        slice_is_text(word, TRUSTEES_OF_NODES)) {
        list->follows_nodes = true;
        return CONCLAVE_OK;
    }
    if (count != 0 && (count < LIMIT_TRUSTEES_LEAST || count > LIMIT_TRUSTEES)) {
        return refuse(context, REFUSAL_TRUSTEES_COUNT, .got = count, .least = LIMIT_TRUSTEES_LEAST,
                      .limit = LIMIT_TRUSTEES);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct member member = {0};
        TRY(find_trustee(context, &ids->via.array.ptr[i], &member));
        memcpy(keys[i], member.public_key, MEMBER_KEY_BYTES);
        for (uint32_t j = 0; j < i; j++) {
            if (memcmp(keys[j], keys[i], MEMBER_KEY_BYTES) == 0) {
                return refuse(context, REFUSAL_TRUSTEE_TWICE, .member = member.id);
            }
        }
        list->members[list->count++] = member.number;
    }
    return CONCLAVE_OK;
}

enum conclave_code trustees_name(struct machine_context *context, const struct trustee_list *list)
{
    const struct trustees_changed_event event = {.count = list->count};
    struct roster roster;
    TRY(roster_load(context->transaction, &roster));
    if (roster.named.count == list->count &&
        memcmp(roster.named.members, list->members, list->count * sizeof list->members[0]) == 0) {
        return CONCLAVE_OK;
    }
    TRY(change_each(context, &roster.named, CHANGE_UNNAME));
    TRY(change_each(context, list, CHANGE_NAME));
    roster.named.count = list->count;
    memcpy(roster.named.members, list->members, sizeof list->members);
    TRY(roster_save(context, &roster));
    TRY(secrecy_follow_trustees(context, list->count > 0));
    return event_emit(context, "trustees.changed", &event);
}

enum conclave_code trustees_set_following(struct machine_context *context, bool follows_nodes,
                                          bool is_lost)
{
    struct roster roster;
    TRY(roster_load(context->transaction, &roster));
    if (roster.named.follows_nodes == follows_nodes && roster.named.is_lost == is_lost) {
        return CONCLAVE_OK;
    }
    roster.named.follows_nodes = follows_nodes;
    roster.named.is_lost = is_lost;
    return roster_save(context, &roster);
}

enum conclave_code trustees_require(struct machine_context *context, const char *kind)
{
    struct trustee_list named;
    TRY(trustees_named(context->transaction, &named));
    return named.count == 0
               ? refuse(context, REFUSAL_TRUSTEES_MISSING, .state = slice_of_text(kind))
               : CONCLAVE_OK;
}

enum conclave_code trustee_add(struct machine_context *context, uint32_t member,
                               uint32_t operator_member)
{
    const struct trustee trustee = {.operator_member = operator_member};
    struct roster roster = {0};
    TRY(trustee_save(context, member, &trustee));
    TRY(roster_load(context->transaction, &roster));
    roster.added++;
    return roster_save(context, &roster);
}
