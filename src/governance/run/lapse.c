/* See lapse.h. */
#include "governance/run/lapse.h"

#include "common/base/numbers.h"
#include "common/base/state_version.h"
#include "governance/state/timer.h"

#define LAPSE_VERSION 1u

/* The time starts again if `steps` or `state` of the workflow run changes. */
struct lapse {
    uint64_t due_ms; /* 0: the proposal is not idle */
    uint32_t steps;
    uint8_t state;
};

#define LAPSE_FIELDS(FIELD) \
    FIELD(U64, due_ms)      \
    FIELD(U32, steps)       \
    FIELD(U8, state)
RECORD_FUNCTIONS(lapse, LAPSE_FIELDS)

static enum conclave_code lapse_load(struct kv_transaction *transaction, uint32_t proposal,
                                     struct lapse *lapse)
{
    struct key key;
    struct slice value;
    *lapse = (struct lapse){0};
    key_of_u32(&key, KEY_LAPSE, proposal);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return lapse_unpack(value, LAPSE_VERSION, lapse);
}

static bool is_idle(const struct workflow_run *run)
{
    return run->state == RUN_RETURNED || run->state == RUN_POSTPONED ||
           (run->state == RUN_ACTIVE && (run->stuck != STUCK_NOT || run->late != 0));
}

enum conclave_code lapse_follow(struct machine_context *context, const struct workflow_run *run)
{
    struct lapse lapse;
    struct key key;
    /* An attached proposal ends with its main proposal. */
    if (context->head.state_version < STATE_VERSION_6 || !has_constitution(context) ||
        run->main != 0) {
        return CONCLAVE_OK;
    }
    TRY(lapse_load(context->transaction, run->number, &lapse));
    if (is_idle(run) && lapse.steps == run->steps && lapse.state == run->state) {
        return CONCLAVE_OK;
    }
    key_of_u32(&key, KEY_LAPSE, run->number);
    if (lapse.due_ms != 0) {
        TRY(timer_clear(context, lapse.due_ms, TIMER_LAPSE, run->number));
        TRY(store_remove(context->transaction, &key));
    }
    if (!is_idle(run)) {
        return CONCLAVE_OK;
    }
    lapse =
        (struct lapse){context->head.time_ms + lapse_days(run) * DAY_MS, run->steps, run->state};
    lapse_encode(record_begin(context, LAPSE_VERSION), &lapse);
    TRY(store_put(context->transaction, &key, &context->record));
    return timer_set(context, lapse.due_ms, TIMER_LAPSE, run->number);
}

enum conclave_code lapse_due(struct kv_transaction *transaction, const struct workflow_run *run,
                             enum proposal_stage stage, uint64_t *due_ms)
{
    struct lapse lapse = {0};
    /* A poll from before the constitution can be open at any step. */
    bool can_end = stage == PROPOSAL_SUBMITTED || stage == PROPOSAL_REVISION ||
                   (stage == PROPOSAL_VOTING && run->constitution != 0);
    if (can_end && is_idle(run)) {
        TRY(lapse_load(transaction, run->number, &lapse));
    }
    *due_ms = lapse.due_ms;
    return CONCLAVE_OK;
}
