/* conclave backup save, inspect, verify, rehearse and due. */
#ifndef CONCLAVE_BACKUP_H
#define CONCLAVE_BACKUP_H

#include "shell/frame/cli.h"

extern const struct args_option backup_save_options[];

int backup_run_save(struct cli *cli) MUST_USE;
int backup_run_inspect(struct cli *cli) MUST_USE;
int backup_run_rehearse(struct cli *cli) MUST_USE;
[[nodiscard]] int backup_run_due(struct cli *cli);

/* Writes the public keys of the members who may restore into the backup's directory, where
 * `backup due` compares them with the present ones. `restorers` comes from restorers_list. */
[[nodiscard]] int backup_note_restorers(struct cli *cli, const char *directory,
                                        struct answer restorers);

/* Verifies the checksum of a backup, and reports an error. Returns 0, or the exit status. */
int backup_check(struct cli *cli, const char *path) MUST_USE;

#endif
