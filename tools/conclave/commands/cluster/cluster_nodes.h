/* Commands of `conclave cluster` for nodes. */
#ifndef CONCLAVE_CLUSTER_NODES_H
#define CONCLAVE_CLUSTER_NODES_H

#include "commands/cluster/cluster_view.h"
#include "shell/frame/cli.h"

extern const struct args_option cluster_add_options[];
extern const struct args_option cluster_replace_options[];
extern const struct args_option cluster_force_options[];
extern const struct args_option cluster_demote_options[];
extern const struct args_option cluster_ticket_options[];

/* Describes the `auto_replace_s` of an answer: "off" or "after 5m". */
const char *cluster_auto_replace_text(struct answer answer);

/* Describes the `archive_before` of an answer: "nothing may be archived yet" or "entries before 100
 * may be archived". */
const char *cluster_archive_text(struct answer answer);

/* Asks all nodes for their status. Returns false with the exit status in `status` on failure. The
 * caller closes the view in any case. */
bool cluster_open_view(struct cli *cli, struct cluster_view *view, int *status) MUST_USE;

/* Read a node's id from an argument, and a node's address from a required option. Return 0, or the
 * exit status. */
int cluster_parse_id(struct cli *cli, size_t word, uint64_t *id) MUST_USE;
int cluster_parse_address(struct cli *cli, const char *option, const char **address) MUST_USE;

int cluster_run_status(struct cli *cli);
int cluster_run_add(struct cli *cli);
int cluster_run_replace(struct cli *cli);
int cluster_run_promote(struct cli *cli);
int cluster_run_demote(struct cli *cli);
int cluster_run_remove(struct cli *cli);
int cluster_run_transfer(struct cli *cli);
int cluster_run_ticket(struct cli *cli);

#endif
