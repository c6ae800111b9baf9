/* See consent.h. */
#include "shared/proposals/consent.h"

#include <unistd.h>

#include "client/constitution/planner.h"
#include "client/constitution/removal.h"
#include "client/words/effect.h"
#include "client/words/option.h"
#include "shared/session/session.h"
#include "shell/terminal/prompt.h"

/* Returns the lines of the plan if the effects amend the constitution. Sets cli->status. */
static struct answer amendment_lines(struct cli *cli, struct answer effects)
{
    struct answer amendment = words_amendment(effects);
    cli->status = 0;
    struct answer lines = amendment.json == NULL ? words_list(effects.scope)
                                                 : planner_lines(cli_source(cli), amendment,
                                                                 args_given(&cli->args, "plan"));
    if (lines.json == NULL && cli->status == 0) {
        cli->status = cli_no_memory(cli);
    }
    return lines;
}

static int print_plan(struct cli *cli, const struct output *output, struct answer effects)
{
    answer_foreach (line, amendment_lines(cli, effects), "") {
        output_print(output, OUTPUT_PLAIN, line_index == 0 ? "\n    " : "    ");
        output_words(output, 4, answer_text(line, ""));
    }
    if (cli->status == 0 && words_amendment(effects).json != NULL &&
        !args_given(&cli->args, "plan")) {
        output_print(output, OUTPUT_PLAIN,
                     "    The whole plan: conclave proposal show ID --plan\n");
    }
    return cli->status == 0 && effects.scope->failed ? cli_no_memory(cli) : cli->status;
}

int consent_print_plan(struct cli *cli, struct answer effects)
{
    return print_plan(cli, &cli->output, effects);
}

static void print_lines(const struct output *output, const char *heading, struct answer lines)
{
    answer_foreach (line, lines, "") {
        if (line_index == 0) {
            output_print(output, OUTPUT_NOTICE, "%s\n", heading);
        }
        output_print(output, OUTPUT_PLAIN, "  - ");
        output_words(output, 4, answer_text(line, ""));
    }
}

void consent_print_effects(const struct output *output, const char *heading, struct answer effects)
{
    print_lines(output, heading, words_effects(effects));
}

int consent_print(struct cli *cli, const char *heading, struct answer effects)
{
    consent_print_effects(&cli->output, heading, effects);
    return consent_print_plan(cli, effects);
}

int consent_confirm(struct cli *cli, const char *question)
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

int consent_check(struct cli *cli, const char *kind, const struct param *fields)
{
    return args_given(&cli->args, "yes") ? 0 : cli_check(cli, kind, fields);
}

static int refuse(struct cli *cli, const struct consent *consent)
{
    return cli_error(cli, CONCLAVE_USAGE,
                     scope_format(&cli->scope, "if you have read %s, repeat the command with %s",
                                  consent->what, consent->flags),
                     "nothing was sent, because %s", consent->why);
}

/* Refuses with a JSON error that has the consequences in words. */
static int refuse_json(struct cli *cli, const struct consent *consent)
{
    cli->status = 0;
    struct answer lines = consent->lines == NULL ? consent->subject
                                                 : consent->lines(cli, consent->subject);
    if (cli->status != 0) {
        return cli->status;
    }
    cli->effects = lines.json;
    int status = refuse(cli, consent);
    cli->effects = NULL;
    return status;
}

int consent_obtain(struct cli *cli, const struct consent *consent)
{
    struct output output = cli->output;
    bool agrees = args_given(&cli->args, "yes");
    if (agrees && output.quiet) {
        return 0;
    }
    if (output.json && !agrees) {
        return refuse_json(cli, consent);
    }
    if (output.json) { /* standard output is reserved for the JSON result */
        output.file = output.error;
        output.color = output.error_color;
        output.terminal = output.error_terminal;
    }
    TRY(consent->print(cli, &output, consent->subject));
    if (agrees) {
        return output_flush(&output) ? 0 : conclave_code_exit_status(CONCLAVE_IO);
    }
    return output.terminal && isatty(STDIN_FILENO) == 1 ? consent_confirm(cli, consent->question)
                                                        : refuse(cli, consent);
}

static int print_proposal(struct cli *cli, const struct output *output, struct answer effects)
{
    consent_print_effects(output, "If the proposal is enacted, it", effects);
    print_lines(output, "Warning:", removal_warnings(cli_source(cli), effects));
    return print_plan(cli, output, effects);
}

static struct answer proposal_lines(struct cli *cli, struct answer effects)
{
    struct answer lines = words_effects(effects);
    words_add_all(lines, removal_warnings(cli_source(cli), effects));
    words_add_all(lines, amendment_lines(cli, effects));
    return lines;
}

int consent_ask(struct cli *cli, struct answer effects, const char *question, const char *flags)
{
    const struct consent consent = {.subject = effects,
                                    .print = print_proposal,
                                    .lines = proposal_lines,
                                    .question = question,
                                    .flags = flags,
                                    .why = "the proposal has effects",
                                    .what = "them"};
    return answer_count(effects, "") == 0 ? 0 : consent_obtain(cli, &consent);
}

/* --- Ballots --- */

/* Returns the effects of all questions of a poll, without those of their options. */
static struct answer effects_of(struct answer poll)
{
    struct answer effects = words_list(poll.scope);
    answer_foreach (question, poll, "questions") {
        if (answer_count(question, "effects") > 0) {
            words_add_all(effects, answer_at(question, "effects"));
        }
    }
    return effects;
}

static int print_options(struct cli *cli, const struct output *output, struct answer question)
{
    int status = 0;
    answer_foreach (option, words_acting_options(question), "") {
        print_lines(output, words_option_heading(option), words_option_effects(option));
        status = status == 0 ? print_plan(cli, output, answer_at(option, "effects")) : status;
    }
    return status;
}

int consent_print_options(struct cli *cli, struct answer question)
{
    return print_options(cli, &cli->output, question);
}

/* Only the vote of a track has options with effects, and it has one question. */
static struct answer first_question(struct answer poll)
{
    return answer_at(poll, "questions.0");
}

int consent_print_poll(struct cli *cli, struct answer poll)
{
    TRY(consent_print(cli, "If this poll passes, its proposal", effects_of(poll)));
    return consent_print_options(cli, first_question(poll));
}

bool consent_is_needed(struct answer poll)
{
    return answer_count(effects_of(poll), "") > 0 ||
           answer_count(words_acting_options(first_question(poll)), "") > 0;
}

static struct answer option_lines(struct cli *cli, struct answer question)
{
    struct answer lines = words_list(question.scope);
    answer_foreach (option, words_acting_options(question), "") {
        answer_foreach (line, words_option_effects(option), "") {
            words_add(lines, scope_join(lines.scope, " ", words_option_heading(option),
                                        answer_text(line, "")));
        }
        if (cli->status == 0) {
            words_add_all(lines, amendment_lines(cli, answer_at(option, "effects")));
        }
    }
    return lines;
}

int consent_ask_ballot(struct cli *cli, struct answer poll)
{
    const struct consent consent = {.subject = first_question(poll),
                                    .print = print_options,
                                    .lines = option_lines,
                                    .question = "Send this ballot?",
                                    .flags = "--yes",
                                    .why = "the options have effects",
                                    .what = "them"};
    return answer_count(words_acting_options(consent.subject), "") > 0
               ? consent_obtain(cli, &consent)
               : consent_ask(cli, effects_of(poll), consent.question, consent.flags);
}

int consent_unread(struct cli *cli, enum conclave_code code)
{
    int status = conclave_code_exit_status(code);
    return code == CONCLAVE_OK || status == conclave_code_exit_status(CONCLAVE_NOT_FOUND) ||
                   status == conclave_code_exit_status(CONCLAVE_PROOF_NEEDED)
               ? 0
               : cli_query_failure(cli, code);
}
