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
    /* Monotonic times: of the last reading of the list (0: never), and of the first event since
     * then that can have changed it (0: none). */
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
};

/* Returns the cluster's time without a query: this machine's clock, corrected by the difference at
 * the last query. */
uint64_t delivery_now_ms(const struct delivery *delivery);

/* Serves a member: sends the stored message if its next attempt is due, and then a message about
 * new items. If the to-do list cannot be read, sets `code` to the client's code, which the caller
 * must report. Returns 0, or the exit status after an error that was reported and should end the
 * program. */
int deliver_to(struct delivery *delivery, struct served *member, enum conclave_code *code) MUST_USE;

/* Returns when to serve the member next, in the cluster's time, if no event concerns them
 * before. */
uint64_t deliver_next_ms(const struct served *member);

#endif
