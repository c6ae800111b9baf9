/* Collects the status that each node reports, and derives the cluster's health. `conclave status`
 * does this once, `conclave top` and the page /cluster of the web gateway repeatedly. */
#ifndef VIEW_CLUSTER_VIEW_H
#define VIEW_CLUSTER_VIEW_H

#include <conclave/client.h>
#include <conclave/limits.h>
#include <jansson.h>

#include "common/base/assert.h"
#include "client/answer/answer.h"
#include "client/library/time.h"

#define CLUSTER_VIEW_CERTIFICATE_SOON_MS (30ull * 24u * 3600u * 1000u)

/* An endpoint of a client. */
struct cluster_route {
    struct conclave_client *client;
    size_t endpoint;
};

/* One node of the view. The texts are arrays because they outlive the nodes' answers, and because a
 * failed allocation must not leave `why` empty, which would mean that the node is healthy. */
struct cluster_node {
    char node[24];
    char address[LIMIT_ADDRESS_BYTES + 33];
    bool up;       /* the node has answered */
    bool repairs;  /* the node's log is lost, so it answers no clients; other nodes report this */
    char why[320]; /* the node's problem, or "" */
    struct answer status; /* missing if the node did not answer */
    /* where and when the node has answered; `via` differs from `address` behind a forwarder */
    struct cluster_route route;
    char via[LIMIT_ADDRESS_BYTES + 33];
    uint64_t asked_ms;
    char failure[320]; /* why `address` is not tried again, or "" */
    /* Only behind a forwarder: the node which reports that this node runs, although it could not be
     * asked. Otherwise NULL. */
    const struct cluster_node *reporter;
};

struct cluster_view {
    uint64_t deadline_ms; /* the time limit for all requests together */
    char cluster[CONCLAVE_CLUSTER_ID_BYTES * 2 + 1];
    char name[LIMIT_NAME_BYTES + 1];
    struct cluster_node nodes[LIMIT_ENDPOINTS];
    size_t node_count;
    bool named; /* `nodes` is the list from the cluster; false: it lists the client's endpoints */
    /* a client whose endpoints are `nodes`, in the same order; NULL until they are first asked */
    struct conclave_client *client;
    /* the user's client, which the view borrows; its endpoints may be forwarders */
    struct conclave_client *entrance;
    bool endpoint_failed[LIMIT_ENDPOINTS];
    /* True if nodes answer, but none at its address from the log: this machine is behind NAT, a
     * load balancer or a forwarded port. Nodes that cannot be asked are then judged by reports. */
    bool is_forwarded;
    /* True if the user's endpoints include a gateway. The nodes' addresses are then not tried, and
     * `client` stays NULL. */
    bool is_gateway;
    bool is_balanced;     /* one endpoint has led to several nodes */
    uint64_t began_ms;    /* when the first request was sent */
    uint64_t greeting_ms; /* how long it took to connect and to get the list of nodes */
    struct scope scope;   /* owns the nodes' answers until they are asked again */
    size_t up;
    size_t voters, voters_up; /* includes removed nodes that still vote */
    size_t leader;            /* index in `nodes`; SIZE_MAX: none */
    /* True if this machine reaches the leader and a majority of the voters. If false, the nodes
     * that are reachable may still report a quorum. In that case `voters_up` counts the voters that
     * those nodes reach, and `told_leader` is the id of the leader that they follow, or "". */
    bool quorum_seen;
    char told_leader[24];
    const char *health;
    struct client_time time; /* the cluster's time, as a node reported it */
};

/* Asks the client's endpoints in turn until one returns the list of nodes. If none does, lists the
 * endpoints themselves, each with the reason. Set view->deadline_ms first. The client must stay
 * open as long as the view is updated. */
void cluster_view_look_up(struct cluster_view *view, struct conclave_client *client,
                          const char *const *endpoints, size_t endpoint_count);

/* Lists the endpoints for view->client, one for each node. A malformed address gets a placeholder
 * that is never dialled. */
void cluster_view_endpoints(const struct cluster_view *view,
                            const char *endpoints[LIMIT_ENDPOINTS]);

/* Asks each node for its status, at the user's endpoints or with view->client, and derives the
 * cluster's health. With `patiently`, skips nodes that timed out before, and repeats the requests
 * for a while during an election. */
void cluster_view_update(struct cluster_view *view, bool patiently);

/* Looks the nodes up and asks them once, for a caller that has the `options` of its client. Set
 * view->deadline_ms first. Errors are those of conclave_open. */
enum conclave_code cluster_view_open(struct cluster_view *view, struct conclave_client *client,
                                     const struct conclave_options *options) MUST_USE;

/* Returns the place of the node whose knowledge of the other nodes counts, or SIZE_MAX. This
 * informant is the leader. If a forwarder does not lead to the leader, it is a follower that has a
 * quorum. */
size_t cluster_view_informant(const struct cluster_view *view);

/* Returns true if the node has answered, or another node reports that it runs. */
bool cluster_view_runs(const struct cluster_node *node);

/* Returns how many more voters can fail before the quorum is lost. */
size_t cluster_view_may_fail(const struct cluster_view *view);

/* Calls a method without parameters on the informant. The answer is missing if there is none, or
 * if the call fails. Call cluster_view_update first. */
struct answer cluster_view_ask_leader(struct cluster_view *view, struct scope *scope,
                                      const char *method);

/* Calls a method on a node that has answered, with `stale` as its only parameter. The answer is
 * missing if the call fails. */
struct answer cluster_view_ask_node(const struct cluster_node *node, struct scope *scope,
                                    const char *method, uint64_t timeout_ms);

/* Likewise, with these packed params. */
struct answer cluster_view_ask_node_with(const struct cluster_node *node, struct scope *scope,
                                         const char *method, struct slice params,
                                         uint64_t timeout_ms);

/* Returns the informant's status, which is missing if there is no informant. */
struct answer cluster_view_leader_status(const struct cluster_view *view);

/* Derives the health if no endpoint returned the list of nodes. */
void cluster_view_judge(struct cluster_view *view);

bool cluster_view_no_quorum(const struct cluster_view *view);

/* Return {entry, part, cause} if the node is halted, or if a majority of the voters is. Otherwise
 * the answer is missing. */
struct answer cluster_view_halt(const struct cluster_node *node);
struct answer cluster_view_halted(const struct cluster_view *view);

/* Returns the node's role, such as "leader" or "follower", or "repairs" or "down" if it does not
 * answer. Returns "unknown" if only a node without a quorum reports on it. */
const char *cluster_view_state(const struct cluster_node *node);

/* Returns the node's role in the leader's configuration: "voter", "standby" or "none". Returns NULL
 * without a leader. */
const char *cluster_view_membership(const struct cluster_view *view, size_t place);

/* Finds how many entries of the leader's log a node has not stored yet. Returns false if that is
 * unknown. The node's applied index is not used, because it may be one heartbeat older. */
bool cluster_view_lag(const struct cluster_view *view, size_t place, uint64_t *lag) MUST_USE;

/* Finds how far a node's clock is ahead of the cluster's time (negative: behind). Returns false if
 * that is unknown. */
bool cluster_view_clock(const struct cluster_view *view, size_t place, int64_t *offset_ms) MUST_USE;

/* Iterates over the nodes that were removed from the cluster's list but still vote. Searches from
 * `place` on, and advances `place` past the node that it finds. Returns the leader's information
 * about that node, or a missing answer at the end. */
struct answer cluster_view_leaving(const struct cluster_view *view, size_t *place);

/* Returns how far log time is ahead of the nodes' clocks, as reported by the leader, or 0 if the
 * difference is normal. */
uint64_t cluster_view_log_ahead(const struct cluster_view *view);

/* Likewise by the status of any node, but 0 unless log time is also ahead of its own clock. */
uint64_t cluster_view_node_ahead(struct answer status);

/* Finds the certificate that expires first, and sets `node` to its node, or "" for the CA. Returns
 * false if connections are not encrypted. */
bool cluster_view_certificate(const struct cluster_view *view, uint64_t *left_ms, const char **node)
    MUST_USE;

void cluster_view_close(struct cluster_view *view);

#endif
