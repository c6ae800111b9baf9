/* Tests the share of the disk that a node gives each author, and when it screens commands. The
 * expected numbers are calculated by hand from the limits in each test. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>
#include <sodium.h>

#include "support/rpc_fixture.h"

#define MEMBER ROLE_SET(ROLE_MEMBER)

/* With its envelope and the estimate for the state, a command costs between 10,512 and 10,750
 * bytes. */
#define BODY_BYTES 10000u

/* A reply {"code": "not_active", "message": "no"}. */
#define REFUSED \
    "\x82\xa4"  \
    "code\xaanot_active\xa7message\xa2no"

static struct rpc_fixture *open_as(role_set roles)
{
    const struct rpc_limits limits = {.disk = {.per_second = 1000, .burst = 200000}};
    struct rpc_fixture *fixture = fixture_open_limited(&limits);
    fixture->replica->authors[0].author.roles = roles;
    return fixture;
}

static void submit(struct rpc_fixture *fixture, uint32_t message_id)
{
    msgpack_sbuffer params;
    msgpack_sbuffer_init(&params);
    const struct fixture_command command = {.nonce = message_id, .body_bytes = BODY_BYTES};
    fixture_write_submit(fixture, &command, 0, &params);
    fixture_request(fixture, 1, message_id, "submit", fixture_slice(&params));
    msgpack_sbuffer_destroy(&params);
    fixture_verify(fixture);
}

static void submit_many(struct rpc_fixture *fixture, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        submit(fixture, i);
    }
}

static void finish_read(struct rpc_fixture *fixture)
{
    fixture_readable(fixture, fixture->replica->read_count - 1, CONCLAVE_OK);
    fixture_verify(fixture);
}

static void expect_screened(struct rpc_fixture *fixture, uint32_t message_id)
{
    msgpack_unpacked message;
    const msgpack_object *reply = fixture_expect_result(fixture, 1, message_id, &message);
    assert_memory_equal(fixture_get(reply, "code")->via.str.ptr, "not_active", 10);
    msgpack_unpacked_destroy(&message);
}

static void each_status_has_its_share_of_the_disk(void **state)
{
    (void)state;
    static const struct {
        role_set roles;
        unsigned accepted;
    } cases[] = {{MEMBER, 19},
                 {ROLE_SET(ROLE_HISTORIC), 19},
                 {ROLE_SET(ROLE_APPLICANT), 3},
                 {ROLE_SET(ROLE_SUSPENDED), 3},
                 {ROLE_SET(ROLE_RETIRED), 3},
                 {MEMBER | ROLE_SET(ROLE_CHAIR), 30}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct rpc_fixture *fixture = open_as(cases[i].roles);
        submit_many(fixture, 30);
        assert_int_equal(fixture->replica->submit_count, cases[i].accepted);
        fixture_close(fixture);
    }
}

static void the_share_returns_with_time_and_not_with_a_new_key(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = open_as(MEMBER);
    struct machine_author *author = &fixture->replica->authors[0].author;
    submit_many(fixture, 19);
    memcpy(author->more_keys[author->more_key_count++], author->public_key, 32);
    author->public_key[0]++;
    author->public_key[8]++;
    submit(fixture, 19);
    fixture_verify(fixture);
    fixture_expect_error(fixture, 1, 19, "rate_limited", "disk quota");
    fixture->now_ms += 5000;
    submit(fixture, 20);
    assert_int_equal(fixture->replica->submit_count, 20);
    fixture_close(fixture);
}

/* A stranger can send copies of a member's commands. Three of them use an eighth of the share. */
static void copies_use_only_an_eighth_of_the_share(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = open_as(MEMBER);
    fixture->replica->screened = FIXTURE_BYTES(REFUSED);
    submit_many(fixture, 3);
    for (uint32_t i = 3; i < 30; i++) {
        submit(fixture, i);
        finish_read(fixture);
        expect_screened(fixture, i);
    }
    assert_int_equal(fixture->replica->submit_count, 3);
    fixture->replica->screened = slice_of("", 0);
    submit_many(fixture, 30);
    assert_int_equal(fixture->replica->submit_count, 19);
    fixture_close(fixture);
}

static void a_lagging_node_catches_up_before_it_refuses(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = open_as(ROLE_SET(ROLE_SUSPENDED));
    fixture->replica->screened = FIXTURE_BYTES(REFUSED);
    submit(fixture, 1);
    assert_true(fixture_silent(fixture, 1));
    finish_read(fixture);
    expect_screened(fixture, 1);

    submit(fixture, 2);
    fixture_readable(fixture, 1, CONCLAVE_UNKNOWN_OUTCOME);
    fixture_expect_error(fixture, 1, 2, "no_leader", "not in the log");
    assert_int_equal(fixture->replica->submit_count, 0);

    submit(fixture, 3);
    fixture->replica->authors[0].author.roles = MEMBER; /* the read brings the end of suspension */
    finish_read(fixture);
    assert_int_equal(fixture->replica->submit_count, 1);
    fixture_close(fixture);
}

/* Sends a member.stop of ada, signed by the key whose seed begins with this number. */
static void stop_with(struct rpc_fixture *fixture, uint32_t number, uint32_t message_id)
{
    uint8_t seed[32] = {0};
    uint8_t body[6 + 32] = {0x81, 0xa2, 'b', 'y', 0xc4, 32};
    msgpack_sbuffer params;
    memcpy(seed, &number, sizeof number);
    assert_int_equal(crypto_sign_seed_keypair(body + 6, fixture->secret_key, seed), 0);
    const struct fixture_command command = {
        .kind = "member.stop", .nonce = message_id, .body = slice_of(body, sizeof body)};
    msgpack_sbuffer_init(&params);
    fixture_write_submit(fixture, &command, 0, &params);
    fixture_request(fixture, 1, message_id, "submit", fixture_slice(&params));
    msgpack_sbuffer_destroy(&params);
    fixture_verify(fixture);
}

/* The two public keys have the same first four bytes. A command costs 32,768 bytes, and the seventh
 * takes the rest of the share. */
static void a_similar_key_cannot_use_up_the_share_of_a_named_key(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = open_as(MEMBER);
    for (uint32_t i = 0; i < 10; i++) {
        stop_with(fixture, 76695, i);
    }
    assert_int_equal(fixture->replica->submit_count, 7);
    stop_with(fixture, 143203, 10);
    assert_int_equal(fixture->replica->submit_count, 8);
    fixture_close(fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_status_has_its_share_of_the_disk),
        cmocka_unit_test(the_share_returns_with_time_and_not_with_a_new_key),
        cmocka_unit_test(copies_use_only_an_eighth_of_the_share),
        cmocka_unit_test(a_lagging_node_catches_up_before_it_refuses),
        cmocka_unit_test(a_similar_key_cannot_use_up_the_share_of_a_named_key),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
