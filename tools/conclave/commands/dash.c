/* See dash.h. Paths are recognized by their placeholders in the help, so a new option refuses `-`
 * until it is listed here. */
#include "commands/dash.h"

#include <string.h>

#define HINT "`-` means standard input or output; a file of that name is ./-"

static const char *const placeholders[] = {"FILE", "DIR", "PATH", "KEY", "BACKUP", "PROGRAM", NULL};

/* Options that read standard input. */
static const char *const input_options[] = {"anchor",      "effects",    "export",   "file",
                                            "from",        "logo",       "metadata", "prompt",
                                            "relay-login", "token-file", NULL};

/* Groups and commands whose arguments can be standard input or output. */
static const char *const stream_commands[] = {"constitution", "import election", "policy", "track",
                                              NULL};

/* Groups and commands that write to standard output without --out. */
static const char *const printing_commands[] = {"calendar", "export", "meeting", "report", NULL};

static bool is_dash(const char *text)
{
    return text != NULL && strcmp(text, "-") == 0;
}

static bool is_listed(const char *name, const char *const *list)
{
    while (*list != NULL && strcmp(*list, name) != 0) {
        list++;
    }
    return *list != NULL;
}

static bool is_command(struct cli *cli, const char *const *list)
{
    const char *verb = cli->command->verb;
    return is_listed(cli->group->name, list) ||
           (verb != NULL &&
            is_listed(scope_format(&cli->scope, "%s %s", cli->group->name, verb), list));
}

/* Returns whether a usage such as "ID DIR [--key FILE]" has a path that belongs to no option. */
static bool has_path_argument(const char *usage)
{
    bool follows_option = false;
    for (const char *word = usage; *word != '\0'; word += strspn(word, " ")) {
        size_t size = strcspn(word, " ");
        if (!follows_option &&
            (memmem(word, size, "FILE", 4) != NULL || memmem(word, size, "DIR", 3) != NULL)) {
            return true;
        }
        follows_option = memmem(word, size, "--", 2) != NULL &&
                         strchr("])", word[size - 1]) == NULL;
        word += size;
    }
    return false;
}

int dash_check(struct cli *cli)
{
    struct args *args = &cli->args;
    size_t kept = 0, inputs = 0;
    for (size_t i = 0; i < args->value_count; i++) {
        const struct args_option *option = args->values[i].option;
        bool is_out = strcmp(option->name, "out") == 0;
        if (!is_dash(args->values[i].value) || !is_listed(option->argument, placeholders) ||
            (is_out && strcmp(cli->group->name, "receipt") == 0)) {
            args->values[kept++] = args->values[i];
        } else if (is_listed(option->name, input_options)) {
            args->values[kept++] = args->values[i];
            inputs++;
        } else if (!is_out || !is_command(cli, printing_commands)) {
            return cli_error(cli, CONCLAVE_USAGE, HINT, "--%s needs a path, not -", option->name);
        }
    }
    args->value_count = kept;
    for (size_t i = 0; i < args->word_count; i++) {
        if (is_dash(args->words[i]) && has_path_argument(cli->command->usage)) {
            if (!is_command(cli, stream_commands)) {
                return cli_error(cli, CONCLAVE_USAGE, HINT, "this command needs a path, not -");
            }
            inputs++;
        }
    }
    return inputs <= 1 ? 0 : cli_usage(cli, "only one input can be - (standard input)");
}
