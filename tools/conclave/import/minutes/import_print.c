/* Prints the report of an import as text. */
#include <inttypes.h>
#include <string.h>

#include "common/json/convert.h"
#include "import/minutes/import.h"

static size_t count_true(const json_t *questions, const char *key)
{
    size_t count = 0;
    size_t i;
    const json_t *question;
    json_array_foreach(questions, i, question)
    {
        count += json_is_true(json_object_get(question, key));
    }
    return count;
}

/* Returns the number of questions with a published figure. */
static size_t count_figures(const json_t *questions)
{
    size_t count = 0;
    size_t i;
    const json_t *question;
    json_array_foreach(questions, i, question)
    {
        count += convert_text(json_object_get(question, "published"), "score")[0] != '\0';
    }
    return count;
}

static void print_questions(const struct output *output, const json_t *questions)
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
    size_t i;
    const json_t *question;
    json_array_foreach(questions, i, question)
    {
        char counted[64];
        const json_t *support = json_object_get(question, "support");
        const json_t *published = json_object_get(question, "published");
        bool differs = json_is_true(json_object_get(question, "differs"));
        bool flips = json_is_true(json_object_get(question, "flips"));
        const char *outcome = convert_text(question, "outcome");
        snprintf(counted, sizeof counted, "%s/%s", convert_item_text(support, 0),
                 convert_item_text(support, 1));
        output_table_cell(&table, convert_text(question, "question"));
        output_table_cell(&table, convert_text(question, "title"));
        output_table_cell(&table, counted);
        output_table_styled(&table, strcmp(outcome, "passed") == 0 ? OUTPUT_GOOD : OUTPUT_PLAIN,
                            outcome);
        output_table_styled(&table, differs ? OUTPUT_NOTICE : OUTPUT_PLAIN,
                            convert_text(published, "score"));
        output_table_cell(&table, convert_text(published, "status"));
        output_table_styled(&table, flips ? OUTPUT_BAD : OUTPUT_NOTICE,
                            flips && differs ? "differs, the decision flips"
                            : flips          ? "the decision flips"
                            : differs        ? "differs"
                                             : "");
    }
    output_table_finish(&table, output, "no questions");
}

static void print_chain(const struct output *output, const json_t *chain)
{
    size_t verified = 0;
    size_t as_lf = 0;
    size_t as_crlf = 0;
    size_t i;
    const json_t *block;
    json_array_foreach(chain, i, block)
    {
        const char *status = convert_text(block, "status");
        verified += strcmp(status, "verified") == 0;
        as_lf += strcmp(status, "verified_after_crlf_to_lf") == 0;
        as_crlf += strcmp(status, "verified_after_lf_to_crlf") == 0;
    }
    output_print(output, OUTPUT_PLAIN,
                 "\nchain: %zu blocks: %zu verified, %zu verified after CRLF->LF",
                 json_array_size(chain), verified, as_lf);
    if (as_crlf > 0) {
        output_print(output, OUTPUT_PLAIN, ", %zu verified after LF->CRLF", as_crlf);
    }
    output_print(output, OUTPUT_PLAIN, ", %zu unverifiable\n",
                 json_array_size(chain) - verified - as_lf - as_crlf);
    json_array_foreach(chain, i, block)
    {
        size_t j;
        const json_t *why;
        json_array_foreach(json_object_get(block, "why"), j, why)
        {
            output_print(output, OUTPUT_NOTICE, "  block %s (", convert_text(block, "index"));
            output_safe(output, OUTPUT_NOTICE, convert_text(block, "model"));
            output_print(output, OUTPUT_NOTICE, "): ");
            output_safe(output, OUTPUT_PLAIN, json_string_value(why));
            output_print(output, OUTPUT_PLAIN, "\n");
        }
    }
}

/* Prints a list as lines of "  NAME: TEXT" under a heading. Prints nothing if the list is empty. */
static void print_list(const struct output *output, const char *heading, const json_t *list,
                       const char *name, const char *text, const char *more)
{
    if (json_array_size(list) == 0) {
        return;
    }
    output_print(output, OUTPUT_PLAIN, "\n%s:\n", heading);
    size_t i;
    const json_t *entry;
    json_array_foreach(list, i, entry)
    {
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, OUTPUT_NOTICE, convert_text(entry, name));
        output_print(output, OUTPUT_PLAIN, ": ");
        output_safe(output, OUTPUT_PLAIN, convert_text(entry, text));
        if (more != NULL) {
            output_print(output, OUTPUT_PLAIN, " ");
            output_safe(output, OUTPUT_PLAIN, convert_text(entry, more));
        }
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

#define RULE_NAMED_IDS 3u /* above this, only the number of questions is printed */

/* Prints one threshold and its questions: ", >= 70/100 (037)" or ", >= 60/100 (11 questions)". */
static void print_threshold(const struct output *output, const json_t *passes, const json_t *wanted)
{
    size_t count = 0;
    const char *id;
    json_t *pass;
    json_object_foreach((json_t *)passes, id, pass)
    {
        count += json_equal(pass, wanted) ? 1 : 0;
    }
    output_print(output, OUTPUT_DIM, ", %s (", json_string_value(wanted));
    if (count > RULE_NAMED_IDS) {
        output_print(output, OUTPUT_DIM, "%zu questions)", count);
        return;
    }
    const char *separator = "";
    json_object_foreach((json_t *)passes, id, pass)
    {
        if (json_equal(pass, wanted)) {
            output_print(output, OUTPUT_DIM, "%s%s", separator, id);
            separator = ", ";
        }
    }
    output_print(output, OUTPUT_DIM, ")");
}

/* Prints the counting rule: the method, the thresholds and the veto. */
static void print_rule(const struct output *output, const json_t *took)
{
    const json_t *passes = json_object_get(took, "pass");
    json_t *printed = json_object();
    const char *id;
    json_t *pass;
    output_print(output, OUTPUT_DIM, "took: %s", convert_text(took, "method"));
    json_object_foreach((json_t *)passes, id, pass)
    {
        if (json_object_get(printed, json_string_value(pass)) == NULL) {
            (void)json_object_set_new(printed, json_string_value(pass), json_true());
            print_threshold(output, passes, pass);
        }
    }
    json_decref(printed);
    if (json_is_true(json_object_get(took, "veto"))) {
        output_print(output, OUTPUT_DIM, "\n      veto by the %zu of class general: ",
                     json_array_size(json_object_get(json_object_get(took, "classes"), "general")));
        if (strcmp(convert_text(took, "method"), "yesno") == 0) {
            output_print(output, OUTPUT_DIM, "what a ballot calls one");
        } else {
            output_print(output, OUTPUT_DIM, "a score of at most %u", IMPORT_VETO_SCORE);
        }
        output_print(output, OUTPUT_DIM, "; %u/100 reject, %u/100 send to revision",
                     IMPORT_VETO_REJECT, IMPORT_VETO_REVISE);
    }
    output_print(output, OUTPUT_PLAIN, "\n\n");
}

/* Prints the names and ids in the files that were mapped to other ids. */
static void print_mapped(const struct output *output, const json_t *mapped)
{
    size_t i;
    const json_t *entry;
    json_array_foreach(mapped, i, entry)
    {
        const json_t *files = json_object_get(entry, "files");
        output_print(output, OUTPUT_PLAIN, "%s", i == 0 ? "\nread as:\n" : "");
        output_print(output, OUTPUT_PLAIN, "  %s ", convert_text(entry, "what"));
        output_safe(output, OUTPUT_NOTICE, convert_text(entry, "from"));
        output_print(output, OUTPUT_PLAIN, " -> %s (", convert_text(entry, "to"));
        output_safe(output, OUTPUT_PLAIN, convert_item_text(files, 0));
        if (json_array_size(files) > 1) {
            output_print(output, OUTPUT_PLAIN, " and %zu more", json_array_size(files) - 1);
        }
        output_print(output, OUTPUT_PLAIN, ")\n");
    }
}

/* Prints the problems, each with the --skip option that leaves the item out. */
static void print_unread(const struct output *output, const json_t *problems, bool recorded)
{
    size_t i;
    const json_t *problem;
    json_array_foreach(problems, i, problem)
    {
        const json_t *line = json_object_get(problem, "line");
        bool skipped = json_is_true(json_object_get(problem, "skipped"));
        output_print(output, OUTPUT_PLAIN, "%s  ", i == 0 ? "\nproblems:\n" : "");
        output_safe(output, OUTPUT_NOTICE, convert_text(problem, "file"));
        if (json_is_integer(line)) {
            output_print(output, OUTPUT_NOTICE, ":%" JSON_INTEGER_FORMAT, json_integer_value(line));
        }
        output_print(output, OUTPUT_PLAIN, ": ");
        output_safe(output, OUTPUT_PLAIN, convert_text(problem, "text"));
        if (skipped) {
            output_print(output, OUTPUT_DIM, " (left out)");
        } else if (!recorded) {
            output_print(output, OUTPUT_DIM, "\n      leave it out: --skip '");
            output_safe(output, OUTPUT_DIM, convert_text(problem, "name"));
            output_print(output, OUTPUT_DIM, "'");
        }
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

static void print_flips(const struct output *output, const json_t *questions)
{
    size_t i;
    const json_t *question;
    json_array_foreach(questions, i, question)
    {
        if (json_is_true(json_object_get(question, "flips"))) {
            output_print(output, OUTPUT_PLAIN, "  ");
            output_safe(output, OUTPUT_BAD, convert_text(question, "question"));
            output_print(output, OUTPUT_PLAIN, ": %s by hand, %s by the ballots: ",
                         convert_text(json_object_get(question, "published"), "status"),
                         convert_text(question, "outcome"));
            output_safe(output, OUTPUT_PLAIN, convert_text(question, "text"));
            output_print(output, OUTPUT_PLAIN, "\n");
        }
    }
}

static void print_head(const struct import *import, const json_t *questions)
{
    const struct output *output = &import->cli->output;
    output_print(output, OUTPUT_BOLD, "minute %s", import->minutes.id);
    output_print(output, OUTPUT_PLAIN, ": %zu ballots on %zu questions, ",
                 import->minutes.ballot_count, json_array_size(questions));
    if (import->recorded) {
        output_print(output, OUTPUT_PLAIN, "poll %s (%" PRIu64 " ballots cast now)\n", import->poll,
                     import->ballots_made);
    } else {
        output_print(output, OUTPUT_NOTICE, "not recorded\n");
    }
    if (import->members_made > 0) {
        bool active = args_given(&import->cli->args, "active");
        output_print(
            output, OUTPUT_NOTICE,
            active ? "members admitted: %" PRIu64 ", on the roll of every poll that is opened "
                     "from now on without --class\n"
                   : "members admitted: %" PRIu64 ", historic: on the roll of imported polls "
                     "only\n",
            import->members_made);
    }
}

/* Prints the summary: the differences from the published results, and whether anything was
 * recorded. */
static void print_end(const struct import *import, const json_t *questions)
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

void import_print(const struct import *import, const json_t *report)
{
    const struct output *output = &import->cli->output;
    const json_t *questions = json_object_get(report, "questions");
    print_head(import, questions);
    print_rule(output, json_object_get(report, "took"));
    print_questions(output, questions);
    print_mapped(output, json_object_get(report, "mapped"));
    print_chain(output, json_object_get(report, "chain"));
    print_list(output, "answers to what is not on the poll", json_object_get(report, "not_on_poll"),
               "model", "question", "answer");
    print_list(output, "published for what is not on the poll",
               json_object_get(report, "published_elsewhere"), "id", "status", NULL);
    print_list(output, "notes", json_object_get(report, "notes"), "file", "text", NULL);
    print_unread(output, json_object_get(report, "problems"), import->recorded);
    print_end(import, questions);
}
