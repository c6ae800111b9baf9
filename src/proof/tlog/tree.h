/* Stores the Merkle tree in a key-value store. Each log entry with leaves has one value, which
 * never changes. The value has the tree nodes that the entry completed, and the data that is needed
 * to rebuild the entry's leaves from the log.
 *
 *   key     0x01, number of the entry's first leaf (u64, big-endian)
 *   value   version 1 (u8); leaves before those of the commands (u8: 1 for a closing, 2 for
 *           internal commands, 3 for both); number of commands (u32), log index (u64), log time
 *           (u64), all big-endian; the type of each command's leaf (u8); the SHA-256 of each
 *           reply; the hashes of the completed nodes, in the order of merkle.h
 *
 * The closing leaf, if there is one, is the entry's first, and the leaf of the internal commands
 * follows it. So appending an entry needs one write, reading a node one read, and a proof O(log n)
 * reads. An entry is found by binary search, without an index.
 */
#ifndef TLOG_TREE_H
#define TLOG_TREE_H

#include "common/base/buffer.h"
#include "common/kv/kv.h"
#include "proof/tlog/leaf.h"
#include "proof/tlog/merkle.h"

/* --- Appending the leaves of a log entry --- */

struct tree_append {
    struct merkle_tree *tree; /* not owned; modified */
    uint64_t first;           /* number of the entry's first leaf */
    uint64_t index;
    uint64_t time_ms;
    bool closing, internal_commands;
    uint32_t command_count;
    enum conclave_code status;
    struct buffer leaf; /* temporary buffer */
    struct buffer kinds;
    struct buffer replies;
    struct buffer nodes;
};

/* tree_append_open allocates the memory once. tree_append_begin begins an entry, and drops an
 * unfinished one. */
void tree_append_open(struct tree_append *append);
void tree_append_close(struct tree_append *append);
void tree_append_begin(struct tree_append *append, struct merkle_tree *tree, uint64_t index,
                       uint64_t time_ms);

/* Adds the leaf of the polls that the leader closed in this entry. Call it first. */
void tree_append_closing(struct tree_append *append, const msgpack_object *closes,
                         uint32_t close_count);

/* Adds the leaf of the entry's internal commands. Call it after the closing, and before the
 * commands. */
void tree_append_internal_commands(struct tree_append *append,
                                   const msgpack_object *internal_commands,
                                   uint32_t internal_count);

/* Adds the leaf of a command or a copy. Sets its index, position and time from the entry. `reply`
 * is the whole reply. */
void tree_append_command(struct tree_append *append, const struct leaf *leaf, struct slice reply);

/* Like tree_append_command, for a caller that has written and hashed the complete leaf itself. */
void tree_append_hashed_command(struct tree_append *append, const struct leaf *leaf,
                                const struct merkle_hash *hash);

/* Stores the entry's value. After an error the tree is invalid. Errors: NO_MEMORY, and those of the
 * store. */
enum conclave_code tree_append_finish(struct tree_append *append,
                                      struct kv_transaction *transaction) MUST_USE;

/* --- Reading --- */

/* Loads the tree from the store, to append to it. Errors: CORRUPT, and those of the store. */
enum conclave_code tree_load(struct kv_transaction *transaction, struct merkle_tree *tree) MUST_USE;

/* Reads the number of leaves. */
enum conclave_code tree_size(struct kv_transaction *transaction, uint64_t *size) MUST_USE;

/* Returns a reader of the stored nodes, for the proofs of merkle.h. It is valid as long as the
 * transaction. */
struct merkle_reader tree_reader(struct kv_transaction *transaction);

/* The stored leaves of an entry. The store owns the slices. */
struct tree_entry {
    uint64_t first; /* number of its first leaf */
    uint64_t index;
    uint64_t time_ms;
    bool closing, internal_commands;
    /* The number of leaves before those of the commands: one for the closing, and one for the
     * internal commands, if there are any. */
    uint32_t lead_count;
    uint32_t command_count;
    uint32_t leaf_count;  /* all leaves of the entry */
    struct slice kinds;   /* type of each command's leaf, one byte each */
    struct slice replies; /* LEAF_DIGEST_BYTES for each command */
    struct slice nodes;
};

/* Find the entry with leaf `number`, or with log index `index`. Return NOT_FOUND if there is none.
 * Entries that are not batches have no leaves. */
enum conclave_code tree_entry_of_leaf(struct kv_transaction *transaction, uint64_t number,
                                      struct tree_entry *entry) MUST_USE;
enum conclave_code tree_entry_of_index(struct kv_transaction *transaction, uint64_t index,
                                       struct tree_entry *entry) MUST_USE;

#endif
