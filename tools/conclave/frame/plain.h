/* Makes plain commands of the command line from the descriptions in src/common/schema.
 *
 * `conclave proposal withdraw P-001 --reason TEXT` submits proposal.withdraw with the fields `id`
 * and `reason`. The first field is an argument if it is required. The others are options. A command
 * has a plain command if its description sets `done`, and a query if its description sets `items`.
 */
#ifndef CONCLAVE_PLAIN_H
#define CONCLAVE_PLAIN_H

#include "frame/cli.h"

/* Writes the plain commands of the group with this name ("proposal"), at most `most`. Returns their
 * number. They are valid until the program ends. Call this only once for each group. */
size_t plain_commands(const char *group, struct command *commands, size_t most);

#endif
