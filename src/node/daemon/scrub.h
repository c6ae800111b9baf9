/* Reads all stored data slowly and repeatedly, so that damage is found before the data is needed.
 *
 * A thread of low priority walks the B-trees of LMDB (common/base/tree_walk.h), then reads the log
 * entries and the values of the state in chunks. The stores verify what they read. Pauses between
 * chunks limit the use of disk and CPU, and there is a longer pause between rounds. A finding is
 * reported on the event loop, and ends the round. Data in the kernel's page cache is read from
 * there, so damage to its copy on the disk is found only once the data is read from the disk again.
 */
#ifndef DAEMON_SCRUB_H
#define DAEMON_SCRUB_H

#include <uv.h>

#include "node/monitoring/http.h"

enum scrub_store {
    SCRUB_LOG,
    SCRUB_STATE
};

struct scrub_finding {
    enum scrub_store store;
    bool in_trees;  /* damage in a B-tree, which may hide entries or values */
    uint64_t index; /* the damaged log entry, unless the damage is in a B-tree */
};

struct scrub_config {
    uv_loop_t *loop;
    struct log *log;
    struct kv *kv;
    struct monitoring_instruments *instruments;
    uint64_t bytes_a_second, tree_bytes_a_second;
    uint64_t begin_ms; /* delay before the first round, because the start needs the disk */
    uint64_t rest_ms;  /* pause between rounds */
    /* Called on the event loop. The scrub pauses until scrub_resume. */
    void (*found)(void *context, const struct scrub_finding *finding);
    void *context;
};

struct scrub;

/* Starts the thread. Errors: NO_MEMORY, IO (no thread). */
enum conclave_code scrub_open(const struct scrub_config *config, struct scrub **scrub) MUST_USE;

/* Continues a paused scrub at a log entry, after the damage was repaired or to check it again. */
void scrub_resume(struct scrub *scrub, uint64_t index);

/* Ends the thread. The event loop frees the rest in its next iteration. */
void scrub_close(struct scrub *scrub);

#endif
