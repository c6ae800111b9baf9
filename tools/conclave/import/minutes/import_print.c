/* Prints the report of an import as text. */
#include <inttypes.h>
#include <string.h>

#include "import/minutes/import.h"

/* Returns the number of questions whose flag at `path` is set. */
static size_t count_true(struct answer questions, const char *path)
{
    size_t count = 0;
    answer_foreach (question, questions, "") {
        count += answer_has(question, path);
    }
    return count;
}

/* Returns the number of questions with a published figure. */
static size_t count_figures(struct answer questions)
{
    size_t count = 0;
    answer_foreach (question, questions, "") {
        count += !answer_is(question, "published.score", "");
    }
    return count;
}

static void print_questions(const struct output *output, struct answer questions)
{
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "QUESTION", OUTPUT_LEFT);
    output_table_column(&table, "TITLE", OUTPUT_SHRINK);
    output_table_column(&table, "COUNTED", OUTPUT_RIGHT);
    output_table_column(&table, "OUTCOME", OUTPUT_LEFT);
    output_table_column(&table, "PUBLISHED", OUTPUT_RIGHT);
    output_table_column(&table, "AS", OUTPUT_LEFT);
    output_table_column(&table, "", OUTPUT_LEFT);
    answer_foreach (question, questions, "") {
        bool differs = answer_has(question, "differs");
        bool flips = answer_has(question, "flips");
        const char *outcome = answer_text(question, "outcome");
        output_table_cell(&table, answer_text(question, "question"));
        output_table_cell(&table, answer_text(question, "title"));
        output_table_cell(&table, answer_format(question, "{support.0}/{support.1}"));
        output_table_styled(&table, strcmp(outcome, "passed") == 0 ? OUTPUT_GOOD : OUTPUT_PLAIN,
                            outcome);
        output_table_styled(&table, differs ? OUTPUT_NOTICE : OUTPUT_PLAIN,
                            answer_text(question, "published.score"));
        output_table_cell(&table, answer_text(question, "published.status"));
        output_table_styled(&table, flips ? OUTPUT_BAD : OUTPUT_NOTICE,
                            flips && differs ? "differs, the decision flips"
                            : flips          ? "the decision flips"
                            : differs        ? "differs"
                                             : "");
    }
    output_table_finish(&table, output, "no questions");
}

static void print_chain(const struct output *output, struct answer chain)
{
    size_t verified = 0;
    size_t as_lf = 0;
    size_t as_crlf = 0;
    answer_foreach (block, chain, "") {
        const char *status = answer_text(block, "status");
        verified += strcmp(status, "verified") == 0;
        as_lf += strcmp(status, "verified_after_crlf_to_lf") == 0;
        as_crlf += strcmp(status, "verified_after_lf_to_crlf") == 0;
    }
    output_print(output, OUTPUT_PLAIN,
                 "\nchain: %zu blocks: %zu verified, %zu verified after CRLF->LF",
                 answer_count(chain, ""), verified, as_lf);
    if (as_crlf > 0) {
        output_print(output, OUTPUT_PLAIN, ", %zu verified after LF->CRLF", as_crlf);
    }
    output_print(output, OUTPUT_PLAIN, ", %zu unverifiable\n",
                 answer_count(chain, "") - verified - as_lf - as_crlf);
    answer_foreach (block, chain, "") {
        answer_foreach (why, block, "why") {
            output_print(output, OUTPUT_NOTICE, "  block %s (", answer_text(block, "index"));
            output_safe(output, OUTPUT_NOTICE, answer_text(block, "model"));
            output_print(output, OUTPUT_NOTICE, "): ");
            output_safe(output, OUTPUT_PLAIN, answer_text(why, ""));
            output_print(output, OUTPUT_PLAIN, "\n");
        }
    }
}

/* Prints a list as lines of "  NAME: TEXT" under a heading. Prints nothing if the list is empty. */
static void print_list(const struct output *output, const char *heading, struct answer list,
                       const char *name, const char *text, const char *more)
{
    if (answer_count(list, "") == 0) {
        return;
    }
    output_print(output, OUTPUT_PLAIN, "\n%s:\n", heading);
    answer_foreach (entry, list, "") {
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, OUTPUT_NOTICE, answer_text(entry, name));
        output_print(output, OUTPUT_PLAIN, ": ");
        output_safe(output, OUTPUT_PLAIN, answer_text(entry, text));
        if (more != NULL) {
            output_print(output, OUTPUT_PLAIN, " ");
            output_safe(output, OUTPUT_PLAIN, answer_text(entry, more));
        }
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

/* Most question ids listed for a threshold; above this, only their number. */
#define RULE_NAMED_IDS 3u

/* Prints one threshold and its questions: ", >= 70/100 (037)" or ", >= 60/100 (11 questions)". */
static void print_threshold(const struct output *output, json_t *passes, const json_t *wanted)
{
    size_t count = 0;
    const char *id;
    json_t *pass;
    json_object_foreach(passes, id, pass)
    {
        count += json_equal(pass, wanted) ? 1 : 0;
    }
    output_print(output, OUTPUT_DIM, ", %s (", json_string_value(wanted));
    if (count > RULE_NAMED_IDS) {
        output_print(output, OUTPUT_DIM, "%zu questions)", count);
        return;
    }
    const char *separator = "";
    json_object_foreach(passes, id, pass)
    {
        if (json_equal(pass, wanted)) {
            output_print(output, OUTPUT_DIM, "%s%s", separator, id);
            separator = ", ";
        }
    }
    output_print(output, OUTPUT_DIM, ")");
}

/* Prints the counting rule: the method, the thresholds and the veto. */
static void print_rule(const struct import *import, struct answer rule)
{
    const struct output *output = &import->cli->output;
    json_t *passes = answer_at(rule, "pass").json;
    json_t *printed = scope_json(rule.scope, json_object()); /* the set of printed thresholds */
    const char *id;
    json_t *pass;
    output_print(output, OUTPUT_DIM, "took: %s", answer_text(rule, "method"));
    json_object_foreach(passes, id, pass)
    {
        if (json_object_get(printed, json_string_value(pass)) == NULL) {
            (void)json_object_set_new(printed, json_string_value(pass), json_true());
            print_threshold(output, passes, pass);
        }
    }
    if (answer_has(rule, "veto")) {
        output_print(output, OUTPUT_DIM, "\n      veto by the %zu of the group general: ",
                     answer_count(rule, "classes.general"));
        if (answer_is(rule, "method", "yesno")) {
            output_print(output, OUTPUT_DIM, "what a ballot calls one");
        } else {
            output_print(output, OUTPUT_DIM, "a score of at most %u", IMPORT_VETO_SCORE);
        }
        output_print(output, OUTPUT_DIM, "; %u/%u reject, %u/%u send to revision",
                     import->veto_reject.numerator, import->veto_reject.denominator,
                     import->veto_revise.numerator, import->veto_revise.denominator);
    }
    output_print(output, OUTPUT_PLAIN, "\n\n");
}

/* Prints the names and ids in the files that were mapped to other ids. */
static void print_mapped(const struct output *output, struct answer mapped)
{
    answer_foreach (entry, mapped, "") {
        output_print(output, OUTPUT_PLAIN, "%s", entry_index == 0 ? "\nread as:\n" : "");
        output_print(output, OUTPUT_PLAIN, "  %s ", answer_text(entry, "what"));
        output_safe(output, OUTPUT_NOTICE, answer_text(entry, "from"));
        output_print(output, OUTPUT_PLAIN, " -> %s (", answer_text(entry, "to"));
        output_safe(output, OUTPUT_PLAIN, answer_text(entry, "files.0"));
        if (answer_count(entry, "files") > 1) {
            output_print(output, OUTPUT_PLAIN, " and %zu more", answer_count(entry, "files") - 1);
        }
        output_print(output, OUTPUT_PLAIN, ")\n");
    }
}

/* Prints the problems, each with the --skip option that leaves the item out. */
static void print_unread(const struct output *output, struct answer problems, bool recorded)
{
    answer_foreach (problem, problems, "") {
        bool skipped = answer_has(problem, "skipped");
        output_print(output, OUTPUT_PLAIN, "%s  ", problem_index == 0 ? "\nproblems:\n" : "");
        output_safe(output, OUTPUT_NOTICE, answer_text(problem, "file"));
        if (answer_has(problem, "line")) {
            output_print(output, OUTPUT_NOTICE, ":%" PRId64, answer_i64(problem, "line"));
        }
        output_print(output, OUTPUT_PLAIN, ": ");
        output_safe(output, OUTPUT_PLAIN, answer_text(problem, "text"));
        if (skipped) {
            output_print(output, OUTPUT_DIM, " (left out)");
        } else if (!recorded) {
            output_print(output, OUTPUT_DIM, "\n      leave it out: --skip '");
            output_safe(output, OUTPUT_DIM, answer_text(problem, "name"));
            output_print(output, OUTPUT_DIM, "'");
        }
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

static void print_flips(const struct output *output, struct answer questions)
{
    answer_foreach (question, questions, "") {
        if (answer_has(question, "flips")) {
            output_print(output, OUTPUT_PLAIN, "  ");
            output_safe(output, OUTPUT_BAD, answer_text(question, "question"));
            output_print(output, OUTPUT_PLAIN, ": %s by hand, %s by the ballots: ",
                         answer_text(question, "published.status"),
                         answer_text(question, "outcome"));
            output_safe(output, OUTPUT_PLAIN, answer_text(question, "text"));
            output_print(output, OUTPUT_PLAIN, "\n");
        }
    }
}

static void print_head(const struct import *import, struct answer questions)
{
    const struct output *output = &import->cli->output;
    output_print(output, OUTPUT_BOLD, "minute %s", import->minutes.id);
    output_print(output, OUTPUT_PLAIN, ": %zu ballots on %zu questions, ",
                 import->minutes.ballot_count, answer_count(questions, ""));
    if (import->recorded) {
        output_print(output, OUTPUT_PLAIN, "poll %s (%" PRIu64 " ballots cast now)\n", import->poll,
                     import->ballots_made);
    } else {
        output_print(output, OUTPUT_NOTICE, "not recorded\n");
    }
    if (import->date == NULL) {
        output_print(output, OUTPUT_NOTICE, "no ballot has a date: --map date=DAY gives one\n");
    } else {
        output_print(output, OUTPUT_DIM, "decided on %s\n", import->date);
    }
    if (import->members_made > 0) {
        bool active = args_given(&import->cli->args, "active");
        output_print(
            output, OUTPUT_NOTICE,
            active ? "members admitted: %" PRIu64 ", on the roll of every poll that is opened "
                     "from now on without --group\n"
                   : "members admitted: %" PRIu64 ", historic: on the roll of imported polls "
                     "only\n",
            import->members_made);
    }
}

/* Prints the summary: the differences from the published results, and whether anything was
 * recorded. */
static void print_end(const struct import *import, struct answer questions)
{
    const struct output *output = &import->cli->output;
    size_t flips = count_true(questions, "flips");
    if (import->minutes.unread > 0 && !import->recorded) {
        output_print(output, OUTPUT_BAD, "\nnothing was recorded; problems to answer first: %zu\n",
                     import->minutes.unread);
        return;
    }
    enum output_style style = flips > 0 ? OUTPUT_BAD : OUTPUT_GOOD;
    size_t figures = count_figures(questions);
    if (figures > 0) {
        output_print(output, style, "\n%zu of %zu published figures differ from the count",
                     count_true(questions, "differs"), figures);
    } else {
        output_print(output, style, "\nno published figures to compare with the count");
    }
    output_print(output, style, "; %zu %s\n", flips,
                 flips == 1 ? "decision flips" : "decisions flip");
    print_flips(output, questions);
    if (!import->recorded) {
        output_print(output, OUTPUT_BOLD, "\nnothing was recorded\n");
    }
}

void import_print(const struct import *import, struct answer report)
{
    const struct output *output = &import->cli->output;
    struct answer questions = answer_at(report, "questions");
    print_head(import, questions);
    print_rule(import, answer_at(report, "took"));
    print_questions(output, questions);
    print_mapped(output, answer_at(report, "mapped"));
    print_chain(output, answer_at(report, "chain"));
    print_list(output, "answers to what is not on the poll", answer_at(report, "not_on_poll"),
               "model", "question", "answer");
    print_list(output, "published for what is not on the poll",
               answer_at(report, "published_elsewhere"), "id", "status", NULL);
    print_list(output, "notes", answer_at(report, "notes"), "file", "text", NULL);
    print_unread(output, answer_at(report, "problems"), import->recorded);
    print_end(import, questions);
}
