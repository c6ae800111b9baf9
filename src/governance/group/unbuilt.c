/* Not built yet. */
#pragma GCC diagnostic ignored "-Wunused-parameter"
#include "governance/state/query.h"
#include "governance/state/timer.h"
#include "governance/group/group.h"
#include "governance/group/power.h"
enum conclave_code groups_adopt(struct machine_context *context, const msgpack_object *groups,
                                struct slice *refused)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code group_exists(struct kv_transaction *transaction, struct slice name, bool *exists)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code groups_include(struct kv_transaction *transaction, const struct labels *groups,
                                  const struct member *member, uint64_t now_ms, bool *included)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code groups_voting(struct kv_transaction *transaction, const struct labels *groups,
                                 uint64_t now_ms, struct labels *voting)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code groups_count(struct kv_transaction *transaction, const struct labels *groups,
                                uint64_t now_ms, uint32_t most, uint32_t *count)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code groups_lapsed(struct kv_transaction *transaction, const struct labels *groups,
                                 uint64_t now_ms, bool *lapsed)
{
    return CONCLAVE_NOT_FOUND;
}
bool power_parse(struct slice name, enum power *power, struct slice *group)
{
    return false;
}
enum conclave_code powers_adopt(struct machine_context *context, const msgpack_object *powers,
                                struct slice *refused)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code power_groups(struct kv_transaction *transaction, enum power power,
                                struct slice group, struct labels *groups)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code power_holds(struct kv_transaction *transaction, const struct member *member,
                               enum power power, struct slice group, uint64_t now_ms, bool *holds)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code power_require(struct machine_context *context, const struct command *command,
                                 enum power power, struct slice group)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code group_apply_add(struct machine_context *context, const struct command *command)
{
    return refuse(context, REFUSAL_KIND_UNKNOWN, .kind = command->envelope->kind);
}
enum conclave_code group_apply_elect(struct machine_context *context, const struct command *command)
{
    return refuse(context, REFUSAL_KIND_UNKNOWN, .kind = command->envelope->kind);
}
enum conclave_code group_apply_remove(struct machine_context *context,
                                      const struct command *command)
{
    return refuse(context, REFUSAL_KIND_UNKNOWN, .kind = command->envelope->kind);
}
enum conclave_code query_group_get(const struct query *query)
{
    return query_refuse(query, CONCLAVE_NOT_FOUND, "not built yet");
}
enum conclave_code query_group_holders(const struct query *query)
{
    return query_refuse(query, CONCLAVE_NOT_FOUND, "not built yet");
}
enum conclave_code query_group_list(const struct query *query)
{
    return query_refuse(query, CONCLAVE_NOT_FOUND, "not built yet");
}
enum conclave_code group_timer_term(struct machine_context *context, uint32_t number)
{
    return CONCLAVE_OK;
}
