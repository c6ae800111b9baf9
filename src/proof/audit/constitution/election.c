/* See election.h. */
#include "proof/audit/constitution/election.h"

#include "proof/audit/constitution/affiliations.h"
#include "proof/audit/constitution/slate.h"
#include "proof/audit/core.h"

#define PREFIX "election."

/* The shortest and the longest time from the start of one election to the start of the next. */
#define PAUSE_MIN_MS UINT64_C(86400000)
#define PAUSE_MAX_MS (32 * PAUSE_MIN_MS)

static struct slice group_of(const msgpack_object *track)
{
    return value_bytes(value_get(value_get(track, "elects"), "group"));
}

static uint64_t before_ms(const msgpack_object *track)
{
    return value_u64(value_get(value_get(track, "elects"), "before"), 0);
}

bool audit_election_fits(const struct audit *audit, const struct audit_authorship *election,
                         const char *track)
{
    return slice_is_text(group_of(audit_file_track(audit->constitution.file, slice_of_text(track))),
                         election->election.group->name);
}

bool audit_election_can_seat(const struct audit *audit, const struct audit_authorship *election)
{
    return audit->links.rules >= AUDIT_RULES_LIFE
               ? election->election.group->in_force
               : audit_election_fits(audit, election, election->run.track);
}

bool audit_election_is_stalled(const struct audit *audit, const struct audit_authorship *election)
{
    const struct audit_workflow_run *run = &election->run;
    return audit_is_undecided(&audit->rights, election) &&
           (run->state != AUDIT_RUN_ACTIVE || run->stuck ||
            (run->late && run->step.kind != AUDIT_STEP_DISCUSSION));
}

/* --- When an election is due --- */

/* Counts the seats at stake, without those that an amendment has abolished. */
static uint64_t count_seats(const struct audit *audit, struct audit_group *group,
                            const struct audit_stake *stake)
{
    uint64_t limit = stake->seat_limit > group->seat_limit ? stake->seat_limit : group->seat_limit;
    uint64_t kept = group->term_ms > 0 ? 0 : stake->vacant ? group->taken : limit;
    for (size_t i = 0; group->term_ms > 0 && i < group->seat_count; i++) {
        kept += !audit_seat_at_stake(group, &group->seats[i], stake);
    }
    audit_group_tidy(&audit->constitution.groups, group);
    for (size_t i = 0; group->term_ms == 0 && i < group->joined_count; i++) {
        kept -= audit_is_caretaker(group, audit->people.all[group->joined[i]], stake);
    }
    return kept < limit ? limit - kept : 0;
}

uint64_t audit_election_contested(const struct audit *audit, struct audit_group *group)
{
    const struct audit_authorship *last = group->election;
    if (audit->links.rules < AUDIT_RULES_LIFE || last == NULL ||
        last->run.state != AUDIT_RUN_ACTIVE || last->accepted_by != NULL) {
        return 0;
    }
    uint64_t seats = count_seats(audit, group, &last->election.stake);
    return seats < last->election.seats ? seats : last->election.seats;
}

/* Returns true if a seat is vacant, or has had no election since the entry `called`. */
static bool has_vacancy(const struct audit *audit, struct audit_group *group, uint64_t called)
{
    return count_seats(audit, group, &(struct audit_stake){.vacant = true, .called = called}) > 0;
}

static const msgpack_object *vacancy_of(const msgpack_object *track)
{
    return value_get(value_get(track, "elects"), "vacancy");
}

static bool must_refill(const struct audit *audit, struct audit_group *group,
                        const msgpack_object *track)
{
    const struct audit_constitution *constitution = &audit->constitution;
    bool can_vote = audit_groups_can_vote(&constitution->groups, slice_of_text(group->name),
                                          audit->times.now_ms);
    return group->calls[0].owed == constitution->file ||
           group->calls[1].owed == constitution->file ||
           ((!can_vote || vacancy_of(track) != NULL) && has_vacancy(audit, group, 0));
}

void audit_election_settle(struct audit *audit, struct audit_group *group)
{
    audit_seats_settle(&audit->constitution.groups, group);
    for (size_t all = 0; all < 2; all++) {
        struct audit_call *call = &group->calls[all];
        if (call->owed != NULL && !has_vacancy(audit, group, all != 0 ? call->index : 0)) {
            call->owed = NULL;
        }
    }
}

/* Returns true if a term that needs a successor ends less than `before` after this time. */
static bool term_ends(const struct audit *audit, struct audit_group *group,
                      const msgpack_object *track, uint64_t time_ms)
{
    const struct audit_stake stake = {.until_ms = time_ms + before_ms(track) - 1};
    return count_seats(audit, group, &stake) > 0;
}

/* Returns why the election should not have begun, or NULL. `vacant` is set if the election is for
 * all vacant seats. */
static const char *object_to_start(const struct audit *audit, struct audit_group *group,
                                   const msgpack_object *track, bool vacant,
                                   const struct audit_call *call)
{
    const struct audit_authorship *last = group->election;
    const uint64_t now_ms = audit->times.now_ms;
    bool must = must_refill(audit, group, track);
    bool may = call != NULL ||
               (last != NULL && last->election.stake.vacant && has_vacancy(audit, group, 0));
    if (call != NULL && (call->index == 0 || (last != NULL && last->election.call != call &&
                                              call->index < last->election.stake.began))) {
        return "nobody had called it";
    }
    if (last != NULL && audit_is_undecided(&audit->rights, last)) {
        return "the last one was not over";
    }
    if (last != NULL && !last->withdrawn && now_ms <= last->election.since_ms + PAUSE_MIN_MS) {
        return "the last one had begun within a day";
    }
    if ((vacant ? !must && !may : must) ||
        (group->calls[1].owed == audit->constitution.file && call != &group->calls[1])) {
        return "it is for other seats than it should be";
    }
    return vacant || term_ends(audit, group, track, now_ms) ? NULL : "no term was about to end";
}

const msgpack_object *audit_election_track(const struct audit_file *file,
                                           const struct audit_group *group)
{
    const msgpack_object *tracks = value_get(file->map, "tracks");
    for (uint32_t i = 0; group != NULL && i < value_pairs(tracks); i++) {
        if (slice_is_text(group_of(value_at(tracks, i)), group->name)) {
            return value_at(tracks, i);
        }
    }
    return NULL;
}

enum conclave_code audit_election_call(struct audit *audit, struct audit_group *group,
                                       const msgpack_object *body)
{
    const struct audit_file *file = audit->constitution.file;
    group->calls[value_is(value_get(body, "seats"), "all")] =
        (struct audit_call){.index = audit->summary.last_index,
                            .rest = value_is(value_get(body, "term"), "rest"),
                            .owed = file};
    return audit_election_track(file, group) != NULL
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_SEATS,
                             "an election of \"%s\" was called, which no track elects",
                             group->name);
}

/* `shown` is the field `election` of the answer to proposal.get. */
static enum conclave_code begin(struct audit *audit, const char *id, const msgpack_object *shown,
                                struct audit_authorship **made)
{
    struct audit_group *group =
        audit_groups_find(&audit->constitution.groups, value_bytes(value_get(shown, "group")));
    const msgpack_object *track = audit_election_track(audit->constitution.file, group);
    bool all = value_is(value_get(shown, "called"), "all");
    const struct audit_call *call =
        track != NULL && value_get(shown, "called") != NULL ? &group->calls[all] : NULL;
    struct audit_stake stake = {.vacant = value_true(value_get(shown, "vacant")),
                                .rest = call != NULL ? call->rest
                                                     : value_is(vacancy_of(track), "rest"),
                                .called = call != NULL && all ? call->index : 0,
                                .until_ms = audit->times.now_ms + 2 * before_ms(track)};
    const char *objection = track == NULL
                                ? "no track elects its group"
                                : object_to_start(audit, group, track, stake.vacant, call);
    uint64_t seats = objection == NULL ? count_seats(audit, group, &stake) : 0;
    seats = seats < LIMIT_OPTIONS ? seats : LIMIT_OPTIONS;
    if (objection != NULL || seats != value_u64(value_get(shown, "seats"), 0)) {
        return audit_break(audit, AUDIT_INVARIANT_SEATS,
                           "the cluster began the election \"%s\", but %s", id,
                           objection != NULL ? objection : "it has another number of seats");
    }
    TRY(audit_authorship_add_own(&audit->rights, slice_of_text(id), made));
    stake.seat_limit = audit->links.rules >= AUDIT_RULES_LIFE ? group->seat_limit : 0;
    stake.began = audit->summary.last_index;
    group->calls[0].owed = group->calls[1].owed = NULL;
    (*made)->election = (struct audit_election){.group = group,
                                                .stake = stake,
                                                .call = call,
                                                .seats = (uint32_t)seats,
                                                .since_ms = audit->times.now_ms,
                                                .file_version = audit->constitution.file->version};
    group->election = *made;
    audit_steps_turn(audit, *made, AUDIT_TURN_START);
    const struct audit_notice notice = {.kind = "election", .proposal = (*made)->id};
    return audit_expect_notice(audit, notice);
}

enum conclave_code audit_election_begin(struct audit *audit, const struct audit_event *event)
{
    struct audit_authorship *election = NULL;
    if (event->part.kind != PART_TIMER || event->type != AUDIT_EVENT_STAGE ||
        strncmp(event->subject, PREFIX, strlen(PREFIX)) != 0) {
        return audit_break(audit, AUDIT_INVARIANT_STEPS,
                           "proposal \"%s\" changed before it was submitted", event->subject);
    }
    struct audit_reply reply;
    enum conclave_code code =
        audit_ask(audit, "proposal.get", slice_of_text(event->subject), &reply);
    if (!audit_is_failure(code)) {
        code = begin(audit, event->subject, value_get(&reply.tree.root, "election"), &election);
    }
    if (code == CONCLAVE_OK && election != NULL) {
        code = audit_authorship_set_title(&audit->rights, election,
                                          value_bytes(value_get(&reply.tree.root, "title")));
    }
    audit_reply_close(&reply);
    return code;
}

/* Returns the latest time at which the wait after this election can end. An amendment resets the
 * wait, which this election can then double only once. */
static uint64_t pause_end_ms(const struct audit_election *last, const struct audit_file *file)
{
    return last->since_ms + (last->file_version == file->version ? PAUSE_MAX_MS : 2 * PAUSE_MIN_MS);
}

/* Returns true if the group does not take the person past the limit of groups of its kind. */
static bool has_room(const struct audit *audit, const struct audit_group *group,
                     const struct audit_person *person)
{
    uint32_t others = audit_groups_count(&audit->constitution.groups, person, group->in_roles) -
                      audit_group_has(group, person);
    return others < (group->in_roles ? LIMIT_ROLES : LIMIT_CLASSES);
}

/* Checks that no successor waits for a vacant seat, unless a timer is about to run. */
static enum conclave_code check_successors(struct audit *audit, struct audit_group *group,
                                           bool has_timer)
{
    for (size_t i = 0; audit->links.rules >= AUDIT_RULES_LIFE && i < group->seat_count; i++) {
        struct audit_seat *seat = &group->seats[i];
        bool waits = seat->holder == NULL && seat->successor != NULL &&
                     !audit_group_has_place(group, seat->successor);
        seat->is_excused = waits && (seat->is_excused || !has_room(audit, group, seat->successor));
        if (waits && !seat->is_excused && !has_timer) {
            return audit_break(audit, AUDIT_INVARIANT_SEATS,
                               "no timer gives \"%s\" the vacant seat in the group \"%s\"",
                               seat->successor->id, group->name);
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_elections_check_timers(struct audit *audit)
{
    struct audit_constitution *constitution = &audit->constitution;
    const msgpack_object *tracks = value_get(constitution->file->map, "tracks");
    const uint64_t timer_ms = audit->replay.next_due_ms - 1;
    /* A timer that was due at once keeps its time when log time is set back. */
    if (audit->times.now_ms > constitution->latest_ms) {
        constitution->latest_ms = audit->times.now_ms;
    }
    bool has_timer = timer_ms <= constitution->latest_ms || timer_ms <= audit->times.again_ms;
    for (struct audit_group *group = constitution->groups.first; group != NULL;
         group = group->next) {
        TRY(check_successors(audit, group, has_timer));
    }
    if (audit->replay.events.count == 0 || has_timer) {
        return CONCLAVE_OK;
    }
    for (uint32_t i = 0; i < value_pairs(tracks); i++) {
        const msgpack_object *track = value_at(tracks, i);
        struct audit_group *group = audit_groups_find(&constitution->groups, group_of(track));
        const struct audit_authorship *last = group == NULL ? NULL : group->election;
        bool is_missed;
        if (last != NULL && audit_is_undecided(&audit->rights, last)) {
            is_missed = last->run.state != AUDIT_RUN_ACTIVE;
        } else {
            uint64_t until_ms = timer_ms < UINT64_MAX / 2 ? timer_ms : UINT64_MAX / 2;
            is_missed =
                group != NULL &&
                (last == NULL || timer_ms > pause_end_ms(&last->election, constitution->file)) &&
                (term_ends(audit, group, track, until_ms) || must_refill(audit, group, track));
        }
        if (is_missed) {
            return audit_break(audit, AUDIT_INVARIANT_PROGRESS,
                               "no timer begins the next election of the group \"%s\" in time",
                               group->name);
        }
    }
    return CONCLAVE_OK;
}

/* --- Seating --- */

struct winners {
    struct audit_person *all[LIMIT_OPTIONS];
    uint32_t count;
};

static bool can_be_seated(struct audit *audit, const struct audit_election *election,
                          uint64_t moment, const struct winners *winners,
                          const struct audit_person *person)
{
    struct audit_group *group = election->group;
    const struct audit_seat *own = group->term_ms > 0 ? audit_seat_held(group, person) : NULL;
    uint32_t alike = 0;
    if (!audit_groups_take(person) || audit_seat_promised(group, person) != NULL ||
        !has_room(audit, group, person) ||
        (audit_group_has_place(group, person) &&
         !audit_is_caretaker(group, person, &election->stake) &&
         (own == NULL || own->until_ms > election->stake.until_ms))) {
        return false;
    }
    if (election->stake.called != 0 && own == NULL && !group->waived &&
        audit_terms_are_served(audit, group, person)) {
        return false;
    }
    for (uint32_t i = 0; i < winners->count; i++) {
        alike += audit_affiliation_at(winners->all[i], moment) ==
                 audit_affiliation_at(person, moment);
    }
    return audit_cap_allows(audit, group, person, &election->stake, moment, alike);
}

/* Returns true if the person at this place of the slate would get no seat after the others with the
 * same result. `used` has those whose seats are given away or stay empty. */
static bool is_tied(struct audit *audit, const struct audit_authorship *proposal, uint32_t place,
                    const struct winners *used, uint64_t seats)
{
    const struct audit_slate *slate = proposal->slate;
    const struct audit_attachment *own = &slate->options[place]->attachment;
    struct winners first = *used;
    for (uint32_t i = place + 1; own->counted_in != nullptr && i < slate->passed; i++) {
        const struct audit_attachment *other = &slate->options[i]->attachment;
        struct audit_person *rival =
            audit_people_find(&audit->people, audit_candidate(slate->options[i]));
        if (other->counted_in == own->counted_in && other->equals == own->equals &&
            can_be_seated(audit, &proposal->election, slate->moment, used, rival)) {
            first.all[first.count++] = rival;
        }
    }
    const struct audit_person *person =
        audit_people_find(&audit->people, audit_candidate(slate->options[place]));
    return first.count >= seats ||
           !can_be_seated(audit, &proposal->election, slate->moment, &first, person);
}

static void choose(struct audit *audit, struct audit_authorship *proposal, struct winners *winners)
{
    const struct audit_election *election = &proposal->election;
    struct audit_slate *slate = proposal->slate;
    if (slate == NULL || !slate->is_decided) {
        return;
    }
    uint64_t seats = count_seats(audit, election->group, &election->stake);
    seats = seats < slate->running ? seats : slate->running;
    struct winners used = {.count = 0};
    slate->chosen = 0;
    for (uint32_t i = 0; i < slate->passed && used.count < seats; i++) {
        const struct audit_poll *poll = slate->options[i]->attachment.counted_in;
        struct audit_person *person =
            audit_people_find(&audit->people, audit_candidate(slate->options[i]));
        if (person == nullptr) {
            continue;
        }
        const bool fits = can_be_seated(audit, election, slate->moment, &used, person);
        if (fits && !is_tied(audit, proposal, i, &used, seats)) {
            winners->all[winners->count++] = person;
            slate->chosen |= 1u << i;
        }
        if (fits || (poll != nullptr && audit_person_was_removed(person, poll->number))) {
            used.all[used.count++] = person;
        }
    }
}

/* Seats the winners. Present holders go first, so that no newcomer takes one of their seats. */
static enum conclave_code seat(struct audit *audit, const struct audit_election *election,
                               const struct winners *winners)
{
    struct audit_group *group = election->group;
    bool was_holder[LIMIT_OPTIONS];
    for (int pass = 0; pass < 2; pass++) {
        for (uint32_t i = 0; i < winners->count; i++) {
            if (pass == 0) {
                was_holder[i] = audit_group_has_place(group, winners->all[i]);
            }
            if (was_holder[i] == (pass == 0)) {
                TRY(audit_terms_seat(audit, group, winners->all[i], &election->stake));
                TRY(audit_mandate_note(audit, group, winners->all[i], AUDIT_IS_ELECTED));
            }
        }
    }
    audit_election_settle(audit, group);
    return CONCLAVE_OK;
}

static enum conclave_code compare(struct audit *audit, const struct audit_authorship *election,
                                  const struct winners *winners)
{
    struct audit_reply reply;
    enum conclave_code code = audit_ask(audit, "proposal.get", slice_of_text(election->id), &reply);
    const msgpack_object *seated = value_get(value_get(&reply.tree.root, "election"), "seated");
    bool same = value_count(seated) == winners->count;
    for (uint32_t i = 0; same && i < winners->count; i++) {
        same = value_is(value_item(seated, i), winners->all[i]->id);
    }
    audit_reply_close(&reply);
    return audit_is_failure(code) || same
               ? code
               : audit_break(audit, AUDIT_INVARIANT_SEATS,
                             "the election \"%s\" seated others than its count and the cap say",
                             election->id);
}

enum conclave_code audit_election_enact(struct audit *audit, struct audit_authorship *election)
{
    struct winners winners = {.count = 0};
    if (!audit_election_can_seat(audit, election)) {
        return audit_break(audit, AUDIT_INVARIANT_EFFECTS,
                           "the track of \"%s\" no longer elected its group", election->id);
    }
    choose(audit, election, &winners);
    TRY(compare(audit, election, &winners));
    TRY(seat(audit, &election->election, &winners));
    const struct audit_notice notice = {
        .kind = "effect", .proposal = election->id, .command = slice_of_text("group.elect")};
    return winners.count > 0 ? audit_expect_notice(audit, notice) : CONCLAVE_OK;
}
