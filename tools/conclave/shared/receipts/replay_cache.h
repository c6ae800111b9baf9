/* Keeps a replay on disk, so that the next one continues where it has ended.
 *
 * The directory has the auditor's store, `state`, and the file `LOCK`. The store starts empty
 * unless it is intact, this build has saved it for the same subject, and only this user can write
 * it. Checksums find damage, but not forgery: the cache is as trusted as the user's own programs.
 * The caller must still compare the continued replay with the cluster's checkpoint.
 *
 * Each read checks what it uses. The whole store is checked too, unless a stamp in LOCK shows that
 * it was closed in order, in this month and since the last boot, and has not been changed since. */
#ifndef CONCLAVE_REPLAY_CACHE_H
#define CONCLAVE_REPLAY_CACHE_H

#include <limits.h>

#include "common/kv/kv_scratch.h"

struct replay_cache_wish {
    const char *directory; /* NULL: no cache */
    struct slice subject;  /* what is replayed, such as a cluster's id */
    bool is_service;       /* always check the store, and sync it when it is saved */
    bool starts_anew;      /* drop what was saved */
};

/* A struct of zeros is closed. */
struct replay_cache {
    struct kv *store; /* NULL: closed */
    bool is_saved;    /* the store has a saved replay */
    bool is_service;
    int lock;
    uint64_t key;   /* of the saved note: a hash of the build and the subject */
    uint64_t month; /* of the opening */
    char path[PATH_MAX];
};

/* Opens and locks the cache. If it has a saved replay, reads its note. Returns NULL, or why the
 * cache cannot be used. */
const char *replay_cache_open(struct replay_cache *cache, const struct replay_cache_wish *wish,
                              struct resident_limit *limit, void *note, size_t note_size) MUST_USE;

/* Saves the store with a note. All signatures must have been checked, and a final checkpoint must
 * cover the replay. After an error the store can only be closed. */
enum conclave_code replay_cache_save(struct replay_cache *cache, struct slice note) MUST_USE;

/* Drops all unsaved changes. If these were very many, the next replay starts anew. */
void replay_cache_close(struct replay_cache *cache);

#endif
