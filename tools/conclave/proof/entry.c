/* Reads log entries from a node. See entry.h. */
#include "proof/entry.h"

struct answer entry_page(struct cli *cli, struct scope *scope, uint64_t from, uint64_t limit)
{
    limit = limit < LIMIT_PAGE_ITEMS ? limit : LIMIT_PAGE_ITEMS;
    return cli_ask(cli, "log.read",
                   PARAMS(param_number("from", from), param_number("limit", limit)),
                   .scope = scope);
}
