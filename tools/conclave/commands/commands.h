/* The table of all commands (commands.c), and what reads it: the program's start (dispatch.c), the
 * help and the completions. */
#ifndef CONCLAVE_COMMANDS_H
#define CONCLAVE_COMMANDS_H

#include "shell/frame/cli.h"

/* Returns the groups with all their commands, in the order of the help. Ends with NULL. */
const struct command_group *const *cli_groups(void);

/* Returns the section of the help to which a group of cli_groups belongs, such as "voting". */
const char *cli_section(const struct command_group *group);

/* The options that every command takes. */
extern const struct args_option cli_global_options[];

/* Runs the program with main's arguments. Returns the exit status. */
int cli_main(int argc, char **argv);

/* Runs a command with the arguments `words`, but writes its body to `body` instead of signing it.
 * Returns 0 or the exit status. */
int cli_draft(struct cli *cli, const char *group, const char *verb, struct answer words,
              struct buffer *body) MUST_USE;

/* Prints the commands of every day, on a screen of 80 by 24 characters. */
void cli_help_everyday(const struct output *output);

/* Prints the overview of all commands (help.c). */
void cli_help_overview(const struct output *output);
void cli_help_group(const struct output *output, const struct command_group *group);
void cli_help_command(const struct output *output, const struct command_group *group,
                      const struct command *command);

/* Prints the help of a command, of a group if `command` is NULL, or of the program if both are
 * NULL. With --json, prints conclave.help.v1. */
void cli_help(const struct output *output, const struct command_group *group,
              const struct command *command);

/* Report an unknown group, or an unknown command in cli->group, with `hint`. If that is "",
 * suggest a similar name. */
int cli_unknown_group(struct cli *cli, const char *word, const char *hint);
int cli_unknown_command(struct cli *cli, const char *word, const char *hint);

/* Return the group, or the group's command, with this name, or NULL. */
const struct command_group *cli_find_group(const char *name);
const struct command *cli_find_command(const struct command_group *group, const char *verb);

#endif
