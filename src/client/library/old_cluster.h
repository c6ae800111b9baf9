/* The one check of the state machine version. Clients know version 7 and later. Nodes also replay
 * older data, and then raise its version, so a client only has to refuse until they have done so.
 *
 * libconclave checks before it signs, and the command line also before its first query. The gateway
 * refuses for the pages and the client packages. This is not part of the public interface. */
#ifndef CLIENT_LIBRARY_OLD_CLUSTER_H
#define CLIENT_LIBRARY_OLD_CLUSTER_H

#include <conclave/client.h>

constexpr size_t OLD_CLUSTER_MESSAGE_BYTES = 192;

/* Returns true if clients do not know this version. `message` then says what to do, and is
 * otherwise empty. Version 0 stands for an answer without a version. */
bool old_cluster_explain(uint64_t version, char message[OLD_CLUSTER_MESSAGE_BYTES]);

/* Fails with NOT_SUPPORTED if the cluster is too old, or as conclave_query does. Sends nothing if
 * an answer to `hello` has shown a known version. A refusal is not remembered, so a program that
 * keeps running recovers after the raise. */
[[nodiscard]] enum conclave_code old_cluster_check(struct conclave_client *client,
                                                   uint64_t deadline_ms);

/* Finds out whether the cluster has reached a version. A client that knows a lower one asks again,
 * because clusters raise their version while programs run. Fails as conclave_query does. */
[[nodiscard]] enum conclave_code old_cluster_reaches(struct conclave_client *client,
                                                     uint64_t version, bool *is_reached);

/* Turns the check off, for the programs that an old cluster needs to get raised. */
void old_cluster_accept(struct conclave_client *client);

#endif
