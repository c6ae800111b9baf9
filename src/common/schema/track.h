/* Tracks, and the steps and reviews of proposals: commands, queries and events. See schema.h. */
#ifndef SCHEMA_TRACK_H
#define SCHEMA_TRACK_H

#include "common/schema/schema.h"

#define TRACK_PUT(F) \
    F(id, NEW_ID, REQUIRED, 0, 0, "The track's id") \
    F(track, MAP, REQUIRED, 0, 0, "Its steps and settings")

#define PROPOSAL_MOVE(F) \
    F(id, ID, REQUIRED, 0, 0, "The proposal") \
    F(to, ID, REQUIRED, 0, 0, "A step of its track, or done") \
    F(why, PROSE, REQUIRED, 1, LIMIT_RATIONALE_BYTES, "The reason, stored in the log")

#define PROPOSAL_REJECT(F) \
    F(id, ID, REQUIRED, 0, 0, "The proposal") \
    F(reason, TEXT, REQUIRED, 1, LIMIT_TITLE_BYTES, "The reason, for the notice")

#define PROPOSAL_REPEAT(F) \
    F(id, ID, REQUIRED, 0, 0, "The proposal") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, for the notice")

#define PROPOSAL_REVIEW(F) \
    F(id, ID, REQUIRED, 0, 0, "The proposal") \
    F(verdict, WORD, REQUIRED, 0, 0, "approve, object or ready") \
    F(reason, PROSE, OPTIONAL, 0, LIMIT_RATIONALE_BYTES, "The reason; an objection needs one") \
    F(revision, NUMBER, OPTIONAL, 1, LIMIT_REVISIONS, "The revision that you have read")

#define TRACK_COMMANDS(C) \
    C(proposal_move, PROPOSAL_MOVE, "proposal.move", STATE_VERSION_4, CHAIRS, \
      .summary = "Move a proposal to a step of its track", \
      .details = \
          "The step begins anew, even if the proposal is already in it. A vote opens a new poll. " \
          "`done` ends the track. Impossible while a poll about the proposal is open. " \
          "Under a constitution it is for managers, and only repeats a stuck step or ends a work " \
          "step.", \
      .example = "{'id': 'P-003', 'to': 'vote', 'why': 'Everybody agrees'}", \
      .done = "moved {id} to {to}") \
    C(proposal_reject, PROPOSAL_REJECT, "proposal.reject", STATE_VERSION_5, CONTRIBUTORS, \
      .summary = "Reject a proposal, as a manager of its track", \
      .details = "Possible until the proposal is enacted. Cancels its open poll.", \
      .example = "{'id': 'P-003', 'reason': 'Out of scope'}", .done = "rejected {id}") \
    C(proposal_repeat, PROPOSAL_REPEAT, "proposal.repeat", STATE_VERSION_5, CONTRIBUTORS, \
      .summary = "Repeat a stuck step, or start a postponed proposal again", \
      .details = "For the managers of its track. The author can repeat a vote that decided " \
                 "nothing while it has attempts left, ask for the next call of an amendment, and " \
                 "start a postponed proposal again at its first step.", \
      .example = "{'id': 'P-003'}", .done = "{id} goes on along its track") \
    C(proposal_review, PROPOSAL_REVIEW, "proposal.review", STATE_VERSION_4, MEMBERS, \
      .summary = "Approve a proposal in review, or object to it", \
      .details = "For the members whom the step names. Authors can review only if it has " \
                 "`self_review`. A later review replaces your earlier one. If `revision` is " \
                 "given and the proposal has been revised since, the review is refused. From " \
                 "version 6 on, the verdict `ready` answers a discussion or work with that key.", \
      .example = "{'id': 'P-003', 'verdict': 'approve'}") \
    C(track_put, TRACK_PUT, "track.put", STATE_VERSION_4, CHAIRS, \
      .summary = "Make a track, or the next version of one", \
      .details = "Proposals that are already on the track keep the version that they have.", \
      .example = "{'id': 'quick', 'track': {'steps': [{'name': 'check', 'kind': 'review', 'by': " \
                 "'chair', 'approvals': 1, 'within': 86400000}]}}")

#define PROPOSAL_REVIEWS(F) \
    F(id, ID, REQUIRED, 0, 0, "The proposal") \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after this review: round/member") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define PROPOSAL_REVIEWS_ITEM(F) \
    F(id, TEXT, REQUIRED, 0, 0, "round/member; a round is the number of a step in proposal.steps") \
    F(member, ID, REQUIRED, 0, 0, "The reviewer") \
    F(step, ID, REQUIRED, 0, 0, "The step") \
    F(verdict, WORD, REQUIRED, 0, 0, "approve or object") \
    F(revision, NUMBER, REQUIRED, 0, 0, "The revision that was reviewed") \
    F(outdated, FLAG, REQUIRED, 0, 0, "Whether the proposal has been revised since") \
    F(revoked, FLAG, REQUIRED, 0, 0, \
      "Whether the reviewer has been revoked since. From version 5 on, the review then does " \
      "not count, unless its step had ended before") \
    F(time, TIME, REQUIRED, 0, 0, "When it was given") \
    F(reason, TEXT, REQUIRED, 0, 0, "The reason, or empty")

#define PROPOSAL_STEPS(F) \
    F(id, ID, REQUIRED, 0, 0, "The proposal") \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after the step with this number") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define PROPOSAL_STEPS_ITEM(F) \
    F(id, TEXT, REQUIRED, 0, 0, "The number of the step in this history, from 1") \
    F(step, ID, REQUIRED, 0, 0, "The step") \
    F(kind, WORD, REQUIRED, 0, 0, "review, discussion, vote, work or enact") \
    F(since, TIME, REQUIRED, 0, 0, "When it began") \
    F(until, TIME, REQUIRED, 0, 0, "When it ended, or 0") \
    F(end, TEXT, REQUIRED, 0, 0, \
      "Why it ended: done, late, returned, revised, rejected, decided, moved, withdrawn, " \
      "repeated, restarted, postponed; objected, unopposed, runoff, no_meeting or the outcome of " \
      "a " \
      "poll if a route for that led to a step; or empty") \
    F(by, ID, REQUIRED, 0, 0, "The member who ended it by hand, or empty") \
    F(why, TEXT, REQUIRED, 0, 0, "That member's reason, or empty") \
    F(outcome, TEXT, REQUIRED, 0, 0, \
      "Under a constitution, the end whose route it took: done, objected, late, unopposed, " \
      "runoff, " \
      "no_meeting or the outcome of its poll; or empty") \
    F(next, ID, REQUIRED, 0, 0, "The step to which that route or a move led, or empty") \
    F(exhausted, FLAG, REQUIRED, 0, 0, "Whether that route led to a step without an attempt left")

#define TRACK_GET(F) \
    F(id, ID, REQUIRED, 0, 0, "The track") \
    F(version, NUMBER, OPTIONAL, 0, 0, "An earlier version (default: the newest)")

#define TRACK_LIST(F) \
    F(after, ID, OPTIONAL, 0, 0, "Start after this track") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define TRACK_QUERIES(Q) \
    Q(proposal_reviews, PROPOSAL_REVIEWS, "proposal.reviews", .path = "proposals/{id}/reviews", \
      .summary = "List the reviews of a proposal", .details = "The oldest round comes first.", \
      .items = fields_of_proposal_reviews_item, .example = "{'id': 'P-003'}") \
    Q(proposal_steps, PROPOSAL_STEPS, "proposal.steps", .path = "proposals/{id}/steps", \
      .summary = "List the steps that a proposal has taken on its track", \
      .details = "The last one is the present step, unless the track has ended.", \
      .items = fields_of_proposal_steps_item, .last_column = "why", .example = "{'id': 'P-003'}") \
    Q(track_get, TRACK_GET, "track.get", .path = "tracks/{id}", \
      .example = "{'id': 'charter', 'version': 1}") \
    Q(track_list, TRACK_LIST, "track.list", .path = "tracks", \
      .details = "The newest versions, by id.", .example = "{'limit': 1}")

#define TRACK_ITEMS(I) \
    I(proposal_reviews, PROPOSAL_REVIEWS_ITEM) \
    I(proposal_steps, PROPOSAL_STEPS_ITEM)

#define PROPOSAL_LATE(F) \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal") \
    F(step, ID, REQUIRED, 0, 0, "The step") \
    F(kind, WORD, REQUIRED, 0, 0, "review, discussion, vote, work or enact") \
    F(due, TIME, REQUIRED, 0, 0, "When the step should have ended") \
    F(late, WORD, REQUIRED, 0, 0, "remind, escalate, return, next or reject")

#define PROPOSAL_READY(F) \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal") \
    F(step, ID, REQUIRED, 0, 0, "The step") \
    F(member, ID, REQUIRED, 0, 0, "Who is ready")

#define PROPOSAL_REPORT_DUE(F) \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal") \
    F(step, ID, REQUIRED, 0, 0, "The step") \
    F(next, TIME, REQUIRED, 0, 0, "When the next report is due")

#define PROPOSAL_REVIEWED(F) \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal") \
    F(step, ID, REQUIRED, 0, 0, "The step") \
    F(member, ID, REQUIRED, 0, 0, "The reviewer") \
    F(verdict, WORD, REQUIRED, 0, 0, "approve or object") \
    F(revision, NUMBER, REQUIRED, 0, 0, "The revision that was reviewed") \
    F(approvals, NUMBER, REQUIRED, 0, 0, "Approvals in this round") \
    F(objections, NUMBER, REQUIRED, 0, 0, "Objections in this round")

#define PROPOSAL_STEP(F) \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal") \
    F(track, ID, REQUIRED, 0, 0, "Its track") \
    F(from, ID, REQUIRED, 0, 0, "The step that ended, or empty") \
    F(end, TEXT, REQUIRED, 0, 0, \
      "Why it ended: done, late, returned, revised, rejected, decided, moved, withdrawn, " \
      "repeated, restarted, postponed; objected, unopposed, runoff, no_meeting or the outcome of " \
      "a " \
      "poll if a route for that led to a step; convened if a discussion had waited for a " \
      "meeting; or empty") \
    F(step, ID, REQUIRED, 0, 0, "The step that began; empty: none") \
    F(kind, TEXT, REQUIRED, 0, 0, "Its kind: review, discussion, vote, work, enact; or empty") \
    F(by, TEXT, REQUIRED, 0, 0, "The group that reviews, or empty") \
    F(due, TIME, REQUIRED, 0, 0, "When it should end, or 0")

#define PROPOSAL_STUCK(F) \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal") \
    F(step, ID, REQUIRED, 0, 0, "The step") \
    F(why, WORD, REQUIRED, 0, 0, \
      "no_reviewers, objections, no_poll, no_quorum, cancelled, late, absent or tied")

#define TRACK_CHANGED(F) \
    F(track, ID, REQUIRED, 0, 0, "The track") \
    F(version, NUMBER, REQUIRED, 0, 0, "Its newest version")

#define TRACK_EVENTS(E) \
    E(proposal_late, PROPOSAL_LATE, "proposal.late", "the time of a proposal's step is over") \
    E(proposal_ready, PROPOSAL_READY, "proposal.ready", "a member is ready for the next step") \
    E(proposal_report_due, PROPOSAL_REPORT_DUE, "proposal.report_due", \
      "the author of a proposal should report on the work") \
    E(proposal_reviewed, PROPOSAL_REVIEWED, "proposal.reviewed", "a proposal was reviewed") \
    E(proposal_step, PROPOSAL_STEP, "proposal.step", \
      "a proposal began a step of its track, or ended one") \
    E(proposal_stuck, PROPOSAL_STUCK, "proposal.stuck", \
      "a proposal cannot go forward without a chair, a manager or its author") \
    E(track_changed, TRACK_CHANGED, "track.changed", "a track has a new version")

TRACK_COMMANDS(SCHEMA_BODY)
TRACK_QUERIES(SCHEMA_PARAMS)
TRACK_ITEMS(SCHEMA_ITEM)
TRACK_EVENTS(SCHEMA_EVENT)

#endif
