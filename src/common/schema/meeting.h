/* Meetings: commands, queries and events. See schema.h.
 *
 * A repeated meeting has one id, and one thread for its notes (meeting/ID). Times are in UTC,
 * except `local`. An occurrence is identified by its originally scheduled day in the meeting's time
 * zone. `sequence` counts the changes from 0, like SEQUENCE in iCalendar.
 */
#ifndef SCHEMA_MEETING_H
#define SCHEMA_MEETING_H

#include "common/schema/schema.h"

#define MEETING_OFTEN \
    "weekly, fortnightly, monthly, monthly-weekday, monthly-last-weekday, quarterly"
#define MEETING_REPEATS MEETING_OFTEN ", yearly or never"

/* The last fields of meeting.call and meeting.update, from state machine version 5 on. */
#define MEETING_ZONE(F) \
    F(zone, MAP, OPTIONAL, 0, 0, "Its time zone") \
    F(local, TIME, OPTIONAL, 1, UINT64_MAX, \
      "`at` plus the zone's offset; only needed for a local time that clocks skip on that day")

#define MEETING_CALL(F) \
    F(id, NEW_ID, REQUIRED, 0, 0, "The meeting's id") \
    F(title, TEXT, REQUIRED, 1, LIMIT_TITLE_BYTES, "Its title") \
    F(at, TIME, REQUIRED, 1, UINT64_MAX, "When it begins") \
    F(for_ms, NUMBER, REQUIRED, 1, LIMIT_MEETING_MS, "How long it lasts") \
    F(repeat, WORD, OPTIONAL, 0, 0, MEETING_REPEATS) \
    F(place, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "Where it is: an address or a link") \
    F(agenda, LIST, OPTIONAL, 0, LIMIT_AGENDA, \
      "Topics: proposal/ID, poll/ID, decision/POLL/QUESTION, meeting/ID, or a text") \
    MEETING_ZONE(F) \
    F(group, TEXT, OPTIONAL, 1, LIMIT_LABEL_BYTES, "The group that meets, under a constitution")

#define MEETING_CANCEL(F) \
    F(id, ID, REQUIRED, 0, 0, "The meeting") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, stored in the log")

#define MEETING_UPDATE(F) \
    F(id, ID, REQUIRED, 0, 0, "The meeting") \
    F(title, TEXT, OPTIONAL, 1, LIMIT_TITLE_BYTES, "The new title") \
    F(at, TIME, OPTIONAL, 1, UINT64_MAX, "When it begins") \
    F(for_ms, NUMBER, OPTIONAL, 1, LIMIT_MEETING_MS, "How long it lasts") \
    F(repeat, WORD, OPTIONAL, 0, 0, MEETING_REPEATS) \
    F(place, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "Where it is: an address or a link") \
    F(agenda, LIST, OPTIONAL, 0, LIMIT_AGENDA, "All its topics, as in meeting.call") \
    MEETING_ZONE(F)

#define MEETING_SET_OCCURRENCE(F) \
    F(id, ID, REQUIRED, 0, 0, "The meeting") \
    F(day, TEXT, REQUIRED, 1, LIMIT_ID_BYTES, \
      "The regular day of the occurrence in the meeting's time zone, such as 2027-01-14") \
    F(status, WORD, REQUIRED, 0, 0, "cancelled, moved or regular") \
    F(at, TIME, OPTIONAL, 1, UINT64_MAX, "When it begins, if it is moved") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "Why it is cancelled or moved")

#define MEETING_COMMANDS(C) \
    C(meeting_call, MEETING_CALL, "meeting.call", STATE_VERSION_4, CHAIRS, \
      .summary = "Call a meeting", \
      .details = "`at` must be later than log time, and at most 100 years ahead. A monthly " \
                 "or quarterly meeting begins on a day from 1 to 28, and a yearly one not on 29 " \
                 "February. A topic that begins with `proposal/`, `poll/`, `decision/` or " \
                 "`meeting/` must exist. `group`, `quarterly`, `yearly`, `zone` and `local` need " \
                 "state machine version 5: see [time zones](../guides/MEETINGS.md#time-zones). " \
                 "Version 6 adds [more repetitions](../guides/MEETINGS.md#repetition).", \
      .example = "{'id': 'retreat', 'title': 'Retreat', 'at': 1800000000000, 'for_ms': 7200000, " \
                 "'agenda': ['proposal/P-001', 'Holidays']}") \
    C(meeting_cancel, MEETING_CANCEL, "meeting.cancel", STATE_VERSION_4, CHAIRS, \
      .summary = "Cancel a meeting and all its repetitions", \
      .details = "A meeting that is over cannot be cancelled.", \
      .example = "{'id': 'weekly', 'reason': 'Summer break'}", .done = "cancelled meeting {id}") \
    C(meeting_set_occurrence, MEETING_SET_OCCURRENCE, "meeting.set-occurrence", STATE_VERSION_5, \
      CHAIRS, .summary = "Cancel, move or restore one occurrence of a meeting that repeats", \
      .details = "The occurrence must not have ended: see " \
                 "[single occurrences](../guides/MEETINGS.md#single-occurrences).", \
      .example = "{'id': 'weekly', 'day': '2027-01-14', 'status': 'cancelled'}") \
    C(meeting_update, MEETING_UPDATE, "meeting.update", STATE_VERSION_4, CHAIRS, \
      .summary = "Change a meeting that is not over", \
      .details = "At least one field besides `id` is needed. A new `at` is the beginning of the " \
                 "first occurrence. Without it, another `repeat` counts from the occurrence " \
                 "that is running or comes next. So does a `zone` with another name. A `zone` " \
                 "with the same name renews the offsets, and the meeting keeps its local time.", \
      .example = "{'id': 'weekly', 'agenda': ['Holidays', 'proposal/P-001']}")

#define MEETING_GET(F) F(id, ID, REQUIRED, 0, 0, "The meeting")

#define MEETING_LIST(F) \
    F(after, ID, OPTIONAL, 0, 0, "Start after this meeting") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items") \
    F(coming, FLAG, OPTIONAL, 0, 0, \
      "Only meetings that are running or will begin, the soonest first") \
    F(from, TIME, OPTIONAL, 0, 0, "In the order by id: omit those planned to end before this") \
    F(since, TIME, OPTIONAL, 0, 0, "Only meetings that end from this time on; implies `recent`") \
    F(recent, FLAG, OPTIONAL, 0, 0, "The meetings that end last first; ignored with `coming`")

#define MEETING_OCCURRENCES(F) \
    F(id, ID, REQUIRED, 0, 0, "The meeting") \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after this day, such as 2027-01-14") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define MEETING_QUERIES(Q) \
    Q(meeting_get, MEETING_GET, "meeting.get", .path = "meetings/{id}", \
      .example = "{'id': 'weekly'}") \
    Q(meeting_list, MEETING_LIST, "meeting.list", .path = "meetings", .details = "By id.", \
      .example = "{'coming': true}") \
    Q(meeting_occurrences, MEETING_OCCURRENCES, "meeting.occurrences", \
      .path = "meetings/{id}/occurrences", \
      .details = \
          "The occurrences that have not ended, also cancelled ones, by their regular days, up " \
          "to 100 years ahead. There are none if the meeting is cancelled or does not repeat.", \
      .example = "{'id': 'weekly', 'limit': 10}")

#define MEETING_CALLED_EVENT(F) \
    F(meeting, ID, REQUIRED, 0, 0, "The meeting") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title") \
    F(at, TIME, REQUIRED, 0, 0, "When it begins") \
    F(for_ms, NUMBER, REQUIRED, 0, 0, "How long it lasts") \
    F(repeat, WORD, REQUIRED, 0, 0, MEETING_REPEATS) \
    F(author, ID, REQUIRED, 0, 0, "The member who called it")

#define MEETING_CHANGED_EVENT(F) \
    F(meeting, ID, REQUIRED, 0, 0, "The meeting") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title") \
    F(at, TIME, REQUIRED, 0, 0, "When it begins") \
    F(for_ms, NUMBER, REQUIRED, 0, 0, "How long it lasts") \
    F(repeat, WORD, REQUIRED, 0, 0, MEETING_REPEATS) \
    F(author, ID, REQUIRED, 0, 0, "The member who changed it") \
    F(sequence, NUMBER, REQUIRED, 0, 0, "The number of its changes")

#define MEETING_CANCELLED_EVENT(F) \
    F(meeting, ID, REQUIRED, 0, 0, "The meeting") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title") \
    F(reason, TEXT, REQUIRED, 0, 0, "The reason, or empty") \
    F(author, ID, REQUIRED, 0, 0, "The member who cancelled it")

#define MEETING_OCCURRENCE_EVENT(F) \
    F(meeting, ID, REQUIRED, 0, 0, "The meeting") \
    F(title, TEXT, REQUIRED, 0, 0, "Its title") \
    F(day, TEXT, REQUIRED, 0, 0, "The regular day of the occurrence") \
    F(status, WORD, REQUIRED, 0, 0, "cancelled, moved or regular") \
    F(at, TIME, REQUIRED, 0, 0, "When it begins, or would have begun") \
    F(reason, TEXT, REQUIRED, 0, 0, "The reason, or empty") \
    F(author, ID, REQUIRED, 0, 0, "The member who changed it") \
    F(sequence, NUMBER, REQUIRED, 0, 0, "The number of the meeting's changes")

#define MEETING_EVENTS(E) \
    E(meeting_called, MEETING_CALLED_EVENT, "meeting.called", "a meeting was called") \
    E(meeting_changed, MEETING_CHANGED_EVENT, "meeting.changed", "a meeting was changed") \
    E(meeting_cancelled, MEETING_CANCELLED_EVENT, "meeting.cancelled", "a meeting was cancelled") \
    E(meeting_occurrence_set, MEETING_OCCURRENCE_EVENT, "meeting.occurrence", \
      "one occurrence of a meeting was cancelled, moved or restored")

MEETING_COMMANDS(SCHEMA_BODY)
MEETING_QUERIES(SCHEMA_PARAMS)
MEETING_EVENTS(SCHEMA_EVENT)

#endif
