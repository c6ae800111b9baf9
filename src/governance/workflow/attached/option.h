/* Options: attached proposals that add a rival text or a candidate to the vote on their main
 * proposal (docs/reference/STEPS.md).
 *
 * An option qualifies when it reaches the step `enact` of its own track. It waits there, undecided
 * and without a timer, until the main proposal ends. The index ATTACHED_OPTIONS sorts qualified
 * options by their sponsors, so the slate (run/slate.h) is drawn up from its first entries. */
#ifndef GOVERNANCE_OPTION_H
#define GOVERNANCE_OPTION_H

#include "governance/workflow/workflow_step.h"

struct placement_request;
struct poll_option;
struct query;
struct replaces;

/* Returns whether the workflow run is that of an option which has qualified. */
static inline bool option_is_qualified(const struct workflow_run *run)
{
    return run->attaches == ATTACHES_OPTION && run->state == RUN_ACTIVE && run->kind == STEP_ENACT;
}

/* Copies the id of the member whom an option nominates. It is empty for a rival text. */
enum conclave_code option_candidate(struct kv_transaction *transaction, struct slice option,
                                    char candidate[LIMIT_ID_BYTES + 1]) MUST_USE;

/* Sets `was` to whether the member has ever been nominated in an election. */
enum conclave_code option_was_nominated(struct kv_transaction *transaction, uint32_t main_number,
                                        struct slice member, bool *was) MUST_USE;

/* Sets `is_fixed` to whether the proposal is an option on a slate. Such an option changes only with
 * its main proposal. */
enum conclave_code option_is_fixed(struct kv_transaction *transaction,
                                   const struct workflow_run *run, bool *is_fixed) MUST_USE;

/* Refuses a command about an option that is on a slate. */
enum conclave_code option_check_unfixed(struct machine_context *context,
                                        const struct workflow_run *run) MUST_USE;

/* Refuses a new or revised option if its author already has one option for each seat, or if its
 * candidate cannot stand. `effects` are its packed effects. */
enum conclave_code option_check(struct machine_context *context, uint32_t main_number,
                                const struct placement_request *request, struct slice effects)
    MUST_USE;

/* Refuses a rival text that replaces a proposal which its main proposal could not replace. */
enum conclave_code option_check_replaces(struct machine_context *context, uint32_t main_number,
                                         const struct replaces *replaces) MUST_USE;

/* Records the candidate of an option that starts its track, or is revised. Does nothing for other
 * proposals. */
enum conclave_code option_record(struct workflow *workflow) MUST_USE;

/* Changes the number of sponsors. The caller saves the workflow run. */
enum conclave_code option_set_sponsors(struct workflow *workflow, uint32_t sponsors) MUST_USE;

/* Refuses to change or withdraw an option that is on a slate. Once a nomination has qualified or
 * has sponsors, only its candidate can withdraw it. Sets `declines` if the command is such a
 * withdrawal by the candidate, who then needs no other right. */
enum conclave_code option_check_change(struct machine_context *context,
                                       const struct command *command,
                                       const struct proposal *proposal, bool *declines) MUST_USE;

/* Records that a proposal was withdrawn. If a candidate has withdrawn their own nomination, no
 * other member can nominate them again. */
enum conclave_code option_withdrawn(struct machine_context *context, const struct command *command,
                                    const struct proposal *proposal) MUST_USE;

/* Refuses a review of a qualified option, unless the reviewer can sponsor the option now. */
enum conclave_code option_check_sponsor(const struct workflow *workflow,
                                        const struct command *command) MUST_USE;

/* Records whether a reviewer sponsors this revision. Does nothing unless the proposal is an option.
 * The caller saves the workflow run. */
enum conclave_code option_reviewed(struct workflow *workflow, uint32_t member, uint32_t revision,
                                   bool approves) MUST_USE;

/* Sets `has` to whether the member has ever sponsored an option. */
enum conclave_code option_has_sponsored(struct kv_transaction *transaction, uint32_t member,
                                        bool *has) MUST_USE;

/* Counts the sponsors of an option again, without revoked members, and saves any change. */
enum conclave_code option_drop_revoked(struct workflow *workflow) MUST_USE;

/* Appends the effects of a revision as a packed array, or nothing if there are none. Unless
 * `is_main`, the proposal is attached, and only its carried effects are appended. */
enum conclave_code option_effects(struct kv_transaction *transaction, struct slice proposal,
                                  uint32_t revision, bool is_main, struct buffer *effects) MUST_USE;

/* What followed a tied vote. The fields are those of `after_tie` in a tally. */
struct option_tie {
    struct slice next;
    struct slice step;
};

/* Records the state and step of the proposal, after the closing poll has ended in a tie. */
enum conclave_code option_record_tie(struct workflow *workflow) MUST_USE;

/* Loads the record of a tie. Returns NOT_FOUND if the poll with this number was not tied. */
enum conclave_code option_load_tie(struct kv_transaction *transaction, uint32_t poll,
                                   struct option_tie *tie) MUST_USE;

#endif
