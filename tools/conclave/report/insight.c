/* `conclave insight` shows how the votes of a poll came about. */
#include "client/report/insight/insight.h"

#include <inttypes.h>
#include <string.h>

#include "frame/commands.h"
#include "frame/member_id.h"
#include "frame/own_clock.h"
#include "arguments/past.h"
#include "frame/session.h"
#include "common/json/convert.h"
#include "report/asking.h"
#include "client/report/timezone.h"

#define INSIGHT_BYTES (4u * 1024u * 1024u)
#define ANSWERS_SHOWN 8u /* of one question; --json has all */

/* --- The facts --- */

/* Prints the text of an insight. Wraps sentences at the width of the terminal, but not the indented
 * commands, so that they can be copied. Overwrites the line ends in `text`. */
static void print_lines(const struct output *output, char *text)
{
    for (bool is_title = true; *text != '\0'; is_title = false) {
        size_t size = strcspn(text, "\n");
        bool is_last = text[size] == '\0';
        text[size] = '\0';
        if (is_title || text[0] == ' ') {
            output_safe(output, is_title ? OUTPUT_BOLD : OUTPUT_DIM, text);
            output_print(output, OUTPUT_PLAIN, "\n");
        } else {
            output_words(output, 0, text);
        }
        text += size + !is_last;
    }
}

static int print_insight(struct cli *cli, const json_t *insight)
{
    struct buffer text;
    buffer_init(&text, INSIGHT_BYTES);
    char zone[TIMEZONE_BYTES];
    own_clock_zone(zone);
    insight_write_text(insight, zone, &text);
    buffer_append(&text, "", 1);
    int status =
        text.status == CONCLAVE_OK ? 0 : cli_error(cli, text.status, NULL, "cannot write the text");
    if (status == 0) {
        print_lines(&cli->output, (char *)text.data);
    }
    buffer_close(&text);
    return status;
}

/* --- Answers side by side --- */

/* Returns the most frequent answer. If several are equally frequent, returns the first one. */
static const char *most_frequent(json_t *counts)
{
    const char *answer;
    const char *found = NULL;
    json_t *count;
    json_int_t most = 0;
    json_object_foreach(counts, answer, count)
    {
        if (found == NULL || json_integer_value(count) > most) {
            found = answer;
            most = json_integer_value(count);
        }
    }
    return found;
}

/* Writes the number of voters for the most frequent answers: "yes 7; no 3". After a score or
 * options there is a colon: "9: 6; 8: 4" or "fox,owl: 3; owl: 2; 12 other answers". */
static void write_counts(const json_t *all, struct buffer *buffer)
{
    static const char *const words[] = {"yes", "no", "abstain"};
    json_t *rest = json_copy((json_t *)(uintptr_t)all);
    char text[64];
    size_t size = json_object_size(rest);
    size_t shown = size == ANSWERS_SHOWN + 1 ? size : ANSWERS_SHOWN;
    for (const char *answer; shown > 0 && (answer = most_frequent(rest)) != NULL; shown--) {
        bool is_word = false;
        for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
            is_word = is_word || strcmp(answer, words[i]) == 0;
        }
        size = (size_t)snprintf(text, sizeof text, "%s %" JSON_INTEGER_FORMAT, is_word ? "" : ":",
                                json_integer_value(json_object_get(rest, answer)));
        buffer_append(buffer, "; ", buffer->size == 0 ? 0 : 2);
        buffer_append(buffer, answer, strlen(answer));
        buffer_append(buffer, text, size);
        (void)json_object_del(rest, answer);
    }
    if (json_object_size(rest) > 0) {
        size = (size_t)snprintf(text, sizeof text, "; %zu other answers", json_object_size(rest));
        buffer_append(buffer, text, size);
    }
    buffer_append(buffer, "", 1);
    json_decref(rest);
}

static void print_answers(const struct cli *cli, const json_t *answers, size_t members)
{
    struct output_table table;
    size_t i;
    const json_t *item;
    output_table_init(&table);
    output_table_column(&table, "POLL", OUTPUT_LEFT);
    output_table_column(&table, "QUESTION", OUTPUT_LEFT);
    for (i = 0; i < members; i++) {
        output_table_column(&table, args_word(&cli->args, i + 1), OUTPUT_LEFT);
    }
    output_table_column(&table, "ALL VOTERS", OUTPUT_WRAP);
    json_array_foreach(json_object_get(answers, "questions"), i, item)
    {
        struct buffer counts;
        const json_t *own = json_object_get(item, "answers");
        bool differs = json_is_false(json_object_get(item, "same"));
        output_table_cell(&table, convert_text(item, "poll"));
        output_table_cell(&table, convert_text(item, "question"));
        for (size_t j = 0; j < members; j++) {
            const char *answer = convert_item_text(own, j);
            output_table_styled(&table, differs ? OUTPUT_NOTICE : OUTPUT_PLAIN,
                                answer[0] == '\0' ? "-" : answer);
        }
        buffer_init(&counts, INSIGHT_BYTES);
        write_counts(json_object_get(item, "all"), &counts);
        table.failed = table.failed || counts.status != CONCLAVE_OK;
        output_table_cell(&table, counts.status == CONCLAVE_OK ? (const char *)counts.data : "");
        buffer_close(&counts);
    }
    output_table_finish(&table, &cli->output, "no questions");
    if (members > 0) {
        output_print(&cli->output, OUTPUT_PLAIN, "\n%s: %" PRIu64 " of %" PRIu64 " questions\n",
                     members == 2 ? "the same answer"
                                  : "the most frequent answer, where the voters differed",
                     convert_u64(answers, "same"), convert_u64(answers, "of"));
    }
}

/* --- The command --- */

/* Reads --since. Returns 0 or the exit status. */
static int take_since(struct cli *cli, uint64_t *since_ms)
{
    const char *text = args_text(&cli->args, "since");
    int status = 0;
    *since_ms = 0;
    if (text == NULL) {
        return 0;
    }
    json_t *cluster = session_query(cli, "cluster.get", NULL, &status); /* sets the clock */
    if (cluster == NULL) {
        return status;
    }
    json_decref(cluster);
    return past_take_at(cli, "since", own_clock_cluster_ms(cli), true, since_ms);
}

static int run_insight(struct cli *cli)
{
    uint64_t since_ms;
    const char *members[INSIGHT_MEMBERS_MAX];
    size_t count = 0;
    int status = take_since(cli, &since_ms);
    for (size_t i = 1; i <= INSIGHT_MEMBERS_MAX && status == 0; i++) {
        status = member_id_word(cli, i);
    }
    if (status != 0) {
        return status;
    }
    for (; count < INSIGHT_MEMBERS_MAX && args_word(&cli->args, count + 1) != NULL; count++) {
        members[count] = args_word(&cli->args, count + 1);
    }
    bool has_answers = count > 0 || args_given(&cli->args, "answers");
    struct asking asking = {.cli = cli};
    const struct report_source source = asking_source(&asking);
    const char *poll = args_word(&cli->args, 0);
    json_t *found = has_answers ? insight_answers(&source, poll, since_ms, members, count)
                                : insight_make_since(&source, poll, since_ms);
    if (found == NULL) {
        return asking.status != 0
                   ? asking.status
                   : cli_error(cli, CONCLAVE_NO_MEMORY, NULL, "cannot examine the poll");
    }
    if (count > 0 && json_array_size(json_object_get(found, "questions")) == 0) {
        json_decref(found);
        return cli_error(cli, CONCLAVE_NOT_FOUND, "`conclave ballot list POLL` shows who voted",
                         "%s%s%s answered no question%s in %s and the polls before it", members[0],
                         count == 1 ? "" : " and ", count == 1 ? "" : members[1],
                         count == 1 ? "" : " in common", poll);
    }
    if (cli->output.json) {
        output_json(&cli->output, has_answers ? "answers" : "insight", found);
        return 0;
    }
    if (has_answers) {
        print_answers(cli, found, count);
    } else {
        status = print_insight(cli, found);
    }
    json_decref(found);
    return status;
}

static const struct args_option insight_options[] = {
    {.name = "since",
     .argument = "TIME",
     .help = "Compare only with polls that closed since this time, such as monday, 2026-12-01 or "
             "30d (default: the 20 polls before)"},
    {.name = "answers",
     .help = "Show the most frequent answers instead of the facts; with --json, all answers"},
    ARGS_END};

static const struct command insight_commands[] = {
    {.summary = "Show how the votes of a poll came about",
     .usage = "POLL [MEMBER [MEMBER]] [--since TIME] [--answers]",
     .details = "Shows facts that anybody can count again: who answers like whom, similar reasons, "
                "ballots that came before the text could be read, and changes to the leading "
                "answer. Each has the command that shows its data.\n\n"
                "With two members, shows their answers side by side. With one, shows them beside "
                "those of all voters.",
     .examples = "conclave insight lunch\nconclave insight lunch bob cleo\n",
     .options = insight_options,
     .words_min = 1,
     .words_max = 1 + INSIGHT_MEMBERS_MAX,
     .run = run_insight},
};

const struct command_group cli_group_insight = {
    "insight", "Show how the votes of a poll came about", insight_commands, 1};
