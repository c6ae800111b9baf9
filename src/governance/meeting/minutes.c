/* The command meeting.write-minutes. See minutes.h. */
#include "governance/meeting/minutes.h"

#include "common/schema/sitting.h"
#include "governance/state/body.h"
#include "governance/state/daily.h"
#include "governance/state/events.h"
#include "governance/state/kept_version.h"

#define MINUTES_VERSION 1u

#define REVISION_FIELDS(FIELD) \
    FIELD(SLICE, author)       \
    FIELD(U64, time_ms)        \
    FIELD(U64, index)          \
    FIELD(U32, position)
RECORD_FUNCTIONS(minutes_revision, REVISION_FIELDS)

enum conclave_code minutes_read(struct slice value, struct minutes_revision *revision)
{
    return minutes_revision_unpack(value, MINUTES_VERSION, revision);
}

enum conclave_code minutes_power(struct kv_transaction *transaction, struct slice group,
                                 enum power *power)
{
    struct labels holders;
    TRY(power_groups(transaction, POWER_MINUTES, group, &holders));
    if (holders.count == 0) {
        TRY(power_groups(transaction, POWER_MINUTES, slice_of("", 0), &holders));
    }
    /* Under version 5, the power `meetings` did not include the minutes. */
    bool defers = false;
    TRY(kept_version_defers(transaction, STATE_VERSION_6, &defers));
    *power = holders.count > 0 || defers ? POWER_MINUTES : POWER_MEETINGS;
    return CONCLAVE_OK;
}

uint64_t minutes_held_before(const struct meeting *meeting, uint64_t before_ms, uint64_t now_ms)
{
    uint64_t last_ms = meeting->status == MEETING_CALLED ? now_ms : meeting->changed_ms;
    return meeting_before(&meeting->times, before_ms <= last_ms ? before_ms : last_ms + 1u);
}

enum conclave_code minutes_load_sitting(struct kv_transaction *transaction,
                                        const struct meeting *meeting, uint64_t at_ms,
                                        uint64_t now_ms, struct sitting *sitting)
{
    const struct sitting_id id = sitting_id_of(meeting->id, at_ms);
    enum conclave_code code = sitting_load(transaction, &id, sitting);
    if (code != CONCLAVE_NOT_FOUND || minutes_held_before(meeting, at_ms + 1u, now_ms) != at_ms) {
        return code;
    }
    TRY(sitting_load_current(transaction, meeting, at_ms, now_ms, sitting));
    if (meeting->changed_ms >= sitting->until_ms) { /* these may be meant for a later occurrence */
        sitting->place = slice_of("", 0);
        sitting->agenda = slice_of_text("\x90"); /* an empty array */
    }
    return CONCLAVE_OK;
}

/* Refuses a text whose writer has not seen the latest revision. */
static enum conclave_code check_base(struct machine_context *context, const struct key *prefix,
                                     uint32_t base)
{
    struct scan scan;
    struct slice rest;
    scan_begin(&scan, prefix);
    enum conclave_code code = scan_next(context->transaction, &scan, &rest, NULL);
    if (store_failed(code) || (code == CONCLAVE_OK && rest.size != 4)) {
        return code == CONCLAVE_OK ? CONCLAVE_CORRUPT : code;
    }
    uint32_t latest = code == CONCLAVE_OK ? ~load_be32(rest.data) : 0;
    return base == latest ? CONCLAVE_OK
                          : refuse(context, REFUSAL_MINUTES_CHANGED, .current = latest);
}

/* `sitting` may point into the store, so it is written first. */
static enum conclave_code add_revision(struct machine_context *context,
                                       const struct command *command,
                                       const struct meeting_write_minutes_body *body,
                                       const struct sitting *sitting)
{
    const struct sitting_id id = sitting_id_of(body->id, body->at);
    const struct minutes_revision revision = {command->envelope->author, context->head.time_ms,
                                              context->index, context->position};
    uint32_t base = body->base == SCHEMA_ABSENT ? 0 : (uint32_t)body->base;
    struct sitting saved;
    struct key key;
    sitting_key(&key, SITTING_MINUTES, &id);
    TRY(check_base(context, &key, base));
    TRY(daily_check(context, command, DAILY_MINUTES, 1));
    TRY(sitting_save(context, &id, sitting));
    TRY(daily_count(context, command, DAILY_MINUTES, 1));
    key_u32(&key, ~(base + 1u));
    minutes_revision_encode(record_begin(context, MINUTES_VERSION), &revision);
    TRY(store_put(context->transaction, &key, &context->record));
    TRY(sitting_load(context->transaction, &id, &saved));
    const struct meeting_minutes_event event = {.meeting = body->id,
                                                .title = saved.title,
                                                .at = body->at,
                                                .revision = base + 1u,
                                                .author = revision.author};
    context_set_result(context, "revision", event.revision);
    return event_emit(context, "meeting.minutes", &event);
}

enum conclave_code meeting_apply_write_minutes(struct machine_context *context,
                                               const struct command *command)
{
    struct meeting_write_minutes_body body = {0};
    struct meeting meeting;
    struct sitting sitting;
    enum power power;
    uint64_t now_ms = context->head.time_ms;
    TRY(body_decode(context, command, &body));
    if (!has_constitution(context)) {
        return refuse(context, REFUSAL_MINUTES_UNBOUND);
    }
    enum conclave_code code = meeting_load(context->transaction, body.id, &meeting);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_MEETING_UNKNOWN, .meeting = body.id);
    }
    TRY(code);
    TRY(minutes_power(context->transaction, meeting.group, &power));
    TRY(power_require(context, command, power, meeting.group));
    code = body.at > now_ms
               ? CONCLAVE_NOT_FOUND
               : minutes_load_sitting(context->transaction, &meeting, body.at, now_ms, &sitting);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_MINUTES_NOT_HELD, .meeting = body.id, .time = body.at);
    }
    TRY(code);
    return add_revision(context, command, &body, &sitting);
}
