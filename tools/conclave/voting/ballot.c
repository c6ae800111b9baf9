/* conclave ballot: lists and shows the ballots of a poll. */
#include <inttypes.h>
#include <string.h>

#include "frame/commands.h"
#include "client/answer/format.h"
#include "frame/listing.h"
#include "frame/member_id.h"
#include "frame/session.h"
#include "common/json/convert.h"
#include "voting/answer_line.h"
#include "voting/option_answer.h"
#include "voting/option_words.h"
#include "voting/reasons.h"

static const struct listing_column columns[] = {
    {"MEMBER", OUTPUT_LEFT}, {"BALLOT", OUTPUT_RIGHT}, {"WEIGHT", OUTPUT_RIGHT},
    {"LOG", OUTPUT_RIGHT},   {"ANSWERS", OUTPUT_WRAP}, {NULL, 0},
};

static void add_row(struct output_table *table, const json_t *item, void *context)
{
    (void)context;
    struct buffer line;
    size_t j;
    const json_t *one;
    buffer_init(&line, LIMIT_FRAME_BYTES);
    json_array_foreach(json_object_get(item, "answers"), j, one)
    {
        const char *question = convert_text(one, "q");
        buffer_append(&line, " ", j > 0);
        buffer_append(&line, question, strlen(question));
        buffer_append(&line, "=", 1);
        answer_line(one, &line);
    }
    buffer_append(&line, "", 1);
    output_table_cell(table, convert_text(item, "member"));
    output_table_cell(table, convert_text(item, "ballot"));
    output_table_cell(table, convert_text(item, "weight"));
    output_table_cell(table, convert_text(item, "index"));
    output_table_cell(table, line.status == CONCLAVE_OK ? (const char *)line.data
                                                        : conclave_code_text(line.status));
    buffer_close(&line);
}

static int run_list(struct cli *cli)
{
    static const struct listing listing = {.method = "ballot.list",
                                           .cursor = "member",
                                           .schema = "ballots",
                                           .nothing = "no ballots",
                                           .columns = columns,
                                           .add_row = add_row};
    struct body params;
    body_init(&params);
    body_text(&params, "poll", args_word(&cli->args, 0));
    if (!cli->output.json) {
        body_bool(&params, "brief", true); /* nodes of earlier releases ignore it */
    }
    return listing_run(cli, &listing, &params);
}

/* If an answer is about options, reads the poll, which has their titles. Returns a new reference,
 * or NULL. */
static json_t *read_titles(struct cli *cli, const json_t *ballot, int *status)
{
    const json_t *answers = json_object_get(ballot, "answers");
    bool needed = false;
    for (size_t i = 0; i < json_array_size(answers); i++) {
        const json_t *answer = json_object_get(json_array_get(answers, i), "a");
        needed = needed || json_is_array(answer) || json_is_object(answer);
    }
    *status = 0;
    if (!needed) {
        return NULL;
    }
    struct body params;
    body_init(&params);
    body_text(&params, "id", convert_text(ballot, "poll"));
    return session_query(cli, "poll.get", &params, status);
}

/* Prints an answer about options in words, and then its vetoes and reviews. */
static void print_options(const struct output *output, const json_t *question, const json_t *answer)
{
    static const char *const gates[] = {"veto", "review"};
    option_words_print(output, 4 + strlen(convert_text(answer, "q")), question,
                       json_object_get(answer, "a"));
    for (size_t i = 0; i < sizeof gates / sizeof gates[0]; i++) {
        char text[OPTION_ANSWER_BYTES];
        const json_t *gate = json_object_get(answer, gates[i]);
        if (json_array_size(gate) + json_object_size(gate) > 0) {
            option_answer_text(gate, text);
            output_print(output, OUTPUT_PLAIN, "      %s  ", gates[i]);
            output_safe(output, OUTPUT_PLAIN, text);
            output_print(output, OUTPUT_PLAIN, "\n");
        }
    }
}

static void print_answers(const struct output *output, const json_t *answers, const json_t *poll)
{
    size_t i;
    const json_t *answer;
    json_array_foreach(answers, i, answer)
    {
        const char *id = convert_text(answer, "q");
        const json_t *question = reasons_question(poll, id);
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, OUTPUT_BOLD, id);
        output_print(output, OUTPUT_PLAIN, "  ");
        if (question != NULL && option_question(question) && !convert_is_null(answer, "a")) {
            print_options(output, question, answer);
        } else {
            answer_line_print(output, answer);
        }
        output_block(output, 6, convert_text(answer, "why"));
    }
}

/* Prints which model voted, and the hashes of its prompt and of the questions. */
static void print_by(const struct output *output, const json_t *by)
{
    char model[2 * LIMIT_MODEL_BYTES + 2];
    const char *version = convert_text(by, "version");
    snprintf(model, sizeof model, "%s%s%s", convert_text(by, "model"),
             version[0] == '\0' ? "" : " ", version);
    output_field(output, "model", model);
    output_field(output, "  prompt", convert_text(by, "prompt"));
    output_field(output, "  question", convert_text(by, "question"));
}

static int run_show(struct cli *cli)
{
    struct body params;
    int status = member_id_word(cli, 1);
    if (status != 0) {
        return status;
    }
    body_init(&params);
    body_text(&params, "poll", args_word(&cli->args, 0));
    body_text(&params, "member", args_word(&cli->args, 1));
    json_t *answer = session_query(cli, "ballot.get", &params, &status);
    if (answer == NULL) {
        return status;
    }
    if (cli->output.json) {
        output_json(&cli->output, "ballot", answer);
        return 0;
    }
    json_t *poll = read_titles(cli, answer, &status);
    if (status != 0) {
        json_decref(answer);
        return status;
    }
    const struct output *output = &cli->output;
    const json_t *imported = json_object_get(answer, "imported");
    char claimed[FORMAT_TIME_BYTES] = "";
    char place[96];
    if (!convert_is_null(answer, "claimed_at")) {
        format_time(convert_u64(answer, "claimed_at"), claimed);
    }
    snprintf(place, sizeof place, "%" PRIu64 ", position %" PRIu64, convert_u64(answer, "index"),
             convert_u64(answer, "position"));
    output_field(output, "poll", convert_text(answer, "poll"));
    output_field(output, "member", convert_text(answer, "member"));
    output_field(output, "ballot", convert_text(answer, "ballot"));
    output_field(output, "weight", convert_text(answer, "weight"));
    output_field(output, "log", place);
    output_field(output, "claimed time", claimed);
    output_field(output, "imported", convert_text(imported, "file"));
    output_field(output, "  sha256", convert_text(imported, "sha256"));
    output_field(output, "  timestamp", convert_text(imported, "timestamp"));
    print_by(output, json_object_get(answer, "by"));
    output_print(output, OUTPUT_PLAIN, "\n");
    print_answers(output, json_object_get(answer, "answers"), poll);
    json_decref(poll);
    json_decref(answer);
    return 0;
}

static const struct args_option list_options[] = {PAGES_OPTIONS, ARGS_END};

static const struct command ballot_commands[] = {
    {.verb = "list",
     .summary = "List the ballots of a poll: the valid ballot of each voter",
     .usage = "POLL",
     .details = "The table has no rationales. --json and `conclave ballot show` have them.",
     .examples = "conclave ballot list minutes-0004\nconclave ballot list minutes-0004 --json\n",
     .options = list_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a member's ballot with its rationales",
     .usage = "POLL MEMBER",
     .examples = "conclave ballot show minutes-0004 bob\n",
     .words_min = 2,
     .words_max = 2,
     .run = run_show},
};

const struct command_group cli_group_ballot = {"ballot", "Show ballots and their rationales",
                                               ballot_commands, COMMANDS_COUNT(ballot_commands)};
