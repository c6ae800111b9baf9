/* Checks the candidates of an election, and seats its winners. See election.h. */
#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/codec/object.h"
#include "governance/group/absence.h"
#include "governance/group/election_plan.h"
#include "governance/group/mandate.h"
#include "governance/member/affiliation.h"
#include "governance/member/out.h"
#include "governance/roster/cap.h"
#include "governance/roster/eligibility.h"
#include "governance/roster/group_term.h"
#include "governance/run/slate.h"
#include "governance/state/query.h"
#include "governance/state/timer.h"
#include "governance/trial/trial.h"
#include "governance/workflow/election/election.h"

#define SEATS_A_LOAD 16u /* seats that are read for one unit of TIMER_LOAD_MAX */

/* Refuses a member who has left, or who has a seat that is not at stake. */
static enum conclave_code check_member(struct holders *holders, const struct election *election,
                                       const struct member *member)
{
    struct machine_context *context = holders->context;
    const struct seat *own = seats_held_by(&holders->seats, member->number);
    bool has_place;
    if (!member_may_hold(member)) {
        return refuse(context, REFUSAL_GROUP_MEMBER_STATUS, .member = member->id,
                      .state = slice_of_text(member_status_name(member->status)),
                      .group = group_name(&holders->group));
    }
    TRY(group_has_place(context->transaction, &holders->group, member, &has_place));
    bool ends = holders->group.term_ms > 0 && own != NULL &&
                own->until_ms <= election->stake.until_ms;
    ends = ends || stake_has_caretaker(&election->stake, member->number);
    if ((has_place && !ends) || seats_promised_to(&holders->seats, member->number) != NULL) {
        return refuse(context, REFUSAL_ELECTION_HAS_SEAT, .member = member->id,
                      .group = group_name(&holders->group));
    }
    return CONCLAVE_OK;
}

enum conclave_code election_check_candidate(struct machine_context *context, uint32_t proposal,
                                            const struct member *member)
{
    struct election election;
    struct holders holders;
    enum conclave_code code = election_load(context->transaction, proposal, &election);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    code = holders_begin(&holders, context, slice_of_text(election.group));
    if (code == CONCLAVE_OK) {
        code = mandate_find_caretakers(context->transaction, &holders.group, &election.stake);
    }
    code = code == CONCLAVE_OK ? check_member(&holders, &election, member) : code;
    buffer_close(&holders.record);
    return code;
}

/* --- Seating --- */

struct seating {
    struct election election;
    struct slate slate;
    struct holders holders;
};

/* Counts the winners so far who have the affiliation of this member. */
static enum conclave_code count_alike(struct seating *seating, const uint32_t *winners,
                                      uint32_t count, uint32_t member, uint32_t *alike)
{
    struct kv_transaction *transaction = seating->holders.context->transaction;
    struct affiliation own;
    enum conclave_code code = affiliation_load(transaction, member, seating->slate.moment, &own);
    *alike = 0;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < count; i++) {
        struct affiliation other;
        code = affiliation_load(transaction, winners[i], seating->slate.moment, &other);
        *alike += other.number == own.number;
    }
    return code;
}

/* Refuses a candidate who cannot take a seat beside the `count` winners so far. */
static enum conclave_code check_winner(struct seating *seating, const struct member *member,
                                       const uint32_t *winners, uint32_t count)
{
    struct election *election = &seating->election;
    struct holders *holders = &seating->holders;
    uint32_t alike = 0;
    TRY(check_member(holders, election, member));
    TRY(holder_check_labels(holders, member));
    /* A holder may have stood only to defend a term, and have left it since. */
    if (election->stake.called_index != 0 &&
        seats_held_by(&holders->seats, member->number) == NULL) {
        TRY(eligibility_check_terms(holders->context, &holders->group, member));
    }
    if (holders->group.cap > 0) {
        /* The check of the cap reads the affiliations of all holders. */
        timer_add_load(holders->context, holders->group.seats / SEATS_A_LOAD);
        TRY(count_alike(seating, winners, count, member->number, &alike));
    }
    if (!MUTANT(election_ignores_cap)) {
        TRY(cap_check_election(holders, member, &election->stake, seating->slate.moment, alike));
    }
    return CONCLAVE_OK;
}

/* Refuses the candidate at this place of the slate if the later ones with the same result could
 * take all free seats, or all that the cap allows. Only the listed order would then decide. */
static enum conclave_code check_untied(struct seating *seating, uint32_t place, uint32_t seats,
                                       const uint32_t *winners, uint32_t count)
{
    const struct slate *slate = &seating->slate;
    const struct slice id = slice_of_text(slate->options[place].candidate);
    struct member member;
    uint32_t rivals[LIMIT_OPTIONS];
    uint32_t rival_count = count;
    memcpy(rivals, winners, count * sizeof winners[0]);
    for (uint32_t i = place + 1; i < slate->ranked; i++) {
        if (!slate_options_tie(&slate->options[place], &slate->options[i])) {
            continue;
        }
        TRY(holders_find(&seating->holders, slice_of_text(slate->options[i].candidate), &member));
        enum conclave_code code = check_winner(seating, &member, winners, count);
        if (store_failed(code)) {
            return code;
        }
        if (code == CONCLAVE_OK) {
            rivals[rival_count++] = member.number;
        }
    }
    if (rival_count == count) {
        return CONCLAVE_OK;
    }
    TRY(holders_find(&seating->holders, id, &member));
    enum conclave_code code = check_winner(seating, &member, rivals, rival_count);
    if (store_failed(code) || (code == CONCLAVE_OK && rival_count < seats)) {
        return code;
    }
    return refuse(seating->holders.context, REFUSAL_ELECTION_TIED, .member = id);
}

/* Goes down the ranking until the seats are filled, and marks each candidate as seated or skipped.
 * A seat stays empty if candidates tie for it, or if an officer has removed its winner. Writes
 * nothing to the store. */
static enum conclave_code choose(struct seating *seating, uint32_t seats)
{
    struct election *election = &seating->election;
    struct holders *holders = &seating->holders;
    uint32_t winners[LIMIT_OPTIONS];
    uint32_t count = 0;
    /* An election that began before STATE_VERSION_6 can have lost seats meanwhile. */
    uint32_t won = holders->context->head.state_version >= STATE_VERSION_6 ? seating->slate.to : 0;
    for (uint32_t i = 0; i < seating->slate.ranked && (count < seats || i < won); i++) {
        const struct slate_option *option = &seating->slate.options[i];
        struct member member;
        TRY(holders_find(holders, slice_of_text(option->candidate), &member));
        enum conclave_code code = count < seats
                                      ? check_winner(seating, &member, winners, count)
                                      : refuse(holders->context, REFUSAL_GROUP_NO_OPEN_SEAT,
                                               .group = group_name(&holders->group));
        bool uses_seat = code == CONCLAVE_OK;
        if (uses_seat) {
            code = check_untied(seating, i, seats, winners, count);
        } else if (count < seats && option->poll != 0) {
            enum member_exit exit;
            TRY(member_find_exit(holders->context->transaction, slice_of_text(option->candidate),
                                 option->poll, &exit));
            uses_seat = exit == MEMBER_REMOVED;
        }
        if (store_failed(code)) {
            return code;
        }
        election->members[i] = member.number;
        *(code == CONCLAVE_OK ? &election->seated : &election->skipped) |= 1u << i;
        if (uses_seat) {
            winners[count++] = member.number;
        }
        if (code != CONCLAVE_OK) {
            election->reasons[i] = holders->context->error.refusal.reason;
        }
    }
    return CONCLAVE_OK;
}

/* Seats the chosen candidates. Holders come first, so that newcomers do not take their seats. */
static enum conclave_code seat_chosen(struct seating *seating)
{
    struct holders *holders = &seating->holders;
    uint32_t left = seating->election.seated;
    enum conclave_code code = CONCLAVE_OK;
    for (int pass = 0; pass < 2; pass++) {
        for (uint32_t i = 0; code == CONCLAVE_OK && i < seating->slate.ranked; i++) {
            struct member member;
            if ((left & 1u << i) == 0) {
                continue;
            }
            code = holders_load(holders, seating->election.members[i], &member);
            if (code != CONCLAVE_OK ||
                (pass == 0 && seats_held_by(&holders->seats, member.number) == NULL &&
                 !stake_has_caretaker(&seating->election.stake, member.number))) {
                continue;
            }
            left &= ~(1u << i);
            timer_add_load(holders->context, 2);
            code = holder_take_seat(holders, &member, &seating->election.stake);
        }
    }
    return code;
}

/* Adds a notice that names the winners. */
static enum conclave_code add_notice(struct seating *seating, struct slice proposal)
{
    msgpack_object ids[LIMIT_OPTIONS];
    uint32_t count = 0;
    for (uint32_t i = 0; i < seating->slate.ranked; i++) {
        if ((seating->election.seated & 1u << i) != 0) {
            ids[count++] = codec_text_object(slice_of_text(seating->slate.options[i].candidate));
        }
    }
    const struct notice notice = {
        .kind = NOTICE_EFFECT, .proposal = proposal, .command = slice_of_text("group.elect")};
    return count > 0 ? holders_add_notice(&seating->holders, notice, ids, count) : CONCLAVE_OK;
}

static enum conclave_code seat_winners(struct seating *seating)
{
    struct holders *holders = &seating->holders;
    uint32_t seats = 0;
    TRY(mandate_find_caretakers(holders->context->transaction, &holders->group,
                                &seating->election.stake));
    TRY(election_count_seats(holders->context->transaction, &holders->group, &holders->seats,
                             &seating->election.stake, &seats));
    if (seating->slate.decided) {
        TRY(choose(seating, seats < seating->slate.to ? seats : seating->slate.to));
    }
    return seat_chosen(seating);
}

static enum conclave_code enact(struct machine_context *context, void *argument)
{
    const struct workflow_run *run = argument;
    struct seating seating;
    struct election_plan plan;
    enum conclave_code code = election_load(context->transaction, run->number, &seating.election);
    if (code == CONCLAVE_OK) {
        code = election_plan_load(context->transaction, seating.election.group_number, &plan);
    }
    if (code == CONCLAVE_OK) {
        code = slate_load(context->transaction, run->number, &seating.slate);
    }
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    if (code == CONCLAVE_NOT_FOUND ||
        (context->head.state_version < STATE_VERSION_6 && !slice_is_text(run->track, plan.track))) {
        return refuse(context, REFUSAL_ELECTION_OUTDATED, .track = run->track);
    }
    code = holders_begin(&seating.holders, context, slice_of_text(seating.election.group));
    code = holders_end(&seating.holders, code == CONCLAVE_OK ? seat_winners(&seating) : code);
    TRY(code);
    seating.slate.chosen = seating.election.seated;
    TRY(slate_save(context, run->number, &seating.slate));
    TRY(election_save(context, run->number, &seating.election));
    TRY(add_notice(&seating, run->id));
    return timer_set(context, context->head.time_ms, TIMER_ELECTION, seating.election.group_number);
}

enum conclave_code election_enact(struct machine_context *context, const struct workflow_run *run)
{
    struct workflow_run copy = *run;
    return trial_all_or_none(context, enact, &copy);
}

/* --- Answers --- */

static enum conclave_code write_members(struct kv_transaction *transaction, struct buffer *buffer,
                                        const char *name, const uint32_t *members, uint32_t bits)
{
    enum conclave_code code = CONCLAVE_OK;
    codec_write_text(buffer, name);
    codec_write_array(buffer, (uint32_t)__builtin_popcount(bits));
    for (; code == CONCLAVE_OK && bits != 0; bits &= bits - 1) {
        struct member member;
        code = member_load(transaction, members[__builtin_ctz(bits)], &member);
        if (code == CONCLAVE_OK) {
            codec_write_string(buffer, member.id);
        }
    }
    return code;
}

enum conclave_code election_write(struct kv_transaction *transaction, uint32_t proposal,
                                  struct buffer *buffer)
{
    struct election election;
    enum conclave_code code = election_load(transaction, proposal, &election);
    codec_write_text(buffer, "election");
    if (code != CONCLAVE_OK) {
        codec_write_nil(buffer);
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct codec_map map = codec_map_begin(buffer);
    pair_text(buffer, "group", election.group);
    pair_u64(buffer, "seats", election.seats);
    pair_bool(buffer, "vacant", election.stake.vacant);
    if (election.is_called) {
        pair_text(buffer, "called", election.stake.called_index != 0 ? "all" : "vacant");
    }
    if (election.stake.rest) {
        pair_bool(buffer, "rest", true);
    }
    TRY(write_members(transaction, buffer, "seated", election.members, election.seated));
    TRY(write_members(transaction, buffer, "skipped", election.members, election.skipped));
    uint32_t bits = election.skipped;
    if (bits != 0 && election.reasons[__builtin_ctz(bits)] != REFUSAL_NONE) {
        codec_write_text(buffer, "reasons");
        codec_write_array(buffer, (uint32_t)__builtin_popcount(bits));
        for (; bits != 0; bits &= bits - 1) {
            codec_write_text(buffer, refusal_name(election.reasons[__builtin_ctz(bits)]));
        }
    }
    codec_map_end(map);
    return CONCLAVE_OK;
}
