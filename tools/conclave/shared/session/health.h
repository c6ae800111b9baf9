/* Asks the nodes how they are, and prints their troubles (client/trouble/trouble.h). */
#ifndef CONCLAVE_HEALTH_H
#define CONCLAVE_HEALTH_H

#include "client/trouble/trouble.h"
#include "shell/frame/cli.h"

/* Lists the nodes, as cluster_view_look_up does. Returns 0, or the exit status. */
int cluster_view_find(struct cli *cli, struct cluster_view *view) MUST_USE;

/* Asks the nodes, as cluster_view_update does. Returns 0, or the exit status. */
int cluster_view_ask(struct cli *cli, struct cluster_view *view, bool patiently) MUST_USE;

/* Has the gateway ask all nodes. The answer is missing if the user is no member. Prints no
 * error. */
struct answer health_ask_gateway(struct cli *cli);

/* Asks all nodes for a command that has other work, so it waits only about a second for a dead
 * host. The command must be connected. The answer may be missing. Prints no error. */
struct answer health_glance(struct cli *cli);

/* Prints an item of trouble_list_worded. */
void health_print(const struct output *output, struct answer trouble);

#endif
