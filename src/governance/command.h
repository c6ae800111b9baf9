/* Decides single commands. command.c lists the checks and their order. */
#ifndef GOVERNANCE_COMMAND_H
#define GOVERNANCE_COMMAND_H

#include "governance/state/context.h"

/* Decides one command, passes the reply to the sink and records the code for machine_codes. Returns
 * only failures (store_failed); a refused command is CONCLAVE_OK. */
enum conclave_code command_apply(struct machine_context *context, struct slice bytes) MUST_USE;

/* Runs checks 8 and 9, and returns what the handler returns. Stores no reply. */
enum conclave_code command_decide(struct machine_context *context, struct command *command)
    MUST_USE;

#endif
