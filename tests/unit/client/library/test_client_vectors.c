/* Tests the code of libconclave and the command line with tests/clients/vectors.json, which the
 * packages for TypeScript and Python must match too. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>
#include <jansson.h>
#include <sodium.h>
#include <conclave_source_dir.h>

#include "common/auth/derived_key.h"
#include "common/auth/key_file.h"
#include "common/auth/statement.h"
#include "common/codec/writer.h"
#include "client/history/known.h"

#define BYTES_MAX 4096u

struct bytes {
    uint8_t data[BYTES_MAX];
    struct slice slice;
};

static json_t *vectors;
static struct auth_key key;
static struct bytes cluster;
static struct slice member;
static uint64_t not_after_ms;

static const char *text_of(const json_t *vector, const char *name)
{
    return json_string_value(json_object_get(vector, name));
}

static uint64_t number_of(const json_t *vector, const char *name)
{
    return strtoull(text_of(vector, name), NULL, 10);
}

static struct slice bytes_of(const json_t *vector, const char *name, struct bytes *bytes)
{
    const char *hex = text_of(vector, name);
    size_t size;
    assert_int_equal(sodium_hex2bin(bytes->data, BYTES_MAX, hex, strlen(hex), NULL, &size, NULL),
                     0);
    bytes->slice = slice_of(bytes->data, size);
    return bytes->slice;
}

static void assert_bytes(const json_t *vector, const char *name, struct slice actual)
{
    struct bytes expected;
    assert_int_equal(actual.size, bytes_of(vector, name, &expected).size);
    assert_memory_equal(actual.data, expected.data, actual.size);
}

static const json_t *list_of(const char *name)
{
    const json_t *list = json_object_get(vectors, name);
    assert_true(json_array_size(list) > 0);
    return list;
}

static int load_vectors(void **state)
{
    (void)state;
    assert_int_equal(auth_init(), CONCLAVE_OK);
    vectors = json_load_file(CONCLAVE_SOURCE_DIR "/tests/clients/vectors.json", 0, NULL);
    assert_non_null(vectors);
    const json_t *signer = json_object_get(vectors, "signer");
    struct bytes seed;
    auth_key_from_seed(&key, bytes_of(signer, "seed", &seed).data);
    bytes_of(signer, "cluster", &cluster);
    member = slice_of_text(text_of(signer, "member"));
    not_after_ms = number_of(signer, "not_after");
    return 0;
}

static int free_vectors(void **state)
{
    (void)state;
    json_decref(vectors);
    return 0;
}

static void write_value(struct buffer *out, json_t *value)
{
    struct bytes bytes;
    const char *digits = text_of(value, "$int");
    const char *name;
    json_t *item;
    size_t i;
    if (text_of(value, "$bin") != NULL) {
        codec_write_bytes(out, bytes_of(value, "$bin", &bytes));
    } else if (digits != NULL && digits[0] == '-') {
        codec_write_i64(out, strtoll(digits, NULL, 10));
    } else if (digits != NULL) {
        codec_write_u64(out, number_of(value, "$int"));
    } else if (json_is_object(value)) {
        codec_write_map(out, (uint32_t)json_object_size(value));
        json_object_foreach(value, name, item)
        {
            codec_write_text(out, name);
            write_value(out, item);
        }
    } else if (json_is_array(value)) {
        codec_write_array(out, (uint32_t)json_array_size(value));
        json_array_foreach(value, i, item)
        {
            write_value(out, item);
        }
    } else if (json_is_string(value)) {
        codec_write_text(out, json_string_value(value));
    } else if (json_is_integer(value)) {
        codec_write_i64(out, json_integer_value(value));
    } else if (json_is_boolean(value)) {
        codec_write_bool(out, json_is_true(value));
    } else {
        codec_write_nil(out);
    }
}

static void test_commands(void **state)
{
    (void)state;
    size_t i;
    json_t *vector;
    json_array_foreach(list_of("commands"), i, vector)
    {
        struct bytes nonce;
        const struct envelope head = {
            .cluster = cluster.slice,
            .author = member,
            .nonce = bytes_of(vector, "nonce", &nonce),
            .not_after_ms = not_after_ms,
            .kind = slice_of_text(text_of(vector, "kind")),
        };
        struct buffer envelope;
        struct buffer command;
        uint8_t signature[AUTH_SIGNATURE_BYTES];
        buffer_init(&envelope, BYTES_MAX);
        buffer_init(&command, BYTES_MAX);
        envelope_write_head(&envelope, &head);
        write_value(&envelope, json_object_get(vector, "body"));
        auth_sign(&key, buffer_slice(&envelope), signature);
        envelope_write_command(&command, buffer_slice(&envelope),
                               slice_of(signature, sizeof signature));
        assert_bytes(vector, "command", buffer_slice(&command));
        buffer_close(&envelope);
        buffer_close(&command);
    }
}

/* Compares a statement and its signature with the vector of this name, and frees the statement. */
static void assert_statement(const char *name, struct buffer *text)
{
    const json_t *vector = json_object_get(json_object_get(vectors, "statements"), name);
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    auth_sign(&key, buffer_slice(text), signature);
    assert_bytes(vector, "statement", buffer_slice(text));
    assert_bytes(vector, "signature", slice_of(signature, sizeof signature));
    buffer_close(text);
}

static void test_statements(void **state)
{
    (void)state;
    struct buffer text;
    buffer_init(&text, BYTES_MAX);
    statement_whose(&text, cluster.data, not_after_ms, key.public_key);
    assert_statement("whose", &text);
    buffer_init(&text, BYTES_MAX);
    statement_new_key(&text, cluster.data, member, key.public_key);
    assert_statement("new_key", &text);
    buffer_init(&text, BYTES_MAX);
    statement_web(&text, cluster.data, not_after_ms, member);
    assert_statement("web", &text);
}

static void test_links(void **state)
{
    (void)state;
    size_t i;
    json_t *vector;
    json_array_foreach(list_of("links"), i, vector)
    {
        struct bytes secret;
        struct auth_key derived;
        auth_key_derive(&derived, "link", bytes_of(vector, "secret", &secret));
        assert_bytes(vector, "public", slice_of(derived.public_key, AUTH_PUBLIC_KEY_BYTES));
    }
}

static void test_key_files(void **state)
{
    (void)state;
    size_t i;
    json_t *vector;
    json_array_foreach(list_of("key_files"), i, vector)
    {
        struct key_file file;
        const char *passphrase = text_of(vector, "passphrase");
        enum conclave_code code = key_file_parse(slice_of_text(text_of(vector, "text")), &file);
        if (code == CONCLAVE_OK && file.locked) {
            code = key_file_unlock(&file, slice_of_text(passphrase == NULL ? "" : passphrase));
        }
        if ((code == CONCLAVE_OK) != (text_of(vector, "public") != NULL)) {
            fail_msg("%s: %s", text_of(vector, "name"), conclave_code_name(code));
        }
        if (code == CONCLAVE_OK) {
            assert_string_equal(file.member_id, text_of(vector, "member"));
            assert_memory_equal(file.key.secret_key, key.secret_key, AUTH_SECRET_KEY_BYTES);
        }
    }
}

static void assert_proves(const struct audit_receipt *proven, const json_t *proves)
{
    assert_int_equal(proven->leaf.index, number_of(proves, "index"));
    assert_int_equal(proven->leaf.position, number_of(proves, "position"));
    assert_true(slice_is_text(proven->leaf.code, text_of(proves, "code")));
    assert_int_equal(proven->has_command, text_of(proves, "author") != NULL);
    if (proven->has_command) {
        assert_true(slice_is_text(proven->envelope.author, text_of(proves, "author")));
        assert_true(slice_is_text(proven->envelope.kind, text_of(proves, "kind")));
    }
}

static void test_receipts(void **state)
{
    (void)state;
    size_t i;
    json_t *vector;
    json_array_foreach(list_of("receipts"), i, vector)
    {
        struct bytes expected;
        struct bytes chair;
        struct audit_receipt proven;
        struct codec_error error = {0};
        const json_t *proves = json_object_get(vector, "proves");
        const uint8_t *chair_key = text_of(vector, "chair_key") == NULL
                                       ? NULL
                                       : bytes_of(vector, "chair_key", &chair).data;
        enum conclave_code code =
            audit_receipt_open_with(&proven, slice_of_text(text_of(vector, "text")),
                                    bytes_of(vector, "cluster", &expected).data, chair_key, &error);
        if (code != (proves == NULL ? CONCLAVE_NOT_PROVEN : CONCLAVE_OK)) {
            fail_msg("%s: %s %s", text_of(vector, "name"), conclave_code_name(code), error.text);
        }
        if (code == CONCLAVE_OK) {
            assert_proves(&proven, proves);
            audit_receipt_close(&proven);
        }
    }
}

static void test_anchors(void **state)
{
    (void)state;
    size_t i;
    json_t *vector;
    json_array_foreach(list_of("anchors"), i, vector)
    {
        struct bytes id;
        struct bytes chair;
        struct known anchor;
        struct audit_receipt proven;
        struct codec_error error;
        struct known_cluster own = {.chair_key = text_of(vector, "chair_key") == NULL
                                                     ? NULL
                                                     : bytes_of(vector, "chair_key", &chair).data};
        memcpy(own.id, bytes_of(vector, "cluster", &id).data, sizeof own.id);
        known_init(&anchor);
        known_verify(&anchor, &own, slice_of_text(text_of(vector, "anchor")));
        assert_int_equal(audit_receipt_open_with(&proven, slice_of_text(text_of(vector, "text")),
                                                 own.id, NULL, &error),
                         CONCLAVE_OK);
        enum conclave_code code = anchor.size == 0 ? CONCLAVE_NOT_PROVEN
                                                   : known_admit(&anchor, &proven, &error);
        assert_string_equal(code == CONCLAVE_OK          ? "proven"
                            : code == CONCLAVE_NOT_FINAL ? "earlier"
                                                         : "refused",
                            text_of(vector, "verdict"));
        audit_receipt_close(&proven);
        known_close(&anchor);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_commands), cmocka_unit_test(test_statements),
        cmocka_unit_test(test_links),    cmocka_unit_test(test_key_files),
        cmocka_unit_test(test_receipts), cmocka_unit_test(test_anchors),
    };
    return cmocka_run_group_tests(tests, load_vectors, free_vectors);
}
