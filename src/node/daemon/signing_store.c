/* See the header. */
#include "node/daemon/signing_store.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "common/auth/key_file.h"
#include "common/base/file_owner.h"
#include "common/base/log_repeat.h"
#include "node/daemon/mirrored_file.h"
#include "node/daemon/start_note.h"

#define SAVED_BYTES_MAX (64u * 1024u)
#define SAVED_NAME      "checkpoint"
#define KEY_NAME        "node.key"

static void sign(void *context, struct slice message, uint8_t signature[64])
{
    const struct signing_store *signing_store = context;
    auth_sign(&signing_store->key, message, signature);
}

/* --- The key --- */

static enum conclave_code refuse_key(struct settings_error *error, const char *path,
                                     const char *what)
{
    settings_error_set(error, "%s: %s: it is the key that `conclave init` made for this node", path,
                       what);
    return CONCLAVE_CONFIG;
}

/* Sets `error` to the reason why the key file cannot be read. */
static enum conclave_code refuse_unread_key(struct settings_error *error, const char *path,
                                            enum conclave_code code)
{
    char why[FILE_OWNER_TEXT_BYTES];
    bool denied = code == CONCLAVE_IO && access(path, R_OK) != 0;
    if (code == CONCLAVE_NO_MEMORY || (code == CONCLAVE_IO && !denied)) {
        settings_error_set(error, "%s: %s", path, conclave_code_text(code));
        return code;
    }
    return refuse_key(error, path,
                      code == CONCLAVE_UNAUTHORISED
                          ? "others than its owner may read or write it (chmod 600)"
                      : denied ? file_owner_why(path, errno, why)
                               : conclave_code_text(code));
}

enum conclave_code signing_store_read_key(const struct config *config, struct auth_key *key,
                                          struct settings_error *error)
{
    ASSERT(config != NULL && key != NULL && error != NULL);
    char path[SIGNING_STORE_PATH_BYTES];
    char owner[LIMIT_ID_BYTES + 1];
    signing_store_find_key(config, path);
    enum conclave_code code = auth_init();
    if (code == CONCLAVE_OK) {
        code = auth_key_load(path, owner, key);
    }
    if (code == CONCLAVE_OK) {
        return code;
    }
    enum conclave_code refusal = refuse_unread_key(error, path, code);
    return code == CONCLAVE_NOT_FOUND ? code : refusal;
}

enum conclave_code signing_store_check_key(const struct config *config,
                                           struct settings_error *error)
{
    ASSERT(config != NULL && error != NULL);
    struct auth_key key;
    if (settings_text(&config->settings, SETTING_NODE_KEY)[0] == '\0') {
        return CONCLAVE_OK;
    }
    enum conclave_code code = signing_store_read_key(config, &key, error);
    auth_key_wipe(&key);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

void signing_store_find_key(const struct config *config, char path[SIGNING_STORE_PATH_BYTES])
{
    ASSERT(config != NULL && path != NULL);
    const char *data_dir = settings_text(&config->settings, SETTING_DATA_DIR);
    const char *set = settings_text(&config->settings, SETTING_NODE_KEY);
    (void)snprintf(path, SIGNING_STORE_PATH_BYTES, "%s%s", set[0] != '\0' ? set : data_dir,
                   set[0] != '\0' ? "" : ".key");
    if (set[0] == '\0' && access(path, F_OK) != 0) {
        (void)snprintf(path, SIGNING_STORE_PATH_BYTES, "%s/" KEY_NAME, data_dir);
    }
}

/* Creates the key of a node that joined after genesis. */
static enum conclave_code make_key(struct signing_store *signing_store, const struct config *config,
                                   const char *path)
{
    char owner[LIMIT_ID_BYTES + 1];
    (void)snprintf(owner, sizeof owner, "node%" PRIu64, config->node_id);
    auth_key_generate(&signing_store->key);
    /* Write the file atomically, because the first start may be interrupted. */
    enum conclave_code code = key_file_replace(path, owner, &signing_store->key, slice_of_text(""),
                                               &key_file_cost_standard);
    if (code == CONCLAVE_OK && !file_owner_follow(AT_FDCWD, path, signing_store->directory)) {
        LOG_WARN("the node's key cannot be given to the owner of the data directory",
                 FIELD_TEXT("file", path), FIELD_TEXT("reason", strerror(errno)));
    }
    if (code == CONCLAVE_OK) {
        LOG_INFO("this node has made its key, with which it signs checkpoints",
                 FIELD_TEXT("file", path));
    } else {
        LOG_WARN("this node cannot make its key, and signs no checkpoints: name a place with "
                 "node_key",
                 FIELD_TEXT("file", path), FIELD_TEXT("code", conclave_code_name(code)));
    }
    return code;
}

static enum conclave_code load_key(struct signing_store *signing_store, const struct config *config,
                                   const struct storage *storage, struct settings_error *error)
{
    const struct genesis_file *genesis = &storage->genesis;
    char path[SIGNING_STORE_PATH_BYTES];
    char owner[LIMIT_ID_BYTES + 1];
    bool named = settings_text(&config->settings, SETTING_NODE_KEY)[0] != '\0';
    const struct genesis_file_node *node = genesis_file_find(genesis, config->node_id);
    /* Find out whether this node joined after genesis. If its log is still empty, only a join
     * ticket shows that, unless the node has the ticket because it has lost its log. */
    bool joins = config->join != NULL && storage->identity.votes_after == 0;
    bool later = node == NULL && (genesis->node_count > 0 || joins);
    signing_store_find_key(config, path);
    enum conclave_code code = auth_key_load(path, owner, &signing_store->key);
    if (code == CONCLAVE_NOT_FOUND && later) {
        code = make_key(signing_store, config, path);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_OK;
        }
    }
    if (code == CONCLAVE_NOT_FOUND && !named) {
        LOG_WARN("this node has no key, and signs no checkpoints: name it with node_key",
                 FIELD_TEXT("file", path));
        return CONCLAVE_OK;
    }
    if (code != CONCLAVE_OK) {
        return refuse_unread_key(error, path, code);
    }
    if (node != NULL &&
        memcmp(signing_store->key.public_key, node->key, AUTH_PUBLIC_KEY_BYTES) != 0) {
        return refuse_key(error, path, "not the key that genesis has for this node");
    }
    signing_store->signs = true;
    signing_store->signer = (struct replica_signer){.context = signing_store, .sign = sign};
    memcpy(signing_store->signer.public_key, signing_store->key.public_key, AUTH_PUBLIC_KEY_BYTES);
    return CONCLAVE_OK;
}

/* --- The file --- */

static bool is_valid(void *context, struct slice bytes)
{
    (void)context;
    return replica_saved_valid(bytes);
}

static enum conclave_code read_file(struct signing_store *signing_store,
                                    struct settings_error *error)
{
    int why = 0;
    uint8_t *at = buffer_reserve(&signing_store->saved, SAVED_BYTES_MAX);
    if (at == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = mirrored_file_read(signing_store->path, is_valid, NULL, at,
                                                 SAVED_BYTES_MAX, &signing_store->saved.size, &why);
    if (code == CONCLAVE_OK) {
        return code;
    }
    signing_store->saved.size = 0;
    if (code == CONCLAVE_NOT_FOUND) {
        return CONCLAVE_OK;
    }
    settings_error_set(error,
                       code == CONCLAVE_CORRUPT
                           ? "%s and its copy are damaged: they record what this node has signed, "
                             "and it must not sign without them; replace the node%s"
                           : "%s: cannot be read: %s",
                       signing_store->path, code == CONCLAVE_CORRUPT ? "" : strerror(why));
    return code == CONCLAVE_CORRUPT ? CONCLAVE_CONFIG : code;
}

static void on_work(uv_work_t *work)
{
    struct signing_store *signing_store = work->data;
    signing_store->code = mirrored_file_write(
        signing_store->path, buffer_slice(&signing_store->saved), &signing_store->why);
}

static void after_work(uv_work_t *work, int status)
{
    struct signing_store *signing_store = work->data;
    char why[FILE_OWNER_TEXT_BYTES];
    signing_store->busy = false;
    if (status == 0 && signing_store->code != CONCLAVE_OK) {
        LOG_REPEATING(
            LOGGER_ERROR, 0, "cannot store checkpoint signatures: this node signs nothing",
            FIELD_TEXT("file", signing_store->path),
            FIELD_TEXT("reason", file_owner_why(signing_store->path, signing_store->why, why)));
    }
    signing_store->done(signing_store->context, status == 0 ? signing_store->code : CONCLAVE_IO);
}

void signing_store_save(struct signing_store *signing_store, struct slice bytes)
{
    ASSERT(signing_store != NULL && !signing_store->busy && bytes.size < SAVED_BYTES_MAX);
    buffer_clear(&signing_store->saved);
    buffer_append(&signing_store->saved, bytes.data, bytes.size);
    ASSERT(signing_store->saved.status ==
           CONCLAVE_OK); /* signing_store_open has reserved the memory */
    signing_store->busy = true;
    signing_store->work.data = signing_store;
    int rv = uv_queue_work(signing_store->loop, &signing_store->work, on_work, after_work);
    ASSERT(rv == 0);
}

static enum conclave_code open_files(struct signing_store *signing_store,
                                     const struct config *config, const struct storage *storage,
                                     struct settings_error *error)
{
    buffer_init(&signing_store->saved, SAVED_BYTES_MAX);
    (void)snprintf(signing_store->directory, sizeof signing_store->directory, "%s",
                   settings_text(&config->settings, SETTING_DATA_DIR));
    (void)snprintf(signing_store->path, sizeof signing_store->path, "%s/%s",
                   signing_store->directory, SAVED_NAME);
    if (buffer_reserve(&signing_store->saved, SAVED_BYTES_MAX) == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    TRY(load_key(signing_store, config, storage, error));
    TRY(read_file(signing_store, error));
    if (genesis_file_find(&storage->genesis, config->node_id) != NULL) {
        start_note_save(config, storage->identity.cluster_id);
    }
    return CONCLAVE_OK;
}

enum conclave_code signing_store_open(struct signing_store *signing_store, uv_loop_t *loop,
                                      const struct config *config, const struct storage *storage,
                                      void (*done)(void *context, enum conclave_code code),
                                      void *context, struct settings_error *error)
{
    ASSERT(signing_store != NULL && loop != NULL && done != NULL);
    *signing_store = (struct signing_store){.loop = loop, .done = done, .context = context};
    return open_files(signing_store, config, storage, error);
}

enum conclave_code signing_store_prepare(const struct config *config, const struct storage *storage,
                                         struct settings_error *error)
{
    struct signing_store signing_store = {0};
    enum conclave_code code = open_files(&signing_store, config, storage, error);
    if (code == CONCLAVE_NO_MEMORY) {
        settings_error_set(error, "%s", conclave_code_text(code));
    }
    signing_store_close(&signing_store);
    return code;
}

void signing_store_close(struct signing_store *signing_store)
{
    ASSERT(signing_store != NULL && !signing_store->busy);
    auth_key_wipe(&signing_store->key);
    buffer_close(&signing_store->saved);
}
