/* Generates "plain" commands: commands of the command line that need no code of their own, because
 * their descriptions in src/common/schema say everything.
 *
 * `conclave proposal withdraw P-001 --reason TEXT` submits proposal.withdraw with the fields `id`
 * and `reason`. The first field is an argument if it is required. The others are options. A plain
 * command is generated for each command of the protocol whose description sets `done`, and for each
 * query whose description sets `items`. */
#ifndef CONCLAVE_PLAIN_H
#define CONCLAVE_PLAIN_H

#include "shell/frame/cli.h"

/* Writes the plain commands of the group with this name ("proposal"), at most `most`. Returns their
 * number. They are valid until the program ends. Call this only once for each group. */
size_t plain_commands(const char *group, struct command *commands, size_t most);

#endif
