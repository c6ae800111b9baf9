/* The functions that decide commands and answer queries, with the names on the wire. A line in
 * these tables declares the function, and lets command.c or query.c call it.
 * src/common/schema describes the commands and queries, and who may use them.
 *
 * The folders of governance/ form an order (ORDERS in tools/dev/lint), and a folder calls only
 * earlier ones. There are three exceptions, where the rules themselves are recursive:
 *
 * - An effect runs the handler of an ordinary command (effect/effect_kind.c).
 * - A timer that is due runs its handler (timer.h).
 * - A poll that closes advances its track, which may open the next poll (workflow_poll_decided).
 */
#ifndef GOVERNANCE_HANDLERS_H
#define GOVERNANCE_HANDLERS_H

#include <conclave/codes.h>

#include "common/base/assert.h"
#include "common/base/slice.h"
#include "governance/tally/tally.h"

struct machine_context;
struct command;
struct query;

#define COMMAND_HANDLERS(H)                                   \
    H("ballot.cast", ballot_apply_cast)                       \
    H("cluster.archive", cluster_apply_archive)               \
    H("cluster.describe", cluster_apply_describe)             \
    H("cluster.set", cluster_apply_set)                       \
    H("cluster.set-aside", set_aside_apply)                   \
    H("cluster.signers", signers_apply_command)               \
    H("cluster.time", cluster_apply_time)                     \
    H("cluster.upgrade", cluster_apply_upgrade)               \
    H("comment.acknowledge", comment_acknowledge)             \
    H("comment.add", comment_apply_add)                       \
    H("comment.edit", comment_apply_edit)                     \
    H("comment.hide", comment_apply_hide)                     \
    H("comment.reopen", comment_apply_reopen)                 \
    H("comment.resolve", comment_apply_resolve)               \
    H("comment.unhide", comment_apply_unhide)                 \
    H("constitution.apply", constitution_apply)               \
    H("decision.state", decision_apply_state)                 \
    H("delegation.end", delegation_apply_end)                 \
    H("delegation.set", delegation_apply_set)                 \
    H("departure.object", departure_apply_object)             \
    H("departure.record", departure_apply_record)             \
    H("group.add", group_apply_add)                           \
    H("group.call-election", group_apply_call)                \
    H("group.elect", group_apply_elect)                       \
    H("group.pause", group_apply_pause)                       \
    H("group.remove", group_apply_remove)                     \
    H("group.return", group_apply_return)                     \
    H("link.close", link_apply_close)                         \
    H("link.open", link_apply_open)                           \
    H("meeting.attend", meeting_apply_attend)                 \
    H("meeting.close", meeting_apply_close)                   \
    H("meeting.open-vote", meeting_apply_open_vote)           \
    H("meeting.take-up", meeting_apply_take_up)               \
    H("meeting.call", meeting_apply_call)                     \
    H("meeting.cancel", meeting_apply_cancel)                 \
    H("meeting.set-occurrence", meeting_apply_set_occurrence) \
    H("meeting.update", meeting_apply_update)                 \
    H("meeting.write-minutes", meeting_apply_write_minutes)   \
    H("member.add-key", member_apply_add_key)                 \
    H("member.admit", member_apply_admit)                     \
    H("member.affiliate", member_apply_affiliate)             \
    H("member.answer", member_apply_answer)                   \
    H("member.ask", member_apply_ask)                         \
    H("member.confirm", member_apply_confirm)                 \
    H("member.describe", member_apply_describe)               \
    H("member.dispute", member_apply_dispute)                 \
    H("member.invite", member_apply_invite)                   \
    H("member.join", member_apply_join)                       \
    H("member.leave", member_apply_leave)                     \
    H("member.recover", member_apply_recover)                 \
    H("member.remove-key", member_apply_remove_key)           \
    H("member.rename", member_apply_rename)                   \
    H("member.replace-keys", member_apply_replace_keys)       \
    H("member.revoke", member_apply_revoke)                   \
    H("member.rotate-key", member_apply_rotate_key)           \
    H("member.sign-in", member_apply_sign_in)                 \
    H("member.stop", member_apply_stop)                       \
    H("member.subscribe", member_apply_subscribe)             \
    H("member.update", member_apply_update)                   \
    H("node.add", node_apply_add)                             \
    H("node.announce", node_apply_announce)                   \
    H("node.invite", node_apply_invite)                       \
    H("node.join", node_apply_join)                           \
    H("node.lead", node_apply_lead)                           \
    H("node.remove", node_apply_remove)                       \
    H("node.uninvite", node_apply_uninvite)                   \
    H("node.update", node_apply_update)                       \
    H("notice.acknowledge", notice_apply_acknowledge)         \
    H("policy.put", policy_apply_put)                         \
    H("poll.cancel", poll_apply_cancel)                       \
    H("poll.close", poll_apply_close)                         \
    H("poll.extend", poll_apply_extend)                       \
    H("poll.open", poll_apply_open)                           \
    H("poll.withdraw", poll_apply_withdraw)                   \
    H("proposal.decline", proposal_apply_decline)             \
    H("proposal.join", proposal_apply_join)                   \
    H("proposal.move", proposal_apply_move)                   \
    H("proposal.reject", proposal_apply_reject)               \
    H("proposal.repeat", proposal_apply_repeat)               \
    H("proposal.review", proposal_apply_review)               \
    H("proposal.revise", proposal_apply_revise)               \
    H("proposal.share", proposal_apply_share)                 \
    H("proposal.submit", proposal_apply_submit)               \
    H("proposal.transfer", proposal_apply_transfer)           \
    H("proposal.withdraw", proposal_apply_withdraw)           \
    H("recovery.withdraw", recovery_apply_withdraw)           \
    H("task.add", task_apply_add)                             \
    H("task.update", task_apply_update)                       \
    H("text.restore", text_apply_restore)                     \
    H("text.withhold", text_apply_withhold)                   \
    H("track.put", track_apply_put)                           \
    H("trustee.complain", ceremony_apply_complain)            \
    H("trustee.confirm", ceremony_apply_confirm)              \
    H("trustee.deal", ceremony_apply_deal)                    \
    H("trustee.join", ceremony_apply_join)                    \
    H("trustee.mix", counting_apply_mix)                      \
    H("trustee.part", counting_apply_part)                    \
    H("trustee.result", counting_apply_result)                \
    H("trustee.share", unseal_apply_share)                    \
    H("trustee.add", trustee_apply_add)

#define QUERY_HANDLERS(H)                               \
    H("ask.list", query_ask_list)                       \
    H("ballot.get", query_ballot_get)                   \
    H("ballot.list", query_ballot_list)                 \
    H("cluster.get", query_cluster_get)                 \
    H("cluster.logo", query_cluster_logo)               \
    H("cluster.restorers", query_cluster_restorers)     \
    H("command.check", query_command_check)             \
    H("comment.count", query_comment_count)             \
    H("comment.get", query_comment_get)                 \
    H("comment.list", query_comment_list)               \
    H("comment.threads", query_comment_threads)         \
    H("constitution.check", query_constitution_check)   \
    H("constitution.get", query_constitution_get)       \
    H("constitution.list", query_constitution_list)     \
    H("decision.get", query_decision_get)               \
    H("decision.list", query_decision_list)             \
    H("delegation.list", query_delegation_list)         \
    H("departure.list", query_departure_list)           \
    H("event.list", query_event_list)                   \
    H("decision.overdue", query_decision_overdue)       \
    H("group.get", query_group_get)                     \
    H("group.holders", query_group_holders)             \
    H("group.list", query_group_list)                   \
    H("key.whose", query_key_whose)                     \
    H("link.list", query_link_list)                     \
    H("meeting.attendance", query_meeting_attendance)   \
    H("meeting.business", query_meeting_business)       \
    H("meeting.get", query_meeting_get)                 \
    H("meeting.list", query_meeting_list)               \
    H("meeting.occurrences", query_meeting_occurrences) \
    H("meeting.revisions", query_meeting_revisions)     \
    H("meeting.sitting", query_meeting_sitting)         \
    H("meeting.sittings", query_meeting_sittings)       \
    H("member.count", query_member_count)               \
    H("member.get", query_member_get)                   \
    H("member.list", query_member_list)                 \
    H("node.list", query_node_list)                     \
    H("node.tokens", query_node_tokens)                 \
    H("notice.list", query_notice_list)                 \
    H("policy.get", query_policy_get)                   \
    H("policy.list", query_policy_list)                 \
    H("poll.box", query_poll_box)                       \
    H("poll.ceremony", query_poll_ceremony)             \
    H("poll.get", query_poll_get)                       \
    H("poll.key", query_poll_key)                       \
    H("poll.list", query_poll_list)                     \
    H("poll.rankings", query_poll_rankings)             \
    H("poll.roll", query_poll_roll)                     \
    H("poll.steps", query_poll_steps)                   \
    H("poll.waiting", query_poll_waiting)               \
    H("proposal.get", query_proposal_get)               \
    H("proposal.list", query_proposal_list)             \
    H("recovery.list", query_recovery_list)             \
    H("request", query_request)                         \
    H("tally", query_tally)                             \
    H("task.get", query_task_get)                       \
    H("task.history", query_task_history)               \
    H("task.list", query_task_list)                     \
    H("text.find", query_text_find)                     \
    H("text.original", query_text_original)             \
    H("text.search", query_text_search)                 \
    H("text.withholdings", query_text_withholdings)     \
    H("todo", query_todo)                               \
    H("proposal.reviews", query_proposal_reviews)       \
    H("proposal.steps", query_proposal_steps)           \
    H("track.get", query_track_get)                     \
    H("track.list", query_track_list)                   \
    H("trustee.work", query_trustee_work)               \
    H("trustee.list", query_trustee_list)

#define DECLARE_COMMAND(kind_, function_)                                                        \
    enum conclave_code function_(struct machine_context *context, const struct command *command) \
        MUST_USE;
#define DECLARE_QUERY(method_, function_) \
    enum conclave_code function_(const struct query *query) MUST_USE;

COMMAND_HANDLERS(DECLARE_COMMAND)
QUERY_HANDLERS(DECLARE_QUERY)

#undef DECLARE_COMMAND
#undef DECLARE_QUERY

/* Moves a proposal to the stage of a poll's outcome, and on along its track (workflow/workflow.c).
 * The poll is context->poll. `corrects` is true if the outcome replaces an earlier decision even if
 * the vote did not pass, as in imported minutes. */
enum conclave_code workflow_poll_decided(struct machine_context *context, struct slice id,
                                         enum tally_outcome outcome, bool corrects) MUST_USE;

#endif
