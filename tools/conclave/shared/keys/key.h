/* Reads and makes key files, and converts public keys from and to text. */
#ifndef CONCLAVE_KEY_H
#define CONCLAVE_KEY_H

#include "shared/keys/passphrase.h"

/* Reads a key file, which the caller wipes. Returns 0 or the exit status. */
int key_read(struct cli *cli, const char *path, struct key_file *file) MUST_USE;

/* Asks for the passphrase of a locked key file and unlocks it. The caller may use the passphrase
 * again, and wipes it. */
int key_unlock(struct cli *cli, const char *path, struct key_file *file,
               struct passphrase *passphrase) MUST_USE;

/* Reads a key file, and unlocks it if it is locked. */
int key_open(struct cli *cli, const char *path, struct key_file *file) MUST_USE;

/* Makes a key for the member `id` and saves it at `path`, locked if `passphrase` is not NULL.
 * Returns 0, or the exit status. */
int key_create(struct cli *cli, const char *path, const char *id, struct auth_key *key,
               const struct passphrase *passphrase) MUST_USE;

/* Makes and saves a key, like key_create. Asks for a passphrase if the user gave --passphrase. */
int key_create_asking(struct cli *cli, const char *path, const char *id, struct auth_key *key)
    MUST_USE;

/* Reads a public key from "ed25519:...", 64 hexadecimal digits, or the path of a key file. Errors
 * refer to the option --public-key. Returns 0, or the exit status. */
int key_read_public(struct cli *cli, const char *text, uint8_t key[AUTH_PUBLIC_KEY_BYTES]) MUST_USE;

/* Likewise, but errors refer to `option`. */
int key_read_public_as(struct cli *cli, const char *option, const char *text,
                       uint8_t key[AUTH_PUBLIC_KEY_BYTES]) MUST_USE;

/* Returns a public key as "ed25519:...". */
const char *key_public_text(struct scope *scope, const uint8_t key[AUTH_PUBLIC_KEY_BYTES]);

/* Like key_public_text, for the field `key` of an answer. Returns "" if the field is not a key. */
const char *key_answer_text(struct answer owner);

/* Returns whether the field `key` of an answer is this public key. */
bool key_answer_is(struct answer owner, const uint8_t key[AUTH_PUBLIC_KEY_BYTES]);

/* Sets the directory with the keys of imported members: --keys, or imported/ beside the user's key
 * file. Returns 0, or the exit status. */
int key_find_imported(struct cli *cli, const char **directory) MUST_USE;
const char *key_imported_path(struct scope *scope, const char *directory, const char *member);

#define KEY_IMPORTED_OPTION                                                                        \
    {                                                                                              \
        .name = "keys", .argument = "DIR",                                                         \
        .help =                                                                                    \
            "The directory with the keys of imported members (default: imported/ beside your key)" \
    }

/* The option --passphrase for commands that use key_create_asking. */
#define KEY_PASSPHRASE_OPTION                                                                      \
    {                                                                                              \
        .name = "passphrase",                                                                      \
        .help = "Protect the new key file with a passphrase, from the terminal or --passphrase-fd" \
    }

#endif
