/* Not built yet. */
#pragma GCC diagnostic ignored "-Wunused-parameter"
#include "governance/state/query.h"
#include "governance/state/timer.h"
#include "governance/constitution/constitution.h"
enum conclave_code constitution_load(struct kv_transaction *transaction, uint32_t version,
                                     struct constitution *constitution)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code constitution_apply(struct machine_context *context,
                                      const struct command *command)
{
    return refuse(context, REFUSAL_KIND_UNKNOWN, .kind = command->envelope->kind);
}
enum conclave_code query_constitution_check(const struct query *query)
{
    return query_refuse(query, CONCLAVE_NOT_FOUND, "not built yet");
}
enum conclave_code query_constitution_get(const struct query *query)
{
    return query_refuse(query, CONCLAVE_NOT_FOUND, "not built yet");
}
enum conclave_code query_constitution_list(const struct query *query)
{
    return query_refuse(query, CONCLAVE_NOT_FOUND, "not built yet");
}
