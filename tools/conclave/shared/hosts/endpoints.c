/* See endpoints.h. */
#include "shared/hosts/endpoints.h"

#include <string.h>

#include "common/base/decimal.h"
#include "common/net/endpoint.h"
#include "shared/hosts/settings.h"

const char *host_next_word(struct cli *cli, const char **rest, const char *separators)
{
    const char *start = *rest + strspn(*rest, separators);
    size_t size = strcspn(start, separators);
    *rest = start + size;
    return size == 0 ? NULL : scope_copy(&cli->scope, slice_of(start, size));
}

static void add_endpoint(struct cli *cli, const char *endpoint)
{
    for (size_t i = 0; i < cli->endpoint_count; i++) {
        if (strcmp(cli->endpoints[i], endpoint) == 0) {
            return;
        }
    }
    if (cli->endpoint_count < LIMIT_ENDPOINTS) {
        cli->endpoints[cli->endpoint_count++] = scope_copy(&cli->scope, slice_of_text(endpoint));
    }
}

/* The node writes a line "ID CLIENT_ADDRESS" for each node, whenever the nodes change. */
static void add_known_nodes(struct cli *cli, const struct host *host)
{
    const char *lines =
        host_read_untrusted(cli, host_path(cli, host->places.node, "started/nodes"));
    for (const char *line; lines != NULL && (line = host_next_word(cli, &lines, "\n")) != NULL;) {
        const char *id = host_next_word(cli, &line, " ");
        const char *address = host_next_word(cli, &line, " ");
        uint64_t number;
        if (address != NULL && net_endpoint_is_valid(address) && decimal_parse_u64(id, &number) &&
            number != host->node_id) {
            add_endpoint(cli, address);
        }
    }
}

void host_find_others(struct cli *cli, const struct host *host, const struct token *token)
{
    if (args_given(&cli->args, "endpoint")) {
        return;
    }
    cli->endpoint_count = 0;
    if (host->node_id != 0) {
        add_known_nodes(cli, host);
    }
    for (size_t i = 0; token != NULL && i < token->address_count; i++) {
        add_endpoint(cli, token->addresses[i]);
    }
    const char *rest = host->node_id != 0 ? host->endpoints : "";
    for (const char *next; (next = host_next_word(cli, &rest, ",")) != NULL;) {
        add_endpoint(cli, next);
    }
}

void host_use_own_node(struct cli *cli, const struct host *host)
{
    add_endpoint(cli, host_local_endpoint(cli, host));
    cli->ca = host_path(cli, host->places.node, "ca.pem");
}
