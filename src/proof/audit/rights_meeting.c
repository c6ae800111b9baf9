/* Checks commands about meetings. meeting_series.h calculates their times. */
#include "proof/audit/constitution/constitution.h"
#include "proof/audit/constitution/convening.h"
#include "proof/audit/constitution/floor.h"
#include "proof/audit/rights.h"

/* Later times are clamped to this value, so that no calculation overflows. */
#define TIME_MAX_MS (INT64_C(1) << 62)
#define RULES_ZONES 5u /* first state machine version with zones and single occurrences */

/* In the order of enum audit_meeting_repeat. */
static const char *const REPEATS[] = {
    "never",  "weekly",      "monthly",         "quarterly",
    "yearly", "fortnightly", "monthly-weekday", "monthly-last-weekday"};

static void note_change(const struct audit_action *action, struct audit_meeting *meeting)
{
    if (meeting->changed_ms < (int64_t)action->time_ms) { /* log time can be set back */
        meeting->changed_ms = (int64_t)action->time_ms;
    }
}

struct audit_meeting *audit_meeting_find(const struct audit_rights *rights, struct slice id)
{
    return audit_index_find(&rights->meetings, id);
}

static int64_t time_of(uint64_t time_ms)
{
    return time_ms > TIME_MAX_MS ? TIME_MAX_MS : (int64_t)time_ms;
}

/* Returns a time of the command, or 0 if it has none. */
static int64_t time_in(const struct audit_action *action, const char *field)
{
    return time_of(value_u64(value_get(action->body, field), 0));
}

static bool can_begin(const struct audit_action *action, int64_t at_ms)
{
    int64_t now_ms = time_of(action->time_ms);
    return at_ms > now_ms && (uint64_t)(at_ms - now_ms) <= LIMIT_MEETING_AHEAD_MS;
}

static bool is_over(const struct audit_action *action, const struct audit_series *series)
{
    return series->repeat == AUDIT_MEETING_ONCE &&
           audit_series_ended(series, series->at_ms, time_of(action->time_ms));
}

/* --- Whole meetings --- */

/* Checks that all references on the agenda name something that existed. */
static enum conclave_code check_agenda(const struct audit_action *action)
{
    static const char *const kinds[] = {"proposal/", "poll/", "decision/", "meeting/"};
    const msgpack_object *agenda = value_get(action->body, "agenda");
    for (uint32_t i = 0; i < value_count(agenda); i++) {
        struct slice topic = value_bytes(value_item(agenda, i));
        bool refers = false;
        for (size_t j = 0; j < sizeof kinds / sizeof kinds[0]; j++) {
            size_t size = strlen(kinds[j]);
            refers = refers || (topic.size >= size && memcmp(topic.data, kinds[j], size) == 0);
        }
        if (refers && audit_subject_find(action->rights, topic).identity == NULL) {
            return audit_action_wrong(action, "a topic of its agenda did not exist");
        }
    }
    return CONCLAVE_OK;
}

static bool parse_offset(const msgpack_object *seconds, int32_t *offset_ms)
{
    bool valid = seconds != NULL && (seconds->type == MSGPACK_OBJECT_NEGATIVE_INTEGER
                                         ? seconds->via.i64 > -AUDIT_DAY_MS / 1000
                                         : value_u64(seconds, UINT64_MAX) < AUDIT_DAY_MS / 1000);
    *offset_ms = valid ? (int32_t)seconds->via.i64 * 1000 : 0;
    return valid;
}

static bool parse_zone(const msgpack_object *map, struct audit_zone *zone)
{
    struct slice name = value_bytes(value_get(map, "name"));
    const msgpack_object *changes = value_get(map, "changes");
    *zone = (struct audit_zone){.change_count = value_count(changes)};
    if (name.size == 0 || name.size > LIMIT_ZONE_NAME_BYTES ||
        zone->change_count > LIMIT_ZONE_CHANGES) {
        return false;
    }
    memcpy(zone->name, name.data, name.size);
    bool valid = parse_offset(value_get(map, "offset"), &zone->offsets_ms[0]);
    for (uint32_t i = 0; valid && i < zone->change_count; i++) {
        const msgpack_object *change = value_item(changes, i);
        zone->changes_ms[i] = time_of(value_u64(value_item(change, 0), 0));
        valid = parse_offset(value_item(change, 1), &zone->offsets_ms[i + 1]) &&
                zone->changes_ms[i] - (i == 0 ? 0 : zone->changes_ms[i - 1]) >= 2 * AUDIT_DAY_MS;
    }
    return valid;
}

/* Sets the first occurrence of `series` after a change without `at`. Sets `day` to the regular day
 * that this occurrence had. */
static enum conclave_code continue_series(const struct audit_action *action,
                                          const struct audit_series *was,
                                          struct audit_series *series, int64_t *day)
{
    int64_t now_ms = time_of(action->time_ms);
    bool same_zone = strcmp(series->zone.name, was->zone.name) == 0;
    bool is_last = series->repeat == AUDIT_MEETING_ONCE;
    *day = was->local_ms / AUDIT_DAY_MS;
    if (was->repeat != AUDIT_MEETING_ONCE && (series->repeat != was->repeat || !same_zone)) {
        int64_t next_ms = audit_series_next(was, now_ms, day);
        *day = series->repeat == was->repeat ? audit_series_first_open(was, now_ms) : *day;
        series->at_ms = is_last ? next_ms : audit_series_regular(was, *day);
        series->local_ms = is_last ? audit_zone_local(&was->zone, next_ms)
                                   : audit_series_local(was, *day);
    }
    int64_t planned_ms = series->at_ms;
    if (same_zone && audit_zone_utc(&was->zone, series->local_ms) == series->at_ms) {
        series->at_ms = audit_zone_utc(&series->zone, series->local_ms);
    } else {
        series->local_ms = audit_zone_local(&series->zone, series->at_ms);
    }
    return is_last && planned_ms > now_ms && series->at_ms != planned_ms &&
                   !can_begin(action, series->at_ms)
               ? audit_action_wrong(action, "it could not begin when the renewed rules said")
               : CONCLAVE_OK;
}

/* Copies the exceptions of the old series `was` to the changed `series`, if it still has their
 * days. `old_day` is the day on which the first occurrence of `series` falls in the old time
 * zone. */
static enum conclave_code carry_exceptions(const struct audit_action *action,
                                           const struct audit_series *was, int64_t old_day,
                                           struct audit_series *series)
{
    bool has_at = time_in(action, "at") != 0;
    int64_t first = series->local_ms / AUDIT_DAY_MS;
    int64_t shift = strcmp(series->zone.name, was->zone.name) == 0 ? 0 : first - old_day;
    series->exception_count = 0;
    for (uint32_t i = 0; i < was->exception_count && series->repeat != AUDIT_MEETING_ONCE; i++) {
        struct audit_exception exception = was->exceptions[i];
        exception.day += has_at && audit_series_has_day(series, exception.day) ? 0 : shift;
        if (!audit_series_has_day(series, exception.day)) {
            if (audit_series_is_pending(was, &exception, time_of(action->time_ms))) {
                return audit_action_wrong(action, "it would have dropped a moved occurrence");
            }
        } else if (!has_at || exception.day != first) {
            series->exceptions[series->exception_count++] = exception;
        }
    }
    return CONCLAVE_OK;
}

/* Changes the times of the meeting as the command says. */
static enum conclave_code apply_times(const struct audit_action *action,
                                      struct audit_series *series)
{
    const struct audit_series was = *series;
    const msgpack_object *repeat = value_get(action->body, "repeat");
    const msgpack_object *zone = value_get(action->body, "zone");
    int64_t at_ms = time_in(action, "at");
    int64_t local_ms = time_in(action, "local");
    for (unsigned i = 0; i < sizeof REPEATS / sizeof REPEATS[0]; i++) {
        series->repeat = value_is(repeat, REPEATS[i]) ? (enum audit_meeting_repeat)i
                                                      : series->repeat;
    }
    if (series->repeat > AUDIT_MEETING_YEARLY && action->rights->links->rules < AUDIT_RULES_LIFE) {
        return audit_action_wrong(action, "its state machine version had no such repetition");
    }
    series->for_ms = value_u64(value_get(action->body, "for_ms"), series->for_ms);
    if (zone != NULL && !parse_zone(zone, &series->zone)) {
        return audit_action_wrong(action, "its time zone was not valid");
    }
    if (value_get(action->body, "local") != NULL && (at_ms == 0 || series->zone.name[0] == '\0')) {
        return audit_action_wrong(action, "it had a local time without a beginning or a zone");
    }
    int64_t old_day = audit_zone_local(&was.zone, at_ms) / AUDIT_DAY_MS;
    if (at_ms == 0) {
        TRY(continue_series(action, &was, series, &old_day));
    } else if (action->origin != AUDIT_BY_FILE && !can_begin(action, at_ms)) {
        return audit_action_wrong(action, "it would have begun in the past, or too far ahead");
    } else {
        series->at_ms = at_ms;
        series->local_ms = local_ms == 0 ? audit_zone_local(&series->zone, at_ms) : local_ms;
    }
    if ((series->repeat != AUDIT_MEETING_ONCE || local_ms != 0) &&
        audit_zone_utc(&series->zone, series->local_ms) != series->at_ms) {
        return audit_action_wrong(action, "its local time did not mean its beginning");
    }
    if (!audit_series_can_repeat(series)) {
        return audit_action_wrong(action, "some months do not have its day");
    }
    return carry_exceptions(action, &was, old_day, series);
}

static enum conclave_code add(struct audit_rights *rights, const struct audit_meeting *draft)
{
    struct audit_meeting *meeting = paged_allocate(rights->heap, 1, sizeof *meeting);
    if (meeting == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *meeting = *draft;
    meeting->next = rights->first_meeting;
    rights->first_meeting = meeting;
    return audit_index_put(&rights->meetings, rights->heap, meeting, slice_of_text(meeting->id));
}

/* The file replaces any meeting with the same id, and an effect one that was called by hand. */
static enum conclave_code call(const struct audit_action *action, struct slice id)
{
    struct audit_meeting *was = audit_meeting_find(action->rights, id);
    struct audit_meeting draft = {.series = {.for_ms = UINT64_MAX, .repeat = AUDIT_MEETING_ONCE},
                                  .origin = action->origin};
    if (was != NULL && action->origin != AUDIT_BY_FILE && was->origin >= action->origin) {
        return audit_action_wrong(action, "there was such a meeting already");
    }
    if (!value_copy_id(draft.id, id)) {
        return audit_action_wrong(action, "the meeting has no valid id");
    }
    (void)value_copy_id(draft.group, value_bytes(value_get(action->body, "group"))); /* or "" */
    enum conclave_code code = apply_times(action, &draft.series);
    if (code == CONCLAVE_OK) {
        code = check_agenda(action);
    }
    if (action->origin == AUDIT_BY_FILE && action->rights->links->rules >= AUDIT_RULES_LIFE) {
        draft.skippable = value_true(value_get(action->body, "skippable"));
        draft.movable_ms = time_in(action, "movable");
        audit_convening_keep_skips(was, &draft);
    }
    audit_convening_change(action, was, &draft);
    TRY(code);
    const char *objection = audit_convening_object_to_call(action, &draft);
    if (objection != NULL) {
        return audit_action_wrong(action, "%s", objection);
    }
    if (was == NULL) {
        return add(action->rights, &draft);
    }
    note_change(action, was);
    draft.changed_ms = was->changed_ms;
    draft.next = was->next;
    *was = draft;
    return CONCLAVE_OK;
}

enum conclave_code audit_meeting_continue(const struct audit_action *action,
                                          const struct audit_meeting *adjourned, struct slice id)
{
    int64_t at_ms = time_in(action, "resume_at");
    struct audit_meeting draft = {
        .series = {.at_ms = at_ms,
                   .local_ms = audit_zone_local(&adjourned->series.zone, at_ms),
                   .zone = adjourned->series.zone,
                   .for_ms = adjourned->series.for_ms,
                   .repeat = AUDIT_MEETING_ONCE}};
    memcpy(draft.group, adjourned->group, sizeof draft.group);
    audit_convening_change(action, NULL, &draft);
    return value_copy_id(draft.id, id) && audit_meeting_find(action->rights, id) == NULL &&
                   can_begin(action, at_ms)
               ? add(action->rights, &draft)
               : audit_action_wrong(action, "its continuation could not be called");
}

enum conclave_code audit_meetings_adopt(const struct audit_action *adoption,
                                        const msgpack_object *meetings)
{
    struct audit_action action = *adoption;
    action.origin = AUDIT_BY_FILE;
    for (struct audit_meeting *was = action.rights->first_meeting; was != NULL; was = was->next) {
        paged_enforce_limit(action.rights->heap);
        if (was->origin == AUDIT_BY_FILE && !was->cancelled && !is_over(&action, &was->series) &&
            value_get(meetings, was->id) == NULL) {
            was->cancelled = true;
            note_change(&action, was);
        }
    }
    for (uint32_t i = 0; i < value_pairs(meetings); i++) {
        action.body = value_at(meetings, i);
        TRY(call(&action, value_key(meetings, i)));
    }
    return CONCLAVE_OK;
}

/* --- Single occurrences --- */

/* Returns the index of the oldest exception that is over at both its regular and its moved time, or
 * `exception_count` if there is none. */
static uint32_t find_oldest(const struct audit_series *series, int64_t now_ms)
{
    uint32_t oldest = series->exception_count;
    for (uint32_t i = 0; i < series->exception_count; i++) {
        const struct audit_exception *exception = &series->exceptions[i];
        if (audit_series_ended(series, audit_series_regular(series, exception->day), now_ms) &&
            audit_series_ended(series, exception->moved_ms, now_ms) &&
            (oldest == series->exception_count ||
             exception->day < series->exceptions[oldest].day)) {
            oldest = i;
        }
    }
    return oldest;
}

/* Returns whether the command makes up an occurrence that has passed without business. */
static bool makes_up(const struct audit_action *action, const struct audit_meeting *meeting)
{
    /* By enum audit_meeting_repeat. docs/reference/PROCEDURE.md has these limits. */
    static const int64_t leeway_days[] = {0, 3, 13, 41, 167, 6, 13, 13};
    const struct audit_series *series = &meeting->series;
    int64_t now_ms = time_of(action->time_ms);
    int64_t day = audit_day_parse(value_bytes(value_get(action->body, "day")));
    uint64_t rules = meeting->origin == AUDIT_BY_HAND ? action->rights->links->rules
                                                      : action->rights->people->rules;
    if (rules < AUDIT_RULES_FAILURES || action->rights->constitution == NULL ||
        !audit_series_has_day(series, day) ||
        !value_is(value_get(action->body, "status"), "moved")) {
        return false;
    }
    uint32_t place = audit_series_find(series, day);
    int64_t from_ms = place < series->exception_count ? series->exceptions[place].moved_ms
                                                      : audit_series_regular(series, day);
    int64_t to_ms = time_in(action, "at");
    int64_t days = audit_zone_local(&series->zone, to_ms) / AUDIT_DAY_MS - day;
    return from_ms != 0 && audit_series_ended(series, from_ms, now_ms) &&
           audit_convening_was_idle(action->rights, meeting, from_ms) &&
           (days < 0 ? -days : days) <= leeway_days[series->repeat] &&
           audit_convening_suffices(action->rights, meeting, to_ms - now_ms);
}

static enum conclave_code set_occurrence(const struct audit_action *action,
                                         const struct audit_meeting *meeting,
                                         struct audit_series *series)
{
    const msgpack_object *status = value_get(action->body, "status");
    const struct audit_exception wanted = {
        .day = audit_day_parse(value_bytes(value_get(action->body, "day"))),
        .moved_ms = time_in(action, "at")};
    int64_t now_ms = time_of(action->time_ms);
    if (!value_is(status, "cancelled") && !value_is(status, "moved") &&
        !value_is(status, "regular")) {
        return audit_action_wrong(action, "there is no such status of an occurrence");
    }
    if (!audit_series_has_day(series, wanted.day)) {
        return audit_action_wrong(action, "the meeting had no occurrence on that day");
    }
    uint32_t place = audit_series_find(series, wanted.day);
    int64_t regular_ms = audit_series_regular(series, wanted.day);
    int64_t moved_ms = place < series->exception_count ? series->exceptions[place].moved_ms : 0;
    int64_t present_ms = moved_ms == 0 ? regular_ms : moved_ms;
    if (!makes_up(action, meeting) &&
        (audit_series_ended(series, present_ms, now_ms) ||
         audit_convening_is_final(action->rights, meeting, present_ms))) {
        return audit_action_wrong(action, "the occurrence was over");
    }
    if (value_is(status, "moved") ? !can_begin(action, wanted.moved_ms) : wanted.moved_ms != 0) {
        return audit_action_wrong(action, "the occurrence could not be moved to that time");
    }
    if (value_is(status, "regular")) {
        if (place < series->exception_count) {
            series->exceptions[place] = series->exceptions[--series->exception_count];
        }
        return audit_series_ended(series, regular_ms, now_ms)
                   ? audit_action_wrong(action, "the regular time of the occurrence was over")
                   : CONCLAVE_OK;
    }
    place = place == LIMIT_MEETING_EXCEPTIONS ? find_oldest(series, now_ms) : place;
    if (place == LIMIT_MEETING_EXCEPTIONS) {
        return audit_action_wrong(action, "the meeting had too many exceptions");
    }
    series->exceptions[place] = wanted;
    series->exception_count += place == series->exception_count;
    return CONCLAVE_OK;
}

/* Returns whether the file's key `movable` allows this move or restoration. */
static bool is_movable(const struct audit_action *action, const struct audit_meeting *meeting)
{
    const struct audit_series *series = &meeting->series;
    int64_t now_ms = time_of(action->time_ms);
    int64_t day = audit_day_parse(value_bytes(value_get(action->body, "day")));
    uint32_t place = audit_series_find(series, day);
    int64_t regular_ms = audit_series_regular(series, day);
    int64_t from_ms = place < series->exception_count ? series->exceptions[place].moved_ms : 0;
    int64_t to_ms = time_in(action, "at") == 0 ? regular_ms : time_in(action, "at");
    int64_t days = audit_zone_local(&series->zone, to_ms) / AUDIT_DAY_MS - day;
    return meeting->movable_ms > 0 &&
           (days < 0 ? -days : days) * AUDIT_DAY_MS <= meeting->movable_ms &&
           (from_ms == 0 ? regular_ms : from_ms) - now_ms > (int64_t)LIMIT_ARRIVAL_EARLY_MS &&
           audit_convening_suffices(action->rights, meeting, to_ms - now_ms);
}

/* --- Commands --- */

/* Returns whether officers can make this change even if the file or a vote has set the meeting. */
static bool is_left_to_officers(const struct audit_action *action,
                                const struct audit_meeting *meeting)
{
    const msgpack_object *status = value_get(action->body, "status");
    if (audit_action_is(action, "meeting.set-occurrence")) {
        return (meeting->skippable && !value_is(status, "moved")) ||
               (!value_is(status, "cancelled") && is_movable(action, meeting)) ||
               makes_up(action, meeting);
    }
    uint32_t fields = value_get(action->body, "agenda") != NULL;
    bool may_place = meeting->origin == AUDIT_BY_FILE &&
                     action->rights->people->rules >= AUDIT_RULES_LIFE;
    if (meeting->origin == AUDIT_BY_EFFECT) {
        may_place = audit_file_room_ms(action->rights->constitution->file, "special_meeting") > 0;
    }
    fields += value_get(action->body, "place") != NULL && may_place;
    return audit_action_is(action, "meeting.update") && value_pairs(action->body) == 1 + fields;
}

static enum conclave_code write_minutes(const struct audit_action *action,
                                        const struct audit_meeting *meeting)
{
    struct audit_rights *rights = action->rights;
    int64_t at_ms = time_in(action, "at");
    bool may_be_held = at_ms <= meeting->changed_ms ||
                       audit_sittings_find(&rights->sittings, meeting, at_ms) != NULL ||
                       (!meeting->cancelled && audit_series_begins(&meeting->series, at_ms));
    if (rights->constitution == NULL || rights->people->rules < AUDIT_RULES_LIFE ||
        at_ms > time_of(action->time_ms) || !may_be_held) {
        return audit_action_wrong(action, "no occurrence that could have minutes had begun then");
    }
    struct audit_sitting *sitting =
        audit_sittings_take(&rights->sittings, rights->heap, meeting, at_ms);
    if (sitting == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    return value_u64(value_get(action->body, "base"), 0) == sitting->revisions++
               ? CONCLAVE_OK
               : audit_action_wrong(action, "it did not correct the latest revision");
}

enum conclave_code audit_meeting_apply(const struct audit_action *action)
{
    if (action->rights->links->rules < RULES_ZONES &&
        (audit_action_is(action, "meeting.set-occurrence") ||
         value_get(action->body, "zone") != NULL)) {
        return audit_action_wrong(action, "its state machine version had no zones or exceptions");
    }
    if (audit_action_is(action, "meeting.call")) {
        return call(action, value_bytes(value_get(action->body, "id")));
    }
    struct audit_meeting *meeting =
        audit_meeting_find(action->rights, value_bytes(value_get(action->body, "id")));
    if (meeting == NULL) {
        return audit_action_wrong(action, "there was no such meeting");
    }
    if (audit_action_is(action, "meeting.write-minutes")) {
        return write_minutes(action, meeting);
    }
    bool cancels = audit_action_is(action, "meeting.cancel");
    bool is_of_room = audit_action_is(action, "meeting.attend") ||
                      audit_floor_is_command(action->kind);
    bool goes_on = is_of_room && audit_convening_overtime(action->rights, meeting,
                                                          time_of(action->time_ms)) != NULL;
    bool is_final = !is_of_room && meeting->series.repeat == AUDIT_MEETING_ONCE &&
                    audit_convening_is_final(action->rights, meeting, meeting->series.at_ms);
    if (meeting->cancelled || is_final || (is_over(action, &meeting->series) && !goes_on)) {
        return cancels && action->origin == AUDIT_BY_EFFECT
                   ? CONCLAVE_OK
                   : audit_action_wrong(action, "the meeting was over or cancelled");
    }
    if (audit_action_is(action, "meeting.attend")) {
        return audit_convening_attend(action, meeting);
    }
    if (audit_floor_is_command(action->kind)) { /* audit_floor_apply checks the rest */
        return action->rights->constitution != NULL ? CONCLAVE_OK
                                                    : audit_action_wrong(action, "nobody presided");
    }
    bool is_single = audit_action_is(action, "meeting.set-occurrence");
    bool is_left = is_left_to_officers(action, meeting);
    note_change(action, meeting);
    if (!is_left && meeting->origin > action->origin) {
        return audit_action_wrong(action, "the constitution or a vote had set the meeting");
    }
    if ((is_single || !is_left) && action->origin == AUDIT_BY_HAND &&
        audit_convening_has_item(action, meeting)) {
        return audit_action_wrong(action, "an item had the floor");
    }
    if (cancels) {
        meeting->cancelled = true;
        return CONCLAVE_OK;
    }
    struct audit_meeting changed = *meeting;
    changed.origin = is_left ? meeting->origin : action->origin;
    TRY(is_single ? set_occurrence(action, meeting, &changed.series)
                  : apply_times(action, &changed.series));
    TRY(check_agenda(action));
    if (!is_single) {
        audit_convening_change(action, meeting, &changed);
    }
    *meeting = changed;
    return is_single ? audit_convening_move(action, meeting) : CONCLAVE_OK;
}
