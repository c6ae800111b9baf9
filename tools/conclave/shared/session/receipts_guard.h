/* Guards every client against forks, with the receipts that are kept on this machine. */
#ifndef CONCLAVE_RECEIPTS_GUARD_H
#define CONCLAVE_RECEIPTS_GUARD_H

#include "shell/frame/cli.h"

#define RECEIPTS_TOO_LONG "the path is too long"

/* Returns ROOT of shared/receipts/receipts.h, or NULL if there is none. `why` then has the reason,
 * or "" for CONCLAVE_RECEIPTS=off. */
const char *receipts_root(struct scope *scope, const char **why) MUST_USE;

/* Makes the client's commands fail with FORK if the cluster contradicts this machine's receipts or
 * its remembered checkpoint. Does nothing if there is no ROOT. Fails as history_open does. */
enum conclave_code receipts_guard(struct cli *cli, struct conclave_client *client) MUST_USE;

#endif
