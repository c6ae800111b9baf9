/* Admits commands. docs/reference/PROTOCOL.md, "Commands" and `submit`, describes the method. */
#ifndef RPC_SUBMIT_H
#define RPC_SUBMIT_H

#include "node/rpc/state.h"

void submit_handle(struct rpc_request *request);

/* Continue after the signature check (author.h), after a failed check, and after the decision. */
void submit_checked(struct rpc_request *request, enum author_key key);
void submit_failed(struct rpc_request *request, enum conclave_code code);
void submit_decided(struct rpc_request *request);

/* Submits a secret ballot whose proofs are valid. */
void submit_proven(struct rpc_request *request);

/* Answers a command with a packed reply. */
void submit_answer(struct rpc_request *request, struct slice reply);

#endif
