/* Queries about the log, the transparency log and replies. See schema.h. */
#ifndef SCHEMA_RECORD_H
#define SCHEMA_RECORD_H

#include "common/schema/schema.h"

#define LOG_READ(F) \
    F(from, INDEX, REQUIRED, 1, UINT64_MAX, "The first entry") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define RECORD_LEAVES(F) \
    F(from, NUMBER, REQUIRED, 0, 0, "The first leaf") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define RECORD_PROOF(F) \
    F(leaf, NUMBER, OPTIONAL, 0, 0, "The leaf to prove") \
    F(from, NUMBER, OPTIONAL, 0, 0, "The size of the earlier tree") \
    F(to, NUMBER, OPTIONAL, 0, 0, \
      "The size of the later tree (default: that of the newest final checkpoint)")

#define RECORD_RECEIPT(F) \
    F(poll, ID, OPTIONAL, 0, 0, "The poll") \
    F(member, ID, OPTIONAL, 0, 0, "The voter") \
    F(index, INDEX, OPTIONAL, 0, 0, "The log index of the command") \
    F(position, NUMBER, OPTIONAL, 0, 0, "The command's place in the entry") \
    F(author, ID, OPTIONAL, 0, 0, "The command's author") \
    F(nonce, BYTES, OPTIONAL, 16, 16, "The command's nonce")

#define RECORD_SIGNERS(F)

#define REQUEST(F) \
    F(author, ID, REQUIRED, 0, 0, "The command's author") \
    F(nonce, BYTES, REQUIRED, 16, 16, "The command's nonce")

#define RECORD_QUERIES(Q) \
    Q(log_read, LOG_READ, "log.read", .path = "log/entries", \
      .result = "{items: [entry], more, last: last applied index}", \
      .details = "Only entries that are committed and applied.", .example = "{'from': 1}") \
    Q(record_leaves, RECORD_LEAVES, "record.leaves", .path = "record/leaves", \
      .result = "{items: [leaf: bin], more, size}", .example = "{'from': 0}") \
    Q(record_proof, RECORD_PROOF, "record.proof", .path = "record/proof", \
      .result = "{leaf, to, root, hashes: [bin 32]} or {from, from_root, to, root, hashes}", \
      .details = \
          "With `leaf`, the inclusion of that leaf in the tree of `to` leaves; with `from`, the " \
          "consistency of two trees. `to` defaults to the size of the newest final checkpoint.", \
      .example = "{'leaf': 0}") \
    Q(record_receipt, RECORD_RECEIPT, "record.receipt", .path = "record/receipt", \
      .result = "{leaf, size, receipt: str}", \
      .details = \
          "Needs either `poll` and `member`, `index` and `position`, or `author` and `nonce`. " \
          "The receipt has the newest final checkpoint. Waits until a final checkpoint covers " \
          "the leaf (also with `stale`), and answers `not_final` after `timeout_ms`.", \
      .example = "{'poll': 'lunch', 'member': 'bob'}") \
    Q(record_signers, RECORD_SIGNERS, "record.signers", .path = "record/signers", \
      .result = "{rules, number, nodes, needed, same, next}", \
      .details = "`nodes` is the signer set in force, `number` its number, and `needed` the " \
                 "number of signatures that a final checkpoint needs. `next` is the wanted set, " \
                 "and `same` says whether it is already in force. Both sets are `[[node id, key: " \
                 "bin 32, bool: is it in the cluster], ...]`.", \
      .example = "{}") \
    Q(request, REQUEST, "request", .path = "commands/{author}/{nonce}", \
      .result = "{state, reply?: reply map}", \
      .details = \
          "The outcome of a command. `committed`: the log has it, and `reply` is its reply. " \
          "`absent`: the log up to `index` does not have it, but it may still arrive. `unknown`: " \
          "the nonce is so old that the table of replies may have dropped the reply.", \
      .example = "{'author': 'ann', 'nonce': 'hex:00000000000f42400000000000000007'}")

RECORD_QUERIES(SCHEMA_PARAMS)

#endif
