/* See node_tree.h. */
#include "client/history/node_tree.h"

#include "common/codec/writer.h"
#include "common/json/convert.h"

#define GENESIS_INDEX    2u /* the first entry is Raft's configuration */
#define PARAMS_BYTES_MAX 128u

/* The params of a query: up to two numbers. */
struct question {
    const char *method;
    bool stale;
    unsigned count;
    struct {
        const char *name;
        uint64_t value;
    } numbers[2];
};

/* Sets `answer` to a new reference, or to NULL on failure. */
static enum conclave_code ask(struct client_probe *probe, const struct question *question,
                              json_t **answer)
{
    struct buffer params;
    struct slice packed;
    *answer = NULL;
    buffer_init(&params, PARAMS_BYTES_MAX);
    codec_write_map(&params, question->count + question->stale);
    for (unsigned i = 0; i < question->count; i++) {
        codec_write_text(&params, question->numbers[i].name);
        codec_write_u64(&params, question->numbers[i].value);
    }
    if (question->stale) {
        codec_write_text(&params, "stale");
        codec_write_bool(&params, true);
    }
    enum conclave_code code = params.status;
    if (code == CONCLAVE_OK) {
        code = client_probe_ask(probe, question->method, buffer_slice(&params), &packed);
    }
    buffer_close(&params);
    if (code != CONCLAVE_OK) {
        return code;
    }
    *answer = convert_packed_to_json(packed);
    return *answer == NULL ? CONCLAVE_INTERNAL : CONCLAVE_OK;
}

enum conclave_code node_tree_cluster(struct client_probe *probe, uint8_t id[AUTH_CLUSTER_ID_BYTES])
{
    ASSERT(probe != NULL && id != NULL);
    json_t *answer;
    enum conclave_code code = ask(probe, &(struct question){.method = "hello"}, &answer);
    if (code == CONCLAVE_OK &&
        !convert_hex_parse(convert_text(answer, "cluster"), id, AUTH_CLUSTER_ID_BYTES)) {
        code = CONCLAVE_INTERNAL;
    }
    json_decref(answer);
    return code;
}

enum conclave_code node_tree_sizes(struct client_probe *probe, struct node_tree *tree)
{
    ASSERT(probe != NULL && tree != NULL);
    json_t *answer;
    enum conclave_code code =
        ask(probe, &(struct question){.method = "record.checkpoint"}, &answer);
    *tree = (struct node_tree){convert_u64(answer, "size"), convert_u64(answer, "final")};
    json_decref(answer);
    return code;
}

enum conclave_code node_tree_catch_up(struct client_probe *probe)
{
    ASSERT(probe != NULL);
    /* Any cheap query will do, except record.checkpoint, which never waits. */
    const struct question question = {"record.proof", false, 2, {{"from", 1}, {"to", 1}}};
    json_t *answer;
    enum conclave_code code = ask(probe, &question, &answer);
    json_decref(answer);
    return code;
}

static enum conclave_code ask_receipt(struct client_probe *probe, uint64_t index, json_t **answer)
{
    const struct question question = {
        "record.receipt", true, 2, {{"index", index}, {"position", 0}}};
    return ask(probe, &question, answer);
}

enum conclave_code node_tree_checkpoint(struct client_probe *probe,
                                        const struct known_cluster *cluster, struct known *known)
{
    ASSERT(probe != NULL && cluster != NULL && known != NULL);
    json_t *answer;
    enum conclave_code code = ask_receipt(probe, GENESIS_INDEX, &answer);
    if (code == CONCLAVE_ARCHIVED) {
        /* A restored cluster never archives the entry that founds it, but may archive the first. */
        code = ask(probe, &(struct question){.method = "cluster.get", .stale = true}, &answer);
        uint64_t index = convert_u64(json_object_get(answer, "restored"), "index");
        json_decref(answer);
        answer = NULL;
        if (code == CONCLAVE_OK) {
            code = ask_receipt(probe, index, &answer);
        }
    }
    known_take(known, cluster, slice_of_text(convert_text(answer, "receipt")));
    json_decref(answer);
    return code;
}

static bool read_proof(const json_t *answer, struct merkle_hash *root, struct merkle_proof *proof)
{
    const json_t *hashes = json_object_get(answer, "hashes");
    bool valid = json_array_size(hashes) <= MERKLE_PROOF_HASHES &&
                 convert_hex_parse(convert_text(answer, "root"), root->bytes, MERKLE_HASH_BYTES);
    for (proof->count = 0; valid && proof->count < json_array_size(hashes); proof->count++) {
        valid = convert_hex_parse(convert_item_text(hashes, proof->count),
                                  proof->hashes[proof->count].bytes, MERKLE_HASH_BYTES);
    }
    return valid;
}

enum conclave_code node_tree_continues(struct client_probe *probe, const struct known *before,
                                       const struct known *now, bool *continues)
{
    ASSERT(probe != NULL && before != NULL && before->size > 0 && now != NULL);
    if (now->size == before->size) {
        *continues = merkle_hash_equal(&before->root, &now->root);
        return CONCLAVE_OK;
    }
    bool is_signed = now->size > before->size;
    uint64_t to = is_signed ? now->size : before->size;
    const struct question question = {
        "record.proof", true, 2, {{"from", before->size}, {"to", to}}};
    struct merkle_hash root;
    struct merkle_proof proof;
    json_t *answer;
    enum conclave_code code = ask(probe, &question, &answer);
    *continues = code == CONCLAVE_OK && read_proof(answer, &root, &proof) &&
                 merkle_verify_consistency(before->size, &before->root, to,
                                           is_signed ? &now->root : &root, &proof);
    json_decref(answer);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* NOT_FOUND: the tree is smaller */
}
