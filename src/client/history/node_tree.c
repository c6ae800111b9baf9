/* See node_tree.h. */
#include "client/history/node_tree.h"

#include "client/answer/source.h"
#include "common/json/convert.h"

#define GENESIS_INDEX 2u /* log index of the genesis command; entry 1 is Raft's configuration */

/* Sends a query. An answer that is not a map is treated as an empty map, which proves nothing. It
 * must not be an error, because after an error the check is skipped and the command is sent. */
static enum conclave_code send_query(void *probe, const char *method, struct slice params,
                                     struct slice *answer)
{
    static const uint8_t empty_map[] = {0x80};
    struct codec_tree tree;
    TRY(client_probe_ask(probe, method, params, answer));
    if (codec_parse(&tree, *answer) == CONCLAVE_OK) {
        if (tree.root.type != MSGPACK_OBJECT_MAP) {
            *answer = slice_of(empty_map, sizeof empty_map);
        }
        codec_tree_close(&tree);
    }
    return CONCLAVE_OK;
}

/* Returns a source for quiet queries to the probe's node. */
static struct source open_source(struct client_probe *probe, struct scope *scope)
{
    ASSERT(probe != NULL);
    return (struct source){.context = probe, .send = send_query, .scope = scope};
}

/* Behind a gateway, a lagging node could answer after node_tree_catch_up, and look like a fork. */
static bool may_read_stale(const struct client_probe *probe)
{
    return client_probe_is_node(probe);
}

static struct answer ask(struct source *node, const char *method, const struct param *params)
{
    return source_ask(node, method, params, .is_quiet = true);
}

enum conclave_code node_tree_cluster(struct client_probe *probe, uint8_t id[AUTH_CLUSTER_ID_BYTES])
{
    struct scope scope = {.parent = NULL};
    struct source node = open_source(probe, &scope);
    struct answer hello = ask(&node, "hello", NULL);
    bool is_valid = convert_hex_parse(answer_text(hello, "cluster"), id, AUTH_CLUSTER_ID_BYTES);
    scope_clear(&scope);
    return node.code == CONCLAVE_OK && !is_valid ? CONCLAVE_INTERNAL : node.code;
}

enum conclave_code node_tree_sizes(struct client_probe *probe, struct node_tree *tree)
{
    struct scope scope = {.parent = NULL};
    struct source node = open_source(probe, &scope);
    struct answer answer = ask(&node, "record.checkpoint", NULL);
    *tree = (struct node_tree){answer_u64(answer, "size"), answer_u64(answer, "final")};
    scope_clear(&scope);
    return node.code;
}

enum conclave_code node_tree_catch_up(struct client_probe *probe)
{
    struct scope scope = {.parent = NULL};
    struct source node = open_source(probe, &scope);
    /* Any cheap query will do, except record.checkpoint, which does not wait for the node to catch
     * up. */
    (void)ask(&node, "record.proof", PARAMS(param_number("from", 1), param_number("to", 1)));
    scope_clear(&scope);
    return node.code;
}

static struct answer ask_receipt(struct source *node, uint64_t index)
{
    return ask(node, "record.receipt",
               PARAMS(param_number("index", index), param_number("position", 0)));
}

enum conclave_code node_tree_checkpoint(struct client_probe *probe,
                                        const struct known_cluster *cluster, struct known *known)
{
    ASSERT(cluster != NULL && known != NULL);
    struct scope scope = {.parent = NULL};
    struct source node = open_source(probe, &scope);
    node.is_stale = may_read_stale(probe);
    struct answer answer = ask_receipt(&node, GENESIS_INDEX);
    if (node.code == CONCLAVE_ARCHIVED) {
        /* A restored cluster may archive the genesis entry, but never the entry that restored
         * it. */
        uint64_t index = answer_u64(ask(&node, "cluster.get", NULL), "restored.index");
        if (node.code == CONCLAVE_OK) {
            answer = ask_receipt(&node, index);
        }
    }
    known_verify(known, cluster, slice_of_text(answer_text(answer, "receipt")));
    scope_clear(&scope);
    return node.code;
}

static bool read_proof(struct answer answer, struct merkle_hash *root, struct merkle_proof *proof)
{
    struct answer hashes = answer_at(answer, "hashes");
    bool valid = answer_count(hashes, "") <= MERKLE_PROOF_HASHES &&
                 convert_hex_parse(answer_text(answer, "root"), root->bytes, MERKLE_HASH_BYTES);
    for (proof->count = 0; valid && proof->count < answer_count(hashes, ""); proof->count++) {
        valid = convert_hex_parse(answer_text(answer_item(hashes, proof->count), ""),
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
    struct scope scope = {.parent = NULL};
    struct source node = open_source(probe, &scope);
    node.is_stale = may_read_stale(probe);
    struct merkle_hash root;
    struct merkle_proof proof;
    struct answer answer = ask(&node, "record.proof",
                               PARAMS(param_number("from", before->size), param_number("to", to)));
    enum conclave_code code = node.code;
    *continues = code == CONCLAVE_OK && read_proof(answer, &root, &proof) &&
                 merkle_verify_consistency(before->size, &before->root, to,
                                           is_signed ? &now->root : &root, &proof);
    scope_clear(&scope);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* NOT_FOUND: the tree is smaller */
}
