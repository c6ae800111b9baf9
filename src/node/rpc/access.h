/* Decides what a connection may do: applies the rules of common/auth/roles.h to the session's
 * member.
 *
 * `prove` binds a session to a member. The session lasts while access_admits allows it and
 * the key used to prove it is in force. Revoking another key of the member does not end the
 * session. Roles and settings read from the state are cached for at most a second, and dropped
 * earlier if an event reports a change of members or of the cluster.
 */
#ifndef RPC_ACCESS_H
#define RPC_ACCESS_H

#include "node/rpc/state.h"

/* Checks whether the session may use the request's method. If not, refuses and frees the request,
 * and returns false. */
bool access_check(struct rpc_request *request) MUST_USE;

/* Binds the session to a member and to the key that proved it. */
void access_grant(struct rpc_connection *connection, struct slice member,
                  const uint8_t key[AUTH_PUBLIC_KEY_BYTES]);

/* Returns true if reads are public. Returns false also if the state cannot be read, with the reason
 * in `code`. */
bool access_reads_public(struct rpc *rpc, enum conclave_code *code);

/* Returns true if the connection may learn who is a member. If reads are restricted to members,
 * only their sessions may, and nobody while the state cannot be read. */
bool access_knows_members(struct rpc *rpc, struct rpc_connection *connection);

/* Invalidates the cached roles and settings if the event, a packed map, may affect access. */
void access_event(struct rpc *rpc, struct slice event);

/* Closes the connections of watchers that may no longer watch. */
void access_check_watchers(struct rpc *rpc);

/* Returns whether a member with these roles may have a session. A suspended member may as long as
 * an open poll has them on its roll, and a former member always. */
bool access_admits(struct rpc *rpc, struct slice member, role_set roles);

#endif
