/* See backup_private.h. */
#include "proof/backup/backup_private.h"

#include <stdlib.h>

#define MAGIC     "conclave private v1\n"
#define BOX_EXTRA (crypto_secretbox_NONCEBYTES + crypto_secretbox_MACBYTES)

/* These two have no padding, because all fields are bytes. */
struct head {
    uint8_t magic[sizeof MAGIC - 1];
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    uint8_t part_sha256[AUTH_SHA256_BYTES];
    uint8_t time_ms[8], record_count[8], box_bytes[8];
};

struct recipient {
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    uint8_t sealed[BACKUP_SEALED_BYTES];
};

static void store_number(uint8_t bytes[8], uint64_t number)
{
    for (size_t i = 0; i < 8; i++) {
        bytes[i] = (uint8_t)(number >> (56 - 8 * i));
    }
}

static uint64_t load_number(const uint8_t bytes[8])
{
    uint64_t number = 0;
    for (size_t i = 0; i < 8; i++) {
        number = number << 8 | bytes[i];
    }
    return number;
}

static int compare_keys(const void *first, const void *second)
{
    return memcmp(first, second, AUTH_PUBLIC_KEY_BYTES);
}

bool backup_secret_seal(const uint8_t secret[BACKUP_SECRET_BYTES],
                        const uint8_t recipient[AUTH_PUBLIC_KEY_BYTES],
                        uint8_t sealed[BACKUP_SEALED_BYTES])
{
    uint8_t converted[crypto_box_PUBLICKEYBYTES];
    return crypto_sign_ed25519_pk_to_curve25519(converted, recipient) == 0 &&
           crypto_box_seal(sealed, secret, BACKUP_SECRET_BYTES, converted) == 0;
}

bool backup_secret_open(const uint8_t sealed[BACKUP_SEALED_BYTES], const struct auth_key *key,
                        uint8_t secret[BACKUP_SECRET_BYTES])
{
    uint8_t public_key[crypto_box_PUBLICKEYBYTES];
    uint8_t secret_key[crypto_box_SECRETKEYBYTES];
    bool is_valid =
        crypto_sign_ed25519_pk_to_curve25519(public_key, key->public_key) == 0 &&
        crypto_sign_ed25519_sk_to_curve25519(secret_key, key->secret_key) == 0 &&
        crypto_box_seal_open(secret, sealed, BACKUP_SEALED_BYTES, public_key, secret_key) == 0;
    sodium_memzero(secret_key, sizeof secret_key);
    return is_valid;
}

static void append_recipients(struct buffer *file, struct buffer *keys, const uint8_t *secret)
{
    if (keys->size > 0) {
        qsort(keys->data, keys->size / AUTH_PUBLIC_KEY_BYTES, AUTH_PUBLIC_KEY_BYTES, compare_keys);
    }
    for (size_t at = 0; at < keys->size; at += AUTH_PUBLIC_KEY_BYTES) {
        struct recipient recipient;
        memcpy(recipient.key, keys->data + at, sizeof recipient.key);
        if (backup_secret_seal(secret, recipient.key, recipient.sealed)) {
            buffer_append(file, &recipient, sizeof recipient);
        }
    }
}

enum conclave_code backup_private_write(const struct backup_private *part, struct buffer *keys,
                                        struct slice contents, const struct auth_key *signer,
                                        struct buffer *file)
{
    ASSERT(file->size == 0 && keys->size % AUTH_PUBLIC_KEY_BYTES == 0);
    struct head head;
    uint8_t secret[crypto_secretbox_KEYBYTES];
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    memcpy(head.magic, slice_of_text(MAGIC).data, sizeof head.magic);
    memcpy(head.cluster_id, part->cluster_id, sizeof head.cluster_id);
    memcpy(head.part_sha256, part->part_sha256, sizeof head.part_sha256);
    store_number(head.time_ms, part->time_ms);
    store_number(head.record_count, part->record_count);
    store_number(head.box_bytes, BOX_EXTRA + contents.size);
    buffer_append(file, &head, sizeof head);
    uint8_t *box = buffer_reserve(file, BOX_EXTRA + contents.size);
    if (box == NULL) {
        return file->status;
    }
    crypto_secretbox_keygen(secret);
    randombytes_buf(box, crypto_secretbox_NONCEBYTES);
    (void)crypto_secretbox_easy(box + crypto_secretbox_NONCEBYTES, contents.data, contents.size,
                                box, secret);
    file->size += BOX_EXTRA + contents.size;
    append_recipients(file, keys, secret);
    sodium_memzero(secret, sizeof secret);
    auth_sign(signer, buffer_slice(file), signature);
    buffer_append(file, signature, sizeof signature);
    return file->status;
}

bool backup_private_read(struct slice file, const uint8_t signer[AUTH_PUBLIC_KEY_BYTES],
                         struct backup_private *part)
{
    struct head head;
    if (file.size < sizeof head + AUTH_SIGNATURE_BYTES) {
        return false;
    }
    memcpy(&head, file.data, sizeof head);
    file.size -= AUTH_SIGNATURE_BYTES;
    size_t rest = file.size - sizeof head;
    uint64_t box_bytes = load_number(head.box_bytes);
    if (memcmp(head.magic, MAGIC, sizeof head.magic) != 0 || box_bytes < BOX_EXTRA ||
        box_bytes > rest || (rest - box_bytes) % sizeof(struct recipient) != 0 ||
        !auth_verify(signer, file, file.data + file.size)) {
        return false;
    }
    memcpy(part->cluster_id, head.cluster_id, sizeof head.cluster_id);
    memcpy(part->part_sha256, head.part_sha256, sizeof head.part_sha256);
    part->time_ms = load_number(head.time_ms);
    part->record_count = load_number(head.record_count);
    part->box = slice_of(file.data + sizeof head, (size_t)box_bytes);
    part->recipients = slice_of(part->box.data + part->box.size, rest - part->box.size);
    return true;
}

static const struct recipient *find(const struct backup_private *part, const uint8_t *key)
{
    return bsearch(key, part->recipients.data, part->recipients.size / sizeof(struct recipient),
                   sizeof(struct recipient), compare_keys);
}

bool backup_private_is_for(const struct backup_private *part,
                           const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    return find(part, key) != NULL;
}

enum conclave_code backup_private_decrypt(const struct backup_private *part,
                                          const struct auth_key *key, struct buffer *contents)
{
    uint8_t secret[crypto_secretbox_KEYBYTES];
    const struct recipient *own = find(part, key->public_key);
    if (own == NULL) {
        return CONCLAVE_NOT_FOUND;
    }
    uint8_t *plain = buffer_reserve(contents, part->box.size);
    if (plain == NULL) {
        return contents->status;
    }
    bool is_valid = backup_secret_open(own->sealed, key, secret) &&
                    crypto_secretbox_open_easy(plain, part->box.data + crypto_secretbox_NONCEBYTES,
                                               part->box.size - crypto_secretbox_NONCEBYTES,
                                               part->box.data, secret) == 0;
    sodium_memzero(secret, sizeof secret);
    contents->size += is_valid ? part->box.size - BOX_EXTRA : 0;
    return is_valid ? CONCLAVE_OK : CONCLAVE_NOT_PROVEN;
}
