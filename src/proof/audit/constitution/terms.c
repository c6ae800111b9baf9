/* group.elect, and ends of terms (docs/reference/CONSTITUTION.md, "Groups"). See constitution.h.
 */
#include "proof/audit/core.h"

/* Each seat that changes hands or is renewed has one notice. */
static enum conclave_code expect_notice(struct audit *audit)
{
    return audit_expect_notice(audit, (struct audit_notice){.kind = "term"});
}

static enum conclave_code end_term(struct audit *audit, struct audit_group *group,
                                   struct audit_seat *seat)
{
    audit_touch(audit, seat->holder);
    TRY(audit_tenure_note(audit, group, seat->holder, false));
    audit_group_leave(group, seat->holder);
    seat->holder = NULL;
    TRY(expect_notice(audit));
    return audit_cap_follow(audit, group);
}

/* Gives the member a whole term in a seat that is vacant or their own. A member who `succeeds` one
 * who has just left adds nobody, so this is allowed even if an amendment has lowered `seats`. */
static enum conclave_code begin_term(struct audit *audit, struct audit_group *group,
                                     struct audit_seat *seat, struct audit_person *person,
                                     uint64_t from_ms, bool succeeds)
{
    struct audit_seat *former = audit_seat_held(group, person);
    if (former != NULL) {
        former->holder = NULL;
    }
    /* If an amendment has abolished the terms, the member stays without a seat that ends. */
    *seat = (struct audit_seat){.holder = group->term_ms > 0 ? person : NULL,
                                .until_ms = from_ms + group->term_ms,
                                .length_ms = group->term_ms};
    audit_touch(audit, person);
    if (audit_group_has(group, person)) {
        return CONCLAVE_OK;
    }
    TRY(audit_tenure_note(audit, group, person, true));
    TRY(succeeds ? audit_group_join(&audit->constitution.groups, group, person)
                 : audit_holder_join(audit, group, person));
    return audit_cap_follow(audit, group);
}

/* --- Elections --- */

/* Returns the seat at stake that an election gives to the member, or NULL. The member's own seat
 * comes first, then a vacant one, and among equals the seat whose term ends first. */
static struct audit_seat *choose_seat(const struct audit_group *group,
                                      const struct audit_person *person,
                                      const struct audit_stake *stake)
{
    struct audit_seat *own = audit_seat_held(group, person);
    struct audit_seat *best = NULL;
    if (own != NULL && !audit_seat_at_stake(&(struct audit_seat){.holder = own->holder,
                                                                 .until_ms = own->until_ms,
                                                                 .length_ms = own->length_ms},
                                            stake)) {
        return NULL; /* the member's term goes on */
    }
    if (own != NULL && own->successor == NULL) {
        return own;
    }
    for (size_t i = 0; i < group->seat_count; i++) {
        struct audit_seat *seat = &group->seats[i];
        bool vacant = seat->holder == NULL;
        if (audit_seat_at_stake(seat, stake) &&
            (best == NULL ||
             (vacant == (best->holder == NULL) ? seat->until_ms < best->until_ms : vacant))) {
            best = seat;
        }
    }
    return best;
}

enum conclave_code audit_terms_seat(struct audit *audit, struct audit_group *group,
                                    struct audit_person *person, const struct audit_stake *stake)
{
    uint64_t now_ms = audit->times.now_ms;
    struct audit_seat *seat = choose_seat(group, person, stake);
    if (seat == NULL || !audit_groups_take(person)) {
        return audit_break(audit, AUDIT_INVARIANT_SEATS,
                           "\"%s\" was elected to the group \"%s\", in which no seat was open to "
                           "this member",
                           person->id, group->name);
    }
    if (seat->holder != NULL && seat->until_ms >= now_ms) {
        seat->successor = person;
        return CONCLAVE_OK;
    }
    bool succeeds = seat->holder != NULL && seat->holder != person;
    if (succeeds) {
        TRY(end_term(audit, group, seat));
    } else if (seat->holder == person) {
        TRY(expect_notice(audit));
    }
    return begin_term(audit, group, seat, person, now_ms, succeeds);
}

static enum conclave_code elect(struct audit *audit, struct audit_group *group,
                                struct audit_person *person)
{
    const struct audit_stake stake = {
        .vacant = true, .until_ms = audit->times.now_ms, .last_quarter = true};
    if (audit_seat_promised(group, person) != NULL) {
        return CONCLAVE_OK;
    }
    TRY(audit_eligibility_check(audit, group, person));
    TRY(audit_cap_check(audit, group, person, &stake));
    return audit_terms_seat(audit, group, person, &stake);
}

enum conclave_code audit_terms_elect(struct audit *audit, struct audit_group *group,
                                     const msgpack_object *members)
{
    bool was_holder[LIMIT_NAMED_MEMBERS] = {false};
    if (value_count(members) > LIMIT_NAMED_MEMBERS) {
        return CONCLAVE_BAD_REQUEST;
    }
    /* Holders come first, so that newcomers do not take their seats. */
    for (uint32_t i = 0; i < value_count(members); i++) {
        struct audit_person *person = audit_people_find(&audit->people, value_name(members, i));
        was_holder[i] = audit_group_has_place(group, person);
        if (was_holder[i]) {
            TRY(elect(audit, group, person));
        }
    }
    for (uint32_t i = 0; i < value_count(members); i++) {
        if (!was_holder[i]) {
            TRY(elect(audit, group, audit_people_find(&audit->people, value_name(members, i))));
        }
    }
    return CONCLAVE_OK;
}

/* --- Timers --- */

static bool is_due(const struct audit *audit, const struct audit_group *group,
                   const struct audit_seat *seat)
{
    return seat != NULL && audit_seat_due_ms(group, seat) < audit->times.now_ms;
}

/* Checks that a seat changes hands as the event says. Sets `caused` to whether its time has come.
 */
static enum conclave_code hand_over(struct audit *audit, struct audit_group *group,
                                    const struct audit_event *event, bool *caused)
{
    struct audit_person *person = audit_people_find(&audit->people, slice_of_text(event->member));
    struct audit_seat *held = audit_seat_held(group, person);
    struct audit_seat *promised = audit_seat_promised(group, person);
    bool ends = strcmp(event->word, "ended") == 0;
    /* A holder who was elected again can lose the seat only if inactive, because the member may
     * have too many groups to return. */
    if (ends && is_due(audit, group, held) &&
        (held != promised || !audit_group_has(group, person))) {
        held->successor = held == promised ? NULL : held->successor;
        held->announced = held->successor != NULL;
        return end_term(audit, group, held);
    }
    *caused = (ends || strcmp(event->word, "seated") == 0) && is_due(audit, group, promised) &&
              (promised->holder == NULL || promised->holder == person);
    if (!*caused) {
        return CONCLAVE_OK;
    }
    bool succeeds = promised->announced;
    enum conclave_code code = ends || succeeds ? CONCLAVE_OK : expect_notice(audit);
    promised->successor = NULL;
    promised->announced = false;
    /* A successor loses the term if there is no room: in the group, or among the member's. */
    return code != CONCLAVE_OK || ends
               ? code
               : begin_term(audit, group, promised, person, promised->until_ms, succeeds);
}

enum conclave_code audit_terms_follow(struct audit *audit, const struct audit_event *event)
{
    struct audit_groups *groups = &audit->constitution.groups;
    struct audit_group *group = audit_groups_find(groups, slice_of_text(event->subject));
    bool caused = group != NULL;
    enum conclave_code code = caused ? hand_over(audit, group, event, &caused) : CONCLAVE_OK;
    if (!caused) {
        return audit_break(audit, AUDIT_INVARIANT_CAUSE,
                           "a timer changed the seat of \"%s\" in the group \"%s\" (%s) before its "
                           "term was over",
                           event->member, event->subject, event->word);
    }
    audit_seats_settle(groups, group);
    return code;
}
