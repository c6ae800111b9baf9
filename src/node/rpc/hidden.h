/* Keeps commands that would harm a sealed or secret poll out of the log. The log keeps refused
 * commands too, so the state machine's refusal would come too late.
 *
 * machine_screen_hidden has the rules. This node may lag, so it refuses a command only after a
 * linearizable read. The same read precedes an open ballot for a poll that this node does not
 * know. A poll never changes between open and hidden ballots, so the ids of ordinary polls are
 * cached, and their ballots cost no look-up.
 *
 * A secret ballot is screened first, which is cheap. Then its author pays for the time that its
 * proofs will take (rate_limit.h), and it waits in a queue. The host checks one ballot at a time,
 * so all secret ballots together take one processor at most. The queue holds a few seconds of work.
 * When it is full, further ballots get `busy`, and their clients try again.
 */
#ifndef RPC_HIDDEN_H
#define RPC_HIDDEN_H

#include "node/rpc/state.h"

#define HIDDEN_QUEUE_US 3000000u /* the estimated time of all ballots in the queue, at most */

/* Notes whether a command needs screening. Call it for each command, with is_ballot set. */
void hidden_note(struct rpc_request *request, const struct envelope *envelope);

/* Returns true if the command may be submitted; if request->proofs_us is not 0, only after
 * hidden_check_proofs. Otherwise answers the command, or checks it again after a linearizable read.
 */
bool hidden_passes(struct rpc_request *request) MUST_USE;

/* Queues a secret ballot. Calls submit_proven later if its proofs are valid, and otherwise answers
 * it. */
void hidden_check_proofs(struct rpc_request *request);

/* Resumes a ballot that has left the queue. */
void hidden_proofs_checked(struct rpc_request *request);

#endif
