/* The mail options of `conclave host found` and `conclave host mail`.
 *
 * The relay and the sender are settings of the assembly. The relay's login and CA go to this host's
 * mailer instead, which copies them to the other mailers. Functions that return `int` return 0, or
 * the exit status of an error that they have reported. */
#ifndef CONCLAVE_HOST_MAIL_H
#define CONCLAVE_HOST_MAIL_H

#include "services/notify/relay.h"
#include "shared/hosts/host.h"

/* cli->scope owns everything. */
struct host_mail {
    struct answer settings; /* the fields of cluster.describe that differ from the assembly's */
    struct relay_settings relay;
    const char *address; /* --mail; NULL: not given */
    bool ends_alarms;    /* --mail none */
};

/* Returns whether the command has any of the mail options. */
bool host_mail_is_given(const struct cli *cli);

/* Reads the options, and takes the rest from `cluster`, an answer of cluster.get that may be
 * missing. Leaves out the login and the CA. */
int host_mail_read(struct cli *cli, struct answer cluster, struct host_mail *mail) MUST_USE;

/* Replaces the login and the CA by those of the options. May ask at the terminal. */
int host_mail_read_secrets(struct cli *cli, struct host_mail *mail) MUST_USE;

/* Asks at the terminal whether mails carry texts, unless --mail-texts is given. Without a terminal
 * the setting stays unset, so the mails of a private group carry none. */
int host_mail_ask_texts(struct cli *cli, struct host_mail *mail) MUST_USE;

/* Sends the test mail (mail_trial.h), and says so. */
int host_mail_test(struct cli *cli, const struct host *host, const struct host_mail *mail) MUST_USE;

/* Gives the login and the CA to the host's mailer. --mail becomes the address of `member`, unless
 * that is NULL or has an address. */
int host_mail_store(struct cli *cli, struct host *host, const struct host_mail *mail,
                    const char *member) MUST_USE;

#endif
