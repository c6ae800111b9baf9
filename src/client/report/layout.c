/* What a report contains. See layout.h. */
#include "client/report/layout.h"

#include <conclave/limits.h>
#include <string.h>

#include "common/json/convert.h"
#include "client/report/phrase.h"

/* --- Decisions --- */

static void add_voters(struct layout_line *line, const json_t *item)
{
    char voted[PHRASE_BYTES];
    char of[PHRASE_BYTES];
    char share[PHRASE_BYTES];
    phrase_number(convert_u64(item, "voted"), voted);
    phrase_number(convert_u64(item, "of"), of);
    phrase_share(convert_u64(item, "voted"), convert_u64(item, "of"), share);
    layout_line_add(line, "%s of %s voted (%s)", voted, of, share);
}

static enum layout_tone tone_of(const char *outcome)
{
    return strcmp(outcome, "passed") == 0        ? LAYOUT_GOOD
           : strcmp(outcome, "to_revision") == 0 ? LAYOUT_WARN
           : strcmp(outcome, "tied") == 0        ? LAYOUT_WARN
           : strcmp(outcome, "cancelled") == 0   ? LAYOUT_PLAIN
                                                 : LAYOUT_BAD;
}

/* Adds the stages of an stv count, as many as fit. */
static void add_stages(struct layout_line *line, const json_t *decision)
{
    const json_t *stages = json_object_get(decision, "stages");
    size_t count = json_array_size(stages);
    for (size_t i = 0; i < count; i++) {
        const char *text = convert_item_text(stages, i);
        if (strlen(line->text) + strlen(text) + LIMIT_ID_BYTES * 2 + 80 > sizeof line->text) {
            layout_line_add(line, "%zu more stages are in `conclave decision show %s`", count - i,
                            convert_text(decision, "id"));
            return;
        }
        layout_line_add(line, "%s", text);
    }
}

static void write_decision(struct layout *layout, const json_t *decision)
{
    struct layout_line sums = {.separator = "; "};
    struct layout_line stages = {.separator = "; "};
    struct layout_line facts = {.text = ""};
    char closed[PHRASE_BYTES];
    const char *outcome = convert_text(decision, "outcome");
    const json_t *arithmetic = json_object_get(decision, "arithmetic");
    const json_t *replaces = json_object_get(decision, "replaces");
    for (size_t i = 0; i < json_array_size(arithmetic); i++) {
        layout_line_add(&sums, "%s", convert_item_text(arithmetic, i));
    }
    add_stages(&stages, decision);
    phrase_day(layout->zone, convert_u64(decision, "closed"), closed);
    layout_line_add(&facts, "closed %s", closed);
    if (convert_text(decision, "proposal")[0] != '\0') {
        layout_line_add(&facts, "proposal %s", convert_text(decision, "proposal"));
    }
    for (size_t i = 0; i < json_array_size(replaces); i++) {
        layout_line_add(&facts, i == 0 ? "replaces %s" : "%s", convert_item_text(replaces, i));
    }
    const struct layout_item item = {.title = convert_text(decision, "title"),
                                     .id = convert_text(decision, "id"),
                                     .status = phrase_state(outcome),
                                     .tone = tone_of(outcome),
                                     .details = {sums.text, stages.text, facts.text}};
    layout->form->item(layout, &item);
}

static uint64_t votes_of(const json_t *decision)
{
    return convert_u64(decision, "voted");
}

/* Returns a new array of the decisions that were not imported. Adds the number of imported ones to
 * `imported`, and of those that passed to `passed`. */
static json_t *own_decisions(const struct layout *layout, uint64_t *imported, uint64_t *passed)
{
    json_t *own = json_array();
    size_t i;
    json_t *decision;
    json_array_foreach(json_object_get(layout->report, "decided"), i, decision)
    {
        if (convert_bool(decision, "imported")) {
            (*imported)++;
            *passed += strcmp(convert_text(decision, "outcome"), "passed") == 0;
        } else if (json_array_append(own, decision) != 0) {
            layout->out->status = CONCLAVE_NO_MEMORY;
        }
    }
    return own;
}

/* Writes only the number of imported decisions, because old minutes can have hundreds of them. */
static void write_imported(struct layout *layout, uint64_t imported, uint64_t passed)
{
    char count[PHRASE_BYTES];
    char of[PHRASE_BYTES];
    phrase_count(imported, "earlier decision", count);
    phrase_number(passed, of);
    layout_paragraph(layout, "%s %s imported from minutes: %s passed. The report as JSON has %s.",
                     count, imported == 1 ? "was" : "were", of, imported == 1 ? "it" : "them");
}

static void write_decided(struct layout *layout)
{
    uint64_t imported = 0;
    uint64_t passed = 0;
    json_t *decided = own_decisions(layout, &imported, &passed);
    struct layout_choice choice;
    layout->form->section(layout, "decided", "Decided");
    layout_choose(decided, votes_of, &choice);
    layout_keep_order(&choice);
    layout_write_list(layout, decided, &choice, write_decision);
    layout_write_rest(layout, decided, &choice, "decisions with the most votes");
    if (choice.count == 0) {
        layout_paragraph(layout, "Nothing was decided in this period.");
    }
    if (imported > 0) {
        write_imported(layout, imported, passed);
    }
    layout->form->section_end(layout);
    json_decref(decided);
}

static void write_superseded_item(struct layout *layout, const json_t *decision)
{
    struct layout_line facts = {.text = ""};
    char day[PHRASE_BYTES];
    phrase_day(layout->zone, convert_u64(decision, "time"), day);
    layout_line_add(&facts, "superseded by %s on %s", convert_text(decision, "by"), day);
    const struct layout_item item = {.title = convert_text(decision, "title"),
                                     .id = convert_text(decision, "id"),
                                     .status = "",
                                     .details = {facts.text}};
    layout->form->item(layout, &item);
}

static void write_superseded(struct layout *layout)
{
    const json_t *superseded = json_object_get(layout->report, "superseded");
    struct layout_choice choice;
    layout_choose(superseded, NULL, &choice);
    if (choice.count > 0) {
        layout->form->section(layout, "superseded", "No longer in force");
        layout_write_list(layout, superseded, &choice, write_superseded_item);
        layout_write_rest(layout, superseded, &choice, "that lost their force first");
        layout->form->section_end(layout);
    }
}

/* --- Open polls and proposals --- */

/* Adds how many members will probably vote, if there is a forecast. */
static void add_expected(struct layout_line *facts, const json_t *expected)
{
    uint64_t from = convert_u64(expected, "from");
    uint64_t to = convert_u64(expected, "to");
    char first[PHRASE_BYTES];
    char last[PHRASE_BYTES];
    phrase_number(from, first);
    phrase_number(to, last);
    if (json_is_object(expected)) {
        layout_line_add(facts, "%s%s%s expected", from == to ? "" : first, from == to ? "" : " to ",
                        last);
    }
}

static void write_poll(struct layout *layout, const json_t *poll)
{
    struct layout_line facts = {.text = ""};
    char time[PHRASE_BYTES];
    uint64_t missing = convert_u64(poll, "quorum_missing");
    phrase_time(layout->zone, convert_u64(poll, "closes"), time);
    layout_line_add(&facts, "closes %s", time);
    add_voters(&facts, poll);
    add_expected(&facts, json_object_get(poll, "expected"));
    if (missing > 0) {
        char count[PHRASE_BYTES];
        phrase_number(missing, count);
        layout_line_add(&facts, "%s more needed for the quorum", count);
    }
    const struct layout_item item = {.title = convert_text(poll, "title"),
                                     .id = convert_text(poll, "id"),
                                     .status = missing > 0 ? "no quorum yet" : "vote",
                                     .tone = missing > 0 ? LAYOUT_WARN : LAYOUT_PLAIN,
                                     .details = {facts.text}};
    layout->form->item(layout, &item);
}

static bool is_late(const json_t *proposal)
{
    return convert_bool(proposal, "late") || convert_bool(proposal, "stuck");
}

static void write_proposal(struct layout *layout, const json_t *proposal)
{
    struct layout_line facts = {.text = ""};
    char day[PHRASE_BYTES];
    uint64_t since_ms = convert_u64(proposal, "since");
    uint64_t due_ms = convert_u64(proposal, "due");
    layout_line_add(&facts, "by %s", convert_text(proposal, "author"));
    if (since_ms != 0) {
        phrase_day(layout->zone, since_ms, day);
        layout_line_add(&facts, "since %s", day);
    }
    if (due_ms != 0) {
        phrase_day(layout->zone, due_ms, day);
        layout_line_add(&facts, "due %s", day);
    }
    const struct layout_item item = {.title = convert_text(proposal, "title"),
                                     .id = convert_text(proposal, "id"),
                                     .status = convert_bool(proposal, "stuck") ? "stuck"
                                               : convert_bool(proposal, "late")
                                                   ? "late"
                                                   : convert_text(proposal, "stage"),
                                     .tone = is_late(proposal) ? LAYOUT_WARN : LAYOUT_PLAIN,
                                     .details = {convert_text(proposal, "state"), facts.text}};
    layout->form->item(layout, &item);
}

/* Returns a new array of the open proposals that are late if `late` is true, else of the others. */
static json_t *proposals_by_lateness(const struct layout *layout, bool late)
{
    const json_t *open = json_object_get(layout->report, "open");
    json_t *found = json_array();
    size_t i;
    json_t *proposal;
    json_array_foreach(json_object_get(open, "proposals"), i, proposal)
    {
        if (is_late(proposal) == late && json_array_append(found, proposal) != 0) {
            layout->out->status = CONCLAVE_NO_MEMORY;
        }
    }
    return found;
}

static void write_open(struct layout *layout)
{
    const json_t *polls = json_object_get(json_object_get(layout->report, "open"), "polls");
    json_t *proposals = proposals_by_lateness(layout, false);
    struct layout_choice choice;
    char count[PHRASE_BYTES];
    layout->form->section(layout, "open", "Open");
    if (json_array_size(polls) + json_array_size(proposals) == 0) {
        layout_paragraph(layout, "No poll and no proposal is open.");
    }
    if (json_array_size(polls) > 0) {
        phrase_count(json_array_size(polls), "poll", count);
        layout_paragraph(layout, "%s%s:", count,
                         json_array_size(polls) == 1 ? "" : ", the next to close first");
        layout_choose(polls, NULL, &choice);
        layout_write_list(layout, polls, &choice, write_poll);
        layout_write_rest(layout, polls, &choice, "polls that close first");
    }
    if (json_array_size(proposals) > 0) {
        phrase_count(json_array_size(proposals), "proposal", count);
        layout_paragraph(layout, "%s%s:", count,
                         json_array_size(proposals) == 1 ? "" : ", the soonest deadline first");
        layout_choose(proposals, NULL, &choice);
        layout_write_list(layout, proposals, &choice, write_proposal);
        layout_write_rest(layout, proposals, &choice, "proposals with the soonest deadlines");
    }
    layout->form->section_end(layout);
    json_decref(proposals);
}

static void write_late(struct layout *layout)
{
    json_t *proposals = proposals_by_lateness(layout, true);
    struct layout_choice choice;
    layout_choose(proposals, NULL, &choice);
    if (choice.count > 0) {
        layout->form->section(layout, "late", "Late");
        layout_write_list(layout, proposals, &choice, write_proposal);
        layout_write_rest(layout, proposals, &choice, "proposals that have waited longest");
        layout->form->section_end(layout);
    }
    json_decref(proposals);
}

/* --- Tasks and alerts --- */

static void write_task(struct layout *layout, const json_t *task)
{
    struct layout_line facts = {.text = ""};
    char day[PHRASE_BYTES];
    uint64_t due_ms = convert_u64(task, "due");
    uint64_t now_ms = convert_u64(json_object_get(layout->report, "log"), "time");
    bool overdue = due_ms != 0 && due_ms < now_ms;
    layout_line_add(&facts, "%s", convert_text(task, "owner"));
    if (due_ms != 0) {
        phrase_day(layout->zone, due_ms, day);
        layout_line_add(&facts, "due %s", day);
    }
    if (convert_text(task, "on")[0] != '\0') {
        layout_line_add(&facts, "for %s", convert_text(task, "on"));
    }
    const struct layout_item item = {.title = convert_text(task, "title"),
                                     .id = convert_text(task, "id"),
                                     .status = overdue ? "overdue"
                                                       : phrase_state(convert_text(task, "status")),
                                     .tone = overdue ? LAYOUT_WARN : LAYOUT_PLAIN,
                                     .details = {facts.text}};
    layout->form->item(layout, &item);
}

static void write_tasks(struct layout *layout)
{
    const json_t *tasks = json_object_get(layout->report, "tasks");
    const json_t *items = json_object_get(tasks, "items");
    struct layout_choice choice;
    char added[PHRASE_BYTES];
    char finished[PHRASE_BYTES];
    char open[PHRASE_BYTES];
    char overdue[PHRASE_BYTES];
    phrase_count(convert_u64(tasks, "added"), "new task", added);
    phrase_number(convert_u64(tasks, "finished"), finished);
    phrase_number(convert_u64(tasks, "open"), open);
    phrase_number(convert_u64(tasks, "overdue"), overdue);
    layout->form->section(layout, "tasks", "Tasks");
    if (convert_u64(tasks, "added") + convert_u64(tasks, "finished") + convert_u64(tasks, "open") ==
        0) {
        layout_paragraph(layout, "There are no tasks.");
        layout->form->section_end(layout);
        return;
    }
    layout_paragraph(layout, "%s, and %s finished. Now %s open, %s of them overdue.", added,
                     finished, open, overdue);
    layout_choose(items, NULL, &choice);
    layout_write_list(layout, items, &choice, write_task);
    layout_write_rest(layout, items, &choice, "most urgent tasks");
    layout->form->section_end(layout);
}

static uint64_t is_critical(const json_t *alert)
{
    return strcmp(convert_text(alert, "level"), "critical") == 0;
}

static void write_alert(struct layout *layout, const json_t *alert)
{
    uint64_t time_ms = convert_u64(alert, "time");
    char time[PHRASE_BYTES] = "";
    uint64_t now_ms = convert_u64(json_object_get(layout->report, "log"), "time");
    phrase_long_day(layout->zone, time_ms, time);
    if (time_ms == 0 || time_ms == now_ms || strstr(convert_text(alert, "text"), time) != NULL) {
        time[0] = '\0'; /* no time if the alert is about the present, or if its text has the day */
    } else {
        phrase_time(layout->zone, time_ms, time);
    }
    const struct layout_item item = {.title = convert_text(alert, "text"),
                                     .id = "",
                                     .status = convert_text(alert, "level"),
                                     .tone = is_critical(alert) ? LAYOUT_BAD : LAYOUT_WARN,
                                     .details = {time}};
    layout->form->item(layout, &item);
}

static void write_alerts(struct layout *layout)
{
    const json_t *alerts = json_object_get(layout->report, "alerts");
    struct layout_choice choice;
    layout_choose(alerts, is_critical, &choice);
    layout->form->section(layout, "alerts", "Alerts");
    layout_write_list(layout, alerts, &choice, write_alert);
    layout_write_rest(layout, alerts, &choice, "most important alerts");
    if (choice.count == 0) {
        layout_paragraph(layout, "There are no alerts.");
    }
    layout->form->section_end(layout);
}

/* --- The whole report --- */

static void write_head(struct layout *layout)
{
    const json_t *period = json_object_get(layout->report, "period");
    uint64_t now_ms = convert_u64(json_object_get(layout->report, "log"), "time");
    struct layout_line range = {.text = ""};
    char text[PHRASE_BYTES];
    phrase_range(period, text);
    layout_line_add(&range, "%s", text);
    if (now_ms != 0 && now_ms + 1 < convert_u64(period, "until")) {
        phrase_time(layout->zone, now_ms, text);
        layout_line_add(&range, "so far: the log ends on %s", text);
    }
    phrase_period(period, text);
    layout->form->head(layout, text, range.text);
}

static void write_foot(struct layout *layout)
{
    const json_t *log = json_object_get(layout->report, "log");
    struct layout_line foot = {.text = ""};
    bool is_utc = layout->zone == NULL || strcmp(layout->zone, "UTC") == 0;
    char index[PHRASE_BYTES];
    char time[PHRASE_BYTES];
    phrase_number(convert_u64(log, "index"), index);
    phrase_time(layout->zone, convert_u64(log, "time"), time);
    layout_line_add(&foot, "Made from the log of cluster %s up to entry %s, %s. Times are in %s%s.",
                    convert_text(layout->report, "cluster"), index, time,
                    is_utc ? "" : "the time zone ", is_utc ? "UTC" : layout->zone);
    layout->form->foot(layout, foot.text);
}

void layout_write(const struct layout_form *form, const json_t *report, struct buffer *out)
{
    ASSERT(form != NULL && report != NULL && out != NULL);
    struct layout layout = {.form = form,
                            .report = report,
                            .zone = phrase_zone(json_object_get(report, "period")),
                            .out = out};
    write_head(&layout);
    form->summary(&layout, json_object_get(report, "summary"));
    write_decided(&layout);
    write_open(&layout);
    write_late(&layout);
    write_superseded(&layout);
    write_tasks(&layout);
    layout_write_measures(&layout);
    layout_write_people(&layout);
    layout_write_rationales(&layout);
    layout_write_insight(&layout);
    write_alerts(&layout);
    layout_write_operations(&layout);
    write_foot(&layout);
}
