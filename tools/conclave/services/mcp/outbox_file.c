/* See outbox_file.h. */
#include "services/mcp/outbox_file.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "common/base/memory.h"
#include "common/base/numbers.h"
#include "common/codec/envelope.h"
#include "shell/files/kept_file.h"
#include "common/json/convert.h"

#define FILE_BYTES_MAX (1024u * 1024u)
#define LOCK_NAME      "LOCK"
#define LOCK_AGAIN_MS  20
#define KEEP_S         (7 * DAY_S)

/* --- The directory --- */

/* Sets the path of the member's directory, and creates the directory if it is missing. */
static enum conclave_code make_directory(struct outbox_place *place, const uint8_t *cluster_id,
                                         const char *member)
{
    char *path = scope_allocate(place->scope, CLI_PATH_BYTES, 1);
    const char *name = scope_format(
        place->scope, "mcp/%s/%s",
        scope_hex(place->scope, slice_of(cluster_id, CONCLAVE_CLUSTER_ID_BYTES)), member);
    if (place->scope->failed) {
        return CONCLAVE_NO_MEMORY;
    }
    place->path = path;
    TRY(kept_path(name, path, CLI_PATH_BYTES));
    return kept_directory_make(path);
}

/* Returns whether the command in a file expired more than KEEP_S ago by the cluster's time. Returns
 * true if the file has no valid command. */
static bool is_expired(const struct outbox_place *place, const char *name)
{
    struct mcp_result ignored = {.outcome = MCP_DONE};
    struct outbox_entry entry;
    struct envelope envelope;
    struct codec_error error;
    bool is_old = true;
    if (outbox_entry_read(place, name, &entry, &ignored) &&
        envelope_decode(&envelope, buffer_slice(&entry.command), &error) == CONCLAVE_OK) {
        is_old = envelope.not_after_ms + KEEP_S * 1000ull < place->cluster_ms;
        envelope_close(&envelope);
    }
    outbox_entry_close(&entry);
    return is_old;
}

/* Removes a file that was not changed for KEEP_S. Also compares the command's expiry with the
 * cluster's time, because this machine's clock can be wrong. */
static bool remove_old(const char *name, void *context)
{
    struct outbox_place place = *(const struct outbox_place *)context;
    struct scope round = {.parent = place.scope};
    const char *path = scope_format(&round, "%s/%s", place.path, name);
    struct stat status;
    place.scope = &round;
    if (name[0] != '.' && strcmp(name, LOCK_NAME) != 0 && stat(path, &status) == 0 &&
        S_ISREG(status.st_mode) && status.st_mtime < time(NULL) - KEEP_S &&
        is_expired(&place, name) && !round.failed) {
        (void)unlink(path);
    }
    scope_clear(&round);
    return true;
}

/* Removes old files once a day. The lock file's modification time says when this was done last. */
static void clean(struct outbox_place *place)
{
    struct stat status;
    if (place->cluster_ms == 0 || fstat(place->lock, &status) != 0 ||
        (status.st_size > 0 && status.st_mtime > time(NULL) - DAY_S)) {
        return;
    }
    /* Ignore errors, because old files do no harm and are removed on another day. */
    (void)!kept_directory_each(place->path, "", remove_old, place);
    (void)!pwrite(place->lock, "\n", 1, 0);
}

bool outbox_place_open(struct outbox_place *place,
                       const uint8_t cluster_id[CONCLAVE_CLUSTER_ID_BYTES], const char *member,
                       uint64_t timeout_ms, struct mcp_result *result)
{
    ASSERT(place != NULL && cluster_id != NULL && member != NULL && result != NULL);
    place->lock = -1;
    enum conclave_code code = make_directory(place, cluster_id, member);
    if (code == CONCLAVE_OK) {
        place->lock = open(scope_format(place->scope, "%s/" LOCK_NAME, place->path),
                           O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    }
    if (place->lock < 0) {
        agent_fail(
            result,
            "this call has sent nothing, because signed commands cannot be stored on this machine: "
            "%s. A person must mend this",
            code == CONCLAVE_NOT_FOUND   ? "neither HOME nor XDG_DATA_HOME is set"
            : code == CONCLAVE_TOO_LARGE ? "the path of the user's data is too long"
                                         : strerror(errno));
        return false;
    }
    uint64_t deadline_ms = monotonic_now_ms() + timeout_ms;
    while (flock(place->lock, LOCK_EX | LOCK_NB) != 0) {
        if (monotonic_now_ms() >= deadline_ms) {
            agent_fail(result, "this call has sent nothing, because another program with your key "
                               "is sending a command: call the tool again");
            outbox_place_close(place);
            return false;
        }
        (void)poll(NULL, 0, LOCK_AGAIN_MS);
    }
    clean(place);
    return true;
}

void outbox_place_close(struct outbox_place *place)
{
    ASSERT(place != NULL);
    if (place->lock >= 0) {
        (void)close(place->lock);
        place->lock = -1;
    }
}

/* --- Entries --- */

static void entry_init(const struct outbox_place *place, const char *slot,
                       struct outbox_entry *entry)
{
    *entry = (struct outbox_entry){.scope = place->scope,
                                   .path = scope_format(place->scope, "%s/%s", place->path, slot)};
    buffer_init(&entry->command, FILE_BYTES_MAX);
}

bool outbox_entry_read(const struct outbox_place *place, const char *slot,
                       struct outbox_entry *entry, struct mcp_result *result)
{
    ASSERT(place != NULL && slot != NULL && entry != NULL && result != NULL);
    struct buffer bytes;
    entry_init(place, slot, entry);
    buffer_init(&bytes, FILE_BYTES_MAX);
    enum conclave_code code = entry->scope->failed ? CONCLAVE_NO_MEMORY
                                                   : kept_file_read(entry->path, &bytes);
    json_t *json = bytes.size == 0 ? NULL
                                   : json_loadb((const char *)bytes.data, bytes.size, 0, NULL);
    struct answer file =
        answer_borrow(entry->scope, json == NULL ? NULL : scope_json(entry->scope, json));
    buffer_close(&bytes);
    json_t *reply = answer_at(file, "reply").json;
    entry->context = answer_text(file, "context");
    entry->reply = json_is_object(reply) ? reply : NULL;
    bool is_good = code == CONCLAVE_OK &&
                   convert_base64_parse(answer_text(file, "command"), &entry->command) &&
                   entry->command.size > 0;
    if (!is_good && code != CONCLAVE_NOT_FOUND) {
        agent_fail(
            result,
            "this call has sent nothing, because the file %.1000s cannot be read%s: a person "
            "must look at it, or remove it",
            entry->path,
            code == CONCLAVE_TOO_LARGE ? " (it is larger than the limit of 1 MiB)" : "");
        return false;
    }
    return true;
}

/* Writes the file. Returns false with errno set on failure. */
static bool write_file(const struct outbox_entry *entry)
{
    struct scope *scope = entry->scope;
    const char *command =
        scope_own(scope, convert_base64(buffer_slice(&entry->command)), memory_free);
    json_t *file = scope_json(scope, json_pack("{s:s, s:s, s:s, s:O?}", "schema",
                                               "conclave.outbox.v1", "context", entry->context,
                                               "command", command, "reply", entry->reply));
    const char *text = scope_own(scope, json_dumps(file, JSON_INDENT(1)), free);
    errno = ENOMEM;
    return text != NULL && entry->path[0] != '\0' &&
           kept_file_write(entry->path, slice_of_text(text)) == CONCLAVE_OK;
}

bool outbox_entry_new(const struct outbox_place *place, const char *slot, const char *context,
                      struct slice command, struct outbox_entry *entry, struct mcp_result *result)
{
    ASSERT(place != NULL && slot != NULL && context != NULL && command.size > 0 && entry != NULL);
    entry_init(place, slot, entry);
    entry->context = context;
    buffer_append(&entry->command, command.data, command.size);
    if (entry->command.status != CONCLAVE_OK || !write_file(entry)) {
        agent_fail(result,
                   "this call has sent nothing, because the file %.1000s cannot be written: %s",
                   entry->path, strerror(errno));
        return false;
    }
    return true;
}

void outbox_entry_add_reply(const struct outbox_entry *entry)
{
    ASSERT(entry != NULL && entry->reply != NULL);
    (void)write_file(entry);
}

void outbox_entry_remove(const struct outbox_entry *entry)
{
    ASSERT(entry != NULL);
    (void)unlink(entry->path);
}

void outbox_entry_close(struct outbox_entry *entry)
{
    ASSERT(entry != NULL);
    buffer_close(&entry->command);
}
