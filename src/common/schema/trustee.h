/* The trustees of sealed and secret polls: commands, queries and events. See schema.h. */
#ifndef SCHEMA_TRUSTEE_H
#define SCHEMA_TRUSTEE_H

#include "common/schema/schema.h"

#define TRUSTEE_ADD(F) \
    F(id, NEW_ID, REQUIRED, 0, 0, "The trustee's id, such as trustee-1 or tr1") \
    F(key, BYTES, REQUIRED, 32, 32, "The trustee's public key (Ed25519)")

#define TRUSTEE_LIST_COMMANDS(C) \
    C(trustee_add, TRUSTEE_ADD, "trustee.add", STATE_VERSION_5, MEMBERS, \
      .summary = "Add a trustee that you run", \
      .details = "The author becomes its operator. The id must begin with `trustee`, or be `tr` " \
                 "and a number. The trustee can do nothing until `cluster.set` or the " \
                 "constitution names it.", \
      .example = "{'id': 'trustee-1', 'key': " \
                 "'hex:74727573746565000000000000000000000000000000000000000000000000ff'}")

#define TRUSTEE_LIST(F) \
    F(after, ID, OPTIONAL, 0, 0, "Start after this trustee, and leave out the named ones") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number that are not named")

#define TRUSTEE_LIST_QUERIES(Q) \
    Q(trustee_list, TRUSTEE_LIST, "trustee.list", .path = "trustees", \
      .details = "First the named trustees in their order, then the others, the oldest first.", \
      .example = "{}")

#define TRUSTEE_ADDED(F) \
    F(trustee, ID, REQUIRED, 0, 0, "The trustee") \
    F(operator, ID, REQUIRED, 0, 0, "The member who runs it")

#define TRUSTEES_CHANGED(F) F(count, NUMBER, REQUIRED, 0, 0, "How many are named; 0: none")

#define TRUSTEE_LIST_EVENTS(E) \
    E(trustee_added, TRUSTEE_ADDED, "trustee.added", "a member has added a trustee") \
    E(trustees_changed, TRUSTEES_CHANGED, "trustees.changed", \
      "other trustees are named for later polls")

TRUSTEE_LIST_COMMANDS(SCHEMA_BODY)
TRUSTEE_LIST_QUERIES(SCHEMA_PARAMS)
TRUSTEE_LIST_EVENTS(SCHEMA_EVENT)

#endif
