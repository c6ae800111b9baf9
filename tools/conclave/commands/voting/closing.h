/* Asks a chair to confirm that a poll is closed before its deadline. */
#ifndef CONCLAVE_CLOSING_H
#define CONCLAVE_CLOSING_H

#include "shell/frame/cli.h"

/* Asks for confirmation at the terminal before a poll is closed ahead of its deadline. Does not ask
 * with --json, with --yes or without a terminal. Returns 0 to close the poll, else the exit
 * status. */
int closing_confirm(struct cli *cli, const char *id) MUST_USE;

#endif
