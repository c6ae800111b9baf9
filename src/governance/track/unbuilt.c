/* Not built yet. */
#pragma GCC diagnostic ignored "-Wunused-parameter"
#include "governance/state/query.h"
#include "governance/state/timer.h"
#include "governance/track/manager.h"
enum conclave_code manager_is(struct kv_transaction *transaction, struct slice proposal,
                              const struct member *member, uint64_t now_ms, bool *manages)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code manager_acted(struct machine_context *context, const struct command *command,
                                 struct slice proposal, struct slice reason)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code workflow_constitution_changed(struct machine_context *context)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code proposal_apply_reject(struct machine_context *context,
                                         const struct command *command)
{
    return refuse(context, REFUSAL_KIND_UNKNOWN, .kind = command->envelope->kind);
}
enum conclave_code proposal_apply_repeat(struct machine_context *context,
                                         const struct command *command)
{
    return refuse(context, REFUSAL_KIND_UNKNOWN, .kind = command->envelope->kind);
}
enum conclave_code track_timer_sweep(struct machine_context *context, uint32_t number)
{
    return CONCLAVE_OK;
}
enum conclave_code track_timer_votes(struct machine_context *context, uint32_t number)
{
    return CONCLAVE_OK;
}
