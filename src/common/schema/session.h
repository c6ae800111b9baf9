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
      .details = "`wrong_cluster` if another cluster is expected.", .example = "{}") \
    M(prove, PROVE, "prove", ALL, .details = "See [Sessions](#sessions).", \
      .example = "{'member': 'bob', 'signature': 'hex:00'}") \
    M(submit, SUBMIT, "submit", ALL, .example = "{'command': 'hex:00'}") \
    M(status, STATUS, "status", ALL, .path = "status", .details = "Never waits.", .example = "{}") \
    M(record_checkpoint, RECORD_CHECKPOINT, "record.checkpoint", READERS, \
      .path = "record/checkpoint", \
      .details = "The [checkpoints](RECORD.md#checkpoints) of this node. Never waits.", \
      .example = "{}") \
    M(watch, WATCH, "watch", READERS, \
      .details = "Notifications `event` follow until the connection closes.", .example = "{}")

SESSION_METHODS(SCHEMA_PARAMS)

#endif
