/* See closing.h. */
#include "commands/voting/closing.h"

#include <unistd.h>

#include "client/answer/phrase.h"
#include "client/words/figures.h"
#include "shared/session/own_clock.h"
#include "shell/terminal/prompt.h"
#include "shared/session/session.h"

/* Asks for confirmation. Returns 0 if the answer is yes, else the exit status. */
static int ask(struct cli *cli, struct answer poll, uint64_t left_ms)
{
    const struct output *output = &cli->output;
    TRY(cli_check(cli, "poll.close", PARAMS(param_text("id", answer_text(poll, "id")))));
    if (output->json || !output->terminal || isatty(STDIN_FILENO) != 1) {
        const bool have_all_voted = answer_u64(poll, "voted") == answer_u64(poll, "roll.heads");
        return have_all_voted
                   ? 0
                   : cli_error(cli, CONCLAVE_USAGE,
                               "add --yes to close it now, which cannot be undone",
                               "the poll %s is open for another %s, and not all have voted",
                               answer_text(poll, "id"), phrase_duration(poll.scope, left_ms));
    }
    struct prompt prompt;
    bool yes = false;
    output_safe(output, OUTPUT_BOLD, answer_text(poll, "id"));
    output_print(
        output, OUTPUT_PLAIN, " is open for another %s; %s.\n",
        phrase_duration(poll.scope, left_ms),
        words_voted(poll.scope, answer_u64(poll, "ballots"), answer_u64(poll, "roll.heads")));
    prompt_open(&prompt, output, stdin);
    bool answered = prompt_confirm(&prompt, "Close it now? This cannot be undone. [y/N]: ", &yes);
    int signal_number = prompt_close(&prompt);
    if (answered && yes) {
        return 0;
    }
    output_print(output, OUTPUT_PLAIN, "%sIt stays open.\n", answered ? "" : "\n");
    if (signal_number != 0) { /* raise the caught signal again, to end the program */
        (void)fflush(output->file);
        prompt_raise(signal_number);
    }
    return conclave_code_exit_status(CONCLAVE_IO);
}

int closing_confirm(struct cli *cli, const char *id)
{
    ASSERT(cli != NULL && id != NULL);
    if (args_given(&cli->args, "yes")) {
        return 0;
    }
    TRY(session_load_key(cli));
    struct answer poll = cli_ask(cli, "poll.get", PARAMS(param_text("id", id)));
    if (poll.json == NULL) {
        return cli->status;
    }
    uint64_t closes_ms = answer_u64(poll, "closes_at");
    uint64_t now_ms = own_clock_cluster_ms(cli);
    return answer_is(poll, "state", "open") && closes_ms > now_ms
               ? ask(cli, poll, closes_ms - now_ms)
               : 0;
}
