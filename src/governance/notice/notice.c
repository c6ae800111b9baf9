/* Stores notices, and has the command notice.acknowledge. See notice.h and notice_record.h. */
#include "common/codec/object.h"
#include "common/codec/utf8.h"
#include "common/schema/notice.h"
#include "governance/notice/notice_record.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/state/query.h"

#define NOTICE_VERSION 1u

/* The body follows these fields up to the end of the record, because it may exceed 64 KiB. */
#define NOTICE_RECORD(FIELD) \
    FIELD(U8, kind)          \
    FIELD(U64, index)        \
    FIELD(U64, time_ms)      \
    FIELD(U32, version)      \
    FIELD(SLICE, by)         \
    FIELD(SLICE, power)      \
    FIELD(SLICE, proposal)   \
    FIELD(SLICE, group)      \
    FIELD(SLICE, command)    \
    FIELD(SLICE, reason)
RECORD_FUNCTIONS(notice_record, NOTICE_RECORD)

const char *notice_kind_name(enum notice_kind kind)
{
    static const char *const names[] = {
        "constitution", "amendment",   "call",    "effect",  "term",     "restore",
        "act",          "manager",     "dispute", "renewal", "cap",      "absence",
        "election",     "not_enacted", "outage",  "upgrade", "departure"};
    ASSERT(kind >= NOTICE_CONSTITUTION && kind < NOTICE_KIND_END);
    return names[kind - NOTICE_CONSTITUTION];
}

static enum conclave_code load_number(struct kv_transaction *transaction, const struct key *key,
                                      uint32_t *number)
{
    *number = 0;
    enum conclave_code code = store_get_u32(transaction, key, number);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code notice_latest(struct kv_transaction *transaction, uint32_t *number)
{
    struct key key;
    key_begin(&key, KEY_NOTICE);
    return load_number(transaction, &key, number);
}

enum conclave_code notice_read_through(struct kv_transaction *transaction, uint32_t member,
                                       uint32_t *number)
{
    struct key key;
    key_of_u32(&key, KEY_NOTICE_READ, member);
    return load_number(transaction, &key, number);
}

enum conclave_code notice_load(struct kv_transaction *transaction, uint32_t number,
                               struct notice_record *notice)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_NOTICE, number);
    TRY(store_get_known(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    notice_record_decode(&decoder, notice);
    if (decoder.failed || version != NOTICE_VERSION || notice->kind < NOTICE_CONSTITUTION ||
        notice->kind >= NOTICE_KIND_END) {
        return CONCLAVE_CORRUPT;
    }
    notice->body = slice_of(value.data + decoder.offset, value.size - decoder.offset);
    return CONCLAVE_OK;
}

static struct slice or_empty(struct slice text)
{
    return text.size > 0 ? text : slice_of("", 0);
}

/* Returns the notice's own reason, or else that in the body of its command. */
static struct slice reason_of(const struct notice *notice)
{
    const msgpack_object *value = notice->reason.size == 0 && notice->body != NULL
                                      ? query_map_value(notice->body, "reason")
                                      : NULL;
    struct slice reason = notice->reason;
    if (value != NULL && codec_get_string(value, &reason) != CONCLAVE_OK) {
        return slice_of("", 0);
    }
    return codec_utf8_whole(
        slice_of(or_empty(reason).data, reason.size < UINT16_MAX ? reason.size : UINT16_MAX));
}

enum conclave_code notice_add(struct machine_context *context, const struct notice *notice)
{
    if (!has_constitution(context) && notice->kind < NOTICE_DISPUTE && !notice->always) {
        return CONCLAVE_OK;
    }
    uint32_t number;
    TRY(notice_latest(context->transaction, &number));
    number++;
    const struct notice_record stored = {.kind = (uint8_t)notice->kind,
                                         .index = context->index,
                                         .time_ms = context->head.time_ms,
                                         .version = notice->version,
                                         .by = or_empty(notice->by),
                                         .power = or_empty(notice->power),
                                         .proposal = or_empty(notice->proposal),
                                         .group = or_empty(notice->group),
                                         .command = or_empty(notice->command),
                                         .reason = reason_of(notice)};
    struct buffer *record = record_begin(context, NOTICE_VERSION);
    notice_record_encode(record, &stored);
    if (notice->body != NULL) {
        codec_write_object(record, notice->body);
    }
    struct key key;
    key_of_u32(&key, KEY_NOTICE, number);
    TRY(store_put(context->transaction, &key, record));
    key_begin(&key, KEY_NOTICE);
    TRY(store_put_u32(context->transaction, &key, number));
    const struct notice_added_event event = {.notice = number,
                                             .kind = slice_of_text(notice_kind_name(notice->kind)),
                                             .by = stored.by,
                                             .proposal = stored.proposal,
                                             .command = stored.command};
    return event_emit(context, "notice.added", &event);
}

enum conclave_code notice_add_act(struct machine_context *context, const struct envelope *envelope)
{
    const struct notice notice = {.kind = NOTICE_ACT,
                                  .by = envelope->author,
                                  .power = slice_of_text(context->power_used),
                                  .command = envelope->kind,
                                  .body = envelope->body};
    return notice_add(context, &notice);
}

static enum conclave_code save_read(struct machine_context *context, uint32_t member,
                                    uint32_t through)
{
    struct key key;
    key_of_u32(&key, KEY_NOTICE_READ, member);
    return store_put_u32(context->transaction, &key, through);
}

enum conclave_code notice_skip_all(struct machine_context *context, uint32_t member)
{
    uint32_t latest;
    TRY(notice_latest(context->transaction, &latest));
    return latest > 0 ? save_read(context, member, latest) : CONCLAVE_OK;
}

enum conclave_code notice_apply_acknowledge(struct machine_context *context,
                                            const struct command *command)
{
    struct notice_acknowledge_body body = {0};
    uint32_t latest = 0;
    uint32_t through = 0;
    TRY(body_decode(context, command, &body));
    TRY(notice_latest(context->transaction, &latest));
    if (body.through > latest) {
        return refuse(context, REFUSAL_NOTICE_UNKNOWN, .got = body.through, .count = latest);
    }
    TRY(notice_read_through(context->transaction, command->author, &through));
    /* A second device may acknowledge an older notice. That makes nothing unread again. */
    return body.through > through ? save_read(context, command->author, (uint32_t)body.through)
                                  : CONCLAVE_OK;
}
