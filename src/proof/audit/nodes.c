/* See nodes.h. */
#include "proof/audit/nodes.h"

#include "common/auth/node_author.h"
#include "common/auth/statement.h"
#include "common/base/state_version.h"
#include "proof/audit/core.h"
#include "proof/audit/trustees.h"

#define RULES_WITH_NODE_KEYS 4u
#define INTERNAL_NODE_KEY    3u /* [3, node id, key, proof] */
#define STATEMENT_BYTES      256u

static bool is_key(const uint8_t stored[AUDIT_KEY_BYTES], struct slice key)
{
    return slice_equal(slice_of(stored, AUDIT_KEY_BYTES), key);
}

/* Returns false, and copies nothing, if the value is no key. */
static bool copy_key(uint8_t stored[AUDIT_KEY_BYTES], const msgpack_object *value)
{
    struct slice key = value_bytes(value);
    if (key.size == AUDIT_KEY_BYTES) {
        memcpy(stored, key.data, key.size);
    }
    return key.size == AUDIT_KEY_BYTES;
}

/* Checks the signature over a statement, and closes the statement. */
static enum conclave_code verify(struct buffer *statement, struct slice key, struct slice proof,
                                 bool *valid)
{
    enum conclave_code code = statement->status;
    *valid = code == CONCLAVE_OK && key.size == AUDIT_KEY_BYTES &&
             proof.size == AUTH_SIGNATURE_BYTES &&
             auth_verify(key.data, buffer_slice(statement), proof.data);
    buffer_close(statement);
    return code;
}

/* --- Nodes --- */

void audit_nodes_close(struct audit_nodes *nodes, struct paged *heap)
{
    paged_free(heap, nodes->all);
    *nodes = (struct audit_nodes){0};
}

static struct audit_node *find_id(const struct audit_nodes *nodes, uint64_t id)
{
    for (size_t i = 0; i < nodes->count; i++) {
        if (nodes->all[i].id == id) {
            return &nodes->all[i];
        }
    }
    return NULL;
}

static struct audit_node *find_key(const struct audit_nodes *nodes, struct slice key)
{
    for (size_t i = 0; i < nodes->count; i++) {
        if (nodes->all[i].has_key && is_key(nodes->all[i].key, key)) {
            return &nodes->all[i];
        }
    }
    return NULL;
}

static void set_peer(struct audit_node *node, const msgpack_object *value)
{
    struct slice peer = value_bytes(value);
    if (peer.size > 0 && peer.size < sizeof node->peer) {
        memcpy(node->peer, peer.data, peer.size);
        node->peer[peer.size] = '\0';
    }
}

/* Adds a node. Pointers to the other nodes become invalid. */
static enum conclave_code add(struct audit *audit, const struct audit_node *node)
{
    struct audit_nodes *nodes = &audit->nodes;
    struct audit_node *all =
        paged_resize(audit->people.heap, nodes->all, (nodes->count + 1) * sizeof *all);
    if (all == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    nodes->all = all;
    all[nodes->count++] = *node;
    return CONCLAVE_OK;
}

enum conclave_code audit_nodes_found(struct audit *audit, const msgpack_object *body)
{
    const msgpack_object *founders = value_get(body, "nodes");
    audit_nodes_close(&audit->nodes, audit->people.heap);
    for (uint32_t i = 0; i < value_count(founders); i++) {
        const msgpack_object *parts = value_item(founders, i);
        struct audit_node node = {.id = value_u64(value_item(parts, 0), 0), .started = true};
        set_peer(&node, value_item(parts, 1));
        node.has_key = copy_key(node.key, value_item(parts, 3));
        TRY(add(audit, &node));
    }
    return CONCLAVE_OK;
}

static enum conclave_code bring_key(struct audit *audit, const msgpack_object *items)
{
    const struct slice key = value_bytes(value_item(items, 2));
    struct audit_node *node = find_id(&audit->nodes, value_u64(value_item(items, 1), 0));
    if (node == NULL || node->removed || node->started ||
        find_key(&audit->nodes, key) != (node->has_key ? node : NULL)) {
        return CONCLAVE_OK;
    }
    struct buffer statement;
    buffer_init(&statement, STATEMENT_BYTES);
    signers_key_statement(&statement, audit->cluster_id, node->id);
    enum conclave_code code =
        verify(&statement, key, value_bytes(value_item(items, 3)), &node->started);
    if (node->started) {
        node->has_key = copy_key(node->key, value_item(items, 2));
    }
    return code;
}

enum conclave_code audit_nodes_internal(struct audit *audit, struct slice internal_command)
{
    struct codec_tree tree;
    enum conclave_code code = codec_parse(&tree, internal_command);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_OK;
    }
    if (audit->links.rules >= RULES_WITH_NODE_KEYS && value_count(&tree.root) == 4 &&
        value_u64(value_item(&tree.root, 0), 0) == INTERNAL_NODE_KEY) {
        code = bring_key(audit, &tree.root);
    }
    codec_tree_close(&tree);
    return code;
}

/* --- Commands of members --- */

static struct audit_token *find_token(struct audit_nodes *nodes, struct slice key)
{
    for (size_t i = 0; i < LIMIT_NODE_TOKENS; i++) {
        if (nodes->tokens[i].maker != NULL && is_key(nodes->tokens[i].key, key)) {
            return &nodes->tokens[i];
        }
    }
    return NULL;
}

static enum conclave_code invite(struct audit_case *command)
{
    struct audit_nodes *nodes = &command->audit->nodes;
    const uint64_t now_ms = command->audit->times.now_ms;
    struct audit_token token = {.maker = command->author,
                                .nodes_left = value_u64(case_field(command, "nodes"), 0),
                                .expires_ms = value_u64(case_field(command, "expires"), 0)};
    struct audit_token *place = NULL;
    for (size_t i = 0; i < LIMIT_NODE_TOKENS; i++) {
        struct audit_token *other = &nodes->tokens[i];
        if (other->maker == NULL || other->nodes_left == 0 || now_ms > other->expires_ms) {
            other->maker = NULL;
            place = other;
        }
    }
    if (place == NULL || !copy_key(token.key, case_field(command, "key")) ||
        token.nodes_left > LIMIT_NODE_TOKEN_NODES ||
        token.expires_ms > now_ms + LIMIT_NODE_TOKEN_MS) {
        return audit_fault_of(command, "a node.invite was accepted beyond the limits of tokens");
    }
    *place = token;
    return CONCLAVE_OK;
}

enum conclave_code audit_nodes_apply(struct audit_case *command)
{
    struct audit_nodes *nodes = &command->audit->nodes;
    const struct slice kind = command->envelope->kind;
    const bool adds = slice_is_text(kind, "node.add");
    if (audit_senders_of(kind) == AUDIT_SENDERS_NODE_KEY) {
        return audit_fault_of(command, "a command of a node was accepted from a member");
    }
    if (slice_is_text(kind, "node.invite")) {
        return invite(command);
    }
    struct audit_token *token = find_token(nodes, value_bytes(case_field(command, "key")));
    if (token != NULL && slice_is_text(kind, "node.uninvite")) {
        token->maker = NULL;
    }
    struct audit_node *named =
        find_id(nodes, value_u64(case_field(command, adds ? "replaces" : "id"), 0));
    if (named != NULL && (adds || slice_is_text(kind, "node.remove"))) {
        named->removed = true;
    } else if (named != NULL) {
        set_peer(named, case_field(command, "peer"));
    }
    bool keeps_author = command->audit->links.rules >= STATE_VERSION_5;
    struct audit_node node = {.id = value_u64(case_field(command, "id"), 0),
                              .admitted_by = keeps_author ? command->author : NULL};
    set_peer(&node, case_field(command, "peer"));
    TRY(adds ? add(command->audit, &node) : CONCLAVE_OK);
    audit_trustees_follow(command->audit);
    return CONCLAVE_OK;
}

/* --- Commands of nodes and tokens --- */

static uint64_t next_id(const struct audit_nodes *nodes)
{
    uint64_t highest = 0;
    uint64_t lowest_free = 1;
    for (size_t i = 0; i < nodes->count; i++) {
        highest = nodes->all[i].id > highest ? nodes->all[i].id : highest;
    }
    if (highest < UINT32_MAX) {
        return highest + 1;
    }
    while (find_id(nodes, lowest_free) != NULL) {
        lowest_free++;
    }
    return lowest_free;
}

/* Returns the present node that a join by a token replaces, or NULL. */
static struct audit_node *find_replaced(const struct audit_case *command)
{
    const struct audit_nodes *nodes = &command->audit->nodes;
    const uint64_t id = value_u64(case_field(command, "replaces"), 0);
    for (size_t i = 0; i < nodes->count; i++) {
        struct audit_node *node = &nodes->all[i];
        if (!node->removed &&
            (id != 0 ? node->id == id : value_is(case_field(command, "peer"), node->peer))) {
            return node;
        }
    }
    return NULL;
}

static enum conclave_code use_token(struct audit_case *command, const struct audit_node *old,
                                    struct audit_node *node)
{
    struct audit *audit = command->audit;
    const struct slice by = value_bytes(case_field(command, "by"));
    struct audit_token *token = find_token(&audit->nodes, by);
    const bool tries_again = old != NULL && old->has_joined && !old->started &&
                             is_key(old->joined_by, by) && old->renewals < LIMIT_NODE_RENEWALS;
    if (token == NULL || audit->times.now_ms > token->expires_ms ||
        (token->nodes_left == 0 && !tries_again) || !audit_may_sign(audit, token->maker)) {
        return audit_fault_of(command, "a node.join was accepted that no open token had signed");
    }
    token->nodes_left -= tries_again ? 0 : 1;
    node->renewals = tries_again ? old->renewals + 1 : 0;
    node->admitted_by = token->maker;
    const struct audit_notice notice = {
        .kind = "act", .by = token->maker->id, .command = command->envelope->kind};
    return audit->constitution.file != NULL ? audit_expect_notice(audit, notice) : CONCLAVE_OK;
}

static enum conclave_code succeed(const struct audit_case *command, const struct audit_node *signer,
                                  struct audit_node *node)
{
    node->renewals = signer->renewals + 1;
    node->admitted_by = signer->admitted_by;
    return signer->removed || signer->renewals >= LIMIT_NODE_RENEWALS ||
                   value_u64(case_field(command, "replaces"), signer->id) != signer->id
               ? audit_fault_of(command, "a node.join was accepted from a node that could not "
                                         "name this successor")
               : CONCLAVE_OK;
}

static enum conclave_code check_new_key(const struct audit_case *command,
                                        const struct audit_node *node)
{
    const struct slice key = value_bytes(case_field(command, "key"));
    struct buffer statement;
    bool proven;
    buffer_init(&statement, STATEMENT_BYTES);
    statement_new_key(&statement, command->audit->cluster_id, slice_of_text(NODE_AUTHOR),
                      node->key);
    TRY(verify(&statement, key, value_bytes(case_field(command, "proof")), &proven));
    return !proven || find_key(&command->audit->nodes, key) != NULL
               ? audit_fault_of(command, "a node.join was accepted whose key was not proven, or "
                                         "not new")
               : CONCLAVE_OK;
}

static enum conclave_code join(struct audit_case *command, struct audit_node *signer)
{
    const struct audit_nodes *nodes = &command->audit->nodes;
    const struct audit_node *holder = find_key(nodes, value_bytes(case_field(command, "key")));
    if (holder != NULL && !holder->removed && holder->has_joined &&
        is_key(holder->joined_by, value_bytes(case_field(command, "by")))) {
        return CONCLAVE_OK; /* a repeated join changes nothing */
    }
    struct audit_node node = {.id = next_id(nodes)};
    struct audit_node *old = signer != NULL ? signer : find_replaced(command);
    node.has_key = copy_key(node.key, case_field(command, "key"));
    node.has_joined = copy_key(node.joined_by, case_field(command, "by"));
    set_peer(&node, case_field(command, "peer"));
    TRY(signer != NULL ? succeed(command, signer, &node) : use_token(command, old, &node));
    TRY(check_new_key(command, &node));
    if (old != NULL) {
        old->removed = true;
    }
    TRY(add(command->audit, &node));
    audit_trustees_follow(command->audit);
    return CONCLAVE_OK;
}

enum conclave_code audit_nodes_apply_own(struct audit_case *command)
{
    struct audit_node *signer =
        find_key(&command->audit->nodes, value_bytes(case_field(command, "by")));
    if (slice_is_text(command->envelope->kind, "node.join")) {
        return join(command, signer);
    }
    if (signer == NULL || signer->removed) {
        return audit_fault_of(command,
                              "a node.announce was accepted that no present node had signed");
    }
    set_peer(signer, case_field(command, "peer"));
    if (case_field(command, "trustee") != NULL) {
        signer->has_trustee = copy_key(signer->trustee, case_field(command, "trustee"));
    }
    return audit_trustees_announced(command->audit, signer);
}
