/* Prepares a cluster for measurements: finds the leader, admits voters and opens polls. */
#ifndef BENCH_CLUSTER_H
#define BENCH_CLUSTER_H

#include <conclave/client.h>

#include "options.h"
#include "requests.h"

struct cluster {
    const struct options *options;
    struct conclave_client *client;
    uint8_t id[CONCLAVE_CLUSTER_ID_BYTES];
    char chair[65];
    struct auth_key chair_key;
    struct voters voters;
    unsigned poll_count;
    char polls[CLUSTER_POLLS_MAX][CLUSTER_POLL_BYTES]; /* ids of the polls that were opened last */
};

/* These functions return false after printing an error. */
bool cluster_open(struct cluster *cluster, const struct options *options);
void cluster_close(struct cluster *cluster);

/* Admits the voters that are not members yet. */
bool cluster_admit(struct cluster *cluster);

/* Prints the client's last error. */
bool cluster_failed(const struct cluster *cluster, const char *what);

/* Sends a command of the chair, and closes its body. */
bool cluster_submit(struct cluster *cluster, const char *kind, struct buffer *body);

/* Opens one poll as the options describe it, and writes its id. `hidden` is its mode, or NULL. */
bool cluster_open_poll(struct cluster *cluster, const char *hidden, char poll[CLUSTER_POLL_BYTES]);

/* Opens the polls that the options describe, for all members. Stores their ids in cluster->polls.
 */
bool cluster_open_polls(struct cluster *cluster);

/* Finds the endpoints that currently match the option --target. Returns their number, or 0 on
 * failure. */
unsigned cluster_targets(struct cluster *cluster, const char *endpoints[OPTIONS_ENDPOINTS]);

#endif
