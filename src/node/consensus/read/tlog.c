/* Answers the queries record.checkpoint, record.signers, record.proof, record.leaves and
 * record.receipt. */
#include "node/consensus/read/tlog.h"

#include <inttypes.h>
#include <msgpack.h>
#include <stddef.h>

#include "common/auth/auth.h"
#include "common/base/memory.h"
#include "common/base/numbers.h"
#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "node/consensus/core.h"
#include "node/consensus/raft/configuration.h"
#include "governance/cluster/signers.h"
#include "governance/machine.h"
#include "governance/text/withheld.h"
#include "proof/tlog/receipt.h"

#define LEAVES_DEFAULT 100u

static void write_hash(struct buffer *answer, const char *name, const struct merkle_hash *hash)
{
    codec_write_text(answer, name);
    codec_write_bytes(answer, slice_of(hash->bytes, MERKLE_HASH_BYTES));
}

/* --- record.checkpoint --- */

struct no_params {
    const msgpack_object *ignored;
};

static const struct codec_field no_fields[] = {
    {"stale", CODEC_ANY, false, offsetof(struct no_params, ignored), 0, 0},
    {"timeout_ms", CODEC_ANY, false, offsetof(struct no_params, ignored), 0, 0},
};

static enum conclave_code answer_checkpoint(struct replica *replica,
                                            struct kv_transaction *transaction,
                                            const msgpack_object *params, struct buffer *answer,
                                            struct codec_error *error)
{
    struct no_params ignored;
    const struct checkpoints *checkpoints = &replica->checkpoints;
    const struct signing_links *links = &replica->signing.links;
    TRY(codec_decode_map(params, no_fields, COUNT_OF(no_fields), true, &ignored, error));
    struct merkle_hash root;
    merkle_root(&replica->tree, &root);
    bool final = checkpoints->final.size > 0;
    if (final) {
        enum conclave_code rv = signing_find_links(replica, transaction);
        if (rv != CONCLAVE_OK && rv != CONCLAVE_NOT_FINAL) {
            return rv;
        }
        final = rv == CONCLAVE_OK; /* without its links no client could verify the checkpoint */
    }
    struct codec_map map = codec_map_begin(answer);
    codec_pair_u64(answer, "index", replica->state.applied_index);
    codec_pair_u64(answer, "size", replica->tree.size);
    write_hash(answer, "root", &root);
    codec_pair_u64(answer, "final", final ? checkpoints->final.size : 0);
    codec_write_text(answer, "note");
    if (final) {
        codec_write_string(answer, buffer_slice(&checkpoints->final_note));
    } else {
        codec_write_nil(answer);
    }
    if (final && links->count > 0) {
        codec_write_text(answer, "links");
        codec_write_array(answer, links->count);
        codec_write_raw(answer, buffer_slice(&links->packed));
    }
    codec_map_end(map);
    return answer->status;
}

/* --- record.signers --- */

static void write_signers(struct buffer *answer, const char *name, const struct signer_set *set,
                          const struct replica *replica)
{
    codec_write_text(answer, name);
    codec_write_array(answer, set->count);
    for (unsigned i = 0; i < set->count; i++) {
        uint64_t node_id = set->nodes[i].node_id;
        codec_write_array(answer, 3);
        codec_write_u64(answer, node_id);
        codec_write_bytes(answer, slice_of(set->nodes[i].key, sizeof set->nodes[i].key));
        codec_write_bool(answer, configuration_find(&replica->raft.configuration, node_id) != NULL);
    }
}

static enum conclave_code answer_signers(const struct replica *replica,
                                         struct kv_transaction *transaction,
                                         const msgpack_object *params, struct buffer *answer,
                                         struct codec_error *error)
{
    struct no_params ignored;
    struct signer_set in_force;
    struct signer_set wanted;
    TRY(codec_decode_map(params, no_fields, COUNT_OF(no_fields), true, &ignored, error));
    TRY(signers_load(transaction, &in_force));
    TRY(signers_wanted(transaction, &wanted));
    struct codec_map map = codec_map_begin(answer);
    codec_pair_u64(answer, "index", replica->state.applied_index);
    codec_pair_u64(answer, "rules", replica->state_version);
    codec_pair_u64(answer, "number", in_force.number);
    write_signers(answer, "nodes", &in_force, replica);
    codec_pair_u64(answer, "needed", signers_majority(&in_force));
    codec_write_text(answer, "same");
    codec_write_bool(answer, signers_equal(&in_force, &wanted));
    write_signers(answer, "next", &wanted, replica);
    codec_map_end(map);
    return answer->status;
}

/* --- record.proof --- */

struct proof_params {
    uint64_t leaf, from, to;
    const msgpack_object *ignored;
};

static const struct codec_field proof_fields[] = {
    {"leaf", CODEC_U64, false, offsetof(struct proof_params, leaf), 0, 0},
    {"from", CODEC_U64, false, offsetof(struct proof_params, from), 1, 0},
    {"to", CODEC_U64, false, offsetof(struct proof_params, to), 1, 0},
    {"stale", CODEC_ANY, false, offsetof(struct proof_params, ignored), 0, 0},
    {"timeout_ms", CODEC_ANY, false, offsetof(struct proof_params, ignored), 0, 0},
};

static void write_proof(struct buffer *answer, const struct merkle_proof *proof)
{
    codec_write_text(answer, "hashes");
    codec_write_array(answer, proof->count);
    for (unsigned i = 0; i < proof->count; i++) {
        codec_write_bytes(answer, slice_of(proof->hashes[i].bytes, MERKLE_HASH_BYTES));
    }
}

static enum conclave_code check_proof(const struct replica *replica, struct proof_params *params,
                                      struct codec_error *error)
{
    bool inclusion = params->leaf != UINT64_MAX;
    if (inclusion == (params->from != 0)) {
        codec_error_set(error, "one of \"leaf\" (inclusion) and \"from\" (consistency) is needed");
        return CONCLAVE_BAD_REQUEST;
    }
    if (params->to == 0) {
        params->to = replica->checkpoints.final.size;
    }
    if (params->to > replica->tree.size) {
        codec_error_set(error, "the tree has %" PRIu64 " leaves, not %" PRIu64, replica->tree.size,
                        params->to);
        return CONCLAVE_NOT_FOUND;
    }
    if (inclusion ? params->leaf >= params->to : params->from > params->to) {
        codec_error_set(error, "a tree of %" PRIu64 " leaves does not reach %" PRIu64, params->to,
                        inclusion ? params->leaf : params->from);
        return CONCLAVE_NOT_FOUND;
    }
    return CONCLAVE_OK;
}

static enum conclave_code answer_proof(struct replica *replica, struct kv_transaction *transaction,
                                       const msgpack_object *object, struct buffer *answer,
                                       struct codec_error *error)
{
    struct proof_params params = {.leaf = UINT64_MAX};
    struct merkle_reader reader = tree_reader(transaction);
    struct merkle_proof proof;
    struct merkle_hash from_root;
    struct merkle_hash root;
    TRY(codec_decode_map(object, proof_fields, COUNT_OF(proof_fields), true, &params, error));
    TRY(check_proof(replica, &params, error));
    bool inclusion = params.leaf != UINT64_MAX;
    TRY(inclusion ? merkle_prove_inclusion(&reader, params.leaf, params.to, &proof)
                  : merkle_prove_consistency(&reader, params.from, params.to, &proof));
    TRY(merkle_root_at(&reader, params.to, &root));
    if (!inclusion) {
        TRY(merkle_root_at(&reader, params.from, &from_root));
    }
    struct codec_map map = codec_map_begin(answer);
    codec_pair_u64(answer, "index", replica->state.applied_index);
    if (inclusion) {
        codec_pair_u64(answer, "leaf", params.leaf);
    } else {
        codec_pair_u64(answer, "from", params.from);
        write_hash(answer, "from_root", &from_root);
    }
    codec_pair_u64(answer, "to", params.to);
    write_hash(answer, "root", &root);
    write_proof(answer, &proof);
    codec_map_end(map);
    return answer->status;
}

/* --- record.leaves --- */

struct leaves_params {
    uint64_t from, limit;
    const msgpack_object *ignored;
};

static const struct codec_field leaves_fields[] = {
    {"from", CODEC_U64, true, offsetof(struct leaves_params, from), 0, 0},
    {"limit", CODEC_U64, false, offsetof(struct leaves_params, limit), 1, LIMIT_PAGE_ITEMS},
    {"stale", CODEC_ANY, false, offsetof(struct leaves_params, ignored), 0, 0},
    {"timeout_ms", CODEC_ANY, false, offsetof(struct leaves_params, ignored), 0, 0},
};

struct leaves_page {
    struct buffer items;
    uint32_t count;
};

/* Adds a leaf to the page. Returns TOO_LARGE to end the page before a leaf that would exceed its
 * limit. */
static enum conclave_code page_leaf(void *context, const struct tlog_leaf *leaf)
{
    struct leaves_page *page = context;
    if (page->count > 0 && page->items.size + leaf->bytes.size > LIMIT_PAGE_BYTES) {
        return CONCLAVE_TOO_LARGE;
    }
    codec_write_bytes(&page->items, leaf->bytes);
    page->count++;
    return page->items.status;
}

static enum conclave_code answer_leaves(struct replica *replica, struct kv_transaction *transaction,
                                        const msgpack_object *object, struct buffer *answer,
                                        struct codec_error *error)
{
    struct leaves_params params = {.limit = LEAVES_DEFAULT};
    struct leaves_page page = {0};
    TRY(codec_decode_map(object, leaves_fields, COUNT_OF(leaves_fields), true, &params, error));
    buffer_init(&page.items, LIMIT_FRAME_BYTES);
    uint64_t size = replica->tree.size;
    enum conclave_code rv = CONCLAVE_OK;
    while (rv == CONCLAVE_OK && page.count < params.limit && params.from < size &&
           page.count < size - params.from) {
        uint64_t count;
        rv = tlog_read_leaves(replica, transaction, params.from + page.count,
                              params.limit - page.count, page_leaf, &page, &count);
    }
    if (rv == CONCLAVE_TOO_LARGE && page.items.status == CONCLAVE_OK) {
        rv = CONCLAVE_OK; /* the page is full */
    }
    if (rv == CONCLAVE_OK) {
        struct codec_map map = codec_map_begin(answer);
        codec_pair_u64(answer, "index", replica->state.applied_index);
        codec_write_text(answer, "items");
        codec_write_array(answer, page.count);
        if (page.count > 0) {
            codec_write_raw(answer, buffer_slice(&page.items));
        }
        codec_write_text(answer, "more");
        codec_write_bool(answer, params.from < size && page.count < size - params.from);
        codec_pair_u64(answer, "size", size);
        codec_map_end(map);
        rv = answer->status;
    }
    buffer_close(&page.items);
    return rv;
}

/* --- record.receipt --- */

struct receipt_params {
    struct slice poll, member, author, nonce;
    uint64_t index, position;
    const msgpack_object *ignored;
};

static const struct codec_field receipt_fields[] = {
    {"poll", CODEC_STRING, false, offsetof(struct receipt_params, poll), 1, LIMIT_ID_BYTES},
    {"member", CODEC_STRING, false, offsetof(struct receipt_params, member), 1, LIMIT_ID_BYTES},
    {"author", CODEC_STRING, false, offsetof(struct receipt_params, author), 1, LIMIT_ID_BYTES},
    {"nonce", CODEC_BYTES, false, offsetof(struct receipt_params, nonce), ENVELOPE_NONCE_BYTES,
     ENVELOPE_NONCE_BYTES},
    {"index", CODEC_U64, false, offsetof(struct receipt_params, index), 1, 0},
    {"position", CODEC_U64, false, offsetof(struct receipt_params, position), 0, 0},
    {"stale", CODEC_ANY, false, offsetof(struct receipt_params, ignored), 0, 0},
    {"timeout_ms", CODEC_ANY, false, offsetof(struct receipt_params, ignored), 0, 0},
};

/* Queries the state machine. `params` are packed parameters; `tree` is parsed from `answer` and
 * points into it. After success the caller closes the tree. */
static enum conclave_code ask_model(struct replica *replica, struct kv_transaction *transaction,
                                    const char *method, const struct buffer *params,
                                    struct buffer *answer, struct codec_tree *tree,
                                    struct codec_error *error)
{
    struct codec_tree question;
    TRY(params->status);
    TRY(codec_parse(&question, buffer_slice(params)));
    enum conclave_code rv = machine_query(
        transaction, NULL, slice_of_text(method), &question.root, replica->state.applied_index,
        slice_of(replica->state.digest, sizeof replica->state.digest), answer, error);
    codec_tree_close(&question);
    return rv == CONCLAVE_OK ? codec_parse(tree, buffer_slice(answer)) : rv;
}

struct place {
    uint64_t index, position;
};

static const struct codec_field place_fields[] = {
    {"index", CODEC_U64, true, offsetof(struct place, index), 0, 0},
    {"position", CODEC_U64, true, offsetof(struct place, position), 0, 0},
};

static enum conclave_code place_of_ballot(struct replica *replica,
                                          struct kv_transaction *transaction,
                                          const struct receipt_params *params, struct place *place,
                                          struct codec_error *error)
{
    struct buffer question;
    struct buffer answer;
    struct codec_tree tree;
    buffer_init(&question, 1024);
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    struct codec_map map = codec_map_begin(&question);
    codec_write_text(&question, "poll");
    codec_write_string(&question, params->poll);
    codec_write_text(&question, "member");
    codec_write_string(&question, params->member);
    codec_map_end(map);
    enum conclave_code rv =
        ask_model(replica, transaction, "ballot.get", &question, &answer, &tree, error);
    if (rv == CONCLAVE_OK) {
        /* In a second round, the member's latest ballot is the sealed revision. */
        static const struct codec_field revision = {"revision", CODEC_MAP, false, 0, 0, 0};
        const msgpack_object *latest = &tree.root;
        rv = codec_decode_map(&tree.root, &revision, 1, false, &latest, error);
        rv = rv == CONCLAVE_OK ? codec_decode_map(latest, place_fields, 2, false, place, error)
                               : rv;
        codec_tree_close(&tree);
    }
    buffer_close(&question);
    buffer_close(&answer);
    return rv;
}

/* An entry of the table of replies. `reply` is NULL if the table does not have the command. */
struct request_answer {
    struct slice state;
    const msgpack_object *reply;
};

static const struct codec_field request_fields[] = {
    {"state", CODEC_STRING, true, offsetof(struct request_answer, state), 0, 0},
    {"reply", CODEC_MAP, false, offsetof(struct request_answer, reply), 0, 0},
};

/* Finds the command that an author sent with this nonce, in the table of replies. */
static enum conclave_code place_of_request(struct replica *replica,
                                           struct kv_transaction *transaction,
                                           const struct receipt_params *params, struct place *place,
                                           struct codec_error *error)
{
    struct buffer question;
    struct buffer answer;
    struct codec_tree tree;
    struct request_answer request = {0};
    buffer_init(&question, 1024);
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    struct codec_map map = codec_map_begin(&question);
    codec_write_text(&question, "author");
    codec_write_string(&question, params->author);
    codec_write_text(&question, "nonce");
    codec_write_bytes(&question, params->nonce);
    codec_map_end(map);
    enum conclave_code rv =
        ask_model(replica, transaction, "request", &question, &answer, &tree, error);
    if (rv == CONCLAVE_OK) {
        rv = codec_decode_map(&tree.root, request_fields, 2, false, &request, error);
        if (rv == CONCLAVE_OK && request.reply != NULL) {
            rv = codec_decode_map(request.reply, place_fields, 2, false, place, error);
        } else if (rv == CONCLAVE_OK) {
            codec_error_set(error, "the table of replies has no such command (it goes back a day "
                                   "and an hour): name its index and position, or its poll and "
                                   "member");
            rv = CONCLAVE_NOT_FOUND;
        }
        codec_tree_close(&tree);
    }
    buffer_close(&question);
    buffer_close(&answer);
    return rv;
}

static enum conclave_code find_place(struct replica *replica, struct kv_transaction *transaction,
                                     const struct receipt_params *params, struct place *place,
                                     struct codec_error *error)
{
    bool by_ballot = params->poll.size > 0 && params->member.size > 0;
    bool by_request = params->author.size > 0 && params->nonce.size > 0;
    bool by_place = params->index > 0;
    bool half = (params->poll.size > 0) != (params->member.size > 0) ||
                (params->author.size > 0) != (params->nonce.size > 0) ||
                (params->index == 0 && params->position != UINT64_MAX);
    if (half || by_ballot + by_request + by_place != 1) {
        codec_error_set(error, "name the command by \"poll\" and \"member\", \"index\" and "
                               "\"position\", or \"author\" and \"nonce\"");
        return CONCLAVE_BAD_REQUEST;
    }
    if (by_ballot) {
        return place_of_ballot(replica, transaction, params, place, error);
    }
    if (by_request) {
        return place_of_request(replica, transaction, params, place, error);
    }
    *place = (struct place){.index = params->index, .position = params->position};
    return CONCLAVE_OK;
}

enum conclave_code tlog_locate(struct replica *replica, struct kv_transaction *transaction,
                               const msgpack_object *object, uint64_t *number,
                               struct codec_error *error)
{
    struct receipt_params params = {.position = UINT64_MAX};
    struct place place;
    struct tree_entry entry;
    TRY(codec_decode_map(object, receipt_fields, COUNT_OF(receipt_fields), true, &params, error));
    TRY(find_place(replica, transaction, &params, &place, error));
    enum conclave_code rv = tree_entry_of_index(transaction, place.index, &entry);
    if (place.position == UINT64_MAX) { /* the first leaf, which is the closing if there is one */
        if (rv == CONCLAVE_OK) {
            *number = entry.first;
            return CONCLAVE_OK;
        }
        place.position = 0;
    }
    if (rv == CONCLAVE_NOT_FOUND || (rv == CONCLAVE_OK && place.position >= entry.command_count)) {
        codec_error_set(error, "the log has no command at index %" PRIu64 ", position %" PRIu64,
                        place.index, place.position);
        return CONCLAVE_NOT_FOUND;
    }
    *number = entry.first + entry.lead_count + place.position;
    return rv;
}

/* The data from which a receipt is built. */
struct receipt_making {
    struct replica *replica;
    struct kv_transaction *transaction;
    struct receipt receipt;
    struct buffer reply;
    struct buffer *text;
    struct codec_error *error;
};

/* Adds the reply, if the table of replies still has the one whose hash is in the leaf. */
static enum conclave_code add_reply(struct receipt_making *making, const struct tlog_leaf *leaf)
{
    struct envelope envelope;
    struct leaf decoded;
    uint8_t digest[LEAF_DIGEST_BYTES];
    enum conclave_code rv = envelope_decode(&envelope, leaf->command, making->error);
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_OK;
    }
    rv = machine_reply(making->transaction, envelope.author, envelope.nonce, envelope.bytes,
                       &making->reply);
    envelope_close(&envelope);
    if (rv == CONCLAVE_OK || rv == CONCLAVE_NOT_FOUND) {
        rv = leaf_decode(&decoded, leaf->bytes);
    }
    if (rv != CONCLAVE_OK) {
        return rv;
    }
    auth_sha256(buffer_slice(&making->reply), digest);
    if (making->reply.size > 0 && slice_equal(decoded.reply, slice_of(digest, sizeof digest))) {
        making->receipt.reply = buffer_slice(&making->reply);
    }
    leaf_close(&decoded);
    return CONCLAVE_OK;
}

/* Finds the withholding because of which a receipt proves only the leaf, without command and reply.
 * Leaves `withholding` unchanged if nothing is withheld. */
static enum conclave_code find_withheld(const struct receipt_making *making,
                                        const struct tlog_leaf *leaf, uint32_t *withholding)
{
    struct leaf decoded;
    if (!making->replica->times.withholds) {
        return CONCLAVE_OK;
    }
    TRY(leaf_decode(&decoded, leaf->bytes));
    enum conclave_code rv = withheld_from_command(
        making->transaction, leaf->command, slice_is_text(decoded.code, "ok"), withholding, NULL);
    leaf_close(&decoded);
    return rv;
}

static enum conclave_code make_receipt(void *context, const struct tlog_leaf *leaf)
{
    struct receipt_making *making = context;
    struct receipt *receipt = &making->receipt;
    uint32_t withholding = 0;
    receipt->leaf = leaf->bytes;
    TRY(find_withheld(making, leaf, &withholding));
    if (withholding == 0) {
        if (leaf->command.size <= RECEIPT_COMMAND_BYTES_MAX) {
            receipt->command = leaf->command;
        }
        TRY(add_reply(making, leaf));
    }
    receipt_write(making->text, receipt);
    return making->text->status;
}

static enum conclave_code answer_receipt(struct replica *replica,
                                         struct kv_transaction *transaction,
                                         const msgpack_object *params, struct buffer *answer,
                                         struct codec_error *error)
{
    const struct checkpoints *checkpoints = &replica->checkpoints;
    struct merkle_reader reader = tree_reader(transaction);
    struct buffer text;
    struct receipt_making making = {
        .replica = replica, .transaction = transaction, .text = &text, .error = error};
    uint64_t count;
    making.receipt.genesis = buffer_slice(&checkpoints->genesis);
    making.receipt.checkpoint = buffer_slice(&checkpoints->final_note);
    TRY(tlog_locate(replica, transaction, params, &making.receipt.number, error));
    uint64_t number = making.receipt.number;
    if (number >= checkpoints->final.size || checkpoints->final.size > replica->tree.size) {
        codec_error_set(error,
                        "the command is leaf %" PRIu64 ", and the newest final checkpoint known "
                        "here has %" PRIu64 " leaves: ask again soon",
                        number, checkpoints->final.size);
        return CONCLAVE_NOT_FINAL;
    }
    TRY(signing_find_links(replica, transaction));
    making.receipt.link_count = replica->signing.links.count;
    making.receipt.links = buffer_slice(&replica->signing.links.packed);
    buffer_init(&text, RECEIPT_BYTES_MAX);
    buffer_init(&making.reply, LIMIT_ANSWER_BYTES);
    enum conclave_code rv =
        merkle_prove_inclusion(&reader, number, checkpoints->final.size, &making.receipt.proof);
    if (rv == CONCLAVE_OK) {
        rv = tlog_read_leaves(replica, transaction, number, 1, make_receipt, &making, &count);
    }
    if (rv == CONCLAVE_OK) {
        struct codec_map map = codec_map_begin(answer);
        codec_pair_u64(answer, "index", replica->state.applied_index);
        codec_pair_u64(answer, "leaf", number);
        codec_pair_u64(answer, "size", checkpoints->final.size);
        codec_write_text(answer, "receipt");
        codec_write_string(answer, buffer_slice(&text));
        codec_map_end(map);
        rv = answer->status;
    }
    buffer_close(&making.reply);
    buffer_close(&text);
    return rv;
}

/* --- Public functions --- */

bool tlog_is_query(struct slice method)
{
    static const char prefix[] = "record.";
    return method.size > sizeof prefix - 1 && memcmp(method.data, prefix, sizeof prefix - 1) == 0;
}

enum conclave_code tlog_query(struct replica *replica, struct kv_transaction *transaction,
                              struct slice method, const msgpack_object *params,
                              struct buffer *answer, struct codec_error *error)
{
    if (slice_is_text(method, "record.checkpoint")) {
        return answer_checkpoint(replica, transaction, params, answer, error);
    }
    if (slice_is_text(method, "record.signers")) {
        return answer_signers(replica, transaction, params, answer, error);
    }
    if (slice_is_text(method, "record.proof")) {
        return answer_proof(replica, transaction, params, answer, error);
    }
    if (slice_is_text(method, "record.leaves")) {
        return answer_leaves(replica, transaction, params, answer, error);
    }
    if (slice_is_text(method, "record.receipt")) {
        return answer_receipt(replica, transaction, params, answer, error);
    }
    return CONCLAVE_UNKNOWN_METHOD;
}

enum conclave_code replica_await_receipt(struct replica *replica, const msgpack_object *params,
                                         uint64_t token, uint64_t timeout_ms,
                                         struct codec_error *error)
{
    ASSERT(replica != NULL && params != NULL && error != NULL);
    struct kv_transaction *transaction;
    uint64_t number;
    error->text[0] = 0;
    TRY(kv_begin(replica->config.kv, false, &transaction));
    enum conclave_code rv = tlog_locate(replica, transaction, params, &number, error);
    kv_abort(transaction);
    return rv == CONCLAVE_OK ? replica_await_final(replica, number + 1, token, timeout_ms) : rv;
}
