/* The records of delegations. See delegation.h. */
#include "governance/delegation/delegation.h"

#include <stdio.h>

#include "common/base/state_version.h"
#include "governance/poll/poll.h"

#define DELEGATION_VERSION 1u

/* --- Scopes --- */

static const char *const kinds[DELEGATION_KINDS] = {"all", "category/", "poll/"};

void delegation_scope_text(const struct delegation_scope *scope, char text[DELEGATION_SCOPE_BYTES])
{
    int size = snprintf(text, DELEGATION_SCOPE_BYTES, "%s%.*s", kinds[scope->kind],
                        (int)scope->id.size, (const char *)scope->id.data);
    ASSERT(size > 0 && (size_t)size < DELEGATION_SCOPE_BYTES);
    for (char *letter = text; scope->kind == DELEGATION_CATEGORY && *letter != '\0'; letter++) {
        *letter = (char)slice_lower_case((uint8_t)*letter); /* lower case, as in the keys */
    }
}

bool delegation_scope_parse(struct slice text, struct delegation_scope *scope)
{
    for (unsigned kind = DELEGATION_ALL; kind < DELEGATION_KINDS; kind++) {
        size_t size = strlen(kinds[kind]);
        bool has_id = kind != DELEGATION_ALL;
        if (text.size >= size && memcmp(text.data, kinds[kind], size) == 0 &&
            (text.size > size) == has_id && text.size - size <= LIMIT_ID_BYTES) {
            *scope = (struct delegation_scope){.kind = (enum delegation_kind)kind,
                                               .id = slice_of(text.data + size, text.size - size)};
            return true;
        }
    }
    return false;
}

/* --- Keys --- */

void delegation_key_scope(struct key *key, const struct delegation_scope *scope)
{
    bool any_case = scope->kind == DELEGATION_CATEGORY;
    key_u8(key, (uint8_t)scope->kind);
    for (size_t i = 0; i < scope->id.size; i++) {
        key_u8(key, any_case ? slice_lower_case(scope->id.data[i]) : scope->id.data[i]);
    }
    key_u8(key, 0);
}

static void delegation_key(struct key *key, const struct delegation_scope *scope, uint32_t member)
{
    key_begin(key, KEY_DELEGATION);
    delegation_key_scope(key, scope);
    key_u32(key, member);
}

static void of_key(struct key *key, const struct delegation_scope *scope, uint32_t member)
{
    key_of_u32(key, KEY_DELEGATION_OF, member);
    delegation_key_scope(key, scope);
}

static void to_key(struct key *key, const struct delegation_scope *scope, uint32_t to,
                   uint32_t member)
{
    key_of_u32_u32(key, KEY_DELEGATION_TO, to, member);
    delegation_key_scope(key, scope);
}

/* Reads a scope at the end of a key. Returns false if it is malformed. */
static bool read_scope(struct slice bytes, struct delegation_scope *scope)
{
    if (bytes.size < 2 || bytes.data[0] >= DELEGATION_KINDS || bytes.data[bytes.size - 1] != 0) {
        return false;
    }
    scope->kind = (enum delegation_kind)bytes.data[0];
    scope->id = slice_of(bytes.data + 1, bytes.size - 2);
    return true;
}

/* --- Records --- */

#define DELEGATION(FIELD) \
    FIELD(U32, to)        \
    FIELD(U64, until_ms)  \
    FIELD(U64, index)     \
    FIELD(U64, time_ms)
RECORD_FUNCTIONS(delegation, DELEGATION)

static enum conclave_code decode(struct slice value, struct delegation *delegation)
{
    return delegation_unpack(value, DELEGATION_VERSION, delegation);
}

enum conclave_code delegation_load(struct kv_transaction *transaction,
                                   const struct delegation_scope *scope, uint32_t member,
                                   struct delegation *delegation)
{
    struct key key;
    struct slice value;
    delegation_key(&key, scope, member);
    delegation->member = member;
    TRY(store_get(transaction, &key, &value));
    return decode(value, delegation);
}

enum conclave_code delegation_find_from(struct kv_transaction *transaction,
                                        const struct delegation_scope *scope, uint32_t member,
                                        struct delegation *delegation)
{
    struct key from;
    struct key prefix;
    struct slice found;
    struct slice value;
    delegation_key(&from, scope, member);
    key_begin(&prefix, KEY_DELEGATION);
    delegation_key_scope(&prefix, scope);
    TRY(kv_seek(transaction, key_slice(&from), &found, &value));
    if (!key_starts(found, &prefix)) {
        return CONCLAVE_NOT_FOUND;
    }
    if (found.size != prefix.size + sizeof(uint32_t)) {
        return CONCLAVE_CORRUPT;
    }
    delegation->member = load_be32(found.data + prefix.size);
    return decode(value, delegation);
}

void delegation_list_begin(struct scan *scan, enum key_space space, uint32_t member)
{
    ASSERT(space == KEY_DELEGATION_OF || space == KEY_DELEGATION_TO);
    struct key prefix;
    key_of_u32(&prefix, space, member);
    scan_begin(scan, &prefix);
}

enum conclave_code delegation_read(struct kv_transaction *transaction, enum key_space space,
                                   uint32_t member, struct slice rest,
                                   struct delegation_scope *scope, struct delegation *delegation)
{
    if (space == KEY_DELEGATION_TO) {
        if (rest.size < sizeof(uint32_t)) {
            return CONCLAVE_CORRUPT;
        }
        member = load_be32(rest.data);
        rest = slice_of(rest.data + sizeof(uint32_t), rest.size - sizeof(uint32_t));
    }
    if (!read_scope(rest, scope)) {
        return CONCLAVE_CORRUPT;
    }
    enum conclave_code code = delegation_load(transaction, scope, member, delegation);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code delegation_list_next(struct kv_transaction *transaction, struct scan *scan,
                                        enum key_space space, uint32_t member,
                                        struct delegation_scope *scope,
                                        struct delegation *delegation)
{
    struct slice rest;
    TRY(scan_next(transaction, scan, &rest, NULL));
    return delegation_read(transaction, space, member, rest, scope, delegation);
}

enum conclave_code delegation_has_effect(struct kv_transaction *transaction,
                                         const struct delegation_scope *scope,
                                         const struct delegation *delegation, uint64_t now_ms,
                                         bool *has_effect)
{
    *has_effect = delegation_holds(delegation, now_ms);
    if (!*has_effect || scope->kind != DELEGATION_POLL) {
        return CONCLAVE_OK;
    }
    struct key open;
    key_begin(&open, KEY_POLL_STATE);
    key_u8(&open, POLL_STATE_OPEN);
    key_bytes(&open, scope->id);
    return store_has(transaction, &open, has_effect);
}

enum conclave_code delegation_remove(struct machine_context *context,
                                     const struct delegation_scope *scope, uint32_t member)
{
    struct delegation delegation;
    struct key key;
    enum conclave_code code = delegation_load(context->transaction, scope, member, &delegation);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    if (delegation.to != 0) {
        to_key(&key, scope, delegation.to, member);
        TRY(store_remove(context->transaction, &key));
    }
    of_key(&key, scope, member);
    TRY(store_remove(context->transaction, &key));
    delegation_key(&key, scope, member);
    return store_remove(context->transaction, &key);
}

enum conclave_code delegation_save(struct machine_context *context,
                                   const struct delegation_scope *scope,
                                   const struct delegation *delegation)
{
    struct delegation earlier;
    struct key key;
    enum conclave_code code =
        delegation_load(context->transaction, scope, delegation->member, &earlier);
    if (code == CONCLAVE_OK) {
        TRY(delegation_remove(context, scope, delegation->member));
    } else if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    struct buffer *record = record_begin(context, DELEGATION_VERSION);
    delegation_encode(record, delegation);
    delegation_key(&key, scope, delegation->member);
    TRY(store_put(context->transaction, &key, record));
    of_key(&key, scope, delegation->member);
    TRY(store_put_empty(context->transaction, &key));
    if (delegation->to != 0) {
        to_key(&key, scope, delegation->to, delegation->member);
        TRY(store_put_empty(context->transaction, &key));
    }
    return CONCLAVE_OK;
}

enum conclave_code delegation_end_all(struct machine_context *context, uint32_t member)
{
    struct scan scan;
    enum conclave_code code = CONCLAVE_OK;
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    delegation_list_begin(&scan, KEY_DELEGATION_OF, member);
    while (code == CONCLAVE_OK) {
        struct delegation_scope scope;
        struct delegation delegation;
        uint8_t id[LIMIT_ID_BYTES];
        code = delegation_list_next(context->transaction, &scan, KEY_DELEGATION_OF, member, &scope,
                                    &delegation);
        if (code == CONCLAVE_OK) {
            ASSERT(scope.id.size <= sizeof id);
            memcpy(id, scope.id.data, scope.id.size); /* a write to the store can move scope.id */
            scope.id = slice_of(id, scope.id.size);
            code = delegation_remove(context, &scope, member);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
