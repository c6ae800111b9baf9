/* conclave request: shows the outcome of a command. */
#include <string.h>

#include "shell/frame/message_times.h"
#include "shared/session/session.h"

static void print_reply(const struct output *output, struct answer reply)
{
    const char *code = answer_text(reply, "code");
    bool accepted = strcmp(code, "ok") == 0;
    output_field(output, "decided", accepted ? "accepted" : "refused");
    output_field(output, "code", code);
    output_field(output, "message", message_times(reply.scope, answer_text(reply, "message")));
    output_field(output, "log",
                 answer_format(reply, "{index}, position {position}, at {time:time}"));
    const char *key;
    json_t *value;
    struct answer result = answer_at(reply, "result");
    json_object_foreach(result.json, key, value)
    {
        if (strcmp(key, "closes_at") == 0) {
            output_field(output, key, answer_format(result, "{closes_at:time}"));
        } else if (json_is_string(value)) {
            output_field(output, key, json_string_value(value));
        }
    }
}

static int run_request(struct cli *cli)
{
    struct body *params = body_new(&cli->scope);
    if (params == NULL) {
        return cli_no_memory(cli);
    }
    TRY(session_parse_request(cli, args_word(&cli->args, 0), params));
    struct answer answer = cli_ask(cli, "request", PARAMS(param_body(params)));
    if (answer.json == NULL) {
        return cli->status;
    }
    const char *state = answer_text(answer, "state");
    bool committed = strcmp(state, "committed") == 0;
    bool absent = strcmp(state, "absent") == 0;
    int status = committed ? 0
                           : conclave_code_exit_status(absent ? CONCLAVE_NOT_FOUND
                                                              : CONCLAVE_UNKNOWN_OUTCOME);
    if (cli->output.json) {
        (void)json_object_set_new(answer.json, "request", json_string(args_word(&cli->args, 0)));
        output_json(&cli->output, "request", json_incref(answer.json));
        return status;
    }
    const struct output *output = &cli->output;
    output_print(output, OUTPUT_DIM, "%-14s", "request");
    output_safe(output, committed ? OUTPUT_GOOD : OUTPUT_NOTICE, state);
    output_print(output, OUTPUT_PLAIN, "\n");
    if (committed) {
        print_reply(output, answer_at(answer, "reply"));
    } else if (absent) {
        output_print(output, OUTPUT_PLAIN,
                     "The log has no such command up to entry %s. It may still arrive until it "
                     "expires, an hour after it was signed.\n",
                     answer_text(answer, "index"));
    } else {
        output_print(output, OUTPUT_PLAIN,
                     "The command has expired, and the stored replies do not reach back that far. "
                     "`conclave log --from 1` shows every decided command.\n");
    }
    return status;
}

static const struct command request_commands[] = {
    {.summary = "Show the outcome of a command: committed, absent or unknown",
     .usage = "AUTHOR:NONCE",
     .details = "Every command prints its request id. If a command timed out, use that id to find "
                "out whether the cluster has decided it. Exit status: 0 if committed, 3 if absent "
                "from the log, 7 if unknown because it is too long ago.",
     .examples = "conclave request alice:0000019ac2f2b1d36a0d1f6c5a2e9b47\n",
     .words_min = 1,
     .words_max = 1,
     .run = run_request},
};

const struct command_group cli_group_request = {"request", "Show the outcome of a command",
                                                request_commands, 1};
