/* See fitting_nodes.h. */
#include "generator/fitting_nodes.h"

#include "common/auth/node_author.h"
#include "common/auth/statement.h"
#include "generator/fitting.h"
#include "generator/queries.h"
#include "support/actors.h"

static bool append_key(struct buffer *text, const struct auth_key *key)
{
    if (key != NULL) {
        buffer_append(text, key->public_key, AUTH_PUBLIC_KEY_BYTES);
    }
    return key != NULL;
}

/* Returns the key of a node that has not come by node.join, or NULL. */
static const struct auth_key *usual_key(uint64_t node_id)
{
    static struct auth_key keys[LIMIT_NODES + 1];
    if (node_id == 0 || node_id > LIMIT_NODES) {
        return NULL;
    }
    actor_node_key(&keys[node_id], node_id);
    return &keys[node_id];
}

/* Returns the key of one item of node.list or node.tokens, or NULL. */
static const struct auth_key *pick_key(struct draft *draft, const char *method)
{
    const struct people *people = &draft->history->people;
    struct query_answer answer;
    const msgpack_object *items =
        value_get(queries_get(draft->history, method, NULL, &answer), "items");
    const uint64_t number = sim_random_next(&draft->random);
    const uint32_t count = value_count(items);
    const msgpack_object *item = count == 0 ? NULL : value_item(items, (uint32_t)(number % count));
    const struct auth_key *key = usual_key(value_u64(value_get(item, "id"), 0));
    for (uint32_t i = 0; i < people->key_count; i++) {
        if (slice_equal(value_bytes(value_get(item, "key")),
                        slice_of(people->keys[i].public_key, AUTH_PUBLIC_KEY_BYTES))) {
            key = &people->keys[i];
        }
    }
    queries_close(&answer);
    return key;
}

static bool append_signer(struct draft *draft, struct buffer *text)
{
    static const struct person node = {.id = NODE_AUTHOR};
    const bool by_token = chance(&draft->random, same(draft->owner, "node.join") ? 75 : 5);
    const struct auth_key *key = pick_key(draft, by_token ? "node.tokens" : "node.list");
    draft->signer = key != NULL ? key : draft->signer;
    draft->author = chance(&draft->random, 95) ? &node : draft->author;
    return append_key(text, draft->signer);
}

static bool append_new_key(struct draft *draft, struct buffer *text)
{
    draft->new_key = chance(&draft->random, 10) ? pick_key(draft, "node.list") : NULL;
    if (draft->new_key == NULL) {
        draft->new_key = people_new_key(draft->history, draft->key_count++);
    }
    return append_key(text, draft->new_key);
}

static bool append_proof(const struct draft *draft, struct buffer *bytes)
{
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    const struct auth_key *key = draft->new_key == NULL ? draft->signer : draft->new_key;
    statement_new_key(bytes, draft->history->cluster_id, slice_of_text(NODE_AUTHOR),
                      key->public_key);
    auth_sign(key, buffer_slice(bytes), proof);
    buffer_clear(bytes);
    buffer_append(bytes, proof, sizeof proof);
    return true;
}

/* Appends a site, or another setting of the hosts. There are few sites, so that some come back. */
static bool append_setting(struct draft *draft, const char *name, struct buffer *text)
{
    static const char *const values[][2] = {{"acme", "it@example.org"},
                                            {"acme_server", "https://acme.example.org/directory"},
                                            {"proxies", "10.0.0.0/8,::1"},
                                            {"mail_relay", "smtps://smtp.example.org:465"},
                                            {"mail_from", "vote@bücher.example"},
                                            {"mail_reply_to", "board@example.org"},
                                            {"mail_zone", "Europe/Berlin"},
                                            {"mail_texts", "yes"},
                                            {"mail_defaults", "all"},
                                            {"privacy", "https://example.org/?page_id=3"}};
    const bool removes = chance(&draft->random, 30);
    if (same(name, "forget_site") || (same(name, "site") && !removes)) {
        fitting_append(text, "https://vote%u.example.org",
                       (unsigned)sim_random_below(&draft->random, 6));
        return true;
    }
    for (size_t i = 0; i < sizeof values / sizeof *values; i++) {
        if (same(name, values[i][0])) {
            fitting_append(text, "%s", removes ? "" : values[i][1]);
            return true;
        }
    }
    return same(name, "site");
}

bool nodes_slice(struct draft *draft, const struct schema_field *field, struct buffer *text)
{
    const char *kind = draft->owner;
    const bool is_own = same(kind, "node.join") || same(kind, "node.announce");
    if (same(kind, "cluster.describe")) {
        return append_setting(draft, field->name, text);
    }
    if (same(field->name, "key") && same(kind, "node.uninvite")) {
        return append_key(text, pick_key(draft, "node.tokens"));
    }
    if (same(field->name, "key") && (is_own || same(kind, "node.invite"))) {
        return append_new_key(draft, text);
    }
    if (!is_own) {
        return false;
    }
    if (same(field->name, "peer")) { /* few addresses, so that joins replace nodes */
        fitting_append(text, "127.0.0.1:%u", 7101 + (unsigned)sim_random_below(&draft->random, 9));
        return true;
    }
    if (same(field->name, "reader") || same(field->name, "trustee")) {
        return chance(&draft->random, 20) ||
               append_key(text, people_new_key(draft->history, draft->key_count++));
    }
    return same(field->name, "by") ? append_signer(draft, text)
                                   : same(field->name, "proof") && append_proof(draft, text);
}
