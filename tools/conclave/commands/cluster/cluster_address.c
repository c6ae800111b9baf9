/* conclave cluster address: changes a node's addresses.
 *
 * The happy path is one signed command, node.update. The leader then puts the new address into
 * Raft's configuration, and all nodes connect to it. Before sending the command, this file checks
 * the state machine's version, and that a majority is connected without the node, because the node
 * is unreachable until it runs at its new address. The state machine checks that no other node has
 * the address. */
#include "commands/cluster/cluster_address.h"

#include <inttypes.h>
#include <string.h>

#include "commands/cluster/cluster_nodes.h"
#include "shared/session/session.h"

const struct args_option cluster_address_options[] = {
    {.name = "peer", .argument = "HOST:PORT", .help = "The node's new address for other nodes"},
    {.name = "client", .argument = "HOST:PORT", .help = "The node's new address for clients"},
    {.name = "force",
     .help = "Proceed even if the cluster stops until the node runs at its new address"},
    ARGS_END};

/* Counts the voters besides this node, and those that the leader reaches, including itself. */
static void count_others(struct answer leader, const char *id, size_t *voters, size_t *reached)
{
    *voters = answer_is(leader, "seat", "voter");
    *reached = *voters > 0 && !answer_is(leader, "node", id);
    answer_foreach (peer, leader, "peers") {
        if (answer_is(peer, "seat", "voter")) {
            *voters += 1;
            *reached += answer_has(peer, "connected") && !answer_is(peer, "node", id);
        }
    }
}

static int check(struct cli *cli, const char *id)
{
    struct cluster_view view;
    int status;
    /* Without a leader, the command itself reports the error. */
    if (cluster_open_view(cli, &view, &status) && cluster_view_informant(&view) != SIZE_MAX) {
        struct answer leader = cluster_view_leader_status(&view);
        size_t voters, reached;
        count_others(leader, id, &voters, &reached);
        if (!args_given(&cli->args, "force") && reached < voters / 2 + 1) {
            status = cli_error(
                cli, CONCLAVE_NO_QUORUM_LEFT,
                "start more of the other voting nodes first, or use --force: the cluster then "
                "stops until the node runs at its new address",
                "the address of node %s was not changed: without this node the leader reaches %zu "
                "of %zu voting nodes (itself included), and a majority is %zu",
                id, reached, voters, voters / 2 + 1);
        }
    }
    cluster_view_close(&view);
    return status;
}

int cluster_run_address(struct cli *cli)
{
    const char *peer = "", *client = "";
    uint64_t id;
    TRY(cluster_parse_id(cli, 0, &id));
    TRY(cluster_parse_address(cli, "peer", &peer));
    TRY(cluster_parse_address(cli, "client", &client));
    if (strcmp(peer, client) == 0) {
        return cli_usage(cli, "--peer and --client have the same address: %s", peer);
    }
    TRY(check(cli, args_word(&cli->args, 0)));
    struct answer reply = cli_submit(
        cli, "node.update",
        PARAMS(param_number("id", id), param_text("peer", peer), param_text("client", client)));
    return cli_done(cli, reply,
                    scope_format(&cli->scope,
                                 "node %" PRIu64 " has the address %s now, and %s for clients; "
                                 "`conclave cluster status` shows if it is reachable",
                                 id, peer, client));
}
