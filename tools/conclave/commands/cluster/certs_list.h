/* Lists certificates with their expiry dates, and checks that the CA, the certificate and its key
 * match. */
#ifndef CONCLAVE_CERTS_LIST_H
#define CONCLAVE_CERTS_LIST_H

#include "shell/frame/cli.h"
#include "common/tls/issue.h"

#define CERTS_FILES_MAX 1000u

/* Sets `days` to the value of --days, or to `otherwise` without that option. Returns 0, or the exit
 * status. */
int certs_parse_days(struct cli *cli, unsigned otherwise, unsigned *days) MUST_USE;

/* Calls `each` with the path of each file of a directory whose name ends with .pem, in the order of
 * the names, until `each` returns nonzero. Returns that value, or the exit status of a failure. The
 * paths belong to cli->scope. */
int certs_each(struct cli *cli, const char *directory,
               int (*each)(struct cli *cli, const char *path, void *context), void *context)
    MUST_USE;

/* Checks how the certificate in FILE.pem relates to the CA and to FILE.key. Returns 0, or the exit
 * status. */
int certs_examine(struct cli *cli, const struct issue_files *ca, const char *path,
                  struct issue_standing *standing) MUST_USE;

/* Converts the name FILE.pem to FILE.key. Returns 0, or the exit status for another name. */
int certs_key_path(struct cli *cli, const char *path, const char **key) MUST_USE;

/* Prints a new certificate. Returns 0, or the exit status. */
int certs_report_made(struct cli *cli, const char *path) MUST_USE;

/* Runs `certs list` and `certs show`. */
int certs_run_list(struct cli *cli) MUST_USE;
int certs_run_show(struct cli *cli) MUST_USE;

#endif
