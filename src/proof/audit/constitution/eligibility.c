/* Checks who takes a seat (docs/reference/CONSTITUTION.md, "Who may hold a seat"). See
 * constitution.h. */
#include "proof/audit/constitution/attached.h"
#include "proof/audit/constitution/slate.h"
#include "proof/audit/core.h"

/* Returns the person's time in the group since the last break of half a term. */
static uint64_t served_ms(const struct audit_group *group, const struct audit_person *person,
                          uint64_t now_ms)
{
    struct audit_tenure last = person->number < group->tenure_count
                                   ? group->tenures[person->number]
                                   : (struct audit_tenure){.noted_ms = group->limited_ms};
    uint64_t since_ms = now_ms < last.noted_ms ? 0 : now_ms - last.noted_ms;
    if (audit_group_has_place(group, person)) {
        return last.served_ms + since_ms;
    }
    return 2 * since_ms >= group->term_ms ? 0 : last.served_ms;
}

enum conclave_code audit_tenure_note(const struct audit *audit, struct audit_group *group,
                                     const struct audit_person *person, bool joins)
{
    if (joins == audit_group_has_place(group, person)) {
        return CONCLAVE_OK;
    }
    group->waived = group->waived && !joins;
    if (value_get(group->map, "max_terms") == NULL) {
        return CONCLAVE_OK;
    }
    struct audit_tenure *all =
        paged_resize(audit->people.heap, group->tenures, audit->people.count * sizeof *all);
    if (all == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    group->tenures = all;
    while (group->tenure_count < audit->people.count) {
        all[group->tenure_count++] = (struct audit_tenure){.noted_ms = group->limited_ms};
    }
    all[person->number].served_ms = served_ms(group, person, audit->times.now_ms);
    all[person->number].noted_ms = audit->times.now_ms;
    return CONCLAVE_OK;
}

void audit_membership_begin(const struct audit *audit, struct audit_person *person)
{
    if (audit->constitution.file != NULL && audit->links.rules >= AUDIT_RULES_LIFE) {
        person->since_ms = audit->times.now_ms;
    }
}

static bool stands(const struct audit_group *group, const struct audit_person *person)
{
    bool elects = group->election != NULL && group->election->run.state == AUDIT_RUN_ACTIVE;
    for (const struct audit_authorship *each = elects ? group->election->debate.newest : NULL;
         each != NULL; each = each->attachment.earlier) {
        if (each->run.state == AUDIT_RUN_ACTIVE &&
            slice_is_text(audit_candidate(each), person->id)) {
            return true;
        }
    }
    return false;
}

/* Returns true if the person holds a seat of the group, is elected to one, or stands for one. */
static bool claims(const struct audit_group *group, const struct audit_person *person)
{
    return stands(group, person) || audit_group_has_place(group, person) ||
           audit_seat_promised(group, person) != NULL;
}

bool audit_is_candidate(const struct audit *audit, const struct audit_person *person)
{
    const struct audit_group *group = audit->constitution.groups.first;
    while (group != NULL && !(group->in_force && stands(group, person))) {
        group = group->next;
    }
    return group != NULL;
}

bool audit_lacks_required(const struct audit *audit, const struct audit_group *group,
                          const struct audit_person *person)
{
    const msgpack_object *required = value_get(group->map, "requires");
    bool lacks = false;
    for (uint32_t i = 0; i < value_names(required); i++) {
        const struct audit_group *other =
            audit_groups_find(&audit->constitution.groups, value_name(required, i));
        lacks = lacks || !audit_group_has_place(other, person);
    }
    return lacks && value_true(value_get(group->map, "ends_with_required"));
}

bool audit_terms_are_served(const struct audit *audit, const struct audit_group *group,
                            const struct audit_person *person)
{
    uint64_t terms = value_u64(value_get(group->map, "max_terms"), 0);
    return terms > 0 &&
           2 * served_ms(group, person, audit->times.now_ms) >= (2 * terms - 1) * group->term_ms;
}

const char *audit_eligibility_object(const struct audit *audit, const struct audit_group *group,
                                     const struct audit_person *person, enum audit_way way)
{
    const uint64_t now_ms = audit->times.now_ms;
    if (group == NULL || !group->in_force || person == NULL) {
        return NULL;
    }
    bool has_left = person->revoked || !(person->active || person->suspended || person->applies);
    if (has_left && way == AUDIT_WAY_BALLOT && audit->links.rules >= AUDIT_RULES_FAILURES) {
        return "the member had left";
    }
    for (const struct audit_group *other = audit->constitution.groups.first; other != NULL;
         other = other->next) {
        bool excludes = other->in_force &&
                        (value_lists_text(value_get(group->map, "excludes"), other->name) ||
                         value_lists_text(value_get(other->map, "excludes"), group->name));
        if (excludes && (way == AUDIT_WAY_NOMINATED || claims(other, person))) {
            return "the group excludes another, which the member had not given up";
        }
    }
    if (group->waived && way != AUDIT_WAY_SEATED) {
        return NULL;
    }
    const msgpack_object *required = value_get(group->map, "requires");
    for (uint32_t i = 0; i < value_names(required); i++) {
        if (!audit_labels_have(&person->groups, "", value_name(required, i))) {
            return "the member lacked a required group";
        }
    }
    if (way == AUDIT_WAY_BALLOT) {
        return NULL;
    }
    uint64_t wait_ms = value_u64(value_get(group->map, "member_for"), 0);
    if (audit_terms_are_served(audit, group, person) &&
        (way == AUDIT_WAY_SEATED ||
         !audit_defends_term(group, person, &group->election->election.stake))) {
        return "the member had served too many terms";
    }
    /* If log time was set back, a member at the first adoption can seem to have joined after it. */
    uint64_t founded_ms = audit->constitution.first->time_ms;
    bool is_founder = person->since_ms <= founded_ms || now_ms == founded_ms;
    return wait_ms > 0 && !is_founder && now_ms < person->since_ms + wait_ms
               ? "the member was too new"
               : NULL;
}

enum conclave_code audit_eligibility_check(struct audit *audit, const struct audit_group *group,
                                           const struct audit_person *person)
{
    const char *objection = audit_eligibility_object(audit, group, person, AUDIT_WAY_SEATED);
    return objection == NULL ? CONCLAVE_OK
                             : audit_break(audit, AUDIT_INVARIANT_SEATS,
                                           "\"%s\" got a seat in the group \"%s\", but %s",
                                           person->id, group->name, objection);
}
