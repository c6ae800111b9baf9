/* Identifies the disk of a node, to detect a disk that is not the one that the node used before.
 *
 * A node's votes are stored on its disk. A wiped disk has lost them, a restored backup has lost
 * some, and two copies of a disk can make contradictory promises. None of these may take part as
 * the original node. So a disk has a random id. Each start of the node increments the disk's
 * generation and picks a random start number. Both are synced before the node sends any message.
 * When a node connects, it sends the id, the generation, and the start numbers of its last
 * DISK_STARTS starts. The receiver stores the id, the last generation and its start number for each
 * node, synced before it accepts the connection.
 *
 * A different id means a different disk. A lower generation means an older copy. A different start
 * number at the stored generation means a copy that was started separately since then. A higher
 * generation whose log has lost a committed entry, or is in an earlier term, means that the disk
 * was restored from a snapshot taken while the node was running.
 *
 * A new disk replaces the known one only if the node has reported a lost log and the cluster's
 * state names the new disk (node/consensus/membership/lost_log.h). A node that was offline does not
 * have that in its state yet. So the replaced node also sends the commit index from the time when
 * it got the new disk. A receiver that has not applied the log up to that index yet accepts the
 * disk.
 *
 * One case cannot be detected: after more than DISK_STARTS starts without contact, a disk cannot be
 * told from its copy. It is accepted.
 */
#ifndef NET_DISK_H
#define NET_DISK_H

#include <stdint.h>
#include <stddef.h>

#include "common/base/assert.h"

#define DISK_ID_BYTES    16u
#define DISK_START_BYTES 8u
#define DISK_STARTS      16u

/* The disk identity that a node presents when it connects. */
struct disk_shown {
    uint8_t id[DISK_ID_BYTES];
    uint64_t generation; /* the number of starts so far, including this one */
    /* The random start numbers of the last starts, oldest first, ending with the current one.
     * `start_count` is the generation, but at most DISK_STARTS. */
    unsigned start_count;
    uint8_t starts[DISK_STARTS][DISK_START_BYTES];
    /* The node's current term and last log index when it started. Term 0: not reported. */
    uint64_t log_term, log_index;
    /* If this disk replaces a lost one: the commit index at the time of the replacement. The node
     * does not vote until its log reaches that index. 0: any other disk, or not reported. */
    uint64_t votes_after;
};

/* The stored identity of a node's disk. */
struct disk_known {
    uint8_t id[DISK_ID_BYTES];
    uint64_t generation;
    uint8_t start[DISK_START_BYTES]; /* start number of that generation */
    /* A term that the node has reached, and the index of a committed entry that its log contained.
     * Its term and log must never fall behind them. 0: unknown. */
    uint64_t log_term, log_index;
};

enum disk_verdict {
    DISK_SAME,  /* the same disk and the same start: nothing new to store */
    DISK_NEWER, /* the same disk, started again */
    DISK_OTHER, /* a different id */
    DISK_OLDER, /* a lower generation: an older copy */
    DISK_COPY,  /* a different start number: a copy that was started separately */
    DISK_FORGOT /* the same disk, but its log has lost entries or is in an earlier term */
};

enum disk_verdict disk_check(const struct disk_known *known, const struct disk_shown *shown);

/* Copies the identity of the presented disk to `known`. Leaves out its log position, because
 * uncommitted entries may be replaced. */
void disk_remember(const struct disk_shown *shown, struct disk_known *known);

/* Records a term and a log index that the node is known to have reached. Never lowers the recorded
 * values. */
void disk_learn_log(struct disk_known *known, uint64_t term, uint64_t index);

/* Explains why the disk is refused and what to do, for OTHER, OLDER, COPY and FORGOT. */
void disk_sentence(enum disk_verdict verdict, uint64_t node_id, const struct disk_known *known,
                   const struct disk_shown *shown, char *text, size_t size);

#endif
