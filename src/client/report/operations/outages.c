/* See outages.h. */
#include "client/report/operations/outages.h"

#include <stdio.h>
#include <string.h>

#include "common/base/memory.h"

void outages_close(struct outages *outages)
{
    memory_free(outages->items);
    *outages = (struct outages){0};
}

static struct outage *find(const struct outages *outages, const char *node)
{
    for (size_t i = 0; i < outages->count; i++) {
        if (strncmp(outages->items[i].node, node, OUTAGE_NODE_BYTES - 1) == 0) {
            return &outages->items[i];
        }
    }
    return NULL;
}

static struct outage *add(struct outages *outages, const char *node, uint64_t time_ms)
{
    struct outage *items =
        memory_resize(outages->items, (outages->count + 1) * sizeof *outages->items);
    if (items == NULL) {
        outages->no_memory = true;
        return NULL;
    }
    outages->items = items;
    struct outage *outage = &items[outages->count++];
    *outage = (struct outage){.from_ms = time_ms};
    (void)snprintf(outage->node, sizeof outage->node, "%s", node);
    return outage;
}

void outages_add(void *context, const char *node, uint64_t time_ms)
{
    struct outages *outages = context;
    struct outage *outage = find(outages, node);
    if (outage == NULL) {
        outage = add(outages, node, time_ms);
    } else if (time_ms > outage->last_ms + outages->step_ms) {
        outage->from_ms = time_ms;
    }
    if (outage == NULL) {
        return;
    }
    outage->last_ms = time_ms;
    uint64_t duration_ms = time_ms + outages->step_ms - outage->from_ms;
    if (time_ms >= outages->since_ms && duration_ms > outage->longest_ms) {
        outage->longest_ms = duration_ms;
        outage->longest_from_ms = outage->from_ms;
    }
}

const struct outage *outages_find(const struct outages *outages, const char *node)
{
    const struct outage *outage = find(outages, node);
    return outage == NULL || outage->longest_ms == 0 ? NULL : outage;
}
