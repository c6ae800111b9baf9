#include "governance/state/body.h"
enum conclave_code meeting_apply_close(struct machine_context *context,
                                       const struct command *command)
{
    (void)command;
    return refuse(context, REFUSAL_PRESIDE_NOBODY);
}
enum conclave_code meeting_apply_open_vote(struct machine_context *context,
                                           const struct command *command)
{
    (void)command;
    return refuse(context, REFUSAL_PRESIDE_NOBODY);
}
enum conclave_code meeting_apply_take_up(struct machine_context *context,
                                         const struct command *command)
{
    (void)command;
    return refuse(context, REFUSAL_PRESIDE_NOBODY);
}
