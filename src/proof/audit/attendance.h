/* Records the attendance of each occurrence of a meeting, for the measure `present`. The auditor
 * keeps every arrival and departure. A poll stores how many of these had happened when it stopped
 * taking ballots. */
#ifndef AUDIT_ATTENDANCE_H
#define AUDIT_ATTENDANCE_H

#include "proof/audit/index.h"

struct audit_authorship;
struct audit_poll;
struct audit_meeting;

/* One occurrence of a meeting. */
struct audit_sitting {
    struct audit_sitting_key {
        const struct audit_meeting *meeting;
        int64_t at_ms;
    } key;
    int64_t moved_ms;                   /* when this occurrence was last moved or restored, or 0 */
    uint64_t changes;                   /* arrivals and departures so far */
    struct audit_index members;         /* the latest change of each member */
    struct audit_presence *latest;      /* owned: all changes, the latest first */
    struct audit_poll *first_poll;      /* the polls of the sitting that may still be open */
    struct audit_authorship *last_item; /* the last proposal that got the floor, or NULL */
    bool closed;
    uint32_t present;
    uint64_t revisions; /* of its written minutes */
    struct audit_sitting *next;
};

/* A struct of zeros has no sittings. */
struct audit_sittings {
    struct audit_index all;
    struct audit_sitting *first;
    bool are_needed;  /* a step with `meeting` has begun */
    int64_t check_ms; /* when to check again that no step waits during its meeting */
};

void audit_sittings_close(struct audit_sittings *sittings, struct paged *heap);

/* audit_sittings_find returns the record of an occurrence, or NULL. audit_sittings_take adds a
 * missing record, and returns NULL if memory runs out. */
struct audit_sitting *audit_sittings_find(const struct audit_sittings *sittings,
                                          const struct audit_meeting *meeting, int64_t at_ms);
struct audit_sitting *audit_sittings_take(struct audit_sittings *sittings, struct paged *heap,
                                          const struct audit_meeting *meeting, int64_t at_ms);

/* Returns true if the member has ever arrived. */
bool audit_sitting_lists(const struct audit_sitting *sitting, uint32_t member);

/* Returns true if the member has arrived and not left. */
bool audit_sitting_has(const struct audit_sitting *sitting, uint32_t member);

/* Records that an absent member arrives, or that a present one leaves. Errors: NO_MEMORY. */
enum conclave_code audit_sitting_change(struct audit_sitting *sitting, struct paged *heap,
                                        uint32_t member, uint64_t now_ms) MUST_USE;

/* Records that a poll has opened during the sitting. */
void audit_sitting_add_poll(struct audit_sitting *sitting, struct audit_poll *poll);

/* Returns true if the poll opened during a meeting, and the member was at that meeting when the
 * poll stopped taking ballots. */
bool audit_poll_attends(const struct audit_poll *poll, uint32_t member);

#endif
