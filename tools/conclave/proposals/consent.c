/* See consent.h. */
#include "proposals/consent.h"

#include <unistd.h>

#include "client/constitution/planner.h"
#include "client/words/effect.h"
#include "frame/session.h"
#include "terminal/prompt.h"

/* Returns the lines of the plan if the effects amend the constitution. Sets cli->status. */
static struct answer amendment_lines(struct cli *cli, struct answer effects)
{
    struct answer amendment = words_amendment(effects);
    cli->status = 0;
    struct answer lines = amendment.json == NULL ? words_list(effects.scope)
                                                 : planner_lines(cli_source(cli), amendment);
    if (lines.json == NULL && cli->status == 0) {
        cli->status = cli_no_memory(cli);
    }
    return lines;
}

int consent_print_plan(struct cli *cli, struct answer effects)
{
    answer_foreach (line, amendment_lines(cli, effects), "") {
        output_print(&cli->output, OUTPUT_PLAIN, line_index == 0 ? "\n    " : "    ");
        output_words(&cli->output, 4, answer_text(line, ""));
    }
    return cli->status == 0 && effects.scope->failed ? cli_no_memory(cli) : cli->status;
}

void consent_print_effects(const struct output *output, const char *heading, struct answer effects)
{
    answer_foreach (line, words_effects(effects), "") {
        if (line_index == 0) {
            output_print(output, OUTPUT_NOTICE, "%s\n", heading);
        }
        output_print(output, OUTPUT_PLAIN, "  - ");
        output_words(output, 4, answer_text(line, ""));
    }
}

int consent_print(struct cli *cli, const char *heading, struct answer effects)
{
    consent_print_effects(&cli->output, heading, effects);
    return consent_print_plan(cli, effects);
}

static int ask(struct cli *cli, const char *question)
{
    struct prompt prompt;
    bool yes = false;
    prompt_open(&prompt, &cli->output, stdin);
    bool answered =
        prompt_confirm(&prompt, scope_format(&cli->scope, "%s [y/N]: ", question), &yes);
    int signal_number = prompt_close(&prompt);
    if (answered && yes && signal_number == 0) {
        return 0;
    }
    output_print(&cli->output, OUTPUT_PLAIN, "%sNothing was sent.\n", answered ? "" : "\n");
    if (signal_number != 0) { /* raise the caught signal again, to end the program */
        (void)fflush(cli->output.file);
        prompt_raise(signal_number);
    }
    return conclave_code_exit_status(CONCLAVE_IO);
}

static int refuse(struct cli *cli, const char *flags)
{
    return cli_error(
        cli, CONCLAVE_USAGE,
        scope_format(&cli->scope, "if you have read them, repeat the command with %s", flags),
        "nothing was sent, because the proposal has effects");
}

/* Refuses with a JSON error that has the effects and the plan. */
static int refuse_json(struct cli *cli, struct answer effects, const char *flags)
{
    struct answer lines = words_effects(effects);
    words_add_all(lines, amendment_lines(cli, effects));
    if (cli->status != 0) {
        return cli->status;
    }
    cli->effects = lines.json;
    int status = refuse(cli, flags);
    cli->effects = NULL;
    return status;
}

int consent_ask(struct cli *cli, struct answer effects, const char *question, const char *flags)
{
    const struct output *output = &cli->output;
    bool agrees = args_given(&cli->args, "yes");
    if (answer_count(effects, "") == 0 || (agrees && (output->json || output->quiet))) {
        return 0;
    }
    if (output->json) {
        return refuse_json(cli, effects, flags);
    }
    int status = consent_print(cli, "If the proposal is enacted, it", effects);
    if (status != 0 || agrees) {
        return status != 0 || output_flush(output) ? status
                                                   : conclave_code_exit_status(CONCLAVE_IO);
    }
    return output->terminal && isatty(STDIN_FILENO) == 1 ? ask(cli, question) : refuse(cli, flags);
}

int consent_unread(struct cli *cli, enum conclave_code code)
{
    int status = conclave_code_exit_status(code);
    return code == CONCLAVE_OK || status == conclave_code_exit_status(CONCLAVE_NOT_FOUND) ||
                   status == conclave_code_exit_status(CONCLAVE_PROOF_NEEDED)
               ? 0
               : cli_query_failure(cli, code);
}
