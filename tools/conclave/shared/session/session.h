/* Requests and commands to the cluster, with answers as JSON.
 *
 * Functions that fail have already printed the reason. They return the exit status of the
 * command. */
#ifndef CONCLAVE_SESSION_H
#define CONCLAVE_SESSION_H

#include "client/answer/body.h"
#include "shared/keys/key.h"
#include "shell/files/input_file.h"

/* Opens a client of these endpoints, with the TLS options of the command line. Returns 0 or the
 * exit status. */
int session_open_client(struct cli *cli, const char *const *endpoints, size_t count,
                        uint64_t timeout_ms, struct conclave_client **client) MUST_USE;

/* Opens the client of the command, without connecting yet. Returns 0 or the exit status. */
int session_connect(struct cli *cli) MUST_USE;

/* Connects, and asks for the cluster's id. Returns 0 or the exit status. */
int session_cluster_id(struct cli *cli, uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES]) MUST_USE;

/* Loads the user's key unless it is already loaded. Returns 0 or the exit status. */
int session_load_key(struct cli *cli) MUST_USE;

/* Finds the member whose key is used, without a passphrase. Returns 0 or the exit status. */
int session_own_id(struct cli *cli, const char **id) MUST_USE;

/* Returns the source of the command's queries. It connects when it is first used, applies --stale,
 * prints failures, and stores their exit status in cli->status. It flushes the output before each
 * page of a list, and ends the list if the output cannot be written. */
struct source *cli_source(struct cli *cli);

/* Sends a query, as source_ask does. The answer belongs to cli->scope:
 *
 *     struct answer poll = cli_ask(cli, "poll.get", PARAMS(param_text("id", id)));
 *     if (cli_printed(cli, "poll", poll)) {
 *         return cli->status;
 *     }
 */
#define cli_ask(cli_, ...) source_ask(cli_source(cli_), __VA_ARGS__)

/* Reports the failure of a query with `is_quiet`. Unlike cli_failure, also handles failures that
 * the client does not know of, such as an invalid answer. Returns the exit status. */
int cli_query_failure(struct cli *cli, enum conclave_code code);

/* Signs and submits a command. Returns the reply with the added key `request`. If the command was
 * not accepted, prints why, sets cli->status, and returns a missing answer. */
struct answer cli_submit(struct cli *cli, const char *kind, const struct param *fields) MUST_USE;

/* Likewise for a packed body. The key must be loaded, and the client open. */
struct answer cli_submit_packed(struct cli *cli, const char *kind, struct slice body) MUST_USE;

/* The second half of cli_submit_packed, for a caller that has called conclave_submit itself. */
struct answer cli_take_reply(struct cli *cli, const char *kind, enum conclave_code code,
                             const uint8_t nonce[CONCLAVE_NONCE_BYTES],
                             struct conclave_bytes packed) MUST_USE;

/* Ask whether the cluster would accept a command, which is not signed. Report a refusal, and return
 * its exit status. Return 0 if a suspended member may not ask. A busy node
 * is a failure only with --check. */
int cli_check(struct cli *cli, const char *kind, const struct param *fields) MUST_USE;
int cli_check_packed(struct cli *cli, const char *kind, struct slice body) MUST_USE;

/* Likewise for a packed list of bodies. Sets `tried` to how many of them the node has tried. */
int cli_check_series(struct cli *cli, const char *kind, struct slice body, size_t *tried) MUST_USE;

/* Returns true if nothing is left to print: after a failure, and with --json, for which it prints
 * the answer as the object `schema`. cli->status is then the exit status. */
bool cli_printed(struct cli *cli, const char *schema, struct answer answer) MUST_USE;

/* Prints the result of cli_submit: with --json the reply (conclave.reply.v1), else `line`, the
 * command's log index and, if the terminal is wide enough, the request's id. Prints nothing with
 * --quiet, or after a failure. The caller escapes the line. Returns the exit status. */
int cli_done(struct cli *cli, struct answer reply, const char *line) MUST_USE;

/* Writes a request's id, "author:nonce", as the params `author` and `nonce`. Returns 0 or the exit
 * status. */
int session_parse_request(struct cli *cli, const char *text, struct body *params) MUST_USE;

#endif
