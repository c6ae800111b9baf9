/* See the header. */
#include "node/daemon/scrub.h"

#include <conclave/limits.h>
#include <errno.h>
#include <stdatomic.h>
#include <sys/resource.h>

#include "common/base/logger.h"
#include "common/base/memory.h"

/* Not the lowest priority, because a starved thread would delay the exit of a killed process. */
#define NICENESS      10
#define CHUNK_ENTRIES 256u
#define AGAIN_MS      1000u /* delay after an incomplete round */

struct scrub {
    struct scrub_config config;
    uv_async_t finished;
    uv_thread_t thread;

    uv_mutex_t lock; /* protects the fields below */
    uv_cond_t changed;
    bool ending, told, waiting; /* `waiting`: paused until scrub_resume is called */
    uint64_t first_index;       /* entry at which the round continues; 0: start a new round */
    struct scrub_finding finding;
};

/* --- Chunks --- */

struct chunk {
    uint64_t bytes;
    uint64_t next_index;
};

/* Counts an entry. Returns BUSY at the end of the chunk, which ends log_read. */
static enum conclave_code look_at_entry(void *context, uint64_t index,
                                        const struct log_entry *entry)
{
    struct chunk *chunk = context;
    chunk->next_index = index + 1;
    chunk->bytes += entry->data.size;
    return chunk->bytes < LIMIT_SCRUB_CHUNK_BYTES ? CONCLAVE_OK : CONCLAVE_BUSY;
}

/* Reads log entries from chunk->next_index on. Returns NOT_FOUND after the last entry, and CORRUPT
 * if the entry at chunk->next_index is damaged. */
static enum conclave_code look_at_log(struct log *log, struct chunk *chunk)
{
    uint64_t last_index = log_last_index(log);
    if (chunk->next_index > last_index) {
        return CONCLAVE_NOT_FOUND;
    }
    if (last_index - chunk->next_index >= CHUNK_ENTRIES) {
        last_index = chunk->next_index + CHUNK_ENTRIES - 1;
    }
    enum conclave_code code = log_read(log, chunk->next_index, last_index, look_at_entry, chunk);
    if (code == CONCLAVE_ARCHIVED) {
        chunk->next_index++; /* the archive file has its data, so there is nothing to check here */
        return CONCLAVE_OK;
    }
    return code == CONCLAVE_BUSY ? CONCLAVE_OK : code;
}

/* Checks the next part of a store's B-trees. Returns NOT_FOUND after the last part. */
static enum conclave_code look_at_trees(struct scrub *scrub, enum scrub_store store,
                                        struct tree_place *place, struct chunk *chunk)
{
    enum conclave_code code = store == SCRUB_LOG
                                  ? log_check_trees(scrub->config.log, place, &chunk->bytes)
                                  : kv_check_trees(scrub->config.kv, place, &chunk->bytes);
    return code == CONCLAVE_BUSY ? CONCLAVE_OK : code; /* check the same part again */
}

struct place {
    uint8_t key[KV_KEY_BYTES + 1];
    size_t size;
};

static void note_place(struct place *place, struct slice key)
{
    uint8_t next[KV_KEY_BYTES + 1];
    struct slice after = kv_key_after(key, next);
    memcpy(place->key, after.data, after.size);
    place->size = after.size;
}

/* Reads values of the state from `place` on. Returns NOT_FOUND after the last value. */
static enum conclave_code look_at_state(struct kv *kv, struct place *place, struct chunk *chunk)
{
    struct kv_transaction *transaction;
    TRY(kv_begin(kv, false, &transaction));
    enum conclave_code code = CONCLAVE_OK;
    for (unsigned i = 0;
         i < CHUNK_ENTRIES && chunk->bytes < LIMIT_SCRUB_CHUNK_BYTES && code == CONCLAVE_OK; i++) {
        struct slice key;
        struct slice value;
        code = kv_seek(transaction, slice_of(place->key, place->size), &key, &value);
        if (code == CONCLAVE_OK) {
            chunk->bytes += key.size + value.size;
            note_place(place, key);
        }
    }
    kv_abort(transaction);
    return code;
}

/* --- The thread --- */

/* Waits. Returns false if the thread must end. */
static bool rest(struct scrub *scrub, uint64_t ms)
{
    uint64_t until_ns = uv_hrtime() + ms * 1000000u;
    uv_mutex_lock(&scrub->lock);
    for (uint64_t now_ns = uv_hrtime(); !scrub->ending && now_ns < until_ns; now_ns = uv_hrtime()) {
        (void)uv_cond_timedwait(&scrub->changed, &scrub->lock, until_ns - now_ns);
    }
    bool goes_on = !scrub->ending;
    uv_mutex_unlock(&scrub->lock);
    return goes_on;
}

/* Waits after a chunk, so that the average rate stays at `bytes_a_second`. */
static bool pace(struct scrub *scrub, struct chunk *chunk, uint64_t bytes_a_second)
{
    metric_add(&scrub->config.instruments->scrub_bytes, chunk->bytes);
    uint64_t ms = chunk->bytes * 1000u / bytes_a_second;
    chunk->bytes = 0;
    return rest(scrub, ms == 0 ? 1 : ms);
}

/* Reports a finding, and waits for scrub_resume. */
static void report_finding(struct scrub *scrub, struct scrub_finding finding)
{
    struct monitoring_instruments *instruments = scrub->config.instruments;
    metric_add(finding.store == SCRUB_LOG ? &instruments->scrub_log_findings
                                          : &instruments->scrub_state_findings,
               1);
    uv_mutex_lock(&scrub->lock);
    scrub->finding = finding;
    scrub->waiting = true;
    scrub->told = false;
    int rv = uv_async_send(&scrub->finished);
    ASSERT(rv == 0);
    while (scrub->waiting && !scrub->ending) {
        uv_cond_wait(&scrub->changed, &scrub->lock);
    }
    uv_mutex_unlock(&scrub->lock);
}

/* Handles the end of reading a store. Returns true if all of it was read. Errors other than damage
 * (memory, the disk) are only logged, because the code that needs the data reports them. */
static bool end_reading(struct scrub *scrub, enum conclave_code code, struct scrub_finding finding)
{
    if (code == CONCLAVE_CORRUPT) {
        report_finding(scrub, finding);
    } else if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        LOG_WARN("cannot check the stored data for damage: trying again later",
                 FIELD_TEXT("code", conclave_code_name(code)));
    }
    return code == CONCLAVE_NOT_FOUND;
}

static bool scrub_trees(struct scrub *scrub, enum scrub_store store)
{
    struct chunk chunk = {0};
    struct tree_place place = {.is_within = false};
    enum conclave_code code = CONCLAVE_OK;
    do {
        code = look_at_trees(scrub, store, &place, &chunk);
    } while (pace(scrub, &chunk, scrub->config.tree_bytes_a_second) && code == CONCLAVE_OK);
    return end_reading(scrub, code, (struct scrub_finding){.store = store, .in_trees = true});
}

static bool scrub_log(struct scrub *scrub, uint64_t first_index)
{
    struct chunk chunk = {.next_index = first_index};
    enum conclave_code code = CONCLAVE_OK;
    do {
        code = look_at_log(scrub->config.log, &chunk);
        atomic_store(&scrub->config.instruments->scrub_index, chunk.next_index - 1);
    } while (pace(scrub, &chunk, scrub->config.bytes_a_second) && code == CONCLAVE_OK);
    return end_reading(scrub, code,
                       (struct scrub_finding){.store = SCRUB_LOG, .index = chunk.next_index});
}

static bool scrub_state(struct scrub *scrub)
{
    struct chunk chunk = {0};
    struct place place = {.size = 0};
    enum conclave_code code = CONCLAVE_OK;
    do {
        code = look_at_state(scrub->config.kv, &place, &chunk);
    } while (pace(scrub, &chunk, scrub->config.bytes_a_second) && code == CONCLAVE_OK);
    return end_reading(scrub, code, (struct scrub_finding){.store = SCRUB_STATE});
}

/* Checks the B-trees first, because LMDB uses them for all other reads. */
static bool scrub_round(struct scrub *scrub)
{
    uv_mutex_lock(&scrub->lock);
    uint64_t first_index = scrub->first_index;
    scrub->first_index = 0;
    uv_mutex_unlock(&scrub->lock);
    if (first_index == 0) {
        if (!scrub_trees(scrub, SCRUB_STATE) || !scrub_trees(scrub, SCRUB_LOG)) {
            return false;
        }
        first_index = 1;
    }
    return scrub_log(scrub, first_index) && scrub_state(scrub);
}

static void scrub_thread(void *argument)
{
    struct scrub *scrub = argument;
    /* On Linux, this changes only the calling thread. */
    if (setpriority(PRIO_PROCESS, 0, NICENESS) != 0) {
        LOG_WARN("cannot lower the priority of the scrub thread", FIELD_I64("errno", errno));
    }
    bool rested = rest(scrub, scrub->config.begin_ms);
    while (rested) {
        bool whole = scrub_round(scrub);
        if (whole) {
            metric_add(&scrub->config.instruments->scrub_rounds, 1);
        }
        rested = rest(scrub, whole ? scrub->config.rest_ms : AGAIN_MS);
    }
}

/* --- The event loop --- */

static void on_finished(uv_async_t *async)
{
    struct scrub *scrub = async->data;
    uv_mutex_lock(&scrub->lock);
    bool tells = scrub->waiting && !scrub->told && !scrub->ending;
    scrub->told = true;
    struct scrub_finding finding = scrub->finding;
    uv_mutex_unlock(&scrub->lock);
    if (tells) { /* libuv may call more often than uv_async_send was called */
        scrub->config.found(scrub->config.context, &finding);
    }
}

enum conclave_code scrub_open(const struct scrub_config *config, struct scrub **scrub)
{
    ASSERT(config != NULL && scrub != NULL);
    ASSERT(config->bytes_a_second > 0 && config->tree_bytes_a_second > 0);
    ASSERT(config->loop != NULL && config->log != NULL && config->kv != NULL);
    struct scrub *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    made->config = *config;
    if (uv_mutex_init(&made->lock) != 0) {
        goto err_after_allocate;
    }
    if (uv_cond_init(&made->changed) != 0) {
        goto err_after_lock;
    }
    /* Open it before the thread starts, because the thread may find damage at once. */
    int rv = uv_async_init(config->loop, &made->finished, on_finished);
    ASSERT(rv == 0);
    made->finished.data = made;
    rv = uv_thread_create(&made->thread, scrub_thread, made);
    ASSERT(rv == 0); /* the node has just started other threads */
    *scrub = made;
    return CONCLAVE_OK;

err_after_lock:
    uv_mutex_destroy(&made->lock);
err_after_allocate:
    memory_free(made);
    return CONCLAVE_IO;
}

void scrub_resume(struct scrub *scrub, uint64_t index)
{
    ASSERT(scrub != NULL && index >= 1);
    uv_mutex_lock(&scrub->lock);
    scrub->waiting = false;
    scrub->first_index = index;
    uv_cond_signal(&scrub->changed);
    uv_mutex_unlock(&scrub->lock);
}

static void on_closed(uv_handle_t *handle)
{
    struct scrub *scrub = handle->data;
    uv_cond_destroy(&scrub->changed);
    uv_mutex_destroy(&scrub->lock);
    memory_free(scrub);
}

void scrub_close(struct scrub *scrub)
{
    ASSERT(scrub != NULL);
    uv_mutex_lock(&scrub->lock);
    scrub->ending = true;
    uv_cond_signal(&scrub->changed);
    uv_mutex_unlock(&scrub->lock);
    int rv = uv_thread_join(&scrub->thread);
    ASSERT(rv == 0);
    uv_close((uv_handle_t *)&scrub->finished, on_closed);
}
