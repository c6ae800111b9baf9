/* Faults in the client with unusual texts from a node. Found by fuzz_answer and fuzz_rpc.
 *
 * - MessagePack's decoder gives an empty text no address if no text came before it. The value that
 *   contained the text was lost.
 * - An error message that began with a NUL was shown as empty.
 * - An error message that was too long was cut within a character.
 * - An error with an empty code ended the client.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "client/library/rpc.h"
#include "common/codec/utf8.h"
#include "common/json/convert.h"

static void expect_json(const char *packed, size_t size, const char *text)
{
    json_t *value = convert_packed_to_json(slice_of(packed, size));
    assert_non_null(value);
    char *written = json_dumps(value, JSON_ENCODE_ANY | JSON_COMPACT);
    assert_string_equal(written, text);
    free(written);
    json_decref(value);
}

static void test_an_empty_text_keeps_the_value_around_it(void **state)
{
    (void)state;
    expect_json("\xa0", 1, "\"\"");
    expect_json("\xc4\x00", 2, "\"\"");
    expect_json("\x91\xa0", 2, "[\"\"]");
    expect_json("\x81\xa1x\xa0", 4, "{\"x\":\"\"}");
}

/* Gives the client this answer. Returns the error code, and the error message as the client has
 * it. */
static enum conclave_code ask(const char *answer, size_t size, struct client_rpc_outcome *outcome)
{
    int sockets[2];
    struct client_connection connection;
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, sockets), 0);
    client_connection_init(&connection);
    connection.fd = sockets[0];
    assert_int_equal(send(sockets[1], answer, size, 0), (ssize_t)size);
    enum conclave_code code =
        client_rpc_call(&connection, 7, "hello", slice_of("\x80", 1), 0, outcome);
    client_connection_close(&connection);
    assert_int_equal(close(sockets[1]), 0);
    return code;
}

static void test_error_messages_are_shown_and_cut_between_characters(void **state)
{
    (void)state;
    static const char nothing[] = "\x94\x01\x07\x93\xa9no_leader\xa3\0\0x\x80\xc0";
    struct client_rpc_outcome outcome;
    assert_int_equal(ask(nothing, sizeof nothing - 1, &outcome), CONCLAVE_NO_LEADER);
    assert_string_equal(outcome.message, conclave_code_text(CONCLAVE_NO_LEADER));

    char answer[4096] = "\x94\x01\x07\x93\xa9no_leader\xda\x0b\xb8"; /* 3000 bytes follow */
    size_t head = 4 + 10 + 3;
    memcpy(answer + head + 3000, "\x80\xc0", 2);
    /* so that the limit falls on each byte of a character once */
    for (size_t shift = 0; shift < 3; shift++) {
        memset(answer + head, 'x', 3000);
        for (size_t i = shift; i + 3 <= 3000; i += 3) {
            memcpy(answer + head + i, "\xe2\x82\xac", 3); /* the euro sign */
        }
        assert_int_equal(ask(answer, head + 3002, &outcome), CONCLAVE_NO_LEADER);
        assert_true(strlen(outcome.message) > 100);
        assert_true(codec_utf8_valid(slice_of_text(outcome.message)));
    }
}

/* An unknown code comes from a node of another version. The client must accept it, even if it is
 * empty. */
static void test_an_error_with_an_empty_code_is_accepted(void **state)
{
    (void)state;
    static const char empty[] = "\x94\x01\x07\x92\xa0\xa3why\xc0";
    struct client_rpc_outcome outcome;
    assert_int_equal(ask(empty, sizeof empty - 1, &outcome), CONCLAVE_INTERNAL);
    assert_string_equal(outcome.message, "why ()");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_an_empty_text_keeps_the_value_around_it),
        cmocka_unit_test(test_error_messages_are_shown_and_cut_between_characters),
        cmocka_unit_test(test_an_error_with_an_empty_code_is_accepted)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
