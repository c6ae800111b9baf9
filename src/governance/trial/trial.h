/* Trials: running a function of the state machine on an overlay, which can be thrown away.
 *
 * A handler finishes its checks before its first write. That is impossible for a series of
 * commands in which each depends on those before it, such as the effects of a proposal. A trial
 * finds out whether the whole series succeeds. */
#ifndef GOVERNANCE_TRIAL_H
#define GOVERNANCE_TRIAL_H

#include "governance/state/context.h"
#include "governance/state/query.h"

/* May refuse after it has written. Must not cast a ballot, except in trial_of_query. */
typedef enum conclave_code trial_function(struct machine_context *context, void *argument);

/* Runs the function and returns its code. Changes only context->error and context->timer_load, so
 * slices into the store stay valid. Trials can be nested. */
enum conclave_code trial_run(struct machine_context *context, trial_function *function,
                             void *argument) MUST_USE;

/* Runs the function in a trial, and keeps all that it did if it succeeds. Saves the current poll
 * first, so the caller must hold it again afterwards (poll_hold). */
enum conclave_code trial_all_or_none(struct machine_context *context, trial_function *function,
                                     void *argument) MUST_USE;

/* Runs a trial on the state that a query reads, at the present log time. A refusal is in `error`.
 */
enum conclave_code trial_of_query(const struct query *query, trial_function *function,
                                  void *argument, struct codec_error *error) MUST_USE;

#endif
