/* See peers.h. */
#include "server/certificate/peers.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "client/intercom/intercom.h"
#include "common/base/clock.h"
#include "common/base/memory.h"

#define SERVICE  "certificate"
#define CALL_MS  2000u
#define EVERY_MS 60000u
#define AGAIN_MS 3000u /* after PEERS_UNHEARD */

struct peers {
    struct keyring *ring;
    const atomic_bool *stopping;
    struct intercom *intercom;
    struct intercom_service *service;
    uint64_t next_ms;      /* monotonic time of the next exchange */
    uint64_t told_changes; /* the keyring's count of changes that the others were told of */
    bool was_unheard;      /* in the last exchange, so the others may have missed its news */
    atomic_bool has_news;  /* another gateway has said that it has something new */

    const char *claim; /* what `answer` was made from */
    uint64_t changes;
    pthread_mutex_t lock; /* protects `answer` */
    char *answer;
};

static void answer_call(void *context, uint64_t caller, struct slice request, struct buffer *reply)
{
    struct peers *peers = context;
    (void)caller;
    if (request.size > 0) {
        peers->has_news = true;
    }
    (void)pthread_mutex_lock(&peers->lock);
    buffer_append(reply, peers->answer, peers->answer == NULL ? 0 : strlen(peers->answer));
    (void)pthread_mutex_unlock(&peers->lock);
}

void peers_publish(struct peers *peers, const char *claim)
{
    if (peers->answer != NULL && peers->claim == claim && peers->changes == peers->ring->changes) {
        return;
    }
    json_t *json =
        json_pack("{s:o, s:s?}", "certificates", keyring_to_json(peers->ring), "ordering", claim);
    char *answer = json_dumps(json, JSON_COMPACT);
    json_decref(json);
    peers->claim = claim;
    peers->changes = peers->ring->changes;
    (void)pthread_mutex_lock(&peers->lock);
    free(peers->answer);
    peers->answer = answer;
    (void)pthread_mutex_unlock(&peers->lock);
}

bool peers_is_due(const struct peers *peers)
{
    return peers->has_news || peers->told_changes != peers->ring->changes ||
           monotonic_now_ms() >= peers->next_ms;
}

/* Asks another host, and sets `is_claimed` if it has this gateway's claim. Returns true if its node
 * has answered, even if no gateway runs there. */
static bool ask(struct peers *peers, uint64_t node_id, bool has_news, struct buffer *reply,
                bool *is_claimed)
{
    buffer_clear(reply);
    enum conclave_code code = intercom_call(peers->intercom, node_id, SERVICE,
                                            slice_of_text(has_news ? "!" : ""), CALL_MS, reply);
    json_t *json = code == CONCLAVE_OK ? json_loadb((char *)reply->data, reply->size, 0, NULL)
                                       : NULL;
    const char *claim = json_string_value(json_object_get(json, "ordering"));
    *is_claimed |= claim != NULL && peers->claim != NULL && strcmp(claim, peers->claim) == 0;
    keyring_merge(peers->ring, json_object_get(json, "certificates"), false,
                  clock_wall_ms(&clock_system));
    json_decref(json);
    return code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND;
}

enum peers_outcome peers_exchange(struct peers *peers, const char *claim)
{
    struct intercom_host hosts[LIMIT_NODES];
    struct buffer reply;
    buffer_init(&reply, INTERCOM_BODY_BYTES);
    peers_publish(peers, claim);
    bool has_news = peers->told_changes != peers->ring->changes;
    peers->told_changes = peers->ring->changes;
    peers->has_news = false;
    size_t count = intercom_hosts(peers->intercom, hosts);
    bool is_reachable = false, has_heard = count == 1, is_claimed = false;
    /* The own host comes first, because a claim counts only once the others can read it. */
    for (size_t i = 0; i < count; i++) {
        is_reachable |= hosts[i].is_own &&
                        intercom_call(peers->intercom, hosts[i].node_id, SERVICE, slice_of_text(""),
                                      CALL_MS, &reply) == CONCLAVE_OK;
    }
    for (size_t i = 0; i < count && !*peers->stopping; i++) {
        has_heard |= !hosts[i].is_own && ask(peers, hosts[i].node_id,
                                             has_news || peers->was_unheard, &reply, &is_claimed);
    }
    buffer_close(&reply);
    peers->was_unheard = !is_reachable || !has_heard;
    peers->next_ms = monotonic_now_ms() + (peers->was_unheard ? AGAIN_MS : EVERY_MS);
    return is_claimed ? PEERS_CLAIMED : peers->was_unheard ? PEERS_UNHEARD : PEERS_HEARD;
}

enum conclave_code peers_open(const struct conclave_options *options, struct keyring *ring,
                              const atomic_bool *stopping, struct peers **peers)
{
    struct peers *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    made->ring = ring;
    made->stopping = stopping;
    (void)pthread_mutex_init(&made->lock, NULL);
    peers_publish(made, NULL);
    enum conclave_code code = intercom_open(options, &made->intercom);
    if (code == CONCLAVE_OK) {
        code = intercom_serve(options, SERVICE, answer_call, made, &made->service);
    }
    if (code != CONCLAVE_OK) {
        peers_close(made);
        return code;
    }
    *peers = made;
    return CONCLAVE_OK;
}

void peers_close(struct peers *peers)
{
    if (peers == NULL) {
        return;
    }
    intercom_stop(peers->service);
    intercom_close(peers->intercom);
    free(peers->answer);
    (void)pthread_mutex_destroy(&peers->lock);
    memory_free(peers);
}
