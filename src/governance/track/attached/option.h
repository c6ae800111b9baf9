/* Options: attached proposals that add a rival text or a candidate to the vote on their main
 * proposal (docs/reference/OPTIONS.md).
 *
 * An option qualifies when it reaches the step `enact` of its own track. It waits there, undecided
 * and without a timer, until the main proposal ends. The index ATTACHED_OPTIONS sorts qualified
 * options by their sponsors, so the slate (slate.h) is drawn up from its first entries. */
#ifndef GOVERNANCE_OPTION_H
#define GOVERNANCE_OPTION_H

#include "governance/track/workflow_step.h"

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

/* Sets `is_fixed` to whether the proposal is an option on a slate. Only its main proposal can then
 * move it. */
enum conclave_code option_is_fixed(struct kv_transaction *transaction,
                                   const struct workflow_run *run, bool *is_fixed) MUST_USE;

/* Refuses a command about such an option. */
enum conclave_code option_check_unfixed(struct machine_context *context,
                                        const struct workflow_run *run) MUST_USE;

/* Refuses a new or revised option if its author has added enough, or if its candidate cannot stand.
 * `effects` are its packed effects. */
enum conclave_code option_check(struct machine_context *context, uint32_t main_number,
                                const struct placement_request *request, struct slice effects)
    MUST_USE;

/* Refuses what a rival text replaces, unless its main proposal could replace that too. */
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

/* Records that a proposal was withdrawn. If its candidate did that, others cannot nominate this
 * member again. */
enum conclave_code option_withdrawn(struct machine_context *context, const struct command *command,
                                    const struct proposal *proposal) MUST_USE;

/* Refuses a review of a qualified option, unless its author can sponsor the option now. */
enum conclave_code option_check_sponsor(const struct workflow *workflow,
                                        const struct command *command) MUST_USE;

/* Records whether a reviewer sponsors this revision. Does nothing unless the proposal is an option.
 * The caller saves the workflow run. */
enum conclave_code option_reviewed(struct workflow *workflow, uint32_t member, uint32_t revision,
                                   bool approves) MUST_USE;

/* Appends the effects that run if this revision wins: those that an option carries, or all of the
 * main proposal's own. Appends nothing if there are none. */
enum conclave_code option_effects(struct kv_transaction *transaction, struct slice proposal,
                                  uint32_t revision, bool is_main, struct buffer *effects) MUST_USE;

/* What followed a tied vote. The fields are those of `after_tie` in a tally. */
struct option_tie {
    struct slice next;
    struct slice step;
};

/* Records where the proposal is now, after the poll that is closing has ended in a tie. */
enum conclave_code option_record_tie(struct workflow *workflow) MUST_USE;

/* Loads that record. Returns NOT_FOUND if the poll with this number was not tied. */
enum conclave_code option_load_tie(struct kv_transaction *transaction, uint32_t poll,
                                   struct option_tie *tie) MUST_USE;

/* --- slate_vote.c --- */

/* Sets `places` to the most options that a proposal of this category can have on its slate. A
 * secret ballot holds fewer than others, and a surplus of options must not keep it from opening. */
enum conclave_code slate_count_places(struct kv_transaction *transaction, const struct track *track,
                                      struct slice category, uint32_t *places) MUST_USE;

/* Opens the poll of a vote step, with options if the proposal has any. If the vote is not to be
 * held, only sets workflow->vote.is_skipped. A refusal writes nothing. */
enum conclave_code slate_open_vote(struct workflow *workflow, const struct track_step *step,
                                   struct poll_request *request) MUST_USE;

/* Ends the present step, which is a vote that is not held: it is unopposed, or has no candidate. */
enum conclave_code slate_skip_vote(struct workflow *workflow) MUST_USE;

/* Ends the options on the slate of a proposal that is decided, and removes the slate. If
 * `is_enacted`, the chosen ones are accepted. All others are rejected. */
enum conclave_code slate_end(struct workflow *workflow, bool is_enacted) MUST_USE;

/* Removes the slate of a proposal that goes back before its vote. Its options can change again. */
enum conclave_code slate_release(struct workflow *workflow) MUST_USE;

/* Likewise if the step that has just begun takes options. Another vote must then choose. */
enum conclave_code slate_reopen(struct workflow *workflow) MUST_USE;

/* --- query_option.c --- */

/* Writes the pairs `effects` and `replaces` of a text in the poll on the proposal `main_id`. */
enum conclave_code option_write_effects(const struct query *query, const struct poll_option *option,
                                        struct slice main_id, struct buffer *buffer) MUST_USE;

/* Packs the pairs `option` and `casting` of a proposal's step if it has them, and counts them. */
enum conclave_code option_write_step(struct kv_transaction *transaction,
                                     const struct workflow_run *run, struct buffer *pairs,
                                     uint32_t *count) MUST_USE;

#endif
