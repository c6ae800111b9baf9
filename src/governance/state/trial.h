/* Trials: running a function of the state machine without keeping anything that it does.
 *
 * A handler finishes its checks before its first write. That is impossible for a series of
 * commands in which each depends on those before it, such as the effects of a proposal. A trial
 * finds out whether the whole series succeeds. */
#ifndef GOVERNANCE_TRIAL_H
#define GOVERNANCE_TRIAL_H

#include "governance/state/context.h"
#include "governance/state/query.h"

/* May refuse after it has written. Must decide alike each time that it runs on the same state. */
/* Both runs of trial_all_or_none read the same state. So the trial can leave one costly result here
 * for the real run. `release` is called after both, if there is a value. */
struct trial_memo {
    void *value;
    void (*release)(void *value);
};

typedef enum conclave_code trial_function(struct machine_context *context, void *argument);

/* Runs the function and returns its code. Changes only context->error and context->timer_load, so
 * slices into the store stay valid. Trials can be nested. */
enum conclave_code trial_run(struct machine_context *context, trial_function *function,
                             void *argument) MUST_USE;

/* Runs the function in a trial and, if that succeeds, for real. Within a trial, runs it once. */
enum conclave_code trial_all_or_none(struct machine_context *context, trial_function *function,
                                     void *argument) MUST_USE;

/* Runs a trial on the state that a query reads, at the present log time. A refusal is in `error`.
 */
enum conclave_code trial_of_query(const struct query *query, trial_function *function,
                                  void *argument, struct codec_error *error) MUST_USE;

#endif
