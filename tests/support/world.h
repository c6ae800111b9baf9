/* A virtual world: real replicas in one process, over in-memory backends, with a seeded clock,
 * network and disks. The same seed and the same calls give the same run, to the last message.
 *
 * The happy path is: world_open, world_start of every node, then world_run_until a condition holds.
 * Every step handles one event (a message that arrives, a write that ends, a deadline) of one node,
 * in virtual time. Then the world checks its invariants with code of its own (world_check.h). A
 * broken invariant stops the run and is described in `broken`.
 *
 * Faults happen only on request: loss, repetition, delay and reordering of messages, cut links,
 * slow disks, wiped states and clocks that differ. A crash loses the write in progress, or
 * completes it without a notification, at random. Nodes are numbered from 1, and the number is the
 * node's id.
 */
#ifndef TESTS_SUPPORT_WORLD_H
#define TESTS_SUPPORT_WORLD_H

#include "node/consensus/replica.h"
#include "common/kv/kv.h"
#include "node/log/log.h"
#include "support/actors.h"

#define WORLD_NODES LIMIT_NODES

struct world_config {
    uint64_t seed;
    unsigned node_count;
    unsigned heartbeat_ms; /* 0: use 50 */
    unsigned election_ms;  /* 0: use 300 */
    unsigned rules;        /* state machine version at the start; 0: the first */
    struct replica_catchup_config catchup;
    /* Nodes may meet bugs, and parts of entries may be set aside. A node may then rebuild its state
     * while it runs, and the test must compare the digests itself. */
    bool amends;
};

/* Properties of the network. A test may change them at any time. */
struct world_network {
    uint64_t delay_min_ms;
    uint64_t delay_max_ms;
    unsigned loss;       /* lost, of 10,000 messages */
    unsigned repetition; /* repeated, of 10,000 messages */
    unsigned straggling; /* delayed up to 20 times longer, of 10,000 messages */
};

struct world_disks {
    uint64_t write_min_ms;
    uint64_t write_max_ms;
};

enum world_answer_state {
    WORLD_WAITING,
    WORLD_ANSWERED,
    WORLD_LOST
};

/* The result of a command or read. It is LOST if the node crashed before the answer. */
struct world_answer {
    enum world_answer_state state;
    enum conclave_code code;
    uint64_t asked_ms;
    uint64_t answered_ms;
    unsigned node;
    struct slice reply; /* owned by the world */
};

struct world_node {
    struct world *world;
    unsigned id;
    bool up;
    uint64_t life;                      /* number of starts */
    uint64_t disk;                      /* number of empty logs that replaced lost ones */
    uint64_t logged_term, logged_index; /* the furthest end of its log that any host was told */
    struct log *log;
    struct kv *kv;
    struct replica *replica;
    struct replica_host host;
    struct auth_key key; /* signs checkpoints */
    struct replica_signer signer;
    bool signs; /* true by default; a test may change it before a start */
    /* latest state machine version that it supports; 0: all; a test may change it before a start */
    uint32_t state_version_max;
    uint8_t *kept, *keeping; /* bytes of host->save: durable, and being written */
    size_t kept_size, keeping_size;
    enum conclave_code save_fault;  /* result of the next host->save */
    struct replica_checked checked; /* for the next start; a test may save it */
    struct clock clock;
    struct random random;
    uint64_t random_state;
    uint64_t tick_ms; /* when replica_tick is due */
    uint64_t held_until_ms;
    uint64_t slower_ms; /* added to each write of its log */
    int64_t wall_skew_ms;
    const struct replica_write *write; /* in progress */
    /* roles of all nodes, as reported to the host */
    struct replica_node_role roles[LIMIT_NODES];
    unsigned role_count;
    enum conclave_code failure; /* reported to host->failed; OK: none */
    uint64_t events;
    uint64_t leader_events;
};

/* Callbacks for simulators, which get what the hosts are told. Each may be NULL. */
struct world_watch {
    void *context;
    void (*event)(void *context, unsigned node, struct slice event);
    void (*sent)(void *context, unsigned from, unsigned to, struct slice message);
};

struct world_event;
struct world_check;

struct world {
    struct world_config config;
    struct world_network network;
    struct world_disks disks;
    struct world_watch watch;
    uint64_t random_state;
    uint64_t now_ms;
    uint64_t steps;
    struct world_node nodes[WORLD_NODES + 1];   /* index 0 is unused */
    bool cut[WORLD_NODES + 1][WORLD_NODES + 1]; /* [from][to] */

    struct actor chair;
    struct buffer genesis;
    uint8_t cluster_id[16];

    struct world_event *queue; /* a heap by time, then number */
    size_t queue_count;
    size_t queue_capacity;
    uint64_t queue_number;

    struct world_answer *answers; /* index: token - 1 */
    size_t answer_count;
    size_t answer_capacity;

    struct world_check *check;
    char broken[256]; /* description of the broken invariant; empty: none */
};

/* Opens a world whose nodes have bootstrapped disks and are down. Aborts when memory runs out. */
struct world *world_open(const struct world_config *config);
void world_close(struct world *world);

static inline struct replica_status world_status(struct world *world, unsigned node)
{
    struct replica_status status;
    replica_status(world->nodes[node].replica, &status);
    return status;
}

/* Adds a node that is down and whose disk is prepared for joining. Returns its number. */
unsigned world_add(struct world *world);

/* Returns a number from 0 to bound - 1 from the world's own generator. */
uint64_t world_random(struct world *world, uint64_t bound);

/* Returns the correct wall-clock time. */
uint64_t world_wall_ms(const struct world *world);

/* --- Nodes --- */

/* Starts a node. Returns the result of replica_open; the node stays down unless it is OK. The new
 * node and the running nodes tell each other which state machine versions they support. */
enum conclave_code world_start(struct world *world, unsigned node);
void world_start_all(struct world *world);

/* Tells a started node and the running nodes which state machine versions the others support. */
void world_greet(struct world *world, unsigned node);

/* Stops a node as kill -9 does: a write in progress may be lost. The state survives, because the
 * operating system's page cache does. */
void world_crash(struct world *world, unsigned node);

/* Empties the state of a node that is down, as after a power cut. */
void world_wipe_state(struct world *world, unsigned node);

/* Suspends a node, as a paused virtual machine. Afterwards it first handles its deadlines, then the
 * messages that have arrived. */
void world_hold(struct world *world, unsigned node, uint64_t duration_ms);

/* Cuts both directions between `node` and all others. world_heal restores every link. */
void world_isolate(struct world *world, unsigned node);
void world_heal(struct world *world);

/* Returns the ready leader of the highest term, or 0. */
unsigned world_leader(struct world *world);

/* --- Time --- */

/* Handles the next event. Returns false if an invariant is broken. */
bool world_step(struct world *world);

/* Runs until `done` returns true, and returns true. Returns false after `timeout_ms` of virtual
 * time or if an invariant breaks. A NULL `done` runs for the whole time. */
bool world_run_until(struct world *world, bool (*done)(struct world *world, void *context),
                     void *context, uint64_t timeout_ms);
void world_run(struct world *world, uint64_t duration_ms);

/* Runs until a node leads and is ready. Returns the node, or 0 after `timeout_ms`. */
unsigned world_await_leader(struct world *world, uint64_t timeout_ms);

/* --- Clients --- */

/* Sends a command or a read to a node. Returns a token for world_answer. A refusal by the replica
 * is available at once. A node that is down answers UNREACHABLE. */
uint64_t world_submit(struct world *world, unsigned node, struct slice command,
                      uint64_t timeout_ms);
uint64_t world_read(struct world *world, unsigned node, uint64_t timeout_ms);

/* Waits for a final checkpoint of at least `size` leaves. Returns a token. */
uint64_t world_await_final(struct world *world, unsigned node, uint64_t size, uint64_t timeout_ms);
const struct world_answer *world_answer(const struct world *world, uint64_t token);

/* Runs until a token is answered or lost, for at most a minute. */
const struct world_answer *world_await(struct world *world, uint64_t token);

/* Queries a node's current state. `params` is a packed map. Replaces the content of `answer`. */
enum conclave_code world_query(struct world *world, unsigned node, const char *method,
                               struct slice params, struct buffer *answer);

/* Runs until all running nodes have applied every entry that any of them has committed. */
bool world_await_equal(struct world *world, uint64_t timeout_ms);

/* Delivers bytes to a node as a message from another node, for crafted messages. */
void world_inject(struct world *world, unsigned from, unsigned to, struct slice message);

#endif
