/* See minutes.h. */
#include "client/report/minutes/minutes.h"

#include <ctype.h>
#include <string.h>

#include "client/answer/pager.h"
#include "client/report/compose.h"
#include "client/report/minutes/minutes_parts.h"
#include "client/report/timezone.h"
#include "client/words/catalogue.h"
#include "client/words/name.h"
#include "client/words/time.h"

#define ATTENDEES_MAX 2000u
#define BUSINESS_MAX  500u
#define NOTES_MAX     1000u
#define NOTES_USUAL   200u /* the first page, because later comments need not be read */
#define TASKS_MAX     200u
#define POLLS_MAX     200u
#define QUOTE_BYTES   2000u

/* --- Shared parts --- */

static void end_list(struct minute_taker *taker, const struct pager *pager)
{
    taker->is_cut = taker->is_cut || pager->code == CONCLAVE_ARCHIVED;
    taker->has_failed = pager->code != CONCLAVE_OK && pager->code != CONCLAVE_ARCHIVED;
}

struct answer minute_taker_list(struct minute_taker *taker, const char *method, const char *cursor,
                                const struct param *params, uint64_t most)
{
    struct answer items = compose_array(taker->scope);
    struct pager pager = pager_open(taker->source, cursor, method, params, .may_be_archived = true);
    pager.wanted = most + 1;
    if (taker->has_failed) {
        return items;
    }
    pager_foreach (item, &pager) {
        if (answer_count(items, "") == most) {
            taker->is_cut = true;
        } else {
            compose_add_value(items, item);
        }
    }
    end_list(taker, &pager);
    return items;
}

const char *minute_taker_time(const struct minute_taker *taker, uint64_t time_ms)
{
    struct tm local = timezone_clock(taker->zone, time_ms);
    return timezone_day(taker->zone, time_ms) ==
                   timezone_day(taker->zone, answer_u64(taker->sitting, "at"))
               ? words_clock_of(taker->scope, local)
               : words_date_of(taker->scope, local);
}

uint64_t minute_taker_end_ms(const struct minute_taker *taker)
{
    uint64_t until_ms = answer_u64(taker->sitting, "until");
    return taker->overtime_ms > until_ms ? taker->overtime_ms : until_ms;
}

struct answer minute_taker_quote(struct scope *scope, const char *text)
{
    struct answer lines = words_list(scope);
    size_t size = strnlen(text, QUOTE_BYTES);
    /* Split neither a character nor a number. */
    while (size > 0 && (((uint8_t)text[size] & 0xc0u) == 0x80u || isdigit((uint8_t)text[size]) ||
                        text[size] == '.' || text[size] == ',')) {
        size--;
    }
    for (const char *at = scope_copy(scope, slice_of(text, size)); *at != '\0';) {
        size_t line_size = strcspn(at, "\r\n");
        if (strspn(at, " \t") < line_size) {
            words_add(lines, scope_copy(scope, slice_of(at, line_size)));
        }
        at += line_size + strspn(at + line_size, "\r\n");
    }
    words_add(lines, text[size] == '\0' ? "" : "[…]");
    return lines;
}

struct answer minute_taker_entry(const struct minute_taker *taker, struct answer entries,
                                 uint64_t time_ms, const char *text, const char *quoted)
{
    struct answer lines = words_list(taker->scope);
    compose_add(entries, PARAMS(param_number("time", time_ms),
                                param_text("clock", minute_taker_time(taker, time_ms)),
                                param_text("text", text),
                                compose_value("quote", minute_taker_quote(taker->scope, quoted)),
                                compose_value("lines", lines)));
    return lines;
}

static struct answer list_of_sitting(struct minute_taker *taker, const char *method, uint64_t most)
{
    return minute_taker_list(taker, method, "id",
                             PARAMS(param_text("id", answer_text(taker->sitting, "meeting")),
                                    param_number("at", answer_u64(taker->sitting, "at"))),
                             most);
}

/* --- The heading --- */

/* Says who presided, and how they ended the meeting. */
static const char *presiding_of(const struct minute_taker *taker)
{
    struct scope *scope = taker->scope;
    struct answer sitting = taker->sitting;
    struct answer names = words_list(scope);
    const char *time = minute_taker_time(taker, answer_u64(sitting, "closed"));
    const char *end = answer_has(sitting, "resumes")
                          ? words_say(scope, "minutes.adjourned", "time", time, "next",
                                      minute_taker_time(taker, answer_u64(sitting, "resumes.at")))
                      : answer_has(sitting, "closed")
                          ? words_say(scope, "minutes.closed", "time", time)
                          : "";
    answer_foreach (id, sitting, "presided_by") {
        words_add(names, words_name(scope, WORDS_MEMBER, answer_text(id, "")));
    }
    return answer_count(names, "") == 0
               ? end
               : words_commas(scope,
                              words_say(scope, "minutes.presided", "names", words_and(names)), end);
}

static struct answer facts_of(const struct minute_taker *taker)
{
    struct scope *scope = taker->scope;
    struct answer sitting = taker->sitting;
    struct answer facts = words_list(scope);
    const char *begin =
        words_date_of(scope, timezone_clock(taker->zone, answer_u64(sitting, "at")));
    const char *group = answer_text(sitting, "group");
    uint64_t until_ms = answer_u64(sitting, "until");
    bool has_end = until_ms != UINT64_MAX && until_ms > answer_u64(sitting, "at");
    words_add(facts, has_end ? words_say(scope, "minutes.when", "begin", begin, "end",
                                         minute_taker_time(taker, until_ms))
                             : begin);
    if (taker->overtime_ms > until_ms) {
        words_add(facts,
                  words_capital(scope, words_say(scope, "minutes.overtime", "time",
                                                 minute_taker_time(taker, taker->overtime_ms))));
    }
    words_add(facts, answer_text(sitting, "place"));
    words_add(facts, words_capital(scope, group[0] == '\0'
                                              ? words_say(scope, "minutes.of_members")
                                              : words_say(scope, "minutes.of_group", "group",
                                                          words_name(scope, WORDS_GROUP, group))));
    words_add(facts, words_capital(scope, presiding_of(taker)));
    return facts;
}

/* Adds the officer's text, if the cluster can have one. */
static void add_written(struct minute_taker *taker, uint64_t revision, struct answer minutes)
{
    struct scope *scope = taker->scope;
    if (taker->has_failed || !answer_has(taker->sitting, "minutes_by")) {
        return;
    }
    struct answer page = source_ask(
        taker->source, "meeting.revisions",
        PARAMS(compose_text_at("id", taker->sitting, "meeting"),
               param_number("at", answer_u64(taker->sitting, "at")), param_number("limit", 1),
               param_if(revision > 0, param_text("after", scope_number(scope, revision + 1)))),
        .may_be_archived = true);
    struct answer found = answer_at(page, "items.0");
    struct answer written = answer_borrow(scope, json_null());
    taker->is_cut = taker->is_cut || page.json == NULL;
    taker->has_failed = page.json == NULL && taker->source->code != CONCLAVE_ARCHIVED;
    if (found.json != NULL) {
        const char *signature =
            words_say(scope, "minutes.signed", "number", answer_text(found, "id"), "name",
                      words_name(scope, WORDS_MEMBER, answer_text(found, "author")), "time",
                      words_date_of(scope, timezone_clock(taker->zone, answer_u64(found, "time"))));
        written = compose_object(scope,
                                 PARAMS(compose_number_at("revision", found, "id"),
                                        compose_text_at("text", found, "text"),
                                        param_text("signature", words_sentence(scope, signature))));
    }
    compose_set(minutes, PARAMS(compose_value("written", written)));
}

/* --- The sections --- */

/* `contents` is the section's list, such as its `names`. `heading` is the id of a message. */
static void add_section(struct answer sections, const char *id, const char *heading,
                        const char *text, struct param contents)
{
    struct scope *scope = sections.scope;
    compose_add(sections,
                PARAMS(param_text("id", id),
                       param_text("heading", words_capital(scope, words_say(scope, heading))),
                       param_text("text", words_sentence(scope, text)), contents));
}

static const char *attendee_of(const struct minute_taker *taker, struct answer attendee)
{
    struct scope *scope = taker->scope;
    uint64_t arrived_ms = answer_u64(attendee, "arrived");
    uint64_t left_ms = answer_u64(attendee, "left");
    const char *from = minute_taker_time(taker, arrived_ms);
    bool is_late = arrived_ms > answer_u64(taker->sitting, "at") &&
                   strcmp(from, minute_taker_time(taker, answer_u64(taker->sitting, "at"))) != 0;
    return words_note(scope, answer_text(attendee, answer_is(attendee, "name", "") ? "id" : "name"),
                      words_commas(scope,
                                   is_late ? words_say(scope, "minutes.from", "time", from) : "",
                                   left_ms == 0 ? ""
                                                : words_say(scope, "minutes.until", "time",
                                                            minute_taker_time(taker, left_ms))));
}

static void add_attendance(struct minute_taker *taker, struct answer sections)
{
    struct scope *scope = taker->scope;
    struct answer names = words_list(scope);
    struct answer attendees = list_of_sitting(taker, "meeting.attendance", ATTENDEES_MAX);
    compose_sort(attendees, "", "name");
    answer_foreach (attendee, attendees, "") {
        words_add(names, attendee_of(taker, attendee));
    }
    add_section(sections, "attendance", "minutes.attendance",
                answer_u64(taker->sitting, "attended") == 0
                    ? words_say(scope, "minutes.nobody")
                    : words_say(scope, "minutes.attended", "have",
                                words_number(taker->sitting, "attended"), "of",
                                words_number(taker->sitting, "invited")),
                compose_value("names", names));
}

static void add_agenda(const struct minute_taker *taker, struct answer sections)
{
    struct scope *scope = taker->scope;
    struct answer topics = words_list(scope);
    answer_foreach (topic, taker->sitting, "agenda") {
        const char *title = words_subject(scope, answer_text(topic, ""));
        words_add(topics, title == NULL ? answer_text(topic, "") : title);
    }
    answer_foreach (waiting, taker->sitting, "waiting") {
        const char *topic = answer_format(waiting, "proposal/{proposal}");
        if (answer_has(waiting, "has_notice") &&
            !answer_contains(taker->sitting, "agenda", topic)) {
            words_add(topics,
                      words_say(scope, "text.title", "title", answer_text(waiting, "title")));
        }
    }
    if (answer_count(topics, "") > 0) {
        add_section(sections, "agenda", "minutes.agenda", "", compose_value("topics", topics));
    }
}

static void add_motions(struct minute_taker *taker, struct answer sections)
{
    struct scope *scope = taker->scope;
    struct answer motions =
        minute_taker_motions(taker, list_of_sitting(taker, "meeting.business", BUSINESS_MAX));
    const char *text = answer_count(motions, "") == 0 ? words_say(scope, "minutes.no_motions")
                       : answer_count(taker->polls, "") > 0
                           ? words_say(scope, "minutes.voters_present")
                           : "";
    add_section(sections, "motions", "minutes.motions", text, compose_value("motions", motions));
    struct answer votes = minute_taker_other_votes(taker);
    if (answer_count(votes, "") > 0) {
        add_section(sections, "votes", "minutes.votes", "", compose_value("entries", votes));
    }
    struct answer carried = words_list(scope);
    answer_foreach (item, taker->sitting, "carried_over") {
        words_add(carried, answer_text(item, "title"));
    }
    if (answer_count(carried, "") > 0) {
        add_section(sections, "carried", "minutes.carried", "", compose_value("topics", carried));
    }
}

/* The notes are the comments on the meeting that were written during the occurrence. They are left
 * out if the file says who writes the minutes. */
static void add_notes(struct minute_taker *taker, struct answer sections)
{
    if (taker->has_failed || answer_is(taker->sitting, "minutes_by", "minutes")) {
        return;
    }
    struct scope *scope = taker->scope;
    struct answer entries = compose_array(scope);
    struct pager notes =
        pager_open(taker->source, "comment", "comment.list",
                   PARAMS(param_text("on", answer_format(taker->sitting, "meeting/{meeting}")),
                          param_number("since", answer_u64(taker->sitting, "at"))),
                   .may_be_archived = true);
    notes.page_items = NOTES_USUAL;
    pager_foreach (note, &notes) {
        if (answer_u64(note, "time") >= answer_u64(taker->sitting, "until")) {
            break;
        }
        if (answer_count(entries, "") == NOTES_MAX) {
            taker->is_cut = true;
            break;
        }
        (void)minute_taker_entry(taker, entries, answer_u64(note, "time"),
                                 words_name(scope, WORDS_MEMBER, answer_text(note, "author")),
                                 answer_has(note, "body")
                                     ? words_with_mentions(scope, answer_text(note, "body"))
                                     : words_say(scope, "minutes.hidden_note"));
    }
    end_list(taker, &notes);
    if (answer_count(entries, "") > 0) {
        add_section(sections, "notes", "minutes.notes", "", compose_value("entries", entries));
    }
}

static void add_task(const struct minute_taker *taker, struct answer entries, struct answer event)
{
    struct scope *scope = taker->scope;
    uint64_t due_ms = answer_u64(event, "due");
    const char *due =
        due_ms == 0 ? "" : words_say(scope, "time.due", "time", minute_taker_time(taker, due_ms));
    const char *owner = words_name(scope, WORDS_MEMBER, answer_text(event, "owner"));
    (void)minute_taker_entry(taker, entries, answer_u64(event, "time"),
                             words_commas(scope, owner, due), answer_text(event, "title"));
}

/* Reads the events of the occurrence, so that later changes of a task leave the minutes alone. */
static void add_polls_and_tasks(struct minute_taker *taker, struct answer sections)
{
    struct answer polls = compose_array(taker->scope);
    uint32_t opened = 0;
    struct answer entries = compose_array(taker->scope);
    const char *subject = answer_format(taker->sitting, "meeting/{meeting}");
    uint64_t until_ms = answer_u64(taker->sitting, "until");
    struct pager events =
        pager_open(taker->source, "", "event.list",
                   PARAMS(param_if(until_ms != UINT64_MAX, param_number("until", until_ms))));
    events.start = compose_number_at("since", taker->sitting, "at");
    if (taker->has_failed) {
        return;
    }
    pager_foreach (event, &events) {
        if (answer_is(event, "type", "poll.opened") && ++opened <= POLLS_MAX) {
            minute_taker_straw_poll(taker, polls, event);
        }
        if (answer_is(event, "type", "task.added") && answer_is(event, "on", subject)) {
            if (answer_count(entries, "") == TASKS_MAX) {
                taker->is_cut = true;
                break;
            }
            add_task(taker, entries, event);
        }
    }
    taker->is_cut = taker->is_cut || opened > POLLS_MAX;
    taker->has_failed = taker->has_failed || events.code != CONCLAVE_OK;
    if (answer_count(polls, "") > 0) {
        add_section(sections, "polls", "minutes.polls", "", compose_value("entries", polls));
    }
    if (answer_count(entries, "") > 0) {
        add_section(sections, "tasks", "minutes.tasks", "", compose_value("entries", entries));
    }
}

/* --- The document --- */

/* Finds the sitting and the time zone. Returns false after a failure. */
static bool begin(struct minute_taker *taker, const struct meeting_minutes_request *request)
{
    const struct param id = param_text("id", request->meeting);
    struct answer meeting = source_ask(taker->source, "meeting.get", PARAMS(id));
    uint64_t at_ms = request->at_ms;
    if (meeting.json == NULL) {
        return false;
    }
    if (at_ms == 0) {
        struct answer latest =
            source_ask(taker->source, "meeting.sittings", PARAMS(id, param_number("limit", 1)));
        if (latest.json == NULL) {
            return false;
        }
        at_ms = answer_u64(latest, "items.0.at");
    }
    const char *zone = answer_text(meeting, "zone.name");
    taker->zone = zone[0] != '\0' && timezone_known(zone) ? zone : request->zone;
    taker->sitting =
        source_ask(taker->source, "meeting.sitting", PARAMS(id, param_number("at", at_ms)));
    return taker->sitting.json != NULL;
}

struct answer meeting_minutes_make(struct source *source,
                                   const struct meeting_minutes_request *request)
{
    struct scope *scope = source->scope;
    struct minute_taker taker = {.source = source, .scope = scope, .polls = words_list(scope)};
    struct answer sections = compose_array(scope);
    if (!begin(&taker, request)) {
        return answer_borrow(scope, NULL);
    }
    add_attendance(&taker, sections);
    add_agenda(&taker, sections);
    add_motions(&taker, sections);
    add_notes(&taker, sections);
    add_polls_and_tasks(&taker, sections);
    bool is_over = answer_is(taker.sitting, "state", "over");
    struct answer minutes = compose_object(
        scope,
        PARAMS(compose_text_at("meeting", taker.sitting, "meeting"),
               compose_number_at("at", taker.sitting, "at"), param_flag("final", is_over),
               param_text("language", catalogue_find("language")),
               param_text("kind",
                          words_capital(
                              scope, words_say(scope, is_over ? "minutes.kind" : "minutes.draft"))),
               param_text("title", words_of_part(scope, answer_text(taker.sitting, "meeting"),
                                                 answer_text(taker.sitting, "title"))),
               compose_value("facts", facts_of(&taker)), compose_value("sections", sections),
               param_text("record", words_capital(scope, words_say(scope, "minutes.record")))));
    add_written(&taker, request->revision, minutes);
    const char *foot = words_sentences(scope, taker.is_cut ? words_say(scope, "minutes.cut") : "",
                                       words_say(scope, "minutes.source"));
    struct answer signers = words_list(scope);
    if (is_over) {
        words_add(signers, words_capital(scope, words_say(scope, "minutes.signer.presiding")));
        words_add(signers, words_capital(scope, words_say(scope, "minutes.signer.writer")));
    }
    compose_set(minutes, PARAMS(compose_value("signers", signers), param_text("foot", foot)));
    return taker.has_failed || scope->failed ? answer_borrow(scope, NULL) : minutes;
}
