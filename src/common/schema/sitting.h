/* Sittings, which are the records of single occurrences of meetings: the command, the queries and
 * the event. See schema.h. */
#ifndef SCHEMA_SITTING_H
#define SCHEMA_SITTING_H

#include "common/schema/schema.h"

#define MEETING_ATTEND(F) \
    F(id, ID, REQUIRED, 0, 0, "The meeting") \
    F(leave, FLAG, OPTIONAL, 0, 0, "You leave the meeting")

#define MEETING_ITEM(F) \
    F(id, ID, REQUIRED, 0, 0, "The meeting") \
    F(proposal, ID, REQUIRED, 0, 0, "The item")

#define MEETING_CLOSE(F) \
    F(id, ID, REQUIRED, 0, 0, "The meeting") \
    F(resume_at, TIME, OPTIONAL, 0, 0, "Adjourn: when the continuation begins")

#define MEETING_WRITE_MINUTES(F) \
    F(id, ID, REQUIRED, 0, 0, "The meeting") \
    F(at, TIME, REQUIRED, 1, UINT64_MAX, "When the occurrence began") \
    F(text, PROSE, REQUIRED, 1, LIMIT_PROPOSAL_BODY_BYTES, "The whole text, in Markdown") \
    F(base, NUMBER, OPTIONAL, 0, UINT32_MAX, "The latest revision, if there is one")

#define SITTING_COMMANDS(C) \
    C(meeting_attend, MEETING_ATTEND, "meeting.attend", STATE_VERSION_5, MEMBERS, \
      .summary = "Say that you are at a meeting, or that you leave it", \
      .details = "Only under a constitution, for the occurrence that is running or begins " \
                 "within 30 minutes. Until you leave, you count as `present` in its votes. A " \
                 "member can arrive 32 times in 24 hours. Saying the same again changes nothing.", \
      .example = "{'id': 'weekly'}") \
    C(meeting_close, MEETING_CLOSE, "meeting.close", STATE_VERSION_6, MEMBERS, \
      .summary = "Close or adjourn a running meeting", \
      .details = "For a holder of `preside` who is present. Open votes run their time, and " \
                 "unfinished items come first at the next meeting.", \
      .example = "{'id': 'weekly'}") \
    C(meeting_open_vote, MEETING_ITEM, "meeting.open-vote", STATE_VERSION_6, MEMBERS, \
      .summary = "End the debate on the item that has the floor, and open its vote", \
      .details = "For the member who presides over the item.", \
      .example = "{'id': 'weekly', 'proposal': 'P-001'}") \
    C(meeting_take_up, MEETING_ITEM, "meeting.take-up", STATE_VERSION_6, MEMBERS, \
      .summary = "Give the floor to an item that waits for the meeting", \
      .details = "For the member who presides over the item.", \
      .example = "{'id': 'weekly', 'proposal': 'P-001'}") \
    C(meeting_write_minutes, MEETING_WRITE_MINUTES, "meeting.write-minutes", STATE_VERSION_6, \
      CHAIRS, .summary = "Write or correct the minutes of an occurrence that has begun", \
      .details = "Only under a constitution: see [minutes](../guides/MEETINGS.md#minutes).", \
      .example = "{'id': 'weekly', 'at': 1800000000000, 'text': 'Noor came as a guest.'}")

#define SITTING_NAMED(F) \
    F(id, ID, REQUIRED, 0, 0, "The meeting") \
    F(at, TIME, OPTIONAL, 0, 0, "When the occurrence begins (default: the current or last one)")

#define MEETING_SITTING(F) \
    SITTING_NAMED(F) \
    F(member, ID, OPTIONAL, 0, 0, "Also say what this member may do in a presided meeting")

#define MEETING_ATTENDANCE(F) \
    SITTING_NAMED(F) \
    F(member, ID, OPTIONAL, 0, 0, "Only this member") \
    F(after, ID, OPTIONAL, 0, 0, "Start after this member") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define MEETING_ATTENDANCE_ITEM(F) \
    F(id, ID, REQUIRED, 0, 0, "The member") \
    F(name, TEXT, REQUIRED, 0, 0, "The member's name") \
    F(arrived, TIME, REQUIRED, 0, 0, "When the member first arrived") \
    F(left, TIME, REQUIRED, 0, 0, "When the member left, or 0")

#define MEETING_BUSINESS(F) \
    SITTING_NAMED(F) \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after the item with this number") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define MEETING_BUSINESS_ITEM(F) \
    F(id, TEXT, REQUIRED, 0, 0, "The number of the item, from 1") \
    F(time, TIME, REQUIRED, 0, 0, "When the discussion began, or the poll opened") \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal") \
    F(revision, NUMBER, REQUIRED, 0, 0, "Its revision then") \
    F(step, NUMBER, REQUIRED, 0, 0, "The number of the step in proposal.steps") \
    F(poll, ID, REQUIRED, 0, 0, "The poll of a vote; empty for a discussion") \
    F(title, TEXT, REQUIRED, 0, 0, "The title of that revision")

#define MEETING_SITTINGS(F) \
    F(id, ID, REQUIRED, 0, 0, "The meeting") \
    F(held, FLAG, OPTIONAL, 0, 0, "All that have begun, also those without a record") \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after the item with this id") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define MEETING_SITTINGS_ITEM(F) \
    F(id, TEXT, REQUIRED, 0, 0, "`at` in digits") \
    F(at, TIME, REQUIRED, 0, 0, "When the occurrence began") \
    F(attended, NUMBER, REQUIRED, 0, 0, "How many members came") \
    F(business, NUMBER, REQUIRED, 0, 0, "How many discussions and votes began")

#define SITTING_QUERIES(Q) \
    Q(meeting_attendance, MEETING_ATTENDANCE, "meeting.attendance", \
      .path = "meetings/{id}/attendance", .summary = "List who has come to a meeting", \
      .details = "In the order of their admission.", .items = fields_of_meeting_attendance_item, \
      .example = "{'id': 'weekly'}") \
    Q(meeting_business, MEETING_BUSINESS, "meeting.business", .path = "meetings/{id}/business", \
      .summary = "List the discussions and votes that began in a meeting", \
      .items = fields_of_meeting_business_item, .example = "{'id': 'weekly'}") \
    Q(meeting_revisions, MEETING_BUSINESS, "meeting.revisions", .path = "meetings/{id}/revisions", \
      .details = "The written minutes of an occurrence, the latest revision first.", \
      .example = "{'id': 'weekly'}") \
    Q(meeting_sitting, MEETING_SITTING, "meeting.sitting", .path = "meetings/{id}/sitting", \
      .details = "One occurrence, with its attendance in numbers and the proposals that wait for " \
                 "it. An earlier one is known only if `meeting.sittings` lists it.", \
      .example = "{'id': 'weekly'}") \
    Q(meeting_sittings, MEETING_SITTINGS, "meeting.sittings", .path = "meetings/{id}/sittings", \
      .summary = "List the occurrences of a meeting that have minutes", \
      .details = "The latest comes first.", .items = fields_of_meeting_sittings_item, \
      .example = "{'id': 'weekly'}")

#define SITTING_ITEMS(I) \
    I(meeting_attendance, MEETING_ATTENDANCE_ITEM) \
    I(meeting_business, MEETING_BUSINESS_ITEM) \
    I(meeting_sittings, MEETING_SITTINGS_ITEM)

#define MEETING_ATTENDANCE_EVENT(F) \
    F(meeting, ID, REQUIRED, 0, 0, "The meeting") \
    F(at, TIME, REQUIRED, 0, 0, "When the occurrence begins") \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(left, FLAG, REQUIRED, 0, 0, "Whether the member has left") \
    F(present, NUMBER, REQUIRED, 0, 0, "How many members are present now")

#define MEETING_FLOOR_EVENT(F) \
    F(meeting, ID, REQUIRED, 0, 0, "The meeting") \
    F(at, TIME, REQUIRED, 0, 0, "When the occurrence began") \
    F(proposal, ID, REQUIRED, 0, 0, "The item") \
    F(state, TEXT, REQUIRED, 0, 0, "taken, voting or carried") \
    F(author, ID, REQUIRED, 0, 0, "The presiding member; empty if nobody acted")

#define MEETING_CLOSED_EVENT(F) \
    F(meeting, ID, REQUIRED, 0, 0, "The meeting") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title") \
    F(at, TIME, REQUIRED, 0, 0, "When the occurrence began") \
    F(resume_at, TIME, REQUIRED, 0, 0, "When its continuation begins, or 0") \
    F(author, ID, REQUIRED, 0, 0, "The presiding member")

#define MEETING_MINUTES_EVENT(F) \
    F(meeting, ID, REQUIRED, 0, 0, "The meeting") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title") \
    F(at, TIME, REQUIRED, 0, 0, "When the occurrence began") \
    F(revision, NUMBER, REQUIRED, 0, 0, "The revision, from 1") \
    F(author, ID, REQUIRED, 0, 0, "The member who wrote it")

#define SITTING_EVENTS(E) \
    E(meeting_minutes, MEETING_MINUTES_EVENT, "meeting.minutes", \
      "the minutes of a meeting were written or corrected") \
    E(meeting_attendance, MEETING_ATTENDANCE_EVENT, "meeting.attendance", \
      "a member arrived at a meeting, or left it") \
    E(meeting_closed, MEETING_CLOSED_EVENT, "meeting.closed", \
      "the presiding member closed or adjourned a meeting") \
    E(meeting_floor, MEETING_FLOOR_EVENT, "meeting.floor", \
      "an item got the floor, was put to the vote, or was left to the next meeting")

SITTING_COMMANDS(SCHEMA_BODY)
SITTING_QUERIES(SCHEMA_PARAMS)
SITTING_ITEMS(SCHEMA_ITEM)
SITTING_EVENTS(SCHEMA_EVENT)

#endif
