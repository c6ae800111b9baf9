/* Tests the buffers that are kept for OpenSSL's next records. This is a program of its own, because
 * OpenSSL accepts memory functions only before its first allocation. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>
#include <openssl/crypto.h>

#include "common/tls/tls.h"

/* 2^14 bytes, 256 for padding and tag, 5 for the record's header, and 64 for OpenSSL. */
#define RECORD_BYTES 16709u
#define MANY         20u

static void the_next_record_gets_the_last_buffer(void **state)
{
    (void)state;
    char *first = OPENSSL_malloc(RECORD_BYTES);
    assert_non_null(first);
    memset(first, 'x', RECORD_BYTES);
    OPENSSL_free(first);
    char *second = OPENSSL_malloc(16400); /* buffers for written records are slightly smaller */
    assert_ptr_equal(second, first);
    char *third = OPENSSL_malloc(RECORD_BYTES);
    assert_ptr_not_equal(third, second);
    memset(third, 'y', RECORD_BYTES);
    OPENSSL_free(second);
    OPENSSL_free(third);
}

/* More buffers are returned than are kept. The others are freed (which the address sanitizer
 * checks), and no buffer is handed out twice. */
static void returned_buffers_above_the_limit_are_freed(void **state)
{
    (void)state;
    uint8_t *buffers[MANY];
    for (unsigned round = 0; round < 3; round++) {
        for (uint8_t i = 0; i < MANY; i++) {
            buffers[i] = OPENSSL_malloc(RECORD_BYTES);
            assert_non_null(buffers[i]);
            memset(buffers[i], i, RECORD_BYTES);
        }
        for (uint8_t i = 0; i < MANY; i++) {
            assert_int_equal(buffers[i][0], i);
            assert_int_equal(buffers[i][RECORD_BYTES - 1], i);
            OPENSSL_free(buffers[i]);
        }
    }
}

static void other_allocations_are_unchanged(void **state)
{
    (void)state;
    assert_null(OPENSSL_malloc(0));
    OPENSSL_free(NULL);
    char *text = OPENSSL_strdup("short");
    assert_string_equal(text, "short");
    text = OPENSSL_realloc(text, 100000);
    assert_string_equal(text, "short");
    memset(text, 'z', 100000);
    text = OPENSSL_realloc(text, RECORD_BYTES);
    OPENSSL_free(text);
}

int main(void)
{
    tls_pool_buffers();
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_next_record_gets_the_last_buffer),
        cmocka_unit_test(returned_buffers_above_the_limit_are_freed),
        cmocka_unit_test(other_allocations_are_unchanged),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
