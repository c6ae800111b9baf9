/* Passes a query of POST rpc on to the cluster, and its result back. No answer is cached or shared,
 * so a linearizable read stays linearizable.
 *
 * On a connection to one node, a stale read never shows an older state than an earlier answer.
 * Clients rely on that: the fork check (client/history/history.h) would otherwise take a lagging
 * node for a fork. The gateway's threads use different nodes. So a stale read must reach the index
 * that its request needs (cache.h), and is repeated after a linearizable read if its node lags. */
#ifndef WEB_API_RPC_READ_H
#define WEB_API_RPC_READ_H

#include "server/api/rpc_call.h"
#include "server/api/rpc_caller.h"

/* Answers a query that access_check has allowed. */
void rpc_read_answer(struct gateway *gateway, const struct rpc_caller *caller,
                     const struct rpc_call *call);

#endif
