/* Ballots: commands, queries and events. See schema.h. */
#ifndef SCHEMA_BALLOT_H
#define SCHEMA_BALLOT_H

#include "common/schema/schema.h"

#define BALLOT_CAST(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(answers, LIST, OPTIONAL, 0, 0, "The answers; required unless the poll is hidden") \
    F(claimed_at, TIME, OPTIONAL, 0, UINT64_MAX, "The time of the vote on the voter's clock") \
    F(imported, MAP, OPTIONAL, 0, 0, "The file that it was imported from") \
    F(by, MAP, OPTIONAL, 0, 0, "The AI model that cast it") \
    F(number, NUMBER, OPTIONAL, 1, LIMIT_HIDDEN_BALLOTS, \
      "With `hidden`: above that of the member's last ballot in this round") \
    F(key, BYTES, OPTIONAL, 32, 32, "With `hidden`: the key that it is encrypted for") \
    F(hidden, BYTES, OPTIONAL, 1, LIMIT_BALLOT_BYTES, "The encrypted ballot (version 5)") \
    F(replaces, NUMBER, OPTIONAL, 0, 0, \
      "The `index` of the member's ballot that counts, or 0 if there is none (version 8)")

#define BALLOT_COMMANDS(C) \
    C(ballot_cast, BALLOT_CAST, "ballot.cast", STATE_VERSION_2, VOTERS, \
      .summary = "Cast a ballot", \
      .details = "`imported.sha256` must be the hash of `bytes`. " \
                 "[SEMANTICS](SEMANTICS.md#ballots) has the rules. A ballot of a [sealed or " \
                 "secret poll](HIDDEN.md) has `number`, `key` and `hidden`, and no `answers`, " \
                 "`by`, `imported` or `replaces`.", \
      .example = "{'poll': 'lunch', 'answers': [{'q': 'pizza', 'a': 'yes', 'why': 'Because'}]}")

#define BALLOT_GET(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(member, ID, REQUIRED, 0, 0, "The voter")

#define BALLOT_LIST(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(after, ID, OPTIONAL, 0, 0, "Start after this member") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items") \
    F(since, TIME, OPTIONAL, 0, 0, "Only ballots from this time on") \
    F(until, TIME, OPTIONAL, 0, 0, "Only ballots before this time") \
    F(brief, FLAG, OPTIONAL, 0, 0, "Leave out the rationales, and where each ballot came from")

#define BALLOT_QUERIES(Q) \
    Q(ballot_get, BALLOT_GET, "ballot.get", .path = "polls/{poll}/ballots/{member}", \
      .example = "{'poll': 'lunch', 'member': 'bob'}") \
    Q(ballot_list, BALLOT_LIST, "ballot.list", .path = "polls/{poll}/ballots", \
      .details = \
          "In the order of the voters' admission. With `brief`, the node does not read " \
          "the log, so `why`, `imported` and `by` are nil. With `since` or `until`, a page " \
          "can be empty although it has `more`.", \
      .example = "{'poll': 'lunch', 'limit': 1}")

#define BALLOT_IN(F) \
    F(poll, ID, REQUIRED, 0, 0, "The poll") \
    F(member, ID, REQUIRED, 0, 0, "The voter") \
    F(ballot, NUMBER, REQUIRED, 0, 0, "Its number among the member's ballots") \
    F(ballots, NUMBER, REQUIRED, 0, 0, "Voters with a ballot in the poll")

#define BALLOT_EVENTS(E) E(ballot_in, BALLOT_IN, "ballot.in", "a ballot was accepted")

BALLOT_COMMANDS(SCHEMA_BODY)
BALLOT_QUERIES(SCHEMA_PARAMS)
BALLOT_EVENTS(SCHEMA_EVENT)

#endif
