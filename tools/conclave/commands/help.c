/* Pages of help, made from the table of commands. */
#include <string.h>

#include "commands/commands.h"
#include "shell/frame/cli.h"
#include "shell/terminal/text.h"
#include "common/base/version.h"

#define OPTION_COLUMN 26u
#define OVERVIEW_EXAMPLES                                                               \
    "conclave status\n"                                                                 \
    "conclave proposal submit P-001 --title 'Use BLAKE3' --file p-001.md\n"             \
    "conclave poll open lunch --title Lunch --for 1h --question 'pizza,title=Pizza?'\n" \
    "conclave vote lunch pizza=yes\n"                                                   \
    "conclave tally lunch\n"

/* Prints `text`, wrapped into lines that begin at `column`. The cursor is already at this
 * column. */
static void fill(const struct output *output, size_t column, const char *text)
{
    size_t width = output_prose_width(output);
    size_t at = column;
    while (*text != '\0') {
        size_t size = strcspn(text, " \n");
        if (at > column && at + 1 + size > width) {
            output_print(output, OUTPUT_PLAIN, "\n%*s", (int)column, "");
            at = column;
        }
        if (at > column) {
            output_print(output, OUTPUT_PLAIN, " ");
            at++;
        }
        output_print(output, OUTPUT_PLAIN, "%.*s", (int)size, text);
        at += size;
        text += size;
        if (*text == '\n') {
            output_print(output, OUTPUT_PLAIN, "\n%*s", (int)column, "");
            at = column;
        }
        text += *text != '\0';
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

/* Prints the heading of a section, and adds a colon. */
static void print_title(const struct output *output, const char *title)
{
    output_print(output, OUTPUT_PLAIN, "\n");
    output_print(output, OUTPUT_BOLD, "%s:", title);
    output_print(output, OUTPUT_PLAIN, "\n");
}

static void print_entry(const struct output *output, const char *name, size_t column,
                        const char *text)
{
    output_print(output, OUTPUT_PLAIN, "  ");
    output_print(output, OUTPUT_ACCENT, "%s", name);
    size_t at = 2 + strlen(name);
    if (at + 2 > column) {
        output_print(output, OUTPUT_PLAIN, "\n");
        at = 0;
    }
    output_print(output, OUTPUT_PLAIN, "%*s", (int)(column - at), "");
    fill(output, column, text);
}

static void print_options(const struct output *output, const struct args_option *options)
{
    struct scope scope = {0};
    for (; options->name != NULL; options++) {
        const char *letter = options->letter == 0 ? "    "
                                                  : scope_format(&scope, "-%c, ", options->letter);
        const char *name = scope_format(&scope, "%s--%s", letter, options->name);
        print_entry(output, scope_join(&scope, " ", name, options->argument), OPTION_COLUMN,
                    options->help);
    }
    scope_clear(&scope);
}

/* Prints the ways to a first assembly that the manual recommends. */
static void print_founding(const struct output *output)
{
    print_title(output, "without an assembly");
    print_entry(output, "conclave-local up", OPTION_COLUMN,
                "Try one here (source tree: cluster/local up)");
    print_entry(output, "conclave host found", OPTION_COLUMN, "Found one on this server");
}

void cli_help_everyday(const struct output *output)
{
    static const char *const commands[][2] = {
        {"login URL|LINK", "Sign in to an assembly: begin here"},
        {"whoami", "Show who you are signed in as"},
        {"todo", "Show what waits for you"},
        {"proposal list", "List the proposals"},
        {"proposal show ID", "Read a proposal"},
        {"proposal submit ID", "Propose something, with --title and --body"},
        {"comment add ID TEXT", "Discuss a proposal or a poll"},
        {"poll list", "List the polls"},
        {"vote ID", "Vote on a proposal, or in a poll"},
        {"tally ID", "Show the votes and the result"},
        {"search WORD...", "Find words in titles and texts"},
        {"status", "Show the cluster's health"},
    };
    output_print(output, OUTPUT_PLAIN, "usage: conclave COMMAND [WORDS] [OPTIONS]\n");
    print_title(output, "every day");
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        print_entry(output, commands[i][0], OPTION_COLUMN, commands[i][1]);
    }
    print_founding(output);
    output_print(output, OUTPUT_PLAIN, "\n`conclave --help` lists all commands.\n");
}

void cli_help_overview(const struct output *output)
{
    ASSERT(output != NULL);
    output_print(output, OUTPUT_PLAIN, "usage: conclave COMMAND [WORDS] [OPTIONS]\n\n");
    fill(output, 0, "The command line of Conclave, a replicated voting cluster.");
    print_founding(output);
    const char *section = "";
    for (const struct command_group *const *group = cli_groups(); *group != NULL; group++) {
        if (strcmp(cli_section(*group), section) != 0) {
            section = cli_section(*group);
            print_title(output, section);
        }
        print_entry(output, (*group)->name, 15, (*group)->summary);
    }
    print_title(output, "who may do what");
    fill(output, 0,
         "Without a constitution, chairs may do everything. A constitution has no chairs: it gives "
         "powers to groups, and names the managers of proposals (`conclave group list`, `conclave "
         "track show`). The rest needs a vote.");
    print_title(output, "options of every command");
    print_options(output, cli_global_options);
    print_title(output, "examples");
    output_block(output, 2, OVERVIEW_EXAMPLES);
    print_title(output, "exit status");
    fill(output, 0,
         "0 done, 1 other failure, 2 usage or configuration, 3 not found, 4 not allowed, 5 no "
         "quorum "
         "or nobody reachable, 6 refused by a rule, 7 outcome unknown, 8 nothing is wrong and not "
         "all of it is proven (verify), 9 proven, but the auditor disagrees (verify)");
    output_print(output, OUTPUT_PLAIN,
                 "\n`conclave help COMMAND` tells more; so does conclave(1).\n");
}

void cli_help_group(const struct output *output, const struct command_group *group)
{
    ASSERT(output != NULL && group != NULL);
    if (group->commands[0].verb == NULL) {
        cli_help_command(output, group, &group->commands[0]);
        return;
    }
    output_print(output, OUTPUT_PLAIN, "usage: conclave %s COMMAND\n\n%s\n", group->name,
                 group->summary);
    print_title(output, "commands");
    for (size_t i = 0; i < group->command_count; i++) {
        print_entry(output, group->commands[i].verb, 15, group->commands[i].summary);
    }
    print_title(output, "examples");
    for (size_t i = 0; i < group->command_count; i++) {
        output_block(output, 2, group->commands[i].examples);
    }
    output_print(output, OUTPUT_PLAIN, "\n`conclave help %s %s` tells more about one.\n",
                 group->name, group->commands[0].verb);
}

void cli_help_command(const struct output *output, const struct command_group *group,
                      const struct command *command)
{
    ASSERT(output != NULL && group != NULL && command != NULL);
    output_print(output, OUTPUT_PLAIN, "usage: conclave %s%s%s%s%s\n\n", group->name,
                 command->verb == NULL ? "" : " ", command->verb == NULL ? "" : command->verb,
                 command->usage == NULL ? "" : " ", command->usage == NULL ? "" : command->usage);
    output_print(output, OUTPUT_PLAIN, "%s\n", command->summary);
    if (command->details != NULL) {
        output_print(output, OUTPUT_PLAIN, "\n");
        fill(output, 0, command->details);
    }
    if (command->options != NULL) {
        print_title(output, "options");
        print_options(output, command->options);
    }
    print_title(output, "options of every command");
    print_options(output, cli_global_options);
    print_title(output, "examples");
    output_block(output, 2, command->examples);
}

static json_t *options_json(const struct args_option *options)
{
    json_t *list = json_array();
    for (; options != NULL && options->name != NULL; options++) {
        (void)json_array_append_new(list,
                                    json_pack("{s:s, s:s?, s:s, s:b}", "name", options->name,
                                              "argument", options->argument, "help", options->help,
                                              "repeatable", options->repeatable));
    }
    return list;
}

/* Prints the table of commands as JSON: all of it, or only the group and the command with these
 * names (NULL: any). */
static void print_json(const struct output *output, const char *group_name, const char *verb)
{
    json_t *list = json_array();
    for (const struct command_group *const *at = cli_groups(); *at != NULL; at++) {
        const struct command_group *group = *at;
        if (group_name != NULL && strcmp(group_name, group->name) != 0) {
            continue;
        }
        for (size_t j = 0; j < group->command_count; j++) {
            const struct command *command = &group->commands[j];
            if (verb != NULL && (command->verb == NULL || strcmp(verb, command->verb) != 0)) {
                continue;
            }
            (void)json_array_append_new(
                list, json_pack("{s:s, s:s?, s:s, s:s, s:s?, s:s?, s:s, s:o}", "command",
                                group->name, "verb", command->verb, "section", cli_section(group),
                                "summary", command->summary, "usage", command->usage, "details",
                                command->details, "examples", command->examples, "options",
                                options_json(command->options)));
        }
    }
    output_json(
        output, "help",
        json_pack("{s:o, s:o}", "commands", list, "options", options_json(cli_global_options)));
}

void cli_help(const struct output *output, const struct command_group *group,
              const struct command *command)
{
    if (output->json) {
        print_json(output, group == NULL ? NULL : group->name,
                   command == NULL ? NULL : command->verb);
    } else if (command != NULL) {
        cli_help_command(output, group, command);
    } else if (group != NULL) {
        cli_help_group(output, group);
    } else {
        cli_help_overview(output);
    }
}

static int run_help(struct cli *cli)
{
    const char *name = args_word(&cli->args, 0);
    const char *verb = args_word(&cli->args, 1);
    const struct command_group *group = name == NULL ? NULL : cli_find_group(name);
    if (name != NULL && group == NULL) {
        return cli_unknown_group(cli, name, "");
    }
    const struct command *command = verb == NULL ? NULL : cli_find_command(group, verb);
    if (verb != NULL && command == NULL) {
        cli->group = group;
        return cli_unknown_command(cli, verb, "");
    }
    cli_help(&cli->output, group, command);
    return 0;
}

static int run_version(struct cli *cli)
{
    if (cli->output.json) {
        output_json(&cli->output, "version",
                    json_pack("{s:s, s:s, s:s}", "version", version_number, "protocol", "1",
                              "commit", version_commit));
        return 0;
    }
    output_print(&cli->output, OUTPUT_PLAIN, "conclave %s (protocol 1) (commit %s)\n",
                 version_number, version_commit);
    return 0;
}

static const struct command help_commands[] = {
    {.summary = "Show help",
     .usage = "[COMMAND [VERB]]",
     .examples = "conclave help\nconclave help poll open\n",
     .words_max = 2,
     .run = run_help},
};

static const struct command version_commands[] = {
    {.summary = "Show the version of this program and its protocol",
     .examples = "conclave version\nconclave version --json\n",
     .run = run_version},
};

const struct command_group cli_group_help = {"help", "Show help", help_commands, 1};
const struct command_group cli_group_version = {"version", "Show the version", version_commands, 1};
