/* Halting: what a node does if it cannot apply a committed entry because of a bug.
 * docs/internals/CONSENSUS.md, "Halting", has the rules and the reasons.
 *
 * A node never skips such an entry by itself, because a release without the bug would apply it, and
 * the nodes' Merkle trees would then differ. It stops applying, and stays in Raft, so that the log
 * can still grow.
 *
 * The happy path is: the entry fails -> the earlier entries are applied, and it fails again alone
 * -> the node halts, and tells the others -> a chair's command is endorsed and committed as a
 * warrant (endorse.h) -> the node finds the warrant (lookahead.h), and applies the amended entry.
 *
 * The failure modes are:
 * - The amended entry fails in another part: the node halts again, at that part.
 * - Only a minority halts: leadership goes to a node that is not halted. A final checkpoint shows
 *   the halted nodes that a majority has applied the entry. They rebuild their states once, in case
 *   these were damaged, and otherwise wait for a release without the bug.
 * - Only a minority can apply the entry: it refuses commands, and leadership goes to a halted node.
 * - The process crashes in the entry: the host saves the place, and the node starts halted. It
 *   tries the entry again in a rebuild, unless it has crashed there twice.
 */
#ifndef CONSENSUS_HALT_H
#define CONSENSUS_HALT_H

#include "common/base/guard.h"
#include "node/consensus/halt/warrants.h"
#include "node/consensus/raft/message.h"
#include "node/consensus/replica.h"

/* The last report of another node on whether it is halted. */
struct halt_report {
    uint64_t node_id; /* 0: free */
    struct message_halted halted;
    uint64_t until_ms; /* when the report expires */
};

/* The leader's collection of endorsements for one command (endorse.c). */
struct endorsing {
    uint8_t command_id[16];
    uint64_t begun_ms, ask_ms;
    unsigned count;
    struct signers_endorsement endorsements[LIMIT_NODES];
};

/* A query method in which assertions have failed, and how often (read/query.c). */
struct failed_query {
    char method[32]; /* "": free */
    unsigned count;
};

#define HALT_FAILED_QUERIES 64u /* slots in `failed_queries`: more than there are query methods */

struct halt {
    struct replica_halt at; /* entry 0: this node is not halted */
    uint64_t suspect_index; /* an entry that failed once, and is retried alone; 0: none */
    /* last entry at which a halt caused a rebuild, so that it causes only one */
    uint64_t rebuilt_index;
    /* a rebuild sends no events for entries before this one, because watchers already have them */
    uint64_t quiet_index;
    uint64_t report_ms; /* when this node next reports to the others whether it is halted */
    /* since when this leader is halted while a majority is not, or the reverse; 0: neither */
    uint64_t minority_ms;
    struct halt_report reports[LIMIT_NODES];
    uint64_t reported_ms; /* the latest `until_ms` of the reports */

    /* --- lookahead.c --- */
    uint64_t scanned_index;   /* last committed entry that was searched for warrants */
    struct warrants warrants; /* the warrants that the search has found */
    uint64_t amended_index;   /* last amended entry; 0: none */
    uint64_t warrant_index;   /* entry that contains the last warrant for `amended_index` */

    struct endorsing endorsing;
    struct failed_query failed_queries[HALT_FAILED_QUERIES];
    uint64_t failed_query_count;
    /* Faults during the present query: a log entry that does not match its checksum, or a failed
     * assertion. */
    bool log_damaged;
    struct guard_failure assertion;
};

/* Loads this node's saved promise (endorse.h), and the last amended entry from the state. Errors:
 * those of the store. */
enum conclave_code halt_open(struct replica *replica, struct kv_transaction *transaction) MUST_USE;

/* Describes a bug by its failed assertion, or else by its error. */
void halt_cause(char cause[REPLICA_CAUSE_BYTES], enum conclave_code code,
                const struct guard_failure *assertion);

/* Reports that a bug kept an entry from being applied, with `code` or by a failed assertion. The
 * second call for the same entry halts the node. */
void halt_failed(struct replica *replica, const struct replica_place *place,
                 enum conclave_code code, const struct guard_failure *assertion);

/* Returns the last entry that the next transaction may apply, at most `last_index`. Halts the node
 * if the next entry must not even be tried. */
uint64_t halt_limit(struct replica *replica, uint64_t last_index);

/* Lets a halted node try its entry again. */
void halt_resume(struct replica *replica);

/* Empties the state, so that the log is applied again. Watchers get no events of the entries before
 * `index`. */
void halt_rebuild(struct replica *replica, uint64_t index);

/* Returns true if a majority of the voters is halted at the same entry as this node. */
bool halt_is_shared(const struct replica *replica);

/* Returns the error for commands and linearizable reads: HALTED if a majority of the voters is
 * halted, and otherwise OK. Returns NO_LEADER, so that clients try again elsewhere, if this node is
 * halted but a majority is not, or if a warrant is about to be committed. */
enum conclave_code halt_refusal(const struct replica *replica);

/* Sends halt reports, transfers leadership to the majority's side, and reacts to a final checkpoint
 * that covers the entry at which this node is halted. */
void halt_run(struct replica *replica);

/* Handles the report of another node. */
void halt_reported(struct replica *replica, uint64_t node_id, const struct message_halted *halted);

#endif
