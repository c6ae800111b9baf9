/* Leaving, and departures that officers record: commands, queries and events. See schema.h. */
#ifndef SCHEMA_DEPARTURE_H
#define SCHEMA_DEPARTURE_H

#include "common/schema/schema.h"

#define MEMBER_LEAVE(F) \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, which all members can read")

#define DEPARTURE_OBJECT(F) \
    F(id, ID, REQUIRED, 0, 0, "The member") \
    MEMBER_LEAVE(F)

#define DEPARTURE_RECORD(F) \
    F(id, ID, REQUIRED, 0, 0, "The member") \
    F(reason, TEXT, REQUIRED, 1, LIMIT_TITLE_BYTES, "How you know. All members can read it")

#define DEPARTURE_COMMANDS(C) \
    C(departure_object, DEPARTURE_OBJECT, "departure.object", STATE_VERSION_6, MEMBERS, \
      .summary = "Object to a recorded departure, also to your own", \
      .details = "The member stays, and officers cannot record it again for 365 days. To put " \
                 "it to a vote, submit a proposal on the track that removes members, or one " \
                 "with the effect `member.revoke`.", \
      .example = "{'id': 'bob'}", \
      .done = "{id} stays. For a vote on it, see `conclave departure object --help`") \
    C(departure_record, DEPARTURE_RECORD, "departure.record", STATE_VERSION_6, MEMBERS, \
      .summary = "Record that a member has left (power depart)", \
      .details = "A second officer must do so within 7 days. The member is retired 14 days " \
                 "later, if nobody objects and both still have the power. In 60 days an " \
                 "officer records at most a fifth of the active members (3 to 400).", \
      .example = "{'id': 'bob', 'reason': 'moved abroad'}", \
      .done = "recorded that {id} has left: it takes two officers, then 14 days unopposed") \
    C(member_leave, MEMBER_LEAVE, "member.leave", STATE_VERSION_6, KEY_HOLDERS, \
      .summary = "End your own membership", \
      .details = "An active member is retired. An applicant or a suspended member is revoked. " \
                 "Refused for the last chair, the last active member who has joined, and " \
                 "while the author's recovery can be stopped.", \
      .example = "{'reason': 'moving abroad'}")

#define DEPARTURE_LIST(F) \
    F(after, ID, OPTIONAL, 0, 0, "Start after this member") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items") \
    F(member, ID, OPTIONAL, 0, 0, "Only the departure of this member")

#define DEPARTURE_LIST_ITEM(F) \
    F(id, ID, REQUIRED, 0, 0, "The member") \
    F(state, WORD, REQUIRED, 0, 0, "confirming, waiting or objected") \
    F(until, TIME, REQUIRED, 0, 0, "When this state ends") \
    F(officer, ID, REQUIRED, 0, 0, "The first officer") \
    F(second, ID, REQUIRED, 0, 0, "The second officer, or empty") \
    F(objector, ID, REQUIRED, 0, 0, "The member who objected, or empty")

#define DEPARTURE_QUERIES(Q) \
    Q(departure_list, DEPARTURE_LIST, "departure.list", .path = "departures", \
      .summary = "List the departures that are under way or were objected to", \
      .items = fields_of_departure_list_item, .example = "{'member': 'bob'}")

#define DEPARTURE_ITEMS(I) I(departure_list, DEPARTURE_LIST_ITEM)

#define DEPARTURE_CHANGED(F) \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(change, WORD, REQUIRED, 0, 0, "confirming, waiting, objected, lapsed or departed") \
    F(until, TIME, REQUIRED, 0, 0, "When the new state ends, or 0")

#define DEPARTURE_EVENTS(E) \
    E(departure_changed, DEPARTURE_CHANGED, "departure.changed", \
      "a recorded departure began, went on or ended")

DEPARTURE_COMMANDS(SCHEMA_BODY)
DEPARTURE_QUERIES(SCHEMA_PARAMS)
DEPARTURE_ITEMS(SCHEMA_ITEM)
DEPARTURE_EVENTS(SCHEMA_EVENT)

#endif
