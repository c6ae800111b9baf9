/* Gets the key in cli->key_path accepted with a secret: an invitation, a sign-in link, an open link
 * or a recovery code. `conclave join` and `conclave login` share this.
 *
 * The key file is written before the command is sent. So a second run finds out whether the first
 * has succeeded, and otherwise sends the same key. All functions return 0 or the exit status. */
#ifndef CONCLAVE_JOINING_H
#define CONCLAVE_JOINING_H

#include "commands/people/link.h"

/* The caller sets the fields before `key`, and wipes the whole structure. */
struct joining {
    struct link link;
    bool is_code;              /* link.secret is that of a recovery code */
    const char *name, *device; /* of the member and of the key; NULL: none */
    const char *name_option;   /* the option that gives `name`, for messages */
    struct auth_key key;       /* derived from the secret */
    struct answer whose;       /* about `key` */
};

/* Derives `key` from the secret, and looks up its member with the query `key.whose`. Fails if the
 * cluster does not know the key. */
int joining_begin(struct cli *cli, struct joining *joining) MUST_USE;

/* Fails if the secret cannot be used to join or sign in with this key file. Changes nothing. */
int joining_check(struct cli *cli, const struct joining *joining) MUST_USE;

/* Makes or opens the key file, and has its key accepted unless an earlier run has done so. Sets
 * `device`, which the caller wipes, and `own`, the answer of `key.whose` about it. Its state is
 * `valid` or `waiting`. */
int joining_finish(struct cli *cli, const struct joining *joining, struct auth_key *device,
                   struct answer *own) MUST_USE;

#endif
