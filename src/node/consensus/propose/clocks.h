/* The cluster's time: the median of the voters' wall clocks, so that no single wrong clock can
 * distort log time.
 *
 * Each node asks the others for their time once a second, beginning when they connect, whether it
 * leads or follows. An answer is compared with the middle of its round trip, so the error is at
 * most half of that (Cristian, "Probabilistic clock synchronization", 1989). The other clocks are
 * stored relative to this node's monotonic clock, so they stay correct when its own wall clock
 * jumps.
 *
 * The median needs a majority of the voters' clocks, including this node's. If their number is
 * even, the lower one of the two in the middle counts, because a time that stands still for a while
 * does less harm than one that is ahead. If the lower one is far behind log time, it belongs to a
 * machine that has lost its date, and the higher one counts. Without a majority (the others run an
 * older release, or nobody answers) a node uses its own clock.
 *
 * A leader stamps entries with its own clock, but limits the difference from the cluster's time to
 * LIMIT_CLOCK_OFFSET_MS. If its clock is off by more, it transfers leadership to a voter whose
 * clock is right, and does not start early elections. It can still lead if no other node does.
 */
#ifndef CONSENSUS_CLOCKS_H
#define CONSENSUS_CLOCKS_H

#include <conclave/limits.h>
#include <stdint.h>

struct replica;

/* Upper limit for a time that a node sends, so that sums with it cannot overflow. */
#define CLOCKS_TIME_MAX_MS (UINT64_MAX / 4)

/* Another node's wall clock. */
struct clock_known {
    uint64_t node_id;     /* 0: free */
    uint64_t due_ms;      /* time of the next request (monotonic, like all times here) */
    uint64_t answered_ms; /* time of the last answer; 0: none */
    uint64_t measured_ms; /* time of the measurement in use */
    uint64_t error_ms;    /* largest possible error of that measurement */
    int64_t wall_ms;      /* the other node's wall clock minus this node's monotonic clock */
    bool stale;           /* measured before this node became leader */
};

struct clocks {
    struct clock_known known[LIMIT_NODES];
    uint64_t due_ms; /* time of the next request to any node */

    /* The known clocks of the other voters, sorted, in the form of `wall_ms` above. */
    int64_t others[LIMIT_NODES];
    unsigned other_count;
    unsigned voters; /* including this node, if it votes */
    bool votes;

    /* --- Leader --- */
    uint64_t led_ms; /* when this node became leader */
    uint64_t off_ms; /* since when this node's clock is off; 0: it is right */
    bool off_logged;
    uint64_t yield_ms; /* no leadership transfer before this time */
    uint64_t yield_wait_ms;
    uint64_t transfer_target_id; /* target node of the last leadership transfer */
};

/* Schedules a request to the node at once. If the table is full, the node replaces the one that has
 * not answered for longest. */
void clocks_expect(struct clocks *clocks, uint64_t node_id);

/* Records the answer of a node: its clock showed `time_ms` at some moment between the request and
 * now. Returns false if the answer cannot be used. */
bool clocks_note_answer(struct clocks *clocks, uint64_t node_id, uint64_t asked_us,
                        uint64_t time_ms, uint64_t now_us);

/* Gets a node's present wall clock. Returns false if it is unknown or too old. */
bool clocks_find(const struct clocks *clocks, uint64_t node_id, uint64_t now_ms, uint64_t *wall_ms);

/* The cluster's time, as known to this node. */
struct clocks_view {
    /* a majority of the voters' clocks is known; else `time_ms` is this node's clock */
    bool known;
    uint64_t time_ms; /* the median */
    uint64_t own_ms;  /* this node's clock */
};

/* Computes the cluster's time from the known clocks. `log_time_ms` is the log time of the last
 * entry. This is a pure function. */
struct clocks_view clocks_look(const struct clocks *clocks, uint64_t now_ms, uint64_t own_ms,
                               uint64_t log_time_ms);

/* --- Clocks of a replica --- */

struct clocks_view clocks_view(const struct replica *replica);

/* Returns the time that this node would give an entry: its own clock, kept within
 * LIMIT_CLOCK_OFFSET_MS of the cluster's time. */
uint64_t clocks_now(const struct replica *replica);

/* Starts the measurements again when this node becomes leader. The other clocks may have been set
 * since the last answers. If a chair has also set log time back, a timestamp based on the old
 * answers would move log time forward again. */
void clocks_reset(struct replica *replica);

/* Returns true if a new leader must delay its first entry until a majority of the voters has
 * answered. After a second it uses the answers from before its election. */
bool clocks_awaited(const struct replica *replica);

/* Returns true if this node's clock differs from the cluster's time by more than
 * LIMIT_CLOCK_OFFSET_MS, and another voter's clock is right. */
bool clocks_should_yield(const struct replica *replica);

/* Handle a request for this node's time, and an answer. */
void clocks_asked(struct replica *replica, uint64_t node_id, uint64_t ask);
void clocks_answered(struct replica *replica, uint64_t node_id, uint64_t asked_us,
                     uint64_t time_ms);

/* Sends the requests that are due. A leader whose clock is off transfers leadership. */
void clocks_run(struct replica *replica);
uint64_t clocks_deadline_ms(const struct replica *replica);

#endif
