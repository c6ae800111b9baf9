/* conclave tally: shows the votes in a poll and the calculation of the result. */
#include <inttypes.h>
#include <string.h>

#include "frame/commands.h"
#include "frame/session.h"
#include "common/json/convert.h"
#include "voting/closing.h"
#include "voting/count.h"

/* Prints how many votes delegates carried. For an open poll, prints that delegated votes will count
 * when it closes. Queries the poll, because its tally does not say this. Returns the exit
 * status. */
static int print_delegation(struct cli *cli, const json_t *tally, bool final)
{
    const json_t *question = json_array_get(json_object_get(tally, "questions"), 0);
    struct body params;
    int status = 0;
    if (final && convert_is_null(question, "carried")) {
        return 0; /* no delegations */
    }
    body_init(&params);
    body_text(&params, "id", convert_text(tally, "poll"));
    json_t *poll = session_query(cli, "poll.get", &params, &status);
    count_delegation(&cli->output, poll, final);
    json_decref(poll);
    return status;
}

static int run_tally(struct cli *cli)
{
    struct body params;
    body_init(&params);
    body_text(&params, "poll", args_word(&cli->args, 0));
    body_text(&params, "question", args_word(&cli->args, 1));
    int status;
    json_t *answer = session_query(cli, "tally", &params, &status);
    if (answer == NULL) {
        return status;
    }
    if (cli->output.json) {
        output_json(&cli->output, "tally", answer);
        return 0;
    }
    const struct output *output = &cli->output;
    const char *state = convert_text(answer, "state");
    bool final = strcmp(state, "open") != 0;
    output_print(output, OUTPUT_PLAIN, "poll ");
    output_safe(output, OUTPUT_BOLD, convert_text(answer, "poll"));
    output_print(output, OUTPUT_PLAIN, ", ");
    output_safe(output, final ? OUTPUT_PLAIN : OUTPUT_ACCENT, state);
    output_print(output, OUTPUT_DIM, " (log %" PRIu64 ")\n", convert_u64(answer, "index"));
    char early[CLOSING_TEXT_BYTES];
    closing_early_text(answer, early);
    if (early[0] != '\0') {
        output_safe(output, OUTPUT_PLAIN, early);
        output_print(output, OUTPUT_PLAIN, "\n");
    }
    size_t i;
    const json_t *question;
    json_array_foreach(json_object_get(answer, "questions"), i, question)
    {
        output_print(output, OUTPUT_PLAIN, "\n");
        count_print(output, question, final);
    }
    status = print_delegation(cli, answer, final);
    json_decref(answer);
    return status;
}

static const struct command tally_commands[] = {
    {.summary = "Show the votes in a poll and how the result is calculated",
     .usage = "POLL [QUESTION]",
     .examples = "conclave tally minutes-0004\nconclave tally minutes-0004 P-001 --json\n"
                 "conclave tally minutes-0004 --stale\n",
     .words_min = 1,
     .words_max = 2,
     .run = run_tally},
};

const struct command_group cli_group_tally = {"tally", "Show the votes and the result of a poll",
                                              tally_commands, 1};
