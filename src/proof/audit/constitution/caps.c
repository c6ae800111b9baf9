/* Checks declarations of affiliations, and the caps of groups (docs/reference/CONSTITUTION.md,
 * "Affiliations and caps"). See constitution.h. */
#include <stdlib.h>

#include "proof/audit/constitution/affiliations.h"
#include "proof/audit/core.h"

void audit_cap_read(struct audit_group *group, const msgpack_object *cap)
{
    const struct slice text = value_bytes(cap);
    uint64_t *part = &group->cap;
    group->cap = value_u64(cap, 0);
    group->cap_of = 0;
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] == '/') {
            part = &group->cap_of;
        } else {
            *part = *part * 10 + (uint64_t)(text.data[i] - '0');
        }
    }
}

/* Returns true if `alike` holders with the same affiliation break the cap of a group that has
 * `holders` in all. */
static bool exceeds(const struct audit_group *group, uint64_t alike, uint64_t holders)
{
    uint64_t size = group->seat_limit > 0 ? group->seat_limit : holders;
    return group->cap > 0 && alike > 1 &&
           (group->cap_of == 0 ? alike > group->cap : alike * group->cap_of > size * group->cap);
}

static int compare_affiliations(const void *left, const void *right)
{
    uint32_t one = *(const uint32_t *)left;
    uint32_t other = *(const uint32_t *)right;
    return one < other ? -1 : one > other;
}

enum conclave_code audit_cap_follow(struct audit *audit, struct audit_group *group)
{
    uint32_t all[LIMIT_SEATS];
    size_t count = 0;
    bool was_broken = group->cap_broken;
    group->cap_broken = false;
    if (group->cap == 0) {
        return CONCLAVE_OK;
    }
    audit_group_tidy(&audit->constitution.groups, group);
    for (; count < group->joined_count && count < LIMIT_SEATS; count++) {
        all[count] = audit_affiliation_at(audit->people.all[group->joined[count]], UINT64_MAX);
    }
    /* cppcheck-suppress uninitvar ; qsort with a count of 0 reads nothing */
    qsort(all, count, sizeof all[0], compare_affiliations);
    for (size_t first = 0, i = 0; i < count; i++) {
        first = all[i] == all[first] ? first : i;
        group->cap_broken |= all[i] != 0 && exceeds(group, i - first + 1, group->taken);
    }
    return group->cap_broken && !was_broken
               ? audit_expect_notice(audit, (struct audit_notice){.kind = "cap"})
               : CONCLAVE_OK;
}

bool audit_cap_allows(struct audit *audit, struct audit_group *group,
                      const struct audit_person *person, const struct audit_stake *stake,
                      uint64_t moment, uint32_t alike)
{
    const uint32_t own = group->cap == 0 ? 0 : audit_affiliation_at(person, moment);
    uint64_t present = 1 + alike;
    uint64_t next = present;
    if (own == 0) {
        return true;
    }
    audit_group_tidy(&audit->constitution.groups, group);
    for (size_t i = 0; (stake == NULL || group->term_ms == 0) && i < group->joined_count; i++) {
        const struct audit_person *holder = audit->people.all[group->joined[i]];
        present += audit_affiliation_at(holder, moment) == own &&
                   !audit_is_caretaker(group, holder, stake);
    }
    for (size_t i = 0; i < group->seat_count; i++) {
        const struct audit_seat *seat = &group->seats[i];
        const struct audit_person *other = seat->successor != NULL ? seat->successor : seat->holder;
        next += other != NULL && other != person && audit_affiliation_at(other, moment) == own &&
                (stake == NULL || !audit_seat_at_stake(group, seat, stake));
    }
    return !exceeds(group, present, group->taken + 1) && !exceeds(group, next, group->taken + 1);
}

enum conclave_code audit_cap_check(struct audit *audit, struct audit_group *group,
                                   const struct audit_person *person,
                                   const struct audit_stake *stake)
{
    return audit_cap_allows(audit, group, person, stake, UINT64_MAX, 0)
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_SEATS,
                             "\"%s\" got a place in the group \"%s\" beyond its cap", person->id,
                             group->name);
}

enum conclave_code audit_caps_affiliate(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const msgpack_object *body = command->envelope->body;
    const msgpack_object *id = value_get(body, "id");
    const uint64_t now_ms = audit->times.now_ms;
    struct audit_person *person = id == NULL ? command->author
                                             : audit_people_find(&audit->people, value_bytes(id));
    bool corrects = command->enacted != NULL;
    if (person == NULL) {
        return CONCLAVE_BAD_REQUEST;
    }
    if (!corrects && (person != command->author ||
                      (person->declared != NULL && now_ms < person->declared->locked_until_ms))) {
        return audit_break(audit, AUDIT_INVARIANT_CAUSE,
                           "\"%s\" changed the affiliation of \"%s\", which needed a vote",
                           command->author->id, person->id);
    }
    audit_touch(audit, person);
    TRY(audit_affiliation_declare(&audit->people, person,
                                  value_bytes(value_get(body, "affiliation")),
                                  corrects ? now_ms + LIMIT_CORRECTION_MS : 0));
    for (struct audit_group *group = audit->constitution.groups.first; group != NULL;
         group = group->next) {
        if (group->in_force && audit_group_has_place(group, person)) {
            TRY(audit_cap_follow(audit, group));
        }
    }
    return CONCLAVE_OK;
}
