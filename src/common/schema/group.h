/* Groups of a constitution: commands, queries and events. See schema.h. */
#ifndef SCHEMA_GROUP_H
#define SCHEMA_GROUP_H

#include "common/schema/schema.h"

#define GROUP_ADD(F) \
    F(group, TEXT, REQUIRED, 1, LIMIT_LABEL_BYTES, "The group") \
    F(members, LIST, REQUIRED, 1, LIMIT_NAMED_MEMBERS, "The new holders") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, for the notice")

#define GROUP_REMOVE(F) \
    F(group, TEXT, REQUIRED, 1, LIMIT_LABEL_BYTES, "The group") \
    F(members, LIST, OPTIONAL, 1, LIMIT_NAMED_MEMBERS, "The holders who leave") \
    F(all, FLAG, OPTIONAL, 0, 0, "All holders leave") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, for the notice")

#define GROUP_CALL_ELECTION(F) \
    F(group, TEXT, REQUIRED, 1, LIMIT_LABEL_BYTES, "The group") \
    F(seats, WORD, REQUIRED, 0, 0, "vacant or all") \
    F(term, WORD, REQUIRED, 0, 0, "rest or whole")

#define GROUP_PAUSE(F) F(group, TEXT, REQUIRED, 1, LIMIT_LABEL_BYTES, "The group")

#define GROUP_COMMANDS(C) \
    C(group_add, GROUP_ADD, "group.add", STATE_VERSION_5, MEMBERS, \
      .summary = "Add members to a group", \
      .details = "A vacant seat is filled only for the rest of its term.", \
      .example = "{'group': 'architects', 'members': ['bob']}") \
    C(group_call_election, GROUP_CALL_ELECTION, "group.call-election", STATE_VERSION_6, MEMBERS, \
      .summary = "Call an election", .details = "Possible only as an effect.", \
      .example = "{'group': 'council', 'seats': 'all', 'term': 'rest'}") \
    C(group_elect, GROUP_ADD, "group.elect", STATE_VERSION_5, MEMBERS, \
      .summary = "Give members a new term in a group", \
      .details = "Possible only as a fixed effect of a track.", \
      .example = "{'group': 'council', 'members': ['bob']}") \
    C(group_pause, GROUP_PAUSE, "group.pause", STATE_VERSION_5, MEMBERS, \
      .summary = "Become inactive in a group, until you return", \
      .details = "The group needs `pause`. You keep your seat, but have no vote and no power.", \
      .example = "{'group': 'core'}", .done = "you are now inactive in {group}") \
    C(group_return, GROUP_PAUSE, "group.return", STATE_VERSION_5, MEMBERS, \
      .summary = "Become active in a group again", \
      .details = "The group needs `pause`. Polls that are open keep their voters.", \
      .example = "{'group': 'core'}", .done = "you are active in {group} again") \
    C(group_remove, GROUP_REMOVE, "group.remove", STATE_VERSION_5, KEY_HOLDERS, \
      .summary = "Remove members from a group", \
      .details = "Needs `members` or `all`. Holders can always remove themselves.", \
      .example = "{'group': 'architects', 'members': ['bob']}")

#define GROUP_GET(F) F(group, TEXT, REQUIRED, 1, LIMIT_LABEL_BYTES, "The group")

#define GROUP_HOLDERS(F) \
    F(group, TEXT, REQUIRED, 1, LIMIT_LABEL_BYTES, "The group") \
    F(after, ID, OPTIONAL, 0, 0, "Start after this member") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define GROUP_LIST(F) \
    F(after, TEXT, OPTIONAL, 0, LIMIT_LABEL_BYTES, "Start after this group") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define GROUP_QUERIES(Q) \
    Q(group_get, GROUP_GET, "group.get", .path = "groups/{group}", \
      .example = "{'group': 'council'}") \
    Q(group_holders, GROUP_HOLDERS, "group.holders", .path = "groups/{group}/holders", \
      .details = "In the order of their admission.", .example = "{'group': 'council'}") \
    Q(group_list, GROUP_LIST, "group.list", .path = "groups", \
      .details = "By name. Without a constitution, the classes and roles that members have.", \
      .example = "{'limit': 5}")

#define GROUP_CHANGED(F) \
    F(group, TEXT, REQUIRED, 0, 0, "The group") \
    F(member, ID, REQUIRED, 0, 0, "The member") \
    F(change, WORD, REQUIRED, 0, 0, \
      "added, elected, seated, removed, resigned, ended, left, paused, absent or returned") \
    F(until, TIME, REQUIRED, 0, 0, "The end of the member's term, or 0")

#define GROUP_EVENTS(E) \
    E(group_changed, GROUP_CHANGED, "group.changed", "a member joined or left a group")

GROUP_COMMANDS(SCHEMA_BODY)
GROUP_QUERIES(SCHEMA_PARAMS)
GROUP_EVENTS(SCHEMA_EVENT)

#endif
