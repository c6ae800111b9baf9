/* See original.h. */
#include "commands/proof/original.h"

#include "shared/session/session.h"

int original_failure(struct cli *cli, enum conclave_code code, const char *refusal)
{
    if (cli->client == NULL) {
        return cli->status; /* session_connect has reported why */
    }
    /* To anybody but active members, a gateway answers `not_active` and a node `proof_needed`. */
    bool is_refused = code == CONCLAVE_NOT_ACTIVE || code == CONCLAVE_PROOF_NEEDED;
    if (!is_refused || cli->identify_status != 0) {
        return cli_query_failure(cli, code);
    }
    return cli_error(cli, code, "use an active member's key (--key FILE), or ask such a member",
                     "%s", refusal);
}
