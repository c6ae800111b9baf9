/* Keeps `-` from being used as the name of a file or directory, in every command. */
#ifndef CONCLAVE_DASH_H
#define CONCLAVE_DASH_H

#include "shell/frame/cli.h"

/* Refuses `-` for a path, unless the command reads standard input or writes standard output there.
 * Removes `--out -` where standard output is the default. Returns 0 or the exit status. */
[[nodiscard]] int dash_check(struct cli *cli);

#endif
