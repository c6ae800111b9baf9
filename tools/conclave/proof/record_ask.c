/* Queries the transparency log and verifies the answers. See record_ask.h. */
#include "proof/record_ask.h"

#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/clock.h"
#include "common/base/memory.h"
#include "common/json/convert.h"

#define GENESIS_ENTRIES 8u /* genesis is in the first entry with commands */
#define BEHIND_WAIT_MS  50
#define BEHIND_MOST_MS  1000u /* reads are linearizable, so only nodes with stale reads can lag */

int record_named_cluster(struct cli *cli, uint8_t id[AUTH_CLUSTER_ID_BYTES], bool *named)
{
    ASSERT(cli != NULL && id != NULL && named != NULL);
    const char *text = args_text(&cli->args, "cluster");
    const char *where = text == NULL ? "CONCLAVE_CLUSTER" : "--cluster";
    text = text == NULL ? getenv("CONCLAVE_CLUSTER") : text;
    *named = text != NULL && text[0] != '\0';
    if (*named && !convert_hex_parse(text, id, AUTH_CLUSTER_ID_BYTES)) {
        return cli_usage(cli, "%s %s: a cluster id is %u hexadecimal digits", where, text,
                         2 * AUTH_CLUSTER_ID_BYTES);
    }
    return 0;
}

int record_cluster(struct cli *cli, uint8_t id[AUTH_CLUSTER_ID_BYTES])
{
    ASSERT(cli != NULL && id != NULL);
    uint8_t told[AUTH_CLUSTER_ID_BYTES];
    bool named;
    int status = record_named_cluster(cli, id, &named);
    if (status == 0) {
        status = session_connect(cli);
    }
    if (status != 0) {
        return status;
    }
    if (conclave_cluster_id(cli->client, told) != CONCLAVE_OK) {
        return cli_failure(cli, NULL);
    }
    if (named && memcmp(id, told, sizeof told) != 0) {
        char *wanted = convert_hex(slice_of(id, AUTH_CLUSTER_ID_BYTES));
        char *has = convert_hex(slice_of(told, sizeof told));
        status = cli_error(cli, CONCLAVE_WRONG_CLUSTER,
                           "connect to the nodes of that cluster with --endpoint",
                           "these nodes belong to the cluster %s, not to %s",
                           has == NULL ? "" : has, wanted == NULL ? "" : wanted);
        memory_free(wanted);
        memory_free(has);
        return status;
    }
    memcpy(id, told, sizeof told);
    return 0;
}

/* --- Genesis --- */

/* Returns the first command in the entries, in base64url. */
static const char *first_command(const json_t *page)
{
    size_t i;
    const json_t *entry;
    json_array_foreach(json_object_get(page, "items"), i, entry)
    {
        const json_t *commands = json_object_get(entry, "commands");
        if (json_array_size(commands) > 0) {
            return convert_text(json_array_get(commands, 0), "command");
        }
    }
    return "";
}

/* Reads the command that founds the cluster, from the first entry with commands from `index` on. */
static int founding_at(struct cli *cli, uint64_t index, struct audit_signers *signers,
                       struct buffer *command)
{
    struct body params;
    struct codec_error error = {.text = "it is not base64url"};
    int status;
    body_init(&params);
    body_u64(&params, "from", index);
    body_u64(&params, "limit", GENESIS_ENTRIES);
    json_t *page = session_query(cli, "log.read", &params, &status);
    if (page == NULL) {
        return status;
    }
    enum conclave_code code = CONCLAVE_BAD_REQUEST;
    buffer_clear(command);
    if (convert_base64_parse(first_command(page), command)) {
        code = audit_signers_begin(signers, buffer_slice(command), cli->chair_key, &error);
    }
    json_decref(page);
    return code == CONCLAVE_OK
               ? 0
               : cli_error(cli, CONCLAVE_NOT_PROVEN, "",
                           "the first command in the nodes' log is not a genesis: %s", error.text);
}

/* Finds the log entry at which the cluster was restored from a backup; 0: it was not restored. The
 * nodes' answer is not trusted, because the cluster's id proves the genesis there. */
static int restored_at(struct cli *cli, uint64_t *index)
{
    int status;
    json_t *cluster = session_query(cli, "cluster.get", NULL, &status);
    if (cluster == NULL) {
        return status;
    }
    *index = convert_u64(json_object_get(cluster, "restored"), "index");
    json_decref(cluster);
    return 0;
}

int record_nodes(struct cli *cli, const uint8_t id[AUTH_CLUSTER_ID_BYTES],
                 struct audit_signers *signers, struct buffer *genesis)
{
    ASSERT(cli != NULL && id != NULL && signers != NULL);
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    int status = founding_at(cli, 1, signers, &command);
    if (status == 0 && memcmp(signers->nodes.cluster_id, id, AUTH_CLUSTER_ID_BYTES) != 0) {
        uint64_t index = 0;
        status = restored_at(cli, &index);
        if (status == 0 && index > 0) {
            status = founding_at(cli, index, signers, &command);
        }
    }
    if (status == 0 && memcmp(signers->nodes.cluster_id, id, AUTH_CLUSTER_ID_BYTES) != 0) {
        status = cli_error(cli, CONCLAVE_NOT_PROVEN, "",
                           "the genesis in the nodes' log does not match the id of this cluster");
    } else if (status == 0 && genesis != NULL) {
        buffer_append(genesis, command.data, command.size);
    }
    buffer_close(&command);
    return status;
}

/* --- Checkpoints --- */

void record_checkpoint_init(struct record_checkpoint *checkpoint)
{
    ASSERT(checkpoint != NULL);
    *checkpoint = (struct record_checkpoint){.verdict = {.final = false}};
    buffer_init(&checkpoint->note, NOTE_BYTES_MAX);
}

void record_checkpoint_close(struct record_checkpoint *checkpoint)
{
    ASSERT(checkpoint != NULL);
    buffer_close(&checkpoint->note);
    json_decref(checkpoint->links);
    checkpoint->links = NULL;
}

/* Follows the links from the signers in genesis to the present ones. */
static enum conclave_code follow_links(struct audit_signers *signers, const json_t *links,
                                       struct codec_error *error)
{
    struct buffer link;
    enum conclave_code code = CONCLAVE_OK;
    buffer_init(&link, SIGNERS_LINK_BYTES);
    for (size_t i = 0; code == CONCLAVE_OK && i < json_array_size(links); i++) {
        buffer_clear(&link);
        if (convert_base64_parse(convert_item_text(links, i), &link)) {
            code = audit_signers_follow(signers, buffer_slice(&link), error);
        } else {
            codec_error_set(error, "a link to the signers is not base64url");
            code = CONCLAVE_NOT_PROVEN;
        }
    }
    buffer_close(&link);
    return code;
}

enum conclave_code record_checkpoint_take(struct record_checkpoint *checkpoint, struct slice note,
                                          json_t *links, const struct audit_signers *genesis,
                                          struct codec_error *error)
{
    ASSERT(checkpoint != NULL && genesis != NULL && error != NULL);
    struct audit_signers signers = *genesis;
    buffer_clear(&checkpoint->note);
    buffer_append(&checkpoint->note, note.data, note.size);
    if (checkpoint->note.status != CONCLAVE_OK) {
        codec_error_set(error, "the note is too large");
        return checkpoint->note.status == CONCLAVE_NO_MEMORY ? CONCLAVE_NO_MEMORY
                                                             : CONCLAVE_NOT_PROVEN;
    }
    json_t *former = checkpoint->links;
    checkpoint->links = json_array_size(links) > 0 ? json_incref(links) : NULL;
    json_decref(former);
    enum conclave_code code = follow_links(&signers, links, error);
    return code == CONCLAVE_OK ? audit_checkpoint(buffer_slice(&checkpoint->note), &signers.nodes,
                                                  &checkpoint->verdict, error)
                               : code;
}

enum conclave_code record_newest(struct cli *cli, const struct audit_signers *genesis,
                                 struct record_checkpoint *checkpoint, struct codec_error *error)
{
    ASSERT(cli != NULL && genesis != NULL && checkpoint != NULL && error != NULL);
    struct body params;
    enum conclave_code code;
    body_init(&params);
    json_t *answer = session_try_since(cli, "record.checkpoint", &params, 0, &code);
    if (answer == NULL) {
        const struct conclave_failure *failure = conclave_last_failure(cli->client);
        codec_error_set(error, "%s",
                        failure->code == code ? failure->message : conclave_code_text(code));
        return code;
    }
    const json_t *note = json_object_get(answer, "note");
    if (json_is_string(note)) {
        struct codec_error inner = {.text = "out of memory"};
        code = record_checkpoint_take(checkpoint,
                                      slice_of(json_string_value(note), json_string_length(note)),
                                      json_object_get(answer, "links"), genesis, &inner);
        if (code != CONCLAVE_OK) {
            codec_error_set(error, "the cluster's newest checkpoint is not valid: %.130s",
                            inner.text);
        }
    } else {
        codec_error_set(error, "the cluster has no final checkpoint yet");
        code = CONCLAVE_NOT_FINAL;
    }
    json_decref(answer);
    return code;
}

void record_signers(const struct checkpoint_verdict *verdict, char text[RECORD_SIGNERS_BYTES])
{
    ASSERT(verdict != NULL && text != NULL);
    size_t used = 0;
    text[0] = '\0';
    for (unsigned i = 0; i < verdict->cosigner_count; i++) {
        const char *between = i == 0 ? "" : i + 1 == verdict->cosigner_count ? " and " : ", ";
        int written = snprintf(text + used, RECORD_SIGNERS_BYTES - used, "%s%" PRIu64, between,
                               verdict->cosigners[i]);
        ASSERT(written > 0 && used + (size_t)written < RECORD_SIGNERS_BYTES);
        used += (size_t)written;
    }
}

void record_root(const struct merkle_hash *root, char text[RECORD_ROOT_BYTES])
{
    ASSERT(root != NULL && text != NULL);
    char *hex = convert_hex(slice_of(root->bytes, MERKLE_HASH_BYTES));
    snprintf(text, RECORD_ROOT_BYTES, "%.16s", hex == NULL ? "" : hex);
    memory_free(hex);
}

/* --- Proofs --- */

static bool take_hash(const char *hex, struct merkle_hash *hash)
{
    return convert_hex_parse(hex, hash->bytes, MERKLE_HASH_BYTES);
}

static bool take_proof(const json_t *answer, bool inclusion, struct record_proof *proof)
{
    const json_t *hashes = json_object_get(answer, "hashes");
    *proof = (struct record_proof){.proof = {.count = (unsigned)json_array_size(hashes)}};
    if (!json_is_array(hashes) || json_array_size(hashes) > MERKLE_PROOF_HASHES ||
        !take_hash(convert_text(answer, "root"), &proof->root) ||
        (!inclusion && !take_hash(convert_text(answer, "from_root"), &proof->from_root))) {
        return false;
    }
    for (unsigned i = 0; i < proof->proof.count; i++) {
        if (!take_hash(convert_item_text(hashes, i), &proof->proof.hashes[i])) {
            return false;
        }
    }
    return true;
}

enum conclave_code record_prove(struct cli *cli, uint64_t leaf, uint64_t from, uint64_t to,
                                struct record_proof *proof)
{
    ASSERT(cli != NULL && proof != NULL);
    bool inclusion = leaf != UINT64_MAX;
    uint64_t give_up_ms = clock_monotonic_ms(&clock_system) + BEHIND_MOST_MS;
    for (;;) {
        struct body params;
        enum conclave_code code;
        body_init(&params);
        body_u64(&params, inclusion ? "leaf" : "from", inclusion ? leaf : from);
        body_u64(&params, "to", to);
        json_t *answer = session_try_since(cli, "record.proof", &params, 0, &code);
        if (answer != NULL && !take_proof(answer, inclusion, proof)) {
            code = CONCLAVE_INTERNAL;
        }
        json_decref(answer);
        /* Another node, whose log is longer, may have answered before. */
        if (code != CONCLAVE_NOT_FOUND || clock_monotonic_ms(&clock_system) >= give_up_ms) {
            return code;
        }
        (void)poll(NULL, 0, BEHIND_WAIT_MS);
    }
}
