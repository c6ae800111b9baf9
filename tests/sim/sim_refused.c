/* Delivers refused commands again. */
#include "sim/sim_refused.h"

#include <stdlib.h>

#include "node/consensus/raft/message.h"
#include "sim/sim_queue.h"
#include "sim/sim_unpack.h"

#define FORWARDS 64u   /* number of recent commands that can be repeated */
#define COPIES   3u    /* copies of each refused command */
#define LATE_MS  2500u /* about the longest time of a full disk or an overload */

struct forward {
    struct sim_event event;
    uint64_t incarnation;
    uint64_t attempt;
};

struct sim_refused {
    struct forward forwards[FORWARDS]; /* a ring buffer */
    uint64_t count;
};

void sim_refused_open(struct sim *sim)
{
    sim->refused = sim_checked(calloc(1, sizeof *sim->refused));
}

void sim_refused_close(struct sim *sim)
{
    for (size_t i = 0; i < FORWARDS; i++) {
        free(sim->refused->forwards[i].event.bytes);
    }
    free(sim->refused);
}

static uint8_t *copy_of(const uint8_t *bytes, size_t size)
{
    uint8_t *copy = sim_checked(malloc(size));
    memcpy(copy, bytes, size);
    return copy;
}

static void remember(struct sim *sim, struct forward forward, struct slice message)
{
    struct sim_refused *refused = sim->refused;
    struct forward *at = &refused->forwards[refused->count++ % FORWARDS];
    free(at->event.bytes);
    *at = forward;
    at->event.bytes = copy_of(message.data, message.size);
    at->event.size = message.size;
}

static void repeat(struct sim *sim, const struct sim_event *forward)
{
    for (unsigned i = 0; i < COPIES; i++) {
        struct sim_event event = *forward;
        event.time_ms = sim->now_ms + 1 + sim_random_below(&sim->network_random, LATE_MS);
        event.bytes = copy_of(forward->bytes, forward->size);
        sim_queue_push(sim, event);
        sim_count(sim, SIM_refused_repeated);
    }
}

void sim_refused_sent(struct sim *sim, unsigned from, unsigned to, struct slice message)
{
    uint8_t type = message.size > 3 ? message.data[2] : 0;
    if (sim->faults_over || (type != MESSAGE_FORWARD && type != MESSAGE_FORWARD_RESULT)) {
        return;
    }
    struct slice rest = slice_of(message.data + 3, message.size - 3);
    uint64_t incarnation = unpack_next_u64(&rest);
    uint64_t attempt = unpack_next_u64(&rest);
    if (type == MESSAGE_FORWARD) {
        remember(sim,
                 (struct forward){.event = {.type = SIM_MESSAGE,
                                            .from = from,
                                            .to = to,
                                            .life = sim_link_life(sim, from, to)},
                                  .incarnation = incarnation,
                                  .attempt = attempt},
                 message);
        return;
    }
    /* The command's id (a header of 2 bytes, then 16 bytes) and the result code follow. */
    if (rest.size < 21 || memcmp(rest.data + 18, "\xa2ok", 3) == 0) {
        return;
    }
    for (size_t i = 0; i < FORWARDS; i++) {
        const struct forward *forward = &sim->refused->forwards[i];
        if (forward->incarnation == incarnation && forward->attempt == attempt &&
            forward->event.from == to && forward->event.to == from) {
            repeat(sim, &forward->event);
        }
    }
}
