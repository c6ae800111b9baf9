/* Nodes of the cluster: commands, queries and events. See schema.h. */
#ifndef SCHEMA_NODE_H
#define SCHEMA_NODE_H

#include "common/schema/schema.h"

#define NODE_ADD(F) \
    F(id, NODE, REQUIRED, 1, UINT32_MAX, "The node's id") \
    F(peer, TEXT, REQUIRED, 0, 0, "Its address for other nodes") \
    F(client, TEXT, REQUIRED, 0, 0, "Its address for clients") \
    F(token, BYTES, REQUIRED, 32, 32, "The SHA-256 of a join token") \
    F(role, WORD, REQUIRED, 0, 0, "voter or standby") \
    F(replaces, NODE, OPTIONAL, 1, UINT32_MAX, "The node that is removed when the new one votes")

#define NODE_LEAD(F) F(id, NODE, REQUIRED, 1, UINT32_MAX, "The voter that becomes the leader")

#define NODE_REMOVE(F) \
    F(id, NODE, REQUIRED, 1, UINT32_MAX, "The node") \
    F(force, FLAG, OPTIONAL, 0, 0, "Allow that only one voter remains")

#define NODE_UPDATE(F) \
    F(id, NODE, REQUIRED, 1, UINT32_MAX, "The node") \
    F(role, WORD, OPTIONAL, 0, 0, "voter or standby") \
    F(force, FLAG, OPTIONAL, 0, 0, "Change the role even if no majority would be up") \
    F(spare, FLAG, OPTIONAL, 0, 0, "Allow the standby to replace a failed voter") \
    F(peer, TEXT, OPTIONAL, 0, 0, "Its new address for other nodes") \
    F(client, TEXT, OPTIONAL, 0, 0, "Its new address for clients")

#define NODE_COMMANDS(C) \
    C(node_add, NODE_ADD, "node.add", STATE_VERSION_2, CHAIRS, .summary = "Add a node", \
      .details = "The node first receives the log as a standby. A voter gets its vote when it " \
                 "has the log. `last_voter` if `replaces` is the only voter. An id is never used " \
                 "again. A cluster can have 7 nodes at a time, and 1,024 over its lifetime (64 " \
                 "before version 4; `limit_reached`).", \
      .example = \
          "{'id': 4, 'peer': '127.0.0.1:7104', 'client': '127.0.0.1:7204', 'role': 'standby', " \
          "'token': 'hex:0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f20'}") \
    C(node_lead, NODE_LEAD, "node.lead", STATE_VERSION_2, CHAIRS, \
      .summary = "Transfer leadership to a voter", \
      .details = "The leader transfers leadership once, when the voter is up.", \
      .example = "{'id': 3}") \
    C(node_remove, NODE_REMOVE, "node.remove", STATE_VERSION_2, CHAIRS, \
      .summary = "Remove a node", \
      .details = \
          "At least two voters must remain. With `force` (from version 3 on) one is enough, so " \
          "that a voter that never joined can be removed. If only one voter would remain, a " \
          "voter that has joined keeps its vote until another node has one.", \
      .example = "{'id': 3, 'force': true}") \
    C(node_update, NODE_UPDATE, "node.update", STATE_VERSION_2, CHAIRS, \
      .summary = "Change a node's role or addresses", \
      .details = "At least two voters must remain. Without `force`, the leader delays a change " \
                 "after which no majority would be up. `spare` needs version 3, and is false by " \
                 "default. The addresses need version 4 (`bad_value` if another node has one), " \
                 "and so does omitting `role`.", \
      .example = "{'id': 3, 'role': 'standby'}")

#define NODE_LIST(F)

#define NODE_QUERIES(Q) Q(node_list, NODE_LIST, "node.list", .path = "nodes", .example = "{}")

#define LEADER_CHANGED(F) \
    F(leader, NODE, REQUIRED, 0, 0, "The leader; 0: none") \
    F(term, NUMBER, REQUIRED, 0, 0, "Its term")

#define NODE_CHANGED(F) \
    F(node, NODE, REQUIRED, 0, 0, "The node") \
    F(role, WORD, REQUIRED, 0, 0, "voter, standby or removed")

#define SEAT_TAKEN(F) \
    F(node, NODE, REQUIRED, 0, 0, "The failed voter") \
    F(by, NODE, REQUIRED, 0, 0, "The standby that replaces it")

#define NODE_EVENTS(E) \
    E(leader_changed, LEADER_CHANGED, "leader.changed", \
      "there is another leader, or none; `index` is the last applied index") \
    E(node_changed, NODE_CHANGED, "node.changed", "a node was added, changed or removed") \
    E(seat_taken, SEAT_TAKEN, "seat.taken", \
      "a standby replaced a voter; follows `node.changed` of both")

NODE_COMMANDS(SCHEMA_BODY)
NODE_QUERIES(SCHEMA_PARAMS)
NODE_EVENTS(SCHEMA_EVENT)

#endif
