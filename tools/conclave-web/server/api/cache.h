/* Stores answers of the cluster, and reuses them for a short time if they are recent enough.
 *
 * Every answer shows the state at a log index. The gateway knows a latest index: the highest of all
 * events, replies and answers that it has received (cache_know). An answer may be given to a client
 * if its index is not lower than what the client *needs*: the index that the gateway knew when the
 * request arrived, or the one in the client's header `Conclave-Index` if that is higher. A stored
 * answer must also be at most LIMIT_WEB_CACHE_MS old.
 *
 * So members always read their own writes. The gateway forwards the reply to a vote only after
 * cache_know has the reply's index. Every later request therefore needs at least that index, and
 * the answers from before the vote have a lower one. For the same reason, answers through one
 * gateway never go back in time. A client that uses several gateways gets the same guarantee by
 * sending `Conclave-Index`.
 *
 * The rule also covers requests that wait for the answer to an identical one (reads.c): they get
 * the answer only if its index is not lower than what they need.
 *
 * Some answers have no index (`hello`, errors). A linearizable read shows everything that was
 * acknowledged before it began. So such an answer gets the index that the gateway knew when it sent
 * the query.
 *
 * Documents such as reports need many queries. So the gateway also reuses an older document if the
 * cluster reports that no log entry has followed.
 *
 * The cache holds at most LIMIT_WEB_CACHE_BYTES. If it is full, the least recently used answers are
 * removed. */
#ifndef WEB_API_CACHE_H
#define WEB_API_CACHE_H

#include "common/auth/roles.h"
#include "common/base/assert.h"
#include "common/base/slice.h"

struct cache;

/* A stored answer. Its texts are in the same allocation. */
struct cache_answer {
    uint64_t index;    /* log index of the state that the answer shows */
    uint64_t since_ms; /* when the cluster was asked, by the monotonic clock */
    bool shows_nodes;  /* shows the state of nodes, not of the log, so only its age matters */
    const struct role_rule *rule; /* who may read it */
    const char *type;             /* media type of the body */
    const char *target;           /* path and query string */
    const char *link;             /* the header Link, or "" */
    char etag[24];                /* with its quotes */
    struct slice body;
    struct cache_answer *newer, *older, *same_bucket;
    char bytes[];
};

/* Creates a cache. Returns NULL if there is no memory. */
struct cache *cache_open(size_t bytes_max) MUST_USE;
void cache_close(struct cache *cache);

/* Forgets all answers and the latest index, because the log was replaced. */
void cache_forget(struct cache *cache);

/* Notes that the log has reached an index. */
void cache_know(struct cache *cache, uint64_t index);
uint64_t cache_known(const struct cache *cache);

/* Creates an answer whose index, time, rule, type and tag the caller fills in. The caller frees it
 * with memory_free, or gives it to cache_put. Returns NULL if there is no memory. */
struct cache_answer *cache_answer_new(const char *target, const char *link, struct slice body)
    MUST_USE;

/* Stores an answer, and replaces an older one for the same target. Takes ownership of the answer,
 * and frees it at once if it is too large. */
void cache_put(struct cache *cache, struct cache_answer *answer);

/* Returns the stored answer if the client may get it now, or NULL. The answer is valid until the
 * next cache_put. */
const struct cache_answer *cache_find(struct cache *cache, const char *target, uint64_t needed,
                                      uint64_t now_ms);

/* Removes the answer for `target` from the cache and returns it, even if it is outdated. Returns
 * NULL if there is none. The caller frees the answer. */
struct cache_answer *cache_detach(struct cache *cache, const char *target) MUST_USE;

#endif
