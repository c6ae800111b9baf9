/* Decides whose to-do list the service reads next, without looking at all members.
 *
 * To limit the load on the cluster, events that follow each other closely are handled together, and
 * a list is read at most once a second. Some items appear without an event, as time passes. So each
 * list is also refreshed once a minute, at a rate of at most two lists a second. */
#ifndef NOTIFY_SCHEDULE_H
#define NOTIFY_SCHEDULE_H

#include "services/notify/deliver.h"

#define SCHEDULE_JOIN_MS     300u /* pause after an event, to handle the following ones with it */
#define SCHEDULE_COMMANDS_MS 50u  /* how often to look whether a command has ended */

/* The caller sets the first two fields, and the others to zero. */
struct schedule {
    const struct delivery *delivery;
    uint64_t refresh_ms; /* a list is refreshed after this time; 0: a minute */

    /* In monotonic time: the earliest moment at which each member can be due, and the last read. */
    struct deadlines due, read;
    int64_t cluster_ahead_ms; /* the cluster's time minus monotonic time, when `due` was made */
    uint64_t refresh_next_ms; /* no list is refreshed before this time */
    uint64_t jumped_ms;       /* when the clock last jumped; lists that were read before are old */
};

/* Makes room for `count` members. Returns false if memory runs out. */
bool schedule_reserve(struct schedule *schedule, size_t count) MUST_USE;
void schedule_close(struct schedule *schedule);

/* Adds a member, or moves one that was served or that an event has marked. */
void schedule_update(struct schedule *schedule, struct served *member);
void schedule_update_all(struct schedule *schedule);
void schedule_remove(struct schedule *schedule, struct served *member);

/* Returns the member who has been due for longest, or else one whose list needs a refresh, or
 * NULL. */
struct served *schedule_next(struct schedule *schedule);

#endif
