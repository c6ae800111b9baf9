/* See group_term.h. Also has the timers that end terms, and seats whose required seat has ended. */
#include "governance/roster/group_term.h"

#include "common/base/state_version.h"
#include "common/codec/object.h"
#include "governance/group/absence.h"
#include "governance/group/election_plan.h"
#include "governance/group/mandate.h"
#include "governance/member/affiliation.h"
#include "governance/roster/cap.h"
#include "governance/roster/eligibility.h"
#include "governance/state/timer.h"

/* The leader plans at least TIMER_US for a timer, and more in a large cluster, in which a timer may
 * build a roll (node/consensus/propose/work.c). One timer hands over as many seats as fit into that
 * time. The numbers decide the order of writes, so they belong to the state machine version. */
#define TIMER_US         250u
#define MEMBERS_A_US     2u
#define SEAT_US          100u
#define SEAT_AND_POLL_US 10u /* the old and the new holder may be on the roll of each open poll */
#define SEATS_A_TIMER    64u

enum conclave_code holders_add_notice(struct holders *holders, struct notice notice,
                                      msgpack_object *ids, uint32_t count)
{
    msgpack_object_kv pairs[] = {
        {codec_text_object(slice_of_text("group")), codec_text_object(group_name(&holders->group))},
        {codec_text_object(slice_of_text("members")),
         {.type = MSGPACK_OBJECT_ARRAY, .via.array = {count, ids}}},
    };
    const msgpack_object body = {.type = MSGPACK_OBJECT_MAP, .via.map = {2, pairs}};
    notice.body = &body;
    return notice_add(holders->context, &notice);
}

static enum conclave_code add_notice(struct holders *holders, const char *command,
                                     struct slice member)
{
    msgpack_object id = codec_text_object(member);
    const struct notice notice = {.kind = NOTICE_TERM, .command = slice_of_text(command)};
    return holders_add_notice(holders, notice, &id, 1);
}

/* Takes the seat from its holder, whose term is over. */
static enum conclave_code end_term(struct holders *holders, uint32_t member)
{
    struct member holder;
    struct buffer record;
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code =
        member_load_copy(holders->context->transaction, member, &record, &holder);
    if (code == CONCLAVE_OK) {
        code = holder_leave(holders, &holder, "ended");
    }
    if (code == CONCLAVE_OK) {
        code = add_notice(holders, "group.remove", holder.id);
    }
    buffer_close(&record);
    return code;
}

/* Puts the member into a seat that is vacant or their own. Another seat of theirs becomes vacant.
 * `until_ms` is for the event. Refuses only before it has changed anything. */
static enum conclave_code occupy(struct holders *holders, struct seat *seat,
                                 const struct member *member, uint64_t until_ms)
{
    const struct group *group = &holders->group;
    TRY(group_has(group, member) ? holder_changed(holders, member->id, "seated", until_ms)
                                 : holder_join(holders, member, "seated", until_ms));
    struct seat *former = seats_held_by(&holders->seats, member->number);
    if (former != NULL) {
        former->holder = 0;
    }
    seat->holder = member->number;
    return CONCLAVE_OK;
}

/* Calls `occupy`, and begins a whole term in the seat. */
static enum conclave_code begin_term(struct holders *holders, struct seat *seat,
                                     const struct member *member, uint64_t from_ms)
{
    const struct group *group = &holders->group;
    TRY(occupy(holders, seat, member, group->term_ms > 0 ? from_ms + group->term_ms : 0));
    seat_begin_term(group, seat, member->number, from_ms);
    return CONCLAVE_OK;
}

/* --- Elections --- */

/* Ranks a seat for an election: vacant ones come first, and then those of caretakers. */
static int rank_seat(const struct seat *seat, const struct stake *stake)
{
    return seat->holder == 0 ? 0 : stake_has_caretaker(stake, seat->holder) ? 1 : 2;
}

/* Returns the seat at stake that an election fills first, by rank and then by its end, or NULL. */
static struct seat *first_at_stake(struct seats *seats, const struct stake *stake)
{
    struct seat *best = NULL;
    for (uint32_t i = 0; i < seats->count; i++) {
        struct seat *seat = &seats->items[i];
        if (!seat_at_stake(seat, stake)) {
            continue;
        }
        int order = best == NULL ? -1 : rank_seat(seat, stake) - rank_seat(best, stake);
        if (order < 0 || (order == 0 && seat->until_ms < best->until_ms)) {
            best = seat;
        }
    }
    return best;
}

static enum conclave_code promise(struct holders *holders, struct seat *seat,
                                  const struct member *member)
{
    seat->successor = member->number;
    return holder_changed(holders, member->id, "elected", seat->until_ms + holders->group.term_ms);
}

static enum conclave_code take_with_term(struct holders *holders, const struct member *member,
                                         const struct stake *stake)
{
    struct machine_context *context = holders->context;
    const struct group *group = &holders->group;
    struct seats *seats = &holders->seats;
    uint64_t now_ms = context->head.time_ms;
    struct seat *own = seats_held_by(seats, member->number);
    struct seat *seat = own != NULL && seat_at_stake(own, stake) ? own
                                                                 : first_at_stake(seats, stake);
    if (seats_count_at_stake(group, seats, stake) == 0) {
        return refuse(context, REFUSAL_GROUP_NO_OPEN_SEAT, .group = group_name(group));
    }
    if (seat == NULL) { /* an amendment has abolished it during the election */
        ASSERT(seats->count > 0 && seats->count < stake->seats);
        seat = &seats->items[seats->count++];
        *seat = (struct seat){.until_ms = seats->items[0].until_ms, .term_ms = group->term_ms};
    }
    if (seat->holder != 0 && seat->until_ms >= now_ms &&
        !stake_has_caretaker(stake, seat->holder)) {
        return promise(holders, seat, member);
    }
    /* Nobody gets a fresh term by resigning, and standing in the election that this causes.
     * Under a limit on terms, no holder gets one by a call either. */
    struct mandate mandate;
    struct eligibility rules;
    TRY(eligibility_load(context->transaction, group->number, &rules));
    TRY(mandate_load(context->transaction, group, member->number, &mandate));
    bool has_quit = !stake->last_quarter && mandate.quit_until_ms > stake->until_ms;
    bool keeps_term = rules.max_terms > 0 && seat_is_called_early(own, stake);
    bool is_whole = !keeps_term && (seat->until_ms < now_ms || !(stake->rest || has_quit));
    if (seat == own && is_whole) {
        TRY(add_notice(holders, "group.elect", member->id));
    } else if (seat != own && seat->holder != 0) {
        TRY(end_term(holders, seat->holder));
    }
    if (is_whole) {
        return begin_term(holders, seat, member, now_ms);
    }
    TRY(occupy(holders, seat, member, seat->until_ms));
    /* If the term is about to end, this election was for the next one too. */
    return seat->until_ms <= stake->until_ms ? promise(holders, seat, member) : CONCLAVE_OK;
}

static enum conclave_code take_without_term(struct holders *holders, const struct member *member,
                                            struct stake *stake)
{
    struct group_counts counts;
    TRY(group_counts_load(holders->context->transaction, &holders->group, &counts));
    if (counts.taken >= holders->group.seats && stake->caretaker_count > 0 &&
        !stake_has_caretaker(stake, member->number)) {
        TRY(end_term(holders, stake->caretakers[0]));
        stake_drop_caretaker(stake, stake->caretakers[0]);
    }
    return group_has(&holders->group, member) ? CONCLAVE_OK
                                              : holder_join(holders, member, "seated", 0);
}

static enum conclave_code note_elected(struct holders *holders, const struct member *member)
{
    return mandate_note(holders->context, &holders->group, member->number, MANDATE_ELECTED, 0);
}

enum conclave_code holder_take_seat(struct holders *holders, const struct member *member,
                                    struct stake *stake)
{
    TRY(holders->group.term_ms > 0 ? take_with_term(holders, member, stake)
                                   : take_without_term(holders, member, stake));
    stake_drop_caretaker(stake, member->number);
    return note_elected(holders, member);
}

enum conclave_code holder_elect(struct holders *holders, const struct member *member)
{
    struct machine_context *context = holders->context;
    const struct stake stake = {
        .vacant = true, .until_ms = context->head.time_ms, .last_quarter = true};
    if (holders->group.term_ms == 0) {
        return holder_add(holders, member, true);
    }
    TRY(holder_check_status(holders, member));
    if (seats_promised_to(&holders->seats, member->number) != NULL) {
        return CONCLAVE_OK;
    }
    const struct seat *own = seats_held_by(&holders->seats, member->number);
    if (own != NULL && own->until_ms > stake.until_ms + own->term_ms / 4) {
        return refuse(context, REFUSAL_GROUP_TERM_RUNS, .member = member->id,
                      .group = group_name(&holders->group),
                      .time = own->until_ms - own->term_ms / 4);
    }
    TRY(eligibility_check(context, &holders->group, member, ELIGIBILITY_SEAT));
    TRY(cap_check_election(holders, member, &stake, AFFILIATION_NOW, 0));
    TRY(take_with_term(holders, member, &stake));
    /* If the cluster elects this group, the member gives way to its winners as appointees do. */
    struct election_plan plan;
    enum conclave_code code =
        election_plan_load(context->transaction, holders->group.number, &plan);
    return store_failed(code) || plan.track[0] != '\0' ? code : note_elected(holders, member);
}

/* --- The timer --- */

/* Seats the successor, whose term begins at the end of the last one. `renews` is true if no holder
 * has just left the seat, so that no notice has reported the change yet. */
static enum conclave_code seat_successor(struct holders *holders, struct seat *seat, bool renews)
{
    struct member successor;
    TRY(holders_load(holders, seat->successor, &successor));
    seat->successor = 0;
    /* An amendment may have abolished the vacant seat, and the successor may have joined as many
     * other groups as a member can hold. Then the promise is void. */
    bool has_place;
    enum conclave_code code =
        group_has_place(holders->context->transaction, &holders->group, &successor, &has_place);
    if (code == CONCLAVE_OK && renews && !has_place) {
        code = holders_check_room(holders);
    }
    if (code == CONCLAVE_OK) {
        code = begin_term(holders, seat, &successor, seat->until_ms);
    }
    if (code != CONCLAVE_OK && !store_failed(code) && seat->holder == successor.number) {
        return end_term(holders, seat->holder); /* an inactive holder has no room for the label */
    }
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : holder_changed(holders, successor.id, "ended", 0);
    }
    TRY(note_elected(holders, &successor));
    return renews ? add_notice(holders, "group.elect", successor.id) : CONCLAVE_OK;
}

static enum conclave_code hand_over(struct holders *holders, struct seat *seat)
{
    if (seat->holder == 0 || seat->holder == seat->successor) {
        return seat_successor(holders, seat, true);
    }
    TRY(end_term(holders, seat->holder));
    return seat->successor != 0 ? seat_successor(holders, seat, false) : CONCLAVE_OK;
}

/* Gives a vacant seat to its successor for the rest of the term, before the successor's own. A
 * lower `seats` does not prevent this, or a loser could resign to keep the winner out. */
static enum conclave_code step_in(struct holders *holders, struct seat *seat)
{
    struct member successor;
    bool has_place;
    TRY(holders_load(holders, seat->successor, &successor));
    TRY(group_has_place(holders->context->transaction, &holders->group, &successor, &has_place));
    if (has_place) {
        return CONCLAVE_OK;
    }
    TRY(occupy(holders, seat, &successor, seat->until_ms));
    timer_add_load(holders->context, 2);
    TRY(note_elected(holders, &successor));
    return add_notice(holders, "group.add", successor.id);
}

/* Lets at most `left` successors step in. One who is refused waits for the next change. */
static enum conclave_code offer_vacant_seats(struct holders *holders, uint32_t left)
{
    for (uint32_t i = 0; left > 0 && i < holders->seats.count; i++) {
        struct seat *seat = &holders->seats.items[i];
        if (seat->holder == 0 && seat->successor != 0) {
            enum conclave_code code = step_in(holders, seat);
            TRY(store_failed(code) ? code : CONCLAVE_OK);
            left -= seat->holder != 0;
        }
    }
    holders->seats.offered = left > 0;
    return CONCLAVE_OK;
}

/* Returns the seat that has been due for longest, or NULL if none is due. */
static struct seat *first_due(struct holders *holders)
{
    struct seat *first = NULL;
    uint64_t first_ms = holders->context->head.time_ms;
    for (uint32_t i = 0; i < holders->seats.count; i++) {
        uint64_t due_ms = seat_due_ms(&holders->group, &holders->seats.items[i]);
        if (due_ms < first_ms) {
            first = &holders->seats.items[i];
            first_ms = due_ms;
        }
    }
    return first;
}

static uint32_t seats_of_timer(const struct machine_head *head)
{
    uint32_t seats = (TIMER_US + head->members / MEMBERS_A_US) /
                     (SEAT_US + head->open_polls * SEAT_AND_POLL_US);
    return seats < 1 ? 1 : seats < SEATS_A_TIMER ? seats : SEATS_A_TIMER;
}

enum conclave_code group_terms_upgraded(struct machine_context *context)
{
    struct scan scan;
    struct group group;
    enum conclave_code code;
    group_scan(&scan);
    while ((code = group_next(context->transaction, &scan, &group)) == CONCLAVE_OK) {
        TRY(timer_set(context, context->head.time_ms, TIMER_TERM, group.number));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code group_timer_term(struct machine_context *context, uint32_t number)
{
    struct group group;
    enum conclave_code code = seats_group(context->transaction, number, &group);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct holders holders;
    code = holders_begin(&holders, context, group_name(&group));
    uint32_t left = seats_of_timer(&context->head);
    for (; code == CONCLAVE_OK && left > 0; left--) {
        struct seat *seat = first_due(&holders);
        if (seat == NULL) {
            break;
        }
        timer_add_load(context, 2);
        code = hand_over(&holders, seat);
    }
    if (code == CONCLAVE_OK && context->head.state_version >= STATE_VERSION_6) {
        code = offer_vacant_seats(&holders, left);
    }
    return holders_end(&holders, code);
}

/* --- Seats that end with a required one --- */

/* Sets `lacks` if the group has `ends_with_required`, and the member lacks a required seat. An
 * inactive holder still has the seat. */
static enum conclave_code lacks_required(struct kv_transaction *transaction,
                                         const struct group *group, const struct member *member,
                                         bool *lacks)
{
    struct eligibility rules;
    *lacks = false;
    TRY(eligibility_load(transaction, group->number, &rules));
    for (uint32_t i = 0; rules.ends_with_required && !*lacks && i < rules.required.count; i++) {
        struct group required;
        bool has_place;
        TRY(group_load(transaction, rules.required.items[i], &required));
        TRY(group_has_place(transaction, &required, member, &has_place));
        *lacks = !has_place;
    }
    return CONCLAVE_OK;
}

/* Takes the member's seat, and a next term to which the member was elected. */
static enum conclave_code end_dependent(struct holders *holders, uint32_t number)
{
    struct member member;
    bool has_place;
    TRY(holders_load(holders, number, &member));
    TRY(group_has_place(holders->context->transaction, &holders->group, &member, &has_place));
    struct seat *promised = seats_promised_to(&holders->seats, number);
    if (promised != NULL) {
        promised->successor = 0;
    }
    if (has_place) {
        return end_term(holders, number);
    }
    return promised != NULL ? holder_changed(holders, member.id, "ended", 0) : CONCLAVE_OK;
}

enum conclave_code group_timer_required(struct machine_context *context, uint32_t number)
{
    struct scan scan;
    struct group group;
    enum conclave_code code;
    group_scan(&scan);
    while ((code = group_next(context->transaction, &scan, &group)) == CONCLAVE_OK) {
        struct member member;
        struct holders holders;
        bool lacks;
        TRY(member_load(context->transaction, number, &member));
        TRY(lacks_required(context->transaction, &group, &member, &lacks));
        if (lacks) {
            timer_add_load(context, 2);
            code = holders_begin(&holders, context, group_name(&group));
            TRY(holders_end(&holders,
                            code == CONCLAVE_OK ? end_dependent(&holders, number) : code));
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
