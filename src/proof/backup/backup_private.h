/* The format of a backup's private part: contents that are encrypted to several Ed25519 keys, and
 * signed by a host. docs/reference/RECORD.md, "The private part", is the contract.
 *
 * The constructions are libsodium's: a secret box for the contents, and a sealed box of its key for
 * each recipient, whose key is converted as in "Ed25519 to Curve25519" of libsodium's manual. A
 * recipient needs no second key, so a recovery code that is already on paper can decrypt. */
#ifndef BACKUP_BACKUP_PRIVATE_H
#define BACKUP_BACKUP_PRIVATE_H

#include <sodium.h>

#include "common/auth/auth.h"
#include "common/base/buffer.h"

#define BACKUP_PRIVATE_NAME      "private" /* in the directory of the parts */
#define BACKUP_PRIVATE_BYTES_MAX (256u * 1024u * 1024u)
#define BACKUP_SECRET_BYTES      crypto_secretbox_KEYBYTES
#define BACKUP_SEALED_BYTES      (crypto_box_SEALBYTES + BACKUP_SECRET_BYTES)

/* Seals a secret to one recipient. Returns false if the recipient's key is no valid point. */
[[nodiscard]] bool backup_secret_seal(const uint8_t secret[BACKUP_SECRET_BYTES],
                                      const uint8_t recipient[AUTH_PUBLIC_KEY_BYTES],
                                      uint8_t sealed[BACKUP_SEALED_BYTES]);

/* Returns false if the box is damaged, or sealed to another key. */
[[nodiscard]] bool backup_secret_open(const uint8_t sealed[BACKUP_SEALED_BYTES],
                                      const struct auth_key *key,
                                      uint8_t secret[BACKUP_SECRET_BYTES]);

struct backup_private {
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    uint8_t part_sha256[AUTH_SHA256_BYTES]; /* the checksum of the part that was saved with it */
    uint64_t time_ms;                       /* when it was saved */
    uint64_t record_count;
    struct slice recipients, box; /* set by backup_private_read; they point into the file */
};

/* Writes a file into an empty buffer. Sorts `keys`, the concatenated public keys of the recipients.
 * Leaves out a key that is no valid point, so that no member can make backups fail. Errors:
 * TOO_LARGE, NO_MEMORY. */
enum conclave_code backup_private_write(const struct backup_private *part, struct buffer *keys,
                                        struct slice contents, const struct auth_key *signer,
                                        struct buffer *file) MUST_USE;

/* Returns false if the file is damaged, or not signed by `signer`. */
bool backup_private_read(struct slice file, const uint8_t signer[AUTH_PUBLIC_KEY_BYTES],
                         struct backup_private *part) MUST_USE;

bool backup_private_is_for(const struct backup_private *part,
                           const uint8_t key[AUTH_PUBLIC_KEY_BYTES]);

/* Appends the contents. Errors: NOT_FOUND if `key` is no recipient; NOT_PROVEN if a box is invalid;
 * TOO_LARGE, NO_MEMORY. */
enum conclave_code backup_private_decrypt(const struct backup_private *part,
                                          const struct auth_key *key, struct buffer *contents)
    MUST_USE;

#endif
