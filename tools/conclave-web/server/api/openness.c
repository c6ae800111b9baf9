/* See openness.h. */
#include "server/api/openness.h"

#include "client/library/client.h"
#include "client/view/client_source.h"

/* Long enough to leave a node that is cut off, which takes about a second. */
#define ASK_MS 3000u

enum openness openness_ask(struct conclave_client *client)
{
    struct scope scope = {0};
    struct source source = client_source(client, &scope);
    const uint64_t timeout_ms = client->timeout_ms;
    conclave_set_timeout(client, ASK_MS);
    const bool is_public = answer_is(source_ask(&source, "cluster.get"), "reads", "public");
    conclave_set_timeout(client, timeout_ms);
    scope_clear(&scope);
    if (is_public) {
        return OPENNESS_PUBLIC;
    }
    /* If reads are for members, nodes refuse the query of a gateway without a member's key. */
    if (source.code == CONCLAVE_OK || source.code == CONCLAVE_PROOF_NEEDED) {
        return OPENNESS_CLOSED;
    }
    return OPENNESS_UNKNOWN;
}
