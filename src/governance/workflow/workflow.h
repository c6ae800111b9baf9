/* Moves proposals along their tracks. Other areas call these functions after changes that can end a
 * step. All of this is part of the state machine, so each step begins and ends exactly once, even
 * if a leader fails.
 *
 * A command or timer moves a proposal by one step at most: the command that begins a step never
 * ends it.
 *
 * All functions return OK if the proposal is on the track `direct`.
 *
 * placement*.c           choose a proposal's track and effects under a constitution
 * workflow.c             the changes that can end a step
 * workflow_step.c        begins and ends steps
 * workflow_route.c       takes the route of a step that ends
 * workflow_start.c       starts a track, and takes a revised proposal back
 * workflow_sweep.c       brings proposals under a new constitution
 * turn.c                 lets amendments of the constitution take turns
 * track_timer.c          what happens when a step's time is over
 * revision.c             writes new proposals and revisions
 * application.c          proposals that admit their author
 * transfer.c             proposals that get another author
 * command/               the commands that can move a proposal: about it, its comments and tasks
 *
 * The kinds of steps:
 *   review/                proposal.review, the reviewers, and what a review needs
 *   workflow_discussion.c  discussions
 *   workflow_vote.c        opens the poll of a vote, or lets it wait
 *   workflow_meeting.c     steps that wait for a meeting
 *   workflow_enact.c       the step `enact`
 *   step_counts.c          counts the concerns and tasks on which a step depends
 *
 * Proposals that belong together:
 *   attached/              amendments, motions, rival texts and candidates, and their votes
 *   election/              proposals that the cluster itself submits, to fill seats
 */
#ifndef GOVERNANCE_WORKFLOW_H
#define GOVERNANCE_WORKFLOW_H

#include "governance/state/context.h"
#include "governance/tally/tally.h"
#include "governance/workflow/review/reviewers.h"

struct member;
struct placement;
struct proposal;

/* Refuses a new proposal if its track does not exist, or if the author may not submit proposals on
 * it. If `track` has no data, checks the track that lists the category. */
enum conclave_code workflow_check_submit(struct machine_context *context,
                                         const struct command *command, struct slice category,
                                         struct slice track, bool replaces) MUST_USE;

/* Begins the workflow run of a new proposal by the member `author`. If `track` is empty, uses the
 * track that lists the proposal's category, or `direct` if there is none. */
enum conclave_code workflow_begin(struct machine_context *context, const struct proposal *proposal,
                                  uint32_t author, struct slice track) MUST_USE;

/* Like workflow_begin and workflow_revised, under a constitution. `recategorized` says that the
 * revision has another category. No argument may point into the store. */
enum conclave_code workflow_begin_placed(struct machine_context *context,
                                         const struct proposal *proposal, uint32_t author,
                                         const struct placement *placement) MUST_USE;
enum conclave_code workflow_revised_placed(struct machine_context *context,
                                           const struct proposal *proposal,
                                           const struct placement *placement, bool recategorized)
    MUST_USE;

/* Refuses a command under a constitution if the deadline has ended the proposal's step. */
enum conclave_code workflow_check_in_time(struct machine_context *context, uint32_t proposal)
    MUST_USE;

/* Refuses a new category if the proposal has left the first step of its track, because the category
 * can change the policy of the vote. `proposal` must be in the store. */
enum conclave_code workflow_check_category(struct machine_context *context,
                                           const struct proposal *proposal) MUST_USE;

/* Refuses to transfer an application, because its vote would admit the new author instead of the
 * applicant. `proposal` must be in the store. */
enum conclave_code workflow_check_transfer(struct machine_context *context,
                                           const struct proposal *proposal) MUST_USE;

/* Refuses a new author who has reviewed the proposal, or may not submit on its track. Refuses any
 * if the track fixes the effects, because they were resolved for the first author. Does nothing
 * before STATE_VERSION_5. */
enum conclave_code workflow_check_new_author(struct machine_context *context,
                                             const struct proposal *proposal,
                                             const struct member *author) MUST_USE;

/* Refuses a revision that lets an application replace proposals, from STATE_VERSION_5 on. */
enum conclave_code workflow_check_replacing(struct machine_context *context,
                                            const struct proposal *proposal) MUST_USE;

/* Reports that a proposal has another author. Reviews of it by the new author no longer count.
 * `author` is the new author's member number. */
enum conclave_code workflow_transferred(struct machine_context *context, uint32_t proposal,
                                        uint32_t author) MUST_USE;

/* Report that a proposal was revised or withdrawn. Its record has been written. */
enum conclave_code workflow_revised(struct machine_context *context, uint32_t proposal) MUST_USE;
enum conclave_code workflow_withdrawn(struct machine_context *context, uint32_t proposal) MUST_USE;

/* Report that a concern about the proposal with this id was raised or reopened by the member with
 * the number `author`, or that an open one was resolved. Do nothing without a constitution. */
enum conclave_code workflow_concern_raised(struct machine_context *context, struct slice id,
                                           uint64_t comment, uint32_t author) MUST_USE;
enum conclave_code workflow_concern_resolved(struct machine_context *context, struct slice id,
                                             uint64_t comment) MUST_USE;

/* Report that a concern about a proposal is no longer open, or that a task was finished on the
 * proposal or on a decision about it. `proposal` is its id. */
enum conclave_code workflow_concern_ended(struct machine_context *context, struct slice proposal)
    MUST_USE;
enum conclave_code workflow_task_finished(struct machine_context *context, struct slice proposal)
    MUST_USE;

/* Reports that a member has commented on a proposal. If the member is its author, and a report on
 * the work is due, the comment counts as the report. A discussion leaves the member's to-do list.
 */
enum conclave_code workflow_commented(struct machine_context *context, struct slice proposal,
                                      uint32_t author) MUST_USE;

/* Reports that a poll has a later deadline. Does nothing unless it is the vote step of this
 * proposal, whose id may be empty. */
enum conclave_code workflow_vote_extended(struct machine_context *context, struct slice proposal,
                                          struct slice poll, uint64_t closes_ms) MUST_USE;

/* Reports that the constitution has changed, so that undecided proposals follow the new one. */
enum conclave_code workflow_constitution_changed(struct machine_context *context) MUST_USE;

/* Reports that the cluster was restored, so that the waits of `enact` steps start again. */
enum conclave_code workflow_restored(struct machine_context *context) MUST_USE;

/* Reports an upgrade to STATE_VERSION_6 or later, whose rules undecided proposals then follow. */
enum conclave_code workflow_upgraded(struct machine_context *context) MUST_USE;

/* Reports that a member was revoked. If the member has ever sponsored an option, the sponsors of
 * all options are counted again (workflow_sweep.c). */
enum conclave_code reviews_revoked_member(struct machine_context *context, uint32_t member)
    MUST_USE;

#endif
