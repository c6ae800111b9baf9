/* The world's future events, ordered by time and then by the order in which they were queued. */
#ifndef TESTS_SIM_QUEUE_H
#define TESTS_SIM_QUEUE_H

#include "sim/sim.h"

enum sim_event_type {
    SIM_MESSAGE,
    SIM_WRITTEN,
    SIM_KEPT,
    SIM_VERIFIED,
    SIM_PEER_LOST /* `to` has lost its connections with `from` */
};

struct sim_event {
    uint64_t time_ms;
    uint64_t number;
    enum sim_event_type type;
    unsigned from;
    unsigned to;
    /* WRITTEN, KEPT, VERIFIED: life of the node; MESSAGE: life of the link when it was sent */
    uint64_t life;
    bool broken; /* MESSAGE: only the first part arrives */
    uint8_t *bytes;
    size_t size;
};

/* Old messages that are kept and may be delivered again. */
#define SIM_PAST_MESSAGES 64u

/* Queues an event. The queue owns the bytes until the event is popped. */
void sim_queue_push(struct sim *sim, struct sim_event event);

/* Removes the earliest event and returns it. The queue must not be empty. */
struct sim_event sim_queue_pop(struct sim *sim);

/* Returns the time at which the last queued message arrives, or the present time. */
uint64_t sim_queue_drained_ms(const struct sim *sim);

/* Drops all messages to and from this node, including the old ones that may be delivered again. */
void sim_queue_forget(struct sim *sim, unsigned node);

#endif
