/* Draws up the slate of a proposal, opens the votes on it, and ends its options. */
#ifndef GOVERNANCE_SLATE_VOTE_H
#define GOVERNANCE_SLATE_VOTE_H

#include "governance/run/slate.h"

struct poll_request;
struct track;
struct track_step;
struct workflow;
struct workflow_run;

/* Sets `places` to the most options that the slate of a proposal with this category can have. A
 * secret ballot has room for fewer options, and too many would keep the vote from opening. */
enum conclave_code slate_count_places(struct kv_transaction *transaction, const struct track *track,
                                      struct slice category, uint32_t *places) MUST_USE;

/* Reads the next option that a main proposal on this track could still take, from a scan of its
 * list ATTACHED_OPTIONS. `reads` counts the options read, and starts at 0. Returns NOT_FOUND at the
 * end of the list, or when too many have been read. */
enum conclave_code slate_next_option(struct machine_context *context, const struct track *track,
                                     struct scan *scan, uint32_t *reads, struct workflow_run *run)
    MUST_USE;

/* Opens the poll of a vote step, with options if the proposal has any. If the vote is not to be
 * held, only sets workflow->vote.is_skipped. A refusal writes nothing. Call workflow_copy_proposal
 * before this function and the next two. */
enum conclave_code slate_open_vote(struct workflow *workflow, const struct track_step *step,
                                   struct poll_request *request) MUST_USE;

/* Call this if the proposal's own text could not be enacted. Sets workflow->vote.rivals_only if the
 * vote can go on among its rivals, which would otherwise be at the mercy of its author. */
enum conclave_code slate_leave_to_rivals(struct workflow *workflow, const struct track_step *step)
    MUST_USE;

/* Ends the present step, which is a vote that is not held: it is unopposed, or has no candidate. */
enum conclave_code slate_skip_vote(struct workflow *workflow) MUST_USE;

/* Decides the options on the slate of a proposal that has ended, and removes the slate. If
 * `is_enacted`, the chosen options are accepted. All others are rejected. */
enum conclave_code slate_end(struct workflow *workflow, bool is_enacted) MUST_USE;

/* Removes the slate of a proposal that goes back before its vote. Its options can change again. */
enum conclave_code slate_release(struct workflow *workflow) MUST_USE;

/* Calls slate_release if the step that has just begun takes options. */
enum conclave_code slate_reopen(struct workflow *workflow) MUST_USE;

#endif
