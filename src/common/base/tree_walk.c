/* See the header. */
#include "common/base/tree_walk.h"

#include <conclave/limits.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/memory.h"
#include "common/base/portable.h"
#include "common/base/slice_order.h"
#include "common/base/tree_meta.h"

#define DEPTH_MAX 32u

/* Limit of the pages that may be missing at the end of a file. LMDB may allocate and free pages
 * without ever writing them. */
#define UNWRITTEN_PAGES 4096u

/* Limit of attempts to read the meta pages without a concurrent commit. */
#define SNAPSHOT_TRIES 16u

#define LEVELS_MAX (2u * DEPTH_MAX) /* a sub-tree's depth adds to the main tree's */

static atomic_uint whole_percent; /* see tree_walk_percent */

struct look {
    int file;
    bool is_whole;              /* report the progress by tree_walk_percent */
    enum conclave_code failure; /* IO or NO_MEMORY; stays OK if the file is corrupt */
    /* A stack of LEVELS_MAX pages: copies of those on the path from the root to the current
     * page. */
    uint8_t *copies;
    unsigned level;
    uint64_t page_bytes;
    uint64_t page_count; /* number of pages in the file */
    uint64_t last_page;  /* last page ever allocated */
    uint8_t *seen;       /* bitmap of the visited pages */
    uint64_t taken;      /* number of visited pages */
    bool skips;          /* skip the leaves and long values of large trees */
    bool has_large;      /* a tree exceeds TREE_WALK_LARGE_PAGES */

    uint64_t bytes, bytes_max; /* bytes read so far, and the limit for this call */
    bool enough;               /* `bytes_max` was reached: stop until the next call */
    struct tree_place *place;  /* in: where this call starts; out: where it stopped */
};

enum tree_kind {
    TREE_FREE_LIST,
    TREE_MAIN, /* its values may be the headers of sub-trees */
    TREE_SUB
};

/* The state of one tree's check. `tree` has the totals stored in the tree's header, and `met` the
 * pages and entries counted so far. */
struct walk {
    struct look *look;
    struct tree tree, met;
    enum tree_kind kind;
    /* The last key that earlier calls have checked. NULL for the list of free pages, which each
     * call checks in full. */
    struct tree_key *done;
    bool skips_leaves;
    bool skips_big; /* count the overflow pages of long values without reading them */
};

/* Marks a page as visited. Returns false if it was visited before, because each page may have only
 * one reference. */
static bool visit_page(struct look *look, uint64_t number)
{
    if (number < 2 || number > look->last_page ||
        (look->seen[number / 8] & (1u << number % 8)) != 0) {
        return false;
    }
    look->seen[number / 8] |= (uint8_t)(1u << number % 8);
    look->taken++;
    return true;
}

/* Reads a page with pread, because the first access to a mapped page can cost ten times as much. */
static bool read_at(struct look *look, uint64_t page, uint8_t *bytes, size_t size)
{
    /* Continue after a short read: at a bad sector, only the next pread fails with EIO. */
    for (size_t done = 0; done < size;) {
        ssize_t got =
            pread(look->file, bytes + done, size - done, (off_t)(page * look->page_bytes + done));
        if (got <= 0) {
            look->failure = CONCLAVE_IO;
            return false;
        }
        done += (size_t)got;
    }
    look->bytes += size < look->page_bytes ? look->page_bytes : size; /* count a whole page */
    if (look->is_whole) {
        atomic_store_explicit(&whole_percent, (unsigned)(100 * look->taken / look->last_page),
                              memory_order_relaxed);
    }
    return true;
}

/* Returns a copy of a page, which is valid while the pages below it are checked. */
static const uint8_t *copy_page(struct look *look, uint64_t number)
{
    ASSERT(look->level < LEVELS_MAX);
    if (number >= look->page_count || !visit_page(look, number)) {
        return NULL;
    }
    uint8_t *copy = look->copies + look->level * look->page_bytes;
    return read_at(look, number, copy, look->page_bytes) && tree_load64(copy) == number ? copy
                                                                                        : NULL;
}

/* --- Keys --- */

static int compare(const struct walk *walk, struct slice a, struct slice b)
{
    if (walk->kind == TREE_FREE_LIST) {
        uint64_t x = tree_load64(a.data), y = tree_load64(b.data);
        return x < y ? -1 : x > y;
    }
    return slice_compare(a, b);
}

/* The range of allowed keys: `from` <= key < `to`. A slice with NULL data means no bound. */
struct bounds {
    struct slice from, to;
};

static bool key_fits(const struct walk *walk, struct slice key, const struct bounds *bounds,
                     struct slice before)
{
    /* The key of a list of free pages must not be 0. LMDB would take such a list for missing, and
     * allocate its pages more than once. */
    bool sized = walk->kind == TREE_FREE_LIST
                     ? key.size == sizeof(uint64_t) && tree_load64(key.data) > 0
                     : key.size > 0 && key.size <= TREE_KEY_BYTES;
    return sized && (before.data == NULL || compare(walk, before, key) < 0) &&
           (bounds->from.data == NULL || compare(walk, bounds->from, key) <= 0) &&
           (bounds->to.data == NULL || compare(walk, key, bounds->to) < 0);
}

/* --- Parts --- */

static struct slice slice_of_key(const struct tree_key *key)
{
    return slice_of(key->bytes, key->size);
}

static void note_key(struct tree_key *noted, struct slice key)
{
    ASSERT(key.size > 0 && key.size <= sizeof noted->bytes); /* checked by key_fits */
    memcpy(noted->bytes, key.data, key.size);
    noted->size = key.size;
}

/* Returns true if an earlier part has checked the key and everything below it. */
static bool is_done(const struct walk *walk, struct slice key)
{
    if (walk->done == NULL) {
        return false;
    }
    int order = compare(walk, key, slice_of_key(walk->done));
    return order < 0 || (order == 0 && !(walk->kind == TREE_MAIN && walk->look->place->is_within));
}

/* Returns true if an earlier part has checked everything before the key. */
static bool is_done_before(const struct walk *walk, struct slice key)
{
    return walk->done != NULL && compare(walk, key, slice_of_key(walk->done)) <= 0;
}

/* Ends this part of the check after a leaf if its byte limit is reached, and records the leaf's
 * last key. */
static void end_part(struct walk *walk, struct slice last)
{
    struct look *look = walk->look;
    if (walk->done != NULL && !look->enough && look->bytes >= look->bytes_max) {
        look->enough = true;
        look->place->is_within = walk->kind == TREE_SUB;
        note_key(walk->done, last);
    }
}

/* --- Values --- */

/* Reads the pages of a long value after the first one. LMDB reads them through its map, where an
 * unreadable sector would end the process with SIGBUS. */
static bool read_value_pages(struct look *look, uint64_t first, uint64_t pages)
{
    uint8_t page[TREE_PAGE_BYTES_MAX];
    for (uint64_t i = 1; i < pages; i++) {
        if (!read_at(look, first + i, page, look->page_bytes)) {
            return false;
        }
    }
    return true;
}

/* Visits the overflow pages of a long value. The header of the first one has the page count. There
 * may be more pages than the value needs, because LMDB keeps them when a shorter value replaces it
 * in the same transaction. */
static bool visit_overflow(struct walk *walk, const struct tree_node *node, uint64_t *number)
{
    struct look *look = walk->look;
    uint8_t head[TREE_PAGE_HEAD];
    if (node->room < sizeof(uint64_t)) {
        return false;
    }
    *number = tree_load64(node->value);
    uint64_t needed = (TREE_PAGE_HEAD + (uint64_t)node->low + look->page_bytes - 1) /
                      look->page_bytes;
    uint64_t pages = needed;
    if (*number >= look->page_count) {
        return false;
    }
    if (!walk->skips_big) {
        if (!read_at(look, *number, head, sizeof head) || tree_load64(head) != *number ||
            tree_load16(head + 10) != TREE_PAGE_OVERFLOW) {
            return false;
        }
        pages = tree_load32(head + 12);
    }
    if (pages < needed || pages > look->page_count - *number) {
        return false;
    }
    for (uint64_t i = 0; i < pages; i++) {
        if (!visit_page(look, *number + i)) {
            return false;
        }
    }
    walk->met.overflow_pages += pages;
    /* Only the stores that can be rebuilt have values in the main tree. The log has sub-trees. */
    return walk->skips_big || walk->kind != TREE_MAIN || read_value_pages(look, *number, needed);
}

/* Visits the pages in a list of free pages. The list has a count, and then the page numbers in
 * descending order. A list may be empty, because LMDB keeps a record that turned out not to be
 * needed. */
static bool visit_free_pages(struct look *look, const uint8_t *value, size_t size)
{
    if (size < sizeof(uint64_t) || size % sizeof(uint64_t) != 0) {
        return false;
    }
    uint64_t count = tree_load64(value);
    if (count > size / sizeof(uint64_t) - 1) {
        return false;
    }
    uint64_t before = TREE_NO_PAGE;
    for (uint64_t i = 1; i <= count; i++) {
        uint64_t number = tree_load64(value + i * sizeof number);
        if (number >= before || !visit_page(look, number)) {
            return false;
        }
        before = number;
    }
    return true;
}

static bool visit_overflow_free_pages(struct look *look, uint64_t number, size_t size)
{
    uint8_t *bytes = memory_allocate(TREE_PAGE_HEAD + size);
    if (bytes == NULL) {
        look->failure = CONCLAVE_NO_MEMORY;
        return false;
    }
    bool valid = read_at(look, number, bytes, TREE_PAGE_HEAD + size) &&
                 visit_free_pages(look, bytes + TREE_PAGE_HEAD, size);
    memory_free(bytes);
    return valid;
}

static bool walk_tree(struct look *look, struct tree tree, enum tree_kind kind);

/* Checks a tree within the main tree. Continues where the previous part ended, if that was in this
 * tree. */
static bool walk_sub(struct walk *walk, const struct tree_node *node)
{
    struct look *look = walk->look;
    struct tree_place *place = look->place;
    if (!place->is_within || !slice_equal(node->key, slice_of_key(&place->main))) {
        place->sub.size = 0;
    }
    bool valid = walk_tree(look, tree_head_load(node->value), TREE_SUB);
    if (look->enough) {
        note_key(&place->main, node->key);
    }
    return valid;
}

static bool visit_leaf(struct walk *walk, const struct tree_node *node)
{
    uint64_t number = TREE_NO_PAGE;
    walk->met.entries++;
    if ((node->flags & ~(TREE_NODE_BIG | TREE_NODE_SUB)) != 0) {
        return false;
    }
    if ((node->flags & TREE_NODE_BIG) != 0 ? !visit_overflow(walk, node, &number)
                                           : node->low > node->room) {
        return false;
    }
    if ((node->flags & TREE_NODE_SUB) != 0) {
        return walk->kind == TREE_MAIN && node->flags == TREE_NODE_SUB && node->low == TREE_BYTES &&
               walk_sub(walk, node);
    }
    if (walk->kind == TREE_FREE_LIST) {
        return number == TREE_NO_PAGE ? visit_free_pages(walk->look, node->value, node->low)
                                      : visit_overflow_free_pages(walk->look, number, node->low);
    }
    return true;
}

/* --- Trees --- */

static bool walk_page(struct walk *walk, uint64_t number, unsigned depth,
                      const struct bounds *bounds);

/* Requests all children of a branch at once, because a disk reads many pages in parallel. */
static void read_ahead(const struct look *look, const uint8_t *page)
{
    for (uint16_t i = 0; i < tree_page_count(page); i++) {
        struct tree_node node = tree_page_node(page, (size_t)look->page_bytes, i);
        uint64_t child = tree_node_child(&node);
        if (child < look->page_count) {
            portable_read_ahead(look->file, (off_t)(child * look->page_bytes),
                                (off_t)look->page_bytes);
        }
    }
}

static bool walk_branch(struct walk *walk, const uint8_t *page, unsigned depth,
                        const struct bounds *bounds)
{
    struct slice before = {NULL, 0};
    uint16_t count = tree_page_count(page);
    size_t page_bytes = (size_t)walk->look->page_bytes;
    walk->met.branch_pages++;
    if (walk->look->is_whole && (depth + 1 < walk->tree.depth || !walk->skips_leaves)) {
        read_ahead(walk->look, page);
    }
    for (uint16_t i = 0; i < count && !walk->look->enough; i++) {
        struct tree_node node = tree_page_node(page, page_bytes, i);
        struct bounds within = *bounds;
        if (i > 0 && !key_fits(walk, node.key, bounds, before)) {
            return false;
        }
        if (i > 0) { /* the first node of a branch has no key */
            before = within.from = node.key;
        }
        if (i + 1 < count) {
            struct tree_node next = tree_page_node(page, page_bytes, (uint16_t)(i + 1));
            if (walk->kind == TREE_FREE_LIST && next.key.size != sizeof(uint64_t)) {
                return false;
            }
            if (is_done_before(walk, next.key)) {
                continue;
            }
            within.to = next.key;
        }
        if (!walk_page(walk, tree_node_child(&node), depth + 1, &within)) {
            return false;
        }
    }
    return true;
}

static bool walk_leaf(struct walk *walk, const uint8_t *page, const struct bounds *bounds)
{
    struct slice before = {NULL, 0};
    uint16_t count = tree_page_count(page);
    size_t page_bytes = (size_t)walk->look->page_bytes;
    walk->met.leaf_pages++;
    for (uint16_t i = 0; i < count && !walk->look->enough; i++) {
        struct tree_node node = tree_page_node(page, page_bytes, i);
        if (!key_fits(walk, node.key, bounds, before) ||
            (!is_done(walk, node.key) && !visit_leaf(walk, &node))) {
            return false;
        }
        before = node.key;
    }
    end_part(walk, before);
    return true;
}

static bool walk_page(struct walk *walk, uint64_t number, unsigned depth,
                      const struct bounds *bounds)
{
    bool is_leaf = depth == walk->tree.depth;
    if (is_leaf && walk->skips_leaves) {
        walk->met.leaf_pages++;
        return number < walk->look->page_count && visit_page(walk->look, number);
    }
    const uint8_t *page = copy_page(walk->look, number);
    uint16_t kind = is_leaf ? TREE_PAGE_LEAF : TREE_PAGE_BRANCH;
    if (page == NULL || !tree_page_is_valid(page, (size_t)walk->look->page_bytes, kind)) {
        return false;
    }
    walk->look->level++;
    bool valid = is_leaf ? walk_leaf(walk, page, bounds) : walk_branch(walk, page, depth, bounds);
    walk->look->level--;
    return valid;
}

/* Returns true if the counted pages and entries match the totals in the tree's header. */
static bool counts_fit(const struct walk *walk)
{
    const struct tree *met = &walk->met, *tree = &walk->tree;
    bool big_fit = walk->skips_big ? met->overflow_pages <= tree->overflow_pages
                                   : met->overflow_pages == tree->overflow_pages;
    return met->branch_pages == tree->branch_pages && met->leaf_pages == tree->leaf_pages &&
           (walk->skips_leaves || (big_fit && met->entries == tree->entries));
}

static bool walk_tree(struct look *look, struct tree tree, enum tree_kind kind)
{
    static const struct bounds everywhere;
    struct walk walk = {.look = look, .tree = tree, .kind = kind};
    if (tree.flags != (kind == TREE_FREE_LIST ? TREE_INTEGER_KEYS : 0) || tree.depth > DEPTH_MAX ||
        (tree.root == TREE_NO_PAGE) != (tree.depth == 0)) {
        return false;
    }
    if (kind != TREE_FREE_LIST) {
        bool many_leaves = tree.leaf_pages > TREE_WALK_LARGE_PAGES;
        bool many_big = tree.overflow_pages > TREE_WALK_LARGE_PAGES;
        look->has_large = look->has_large || many_leaves || many_big;
        walk.skips_leaves = look->skips && many_leaves;
        walk.skips_big = look->skips && many_big;
        walk.done = kind == TREE_MAIN ? &look->place->main : &look->place->sub;
    }
    bool from_the_first = walk.done == NULL || walk.done->size == 0;
    if (tree.root != TREE_NO_PAGE && !walk_page(&walk, tree.root, 1, &everywhere)) {
        return false;
    }
    return !from_the_first || look->enough || counts_fit(&walk);
}

/* --- The file --- */

/* Checks all trees. The limits and the place in `look` must be set. */
static enum conclave_code walk_trees(struct look *look, const struct tree_meta *meta)
{
    struct stat status;
    if (fstat(look->file, &status) != 0) {
        return CONCLAVE_IO;
    }
    look->page_bytes = meta->page_bytes;
    look->page_count = (uint64_t)status.st_size / look->page_bytes;
    look->last_page = meta->last_page;
    /* The file may end before the last allocated page, but only by a few unwritten pages. */
    if (look->last_page < 1 || look->last_page > look->page_count + UNWRITTEN_PAGES) {
        return CONCLAVE_CORRUPT;
    }
    look->seen = memory_allocate_zeroed(look->last_page / 8 + 1, 1);
    look->copies = look->seen == NULL ? NULL : memory_allocate(LEVELS_MAX * look->page_bytes);
    if (look->copies == NULL) {
        memory_free(look->seen);
        return CONCLAVE_NO_MEMORY;
    }
    bool valid = walk_tree(look, meta->free_list, TREE_FREE_LIST);
    /* Each call reads the whole list of free pages again. Allow twice as many bytes for the other
     * trees, so that the check makes progress even if that list is long. */
    look->bytes_max += 2 * look->bytes;
    valid = valid && walk_tree(look, meta->main, TREE_MAIN);
    memory_free(look->copies);
    memory_free(look->seen);
    return look->failure != CONCLAVE_OK ? look->failure : valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code tree_walk_whole(int file, bool skips_large, struct tree_found *found)
{
    ASSERT(file >= 0 && found != NULL);
    struct tree_meta metas[2];
    const struct tree_meta *newest;
    struct tree_place start = {.is_within = false};
    struct look look = {.file = file,
                        .is_whole = true,
                        .skips = skips_large,
                        .place = &start,
                        .bytes_max = UINT64_MAX / 2};
    *found = (struct tree_found){.has_large = false};
    enum conclave_code code = tree_meta_load(file, metas);
    if (code == CONCLAVE_OK) {
        code = tree_meta_find_newest(file, metas, &newest);
    }
    if (code == CONCLAVE_OK) {
        code = walk_trees(&look, newest);
    }
    atomic_store(&whole_percent, 0);
    found->has_large = look.has_large;
    if (code == CONCLAVE_OK && !(skips_large && look.has_large)) {
        found->lost_pages = look.last_page - 1 - look.taken;
    }
    return code;
}

unsigned tree_walk_percent(void)
{
    return atomic_load_explicit(&whole_percent, memory_order_relaxed);
}

/* Loads the meta page of the read transaction's snapshot. The second commit after the snapshot
 * overwrites that page. So the copy is valid if the newest transaction has not changed while the
 * page was read. */
static enum conclave_code load_snapshot(const struct tree_store *store, struct tree_meta *meta)
{
    uint64_t before, now;
    TRY(store->renew(store->context, &now));
    for (unsigned tries = 0; tries < SNAPSHOT_TRIES; tries++) {
        struct tree_meta metas[2];
        enum conclave_code loaded = tree_meta_load(store->file, metas);
        before = now;
        TRY(store->renew(store->context, &now));
        if (now == before) {
            *meta = metas[now % 2];
            return loaded != CONCLAVE_OK      ? loaded
                   : meta->transaction == now ? CONCLAVE_OK
                                              : CONCLAVE_CORRUPT;
        }
    }
    return CONCLAVE_BUSY;
}

enum conclave_code tree_walk_part(const struct tree_store *store, struct tree_place *place,
                                  uint64_t *bytes)
{
    ASSERT(store != NULL && store->renew != NULL && place != NULL && bytes != NULL);
    struct tree_meta meta;
    struct look look = {.file = store->file, .place = place, .bytes_max = LIMIT_SCRUB_CHUNK_BYTES};
    enum conclave_code code = load_snapshot(store, &meta);
    if (code == CONCLAVE_OK) {
        code = walk_trees(&look, &meta);
    }
    *bytes = look.bytes;
    return code == CONCLAVE_OK && !look.enough ? CONCLAVE_NOT_FOUND : code;
}
