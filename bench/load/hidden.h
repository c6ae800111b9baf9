/* Measures one sealed or secret poll, or an ordinary one to compare with. All voters and the chair
 * vote once:
 *
 *   - the time from poll.open until ballots can be cast, for --repeat polls
 *   - the ballots a second that the cluster takes over --connections connections, unless
 *     they are spread over --cast-seconds
 *   - the time from poll.close until the poll is decided
 *   - the latency of --rate ballots a second in an ordinary poll: for --seconds before, while the
 *     hidden ballots are cast, and while they are counted. Without --rate there is no such poll,
 *     and the close follows the last ballot at once.
 *
 * It checks the result, and prints one line of JSON. The cluster needs running trustees, and no
 * other members. */
#ifndef BENCH_HIDDEN_H
#define BENCH_HIDDEN_H

#include "cluster.h"

/* Returns false after printing an error. */
bool hidden_measure(struct cluster *cluster);

#endif
