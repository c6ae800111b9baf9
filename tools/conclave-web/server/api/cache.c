/* A hash table whose entries are also in a list, ordered by their last use. See cache.h. */
#include "server/api/cache.h"

#include "common/base/memory.h"
#include "server/limits.h"

#define BUCKETS 4096u

struct cache {
    uint64_t known;
    size_t bytes, bytes_max;
    struct cache_answer *newest, *oldest; /* by their last use */
    struct cache_answer *buckets[BUCKETS];
};

/* FNV-1a, 64 bits. A client that causes collisions only makes the search in one bucket longer, and
 * the size limit of the cache bounds its length. */
static struct cache_answer **bucket_of(struct cache *cache, const char *target)
{
    uint64_t hash = 14695981039346656037u;
    for (const char *at = target; *at != '\0'; at++) {
        hash = (hash ^ (uint8_t)*at) * 1099511628211u;
    }
    return &cache->buckets[(hash ^ hash >> 32u) % BUCKETS];
}

static size_t size_of(const struct cache_answer *answer)
{
    return sizeof *answer + strlen(answer->target) + strlen(answer->link) + 2 + answer->body.size;
}

struct cache *cache_open(size_t bytes_max)
{
    struct cache *cache = memory_allocate_zeroed(1, sizeof *cache);
    if (cache != NULL) {
        cache->bytes_max = bytes_max;
    }
    return cache;
}

static void unlink_use(struct cache *cache, struct cache_answer *answer)
{
    *(answer->newer == NULL ? &cache->newest : &answer->newer->older) = answer->older;
    *(answer->older == NULL ? &cache->oldest : &answer->older->newer) = answer->newer;
}

static void link_newest(struct cache *cache, struct cache_answer *answer)
{
    answer->newer = NULL;
    answer->older = cache->newest;
    *(cache->newest == NULL ? &cache->oldest : &cache->newest->newer) = answer;
    cache->newest = answer;
}

static void unlink_answer(struct cache *cache, struct cache_answer *answer)
{
    struct cache_answer **at = bucket_of(cache, answer->target);
    while (*at != answer) {
        ASSERT(*at != NULL);
        at = &(*at)->same_bucket;
    }
    *at = answer->same_bucket;
    unlink_use(cache, answer);
    cache->bytes -= size_of(answer);
}

static void drop(struct cache *cache, struct cache_answer *answer)
{
    unlink_answer(cache, answer);
    memory_free(answer);
}

void cache_forget(struct cache *cache)
{
    while (cache->oldest != NULL) {
        drop(cache, cache->oldest);
    }
    cache->known = 0;
}

void cache_close(struct cache *cache)
{
    if (cache != NULL) {
        cache_forget(cache);
    }
    memory_free(cache);
}

void cache_know(struct cache *cache, uint64_t index)
{
    cache->known = index > cache->known ? index : cache->known;
}

uint64_t cache_known(const struct cache *cache)
{
    return cache->known;
}

struct cache_answer *cache_answer_new(const char *target, const char *link, struct slice body)
{
    size_t target_size = strlen(target) + 1;
    size_t link_size = strlen(link) + 1;
    struct cache_answer *answer =
        memory_allocate(sizeof *answer + target_size + link_size + body.size);
    if (answer == NULL) {
        return NULL;
    }
    char *at = answer->bytes;
    *answer = (struct cache_answer){.target = at, .link = at + target_size};
    memcpy(at, target, target_size);
    memcpy(at + target_size, link, link_size);
    at += target_size + link_size;
    if (body.size > 0) {
        memcpy(at, body.data, body.size);
    }
    answer->body = slice_of(at, body.size);
    return answer;
}

static struct cache_answer *find(struct cache *cache, const char *target)
{
    struct cache_answer *answer = *bucket_of(cache, target);
    while (answer != NULL && strcmp(answer->target, target) != 0) {
        answer = answer->same_bucket;
    }
    return answer;
}

void cache_put(struct cache *cache, struct cache_answer *answer)
{
    struct cache_answer *former = find(cache, answer->target);
    if (former != NULL) {
        drop(cache, former);
    }
    struct cache_answer **bucket = bucket_of(cache, answer->target);
    answer->same_bucket = *bucket;
    *bucket = answer;
    link_newest(cache, answer);
    cache->bytes += size_of(answer);
    while (cache->bytes > cache->bytes_max) {
        drop(cache, cache->oldest);
    }
}

struct cache_answer *cache_detach(struct cache *cache, const char *target)
{
    struct cache_answer *answer = find(cache, target);
    if (answer != NULL) {
        unlink_answer(cache, answer);
    }
    return answer;
}

const struct cache_answer *cache_find(struct cache *cache, const char *target, uint64_t needed,
                                      uint64_t now_ms)
{
    struct cache_answer *answer = find(cache, target);
    uint64_t index_min = needed > cache->known ? needed : cache->known;
    if (answer == NULL || now_ms - answer->since_ms > LIMIT_WEB_CACHE_MS ||
        (answer->index < index_min && !answer->shows_nodes)) {
        return NULL;
    }
    unlink_use(cache, answer);
    link_newest(cache, answer);
    return answer;
}
