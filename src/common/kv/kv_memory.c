/* Implements the store as a persistent treap with reference counts. */
#include "common/kv/kv_memory.h"

#include <xxhash.h>

#include "common/base/memory.h"
#include "common/base/slice_order.h"

/* A pair: the bytes of the key, then those of the value. Immutable, and shared by all nodes that
 * refer to it. */
struct item {
    uint32_t references;
    uint32_t key_size;
    uint32_t value_size;
    uint8_t bytes[];
};

/* A node may be changed in place if it and all its ancestors have one reference, because then it
 * belongs to a single tree. */
struct node {
    uint32_t references;
    uint32_t priority;
    uint64_t prefix; /* of the item's key */
    struct item *item;
    struct node *left;
    struct node *right;
};

struct kv_memory {
    struct kv base;
    struct node *root;
    uint32_t transaction_count; /* open transactions */
    bool writing;
    uint64_t seed; /* of the priorities */
};

struct memory_transaction {
    struct kv_transaction base;
    struct node *root;
    enum conclave_code failure; /* first failure of a write, or OK */
};

static const struct kv_operations memory_operations;

static struct kv_memory *memory_of(struct kv *kv)
{
    ASSERT(kv != NULL && kv->operations == &memory_operations);
    return (struct kv_memory *)kv;
}

static struct memory_transaction *transaction_of(struct kv_transaction *transaction)
{
    ASSERT(transaction != NULL && transaction->operations == &memory_operations);
    return (struct memory_transaction *)transaction;
}

/* --- Items and nodes --- */

static struct slice item_key(const struct item *item)
{
    return slice_of(item->bytes, item->key_size);
}

static struct slice item_value(const struct item *item)
{
    return slice_of(item->bytes + item->key_size, item->value_size);
}

/* A key with its first 8 bytes as a number, which decides most comparisons without the item. */
struct wanted {
    struct slice key;
    uint64_t prefix;
};

static struct wanted wanted_of(struct slice key)
{
    uint64_t prefix = 0;
    if (key.size > 0) {
        memcpy(&prefix, key.data, key.size < sizeof prefix ? key.size : sizeof prefix);
    }
    return (struct wanted){key, __builtin_bswap64(prefix)}; /* the machine is little-endian */
}

static inline int compare(const struct wanted *wanted, const struct node *node)
{
    if (wanted->prefix != node->prefix) {
        return wanted->prefix < node->prefix ? -1 : 1;
    }
    return slice_compare(wanted->key, item_key(node->item));
}

static struct item *item_create(struct slice key, struct slice value)
{
    ASSERT(key.size > 0 && key.size <= KV_KEY_BYTES && value.size <= KV_VALUE_BYTES);
    struct item *item = memory_allocate(sizeof *item + key.size + value.size);
    if (item == NULL) {
        return NULL;
    }
    item->references = 1;
    item->key_size = (uint32_t)key.size;
    item->value_size = (uint32_t)value.size;
    memcpy(item->bytes, key.data, key.size);
    if (value.size > 0) {
        memcpy(item->bytes + key.size, value.data, value.size);
    }
    return item;
}

static void item_release(struct item *item)
{
    ASSERT(item->references > 0);
    item->references--;
    if (item->references == 0) {
        memory_free(item);
    }
}

static struct node *node_retain(struct node *node)
{
    if (node != NULL) {
        ASSERT(node->references > 0 && node->references < UINT32_MAX);
        node->references++;
    }
    return node;
}

/* The recursion is as deep as the treap, about twice the logarithm of its size. */
static void node_release(struct node *node)
{
    if (node == NULL) {
        return;
    }
    ASSERT(node->references > 0);
    node->references--;
    if (node->references > 0) {
        return;
    }
    node_release(node->left);
    node_release(node->right);
    item_release(node->item);
    memory_free(node);
}

/* Copies the node at `link` if other trees share it. Its ancestors must belong to this tree
 * only. */
static enum conclave_code node_own(struct node **link)
{
    struct node *node = *link;
    ASSERT(node != NULL && node->references > 0);
    if (node->references == 1) {
        return CONCLAVE_OK;
    }
    struct node *copy = memory_allocate(sizeof *copy);
    if (copy == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *copy = *node;
    copy->references = 1;
    copy->item->references++;
    node_retain(copy->left);
    node_retain(copy->right);
    node->references--;
    *link = copy;
    return CONCLAVE_OK;
}

/* Rotates right. The node and its left child must not be shared with another tree. */
static void rotate_left_child_up(struct node **link)
{
    struct node *node = *link;
    struct node *child = node->left;
    ASSERT(node->references == 1 && child->references == 1);
    node->left = child->right;
    child->right = node;
    *link = child;
}

static void rotate_right_child_up(struct node **link)
{
    struct node *node = *link;
    struct node *child = node->right;
    ASSERT(node->references == 1 && child->references == 1);
    node->right = child->left;
    child->left = node;
    *link = child;
}

/* Stores `item`. The tree takes over its reference only on success. */
static enum conclave_code node_insert(struct node **link, const struct wanted *wanted,
                                      struct item *item, uint64_t seed)
{
    if (*link == NULL) {
        struct node *node = memory_allocate(sizeof *node);
        if (node == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        *node = (struct node){
            .references = 1,
            .priority = (uint32_t)XXH3_64bits_withSeed(item->bytes, item->key_size, seed),
            .prefix = wanted->prefix,
            .item = item};
        *link = node;
        return CONCLAVE_OK;
    }
    TRY(node_own(link));
    struct node *node = *link;
    int order = compare(wanted, node);
    if (order == 0) {
        item_release(node->item);
        node->item = item;
        return CONCLAVE_OK;
    }
    TRY(node_insert(order < 0 ? &node->left : &node->right, wanted, item, seed));
    if (order < 0 && node->left->priority > node->priority) {
        rotate_left_child_up(link);
    } else if (order > 0 && node->right->priority > node->priority) {
        rotate_right_child_up(link);
    }
    return CONCLAVE_OK;
}

/* Rotates the node at `link` down until it has at most one child, then removes it. */
static enum conclave_code node_cut(struct node **link)
{
    while ((*link)->left != NULL && (*link)->right != NULL) {
        struct node *node = *link;
        bool left_up = node->left->priority > node->right->priority;
        TRY(node_own(left_up ? &node->left : &node->right));
        if (left_up) {
            rotate_left_child_up(link);
            link = &(*link)->right;
        } else {
            rotate_right_child_up(link);
            link = &(*link)->left;
        }
    }
    struct node *node = *link;
    *link = node->left != NULL ? node->left : node->right;
    node->left = NULL;
    node->right = NULL;
    node_release(node);
    return CONCLAVE_OK;
}

static const struct node *node_find(const struct node *node, struct slice key)
{
    const struct wanted wanted = wanted_of(key);
    while (node != NULL) {
        int order = compare(&wanted, node);
        if (order == 0) {
            return node;
        }
        node = order < 0 ? node->left : node->right;
    }
    return NULL;
}

/* --- Operations --- */

static enum conclave_code memory_begin(struct kv *kv, bool write,
                                       struct kv_transaction **transaction)
{
    struct kv_memory *memory = memory_of(kv);
    ASSERT(transaction != NULL);
    ASSERT(!write || !memory->writing);
    struct memory_transaction *begun = memory_allocate(sizeof *begun);
    if (begun == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *begun = (struct memory_transaction){
        .base = {.kv = kv, .operations = &memory_operations, .write = write},
        .root = node_retain(memory->root),
        .failure = CONCLAVE_OK,
    };
    memory->transaction_count++;
    memory->writing = memory->writing || write;
    *transaction = &begun->base;
    return CONCLAVE_OK;
}

static void end(struct memory_transaction *transaction)
{
    struct kv_memory *memory = memory_of(transaction->base.kv);
    ASSERT(memory->transaction_count > 0);
    memory->transaction_count--;
    if (transaction->base.write) {
        ASSERT(memory->writing);
        memory->writing = false;
    }
    node_release(transaction->root);
    memory_free(transaction);
}

static enum conclave_code return_pair(const struct node *node, struct slice *key,
                                      struct slice *value)
{
    if (node == NULL) {
        return CONCLAVE_NOT_FOUND;
    }
    if (key != NULL) {
        *key = item_key(node->item);
    }
    if (value != NULL) {
        *value = item_value(node->item);
    }
    return CONCLAVE_OK;
}

static enum conclave_code memory_get(struct kv_transaction *base, struct slice key,
                                     struct slice *value)
{
    return return_pair(node_find(transaction_of(base)->root, key), NULL, value);
}

static enum conclave_code memory_seek(struct kv_transaction *base, struct slice from,
                                      struct slice *key, struct slice *value)
{
    ASSERT(key != NULL);
    const struct node *found = NULL;
    const struct node *node = transaction_of(base)->root;
    const struct wanted wanted = wanted_of(from);
    while (node != NULL) {
        if (compare(&wanted, node) <= 0) {
            found = node;
            node = node->left;
        } else {
            node = node->right;
        }
    }
    return return_pair(found, key, value);
}

static enum conclave_code memory_seek_last(struct kv_transaction *base, struct slice before,
                                           struct slice *key, struct slice *value)
{
    ASSERT(key != NULL);
    const struct node *found = NULL;
    const struct node *node = transaction_of(base)->root;
    const struct wanted wanted = wanted_of(before);
    while (node != NULL) {
        if (compare(&wanted, node) > 0) {
            found = node;
            node = node->right;
        } else {
            node = node->left;
        }
    }
    return return_pair(found, key, value);
}

static enum conclave_code memory_put(struct kv_transaction *base, struct slice key,
                                     struct slice value)
{
    struct memory_transaction *transaction = transaction_of(base);
    if (transaction->failure != CONCLAVE_OK) {
        return transaction->failure;
    }
    struct item *item = item_create(key, value);
    if (item == NULL) {
        transaction->failure = CONCLAVE_NO_MEMORY;
        return CONCLAVE_NO_MEMORY;
    }
    const struct wanted wanted = wanted_of(item_key(item));
    enum conclave_code rv =
        node_insert(&transaction->root, &wanted, item, memory_of(base->kv)->seed);
    if (rv != CONCLAVE_OK) {
        item_release(item);
        transaction->failure = rv;
    }
    return rv;
}

static enum conclave_code memory_remove(struct kv_transaction *base, struct slice key)
{
    struct memory_transaction *transaction = transaction_of(base);
    if (transaction->failure != CONCLAVE_OK) {
        return transaction->failure;
    }
    if (node_find(transaction->root, key) == NULL) {
        return CONCLAVE_NOT_FOUND;
    }
    enum conclave_code rv = CONCLAVE_OK;
    struct node **link = &transaction->root;
    int order = 0;
    do {
        rv = node_own(link);
        if (rv != CONCLAVE_OK) {
            goto err;
        }
        order = slice_compare(key, item_key((*link)->item));
        if (order != 0) {
            link = order < 0 ? &(*link)->left : &(*link)->right;
        }
    } while (order != 0);
    rv = node_cut(link);
    if (rv != CONCLAVE_OK) {
        goto err;
    }
    return CONCLAVE_OK;

err:
    ASSERT(rv != CONCLAVE_OK);
    transaction->failure = rv;
    return rv;
}

static enum conclave_code memory_commit(struct kv_transaction *base)
{
    struct memory_transaction *transaction = transaction_of(base);
    struct kv_memory *memory = memory_of(base->kv);
    enum conclave_code rv = transaction->failure;
    if (base->write && rv == CONCLAVE_OK) {
        node_release(memory->root);
        memory->root = node_retain(transaction->root);
    }
    end(transaction);
    return rv;
}

static void memory_abort(struct kv_transaction *base)
{
    end(transaction_of(base));
}

static enum conclave_code memory_sync(struct kv *kv)
{
    (void)memory_of(kv);
    return CONCLAVE_OK;
}

static void memory_close(struct kv *kv)
{
    struct kv_memory *memory = memory_of(kv);
    ASSERT(memory->transaction_count == 0);
    node_release(memory->root);
    memory_free(memory);
}

static const struct kv_operations memory_operations = {
    .begin = memory_begin,
    .get = memory_get,
    .put = memory_put,
    .remove = memory_remove,
    .seek = memory_seek,
    .seek_last = memory_seek_last,
    .commit = memory_commit,
    .abort = memory_abort,
    .sync = memory_sync,
    .close = memory_close,
};

enum conclave_code kv_memory_open(struct kv **kv)
{
    ASSERT(kv != NULL);
    struct kv_memory *memory = memory_allocate_zeroed(1, sizeof *memory);
    if (memory == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    memory->base.operations = &memory_operations;
    *kv = &memory->base;
    return CONCLAVE_OK;
}

void kv_memory_seed(struct kv *kv, uint64_t seed)
{
    ASSERT(memory_of(kv)->root == NULL);
    memory_of(kv)->seed = seed;
}
