/* The sections of a report that are mostly numbers. See layout.h. */
#include <string.h>

#include "client/report/layout/layout.h"
#include "client/report/timezone.h"
#include "client/answer/phrase.h"
#include "client/report/label.h"
#include "client/words/name.h"
#include "client/words/time.h"
#include "common/base/numbers.h"

/* --- Numbers of the period --- */

bool layout_has_measures(const struct layout *layout, const char *period)
{
    answer_foreach (measure, layout->report, "measures") {
        if (answer_u64(measure, period) > 0) {
            return true;
        }
    }
    return false;
}

/* Writes a row with the activity in one part of the period, if there was any. */
static void write_part(struct layout *layout, struct answer part)
{
    static const char *const names[] = {"ballots", "comments", "proposals", "decisions"};
    bool is_day = timezone_starts_day(layout->zone, answer_u64(part, "since"));
    const char *cells[COUNT_OF(names) + 1] = {is_day ? layout_day(layout, part, "since")
                                                     : layout_time(layout, part, "since")};
    uint64_t total = 0;
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        total += answer_u64(part, names[i]);
        cells[i + 1] = label_measure(part, names[i]);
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
    layout->form->table(layout, "Activity", columns, COUNT_OF(columns));
    answer_foreach (part, layout->report, "activity") {
        write_part(layout, part);
    }
    layout->form->table_end(layout);
}

static bool is_over(struct answer report)
{
    uint64_t now_ms = answer_u64(report, "now");
    return answer_u64(report, "period.until") <= now_ms + 1;
}

static const char *translate_measure(struct answer measure, const char *path)
{
    if (!answer_has(measure, path)) {
        return "-";
    }
    const char *number = words_number(measure, path);
    return answer_is(measure, "unit", "ms")
               ? words_duration(measure.scope, answer_u64(measure, path))
           : answer_is(measure, "unit", "percent")
               ? words_say(measure.scope, "share.percent", "number", number)
               : number;
}

/* Writes a line for each measure, because columns of text do not line up in Arabic. */
static void write_translated_measures(struct layout *layout, bool compares)
{
    layout->form->section(layout, "measures", words_say(layout->scope, "report.numbers"));
    answer_foreach (measure, layout->report, "measures") {
        const char *before = words_say(layout->scope, "report.before", "value",
                                       translate_measure(measure, "before"));
        layout_paragraph(
            layout, "%s: %s", label_measure_name(measure),
            words_note(layout->scope, translate_measure(measure, "now"), compares ? before : ""));
    }
    layout->form->section_end(layout);
}

void layout_write_measures(struct layout *layout)
{
    static const struct layout_column columns[] = {
        {"Measure", 24}, {"This period", 16}, {"Before", 16}, {"Change", 20}};
    struct answer measures = answer_at(layout->report, "measures");
    bool compares = layout_has_measures(layout, "before");
    if (!compares && !layout_has_measures(layout, "now")) {
        return;
    }
    if (layout->is_translated) {
        write_translated_measures(layout, compares);
        return;
    }
    layout->form->section(layout, "measures",
                          compares ? "Compared with the period before" : "In numbers");
    if (compares) {
        layout_paragraph(layout, "The period before is %s.%s",
                         label_range(answer_at(layout->report, "before")),
                         is_over(layout->report) ? "" : " This one is not over yet.");
    }
    layout->form->table(layout, "Measures", columns, compares ? COUNT_OF(columns) : 2);
    answer_foreach (measure, measures, "") {
        const char *const cells[] = {label_measure_name(measure), label_measure(measure, "now"),
                                     label_measure(measure, "before"), label_change(measure)};
        layout->form->row(layout, cells);
    }
    layout->form->table_end(layout);
    write_activity(layout);
    layout->form->section_end(layout);
}

/* --- People --- */

/* Returns the number of a member's contributions. Reasons do not count, because they belong to
 * ballots. */
static uint64_t contributions_of(struct answer person)
{
    return answer_u64(person, "ballots") + answer_u64(person, "open") +
           answer_u64(person, "comments") + answer_u64(person, "reviews") +
           answer_u64(person, "proposals") + answer_u64(person, "tasks");
}

static const char *name_of(const struct layout *layout, struct answer person)
{
    const char *id = answer_text(person, "id");
    if (!layout_shows_id(layout, id)) {
        return words_name(person.scope, WORDS_MEMBER, id);
    }
    return answer_is(person, "name", id) ? id : answer_format(person, "{id}[ ({name})]");
}

static void write_person(struct layout *layout, struct answer person)
{
    static const char *const names[] = {"open",    "reasons",   "comments",
                                        "reviews", "proposals", "tasks"};
    const char *cells[COUNT_OF(names) + 2] = {
        name_of(layout, person), answer_format(person, "{ballots:number} of {of:number}")};
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        cells[i + 2] = phrase_number(layout->scope, answer_u64(person, names[i]));
    }
    layout->form->row(layout, cells);
}

void layout_write_people(struct layout *layout)
{
    static const struct layout_column columns[] = {
        {"Member", 19},  {"Ballots", 11}, {"Open", 5},       {"Reasons", 8},
        {"Comments", 9}, {"Reviews", 8},  {"Proposals", 10}, {"Tasks", 6}};
    struct answer people = answer_at(layout->report, "people");
    layout->form->section(layout, "people", "Who took part");
    struct layout_choice choice = layout_choose(people, contributions_of);
    if (choice.count == 0) {
        layout_paragraph(layout, "Nobody took part in this period.");
        layout->form->section_end(layout);
        return;
    }
    layout_paragraph(layout,
                     "%s took part. Ballots are those in polls that closed in the period, and Open "
                     "those in polls that were still open.",
                     phrase_count(layout->scope, long_list_count(people, ""), "member", "members"));
    layout->form->table(layout, "Members and their contributions", columns, COUNT_OF(columns));
    for (size_t i = 0; i < choice.count; i++) {
        write_person(layout, long_list_item(people, choice.items[i], layout->scope));
    }
    layout->form->table_end(layout);
    layout_write_rest(layout, &choice, "most active members");
    layout->form->section_end(layout);
}

static uint64_t missed_by(struct answer person)
{
    return answer_u64(person, "of");
}

void layout_write_silent(struct layout *layout)
{
    static const struct layout_column columns[] = {{"Member", 31}, {"Polls missed", 13}};
    struct answer silent = answer_at(layout->report, "silent");
    struct layout_choice choice = layout_choose(silent, missed_by);
    if (choice.count == 0) {
        return;
    }
    layout->form->section(layout, "silent", "Who did nothing");
    layout_paragraph(layout, "%s had no ballot, comment, review, proposal or finished task.",
                     phrase_count(layout->scope, long_list_count(silent, ""), "member", "members"));
    layout->form->table(layout, "Members who did nothing", columns, COUNT_OF(columns));
    for (size_t i = 0; i < choice.count; i++) {
        struct answer person = long_list_item(silent, choice.items[i], layout->scope);
        const char *cells[] = {name_of(layout, person),
                               phrase_number(layout->scope, missed_by(person))};
        layout->form->row(layout, cells);
    }
    layout->form->table_end(layout);
    layout_write_rest(layout, &choice, "who missed the most polls");
    layout->form->section_end(layout);
}

/* --- Operations --- */

static uint64_t urgency_of(struct answer row)
{
    const char *level = answer_text(row, "level");
    return strcmp(level, "critical") == 0 ? 2 : strcmp(level, "warning") == 0;
}

static void write_operation(struct layout *layout, struct answer row)
{
    static const enum layout_tone tones[] = {LAYOUT_PLAIN, LAYOUT_WARN, LAYOUT_BAD};
    const char *level = answer_text(row, "level");
    const char *limit = scope_format(layout->scope, "limit: %s", label_measure(row, "threshold"));
    const struct layout_item item = {.title = answer_text(row, "text"),
                                     .status = level,
                                     .tone = strcmp(level, "ok") == 0 ? LAYOUT_GOOD
                                                                      : tones[urgency_of(row)],
                                     .details = {limit}};
    layout_write_item(layout, item);
}

void layout_write_operations(struct layout *layout)
{
    struct answer operations = answer_at(layout->report, "operations");
    struct answer rows = answer_at(operations, "rows");
    if (!answer_has(operations, "")) {
        return;
    }
    layout->form->section(layout, "operations", "Operations");
    if (!answer_is(operations, "problem", "")) {
        layout_paragraph(layout,
                         "It is not known whether the nodes were available. The Prometheus server "
                         "at %s could not be used: %s.",
                         answer_text(operations, "source"), answer_text(operations, "problem"));
    } else {
        layout_paragraph(layout, "Measured by %s.", answer_text(operations, "source"));
    }
    struct layout_choice choice = layout_choose(rows, urgency_of);
    layout_write_list(layout, &choice, write_operation);
    layout_write_rest(layout, &choice, "most urgent measurements");
    layout->form->section_end(layout);
}
