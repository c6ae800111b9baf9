/* conclave cluster transfer: requests a leadership transfer, and waits for the election.
 *
 * The failure modes are a node that the leader does not reach (nothing is sent), another winner of
 * the election (the request is repeated, because a new leader ignores earlier ones), and the time
 * limit. */
#include <inttypes.h>
#include <poll.h>
#include <string.h>

#include "client/library/connection.h"
#include "commands/cluster/cluster_nodes.h"
#include "shared/session/session.h"

constexpr int PAUSE_MS = 100;

struct leadership {
    uint64_t term; /* 0: unknown */
    bool leads;
    bool is_down;
};

/* Finds out how `node` stands. Returns 0 or the exit status. */
static int look(struct cli *cli, const char *node, struct leadership *seen)
{
    struct cluster_view view;
    int status;
    *seen = (struct leadership){};
    if (cluster_open_view(cli, &view, &status) && cluster_view_informant(&view) != SIZE_MAX) {
        const struct cluster_node *informant = &view.nodes[cluster_view_informant(&view)];
        seen->term = answer_u64(informant->status, "term");
        seen->leads = answer_is(informant->status, "leader", node);
        answer_foreach (peer, informant->status, "peers") {
            seen->is_down |= answer_is(peer, "node", node) && !answer_has(peer, "connected");
        }
    } else {
        seen->leads = strcmp(view.told_leader, node) == 0;
    }
    cluster_view_close(&view);
    return status;
}

int cluster_run_transfer(struct cli *cli)
{
    uint64_t id;
    TRY(cluster_parse_id(cli, 0, &id));
    const char *node = scope_format(&cli->scope, "%" PRIu64, id);
    uint64_t deadline_ms = client_now_ms() + cli->timeout_ms;
    uint64_t requested_term = 0;
    for (struct answer reply = {};; (void)poll(nullptr, 0, PAUSE_MS)) {
        struct leadership seen;
        TRY(look(cli, node, &seen));
        if (reply.json != nullptr && seen.leads) {
            return cli_done(cli, reply, scope_format(&cli->scope, "node %s is the leader", node));
        }
        if (reply.json == nullptr && seen.is_down) {
            return cli_error(cli, CONCLAVE_UNREACHABLE,
                             "start it, or choose a node that is up in `conclave cluster status`",
                             "node %s cannot become the leader, because it is down", node);
        }
        if (reply.json != nullptr && client_now_ms() >= deadline_ms) {
            return cli_error(cli, CONCLAVE_UNKNOWN_OUTCOME,
                             "`conclave cluster status` shows whether it is up and has caught up",
                             "node %s has not become the leader yet", node);
        }
        if (reply.json == nullptr || seen.term > requested_term) {
            reply = cli_submit(cli, "node.lead", PARAMS(param_number("id", id)));
            requested_term = seen.term;
            if (reply.json == nullptr) {
                return cli->status;
            }
        }
    }
}
