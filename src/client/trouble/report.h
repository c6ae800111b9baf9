/* Lets a service tell its host's node how it is. The node shows that in `status`, and trouble.h
 * judges it.
 *
 * Nodes keep reports only in memory. So a service repeats its reports every 10 seconds, also
 * while all is well, and also without a quorum. A service that stops doing so counts as stopped. */
#ifndef TROUBLE_REPORT_H
#define TROUBLE_REPORT_H

#include <conclave/client.h>

#include "client/answer/scope.h"

#define TROUBLE_REPORT_EVERY_MS 10000u

struct trouble_report {
    /* "gateway" or "mailer": the program runs. "certificate", "mail" or "backup": its work. */
    const char *service;
    /* NULL: "ok". Otherwise "failed", and for a backup also "old", "uncopied", "incomplete" or
     * "unencrypted". */
    const char *state;
    uint64_t time_ms; /* when the certificate expires, or the backup was saved; 0: unknown */
    /* The reason of a failure, or NULL. Only members can read it. It may be any bytes: it is cut to
     * a short line, and words with an @ are left out. */
    const char *detail;
};

/* Sends a report to the node whose reader key is the client's identity. Tries the endpoints in
 * their order, for at most a second each. Sends nothing if the client has another identity.
 * Returns whether the node has the report. */
bool trouble_report(struct conclave_client *client, const struct trouble_report *report);

/* Returns a detail as it is sent: without mail addresses, which a relay's reply may quote. */
struct slice trouble_clean_detail(struct scope *scope, const char *detail);

#endif
