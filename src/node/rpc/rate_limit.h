/* Limits how much of a node each client can use.
 *
 * Rates. Every connection has a token bucket. A request costs a token. An answer costs a token for
 * each 16 KiB, and a token for each 50 us of work. Bad signatures, unknown authors and commands
 * that exceed their author's rate cost many tokens. While the node is overloaded (within a second
 * after client work had to be postponed), a connection without tokens must wait. Otherwise only a
 * connection with a negative balance must wait. A command with a valid signature is charged to its
 * author: the connection gets its token back, and the author pays one, unless the author is a
 * chair. Authors with many keys pay up to four, because nodes may have to try each key. So one
 * connection can carry the ballots of thousands of members, but a client without a key can cause
 * only few signature checks. A connection without tokens gets the error `rate_limited` once, with
 * `retry_after_ms`, and is not read until that time has passed. TCP's flow control stops the client
 * meanwhile, at no cost for the node.
 *
 * Disk. Each author except chairs has a second bucket, of bytes. A command costs its size and
 * RATE_LIMIT_STATE_BYTES, whether it is accepted or refused. Applicants and suspended and retired
 * members pay RATE_LIMIT_INACTIVE_FACTOR times as much. The buckets are in the memory of each node.
 *
 * Proofs. Each author, also a chair, has a third bucket, of the time that secret ballots take to
 * check (hidden.h). It holds a second, and refills at RATE_LIMIT_PROOFS_US a second. So one member
 * can keep the thread busy for 2 % of the time. It is off if commands have no limit.
 *
 * Turns. In an iteration of the event loop, at most RATE_LIMIT_SHARE messages of each connection
 * are processed, and all connections together get `turn_us` of time. The others wait in a queue. So
 * the node can serve its peers and all clients, whatever a single client sends. No further requests
 * are read from a client that does not read its answers.
 *
 * Idle connections. A connection is closed if it sends no request, does not complete a message, or
 * has been idle for too long. Watchers and clients that wait for an answer may be idle. If all
 * connections are in use, the one that was idle longest is closed for a new one. Of connections
 * that never sent a request, only LIMIT_SILENT are kept, and the oldest is closed.
 */
#ifndef RPC_RATE_LIMIT_H
#define RPC_RATE_LIMIT_H

#include "node/rpc/state.h"

#define RATE_LIMIT_SHARE                 64u /* most messages of one connection in a turn */
#define RATE_LIMIT_ANSWER_BYTES          16384u
#define RATE_LIMIT_ANSWER_US             50u
#define RATE_LIMIT_COST_BAD_SIGNATURE    20u
#define RATE_LIMIT_COST_UNKNOWN_AUTHOR   10u
#define RATE_LIMIT_COST_MEMBER_OVER_RATE 10u
#define RATE_LIMIT_COST_FILE_CHECK       200u /* constitution.check */
#define RATE_LIMIT_CHECKS_OF_MEMBER      4u /* signature checks that cost their author one token */
#define RATE_LIMIT_PROOFS_US             20000u
/* estimated disk space for a command's reply, leaf and records */
#define RATE_LIMIT_STATE_BYTES     512u
#define RATE_LIMIT_INACTIVE_FACTOR 8u
/* The price of a command by a link or a spare key, which has its own buckets. It is high, because a
 * member can have many such keys, and low enough for 2,000 commands a day. */
#define RATE_LIMIT_NAMED_KEY_BYTES 32768u

struct rate_limit_members;

/* Errors: NO_MEMORY. */
enum conclave_code rate_limit_open(struct rpc *rpc, const struct rpc_limits *limits) MUST_USE;
void rate_limit_close(struct rpc *rpc);

/* --- Rates --- */

/* Charges the connection one token for the request. If there is none, answers the request, holds
 * its connection, and returns false. */
bool rate_limit_admit(struct rpc_request *request) MUST_USE;

/* Charges a faulty request this many tokens more. The balance may become negative. */
void rate_limit_charge(struct rpc_request *request, uint32_t tokens);

/* Charges for the size of the answer, and for the work on it since `since_us`. */
void rate_limit_charge_answer(struct rpc_request *request, size_t answer_bytes, uint64_t since_us);

/* Charges the author of a command with a valid signature, and refunds the connection's token. If
 * the author has no token left, answers the request and returns false. */
bool rate_limit_admit_member(struct rpc_request *request) MUST_USE;

/* Returns true if the author of the command has used an eighth of their share of the disk. */
bool rate_limit_writes_much(const struct rpc_request *request);

/* --- Turns --- */

/* rate_limit_turn_is_over returns true if the clients have used up their `turn_us`. The first call
 * begins the turn, and rate_limit_end_turn ends it. */
bool rate_limit_turn_is_over(struct rpc *rpc) MUST_USE;
void rate_limit_end_turn(struct rpc *rpc);

/* Records whether all client work is done. If not, the node counts as overloaded for a second. */
void rate_limit_end_work(struct rpc *rpc);

/* Returns true if the client does not read its answers. Its connection is then held for a moment,
 * and no further requests are read. */
bool rate_limit_hold_unread(struct rpc *rpc, struct rpc_connection *connection);

/* Postpones the rest of the connection's input to a later turn. */
void rate_limit_hold_for_turn(struct rpc *rpc, struct rpc_connection *connection);

/* Takes the next connection from the queue of those that wait for a turn, and ends its hold.
 * Returns NULL if there is none. */
struct rpc_connection *rate_limit_next(struct rpc *rpc);

/* Moves rate-limited connections whose delay has expired to the queue of rate_limit_next. */
void rate_limit_release(struct rpc *rpc);

/* Removes a closing connection from the queues. */
void rate_limit_forget(struct rpc *rpc, struct rpc_connection *connection);

/* --- Idle connections --- */

/* rate_limit_enter registers an opened connection, and returns BUSY at the limit of connections.
 * rate_limit_leave removes a connection that is closing or closed. */
enum conclave_code rate_limit_enter(struct rpc *rpc, struct rpc_connection *connection) MUST_USE;
void rate_limit_leave(struct rpc *rpc, struct rpc_connection *connection);

/* Records that a complete message has arrived. */
void rate_limit_received(struct rpc *rpc, struct rpc_connection *connection);

/* Updates the memory used by the connection's input. Returns false if all inputs together use too
 * much. */
bool rate_limit_count_input(struct rpc *rpc, struct rpc_connection *connection) MUST_USE;

/* Closes connections that have been idle for too long. Checks once a second. */
void rate_limit_sweep(struct rpc *rpc);

#endif
