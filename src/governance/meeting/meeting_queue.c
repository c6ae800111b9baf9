/* See meeting_queue.h. */
#include "governance/meeting/meeting_queue.h"

#include "governance/state/timer.h"

static void order_prefix(struct key *key, enum meeting_queue_part part,
                         const struct meeting_need *need)
{
    key_begin(key, KEY_MEETING_QUEUE);
    key_u8(key, (uint8_t)part);
    key_bytes(key, need->group);
    key_u8(key, 0);
    if (part == QUEUE_NAMED) {
        key_bytes(key, need->name);
        key_u8(key, 0);
    }
}

static void place_key(struct key *key, uint32_t proposal)
{
    key_begin(key, KEY_MEETING_QUEUE);
    key_u8(key, QUEUE_PLACE);
    key_u32(key, proposal);
}

enum conclave_code meeting_queue_enter(struct machine_context *context, uint32_t proposal,
                                       const struct meeting_need *need, uint64_t carried_ms)
{
    struct key order;
    struct key place;
    order_prefix(&order,
                 carried_ms != 0       ? QUEUE_CARRIED
                 : need->name.size > 0 ? QUEUE_NAMED
                                       : QUEUE_ANY,
                 need);
    key_u64(&order, need->notice_ms);
    if (carried_ms != 0) {
        key_u64(&order, carried_ms);
    }
    key_u32(&order, proposal);
    place_key(&place, proposal);
    TRY(store_put_empty(context->transaction, &order));
    return kv_put(context->transaction, key_slice(&place), key_slice(&order));
}

enum conclave_code meeting_queue_leave(struct machine_context *context, uint32_t proposal)
{
    struct key order;
    struct key place;
    struct slice value;
    place_key(&place, proposal);
    TRY(store_get_known(context->transaction, &place, &value));
    if (value.size == 0 || value.size > sizeof order.bytes) {
        return CONCLAVE_CORRUPT;
    }
    order.size = value.size;
    memcpy(order.bytes, value.data, value.size);
    TRY(store_remove(context->transaction, &order));
    return store_remove(context->transaction, &place);
}

void meeting_queue_scan(struct meeting_queue_scan *scan, const struct meeting_need *given,
                        enum meeting_queue_part part)
{
    struct key prefix;
    order_prefix(&prefix, part, given);
    scan_begin(&scan->scan, &prefix);
    scan->given = given;
    scan->part = part;
}

enum conclave_code meeting_queue_next(struct kv_transaction *transaction,
                                      struct meeting_queue_scan *scan)
{
    struct slice rest;
    bool is_carried = scan->part == QUEUE_CARRIED;
    enum conclave_code code = scan_next(transaction, &scan->scan, &rest, NULL);
    if (code == CONCLAVE_OK) {
        if (rest.size != (is_carried ? 8u + 8u + 4u : 8u + 4u)) {
            return CONCLAVE_CORRUPT;
        }
        scan->notice_ms = load_be64(rest.data);
        scan->carried_ms = is_carried ? load_be64(rest.data + 8) : 0;
        scan->proposal = load_be32(rest.data + rest.size - 4);
        code = scan->notice_ms <= scan->given->notice_ms ? code : CONCLAVE_NOT_FOUND;
    }
    if (code != CONCLAVE_NOT_FOUND || scan->part == QUEUE_ANY) {
        return code;
    }
    meeting_queue_scan(scan, scan->given, is_carried ? QUEUE_NAMED : QUEUE_ANY);
    return meeting_queue_next(transaction, scan);
}

enum conclave_code meeting_queue_backlog(struct kv_transaction *transaction,
                                         const struct meeting_need *given,
                                         struct meeting_backlog *backlog)
{
    struct meeting_queue_scan scan;
    enum conclave_code code;
    *backlog = (struct meeting_backlog){.carried_ms = UINT64_MAX};
    meeting_queue_scan(&scan, given, QUEUE_CARRIED);
    while ((code = meeting_queue_next(transaction, &scan)) == CONCLAVE_OK) {
        backlog->first = backlog->first == 0 ? scan.proposal : backlog->first;
        if (scan.carried_ms == 0) {
            backlog->fresh = backlog->fresh == 0 ? scan.proposal : backlog->fresh;
        } else if (scan.carried_ms < backlog->carried_ms) {
            backlog->carried = scan.proposal;
            backlog->carried_ms = scan.carried_ms;
        }
        if (scan.notice_ms > backlog->notice_ms) {
            backlog->notice_ms = scan.notice_ms;
        }
        struct key longer = scan.scan.prefix;
        key_u64(&longer, scan.notice_ms + 1);
        scan_after(&scan.scan, &longer);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

void meeting_queue_sitting_key(struct key *key, const struct sitting_id *id)
{
    key_begin(key, KEY_MEETING_QUEUE);
    key_u8(key, QUEUE_SITTING);
    if (id != NULL) {
        key_u64(key, id->at_ms);
        key_bytes(key, sitting_meeting(id));
    }
}

enum conclave_code meeting_queue_look_at(struct machine_context *context, uint64_t at_ms)
{
    struct key prefix;
    struct scan scan;
    uint64_t now_ms = context->head.time_ms;
    key_begin(&prefix, KEY_MEETING_QUEUE);
    scan_begin(&scan, &prefix);
    enum conclave_code code = scan_next(context->transaction, &scan, NULL, NULL);
    if (code != CONCLAVE_OK || at_ms == UINT64_MAX) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    /* A timer runs in the first entry after its deadline, so the deadline is 1 ms earlier. */
    return timer_set(context, at_ms > now_ms ? at_ms - 1 : now_ms, TIMER_MEETINGS, 0);
}
