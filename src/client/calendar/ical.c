/* See ical.h. */
#include "client/calendar/ical.h"

#include <libical/ical.h>
#include <limits.h>
#include <string.h>
#include <time.h>

#include "common/base/library.h"
#include "common/base/numbers.h"
#include "common/codec/text.h"

#define END_MS    (UINT64_C(253402300800) * 1000u) /* start of the year 10000 */
#define WEEK_S    (7 * DAY_S)
#define REFRESH_S 3600
#define PRODUCT   "-//Conclave//Calendar//EN"
/* Size limit of an escaped text. An escape has up to four times the bytes of its character. */
#define TEXT_MAX_BYTES   (512u * 1024u)
#define EVENTS_MAX_BYTES (256u * 1024u * 1024u)
#define LAST_LINE        "END:VCALENDAR\r\n"

/* libical 4 allocates recurrence rules, and counts their references. */
#if ICAL_MAJOR_VERSION >= 4
#define SONAME                  "libical.so.4.0"
#define RECURRENCE_FUNCTIONS(F) F(icalrecurrencetype_new_from_string) F(icalrecurrencetype_unref)
#else
#define SONAME                  "libical.so.3"
#define RECURRENCE_FUNCTIONS(F) F(icalrecurrencetype_from_string)
#endif

#define ICAL_FUNCTIONS(F)               \
    F(icalcomponent_add_component)      \
    F(icalcomponent_add_property)       \
    F(icalcomponent_as_ical_string_r)   \
    F(icalcomponent_free)               \
    F(icalcomponent_new)                \
    F(icalerror_set_errors_are_fatal)   \
    F(icalmemory_free_buffer)           \
    F(icalparameter_new_tzid)           \
    F(icalparameter_new_value)          \
    F(icalproperty_add_parameter)       \
    F(icalproperty_new_action)          \
    F(icalproperty_new_description)     \
    F(icalproperty_new_dtend)           \
    F(icalproperty_new_dtstamp)         \
    F(icalproperty_new_dtstart)         \
    F(icalproperty_new_duration)        \
    F(icalproperty_new_exdate)          \
    F(icalproperty_new_lastmodified)    \
    F(icalproperty_new_location)        \
    F(icalproperty_new_name)            \
    F(icalproperty_new_prodid)          \
    F(icalproperty_new_rdate)           \
    F(icalproperty_new_recurrenceid)    \
    F(icalproperty_new_refreshinterval) \
    F(icalproperty_new_rrule)           \
    F(icalproperty_new_sequence)        \
    F(icalproperty_new_status)          \
    F(icalproperty_new_summary)         \
    F(icalproperty_new_transp)          \
    F(icalproperty_new_trigger)         \
    F(icalproperty_new_tzid)            \
    F(icalproperty_new_tzoffsetfrom)    \
    F(icalproperty_new_tzoffsetto)      \
    F(icalproperty_new_url)             \
    F(icalproperty_new_uid)             \
    F(icalproperty_new_version)         \
    F(icalproperty_new_x)               \
    F(icalproperty_set_x_name)          \
    F(icaltime_from_timet_with_zone)    \
    F(icaltimezone_get_utc_timezone)    \
    RECURRENCE_FUNCTIONS(F)

static struct {
    ICAL_FUNCTIONS(LIBRARY_FUNCTION)
} lib;

/* Loads libical at the first call. Returns NULL, or the reason for a failure. */
static const char *start(struct scope *scope)
{
    static const struct library_symbol symbols[] = {ICAL_FUNCTIONS(LIBRARY_SYMBOL)};
    static bool started;
    char reason[LIBRARY_PROBLEM_BYTES];
    if (started) {
        return NULL;
    }
    if (!library_load(SONAME, symbols, sizeof symbols / sizeof symbols[0], &lib, reason)) {
        return scope_format(scope, "%s (install the package libical%d)", reason,
                            ICAL_MAJOR_VERSION);
    }
    lib.icalerror_set_errors_are_fatal(0);
    started = true;
    return NULL;
}

/* Adds a property. Sets `failed` if it could not be allocated. */
static void put(struct ical *ical, icalcomponent *component, icalproperty *property)
{
    if (property == NULL || component == NULL) {
        ical->failed = true;
    } else {
        lib.icalcomponent_add_property(component, property);
    }
}

/* Ends `ical->text` with a NUL, and returns it. */
static const char *finish_text(struct ical *ical)
{
    buffer_append(&ical->text, "", 1);
    ical->failed = ical->failed || ical->text.status != CONCLAVE_OK;
    return ical->failed ? "" : (const char *)ical->text.data;
}

/* Returns `text` with escapes instead of invisible characters and of control characters, which
 * RFC 5545 (3.3.11) forbids. Keeps line feeds if `lines` is true. The result is valid until the
 * next call. */
static const char *clean(struct ical *ical, const char *text, bool lines)
{
    buffer_clear(&ical->text);
    text_safe(&ical->text, slice_of_text(text), lines ? TEXT_LINES : TEXT_ONE_LINE);
    return finish_text(ical);
}

static struct icaltimetype time_of(uint64_t time_ms)
{
    return lib.icaltime_from_timet_with_zone((time_t)(time_ms / 1000u), 0,
                                             lib.icaltimezone_get_utc_timezone());
}

/* Returns a time without the Z of UTC. */
static struct icaltimetype local_time_of(int64_t local_s)
{
    struct icaltimetype time = time_of((uint64_t)local_s * 1000u);
    time.zone = NULL;
    return time;
}

/* Returns whole weeks, or else days, hours, minutes and seconds (RFC 5545, 3.3.6). libical's own
 * function gives different units in its versions 3 and 4. */
static struct icaldurationtype duration_of(uint64_t length_s)
{
    if (length_s % WEEK_S == 0) {
        return (struct icaldurationtype){.weeks = (unsigned)(length_s / WEEK_S)};
    }
    return (struct icaldurationtype){.days = (unsigned)(length_s / DAY_S),
                                     .hours = (unsigned)(length_s / 3600u % 24u),
                                     .minutes = (unsigned)(length_s / 60u % 60u),
                                     .seconds = (unsigned)(length_s % 60u)};
}

/* Returns a new RRULE, or NULL. */
static icalproperty *new_rule(const char *text)
{
#if ICAL_MAJOR_VERSION >= 4
    struct icalrecurrencetype *rule = lib.icalrecurrencetype_new_from_string(text);
    if (rule == NULL) {
        return NULL;
    }
    icalproperty *property = lib.icalproperty_new_rrule(rule);
    lib.icalrecurrencetype_unref(rule);
    return property;
#else
    return lib.icalproperty_new_rrule(lib.icalrecurrencetype_from_string(text));
#endif
}

static void append_text(struct ical *ical, icalcomponent *component, struct buffer *buffer)
{
    char *text = ical->failed ? NULL : lib.icalcomponent_as_ical_string_r(component);
    if (text != NULL) {
        buffer_append(buffer, text, strlen(text));
        lib.icalmemory_free_buffer(text);
    }
    ical->failed = text == NULL || buffer->status != CONCLAVE_OK;
}

/* --- The calendar --- */

/* Adds a non-standard property, such as X-WR-CALNAME. */
static void put_x(struct ical *ical, icalcomponent *component, const char *name, const char *value)
{
    icalproperty *property = lib.icalproperty_new_x(value);
    if (property != NULL) {
        lib.icalproperty_set_x_name(property, name);
    }
    put(ical, component, property);
}

/* Asks calendar programs to refresh every hour. RFC 7986 (5.7) requires the type of the value.
 * Outlook ignores this property, and uses X-PUBLISHED-TTL. */
static void put_refresh(struct ical *ical, icalcomponent *component)
{
    icalproperty *refresh = lib.icalproperty_new_refreshinterval(duration_of(REFRESH_S));
    icalparameter *type = lib.icalparameter_new_value(ICAL_VALUE_DURATION);
    if (refresh != NULL && type != NULL) {
        lib.icalproperty_add_parameter(refresh, type);
    }
    put(ical, component, refresh);
    put_x(ical, component, "X-PUBLISHED-TTL", "PT1H");
}

const char *ical_open(struct ical *ical, struct scope *scope, const char *name, uint64_t remind_ms)
{
    *ical = (struct ical){.remind_ms = remind_ms};
    buffer_init(&ical->text, TEXT_MAX_BYTES);
    buffer_init(&ical->event_lines, EVENTS_MAX_BYTES);
    buffer_init(&ical->zones, EVENTS_MAX_BYTES);
    const char *problem = start(scope);
    if (problem != NULL) {
        return problem;
    }
    icalcomponent *calendar = lib.icalcomponent_new(ICAL_VCALENDAR_COMPONENT);
    ical->calendar = calendar;
    put(ical, calendar, lib.icalproperty_new_version("2.0"));
    put(ical, calendar, lib.icalproperty_new_prodid(PRODUCT));
    put(ical, calendar, lib.icalproperty_new_name(clean(ical, name, false)));
    put_x(ical, calendar, "X-WR-CALNAME", clean(ical, name, false));
    put_refresh(ical, calendar);
    return NULL;
}

/* --- Time zones --- */

static struct zone *zones_of(const struct ical *ical, size_t *count)
{
    *count = ical->zones.size / sizeof(struct zone);
    return (struct zone *)(void *)ical->zones.data;
}

/* Returns the TZID of zones[place]: its name, in which use_zone has replaced the characters that
 * would need quotes. Two zones can have the same name but different offsets, if the zones of only
 * some meetings were renewed. Then a number is appended to the later zone's TZID. */
static const char *tzid_of(struct scope *scope, const struct zone *zones, size_t place)
{
    size_t number = 1;
    for (size_t i = 0; i < place; i++) {
        number += strcmp(zones[i].name, zones[place].name) == 0;
    }
    return number == 1 ? zones[place].name
                       : scope_format(scope, "%s (%zu)", zones[place].name, number);
}

/* Adds the zone to the calendar, or merges it into a compatible zone of the same name. Returns its
 * TZID, which is valid until the next call. */
static const char *use_zone(struct ical *ical, struct zone zone)
{
    size_t count;
    size_t place = 0;
    struct zone *zones = zones_of(ical, &count);
    for (char *c = strpbrk(zone.name, ",:<>"); c != NULL; c = strpbrk(c, ",:<>")) {
        *c = '_';
    }
    while (place < count &&
           (strcmp(zones[place].name, zone.name) != 0 || !zone_merge(&zones[place], &zone))) {
        place++;
    }
    if (place == count) {
        buffer_append(&ical->zones, &zone, sizeof zone);
        zones = zones_of(ical, &count);
    }
    ical->failed = ical->failed || place == count;
    return place < count ? tzid_of(&ical->texts, zones, place) : "";
}

/* All changes of a zone from one offset to another: an observance in RFC 5545 (3.6.5). */
struct observance {
    int32_t from_s, to_s;
    size_t count;
    int64_t onsets_s[2u * LIMIT_ZONE_CHANGES]; /* local times, with the offset `from_s` */
};

/* Returns a recurrence rule such as "the last Sunday of March" if all onsets follow it, for more
 * than ZONE_AGREE_YEARS years, or else NULL. Some calendar programs read only such rules. */
static const char *find_rule(struct scope *scope, const struct observance *observance)
{
    static const char *const days[] = {"SU", "MO", "TU", "WE", "TH", "FR", "SA"};
    struct tm first = {0};
    bool is_yearly = observance->count > ZONE_AGREE_YEARS;
    bool is_nth = true;
    bool is_last = true;
    for (size_t i = 0; is_yearly && i < observance->count; i++) {
        struct tm date = {0};
        struct tm week_later = {0};
        (void)gmtime_r(&(time_t){observance->onsets_s[i]}, &date);
        (void)gmtime_r(&(time_t){observance->onsets_s[i] + 7 * DAY_S}, &week_later);
        first = i == 0 ? date : first;
        is_yearly = date.tm_year == first.tm_year + (int)i && date.tm_mon == first.tm_mon &&
                    (observance->onsets_s[i] - observance->onsets_s[0]) % (7 * DAY_S) == 0;
        is_nth = is_nth && (date.tm_mday - 1) / 7 == (first.tm_mday - 1) / 7;
        is_last = is_last && week_later.tm_mon != date.tm_mon;
    }
    if (!is_yearly || !(is_nth || is_last)) {
        return NULL;
    }
    return scope_format(scope, "FREQ=YEARLY;BYMONTH=%d;BYDAY=%d%s", first.tm_mon + 1,
                        is_last ? -1 : (first.tm_mday + 6) / 7, days[first.tm_wday]);
}

static void put_observance(struct ical *ical, icalcomponent *definition,
                           const struct observance *observance)
{
    const char *rule = find_rule(&ical->texts, observance);
    icalcomponent *component = lib.icalcomponent_new(observance->to_s > observance->from_s
                                                         ? ICAL_XDAYLIGHT_COMPONENT
                                                         : ICAL_XSTANDARD_COMPONENT);
    if (component == NULL) {
        ical->failed = true;
        return;
    }
    put(ical, component, lib.icalproperty_new_dtstart(local_time_of(observance->onsets_s[0])));
    put(ical, component, lib.icalproperty_new_tzoffsetfrom(observance->from_s));
    put(ical, component, lib.icalproperty_new_tzoffsetto(observance->to_s));
    if (rule != NULL) {
        put(ical, component, new_rule(rule));
    } else if (observance->count > 1) {
        /* The first onset is repeated, because ical.js ignores DTSTART if there is an RDATE. */
        for (size_t i = 0; i < observance->count; i++) {
            const struct icaldatetimeperiodtype onset = {
                .time = local_time_of(observance->onsets_s[i])};
            put(ical, component, lib.icalproperty_new_rdate(onset));
        }
    }
    lib.icalcomponent_add_component(definition, component);
}

static int32_t offset_before(const struct zone *zone, size_t change)
{
    return change == 0 ? zone->offset_s : zone->changes[change - 1].offset_s;
}

static void put_zone(struct ical *ical, const struct zone *zone, const char *tzid,
                     struct buffer *output)
{
    bool is_put[2u * LIMIT_ZONE_CHANGES] = {false};
    struct observance observance = {.from_s = zone->offset_s, .to_s = zone->offset_s, .count = 1};
    icalcomponent *definition = lib.icalcomponent_new(ICAL_VTIMEZONE_COMPONENT);
    if (definition == NULL) {
        ical->failed = true;
        return;
    }
    put(ical, definition, lib.icalproperty_new_tzid(clean(ical, tzid, false)));
    put_observance(ical, definition, &observance); /* the offset from 1970 until the first change */
    for (size_t first = 0; first < zone->count; first++) {
        observance = (struct observance){.from_s = offset_before(zone, first),
                                         .to_s = zone->changes[first].offset_s};
        for (size_t i = first; i < zone->count; i++) {
            if (!is_put[i] && offset_before(zone, i) == observance.from_s &&
                zone->changes[i].offset_s == observance.to_s) {
                observance.onsets_s[observance.count++] = zone->changes[i].at_s + observance.from_s;
                is_put[i] = true;
            }
        }
        if (observance.count > 0) {
            put_observance(ical, definition, &observance);
        }
    }
    append_text(ical, definition, output);
    lib.icalcomponent_free(definition);
}

/* --- Events --- */

/* Adds a property with a regular time of an event. `tzid` is "" for UTC. */
static void put_regular(struct ical *ical, icalcomponent *component,
                        icalproperty *(*make)(struct icaltimetype), uint64_t time_ms,
                        const char *tzid)
{
    bool is_local = tzid[0] != '\0';
    icalproperty *property =
        make(is_local ? local_time_of((int64_t)(time_ms / 1000u)) : time_of(time_ms));
    if (property != NULL && is_local) {
        icalparameter *parameter = lib.icalparameter_new_tzid(clean(ical, tzid, false));
        ical->failed = ical->failed || parameter == NULL;
        if (parameter != NULL) {
            lib.icalproperty_add_parameter(property, parameter);
        }
    }
    put(ical, component, property);
}

static void put_reminder(struct ical *ical, icalcomponent *component, const struct event *event)
{
    if (ical->remind_ms == 0 || event->cancelled) {
        return;
    }
    icalcomponent *alarm = lib.icalcomponent_new(ICAL_VALARM_COMPONENT);
    struct icaltriggertype before = {.duration = duration_of(ical->remind_ms / 1000u)};
    before.duration.is_neg = 1;
    put(ical, alarm, lib.icalproperty_new_action(ICAL_ACTION_DISPLAY));
    put(ical, alarm, lib.icalproperty_new_trigger(before));
    put(ical, alarm, lib.icalproperty_new_description(clean(ical, event->summary, false)));
    if (alarm != NULL) {
        lib.icalcomponent_add_component(component, alarm);
    }
}

static uint64_t length_of(const struct event *event)
{
    return event->lasts_ms < 1000u ? 1000u : event->lasts_ms;
}

static bool fits(const struct event *event, uint64_t begins_ms)
{
    return begins_ms < END_MS && length_of(event) < END_MS - begins_ms &&
           event->changed_ms < END_MS;
}

static void put_span(struct ical *ical, icalcomponent *component, const struct event *event,
                     uint64_t begins_ms)
{
    put(ical, component, lib.icalproperty_new_dtstart(time_of(begins_ms)));
    put(ical, component, lib.icalproperty_new_dtend(time_of(begins_ms + length_of(event))));
}

/* Adds the description. For a moved occurrence, appends the reason for the move. */
static void put_description(struct ical *ical, icalcomponent *component, const struct event *event,
                            const struct event_exception *moved)
{
    static const char label[] = "\nMoved: ";
    const char *text = clean(ical, event->description, true);
    if (moved != NULL && moved->reason[0] != '\0' && text[0] != '\0') {
        ical->text.size--; /* remove the NUL, to append to the text */
        buffer_append(&ical->text, label, strlen(label));
        text_safe(&ical->text, slice_of_text(moved->reason), TEXT_ONE_LINE);
        text = finish_text(ical);
    }
    put(ical, component, lib.icalproperty_new_description(text));
}

/* Adds the times of a whole event. An event with a zone gets a DURATION in hours instead of an end
 * time, because a local end time may be ambiguous. */
static void put_times(struct ical *ical, icalcomponent *component, const struct event *event,
                      const char *tzid)
{
    if (event->has_zone) {
        uint64_t lasts_s = length_of(event) / 1000u;
        const struct icaldurationtype duration = {.hours = (unsigned)(lasts_s / 3600u),
                                                  .minutes = (unsigned)(lasts_s / 60u % 60u),
                                                  .seconds = (unsigned)(lasts_s % 60u)};
        put_regular(ical, component, lib.icalproperty_new_dtstart, event->local_ms, tzid);
        put(ical, component, lib.icalproperty_new_duration(duration));
    } else {
        put_span(ical, component, event, event->begins_ms);
    }
    if (event->rule != NULL) {
        put(ical, component, new_rule(event->rule));
    }
    for (size_t i = 0; i < event->exception_count; i++) {
        if (event->exceptions[i].moved_ms == 0) {
            put_regular(ical, component, lib.icalproperty_new_exdate,
                        event->exceptions[i].regular_ms, tzid);
        }
    }
}

/* Adds the VEVENT of the occurrence `moved`, or of the whole event if `moved` is NULL. */
static void add_component(struct ical *ical, const struct event *event,
                          const struct event_exception *moved, const char *tzid)
{
    int sequence = event->sequence > INT_MAX ? INT_MAX : (int)event->sequence;
    icalcomponent *component = lib.icalcomponent_new(ICAL_VEVENT_COMPONENT);
    if (component == NULL) {
        ical->failed = true;
        return;
    }
    put(ical, component, lib.icalproperty_new_uid(clean(ical, event->uid, false)));
    put(ical, component, lib.icalproperty_new_dtstamp(time_of(event->changed_ms)));
    put(ical, component, lib.icalproperty_new_lastmodified(time_of(event->changed_ms)));
    put(ical, component, lib.icalproperty_new_sequence(sequence));
    if (moved == NULL) {
        put_times(ical, component, event, tzid);
    } else {
        put_regular(ical, component, lib.icalproperty_new_recurrenceid, moved->regular_ms, tzid);
        put_span(ical, component, event, moved->moved_ms);
    }
    put(ical, component, lib.icalproperty_new_summary(clean(ical, event->summary, false)));
    put_description(ical, component, event, moved);
    if (event->url != NULL) {
        put(ical, component, lib.icalproperty_new_url(event->url));
    }
    if (event->place[0] != '\0') {
        put(ical, component, lib.icalproperty_new_location(clean(ical, event->place, false)));
    }
    put(ical, component,
        lib.icalproperty_new_status(event->cancelled ? ICAL_STATUS_CANCELLED
                                                     : ICAL_STATUS_CONFIRMED));
    put(ical, component,
        lib.icalproperty_new_transp(event->busy ? ICAL_TRANSP_OPAQUE : ICAL_TRANSP_TRANSPARENT));
    put_reminder(ical, component, event);
    append_text(ical, component, &ical->event_lines);
    lib.icalcomponent_free(component);
}

void ical_add(struct ical *ical, const struct event *event)
{
    ASSERT(ical->calendar != NULL || ical->failed);
    if (!fits(event, event->begins_ms)) {
        return;
    }
    const char *tzid = event->has_zone ? use_zone(ical, event->zone) : "";
    add_component(ical, event, NULL, tzid);
    for (size_t i = 0; i < event->exception_count; i++) {
        const struct event_exception *exception = &event->exceptions[i];
        if (exception->moved_ms != 0 && fits(event, exception->moved_ms)) {
            add_component(ical, event, exception, tzid);
        }
    }
    ical->events++;
    scope_clear(&ical->texts);
}

bool ical_write(struct ical *ical, struct buffer *buffer)
{
    size_t end_size = strlen(LAST_LINE);
    size_t zone_count;
    const struct zone *zones = zones_of(ical, &zone_count);
    append_text(ical, ical->calendar, buffer);
    if (ical->failed) {
        return false;
    }
    ASSERT(buffer->size >= end_size);
    buffer->size -= end_size;
    ASSERT(memcmp(buffer->data + buffer->size, LAST_LINE, end_size) == 0);
    for (size_t i = 0; i < zone_count; i++) {
        put_zone(ical, &zones[i], tzid_of(&ical->texts, zones, i), buffer);
        scope_clear(&ical->texts);
    }
    buffer_append(buffer, ical->event_lines.data, ical->event_lines.size);
    buffer_append(buffer, LAST_LINE, end_size);
    return !ical->failed && !ical->texts.failed && buffer->status == CONCLAVE_OK;
}

void ical_close(struct ical *ical)
{
    if (ical->calendar != NULL) {
        lib.icalcomponent_free(ical->calendar);
    }
    buffer_close(&ical->text);
    buffer_close(&ical->event_lines);
    buffer_close(&ical->zones);
}
