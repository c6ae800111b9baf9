/* Notifies one member: reads the to-do list, plans a message, and delivers it. */
#ifndef NOTIFY_DELIVER_H
#define NOTIFY_DELIVER_H

#include "notify/state.h"

/* A member who gets notifications, and the state of their messages. */
struct served {
    const struct recipient *recipient;
    struct state_member stored;
    bool failing; /* the user was told that messages cannot be delivered */
    bool missing; /* the user was told that there is no such member */
    /* In monotonic time: when the to-do list was last read (0: never), and when the first event
     * arrived that may have changed the list since then (0: none). */
    uint64_t read_at_ms, concerned_at_ms;
};

struct delivery {
    struct cli *cli;
    const struct state *state;
    const char *cluster;    /* the cluster's id in hexadecimal digits */
    int64_t clock_ahead_ms; /* the cluster's time minus this machine's clock */
    struct served *members;
    size_t count;
    uint64_t failed; /* number of failed attempts to deliver */
    /* If set, takes the planned items instead of the recipient's channel, and must store them
     * before it returns. `notice` is the result of notices_told. Returns 0 or the exit status. */
    int (*hand_over)(void *context, const char *member, struct answer items, uint64_t notice);
    void *context;
};

/* Returns the cluster's time without a query: this machine's clock, corrected by the difference at
 * the last query. */
uint64_t delivery_now_ms(const struct delivery *delivery);

/* Serves a member: sends the stored message if its next attempt is due, and then a message about
 * new items. If the to-do list cannot be read, sets `code` to the client's code, which the caller
 * must report. Returns 0, or the exit status after an error that was reported and should end the
 * program. */
int deliver_to(struct delivery *delivery, struct served *member, enum conclave_code *code) MUST_USE;

/* Returns the cluster time at which to call deliver_to for the member again, unless an event
 * concerns the member earlier. */
uint64_t deliver_next_ms(const struct served *member);

#endif
