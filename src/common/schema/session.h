/* Methods with code or permissions of their own in src/node/rpc. See schema.h.
 *
 * M(name, FIELDS, method, roles, ...): `...` initializes struct schema_query. */
#ifndef SCHEMA_SESSION_H
#define SCHEMA_SESSION_H

#include "common/schema/search.h"

#define ROLES_SERVICES (ROLES_HOSTS | ROLES_TRUSTEES)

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

#define KEY_WHOSE(F) \
    F(key, BYTES, REQUIRED, 32, 32, "The public key") \
    F(not_after, TIME, REQUIRED, 1, 0, "When the request expires; at most 15 minutes ahead") \
    F(signature, BYTES, REQUIRED, 64, 64, "The key's signature over the statement for key.whose")

#define LOG_ORIGINAL(F) \
    F(from, INDEX, REQUIRED, 1, UINT64_MAX, "The first entry") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define HOST_CALL(F) \
    F(node, NODE, REQUIRED, 1, UINT32_MAX, "The node that is asked") \
    F(service, ID, REQUIRED, 0, 0, "A service of its host") \
    F(body, BYTES, REQUIRED, 0, 0, "At most 256 KiB, like the reply") \
    F(timeout_ms, NUMBER, OPTIONAL, 1, LIMIT_REQUEST_TIMEOUT_MS, "How long to wait")

#define HOST_SERVE(F) \
    F(service, ID, REQUIRED, 0, 0, "The service's name") \
    F(reply, BYTES, OPTIONAL, 0, 0, "The reply to the call that it got last") \
    F(timeout_ms, NUMBER, OPTIONAL, 1, LIMIT_REQUEST_TIMEOUT_MS, "How long to wait")

#define HOST_REPORT(F) \
    F(service, WORD, REQUIRED, 0, 0, "gateway, mailer, backup, certificate or mail") \
    F(state, WORD, REQUIRED, 0, 0, "ok, failed, old, uncopied, incomplete or unencrypted") \
    F(time, TIME, OPTIONAL, 0, 0, "When the backup was saved, or the certificate expires") \
    F(detail, TEXT, OPTIONAL, 0, 0, "The reason of a failure; at most 300 bytes")

#define HOST_REPORTS(F) \
    F(rules, NUMBER, OPTIONAL, 0, UINT32_MAX, \
      "From a trustee: the latest state machine version that it supports")

#define STATUS(F)
#define NODE_CREDENTIALS(F)
#define RECORD_CHECKPOINT(F)
#define WATCH(F)

#define SESSION_METHODS(M) \
    M(hello, HELLO, "hello", ALL, .path = "", \
      .details = "`wrong_cluster` if another cluster is expected.", .example = "{}") \
    M(prove, PROVE, "prove", ALL, .details = "See [Sessions](#sessions).", \
      .example = "{'member': 'bob', 'signature': 'hex:00'}") \
    M(submit, SUBMIT, "submit", ALL, .example = "{'command': 'hex:00'}") \
    M(status, STATUS, "status", ALL, .path = "status", .details = "Never waits.", .example = "{}") \
    M(key_whose, KEY_WHOSE, "key.whose", ALL, .path = "keys/{key}", \
      .details = "Tells the holder of a [key](#keys) whose it is, also if only members may read. " \
                 "`not_found` for an unknown key.", \
      .example = "{'key': 'hex:00', 'not_after': 1, 'signature': 'hex:00'}") \
    M(record_checkpoint, RECORD_CHECKPOINT, "record.checkpoint", READERS, \
      .path = "record/checkpoint", \
      .details = "The [checkpoints](RECORD.md#checkpoints) of this node. Never waits.", \
      .example = "{}") \
    M(log_original, LOG_ORIGINAL, "log.original", REPLAYERS, .path = "log/original", \
      .details = \
          "As `log.read`, with the bytes of commands that have withheld texts. Public reads " \
          "do not include it.", \
      .example = "{'from': 1}") \
    M(text_original, TEXT_FIND, "text.original", REPLAYERS, \
      .details = "As `text.find`, with withheld texts. Public reads do not include it.", \
      .example = "{'q': 'lunch'}") \
    M(node_credentials, NODE_CREDENTIALS, "node.credentials", NODES, \
      .details = "Gives a pinned node the key of the CA. `not_found` if the answering node has " \
                 "no `ca_key`. Ignores `stale`.", \
      .example = "{}") \
    M(host_call, HOST_CALL, "host.call", HOSTS, \
      .details = "Hands bytes to a service that waits in `host.serve`, at most once, and returns " \
                 "its reply. Nothing enters the log, and no quorum is needed. `not_found` if no " \
                 "such service is connected. 16 calls of one host may wait.", \
      .example = "{'node': 1, 'service': 'mail', 'body': 'hex:00'}") \
    M(host_serve, HOST_SERVE, "host.serve", SERVICES, \
      .details = "Waits for the next `host.call`. Only for the reader of the answering node, but " \
                 "the service `shares` only for its trustee. The service counts as connected " \
                 "until the connection closes, or another one takes its name.", \
      .example = "{'service': 'mail'}") \
    M(host_report, HOST_REPORT, "host.report", HOSTS, \
      .details = "Tells a node how a service of its own host is, for `status`. The node keeps " \
                 "it only in memory, so services repeat it every 10 seconds.", \
      .example = "{'service': 'gateway', 'state': 'ok'}") \
    M(host_reports, HOST_REPORTS, "host.reports", INSIDERS, \
      .details = "The `services` of `status` with their details. Never waits.", .example = "{}") \
    M(watch, WATCH, "watch", READERS, \
      .details = "Notifications `event` follow until the connection closes.", .example = "{}")

SESSION_METHODS(SCHEMA_PARAMS)

#endif
