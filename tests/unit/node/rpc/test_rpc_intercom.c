/* Tests host.call and host.serve at node 1. The reader key of host N is 32 bytes of the value N,
 * and its trustee's key has the value 10 + N. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "common/codec/writer.h"
#include "node/rpc/access.h"
#include "node/rpc/session.h"
#include "support/rpc_fixture.h"

/* The connections. */
enum {
    SERVICE = 2,
    RESTARTED, /* the service again */
    SECOND,
    THIRD
};

static struct rpc_fixture *fixture;
static struct buffer nodes;
static const char *service;

static void connect_host(uint64_t connection, uint8_t host)
{
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    memset(key, host, sizeof key);
    fixture_connect(fixture, connection);
    access_grant(session_find(fixture->rpc, connection), slice_of_text("ada"), key);
}

static int set_up(void **state)
{
    (void)state;
    fixture = fixture_open();
    service = "mail";
    struct machine_author *readers = &fixture->replica->authors[0].author;
    readers->roles = ROLE_SET(ROLE_READER);
    readers->more_key_count = 3;
    buffer_init(&nodes, 1024);
    codec_write_map(&nodes, 1);
    codec_write_text(&nodes, "items");
    codec_write_array(&nodes, 3);
    for (uint8_t host = 1; host <= 3; host++) {
        uint8_t *key = readers->more_keys[host - 1];
        memset(key, host, AUTH_PUBLIC_KEY_BYTES);
        codec_write_map(&nodes, 6);
        codec_write_text(&nodes, "id");
        codec_write_u64(&nodes, host);
        codec_pair_text(&nodes, "role", "voter");
        codec_pair_text(&nodes, "peer", "a:1");
        codec_pair_text(&nodes, "client", "a:2");
        codec_write_text(&nodes, "reader");
        codec_write_bytes(&nodes, slice_of(key, AUTH_PUBLIC_KEY_BYTES));
        uint8_t trustee[AUTH_PUBLIC_KEY_BYTES];
        memset(trustee, 10 + host, sizeof trustee);
        codec_write_text(&nodes, "trustee");
        codec_write_bytes(&nodes, slice_of(trustee, sizeof trustee));
    }
    fixture->replica->query_answer = buffer_slice(&nodes);
    fixture->replica->status.node_id = 1;
    connect_host(SERVICE, 1);
    connect_host(RESTARTED, 1);
    connect_host(SECOND, 2);
    connect_host(THIRD, 3);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    fixture_close(fixture);
    buffer_close(&nodes);
    return 0;
}

/* Sends host.call with the field `body`, or host.serve with the field `reply`. */
static void send_bytes(uint64_t connection, uint32_t id, const char *method, const char *field,
                       const char *bytes)
{
    struct buffer params;
    buffer_init(&params, 1024);
    struct codec_map map = codec_map_begin(&params);
    codec_write_text(&params, "node");
    codec_write_u64(&params, 1);
    codec_pair_text(&params, "service", service);
    if (bytes != NULL) {
        codec_write_text(&params, field);
        codec_write_bytes(&params, slice_of_text(bytes));
    }
    codec_map_end(map);
    fixture_request(fixture, connection, id, method, buffer_slice(&params));
    buffer_close(&params);
}

static void call(uint64_t connection, uint32_t id, const char *body)
{
    send_bytes(connection, id, "host.call", "body", body);
}

static void serve(uint64_t connection, uint32_t id, const char *reply)
{
    send_bytes(connection, id, "host.serve", "reply", reply);
}

/* `caller` is 0 for the answer to a call, and `body` NULL for an answer without a call. */
static void expect(uint64_t connection, uint32_t id, uint64_t caller, const char *body)
{
    msgpack_unpacked message;
    const msgpack_object *result = fixture_expect_result(fixture, connection, id, &message);
    assert_int_equal(result->via.map.size, (caller != 0) + (body != NULL));
    if (caller != 0) {
        assert_int_equal(fixture_get(result, "caller")->via.u64, caller);
    }
    if (body != NULL) {
        const msgpack_object_bin bytes = fixture_get(result, "body")->via.bin;
        assert_true(slice_is_text(slice_of(bytes.ptr, bytes.size), body));
    }
    msgpack_unpacked_destroy(&message);
}

static void pass_time(uint64_t ms)
{
    fixture->now_ms += ms;
    rpc_run(fixture->rpc);
}

static void calls_are_served_one_at_a_time_in_order(void **state)
{
    (void)state;
    serve(SERVICE, 1, NULL);
    call(THIRD, 1, "first");
    call(SECOND, 1, "second");
    expect(SERVICE, 1, 3, "first");
    assert_true(fixture_silent(fixture, SERVICE));
    serve(SERVICE, 2, "one");
    expect(THIRD, 1, 0, "one");
    expect(SERVICE, 2, 2, "second");
    serve(SERVICE, 3, "");
    expect(SECOND, 1, 0, "");
    assert_int_equal(rpc_deadline_ms(fixture->rpc), fixture->now_ms + 5000);
    pass_time(5000);
    expect(SERVICE, 3, 0, NULL);
    assert_int_equal(rpc_requests_in_flight(fixture->rpc), 0);
}

static void only_the_own_host_serves(void **state)
{
    (void)state;
    serve(SECOND, 1, NULL);
    fixture_expect_error(fixture, SECOND, 1, "unauthorised", "its own host");
    call(THIRD, 1, "hello");
    fixture_expect_error(fixture, THIRD, 1, "not_found", "does not run");
}

static void the_own_trustee_alone_serves_shares_and_nothing_else(void **)
{
    enum {
        OWN_TRUSTEE = THIRD + 1,
        OTHER_TRUSTEE
    };
    struct machine_author *author = &fixture->replica->authors[0].author;
    author->roles |= ROLE_SET(ROLE_TRUSTEE);
    memset(author->public_key, 11, AUTH_PUBLIC_KEY_BYTES);
    memset(author->more_keys[2], 12, AUTH_PUBLIC_KEY_BYTES);
    connect_host(OWN_TRUSTEE, 11);
    connect_host(OTHER_TRUSTEE, 12);
    serve(OWN_TRUSTEE, 1, nullptr);
    fixture_expect_error(fixture, OWN_TRUSTEE, 1, "proof_needed", "");
    service = "shares";
    serve(SERVICE, 1, nullptr);
    fixture_expect_error(fixture, SERVICE, 1, "unauthorised", "its own host");
    serve(OTHER_TRUSTEE, 1, nullptr);
    fixture_expect_error(fixture, OTHER_TRUSTEE, 1, "unauthorised", "its own host");
    serve(OWN_TRUSTEE, 2, nullptr);
    call(SERVICE, 2, "");
    expect(OWN_TRUSTEE, 2, 1, "");
}

static void a_call_for_another_node_is_refused(void **state)
{
    (void)state;
    fixture->replica->status.node_id = 2;
    serve(SECOND, 1, NULL);
    call(THIRD, 1, "for node 1");
    fixture_expect_error(fixture, THIRD, 1, "unauthorised", "another node");
}

static void a_late_reply_reaches_no_other_call(void **state)
{
    (void)state;
    serve(SERVICE, 1, NULL);
    call(SECOND, 1, "slow");
    expect(SERVICE, 1, 2, "slow");
    pass_time(5000);
    fixture_expect_error(fixture, SECOND, 1, "unknown_outcome", "no answer");
    call(THIRD, 1, "next");
    serve(SERVICE, 2, "for the slow one");
    assert_true(fixture_silent(fixture, THIRD));
    expect(SERVICE, 2, 3, "next");
}

static void no_call_is_delivered_twice_after_a_restart(void **state)
{
    (void)state;
    serve(SERVICE, 1, NULL);
    call(SECOND, 1, "taken");
    call(THIRD, 1, "waiting");
    serve(RESTARTED, 1, "not its call");
    fixture_expect_error(fixture, SECOND, 1, "unknown_outcome", "no answer");
    expect(RESTARTED, 1, 3, "waiting");
    fixture_disconnect(fixture, RESTARTED);
    pass_time(0);
    fixture_expect_error(fixture, THIRD, 1, "unknown_outcome", "no answer");
}

static void closed_connections_leave_nothing_behind(void **state)
{
    (void)state;
    serve(SERVICE, 1, NULL);
    call(SECOND, 1, "gone");
    fixture_disconnect(fixture, SECOND);
    serve(SERVICE, 2, "to nobody");
    fixture_disconnect(fixture, SERVICE);
    pass_time(0);
    assert_int_equal(rpc_requests_in_flight(fixture->rpc), 0);
}

static void one_host_cannot_shut_out_another(void **state)
{
    (void)state;
    serve(SERVICE, 1, NULL);
    for (uint32_t id = 1; id <= 17; id++) {
        call(SECOND, id, "again");
    }
    fixture_expect_error(fixture, SECOND, 17, "busy", "too many calls");
    call(THIRD, 1, "mine");
    assert_true(fixture_silent(fixture, THIRD));
}

static void a_stopping_node_does_not_wait_for_services(void **state)
{
    (void)state;
    serve(SERVICE, 1, NULL);
    rpc_stop(fixture->rpc);
    pass_time(0);
    assert_int_equal(rpc_requests_in_flight(fixture->rpc), 0);
}

static void report(uint64_t connection, uint32_t id, const char *name)
{
    [[gnu::cleanup(buffer_close)]] struct buffer params;
    buffer_init(&params, 1024);
    codec_write_map(&params, 2);
    codec_pair_text(&params, "service", name);
    codec_pair_text(&params, "state", "ok");
    fixture_request(fixture, connection, id, "host.report", buffer_slice(&params));
}

/* A gateway whose own node is down still serves members, so that is no outage. */
static void the_replica_learns_of_the_gateway_of_any_host(void **)
{
    report(SERVICE, 1, "mailer");
    assert_int_equal(fixture->replica->gateway_reports, 0);
    report(SERVICE, 2, "gateway");
    assert_int_equal(fixture->replica->gateway_reports, 1);
    report(SECOND, 1, "gateway");
    fixture_expect_error(fixture, SECOND, 1, "unauthorised", "its own host");
    assert_int_equal(fixture->replica->gateway_reports, 2);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(calls_are_served_one_at_a_time_in_order),
        TEST(only_the_own_host_serves),
        TEST(the_own_trustee_alone_serves_shares_and_nothing_else),
        TEST(a_call_for_another_node_is_refused),
        TEST(a_late_reply_reaches_no_other_call),
        TEST(no_call_is_delivered_twice_after_a_restart),
        TEST(closed_connections_leave_nothing_behind),
        TEST(one_host_cannot_shut_out_another),
        TEST(a_stopping_node_does_not_wait_for_services),
        TEST(the_replica_learns_of_the_gateway_of_any_host),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
