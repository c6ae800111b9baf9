/* See ical.h. */
#include "calendar/ical.h"

#include <libical/ical.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/library.h"
#include "codec/text.h"

#define END_MS    (UINT64_C(253402300800) * 1000u) /* the year 10000 */
#define REFRESH_S 3600
#define PRODUCT   "-//Conclave//Calendar//EN"
#define TEXT_MAX_BYTES \
    (512u * 1024u) /* an escape has up to four times the bytes of its character */
#define EVENTS_MAX_BYTES (256u * 1024u * 1024u)
#define LAST_LINE        "END:VCALENDAR\r\n"

#define ICAL_FUNCTIONS(F)               \
    F(icalcomponent_add_component)      \
    F(icalcomponent_add_property)       \
    F(icalcomponent_as_ical_string_r)   \
    F(icalcomponent_free)               \
    F(icalcomponent_new)                \
    F(icaldurationtype_from_int)        \
    F(icalerror_set_errors_are_fatal)   \
    F(icalmemory_free_buffer)           \
    F(icalparameter_new_value)          \
    F(icalproperty_add_parameter)       \
    F(icalproperty_new_action)          \
    F(icalproperty_new_description)     \
    F(icalproperty_new_dtend)           \
    F(icalproperty_new_dtstamp)         \
    F(icalproperty_new_dtstart)         \
    F(icalproperty_new_lastmodified)    \
    F(icalproperty_new_location)        \
    F(icalproperty_new_name)            \
    F(icalproperty_new_prodid)          \
    F(icalproperty_new_refreshinterval) \
    F(icalproperty_new_rrule)           \
    F(icalproperty_new_sequence)        \
    F(icalproperty_new_status)          \
    F(icalproperty_new_summary)         \
    F(icalproperty_new_transp)          \
    F(icalproperty_new_trigger)         \
    F(icalproperty_new_uid)             \
    F(icalproperty_new_version)         \
    F(icalproperty_new_x)               \
    F(icalproperty_set_x_name)          \
    F(icalrecurrencetype_clear)         \
    F(icaltime_from_timet_with_zone)    \
    F(icaltimezone_get_utc_timezone)    \
    F(icaltriggertype_from_int)

static struct {
    ICAL_FUNCTIONS(LIBRARY_FUNCTION)
} lib;

/* Loads libical at the first call. */
static bool start(char problem[ICAL_PROBLEM_BYTES])
{
    static const struct library_symbol symbols[] = {ICAL_FUNCTIONS(LIBRARY_SYMBOL)};
    static bool started;
    char reason[LIBRARY_PROBLEM_BYTES];
    if (started) {
        return true;
    }
    if (!library_load("libical.so.3", symbols, sizeof symbols / sizeof symbols[0], &lib, reason)) {
        snprintf(problem, ICAL_PROBLEM_BYTES, "%s (install the package libical3)", reason);
        return false;
    }
    lib.icalerror_set_errors_are_fatal(0);
    started = true;
    return true;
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

/* Returns `text` with escapes instead of invisible characters and of control characters, which
 * RFC 5545 (3.3.11) forbids. Keeps line feeds if `lines` is true. The result is valid until the
 * next call. */
static const char *clean(struct ical *ical, const char *text, bool lines)
{
    buffer_clear(&ical->text);
    text_safe(&ical->text, slice_of_text(text), lines ? TEXT_LINES : TEXT_ONE_LINE);
    buffer_append(&ical->text, "", 1);
    ical->failed = ical->failed || ical->text.status != CONCLAVE_OK;
    return ical->failed ? "" : (const char *)ical->text.data;
}

static const char *clean_buffer(struct ical *ical, const struct buffer *text, bool lines)
{
    ical->failed = ical->failed || text->status != CONCLAVE_OK;
    return text->size == 0 ? "" : clean(ical, (const char *)text->data, lines);
}

static struct icaltimetype time_of(uint64_t time_ms)
{
    return lib.icaltime_from_timet_with_zone((time_t)(time_ms / 1000u), 0,
                                             lib.icaltimezone_get_utc_timezone());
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
    icalproperty *refresh =
        lib.icalproperty_new_refreshinterval(lib.icaldurationtype_from_int(REFRESH_S));
    icalparameter *type = lib.icalparameter_new_value(ICAL_VALUE_DURATION);
    if (refresh != NULL && type != NULL) {
        lib.icalproperty_add_parameter(refresh, type);
    }
    put(ical, component, refresh);
    put_x(ical, component, "X-PUBLISHED-TTL", "PT1H");
}

bool ical_open(struct ical *ical, const char *name, uint64_t remind_ms,
               char problem[ICAL_PROBLEM_BYTES])
{
    *ical = (struct ical){.remind_ms = remind_ms};
    buffer_init(&ical->text, TEXT_MAX_BYTES);
    buffer_init(&ical->event_lines, EVENTS_MAX_BYTES);
    if (!start(problem)) {
        return false;
    }
    icalcomponent *calendar = lib.icalcomponent_new(ICAL_VCALENDAR_COMPONENT);
    ical->calendar = calendar;
    put(ical, calendar, lib.icalproperty_new_version("2.0"));
    put(ical, calendar, lib.icalproperty_new_prodid(PRODUCT));
    put(ical, calendar, lib.icalproperty_new_name(clean(ical, name, false)));
    put_x(ical, calendar, "X-WR-CALNAME", clean(ical, name, false));
    put_refresh(ical, calendar);
    return true;
}

/* --- Events --- */

static void put_repeat(struct ical *ical, icalcomponent *component, enum event_repeat repeat)
{
    struct icalrecurrencetype rule;
    if (repeat != EVENT_ONCE) {
        lib.icalrecurrencetype_clear(&rule);
        rule.freq = repeat == EVENT_WEEKLY ? ICAL_WEEKLY_RECURRENCE : ICAL_MONTHLY_RECURRENCE;
        put(ical, component, lib.icalproperty_new_rrule(rule));
    }
}

static void put_reminder(struct ical *ical, icalcomponent *component, const struct event *event)
{
    if (ical->remind_ms == 0 || event->cancelled) {
        return;
    }
    icalcomponent *alarm = lib.icalcomponent_new(ICAL_VALARM_COMPONENT);
    struct icaltriggertype before = lib.icaltriggertype_from_int(-(int)(ical->remind_ms / 1000u));
    put(ical, alarm, lib.icalproperty_new_action(ICAL_ACTION_DISPLAY));
    put(ical, alarm, lib.icalproperty_new_trigger(before));
    put(ical, alarm, lib.icalproperty_new_description(clean_buffer(ical, &event->summary, false)));
    if (alarm != NULL) {
        lib.icalcomponent_add_component(component, alarm);
    }
}

void ical_add(struct ical *ical, const struct event *event)
{
    ASSERT(ical->calendar != NULL || ical->failed);
    uint64_t begins_ms = event->begins_ms;
    uint64_t lasts_ms = event->lasts_ms < 1000u ? 1000u : event->lasts_ms;
    int sequence = event->sequence > INT_MAX ? INT_MAX : (int)event->sequence;
    if (begins_ms >= END_MS || lasts_ms >= END_MS - begins_ms || event->changed_ms >= END_MS) {
        return;
    }
    icalcomponent *component = lib.icalcomponent_new(ICAL_VEVENT_COMPONENT);
    if (component == NULL) {
        ical->failed = true;
        return;
    }
    put(ical, component, lib.icalproperty_new_uid(clean(ical, event->uid, false)));
    put(ical, component, lib.icalproperty_new_dtstamp(time_of(event->changed_ms)));
    put(ical, component, lib.icalproperty_new_lastmodified(time_of(event->changed_ms)));
    put(ical, component, lib.icalproperty_new_sequence(sequence));
    put(ical, component, lib.icalproperty_new_dtstart(time_of(begins_ms)));
    put(ical, component, lib.icalproperty_new_dtend(time_of(begins_ms + lasts_ms)));
    put_repeat(ical, component, event->repeat);
    put(ical, component, lib.icalproperty_new_summary(clean_buffer(ical, &event->summary, false)));
    put(ical, component,
        lib.icalproperty_new_description(clean_buffer(ical, &event->description, true)));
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
    ical->events++;
}

bool ical_write(struct ical *ical, struct buffer *buffer)
{
    size_t end_size = strlen(LAST_LINE);
    append_text(ical, ical->calendar, buffer);
    if (ical->failed) {
        return false;
    }
    ASSERT(buffer->size >= end_size);
    buffer->size -= end_size;
    ASSERT(memcmp(buffer->data + buffer->size, LAST_LINE, end_size) == 0);
    buffer_append(buffer, ical->event_lines.data, ical->event_lines.size);
    buffer_append(buffer, LAST_LINE, end_size);
    return buffer->status == CONCLAVE_OK;
}

void ical_close(struct ical *ical)
{
    if (ical->calendar != NULL) {
        lib.icalcomponent_free(ical->calendar);
    }
    buffer_close(&ical->text);
    buffer_close(&ical->event_lines);
}
