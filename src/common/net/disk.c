/* Distinguishes a node's disk from its copies. */
#include "common/net/disk.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum disk_verdict disk_check(const struct disk_known *known, const struct disk_shown *shown)
{
    ASSERT(known != NULL && shown != NULL);
    ASSERT(shown->start_count > 0 && shown->start_count <= shown->generation);
    if (memcmp(known->id, shown->id, DISK_ID_BYTES) != 0) {
        return DISK_OTHER;
    }
    if (shown->generation < known->generation) {
        return DISK_OLDER;
    }
    uint64_t since = shown->generation - known->generation;
    if (since < shown->start_count && memcmp(shown->starts[shown->start_count - 1 - since],
                                             known->start, DISK_START_BYTES) != 0) {
        return DISK_COPY;
    }
    if (since == 0) {
        return DISK_SAME; /* same start, so its log position is not checked again */
    }
    bool forgot = shown->log_term != 0 &&
                  (shown->log_term < known->log_term || shown->log_index < known->log_index);
    return forgot ? DISK_FORGOT : DISK_NEWER;
}

void disk_remember(const struct disk_shown *shown, struct disk_known *known)
{
    ASSERT(shown != NULL && known != NULL && shown->start_count > 0);
    memcpy(known->id, shown->id, DISK_ID_BYTES);
    known->generation = shown->generation;
    memcpy(known->start, shown->starts[shown->start_count - 1], DISK_START_BYTES);
    known->log_term = known->log_index = 0;
}

void disk_learn_log(struct disk_known *known, uint64_t term, uint64_t index)
{
    ASSERT(known != NULL);
    known->log_term = term > known->log_term ? term : known->log_term;
    known->log_index = index > known->log_index ? index : known->log_index;
}

void disk_sentence(enum disk_verdict verdict, uint64_t node_id, const struct disk_known *known,
                   const struct disk_shown *shown, char *text, size_t size)
{
    static const char cure[] =
        "stop it; on a host, move its data directory away and start it, else add it with a new id";
    switch (verdict) {
    case DISK_OTHER:
        (void)snprintf(text, size,
                       "node %" PRIu64 " had another disk: one that was wiped or replaced has "
                       "forgotten its votes; %s",
                       node_id, cure);
        return;
    case DISK_OLDER:
        (void)snprintf(text, size,
                       "the disk of node %" PRIu64 " is an old copy (start %" PRIu64
                       ", but start %" PRIu64 " was seen) and has forgotten votes; %s",
                       node_id, shown->generation, known->generation, cure);
        return;
    case DISK_COPY:
        (void)snprintf(text, size,
                       "there are two copies of the disk of node %" PRIu64 ": start %" PRIu64
                       " was another's; %s",
                       node_id, known->generation, cure);
        return;
    case DISK_FORGOT:
        (void)snprintf(
            text, size,
            "node %" PRIu64 " had entry %" PRIu64 " in term %" PRIu64
            " and comes back with %" PRIu64 " in term %" PRIu64
            ": a snapshot of its disk was rolled back; stop it and run `conclaved copied running`",
            node_id, known->log_index, known->log_term, shown->log_index, shown->log_term);
        return;
    default:
        UNREACHABLE("a disk that is not refused");
    }
}
