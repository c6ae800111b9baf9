/* The sections of a report that are mostly numbers. See layout.h. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "common/json/convert.h"
#include "client/report/layout.h"
#include "client/report/phrase.h"
#include "client/report/timezone.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* --- Numbers of the period --- */

bool layout_has_measures(const struct layout *layout, const char *period)
{
    size_t i;
    const json_t *measure;
    json_array_foreach(json_object_get(layout->report, "measures"), i, measure)
    {
        if (convert_u64(measure, period) > 0) {
            return true;
        }
    }
    return false;
}

/* Writes a row with the activity in one part of the period, if there was any. */
static void write_part(struct layout *layout, const json_t *part)
{
    static const char *const names[] = {"ballots", "comments", "proposals", "decisions"};
    char texts[COUNT(names) + 1][PHRASE_BYTES];
    const char *cells[COUNT(names) + 1];
    uint64_t since_ms = convert_u64(part, "since");
    uint64_t total = 0;
    if (timezone_starts_day(layout->zone, since_ms)) {
        phrase_day(layout->zone, since_ms, texts[0]);
    } else {
        phrase_time(layout->zone, since_ms, texts[0]);
    }
    cells[0] = texts[0];
    for (size_t i = 0; i < COUNT(names); i++) {
        total += convert_u64(part, names[i]);
        phrase_measure(json_object_get(part, names[i]), "count", texts[i + 1]);
        cells[i + 1] = texts[i + 1];
    }
    if (total > 0) {
        layout->form->row(layout, cells);
    }
}

static void write_activity(struct layout *layout)
{
    static const struct layout_column columns[] = {{"Activity from", 24},
                                                   {"Ballots", 12},
                                                   {"Comments", 12},
                                                   {"Proposals", 12},
                                                   {"Decisions", 12}};
    size_t i;
    const json_t *part;
    layout->form->table(layout, "Activity", columns, COUNT(columns));
    json_array_foreach(json_object_get(layout->report, "activity"), i, part)
    {
        write_part(layout, part);
    }
    layout->form->table_end(layout);
}

static bool is_over(const json_t *report)
{
    uint64_t now_ms = convert_u64(json_object_get(report, "log"), "time");
    return convert_u64(json_object_get(report, "period"), "until") <= now_ms + 1;
}

void layout_write_measures(struct layout *layout)
{
    static const struct layout_column columns[] = {
        {"Measure", 24}, {"This period", 16}, {"Before", 16}, {"Change", 20}};
    const json_t *measures = json_object_get(layout->report, "measures");
    char range[PHRASE_BYTES];
    bool compares = layout_has_measures(layout, "before");
    if (!compares && !layout_has_measures(layout, "now")) {
        return;
    }
    layout->form->section(layout, "measures",
                          compares ? "Compared with the period before" : "In numbers");
    if (compares) {
        phrase_range(json_object_get(layout->report, "before"), range);
        layout_paragraph(layout, "The period before is %s.%s", range,
                         is_over(layout->report) ? "" : " This one is not over yet.");
    }
    layout->form->table(layout, "Measures", columns, compares ? COUNT(columns) : 2);
    for (size_t i = 0; i < json_array_size(measures); i++) {
        const json_t *measure = json_array_get(measures, i);
        const char *unit = convert_text(measure, "unit");
        char now[PHRASE_BYTES];
        char before[PHRASE_BYTES];
        char change[PHRASE_BYTES];
        phrase_measure(json_object_get(measure, "now"), unit, now);
        phrase_measure(json_object_get(measure, "before"), unit, before);
        phrase_change(measure, change);
        const char *const cells[] = {phrase_measure_name(convert_text(measure, "name")), now,
                                     before, change};
        layout->form->row(layout, cells);
    }
    layout->form->table_end(layout);
    write_activity(layout);
    layout->form->section_end(layout);
}

/* --- People --- */

/* Returns the number of a member's contributions. Reasons do not count, because they belong to
 * ballots. */
static uint64_t contributions_of(const json_t *person)
{
    return convert_u64(person, "ballots") + convert_u64(person, "open") +
           convert_u64(person, "comments") + convert_u64(person, "reviews") +
           convert_u64(person, "proposals") + convert_u64(person, "tasks");
}

static void write_person(struct layout *layout, const json_t *person)
{
    static const char *const names[] = {"open",    "reasons",   "comments",
                                        "reviews", "proposals", "tasks"};
    struct layout_line who = {.text = ""};
    char numbers[COUNT(names)][PHRASE_BYTES];
    char of[PHRASE_BYTES];
    char ballots[PHRASE_BYTES];
    const char *cells[COUNT(names) + 2] = {who.text, ballots};
    const char *name = convert_text(person, "name");
    const char *id = convert_text(person, "id");
    if (name[0] == '\0' || strcmp(name, id) == 0) {
        layout_line_add(&who, "%s", id);
    } else {
        layout_line_add(&who, "%s (%s)", id, name);
    }
    phrase_number(convert_u64(person, "ballots"), numbers[0]);
    phrase_number(convert_u64(person, "of"), of);
    (void)snprintf(ballots, sizeof ballots, "%.32s of %.32s", numbers[0], of);
    for (size_t i = 0; i < COUNT(names); i++) {
        phrase_number(convert_u64(person, names[i]), numbers[i]);
        cells[i + 2] = numbers[i];
    }
    layout->form->row(layout, cells);
}

void layout_write_people(struct layout *layout)
{
    static const struct layout_column columns[] = {
        {"Member", 19},  {"Ballots", 11}, {"Open", 5},       {"Reasons", 8},
        {"Comments", 9}, {"Reviews", 8},  {"Proposals", 10}, {"Tasks", 6}};
    const json_t *people = json_object_get(layout->report, "people");
    struct layout_choice choice;
    char count[PHRASE_BYTES];
    layout->form->section(layout, "people", "Who took part");
    layout_choose(people, contributions_of, &choice);
    if (choice.count == 0) {
        layout_paragraph(layout, "Nobody took part in this period.");
        layout->form->section_end(layout);
        return;
    }
    phrase_count(json_array_size(people), "member", count);
    layout_paragraph(layout,
                     "%s took part. Ballots are those in polls that closed in the period, and Open "
                     "those in polls that were still open.",
                     count);
    layout->form->table(layout, "Members and their contributions", columns, COUNT(columns));
    for (size_t i = 0; i < choice.count; i++) {
        write_person(layout, json_array_get(people, choice.items[i]));
    }
    layout->form->table_end(layout);
    layout_write_rest(layout, people, &choice, "most active members");
    layout->form->section_end(layout);
}

/* --- Operations --- */

static uint64_t urgency_of(const json_t *row)
{
    const char *level = convert_text(row, "level");
    return strcmp(level, "critical") == 0 ? 2 : strcmp(level, "warning") == 0;
}

static void write_operation(struct layout *layout, const json_t *row)
{
    static const enum layout_tone tones[] = {LAYOUT_PLAIN, LAYOUT_WARN, LAYOUT_BAD};
    struct layout_line limit = {.text = ""};
    char threshold[PHRASE_BYTES];
    const char *level = convert_text(row, "level");
    phrase_measure(json_object_get(row, "threshold"), convert_text(row, "unit"), threshold);
    layout_line_add(&limit, "limit: %s", threshold);
    const struct layout_item item = {.title = convert_text(row, "text"),
                                     .status = level,
                                     .tone = strcmp(level, "ok") == 0 ? LAYOUT_GOOD
                                                                      : tones[urgency_of(row)],
                                     .details = {limit.text}};
    layout->form->item(layout, &item);
}

void layout_write_operations(struct layout *layout)
{
    const json_t *operations = json_object_get(layout->report, "operations");
    const json_t *rows = json_object_get(operations, "rows");
    struct layout_choice choice;
    if (!json_is_object(operations)) {
        return;
    }
    layout->form->section(layout, "operations", "Operations");
    if (convert_text(operations, "problem")[0] != '\0') {
        layout_paragraph(layout,
                         "It is not known whether the nodes were available. The Prometheus server "
                         "at %s could not be used: %s.",
                         convert_text(operations, "source"), convert_text(operations, "problem"));
    } else {
        layout_paragraph(layout, "Measured by %s.", convert_text(operations, "source"));
    }
    layout_choose(rows, urgency_of, &choice);
    layout_write_list(layout, rows, &choice, write_operation);
    layout_write_rest(layout, rows, &choice, "most urgent measurements");
    layout->form->section_end(layout);
}
