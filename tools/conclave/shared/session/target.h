/* Decides to which cluster a command talks, and with which key and certificates.
 *
 * Options come first, then the environment, then the context (shared/contexts/store.h), then this
 * machine's only assembly, and last the defaults. A context's key and CA belong to its endpoints,
 * so they are never combined with other endpoints:
 *
 *     --context NAME       the variables about a cluster are ignored; other --endpoint is an error
 *     CONCLAVE_CONTEXT     --endpoint turns it off; other CONCLAVE_ENDPOINTS are an error
 *     the current context  --endpoint and CONCLAVE_ENDPOINTS turn it off
 */
#ifndef CONCLAVE_TARGET_H
#define CONCLAVE_TARGET_H

#include "shell/frame/cli.h"

/* Sets the context, the endpoints, the key file and the TLS files of `cli`. Returns 0 or the exit
 * status. */
int target_read(struct cli *cli) MUST_USE;

/* Sets only the context and the key file. Returns 0 or the exit status. */
int target_read_key_path(struct cli *cli) MUST_USE;

/* Returns a variable about the cluster, such as CONCLAVE_CA. Returns NULL if it is not set, is
 * empty, or is overruled by --context. */
const char *target_variable(const struct cli *cli, const char *name);

/* Returns the value of an option, or else that of target_variable. Returns NULL instead of "". */
const char *target_setting(const struct cli *cli, const char *option, const char *variable);

/* Returns true if the command uses a context that --context or CONCLAVE_CONTEXT has named. */
bool target_names_context(const struct cli *cli);

/* Returns true if an option or a variable has named the endpoints, also through a context. */
bool target_names_endpoints(const struct cli *cli);

/* Returns the command's endpoints, separated by commas. */
const char *target_endpoints(const struct cli *cli, struct scope *scope);

/* Binds a new client to the cluster of the context, if the command uses one. */
void target_pin(const struct cli *cli, struct conclave_client *client);

/* Returns the end of a default directory's name that keeps the state of different contexts apart:
 * "-CLUSTER-MEMBER", or "" without a context. */
const char *target_state_suffix(struct cli *cli);

/* Returns the hint for an error whose cure is to log in again, or NULL. */
const char *target_hint(const struct cli *cli, struct scope *scope, enum conclave_code code);

/* Returns how the user accepts the new id of a restored cluster without a context. */
const char *target_hint_for_id(const struct cli *cli, struct scope *scope, const uint8_t *id);

/* Reads the command's context again, with its endpoints and TLS files. Closes the client. Returns 0
 * or the exit status. */
int target_reread_context(struct cli *cli) MUST_USE;

#endif
