/* A client's own replay of the log. The auditor applies each entry and checks each signature
 * (`proof_only`), with the state in a cache or a temporary file. This code does not use the
 * network.
 *
 * The replay is advanced exactly to the size of a final checkpoint, and then compared with it. Only
 * then is it *covered*, and only a covered state may be acted on. An entry cannot be undone, so a
 * replay that has taken a false entry must be closed. */
#ifndef CONCLAVE_REPLAY_H
#define CONCLAVE_REPLAY_H

#include "proof/audit/anchor.h"
#include "shared/receipts/replay_cache.h"
#include "shared/receipts/verify_signatures.h"

struct replay {
    struct audit *audit; /* NULL: closed */
    struct kv *store;    /* that of `cache`, if that is open */
    struct replay_cache cache;
    const char *cache_problem; /* why the wanted cache is not open, or NULL */
    uint64_t resumed_index;    /* the last entry that came from the cache; 0: none */
    uint64_t saved_leaves;
    struct verify_signatures *signatures;
    struct resident_limit limit;
    struct slice *slices;           /* room for the closes and internal commands of an entry */
    struct audit_command *commands; /* room for the commands of an entry */
    uint64_t index, leaves;         /* the last entry, and the size of the tree after it */
    bool covered;
};

/* The size and root of a tree. Every replay has passed through a head without leaves. */
struct replay_head {
    uint64_t leaves;
    struct merkle_hash root;
};

/* Continues the replay in the cache, which is not covered yet. Without a usable cache, starts an
 * empty one with its file in `directory`. Errors: IO, DISK_FULL, NO_MEMORY. Call replay_close in
 * any case. */
enum conclave_code replay_open(struct replay *replay, const char *directory,
                               const struct replay_cache_wish *cache) MUST_USE;
void replay_close(struct replay *replay);

/* Saves a covered replay in its cache, if it has one. After an error, close the replay. */
enum conclave_code replay_save(struct replay *replay) MUST_USE;

/* Returns the failure of the cache, such as CORRUPT or DISK_FULL, or OK. */
enum conclave_code replay_cache_failure(const struct replay *replay);

/* Applies the items of an answer to log.read, until the tree has `leaves` leaves. Errors:
 *
 *   UNAUTHORISED   the next entry has a masked command, so it must be read with log.original
 *   NOT_PROVEN     an entry is not valid, and `error` says why; close the replay
 *   NO_MEMORY, DISK_FULL, IO   close the replay */
enum conclave_code replay_apply(struct replay *replay, const msgpack_object *entries,
                                uint64_t leaves, struct codec_error *error) MUST_USE;

/* Reads the head of a checkpoint, without checking its signatures. Returns false if the text is
 * not a checkpoint. */
bool replay_read_note(struct slice note, struct replay_head *head) MUST_USE;

/* Returns whether the note is a final checkpoint of this cluster, by the signers at the end of the
 * replay, and all signatures in the replay are valid. */
bool replay_is_final(const struct replay *replay, const uint8_t cluster[AUTH_CLUSTER_ID_BYTES],
                     struct slice note) MUST_USE;

/* Returns whether an answer to record.checkpoint has a final checkpoint by `signers` or their
 * successors. If so, advances `signers` to that set. */
bool replay_is_signed(struct audit_signers *signers, const msgpack_object *answer) MUST_USE;

enum replay_match {
    REPLAY_SAME,      /* the replay has passed through this head */
    REPLAY_DIFFERENT, /* it had another root at this size */
    REPLAY_UNKNOWN    /* it is shorter, or its file cannot be read */
};
enum replay_match replay_compare(const struct replay *replay, const struct replay_head *head);

void replay_head(const struct replay *replay, struct replay_head *head);

#endif
