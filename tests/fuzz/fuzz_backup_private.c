/* Reads the private part of a backup. The input is signed first, as a bad host could do. */
#include "fuzz/harness.h"
#include "proof/backup/backup_private.h"

#define CONTENTS "{}"

static struct auth_key key;

void fuzz_open(void)
{
    static const uint8_t seed[32] = {1};
    enum conclave_code code = auth_init();
    ASSERT(code == CONCLAVE_OK);
    auth_key_from_seed(&key, seed);
}

static bool decrypts(struct slice input)
{
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    struct backup_private part;
    struct buffer file, contents;
    buffer_init(&file, input.size + sizeof signature);
    buffer_init(&contents, BACKUP_PRIVATE_BYTES_MAX);
    auth_sign(&key, input, signature);
    buffer_append(&file, input.data, input.size);
    buffer_append(&file, signature, sizeof signature);
    bool is_open = backup_private_read(buffer_slice(&file), key.public_key, &part) &&
                   backup_private_decrypt(&part, &key, &contents) == CONCLAVE_OK;
    ASSERT(!is_open || slice_is_text(buffer_slice(&contents), CONTENTS));
    buffer_close(&contents);
    buffer_close(&file);
    return is_open;
}

void fuzz_run(struct slice input)
{
    (void)decrypts(input);
}

/* The first key has a small order, and must not keep the second from its copy. */
void fuzz_seeds(void)
{
    static const uint8_t invalid[AUTH_PUBLIC_KEY_BYTES] = {0};
    struct buffer keys, file;
    buffer_init(&keys, BACKUP_PRIVATE_BYTES_MAX);
    buffer_init(&file, BACKUP_PRIVATE_BYTES_MAX);
    buffer_append(&keys, invalid, sizeof invalid);
    buffer_append(&keys, key.public_key, sizeof key.public_key);
    enum conclave_code code = backup_private_write(&(struct backup_private){.time_ms = 1}, &keys,
                                                   slice_of_text(CONTENTS), &key, &file);
    ASSERT(code == CONCLAVE_OK);
    file.size -= AUTH_SIGNATURE_BYTES;
    ASSERT(decrypts(buffer_slice(&file)));
    fuzz_seed("whole", buffer_slice(&file));
    buffer_close(&file);
    buffer_close(&keys);
}
