/* See kv_faulty.h. The wrapper allocates with calloc, so that memory_fault_arm counts only the
 * allocations of the product. */
/* cppcheck-suppress-file nullPointerOutOfMemory ; a test ends at such a failure */
#include "support/kv_faulty.h"

#include <stdlib.h>

#include "common/kv/kv_memory.h"

struct faulty {
    struct kv base;
    struct kv *inner;
    uint64_t countdown; /* 0: no fault is planned */
    uint64_t gets;
    bool hit, full;
};

struct faulty_transaction {
    struct kv_transaction base;
    struct kv_transaction *inner;
    bool failed; /* by an injected fault */
};

static const struct kv_operations operations;

static struct faulty *faulty_of(struct kv *kv)
{
    ASSERT(kv->operations == &operations);
    return (struct faulty *)kv;
}

static struct kv_transaction *inner_of(struct kv_transaction *base)
{
    return ((struct faulty_transaction *)base)->inner;
}

/* Counts a write. Returns true if this write or an earlier one of the transaction is to fail. */
static bool write_fails(struct kv_transaction *base)
{
    struct faulty_transaction *transaction = (struct faulty_transaction *)base;
    struct faulty *faulty = faulty_of(base->kv);
    if (!transaction->failed && faulty->countdown > 0 && --faulty->countdown == 0) {
        faulty->hit = true;
        transaction->failed = true;
    }
    return transaction->failed;
}

static enum conclave_code faulty_begin(struct kv *kv, bool write,
                                       struct kv_transaction **transaction)
{
    struct kv_transaction *inner;
    enum conclave_code code = kv_begin(faulty_of(kv)->inner, write, &inner);
    if (code != CONCLAVE_OK) {
        return code;
    }
    struct faulty_transaction *begun = calloc(1, sizeof *begun);
    ASSERT(begun != NULL);
    begun->base = (struct kv_transaction){.kv = kv, .operations = &operations, .write = write};
    begun->inner = inner;
    *transaction = &begun->base;
    return CONCLAVE_OK;
}

static enum conclave_code faulty_get(struct kv_transaction *base, struct slice key,
                                     struct slice *value)
{
    faulty_of(base->kv)->gets++;
    return kv_get(inner_of(base), key, value);
}

static enum conclave_code faulty_put(struct kv_transaction *base, struct slice key,
                                     struct slice value)
{
    return write_fails(base) ? CONCLAVE_IO : kv_put(inner_of(base), key, value);
}

static enum conclave_code faulty_remove(struct kv_transaction *base, struct slice key)
{
    return write_fails(base) ? CONCLAVE_IO : kv_remove(inner_of(base), key);
}

static enum conclave_code faulty_seek(struct kv_transaction *base, struct slice from,
                                      struct slice *key, struct slice *value)
{
    return kv_seek(inner_of(base), from, key, value);
}

static enum conclave_code faulty_seek_last(struct kv_transaction *base, struct slice before,
                                           struct slice *key, struct slice *value)
{
    return kv_seek_last(inner_of(base), before, key, value);
}

static void faulty_abort(struct kv_transaction *base)
{
    kv_abort(inner_of(base));
    free(base);
}

static enum conclave_code faulty_commit(struct kv_transaction *base)
{
    bool fails = base->write && write_fails(base);
    if (fails || (base->write && faulty_of(base->kv)->full)) {
        faulty_abort(base);
        return fails ? CONCLAVE_IO : CONCLAVE_DISK_FULL;
    }
    enum conclave_code code = kv_commit(inner_of(base));
    free(base);
    return code;
}

static enum conclave_code faulty_sync(struct kv *kv)
{
    return kv_sync(faulty_of(kv)->inner);
}

static enum conclave_code faulty_reserve(struct kv *kv, uint64_t bytes)
{
    return faulty_of(kv)->full ? CONCLAVE_DISK_FULL : kv_reserve(faulty_of(kv)->inner, bytes);
}

static void faulty_close(struct kv *kv)
{
    kv_close(faulty_of(kv)->inner);
    free(kv);
}

static const struct kv_operations operations = {
    .begin = faulty_begin,
    .get = faulty_get,
    .put = faulty_put,
    .remove = faulty_remove,
    .seek = faulty_seek,
    .seek_last = faulty_seek_last,
    .commit = faulty_commit,
    .abort = faulty_abort,
    .sync = faulty_sync,
    .reserve = faulty_reserve,
    .close = faulty_close,
};

enum conclave_code kv_faulty_open(struct kv **kv)
{
    struct kv *inner;
    enum conclave_code code = kv_memory_open(&inner);
    if (code != CONCLAVE_OK) {
        return code;
    }
    struct faulty *faulty = calloc(1, sizeof *faulty);
    ASSERT(faulty != NULL);
    faulty->base.operations = &operations;
    faulty->inner = inner;
    *kv = &faulty->base;
    return CONCLAVE_OK;
}

void kv_faulty_arm(struct kv *kv, uint64_t countdown)
{
    faulty_of(kv)->countdown = countdown;
    faulty_of(kv)->hit = false;
}

bool kv_faulty_hit(const struct kv *kv)
{
    ASSERT(kv->operations == &operations);
    return ((const struct faulty *)kv)->hit;
}

uint64_t kv_faulty_gets(struct kv *kv)
{
    return faulty_of(kv)->gets;
}

void kv_faulty_fill(struct kv *kv, bool full)
{
    faulty_of(kv)->full = full;
}
