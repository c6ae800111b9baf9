/* See pulse.h. */
#include "governance/cluster/pulse.h"

#include "common/base/state_version.h"
#include "governance/cluster/time_back.h"
#include "governance/notice/notice_record.h"
#include "governance/state/gateways.h"
#include "governance/state/head.h"
#include "governance/state/timer.h"

#define FOUND_BYTES_MAX (SIZE_MAX / 2) /* the state itself limits the number of timers */

/* Something that has a period which the gap may reach. */
struct found {
    time_back_function *follow;
    uint32_t number;
};

enum conclave_code pulse_prepare(struct machine_context *context, const struct batch *batch)
{
    context->takes_pulse = batch->close_count == 0;
    if (!parts_is_aside(context->parts, (struct part){.kind = PART_INTERNAL})) {
        return CONCLAVE_OK;
    }
    /* Otherwise the leader would repeat a pulse that was set aside, and halt the cluster again. */
    context->head.awaits_pulse = false;
    if (context->head.state_version < STATE_VERSION_8) {
        return CONCLAVE_OK;
    }
    return gateways_save(context, &(struct gateways){.state = GATEWAYS_NONE});
}

/* --- Finding the periods --- */

static enum conclave_code add_found(struct buffer *list, time_back_function *follow,
                                    uint32_t number)
{
    const struct found found = {follow, number};
    buffer_append(list, &found, sizeof found);
    return list->status;
}

/* Reads the next open poll. Returns NOT_FOUND at the end. A poll whose closing was set aside waits
 * for a chair, and has no period. */
static enum conclave_code next_poll(struct kv_transaction *transaction, struct scan *scan,
                                    uint32_t *number)
{
    struct slice rest;
    TRY(scan_next(transaction, scan, &rest, NULL));
    if (rest.size != sizeof(uint64_t) + sizeof(uint32_t)) {
        return CONCLAVE_CORRUPT;
    }
    *number = load_be32(rest.data + sizeof(uint64_t));
    return load_be64(rest.data) == POLL_DUE_NEVER ? CONCLAVE_NOT_FOUND : CONCLAVE_OK;
}

static void scan_polls(struct scan *scan)
{
    struct key prefix;
    key_begin(&prefix, KEY_DUE);
    scan_begin(scan, &prefix);
}

/* Lists every open poll. Even one with a distant deadline may have a minimum duration that the gap
 * reaches, and the index is ordered only by deadline. */
static enum conclave_code find_polls(struct kv_transaction *transaction, struct buffer *list)
{
    struct scan scan;
    uint32_t number;
    enum conclave_code code;
    scan_polls(&scan);
    while ((code = next_poll(transaction, &scan, &number)) == CONCLAVE_OK) {
        TRY(add_found(list, time_back_to_poll, number));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code pulse_next_least(struct kv_transaction *transaction, uint64_t time_ms,
                                    uint64_t *least_ms)
{
    uint32_t state_version;
    TRY(head_state_version(transaction, &state_version));
    struct poll *poll = poll_new();
    enum conclave_code code = poll == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
    struct scan scan;
    uint32_t number;
    *least_ms = UINT64_MAX;
    scan_polls(&scan);
    while (code == CONCLAVE_OK && (code = next_poll(transaction, &scan, &number)) == CONCLAVE_OK &&
           (code = poll_load(transaction, number, poll)) == CONCLAVE_OK) {
        uint64_t end_ms = poll->opened_at_ms + poll->min_open_ms;
        bool moves = time_back_moves_poll(state_version, poll) && !poll_is_hidden(poll);
        if (moves && end_ms > time_ms && end_ms < *least_ms) {
            *least_ms = end_ms;
        }
    }
    poll_free(poll);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Lists every step and public wait that has a timer. Distant timers count too, because a review
 * without reviewers has a timer only for its deadline, and not for its minimum duration. */
static enum conclave_code find_timers(struct kv_transaction *transaction, struct buffer *list)
{
    struct scan scan;
    struct timer timer;
    timer_scan(&scan);
    enum conclave_code code;
    while ((code = timer_scan_next(transaction, &scan, &timer)) == CONCLAVE_OK) {
        if (timer.kind == TIMER_STEP) {
            TRY(add_found(list, time_back_to_step, timer.number));
        } else if (timer.kind == TIMER_RECOVERY) {
            TRY(add_found(list, time_back_to_recovery, timer.number));
        } else if (timer.kind == TIMER_DEPART) {
            TRY(add_found(list, time_back_to_departure, timer.number));
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Moving them --- */

/* Before STATE_VERSION_8, only a constitution moves steps and waits, and has members told. */
static bool covers_all_periods(const struct machine_context *context)
{
    return has_constitution(context) || context->head.state_version >= STATE_VERSION_8;
}

/* Lists the periods before it moves any, because a moved one comes again in its index. */
static enum conclave_code move_periods(struct time_back *time_back)
{
    struct machine_context *context = time_back->context;
    [[gnu::cleanup(buffer_close)]] struct buffer list;
    buffer_init(&list, FOUND_BYTES_MAX);
    TRY(find_polls(context->transaction, &list));
    if (covers_all_periods(context)) {
        TRY(find_timers(context->transaction, &list));
    }
    for (size_t offset = 0; offset < list.size; offset += sizeof(struct found)) {
        struct found found;
        memcpy(&found, list.data + offset, sizeof found);
        TRY(found.follow(time_back, found.number));
    }
    return poll_flush(context);
}

static enum conclave_code tell_members(struct machine_context *context, const struct gap *gap)
{
    struct period period = {.kind = PERIOD_NOTICE};
    const uint64_t length_ms = gap->until_ms - gap->from_ms;
    const struct period_record record = {
        .outages = 1, .lost_ms = length_ms, .gateways_ms = gap->of_gateways ? length_ms : 0};
    TRY(notice_add(context, &(struct notice){.kind = NOTICE_OUTAGE}));
    TRY(notice_latest(context->transaction, &period.number));
    return period_save(context, &period, &record);
}

enum conclave_code pulse_make_up(struct machine_context *context, uint64_t from_ms)
{
    struct gateways gateways;
    TRY(gateways_load(context->transaction, &gateways));
    struct time_back time_back = {.context = context,
                                  .gap = {.from_ms = from_ms,
                                          .until_ms = context->head.time_ms,
                                          .gateways_down_ms = gateways.down_since_ms}};
    TRY(move_periods(&time_back));
    if (time_back.has_moved && covers_all_periods(context)) {
        return tell_members(context, &time_back.gap);
    }
    return CONCLAVE_OK;
}

/* Takes away the time that periods got while log time was ahead. */
static enum conclave_code follow_correction(struct machine_context *context,
                                            struct gateways *gateways)
{
    const uint64_t now_ms = context->head.time_ms;
    struct time_back time_back = {
        .context = context, .gap = {.from_ms = now_ms, .until_ms = now_ms, .is_correction = true}};
    if (gateways->down_since_ms > now_ms) {
        gateways->down_since_ms = now_ms;
        TRY(gateways_save(context, gateways));
    }
    return move_periods(&time_back);
}

/* Begins, continues or ends an outage of the gateways. */
static enum conclave_code follow_gateways(struct machine_context *context,
                                          struct gateways *gateways, uint64_t silent_ms)
{
    const uint64_t now_ms = context->head.time_ms;
    if (gateways->state != GATEWAYS_DOWN && silent_ms == 0) {
        return gateways_save(context, &(struct gateways){.state = GATEWAYS_UP});
    }
    if (gateways->state == GATEWAYS_NONE) {
        return CONCLAVE_WRONG_STAGE;
    }
    if (gateways->state == GATEWAYS_UP) {
        if (silent_ms >= now_ms) {
            return CONCLAVE_BAD_VALUE;
        }
        *gateways = (struct gateways){.state = GATEWAYS_DOWN, .down_since_ms = now_ms - silent_ms};
    }
    ASSERT(gateways->down_since_ms <= now_ms); /* follow_correction ensures it */
    struct time_back time_back = {
        .context = context,
        .gap = {.from_ms = gateways->down_since_ms, .until_ms = now_ms, .of_gateways = true},
        .has_moved = gateways->has_moved != 0};
    TRY(move_periods(&time_back));
    if (silent_ms != 0 && now_ms - time_back.gap.from_ms < GATEWAYS_FORGET_MS) {
        gateways->has_moved = time_back.has_moved ? 1 : 0;
        return gateways_save(context, gateways);
    }
    if (time_back.has_moved) {
        TRY(tell_members(context, &time_back.gap));
    }
    return gateways_save(context,
                         &(struct gateways){.state = silent_ms == 0 ? GATEWAYS_UP : GATEWAYS_NONE});
}

/* --- The command --- */

struct pulse {
    bool is_resumed;
    bool is_of_gateways;
    uint64_t offset_ms, silent_ms;
};

static bool decode_pulse(const struct machine_context *context,
                         const struct internal_command *internal_command, struct pulse *pulse)
{
    const msgpack_object *items = internal_command->items;
    *pulse = (struct pulse){.is_of_gateways = internal_command->item_count == 3 &&
                                              context->head.state_version >= STATE_VERSION_8};
    if ((internal_command->item_count != 2 && !pulse->is_of_gateways) ||
        codec_get_bool(&items[0], &pulse->is_resumed) != CONCLAVE_OK ||
        codec_get_u64(&items[1], &pulse->offset_ms) != CONCLAVE_OK) {
        return false;
    }
    return !pulse->is_of_gateways ||
           (!pulse->is_resumed && codec_get_u64(&items[2], &pulse->silent_ms) == CONCLAVE_OK);
}

enum conclave_code pulse_apply(struct machine_context *context,
                               const struct internal_command *internal_command)
{
    struct machine_head *head = &context->head;
    struct pulse pulse;
    struct gateways gateways;
    if (!decode_pulse(context, internal_command, &pulse)) {
        return CONCLAVE_BAD_VALUE;
    }
    if (!context->takes_pulse || context->parts->current.number != 0 ||
        pulse.offset_ms != head->offset_ms) {
        return CONCLAVE_WRONG_STAGE;
    }
    TRY(gateways_load(context->transaction, &gateways));
    /* If log time was set back without need, it has now jumped forward again. That is no outage. */
    if (head->awaits_pulse) {
        head->awaits_pulse = false;
        return follow_correction(context, &gateways);
    }
    if (pulse.is_of_gateways) {
        return follow_gateways(context, &gateways, pulse.silent_ms);
    }
    return pulse.is_resumed ? pulse_make_up(context, context->gap_from_ms) : CONCLAVE_OK;
}

void pulse_write_internal_command(struct buffer *buffer, bool is_resumed, uint64_t offset_ms)
{
    codec_write_array(buffer, 3);
    codec_write_u64(buffer, PULSE_INTERNAL_TYPE);
    codec_write_bool(buffer, is_resumed);
    codec_write_u64(buffer, offset_ms);
}

void pulse_write_gateways(struct buffer *buffer, uint64_t offset_ms, uint64_t silent_ms)
{
    codec_write_array(buffer, 4);
    codec_write_u64(buffer, PULSE_INTERNAL_TYPE);
    codec_write_bool(buffer, false);
    codec_write_u64(buffer, offset_ms);
    codec_write_u64(buffer, silent_ms);
}
