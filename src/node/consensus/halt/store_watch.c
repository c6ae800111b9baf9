/* See store_watch.h. */
#include "node/consensus/halt/store_watch.h"

/* Marks the beginning of a call to the store. Returns the previous value of `failure`. */
static enum conclave_code enter(struct store_watch *watch)
{
    enum conclave_code before = watch->failure;
    watch->failure = CONCLAVE_CORRUPT;
    return before;
}

static enum conclave_code leave(struct store_watch *watch, enum conclave_code before,
                                enum conclave_code code)
{
    watch->failure = code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND ? before : code;
    return code;
}

static enum conclave_code watch_get(struct kv_transaction *transaction, struct slice key,
                                    struct slice *value)
{
    struct store_watch *watch = (struct store_watch *)transaction;
    enum conclave_code before = enter(watch);
    return leave(watch, before, kv_get(watch->inner, key, value));
}

static enum conclave_code watch_put(struct kv_transaction *transaction, struct slice key,
                                    struct slice value)
{
    struct store_watch *watch = (struct store_watch *)transaction;
    enum conclave_code before = enter(watch);
    return leave(watch, before, kv_put(watch->inner, key, value));
}

static enum conclave_code watch_remove(struct kv_transaction *transaction, struct slice key)
{
    struct store_watch *watch = (struct store_watch *)transaction;
    enum conclave_code before = enter(watch);
    return leave(watch, before, kv_remove(watch->inner, key));
}

static enum conclave_code watch_seek(struct kv_transaction *transaction, struct slice from,
                                     struct slice *key, struct slice *value)
{
    struct store_watch *watch = (struct store_watch *)transaction;
    enum conclave_code before = enter(watch);
    return leave(watch, before, kv_seek(watch->inner, from, key, value));
}

static enum conclave_code watch_seek_last(struct kv_transaction *transaction, struct slice limit,
                                          struct slice *key, struct slice *value)
{
    struct store_watch *watch = (struct store_watch *)transaction;
    enum conclave_code before = enter(watch);
    return leave(watch, before, kv_seek_last(watch->inner, limit, key, value));
}

static const struct kv_operations operations = {.get = watch_get,
                                                .put = watch_put,
                                                .remove = watch_remove,
                                                .seek = watch_seek,
                                                .seek_last = watch_seek_last};

void store_watch_open(struct store_watch *watch, struct kv_transaction *inner)
{
    ASSERT(watch != NULL && inner != NULL);
    watch->base =
        (struct kv_transaction){.kv = inner->kv, .operations = &operations, .write = inner->write};
    watch->inner = inner;
    watch->failure = CONCLAVE_OK;
}

bool store_watch_blames_code(const struct store_watch *watch, enum conclave_code code)
{
    return watch->failure == CONCLAVE_OK && code != CONCLAVE_OK && code != CONCLAVE_NO_MEMORY &&
           code != CONCLAVE_IO && code != CONCLAVE_DISK_FULL && code != CONCLAVE_ARCHIVED;
}
