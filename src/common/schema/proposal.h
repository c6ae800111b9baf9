/* Proposals: commands, queries and events. See schema.h. */
#ifndef SCHEMA_PROPOSAL_H
#define SCHEMA_PROPOSAL_H

#include "common/schema/schema.h"

/* The last fields of proposal.submit and proposal.revise, from state machine version 5 on. */
#define PROPOSAL_EFFECTS(F) \
    F(effects, LIST, OPTIONAL, 0, LIMIT_EFFECTS, "The commands that run when it is enacted") \
    F(member, ID, OPTIONAL, 0, 0, "The member whom the fixed effects of its track concern")

#define PROPOSAL_MAIN_REVISION(F) \
    F(main_revision, NUMBER, OPTIONAL, 1, LIMIT_REVISIONS, \
      "The main proposal's revision that you have read")

#define PROPOSAL_IMPORTED(F) \
    F(imported, MAP, OPTIONAL, 0, 0, \
      "From a chair, before a constitution: the text was written elsewhere (version 7)")

#define PROPOSAL_MAIN_TITLE(F) \
    F(main_title, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "An amendment's new title for `main`")

#define PROPOSAL_REVISE(F) \
    F(id, ID, REQUIRED, 0, 0, "The proposal") \
    F(title, TEXT, OPTIONAL, 1, LIMIT_TITLE_BYTES, "The new title") \
    F(category, TEXT, OPTIONAL, 0, LIMIT_NAME_BYTES, "The new category") \
    F(body, PROSE, OPTIONAL, 0, LIMIT_PROPOSAL_BODY_BYTES, "The new text") \
    F(replaces, LIST, OPTIONAL, 0, 0, "The proposals that it replaces") \
    PROPOSAL_EFFECTS(F) \
    PROPOSAL_MAIN_REVISION(F) \
    PROPOSAL_IMPORTED(F) \
    PROPOSAL_MAIN_TITLE(F)

#define PROPOSAL_SUBMIT(F) \
    F(id, NEW_ID, REQUIRED, 0, 0, "The proposal's id") \
    F(title, TEXT, REQUIRED, 1, LIMIT_TITLE_BYTES, "The title") \
    F(category, TEXT, OPTIONAL, 0, LIMIT_NAME_BYTES, "The category") \
    F(body, PROSE, REQUIRED, 0, LIMIT_PROPOSAL_BODY_BYTES, "The text") \
    F(replaces, LIST, OPTIONAL, 0, 0, "The proposals that it replaces") \
    F(track, ID, OPTIONAL, 0, 0, "Its track (default: the one for its category, or direct)") \
    PROPOSAL_EFFECTS(F) \
    F(main, ID, OPTIONAL, 0, 0, "The proposal to which it is attached") \
    PROPOSAL_MAIN_REVISION(F) \
    PROPOSAL_IMPORTED(F) \
    PROPOSAL_MAIN_TITLE(F)

#define PROPOSAL_ANSWER_OFFER(F) F(id, ID, REQUIRED, 0, 0, "The proposal")

#define PROPOSAL_SHARE(F) \
    F(id, ID, REQUIRED, 0, 0, "The proposal") \
    F(to, ID, REQUIRED, 0, 0, "The member who may become its second owner")

#define PROPOSAL_TRANSFER(F) \
    F(id, ID, REQUIRED, 0, 0, "The proposal") \
    F(to, ID, REQUIRED, 0, 0, "The member who becomes its author")

#define PROPOSAL_WITHDRAW(F) \
    F(id, ID, REQUIRED, 0, 0, "The proposal") \
    F(reason, PROSE, OPTIONAL, 0, LIMIT_RATIONALE_BYTES, "The reason")

#define PROPOSAL_COMMANDS(C) \
    C(proposal_decline, PROPOSAL_ANSWER_OFFER, "proposal.decline", STATE_VERSION_6, CONTRIBUTORS, \
      .summary = "Decline to own a proposal jointly, or take your offer back", \
      .example = "{'id': 'P-001'}", .done = "the offer to own {id} jointly has ended") \
    C(proposal_join, PROPOSAL_ANSWER_OFFER, "proposal.join", STATE_VERSION_6, CONTRIBUTORS, \
      .summary = "Accept the offer to own a proposal jointly", \
      .details = "You can then do all that its author can, except transfer it. You can never " \
                 "review it, and must not have reviewed it.", \
      .example = "{'id': 'P-001'}", .done = "you now own {id} jointly") \
    C(proposal_revise, PROPOSAL_REVISE, "proposal.revise", STATE_VERSION_2, EDITORS, \
      .summary = "Revise a proposal", \
      .details = \
          "At least one field is needed. Possible only in the stages `submitted` and `revision`. " \
          "From version 4 on, `replaces` is the new list; `[]` replaces nothing. " \
          "An empty `main_title` lets the main proposal keep its title.", \
      .example = "{'id': 'P-001', 'body': 'More text'}") \
    C(proposal_share, PROPOSAL_SHARE, "proposal.share", STATE_VERSION_6, CONTRIBUTORS, \
      .summary = "Ask a member to own your proposal jointly", \
      .details = "Needs a constitution, and the stage `submitted` or `revision`. The member must " \
                 "be allowed to submit it, and enough reviewers must remain. A proposal has at " \
                 "most two owners, and only one after a transfer.", \
      .example = "{'id': 'P-001', 'to': 'bob'}", \
      .done = "{to} can now accept with `conclave proposal join {id}`") \
    C(proposal_submit, PROPOSAL_SUBMIT, "proposal.submit", STATE_VERSION_2, CONTRIBUTORS, \
      .summary = "Submit a proposal", \
      .details = \
          "`replaces` ([up to 8](SEMANTICS.md#replacing-a-proposal)) and `track` need version 4. " \
          "On a track with `admits` only applicants submit, one open proposal each. " \
          "`main` [attaches it](STEPS.md#attached-proposals) to another proposal. " \
          "`main_title` needs version 8.", \
      .example = "{'id': 'P-002', 'title': 'Meet weekly', 'body': 'On Mondays.'}") \
    C(proposal_transfer, PROPOSAL_TRANSFER, "proposal.transfer", STATE_VERSION_4, EDITORS, \
      .summary = "Give a proposal to another author", \
      .details = "The new author, who must be an active member, may revise and withdraw the " \
                 "proposal. The former one may not do this any more. Possible only in the stages " \
                 "`submitted` and `revision`, and not on a track with `admits`. Neither author " \
                 "may review the proposal, and from state machine version 5 on the new one must " \
                 "not have reviewed it. Under a constitution, a manager can replace an author " \
                 "who has left.", \
      .example = "{'id': 'P-001', 'to': 'bob'}", .done = "{to} is now the author of {id}") \
    C(proposal_withdraw, PROPOSAL_WITHDRAW, "proposal.withdraw", STATE_VERSION_2, EDITORS, \
      .summary = "Withdraw a proposal", \
      .details = "Possible only in the stages `submitted` and `revision`. A candidate can also " \
                 "withdraw a nomination that another member has submitted.", \
      .example = "{'id': 'P-001', 'reason': 'P-002 says it better'}", .done = "withdrew {id}")

#define PROPOSAL_GET(F) \
    F(id, ID, REQUIRED, 0, 0, "The proposal") \
    F(revision, NUMBER, OPTIONAL, 0, 0, "An earlier revision (default: the newest)") \
    F(brief, FLAG, OPTIONAL, 0, 0, "Leave out the text: `body` is nil")

#define PROPOSAL_LIST(F) \
    F(after, ID, OPTIONAL, 0, 0, "Start after this proposal") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items") \
    F(stage, WORD, OPTIONAL, 0, 0, "submitted, voting, accepted, rejected, revision or withdrawn") \
    F(search, TEXT, OPTIONAL, 1, LIMIT_TITLE_BYTES, \
      "Only proposals with this in their id, title, category or author") \
    F(underway, FLAG, OPTIONAL, 0, 0, "Only proposals that are not decided, or being carried out") \
    F(since, TIME, OPTIONAL, 0, 0, "Only proposals that were submitted at this time or later") \
    F(until, TIME, OPTIONAL, 0, 0, "Only proposals that were submitted before this time") \
    F(unvoted, FLAG, OPTIONAL, 0, 0, "Only proposals that are in force without a vote") \
    F(recent, FLAG, OPTIONAL, 0, 0, "Undecided proposals first, and the newest first") \
    F(main, ID, OPTIONAL, 0, 0, "Only proposals that are attached to this one, the oldest first")

#define PROPOSAL_QUERIES(Q) \
    Q(proposal_get, PROPOSAL_GET, "proposal.get", .path = "proposals/{id}", \
      .example = "{'id': 'P-001', 'revision': 1}") \
    Q(proposal_list, PROPOSAL_LIST, "proposal.list", .path = "proposals", \
      .details = "`search` finds letters from A to Z in either case.", \
      .example = "{'stage': 'submitted', 'limit': 5}")

#define PROPOSAL_CHANGED(F) \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal") \
    F(stage, WORD, REQUIRED, 0, 0, "submitted, voting, accepted, rejected, revision or withdrawn") \
    F(revision, NUMBER, REQUIRED, 0, 0, "Its newest revision")

#define PROPOSAL_ENACTED(F) \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal") \
    F(revision, NUMBER, REQUIRED, 0, 0, "The revision that is in force") \
    F(effects, NUMBER, REQUIRED, 0, 0, "How many effects ran")

#define PROPOSAL_REPLACED(F) \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal that is no longer in force") \
    F(by, ID, REQUIRED, 0, 0, "The proposal that replaces it")

#define PROPOSAL_SHARED(F) \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal") \
    F(to, ID, REQUIRED, 0, 0, "The member who was asked to own it jointly") \
    F(state, WORD, REQUIRED, 0, 0, "offered, joined or declined")

#define PROPOSAL_TRANSFERRED(F) \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal") \
    F(from, ID, REQUIRED, 0, 0, "Its former author") \
    F(to, ID, REQUIRED, 0, 0, "Its author from now on")

#define PROPOSAL_EVENTS(E) \
    E(proposal_changed, PROPOSAL_CHANGED, "proposal.changed", "a proposal or its stage changed") \
    E(proposal_enacted, PROPOSAL_ENACTED, "proposal.enacted", \
      "a proposal came into force under a constitution, and its effects ran") \
    E(proposal_replaced, PROPOSAL_REPLACED, "proposal.replaced", \
      "an accepted proposal was replaced by another one") \
    E(proposal_shared, PROPOSAL_SHARED, "proposal.shared", \
      "joint ownership of a proposal was offered, accepted or declined") \
    E(proposal_transferred, PROPOSAL_TRANSFERRED, "proposal.transferred", \
      "a proposal has another author")

PROPOSAL_COMMANDS(SCHEMA_BODY)
PROPOSAL_QUERIES(SCHEMA_PARAMS)
PROPOSAL_EVENTS(SCHEMA_EVENT)

#endif
