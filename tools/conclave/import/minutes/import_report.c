/* Builds the report of an import: the minutes as read, and the count beside the published
 * results. */
#include <inttypes.h>
#include <string.h>

#include "common/json/convert.h"
#include "import/minutes/import.h"

/* --- Published results --- */

static const char *const unit_names[] = {
    [MINUTES_POINTS] = "points", [MINUTES_PERCENT] = "percent", [MINUTES_AVERAGE] = "average"};

/* The published figure of a question, and the counted support for comparison. */
struct figure {
    bool exists;
    bool percent; /* the figure's key or a percent sign marks it as a percentage */
    struct minutes_number number;
    uint64_t have, of;
};

static struct figure figure_of(const struct import *import, struct answer tally)
{
    const char *status;
    struct figure figure = {0};
    int question = minutes_question_at(&import->minutes, answer_text(tally, "question"));
    const json_t *entry =
        question < 0 ? NULL : minutes_published(&import->minutes, (uint32_t)question, &status);
    const json_t *value = minutes_published_figure(entry, &figure.percent);
    figure.exists = value != NULL && minutes_number(value, &figure.number);
    figure.percent = figure.percent || figure.number.percent;
    figure.have = answer_u64(tally, "verdict.support.0");
    figure.of = answer_u64(tally, "verdict.support.1");
    return figure;
}

static bool figure_is(const struct figure *figure, enum minutes_unit unit)
{
    /* A percentage without a percent sign may be written as a fraction: 0.667 for 66.7 percent. */
    struct minutes_number rate = figure->number;
    rate.digits *= 100;
    if (figure->percent && !figure->number.percent && rate.of == 0 &&
        minutes_figure_is(&rate, MINUTES_PERCENT, figure->have, figure->of)) {
        return true;
    }
    return minutes_figure_is(&figure->number, figure->percent ? MINUTES_PERCENT : unit,
                             figure->have, figure->of);
}

/* Returns the unit of the published figures: points, percent or averages. All figures have the same
 * unit, so it is the one in which most of them match the count. */
static enum minutes_unit find_unit(const struct import *import, struct answer tallies)
{
    size_t agree[MINUTES_AVERAGE + 1] = {0};
    enum minutes_unit best = MINUTES_POINTS;
    answer_foreach (tally, tallies, "") {
        const struct figure figure = figure_of(import, tally);
        for (enum minutes_unit unit = MINUTES_POINTS; unit <= MINUTES_AVERAGE; unit++) {
            agree[unit] += figure.exists && figure_is(&figure, unit);
        }
    }
    for (enum minutes_unit unit = MINUTES_POINTS; unit <= MINUTES_AVERAGE; unit++) {
        best = agree[unit] > agree[best] ? unit : best;
    }
    return best;
}

/* Returns the published figure as text, or NULL. */
static json_t *figure_text(const json_t *entry)
{
    bool percent;
    const json_t *value = minutes_published_figure(entry, &percent);
    if (json_is_integer(value)) {
        /* cppcheck-suppress unknownMacro ; it is in a header that cppcheck does not read */
        return json_sprintf("%" JSON_INTEGER_FORMAT "%s", json_integer_value(value),
                            percent ? "%" : "");
    }
    if (json_is_real(value)) {
        return json_sprintf("%g%s", json_real_value(value), percent ? "%" : "");
    }
    return json_is_string(value) ? json_string(json_string_value(value)) : NULL;
}

/* --- The questions --- */

/* Returns the report of a question: its tally beside the published result. */
static json_t *question_report(const struct import *import, struct answer tally,
                               enum minutes_unit unit)
{
    const char *id = answer_text(tally, "question");
    const char *outcome = answer_text(tally, "verdict.outcome");
    const char *status = "";
    int question = minutes_question_at(&import->minutes, id);
    const json_t *published =
        question < 0 ? NULL : minutes_published(&import->minutes, (uint32_t)question, &status);
    const struct figure figure = figure_of(import, tally);
    /* With open problems the count may be incomplete, so it is not compared. */
    bool whole = import->recorded || import->minutes.unread == 0;
    bool differs = whole && figure.exists && !figure_is(&figure, unit);
    bool flips = whole && minutes_status(status) != NULL &&
                 strcmp(status, import_status_of(outcome)) != 0;
    json_t *entry =
        json_pack("{s:s, s:O?, s:O?, s:s, s:s, s:O?, s:O?, s:s, s:s, s:b, s:b}", "question", id,
                  "title", answer_at(tally, "title").json, "support",
                  answer_at(tally, "verdict.support").json, "yes", answer_text(tally, "yes.0"),
                  "no", answer_text(tally, "no.0"), "veto", answer_at(tally, "verdict.veto").json,
                  "answers", answer_at(tally, "answers").json, "outcome", outcome, "text",
                  answer_text(tally, "verdict.text"), "differs", differs, "flips", flips);
    (void)json_object_set_new(
        entry, "published",
        published == NULL
            ? json_null()
            : json_pack("{s:o?, s:s}", "score", figure_text(published), "status", status));
    return entry;
}

/* --- The minutes as read --- */

static json_t *voters(const struct import *import)
{
    json_t *list = json_array();
    for (size_t i = 0; i < import->minutes.ballot_count; i++) {
        const struct minutes_ballot *ballot = &import->minutes.ballots[i];
        (void)json_array_append_new(
            list, json_pack("{s:s, s:s, s:s, s:o}", "id", ballot->voter, "name", ballot->name,
                            "file", ballot->file, "answers", convert_number(ballot->answer_count)));
    }
    return list;
}

static json_t *applied_rule(const struct import *import)
{
    json_t *general = json_array();
    for (size_t i = 0; i < import->minutes.ballot_count; i++) {
        if (import->minutes.ballots[i].general) {
            (void)json_array_append_new(general, json_string(import->minutes.ballots[i].voter));
        }
    }
    json_t *passes = json_object();
    for (uint32_t i = 0; i < import->minutes.question_count; i++) {
        const struct minutes_question *question = &import->minutes.questions[i];
        (void)json_object_set_new(passes, question->id,
                                  json_string(import_pass_text(import, question)));
    }
    return json_pack("{s:s, s:o, s:b, s:{s:o}}", "method",
                     import->minutes.method == MINUTES_SCORE ? "score 1..10" : "yesno", "pass",
                     passes, "veto", import->minutes.vetoes, "classes", "general", general);
}

static json_t *build(struct import *import, struct answer tallies)
{
    const struct minutes *minutes = &import->minutes;
    enum minutes_unit unit = find_unit(import, tallies);
    json_t *questions = json_array();
    answer_foreach (tally, tallies, "") {
        (void)json_array_append_new(questions, question_report(import, tally, unit));
    }
    json_t *created = json_pack(
        "{s:o, s:o, s:o, s:o, s:o}", "members", convert_number(import->members_made), "policies",
        convert_number(import->policies_made), "proposals", convert_number(import->proposals_made),
        "polls", convert_number(import->polls_made), "ballots",
        convert_number(import->ballots_made));
    json_t *report = json_pack(
        "{s:s, s:s, s:b, s:o, s:o, s:o, s:O, s:o, s:O, s:o, s:O}", "minute", minutes->id, "poll",
        import->poll, "recorded", import->recorded, "created", created, "voters", voters(import),
        "took", applied_rule(import), "chain", minutes->chain, "questions", questions,
        "not_on_poll", minutes->not_on_poll, "published_elsewhere",
        minutes_published_elsewhere(minutes), "problems", minutes->problems);
    (void)json_object_set_new(report, "date",
                              import->date == NULL ? json_null() : json_string(import->date));
    (void)json_object_set(report, "notes", minutes->notes);
    (void)json_object_set(report, "mapped", minutes->mapped);
    (void)json_object_set_new(report, "published_as", json_string(unit_names[unit]));
    (void)json_object_set_new(report, "supersedes",
                              import->version > 1
                                  ? json_string(import_poll_id(import, import->version - 1))
                                  : json_null());
    return report;
}

/* Reports a problem for each question where the cluster's count differs from the count in
 * import_count. */
static void compare(struct import *import, struct answer tallies)
{
    answer_foreach (tally, tallies, "") {
        struct answer verdict = answer_at(tally, "verdict");
        struct answer counted = answer_at(answer_item(import->counted, tally_index), "verdict");
        if (!json_equal(answer_at(verdict, "support").json, answer_at(counted, "support").json) ||
            !answer_is(verdict, "outcome", answer_text(counted, "outcome"))) {
            const char *question = answer_text(tally, "question");
            minutes_add_problem(&import->minutes, import->poll, question, NULL,
                                "%s: the cluster counts %s, these files give %s", question,
                                answer_text(verdict, "text"), answer_text(counted, "text"));
        }
    }
}

int import_report(struct import *import)
{
    ASSERT(import != NULL);
    struct cli *cli = import->cli;
    struct answer tallies = import->counted;
    if (import->recorded) {
        struct answer poll =
            import_lookup(cli, &cli->scope, "tally", PARAMS(param_text("poll", import->poll)));
        if (poll.json == NULL) {
            return cli->status != 0
                       ? cli->status
                       : cli_error(cli, CONCLAVE_INTERNAL, NULL,
                                   "the poll %s is not there after its import", import->poll);
        }
        tallies = answer_at(poll, "questions");
        compare(import, tallies);
    }
    struct answer report = answer_own(&cli->scope, build(import, tallies));
    if (report.json == NULL) {
        return cli_no_memory(cli);
    }
    if (!cli_printed(cli, "import", report)) {
        import_print(import, report);
    }
    return import->minutes.unread == 0 ? 0 : 1;
}
