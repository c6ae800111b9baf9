/* Handles the POST requests by which members send signed commands. */
#ifndef WEB_API_COMMANDS_H
#define WEB_API_COMMANDS_H

#include "server/api/rpc_caller.h"

/* Passes the command on to the cluster, and answers with the reply. */
void commands_answer(struct gateway *gateway, struct http_request *request);

/* Does the same for the method `submit` of POST rpc. */
void commands_answer_rpc(struct gateway *gateway, const struct rpc_caller *caller,
                         struct slice command);

#endif
