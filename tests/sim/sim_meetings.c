/* Sends random commands about meetings, and decides them by an independent implementation of
 * docs/reference/PROCEDURE.md.
 *
 * A run lasts some minutes of simulated time. So a meeting can end during a run, and a repeated
 * meeting then waits for its next occurrence. */
#include <inttypes.h>
#include <stdio.h>
#include <time.h>

#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "sim/sim_query.h"
#include "sim/sim_subjects.h"
#include "sim/sim_unpack.h"

#define FIRST_DAY 20453u /* 2025-12-31: the earliest local day at the beginning of a run */
#define CANCELLED 1u

static const char *const REPEATS[SIM_REPEATS] = {
    "never", "weekly", "monthly", "fortnightly", "monthly-weekday", "monthly-last-weekday"};

/* --- Times --- */

static uint64_t to_local(const struct sim_zone *zone, uint64_t time_ms)
{
    return time_ms + (uint64_t)(time_ms < zone->change_ms ? zone->before_ms : zone->after_ms);
}

/* Takes the earlier offset for a local time that exists twice or not at all. */
static uint64_t to_utc(const struct sim_zone *zone, uint64_t local_ms)
{
    uint64_t before_ms = local_ms - (uint64_t)zone->before_ms;
    uint64_t after_ms = local_ms - (uint64_t)zone->after_ms;
    return before_ms < zone->change_ms || after_ms < zone->change_ms ? before_ms : after_ms;
}

static struct tm date_of(uint64_t time_ms)
{
    time_t seconds = (time_t)(time_ms / 1000);
    struct tm date;
    ASSERT(gmtime_r(&seconds, &date) != NULL);
    return date;
}

static bool is_last_of_month(uint64_t time_ms)
{
    return date_of(time_ms + 7 * DAY_MS).tm_mon != date_of(time_ms).tm_mon;
}

/* Returns the regular local time of an occurrence. The first occurrence has the number 0. */
static uint64_t local_of(const struct sim_meeting *meeting, int number)
{
    struct tm date = date_of(meeting->local_ms);
    if (meeting->repeat >= SIM_WEEKDAY) {
        uint64_t local_ms = meeting->local_ms;
        while (number > 0) {
            local_ms += 7 * DAY_MS;
            number -= meeting->repeat == SIM_LAST_WEEKDAY
                          ? is_last_of_month(local_ms)
                          : (date_of(local_ms).tm_mday - 1) / 7 == (date.tm_mday - 1) / 7;
        }
        return local_ms;
    }
    if (meeting->repeat == SIM_WEEKLY || meeting->repeat == SIM_FORTNIGHTLY) {
        date.tm_mday += (meeting->repeat == SIM_WEEKLY ? 7 : 14) * number;
    } else {
        date.tm_mon += number;
    }
    return (uint64_t)timegm(&date) * 1000 + meeting->local_ms % 1000;
}

/* Returns the place of a local time in `exceptions`, which may be beyond its end. */
static uint64_t place_of(uint64_t local_ms)
{
    return local_ms / DAY_MS - FIRST_DAY;
}

/* Returns the regular start time of the occurrence with this place, or 0 if there is none. */
static uint64_t regular_at(const struct sim_meeting *meeting, uint64_t place)
{
    for (int i = 0; meeting->repeat != SIM_NEVER && i < (int)SIM_MEETING_DAYS / 7 + 1; i++) {
        if (place_of(local_of(meeting, i)) == place) {
            return to_utc(&meeting->zone, local_of(meeting, i));
        }
    }
    return 0;
}

/* Returns the earliest start time of the occurrences that are neither over nor cancelled, or 0 if
 * there is none. Sets `local_ms` to their earliest regular time, or with `of_next` to the regular
 * time of the one that starts first. */
static uint64_t next_of(const struct sim_meeting *meeting, uint64_t now_ms, bool of_next,
                        uint64_t *local_ms)
{
    uint64_t next_ms = 0;
    *local_ms = meeting->local_ms;
    if (meeting->repeat == SIM_NEVER) {
        return meeting->at_ms + meeting->for_ms > now_ms ? meeting->at_ms : 0;
    }
    for (int i = 0; next_ms == 0 || place_of(local_of(meeting, i)) < SIM_MEETING_DAYS; i++) {
        uint64_t place = place_of(local_of(meeting, i));
        uint64_t begin_ms = place < SIM_MEETING_DAYS && meeting->exceptions[place] != 0
                                ? meeting->exceptions[place]
                                : to_utc(&meeting->zone, local_of(meeting, i));
        if (begin_ms != CANCELLED && begin_ms + meeting->for_ms > now_ms) {
            *local_ms = next_ms == 0 || (of_next && begin_ms < next_ms) ? local_of(meeting, i)
                                                                        : *local_ms;
            next_ms = next_ms == 0 || begin_ms < next_ms ? begin_ms : next_ms;
        }
    }
    return next_ms;
}

/* --- Commands --- */

/* Writes a random start time. It is sometimes in the past, and sometimes on the 30th, when a
 * monthly meeting cannot begin. */
static void write_beginning(struct sim *sim, struct buffer *body)
{
    uint64_t at_ms = sim->model->time_ms + sim_draw(sim, 4000) - 500;
    at_ms += sim_draw(sim, 6) == 0 ? 29 * DAY_MS : 0;
    codec_write_text(body, "at");
    codec_write_u64(body, at_ms);
}

static void write_repeat(struct sim *sim, struct buffer *body)
{
    codec_write_text(body, "repeat");
    codec_write_text(
        body, REPEATS[sim_draw(sim, sim->model->rules >= 6 ? SIM_REPEATS : SIM_FORTNIGHTLY)]);
}

static void write_agenda(struct sim *sim, struct buffer *body)
{
    char on[SIM_REFERENCE];
    sim_discussion_subject(sim, on);
    codec_write_text(body, "agenda");
    codec_write_array(body, 2);
    codec_write_text(body, "Holidays");
    codec_write_text(body, on);
}

/* Writes a zone whose clocks go an hour forward or back, about now or in three days. */
static void write_zone(struct sim *sim, struct buffer *body)
{
    int64_t offset_s = ((int64_t)sim_draw(sim, 5) - 2) * 5 * 3600;
    codec_write_text(body, "zone");
    codec_write_map(body, 3);
    codec_write_text(body, "name");
    codec_write_text(body, sim_draw(sim, 2) == 0 ? "A" : "B");
    codec_write_text(body, "offset");
    codec_write_i64(body, offset_s);
    codec_write_text(body, "changes");
    codec_write_array(body, 1);
    codec_write_array(body, 2);
    codec_write_u64(body, sim->model->time_ms / 1000 * 1000 +
                              (sim_draw(sim, 3) == 0 ? 2000 : 3 * DAY_MS));
    codec_write_i64(body, offset_s + (sim_draw(sim, 2) == 0 ? 3600 : -3600));
}

static const struct sim_meeting *meeting_of(struct sim *sim, const char *id)
{
    char on[SIM_REFERENCE];
    (void)snprintf(on, sizeof on, "meeting/%s", id);
    return sim_meeting_named(sim, on);
}

/* Writes a meeting.set-occurrence, mostly for one of the first occurrences of the meeting. */
static void write_occurrence(struct sim *sim, const char *id, struct buffer *body)
{
    static const char *const words[] = {"moved", "cancelled", "regular"};
    char day[16];
    uint64_t local_ms = local_of(meeting_of(sim, id), (int)sim_draw(sim, 3));
    bool fits = sim_draw(sim, 8) != 0 &&
                place_of(local_ms) < SIM_MEETING_DAYS - 2; /* another zone can shift it */
    struct tm date = date_of(fits ? local_ms : (FIRST_DAY + 1) * DAY_MS);
    uint64_t status = sim_draw(sim, 3);
    ASSERT(strftime(day, sizeof day, "%F", &date) > 0);
    codec_write_map(body, status == 0 ? 4 : 3);
    codec_write_text(body, "id");
    codec_write_text(body, id);
    codec_write_text(body, "day");
    codec_write_text(body, day);
    codec_write_text(body, "status");
    codec_write_text(body, words[status]);
    if (status == 0) {
        write_beginning(sim, body);
    }
}

static void write_call(struct sim *sim, struct buffer *body, bool repeats, bool agenda)
{
    codec_write_text(body, "title");
    codec_write_text(body, "Meeting");
    codec_write_text(body, "for_ms");
    codec_write_u64(body, 1 + sim_draw(sim, 3000));
    write_beginning(sim, body);
    if (repeats) {
        write_repeat(sim, body);
    }
    if (agenda) {
        write_agenda(sim, body);
    }
}

const char *sim_meeting_command(struct sim *sim, struct buffer *body)
{
    char id[SIM_NAME];
    uint64_t choice = sim_draw(sim, 12);
    uint64_t number = sim_draw(sim, SIM_MEETINGS);
    bool calls = choice > 5;
    bool repeats = sim_draw(sim, 4) != 0;
    bool zone = sim_draw(sim, sim->model->rules < SIM_ZONES_FROM ? 12 : 2) == 0 && choice != 0;
    bool agenda = sim_draw(sim, 3) == 0;
    (void)snprintf(id, sizeof id, "meeting-%u", (unsigned)number);
    buffer_clear(body);
    bool has_occurrences = sim->model->rules >= SIM_ZONES_FROM &&
                           meeting_of(sim, id)->repeat != SIM_NEVER;
    if (sim_draw(sim, 20) < (has_occurrences ? 14u : 1u)) {
        write_occurrence(sim, id, body);
        return "meeting.set-occurrence";
    }
    codec_write_map(body, (calls ? 4u + repeats + agenda : choice == 0 ? 1 : 2) + zone);
    codec_write_text(body, "id");
    codec_write_text(body, id);
    if (zone) {
        write_zone(sim, body);
    }
    if (calls) {
        write_call(sim, body, repeats, agenda);
    } else if (choice > 3) {
        write_beginning(sim, body);
    } else if (choice > 1) {
        write_repeat(sim, body);
    } else if (choice == 1) {
        write_agenda(sim, body);
    }
    return calls ? "meeting.call" : choice == 0 ? "meeting.cancel" : "meeting.update";
}

/* --- Deciding --- */

/* Adds a reason to refuse the command. If there are several, the manual does not define which one
 * is reported, so the expected code becomes "?" (any refusal). */
static void refuse(const char **code, const char *reason)
{
    *code = strcmp(*code, "ok") == 0 ? reason : "?";
}

static struct sim_zone zone_of(const msgpack_object *map)
{
    const msgpack_object *change = unpack_item(unpack_get(map, "changes"), 0);
    return (struct sim_zone){.name = unpack_bytes(unpack_get(map, "name")).data[0],
                             .before_ms = unpack_get(map, "offset")->via.i64 * 1000,
                             .after_ms = unpack_item(change, 1)->via.i64 * 1000,
                             .change_ms = unpack_u64(unpack_item(change, 0), 0)};
}

/* Sets the first occurrence after a change without `at`. Returns its local time in the zone of
 * `was`. */
static uint64_t go_on(const struct sim_meeting *was, uint64_t now_ms, struct sim_meeting *meeting,
                      const char **code)
{
    bool same_zone = meeting->zone.name == was->zone.name;
    if (was->repeat != SIM_NEVER && (meeting->repeat != was->repeat || !same_zone)) {
        meeting->at_ms = next_of(was, now_ms, meeting->repeat != was->repeat, &meeting->local_ms);
        if (meeting->repeat == SIM_NEVER) {
            meeting->local_ms = to_local(&was->zone, meeting->at_ms);
        } else {
            meeting->at_ms = to_utc(&was->zone, meeting->local_ms);
        }
    }
    uint64_t local_ms = meeting->local_ms;
    bool had_begun = meeting->at_ms <= now_ms;
    if (same_zone && to_utc(&was->zone, meeting->local_ms) == meeting->at_ms) {
        meeting->at_ms = to_utc(&meeting->zone, meeting->local_ms);
    } else {
        meeting->local_ms = to_local(&meeting->zone, meeting->at_ms);
    }
    if (meeting->repeat == SIM_NEVER && !had_begun && meeting->at_ms <= now_ms) {
        refuse(code, "bad_value");
    }
    return local_ms;
}

/* Gives `meeting` the exceptions of `was`, `shift` days later. Returns false if a moved occurrence
 * is lost. */
static bool carry_exceptions(const struct sim_meeting *was, uint64_t now_ms, bool has_at,
                             int64_t shift, struct sim_meeting *meeting)
{
    bool is_whole = true;
    memset(meeting->exceptions, 0, sizeof meeting->exceptions);
    for (uint64_t from = 0; from < SIM_MEETING_DAYS && meeting->repeat != SIM_NEVER; from++) {
        uint64_t exception = was->exceptions[from];
        if (exception == 0) {
            continue;
        }
        uint64_t to = has_at && regular_at(meeting, from) != 0 ? from : from + (uint64_t)shift;
        if (regular_at(meeting, to) == 0) {
            is_whole = is_whole && (exception == CANCELLED || exception + was->for_ms <= now_ms);
        } else if (!has_at || to != place_of(meeting->local_ms)) {
            ASSERT(to < SIM_MEETING_DAYS);
            meeting->exceptions[to] = exception;
        }
    }
    return is_whole;
}

static const char *set_occurrence(struct sim *sim, const msgpack_object *body,
                                  struct sim_meeting *meeting)
{
    char day[16];
    struct tm date = {0};
    struct slice text = unpack_bytes(unpack_get(body, "day"));
    const msgpack_object *status = unpack_get(body, "status");
    uint64_t now_ms = sim->model->time_ms;
    (void)snprintf(day, sizeof day, "%.*s", (int)text.size, (const char *)text.data);
    ASSERT(strptime(day, "%F", &date) != NULL);
    uint64_t place = place_of((uint64_t)timegm(&date) * 1000);
    uint64_t regular_ms = regular_at(meeting, place);
    if (regular_ms == 0) {
        return meeting->repeat == SIM_NEVER ? "wrong_stage" : "not_found";
    }
    uint64_t *exception = &meeting->exceptions[place];
    if ((*exception > CANCELLED ? *exception : regular_ms) + meeting->for_ms <= now_ms ||
        (unpack_is(status, "regular") && regular_ms + meeting->for_ms <= now_ms)) {
        return "wrong_stage";
    }
    *exception = unpack_u64(unpack_get(body, "at"), unpack_is(status, "cancelled") ? CANCELLED : 0);
    return unpack_is(status, "moved") && *exception <= now_ms ? "bad_value" : "ok";
}

/* Applies the command to `meeting`, and adds the reasons to refuse it to `code`. */
static void change(struct sim *sim, const msgpack_object *body, struct sim_meeting *meeting,
                   const char **code)
{
    const struct sim_meeting was = *meeting;
    const msgpack_object *at = unpack_get(body, "at");
    const msgpack_object *repeat = unpack_get(body, "repeat");
    const msgpack_object *zone = unpack_get(body, "zone");
    for (unsigned i = 0; i < SIM_REPEATS; i++) {
        meeting->repeat = unpack_is(repeat, REPEATS[i]) ? (enum sim_repeat)i : meeting->repeat;
    }
    meeting->for_ms = unpack_u64(unpack_get(body, "for_ms"), meeting->for_ms);
    meeting->zone = zone == NULL ? was.zone : zone_of(zone);
    uint64_t old_local_ms;
    if (at == NULL) {
        old_local_ms = go_on(&was, sim->model->time_ms, meeting, code);
    } else {
        meeting->at_ms = unpack_u64(at, 0);
        old_local_ms = to_local(&was.zone, meeting->at_ms);
        meeting->local_ms = to_local(&meeting->zone, meeting->at_ms);
    }
    if ((at != NULL && meeting->at_ms <= sim->model->time_ms) ||
        (meeting->repeat == SIM_LAST_WEEKDAY && !is_last_of_month(meeting->local_ms)) ||
        ((meeting->repeat == SIM_MONTHLY || meeting->repeat == SIM_WEEKDAY) &&
         date_of(meeting->local_ms).tm_mday > 28) ||
        (meeting->repeat != SIM_NEVER &&
         to_utc(&meeting->zone, meeting->local_ms) != meeting->at_ms)) {
        refuse(code, "bad_value");
    }
    int64_t shift = (int64_t)(meeting->local_ms / DAY_MS) - (int64_t)(old_local_ms / DAY_MS);
    if (!carry_exceptions(&was, sim->model->time_ms, at != NULL,
                          meeting->zone.name == was.zone.name ? 0 : shift, meeting)) {
        refuse(code, "wrong_stage");
    }
    const msgpack_object *agenda = unpack_get(body, "agenda");
    if (agenda != NULL && sim_subject_of(sim, unpack_item(agenda, 1)) == NULL) {
        refuse(code, "?");
    }
}

/* Stores the meeting in `place`, and records the numbers that nodes must show after this log
 * entry. */
static void keep(struct sim *sim, const char *on, struct sim_meeting *place,
                 const struct sim_meeting *meeting)
{
    *place = *meeting;
    uint64_t *numbers = sim_subject_numbers(sim, sim_subject_named(sim, on));
    numbers[SIM_MEETING_AT] = meeting->at_ms;
    numbers[SIM_MEETING_CHANGES] = meeting->changes;
    numbers[SIM_MEETING_EXCEPTIONS] = 0;
    for (uint64_t day = 0; day < SIM_MEETING_DAYS; day++) {
        uint64_t exception = meeting->exceptions[day];
        numbers[SIM_MEETING_EXCEPTIONS] += exception == CANCELLED ? regular_at(meeting, day)
                                                                  : exception;
    }
    SOMETIMES(sim, meeting->zone.name != 0, meeting_in_zone);
}

const char *sim_meeting_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                               const msgpack_object *body)
{
    char on[SIM_REFERENCE];
    struct slice id = unpack_bytes(unpack_get(body, "id"));
    (void)snprintf(on, sizeof on, "meeting/%.*s", (int)id.size, (const char *)id.data);
    struct sim_meeting *place = sim_meeting_named(sim, on);
    struct sim_meeting meeting = *place;
    const char *code = "ok";
    uint64_t local_ms;
    if (!sim_subjects_is_chair(sim, author)) {
        sim_count(sim, SIM_not_chair);
        return "not_chair";
    }
    if (unpack_get(body, "zone") != NULL && sim->model->rules < SIM_ZONES_FROM) {
        return "bad_request";
    }
    if (unpack_is(kind, "meeting.call")) {
        meeting = (struct sim_meeting){.called = true};
        if (place->called) {
            refuse(&code, "duplicate_id");
        }
        change(sim, body, &meeting, &code);
    } else if (!place->called) {
        return "not_found";
    } else if (place->cancelled || next_of(place, sim->model->time_ms, false, &local_ms) == 0) {
        SOMETIMES(sim, !place->cancelled, meeting_over);
        return "wrong_stage";
    } else if (unpack_is(kind, "meeting.set-occurrence")) {
        meeting.changes++;
        code = set_occurrence(sim, body, &meeting);
        SOMETIMES(sim, strcmp(code, "ok") == 0, meeting_occurrence_set);
    } else {
        meeting.changes++;
        meeting.cancelled = unpack_is(kind, "meeting.cancel");
        change(sim, body, &meeting, &code);
    }
    if (strcmp(code, "ok") == 0) {
        keep(sim, on, place, &meeting);
        sim_count(sim, SIM_meeting_changed);
    }
    return code;
}

/* --- Comparing --- */

void sim_meeting_compare(struct sim *sim, unsigned node, const struct sim_subject *subject)
{
    const char *const pairs[1][2] = {{"id", subject->on + strlen("meeting/")}};
    struct buffer reply;
    msgpack_unpacked unpacked;
    buffer_init(&reply, LIMIT_ANSWER_BYTES);
    enum conclave_code code = sim_query_ask(sim, node, "meeting.get", pairs, 1, &reply);
    uint64_t index = sim_query_applied(sim, node);
    const struct sim_subject_moment *moment = sim_subject_moment(subject, index);
    if (code != CONCLAVE_OK) {
        if (moment != NULL && !sim_query_excused(sim, node, code)) {
            sim_break(sim, "I9: node %u at %" PRIu64 " says %s of %s", node, index,
                      conclave_code_name(code), subject->on);
        }
        buffer_close(&reply);
        return;
    }
    msgpack_unpacked_init(&unpacked);
    ASSERT(msgpack_unpack_next(&unpacked, (const char *)reply.data, reply.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    uint64_t at_ms = unpack_u64(unpack_get(&unpacked.data, "at"), 0);
    uint64_t changes = unpack_u64(unpack_get(&unpacked.data, "sequence"), UINT64_MAX);
    const msgpack_object *exceptions = unpack_get(&unpacked.data, "exceptions");
    uint64_t sum_ms = 0;
    for (uint32_t i = 0; i < unpack_size(exceptions); i++) {
        sum_ms += unpack_u64(unpack_get(unpack_item(exceptions, i), "at"), 0);
    }
    if (moment == NULL || at_ms != moment->numbers[SIM_MEETING_AT] ||
        sum_ms != moment->numbers[SIM_MEETING_EXCEPTIONS] ||
        changes != moment->numbers[SIM_MEETING_CHANGES]) {
        sim_break(sim, "I9: node %u has another time or other changes of %s at %" PRIu64, node,
                  subject->on, index);
    }
    sim_trace_bytes(sim, buffer_slice(&reply));
    msgpack_unpacked_destroy(&unpacked);
    buffer_close(&reply);
}
