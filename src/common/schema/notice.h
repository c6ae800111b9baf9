/* Notices to all members: commands, queries and events. See schema.h. */
#ifndef SCHEMA_NOTICE_H
#define SCHEMA_NOTICE_H

#include "common/schema/schema.h"

#define NOTICE_ACKNOWLEDGE(F) \
    F(through, NUMBER, REQUIRED, 1, 0, "The number of the latest notice that you have read")

#define NOTICE_COMMANDS(C) \
    C(notice_acknowledge, NOTICE_ACKNOWLEDGE, "notice.acknowledge", STATE_VERSION_5, MEMBERS, \
      .summary = "Mark notices as read", .example = "{'through': 1}")

#define NOTICE_LIST(F) \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after the notice with this number") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items") \
    F(unread, ID, OPTIONAL, 0, 0, "Only notices that this member has not read") \
    F(recent, FLAG, OPTIONAL, 0, 0, "The newest first")

#define NOTICE_QUERIES(Q) \
    Q(notice_list, NOTICE_LIST, "notice.list", .path = "notices", \
      .details = "The oldest comes first.", .example = "{'unread': 'bob'}")

#define NOTICE_KINDS \
    "constitution, amendment, call, effect, term, restore, act, manager, dispute, renewal, cap, " \
    "absence, election, not_enacted, outage, upgrade or departure"

#define NOTICE_ADDED(F) \
    F(notice, NUMBER, REQUIRED, 0, 0, "Its number, from 1") \
    F(kind, WORD, REQUIRED, 0, 0, NOTICE_KINDS) \
    F(by, ID, REQUIRED, 0, 0, "The member who acted, or empty") \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal that it is about, or empty") \
    F(command, TEXT, REQUIRED, 0, 0, "The kind of command that was run, or empty")

#define NOTICE_EVENTS(E) E(notice_added, NOTICE_ADDED, "notice.added", "there is a new notice")

NOTICE_COMMANDS(SCHEMA_BODY)
NOTICE_QUERIES(SCHEMA_PARAMS)
NOTICE_EVENTS(SCHEMA_EVENT)

#endif
