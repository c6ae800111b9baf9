/* See convening.h. */
#include "proof/audit/constitution/convening.h"

#include "proof/audit/constitution/floor.h"
#include "proof/audit/core.h"
#include "proof/audit/run.h"

#define EARLY_MS INT64_C(1800000) /* how long before a meeting members can arrive */

/* --- Notice --- */

static bool is_same_zone(const struct audit_zone *one, const struct audit_zone *other)
{
    size_t count = one->change_count;
    return strcmp(one->name, other->name) == 0 && count == other->change_count &&
           memcmp(one->changes_ms, other->changes_ms, count * sizeof one->changes_ms[0]) == 0 &&
           memcmp(one->offsets_ms, other->offsets_ms, (count + 1) * sizeof one->offsets_ms[0]) == 0;
}

void audit_convening_keep_skips(const struct audit_meeting *was, struct audit_meeting *meeting)
{
    const struct audit_series *now = &meeting->series;
    if (was != NULL && was->origin == AUDIT_BY_FILE && (meeting->skippable || !was->skippable) &&
        meeting->movable_ms >= was->movable_ms && !was->cancelled &&
        now->at_ms == was->series.at_ms && now->local_ms == was->series.local_ms &&
        now->repeat == was->series.repeat && now->for_ms == was->series.for_ms &&
        is_same_zone(&now->zone, &was->series.zone)) {
        meeting->series = was->series;
    }
}

void audit_convening_change(const struct audit_action *action, const struct audit_meeting *was,
                            struct audit_meeting *meeting)
{
    const struct audit_series *now = &meeting->series;
    const struct audit_series *before = was == NULL ? NULL : &was->series;
    bool keeps = was != NULL && action->rights->constitution != NULL && !was->cancelled &&
                 strcmp(was->group, meeting->group) == 0 && now->at_ms == before->at_ms &&
                 now->local_ms == before->local_ms && now->repeat == before->repeat &&
                 now->for_ms <= before->for_ms && now->exception_count == before->exception_count &&
                 is_same_zone(&now->zone, &before->zone);
    meeting->set_ms = keeps ? was->set_ms : (int64_t)action->time_ms;
    action->rights->sittings.check_ms = 0;
}

enum conclave_code audit_convening_move(const struct audit_action *action,
                                        struct audit_meeting *meeting)
{
    struct audit_rights *rights = action->rights;
    const struct audit_series *series = &meeting->series;
    int64_t day = audit_day_parse(value_bytes(value_get(action->body, "day")));
    uint32_t place = audit_series_find(series, day);
    int64_t at_ms = place < series->exception_count ? series->exceptions[place].moved_ms
                                                    : audit_series_regular(series, day);
    rights->sittings.check_ms = 0;
    if (rights->constitution == NULL) {
        meeting->set_ms = (int64_t)action->time_ms;
    } else if (at_ms != 0) {
        struct audit_sitting *sitting =
            audit_sittings_take(&rights->sittings, rights->heap, meeting, at_ms);
        if (sitting == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        sitting->moved_ms = (int64_t)action->time_ms;
    }
    return CONCLAVE_OK;
}

/* Returns the beginning of the occurrence that is running or comes next, or INT64_MAX. */
static int64_t current_of(const struct audit_meeting *meeting, int64_t now_ms)
{
    const struct audit_series *series = &meeting->series;
    int64_t day;
    if (meeting->cancelled) {
        return INT64_MAX;
    }
    if (series->repeat != AUDIT_MEETING_ONCE) {
        return audit_series_next(series, now_ms, &day);
    }
    return audit_series_ended(series, series->at_ms, now_ms) ? INT64_MAX : series->at_ms;
}

static bool has_notice(const struct audit_rights *rights, const struct audit_meeting *meeting,
                       int64_t at_ms, int64_t notice_ms)
{
    const struct audit_sitting *sitting = audit_sittings_find(&rights->sittings, meeting, at_ms);
    return meeting->series.for_ms != UINT64_MAX && meeting->set_ms <= at_ms - notice_ms &&
           (sitting == NULL || (!sitting->closed && sitting->moved_ms <= at_ms - notice_ms));
}

bool audit_convening_was_idle(const struct audit_rights *rights,
                              const struct audit_meeting *meeting, int64_t at_ms)
{
    const struct audit_sitting *sitting = audit_sittings_find(&rights->sittings, meeting, at_ms);
    return has_notice(rights, meeting, at_ms, 0) && (sitting == NULL || sitting->last_item == NULL);
}

struct audit_sitting *audit_convening_overtime(const struct audit_rights *rights,
                                               const struct audit_meeting *meeting, int64_t now_ms)
{
    const struct audit_file *file = rights->constitution == NULL ? NULL
                                                                 : rights->constitution->file;
    const int64_t overtime_ms = (int64_t)audit_file_room_ms(file, "overtime");
    if (file == NULL || overtime_ms == 0 || now_ms < overtime_ms) {
        return NULL;
    }
    const int64_t at_ms = current_of(meeting, now_ms - overtime_ms);
    if (at_ms == INT64_MAX || !audit_series_ended(&meeting->series, at_ms, now_ms) ||
        audit_series_ended(&meeting->series, at_ms, (int64_t)file->time_ms) ||
        current_of(meeting, now_ms) - EARLY_MS <= now_ms ||
        !has_notice(rights, meeting, at_ms, 0)) {
        return NULL;
    }
    return audit_sittings_find(&rights->sittings, meeting, at_ms);
}

/* --- Attendance --- */

static bool is_invited(const struct audit_action *action, const struct audit_meeting *meeting)
{
    return meeting->group[0] == '\0' ||
           audit_groups_include(&action->rights->constitution->groups,
                                slice_of_text(meeting->group), action->author, action->time_ms);
}

enum conclave_code audit_convening_attend(const struct audit_action *action,
                                          const struct audit_meeting *meeting)
{
    struct audit_rights *rights = action->rights;
    int64_t at_ms = current_of(meeting, (int64_t)action->time_ms);
    bool leaves = value_true(value_get(action->body, "leave"));
    const struct audit_sitting *last =
        audit_convening_overtime(rights, meeting, (int64_t)action->time_ms);
    if (last != NULL) {
        at_ms = last->key.at_ms;
    }
    if (rights->constitution == NULL || at_ms - EARLY_MS > (int64_t)action->time_ms) {
        return audit_action_wrong(action, "the meeting recorded no attendance then");
    }
    struct audit_sitting *sitting =
        audit_sittings_take(&rights->sittings, rights->heap, meeting, at_ms);
    if (sitting != NULL && sitting->closed) {
        return audit_action_wrong(action, "the meeting had been closed");
    }
    if (sitting == NULL || audit_sitting_has(sitting, action->author->number) != leaves) {
        return sitting == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
    }
    if (!leaves && !is_invited(action, meeting)) {
        return audit_action_wrong(action, "the author was not in the group that met");
    }
    if (sitting->present == 0) {
        rights->sittings.check_ms = 0;
    }
    return audit_sitting_change(sitting, rights->heap, action->author->number, action->time_ms);
}

enum conclave_code audit_convening_ballot(const struct audit_action *action,
                                          struct audit_sitting *sitting)
{
    struct audit_rights *rights = action->rights;
    const uint32_t member = action->author->number;
    if (audit_sitting_lists(sitting, member)) {
        return CONCLAVE_OK;
    }
    if (sitting->present == 0) {
        rights->sittings.check_ms = 0;
    }
    TRY(audit_sitting_change(sitting, rights->heap, member, action->time_ms));
    /* A voter from outside the group that meets leaves at once. */
    return is_invited(action, sitting->key.meeting)
               ? CONCLAVE_OK
               : audit_sitting_change(sitting, rights->heap, member, action->time_ms);
}

bool audit_convening_is_final(const struct audit_rights *rights,
                              const struct audit_meeting *meeting, int64_t at_ms)
{
    const struct audit_sitting *sitting = audit_sittings_find(&rights->sittings, meeting, at_ms);
    return rights->links->rules >= AUDIT_RULES_BALLOTS && sitting != nullptr && sitting->closed;
}

/* --- Steps --- */

/* Returns the group that must meet for a step of a track, or an empty name for all members. */
static struct slice group_of(const msgpack_object *map, uint32_t place)
{
    struct audit_track_steps track;
    const msgpack_object *by = NULL;
    bool is_read = audit_file_steps(map, &track);
    if (is_read && place < track.count) {
        by = value_get(value_get(track.all[place].map, "meeting"), "group");
    }
    is_read = is_read && by == NULL; /* otherwise the step names the body itself */
    for (uint32_t i = is_read ? track.count : 0; i > 0; i--) {
        const struct audit_step *step = &track.all[i - 1];
        if (step->kind == AUDIT_STEP_VOTE && (by == NULL || i > place)) {
            by = audit_file_by(step);
        }
    }
    return value_names(by) == 1 && !value_lists_text(by, AUDIT_MEMBERS) ? value_name(by, 0)
                                                                        : slice_of("", 0);
}

static bool has_name(const struct audit_meeting *meeting, const struct audit_item *item)
{
    return item->name.size == 0 || item->carried_ms != 0 || slice_is_text(item->name, meeting->id);
}

struct audit_sitting *audit_convening_running(const struct audit *audit,
                                              const struct audit_meeting *meeting)
{
    int64_t now_ms = (int64_t)audit->times.now_ms;
    int64_t at_ms = current_of(meeting, now_ms);
    struct audit_sitting *sitting = audit_sittings_find(&audit->rights.sittings, meeting, at_ms);
    return at_ms <= now_ms && sitting != NULL && !sitting->closed ? sitting : NULL;
}

bool audit_convening_has_item(const struct audit_action *action,
                              const struct audit_meeting *meeting)
{
    const int64_t now_ms = (int64_t)action->time_ms;
    const struct audit_sitting *sitting = audit_convening_overtime(action->rights, meeting, now_ms);
    if (sitting == NULL) {
        sitting =
            audit_sittings_find(&action->rights->sittings, meeting, current_of(meeting, now_ms));
    }
    return sitting != NULL && !sitting->closed && sitting->last_item != NULL &&
           sitting->last_item->run.poll == NULL && audit_floor_of(sitting->last_item) == sitting;
}

/* Returns true if the sitting has the notice, the name and the body that the present step needs. */
static bool fits(const struct audit *audit, const struct audit_sitting *sitting,
                 const struct audit_authorship *proposal)
{
    const struct audit_meeting *meeting = sitting->key.meeting;
    const msgpack_object *need = proposal == NULL ? NULL
                                                  : value_get(proposal->run.step.map, "meeting");
    return has_notice(&audit->rights, meeting, sitting->key.at_ms,
                      (int64_t)value_u64(value_get(need, "notice"), 0)) &&
           (proposal == NULL ||
            (need != NULL && has_name(meeting, &proposal->run.item) &&
             slice_is_text(group_of(audit_steps_track(proposal), proposal->run.place),
                           meeting->group)));
}

bool audit_convening_suits(const struct audit *audit, const struct audit_sitting *sitting,
                           const struct audit_authorship *proposal)
{
    return audit_convening_running(audit, sitting->key.meeting) == sitting &&
           fits(audit, sitting, proposal);
}

bool audit_convening_goes_on(const struct audit *audit, const struct audit_sitting *sitting,
                             const struct audit_authorship *proposal)
{
    const struct audit_meeting *meeting = sitting->key.meeting;
    return (audit_convening_running(audit, meeting) == sitting ||
            audit_convening_overtime(&audit->rights, meeting, (int64_t)audit->times.now_ms) ==
                sitting) &&
           fits(audit, sitting, proposal);
}

bool audit_convening_suffices(const struct audit_rights *rights,
                              const struct audit_meeting *meeting, int64_t notice_ms)
{
    const msgpack_object *tracks = value_get(rights->constitution->file->map, "tracks");
    for (uint32_t i = 0; i < value_pairs(tracks); i++) {
        struct audit_track_steps steps;
        bool is_read = audit_file_steps(value_at(tracks, i), &steps);
        for (uint32_t j = 0; is_read && j < steps.count; j++) {
            const msgpack_object *need = value_get(steps.all[j].map, "meeting");
            if ((int64_t)value_u64(value_get(need, "notice"), 0) > notice_ms &&
                slice_is_text(group_of(value_at(tracks, i), j), meeting->group)) {
                return false;
            }
        }
    }
    return notice_ms >= 0;
}

const char *audit_convening_object_to_call(const struct audit_action *action,
                                           const struct audit_meeting *meeting)
{
    const struct audit_series *series = &meeting->series;
    const uint64_t most_ms =
        action->origin == AUDIT_BY_EFFECT
            ? audit_file_room_ms(action->rights->constitution->file, "special_meeting")
            : 0;
    if (most_ms == 0) {
        return NULL;
    }
    if (series->repeat != AUDIT_MEETING_ONCE || series->for_ms > most_ms) {
        return "the meeting repeated, or was longer than the file allows";
    }
    return audit_convening_suffices(action->rights, meeting,
                                    series->at_ms - (int64_t)action->time_ms)
               ? NULL
               : "the meeting had too little notice to decide anything";
}

/* Returns the running meeting that the present step can use, or NULL. */
static const struct audit_meeting *find(const struct audit *audit,
                                        const struct audit_authorship *proposal, int64_t *at_ms)
{
    const msgpack_object *need = value_get(proposal->run.step.map, "meeting");
    int64_t notice_ms = (int64_t)value_u64(value_get(need, "notice"), 0);
    int64_t now_ms = (int64_t)audit->times.now_ms;
    struct slice group = group_of(audit_steps_track(proposal), proposal->run.place);
    const struct audit_meeting *found = NULL;
    if (audit_floor_in_force(audit)) {
        const struct audit_sitting *sitting = audit_floor_find(audit, proposal);
        *at_ms = sitting == NULL ? 0 : sitting->key.at_ms;
        return sitting == NULL ? NULL : sitting->key.meeting;
    }
    for (const struct audit_meeting *meeting = audit->rights.first_meeting; meeting != NULL;
         meeting = meeting->next) {
        paged_enforce_limit(audit->rights.heap);
        int64_t begin_ms = slice_is_text(group, meeting->group) ? current_of(meeting, now_ms)
                                                                : INT64_MAX;
        if (begin_ms <= now_ms && has_name(meeting, &proposal->run.item) &&
            has_notice(&audit->rights, meeting, begin_ms, notice_ms) &&
            (found == NULL || begin_ms < *at_ms ||
             (begin_ms == *at_ms && strcmp(meeting->id, found->id) < 0))) {
            found = meeting;
            *at_ms = begin_ms;
        }
    }
    return found;
}

/* Returns true if the present step needs a meeting, and no suitable one is running. */
static bool lacks_meeting(const struct audit *audit, const struct audit_authorship *proposal)
{
    int64_t at_ms = 0;
    return value_get(proposal->run.step.map, "meeting") != NULL &&
           find(audit, proposal, &at_ms) == NULL;
}

static bool has_way_out(const struct audit_workflow_run *run)
{
    return value_get(value_get(run->step.map, "routes"), "no_meeting") != NULL;
}

bool audit_convening_may_give_up(const struct audit *audit, const struct audit_authorship *election)
{
    const struct audit_workflow_run *run = &election->run;
    const struct audit_stake *stake = &election->election.stake;
    const msgpack_object *need = value_get(run->step.map, "meeting");
    const bool waits = run->step.kind == AUDIT_STEP_VOTE ? run->poll == NULL : run->awaits_meeting;
    if (!has_way_out(run) || !waits || audit_floor_of(election) != NULL) {
        return false;
    }
    const struct slice name = value_bytes(value_get(need, "name"));
    const struct slice group = group_of(audit_steps_track(election), run->place);
    for (const struct audit_meeting *meeting = audit->rights.first_meeting;
         !stake->vacant && meeting != NULL; meeting = meeting->next) {
        paged_enforce_limit(audit->rights.heap);
        const int64_t at_ms = current_of(meeting, (int64_t)audit->times.now_ms);
        if (at_ms <= (int64_t)stake->until_ms && slice_is_text(group, meeting->group) &&
            (name.size == 0 || slice_is_text(name, meeting->id)) &&
            has_notice(&audit->rights, meeting, at_ms,
                       (int64_t)value_u64(value_get(need, "notice"), 0))) {
            return false;
        }
    }
    return true;
}

bool audit_convening_has_failed(const struct audit *audit, const struct audit_authorship *election)
{
    return audit_convening_may_give_up(audit, election) && lacks_meeting(audit, election);
}

void audit_convening_begin(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_workflow_run *run = &proposal->run;
    audit_floor_begin(audit, proposal);
    run->awaits_meeting = run->step.kind == AUDIT_STEP_DISCUSSION && lacks_meeting(audit, proposal);
    if (value_get(run->step.map, "meeting") != NULL) {
        audit->rights.sittings.are_needed = true;
    }
}

static enum conclave_code began_without_meeting(struct audit *audit,
                                                const struct audit_authorship *proposal)
{
    return audit_break(audit, AUDIT_INVARIANT_STEPS,
                       "step \"%s\" of proposal \"%s\" began without a meeting that had notice",
                       proposal->run.step.name, proposal->id);
}

enum conclave_code audit_convening_follow(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_workflow_run *run = &proposal->run;
    if (run->state != AUDIT_RUN_ACTIVE || !run->awaits_meeting || lacks_meeting(audit, proposal)) {
        return began_without_meeting(audit, proposal);
    }
    /* An amendment restarts only proposals that are still to be decided. */
    if (!run->voted && audit_is_undecided(&audit->rights, proposal) &&
        audit_place_is_outdated(audit, proposal)) {
        return audit_break(
            audit, AUDIT_INVARIANT_STEPS,
            "proposal \"%s\" went on, although an amendment had changed its track or policy",
            proposal->id);
    }
    run->awaits_meeting = run->item.is_queued = false;
    run->since_ms = audit->times.now_ms;
    run->quiet_ms = run->held_ms = run->moved_due_ms = 0;
    audit_run_set_timer(audit, proposal);
    return CONCLAVE_OK;
}

enum conclave_code audit_convening_vote(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_rights *rights = &audit->rights;
    int64_t at_ms = 0;
    if (value_get(proposal->run.step.map, "meeting") == NULL) {
        return CONCLAVE_OK;
    }
    const struct audit_meeting *meeting = find(audit, proposal, &at_ms);
    proposal->run.item.is_queued = false;
    if (meeting == NULL) {
        return audit_break(audit, AUDIT_INVARIANT_STEPS,
                           "poll \"%s\" opened without a meeting that had notice",
                           proposal->run.poll->id);
    }
    struct audit_sitting *sitting =
        audit_sittings_take(&rights->sittings, rights->heap, meeting, at_ms);
    if (sitting != NULL) {
        audit_sitting_add_poll(sitting, proposal->run.poll);
    }
    return sitting == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
}

/* Returns when a meeting next begins or ends. */
static int64_t next_change(const struct audit_rights *rights, int64_t now_ms)
{
    int64_t soonest_ms = INT64_MAX;
    for (const struct audit_meeting *meeting = rights->first_meeting; meeting != NULL;
         meeting = meeting->next) {
        paged_enforce_limit(rights->heap);
        int64_t at_ms = current_of(meeting, now_ms);
        if (at_ms <= now_ms) {
            uint64_t for_ms = meeting->series.for_ms;
            at_ms = for_ms == UINT64_MAX ? INT64_MAX : at_ms + (int64_t)for_ms;
        }
        soonest_ms = at_ms < soonest_ms ? at_ms : soonest_ms;
    }
    return soonest_ms;
}

void audit_convening_touch(struct audit *audit)
{
    struct audit_sittings *sittings = &audit->rights.sittings;
    int64_t now_ms = (int64_t)audit->times.now_ms;
    if (!sittings->are_needed || now_ms < sittings->check_ms || !audit_is_at_rest(audit)) {
        return;
    }
    sittings->check_ms = next_change(&audit->rights, now_ms);
    for (struct audit_authorship *proposal = audit->rights.first_proposal; proposal != NULL;
         proposal = proposal->next) {
        paged_enforce_limit(audit->rights.heap);
        if (proposal->run.state == AUDIT_RUN_ACTIVE &&
            value_get(proposal->run.step.map, "meeting") != NULL) {
            audit_touch_proposal(audit, proposal);
        }
    }
}

enum conclave_code audit_convening_compare(struct audit *audit,
                                           const struct audit_authorship *proposal, bool waits)
{
    const struct audit_workflow_run *run = &proposal->run;
    TRY(audit_floor_check_progress(audit, proposal));
    if (!waits && !run->awaits_meeting) {
        return CONCLAVE_OK;
    }
    if (audit->times.now_ms > proposal->election.stake.until_ms + LIMIT_MEETING_MS &&
        audit_convening_has_failed(audit, proposal) && audit_is_at_rest(audit)) {
        return audit_break(audit, AUDIT_INVARIANT_PROGRESS,
                           "the election \"%s\" still waits for its meeting", proposal->id);
    }
    bool needs_call = audit_floor_in_force(audit) && audit_floor_of(proposal) == NULL;
    if (!needs_call && !lacks_meeting(audit, proposal) && audit_is_at_rest(audit)) {
        return audit_break(audit, AUDIT_INVARIANT_PROGRESS,
                           "step \"%s\" of proposal \"%s\" did not begin at its meeting",
                           run->step.name, proposal->id);
    }
    return waits || run->stuck ? CONCLAVE_OK : began_without_meeting(audit, proposal);
}
