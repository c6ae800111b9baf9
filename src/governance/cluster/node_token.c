/* The commands node.invite and node.uninvite, and the query node.tokens. See node_token.h. */
#include "governance/cluster/node_token.h"

#include "common/schema/node.h"
#include "governance/group/power.h"
#include "governance/notice/notice.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/state/query.h"

#define NODE_TOKEN_VERSION 1u

#define NODE_TOKEN_RECORD(FIELD) \
    FIELD(BYTES, key)            \
    FIELD(U32, maker)            \
    FIELD(U32, nodes_left)       \
    FIELD(U64, expires_ms)
RECORD_FUNCTIONS(node_token, NODE_TOKEN_RECORD)

struct node_tokens {
    uint32_t count;
    struct node_token items[LIMIT_NODE_TOKENS];
};

enum token_state {
    TOKEN_OPEN,
    TOKEN_EXPIRED,
    TOKEN_POWERLESS,
    TOKEN_USED_UP
};

static const char *const STATE_NAMES[] = {"open", "expired", "powerless", "used_up"};

/* --- Records --- */

static void key_of_token(struct key *key, const uint8_t public_key[NODE_KEY_BYTES])
{
    key_of_id(key, KEY_NODE_TOKEN, slice_of(public_key, NODE_KEY_BYTES));
}

static enum conclave_code find(struct machine_context *context,
                               const uint8_t public_key[NODE_KEY_BYTES], struct node_token *token)
{
    struct key key;
    struct slice value;
    key_of_token(&key, public_key);
    enum conclave_code code = store_get(context->transaction, &key, &value);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_TOKEN_UNKNOWN);
    }
    return code == CONCLAVE_OK ? node_token_unpack(value, NODE_TOKEN_VERSION, token) : code;
}

static enum conclave_code load_all(struct kv_transaction *transaction, struct node_tokens *tokens)
{
    struct key prefix;
    struct scan scan;
    struct slice value;
    enum conclave_code code;
    tokens->count = 0;
    key_begin(&prefix, KEY_NODE_TOKEN);
    scan_begin(&scan, &prefix);
    while ((code = scan_next(transaction, &scan, NULL, &value)) == CONCLAVE_OK) {
        if (tokens->count == LIMIT_NODE_TOKENS ||
            node_token_unpack(value, NODE_TOKEN_VERSION, &tokens->items[tokens->count++]) !=
                CONCLAVE_OK) {
            return CONCLAVE_CORRUPT;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code save(struct machine_context *context, const struct node_token *token)
{
    struct key key;
    struct buffer *record = record_begin(context, NODE_TOKEN_VERSION);
    node_token_encode(record, token);
    key_of_token(&key, token->key);
    return store_put(context->transaction, &key, record);
}

static enum conclave_code drop(struct machine_context *context, const struct node_token *token)
{
    struct key key;
    key_of_token(&key, token->key);
    return store_remove(context->transaction, &key);
}

enum conclave_code node_tokens_forget(struct machine_context *context)
{
    struct key prefix;
    key_begin(&prefix, KEY_NODE_TOKEN);
    return store_remove_prefix(context->transaction, &prefix);
}

/* Also loads the token's maker, whose slices point into the store. */
static enum conclave_code state_of(struct kv_transaction *transaction,
                                   const struct node_token *token, uint64_t now_ms,
                                   struct member *maker, enum token_state *state)
{
    bool has_power = false;
    enum conclave_code code = member_load(transaction, token->maker, maker);
    if (code == CONCLAVE_OK) {
        code = power_holds(transaction, maker, POWER_NODES, slice_of("", 0), now_ms, &has_power);
    }
    *state = now_ms > token->expires_ms ? TOKEN_EXPIRED
             : !has_power               ? TOKEN_POWERLESS
             : token->nodes_left == 0   ? TOKEN_USED_UP
                                        : TOKEN_OPEN;
    return code;
}

static enum conclave_code emit(struct machine_context *context, const struct node_token *token,
                               const char *change, struct slice by, uint64_t node)
{
    const struct token_changed_event event = {.key = slice_of(token->key, sizeof token->key),
                                              .change = slice_of_text(change),
                                              .by = by,
                                              .node = node};
    return event_emit(context, "token.changed", &event);
}

/* --- For node.join --- */

enum conclave_code node_token_check(struct machine_context *context,
                                    const uint8_t key[NODE_KEY_BYTES], bool needs_place,
                                    struct node_token *token)
{
    struct member maker;
    enum token_state state = TOKEN_OPEN;
    TRY(find(context, key, token));
    TRY(state_of(context->transaction, token, context->head.time_ms, &maker, &state));
    if (state == TOKEN_OPEN || (state == TOKEN_USED_UP && !needs_place)) {
        return CONCLAVE_OK;
    }
    return state == TOKEN_EXPIRED
               ? refuse(context, REFUSAL_TOKEN_EXPIRED, .time = token->expires_ms)
           : state == TOKEN_USED_UP ? refuse(context, REFUSAL_TOKEN_USED_UP)
                                    : refuse(context, REFUSAL_TOKEN_POWERLESS);
}

enum conclave_code node_token_used(struct machine_context *context, const struct command *command,
                                   const struct node_token *token, uint64_t node)
{
    struct buffer copy;
    struct member maker = {0};
    buffer_init(&copy, LIMIT_FRAME_BYTES);
    enum conclave_code code = member_load_copy(context->transaction, token->maker, &copy, &maker);
    const struct notice notice = {.kind = NOTICE_ACT,
                                  .by = maker.id,
                                  .power = slice_of_text("nodes"),
                                  .command = command->envelope->kind,
                                  .body = command->envelope->body};
    code = code == CONCLAVE_OK ? save(context, token) : code;
    code = code == CONCLAVE_OK ? emit(context, token, "used", maker.id, node) : code;
    code = code == CONCLAVE_OK ? notice_add(context, &notice) : code;
    buffer_close(&copy);
    return code;
}

/* --- node.invite and node.uninvite --- */

/* Returns whether the token can never admit another node. The next node.invite removes it. */
static bool is_spent(const struct node_token *token, uint64_t now_ms)
{
    return now_ms > token->expires_ms || token->nodes_left == 0;
}

static enum conclave_code check_room(struct machine_context *context,
                                     const struct node_tokens *tokens, struct slice key)
{
    uint32_t open = 0;
    for (uint32_t i = 0; i < tokens->count; i++) {
        if (memcmp(tokens->items[i].key, key.data, NODE_KEY_BYTES) == 0) {
            return refuse(context, REFUSAL_TOKEN_EXISTS);
        }
        open += !is_spent(&tokens->items[i], context->head.time_ms);
    }
    return open < LIMIT_NODE_TOKENS
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_TOKENS_FULL, .limit = LIMIT_NODE_TOKENS);
}

enum conclave_code node_apply_invite(struct machine_context *context, const struct command *command)
{
    const uint64_t now_ms = context->head.time_ms;
    struct node_invite_body body = {0};
    struct node_tokens tokens = {0};
    TRY(body_decode(context, command, &body));
    if (body.expires <= now_ms || body.expires - now_ms > LIMIT_NODE_TOKEN_MS) {
        return refuse(context, REFUSAL_TOKEN_EXPIRES, .time = body.expires, .now = now_ms);
    }
    TRY(load_all(context->transaction, &tokens));
    TRY(check_room(context, &tokens, body.key));
    for (uint32_t i = 0; i < tokens.count; i++) {
        if (is_spent(&tokens.items[i], now_ms)) {
            TRY(drop(context, &tokens.items[i]));
        }
    }
    struct node_token token = {
        .maker = command->author, .nodes_left = (uint32_t)body.nodes, .expires_ms = body.expires};
    memcpy(token.key, body.key.data, sizeof token.key);
    TRY(save(context, &token));
    return emit(context, &token, "made", command->envelope->author, 0);
}

enum conclave_code node_apply_uninvite(struct machine_context *context,
                                       const struct command *command)
{
    struct node_uninvite_body body = {0};
    struct node_token token = {0};
    TRY(body_decode(context, command, &body));
    TRY(find(context, body.key.data, &token));
    TRY(drop(context, &token));
    return emit(context, &token, "ended", command->envelope->author, 0);
}

/* --- node.tokens --- */

static enum conclave_code write_token(const struct query *query, const struct node_token *token,
                                      uint64_t now_ms)
{
    struct member maker;
    enum token_state state;
    TRY(state_of(query->transaction, token, now_ms, &maker, &state));
    struct codec_map map = codec_map_begin(query->answer);
    pair_bytes(query->answer, "key", slice_of(token->key, sizeof token->key));
    pair_string(query->answer, "by", maker.id);
    pair_u64(query->answer, "nodes", token->nodes_left);
    pair_u64(query->answer, "expires", token->expires_ms);
    pair_text(query->answer, "state", STATE_NAMES[state]);
    codec_map_end(map);
    return CONCLAVE_OK;
}

enum conclave_code query_node_tokens(const struct query *query)
{
    struct node_tokens_params params;
    struct node_tokens tokens = {0};
    uint64_t now_ms = 0;
    TRY(query_decode(query, &params));
    TRY(query_now(query, &now_ms));
    TRY(load_all(query->transaction, &tokens));
    query_begin(query);
    codec_write_text(query->answer, "items");
    codec_write_array(query->answer, tokens.count);
    for (uint32_t i = 0; i < tokens.count; i++) {
        TRY(write_token(query, &tokens.items[i], now_ms));
    }
    return CONCLAVE_OK;
}
