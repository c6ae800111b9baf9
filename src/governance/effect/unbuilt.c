/* Not built yet. */
#pragma GCC diagnostic ignored "-Wunused-parameter"
#include "governance/state/query.h"
#include "governance/state/timer.h"
#include "governance/effect/effect.h"
#include "governance/state/trial.h"
enum conclave_code effects_check_fixed(struct machine_context *context,
                                       const msgpack_object *effects, uint32_t *refused)
{
    return CONCLAVE_NOT_FOUND;
}
bool effect_may_be_written(struct slice kind)
{
    return false;
}
enum conclave_code effects_make(struct machine_context *context, struct slice track_id,
                                const struct track *track, struct slice author, struct slice member,
                                const msgpack_object *written, struct buffer *packed)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code effects_check(struct machine_context *context, const struct enactment *enactment,
                                 struct slice author, struct slice packed)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code effects_run(struct machine_context *context, const struct enactment *enactment,
                               struct slice author, struct slice packed)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code effects_name(struct kv_transaction *transaction, struct slice packed,
                                const struct member *member, uint64_t now_ms, bool *named)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code trial_run(struct machine_context *context, trial_function *function,
                             void *argument)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code trial_all_or_none(struct machine_context *context, trial_function *function,
                                     void *argument)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code trial_of_query(const struct query *query, trial_function *function,
                                  void *argument, struct codec_error *error)
{
    return CONCLAVE_NOT_FOUND;
}
