/* Steps with the key `ready` (docs/reference/STEPS.md). A discussion can end early once all voters
 * of the next step have given the verdict `ready`. A work step ends when a member who plans its
 * tasks has given it. The run's `approvals` counts these verdicts. */
#ifndef GOVERNANCE_READY_H
#define GOVERNANCE_READY_H

#include "governance/member/member.h"
#include "governance/run/workflow_run.h"

struct workflow;

/* Sets `needed` to the number of verdicts that the present step, which has `ready`, needs now. */
enum conclave_code ready_needed(struct kv_transaction *transaction, uint64_t now_ms,
                                const struct workflow_run *run, const struct track *track,
                                uint32_t *needed) MUST_USE;

/* Sets `asked` to whether the present step takes this verdict from the member. */
enum conclave_code ready_is_asked(struct kv_transaction *transaction, uint64_t now_ms,
                                  const struct workflow_run *run, const struct track *track,
                                  const struct member *member, bool *asked) MUST_USE;

enum conclave_code ready_is_said(struct kv_transaction *transaction, const struct workflow_run *run,
                                 uint32_t member, bool *said) MUST_USE;

/* Checks and counts the verdict of the command's author. Repeating it changes nothing. */
enum conclave_code ready_say(struct workflow *workflow, const struct command *command,
                             const struct proposal *proposal) MUST_USE;

/* Sets `all` to whether the present discussion has `ready`, and all its voters have said so. */
enum conclave_code ready_are_all(struct workflow *workflow, bool *all) MUST_USE;

#endif
