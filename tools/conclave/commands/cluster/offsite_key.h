/* The key of an off-site folder. docs/reference/RECORD.md, "Off-site copies", is the contract.
 *
 * The life of a key:
 *
 * 1. A host draws 32 random bytes together with the name of a new folder. Their hex form is the
 *    password of rclone's `crypt` for the folder of that name, at whichever remote. rclone gets it
 *    on standard input and in its environment, never as an argument.
 * 2. The host keeps the key in OFFSITE_KEY_LOCAL, which only its owner can read. That file lies
 *    beside the parts, which are not encrypted there. The store is not trusted, so a host never
 *    takes a key or a recipient from the store.
 * 3. Before each copy, the key is sealed to each device key and recovery code of the restorers.
 *    The verified log names them, at the end of the backup. The local file records each recipient
 *    before the store gets that recipient's box. The boxes do not name their recipients.
 * 4. If a recipient is no longer among those keys, the host forgets the key before it sends
 *    anything, and begins again at 1. So a former restorer, a replaced code or a removed device
 *    opens no later backup. The old folder stays, and its boxes still open it.
 * 5. The host also begins again if the local file is lost or damaged, if it is in a duplicate of
 *    the directory, or if the folder has a part or a box that the host does not know. That costs
 *    one full upload, and loses nothing.
 *
 * Only the store can tell a host that is back from a snapshot of the recipients that it has
 * forgotten. A store that hides them and colludes with one of them can read until the next key. */
#ifndef CONCLAVE_OFFSITE_KEY_H
#define CONCLAVE_OFFSITE_KEY_H

#include "shell/frame/cli.h"

#define OFFSITE_KEY_LOCAL  "copy-key" /* in the directory of the parts */
#define OFFSITE_KEY_SEALED "key"      /* in the folder */

struct offsite_key {
    const char *folder; /* CLUSTER-RANDOM */
    const char *password;
    const char *boxes; /* the text of OFFSITE_KEY_SEALED, which only grows at its end */
};

struct offsite_key_wish {
    const char *directory, *cluster;
    struct answer restorers; /* the items of cluster.restorers */
    bool needs_new;
};

/* Takes the steps above for one copy. The caller has locked the directory. Returns NULL, or the
 * problem. It is a problem if the key cannot be sealed to anybody. */
[[nodiscard]] const char *offsite_key_prepare(const struct offsite_key_wish *wish,
                                              struct offsite_key *key);

/* Returns the password in a download of OFFSITE_KEY_SEALED, or NULL if `own` opens no box. */
const char *offsite_key_open(struct scope *scope, const char *path, const struct auth_key *own);

#endif
