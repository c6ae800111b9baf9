/* Startup log scan: collects what the Raft core must know about the log.
 *
 * The core needs to know where each term ends, and the last configurations. It learns both from a
 * list of entries of 40 bytes each. To keep the time and memory of a start independent of the log's
 * length, that list begins with the last entry known to be committed.
 *
 * For the entries before it, the state has the configuration. Terms never decrease along the log,
 * so reading a few entry headers is enough to find where each one ends. These positions are written
 * into the core's trail (struct raft_trail) after the start, as if the core had been given every
 * entry. Without them the core would consider these entries compacted, and send a snapshot to nodes
 * that lack them.
 */
#ifndef CONSENSUS_LOG_SCAN_H
#define CONSENSUS_LOG_SCAN_H

#include "common/base/buffer.h"
#include "node/consensus/state.h"
#include "node/log/log.h"

struct log_scan_term {
    uint64_t term, last_index;
};

struct log_scan {
    uint64_t first_index;
    size_t entry_count;         /* 0: the log is empty */
    struct raft_entry *entries; /* allocated by the library, as is `batch`, which has all data */
    void *batch;
    struct slice configuration; /* the latest configuration; empty: none */
    struct buffer configurations;
    struct buffer terms; /* struct log_scan_term of the terms that end before the first entry */
};

void log_scan_init(struct log_scan *log_scan);
void log_scan_close(struct log_scan *log_scan);

/* Scans a log that is not empty. `committed` is the last position known to be committed, and must
 * outlive the scan; `vote_term` is this node's term. Returns CORRUPT if an entry header is damaged
 * or missing, or if terms decrease; log errors; NO_MEMORY. */
enum conclave_code log_scan_load(struct log_scan *log_scan, struct log *log,
                                 const struct state *committed, uint64_t vote_term) MUST_USE;

/* Adds the earlier terms to a core that was started with the entries. Returns NO_MEMORY. */
enum conclave_code log_scan_add_terms(const struct log_scan *log_scan, struct raft *raft) MUST_USE;

#endif
