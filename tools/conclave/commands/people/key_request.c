/* See key_request.h. */
#include "commands/people/key_request.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "common/auth/statement.h"
#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "common/codec/utf8.h"
#include "common/json/convert.h"
#include "client/answer/builder.h"

#define FIELDS          6u /* conclave-key, version, member, key, proof, name */
#define STATEMENT_BYTES 512u

static const char KIND[] = "conclave-key";
static const char VERSION[] = "1";

/* --- Writing --- */

static bool is_unreserved(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '_' || c == '.';
}

/* Adds `text` percent-encoded. Encodes `~` too, because it separates the fields. */
static void add_encoded(struct builder *encoded, const char *text)
{
    for (; *text != '\0'; text++) {
        if (is_unreserved(*text)) {
            builder_add_slice(encoded, slice_of(text, 1));
        } else {
            builder_format(encoded, "%%%02X", (uint8_t)*text);
        }
    }
}

const char *key_request_text(struct scope *scope, const struct key_request *request)
{
    const char *key =
        scope_own(scope, convert_base64(slice_of(request->key, sizeof request->key)), memory_free);
    const char *proof = scope_own(
        scope, convert_base64(slice_of(request->proof, sizeof request->proof)), memory_free);
    if (key == NULL || proof == NULL) {
        return "";
    }
    struct builder text = builder_begin(scope);
    builder_format(&text, "%s~%s~%s~%s~%s~", KIND, VERSION, request->member, key, proof);
    add_encoded(&text, request->name);
    return scope->failed ? "" : text.text;
}

/* --- Reading --- */

static int digit_of(char c)
{
    return c >= '0' && c <= '9'   ? c - '0'
           : c >= 'a' && c <= 'f' ? c - 'a' + 10
           : c >= 'A' && c <= 'F' ? c - 'A' + 10
                                  : -1;
}

/* Decodes percent-encoded text in place. Returns false if it is malformed or contains a zero. */
static bool decode(char *text)
{
    char *to = text;
    for (const char *from = text; *from != '\0'; from++) {
        if (*from != '%') {
            *to++ = *from;
            continue;
        }
        int high = digit_of(from[1]);
        int low = high < 0 ? -1 : digit_of(from[2]);
        if (low < 0 || high + low == 0) {
            return false;
        }
        *to++ = (char)(high * 16 + low);
        from += 2;
    }
    *to = '\0';
    return true;
}

/* Splits the text at each `~`. The last field may contain more of them. */
static bool split(char *text, char *fields[FIELDS])
{
    for (unsigned i = 0; i < FIELDS; i++) {
        fields[i] = text;
        char *end = i + 1 < FIELDS ? strchr(text, '~') : NULL;
        if (end == NULL) {
            return i + 1 == FIELDS;
        }
        *end = '\0';
        text = end + 1;
    }
    return true;
}

static bool read_bytes(const char *text, uint8_t *bytes, size_t size)
{
    struct buffer decoded;
    buffer_init(&decoded, KEY_REQUEST_BYTES);
    bool right = convert_base64_parse(text, &decoded) && decoded.size == size;
    if (right) {
        memcpy(bytes, decoded.data, size);
    }
    buffer_close(&decoded);
    return right;
}

const char *key_request_read(struct key_request *request, const char *text)
{
    char copy[KEY_REQUEST_BYTES];
    char *fields[FIELDS];
    while (isspace((unsigned char)*text)) {
        text++;
    }
    size_t size = strlen(text);
    while (size > 0 && isspace((unsigned char)text[size - 1])) {
        size--;
    }
    if (size >= sizeof copy) {
        return "it is too long";
    }
    memcpy(copy, text, size);
    copy[size] = '\0';
    if (strncmp(copy, KIND, sizeof KIND - 1) != 0) {
        return "it does not begin with conclave-key";
    }
    if (!split(copy, fields)) {
        return "a part is missing: copy the whole line";
    }
    if (strcmp(fields[0], KIND) != 0 || strcmp(fields[1], VERSION) != 0) {
        return "it was made by a later release: update this program";
    }
    if (!decode(fields[2]) || !envelope_id_valid(slice_of_text(fields[2]))) {
        return "its member has no valid id";
    }
    if (!read_bytes(fields[3], request->key, sizeof request->key) ||
        !read_bytes(fields[4], request->proof, sizeof request->proof)) {
        return "its key or proof is not complete: copy the whole line";
    }
    if (!decode(fields[5]) || strlen(fields[5]) > LIMIT_NAME_BYTES ||
        !codec_utf8_valid(slice_of_text(fields[5]))) {
        return "its name is not a text of up to 128 bytes";
    }
    (void)snprintf(request->member, sizeof request->member, "%s", fields[2]);
    (void)snprintf(request->name, sizeof request->name, "%s", fields[5]);
    return NULL;
}

/* --- The proof --- */

enum conclave_code key_request_sign(struct key_request *request, const struct auth_key *key,
                                    const uint8_t cluster[AUTH_CLUSTER_ID_BYTES])
{
    struct buffer text;
    buffer_init(&text, STATEMENT_BYTES);
    memcpy(request->key, key->public_key, sizeof request->key);
    statement_new_key(&text, cluster, slice_of_text(request->member), request->key);
    enum conclave_code code = text.status;
    if (code == CONCLAVE_OK) {
        auth_sign(key, buffer_slice(&text), request->proof);
    }
    buffer_close(&text);
    return code;
}

bool key_request_proven(const struct key_request *request,
                        const uint8_t cluster[AUTH_CLUSTER_ID_BYTES])
{
    struct buffer text;
    buffer_init(&text, STATEMENT_BYTES);
    statement_new_key(&text, cluster, slice_of_text(request->member), request->key);
    bool proven = text.status == CONCLAVE_OK &&
                  auth_verify(request->key, buffer_slice(&text), request->proof);
    buffer_close(&text);
    return proven;
}
