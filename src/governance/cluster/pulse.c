/* See pulse.h. */
#include "governance/cluster/pulse.h"

#include "governance/cluster/time_back.h"
#include "governance/notice/notice_record.h"
#include "governance/state/timer.h"

#define FOUND_BYTES_MAX (SIZE_MAX / 2) /* the state itself limits the number of timers */

/* Something that has a period which the gap may reach. */
struct found {
    time_back_function *follow;
    uint32_t number;
};

void pulse_prepare(struct machine_context *context, const struct batch *batch)
{
    context->takes_pulse = batch->close_count == 0;
    /* Otherwise the leader would repeat a pulse that was set aside, and halt the cluster again. */
    if (parts_is_aside(context->parts, (struct part){.kind = PART_INTERNAL})) {
        context->head.awaits_pulse = false;
    }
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
    struct poll *poll = poll_new();
    enum conclave_code code = poll == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
    struct scan scan;
    uint32_t number;
    *least_ms = UINT64_MAX;
    scan_polls(&scan);
    while (code == CONCLAVE_OK && (code = next_poll(transaction, &scan, &number)) == CONCLAVE_OK &&
           (code = poll_load(transaction, number, poll)) == CONCLAVE_OK) {
        uint64_t end_ms = poll->opened_at_ms + poll->min_open_ms;
        bool moves = (poll_is_binding(poll) || poll->asks_time_back) && !poll_is_hidden(poll);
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

/* Lists the periods before it moves any, because a moved one comes again in its index. */
static enum conclave_code move_periods(struct time_back *time_back, struct buffer *list)
{
    struct machine_context *context = time_back->context;
    TRY(find_polls(context->transaction, list));
    if (has_constitution(context)) {
        TRY(find_timers(context->transaction, list));
    }
    for (size_t offset = 0; offset < list->size; offset += sizeof(struct found)) {
        struct found found;
        memcpy(&found, list->data + offset, sizeof found);
        TRY(found.follow(time_back, found.number));
    }
    return poll_flush(context);
}

static enum conclave_code tell_members(struct machine_context *context, const struct gap *gap)
{
    struct period period = {.kind = PERIOD_NOTICE};
    const struct period_record record = {.outages = 1, .lost_ms = gap->until_ms - gap->from_ms};
    TRY(notice_add(context, &(struct notice){.kind = NOTICE_OUTAGE}));
    TRY(notice_latest(context->transaction, &period.number));
    return period_save(context, &period, &record);
}

static enum conclave_code follow_gap(struct machine_context *context, struct gap gap)
{
    struct time_back time_back = {.context = context, .gap = gap};
    struct buffer list;
    buffer_init(&list, FOUND_BYTES_MAX);
    enum conclave_code code = move_periods(&time_back, &list);
    buffer_close(&list);
    TRY(code);
    if (time_back.has_moved && !gap.is_correction && has_constitution(context)) {
        return tell_members(context, &gap);
    }
    return CONCLAVE_OK;
}

/* --- The command --- */

enum conclave_code pulse_apply(struct machine_context *context,
                               const struct internal_command *internal_command)
{
    struct machine_head *head = &context->head;
    bool is_resumed = false;
    uint64_t offset_ms = 0;
    if (internal_command->item_count != 2 ||
        codec_get_bool(&internal_command->items[0], &is_resumed) != CONCLAVE_OK ||
        codec_get_u64(&internal_command->items[1], &offset_ms) != CONCLAVE_OK) {
        return CONCLAVE_BAD_VALUE;
    }
    if (!context->takes_pulse || context->parts->current.number != 0 ||
        offset_ms != head->offset_ms) {
        return CONCLAVE_WRONG_STAGE;
    }
    /* If log time was set back without need, it has now jumped forward again. That is no outage. */
    if (head->awaits_pulse) {
        head->awaits_pulse = false;
        return follow_gap(context, (struct gap){head->time_ms, head->time_ms, true});
    }
    return is_resumed
               ? follow_gap(context, (struct gap){context->gap_from_ms, head->time_ms, false})
               : CONCLAVE_OK;
}

void pulse_write_internal_command(struct buffer *buffer, bool is_resumed, uint64_t offset_ms)
{
    codec_write_array(buffer, 3);
    codec_write_u64(buffer, PULSE_INTERNAL_TYPE);
    codec_write_bool(buffer, is_resumed);
    codec_write_u64(buffer, offset_ms);
}
