/* Expected hashes of the transparency log: roots at given sizes (from checkpoints) and leaves at
 * given numbers (from receipts). They are compared with the tree of the replayed log. */
#ifndef AUDIT_EXPECT_H
#define AUDIT_EXPECT_H

#include <conclave/codes.h>

#include "proof/tlog/merkle.h"

#define AUDIT_EXPECT_MAX        65536u
#define AUDIT_EXPECT_NAME_BYTES 128u

struct audit_expected {
    bool is_leaf; /* `hash` is that of a leaf; false: of a root */
    uint64_t at;  /* number of the leaf, or size of the tree */
    struct merkle_hash hash;
    char name[AUDIT_EXPECT_NAME_BYTES]; /* where the hash came from, for error messages */
};

/* The expected hashes, sorted by `at`. A struct of zeros is an empty list. */
struct audit_expect {
    struct audit_expected *items; /* owned */
    size_t count, capacity;
};

/* Adds an expectation. Call it before the first leaf. Truncates a long name. Errors: NO_MEMORY,
 * LIMIT_REACHED. */
enum conclave_code audit_expect_add(struct audit_expect *expect, const struct audit_expected *item)
    MUST_USE;

/* Returns an expectation that the tree does not meet, or NULL. The tree has just grown to `tree` by
 * the leaf with this hash. */
const struct audit_expected *audit_expect_check(const struct audit_expect *expect,
                                                const struct merkle_tree *tree,
                                                const struct merkle_hash *leaf);

/* Returns an expectation beyond the end of the log, or NULL. */
const struct audit_expected *audit_expect_beyond(const struct audit_expect *expect, uint64_t size);

/* Removes the expectations with this name. */
void audit_expect_forget(struct audit_expect *expect, const char *name);

void audit_expect_close(struct audit_expect *expect);

#endif
