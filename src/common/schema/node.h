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

#define NODE_ANNOUNCE(F) \
    F(by, BYTES, REQUIRED, 32, 32, "The node's own key, which signs this command") \
    F(peer, TEXT, OPTIONAL, 1, LIMIT_ADDRESS_BYTES, "Its address for other nodes") \
    F(client, TEXT, OPTIONAL, 1, LIMIT_ADDRESS_BYTES, "Its address for clients") \
    F(reader, BYTES, OPTIONAL, 0, 32, "The public key with which its host reads; empty: none") \
    F(trustee, BYTES, OPTIONAL, 0, 32, "The public key of its host's trustee; empty: none") \
    F(pinned, FLAG, OPTIONAL, 0, 0, "Its certificate has its own key")

#define NODE_INVITE(F) \
    F(key, BYTES, REQUIRED, 32, 32, "The token's public key") \
    F(nodes, NUMBER, REQUIRED, 1, LIMIT_NODE_TOKEN_NODES, "How many nodes can join with it") \
    F(expires, TIME, REQUIRED, 0, 0, "When it expires; at most ten years ahead")

#define NODE_JOIN(F) \
    F(by, BYTES, REQUIRED, 32, 32, "The key that signs: a token's, or the replaced node's") \
    F(key, BYTES, REQUIRED, 32, 32, "The new node's own public key") \
    F(proof, BYTES, REQUIRED, 64, 64, "That key's signature over the statement for new keys") \
    F(peer, TEXT, REQUIRED, 1, LIMIT_ADDRESS_BYTES, "Its address for other nodes") \
    F(client, TEXT, REQUIRED, 1, LIMIT_ADDRESS_BYTES, "Its address for clients") \
    F(token, BYTES, REQUIRED, 32, 32, "The SHA-256 of its disk's join token, as in `node.add`") \
    F(role, WORD, OPTIONAL, 0, 0, "voter or standby") \
    F(replaces, NODE, OPTIONAL, 1, UINT32_MAX, "The node that it replaces")

#define NODE_UNINVITE(F) F(key, BYTES, REQUIRED, 32, 32, "The token's public key")

#define NODE_LEAD(F) F(id, NODE, REQUIRED, 1, UINT32_MAX, "The voting node that becomes the leader")

#define NODE_REMOVE(F) \
    F(id, NODE, REQUIRED, 1, UINT32_MAX, "The node") \
    F(force, FLAG, OPTIONAL, 0, 0, "Allow that only one voting node remains")

#define NODE_UPDATE(F) \
    F(id, NODE, REQUIRED, 1, UINT32_MAX, "The node") \
    F(role, WORD, OPTIONAL, 0, 0, "voter or standby") \
    F(force, FLAG, OPTIONAL, 0, 0, "Change the role even if no majority would be up") \
    F(spare, FLAG, OPTIONAL, 0, 0, "Allow the standby to replace a failed voting node") \
    F(peer, TEXT, OPTIONAL, 0, 0, "Its new address for other nodes") \
    F(client, TEXT, OPTIONAL, 0, 0, "Its new address for clients")

#define NODE_COMMANDS(C) \
    C(node_add, NODE_ADD, "node.add", STATE_VERSION_2, CHAIRS, .summary = "Add a node", \
      .details = "The node first receives the log as a standby. With the role `voter`, it gets " \
                 "its vote when it has the log. `last_voter` if `replaces` is the only voting " \
                 "node. An id is never used again. A cluster can have 7 nodes at a time, and " \
                 "1,024 over its lifetime (64 before version 4; `limit_reached`).", \
      .example = \
          "{'id': 4, 'peer': '127.0.0.1:7104', 'client': '127.0.0.1:7204', 'role': 'standby', " \
          "'token': 'hex:0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f20'}") \
    C(node_announce, NODE_ANNOUNCE, "node.announce", STATE_VERSION_5, NODE_KEY, \
      .summary = "Announce a node's addresses and the keys of its host", \
      .details = "Its author is `cluster:node`. A field that is missing stays as it is. A node " \
                 "can announce 48 changes a day. See [Nodes that join](#nodes-that-join).", \
      .example = "{'by': 'hex:00', 'peer': 'host3.example.org:7100', 'pinned': true}") \
    C(node_invite, NODE_INVITE, "node.invite", STATE_VERSION_5, CHAIRS, \
      .summary = "Make a token with which nodes join", \
      .details = "The token works only while its maker has the power `nodes`. At most 16 " \
                 "tokens can be open.", \
      .example = "{'key': 'hex:00', 'nodes': 2, 'expires': 1790000000000}") \
    C(node_join, NODE_JOIN, "node.join", STATE_VERSION_5, NODE_KEY, \
      .summary = "Join as a new node", \
      .details = "Its author is `cluster:node`. See [Nodes that join](#nodes-that-join).", \
      .example = "{'by': 'hex:00', 'key': 'hex:00', 'proof': 'hex:00', 'token': 'hex:00', " \
                 "'peer': '127.0.0.1:7104', 'client': '127.0.0.1:7204'}") \
    C(node_lead, NODE_LEAD, "node.lead", STATE_VERSION_2, CHAIRS, \
      .summary = "Transfer leadership to a voting node", \
      .details = "The leader transfers leadership once, when the voting node is up.", \
      .example = "{'id': 3}") \
    C(node_remove, NODE_REMOVE, "node.remove", STATE_VERSION_2, CHAIRS, \
      .summary = "Remove a node", \
      .details = \
          "At least two voting nodes must remain. With `force` (from version 3 on) one is " \
          "enough, so that a voting node that never joined can be removed. If only one voting " \
          "node would remain, one that has joined keeps its vote until another node has one.", \
      .example = "{'id': 3, 'force': true}") \
    C(node_uninvite, NODE_UNINVITE, "node.uninvite", STATE_VERSION_5, CHAIRS, \
      .summary = "End a token", .details = "Nodes that have joined with it stay.", \
      .example = "{'key': 'hex:00'}") \
    C(node_update, NODE_UPDATE, "node.update", STATE_VERSION_2, CHAIRS, \
      .summary = "Change a node's role or addresses", \
      .details = "At least two voting nodes must remain. Without `force`, the leader delays a " \
                 "change after which no majority would be up. `spare` needs version 3, and is " \
                 "false by default. The addresses need version 4 (`bad_value` if another node " \
                 "has one), and so does omitting `role`.", \
      .example = "{'id': 3, 'role': 'standby'}")

#define NODE_LIST(F)

#define NODE_TOKENS(F)

#define NODE_QUERIES(Q) \
    Q(node_list, NODE_LIST, "node.list", .path = "nodes", .example = "{}") \
    Q(node_tokens, NODE_TOKENS, "node.tokens", .path = "nodes/tokens", \
      .details = "The tokens with which nodes join. A token that has expired or is used up is " \
                 "listed until the next one is made.", \
      .example = "{}")

#define LEADER_CHANGED(F) \
    F(leader, NODE, REQUIRED, 0, 0, "The leader; 0: none") \
    F(term, NUMBER, REQUIRED, 0, 0, "Its term")

#define NODE_CHANGED(F) \
    F(node, NODE, REQUIRED, 0, 0, "The node") \
    F(role, WORD, REQUIRED, 0, 0, "voter, standby or removed")

#define SEAT_TAKEN(F) \
    F(node, NODE, REQUIRED, 0, 0, "The failed voting node") \
    F(by, NODE, REQUIRED, 0, 0, "The standby that replaces it")

#define TOKEN_CHANGED(F) \
    F(key, BYTES, REQUIRED, 32, 32, "The token's public key") \
    F(change, WORD, REQUIRED, 0, 0, "made, used or ended") \
    F(by, ID, REQUIRED, 0, 0, "The member who ended it; otherwise its maker") \
    F(node, NODE, REQUIRED, 0, 0, "The node that has joined with it; otherwise 0")

#define NODE_EVENTS(E) \
    E(leader_changed, LEADER_CHANGED, "leader.changed", \
      "there is another leader, or none; `index` is the last applied index") \
    E(node_changed, NODE_CHANGED, "node.changed", "a node was added, changed or removed") \
    E(seat_taken, SEAT_TAKEN, "seat.taken", \
      "a standby replaced a voting node; follows `node.changed` of both") \
    E(token_changed, TOKEN_CHANGED, "token.changed", "a token for nodes was made, used or ended")

NODE_COMMANDS(SCHEMA_BODY)
NODE_QUERIES(SCHEMA_PARAMS)
NODE_EVENTS(SCHEMA_EVENT)

#endif
