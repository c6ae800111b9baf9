/* Keeps a trustee's replay at the cluster's newest final checkpoint.
 *
 * The happy path is: an event arrives -> ask the node for its newest checkpoint -> replay the log
 * up to it -> verify it. Events are only hints. One of a hidden poll is followed at once, and makes
 * the nodes sign a checkpoint early. Others are followed once a second, so that ordinary polls pay
 * for neither.
 *
 * The follower uses one node at a time. The failure modes are:
 * - The node fails, hangs, lags, has no quorum, or lacks an archived entry: use the next node.
 * - It sends an invalid entry, or a log that its checkpoint does not cover: use the next node, and
 *   replay from the start.
 * - Former signers have signed its checkpoint (trust.h): use the next node.
 * - A final checkpoint contradicts one that was verified earlier: this is a fork, and ends the
 *   trustee. */
#ifndef CONCLAVE_TRUSTEE_FOLLOWER_H
#define CONCLAVE_TRUSTEE_FOLLOWER_H

#include <signal.h>

#include "services/trustee/trust.h"

struct follower {
    const struct home *home;
    struct replay replay;
    bool has_dropped_replay; /* so the next one does not continue from the cache */
    bool has_cache_failed;   /* so the next one has no cache */
    uint64_t save_ms;        /* when the replay may be saved again */
    uint64_t patience_ms;    /* until when nodes may be behind the cached replay; 0: none was */
    struct conclave_client *volatile client; /* NULL: not connected; a signal handler reads it */
    struct trust trust;
    size_t endpoint;                        /* in trust.endpoints */
    bool is_misled;                         /* see TRUST_MISLED: start again */
    uint64_t alarm_ms;                      /* when to report that no node can be followed */
    struct buffer fork;                     /* evidence of a fork as a text; empty: none */
    uint64_t awaited_index, awaited_leaves; /* what the node must deliver soon */
    uint64_t awaited_ms;                    /* since when; 0: nothing is awaited */
    bool urgent;                            /* a hidden poll waits for `awaited_index` */
    uint64_t look_ms;                       /* monotonic time of the next look */
    unsigned failures;                      /* failed looks in a row */
    unsigned restarts;                      /* replays in a row that had to be dropped */
    unsigned doubts;                        /* logs that follower_forget has dropped */
    unsigned turns;                         /* nodes in a row whose time ended during a replay */
    enum conclave_code reported[TRUST_ENDPOINTS]; /* each node's last logged failure; OK: none */
    volatile sig_atomic_t stopped;
};

void follower_open(struct follower *follower, const struct home *home);
void follower_close(struct follower *follower);

/* Sets `stopped`, and ends the running request. A signal handler may call this. */
void follower_stop(struct follower *follower);

/* Advances the replay if that is due. Returns whether the replay is covered, and has everything
 * that was verified earlier. Only then may the trustee act. */
bool follower_look(struct follower *follower) MUST_USE;

/* Waits until the next look is due, but not beyond the monotonic time `until_ms`. */
void follower_wait(struct follower *follower, uint64_t until_ms);

/* Asks for an entry or a number of leaves that the cluster is known to have. 0: none. */
void follower_await(struct follower *follower, uint64_t index, uint64_t leaves);

/* Drops the node after a failed request, and goes on with the next one. */
void follower_fail(struct follower *follower, enum conclave_code code, const char *why);

/* Drops the log that has misled the follower. Each call starts at the next configured endpoint. */
void follower_forget(struct follower *follower);

/* Compares the covered replay with a head that nodes have signed, and notes a contradiction in
 * `fork` or `is_misled`. `note` is the checkpoint, or empty if it was not kept. */
enum replay_match follower_compare(struct follower *follower, const struct replay_head *head,
                                   struct slice note, enum trust_weight weight);

#endif
