/* Key files: a member's secret key as text, plain or encrypted with a passphrase.
 *
 * Plain, two lines:
 *   conclave-secret-key-v1 <member id>
 *   <the 32-byte seed>
 * Encrypted, four lines:
 *   conclave-secret-key-v2 <member id>
 *   ed25519:<the public key>
 *   argon2id <passes> <KiB of memory> <16 bytes of salt>
 *   <24 bytes of nonce, the encrypted seed, 16 bytes of tag>
 *
 * Bytes are base64url without padding. The cipher is XChaCha20-Poly1305. Its 32-byte key is derived
 * from the passphrase by Argon2id (RFC 9106; one lane). The three lines before the seed are the
 * additional data, so a change of them is detected.
 *
 * Files are replaced as a whole (whole_file.h), with mode 0600. Reading fails with UNAUTHORISED if
 * users other than the owner have any access, BAD_REQUEST if the file has a different form or is
 * not a regular file, and NOT_FOUND if it is missing. Saving fails with BAD_REQUEST for an invalid
 * member id, and NOT_FOUND if the directory is missing. Other errors are DISK_FULL and IO, with
 * errno set.
 */
#ifndef AUTH_KEY_FILE_H
#define AUTH_KEY_FILE_H

#include <conclave/limits.h>

#include "common/auth/auth.h"

#define KEY_FILE_SALT_BYTES   16u
#define KEY_FILE_SEALED_BYTES (24u + 32u + 16u)
#define KEY_FILE_TEXT_BYTES   512u

/* The Argon2id parameters of a file. Higher values slow down both unlocking the file and guessing
 * its passphrase. */
struct key_file_cost {
    uint64_t passes;
    uint64_t memory_kib;
};
extern const struct key_file_cost key_file_cost_standard; /* 3 passes over 64 MiB */

/* The contents of a key file. Call key_file_wipe after use, because the struct may hold the secret
 * seed. */
struct key_file {
    char member_id[LIMIT_ID_BYTES + 1];
    bool locked;
    struct auth_key key; /* without the secret half until the file is unlocked */
    struct key_file_cost cost;
    uint8_t salt[KEY_FILE_SALT_BYTES];
    uint8_t sealed[KEY_FILE_SEALED_BYTES];
    /* An encrypted file's first three lines, which the cipher authenticates as additional data. */
    char head[KEY_FILE_TEXT_BYTES];
    size_t head_size;
};

enum conclave_code key_file_read(const char *path, struct key_file *file) MUST_USE;

/* Parses the bytes of a key file. Errors: BAD_REQUEST. */
enum conclave_code key_file_parse(struct slice text, struct key_file *file) MUST_USE;
void key_file_wipe(struct key_file *file);

/* Decrypts the seed, and sets the secret half of file->key. Errors: BAD_PASSPHRASE, also if the
 * file was changed; NO_MEMORY. */
enum conclave_code key_file_unlock(struct key_file *file, struct slice passphrase) MUST_USE;

/* Writes a new file. Returns DUPLICATE_ID if it exists. With an empty passphrase, the file is
 * plain. */
enum conclave_code key_file_save(const char *path, const char *member_id,
                                 const struct auth_key *key, struct slice passphrase,
                                 const struct key_file_cost *cost) MUST_USE;

/* Replaces the file at `path` atomically. */
enum conclave_code key_file_replace(const char *path, const char *member_id,
                                    const struct auth_key *key, struct slice passphrase,
                                    const struct key_file_cost *cost) MUST_USE;

/* Save and load plain keys in one step. auth_key_load returns KEY_LOCKED for an encrypted file.
 * `member_id` must have LIMIT_ID_BYTES + 1 bytes. It and `key` are written only on success. */
enum conclave_code auth_key_save(const char *path, const char *member_id,
                                 const struct auth_key *key) MUST_USE;
enum conclave_code auth_key_load(const char *path, char *member_id, struct auth_key *key) MUST_USE;

#endif
