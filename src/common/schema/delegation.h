/* Delegations: commands, queries and events. See schema.h. */
#ifndef SCHEMA_DELEGATION_H
#define SCHEMA_DELEGATION_H

#include "common/schema/schema.h"

#define DELEGATION_SET(F) \
    F(to, ID, REQUIRED, 0, 0, "The delegate; nil: nobody votes for you in this scope") \
    F(poll, ID, OPTIONAL, 0, 0, "Only in this poll") \
    F(category, TEXT, OPTIONAL, 1, LIMIT_LABEL_BYTES, "Only in polls of this category") \
    F(until, TIME, OPTIONAL, 0, UINT64_MAX, "The last moment in force")

#define DELEGATION_END(F) \
    F(poll, ID, OPTIONAL, 0, 0, "The delegation for this poll") \
    F(category, TEXT, OPTIONAL, 1, LIMIT_LABEL_BYTES, "The delegation for this category")

#define DELEGATION_COMMANDS(C) \
    C(delegation_set, DELEGATION_SET, "delegation.set", STATE_VERSION_4, MEMBERS, \
      .summary = "Let another member's ballot count for you when you do not vote", \
      .details = "Without `poll` and `category` it is for all polls. Only members on a poll's " \
                 "roll can delegate for it. [SEMANTICS](SEMANTICS.md#delegation) has the rules.", \
      .example = "{'to': 'bob', 'category': 'technical'}") \
    C(delegation_end, DELEGATION_END, "delegation.end", STATE_VERSION_4, MEMBERS, \
      .summary = "End a delegation, so that a wider one can hold again", \
      .example = "{'category': 'technical'}")

#define DELEGATION_LIST(F) \
    F(member, ID, OPTIONAL, 0, 0, "The delegations of this member") \
    F(to, ID, OPTIONAL, 0, 0, "The delegations to this member") \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after this `place`") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define DELEGATION_QUERIES(Q) \
    Q(delegation_list, DELEGATION_LIST, "delegation.list", .path = "delegations", \
      .details = "Either `member` or `to` is needed. Delegations that have expired, or whose " \
                 "poll is over, are left out.", \
      .example = "{'member': 'bob'}")

#define DELEGATION_CHANGED(F) \
    F(member, ID, REQUIRED, 0, 0, "The member who delegates") \
    F(to, TEXT, REQUIRED, 0, 0, "The delegate; empty: nobody") \
    F(scope, TEXT, REQUIRED, 0, 0, "all, category/NAME or poll/ID")

#define DELEGATION_EVENTS(E) \
    E(delegation_changed, DELEGATION_CHANGED, "delegation.changed", \
      "a member delegated their vote, or ended a delegation")

DELEGATION_COMMANDS(SCHEMA_BODY)
DELEGATION_QUERIES(SCHEMA_PARAMS)
DELEGATION_EVENTS(SCHEMA_EVENT)

#endif
