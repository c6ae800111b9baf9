/* See meeting_queue.h. */
#include "governance/meeting/meeting_queue.h"

#include "governance/state/timer.h"

enum queue_part {
    QUEUE_ORDER = 1,
    QUEUE_PLACE
};

static void order_prefix(struct key *key, struct slice group)
{
    key_begin(key, KEY_MEETING_QUEUE);
    key_u8(key, QUEUE_ORDER);
    key_bytes(key, group);
    key_u8(key, 0);
}

static void place_key(struct key *key, uint32_t proposal)
{
    key_begin(key, KEY_MEETING_QUEUE);
    key_u8(key, QUEUE_PLACE);
    key_u32(key, proposal);
}

enum conclave_code meeting_queue_enter(struct machine_context *context, uint32_t proposal,
                                       const struct meeting_need *need)
{
    struct key order;
    struct key place;
    order_prefix(&order, need->group);
    key_u64(&order, need->notice_ms);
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

void meeting_queue_scan(struct scan *scan, struct slice group)
{
    struct key prefix;
    order_prefix(&prefix, group);
    scan_begin(scan, &prefix);
}

enum conclave_code meeting_queue_next(struct kv_transaction *transaction, struct scan *scan,
                                      uint32_t *proposal, uint64_t *notice_ms)
{
    struct slice rest;
    TRY(scan_next(transaction, scan, &rest, NULL));
    if (rest.size != 8 + 4) {
        return CONCLAVE_CORRUPT;
    }
    *notice_ms = load_be64(rest.data);
    *proposal = load_be32(rest.data + 8);
    return CONCLAVE_OK;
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
