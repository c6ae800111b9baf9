/* Asks the hosts' mailers for their records (records.h). The nodes pass such a call on only for the
 * reader key of a host. */
#ifndef MAILER_RECORDS_FETCH_H
#define MAILER_RECORDS_FETCH_H

#include "services/mailer/records.h"

/* Returns whether the command's key is a host's reader key. Asks for no passphrase. */
bool records_may_fetch(const struct cli *cli);

/* Merges the records of all mailers that answer, so that a new or outdated mailer loses nothing.
 * Prints nothing. Returns NULL, or the problem. `records` is missing if no mailer has answered. */
const char *records_fetch(struct cli *cli, struct answer *records) MUST_USE;

#endif
