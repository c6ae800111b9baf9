/* Policies: commands, queries and events. See schema.h. */
#ifndef SCHEMA_POLICY_H
#define SCHEMA_POLICY_H

#include "common/schema/schema.h"

#define POLICY_PUT(F) \
    F(id, NEW_ID, REQUIRED, 0, 0, "The policy's id") \
    F(policy, MAP, REQUIRED, 0, 0, "Its rules")

#define POLICY_COMMANDS(C) \
    C(policy_put, POLICY_PUT, "policy.put", STATE_VERSION_2, CHAIRS, \
      .summary = "Make a policy, or the next version of one", \
      .details = "Polls that are already open keep the version that they have.", \
      .example = "{'id': 'hive-60', 'policy': {'method': 'score', 'min': 1, 'max': 10, 'pass': " \
                 "[60, 100, '>=']}}")

#define POLICY_GET(F) \
    F(id, ID, REQUIRED, 0, 0, "The policy") \
    F(version, NUMBER, OPTIONAL, 0, 0, "An earlier version (default: the newest)")

#define POLICY_LIST(F) \
    F(after, ID, OPTIONAL, 0, 0, "Start after this policy") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define POLICY_QUERIES(Q) \
    Q(policy_get, POLICY_GET, "policy.get", .path = "policies/{id}", \
      .example = "{'id': 'simple-majority', 'version': 1}") \
    Q(policy_list, POLICY_LIST, "policy.list", .path = "policies", \
      .details = "The newest versions, by id.", .example = "{'limit': 1}")

#define POLICY_CHANGED(F) \
    F(policy, ID, REQUIRED, 0, 0, "The policy") \
    F(version, NUMBER, REQUIRED, 0, 0, "Its newest version")

#define POLICY_EVENTS(E) \
    E(policy_changed, POLICY_CHANGED, "policy.changed", "a policy has a new version")

POLICY_COMMANDS(SCHEMA_BODY)
POLICY_QUERIES(SCHEMA_PARAMS)
POLICY_EVENTS(SCHEMA_EVENT)

#endif
