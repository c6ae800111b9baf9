/* Reads key files, for programs that act as a member. */
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#include "common/auth/key_file.h"
#include "client/library/client.h"

static_assert(CONCLAVE_MEMBER_BYTES == LIMIT_ID_BYTES + 1, "a member id and its NUL");
static_assert(CONCLAVE_SECRET_KEY_BYTES == AUTH_SECRET_KEY_BYTES, "libsodium's form");

static enum conclave_code read_unlocked(const char *path, struct slice passphrase,
                                        struct key_file *file)
{
    TRY(auth_init());
    TRY(key_file_read(path, file));
    if (!file->locked) {
        return CONCLAVE_OK;
    }
    return passphrase.size == 0 ? CONCLAVE_KEY_LOCKED : key_file_unlock(file, passphrase);
}

static const char *explain(enum conclave_code code)
{
    switch (code) {
    case CONCLAVE_NOT_FOUND:
        return "the key file does not exist";
    case CONCLAVE_UNAUTHORISED:
        return "only the owner may have access to a key file (chmod 600), and this process must be "
               "able to read it";
    case CONCLAVE_BAD_REQUEST:
        return "this is not a key file made by `conclave key new`";
    default:
        return conclave_code_text(code);
    }
}

enum conclave_code conclave_read_key(const char *path, const char *passphrase,
                                     struct conclave_key *key, struct conclave_failure *failure)
{
    ASSERT(path != NULL && key != NULL);
    struct key_file file = {.locked = false};
    memset(key, 0, sizeof *key);
    enum conclave_code code =
        read_unlocked(path, slice_of_text(passphrase == NULL ? "" : passphrase), &file);
    if (code == CONCLAVE_OK) {
        memcpy(key->member, file.member_id, sizeof key->member);
        memcpy(key->secret_key, file.key.secret_key, sizeof key->secret_key);
    }
    key_file_wipe(&file);
    if (failure != NULL) {
        *failure = (struct conclave_failure){.code = code};
        (void)snprintf(failure->message, sizeof failure->message, "%s", explain(code));
    }
    return code;
}

void conclave_wipe_key(struct conclave_key *key)
{
    ASSERT(key != NULL);
    sodium_memzero(key, sizeof *key);
}

bool conclave_identify_key(void *key, struct conclave_identity *identity)
{
    ASSERT(key != NULL && identity != NULL);
    const struct conclave_key *known = key;
    *identity = (struct conclave_identity){known->member, known->secret_key};
    return true;
}
