/* Reads single pages of an LMDB 0.9 data file: struct MDB_page, MDB_node and MDB_db in mdb.c. Only
 * for finding damage (tree_walk.h). */
#ifndef BASE_TREE_PAGE_H
#define BASE_TREE_PAGE_H

#include <stdint.h>
#include <string.h>

#include "common/base/slice.h"

#define TREE_PAGE_HEAD 16u
#define TREE_NO_PAGE   UINT64_MAX

#define TREE_PAGE_BRANCH   0x01u
#define TREE_PAGE_LEAF     0x02u
#define TREE_PAGE_OVERFLOW 0x04u
#define TREE_PAGE_META     0x08u

#define TREE_NODE_BIG 0x01u /* the value is stored in overflow pages */
#define TREE_NODE_SUB 0x02u /* the value is the header of another tree */

/* LMDB uses the machine's page size, up to this maximum, because offsets have 16 bits. */
#define TREE_PAGE_BYTES_MIN 512u
#define TREE_PAGE_BYTES_MAX 32768u

static inline uint16_t tree_load16(const uint8_t *at)
{
    uint16_t value;
    memcpy(&value, at, sizeof value);
    return value;
}

static inline uint32_t tree_load32(const uint8_t *at)
{
    uint32_t value;
    memcpy(&value, at, sizeof value);
    return value;
}

static inline uint64_t tree_load64(const uint8_t *at)
{
    uint64_t value;
    memcpy(&value, at, sizeof value);
    return value;
}

#define TREE_INTEGER_KEYS 0x08u /* flag of the tree of free pages */

/* The header of a tree. */
#define TREE_BYTES 48u
struct tree {
    uint16_t flags;                                                   /* offset 4 */
    uint16_t depth;                                                   /* offset 6 */
    uint64_t branch_pages, leaf_pages, overflow_pages, entries, root; /* from offset 8 on */
};
struct tree tree_head_load(const uint8_t *at);

struct tree_node {
    uint16_t flags; /* in a branch: the upper bits of the page number */
    /* In a leaf: size of the value; in a branch: the lower bits of the page number. */
    uint32_t low;
    struct slice key;
    const uint8_t *value;
    size_t room; /* bytes from `value` to the end of the page */
};

static inline uint16_t tree_page_count(const uint8_t *page)
{
    return (uint16_t)((tree_load16(page + 12) - TREE_PAGE_HEAD) / 2);
}

/* Returns true if a page has the type `flags` and is valid: it has nodes, and they fill the space
 * from the end of the free space to the end of the page, without gaps. This also verifies the
 * offset at which the free space ends. LMDB puts new nodes there, so a wrong offset would make it
 * overwrite existing ones. */
bool tree_page_is_valid(const uint8_t *page, size_t page_bytes, uint16_t flags);

/* Returns a node of a valid page. */
struct tree_node tree_page_node(const uint8_t *page, size_t page_bytes, uint16_t index);

/* Returns the number of the child page that a node of a branch page points to. */
static inline uint64_t tree_node_child(const struct tree_node *node)
{
    return (uint64_t)node->low | (uint64_t)node->flags << 32;
}

#endif
