/* See kv_overlay.h. */
#include "common/kv/kv_overlay.h"

#include "common/base/slice_order.h"
#include "common/kv/kv_memory.h"

static const struct kv_operations overlay_operations;

static struct kv_overlay *overlay_of(struct kv_transaction *transaction)
{
    ASSERT(transaction != NULL && transaction->operations == &overlay_operations);
    return (struct kv_overlay *)transaction;
}

/* --- Reading --- */

static enum conclave_code overlay_get(struct kv_transaction *transaction, struct slice key,
                                      struct slice *value)
{
    struct kv_overlay *overlay = overlay_of(transaction);
    enum conclave_code code = kv_get(overlay->changes.written, key, value);
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    return kv_get(overlay->changes.removed, key, NULL) == CONCLAVE_OK
               ? CONCLAVE_NOT_FOUND
               : kv_get(overlay->below, key, value);
}

/* The result of a seek. */
struct found {
    enum conclave_code code;
    struct slice key, value;
};

static struct found seek_in(struct kv_transaction *transaction, struct slice start, bool forward)
{
    struct found found = {0};
    found.code = forward ? kv_seek(transaction, start, &found.key, &found.value)
                         : kv_seek_last(transaction, start, &found.key, &found.value);
    return found;
}

/* Returns whether a seek in this direction reaches `a` strictly before `b`. */
static bool is_nearer(const struct found *a, const struct found *b, bool forward)
{
    if (a->code != CONCLAVE_OK || b->code != CONCLAVE_OK) {
        return a->code == CONCLAVE_OK;
    }
    return (forward ? slice_compare(a->key, b->key) : slice_compare(b->key, a->key)) < 0;
}

/* Moves `below` past the removed keys, but stops once `written` is nearer. Remembers how far a run
 * of removed keys goes, or else emptying a queue from its front would take quadratic time. */
static enum conclave_code skip_removed(struct kv_overlay *overlay, const struct found *written,
                                       bool forward, struct found *below)
{
    uint8_t next[KV_KEY_BYTES + 1];
    struct kv_transaction *removed = overlay->changes.removed;
    const struct slice first = below->key;
    struct slice last = first, run_end;
    size_t steps = 0;
    while (is_nearer(below, written, forward) &&
           kv_get(removed, below->key, &run_end) == CONCLAVE_OK) {
        last = forward && run_end.size > 0 ? run_end : below->key;
        *below = seek_in(overlay->below, forward ? kv_key_after(last, next) : last, forward);
        steps++;
    }
    return forward && steps > 1 && removed->write ? kv_put(removed, first, last) : CONCLAVE_OK;
}

static enum conclave_code seek(struct kv_overlay *overlay, struct slice start, bool forward,
                               struct slice *key, struct slice *value)
{
    const struct found written = seek_in(overlay->changes.written, start, forward);
    struct found below = seek_in(overlay->below, start, forward);
    TRY(skip_removed(overlay, &written, forward, &below));
    if (below.code != CONCLAVE_OK && below.code != CONCLAVE_NOT_FOUND) {
        return below.code;
    }
    const struct found *nearer = is_nearer(&below, &written, forward) ? &below : &written;
    if (nearer->code == CONCLAVE_OK) {
        *key = nearer->key;
        if (value != NULL) {
            *value = nearer->value;
        }
    }
    return nearer->code;
}

static enum conclave_code overlay_seek(struct kv_transaction *transaction, struct slice from,
                                       struct slice *key, struct slice *value)
{
    return seek(overlay_of(transaction), from, true, key, value);
}

static enum conclave_code overlay_seek_last(struct kv_transaction *transaction, struct slice before,
                                            struct slice *key, struct slice *value)
{
    return seek(overlay_of(transaction), before, false, key, value);
}

/* --- Writing --- */

static enum conclave_code overlay_put(struct kv_transaction *transaction, struct slice key,
                                      struct slice value)
{
    return kv_put(overlay_of(transaction)->changes.written, key, value);
}

static enum conclave_code overlay_remove(struct kv_transaction *transaction, struct slice key)
{
    struct kv_overlay *overlay = overlay_of(transaction);
    TRY(overlay_get(transaction, key, NULL));
    TRY(kv_put(overlay->changes.removed, key, slice_of("", 0)));
    enum conclave_code code =
        kv_remove(overlay->changes.written, key); /* last, because `key` may point into this pair */
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static const struct kv_operations overlay_operations = {
    .get = overlay_get,
    .put = overlay_put,
    .remove = overlay_remove,
    .seek = overlay_seek,
    .seek_last = overlay_seek_last,
};

/* Puts all pairs of a layer into `below`, or removes their keys from it. Empties a writable layer
 * as it goes, so that `below` can reuse the memory. */
static enum conclave_code write_layer(struct kv_transaction *layer, struct kv_transaction *below,
                                      bool remove)
{
    uint8_t next[KV_KEY_BYTES + 1];
    struct slice from = slice_of("", 0);
    struct found pair;
    while ((pair = seek_in(layer, from, true)).code == CONCLAVE_OK) {
        enum conclave_code code = remove ? kv_remove(below, pair.key)
                                         : kv_put(below, pair.key, pair.value);
        if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) { /* only the overlay had the key */
            return code;
        }
        from = kv_key_after(pair.key, next);
        if (layer->write) {
            TRY(kv_remove(layer, pair.key));
        }
    }
    return pair.code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : pair.code;
}

enum conclave_code kv_overlay_write_down(struct kv_overlay *overlay)
{
    TRY(write_layer(overlay->changes.removed, overlay->below, true));
    return write_layer(overlay->changes.written, overlay->below, false);
}

/* --- Opening and closing --- */

/* Begins a write transaction in a new, empty store. */
static enum conclave_code layer_open(struct kv_transaction **layer)
{
    struct kv *store = NULL;
    enum conclave_code code = kv_memory_open(&store);
    if (code == CONCLAVE_OK) {
        code = kv_begin(store, true, layer);
    }
    if (code != CONCLAVE_OK) {
        kv_close(store);
    }
    return code;
}

static void layer_close(struct kv_transaction *layer)
{
    struct kv *store = layer->kv;
    kv_abort(layer);
    kv_close(store);
}

void kv_overlay_init(struct kv_overlay *overlay, struct kv_transaction *below,
                     struct kv_changes changes)
{
    ASSERT(overlay != NULL && below != NULL);
    *overlay = (struct kv_overlay){.base = {.kv = below->kv,
                                            .operations = &overlay_operations,
                                            .write = changes.written->write},
                                   .below = below,
                                   .changes = changes};
}

enum conclave_code kv_overlay_open(struct kv_overlay *overlay, struct kv_transaction *below)
{
    struct kv_changes changes;
    TRY(layer_open(&changes.written));
    enum conclave_code code = layer_open(&changes.removed);
    if (code != CONCLAVE_OK) {
        layer_close(changes.written);
        return code;
    }
    kv_overlay_init(overlay, below, changes);
    return CONCLAVE_OK;
}

void kv_overlay_close(struct kv_overlay *overlay)
{
    layer_close(overlay->changes.written);
    layer_close(overlay->changes.removed);
}
