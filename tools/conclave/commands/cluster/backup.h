/* conclave backup save, inspect, verify and rehearse. */
#ifndef CONCLAVE_BACKUP_H
#define CONCLAVE_BACKUP_H

#include "shell/frame/cli.h"

extern const struct args_option backup_save_options[];

int backup_run_save(struct cli *cli) MUST_USE;
int backup_run_inspect(struct cli *cli) MUST_USE;
int backup_run_rehearse(struct cli *cli) MUST_USE;

/* Verifies the checksum of a backup, and reports an error. Returns 0, or the exit status. */
int backup_check(struct cli *cli, const char *path) MUST_USE;

#endif
