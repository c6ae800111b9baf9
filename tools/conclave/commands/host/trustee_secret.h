/* The file `secret` of a host's trustee. A fresh host takes back one that was kept apart, so that
 * the sealed polls of a lost trustee can be opened.
 *
 * The functions return 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_HOST_TRUSTEE_SECRET_H
#define CONCLAVE_HOST_TRUSTEE_SECRET_H

#include "shared/hosts/host.h"

/* Sets host->saved_trustee from --trustee-secret, or from a file that the operator has put into the
 * trustee's unused directory. Changes no file. */
int trustee_secret_read(struct cli *cli, struct host *host) MUST_USE;

/* Writes host->saved_trustee, or a new secret if the host has none, and sets host->trustee_key. A
 * secret that is replaced stays as `secret.ID`. Call it as the trustee's user. */
int trustee_secret_write(struct cli *cli, struct host *host) MUST_USE;

#endif
