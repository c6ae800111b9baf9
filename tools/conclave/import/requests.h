/* Queries and commands that the imports of minutes and of elections share. */
#ifndef CONCLAVE_IMPORT_REQUESTS_H
#define CONCLAVE_IMPORT_REQUESTS_H

#include "shared/session/session.h"

/* Queries an object that may not exist, and ignores --stale. The answer belongs to `scope`. It is
 * missing if the object does not exist, and after a failure, which sets cli->status. */
struct answer import_lookup(struct cli *cli, struct scope *scope, const char *method,
                            const struct param *params) MUST_USE;

/* Like import_lookup, with `id` as the only parameter. The answer belongs to cli->scope. */
struct answer import_lookup_id(struct cli *cli, const char *method, const char *id) MUST_USE;

/* Returns whether a poll was imported from files with this hash. A cancelled poll does not count,
 * because it decided nothing. */
bool import_poll_has_hash(struct answer poll, const uint8_t sha256[AUTH_SHA256_BYTES]);

/* Refuses an import under a constitution, and explains the order. Returns 0, or the exit status. */
int import_check_order(struct cli *cli) MUST_USE;

/* Where an imported poll comes from. */
struct import_source {
    const char *name;
    const uint8_t *sha256;
    const char *date;        /* NULL: unknown */
    const char *description; /* NULL: none */
};

/* Submits poll.open for an imported poll whose roll is the class `voters`, as cli_submit does. */
struct answer import_poll_open(struct cli *cli, const char *id, const char *title,
                               const json_t *questions, const char *voters,
                               const struct import_source *source) MUST_USE;

/* Submits a command whose reply is not needed. Returns 0, or the exit status. */
int import_submit(struct cli *cli, const char *kind, const struct param *fields) MUST_USE;

#endif
