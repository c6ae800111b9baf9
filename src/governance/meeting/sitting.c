/* See sitting.h. */
#include "governance/meeting/sitting.h"

#include "governance/group/group.h"

#define SITTING_VERSION 1u

#define SITTING_FIELDS(FIELD) \
    FIELD(SLICE, title)       \
    FIELD(SLICE, place)       \
    FIELD(SLICE, agenda)      \
    FIELD(SLICE, group)       \
    FIELD(U64, until_ms)      \
    FIELD(U32, invited)       \
    FIELD(U32, attended)      \
    FIELD(U32, present)       \
    FIELD(U32, items)
RECORD_FUNCTIONS(sitting, SITTING_FIELDS)

/* These follow only if one of them is set. */
#define PRESIDED_FIELDS(FIELD) \
    FIELD(U32, floor)          \
    FIELD(U64, closed_ms)      \
    FIELD(U64, resume_ms)      \
    FIELD(SLICE, continuation)

static void encode_presided(struct buffer *buffer, const struct sitting *record)
{
    PRESIDED_FIELDS(RECORD_ENCODE)
}

static void decode_presided(struct decoder *decoder,
                            struct sitting *record){PRESIDED_FIELDS(RECORD_DECODE)}

#define MEMBER_FIELDS(FIELD) \
    FIELD(U64, arrived_ms)   \
    FIELD(U64, left_ms)
RECORD_FUNCTIONS(sitting_member, MEMBER_FIELDS)

#define ITEM_FIELDS(FIELD) \
    FIELD(SLICE, proposal) \
    FIELD(U32, revision)   \
    FIELD(U32, step)       \
    FIELD(SLICE, poll)     \
    FIELD(U64, time_ms)
    RECORD_FUNCTIONS(sitting_item, ITEM_FIELDS)

        struct sitting_id sitting_id_of(struct slice meeting, uint64_t at_ms)
{
    struct sitting_id id = {.meeting_size = meeting.size, .at_ms = at_ms};
    ASSERT(meeting.size > 0 && meeting.size <= sizeof id.meeting);
    memcpy(id.meeting, meeting.data, meeting.size);
    return id;
}

void sitting_prefix(struct key *key, enum sitting_part part, struct slice meeting)
{
    key_begin(key, KEY_SITTING);
    key_u8(key, (uint8_t)part);
    key_bytes(key, meeting);
    key_u8(key, 0);
}

void sitting_key(struct key *key, enum sitting_part part, const struct sitting_id *id)
{
    sitting_prefix(key, part, sitting_meeting(id));
    key_u64(key, id->at_ms);
}

/* --- Reading --- */

enum conclave_code sitting_read(struct slice value, struct sitting *sitting)
{
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    *sitting = (struct sitting){0};
    sitting_decode(&decoder, sitting);
    if (decoder.offset < value.size) {
        decode_presided(&decoder, sitting);
    }
    return decoder_done(&decoder) && version == SITTING_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code sitting_read_member(struct slice value, struct sitting_member *member)
{
    return sitting_member_unpack(value, SITTING_VERSION, member);
}

enum conclave_code sitting_read_item(struct slice value, struct sitting_item *item)
{
    return sitting_item_unpack(value, SITTING_VERSION, item);
}

enum conclave_code sitting_load(struct kv_transaction *transaction, const struct sitting_id *id,
                                struct sitting *sitting)
{
    struct key key;
    struct slice value;
    sitting_key(&key, SITTING_HEAD, id);
    TRY(store_get(transaction, &key, &value));
    return sitting_read(value, sitting);
}

enum conclave_code sitting_load_current(struct kv_transaction *transaction,
                                        const struct meeting *meeting, uint64_t at_ms,
                                        uint64_t now_ms, struct sitting *sitting)
{
    const struct sitting_id id = sitting_id_of(meeting->id, at_ms);
    struct slice group = meeting->group.size > 0 ? meeting->group : slice_of_text(GROUP_MEMBERS);
    struct group_size size = {0};
    *sitting = (struct sitting){0};
    enum conclave_code code = sitting_load(transaction, &id, sitting);
    bool is_overtime = code == CONCLAVE_OK && meeting_has_ended(&meeting->times, at_ms, now_ms);
    if (sitting->closed_ms != 0 || is_overtime) {
        return code;
    }
    if (!store_failed(code)) {
        code = group_size(transaction, group, now_ms, &size);
    }
    sitting->title = meeting->title;
    sitting->place = meeting->place;
    sitting->agenda = meeting->agenda;
    sitting->group = meeting->group;
    sitting->until_ms = meeting_until(&meeting->times, at_ms);
    sitting->invited = size.holders;
    return code;
}

enum conclave_code sitting_is_closed(struct kv_transaction *transaction,
                                     const struct sitting_id *id, bool *closed)
{
    struct sitting sitting;
    enum conclave_code code = sitting_load(transaction, id, &sitting);
    *closed = code == CONCLAVE_OK && sitting.closed_ms != 0;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code sitting_load_member(struct kv_transaction *transaction,
                                       const struct sitting_id *id, uint32_t number,
                                       struct sitting_member *member)
{
    struct key key;
    struct slice value;
    sitting_key(&key, SITTING_MEMBER, id);
    key_u32(&key, number);
    TRY(store_get(transaction, &key, &value));
    return sitting_read_member(value, member);
}

/* --- Writing --- */

/* The record is encoded before the write, so its slices may point into the store. */
enum conclave_code sitting_save(struct machine_context *context, const struct sitting_id *id,
                                const struct sitting *sitting)
{
    struct key key;
    sitting_encode(record_begin(context, SITTING_VERSION), sitting);
    if (sitting->floor != 0 || sitting->closed_ms != 0) {
        encode_presided(&context->record, sitting);
    }
    sitting_key(&key, SITTING_HEAD, id);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code sitting_load_to_change(struct machine_context *context,
                                          const struct sitting_id *id, struct sitting *sitting)
{
    struct meeting meeting;
    enum conclave_code code = meeting_load(context->transaction, sitting_meeting(id), &meeting);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    return sitting_load_current(context->transaction, &meeting, id->at_ms, context->head.time_ms,
                                sitting);
}

static enum conclave_code save_member(struct machine_context *context, const struct sitting_id *id,
                                      uint32_t number, const struct sitting_member *member)
{
    struct key key;
    sitting_member_encode(record_begin(context, SITTING_VERSION), member);
    sitting_key(&key, SITTING_MEMBER, id);
    key_u32(&key, number);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code sitting_note_member(struct machine_context *context, const struct sitting_id *id,
                                       uint32_t number, bool arrives, uint32_t *present)
{
    struct sitting sitting = {0};
    struct sitting_member member = {.arrived_ms = context->head.time_ms};
    enum conclave_code code = sitting_load_member(context->transaction, id, number, &member);
    bool is_new = code == CONCLAVE_NOT_FOUND;
    if (!store_failed(code)) {
        code = sitting_load_to_change(context, id, &sitting);
    }
    TRY(code);
    ASSERT(arrives == (is_new || member.left_ms != 0));
    sitting.attended += is_new ? 1u : 0u;
    sitting.present = arrives ? sitting.present + 1u : sitting.present - 1u;
    *present = sitting.present;
    TRY(sitting_save(context, id, &sitting));
    member.left_ms = arrives ? 0 : context->head.time_ms;
    return save_member(context, id, number, &member);
}

/* A vote can outlast its sitting, so the sitting's texts and times stay as they are. */
enum conclave_code sitting_note_voter(struct machine_context *context, const struct sitting_id *id,
                                      uint32_t number, bool stays, uint32_t *present)
{
    const uint64_t now_ms = context->head.time_ms;
    struct sitting sitting;
    TRY(sitting_load(context->transaction, id, &sitting));
    sitting.attended++;
    sitting.present += stays ? 1u : 0u;
    *present = sitting.present;
    TRY(sitting_save(context, id, &sitting));
    const struct sitting_member member = {.arrived_ms = now_ms, .left_ms = stays ? 0 : now_ms};
    return save_member(context, id, number, &member);
}

enum conclave_code sitting_add_item(struct machine_context *context, const struct sitting_id *id,
                                    const struct sitting_item *item)
{
    struct key key;
    struct sitting sitting = {0};
    TRY(sitting_load_to_change(context, id, &sitting));
    sitting.items++;
    enum conclave_code code = sitting_save(context, id, &sitting);
    sitting_item_encode(record_begin(context, SITTING_VERSION), item);
    sitting_key(&key, SITTING_ITEM, id);
    key_u32(&key, sitting.items);
    return code == CONCLAVE_OK ? store_put(context->transaction, &key, &context->record) : code;
}

enum conclave_code sitting_follow(struct machine_context *context, const struct meeting *was,
                                  const struct meeting *meeting)
{
    uint64_t now_ms = context->head.time_ms;
    uint64_t at_ms = 0;
    uint64_t next_ms = 0;
    struct sitting sitting;
    if (was->status != MEETING_CALLED || !meeting_next(&was->times, now_ms, &at_ms)) {
        return CONCLAVE_OK;
    }
    const struct sitting_id id = sitting_id_of(was->id, at_ms);
    enum conclave_code code = sitting_load(context->transaction, &id, &sitting);
    if (code != CONCLAVE_OK || sitting.closed_ms != 0) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    if (meeting->status == MEETING_CALLED && meeting_next(&meeting->times, now_ms, &next_ms) &&
        next_ms == at_ms) {
        TRY(sitting_load_current(context->transaction, meeting, at_ms, now_ms, &sitting));
    } else {
        sitting.until_ms = now_ms;
    }
    return sitting_save(context, &id, &sitting);
}
