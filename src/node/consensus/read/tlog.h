/* Queries of the transparency log: docs/reference/PROTOCOL.md, "Methods", record.*. */
#ifndef CONSENSUS_TLOG_H
#define CONSENSUS_TLOG_H

#include "node/consensus/core.h"

/* Returns true if the method is one of these queries. */
bool tlog_is_query(struct slice method);

/* Answers a query like replica_query. Returns NOT_FINAL for a receipt of a leaf that no final
 * checkpoint covers. */
enum conclave_code tlog_query(struct replica *replica, struct kv_transaction *transaction,
                              struct slice method, const msgpack_object *params,
                              struct buffer *answer, struct codec_error *error) MUST_USE;

/* Finds the number of the leaf that the parameters of record.receipt name. Returns NOT_FOUND, the
 * state machine's UNKNOWN_* codes, BAD_REQUEST with `error` set, or store errors. */
enum conclave_code tlog_locate(struct replica *replica, struct kv_transaction *transaction,
                               const msgpack_object *params, uint64_t *number,
                               struct codec_error *error) MUST_USE;

/* --- Leaves, recomputed from the log and the data stored with the tree (tlog_leaf.c) --- */

/* A leaf, as passed to the callback; `command` is empty if it is not a command's leaf. Any result
 * but OK ends the reading. */
struct tlog_leaf {
    uint64_t number;
    uint64_t index;
    uint32_t position;
    struct slice bytes;
    struct slice command;
};
typedef enum conclave_code (*tlog_on_leaf)(void *context, const struct tlog_leaf *leaf);

/* Reads at most `limit` leaves, beginning with leaf `number`, and stops at the end of that leaf's
 * log entry. Sets `count` to their number. Returns NOT_FOUND, or CORRUPT, also if a leaf does not
 * match its hash in the tree. */
enum conclave_code tlog_read_leaves(struct replica *replica, struct kv_transaction *transaction,
                                    uint64_t number, uint64_t limit, tlog_on_leaf on_leaf,
                                    void *context, uint64_t *count) MUST_USE;

#endif
