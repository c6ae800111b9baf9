/* Constitutions: commands, queries and events. See schema.h. */
#ifndef SCHEMA_CONSTITUTION_H
#define SCHEMA_CONSTITUTION_H

#include "common/schema/schema.h"

#define CONSTITUTION_APPLY(F) \
    F(file, MAP, REQUIRED, 0, 0, "The whole constitution") \
    F(replaces, BYTES, OPTIONAL, 32, 32, "The hash of the file in force, if there is one") \
    F(source, PROSE, OPTIONAL, 0, LIMIT_CONSTITUTION_BYTES, "The file as it was written") \
    F(reason, TEXT, OPTIONAL, 0, LIMIT_TITLE_BYTES, "The reason, for the notice") \
    F(base, NUMBER, OPTIONAL, 1, UINT32_MAX, \
      "The version that `replaces` names; later changes stay. Needs version 6")

#define CONSTITUTION_COMMANDS(C) \
    C(constitution_apply, CONSTITUTION_APPLY, "constitution.apply", STATE_VERSION_5, CHAIRS, \
      .summary = "Adopt a constitution, or replace the one in force", \
      .example = "{'file': {'title': 'Rules', 'policies': {'most': {'method': 'yesno', 'pass': " \
                 "[1, 2, '>']}}, 'tracks': {'amend': {'may': ['rules'], 'steps': [{'name': " \
                 "'vote', 'kind': 'vote', 'policy': 'most', 'open_for': 86400000}]}}}}")

#define CONSTITUTION_CHECK(F) F(file, MAP, REQUIRED, 0, 0, "The whole constitution")

#define CONSTITUTION_GET(F) \
    F(version, NUMBER, OPTIONAL, 0, 0, "An earlier version (default: the one in force)")

#define CONSTITUTION_LIST(F) \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after the version with this number") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define CONSTITUTION_QUERIES(Q) \
    Q(constitution_check, CONSTITUTION_CHECK, "constitution.check", \
      .details = "Tries to adopt the file, and changes nothing.", \
      .example = "{'file': {'title': 'Rules'}}") \
    Q(constitution_get, CONSTITUTION_GET, "constitution.get", .path = "constitution", \
      .details = "`not_found` if the cluster has none.", .example = "{}") \
    Q(constitution_list, CONSTITUTION_LIST, "constitution.list", .path = "constitution/versions", \
      .details = "The oldest version comes first.", .example = "{'limit': 5}")

#define CONSTITUTION_ADOPTED(F) \
    F(version, NUMBER, REQUIRED, 0, 0, "The version of the file, from 1") \
    F(sha256, BYTES, REQUIRED, 32, 32, "Its hash") \
    F(by, ID, REQUIRED, 0, 0, "The member who applied it by hand, or empty") \
    F(proposal, ID, REQUIRED, 0, 0, "The proposal that enacted it, or empty")

#define CONSTITUTION_EVENTS(E) \
    E(constitution_adopted, CONSTITUTION_ADOPTED, "constitution.adopted", \
      "a constitution came into force")

CONSTITUTION_COMMANDS(SCHEMA_BODY)
CONSTITUTION_QUERIES(SCHEMA_PARAMS)
CONSTITUTION_EVENTS(SCHEMA_EVENT)

#endif
