/* See query_meeting_steps.h. */
#include "governance/query/proposal/query_meeting_steps.h"

#include "governance/group/election_plan.h"
#include "governance/group/group.h"
#include "governance/meeting/meeting_queue.h"
#include "governance/policy/condition_map.h"
#include "governance/policy/policy_store.h"
#include "governance/proposal/proposal.h"
#include "governance/run/election_record.h"
#include "governance/run/workflow_run.h"
#include "governance/state/in_file.h"
#include "governance/workflow/workflow_meeting.h"

#define WAITING_SHOWN 100u
#define QUORUMS_SHOWN 4u

/* --- The proposals that wait for a meeting --- */

static enum conclave_code write_one_waiting(const struct query *query,
                                            const struct meeting_steps_asked *asked,
                                            uint32_t number, uint64_t needed_ms)
{
    const struct room *room = asked->room;
    bool is_ready = asked->has_notice && needed_ms <= asked->notice_ms;
    struct workflow_run run;
    struct proposal proposal;
    struct buffer *buffer = query->answer;
    enum conclave_code code = workflow_run_load(query->transaction, number, NULL, &run);
    if (code == CONCLAVE_OK) {
        code = proposal_load(query->transaction, run.id, &proposal);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    struct codec_map map = codec_map_begin(buffer);
    pair_string(buffer, "proposal", run.id);
    pair_string(buffer, "title", proposal.title);
    pair_string(buffer, "author", proposal.author);
    pair_string(buffer, "step", run.name);
    pair_text(buffer, "kind", step_kind_name(run.kind));
    pair_u64(buffer, "notice_ms", needed_ms);
    pair_bool(buffer, "has_notice", is_ready);
    if (run.carried_ms != 0 && run.carried_ms <= room->id.at_ms) {
        pair_bool(buffer, "carried", true);
    }
    if (workflow_run_is_election(&run)) {
        struct workflow_view view;
        TRY(workflow_view_load(query->transaction, number, &view));
        if (view.version.track.steps[run.step].takes.count > 0) {
            pair_bool(buffer, "nominations", true);
        }
    }
    if (asked->member != NULL && room->takes_items) {
        enum refusal_reason obstacle = REFUSAL_FLOOR_TAKEN;
        if (is_ready && room->floor.number == 0 && (room->due == 0 || room->due == number)) {
            TRY(presiding_check_item(room, asked->member, number, &obstacle));
        }
        pair_bool(buffer, "may_take_up", obstacle == REFUSAL_NONE);
    }
    codec_map_end(map);
    return CONCLAVE_OK;
}

static enum conclave_code write_waiting(const struct query *query,
                                        const struct meeting_steps_asked *asked)
{
    uint32_t proposals[WAITING_SHOWN + 1];
    uint64_t needed_ms[WAITING_SHOWN + 1];
    uint32_t count = 0;
    struct meeting_queue_scan scan;
    struct meeting_need any_notice = asked->room->given;
    any_notice.notice_ms = UINT64_MAX;
    enum conclave_code code = CONCLAVE_NOT_FOUND;
    if (asked->sitting != NULL) {
        meeting_queue_scan(&scan, &any_notice, QUEUE_CARRIED);
        while (count <= WAITING_SHOWN &&
               (code = meeting_queue_next(query->transaction, &scan)) == CONCLAVE_OK) {
            proposals[count] = scan.proposal;
            needed_ms[count++] = scan.notice_ms;
        }
    }
    pair_bool(query->answer, "more_waiting", count > WAITING_SHOWN);
    count = count > WAITING_SHOWN ? WAITING_SHOWN : count;
    codec_write_text(query->answer, "waiting");
    codec_write_array(query->answer, count);
    for (uint32_t i = 0; i < count && !store_failed(code); i++) {
        code = write_one_waiting(query, asked, proposals[i], needed_ms[i]);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- The elections during a meeting --- */

/* Sets `is_first` to whether the room is the first from `from_ms` on that meets the need. */
static enum conclave_code is_first_room(const struct room *room, const struct meeting_need *need,
                                        uint64_t from_ms, bool *is_first)
{
    struct meeting_running running;
    struct sitting_id first;
    meeting_running_begin(&running, room->transaction,
                          from_ms > room->now_ms ? from_ms : room->now_ms);
    TRY(meeting_find_noticed(&running, need, false, &first));
    *is_first = first.at_ms == room->id.at_ms &&
                slice_equal(sitting_meeting(&first), sitting_meeting(&room->id));
    return CONCLAVE_OK;
}

/* Sets `votes` if the next vote of a run is open in the sitting, if all steps take their time. */
static enum conclave_code votes_in_sitting(const struct meeting_steps_asked *asked,
                                           const struct track *track,
                                           const struct workflow_run *run, bool *votes)
{
    uint32_t at = run->step;
    uint64_t from_ms = run->since_ms;
    for (uint32_t hops = 0;
         hops < LIMIT_STEPS && at < track->step_count && from_ms < asked->sitting->until_ms;
         hops++) {
        const struct track_step *step = &track->steps[at];
        const uint64_t begin_ms = from_ms;
        from_ms = hops == 0 && run->due_ms != 0 ? run->due_ms : from_ms + step->within_ms;
        if (step->kind == STEP_VOTE) {
            const struct meeting_need need = meeting_need_of(track, at);
            if (step->at_meeting && run->poll.size == 0) {
                return is_first_room(asked->room, &need, begin_ms, votes);
            }
            *votes = meeting_need_is_met(&need, &asked->room->given) &&
                     from_ms > asked->room->id.at_ms;
            break;
        }
        at = track_route(track, at, ROUTE_DONE);
    }
    return CONCLAVE_OK;
}

/* Sets `takes` if an election that has not begun would wait for this sitting by its first step. */
static enum conclave_code takes_next_election(const struct room *room, const struct track *track,
                                              const struct group *group,
                                              const struct election_plan *plan, bool *takes)
{
    const struct meeting_need need = meeting_need_of(track, 0);
    const uint64_t from_ms = plan->timer_ms > room->now_ms ? plan->timer_ms : room->now_ms;
    struct seats seats;
    struct election_due due;
    struct meeting_running running;
    struct sitting_id id;
    TRY(seats_load(room->transaction, group, &seats));
    TRY(election_plan_due(room->transaction, plan, group, &seats, room->now_ms, &due));
    due.stake.until_ms = from_ms + 2 * plan->before_ms;
    meeting_running_begin(&running, room->transaction, from_ms);
    TRY(workflow_meeting_in_time(&running, &need, &due.stake, &id));
    *takes = id.at_ms == room->id.at_ms &&
             slice_equal(sitting_meeting(&id), sitting_meeting(&room->id));
    return CONCLAVE_OK;
}

/* Adds the group that a track elects, if its running or next election has a vote in the sitting. */
static enum conclave_code add_election(struct kv_transaction *transaction,
                                       const struct meeting_steps_asked *asked, struct slice id,
                                       struct labels *groups)
{
    struct workflow_view view;
    struct group group;
    struct election_plan plan;
    TRY(track_load(transaction, id, 0, NULL, &view.version));
    const struct slice name = view.version.track.elects_group;
    if (name.size == 0 || groups->count == LABELS_MAX) {
        return CONCLAVE_OK;
    }
    TRY(group_load(transaction, name, &group));
    TRY(election_plan_load(transaction, group.number, &plan));
    view.run = (struct workflow_run){.since_ms = plan.timer_ms};
    TRY(plan.running == 0 ? CONCLAVE_OK : workflow_view_load(transaction, plan.running, &view));
    bool votes = false;
    if (plan.running == 0 &&
        track_route(&view.version.track, 0, ROUTE_NO_MEETING) != ROUTE_DEFAULT) {
        if (plan.timer_ms != SEATS_NEVER) {
            TRY(takes_next_election(asked->room, &view.version.track, &group, &plan, &votes));
        }
    } else if (view.run.awaits_meeting == 0) {
        TRY(votes_in_sitting(asked, &view.version.track, &view.run, &votes));
    }
    if (votes) {
        groups->items[groups->count++] = name;
    }
    return CONCLAVE_OK;
}

static enum conclave_code write_elections(const struct query *query,
                                          const struct meeting_steps_asked *asked)
{
    struct labels groups = {0};
    struct scan scan;
    struct slice id;
    enum conclave_code code = in_file_scan(query->transaction, KEY_TRACK_ID, &scan);
    while (code == CONCLAVE_OK &&
           (code = scan_next(query->transaction, &scan, &id, NULL)) == CONCLAVE_OK) {
        code = add_election(query->transaction, asked, id, &groups);
    }
    if (groups.count > 0) {
        codec_write_text(query->answer, "elections");
        labels_write(query->answer, &groups);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- The quorum before any vote --- */

struct quorums {
    const struct sitting *sitting;
    uint64_t seats;
    uint32_t count;
    struct condition conditions[QUORUMS_SHOWN]; /* they point into the store */
};

/* Returns whether the condition is a quorum that the counters of a sitting can test. */
static bool is_about_attendance(const struct condition *condition)
{
    const struct condition_term *term;
    for (uint32_t i = 0; (term = condition_term_at(condition, i)) != NULL; i++) {
        if (term->group.size > 0 ||
            (term->measure != MEASURE_PRESENT && term->measure != MEASURE_ROLL &&
             term->measure != MEASURE_SEATS)) {
            return false;
        }
    }
    return condition->outcome == TALLY_NO_QUORUM && condition->unit == CONDITION_HEADS &&
           condition_counts(condition, MEASURE_PRESENT);
}

static void add_quorums(struct quorums *quorums, const struct condition_list *list)
{
    for (uint32_t i = 0; i < list->count && quorums->count < QUORUMS_SHOWN; i++) {
        const struct condition condition = condition_of(list->texts[i], CONDITION_OF_VOTE);
        bool is_new = is_about_attendance(&condition);
        for (uint32_t j = 0; j < quorums->count; j++) {
            is_new = is_new && !slice_equal(quorums->conditions[j].text, condition.text);
        }
        if (is_new) {
            quorums->conditions[quorums->count++] = condition;
        }
    }
}

/* Adds the quorums of the track's votes whose voters are exactly the group that meets. */
static enum conclave_code add_track(struct kv_transaction *transaction, struct slice id,
                                    struct quorums *quorums)
{
    struct track_version version;
    struct policy_version found;
    enum conclave_code code = track_load(transaction, id, 0, NULL, &version);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < version.track.step_count; i++) {
        const struct track_step *step = &version.track.steps[i];
        if (step->kind != STEP_VOTE || !step->at_meeting || step->classes.count > 1 ||
            !slice_equal(meeting_need_of(&version.track, i).group, quorums->sitting->group)) {
            continue;
        }
        code = policy_load(transaction, step->policy, 0, &found);
        if (code == CONCLAVE_OK) {
            add_quorums(quorums, &found.policy.conditions);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static enum conclave_code find_quorums(struct kv_transaction *transaction, uint64_t now_ms,
                                       struct quorums *quorums)
{
    struct scan scan;
    struct slice id;
    struct group_size size = {0};
    enum conclave_code code = in_file_scan(transaction, KEY_TRACK_ID, &scan);
    if (code == CONCLAVE_OK && quorums->sitting->group.size > 0) {
        code = group_size(transaction, quorums->sitting->group, now_ms, &size);
    }
    quorums->seats = size.seats > size.holders ? size.seats : quorums->sitting->invited;
    while (code == CONCLAVE_OK &&
           (code = scan_next(transaction, &scan, &id, NULL)) == CONCLAVE_OK) {
        code = add_track(transaction, id, quorums);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static uint64_t measure(const void *context, const struct condition_term *term,
                        enum condition_unit unit)
{
    const struct quorums *quorums = context;
    (void)unit;
    return term->measure == MEASURE_PRESENT ? quorums->sitting->present
           : term->measure == MEASURE_ROLL  ? quorums->sitting->invited
                                            : quorums->seats;
}

static enum conclave_code write_quorum(const struct query *query,
                                       const struct meeting_steps_asked *asked)
{
    struct quorums quorums = {.sitting = asked->sitting};
    enum conclave_code code = asked->sitting == NULL
                                  ? CONCLAVE_OK
                                  : find_quorums(query->transaction, asked->now_ms, &quorums);
    codec_write_text(query->answer, "quorum");
    codec_write_array(query->answer, quorums.count);
    for (uint32_t i = 0; i < quorums.count; i++) {
        struct condition_figures figures;
        condition_test(&quorums.conditions[i], measure, &quorums, &figures);
        condition_write(query->answer, &quorums.conditions[i], &figures);
    }
    return code;
}

enum conclave_code meeting_steps_write(const struct query *query,
                                       const struct meeting_steps_asked *asked)
{
    TRY(write_waiting(query, asked));
    TRY(asked->sitting == NULL ? CONCLAVE_OK : write_elections(query, asked));
    return write_quorum(query, asked);
}

/* --- The meeting for which a step waits --- */

static enum conclave_code write_next(const struct query *query, const struct meeting_need *need,
                                     struct buffer *buffer)
{
    struct meeting_running running;
    struct meeting meeting;
    struct sitting_id id = {0};
    uint64_t now_ms = 0;
    enum conclave_code code = query_now(query, &now_ms);
    meeting_running_begin(&running, query->transaction, now_ms);
    if (code == CONCLAVE_OK) {
        code = meeting_find_noticed(&running, need, false, &id);
    }
    codec_write_text(buffer, "next");
    if (code != CONCLAVE_OK || id.meeting_size == 0) {
        codec_write_nil(buffer);
        return code;
    }
    TRY(meeting_load(query->transaction, sitting_meeting(&id), &meeting));
    struct codec_map map = codec_map_begin(buffer);
    pair_string(buffer, "id", meeting.id);
    pair_string(buffer, "title", meeting.title);
    pair_u64(buffer, "at", id.at_ms);
    codec_map_end(map);
    bool is_presided = false;
    TRY(presiding_in_force(query->transaction, &is_presided));
    if (is_presided && id.at_ms <= now_ms) {
        pair_bool(buffer, "call", true);
    }
    return CONCLAVE_OK;
}

enum conclave_code meeting_steps_write_awaited(const struct query *query, const struct track *track,
                                               const struct workflow_run *run, bool finds_time,
                                               struct buffer *buffer)
{
    const struct meeting_need need = workflow_meeting_awaited(run, track, run->step);
    codec_write_text(buffer, "meeting");
    struct codec_map map = codec_map_begin(buffer);
    pair_string_or_nil(buffer, "group", need.group);
    pair_u64(buffer, "notice_ms", need.notice_ms);
    if (need.name.size > 0) {
        pair_string(buffer, "name", need.name);
    }
    if (run->carried_ms != 0) {
        pair_bool(buffer, "carried", true);
    }
    if (finds_time) {
        TRY(write_next(query, &need, buffer));
    }
    codec_map_end(map);
    return CONCLAVE_OK;
}
