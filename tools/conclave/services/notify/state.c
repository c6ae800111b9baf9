/* See state.h. */
#include "services/notify/state.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "common/base/file_owner.h"
#include "shell/files/kept_file.h"
#include "common/json/bounds.h"
#include "services/notify/message.h"
#include "shared/session/restored.h"
#include "common/json/convert.h"

#define FILE_BYTES_MAX  (16u * 1024u * 1024u)
#define FILE_VALUES_MAX 1000000u

static_assert(MESSAGE_ID_BYTES <= LIMIT_ID_BYTES + 1,
              "ids of messages fit where ids of members do");

#define DAMAGE_HINT "delete the file; some items may then count as new again"

#define MEMBERS     "member"
#define UNDELIVERED "undelivered"

int state_find(struct cli *cli, struct state *state)
{
    ASSERT(cli != NULL && state != NULL);
    const char *given = args_text(&cli->args, "state");
    const char *base = getenv("XDG_STATE_HOME");
    const char *home = getenv("HOME");
    *state = (struct state){.directory = "", .lock = -1};
    if (given != NULL) {
        state->directory = given;
    } else if (base != NULL && base[0] == '/') {
        state->directory = scope_format(&cli->scope, "%s/conclave/%s", base, cli->group->name);
    } else if (home != NULL && home[0] == '/') {
        state->directory =
            scope_format(&cli->scope, "%s/.local/state/conclave/%s", home, cli->group->name);
    }
    if (state->directory[0] == '\0' || strlen(state->directory) >= CLI_PATH_BYTES) {
        return cli_usage(cli, "name a directory for the state: --state DIR");
    }
    return 0;
}

/* --- Files --- */

static int report(struct cli *cli, enum conclave_code code, const char *path)
{
    char why[FILE_OWNER_TEXT_BYTES];
    return cli_error(cli, code, "", "%s: %s", path,
                     code == CONCLAVE_IO || code == CONCLAVE_DISK_FULL
                         ? file_owner_why(path, errno, why)
                         : conclave_code_text(code));
}

static const char *path_of(struct scope *scope, const struct state *state, const char *folder,
                           const char *name)
{
    return scope_format(scope, "%s/%s%s%s.json", state->directory, folder,
                        folder[0] == '\0' ? "" : "/", name);
}

int state_write(struct cli *cli, const struct state *state, const char *folder, const char *name,
                json_t *object)
{
    struct scope scope = {.parent = &cli->scope};
    const char *path = path_of(&scope, state, folder, name);
    const char *text =
        scope_own(&scope, json_dumps(scope_json(&scope, object), JSON_COMPACT), free);
    enum conclave_code code = scope.failed ? CONCLAVE_NO_MEMORY
                                           : kept_file_write(path, slice_of_text(text));
    int status = code == CONCLAVE_OK ? 0 : report(cli, code, path);
    scope_clear(&scope);
    return status;
}

int state_read(struct cli *cli, const struct state *state, const char *folder, const char *name,
               struct answer *object)
{
    const char *path = path_of(object->scope, state, folder, name);
    struct buffer text;
    int status = 0;
    buffer_init(&text, FILE_BYTES_MAX);
    enum conclave_code code = object->scope->failed ? CONCLAVE_NO_MEMORY
                                                    : kept_file_read(path, &text);
    struct bounds bounds;
    bounds_init(&bounds, &(struct bounds_limits){SIZE_MAX, SIZE_MAX, FILE_VALUES_MAX});
    if (code == CONCLAVE_OK && !bounds_scan_json(&bounds, buffer_slice(&text))) {
        char problem[BOUNDS_PROBLEM_BYTES];
        status = cli_error(cli, CONCLAVE_CONFIG, DAMAGE_HINT, "%s is damaged: %s", path,
                           bounds_problem(&bounds, problem));
    } else if (code == CONCLAVE_OK) {
        json_t *json = json_loadb((const char *)text.data, text.size, 0, NULL);
        object->json = json == NULL ? NULL : scope_json(object->scope, json);
        if (object->scope->failed) {
            status = report(cli, CONCLAVE_NO_MEMORY, path);
        } else if (!json_is_object(json)) {
            object->json = NULL;
            status = cli_error(cli, CONCLAVE_CONFIG, DAMAGE_HINT, "%s is damaged", path);
        }
    } else if (code == CONCLAVE_TOO_LARGE) {
        status = cli_error(cli, code, "", "%s: %s", path, kept_file_why(&cli->scope, code, &text));
    } else if (code != CONCLAVE_NOT_FOUND) {
        status = report(cli, code, path);
    }
    buffer_close(&text);
    return status;
}

int state_delete(struct cli *cli, const struct state *state, const char *folder, const char *name)
{
    struct scope scope = {.parent = &cli->scope};
    const char *path = path_of(&scope, state, folder, name);
    int status = scope.failed                           ? cli_no_memory(cli)
                 : unlink(path) == 0 || errno == ENOENT ? 0
                                                        : report(cli, CONCLAVE_IO, path);
    scope_clear(&scope);
    return status;
}

static int make_directory(struct cli *cli, const char *path)
{
    enum conclave_code code = cli->scope.failed ? CONCLAVE_NO_MEMORY : kept_directory_make(path);
    return code == CONCLAVE_OK ? 0 : report(cli, code, path);
}

int state_lock(struct cli *cli, struct state *state, const char *busy, const char *hint)
{
    const char *path = scope_format(&cli->scope, "%s/LOCK", state->directory);
    TRY(make_directory(cli, state->directory));
    state->lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (state->lock < 0) {
        return report(cli, CONCLAVE_IO, path);
    }
    return flock(state->lock, LOCK_EX | LOCK_NB) == 0
               ? 0
               : cli_error(cli, CONCLAVE_CONFIG, hint, "%s", busy);
}

int state_open(struct cli *cli, struct state *state)
{
    static const char *const folders[] = {MEMBERS, UNDELIVERED};
    for (size_t i = 0; i < sizeof folders / sizeof folders[0]; i++) {
        TRY(make_directory(cli, scope_format(&cli->scope, "%s/%s", state->directory, folders[i])));
    }
    return state_lock(
        cli, state,
        scope_format(&cli->scope, "another `conclave notify` is using %s", state->directory),
        "stop it, or use another directory: --state DIR");
}

void state_close(struct state *state)
{
    if (state->lock >= 0) {
        (void)close(state->lock);
        state->lock = -1;
    }
}

/* --- The position in the event stream --- */

static bool is_former(const struct cli *cli, const char *cluster)
{
    uint8_t id[CONCLAVE_CLUSTER_ID_BYTES];
    return convert_hex_parse(cluster, id, sizeof id) &&
           client_identity_continues(client_identity(cli->client), id);
}

int state_read_place(struct cli *cli, const struct state *state, const char *cluster,
                     struct conclave_place *place)
{
    struct scope scope = {.parent = &cli->scope};
    struct answer object = answer_borrow(&scope, NULL);
    int status = state_read(cli, state, "", "place", &object);
    *place = (struct conclave_place){.index = answer_u64(object, "index"),
                                     .position = answer_u64(object, "position")};
    bool is_other = object.json != NULL && !answer_is(object, "cluster", cluster);
    if (is_other &&
        is_former(cli, answer_text(object, answer_has(object, "origin") ? "origin" : "cluster"))) {
        *place = restored_place(cli, *place);
    } else if (is_other) {
        status = cli_error(cli, CONCLAVE_WRONG_CLUSTER,
                           "use a directory for each cluster: --state DIR",
                           "%s belongs to the cluster %s, and these nodes to %s", state->directory,
                           answer_text(object, "cluster"), cluster);
    }
    scope_clear(&scope);
    return status;
}

int state_write_place(struct cli *cli, const struct state *state, const char *cluster,
                      const struct conclave_place *place)
{
    char origin[2 * CONCLAVE_CLUSTER_ID_BYTES + 1];
    (void)sodium_bin2hex(origin, sizeof origin,
                         client_identity_origin(client_identity(cli->client)),
                         CONCLAVE_CLUSTER_ID_BYTES);
    return state_write(cli, state, "", "place",
                       json_pack("{s:s, s:s*, s:I, s:I}", "cluster", cluster, "origin",
                                 client_identity(cli->client)->former_count == 0 ? NULL : origin,
                                 "index", (json_int_t)place->index, "position",
                                 (json_int_t)place->position));
}

/* --- Members --- */

int state_read_member(struct cli *cli, const struct state *state, const char *id,
                      struct state_member *member)
{
    struct scope scope = {.parent = &cli->scope};
    struct answer object = answer_borrow(&scope, NULL);
    int status = state_read(cli, state, MEMBERS, id, &object);
    json_t *told = answer_at(object, "told").json;
    json_t *message = answer_at(object, "message").json;
    *member = (struct state_member){
        .told = {.items = json_is_object(told) ? json_incref(told) : json_object(),
                 .digest_ms = answer_u64(object, "digest")},
        .wake_ms = answer_u64(object, "wake"),
        .message = json_is_object(message) ? json_incref(message) : NULL,
        .attempts = (unsigned)answer_u64(object, "attempts"),
        .retry_ms = answer_u64(object, "retry"),
        .pause_ms = answer_u64(object, "pause")};
    (void)snprintf(member->receiver, sizeof member->receiver, "%s",
                   answer_text(object, "receiver"));
    scope_clear(&scope);
    return status != 0 || member->told.items != NULL ? status : report(cli, CONCLAVE_NO_MEMORY, id);
}

int state_write_member(struct cli *cli, const struct state *state, const char *id,
                       const struct state_member *member)
{
    uint64_t wake_ms = member->wake_ms < INT64_MAX ? member->wake_ms : INT64_MAX;
    return state_write(cli, state, MEMBERS, id,
                       json_pack("{s:O, s:I, s:I, s:O?, s:i, s:I, s:I, s:s}", "told",
                                 member->told.items, "digest", (json_int_t)member->told.digest_ms,
                                 "wake", (json_int_t)wake_ms, "message", member->message,
                                 "attempts", (int)member->attempts, "retry",
                                 (json_int_t)member->retry_ms, "pause",
                                 (json_int_t)member->pause_ms, "receiver", member->receiver));
}

int state_delete_member(struct cli *cli, const struct state *state, const char *id)
{
    return state_delete(cli, state, MEMBERS, id);
}

void state_member_close(struct state_member *member)
{
    json_decref(member->told.items);
    json_decref(member->message);
    *member = (struct state_member){.message = NULL};
}

/* --- Undelivered messages --- */

int state_keep_undelivered(struct cli *cli, const struct state *state, const json_t *message,
                           const char *problem, uint64_t now_ms)
{
    return state_write(cli, state, UNDELIVERED, message_id(message),
                       json_pack("{s:O, s:s, s:o}", "message", message, "problem", problem,
                                 "failed", json_sprintf("%" PRIu64, now_ms)));
}

struct listing {
    struct cli *cli;
    const struct state *state;
    const char *folder;
    json_t *messages;
    int status;
};

/* Reads one file, and adds its object to the list if the object has a message. */
static bool add_message(const char *name, void *context)
{
    struct listing *listing = context;
    struct scope scope = {.parent = &listing->cli->scope};
    struct answer object = answer_borrow(&scope, NULL);
    const char *id =
        scope_format(&scope, "%.*s", (int)LIMIT_ID_BYTES,
                     scope_copy(&scope, slice_of(name, strlen(name) - strlen(".json"))));
    listing->status = state_read(listing->cli, listing->state, listing->folder, id, &object);
    if (json_is_object(answer_at(object, "message").json) &&
        json_array_append(listing->messages, object.json) != 0) {
        listing->status = report(listing->cli, CONCLAVE_NO_MEMORY, name);
    }
    scope_clear(&scope);
    return listing->status == 0;
}

static int by_time(const void *left, const void *right)
{
    uint64_t a = answer_u64(*(const struct answer *)left, "failed");
    uint64_t b = answer_u64(*(const struct answer *)right, "failed");
    return (a > b) - (a < b);
}

/* Returns the messages sorted by the time of their failure (`failed`). The result is missing if
 * memory runs out. */
static struct answer sort(struct answer messages)
{
    size_t count = answer_count(messages, "");
    struct answer *items = scope_allocate(messages.scope, count + 1, sizeof *items);
    struct answer sorted = answer_own(messages.scope, items == NULL ? NULL : json_array());
    if (items == NULL) {
        return sorted;
    }
    answer_foreach (message, messages, "") {
        items[message_index] = message;
    }
    qsort(items, count, sizeof *items, by_time);
    for (size_t i = 0; i < count; i++) {
        sorted.json = json_array_append(sorted.json, items[i].json) == 0 ? sorted.json : NULL;
    }
    return sorted;
}

/* Reads the objects with messages in the files of a folder. */
static struct answer read_messages(struct cli *cli, const struct state *state, const char *folder)
{
    const char *path = scope_format(&cli->scope, "%s/%s", state->directory, folder);
    struct answer messages = answer_own(&cli->scope, json_array());
    struct listing listing = {
        .cli = cli, .state = state, .folder = folder, .messages = messages.json};
    enum conclave_code code = kept_directory_each(path, ".json", add_message, &listing);
    cli->status = code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND ? listing.status
                                                                    : report(cli, code, path);
    if (cli->status != 0) {
        return answer_borrow(&cli->scope, NULL);
    }
    messages = sort(messages);
    cli->status = messages.json == NULL ? report(cli, CONCLAVE_NO_MEMORY, path) : 0;
    return messages;
}

struct answer state_undelivered(struct cli *cli, const struct state *state)
{
    return read_messages(cli, state, UNDELIVERED);
}

struct answer state_waiting(struct cli *cli, const struct state *state)
{
    struct answer members = read_messages(cli, state, MEMBERS);
    answer_foreach (member, members, "") {
        json_t *waiting = json_pack("{s:O, s:s}", "message", answer_at(member, "message").json,
                                    "retry",
                                    scope_number(&cli->scope, answer_u64(member, "retry")));
        if (json_array_set_new(members.json, member_index, waiting) != 0) {
            cli->status = report(cli, CONCLAVE_NO_MEMORY, state->directory);
            return answer_borrow(&cli->scope, NULL);
        }
    }
    return members;
}

int state_forget_undelivered(struct cli *cli, const struct state *state, const json_t *message)
{
    return state_delete(cli, state, UNDELIVERED, message_id(message));
}
