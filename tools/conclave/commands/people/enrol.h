/* Gets a device key into the cluster with a secret, which is a link or a recovery code. */
#ifndef CONCLAVE_ENROL_H
#define CONCLAVE_ENROL_H

#include "shared/session/session.h"
#include "commands/people/key_request.h"

/* Reads one line of standard input, because other users can see arguments. At a terminal it asks
 * for `what`. Returns 0 or the exit status. */
int enrol_read_secret(struct cli *cli, const char *what, const char **line) MUST_USE;

/* Reads a recovery code likewise, and derives its key. */
int enrol_read_code(struct cli *cli, struct auth_key *key) MUST_USE;

/* Asks `key.whose`. The answer is missing, with cli->status 0, if the cluster does not know the
 * key. */
struct answer enrol_whose(struct cli *cli, const struct auth_key *key) MUST_USE;

/* Fills in the key and the proof of a member's new key. Returns 0 or the exit status. */
int enrol_prove(struct cli *cli, const char *member, const struct auth_key *key,
                struct key_request *request) MUST_USE;

/* Submits a command for `author` that the key `signer` signs, and names as `by`. It adds the key
 * of `request`, and has the further fields `more`. Both may be NULL. */
struct answer enrol_submit(struct cli *cli, const char *kind, const char *author,
                           const struct auth_key *signer, const struct key_request *request,
                           const struct body *more) MUST_USE;

#endif
