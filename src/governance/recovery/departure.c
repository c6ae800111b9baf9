/* See departure.h. */
#include "governance/recovery/departure.h"

#include "common/base/state_version.h"
#include "common/codec/object.h"
#include "common/schema/departure.h"
#include "governance/notice/notice.h"
#include "governance/state/events.h"
#include "governance/state/timer.h"

#define DEPARTURE_VERSION 1u

#define DEPARTURE_FIELDS(FIELD) \
    FIELD(U8, state)            \
    FIELD(U64, index)           \
    FIELD(U64, since_ms)        \
    FIELD(U64, until_ms)        \
    FIELD(U64, timer_ms)        \
    FIELD(U32, member)          \
    FIELD(U32, officer)         \
    FIELD(U32, second)          \
    FIELD(U32, objector)
RECORD_FUNCTIONS(departure_record, DEPARTURE_FIELDS)

static const struct {
    const char *name;
    uint64_t length_ms;
} STATES[] = {
    [DEPARTURE_CONFIRMING] = {"confirming", RECOVERY_CONFIRMATION_MS},
    [DEPARTURE_WAITING] = {"waiting", 14 * DAY_MS},
    /* Officers could otherwise repeat it until the objector is away. */
    [DEPARTURE_OBJECTED] = {"objected", 365 * DAY_MS},
};

const char *departure_state_name(enum departure_state state)
{
    return STATES[state].name;
}

enum conclave_code departure_read(struct slice value, uint64_t now_ms,
                                  struct departure_record *departure)
{
    TRY(departure_record_unpack(value, DEPARTURE_VERSION, departure));
    if (departure->state != DEPARTURE_WAITING && now_ms > departure->until_ms) {
        departure->state = DEPARTURE_NONE;
    }
    return departure->state <= DEPARTURE_OBJECTED ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code departure_load(struct kv_transaction *transaction, struct slice id,
                                  uint64_t now_ms, struct departure_record *departure)
{
    struct key key;
    struct slice value;
    *departure = (struct departure_record){0};
    key_of_id(&key, KEY_DEPARTURE, id);
    enum conclave_code code = store_get(transaction, &key, &value);
    code = code == CONCLAVE_OK ? departure_read(value, now_ms, departure) : code;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code emit(struct machine_context *context, struct slice id, const char *change,
                               uint64_t until_ms)
{
    const struct departure_changed_event event = {id, slice_of_text(change), until_ms};
    return event_emit(context, "departure.changed", &event);
}

enum conclave_code departure_save(struct machine_context *context, struct slice id,
                                  struct departure_record *departure)
{
    struct key key;
    const uint64_t tomorrow_ms = context->head.time_ms + DAY_MS;
    TRY(timer_clear(context, departure->timer_ms, TIMER_DEPART, departure->member));
    if (departure->state == DEPARTURE_WAITING) {
        departure->timer_ms = tomorrow_ms < departure->until_ms ? tomorrow_ms : departure->until_ms;
        TRY(timer_set(context, departure->timer_ms, TIMER_DEPART, departure->member));
    }
    context->head.may_have_departures = true;
    key_of_id(&key, KEY_DEPARTURE, id);
    departure_record_encode(record_begin(context, DEPARTURE_VERSION), departure);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code departure_enter(struct machine_context *context, struct slice id,
                                   struct departure_record *departure, enum departure_state state)
{
    departure->state = (uint8_t)state;
    departure->index = context->index;
    departure->since_ms = context->head.time_ms;
    departure->until_ms = context->head.time_ms + STATES[state].length_ms;
    TRY(departure_save(context, id, departure));
    return emit(context, id, STATES[state].name, departure->until_ms);
}

static bool is_sign_of_life(struct slice kind)
{
    return slice_is_text(kind, "ballot.cast") || slice_is_text(kind, "proposal.submit") ||
           slice_is_text(kind, "comment.add");
}

enum conclave_code departure_note_act(struct machine_context *context,
                                      const struct command *command)
{
    const struct slice id = command->envelope->author;
    struct departure_record departure;
    if (!context->head.may_have_departures || context->head.state_version < STATE_VERSION_7 ||
        !is_sign_of_life(command->envelope->kind)) {
        return CONCLAVE_OK; /* every ballot comes here, so the usual case reads nothing */
    }
    TRY(departure_load(context->transaction, id, context->head.time_ms, &departure));
    if (!departure_is_under_way(&departure)) {
        return CONCLAVE_OK;
    }
    departure.objector = command->author;
    TRY(departure_enter(context, id, &departure, DEPARTURE_OBJECTED));
    /* The notice is that of an objection, because the command itself may be a ballot. */
    msgpack_object_kv field = {codec_text_object(slice_of_text("id")), codec_text_object(id)};
    const msgpack_object body = {.type = MSGPACK_OBJECT_MAP, .via.map = {1, &field}};
    return notice_add(context, &(struct notice){.kind = NOTICE_ACT,
                                                .by = id,
                                                .command = slice_of_text("departure.object"),
                                                .body = &body});
}

enum conclave_code departure_end(struct machine_context *context, struct slice id,
                                 const char *change)
{
    struct key key;
    struct departure_record departure;
    /* Also finds a record that has lapsed, because cluster.time could bring it back. */
    TRY(departure_load(context->transaction, id, 0, &departure));
    if (!departure_is_under_way(&departure)) {
        return CONCLAVE_OK;
    }
    key_of_id(&key, KEY_DEPARTURE, id);
    TRY(store_remove(context->transaction, &key));
    TRY(timer_clear(context, departure.timer_ms, TIMER_DEPART, departure.member));
    return departure.state == DEPARTURE_WAITING ? emit(context, id, change, 0) : CONCLAVE_OK;
}
