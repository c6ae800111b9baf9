/* Tests signed commands of libconclave with scripted nodes: the same bytes are sent again after a
 * lost answer, and an unknown outcome is reported. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include <conclave/limits.h>
#include <sodium.h>

#include "common/base/clock.h"
#include "client/library/guard.h"
#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "unit/support/client_calls.h"

/* {"code": "ok"} */
static const uint8_t reply_ok[] = {0x81, 0xa4, 'c', 'o', 'd', 'e', 0xa2, 'o', 'k'};
/* {"code": "poll_closed"} */
static const uint8_t reply_closed[] = {0x81, 0xa4, 'c', 'o', 'd', 'e', 0xab, 'p', 'o',
                                       'l',  'l',  '_', 'c', 'l', 'o', 's',  'e', 'd'};

static void assert_bytes(struct conclave_bytes bytes, const uint8_t *expected, size_t size)
{
    assert_int_equal(bytes.size, size);
    assert_memory_equal(bytes.data, expected, size);
}

/* Checks a received command against docs/reference/PROTOCOL.md. */
static void assert_command(struct fake_node *node, size_t n, const uint8_t nonce[16])
{
    struct codec_tree params;
    assert_true(slice_is_text(fake_node_method(node, n), "submit"));
    assert_int_equal(codec_parse(&params, fake_node_params(node, n)), CONCLAVE_OK);
    const msgpack_object_kv *pair = &params.root.via.map.ptr[0];
    assert_int_equal(pair->val.type, MSGPACK_OBJECT_BIN);
    struct envelope envelope;
    struct codec_error error;
    assert_int_equal(
        envelope_decode(&envelope, slice_of(pair->val.via.bin.ptr, pair->val.via.bin.size), &error),
        CONCLAVE_OK);
    static const uint8_t seed[32] = {1, 2, 3};
    uint8_t public_key[32];
    uint8_t secret_key[64];
    uint8_t cluster[16];
    memset(cluster, FAKE_CLUSTER_BYTE, sizeof cluster);
    assert_int_equal(crypto_sign_seed_keypair(public_key, secret_key, seed), 0);
    assert_int_equal(crypto_sign_verify_detached(envelope.signature.data, envelope.bytes.data,
                                                 envelope.bytes.size, public_key),
                     0);
    assert_memory_equal(envelope.cluster.data, cluster, sizeof cluster);
    assert_memory_equal(envelope.nonce.data, nonce, 16);
    assert_true(slice_is_text(envelope.author, "alice"));
    assert_true(slice_is_text(envelope.kind, "poll.close"));
    uint64_t wall_ms = clock_wall_ms(&clock_system);
    assert_in_range(envelope.not_after_ms, wall_ms + 3540u * 1000u, wall_ms + 3600u * 1000u);
    envelope_close(&envelope);
    codec_tree_close(&params);
}

static void commands_are_signed(void **state)
{
    (void)state;
    static const struct fake_script script[] = {{.step = FAKE_HELLO},
                                                {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    uint8_t nonces[2][16];
    struct conclave_bytes reply;
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(client_submit(client, nonces[i], &reply), CONCLAVE_OK);
        assert_bytes(reply, reply_ok, sizeof reply_ok);
        assert_command(node, i + 1, nonces[i]);
    }
    assert_memory_not_equal(nonces[0], nonces[1], 16);
    conclave_close(client);
    fake_node_stop(node);
}

static void commands_are_signed_without_being_sent(void **state)
{
    (void)state;
    static const struct fake_script script[] = {{.step = FAKE_HELLO},
                                                {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}};
    static const uint8_t body[] = {0x80};
    static const uint8_t seed[32] = {1, 2, 3};
    uint8_t public_key[32];
    uint8_t secret_key[64];
    uint8_t nonce[16];
    struct conclave_bytes command;
    struct conclave_bytes reply;
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    assert_int_equal(crypto_sign_seed_keypair(public_key, secret_key, seed), 0);
    assert_int_equal(conclave_sign(client, "alice", secret_key, "poll.close", body, sizeof body,
                                   nonce, &command),
                     CONCLAVE_OK);
    assert_int_equal(fake_node_request_count(node), 1); /* hello */
    assert_int_equal(conclave_submit_signed(client, command.data, command.size, &reply),
                     CONCLAVE_OK);
    assert_bytes(reply, reply_ok, sizeof reply_ok);
    assert_command(node, 1, nonce);
    conclave_close(client);
    fake_node_stop(node);

    client = client_of((const char *const[]){fake_node_nobody()}, 1, 100);
    assert_int_equal(conclave_sign(client, "alice", secret_key, "poll.close", body, sizeof body,
                                   nonce, &command),
                     CONCLAVE_UNREACHABLE);
    assert_int_equal(command.size, 0);
    conclave_close(client);
}

/* Expects the same bytes to be sent to another node after a lost answer, and the first reply to be
 * returned. */
static void commands_are_sent_again_byte_for_byte(void **state)
{
    (void)state;
    static const enum fake_step lost[] = {FAKE_HANG_UP, FAKE_SILENCE, FAKE_GARBAGE};
    for (size_t i = 0; i < sizeof lost / sizeof lost[0]; i++) {
        const struct fake_script first[] = {{.step = FAKE_HELLO}, {.step = lost[i]}};
        static const struct fake_script second[] = {
            {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}};
        struct fake_node *one = fake_node_start(SCRIPT(first));
        struct fake_node *two = fake_node_start(SCRIPT(second));
        const char *endpoints[] = {fake_node_address(one), fake_node_address(two)};
        struct conclave_client *client = client_of(endpoints, 2, 9000);
        uint8_t nonce[16];
        struct conclave_bytes reply;
        assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_OK);
        assert_bytes(reply, reply_ok, sizeof reply_ok);
        assert_command(one, 1, nonce);
        /* While the first node is silent, the second one is probed. */
        size_t last = fake_node_request_count(two) - 1;
        assert_command(two, last, nonce);
        struct conclave_bytes command = conclave_last_command(client);
        for (int which = 0; which < 2; which++) {
            /* {command: bin, timeout_ms}: the command is the bytes behind the bin's head */
            struct slice params = which == 0 ? fake_node_params(one, 1)
                                             : fake_node_params(two, last);
            assert_true(params.size > command.size);
            assert_non_null(memmem(params.data, params.size, command.data, command.size));
        }
        conclave_close(client);
        fake_node_stop(one);
        fake_node_stop(two);
    }
}

static void unknown_outcomes_are_reported(void **state)
{
    (void)state;
    static const struct {
        struct fake_script steps[3];
        enum conclave_code code;
    } cases[] = {
        /* sent, without an answer */
        {{{.step = FAKE_HELLO}, {.step = FAKE_SILENCE}, {.step = FAKE_SILENCE}},
         CONCLAVE_UNKNOWN_OUTCOME},
        {{{.step = FAKE_HELLO}, {.step = FAKE_HANG_UP}, {.step = FAKE_HANG_UP}},
         CONCLAVE_UNKNOWN_OUTCOME},
        /* the first try may be in the log, and later tries are not accepted */
        {{{.step = FAKE_HELLO}, {.step = FAKE_HANG_UP}, {.step = FAKE_ERROR, .text = "no_leader"}},
         CONCLAVE_UNKNOWN_OUTCOME},
        {{{.step = FAKE_HELLO},
          {.step = FAKE_ERROR, .text = "unknown_outcome"},
          {.step = FAKE_ERROR, .text = "busy"}},
         CONCLAVE_UNKNOWN_OUTCOME},
        /* the refusal may have a later cause than the first try */
        {{{.step = FAKE_HELLO}, {.step = FAKE_HANG_UP}, {.step = FAKE_ERROR, .text = "expired"}},
         CONCLAVE_UNKNOWN_OUTCOME},
        {{{.step = FAKE_HELLO}, {.step = FAKE_HANG_UP}, {.step = FAKE_ERROR, .text = "not_active"}},
         CONCLAVE_UNKNOWN_OUTCOME},
        /* the refusal applies to the first try as well */
        {{{.step = FAKE_HELLO},
          {.step = FAKE_HANG_UP},
          {.step = FAKE_ERROR, .text = "bad_signature"}},
         CONCLAVE_BAD_SIGNATURE},
        /* not accepted by any node */
        {{{.step = FAKE_HELLO},
          {.step = FAKE_ERROR, .text = "no_leader"},
          {.step = FAKE_ERROR, .text = "no_leader"}},
         CONCLAVE_NO_LEADER},
        {{{.step = FAKE_HELLO},
          {.step = FAKE_ERROR, .text = "busy"},
          {.step = FAKE_ERROR, .text = "busy"}},
         CONCLAVE_BUSY},
        {{{.step = FAKE_HELLO},
          {.step = FAKE_ERROR, .text = "unknown_author"},
          {.step = FAKE_SILENCE}},
         CONCLAVE_UNKNOWN_AUTHOR},
    };
    struct client_attempt attempts[sizeof cases / sizeof cases[0]] = {0};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        client_attempt_start(&attempts[i], cases[i].steps, 3, true);
    }
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        client_attempt_expect(&attempts[i], cases[i].code);
    }
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(attempts[i].result.size, 0);
        assert_int_equal(conclave_last_failure(attempts[i].client)->code, cases[i].code);
        assert_command(attempts[i].node, 1, attempts[i].nonce);
        client_attempt_end(&attempts[i]);
    }
}

/* Expects UNREACHABLE, not an unknown outcome, if all nodes are gone before the command is sent. */
static void commands_that_were_never_sent_have_a_known_outcome(void **state)
{
    (void)state;
    static const struct fake_script script[] = {{.step = FAKE_HELLO}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    uint8_t bytes[16];
    struct conclave_bytes reply;
    assert_int_equal(conclave_cluster_id(client, bytes), CONCLAVE_OK);
    conclave_set_timeout(client, 300);
    fake_node_stop(node);
    assert_int_equal(client_submit(client, bytes, &reply), CONCLAVE_UNREACHABLE);
    assert_true(conclave_last_command(client).size > 0);
    conclave_close(client);
}

static void refusals_carry_the_reply(void **state)
{
    (void)state;
    static const struct fake_script script[] = {
        {.step = FAKE_HELLO}, {.step = FAKE_ANSWER, .result = PACKED(reply_closed)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    uint8_t nonce[16];
    struct conclave_bytes reply;
    assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_POLL_CLOSED);
    assert_bytes(reply, reply_closed, sizeof reply_closed);
    assert_string_equal(conclave_last_failure(client)->message,
                        conclave_code_text(CONCLAVE_POLL_CLOSED));
    /* Submit the same command again, unchanged. */
    struct conclave_bytes command = conclave_last_command(client);
    assert_int_equal(conclave_submit_signed(client, command.data, command.size, &reply),
                     CONCLAVE_POLL_CLOSED);
    assert_command(node, 2, nonce);
    conclave_close(client);
    fake_node_stop(node);
}

/* A refusal with the index 0 uses up no nonce, so a node that got an earlier try can still have the
 * command accepted when the author's status has changed. */
static void an_unstored_refusal_does_not_settle_an_earlier_try(void **state)
{
    (void)state;
    /* {"code": "not_chair", "index": 0} */
    static const uint8_t unstored[] = {0x82, 0xa4, 'c', 'o', 'd', 'e', 0xa9, 'n',
                                       'o',  't',  '_', 'c', 'h', 'a', 'i',  'r',
                                       0xa5, 'i',  'n', 'd', 'e', 'x', 0};
    static const struct fake_script script[] = {{.step = FAKE_HELLO},
                                                {.step = FAKE_HANG_UP},
                                                {.step = FAKE_ANSWER, .result = PACKED(unstored)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    uint8_t nonce[16];
    struct conclave_bytes reply;
    assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_UNKNOWN_OUTCOME);
    assert_int_equal(reply.size, 0);
    assert_non_null(
        strstr(conclave_last_failure(client)->message, conclave_code_text(CONCLAVE_NOT_CHAIR)));
    assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_NOT_CHAIR);
    assert_bytes(reply, unstored, sizeof unstored);
    conclave_close(client);
    fake_node_stop(node);
}

/* A guard that refuses the node at the address in `context`. */
static enum conclave_code refuse_one(void *context, struct client_probe *probe)
{
    static const uint8_t no_params[] = {0x80};
    struct slice answer;
    if (strcmp(client_probe_endpoint(probe), context) == 0) {
        return client_probe_refuse(probe, "another history");
    }
    return client_probe_ask(probe, "hello", slice_of(no_params, sizeof no_params), &answer);
}

static void one_forked_node_does_not_end_the_wait_for_a_leader(void **state)
{
    (void)state;
    static const struct fake_script lying[] = {{.step = FAKE_HELLO}};
    static const struct fake_script electing[] = {
        {.step = FAKE_HELLO},
        {.step = FAKE_ERROR, .text = "no_leader"},
        {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}};
    struct fake_node *nodes[] = {fake_node_start(SCRIPT(lying)), fake_node_start(SCRIPT(electing))};
    const char *endpoints[] = {fake_node_address(nodes[0]), fake_node_address(nodes[1])};
    struct conclave_client *client = client_of(endpoints, 2, ENOUGH_MS);
    char liar[64];
    uint8_t nonce[16];
    struct conclave_bytes reply;
    (void)snprintf(liar, sizeof liar, "%s", endpoints[0]);
    client_guard_set(client, (struct client_guard){.check = refuse_one, .context = liar});
    assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_OK);
    /* The liar gets only the hello before signing, which a busy machine may have to repeat. */
    for (size_t n = 0; n < fake_node_request_count(nodes[0]); n++) {
        assert_true(slice_is_text(fake_node_method(nodes[0], n), "hello"));
    }
    conclave_close(client);
    fake_node_stop(nodes[0]);
    fake_node_stop(nodes[1]);
}

static void commands_have_a_limit(void **state)
{
    (void)state;
    static const struct fake_script script[] = {{.step = FAKE_HELLO}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    struct buffer body;
    struct conclave_bytes reply;
    uint8_t nonce[16];
    uint8_t secret_key[64] = {0};
    static const uint8_t filling[LIMIT_COMMAND_BYTES];
    buffer_init(&body, 2 * LIMIT_COMMAND_BYTES);
    codec_write_map(&body, 1);
    codec_write_text(&body, "x");
    codec_write_bytes(&body, slice_of(filling, sizeof filling));
    assert_int_equal(
        conclave_submit(client, "alice", secret_key, "x", body.data, body.size, nonce, &reply),
        CONCLAVE_TOO_LARGE);
    assert_int_equal(fake_node_request_count(node), 1);
    buffer_close(&body);
    conclave_close(client);
    fake_node_stop(node);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(commands_are_signed),
        cmocka_unit_test(commands_are_signed_without_being_sent),
        cmocka_unit_test(commands_are_sent_again_byte_for_byte),
        cmocka_unit_test(unknown_outcomes_are_reported),
        cmocka_unit_test(commands_that_were_never_sent_have_a_known_outcome),
        cmocka_unit_test(refusals_carry_the_reply),
        cmocka_unit_test(an_unstored_refusal_does_not_settle_an_earlier_try),
        cmocka_unit_test(one_forked_node_does_not_end_the_wait_for_a_leader),
        cmocka_unit_test(commands_have_a_limit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
