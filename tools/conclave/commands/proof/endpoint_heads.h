/* Asks every address of every endpoint for its newest checkpoint, so that one honest host exposes a
 * false log.
 *
 * If the trust anchor has several signers, an answer that does not follow from it is ignored. But
 * an anchor that was only remembered may come from the liar, so it overrules only the founders. One
 * signer could have signed anything, so then every answer counts, and so does a refusal of the
 * user's key. A silent address is passed over, because a cluster must outlast a dead host. */
#ifndef CONCLAVE_ENDPOINT_HEADS_H
#define CONCLAVE_ENDPOINT_HEADS_H

#include "client/library/each_address.h"
#include "shared/receipts/replay.h"
#include "shell/frame/cli.h"

struct endpoint_heads {
    struct {
        const char *place; /* the endpoint and its address */
        struct replay_head head;
    } items[LIMIT_ENDPOINTS * LOOKUP_ADDRESSES];
    size_t count;
    bool is_remembered; /* set by the caller: neither the user nor the id names the anchor */
    bool is_pinned; /* likewise. Otherwise a liar may have chosen the id, so other clusters count */
    json_t *warnings; /* sentences; cli->scope owns the list */
};

/* Fills `heads`, and makes cli->client prefer an address whose answer counts. Returns 0, or the
 * exit status. */
int endpoint_heads_ask(struct endpoint_heads *heads, struct cli *cli,
                       const struct audit_signers *anchor) MUST_USE;

#endif
