/* Not built yet. */
#pragma GCC diagnostic ignored "-Wunused-parameter"
#include "governance/state/query.h"
#include "governance/state/timer.h"
#include "governance/notice/notice.h"
enum conclave_code notice_add(struct machine_context *context, const struct notice *notice)
{
    return CONCLAVE_NOT_FOUND;
}
enum conclave_code notice_apply_acknowledge(struct machine_context *context,
                                            const struct command *command)
{
    return refuse(context, REFUSAL_KIND_UNKNOWN, .kind = command->envelope->kind);
}
enum conclave_code query_notice_list(const struct query *query)
{
    return query_refuse(query, CONCLAVE_NOT_FOUND, "not built yet");
}
