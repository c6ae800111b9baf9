/* Finds the longest outage of each node from samples, which are the times at which it was down. */
#ifndef REPORT_OUTAGES_H
#define REPORT_OUTAGES_H

#include <stddef.h>
#include <stdint.h>

#define OUTAGE_NODE_BYTES 128u

struct outage {
    char node[OUTAGE_NODE_BYTES]; /* "" for the whole cluster */
    uint64_t from_ms, last_ms;    /* first and last sample of the latest outage */
    uint64_t longest_ms, longest_from_ms;
};

struct outages {
    uint64_t since_ms;    /* outages that ended before this time do not count */
    uint64_t step_ms;     /* time between two samples */
    struct outage *items; /* one for each node that was down */
    size_t count;
    bool no_memory;
};

void outages_close(struct outages *outages);

/* Adds a sample: the node was down at `time_ms`. The samples of a node must come in the order of
 * time. `context` is a struct outages. */
void outages_add(void *context, const char *node, uint64_t time_ms);

/* Returns the node's longest outage, or NULL if it had none. */
const struct outage *outages_find(const struct outages *outages, const char *node);

#endif
