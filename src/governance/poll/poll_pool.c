/* See poll_pool.h. */
#include "governance/poll/poll_pool.h"

#include "governance/state/timer.h"

#define COMMON_PLACES      (LIMIT_OPEN_POLLS - 2u * LIMIT_KEPT_POLLS)
#define STRAW_PLACES       512u
#define APPLICATION_PLACES 64u

/* Reads the number of open polls of a pool other than the common one. */
static enum conclave_code load_count(struct kv_transaction *transaction, enum poll_pool pool,
                                     struct key *key, uint32_t *count)
{
    ASSERT(pool != POLL_POOL_COMMON);
    key_begin(key, KEY_POLL_POOL);
    key_u8(key, (uint8_t)pool);
    *count = 0;
    enum conclave_code code = store_get_u32(transaction, key, count);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code poll_pool_has_place(const struct machine_context *context, enum poll_pool pool,
                                       bool *has_place)
{
    uint32_t common = context->head.open_polls;
    bool has_kept = false;
    *has_place = false;
    if (pool == POLL_POOL_STRAW || pool == POLL_POOL_APPLICATION) {
        struct key key;
        uint32_t count;
        TRY(load_count(context->transaction, pool, &key, &count));
        if (count >= (pool == POLL_POOL_STRAW ? STRAW_PLACES : APPLICATION_PLACES)) {
            return CONCLAVE_OK;
        }
    }
    for (int kept = POLL_POOL_AMENDMENT; kept <= POLL_POOL_ELECTION; kept++) {
        struct key key;
        uint32_t count;
        TRY(load_count(context->transaction, (enum poll_pool)kept, &key, &count));
        common -= count < LIMIT_KEPT_POLLS ? count : LIMIT_KEPT_POLLS;
        has_kept = has_kept || (kept == (int)pool && count < LIMIT_KEPT_POLLS);
    }
    /* Polls from before the constitution can fill the kept places. */
    *has_place = context->head.open_polls < LIMIT_OPEN_POLLS &&
                 (has_kept || common < COMMON_PLACES);
    return CONCLAVE_OK;
}

/* Sets `wait` to whether votes wait in the queue of a pool up to `last`. */
static enum conclave_code votes_wait(struct kv_transaction *transaction, uint8_t last, bool *wait)
{
    struct key prefix;
    struct scan scan;
    struct slice rest; /* begins with the pool */
    key_begin(&prefix, KEY_VOTE_QUEUE);
    scan_begin(&scan, &prefix);
    enum conclave_code code = scan_next(transaction, &scan, &rest, NULL);
    *wait = code == CONCLAVE_OK && rest.size > 0 && rest.data[0] <= last;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code poll_pool_votes_wait(struct kv_transaction *transaction, bool *wait)
{
    return votes_wait(transaction, POLL_POOL_ELECTION, wait);
}

static enum conclave_code count_poll(struct machine_context *context, enum poll_pool pool,
                                     bool opens)
{
    struct key key;
    uint32_t count;
    if (pool == POLL_POOL_COMMON) {
        return CONCLAVE_OK;
    }
    TRY(load_count(context->transaction, pool, &key, &count));
    if (!opens && count == 0) {
        return CONCLAVE_CORRUPT;
    }
    return store_put_u32(context->transaction, &key, opens ? count + 1 : count - 1);
}

enum conclave_code poll_pool_take(struct machine_context *context, const struct poll *poll)
{
    return count_poll(context, poll->pool, true);
}

enum conclave_code poll_pool_release(struct machine_context *context, const struct poll *poll)
{
    bool wait = false;
    TRY(count_poll(context, poll->pool, false));
    if (has_constitution(context)) {
        TRY(votes_wait(context->transaction, UINT8_MAX, &wait));
    }
    return wait ? timer_set(context, context->head.time_ms - 1, TIMER_VOTES, 0) : CONCLAVE_OK;
}
