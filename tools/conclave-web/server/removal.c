/* See removal.h. */
#include "server/removal.h"

#include <signal.h>

#include "client/library/identity.h"
#include "common/base/assert.h"
#include "common/base/logger.h"
#include "common/service/notify.h"

#define ASK_MS      2000u
#define ASK_EVERY_S 10u
#define NEEDS_KEY   "host.reports" /* a query that needs the key even where reads are public */

struct verdicts {
    size_t asked, accepting, refusing;
};

/* Returns a client of one node, or NULL. */
static struct conclave_client *open_node(const struct conclave_options *options,
                                         const char *address)
{
    struct conclave_options one = *options;
    struct conclave_client *client = NULL;
    one.endpoints = &address;
    one.endpoint_count = 1;
    one.failure = NULL;
    return conclave_open(&one, &client) == CONCLAVE_OK ? client : NULL;
}

static bool answers(struct conclave_client *client, const char *method)
{
    struct conclave_bytes answer;
    return client != NULL &&
           conclave_ask(client, 0, method, NULL, 0, ASK_MS, &answer) == CONCLAVE_OK;
}

/* The list of nodes may come from a dishonest one. So each node in the gateway's own configuration
 * overrules all others if it accepts the key, and has a leader. */
static bool is_vouched_for(const struct conclave_options *options)
{
    bool is_vouched = false;
    for (size_t i = 0; !is_vouched && i < options->endpoint_count; i++) {
        struct conclave_client *client = open_node(options, options->endpoints[i]);
        is_vouched = answers(client, NEEDS_KEY) && answers(client, "cluster.get");
        conclave_close(client);
    }
    return is_vouched;
}

static struct verdicts ask_nodes(const struct conclave_options *options, struct known_nodes *nodes)
{
    struct client_address addresses[LIMIT_NODES];
    struct verdicts verdicts = {.asked = known_nodes_copy(nodes, addresses)};
    for (size_t i = 0; i < verdicts.asked; i++) {
        struct conclave_client *client = open_node(options, addresses[i].text);
        if (answers(client, NEEDS_KEY)) {
            verdicts.accepting++;
        } else if (client != NULL && client_key_is_refused(client)) {
            verdicts.refusing++;
        }
        conclave_close(client);
    }
    return verdicts;
}

bool removal_is_proven(const struct conclave_options *options, struct known_nodes *nodes)
{
    struct verdicts verdicts = ask_nodes(options, nodes);
    return verdicts.refusing >= 2 && verdicts.refusing > verdicts.asked / 2 &&
           !is_vouched_for(options);
}

bool removal_await_end(const struct conclave_options *options, struct known_nodes *nodes)
{
    sigset_t stops;
    sigset_t former;
    bool is_accepted = false;
    LOG_WARN("the cluster has removed this host, so the gateway has closed its ports; take its "
             "address out of the DNS, and run `conclave host leave`");
    ASSERT(sigemptyset(&stops) == 0 && sigaddset(&stops, SIGTERM) == 0 &&
           sigaddset(&stops, SIGINT) == 0 && pthread_sigmask(SIG_BLOCK, &stops, &former) == 0);
    while (!is_accepted) {
        notify_alive(2 * (ASK_EVERY_S + (LIMIT_NODES + 2 * LIMIT_ENDPOINTS) * ASK_MS / 1000));
        if (sigtimedwait(&stops, NULL, &(const struct timespec){.tv_sec = ASK_EVERY_S}) > 0) {
            break;
        }
        struct verdicts verdicts = ask_nodes(options, nodes);
        is_accepted = verdicts.accepting > verdicts.asked / 2 || is_vouched_for(options);
    }
    ASSERT(pthread_sigmask(SIG_SETMASK, &former, NULL) == 0);
    return is_accepted;
}
