/* See seal.h. The client gets base64url(JSON) "." base64url(HMAC of the first part). */
#include "client/mcp/seal.h"

#include <sodium.h>
#include <string.h>

#include "client/answer/answer.h"
#include "common/base/memory.h"
#include "common/base/sha256.h"
#include "common/json/convert.h"

#define SEALED_BYTES_MAX (256u * 1024u)

static_assert(MCP_SEAL_KEY_BYTES == crypto_auth_KEYBYTES, "the key of crypto_auth");

void mcp_seal_open(struct mcp_seal *seal)
{
    crypto_auth_keygen(seal->key);
}

/* Returns a value as compact JSON, or "" if there is no memory. */
static const char *dump(struct scope *scope, const json_t *value, size_t flags)
{
    const char *text = scope_own(scope, json_dumps(value, JSON_COMPACT | flags), memory_free);
    return text == NULL ? "" : text;
}

/* Returns bytes in base64url, or "" if there is no memory. */
static const char *encode(struct scope *scope, struct slice bytes)
{
    const char *text = scope_own(scope, convert_base64(bytes), memory_free);
    return text == NULL ? "" : text;
}

/* Returns the request's SHA-256 in hexadecimal. */
static const char *digest_of(struct scope *scope, const json_t *request)
{
    uint8_t digest[SHA256_BYTES];
    sha256(slice_of_text(dump(scope, request, JSON_SORT_KEYS)), digest);
    return scope_hex(scope, slice_of(digest, sizeof digest));
}

/* Returns the HMAC of a text in base64url. */
static const char *authenticate(struct scope *scope, const struct mcp_seal *seal, const char *text)
{
    uint8_t code[crypto_auth_BYTES];
    (void)crypto_auth(code, (const uint8_t *)text, strlen(text), seal->key);
    return encode(scope, slice_of(code, sizeof code));
}

json_t *mcp_seal_write(const struct mcp_seal *seal, const json_t *state, const json_t *request,
                       uint64_t until_ms)
{
    struct scope scope = {0};
    json_t *all =
        scope_json(&scope, json_pack("{s:O?, s:s, s:I}", "state", state, "of",
                                     digest_of(&scope, request), "until", (json_int_t)until_ms));
    const char *body = encode(&scope, slice_of_text(dump(&scope, all, 0)));
    const char *code = authenticate(&scope, seal, body);
    json_t *sealed = scope.failed ? NULL : json_sprintf("%s.%s", body, code);
    scope_clear(&scope);
    return sealed;
}

/* Returns the contents of a sealed text, or a missing answer if its HMAC is wrong. */
static struct answer unseal(struct scope *scope, const struct mcp_seal *seal, const char *text,
                            const char *dot)
{
    const char *body = scope_copy(scope, slice_of(text, (size_t)(dot - text)));
    const char *expected = authenticate(scope, seal, body);
    const char *code = dot + 1;
    struct buffer *bytes = scope_buffer(scope, SEALED_BYTES_MAX);
    if (scope->failed || strlen(expected) != strlen(code) ||
        sodium_memcmp(expected, code, strlen(code)) != 0 || !convert_base64_parse(body, bytes)) {
        return answer_borrow(scope, NULL);
    }
    return answer_own(scope, json_loadb((const char *)bytes->data, bytes->size, 0, NULL));
}

json_t *mcp_seal_read(const struct mcp_seal *seal, const json_t *sealed, const json_t *request,
                      uint64_t now_ms)
{
    const char *text = json_string_value(sealed);
    const char *dot = text == NULL ? NULL : strchr(text, '.');
    if (dot == NULL) {
        return NULL;
    }
    struct scope scope = {0};
    struct answer all = unseal(&scope, seal, text, dot);
    bool is_valid = answer_is(all, "of", digest_of(&scope, request)) &&
                    now_ms <= answer_u64(all, "until") && !scope.failed;
    json_t *state = is_valid ? json_incref(answer_at(all, "state").json) : NULL;
    scope_clear(&scope);
    return state;
}
