/* The key of an off-site folder. docs/reference/RECORD.md, "Off-site copies", is the contract.
 *
 * The life of a key:
 *
 * 1. A host draws a random salt and the name of a new folder, for one remote. The key is a hash of
 *    that salt and the host's reader key. Its hex form is the password of rclone's `crypt`. rclone
 *    gets it on standard input and in its environment, never as an argument.
 * 2. The host keeps the salt in OFFSITE_KEY_LOCAL, beside the parts. People copy that directory, so
 *    the file alone must not open later backups. It does only on a machine without a reader key.
 *    The store is not trusted, so a host never takes a key or a recipient from the store.
 * 3. Before each copy, the key is sealed to each device key and recovery code of the restorers.
 *    The verified log names them, at the end of the backup. The local file records each recipient
 *    before the store gets that recipient's box. The boxes do not name their recipients.
 * 4. If a recipient is no longer among those keys, the host forgets the key before it sends
 *    anything, and begins again at 1. So a former restorer, a replaced code or a removed device
 *    opens no later backup. The old folder stays, and its boxes still open it.
 * 5. The host also begins again if the local file is lost or damaged, if it is in a duplicate of
 *    the directory, if the folder is gone, or if the folder has a part or a box that the host does
 *    not know. That costs one full upload, and loses nothing.
 *
 * A host that is back from a snapshot has forgotten the recipients that it added later, and only
 * the folder reveals them. So a store that rolls the folder back too, and colludes with such a
 * recipient, can read until the next key. */
#ifndef CONCLAVE_OFFSITE_KEY_H
#define CONCLAVE_OFFSITE_KEY_H

#include "shell/frame/cli.h"

#define OFFSITE_KEY_LOCAL  "copy-key" /* in the directory of the parts */
#define OFFSITE_KEY_SEALED "key"      /* in the folder */

struct offsite_key {
    const char *folder; /* CLUSTER-RANDOM */
    const char *password;
    const char *boxes; /* the text of OFFSITE_KEY_SEALED, which only grows at its end */
    bool is_new;       /* the folder does not exist yet */
};

struct offsite_key_wish {
    const char *directory, *remote, *cluster;
    struct answer restorers; /* the items of cluster.restorers */
    bool needs_new;
};

/* Takes the steps above for one copy. The caller has locked the directory. Returns NULL, or the
 * problem. It is a problem if the key cannot be sealed to anybody. */
[[nodiscard]] const char *offsite_key_prepare(struct cli *cli, const struct offsite_key_wish *wish,
                                              struct offsite_key *key);

/* Returns the password in a download of OFFSITE_KEY_SEALED, or NULL if `own` opens no box. */
const char *offsite_key_open(struct scope *scope, const char *path, const struct auth_key *own);

#endif
