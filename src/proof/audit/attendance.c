/* See attendance.h. */
#include "proof/audit/attendance.h"

#include "proof/audit/hidden/hidden.h"

/* An arrival or a departure. */
struct audit_presence {
    uint32_t member;
    bool arrives;
    uint64_t number;                       /* among the changes of the sitting, from 1 */
    const struct audit_presence *previous; /* the same member's change before this one */
    struct audit_presence *next;
};

void audit_sittings_close(struct audit_sittings *sittings, struct paged *heap)
{
    audit_index_close(&sittings->all, heap);
    while (sittings->first != NULL) {
        struct audit_sitting *sitting = sittings->first;
        sittings->first = sitting->next;
        audit_index_close(&sitting->members, heap);
        while (sitting->latest != NULL) {
            struct audit_presence *presence = sitting->latest;
            sitting->latest = presence->next;
            paged_free(heap, presence);
        }
        paged_free(heap, sitting);
    }
}

struct audit_sitting *audit_sittings_find(const struct audit_sittings *sittings,
                                          const struct audit_meeting *meeting, int64_t at_ms)
{
    const struct audit_sitting_key key = {meeting, at_ms};
    return audit_index_find(&sittings->all, slice_of(&key, sizeof key));
}

struct audit_sitting *audit_sittings_take(struct audit_sittings *sittings, struct paged *heap,
                                          const struct audit_meeting *meeting, int64_t at_ms)
{
    struct audit_sitting *sitting = audit_sittings_find(sittings, meeting, at_ms);
    if (sitting != NULL || (sitting = paged_allocate(heap, 1, sizeof *sitting)) == NULL) {
        return sitting;
    }
    *sitting = (struct audit_sitting){.key = {meeting, at_ms}, .next = sittings->first};
    sittings->first = sitting;
    struct slice key = slice_of(&sitting->key, sizeof sitting->key);
    return audit_index_put(&sittings->all, heap, sitting, key) == CONCLAVE_OK ? sitting : NULL;
}

/* Returns the member's last change among the first `changes` of the sitting, or NULL. */
static const struct audit_presence *find_change(const struct audit_sitting *sitting,
                                                uint32_t member, uint64_t changes)
{
    const struct audit_presence *presence =
        audit_index_find(&sitting->members, slice_of(&member, sizeof member));
    while (presence != NULL && presence->number > changes) {
        presence = presence->previous;
    }
    return presence;
}

bool audit_sitting_lists(const struct audit_sitting *sitting, uint32_t member)
{
    return find_change(sitting, member, sitting->changes) != nullptr;
}

bool audit_sitting_has(const struct audit_sitting *sitting, uint32_t member)
{
    const struct audit_presence *presence = find_change(sitting, member, sitting->changes);
    return presence != NULL && presence->arrives;
}

enum conclave_code audit_sitting_change(struct audit_sitting *sitting, struct paged *heap,
                                        uint32_t member, uint64_t now_ms)
{
    struct audit_presence *presence = paged_allocate(heap, 1, sizeof *presence);
    if (presence == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *presence = (struct audit_presence){.member = member,
                                        .arrives = !audit_sitting_has(sitting, member),
                                        .number = sitting->changes + 1,
                                        .previous = find_change(sitting, member, sitting->changes),
                                        .next = sitting->latest};
    sitting->latest = presence;
    sitting->changes++;
    sitting->present = presence->arrives ? sitting->present + 1 : sitting->present - 1;
    for (struct audit_poll **link = &sitting->first_poll; *link != NULL;) {
        struct audit_poll *poll = *link;
        if (audit_poll_has_closed(poll) || now_ms > poll->closes_ms) {
            *link = poll->next_of_sitting;
        } else {
            poll->sitting_changes = sitting->changes;
            link = &poll->next_of_sitting;
        }
    }
    return audit_index_put(&sitting->members, heap, presence,
                           slice_of(&presence->member, sizeof presence->member));
}

void audit_sitting_add_poll(struct audit_sitting *sitting, struct audit_poll *poll)
{
    poll->sitting = sitting;
    poll->sitting_changes = sitting->changes;
    poll->next_of_sitting = sitting->first_poll;
    sitting->first_poll = poll;
}

bool audit_poll_attends(const struct audit_poll *poll, uint32_t member)
{
    const struct audit_presence *presence =
        poll->sitting == NULL ? NULL : find_change(poll->sitting, member, poll->sitting_changes);
    return presence != NULL && presence->arrives;
}
