/* See presiding.h. */
#include "governance/workflow/presiding.h"

#include "common/base/state_version.h"
#include "governance/effect/effect.h"
#include "governance/group/group.h"
#include "governance/group/power.h"
#include "governance/run/attached_index.h"
#include "governance/state/head.h"

/* How long the presiding member can hold back a vote that has no debate left. */
#define PATIENCE_MS (15u * 60u * 1000u)

#define NAMING_TRIED 32u /* the most waiting items that meeting.close reads */

/* --- The room --- */

enum conclave_code presiding_in_force(struct kv_transaction *transaction, bool *is_presided)
{
    struct labels groups;
    TRY(power_groups(transaction, POWER_PRESIDE, slice_of("", 0), &groups));
    *is_presided = groups.count > 0;
    return CONCLAVE_OK;
}

/* The sitting's last item may have left the floor since, or have it in another sitting. The meeting
 * does not wait for trustees to count a vote. */
static enum conclave_code load_floor(struct room *room)
{
    struct workflow_run *run = &room->floor;
    if (room->sitting.floor != 0) {
        TRY(workflow_run_load(room->transaction, room->sitting.floor, NULL, run));
    }
    if (run->floor == FLOOR_NONE || run->sitting.at_ms != room->id.at_ms ||
        !slice_equal(sitting_meeting(&run->sitting), sitting_meeting(&room->id))) {
        run->number = 0;
        room->overtime_end_ms = 0;
    }
    if (run->poll.size > 0 && run->due_ms != 0 && room->now_ms > run->due_ms) {
        run->number = 0;
    }
    return CONCLAVE_OK;
}

static enum conclave_code load_overtime(struct room *room, const struct meeting *meeting)
{
    uint64_t at_ms = 0;
    uint64_t end_ms = 0;
    enum conclave_code code =
        meeting_find_overtime(room->transaction, meeting, room->now_ms, &at_ms, &end_ms);
    if (code == CONCLAVE_OK && at_ms == room->id.at_ms) {
        room->overtime_end_ms = end_ms;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code load_put_off(struct room *room)
{
    struct key key;
    struct slice value;
    sitting_prefix(&key, SITTING_CLOSED, room->given.group);
    enum conclave_code code = store_get(room->transaction, &key, &value);
    room->put_off_ms = code == CONCLAVE_OK && value.size == 8 ? load_be64(value.data) : 0;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code room_load(struct kv_transaction *transaction, const struct sitting_id *id,
                             uint64_t now_ms, struct room *room)
{
    struct meeting meeting;
    uint64_t at_ms = 0;
    *room = (struct room){.transaction = transaction, .now_ms = now_ms, .id = *id};
    TRY(presiding_in_force(transaction, &room->is_presided));
    TRY(meeting_load(transaction, sitting_meeting(&room->id), &meeting));
    room->sitting.group = meeting.group;
    enum conclave_code code = sitting_load(transaction, id, &room->sitting);
    if (!store_failed(code)) {
        code = meeting_notice_of(transaction, &meeting, id->at_ms, &room->given.notice_ms);
    }
    if (store_failed(code)) {
        return code;
    }
    room->given.group = room->sitting.group;
    room->given.name = meeting.id;
    room->by_members = meeting.origin == MEETING_BY_EFFECT;
    room->takes_items = room->is_presided && code == CONCLAVE_OK &&
                        meeting.status == MEETING_CALLED &&
                        meeting_next(&meeting.times, now_ms, &at_ms) && at_ms == id->at_ms &&
                        at_ms <= now_ms;
    if (room->takes_items) {
        TRY(meeting_queue_backlog(transaction, &room->given, &room->backlog));
        room->due = room->backlog.carried_ms <= at_ms ? room->backlog.carried : 0;
    } else if (room->is_presided) {
        TRY(load_overtime(room, &meeting));
    }
    TRY(load_put_off(room));
    return load_floor(room);
}

enum conclave_code room_next(struct kv_transaction *transaction, struct scan *scan, uint64_t now_ms,
                             struct room *room)
{
    struct slice rest;
    struct slice notice;
    TRY(scan_next(transaction, scan, &rest, &notice));
    if (rest.size <= 8 || rest.size > 8 + LIMIT_ID_BYTES || notice.size != 8) {
        return CONCLAVE_CORRUPT;
    }
    const struct sitting_id id =
        sitting_id_of(slice_of(rest.data + 8, rest.size - 8), load_be64(rest.data));
    TRY(room_load(transaction, &id, now_ms, room));
    room->given.notice_ms = load_be64(notice.data);
    return CONCLAVE_OK;
}

enum conclave_code room_needed_notice(const struct room *room, uint64_t *notice_ms)
{
    struct workflow_view view;
    struct meeting_backlog backlog = room->backlog;
    if (room->overtime_end_ms != 0) {
        TRY(meeting_queue_backlog(room->transaction, &room->given, &backlog));
    }
    *notice_ms = backlog.notice_ms;
    if (room_is_debating(room)) {
        TRY(workflow_view_load(room->transaction, room->floor.number, &view));
        uint64_t own_ms = view.version.track.steps[view.run.step].meeting_notice_ms;
        *notice_ms = own_ms > *notice_ms ? own_ms : *notice_ms;
    }
    return CONCLAVE_OK;
}

/* Sets `obstacle` to REFUSAL_NONE if the member is present and holds `preside`. */
static enum conclave_code check_holder(const struct room *room, uint32_t number,
                                       enum refusal_reason *obstacle)
{
    struct sitting_member attendance;
    struct member member;
    bool holds = false;
    enum conclave_code code =
        sitting_load_member(room->transaction, &room->id, number, &attendance);
    *obstacle = REFUSAL_PRESIDE_ABSENT;
    if (code != CONCLAVE_OK || attendance.left_ms != 0) {
        return store_failed(code) ? code : CONCLAVE_OK;
    }
    TRY(member_load(room->transaction, number, &member));
    TRY(power_holds(room->transaction, &member, POWER_PRESIDE, slice_of("", 0), room->now_ms,
                    &holds));
    *obstacle = holds ? REFUSAL_NONE : REFUSAL_PRESIDE_OTHER;
    return CONCLAVE_OK;
}

static enum conclave_code add_presiders(struct room *room, struct slice group)
{
    struct presiders *found = &room->presiders;
    uint32_t number = 0;
    enum conclave_code code = CONCLAVE_OK;
    while (found->count < PRESIDERS_MAX &&
           (code = group_next_place(room->transaction, group, &number)) == CONCLAVE_OK) {
        enum refusal_reason obstacle;
        TRY(check_holder(room, number, &obstacle));
        bool is_new = obstacle == REFUSAL_NONE;
        for (uint32_t i = 0; i < found->count; i++) {
            is_new = is_new && found->members[i] != number;
        }
        if (is_new) {
            found->members[found->count++] = number;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code room_find_presiders(struct room *room)
{
    struct labels groups;
    TRY(power_groups(room->transaction, POWER_PRESIDE, slice_of("", 0), &groups));
    for (uint32_t i = 0; i < groups.count; i++) {
        TRY(add_presiders(room, groups.items[i]));
    }
    return CONCLAVE_OK;
}

/* --- Whom an item names --- */

/* Removes the groups to which the whole room belongs. If they named their holders, nobody could
 * preside. */
static void keep_offices(const struct room *room, struct labels *groups)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < groups->count; i++) {
        if (!slice_equal(groups->items[i], room->given.group) &&
            !slice_is_text(groups->items[i], GROUP_MEMBERS)) {
            groups->items[kept++] = groups->items[i];
        }
    }
    groups->count = kept;
}

/* Sets `named` if the track lets a vote use a power of the member's office, as an appeal does. */
static enum conclave_code overrules(const struct room *room, const struct track *track,
                                    const struct member *member, bool *named)
{
    for (uint32_t i = 0; !*named && i < track->may.count; i++) {
        enum power power;
        struct slice group;
        struct labels offices;
        if (power_parse(track->may.items[i], &power, &group)) {
            TRY(power_groups(room->transaction, power, group, &offices));
            keep_offices(room, &offices);
            TRY(groups_include(room->transaction, &offices, member, room->now_ms, named));
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code find_conflict_of_interest(const struct room *room, uint32_t item,
                                                    struct member member, bool *named)
{
    struct kv_transaction *transaction = room->transaction;
    struct workflow_view view;
    struct workflow_run option;
    struct slice effects;
    struct scan scan;
    *named = false;
    TRY(workflow_view_load(transaction, item, &view));
    TRY(effects_load(transaction, view.proposal.id, view.proposal.revision, &effects));
    if (effects.size > 0) {
        keep_offices(room, &member.classes);
        keep_offices(room, &member.roles);
        TRY(effects_name(transaction, effects, &member, room->now_ms, named));
        TRY(overrules(room, &view.version.track, &member, named));
    }
    enum conclave_code code = CONCLAVE_OK;
    attached_scan(&scan, item, ATTACHED_OPTIONS);
    while (!*named && (code = workflow_run_next(transaction, &scan, &option)) == CONCLAVE_OK) {
        *named = option.nominee == member.number;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code presiding_over(const struct room *room, uint32_t item, struct presiders *unnamed)
{
    unnamed->count = 0;
    for (uint32_t i = 0; i < room->presiders.count; i++) {
        struct member member;
        bool named;
        TRY(member_load(room->transaction, room->presiders.members[i], &member));
        TRY(find_conflict_of_interest(room, item, member, &named));
        if (!named) {
            unnamed->members[unnamed->count++] = member.number;
        }
    }
    return CONCLAVE_OK;
}

/* --- Who may act --- */

uint64_t presiding_anybody_ms(const struct workflow_run *run)
{
    return run->kind == STEP_DISCUSSION ? run->due_ms : run->floor_ms + PATIENCE_MS;
}

/* Sets `is_rewrite` to whether the debate's `least_ms` is the end of the time that an amendment has
 * left for rewriting others. Before STATE_VERSION_8 only the latest amendment counts. */
static enum conclave_code find_rewrite_time(struct kv_transaction *transaction,
                                            const struct workflow_view *view, uint32_t version,
                                            bool *is_rewrite)
{
    const struct workflow_run *run = &view->run;
    *is_rewrite = false;
    for (uint32_t number = view->proposal.revision; number > 0 && !*is_rewrite; number--) {
        struct proposal_revision revision;
        TRY(proposal_revision_load(transaction, run->number, number, &revision));
        const uint64_t end_ms = revision.time_ms + PRESIDING_REWRITE_MS;
        const bool is_cut = version >= STATE_VERSION_8 && number > 1 && end_ms > run->due_ms;
        *is_rewrite = run->least_ms == (is_cut ? run->due_ms : end_ms);
        if (version < STATE_VERSION_8 || end_ms < run->least_ms || run->least_ms == 0) {
            break;
        }
    }
    return CONCLAVE_OK;
}

/* Sets `number` to the oldest undecided amendment that is not in a poll, or to 0. Before
 * STATE_VERSION_8 other motions count too. */
static enum conclave_code find_rewritten(struct kv_transaction *transaction, uint32_t item,
                                         uint32_t version, uint32_t *number)
{
    struct scan scan;
    struct workflow_run each;
    enum conclave_code code;
    attached_scan(&scan, item, ATTACHED_OPEN);
    do {
        code = workflow_run_next(transaction, &scan, &each);
    } while (code == CONCLAVE_OK && version >= STATE_VERSION_8 && each.attaches != ATTACHES_AMEND);
    *number = code == CONCLAVE_OK ? each.number : 0;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code presiding_vote_from(struct kv_transaction *transaction, uint32_t item,
                                       uint64_t *from_ms, uint32_t *awaited)
{
    struct workflow_view view;
    struct proposal_revision newest;
    uint32_t version = 0;
    bool is_rewrite = false;
    TRY(workflow_view_load(transaction, item, &view));
    const struct workflow_run *run = &view.run;
    const struct track_step *step = &view.version.track.steps[run->step];
    uint64_t least_ms = run->least_ms;
    *awaited = 0;
    TRY(head_state_version(transaction, &version));
    TRY(proposal_revision_load(transaction, item, view.proposal.revision, &newest));
    TRY(find_rewrite_time(transaction, &view, version, &is_rewrite));
    const uint64_t usual_ms = newest.time_ms + step->at_least_ms;
    if (is_rewrite && usual_ms < least_ms) {
        TRY(find_rewritten(transaction, item, version, awaited));
        /* The time for rewriting amendments is needless once none is left. */
        if (version >= STATE_VERSION_7 && *awaited == 0 && step->quiet_ms == 0) {
            least_ms = usual_ms;
        }
    }
    *from_ms = run->since_ms + step->at_least_ms;
    if (least_ms > *from_ms) {
        *from_ms = least_ms;
    }
    return CONCLAVE_OK;
}

enum conclave_code presiding_check_vote(const struct room *room, const struct member *member,
                                        uint32_t item, enum refusal_reason *obstacle)
{
    struct presiders unnamed;
    bool named;
    TRY(check_holder(room, member->number, obstacle));
    TRY(find_conflict_of_interest(room, item, *member, &named));
    if (named) {
        *obstacle = REFUSAL_PRESIDE_NAMED;
    }
    if (*obstacle != REFUSAL_PRESIDE_OTHER) {
        return CONCLAVE_OK;
    }
    TRY(presiding_over(room, item, &unnamed));
    if (unnamed.count == 0) { /* anybody present stands in */
        *obstacle = REFUSAL_NONE;
    }
    return CONCLAVE_OK;
}

enum conclave_code presiding_check_item(const struct room *room, const struct member *member,
                                        uint32_t item, enum refusal_reason *obstacle)
{
    struct presiders unnamed;
    TRY(presiding_check_vote(room, member, item, obstacle));
    if (*obstacle != REFUSAL_PRESIDE_OTHER) {
        return CONCLAVE_OK;
    }
    /* Anybody may call an item that names a presider, so that a colleague cannot hold it back, and
     * any item of the members' own meeting. */
    TRY(presiding_over(room, item, &unnamed));
    bool is_free = item == room->floor.number
                       ? room->now_ms >= presiding_anybody_ms(&room->floor)
                       : unnamed.count < room->presiders.count || room->by_members;
    if (is_free) {
        *obstacle = REFUSAL_NONE;
    }
    return CONCLAVE_OK;
}

/* Returns 0, or an unfinished item that came first at an earlier meeting which was closed.
 * Otherwise closing would be a veto. */
static uint32_t find_overdue(const struct room *room)
{
    uint64_t closed_ms = room->put_off_ms;
    uint64_t carried_ms = room->floor.carried_ms;
    if (room_is_debating(room) && carried_ms != 0 && carried_ms <= closed_ms) {
        return room->floor.number;
    }
    return room->backlog.carried_ms <= closed_ms ? room->due : 0;
}

/* Sets `item` to an item that the members' own meeting may still have to decide, or to 0. The
 * body's other meetings count too, because an officer could park an item there. So does an item
 * under vote, which comes back if it misses the quorum. */
static enum conclave_code find_unfinished(const struct room *room, uint32_t *item)
{
    struct scan scan;
    struct workflow_run run;
    struct sitting other;
    enum conclave_code code = CONCLAVE_OK;
    *item = room->backlog.first;
    workflow_run_scan(&scan, LIST_FLOOR, 0);
    while (*item == 0 &&
           (code = workflow_run_next(room->transaction, &scan, &run)) == CONCLAVE_OK) {
        TRY(sitting_load(room->transaction, &run.sitting, &other));
        if (slice_equal(other.group, room->given.group)) {
            *item = run.number;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Sets `item` to the current item if it names the member, or to one of the first waiting items that
 * does, or to 0. */
static enum conclave_code find_naming(const struct room *room, const struct member *member,
                                      uint32_t *item)
{
    struct meeting_queue_scan scan = {.proposal = room->floor.number};
    bool named = false;
    if (room_is_debating(room)) {
        TRY(find_conflict_of_interest(room, scan.proposal, *member, &named));
    }
    meeting_queue_scan(&scan, &room->given, QUEUE_CARRIED);
    enum conclave_code code = room->takes_items ? CONCLAVE_OK : CONCLAVE_NOT_FOUND;
    for (uint32_t i = 0; code == CONCLAVE_OK && !named && i < NAMING_TRIED; i++) {
        code = meeting_queue_next(room->transaction, &scan);
        code = code == CONCLAVE_OK ? find_conflict_of_interest(room, scan.proposal, *member, &named)
                                   : code;
    }
    *item = named ? scan.proposal : 0;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code presiding_check_close(const struct room *room, const struct member *member,
                                         uint32_t *item, enum refusal_reason *obstacle)
{
    *item = 0;
    TRY(check_holder(room, member->number, obstacle));
    if (*obstacle != REFUSAL_NONE) {
        return CONCLAVE_OK;
    }
    TRY(find_naming(room, member, item));
    bool named = *item != 0;
    if (!named && room->by_members) {
        TRY(find_unfinished(room, item));
    } else if (!named) {
        *item = find_overdue(room);
    }
    *obstacle = named ? REFUSAL_PRESIDE_NAMED : *item != 0 ? REFUSAL_CLOSE_OVERDUE : REFUSAL_NONE;
    return CONCLAVE_OK;
}
