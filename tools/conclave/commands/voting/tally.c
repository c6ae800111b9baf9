/* conclave tally: shows the votes in a poll and the calculation of the result. */

#include <inttypes.h>

#include "client/words/hidden.h"
#include "client/words/outcome.h"
#include "shared/session/session.h"
#include "shared/counts/count.h"
#include "commands/voting/poll_hidden.h"

static int run_tally(struct cli *cli)
{
    struct answer tally = cli_ask(cli, "tally",
                                  PARAMS(param_text("poll", args_word(&cli->args, 0)),
                                         param_text("question", args_word(&cli->args, 1))));
    if (cli_printed(cli, "tally", tally)) {
        return cli->status;
    }
    const struct output *output = &cli->output;
    bool final = !answer_is(tally, "state", "open");
    /* Only the poll says whether it is hidden, and how votes were delegated. */
    struct answer poll = cli_ask(cli, "poll.get",
                                 PARAMS(param_text("id", answer_text(tally, "poll"))),
                                 .since_index = answer_u64(tally, "index"));
    if (poll.json == NULL) {
        return cli->status;
    }
    const char *state = final || !answer_is(poll, "state", "open") ? answer_text(tally, "state")
                                                                   : poll_hidden_state(poll);
    output_print(output, OUTPUT_PLAIN, "poll ");
    output_safe(output, OUTPUT_BOLD, answer_text(tally, "poll"));
    output_print(output, OUTPUT_PLAIN, ", ");
    output_safe(output, final ? OUTPUT_PLAIN : OUTPUT_ACCENT,
                words_note(poll.scope, state, words_hidden_kind(poll)));
    output_print(output, OUTPUT_DIM, " (log %" PRIu64 ")\n", answer_u64(tally, "index"));
    const char *early = words_closed_early(tally);
    if (early[0] != '\0') {
        output_safe(output, OUTPUT_PLAIN, early);
        output_print(output, OUTPUT_PLAIN, "\n");
    }
    poll_hidden_print_progress(output, poll);
    answer_foreach (question, tally, "questions") {
        output_print(output, OUTPUT_PLAIN, "\n");
        count_print_in(output, question, poll, final);
    }
    if (!final || answer_has(tally, "questions.0.carried")) {
        count_delegation(output, poll, final);
    }
    return 0;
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
