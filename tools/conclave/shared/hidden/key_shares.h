/* The key shares of open sealed polls, on their way from a trustee through a backup to the trustee
 * of a restored cluster:
 *
 *   services/trustee/shares.h         encrypts a trustee's shares for those who may restore
 *   commands/cluster/backup_shares.h  fetches that *parcel*, for the backup's private part
 *   commands/cluster/restore_shares.h decrypts the parcels of several backups
 *   services/trustee/shares.h         publishes these shares after the close
 *
 * So neither the node that passes a parcel on, nor the backup's user, can read a share.
 *
 * A *set* of shares is the JSON object {TRUSTEE: {"POLL/ROUND": HEX}}. A parcel is {key, file}: a
 * set in the format of proof/backup/backup_private.h, in base64, and the trustee's key that has
 * signed it. */
#ifndef CONCLAVE_KEY_SHARES_H
#define CONCLAVE_KEY_SHARES_H

#include "client/answer/source.h"
#include "common/auth/auth.h"

#define KEY_SHARES_BACKUP_FILE \
    "key-shares"                 /* beside a backup's parts: an encrypted array of parcels */
#define KEY_SHARES_FILE "shares" /* in a trustee's directory: the set from a restore */

/* Returns {polls, trustees, follows_nodes, nodes}, which is missing after a failure. `polls` has
 * the sealed polls whose ballots still wait for key shares, and the rest is there only if it has
 * any. `trustees` and `nodes` are the items of trustee.list and node.list. backup_access_read adds
 * the flag `are_saved` if the backup has a current KEY_SHARES_BACKUP_FILE. */
[[nodiscard]] struct answer key_shares_survey(struct source *source);

/* Returns the value for one share in a set, which may be missing. */
struct answer key_shares_find(struct answer set, const char *trustee, const char *poll,
                              uint64_t round);

/* Sets the value for one share, and takes the reference to it. */
void key_shares_put(struct answer set, const char *trustee, const char *poll, uint64_t round,
                    json_t *value);

/* Returns whether a set or the log has the share of an item of the poll's `hidden.trustees`. */
bool key_shares_has(struct answer set, struct answer poll, struct answer trustee);

/* Returns how many shares of the poll the set and the log have together. */
uint64_t key_shares_count(struct answer set, struct answer poll);

/* Calculates the checksum in a parcel's head, by which its signature covers the offer's `leaves`
 * and `index`. */
void key_shares_hash_offer(uint64_t leaves, struct answer index, uint8_t digest[AUTH_SHA256_BYTES]);

/* Returns whether all hosts are containers of one platform, whose owner controls every trustee
 * anyway. Each backup then takes the shares of all hosts, because a restore there reads only one.
 */
bool key_shares_are_pooled(void);

#endif
