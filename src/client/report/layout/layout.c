/* Chooses the sections of a report and their contents. See layout.h. */
#include "client/report/layout/layout.h"

#include <string.h>

#include "client/answer/phrase.h"
#include "client/report/label.h"
#include "client/report/compose.h"
#include "client/words/figures.h"
#include "client/words/name.h"
#include "client/words/outcome.h"

/* Returns a message with one value, or "" if the value is "". */
static const char *describe(const struct layout *layout, const char *id, const char *name,
                            const char *value)
{
    return value[0] == '\0' ? "" : words_say(layout->scope, id, name, value);
}

/* Returns a message with the day at a path, such as "due 24 Dec 2026", or "" for the time 0. */
static const char *describe_day(const struct layout *layout, const char *id, struct answer item,
                                const char *path)
{
    return describe(layout, id, "time",
                    answer_u64(item, path) == 0 ? "" : layout_day(layout, item, path));
}

static const char *name_member(struct answer item, const char *path)
{
    return words_name(item.scope, WORDS_MEMBER, answer_text(item, path));
}

static const char *name_subject(const struct layout *layout, const char *subject)
{
    const char *title = words_subject(layout->scope, subject);
    return title == NULL ? subject : title;
}

/* --- Decisions --- */

#define LIST_BYTES                                                                 \
    816u /* size limit for a decision's stages or effects; later ones are left out \
          */

static enum layout_tone tone_of(const char *outcome)
{
    return strcmp(outcome, "passed") == 0        ? LAYOUT_GOOD
           : strcmp(outcome, "to_revision") == 0 ? LAYOUT_WARN
           : strcmp(outcome, "tied") == 0        ? LAYOUT_WARN
           : strcmp(outcome, "cancelled") == 0   ? LAYOUT_PLAIN
                                                 : LAYOUT_BAD;
}

/* Returns the "stages" of an stv count, or the "effects" of a decision, as many as fit. */
static const char *describe_fitting(struct answer decision, const char *list)
{
    struct builder text = builder_begin(decision.scope);
    answer_foreach (part, decision, list) {
        if (text.size + strlen(answer_text(part, "")) > LIST_BYTES) {
            builder_add_item(&text, "; ",
                             words_have_names() || words_has_random_id(answer_text(decision, "id"))
                                 ? "…"
                                 : scope_format(decision.scope,
                                                "%zu more %s are in `conclave decision show %s`",
                                                answer_count(decision, list) - part_index, list,
                                                answer_text(decision, "id")));
            return text.text;
        }
        builder_add_item(&text, "; ", answer_text(part, ""));
    }
    return text.text;
}

/* Says who could vote, unless that is only the number that the arithmetic has. */
static const char *describe_voters(struct answer decision)
{
    struct answer voters = answer_at(decision, "voters");
    struct answer groups = words_list(decision.scope);
    answer_foreach (line, voters, "") {
        words_add(groups, line_index == 0 ? "" : answer_text(line, ""));
    }
    return answer_count(groups, "") == 0
               ? ""
               : words_say(decision.scope, "report.voters", "all", answer_text(voters, "0"),
                           "groups", words_and(groups));
}

static const char *describe_effects(struct answer decision)
{
    const char *effects = describe_fitting(decision, "effects");
    return effects[0] == '\0' ? "" : words_say(decision.scope, "report.effects", "text", effects);
}

static void write_decision(struct layout *layout, struct answer decision)
{
    struct builder sums = builder_begin(layout->scope);
    const char *outcome = answer_text(decision, "outcome");
    answer_foreach (text, decision, "arithmetic") {
        builder_add_item(&sums, "; ", answer_text(text, ""));
    }
    const char *facts = scope_join(
        layout->scope, "", describe_day(layout, "report.closed", decision, "closed"),
        !layout_shows_id(layout, answer_text(decision, "proposal"))
            ? ""
            : answer_format(decision, "[, proposal {proposal}][, replaces {replaces:list}]"
                                      "[, under version {constitution} of the constitution]"));
    const char *force = describe(layout, "report.force", "text", answer_text(decision, "force"));
    bool is_straw = answer_has(decision, "straw");
    const struct layout_item item = {
        .title = answer_text(decision, "title"),
        .id = answer_text(decision, "id"),
        .status = words_note(layout->scope,
                             answer_has(decision, "verdict")
                                 ? answer_text(decision, "verdict")
                                 : words_outcome(decision.scope, outcome),
                             is_straw ? words_say(layout->scope, "report.straw") : ""),
        .tone = is_straw ? LAYOUT_PLAIN : tone_of(outcome),
        .details = {sums.text, describe_fitting(decision, "stages"), describe_voters(decision),
                    describe_effects(decision), scope_join(layout->scope, "; ", facts, force)}};
    layout_write_item(layout, item);
}

static uint64_t votes_of(struct answer decision)
{
    return answer_u64(decision, "voted");
}

static void write_unvoted_item(struct layout *layout, struct answer proposal)
{
    const char *facts = describe_day(layout, "report.unvoted", proposal, "time");
    const struct layout_item item = {.title = answer_text(proposal, "title"),
                                     .id = answer_text(proposal, "id"),
                                     .details = {facts}};
    layout_write_item(layout, item);
}

/* Writes decisions that come after the main ones, below the message `id`. */
static void write_lesser(struct layout *layout, struct answer decisions, const char *id,
                         const char *shown)
{
    struct layout_choice choice = layout_choose(decisions, votes_of);
    if (choice.count > 0) {
        layout_keep_order(&choice);
        layout_say(layout, id);
        layout_write_list(layout, &choice, write_decision);
        layout_write_rest(layout, &choice, shown);
    }
}

static void write_decided(struct layout *layout)
{
    uint64_t imported = 0;
    uint64_t passed = 0;
    struct answer decided = compose_array(layout->scope);
    struct answer procedure = compose_array(layout->scope);
    struct answer straw = compose_array(layout->scope);
    long_list_foreach (decision, layout->report, "decided") {
        if (answer_has(decision, "imported")) {
            imported++;
            passed += answer_is(decision, "outcome", "passed");
        } else if (answer_has(decision, "procedure")) {
            long_list_add(procedure, decision.json);
        } else {
            long_list_add(answer_has(decision, "straw") ? straw : decided, decision.json);
        }
    }
    layout->form->section(layout, "decided", words_say(layout->scope, "report.decided"));
    struct layout_choice choice = layout_choose(decided, votes_of);
    layout_keep_order(&choice);
    layout_write_list(layout, &choice, write_decision);
    layout_write_rest(layout, &choice, "decisions with the most votes");
    struct layout_choice unvoted = layout_choose(answer_at(layout->report, "unvoted"), NULL);
    if (unvoted.count > 0) {
        layout_write_list(layout, &unvoted, write_unvoted_item);
        layout_write_rest(layout, &unvoted, "that were enacted first");
    } else if (choice.count + long_list_count(procedure, "") == 0) {
        layout_say(layout, "report.no_decisions");
    }
    write_lesser(layout, procedure, "report.procedure", "motions with the most votes");
    write_lesser(layout, straw, "report.straw_polls", "straw polls with the most votes");
    if (imported > 0) {
        /* Only their number, because old minutes can have hundreds of decisions. */
        layout->form->paragraph(layout, words_count(layout->scope, "report.imported", imported,
                                                    "passed", words_figure(layout->scope, passed)));
    }
    layout->form->section_end(layout);
}

static void write_superseded_item(struct layout *layout, struct answer decision)
{
    const char *later = layout_shows_id(layout, answer_text(decision, "by"))
                            ? answer_text(decision, "by")
                        : answer_has(decision, "by_title")
                            ? answer_text(decision, "by_title")
                            : name_subject(layout, answer_format(decision, "decision/{by}"));
    const char *facts = words_say(layout->scope, "report.superseded_by", "later", later, "time",
                                  layout_day(layout, decision, "time"));
    const struct layout_item item = {.title = answer_text(decision, "title"),
                                     .id = answer_text(decision, "id"),
                                     .details = {facts}};
    layout_write_item(layout, item);
}

static void write_superseded(struct layout *layout)
{
    struct answer superseded = answer_at(layout->report, "superseded");
    struct layout_choice choice = layout_choose(superseded, NULL);
    if (choice.count > 0) {
        layout->form->section(layout, "superseded", words_say(layout->scope, "report.superseded"));
        layout_write_list(layout, &choice, write_superseded_item);
        layout_write_rest(layout, &choice, "that lost their force first");
        layout->form->section_end(layout);
    }
}

/* --- Open polls and proposals --- */

/* Returns how many members will probably vote, or "" if there is no forecast. */
static const char *describe_expected(const struct layout *layout, struct answer expected)
{
    const char *to = answer_format(expected, "[{to:number}]");
    return describe(layout, "report.expected", "number",
                    answer_u64(expected, "from") == answer_u64(expected, "to")
                        ? to
                        : words_say(layout->scope, "report.range", "from",
                                    words_number(expected, "from"), "to", to));
}

static void write_poll(struct layout *layout, struct answer poll)
{
    bool has_closed =
        answer_is(poll, "hidden.phase", "opening") ||
        (answer_is(poll, "hidden.phase", "preparing") && answer_u64(poll, "hidden.round") > 1);
    bool lacks_quorum = answer_u64(poll, "quorum_missing") > 0 && !has_closed;
    struct scope *scope = layout->scope;
    const char *facts = words_commas(
        scope,
        has_closed ? ""
                   : words_say(scope, "time.closes", "time", layout_time(layout, poll, "closes")),
        words_voted_share(scope, answer_u64(poll, "voted"), answer_u64(poll, "of")),
        describe_expected(layout, answer_at(poll, "expected")),
        lacks_quorum
            ? words_say(scope, "count.quorum_needs", "needed", words_number(poll, "quorum_missing"))
            : "",
        words_poll_kind(poll), answer_text(poll, "hidden.kind"));
    const struct layout_item item = {.title = answer_text(poll, "title"),
                                     .id = answer_text(poll, "id"),
                                     .status = lacks_quorum
                                                   ? words_outcome_so_far(scope, "no_quorum")
                                               : has_closed ? words_outcome(scope, "hidden")
                                                            : words_say(scope, "todo.short.vote"),
                                     .tone = lacks_quorum ? LAYOUT_WARN : LAYOUT_PLAIN,
                                     .details = {facts, answer_text(poll, "hidden.progress")}};
    layout_write_item(layout, item);
}

static bool is_late(struct answer proposal)
{
    return answer_has(proposal, "late") || answer_has(proposal, "stuck");
}

static void write_proposal(struct layout *layout, struct answer proposal)
{
    const char *facts = words_commas(
        layout->scope, describe(layout, "report.by", "name", name_member(proposal, "author")),
        describe_day(layout, "report.since", proposal, "since"),
        describe_day(layout, "time.due", proposal, "due"));
    const char *status = answer_has(proposal, "stuck")    ? "stuck"
                         : answer_has(proposal, "late")   ? "late"
                         : answer_has(proposal, "passed") ? "passed"
                                                          : answer_text(proposal, "stage");
    const struct layout_item item = {
        .title = answer_text(proposal, "title"),
        .id = answer_text(proposal, "id"),
        .status = words_lookup(layout->scope, "report.status.", status, status),
        .tone = is_late(proposal) ? LAYOUT_WARN : LAYOUT_PLAIN,
        .details = {answer_text(proposal, "state"), facts}};
    layout_write_item(layout, item);
}

/* Returns the open proposals that are late if `late` is true, else the others. */
static struct answer proposals_by_lateness(const struct layout *layout, bool late)
{
    struct answer found = compose_array(layout->scope);
    answer_foreach (proposal, layout->report, "open.proposals") {
        if (is_late(proposal) == late) {
            compose_add_value(found, proposal);
        }
    }
    return found;
}

static void write_open(struct layout *layout)
{
    struct layout_choice polls = layout_choose(answer_at(layout->report, "open.polls"), NULL);
    struct layout_choice proposals = layout_choose(proposals_by_lateness(layout, false), NULL);
    layout->form->section(layout, "open", words_say(layout->scope, "report.open"));
    if (polls.count + proposals.count == 0) {
        layout_say(layout, "report.nothing_open");
    }
    if (polls.count > 0) {
        layout->form->paragraph(
            layout, words_count(layout->scope, "report.polls", answer_count(polls.list, "")));
        layout_write_list(layout, &polls, write_poll);
        layout_write_rest(layout, &polls, "polls that close first");
    }
    if (proposals.count > 0) {
        layout->form->paragraph(layout, words_count(layout->scope, "report.proposals",
                                                    answer_count(proposals.list, "")));
        layout_write_list(layout, &proposals, write_proposal);
        layout_write_rest(layout, &proposals, "proposals with the soonest deadlines");
    }
    layout->form->section_end(layout);
}

static void write_late(struct layout *layout)
{
    struct answer proposals = proposals_by_lateness(layout, true);
    struct layout_choice choice = layout_choose(proposals, NULL);
    if (choice.count > 0) {
        layout->form->section(layout, "late", words_say(layout->scope, "report.late"));
        layout_write_list(layout, &choice, write_proposal);
        layout_write_rest(layout, &choice, "proposals that have waited longest");
        layout->form->section_end(layout);
    }
}

/* --- Tasks and alerts --- */

static void write_task(struct layout *layout, struct answer task)
{
    uint64_t due_ms = answer_u64(task, "due");
    bool is_done = answer_is(task, "status", "done");
    bool overdue = !is_done && due_ms != 0 && due_ms < answer_u64(layout->report, "now");
    const char *status = overdue ? "overdue" : answer_text(task, "status");
    const char *facts = words_commas(
        layout->scope, name_member(task, "owner"), describe_day(layout, "time.due", task, "due"),
        describe(layout, "report.for", "subject", name_subject(layout, answer_text(task, "on"))));
    const char *note =
        scope_join(layout->scope, ": ", name_member(task, "note_by"), answer_text(task, "note"));
    const struct layout_item item = {
        .title = answer_text(task, "title"),
        .id = answer_text(task, "id"),
        .status = words_lookup(layout->scope, "report.status.", status, status),
        .tone = overdue   ? LAYOUT_WARN
                : is_done ? LAYOUT_GOOD
                          : LAYOUT_PLAIN,
        .details = {facts, note}};
    layout_write_item(layout, item);
}

static void write_tasks(struct layout *layout)
{
    struct answer tasks = answer_at(layout->report, "tasks");
    struct layout_choice choice = layout_choose(answer_at(tasks, "items"), NULL);
    layout->form->section(layout, "tasks", words_say(layout->scope, "report.tasks"));
    if (answer_u64(tasks, "added") + answer_u64(tasks, "finished") + answer_u64(tasks, "open") ==
        0) {
        layout_say(layout, "report.no_tasks");
    } else {
        layout->form->paragraph(layout, words_count(layout->scope, "report.task_counts",
                                                    answer_u64(tasks, "added"), "finished",
                                                    words_number(tasks, "finished"), "open",
                                                    words_number(tasks, "open"), "overdue",
                                                    words_number(tasks, "overdue")));
        layout_write_list(layout, &choice, write_task);
        layout_write_rest(layout, &choice, "most urgent tasks");
    }
    layout->form->section_end(layout);
}

static void write_roadmap(struct layout *layout)
{
    if (answer_count(layout->report, "roadmap") == 0) {
        return;
    }
    layout->form->section(layout, "roadmap", words_say(layout->scope, "report.roadmap"));
    answer_foreach (goal, layout->report, "roadmap") {
        struct layout_choice choice = layout_choose(answer_at(goal, "milestones"), NULL);
        const char *title = words_note(
            layout->scope, phrase_title(layout->scope, answer_text(goal, "title")),
            layout_shows_id(layout, answer_text(goal, "on")) ? answer_text(goal, "on") : "");
        layout_say(layout,
                   choice.count < answer_u64(goal, "of") ? "report.goal_partly" : "report.goal",
                   "title", title, "done", words_number(goal, "done"), "of",
                   words_number(goal, "of"), "time", layout_day(layout, goal, "due"));
        layout_write_list(layout, &choice, write_task);
    }
    if (answer_has(layout->report, "more_goals")) {
        layout_say(layout, "report.more_goals");
    }
    layout->form->section_end(layout);
}

static uint64_t is_critical(struct answer alert)
{
    return answer_is(alert, "level", "critical");
}

static void write_alert(struct layout *layout, struct answer alert)
{
    uint64_t time_ms = answer_u64(alert, "time");
    /* The time is left out if the alert is about the present, or if its text has the day. */
    bool has_time = time_ms != 0 && time_ms != answer_u64(layout->report, "now") &&
                    strstr(answer_text(alert, "text"),
                           label_long_day(layout->scope, layout->zone, time_ms)) == NULL;
    const struct layout_item item = {
        .title = answer_text(alert, "text"),
        .id = "",
        .status =
            words_say(layout->scope, is_critical(alert) ? "report.critical" : "report.warning"),
        .tone = is_critical(alert) ? LAYOUT_BAD : LAYOUT_WARN,
        .details = {has_time ? layout_time(layout, alert, "time") : ""}};
    layout_write_item(layout, item);
}

static void write_alerts(struct layout *layout)
{
    struct answer alerts = answer_at(layout->report, "alerts");
    struct layout_choice choice = layout_choose(alerts, is_critical);
    layout->form->section(layout, "alerts", words_say(layout->scope, "report.alerts"));
    layout_write_list(layout, &choice, write_alert);
    layout_write_rest(layout, &choice, "most important alerts");
    if (choice.count == 0) {
        layout_say(layout, "report.no_alerts");
    }
    layout->form->section_end(layout);
}

/* --- The whole report --- */

static void write_head(struct layout *layout)
{
    struct answer period = answer_at(layout->report, "period");
    uint64_t now_ms = answer_u64(layout->report, "now");
    const char *range = label_range(period);
    if (now_ms != 0 && now_ms + 1 < answer_u64(period, "until")) {
        range = scope_format(layout->scope, "%s, so far: until %s", range,
                             layout_time(layout, layout->report, "now"));
    }
    layout->form->head(layout, label_period(period), range);
}

static void write_foot(struct layout *layout)
{
    bool is_utc = layout->zone == NULL || strcmp(layout->zone, "UTC") == 0;
    const char *text = scope_format(
        layout->scope, "%s, %s. Times are in %s.%s",
        answer_format(
            layout->report,
            layout->form->is_letter
                ? "Made from our records"
                : "Made from the log of cluster {cluster} up to entry {log.index:number}"),
        layout_time(layout, layout->report, "log.time"),
        is_utc ? "UTC" : answer_format(layout->report, "the time zone {period.zone}"),
        answer_has(layout->report, "operations") ? "" : " Availability was not measured.");
    layout->form->foot(layout, text);
}

void layout_write(const struct layout_form *form, struct answer report, struct buffer *out)
{
    ASSERT(form != NULL && report.json != NULL && out != NULL);
    struct scope texts = {.parent = report.scope};
    struct layout layout = {.form = form,
                            .scope = &texts,
                            .report = answer_borrow(&texts, report.json),
                            .zone = label_zone(answer_at(report, "period")),
                            .out = out};
    layout.is_translated = form->is_letter && strcmp(words_say(&texts, "language"), "en") != 0;
    if (!layout.is_translated) {
        write_head(&layout);
    }
    form->summary(&layout, answer_at(layout.report, "summary"));
    write_decided(&layout);
    write_open(&layout);
    write_late(&layout);
    write_superseded(&layout);
    layout_write_process(&layout);
    write_roadmap(&layout);
    write_tasks(&layout);
    layout_write_measures(&layout);
    if (!layout.is_translated) {
        layout_write_people(&layout);
        layout_write_silent(&layout);
        layout_write_rationales(&layout);
        layout_write_insight(&layout);
        write_alerts(&layout);
        layout_write_operations(&layout);
        write_foot(&layout);
    } else {
        write_alerts(&layout);
        form->foot(&layout, words_say(&texts, "report.see_page"));
    }
    if (texts.failed) {
        out->status = CONCLAVE_NO_MEMORY;
    }
    scope_clear(&texts);
}
