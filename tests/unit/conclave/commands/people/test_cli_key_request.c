/* Tests the request to add a key. The expected texts were made by hand from the form in
 * key_request.h and the test vector of RFC 8032, 7.1 (TEST 1). */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>
#include <sodium.h>

#include "tools/conclave/commands/people/key_request.h"

/* The public key d75a9801...511a, as `xxd -r -p | base64 | tr +/ -_` prints it. */
#define KEY "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"
/* 64 bytes 0xff */
#define PROOF \
    "_____________________________________________________________________________________w"

static void a_request_survives(void **state)
{
    (void)state;
    struct key_request request = {.member = "ann:1+x", .name = "Ann\xe2\x80\x99s ~phone/2"};
    struct key_request read;
    char text[KEY_REQUEST_BYTES];
    assert_int_equal(sodium_hex2bin(request.key, 32,
                                    "d75a980182b10ab7d54bfed3c964073a"
                                    "0ee172f3daa62325af021a68f707511a",
                                    64, NULL, NULL, NULL),
                     0);
    memset(request.proof, 0xff, sizeof request.proof);
    struct scope scope = {0};
    (void)snprintf(text, sizeof text, "%s", key_request_text(&scope, &request));
    scope_clear(&scope);
    assert_string_equal(text,
                        "conclave-key~1~ann:1+x~" KEY "~" PROOF "~Ann%E2%80%99s%20%7Ephone%2F2");
    assert_null(key_request_read(&read, text));
    assert_string_equal(read.member, request.member);
    assert_string_equal(read.name, request.name);
    assert_memory_equal(read.key, request.key, sizeof read.key);
    assert_memory_equal(read.proof, request.proof, sizeof read.proof);
}

/* encodeURIComponent of browsers leaves ~ and some other characters as they are, and encodes : and
 * + in ids. */
static void requests_of_pages_are_read(void **state)
{
    (void)state;
    struct key_request read;
    assert_null(
        key_request_read(&read, " conclave-key~1~ann%3A1~" KEY "~" PROOF "~my~phone!%20(2)\n"));
    assert_string_equal(read.member, "ann:1");
    assert_string_equal(read.name, "my~phone! (2)");
    assert_null(key_request_read(&read, "conclave-key~1~ann~" KEY "~" PROOF "~"));
    assert_string_equal(read.name, "");
}

static void faults_are_named(void **state)
{
    (void)state;
    static const struct {
        const char *text, *fault;
    } cases[] = {
        {"", "does not begin"},
        {"ed25519:" KEY, "does not begin"},
        {"conclave-key~1~ann~" KEY, "a part is missing"},
        {"conclave-key~1~ann~" KEY "~" PROOF, "a part is missing"},
        {"conclave-key~2~ann~" KEY "~" PROOF "~x", "later release"},
        {"conclave-key~1~~" KEY "~" PROOF "~x", "no valid id"},
        {"conclave-key~1~a b~" KEY "~" PROOF "~x", "no valid id"},
        {"conclave-key~1~ann~" KEY "A~" PROOF "~x", "not complete"},
        {"conclave-key~1~ann~" PROOF "~" KEY "~x", "not complete"},
        {"conclave-key~1~ann~" KEY "~" PROOF "~%", "its name"},
        {"conclave-key~1~ann~" KEY "~" PROOF "~%4", "its name"},
        {"conclave-key~1~ann~" KEY "~" PROOF "~%zz", "its name"},
        {"conclave-key~1~ann~" KEY "~" PROOF "~a%00b", "its name"},
        {"conclave-key~1~ann~" KEY "~" PROOF "~%ff", "its name"},
    };
    struct key_request read;
    char large[2 * KEY_REQUEST_BYTES];
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *fault = key_request_read(&read, cases[i].text);
        if (fault == NULL || strstr(fault, cases[i].fault) == NULL) {
            fail_msg("%s: %s", cases[i].text, fault == NULL ? "no fault" : fault);
        }
    }
    memset(large, 'x', sizeof large - 1);
    large[sizeof large - 1] = '\0';
    assert_non_null(key_request_read(&read, large));
    (void)snprintf(large, sizeof large, "conclave-key~1~ann~" KEY "~" PROOF "~%0129d", 0);
    assert_non_null(key_request_read(&read, large));
}

static void a_proof_is_for_one_cluster(void **state)
{
    (void)state;
    static const uint8_t cluster[AUTH_CLUSTER_ID_BYTES] = {7}, other[AUTH_CLUSTER_ID_BYTES] = {8};
    struct key_request request = {.member = "ann"};
    struct auth_key key;
    auth_key_generate(&key);
    assert_int_equal(key_request_sign(&request, &key, cluster), CONCLAVE_OK);
    assert_true(key_request_proven(&request, cluster));
    assert_false(key_request_proven(&request, other));
    request.member[0] = 'b';
    assert_false(key_request_proven(&request, cluster));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_request_survives),
        cmocka_unit_test(requests_of_pages_are_read),
        cmocka_unit_test(faults_are_named),
        cmocka_unit_test(a_proof_is_for_one_cluster),
    };
    return sodium_init() < 0 ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
