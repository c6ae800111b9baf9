/* group.elect, and ends of terms (docs/reference/CONSTITUTION.md, "Groups"). See constitution.h.
 */
#include "proof/audit/core.h"

/* Each seat that changes hands or is renewed has one notice. */
static enum conclave_code expect_notice(struct audit *audit)
{
    return audit_expect_notice(audit, (struct audit_notice){.kind = "term"});
}

enum conclave_code audit_mandate_note(struct audit *audit, struct audit_group *group,
                                      const struct audit_person *person,
                                      enum audit_mandate_news news)
{
    struct audit_mandate mandate = audit_mandate_of(group, person);
    const struct audit_seat *seat = audit_seat_held(group, person);
    size_t place = 0;
    if (audit->links.rules < AUDIT_RULES_LIFE || group->seat_limit == 0 ||
        (news == AUDIT_JOINS && audit_group_has_place(group, person))) {
        return CONCLAVE_OK;
    }
    mandate.joined = news == AUDIT_JOINS ? audit->summary.last_index : mandate.joined;
    mandate.elected = news == AUDIT_IS_ELECTED ? audit->summary.last_index : 0;
    if (news == AUDIT_QUITS && seat != NULL && seat->until_ms > mandate.quit_ms) {
        mandate.quit_ms = seat->until_ms;
    }
    while (place < group->mandate_count && group->mandates[place].member != person->number) {
        place++;
    }
    if (place == group->mandate_count) {
        void *more = paged_resize(audit->constitution.groups.heap, group->mandates,
                                  (place + 1) * sizeof mandate);
        if (more == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        group->mandates = more;
        group->mandate_count++;
    }
    group->mandates[place] = mandate;
    return CONCLAVE_OK;
}

static enum conclave_code end_term(struct audit *audit, struct audit_group *group,
                                   struct audit_person *holder)
{
    struct audit_seat *seat = audit_seat_held(group, holder);
    audit_touch(audit, holder);
    TRY(audit_tenure_note(audit, group, holder, false));
    audit_group_leave(group, holder);
    if (seat != NULL) {
        seat->holder = NULL;
    }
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
    TRY(audit_mandate_note(audit, group, person, AUDIT_JOINS));
    TRY(succeeds ? audit_group_join(&audit->constitution.groups, group, person)
                 : audit_holder_join(audit, group, person));
    return audit_cap_follow(audit, group);
}

/* --- Elections --- */

/* Returns the seat at stake that an election gives to the member, or NULL. The member's own seat
 * comes first, then a vacant one, then a caretaker's, and among equals the seat whose term ends
 * first. */
static struct audit_seat *choose_seat(const struct audit_group *group,
                                      const struct audit_person *person,
                                      const struct audit_stake *stake)
{
    struct audit_seat *own = audit_seat_held(group, person);
    struct audit_seat *best = NULL;
    int best_ease = -1;
    if (own != NULL && !audit_seat_at_stake(group,
                                            &(struct audit_seat){.holder = own->holder,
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
        int ease = seat->holder == NULL ? 2 : audit_is_caretaker(group, seat->holder, stake);
        if (audit_seat_at_stake(group, seat, stake) &&
            (best == NULL ||
             (ease == best_ease ? seat->until_ms < best->until_ms : ease > best_ease))) {
            best_ease = ease;
            best = seat;
        }
    }
    return best;
}

/* Seats a winner in a group without terms. If that is full, its first caretaker leaves. */
static enum conclave_code seat_for_good(struct audit *audit, struct audit_group *group,
                                        struct audit_person *person,
                                        const struct audit_stake *stake)
{
    bool is_full = !audit_group_has_place(group, person) && group->taken >= group->seat_limit;
    audit_group_tidy(&audit->constitution.groups, group);
    for (size_t i = 0; is_full && i < group->joined_count; i++) {
        if (audit_is_caretaker(group, audit->people.all[group->joined[i]], stake)) {
            TRY(end_term(audit, group, audit->people.all[group->joined[i]]));
            break;
        }
    }
    return begin_term(audit, group, &(struct audit_seat){0}, person, 0, is_full);
}

enum conclave_code audit_terms_seat(struct audit *audit, struct audit_group *group,
                                    struct audit_person *person, const struct audit_stake *stake)
{
    if (group->term_ms == 0) {
        return audit_group_has(group, person) ? CONCLAVE_OK
                                              : seat_for_good(audit, group, person, stake);
    }
    uint64_t now_ms = audit->times.now_ms;
    struct audit_seat *seat = choose_seat(group, person, stake);
    if (seat == NULL && group->seat_count < stake->seat_limit) { /* it was abolished meanwhile */
        TRY(audit_seat_add(&audit->constitution.groups, group, NULL, now_ms));
        seat = &group->seats[group->seat_count - 1];
        seat->until_ms = group->seats[0].until_ms;
    }
    if (seat == NULL || !audit_groups_take(person)) {
        return audit_break(audit, AUDIT_INVARIANT_SEATS,
                           "\"%s\" was elected to the group \"%s\", in which no seat was open to "
                           "this member",
                           person->id, group->name);
    }
    if (seat->holder != NULL && seat->until_ms >= now_ms &&
        !audit_is_caretaker(group, seat->holder, stake)) {
        seat->successor = person;
        return CONCLAVE_OK;
    }
    const struct audit_seat rest = {.holder = person,
                                    .successor = seat->until_ms <= stake->until_ms ? person : NULL,
                                    .until_ms = seat->until_ms,
                                    .length_ms = seat->length_ms};
    bool has_quit = stake->began != 0 && audit_mandate_of(group, person).quit_ms > stake->until_ms;
    bool finishes = audit_defends_term(group, person, stake) ||
                    (seat->until_ms >= now_ms && (stake->rest || has_quit));
    bool succeeds = seat->holder != NULL && seat->holder != person;
    if (succeeds) {
        TRY(end_term(audit, group, seat->holder));
    } else if (seat->holder == person && !finishes) {
        TRY(expect_notice(audit));
    }
    TRY(begin_term(audit, group, seat, person, now_ms,
                   succeeds || group->seat_limit < stake->seat_limit));
    *seat = finishes ? rest : *seat;
    return CONCLAVE_OK;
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
    TRY(audit_terms_seat(audit, group, person, &stake));
    return audit_election_track(audit->constitution.file, group) != NULL
               ? CONCLAVE_OK
               : audit_mandate_note(audit, group, person, AUDIT_IS_ELECTED);
}

enum conclave_code audit_terms_elect(struct audit *audit, struct audit_group *group,
                                     const msgpack_object *members)
{
    bool was_holder[LIMIT_NAMED_MEMBERS] = {false};
    const uint64_t contested = audit_election_contested(audit, group);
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
    return audit_election_contested(audit, group) < contested
               ? audit_break(audit, AUDIT_INVARIANT_SEATS,
                             "a seat was taken from the running election of \"%s\"", group->name)
               : CONCLAVE_OK;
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
    if (ends && !is_due(audit, group, held) && !is_due(audit, group, promised) &&
        audit_lacks_required(audit, group, person)) {
        if (promised != NULL) {
            promised->successor = NULL;
        }
        return audit_group_has_place(group, person) ? end_term(audit, group, person) : CONCLAVE_OK;
    }
    /* A holder who was elected again can lose the seat only if inactive, because the member may
     * have too many groups to return. */
    if (ends && is_due(audit, group, held) &&
        (held != promised || !audit_group_has(group, person))) {
        held->successor = held == promised ? NULL : held->successor;
        held->announced = held->successor != NULL;
        return end_term(audit, group, person);
    }
    if (strcmp(event->word, "seated") == 0 && promised != NULL && promised->holder == NULL &&
        held == NULL && !is_due(audit, group, promised) && audit->links.rules >= AUDIT_RULES_LIFE) {
        TRY(begin_term(audit, group, &(struct audit_seat){0}, person, 0, true));
        promised->holder = person; /* the successor steps in early, and the term goes on */
        return expect_notice(audit);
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
    if (code == CONCLAVE_OK && strcmp(event->word, "seated") == 0) {
        code = audit_mandate_note(audit, group,
                                  audit_people_find(&audit->people, slice_of_text(event->member)),
                                  AUDIT_IS_ELECTED);
    }
    audit_election_settle(audit, group);
    return code;
}
