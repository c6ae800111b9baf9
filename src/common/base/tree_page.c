/* See the header. */
#include "common/base/tree_page.h"

#include "common/base/assert.h"

#define NODE_HEAD 8u

struct tree tree_head_load(const uint8_t *at)
{
    return (struct tree){.flags = tree_load16(at + 4),
                         .depth = tree_load16(at + 6),
                         .branch_pages = tree_load64(at + 8),
                         .leaf_pages = tree_load64(at + 16),
                         .overflow_pages = tree_load64(at + 24),
                         .entries = tree_load64(at + 32),
                         .root = tree_load64(at + 40)};
}

static size_t node_offset(const uint8_t *page, uint16_t index)
{
    return tree_load16(page + TREE_PAGE_HEAD + 2 * (size_t)index);
}

/* Returns the end of a node, or 0 if it is not within the page. Nodes begin at even offsets. */
static size_t node_end(const uint8_t *page, size_t page_bytes, size_t offset)
{
    if (offset % 2 != 0 || offset + NODE_HEAD > page_bytes) {
        return 0;
    }
    const uint8_t *node = page + offset;
    size_t end = offset + NODE_HEAD + tree_load16(node + 6);
    if (tree_load16(page + 10) == TREE_PAGE_LEAF) {
        bool big = (tree_load16(node + 4) & TREE_NODE_BIG) != 0;
        end += big ? sizeof(uint64_t) : tree_load32(node);
    }
    end += end % 2;
    return end <= page_bytes ? end : 0;
}

/* Checks that the nodes fill the page after its free space, without gaps or overlaps: the first
 * node begins where the free space ends, each node ends where another one begins or at the page's
 * end, no two begin at the same offset, and their total length is that of the filled part. */
static bool nodes_fill_page(const uint8_t *page, size_t page_bytes)
{
    uint8_t begins[TREE_PAGE_BYTES_MAX / 16]; /* one bit for each even offset */
    size_t upper = tree_load16(page + 14), first = page_bytes, sum = 0;
    uint16_t count = tree_page_count(page);
    memset(begins, 0, page_bytes / 16);
    for (uint16_t i = 0; i < count; i++) {
        size_t offset = node_offset(page, i);
        size_t end = node_end(page, page_bytes, offset);
        uint8_t bit = (uint8_t)(1u << offset / 2 % 8);
        if (end == 0 || (begins[offset / 16] & bit) != 0) {
            return false;
        }
        begins[offset / 16] |= bit;
        first = offset < first ? offset : first;
        sum += end - offset;
    }
    for (uint16_t i = 0; i < count; i++) {
        size_t end = node_end(page, page_bytes, node_offset(page, i));
        if (end != page_bytes && (begins[end / 16] & (1u << end / 2 % 8)) == 0) {
            return false;
        }
    }
    return first == upper && sum == page_bytes - upper;
}

bool tree_page_is_valid(const uint8_t *page, size_t page_bytes, uint16_t flags)
{
    ASSERT(page_bytes >= TREE_PAGE_BYTES_MIN && page_bytes <= TREE_PAGE_BYTES_MAX);
    size_t lower = tree_load16(page + 12), upper = tree_load16(page + 14);
    return tree_load16(page + 10) == flags && lower > TREE_PAGE_HEAD && lower % 2 == 0 &&
           upper >= lower && upper <= page_bytes && nodes_fill_page(page, page_bytes);
}

struct tree_node tree_page_node(const uint8_t *page, size_t page_bytes, uint16_t index)
{
    ASSERT(index < tree_page_count(page));
    size_t offset = node_offset(page, index);
    const uint8_t *at = page + offset;
    size_t key_bytes = tree_load16(at + 6);
    return (struct tree_node){.flags = tree_load16(at + 4),
                              .low = tree_load32(at),
                              .key = slice_of(at + NODE_HEAD, key_bytes),
                              .value = at + NODE_HEAD + key_bytes,
                              .room = page_bytes - offset - NODE_HEAD - key_bytes};
}
