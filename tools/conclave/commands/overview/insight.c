/* `conclave insight` shows how the votes of a poll came about. */
#include "client/report/insight/insight.h"

#include <inttypes.h>
#include <string.h>

#include "shared/session/member_id.h"
#include "shared/session/own_clock.h"
#include "shared/session/past.h"
#include "shared/session/session.h"
#include "client/report/timezone.h"
#include "client/answer/long_list.h"

#define ANSWERS_SHOWN 8u /* most answers shown for one question; --json has all */

/* --- The facts --- */

/* Prints the text of an insight. Wraps sentences at the width of the terminal, but not the indented
 * commands, so that they can be copied. */
static void print_insight(struct cli *cli, struct answer insight)
{
    char zone[TIMEZONE_BYTES];
    own_clock_zone(zone);
    const char *text = insight_text(insight, zone);
    for (bool is_title = true; *text != '\0'; is_title = false) {
        size_t size = strcspn(text, "\n");
        const char *line = scope_copy(&cli->scope, slice_of(text, size));
        if (is_title || line[0] == ' ') {
            output_safe(&cli->output, is_title ? OUTPUT_BOLD : OUTPUT_DIM, line);
            output_print(&cli->output, OUTPUT_PLAIN, "\n");
        } else {
            output_words(&cli->output, 0, line);
        }
        text += size + (text[size] == '\n');
    }
}

/* --- Answers side by side --- */

/* An answer with the number of its voters. */
struct given {
    const char *answer;
    uint64_t voters;
};

/* Sets `top` to the `most` most frequent answers. Equally frequent ones keep their order. `top`
 * needs room for one more. */
static void find_most_frequent(struct answer all, struct given *top, size_t most)
{
    size_t count = 0;
    long_list_foreach (item, all, "") {
        size_t at = count;
        for (; at > 0 && top[at - 1].voters < answer_u64(item, ""); at--) {
            top[at] = top[at - 1];
        }
        if (at < most) {
            top[at] = (struct given){scope_copy(all.scope, slice_of_text(item_walk.key)),
                                     answer_u64(item, "")};
        }
        count += count < most;
    }
}

/* Returns the number of voters for the most frequent answers: "yes 7; no 3". After a score or
 * options there is a colon: "9: 6; 8: 4" or "fox,owl: 3; owl: 2; 12 other answers". */
static const char *describe_counts(struct answer all)
{
    struct builder text = builder_begin(all.scope);
    struct given top[ANSWERS_SHOWN + 2] = {0};
    size_t count = long_list_count(all, "");
    size_t shown = count <= ANSWERS_SHOWN + 1 ? count : ANSWERS_SHOWN;
    find_most_frequent(all, top, shown);
    for (size_t i = 0; i < shown && top[i].answer != NULL; i++) {
        const char *answer = top[i].answer;
        bool is_word = strcmp(answer, "yes") == 0 || strcmp(answer, "no") == 0 ||
                       strcmp(answer, "abstain") == 0;
        builder_add_item(&text, "; ", answer);
        builder_format(&text, "%s %" PRIu64, is_word ? "" : ":", top[i].voters);
    }
    if (count > shown) {
        builder_format(&text, "; %zu other answers", count - shown);
    }
    return text.text;
}

static void print_answers(const struct cli *cli, struct answer answers, size_t members)
{
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "POLL", OUTPUT_LEFT);
    output_table_column(&table, "QUESTION", OUTPUT_LEFT);
    for (size_t i = 0; i < members; i++) {
        output_table_column(&table, args_word(&cli->args, i + 1), OUTPUT_LEFT);
    }
    output_table_column(&table, "ALL VOTERS", OUTPUT_WRAP);
    answer_foreach (item, answers, "questions") {
        bool differs = json_is_false(answer_at(item, "same").json);
        output_table_cell(&table, answer_text(item, "poll"));
        output_table_cell(&table, answer_text(item, "question"));
        answer_foreach (own, item, "answers") {
            output_table_styled(&table, differs ? OUTPUT_NOTICE : OUTPUT_PLAIN,
                                answer_format(own, "{|-}"));
        }
        output_table_cell(&table, describe_counts(answer_at(item, "all")));
    }
    output_table_finish(&table, &cli->output, "no questions");
    if (members > 0) {
        output_print(&cli->output, OUTPUT_PLAIN, "\n%s: %s questions\n",
                     members == 2 ? "the same answer"
                                  : "the most frequent answer, where the voters differed",
                     answer_format(answers, "{same} of {of}"));
    }
}

/* --- The command --- */

/* Reads --since. Returns 0 or the exit status. */
static int parse_since(struct cli *cli, uint64_t *since_ms)
{
    const char *text = args_text(&cli->args, "since");
    *since_ms = 0;
    if (text == NULL) {
        return 0;
    }
    if (cli_ask(cli, "cluster.get").json == NULL) { /* this query makes the cluster's time known */
        return cli->status;
    }
    return past_read_option_at(cli, "since", own_clock_cluster_ms(cli), true, since_ms);
}

static int run_insight(struct cli *cli)
{
    uint64_t since_ms;
    const char *members[INSIGHT_MEMBERS_MAX];
    size_t count = 0;
    TRY(parse_since(cli, &since_ms));
    for (size_t i = 1; i <= INSIGHT_MEMBERS_MAX; i++) {
        TRY(member_id_word(cli, i));
    }
    for (; count < INSIGHT_MEMBERS_MAX && args_word(&cli->args, count + 1) != NULL; count++) {
        members[count] = args_word(&cli->args, count + 1);
    }
    bool has_answers = count > 0 || args_given(&cli->args, "answers");
    struct source source = *cli_source(cli);
    source.follows_first = true;
    const char *poll = args_word(&cli->args, 0);
    /* cppcheck-suppress uninitvar ; only the part that is written is read */
    struct answer found = has_answers ? insight_answers(&source, poll, since_ms, members, count)
                                      : insight_make(&source, poll, since_ms);
    if (found.json == NULL && cli->status == 0) {
        return cli_error(cli, CONCLAVE_NO_MEMORY, REPORT_SPACE_HINT, "cannot examine the poll");
    }
    if (has_answers && answer_has(found, "hidden")) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "`conclave ballot list POLL` shows who voted",
                         "the answers in %s are hidden", poll);
    }
    if (found.json != NULL && count > 0 && answer_count(found, "questions") == 0) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "`conclave ballot list POLL` shows who voted",
                         "%s%s%s answered no question%s in %s and the polls before it", members[0],
                         count == 1 ? "" : " and ", count == 1 ? "" : members[1],
                         count == 1 ? "" : " in common", poll);
    }
    if (cli_printed(cli, has_answers ? "answers" : "insight", found)) {
        return cli->status;
    }
    if (has_answers) {
        print_answers(cli, found, count);
    } else {
        print_insight(cli, found);
    }
    return 0;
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
                "After a blind first round, also shows both counts, who changed an answer, and "
                "whether to the leading one. Of a secret poll it shows only the turnout.\n\n"
                "With two members, shows their answers side by side. With one, shows them beside "
                "those of all voters.",
     .manual = "For an open poll, it also forecasts the turnout. See REPORTS AND INSIGHTS.",
     .examples = "conclave insight lunch\nconclave insight lunch bob cleo\n",
     .options = insight_options,
     .words_min = 1,
     .words_max = 1 + INSIGHT_MEMBERS_MAX,
     .run = run_insight},
};

const struct command_group cli_group_insight = {
    "insight", "Show how the votes of a poll came about", insight_commands, 1};
