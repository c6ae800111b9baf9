/* See discussed.h. */
#include "governance/run/discussed.h"

#include "common/base/state_version.h"
#include "governance/run/workflow_run.h"

enum conclave_code discussed_add(struct machine_context *context, const struct workflow_run *run,
                                 uint32_t member)
{
    struct key key;
    if (context->head.state_version < STATE_VERSION_5 || run->state != RUN_ACTIVE ||
        run->kind != STEP_DISCUSSION) {
        return CONCLAVE_OK;
    }
    key_of_u32_u32(&key, KEY_DISCUSSED, run->number, member);
    return store_put_u32(context->transaction, &key, run->steps);
}

enum conclave_code discussed_has(struct kv_transaction *transaction, const struct workflow_run *run,
                                 uint32_t member, bool *has)
{
    struct key key;
    uint32_t step = 0;
    key_of_u32_u32(&key, KEY_DISCUSSED, run->number, member);
    enum conclave_code code = store_get_u32(transaction, &key, &step);
    *has = code == CONCLAVE_OK && step == run->steps;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
