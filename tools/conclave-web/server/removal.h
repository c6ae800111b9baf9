/* Finds out whether the cluster has removed this gateway's host.
 *
 * The site's name may still lead to a removed host, and a browser tries the next address only if
 * nothing listens. So that gateway closes its ports. The sign is that the nodes refuse its key. One
 * node's word is not enough, or a dishonest node could close the gateways of all other hosts. It
 * can still close one whose configured nodes are all down, by naming itself as several nodes. */
#ifndef WEB_REMOVAL_H
#define WEB_REMOVAL_H

#include "server/known_nodes.h"

/* Asks each known node, and returns whether a majority of at least two refuses the key in
 * `options`. It blocks. */
bool removal_is_proven(const struct conclave_options *options, struct known_nodes *nodes);

/* Waits until a majority or a configured node accepts the key again, and returns true. Returns
 * false if a signal asks the program to stop. No other thread may run. */
bool removal_await_end(const struct conclave_options *options, struct known_nodes *nodes);

#endif
