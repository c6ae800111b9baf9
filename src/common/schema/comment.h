/* Comments: commands, queries and events. See schema.h. */
#ifndef SCHEMA_COMMENT_H
#define SCHEMA_COMMENT_H

#include "common/schema/schema.h"

#define COMMENT_ACKNOWLEDGE(F) F(comment, NUMBER, REQUIRED, 0, 0, "The comment")

#define COMMENT_ADD(F) \
    F(on, TEXT, REQUIRED, 0, 0, \
      "Its subject: proposal/ID, poll/ID, decision/POLL/QUESTION or meeting/ID") \
    F(body, PROSE, REQUIRED, 1, LIMIT_COMMENT_BYTES, "The text, in Markdown") \
    F(kind, WORD, OPTIONAL, 0, 0, "comment, question, suggestion or concern") \
    F(reply_to, NUMBER, OPTIONAL, 0, 0, "The comment that it answers, on the same subject") \
    F(voter, ID, OPTIONAL, 0, 0, "On a poll: the voter whose reasons it answers")

#define COMMENT_EDIT(F) \
    F(comment, NUMBER, REQUIRED, 0, 0, "The comment") \
    F(body, PROSE, REQUIRED, 1, LIMIT_COMMENT_BYTES, "The new text")

#define COMMENT_HIDE(F) \
    F(comment, NUMBER, REQUIRED, 0, 0, "The comment") \
    F(reason, PROSE, REQUIRED, 1, LIMIT_RATIONALE_BYTES, "The reason, which everybody can read")

#define COMMENT_REOPEN(F) F(comment, NUMBER, REQUIRED, 0, 0, "The question or concern")

#define COMMENT_RESOLVE(F) F(comment, NUMBER, REQUIRED, 0, 0, "The question or concern")

#define COMMENT_UNHIDE(F) F(comment, NUMBER, REQUIRED, 0, 0, "The comment")

#define COMMENT_COMMANDS(C) \
    C(comment_acknowledge, COMMENT_ACKNOWLEDGE, "comment.acknowledge", STATE_VERSION_4, \
      CONTRIBUTORS, .summary = "Remove a comment from your to-do list without an answer", \
      .details = "An open concern about your proposal stays on the list until it is resolved.", \
      .example = "{'comment': 1}", .done = "acknowledged comment {comment}") \
    C(comment_add, COMMENT_ADD, "comment.add", STATE_VERSION_4, CONTRIBUTORS, \
      .summary = "Comment on a proposal, poll, decision or meeting", \
      .details = "The default kind is `comment`. `@id` in the text mentions a member, from " \
                 "version 5 on in any letter case.", \
      .example = "{'on': 'proposal/P-001', 'kind': 'question', 'body': 'Who pays, @bob?'}") \
    C(comment_edit, COMMENT_EDIT, "comment.edit", STATE_VERSION_4, CONTRIBUTORS, \
      .summary = "Change the text of your comment", \
      .details = "Only the author may do this. Earlier texts stay readable.", \
      .example = "{'comment': 1, 'body': 'Who pays for it?'}") \
    C(comment_hide, COMMENT_HIDE, "comment.hide", STATE_VERSION_4, CHAIRS, \
      .summary = "Hide the text of a comment", \
      .details = "Readers see who hid it, when and why, and the text on request. A hidden " \
                 "question or concern is not open, except a concern under a constitution.", \
      .example = "{'comment': 1, 'reason': 'Names a private person'}", \
      .done = "hid comment {comment}") \
    C(comment_reopen, COMMENT_REOPEN, "comment.reopen", STATE_VERSION_4, EDITORS, \
      .summary = "Open a resolved question or concern again", .example = "{'comment': 2}", \
      .done = "comment {comment} is open again") \
    C(comment_resolve, COMMENT_RESOLVE, "comment.resolve", STATE_VERSION_4, EDITORS, \
      .summary = "Resolve a question or concern", .example = "{'comment': 1}", \
      .done = "resolved comment {comment}") \
    C(comment_unhide, COMMENT_UNHIDE, "comment.unhide", STATE_VERSION_4, CHAIRS, \
      .summary = "Show a hidden comment again", .example = "{'comment': 3}", \
      .done = "comment {comment} is visible again")

#define COMMENT_COUNT(F) F(on, TEXT, REQUIRED, 0, 0, "The subject, such as proposal/P-001")

#define COMMENT_GET(F) \
    F(comment, NUMBER, REQUIRED, 0, 0, "The comment") \
    F(hidden, FLAG, OPTIONAL, 0, 0, "Also answer hidden texts") \
    F(warnings, FLAG, OPTIONAL, 0, 0, "Also answer which mentions reach nobody")

#define COMMENT_LIST(F) \
    F(on, TEXT, REQUIRED, 0, 0, "The subject, such as proposal/P-001") \
    F(after, NUMBER, OPTIONAL, 0, 0, "Start after this comment") \
    F(since, TIME, OPTIONAL, 0, 0, "Only comments from this time on") \
    F(last, NUMBER, OPTIONAL, 0, 0, "Only this many of the latest comments") \
    F(open, FLAG, OPTIONAL, 0, 0, "Only open questions and concerns") \
    F(hidden, FLAG, OPTIONAL, 0, 0, "Also answer hidden texts") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define COMMENT_THREADS(F) \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after this subject") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define COMMENT_THREADS_ITEM(F) \
    F(on, TEXT, REQUIRED, 0, 0, "The subject, such as proposal/P-001") \
    F(questions, NUMBER, REQUIRED, 0, 0, "Its open questions") \
    F(concerns, NUMBER, REQUIRED, 0, 0, "Its open concerns") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title")

#define COMMENT_QUERIES(Q) \
    Q(comment_count, COMMENT_COUNT, "comment.count", .path = "comments/count", \
      .example = "{'on': 'proposal/P-001'}") \
    Q(comment_get, COMMENT_GET, "comment.get", .path = "comments/{comment}", \
      .example = "{'comment': 1}") \
    Q(comment_list, COMMENT_LIST, "comment.list", .path = "comments", \
      .details = "The thread of a subject, in the order of the comments' numbers.", \
      .example = "{'on': 'proposal/P-001', 'open': true}") \
    Q(comment_threads, COMMENT_THREADS, "comment.threads", .path = "comments/threads", \
      .summary = "List the subjects with open questions or concerns", \
      .items = fields_of_comment_threads_item, .example = "{}")

#define COMMENT_ITEMS(I) I(comment_threads, COMMENT_THREADS_ITEM)

#define COMMENT_ADDED(F) \
    F(comment, NUMBER, REQUIRED, 0, 0, "Its number") \
    F(on, TEXT, REQUIRED, 0, 0, "Its subject, such as proposal/P-001") \
    F(author, ID, REQUIRED, 0, 0, "Its author") \
    F(kind, WORD, REQUIRED, 0, 0, "comment, question, suggestion or concern") \
    F(reply_to, NUMBER, REQUIRED, 0, 0, "The comment that it answers, or 0") \
    F(mentions, LIST, REQUIRED, 0, 0, "The members that it mentions")

#define COMMENT_CHANGED(F) \
    F(comment, NUMBER, REQUIRED, 0, 0, "Its number") \
    F(on, TEXT, REQUIRED, 0, 0, "Its subject, such as proposal/P-001") \
    F(author, ID, REQUIRED, 0, 0, "Its author") \
    F(kind, WORD, REQUIRED, 0, 0, "comment, question, suggestion or concern") \
    F(change, WORD, REQUIRED, 0, 0, "edited, hidden, unhidden, resolved or reopened") \
    F(by, ID, REQUIRED, 0, 0, "The member who changed it") \
    F(mentions, LIST, REQUIRED, 0, 0, "The members that it mentions")

#define COMMENT_EVENTS(E) \
    E(comment_added, COMMENT_ADDED, "comment.added", "a member commented") \
    E(comment_changed, COMMENT_CHANGED, "comment.changed", "a comment or its state changed")

COMMENT_COMMANDS(SCHEMA_BODY)
COMMENT_QUERIES(SCHEMA_PARAMS)
COMMENT_ITEMS(SCHEMA_ITEM)
COMMENT_EVENTS(SCHEMA_EVENT)

#endif
