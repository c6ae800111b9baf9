/* Sends the test mail of `conclave host found` and `host mail` as the mailer would send it.
 *
 * The mailer has its own user and a sandbox, so a relay that works for root may fail for it. For
 * example, it may be unable to read /etc/msmtprc. So on a host, the test mail is sent by a
 * temporary copy of the mailer's unit, which includes the operator's drop-ins. */
#ifndef CONCLAVE_HOST_MAIL_TRIAL_H
#define CONCLAVE_HOST_MAIL_TRIAL_H

#include "services/notify/relay.h"
#include "shared/hosts/host.h"

/* The host's files need not exist yet. Returns 0, or the exit status of an error that it has
 * reported. */
int mail_trial_send(struct cli *cli, const struct host *host, const struct relay_settings *relay,
                    const char *to) MUST_USE;

#endif
