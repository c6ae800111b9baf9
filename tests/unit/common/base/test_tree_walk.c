/* Tests the walk through the trees of open stores. It must never find damage in a valid store,
 * whatever is written meanwhile. The next walk must find every damaged key, page or number that
 * hides data. The positions in the file are computed independently from LMDB 0.9's format.
 *
 * CONCLAVE_SOAK_PARTS sets how many parts are walked beside a writer (default 2000). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "common/kv/kv_lmdb.h"
#include "node/log/log_lmdb.h"
#include "support/scratch.h"

#define KEYS      30000u
#define PAGE      4096u
#define PAGE_HEAD 16u
#define NODE_HEAD 8u
#define KEY_BYTES 9u /* the same for all keys */

/* SplitMix64 (Steele, Lea and Flood 2014). Each thread has its own state. */
static uint64_t draw(uint64_t *lot, uint64_t bound)
{
    uint64_t z = (*lot += UINT64_C(0x9e3779b97f4a7c15));
    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94d049bb133111eb);
    return (z ^ (z >> 31)) % bound;
}

static void put(struct kv_transaction *transaction, uint64_t number, uint64_t *lot)
{
    static const uint8_t value[9000] = {1, 2, 3};
    char key[16];
    size_t size = draw(lot, 64) == 0 ? 3000 + draw(lot, 6000) : draw(lot, 500);
    (void)snprintf(key, sizeof key, "key-%05u", (unsigned)(number % KEYS));
    assert_int_equal(kv_put(transaction, slice_of_text(key), slice_of(value, size)), CONCLAVE_OK);
}

static void drop(struct kv_transaction *transaction, uint64_t number)
{
    char key[16];
    (void)snprintf(key, sizeof key, "key-%05u", (unsigned)(number % KEYS));
    enum conclave_code code = kv_remove(transaction, slice_of_text(key));
    assert_true(code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND);
}

/* --- A store and its writer --- */

struct store {
    char scratch[SCRATCH_PATH_BYTES];
    struct kv *kv;
    int file;
    uint64_t lot;
    unsigned written; /* the thread writes the keys below this one */
    pthread_t writer;
    _Atomic bool ending;
    _Atomic uint64_t commits;
};

static void open_store(struct store *store, uint64_t seed)
{
    char directory[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES];
    struct kv_transaction *transaction;
    *store = (struct store){.lot = seed};
    scratch_make(store->scratch);
    scratch_join(directory, store->scratch, "store");
    scratch_join(path, directory, "data.mdb");
    assert_int_equal(kv_lmdb_open(directory, 0, &store->kv), CONCLAVE_OK);
    /* in many commits, so that pages become free */
    for (unsigned first = 0; first < KEYS; first += 1000) {
        assert_int_equal(kv_begin(store->kv, true, &transaction), CONCLAVE_OK);
        for (unsigned i = 0; i < 1000; i++) {
            put(transaction, (uint64_t)(first + i) * 7, &store->lot);
        }
        assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
    }
    store->file = open(path, O_RDWR | O_CLOEXEC);
    assert_true(store->file >= 0);
}

static void close_store(struct store *store)
{
    assert_int_equal(close(store->file), 0);
    kv_close(store->kv);
    scratch_remove(store->scratch);
}

/* Adds and removes single keys and runs of keys, so that pages are split and merged. */
static void *write_on(void *context)
{
    struct store *store = context;
    uint64_t lot = store->lot;
    while (!atomic_load(&store->ending)) {
        struct kv_transaction *transaction;
        assert_int_equal(kv_begin(store->kv, true, &transaction), CONCLAVE_OK);
        uint64_t run = draw(&lot, 8) == 0 ? draw(&lot, 2000) : 0;
        uint64_t first = draw(&lot, store->written - run);
        bool drops = draw(&lot, 2) == 0;
        for (uint64_t i = 0; i < run; i++) {
            if (drops) {
                drop(transaction, first + i);
            } else {
                put(transaction, first + i, &lot);
            }
        }
        for (unsigned i = 0; i < 20; i++) {
            put(transaction, draw(&lot, store->written), &lot);
            drop(transaction, draw(&lot, store->written));
        }
        assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
        atomic_fetch_add(&store->commits, 1);
    }
    return NULL;
}

static void begin_writing(struct store *store, unsigned written)
{
    store->written = written;
    assert_int_equal(pthread_create(&store->writer, NULL, write_on, store), 0);
}

static void end_writing(struct store *store)
{
    atomic_store(&store->ending, true);
    assert_int_equal(pthread_join(store->writer, NULL), 0);
}

/* Walks through the whole store in parts. Returns NOT_FOUND if there is no damage. */
static enum conclave_code walk_round(struct kv *kv, uint64_t *parts)
{
    struct tree_place place = {.is_within = false};
    enum conclave_code code;
    do {
        uint64_t bytes;
        code = kv_check_trees(kv, &place, &bytes);
        *parts += code != CONCLAVE_BUSY;
    } while (code == CONCLAVE_OK || code == CONCLAVE_BUSY);
    return code;
}

static void test_a_valid_store_passes_during_writes(void **state)
{
    (void)state;
    struct store store;
    uint64_t parts = 0;
    const char *text = getenv("CONCLAVE_SOAK_PARTS");
    uint64_t wanted = text == NULL ? 2000 : strtoull(text, NULL, 10);
    open_store(&store, 1);
    assert_int_equal(walk_round(store.kv, &parts), CONCLAVE_NOT_FOUND);
    assert_true(parts > 20);
    begin_writing(&store, KEYS);
    while (parts < wanted || atomic_load(&store.commits) < wanted / 10) {
        assert_int_equal(walk_round(store.kv, &parts), CONCLAVE_NOT_FOUND);
    }
    end_writing(&store);
    print_message("%llu parts beside %llu commits\n", (unsigned long long)parts,
                  (unsigned long long)atomic_load(&store.commits));
    close_store(&store);
}

/* --- Positions in the file --- */

struct page {
    uint64_t number;
    uint8_t bytes[PAGE];
};

static uint64_t number_at(const uint8_t *bytes, size_t size)
{
    uint64_t number = 0;
    memcpy(&number, bytes, size);
    return number;
}

static void load(const struct store *store, uint64_t number, struct page *page)
{
    page->number = number;
    assert_int_equal(pread(store->file, page->bytes, PAGE, (off_t)(number * PAGE)), PAGE);
}

static unsigned count_of(const struct page *page)
{
    return (unsigned)(number_at(page->bytes + 12, 2) - PAGE_HEAD) / 2;
}

/* Returns a node's offset in its page. */
static size_t node_at(const struct page *page, unsigned index)
{
    assert_true(index < count_of(page));
    return (size_t)number_at(page->bytes + PAGE_HEAD + 2 * (size_t)index, 2);
}

static const uint8_t *key_at(const struct page *page, unsigned index)
{
    const uint8_t *node = page->bytes + node_at(page, index);
    assert_int_equal(number_at(node + 6, 2), KEY_BYTES);
    return node + NODE_HEAD;
}

static uint64_t child_at(const struct page *page, unsigned index)
{
    return number_at(page->bytes + node_at(page, index), 6);
}

/* Reads the meta page of the last commit. */
static void load_meta(const struct store *store, struct page *meta)
{
    struct page other;
    load(store, 0, meta);
    load(store, 1, &other);
    if (number_at(other.bytes + 144, 8) > number_at(meta->bytes + 144, 8)) {
        *meta = other;
    }
}

/* Two neighbouring leaves and their parent page. `index` is the position of the right leaf in the
 * parent. All its keys are `from` or later. */
struct spot {
    struct page above, left, right;
    unsigned index;
};

static void find_spot(struct store *store, const char *from, struct spot *spot)
{
    struct page meta;
    load_meta(store, &meta);
    unsigned depth = (unsigned)number_at(meta.bytes + 88 + 6, 2);
    assert_true(depth >= 3);
    do {
        load(store, number_at(meta.bytes + 88 + 40, 8), &spot->above);
        for (unsigned level = 2; level < depth; level++) {
            uint64_t child =
                child_at(&spot->above, (unsigned)draw(&store->lot, count_of(&spot->above)));
            load(store, child, &spot->above);
        }
        spot->index = 1 + (unsigned)draw(&store->lot, count_of(&spot->above) - 1);
        load(store, child_at(&spot->above, spot->index - 1), &spot->left);
        load(store, child_at(&spot->above, spot->index), &spot->right);
    } while (memcmp(key_at(&spot->left, 0), from, KEY_BYTES) < 0 || count_of(&spot->left) < 2 ||
             count_of(&spot->right) < 2);
}

static void overwrite(const struct store *store, const struct page *page, size_t at,
                      const void *bytes, size_t size)
{
    off_t offset = (off_t)(page->number * PAGE + at);
    assert_int_equal(pwrite(store->file, bytes, size, offset), size);
}

static enum conclave_code get(struct kv *kv, const uint8_t *key)
{
    struct kv_transaction *transaction;
    struct slice value;
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    enum conclave_code code = kv_get(transaction, slice_of(key, KEY_BYTES), &value);
    kv_abort(transaction);
    return code;
}

/* --- Damage --- */

/* Changes the parent's key between two leaves to another one that is still in order. One leaf then
 * seems to begin later or to end earlier. LMDB no longer finds the entry in between, and reports no
 * error. The store looks at the next and the previous entry, so it is not misled. */
static void hide_entry(struct store *store, struct spot *spot, bool raise)
{
    size_t at = node_at(&spot->above, spot->index) + NODE_HEAD;
    const uint8_t *hidden = raise ? key_at(&spot->right, 0)
                                  : key_at(&spot->left, count_of(&spot->left) - 1);
    assert_int_equal(get(store->kv, hidden), CONCLAVE_OK);
    overwrite(store, &spot->above, at, raise ? key_at(&spot->right, 1) : hidden, KEY_BYTES);
    assert_int_equal(get(store->kv, hidden), raise ? CONCLAVE_OK : CONCLAVE_CORRUPT);
}

static void raise_separator(struct store *store, struct spot *spot)
{
    hide_entry(store, spot, true);
}

static void lower_separator(struct store *store, struct spot *spot)
{
    hide_entry(store, spot, false);
}

static void change_leaf_key(struct store *store, struct spot *spot)
{
    unsigned index = 1 + (unsigned)draw(&store->lot, count_of(&spot->left) - 1);
    overwrite(store, &spot->left, node_at(&spot->left, index) + NODE_HEAD, "j", 1);
}

static void change_page_number(struct store *store, struct spot *spot)
{
    uint64_t wrong = spot->right.number ^ (UINT64_C(1) << draw(&store->lot, 64));
    overwrite(store, &spot->right, 0, &wrong, sizeof wrong);
}

static void change_child(struct store *store, struct spot *spot)
{
    size_t at = node_at(&spot->above, spot->index);
    overwrite(store, &spot->above, at, &spot->left.number, 4);
}

/* Restores an older page in the place of a leaf, as if the leaf's number were that of its former
 * page. Everything in that page is valid. The old page's number is taken from the last list of free
 * pages, which has a count and then the numbers. */
static void bring_back_old_page(struct store *store, struct spot *spot)
{
    struct page meta, lists, big, old = spot->right;
    load_meta(store, &meta);
    unsigned depth = (unsigned)number_at(meta.bytes + 40 + 6, 2);
    load(store, number_at(meta.bytes + 40 + 40, 8), &lists);
    for (unsigned level = 1; level < depth; level++) {
        load(store, child_at(&lists, count_of(&lists) - 1), &lists);
    }
    const uint8_t *node = lists.bytes + node_at(&lists, count_of(&lists) - 1);
    const uint8_t *list = node + NODE_HEAD + 8; /* follows the key */
    if (number_at(node + 4, 2) != 0) {          /* the list has its own page */
        load(store, number_at(list, 8), &big);
        list = big.bytes + PAGE_HEAD;
    }
    assert_true(number_at(list, 8) > 0);
    old.number = number_at(list + 8, 8);
    memcpy(old.bytes, &old.number, 8);
    overwrite(store, &old, 0, old.bytes, PAGE);
    overwrite(store, &spot->above, node_at(&spot->above, spot->index), &old.number, 4);
}

typedef void (*damage)(struct store *store, struct spot *spot);

static void test_damage_is_found(void **state)
{
    (void)state;
    static const damage damages[] = {raise_separator,    lower_separator, change_leaf_key,
                                     change_page_number, change_child,    bring_back_old_page};
    struct store store;
    uint64_t parts = 0;
    open_store(&store, 2);
    for (unsigned i = 0; i < 20 * sizeof damages / sizeof *damages; i++) {
        struct spot spot;
        find_spot(&store, "key-00000", &spot);
        damages[i % (sizeof damages / sizeof *damages)](&store, &spot);
        assert_int_equal(walk_round(store.kv, &parts), CONCLAVE_CORRUPT);
        overwrite(&store, &spot.above, 0, spot.above.bytes, PAGE);
        overwrite(&store, &spot.left, 0, spot.left.bytes, PAGE);
        overwrite(&store, &spot.right, 0, spot.right.bytes, PAGE);
    }
    assert_int_equal(walk_round(store.kv, &parts), CONCLAVE_NOT_FOUND);
    close_store(&store);
}

/* The damaged part of the store stays unchanged, while all pages above it are rewritten. */
static void test_hidden_entry_is_found_under_writes(void **state)
{
    (void)state;
    for (unsigned i = 0; i < 6; i++) {
        struct store store;
        struct spot spot;
        uint64_t parts = 0;
        open_store(&store, 10 + i);
        find_spot(&store, "key-16000", &spot);
        hide_entry(&store, &spot, i % 2 == 0);
        begin_writing(&store, KEYS / 2);
        while (atomic_load(&store.commits) < 10) {
            (void)usleep(1000);
        }
        assert_int_equal(walk_round(store.kv, &parts), CONCLAVE_CORRUPT);
        end_writing(&store);
        close_store(&store);
    }
}

/* --- A log: its entries are a tree within another one --- */

#define ENTRY_BYTES 1500u /* two entries on a page */
#define ENTRIES     2000u

struct log_writer {
    struct log *log;
    _Atomic bool ended;
};

static void append(struct log *log, uint64_t first_index, unsigned count)
{
    static const uint8_t bytes[ENTRY_BYTES] = {7};
    static struct log_entry entries[ENTRIES];
    for (unsigned i = 0; i < count; i++) {
        entries[i] = (struct log_entry){
            .term = 1, .type = LOG_ENTRY_COMMAND, .data = slice_of(bytes, sizeof bytes)};
    }
    assert_int_equal(log_append(log, first_index, entries, count), CONCLAVE_OK);
}

static void *append_on(void *context)
{
    struct log_writer *writer = context;
    for (unsigned i = 0; i < 60; i++) {
        append(writer->log, log_last_index(writer->log) + 1 - (i % 4 == 0 ? 90 : 0), 50);
        assert_int_equal(log_save_vote(writer->log, (struct log_vote){.term = i + 1}), CONCLAVE_OK);
    }
    atomic_store(&writer->ended, true);
    return NULL;
}

static enum conclave_code walk_log(struct log *log, uint64_t *bytes)
{
    struct tree_place place = {.is_within = false};
    enum conclave_code code;
    *bytes = 0;
    do {
        uint64_t more;
        code = log_check_trees(log, &place, &more);
        *bytes += more;
    } while (code == CONCLAVE_OK || code == CONCLAVE_BUSY);
    return code;
}

static void test_a_log(void **state)
{
    (void)state;
    char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES];
    struct log_writer writer = {.log = NULL};
    pthread_t thread;
    uint64_t bytes;
    scratch_make(scratch);
    scratch_join(directory, scratch, "log");
    scratch_join(path, directory, "data.mdb");
    assert_int_equal(log_lmdb_open(directory, 0, &writer.log), CONCLAVE_OK);
    append(writer.log, 1, ENTRIES);
    assert_int_equal(walk_log(writer.log, &bytes), CONCLAVE_NOT_FOUND);
    assert_true(bytes >= (uint64_t)ENTRIES * ENTRY_BYTES); /* up to the last entry */
    assert_int_equal(pthread_create(&thread, NULL, append_on, &writer), 0);
    while (!atomic_load(&writer.ended)) {
        assert_int_equal(walk_log(writer.log, &bytes), CONCLAVE_NOT_FOUND);
    }
    assert_int_equal(pthread_join(thread, NULL), 0);

    /* Finds the last leaf in use: the one in which the last entry's key is the last key. */
    uint64_t last_index = log_last_index(writer.log);
    uint8_t key[8], wrong = 0;
    for (unsigned i = 0; i < 8; i++) {
        key[i] = (uint8_t)(last_index >> (56 - 8 * i));
    }
    int file = open(path, O_RDWR | O_CLOEXEC);
    off_t end = lseek(file, 0, SEEK_END);
    for (off_t at = 2 * PAGE; at < end; at += PAGE) {
        uint8_t page[PAGE];
        assert_int_equal(pread(file, page, PAGE, at), PAGE);
        const uint8_t *found = memmem(page, PAGE, key, sizeof key);
        if (found != NULL) {
            assert_int_equal(pwrite(file, &wrong, 1, at + (found - page) + 6), 1);
        }
    }
    assert_int_equal(close(file), 0);
    assert_int_equal(walk_log(writer.log, &bytes), CONCLAVE_CORRUPT);
    log_close(writer.log);
    scratch_remove(scratch);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_valid_store_passes_during_writes),
        cmocka_unit_test(test_damage_is_found),
        cmocka_unit_test(test_hidden_entry_is_found_under_writes),
        cmocka_unit_test(test_a_log),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
