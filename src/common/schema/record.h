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

/* More than LIMIT_REGISTERED_A_DAY and LIMIT_SHARE_PROPOSALS, so that one trial reaches them. */
#define COMMAND_CHECK_SERIES 256u

#define COMMAND_CHECK(F) \
    F(author, ID, REQUIRED, 0, 0, "The member who would sign it") \
    F(kind, TEXT, REQUIRED, 1, LIMIT_ID_BYTES, "Its kind") \
    F(body, BYTES, REQUIRED, 1, LIMIT_COMMAND_BYTES, \
      "Its body, packed, or a list whose first bodies are tried in order")

#define RECORD_QUERIES(Q) \
    Q(command_check, COMMAND_CHECK, "command.check", \
      .details = \
          "Tries an unsigned command, and changes nothing. Only for the kinds that clients " \
          "confirm first, and not for encrypted ballots.", \
      .example = "{'author': 'ann', 'kind': 'member.leave', 'body': 'hex:80'}") \
    Q(log_read, LOG_READ, "log.read", .path = "log/entries", \
      .details = "Only entries that are committed and applied. A command with a withheld text " \
                 "is masked, or empty if it was refused.", \
      .example = "{'from': 1}") \
    Q(record_leaves, RECORD_LEAVES, "record.leaves", .path = "record/leaves", \
      .example = "{'from': 0}") \
    Q(record_proof, RECORD_PROOF, "record.proof", .path = "record/proof", \
      .details = "Proves the inclusion of `leaf` in the tree of `to` leaves, or the consistency " \
                 "of two trees.", \
      .example = "{'leaf': 0}") \
    Q(record_receipt, RECORD_RECEIPT, "record.receipt", .path = "record/receipt", \
      .details = \
          "Needs either `poll` and `member`, `index` and `position`, or `author` and `nonce`. " \
          "`index` alone names the entry's first leaf, such as its closing. " \
          "The receipt has the newest final checkpoint. Waits until a final checkpoint covers " \
          "the leaf (also with `stale`), and answers `not_final` after `timeout_ms`.", \
      .example = "{'poll': 'lunch', 'member': 'bob'}") \
    Q(record_signers, RECORD_SIGNERS, "record.signers", .path = "record/signers", .example = "{}") \
    Q(request, REQUEST, "request", .path = "commands/{author}/{nonce}", \
      .details = "The outcome of a command. An absent one may still arrive.", \
      .example = "{'author': 'ann', 'nonce': 'hex:00000000000f42400000000000000007'}")

RECORD_QUERIES(SCHEMA_PARAMS)

/* Returns whether a query tries a command. It is then as large and as costly as that command. */
static inline bool schema_is_trial(const char *method)
{
    return strcmp(method, "command.check") == 0 || strcmp(method, "constitution.check") == 0;
}

#endif
