/* Polls, their tallies and decisions: commands, queries and events. See schema.h. */
#ifndef SCHEMA_POLL_H
#define SCHEMA_POLL_H

#include "common/schema/schema.h"

#define POLL_CANCEL(F) \
    F(id, ID, REQUIRED, 0, 0, "The poll") \
    F(reason, PROSE, REQUIRED, 1, LIMIT_RATIONALE_BYTES, "The reason, stored in the log")

#define POLL_CLOSE(F) F(id, ID, REQUIRED, 0, 0, "The poll")

#define POLL_EXTEND(F) \
    F(id, ID, REQUIRED, 0, 0, "The poll") \
    F(closes_at, TIME, REQUIRED, 0, UINT64_MAX, "The new last moment for ballots") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, shown with the poll")

#define POLL_WITHDRAW(F) \
    F(id, ID, REQUIRED, 0, 0, "The poll") \
    F(question, ID, REQUIRED, 0, 0, "Its question") \
    F(option, ID, REQUIRED, 0, 0, "The option that can no longer win") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, shown with the option")

#define DECISION_STATE(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(question, ID, REQUIRED, 0, 0, "Its question") \
    F(text, PROSE, REQUIRED, 1, LIMIT_STATEMENT_BYTES, "What the outcome means, in Markdown")

#define POLL_OPEN(F) \
    F(id, NEW_ID, REQUIRED, 0, 0, "The poll's id") \
    F(title, TEXT, REQUIRED, 1, LIMIT_TITLE_BYTES, "The poll's title") \
    F(questions, LIST, REQUIRED, 0, 0, "Its questions") \
    F(closes_at, TIME, OPTIONAL, 0, UINT64_MAX, "The last moment for ballots") \
    F(open_for_ms, NUMBER, OPTIONAL, 0, 0, "How long the poll is open") \
    F(classes, LABELS, OPTIONAL, 0, LIMIT_CLASSES, "The groups whose members may vote") \
    F(imported, MAP, OPTIONAL, 0, 0, "The minutes that it was imported from") \
    F(category, TEXT, OPTIONAL, 1, LIMIT_LABEL_BYTES, "The category, for delegations") \
    F(delegation, MAP, OPTIONAL, 0, 0, "Allows delegations") \
    F(description, PROSE, OPTIONAL, 0, LIMIT_DESCRIPTION_BYTES, "In Markdown (version 5)") \
    F(hidden, WORD, OPTIONAL, 0, 0, "sealed or secret") \
    F(open_within_ms, NUMBER, OPTIONAL, LIMIT_OPEN_WITHIN_LEAST_MS, LIMIT_OPEN_WITHIN_MOST_MS, \
      "How long a hidden poll waits for its trustees; default 7 days") \
    F(least, NUMBER, OPTIONAL, LIMIT_SECRET_LEAST, LIMIT_HIDDEN_ROLL, \
      "The fewest ballots that a secret poll counts; default 3") \
    F(second, MAP, OPTIONAL, 0, 0, "Gives a sealed poll a second round") \
    F(time_back, FLAG, OPTIONAL, 0, 0, \
      "An [outage](SEMANTICS.md#outages) moves the deadline (version 7)")

#define POLL_COMMANDS(C) \
    C(decision_state, DECISION_STATE, "decision.state", STATE_VERSION_5, CHAIRS, \
      .summary = "Say what an outcome means", \
      .details = "A [statement](SEMANTICS.md#statements) never changes the result. A further one " \
                 "corrects it, and the earlier ones stay visible. Under a constitution it needs " \
                 "`moderate`, except from the opener of a straw poll.", \
      .example = "{'poll': 'lunch', 'question': 'pizza', 'text': 'Bob orders on Friday.'}") \
    C(poll_cancel, POLL_CANCEL, "poll.cancel", STATE_VERSION_2, CHAIRS, \
      .summary = "Cancel a poll without a decision", \
      .details = "Every question has the outcome `cancelled`.", \
      .example = "{'id': 'lunch', 'reason': 'the kitchen is closed'}", .done = "cancelled {id}") \
    C(poll_close, POLL_CLOSE, "poll.close", STATE_VERSION_2, CHAIRS, \
      .summary = "Close a poll now and decide it", .example = "{'id': 'lunch'}") \
    C(poll_extend, POLL_EXTEND, "poll.extend", STATE_VERSION_5, CHAIRS, \
      .summary = "Give an open poll a later deadline", \
      .details = "See [Changing an open poll](SEMANTICS.md#changing-an-open-poll).", \
      .example = "{'id': 'lunch', 'closes_at': 1900000000000, 'reason': 'holidays'}") \
    C(poll_withdraw, POLL_WITHDRAW, "poll.withdraw", STATE_VERSION_5, CONTRIBUTORS, \
      .summary = "Withdraw a candidate from an open poll", \
      .details = "The member whom an option names can withdraw it until the deadline. Whoever " \
                 "may end the poll can do so only before the first ballot. The option cannot " \
                 "win, and all ballots stay valid.", \
      .example = "{'id': 'board', 'question': 'seats', 'option': 'bob', 'reason': 'moving away'}", \
      .done = "withdrew {option} from {id}") \
    C(poll_open, POLL_OPEN, "poll.open", STATE_VERSION_2, CHAIRS, .summary = "Open a poll", \
      .details = "Either `closes_at` or `open_for_ms` is needed. Without `classes`, all active " \
                 "members are on the [roll](SEMANTICS.md#the-roll). From version 5 on, a poll " \
                 "can be [sealed or secret](HIDDEN.md).", \
      .example = "{'id': 'dinner', 'title': 'Dinner', 'open_for_ms': 1000, 'questions': [{'id': " \
                 "'soup', 'title': 'Soup?', 'policy': 'simple-majority'}]}")

#define POLL_GET(F) F(id, ID, REQUIRED, 0, 0, "The poll")

#define POLL_LIST(F) \
    F(after, ID, OPTIONAL, 0, 0, "Start after this poll") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items") \
    F(state, WORD, OPTIONAL, 0, 0, "open, closed or cancelled") \
    F(member, ID, OPTIONAL, 0, 0, "Only polls that have this member on their roll") \
    F(since, TIME, OPTIONAL, 0, 0, "Only polls that are open or ended at this time or later") \
    F(until, TIME, OPTIONAL, 0, 0, "Only polls that are open or ended before this time") \
    F(newest, FLAG, OPTIONAL, 0, 0, \
      "The polls that opened last first, instead of the order of ids") \
    F(recent, FLAG, OPTIONAL, 0, 0, "Open polls first, then those that ended last") \
    F(binding, FLAG, OPTIONAL, 0, 0, "Leave out straw polls") \
    F(ended, FLAG, OPTIONAL, 0, 0, "Leave out open polls")

#define POLL_ROLL(F) \
    F(id, ID, REQUIRED, 0, 0, "The poll") \
    F(member, ID, OPTIONAL, 0, 0, "Only this member") \
    F(missing, FLAG, OPTIONAL, 0, 0, "Without `member`: only electors who have no ballot") \
    F(after, ID, OPTIONAL, 0, 0, "Start after this member") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define POLL_WAITING(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(after, ID, OPTIONAL, 0, 0, "Start after this poll") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define POLL_WAITING_ITEM(F) \
    F(id, ID, REQUIRED, 0, 0, "The poll") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title") \
    F(closes_at, TIME, REQUIRED, 0, 0, "When it closes")

#define DECISION_GET(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(question, ID, REQUIRED, 0, 0, "Its question") \
    F(wording, NUMBER, OPTIONAL, 1, UINT32_MAX, \
      "The latest wording of `text` to use, to check an old export; default: the node's latest")

#define DECISION_LIST(F) \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after this decision: poll/question") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items") \
    F(poll, ID, OPTIONAL, 0, 0, "Only decisions of this poll") \
    F(in_force, FLAG, OPTIONAL, 0, 0, "Only decisions that hold today") \
    F(since, TIME, OPTIONAL, 0, 0, "Only decisions from this time on") \
    F(until, TIME, OPTIONAL, 0, 0, "Only decisions before this time") \
    F(recent, FLAG, OPTIONAL, 0, 0, "The newest first; ignored with `poll` or `in_force`")

#define TALLY(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(question, ID, OPTIONAL, 0, 0, "Only this question")

#define POLL_QUERIES(Q) \
    Q(decision_get, DECISION_GET, "decision.get", .path = "decisions/{poll}/{question}", \
      .example = "{'poll': 'lunch', 'question': 'pizza'}") \
    Q(decision_list, DECISION_LIST, "decision.list", .path = "decisions", \
      .details = \
          "`in_force` lists the decisions that passed and were not superseded, the newest first. " \
          "`proposal.list` with `unvoted` has what is in force without a vote.", \
      .example = "{'limit': 4}") \
    Q(poll_get, POLL_GET, "poll.get", .path = "polls/{id}", .example = "{'id': 'lunch'}") \
    Q(poll_list, POLL_LIST, "poll.list", .path = "polls", \
      .example = "{'state': 'open', 'limit': 2}") \
    Q(poll_roll, POLL_ROLL, "poll.roll", .path = "polls/{id}/roll", \
      .details = "In the order of admission. With `missing`, a page can be empty although it has " \
                 "`more`.", \
      .example = "{'id': 'lunch', 'limit': 3}") \
    Q(poll_waiting, POLL_WAITING, "poll.waiting", .path = "polls/waiting", \
      .summary = "List the open polls in which a member has not voted yet", \
      .details = "Shows only open polls that have the member on their roll, and no ballot of the " \
                 "member. Imported polls are left out.", \
      .items = fields_of_poll_waiting_item, .example = "{'member': 'bob'}") \
    Q(tally, TALLY, "tally", .path = "polls/{poll}/tally", \
      .example = "{'poll': 'lunch', 'question': 'pizza'}")

#define POLL_ITEMS(I) I(poll_waiting, POLL_WAITING_ITEM)

#define POLL_CLOSED(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(by, WORD, REQUIRED, 0, 0, "deadline, settled, chair or cancelled") \
    F(decisions, LIST, REQUIRED, 0, 0, "The outcome of each question")

#define POLL_OPENED(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title") \
    F(closes_at, TIME, REQUIRED, 0, 0, "When it closes")

#define POLL_EXTENDED(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title") \
    F(closes_at, TIME, REQUIRED, 0, 0, "When it closes now") \
    F(by, ID, REQUIRED, 0, 0, "The member who extended it")

#define OPTION_WITHDRAWN(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(question, ID, REQUIRED, 0, 0, "Its question") \
    F(option, ID, REQUIRED, 0, 0, "The option") \
    F(by, ID, REQUIRED, 0, 0, "The member who withdrew it")

#define DECISION_STATED(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(question, ID, REQUIRED, 0, 0, "Its question") \
    F(by, ID, REQUIRED, 0, 0, "The statement's author")

#define POLL_EVENTS(E) \
    E(decision_stated, DECISION_STATED, "decision.stated", "an outcome has a new statement") \
    E(option_withdrawn, OPTION_WITHDRAWN, "option.withdrawn", "an option can no longer win") \
    E(poll_extended, POLL_EXTENDED, "poll.extended", "an open poll has a new deadline") \
    E(poll_closed, POLL_CLOSED, "poll.closed", "a poll was closed or cancelled") \
    E(poll_opened, POLL_OPENED, "poll.opened", "a poll was opened")

POLL_COMMANDS(SCHEMA_BODY)
POLL_QUERIES(SCHEMA_PARAMS)
POLL_ITEMS(SCHEMA_ITEM)
POLL_EVENTS(SCHEMA_EVENT)

#endif
