/* See seal.h. The client gets base64url(JSON) "." base64url(HMAC of the first part). */
#include "client/mcp/seal.h"

#include <sodium.h>
#include <string.h>

#include "common/base/memory.h"
#include "common/base/sha256.h"
#include "common/json/convert.h"

#define SEALED_BYTES_MAX (256u * 1024u)

_Static_assert(MCP_SEAL_KEY_BYTES == crypto_auth_KEYBYTES, "the key of crypto_auth");

void mcp_seal_open(struct mcp_seal *seal)
{
    crypto_auth_keygen(seal->key);
}

/* Returns the request's SHA-256 in hexadecimal, or NULL if there is no memory. */
static char *digest_of(const json_t *request)
{
    uint8_t digest[SHA256_BYTES];
    char *text = json_dumps(request, JSON_COMPACT | JSON_SORT_KEYS);
    if (text == NULL) {
        return NULL;
    }
    sha256(slice_of_text(text), digest);
    free(text);
    return convert_hex(slice_of(digest, sizeof digest));
}

/* Returns the HMAC of a text in base64url, or NULL if there is no memory. */
static char *authenticate(const struct mcp_seal *seal, const char *text, size_t size)
{
    uint8_t code[crypto_auth_BYTES];
    (void)crypto_auth(code, (const uint8_t *)text, size, seal->key);
    return convert_base64(slice_of(code, sizeof code));
}

json_t *mcp_seal_write(const struct mcp_seal *seal, const json_t *state, const json_t *request,
                       uint64_t until_ms)
{
    json_t *sealed = NULL;
    char *code = NULL;
    char *body = NULL;
    char *digest = digest_of(request);
    json_t *all = digest == NULL ? NULL
                                 : json_pack("{s:O?, s:s, s:I}", "state", state, "of", digest,
                                             "until", (json_int_t)until_ms);
    char *text = json_dumps(all, JSON_COMPACT);
    if (text != NULL) {
        body = convert_base64(slice_of_text(text));
    }
    if (body != NULL) {
        code = authenticate(seal, body, strlen(body));
    }
    if (code != NULL) {
        sealed = json_sprintf("%s.%s", body, code);
    }
    memory_free(code);
    memory_free(body);
    free(text);
    json_decref(all);
    memory_free(digest);
    return sealed;
}

/* Returns whether `code` is the HMAC of the first `size` bytes of `text`, in base64url. */
static bool is_authentic(const struct mcp_seal *seal, const char *text, size_t size,
                         const char *code)
{
    char *expected = authenticate(seal, text, size);
    bool is_equal = expected != NULL && strlen(expected) == strlen(code) &&
                    sodium_memcmp(expected, code, strlen(code)) == 0;
    memory_free(expected);
    return is_equal;
}

/* Decodes base64url(JSON). Returns the JSON value, or NULL on failure. */
static json_t *decode(const char *text, size_t size)
{
    struct buffer bytes;
    json_t *all = NULL;
    buffer_init(&bytes, SEALED_BYTES_MAX);
    char *body = strndup(text, size);
    if (body != NULL && convert_base64_parse(body, &bytes)) {
        all = json_loadb((const char *)bytes.data, bytes.size, 0, NULL);
    }
    free(body);
    buffer_close(&bytes);
    return all;
}

json_t *mcp_seal_read(const struct mcp_seal *seal, const json_t *sealed, const json_t *request,
                      uint64_t now_ms)
{
    const char *text = json_string_value(sealed);
    const char *dot = text == NULL ? NULL : strchr(text, '.');
    if (dot == NULL || !is_authentic(seal, text, (size_t)(dot - text), dot + 1)) {
        return NULL;
    }
    json_t *state = NULL;
    json_t *all = decode(text, (size_t)(dot - text));
    char *digest = digest_of(request);
    const char *of = json_string_value(json_object_get(all, "of"));
    uint64_t until_ms = (uint64_t)json_integer_value(json_object_get(all, "until"));
    if (digest != NULL && of != NULL && strcmp(of, digest) == 0 && now_ms <= until_ms) {
        state = json_incref(json_object_get(all, "state"));
        state = state == NULL ? json_null() : state;
    }
    memory_free(digest);
    json_decref(all);
    return state;
}
