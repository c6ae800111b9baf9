/* See carry.h. */
#include "proof/audit/carry.h"

#include <stdio.h>

/* --- Delegations --- */

void audit_delegations_close(struct audit_delegations *delegations)
{
    audit_index_close(&delegations->by_scope, delegations->heap);
    while (delegations->first != NULL) {
        struct audit_delegation *next = delegations->first->next;
        paged_free(delegations->heap, delegations->first);
        delegations->first = next;
    }
    *delegations = (struct audit_delegations){0};
}

/* Returns the delegation's index key: the bytes of member, scope and id. */
static struct slice key_of(const struct audit_delegation *delegation)
{
    static_assert(offsetof(struct audit_delegation, id) == sizeof(uint32_t) + sizeof(uint8_t),
                  "no padding");
    return slice_of(delegation, offsetof(struct audit_delegation, id) + strlen(delegation->id));
}

static struct audit_delegation *find(const struct audit_delegations *delegations,
                                     const struct audit_delegation *wanted)
{
    paged_enforce_limit(delegations->heap);
    return audit_index_find(&delegations->by_scope, key_of(wanted));
}

/* Converts the name of a category to lower case, because categories are case-insensitive. */
static void to_lower_case(char *category)
{
    for (; *category != '\0'; category++) {
        *category = (char)slice_lower_case((uint8_t)*category);
    }
}

/* Reads the scope of a command. Returns false if its id is too long. */
static bool read_scope(struct audit_delegation *delegation, uint32_t member,
                       const msgpack_object *body)
{
    const msgpack_object *poll = value_get(body, "poll");
    const msgpack_object *category = value_get(body, "category");
    *delegation = (struct audit_delegation){.member = member};
    if (poll == NULL && category == NULL) {
        return true;
    }
    delegation->scope = poll != NULL ? AUDIT_SCOPE_POLL : AUDIT_SCOPE_CATEGORY;
    if (!value_copy_id(delegation->id, value_bytes(poll != NULL ? poll : category))) {
        return false;
    }
    if (delegation->scope == AUDIT_SCOPE_CATEGORY) {
        to_lower_case(delegation->id);
    }
    return true;
}

/* Adds a copy of the delegation. Returns NULL if memory runs out. */
static struct audit_delegation *insert(struct audit_delegations *delegations,
                                       const struct audit_delegation *delegation)
{
    struct audit_delegation *added = paged_allocate(delegations->heap, 1, sizeof *added);
    if (added == NULL) {
        return NULL;
    }
    *added = *delegation;
    added->next = delegations->first;
    delegations->first = added;
    enum conclave_code code =
        audit_index_put(&delegations->by_scope, delegations->heap, added, key_of(added));
    return code == CONCLAVE_OK ? added : NULL;
}

/* Returns the head of the member's list, or NULL if memory runs out. */
static struct audit_delegation *list_of(struct audit_delegations *delegations, uint32_t member)
{
    const struct audit_delegation wanted = {.member = member, .scope = AUDIT_SCOPE_NONE};
    struct audit_delegation *head = find(delegations, &wanted);
    return head == NULL ? insert(delegations, &wanted) : head;
}

static bool has_expired(const struct audit_delegation *delegation, uint64_t time_ms)
{
    return delegation->until_ms != 0 && time_ms > delegation->until_ms;
}

enum conclave_code audit_delegations_set(struct audit_delegations *delegations,
                                         const struct audit_people *people, uint32_t member,
                                         uint64_t time_ms, const msgpack_object *body)
{
    struct audit_delegation wanted;
    struct slice to = value_bytes(value_get(body, "to"));
    if (!read_scope(&wanted, member, body)) {
        return CONCLAVE_BAD_REQUEST;
    }
    wanted.to = to.size == 0 ? NULL : audit_people_find(people, to);
    wanted.until_ms = value_u64(value_get(body, "until"), 0);
    if (to.size > 0 && wanted.to == NULL) {
        return CONCLAVE_BAD_REQUEST;
    }
    struct audit_delegation *head = list_of(delegations, member);
    struct audit_delegation *delegation = find(delegations, &wanted);
    if (head == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    /* A new delegation ends the member's expired ones for good. They stay ended even if log time is
     * set back. */
    bool is_further = delegation == NULL || delegation->ended;
    for (struct audit_delegation *one = head->next_of_member; is_further && one != NULL;
         one = one->next_of_member) {
        one->ended = one->ended || has_expired(one, time_ms);
    }
    if (delegation != NULL) {
        wanted.next = delegation->next;
        wanted.next_of_member = delegation->next_of_member;
        *delegation = wanted;
        return CONCLAVE_OK;
    }
    wanted.next_of_member = head->next_of_member;
    head->next_of_member = insert(delegations, &wanted);
    return head->next_of_member == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
}

enum conclave_code audit_delegations_end(struct audit_delegations *delegations, uint32_t member,
                                         const msgpack_object *body)
{
    struct audit_delegation wanted;
    struct audit_delegation *found = read_scope(&wanted, member, body) ? find(delegations, &wanted)
                                                                       : NULL;
    if (found == NULL || found->ended) {
        return CONCLAVE_BAD_REQUEST;
    }
    found->ended = true;
    return CONCLAVE_OK;
}

void audit_delegations_revoke(struct audit_delegations *delegations, uint32_t member)
{
    for (struct audit_delegation *one = delegations->first; one != NULL; one = one->next) {
        paged_enforce_limit(delegations->heap);
        one->ended = one->ended || one->member == member;
    }
}

/* --- At the close --- */

/* Takes the place of a delegate who is out. No roll has this number. */
static const struct audit_person OUTSIDER = {.number = UINT32_MAX};

/* Finds the member's delegation with the narrowest scope that is in force for the poll. Returns its
 * delegate, or NULL if nobody may vote for the member. */
static const struct audit_person *delegate_of(const struct audit_delegations *delegations,
                                              const struct audit_closing *closing, uint32_t member)
{
    for (int scope = AUDIT_SCOPE_POLL; scope >= AUDIT_SCOPE_ALL; scope--) {
        struct audit_delegation wanted = {.member = member, .scope = (uint8_t)scope};
        (void)snprintf(wanted.id, sizeof wanted.id, "%s",
                       scope == AUDIT_SCOPE_POLL       ? closing->poll
                       : scope == AUDIT_SCOPE_CATEGORY ? closing->category
                                                       : "");
        if (scope == AUDIT_SCOPE_CATEGORY) {
            to_lower_case(wanted.id);
        }
        const struct audit_delegation *found = find(delegations, &wanted);
        if (found != NULL && !found->ended && !has_expired(found, closing->time_ms)) {
            bool is_out = found->to != NULL && found->to->out && !found->to->revoked;
            return is_out && !delegations->is_copy ? &OUTSIDER : found->to;
        }
    }
    return NULL;
}

enum conclave_code audit_delegations_copy(struct audit_delegations *copy,
                                          const struct audit_delegations *delegations,
                                          const struct audit_closing *closing)
{
    *copy = (struct audit_delegations){.heap = delegations->heap, .is_copy = true};
    for (const struct audit_delegation *head = delegations->first; head != NULL;
         head = head->next) {
        struct audit_delegation chosen = {.member = head->member, .scope = AUDIT_SCOPE_ALL};
        if (head->scope == AUDIT_SCOPE_NONE) {
            chosen.to = delegate_of(delegations, closing, head->member);
        }
        if (chosen.to != NULL && insert(copy, &chosen) == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
    }
    return CONCLAVE_OK;
}

/* Follows the chain of delegates of a voter who has no ballot. */
static void follow(const struct audit_delegations *delegations, const struct audit_closing *closing,
                   const struct audit_roll *roll, struct audit_voter *voter)
{
    const struct audit_voter *line[LIMIT_DELEGATION_STEPS + 1] = {voter};
    const struct audit_person *to = delegate_of(delegations, closing, voter->member);
    voter->lost = to == NULL ? AUDIT_LOST_NOTHING : AUDIT_LOST_NO_BALLOT;
    for (uint64_t step = 1; to != NULL; step++) {
        if (step > closing->steps) {
            voter->lost = AUDIT_LOST_TOO_FAR;
            return;
        }
        const struct audit_voter *next = audit_roll_find(roll, to->number);
        if (next == NULL || !next->elector) {
            voter->lost = AUDIT_LOST_NOT_ON_ROLL;
            return;
        }
        for (uint64_t i = 0; i < step; i++) {
            if (line[i] == next) {
                voter->lost = AUDIT_LOST_CYCLE;
                return;
            }
        }
        if (next->answers != NULL) {
            bool revoked = to->revoked && to->revocation < closing->revocations;
            voter->lost = revoked ? AUDIT_LOST_REVOKED : AUDIT_LOST_NOTHING;
            voter->delegate = revoked ? NULL : next;
            return;
        }
        line[step] = next;
        to = delegate_of(delegations, closing, next->member);
    }
}

void audit_delegations_resolve(const struct audit_delegations *delegations,
                               const struct audit_closing *closing, struct audit_roll *roll)
{
    ASSERT(closing->steps >= 1 && closing->steps <= LIMIT_DELEGATION_STEPS);
    for (size_t i = 0; i < roll->count; i++) {
        struct audit_voter *voter = audit_roll_at(roll, i);
        if (voter->elector && voter->answers == NULL) {
            follow(delegations, closing, roll, voter);
        }
        if (voter->delegate != NULL && closing->most > 0 &&
            ++audit_roll_at(roll, (size_t)(voter->delegate - roll->voters))->carries >
                closing->most) {
            voter->delegate = NULL;
            voter->lost = AUDIT_LOST_TOO_MANY;
        }
    }
}
