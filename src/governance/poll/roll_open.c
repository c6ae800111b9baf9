/* See roll_open.h. */
#include "governance/poll/roll_open.h"

#include "common/base/state_version.h"
#include "governance/poll/poll.h"

enum conclave_code roll_open_add(struct machine_context *context, uint32_t roll)
{
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    struct key key;
    uint32_t polls = 0;
    key_of_u32(&key, KEY_ROLL_OPEN, roll);
    enum conclave_code code = store_get_u32(context->transaction, &key, &polls);
    return code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND
               ? store_put_u32(context->transaction, &key, polls + 1)
               : code;
}

enum conclave_code roll_open_remove(struct machine_context *context, uint32_t roll)
{
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    struct key key;
    uint32_t polls;
    key_of_u32(&key, KEY_ROLL_OPEN, roll);
    enum conclave_code code = store_get_u32(context->transaction, &key, &polls);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    return polls > 1 ? store_put_u32(context->transaction, &key, polls - 1)
                     : store_remove(context->transaction, &key);
}

/* Scans the open polls. Before STATE_VERSION_4 each of them has its own roll, with the poll's
 * number. */
static void scan_open_polls(struct scan *scan)
{
    struct key prefix;
    key_begin(&prefix, KEY_POLL_STATE);
    key_u8(&prefix, POLL_STATE_OPEN);
    scan_begin(scan, &prefix);
}

static enum conclave_code next_open_poll(struct machine_context *context, struct scan *scan,
                                         uint32_t *poll)
{
    struct slice value;
    TRY(scan_next(context->transaction, scan, NULL, &value));
    if (value.size != 4) {
        return CONCLAVE_CORRUPT;
    }
    *poll = load_be32(value.data);
    return CONCLAVE_OK;
}

enum conclave_code roll_open_begin(struct machine_context *context)
{
    struct scan scan;
    scan_open_polls(&scan);
    uint32_t poll;
    enum conclave_code code;
    while ((code = next_open_poll(context, &scan, &poll)) == CONCLAVE_OK) {
        TRY(roll_open_add(context, poll));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

void roll_open_scan(const struct machine_context *context, struct scan *scan)
{
    if (context->head.state_version < STATE_VERSION_4) {
        scan_open_polls(scan);
        return;
    }
    struct key prefix;
    key_begin(&prefix, KEY_ROLL_OPEN);
    scan_begin(scan, &prefix);
}

enum conclave_code roll_open_next(struct machine_context *context, struct scan *scan,
                                  uint32_t *roll)
{
    if (context->head.state_version < STATE_VERSION_4) {
        return next_open_poll(context, scan, roll);
    }
    struct slice number;
    TRY(scan_next(context->transaction, scan, &number, NULL));
    if (number.size != 4) {
        return CONCLAVE_CORRUPT;
    }
    *roll = load_be32(number.data);
    return CONCLAVE_OK;
}
