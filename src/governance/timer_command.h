/* The internal command "timers": timers are due (state/timer.h).
 *
 * The leader proposes it when log time is past the next timer. It says how many timers may run at
 * most, so that the leader can limit the work of an entry (node/consensus/propose/work.h). Every
 * node finds the timers in its own state. If none is due, the command is outdated and has no
 * effect.
 */
#ifndef GOVERNANCE_TIMER_COMMAND_H
#define GOVERNANCE_TIMER_COMMAND_H

#include "governance/internal_command.h"

#define TIMER_INTERNAL_TYPE 5u    /* [5, most: 1..TIMER_RUN_MAX] */
#define TIMER_RUN_MAX       1000u /* most timers that one such command can run */

enum conclave_code timer_apply_internal_command(struct machine_context *context,
                                                const struct internal_command *internal_command)
    MUST_USE;

void timer_write_internal_command(struct buffer *buffer, uint32_t most);

#endif
