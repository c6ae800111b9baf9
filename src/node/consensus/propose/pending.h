/* Pending commands: those that clients or peers sent to this node and that are not decided yet.
 *
 * A record is one command, identified by the first 16 bytes of its BLAKE2b digest. It can have
 * several waiters: two clients that sent the same command at once, or a client and a peer. A record
 * is in one of two lists: `queued` for those that will be proposed or forwarded, or `sent` for
 * those in one of this node's batches or forwarded to a leader, in the order of sending.
 */
#ifndef CONSENSUS_PENDING_H
#define CONSENSUS_PENDING_H

#include <conclave/codes.h>

#include "common/base/assert.h"
#include "common/base/slice.h"
#include "node/consensus/propose/upgrade.h"
#include "node/consensus/propose/work.h"
#include "node/consensus/raft/message.h"

/* A receiver of the command's reply: a request of this node's host (`token`), or a peer that has
 * forwarded the command. */
struct pending_waiter {
    struct pending_waiter *next;
    uint64_t token; /* local waiters only */
    uint64_t deadline_ms;
    uint64_t node_id; /* 0: local */
    uint64_t incarnation;
    uint64_t attempt;
};

struct pending_record {
    struct pending_record *bucket_next;
    struct pending_record *next;
    struct pending_record *previous;
    struct pending_waiter *waiters;
    uint8_t id[MESSAGE_COMMAND_ID_BYTES];
    bool queued;   /* in the list `queued`, not `sent` */
    bool proposed; /* has been in a batch of this node */
    bool approved; /* the leader has given the approval that `approval` asks for */
    /* the command is a cluster.set, which may turn checks of ballots' signatures on */
    bool setting;
    enum upgrade_approval approval;
    enum work_kind work;
    uint32_t forwards; /* how often the command was forwarded to a leader */
    uint64_t attempt;  /* attempt number with which it was last forwarded */
    uint64_t sent_ms;  /* time of the latest forward; 0: in a batch of this node */
    size_t size;
    uint8_t bytes[];
};

struct pending_list {
    struct pending_record *first;
    struct pending_record *last;
    size_t count;
};

#define PENDING_BUCKETS 4096u /* a power of two */

struct pending {
    struct pending_record **buckets;
    struct pending_list queued;
    struct pending_list sent;
    size_t local_count;   /* number of local waiters */
    size_t bytes;         /* size of all records */
    size_t approvals;     /* number of records that need the leader's approval */
    size_t settings;      /* number of records with a cluster.set */
    uint64_t deadline_ms; /* at or before the earliest deadline of a waiter; UINT64_MAX: none */
};

/* Returns NO_MEMORY. */
enum conclave_code pending_open(struct pending *pending) MUST_USE;
void pending_close(struct pending *pending);

void pending_command_id(struct slice command, uint8_t id[MESSAGE_COMMAND_ID_BYTES]);

struct pending_record *pending_find(const struct pending *pending,
                                    const uint8_t id[MESSAGE_COMMAND_ID_BYTES]);

/* Finds a command by its bytes. Most decisions arrive in the order of sending, so the oldest sent
 * command is compared first, without computing an id. */
struct pending_record *pending_find_command(const struct pending *pending, struct slice command);

/* Returns the record of a command; adds and queues it if it is new. Returns NULL if memory runs
 * out. */
struct pending_record *pending_enter(struct pending *pending, struct slice command) MUST_USE;

/* Adds a copy of a waiter. If the peer already waits, only its attempt is updated. Returns
 * NO_MEMORY. */
enum conclave_code pending_wait(struct pending *pending, struct pending_record *record,
                                const struct pending_waiter *waiter) MUST_USE;

/* Moves a record to the end of the list `sent`. */
void pending_mark_sent(struct pending *pending, struct pending_record *record);

/* Moves all sent records back to the front of the queue, in their order. */
void pending_requeue(struct pending *pending);

/* Drops the waiters of peers, and records without other waiters: the peers send them to the next
 * leader themselves. */
void pending_drop_remote(struct pending *pending);

/* Removes a record from its list and the table. The caller frees it with pending_record_free. */
void pending_remove(struct pending *pending, struct pending_record *record);
void pending_record_free(struct pending_record *record);

/* Puts a removed record back, into the list `sent`. */
void pending_return(struct pending *pending, struct pending_record *record);

static inline size_t pending_count(const struct pending *pending)
{
    return pending->queued.count + pending->sent.count;
}

/* Calls `expired` for each local waiter whose deadline is at or before `now_ms`, then frees it, and
 * also the record if no waiter is left. */
void pending_expire(struct pending *pending, uint64_t now_ms,
                    void (*expired)(void *context, const struct pending_record *record,
                                    const struct pending_waiter *waiter),
                    void *context);

#endif
