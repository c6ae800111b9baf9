/* The people whom `conclave invite` invites: from a list, or one from the options. */
#ifndef CONCLAVE_INVITE_LIST_H
#define CONCLAVE_INVITE_LIST_H

#include "shared/session/session.h"

/* Returns [{id, name, address, kind, status, again}] of those who get a link, with the fields
 * of their profiles that are given. `id` is new unless
 * it was given, and `again` is true for a member who has not joined. Adds the others to `warnings`.
 * Voters of imported minutes come last, and have `historic`. After a problem, which it reports, the
 * answer is missing and cli->status is set.
 *
 * If `rows` is not missing, the list is that of a founding. Its default kind is then `model`, and
 * `rows` gets {id, line, status, offices} for everybody on it, instead of the warnings. Adds the
 * changed weights of members to `weights`. */
struct answer invite_list_read(struct cli *cli, const char *site, struct answer rows,
                               struct answer weights, json_t **warnings) MUST_USE;

#endif
