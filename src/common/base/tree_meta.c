/* See the header. */
#include "common/base/tree_meta.h"

#include <errno.h>
#include <unistd.h>

#include "common/base/memory.h"

#define META_MAGIC   0xbeefc0deu
#define META_VERSION 1u
#define MAP_BYTES    1048576u /* LMDB's default; every opening sets another size */

static void store(uint8_t *at, uint64_t value, size_t size)
{
    memcpy(at, &value, size);
}

/* Writes the same pages as mdb_env_init_meta. */
enum conclave_code tree_meta_make(int file, uint32_t page_bytes)
{
    ASSERT(file >= 0 && page_bytes >= TREE_PAGE_BYTES_MIN && page_bytes <= TREE_PAGE_BYTES_MAX);
    size_t size = 2 * (size_t)page_bytes;
    uint8_t *pages = memory_allocate_zeroed(size, 1);
    if (pages == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    for (unsigned i = 0; i < 2; i++) {
        uint8_t *page = pages + i * (size_t)page_bytes;
        store(page, i, 8);
        store(page + 10, TREE_PAGE_META, 2);
        store(page + 16, META_MAGIC, 4);
        store(page + 20, META_VERSION, 4);
        store(page + 32, MAP_BYTES, 8);
        store(page + 40, page_bytes, 4);
        store(page + 44, TREE_INTEGER_KEYS, 2);
        store(page + 80, TREE_NO_PAGE, 8);  /* root of the list of free pages */
        store(page + 128, TREE_NO_PAGE, 8); /* root of the main tree */
        store(page + 136, 1, 8);            /* last page */
    }
    ssize_t written = pwrite(file, pages, size, 0);
    bool full = written >= 0 || errno == ENOSPC || errno == EDQUOT;
    memory_free(pages);
    if (written == (ssize_t)size) {
        return CONCLAVE_OK;
    }
    /* Truncate the file, because a partial write would later look like damage. */
    return ftruncate(file, 0) == 0 && full ? CONCLAVE_DISK_FULL : CONCLAVE_IO;
}

enum conclave_code tree_meta_load(int file, struct tree_meta metas[2])
{
    ASSERT(file >= 0 && metas != NULL);
    uint64_t at = 0;
    for (unsigned i = 0; i < 2; i++) {
        uint8_t bytes[TREE_META_BYTES];
        ssize_t got = pread(file, bytes, sizeof bytes, (off_t)at);
        if (got != (ssize_t)sizeof bytes) {
            return got < 0 ? CONCLAVE_IO : CONCLAVE_CORRUPT;
        }
        metas[i] = (struct tree_meta){.page_bytes = tree_load32(bytes + 40),
                                      .free_list = tree_head_load(bytes + 40),
                                      .main = tree_head_load(bytes + 88),
                                      .last_page = tree_load64(bytes + 136),
                                      .transaction = tree_load64(bytes + 144)};
        at = metas[0].page_bytes; /* LMDB also locates the second meta page by this size */
        bool valid = at >= TREE_PAGE_BYTES_MIN && at <= TREE_PAGE_BYTES_MAX &&
                     (at & (at - 1)) == 0 && metas[i].page_bytes == at && tree_load64(bytes) == i &&
                     tree_load16(bytes + 10) == TREE_PAGE_META &&
                     tree_load32(bytes + 16) == META_MAGIC &&
                     tree_load32(bytes + 20) == META_VERSION;
        if (!valid) {
            return CONCLAVE_CORRUPT;
        }
    }
    return CONCLAVE_OK;
}

/* Finds the last key of the list of free pages, or 0 if there is none. `page` must have the size of
 * a page. */
static enum conclave_code find_last_list(int file, const struct tree_meta *meta, uint8_t *page,
                                         uint64_t *key)
{
    size_t size = (size_t)meta->page_bytes;
    uint64_t number = meta->free_list.root;
    *key = 0;
    for (unsigned level = 1; level <= meta->free_list.depth; level++) {
        bool is_leaf = level == meta->free_list.depth;
        if (number > meta->last_page || number > INT64_MAX / size) {
            return CONCLAVE_CORRUPT;
        }
        ssize_t got = pread(file, page, size, (off_t)(number * size));
        if (got != (ssize_t)size) {
            return got < 0 ? CONCLAVE_IO : CONCLAVE_CORRUPT;
        }
        if (tree_load64(page) != number ||
            !tree_page_is_valid(page, size, is_leaf ? TREE_PAGE_LEAF : TREE_PAGE_BRANCH)) {
            return CONCLAVE_CORRUPT;
        }
        uint16_t last = (uint16_t)(tree_page_count(page) - 1);
        struct tree_node node = tree_page_node(page, size, last);
        if (is_leaf && node.key.size != sizeof *key) {
            return CONCLAVE_CORRUPT;
        }
        *key = is_leaf ? tree_load64(node.key.data) : 0;
        number = tree_node_child(&node);
    }
    return CONCLAVE_OK;
}

/* Checks each meta page against its newest list of free pages, whose key is the number of the
 * transaction that freed them. A transaction that frees no pages writes no list. So that key may be
 * less than the meta page's transaction number, but never greater. */
static enum conclave_code check_lists(int file, const struct tree_meta *before,
                                      const struct tree_meta *after)
{
    uint64_t last_before = 0, last_after = 0;
    uint8_t *page = memory_allocate((size_t)after->page_bytes);
    if (page == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = find_last_list(file, after, page, &last_after);
    /* After a failed write of a meta page, LMDB restores only its transaction number and last page,
     * not its roots. So the older meta page's list is not read if the file has grown since.
     * Otherwise the file has the same bytes as one in which a flipped bit has undone the last
     * commit, and must count as damaged. */
    bool taken_back = before->last_page < after->last_page;
    if (code == CONCLAVE_OK && !taken_back) {
        code = find_last_list(file, before, page, &last_before);
    }
    memory_free(page);
    bool valid = last_after <= after->transaction && last_before <= before->transaction &&
                 last_before <= last_after;
    return code == CONCLAVE_OK && !valid ? CONCLAVE_CORRUPT : code;
}

enum conclave_code tree_meta_find_newest(int file, const struct tree_meta metas[2],
                                         const struct tree_meta **newest)
{
    ASSERT(file >= 0 && metas != NULL && newest != NULL);
    unsigned last = metas[1].transaction > metas[0].transaction;
    const struct tree_meta *after = &metas[last], *before = &metas[1 - last];
    *newest = after;
    if (after->transaction == 0) { /* a new file */
        bool empty = metas[0].main.root == TREE_NO_PAGE && metas[1].main.root == TREE_NO_PAGE;
        return empty ? CONCLAVE_OK : CONCLAVE_CORRUPT;
    }
    if (after->transaction - before->transaction != 1 || after->transaction % 2 != last ||
        after->last_page < before->last_page) { /* the number of pages never decreases */
        return CONCLAVE_CORRUPT;
    }
    return check_lists(file, before, after);
}
