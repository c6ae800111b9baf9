/* Makes a host a new node of its cluster.
 *
 * The happy path is: store a new key and the ticket's token in the file `joining` -> submit
 * node.join -> get the CA's key with node.credentials -> write the parts and a ticket -> prepare
 * the data directory -> delete `joining`. While that file exists, a repeated command continues with
 * the same node, and needs no valid token for it. Once it is deleted, the key and the ticket's
 * token are never used for another data directory, because a node must not forget its votes. */
#ifndef CONCLAVE_HOST_ADMISSION_H
#define CONCLAVE_HOST_ADMISSION_H

#include "common/auth/token.h"
#include "shared/hosts/host.h"

/* Needs cli->endpoints and cli->ca. The key of the host's lost node signs if the cluster accepts
 * it, and otherwise the token, which may be NULL. Returns 0 or the exit status. */
int host_admit(struct cli *cli, struct host *host, const struct token *token, uint64_t deadline_ms)
    MUST_USE;

#endif
