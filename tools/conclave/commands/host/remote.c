/* See remote.h. */
#include "commands/host/remote.h"

#include <string.h>

#include "shell/frame/program.h"

const char *remote_quote(struct scope *scope, const char *text)
{
    struct builder word = builder_begin(scope);
    builder_add(&word, "'");
    for (; *text != '\0'; text++) {
        builder_add_slice(&word, *text == '\'' ? slice_of_text("'\\''") : slice_of(text, 1));
    }
    builder_add(&word, "'");
    return word.text;
}

int remote_check_options(struct cli *cli)
{
    for (size_t i = 0; i < args_count(&cli->args, "also"); i++) {
        const char *machine = args_nth(&cli->args, "also", i);
        if (machine[0] == '\0' || machine[0] == '-' || strpbrk(machine, " \t\n,") != NULL) {
            return cli_usage(cli, "--also %s: name one machine as ssh does, such as admin@host2",
                             machine);
        }
    }
    return 0;
}

/* Returns the remote command line, with those of the `options` that the user has given here. */
static const char *command_line(struct cli *cli, const char *verb, const char *const *options)
{
    struct builder line = builder_begin(&cli->scope);
    builder_format(&line, "$(test \"$(id -u)\" = 0 || echo sudo -n) conclave host %s", verb);
    for (; *options != NULL; options++) {
        const char *value = args_text(&cli->args, *options);
        if (value != NULL) {
            builder_format(&line, " --%s=%s", *options, remote_quote(&cli->scope, value));
        }
    }
    return line.text;
}

static int run(struct cli *cli, const char *machine, const char *line, const char *input)
{
    const char *printed;
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    (void)fflush(cli->output.file);
    const char *why = program_ask(&cli->scope,
                                  (const char *const[]){"ssh", "-T", "--", machine, line, NULL},
                                  slice_of_text(input), &printed);
    if (printed[0] != '\0' && !cli->output.json && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_BOLD, "\n%s:\n", scope_safe(&cli->scope, machine));
        output_block(&cli->output, 2, printed);
    }
    if (why == NULL) {
        return 0;
    }
    const char *hint = scope_format(&cli->scope,
                                    "`sudo ssh %s` must log in as root, or as a user who may use "
                                    "sudo without a password. Then repeat this command",
                                    machine);
    return cli_error(cli, CONCLAVE_UNREACHABLE, strstr(why, "status 255") != NULL ? hint : "",
                     "the command failed on %s: %s", machine, why);
}

int remote_join(struct cli *cli, struct host *host, const char *token)
{
    static const char *const options[] = {"timeout",     "web-listen",      "acme",
                                          "acme-server", "certificate",     "proxies",
                                          "name",        "certificate-key", NULL};
    (void)host;
    int status = 0;
    for (size_t i = 0; i < args_count(&cli->args, "also"); i++) {
        int result =
            run(cli, args_nth(&cli->args, "also", i), command_line(cli, "join", options), token);
        status = status == 0 ? result : status;
    }
    return status;
}

int remote_upgrade(struct cli *cli)
{
    static const char *const options[] = {"timeout", NULL};
    int status = 0;
    for (size_t i = 0; i < args_count(&cli->args, "also") && status == 0; i++) {
        status =
            run(cli, args_nth(&cli->args, "also", i), command_line(cli, "upgrade", options), "");
    }
    return status;
}
