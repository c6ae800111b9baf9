/* See closing.h. */
#include "voting/closing.h"

#include <string.h>
#include <unistd.h>

#include "common/base/duration.h"
#include "frame/own_clock.h"
#include "terminal/prompt.h"
#include "frame/session.h"
#include "common/json/convert.h"

/* Asks for confirmation. Returns 0 if the answer is yes, else the exit status. */
static int ask(struct cli *cli, const json_t *poll, uint64_t left_ms)
{
    const struct output *output = &cli->output;
    const json_t *roll = json_object_get(poll, "roll");
    char left[DURATION_BYTES];
    struct prompt prompt;
    bool yes = false;
    duration_words(left_ms, left);
    output_safe(output, OUTPUT_BOLD, convert_text(poll, "id"));
    output_print(output, OUTPUT_PLAIN, " is open for another %s; %s of %s have voted.\n", left,
                 convert_text(poll, "ballots"), convert_text(roll, "heads"));
    prompt_open(&prompt, output, stdin);
    bool answered = prompt_confirm(&prompt, "Close it now? This cannot be undone. [y/N]: ", &yes);
    int signal_number = prompt_close(&prompt);
    if (answered && yes) {
        return 0;
    }
    output_print(output, OUTPUT_PLAIN, "%sIt stays open.\n", answered ? "" : "\n");
    if (signal_number != 0) { /* end the program by the caught signal */
        (void)fflush(output->file);
        prompt_raise(signal_number);
    }
    return conclave_code_exit_status(CONCLAVE_IO);
}

int closing_confirm(struct cli *cli, const char *id)
{
    ASSERT(cli != NULL && id != NULL);
    if (args_given(&cli->args, "yes") || cli->output.json || !cli->output.terminal ||
        isatty(STDIN_FILENO) != 1) {
        return 0;
    }
    struct body params;
    body_init(&params);
    body_text(&params, "id", id);
    int status = session_load_key(cli);
    json_t *poll = status != 0 ? NULL : session_query(cli, "poll.get", &params, &status);
    if (poll == NULL) {
        return status;
    }
    uint64_t closes_ms = convert_u64(poll, "closes_at");
    uint64_t now_ms = own_clock_cluster_ms(cli);
    if (strcmp(convert_text(poll, "state"), "open") == 0 && closes_ms > now_ms) {
        status = ask(cli, poll, closes_ms - now_ms);
    }
    json_decref(poll);
    return status;
}

void closing_early_text(const json_t *object, char text[CLOSING_TEXT_BYTES])
{
    ASSERT(text != NULL);
    const json_t *early = json_object_get(object, "closed_early");
    bool cancelled = strcmp(convert_text(object, "state"), "cancelled") == 0 ||
                     strcmp(convert_text(object, "outcome"), "cancelled") == 0;
    char before[DURATION_BYTES];
    text[0] = '\0';
    if (json_is_object(early)) {
        duration_words(convert_u64(early, "before_end"), before);
        snprintf(text, CLOSING_TEXT_BYTES, "%s by %.*s, %s before its end",
                 cancelled ? "cancelled" : "closed early", (int)LIMIT_ID_BYTES,
                 convert_text(early, "by"), before);
    }
}
