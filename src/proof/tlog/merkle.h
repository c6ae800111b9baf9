/* The Merkle tree of RFC 6962, section 2.1 (SHA-256, with 0x00 before a leaf and 0x01 before two
 * nodes): hashes, appending, roots, proofs and their verification. Pure functions. The caller
 * stores the hashes of the nodes (tree.h uses a key-value store).
 *
 * A node is identified by level and position: node (0, n) is the hash of leaf n, and node (l, n)
 * that of the nodes (l - 1, 2n) and (l - 1, 2n + 1). Only complete nodes are stored, which have all
 * their leaves and never change. They are numbered in the order in which appending completes them:
 * first leaf n, then the nodes above it that it completes, from the bottom up. So a tree of n
 * leaves has 2n - popcount(n) nodes, and node (l, p) has the number merkle_node_count(m) + l, where
 * leaf m = (p + 1) * 2^l - 1 completes it.
 *
 * Proofs are verified by the algorithms of RFC 9162, sections 2.1.3.2 and 2.1.4.2.
 */
#ifndef TLOG_MERKLE_H
#define TLOG_MERKLE_H

#include <conclave/codes.h>
#include <stdint.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

#define MERKLE_HASH_BYTES 32u
#define MERKLE_LEVELS     63u
#define MERKLE_SIZE_MAX   (UINT64_C(1) << (MERKLE_LEVELS - 1))

struct merkle_hash {
    uint8_t bytes[MERKLE_HASH_BYTES];
};

static inline bool merkle_hash_equal(const struct merkle_hash *a, const struct merkle_hash *b)
{
    return memcmp(a->bytes, b->bytes, MERKLE_HASH_BYTES) == 0;
}

void merkle_hash_leaf(struct slice leaf, struct merkle_hash *hash);
void merkle_hash_nodes(const struct merkle_hash *left, const struct merkle_hash *right,
                       struct merkle_hash *hash);

/* --- Appending --- */

/* The part of a tree that appending needs. If bit l of `size` is set, peaks[l] is the root of the
 * complete subtree with 2^l leaves; otherwise it is unused. An empty tree is all zeros. */
struct merkle_tree {
    uint64_t size;
    struct merkle_hash peaks[MERKLE_LEVELS];
};

/* Appends a leaf. `nodes` gets its hash and the hashes of the nodes that it completes, from the
 * bottom up. Returns their number, 1 to MERKLE_LEVELS. */
unsigned merkle_append(struct merkle_tree *tree, const struct merkle_hash *leaf,
                       struct merkle_hash nodes[MERKLE_LEVELS]);

/* Computes the root. That of the empty tree is the hash of no bytes. */
void merkle_root(const struct merkle_tree *tree, struct merkle_hash *root);

/* Returns the number of complete nodes in a tree of `size` leaves. */
uint64_t merkle_node_count(uint64_t size);

/* --- Earlier sizes and proofs --- */

/* Reads a complete node of a tree. The functions below return its errors. */
struct merkle_reader {
    void *context;
    enum conclave_code (*read)(void *context, unsigned level, uint64_t position,
                               struct merkle_hash *hash);
};

/* Computes the root of the tree when it had `size` leaves. Needs O(log size) reads. */
enum conclave_code merkle_root_at(const struct merkle_reader *reader, uint64_t size,
                                  struct merkle_hash *root) MUST_USE;

/* A proof: hashes in the order defined by the RFC. */
#define MERKLE_PROOF_HASHES (MERKLE_LEVELS + 1u)
struct merkle_proof {
    unsigned count;
    struct merkle_hash hashes[MERKLE_PROOF_HASHES];
};

/* Creates an inclusion proof, PATH(leaf, D[size]) in the RFC. `leaf` must be less than `size`. */
enum conclave_code merkle_prove_inclusion(const struct merkle_reader *reader, uint64_t leaf,
                                          uint64_t size, struct merkle_proof *proof) MUST_USE;

/* Creates a consistency proof, PROOF(from, D[to]) in the RFC, for 0 < from <= to. It is empty if
 * they are equal. */
enum conclave_code merkle_prove_consistency(const struct merkle_reader *reader, uint64_t from,
                                            uint64_t to, struct merkle_proof *proof) MUST_USE;

/* Verify a proof. All values may come from outside. Return false for anything that is not a valid
 * proof. */
bool merkle_verify_inclusion(const struct merkle_hash *leaf_hash, uint64_t leaf, uint64_t size,
                             const struct merkle_proof *proof, const struct merkle_hash *root)
    MUST_USE;
bool merkle_verify_consistency(uint64_t from, const struct merkle_hash *from_root, uint64_t to,
                               const struct merkle_hash *to_root, const struct merkle_proof *proof)
    MUST_USE;

#endif
