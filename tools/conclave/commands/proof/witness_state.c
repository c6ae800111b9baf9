/* Stores the state of a witness. See witness_state.h. */
#include "commands/proof/witness_state.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "common/base/buffer.h"
#include "common/base/clock.h"
#include "common/base/memory.h"
#include "shell/files/kept_file.h"
#include "common/json/convert.h"
#include "shared/keys/key.h"
#include "shared/session/restored.h"

#define GENESIS_HEAD      "conclave-genesis-v1 "
#define GENESIS_BYTES_MAX (2u * LIMIT_COMMAND_BYTES)
#define LINKS_BYTES_MAX   (512u * 1024u)
#define NAME_DIGITS       8u

/* Sets `path` to the path of a file in the state's directory. Returns 0, or the exit status. */
__attribute__((format(printf, 4, 5))) static int join(struct cli *cli, struct witness_state *state,
                                                      const char **path, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *name = scope_vformat(&state->paths, format, arguments);
    va_end(arguments);
    *path = scope_format(&state->paths, "%s/%s", state->directory, name);
    if (state->paths.failed) {
        return cli_no_memory(cli);
    }
    return strlen(*path) >= CLI_PATH_BYTES ? cli_usage(cli, "the path of the directory is too long")
                                           : 0;
}

static int write_file(struct cli *cli, const char *path, struct slice bytes)
{
    if (kept_file_write(path, bytes) != CONCLAVE_OK) {
        return cli_error(cli, CONCLAVE_IO, "", "%s cannot be written: %s", path, strerror(errno));
    }
    return 0;
}

static int make_directory(struct cli *cli, const char *path)
{
    if (kept_directory_make(path) != CONCLAVE_OK) {
        return cli_error(cli, CONCLAVE_IO, "", "%s cannot be created: %s", path, strerror(errno));
    }
    return 0;
}

/* Reads a file. Leaves the buffer empty if the file does not exist. */
static int read_file(struct cli *cli, const char *path, struct buffer *bytes)
{
    enum conclave_code code = kept_file_read(path, bytes);
    if (code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND) {
        return 0;
    }
    return cli_error(cli, code, "", "%s cannot be read: %s", path,
                     kept_file_why(&cli->scope, code, bytes));
}

static int lock(struct cli *cli, struct witness_state *state)
{
    const char *path = "";
    TRY(join(cli, state, &path, "LOCK"));
    state->lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (state->lock < 0) {
        return cli_error(cli, CONCLAVE_IO, "", "%s cannot be opened: %s", path, strerror(errno));
    }
    if (flock(state->lock, LOCK_EX | LOCK_NB) != 0) {
        return cli_error(cli, CONCLAVE_CONFIG, "use a separate directory for each witness",
                         "another witness is using %s", state->directory);
    }
    return 0;
}

/* --- The witness's key --- */

/* Makes the witness's key. The default name has the first digits of the public key. */
static int make_key(struct cli *cli, const char *path)
{
    struct auth_key key;
    const char *name = args_text(&cli->args, "name");
    auth_key_generate(&key);
    if (name == NULL) {
        name = scope_format(&cli->scope, "witness-%s",
                            scope_hex(&cli->scope, slice_of(key.public_key, NAME_DIGITS / 2)));
    }
    enum conclave_code code = cli->scope.failed ? CONCLAVE_NO_MEMORY
                                                : key_file_save(path, name, &key, slice_of_text(""),
                                                                &key_file_cost_standard);
    auth_key_wipe(&key);
    return code == CONCLAVE_OK ? 0
                               : cli_error(cli, code, "", "the key file %s cannot be created: %s",
                                           path, conclave_code_text(code));
}

static int load_key(struct cli *cli, struct witness_state *state)
{
    const char *path = "";
    const char *given = args_text(&cli->args, "witness-key");
    const char *name = args_text(&cli->args, "name");
    int status = given == NULL ? join(cli, state, &path, "witness.key") : 0;
    if (name != NULL && (!envelope_id_valid(slice_of_text(name)) || strchr(name, '+') != NULL)) {
        return cli_usage(cli, "--name %s: 1 to %u letters, digits and . _ - :", name,
                         LIMIT_ID_BYTES);
    }
    TRY(status);
    if (given == NULL && access(path, F_OK) != 0) {
        TRY(make_key(cli, path));
    }
    struct key_file file = {.locked = false};
    status = key_open(cli, given == NULL ? path : given, &file);
    if (status == 0 && name != NULL && strcmp(name, file.member_id) != 0) {
        status =
            cli_usage(cli, "--name %s: this witness already has the name %s", name, file.member_id);
    }
    if (status == 0) {
        state->key = file.key;
        if (note_key_init(&state->name, slice_of_text(file.member_id), NOTE_COSIGNATURE,
                          file.key.public_key) != CONCLAVE_OK) {
            status = cli_usage(cli, "%s is not a valid name for a witness: it must not have a +",
                               file.member_id);
        }
    }
    key_file_wipe(&file);
    return status;
}

/* --- The cluster --- */

/* Reads the stored genesis. */
static int parse_genesis(struct cli *cli, struct witness_state *state, const char *path,
                         const struct buffer *text)
{
    struct buffer command;
    struct codec_error error = {.text = "the file is not a genesis"};
    size_t head = sizeof GENESIS_HEAD - 1;
    enum conclave_code code = CONCLAVE_BAD_REQUEST;
    buffer_init(&command, GENESIS_BYTES_MAX);
    if (text->size > head + 1 && memcmp(text->data, GENESIS_HEAD, head) == 0 &&
        text->data[text->size - 1] == '\n') {
        text->data[text->size - 1] = '\0';
        if (convert_base64_parse((const char *)text->data + head, &command)) {
            code = audit_signers_begin(&state->signers, buffer_slice(&command), cli->chair_key,
                                       &error);
        }
    }
    buffer_close(&command);
    return code == CONCLAVE_OK ? 0
                               : cli_error(cli, CONCLAVE_CONFIG, "", "%s: %s", path, error.text);
}

/* Gets the genesis from the nodes at the first start, and checks it against the cluster's id. */
static int fetch_genesis(struct cli *cli, struct witness_state *state, const char *path)
{
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    struct buffer command;
    struct buffer text;
    TRY(tlog_cluster(cli, cluster_id));
    buffer_init(&command, GENESIS_BYTES_MAX);
    buffer_init(&text, 2u * GENESIS_BYTES_MAX);
    int status = tlog_nodes(cli, cluster_id, &state->signers, &command);
    if (status == 0) {
        char *base64 = convert_base64(buffer_slice(&command));
        buffer_append(&text, GENESIS_HEAD, sizeof GENESIS_HEAD - 1);
        buffer_append(&text, base64, base64 == NULL ? 0 : strlen(base64));
        buffer_append(&text, "\n", 1);
        status = base64 == NULL || text.status != CONCLAVE_OK
                     ? cli_no_memory(cli)
                     : write_file(cli, path, buffer_slice(&text));
        memory_free(base64);
    }
    buffer_close(&command);
    buffer_close(&text);
    return status;
}

static int load_genesis(struct cli *cli, struct witness_state *state)
{
    const char *path = "";
    struct buffer text;
    TRY(join(cli, state, &path, "genesis"));
    buffer_init(&text, 2u * GENESIS_BYTES_MAX);
    int status = read_file(cli, path, &text);
    if (status == 0) {
        status = text.size > 0 ? parse_genesis(cli, state, path, &text)
                               : fetch_genesis(cli, state, path);
    }
    buffer_close(&text);
    return status;
}

/* The directory pins its cluster. If the user names one that was restored from it, goes on in a
 * subdirectory, because the old checkpoints prove what was lost. */
static int load_cluster(struct cli *cli, struct witness_state *state)
{
    const uint8_t *first = state->signers.nodes.cluster_id;
    uint8_t id[AUTH_CLUSTER_ID_BYTES];
    bool named = false;
    TRY(tlog_named_cluster(cli, id, &named));
    TRY(load_genesis(cli, state));
    if (!named || memcmp(id, first, sizeof id) == 0) {
        return 0;
    }
    const char *directory = scope_join(&cli->scope, "/", state->directory,
                                       scope_hex(&cli->scope, slice_of(id, sizeof id)));
    if (access(directory, F_OK) != 0) {
        TRY(tlog_cluster(cli, id));
        if (!client_identity_continues(client_identity(cli->client), first)) {
            return cli_error(cli, CONCLAVE_WRONG_CLUSTER,
                             "use a separate directory for each cluster",
                             "the witness in %s follows another cluster", state->directory);
        }
    }
    state->directory = directory;
    TRY(make_directory(cli, directory));
    return load_genesis(cli, state);
}

/* --- Signers of checkpoints --- */

static int signers_path(struct cli *cli, struct witness_state *state, uint64_t size,
                        const char **path)
{
    return join(cli, state, path, "signers/%020" PRIu64, size);
}

/* Stores the links to a checkpoint's signers, before the checkpoint itself. */
static int save_links(struct cli *cli, struct witness_state *state,
                      const struct tlog_checkpoint *checkpoint)
{
    const char *path = "";
    struct buffer text;
    if (checkpoint->links == NULL) {
        return 0;
    }
    TRY(join(cli, state, &path, "signers"));
    TRY(make_directory(cli, path));
    TRY(signers_path(cli, state, checkpoint->verdict.checkpoint.size, &path));
    buffer_init(&text, LINKS_BYTES_MAX);
    for (size_t i = 0; i < json_array_size(checkpoint->links); i++) {
        const char *link = convert_item_text(checkpoint->links, i);
        buffer_append(&text, link, strlen(link));
        buffer_append(&text, "\n", 1);
    }
    int status = text.status == CONCLAVE_OK
                     ? write_file(cli, path, buffer_slice(&text))
                     : cli_error(cli, text.status, NULL, "%s", conclave_code_text(text.status));
    buffer_close(&text);
    return status;
}

/* Loads the links to the signers of the checkpoint in `note`. Returns an empty list if there is no
 * file. */
static int load_links(struct cli *cli, struct witness_state *state, struct slice note,
                      json_t *links)
{
    const char *path = "";
    struct buffer text;
    struct slice line;
    uint64_t size;
    if (!note_next_line(&note, &line) || !note_next_line(&note, &line) ||
        !note_read_number(line, &size)) {
        return 0; /* not a checkpoint; the caller refuses it */
    }
    TRY(signers_path(cli, state, size, &path));
    buffer_init(&text, LINKS_BYTES_MAX);
    int status = read_file(cli, path, &text);
    struct slice rest = buffer_slice(&text);
    while (status == 0 && note_next_line(&rest, &line)) {
        (void)json_array_append_new(links, json_stringn((const char *)line.data, line.size));
    }
    buffer_close(&text);
    return status;
}

static int load_last(struct cli *cli, struct witness_state *state)
{
    const char *path = "";
    struct buffer text;
    struct codec_error error = {.text = "out of memory"};
    TRY(join(cli, state, &path, "checkpoint"));
    buffer_init(&text, NOTE_BYTES_MAX);
    json_t *links = scope_json(&cli->scope, json_array());
    int status = read_file(cli, path, &text);
    if (status == 0 && text.size > 0) {
        status = load_links(cli, state, buffer_slice(&text), links);
    }
    if (status == 0 && text.size > 0) {
        enum conclave_code code = tlog_checkpoint_verify(&state->last, buffer_slice(&text), links,
                                                         &state->signers, &error);
        state->has_last = code == CONCLAVE_OK;
        if (code != CONCLAVE_OK) {
            status = cli_error(cli, CONCLAVE_CONFIG,
                               "without this file the witness forgets all earlier checkpoints; if "
                               "it is damaged, replace it with the newest file in cosigned/",
                               "%s: %s", path, error.text);
        }
    }
    buffer_close(&text);
    return status;
}

int witness_state_open(struct cli *cli, const char *directory, struct witness_state *state)
{
    ASSERT(cli != NULL && directory != NULL && state != NULL);
    *state = (struct witness_state){.paths = {.parent = &cli->scope}, .lock = -1};
    tlog_checkpoint_init(&state->last);
    state->directory = directory;
    if (directory[0] == '\0' || strlen(directory) >= CLI_PATH_BYTES) {
        return cli_usage(cli, "the path of the directory is empty or too long");
    }
    TRY(make_directory(cli, state->directory));
    TRY(lock(cli, state));
    TRY(load_key(cli, state));
    TRY(load_cluster(cli, state));
    return load_last(cli, state);
}

void witness_state_close(struct witness_state *state)
{
    ASSERT(state != NULL);
    if (state->lock >= 0) {
        (void)close(state->lock); /* releases the lock, too */
    }
    auth_key_wipe(&state->key);
    scope_clear(&state->paths);
    tlog_checkpoint_close(&state->last);
}

/* --- Cosigning --- */

void witness_write_cosigned(struct buffer *buffer, struct slice note, const struct note_key *name,
                            const struct auth_key *key, uint64_t time_s)
{
    ASSERT(buffer != NULL && name != NULL && key != NULL);
    struct note *decoded = memory_allocate(sizeof *decoded);
    struct buffer message;
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    buffer_init(&message, NOTE_BYTES_MAX + 64u);
    if (decoded == NULL || note_decode(decoded, note) != CONCLAVE_OK) {
        buffer->status =
            CONCLAVE_NO_MEMORY; /* the note was verified, so the error must be lack of memory */
    } else {
        note_write_message(&message, NOTE_COSIGNATURE, time_s, decoded->text);
        buffer->status = buffer->status == CONCLAVE_OK ? message.status : buffer->status;
        auth_sign(key, buffer_slice(&message), signature);
        buffer_append(buffer, note.data, note.size);
        note_write_signature(buffer, name, time_s, signature);
    }
    buffer_close(&message);
    memory_free(decoded);
}

/* Stores the cosigned note as the last checkpoint, and in cosigned/. */
static int store_cosigned(struct cli *cli, struct witness_state *state,
                          const struct tlog_checkpoint *checkpoint, struct slice note,
                          const char **path)
{
    const char *last_path = "";
    struct codec_error error = {.text = "out of memory"};
    TRY(join(cli, state, path, "cosigned"));
    TRY(make_directory(cli, *path));
    TRY(save_links(cli, state, checkpoint));
    TRY(join(cli, state, &last_path, "checkpoint"));
    TRY(write_file(cli, last_path, note));
    TRY(join(cli, state, path, "cosigned/%020" PRIu64, checkpoint->verdict.checkpoint.size));
    TRY(write_file(cli, *path, note));
    enum conclave_code code =
        tlog_checkpoint_verify(&state->last, note, checkpoint->links, &state->signers, &error);
    state->has_last = code == CONCLAVE_OK;
    return code == CONCLAVE_OK ? 0 : cli_error(cli, code, "", "%s", error.text);
}

int witness_state_cosign(struct cli *cli, struct witness_state *state,
                         const struct tlog_checkpoint *checkpoint, const char **path)
{
    ASSERT(cli != NULL && state != NULL && checkpoint != NULL && path != NULL);
    scope_clear(&state->paths);
    struct buffer text;
    buffer_init(&text, NOTE_BYTES_MAX);
    witness_write_cosigned(&text, buffer_slice(&checkpoint->note), &state->name, &state->key,
                           clock_wall_ms(&clock_system) / 1000);
    int status = text.status == CONCLAVE_OK
                     ? store_cosigned(cli, state, checkpoint, buffer_slice(&text), path)
                     : cli_error(cli, text.status, NULL, "%s", conclave_code_text(text.status));
    buffer_close(&text);
    return status;
}

/* --- Comparing --- */

enum witness_verdict witness_compare(struct scope *scope, const struct checkpoint *last,
                                     const struct checkpoint *now, const struct merkle_proof *proof,
                                     const char **sentence)
{
    ASSERT(last != NULL && now != NULL && sentence != NULL);
    bool newer = now->size > last->size;
    const struct checkpoint *low = newer ? last : now;
    const struct checkpoint *high = newer ? now : last;
    if (now->size == last->size) {
        if (merkle_hash_equal(&last->root, &now->root)) {
            return WITNESS_SAME;
        }
        *sentence = scope_format(
            scope, "fork: the nodes signed two roots for %" PRIu64 " leaves: %s... and now %s...",
            now->size, tlog_root(scope, &last->root), tlog_root(scope, &now->root));
        return WITNESS_FORK;
    }
    if (low->size > 0 && proof != NULL &&
        merkle_verify_consistency(low->size, &low->root, high->size, &high->root, proof)) {
        return newer ? WITNESS_NEWER : WITNESS_OLDER;
    }
    *sentence = scope_format(
        scope,
        "fork: the nodes signed %" PRIu64 " leaves with the root %s..., and now %" PRIu64
        " leaves with the root %s..., and %s",
        last->size, tlog_root(scope, &last->root), now->size, tlog_root(scope, &now->root),
        proof == NULL ? "the cluster has no proof that the longer log continues the shorter one"
                      : "the longer log does not continue the shorter one");
    return WITNESS_FORK;
}

/* --- Evidence --- */

/* Includes the links to the signers, for readers who know only the cluster's id. */
static void add_checkpoint(struct buffer *text, const struct tlog_checkpoint *checkpoint)
{
    buffer_append(text, checkpoint->note.data, checkpoint->note.size);
    for (size_t i = 0; i < json_array_size(checkpoint->links); i++) {
        const char *link = convert_item_text(checkpoint->links, i);
        if (i == 0) {
            buffer_append_text(text, "\nlinks to its signers:\n\n");
        }
        buffer_append_text(text, link);
        buffer_append_text(text, "\n");
    }
}

static void write_evidence(struct scope *scope, struct buffer *text,
                           const struct witness_state *state, const struct tlog_checkpoint *now,
                           const struct tlog_proof *proof, const char *sentence)
{
    buffer_append_text(
        text,
        scope_format(scope, "conclave-fork-evidence-v1\nfound %s by %s\n%s\n\nseen before:\n\n",
                     scope_time_exact(scope, clock_wall_ms(&clock_system)), state->name.name,
                     sentence));
    add_checkpoint(text, &state->last);
    buffer_append_text(text, "\nseen now:\n\n");
    add_checkpoint(text, now);
    buffer_append_text(text, "\nthe cluster's proof of consistency:\n\n");
    if (proof == NULL) {
        buffer_append_text(text, "none was given\n");
        return;
    }
    for (unsigned i = 0; i < proof->proof.count; i++) {
        note_write_base64(text, slice_of(proof->proof.hashes[i].bytes, MERKLE_HASH_BYTES));
        buffer_append_text(text, "\n");
    }
}

int witness_state_keep_evidence(struct cli *cli, struct witness_state *state,
                                const struct tlog_checkpoint *now, const struct tlog_proof *proof,
                                const char *sentence, const char **path)
{
    ASSERT(cli != NULL && state != NULL && state->has_last && now != NULL && sentence != NULL);
    TRY(join(cli, state, path, "evidence"));
    TRY(make_directory(cli, *path));
    TRY(join(cli, state, path, "evidence/%" PRIu64 "-%" PRIu64 "-%s",
             state->last.verdict.checkpoint.size, now->verdict.checkpoint.size,
             tlog_root(&cli->scope, &now->verdict.checkpoint.root)));
    struct buffer text;
    buffer_init(&text, 4u * NOTE_BYTES_MAX + 2u * LINKS_BYTES_MAX);
    write_evidence(&cli->scope, &text, state, now, proof, sentence);
    int status = text.status == CONCLAVE_OK
                     ? write_file(cli, *path, buffer_slice(&text))
                     : cli_error(cli, text.status, NULL, "%s", conclave_code_text(text.status));
    buffer_close(&text);
    return status;
}
