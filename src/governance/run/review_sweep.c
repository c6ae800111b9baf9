/* See review_sweep.h. There is at most one sweep, so that the work of a thousand changes is that of
 * two sweeps. It has the record REVIEW_SWEEP and one timer. */
#include "governance/run/review_sweep.h"

#include "common/base/state_version.h"
#include "governance/run/workflow_run.h"
#include "governance/state/timer.h"

#define SWEEP_VERSION 1u

struct review_sweep {
    uint32_t after; /* number of the proposal that was counted last; 0: none */
    uint8_t again;  /* 1: reviewers have changed since the first proposal was counted */
};
#define SWEEP_FIELDS(FIELD) \
    FIELD(U32, after)       \
    FIELD(U8, again)
RECORD_FUNCTIONS(review_sweep, SWEEP_FIELDS)

/* Loads the sweep, or returns NOT_FOUND. */
static enum conclave_code load(struct kv_transaction *transaction, struct review_sweep *sweep)
{
    struct key key;
    struct slice value;
    key_begin(&key, KEY_REVIEW_SWEEP);
    TRY(store_get(transaction, &key, &value));
    return review_sweep_unpack(value, SWEEP_VERSION, sweep);
}

static enum conclave_code save(struct machine_context *context, const struct review_sweep *sweep)
{
    struct key key;
    key_begin(&key, KEY_REVIEW_SWEEP);
    review_sweep_encode(record_begin(context, SWEEP_VERSION), sweep);
    return store_put(context->transaction, &key, &context->record);
}

/* Finds the first proposal in review whose number is above `after`, or returns NOT_FOUND. */
static enum conclave_code find_next(struct kv_transaction *transaction, uint32_t after,
                                    uint32_t *number)
{
    struct scan scan;
    struct workflow_run run;
    workflow_run_scan(&scan, LIST_REVIEWS, 0);
    struct key key = scan.prefix;
    key_u32(&key, after);
    scan_after(&scan, &key);
    enum conclave_code code = workflow_run_next(transaction, &scan, &run);
    *number = code == CONCLAVE_OK ? run.number : 0;
    return code;
}

/* Stores the sweep and sets its timer, or ends the sweep if no proposal is left. */
static enum conclave_code go_on(struct machine_context *context, struct review_sweep sweep)
{
    struct key key;
    uint32_t number;
    enum conclave_code code = find_next(context->transaction, sweep.after, &number);
    if (code == CONCLAVE_NOT_FOUND && sweep.again != 0) {
        sweep = (struct review_sweep){0};
        code = find_next(context->transaction, 0, &number);
    }
    if (code == CONCLAVE_NOT_FOUND) {
        key_begin(&key, KEY_REVIEW_SWEEP);
        return store_remove_if_present(context->transaction, &key);
    }
    TRY(code);
    TRY(save(context, &sweep));
    return timer_set(context, context->head.time_ms - 1u, TIMER_REVIEWS, 0);
}

enum conclave_code reviews_changed(struct machine_context *context)
{
    struct review_sweep sweep;
    if (context->head.state_version < STATE_VERSION_5) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = load(context->transaction, &sweep);
    if (code == CONCLAVE_NOT_FOUND) {
        return go_on(context, (struct review_sweep){0});
    }
    if (code != CONCLAVE_OK || sweep.after == 0 || sweep.again != 0) {
        return code;
    }
    sweep.again = 1;
    return save(context, &sweep);
}

enum conclave_code reviews_gained_member(struct machine_context *context)
{
    struct scan scan;
    workflow_run_scan(&scan, LIST_STUCK, 0);
    enum conclave_code code = has_constitution(context)
                                  ? scan_next(context->transaction, &scan, NULL, NULL)
                                  : CONCLAVE_NOT_FOUND;
    return code == CONCLAVE_OK          ? reviews_changed(context)
           : code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK
                                        : code;
}

enum conclave_code reviews_pending(struct kv_transaction *transaction, bool *pending)
{
    struct key key;
    key_begin(&key, KEY_REVIEW_SWEEP);
    return store_has(transaction, &key, pending);
}

enum conclave_code reviews_advance(struct machine_context *context, uint32_t *number)
{
    struct review_sweep sweep;
    *number = 0;
    enum conclave_code code = load(context->transaction, &sweep);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    code = find_next(context->transaction, sweep.after, number);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    sweep.after = code == CONCLAVE_OK ? *number : UINT32_MAX;
    return go_on(context, sweep);
}
