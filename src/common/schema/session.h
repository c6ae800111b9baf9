/* Methods with code of their own in src/node/rpc. See schema.h.
 *
 * M(name, FIELDS, method, roles, ...): `...` initializes struct schema_query. */
#ifndef SCHEMA_SESSION_H
#define SCHEMA_SESSION_H

#include "common/schema/schema.h"

#define HELLO(F) \
    F(cluster, BYTES, OPTIONAL, 16, 16, "The id of the expected cluster") \
    F(client, TEXT, OPTIONAL, 0, 0, "Name and version of the program")

#define PROVE(F) \
    F(member, ID, REQUIRED, 0, 0, "The member's id") \
    F(signature, BYTES, REQUIRED, 64, 64, "The signature over the session statement") \
    F(timeout_ms, NUMBER, OPTIONAL, 1, LIMIT_REQUEST_TIMEOUT_MS, "How long to wait")

#define SUBMIT(F) \
    F(command, BYTES, REQUIRED, 0, 0, "The signed command") \
    F(timeout_ms, NUMBER, OPTIONAL, 1, LIMIT_REQUEST_TIMEOUT_MS, "How long to wait")

#define STATUS(F)
#define RECORD_CHECKPOINT(F)
#define WATCH(F)

#define SESSION_METHODS(M) \
    M(hello, HELLO, "hello", ALL, .path = "", \
      .result = "{challenge: bin 32, reads: \"public\" or \"members\", cluster: bin 16, name, " \
                "node: id, version: str, protocol: 1, leader: node id or 0, nodes: [[id, peer " \
                "address, client address], ...], time, clock, epoch: bin 6 or empty}", \
      .details = \
          "`wrong_cluster` if another cluster is expected. `leader` is also 0 if the other nodes " \
          "refuse this one. `time` is log time, against which `not_after` is checked. `clock` is " \
          "the median of the voters' clocks (0: not known), with which a client compares its own " \
          "clock; `time` may be ahead of it. New nonces end with `epoch`.", \
      .example = "{}") \
    M(prove, PROVE, "prove", ALL, .result = "{member: id, chair: bool}", \
      .details = "See [Sessions](#sessions).", \
      .example = "{'member': 'bob', 'signature': 'hex:00'}") \
    M(submit, SUBMIT, "submit", ALL, .result = "reply map", .example = "{'command': 'hex:00'}") \
    M(status, STATUS, "status", ALL, .path = "status", .result = "this node's own view", \
      .details = "See [Status](#status). Never waits.", .example = "{}") \
    M(record_checkpoint, RECORD_CHECKPOINT, "record.checkpoint", READERS, \
      .path = "record/checkpoint", \
      .result = "{size, root: bin 32, final: leaves of the newest final checkpoint or 0, note: " \
                "str or nil, links?: [bin]}", \
      .details = "The checkpoints of this node (see [RECORD](RECORD.md#checkpoints)). `links` " \
                 "lead to the signers if these are not the nodes of genesis. Never waits.", \
      .example = "{}") \
    M(watch, WATCH, "watch", READERS, .result = "{index}", \
      .details = "Notifications `event` follow until the connection closes.", .example = "{}")

SESSION_METHODS(SCHEMA_PARAMS)

#endif
