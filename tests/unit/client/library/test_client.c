/* Tests libconclave with scripted nodes: its results when nodes are down, fail, answer late, or
 * send something invalid. */
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <conclave/limits.h>

#include "client/library/address.h"
#include "common/codec/reader.h"
#include "common/codec/writer.h"
#include "unit/support/client_calls.h"

/* {"answer": 42} as MessagePack, by its specification. */
static const uint8_t answer_42[] = {0x81, 0xa6, 'a', 'n', 's', 'w', 'e', 'r', 0x2a};
/* {"index": 7} */
static const uint8_t index_7[] = {0x81, 0xa5, 'i', 'n', 'd', 'e', 'x', 0x07};
/* {"type": "x"} */
static const uint8_t event_x[] = {0x81, 0xa4, 't', 'y', 'p', 'e', 0xa1, 'x'};

static void assert_bytes(struct conclave_bytes bytes, const uint8_t *expected, size_t size)
{
    assert_int_equal(bytes.size, size);
    assert_memory_equal(bytes.data, expected, size);
}

static void addresses_are_host_and_port(void **state)
{
    (void)state;
    static const char *const good[] = {"127.0.0.1:7201", "[::1]:7201", "node-1.example:1",
                                       "a:65535"};
    static const char *const bad[] = {
        "",        "127.0.0.1", "127.0.0.1:",   ":7201",    "a:0",  "a:65536", "a:72 01", "a b:1",
        "::1:720", "[::1:7201", "http://a:80/", "a:123456", "[]:1", "a:-1",    "a:+1",    "a\n:1"};
    struct client_address address;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_int_equal(client_address_parse(&address, good[i]), CONCLAVE_OK);
        assert_string_equal(address.text, good[i]);
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(client_address_parse(&address, bad[i]), CONCLAVE_USAGE);
    }
    assert_int_equal(client_address_parse(&address, "[::1]:7201"), CONCLAVE_OK);
    assert_string_equal(address.host, "::1");
    assert_string_equal(address.port, "7201");
}

static void open_refuses_what_is_no_address(void **state)
{
    (void)state;
    const char *endpoints[LIMIT_ENDPOINTS + 1];
    for (size_t i = 0; i < LIMIT_ENDPOINTS + 1; i++) {
        endpoints[i] = "127.0.0.1:1";
    }
    struct conclave_options options = {.endpoints = endpoints};
    struct conclave_client *client;
    assert_int_equal(conclave_open(&options, &client), CONCLAVE_USAGE);
    options.endpoint_count = LIMIT_ENDPOINTS + 1;
    assert_int_equal(conclave_open(&options, &client), CONCLAVE_USAGE);
    options.endpoint_count = 2;
    endpoints[1] = "nonsense";
    assert_int_equal(conclave_open(&options, &client), CONCLAVE_USAGE);
    assert_null(client);
}

static void cluster_id_is_asked_once(void **state)
{
    (void)state;
    static const struct fake_script script[] = {{.step = FAKE_HELLO}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    uint8_t expected[16];
    uint8_t cluster[16];
    memset(expected, FAKE_CLUSTER_BYTE, sizeof expected);
    assert_int_equal(conclave_cluster_id(client, cluster), CONCLAVE_OK);
    assert_int_equal(conclave_cluster_id(client, cluster), CONCLAVE_OK);
    assert_memory_equal(cluster, expected, sizeof expected);
    assert_int_equal(fake_node_request_count(node), 1);
    assert_true(slice_is_text(fake_node_method(node, 0), "hello"));
    conclave_close(client);
    fake_node_stop(node);
}

/* Expects a query's params to reach the node with `timeout_ms` added, in every format of the map
 * header. */
static void params_get_a_timeout(void **state)
{
    (void)state;
    static const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = PACKED(answer_42)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, 9000);
    for (uint32_t count = 0; count < 18; count++) {
        struct buffer params;
        buffer_init(&params, 4096);
        codec_write_map(&params, count);
        for (uint32_t i = 0; i < count; i++) {
            char key[3] = {'k', (char)('a' + i), 0};
            codec_write_text(&params, key);
            codec_write_u64(&params, i);
        }
        struct conclave_bytes result;
        const uint64_t asked_ms = client_clock_ms();
        assert_int_equal(conclave_query(client, "poll.get", params.data, params.size, &result),
                         CONCLAVE_OK);
        const uint64_t taken_ms = client_clock_ms() - asked_ms;
        buffer_close(&params);
        struct codec_tree tree;
        assert_int_equal(codec_parse(&tree, fake_node_params(node, count)), CONCLAVE_OK);
        assert_int_equal(tree.root.type, MSGPACK_OBJECT_MAP);
        assert_int_equal(tree.root.via.map.size, count + 1);
        const msgpack_object_kv *last = &tree.root.via.map.ptr[count];
        assert_int_equal(last->key.via.str.size, strlen("timeout_ms"));
        assert_memory_equal(last->key.via.str.ptr, "timeout_ms", strlen("timeout_ms"));
        /* A later try gets a third of the call's time, because other nodes may be tried after
         * it. */
        assert_true(last->val.via.u64 <= 3000);
        assert_true(last->val.via.u64 >= (9000 - taken_ms) / 3);
        codec_tree_close(&tree);
    }
    conclave_close(client);
    fake_node_stop(node);
}

/* Expects all three formats of a map header in MessagePack to be accepted. */
static void params_are_a_map_in_any_form(void **state)
{
    (void)state;
    static const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = PACKED(answer_42)}};
    static const uint8_t map_32[] = {0xdf, 0, 0, 0, 1, 0xa1, 'a', 0x05}; /* {"a": 5} */
    static const uint8_t number[] = {0x01};
    static const uint8_t cut_off[] = {0xdf, 0, 0, 0};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    struct conclave_bytes result;
    assert_int_equal(conclave_query(client, "poll.get", map_32, sizeof map_32, &result),
                     CONCLAVE_OK);
    /* {"a": 5, "timeout_ms": ...} */
    static const uint8_t expected[] = {0x82, 0xa1, 'a', 0x05, 0xaa, 't', 'i', 'm',
                                       'e',  'o',  'u', 't',  '_',  'm', 's'};
    const struct slice params = fake_node_params(node, 0);
    assert_true(params.size > sizeof expected);
    assert_memory_equal(params.data, expected, sizeof expected);

    assert_int_equal(conclave_query(client, "poll.get", number, sizeof number, &result),
                     CONCLAVE_BAD_REQUEST);
    assert_int_equal(conclave_last_failure(client)->code, CONCLAVE_BAD_REQUEST);
    assert_int_equal(conclave_query(client, "poll.get", cut_off, sizeof cut_off, &result),
                     CONCLAVE_BAD_REQUEST);
    assert_int_equal(conclave_ask(client, 0, "poll.get", number, sizeof number, ENOUGH_MS, &result),
                     CONCLAVE_BAD_REQUEST);
    assert_int_equal(fake_node_request_count(node), 1);
    conclave_close(client);
    fake_node_stop(node);
}

/* Expects every node to get a timeout above 0, however short the time and however many the nodes.
 * Nodes refuse a timeout of 0 as bad_request. */
static void nodes_get_some_time(void **state)
{
    (void)state;
    static const struct fake_script script[] = {{.step = FAKE_ANSWER, .result = PACKED(answer_42)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    const char *endpoint = fake_node_address(node);
    const char *const endpoints[] = {endpoint, endpoint, endpoint};
    struct conclave_client *client = client_of(endpoints, 3, 9000);
    struct conclave_bytes result;
    assert_int_equal(conclave_query(client, "tally", NULL, 0, &result), CONCLAVE_OK);
    conclave_set_timeout(client, 2);
    for (uint64_t end_ms = client_clock_ms() + 60000; fake_node_request_count(node) < 2;) {
        enum conclave_code code = conclave_query(client, "tally", NULL, 0, &result);
        assert_true(code == CONCLAVE_OK || code == CONCLAVE_NO_LEADER ||
                    code == CONCLAVE_UNREACHABLE); /* depends on the time that was left */
        assert_true(client_clock_ms() < end_ms);
    }
    /* {"timeout_ms": 1} */
    static const uint8_t expected[] = {0x81, 0xaa, 't', 'i', 'm', 'e', 'o',
                                       'u',  't',  '_', 'm', 's', 0x01};
    const struct slice params = fake_node_params(node, 1);
    assert_int_equal(params.size, sizeof expected);
    assert_memory_equal(params.data, expected, sizeof expected);
    conclave_close(client);
    fake_node_stop(node);
}

static void query_is_answered(void **state)
{
    static const enum fake_step steps[] = {FAKE_ANSWER, FAKE_WRONG_FIRST, FAKE_TRICKLE};
    (void)state;
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        const struct fake_script script[] = {
            {.step = steps[i], .result = PACKED(answer_42), .event = PACKED(event_x)}};
        struct fake_node *node = fake_node_start(SCRIPT(script));
        struct conclave_client *client = client_of_one(node, ENOUGH_MS);
        struct conclave_bytes result;
        assert_int_equal(conclave_query(client, "tally", NULL, 0, &result), CONCLAVE_OK);
        assert_bytes(result, answer_42, sizeof answer_42);
        assert_int_equal(fake_node_request_count(node), 1);
        conclave_close(client);
        fake_node_stop(node);
    }
}

/* Expects the node to have been asked once, and again only after a round without an answer, of at
 * least `round_ms`. */
static void assert_asked_once(struct fake_node *node, uint64_t start_ms, uint64_t round_ms)
{
    assert_in_range(fake_node_request_count(node), 1,
                    1 + (client_clock_ms() - start_ms) / round_ms);
}

static void query_asks_the_next_node_after_a_failure(void **state)
{
    (void)state;
    static const struct fake_script failing[][1] = {{{.step = FAKE_ERROR, .text = "no_leader"}},
                                                    {{.step = FAKE_ERROR, .text = "not_leader"}},
                                                    {{.step = FAKE_ERROR, .text = "busy"}},
                                                    {{.step = FAKE_ERROR, .text = "shutting_down"}},
                                                    {{.step = FAKE_ERROR, .text = "io"}},
                                                    {{.step = FAKE_HANG_UP}},
                                                    {{.step = FAKE_GARBAGE}},
                                                    {{.step = FAKE_SILENCE}}};
    static const struct fake_script well[] = {{.step = FAKE_ANSWER, .result = PACKED(answer_42)}};
    for (size_t i = 0; i < sizeof failing / sizeof failing[0]; i++) {
        struct fake_node *bad = fake_node_start(failing[i], 1);
        struct fake_node *good = fake_node_start(SCRIPT(well));
        const char *endpoints[] = {fake_node_nobody(), fake_node_address(bad),
                                   fake_node_address(good)};
        struct conclave_client *client = client_of(endpoints, 3, ENOUGH_MS);
        struct conclave_bytes result;
        uint64_t start_ms = client_clock_ms();
        assert_int_equal(conclave_query(client, "tally", NULL, 0, &result), CONCLAVE_OK);
        assert_bytes(result, answer_42, sizeof answer_42);
        assert_asked_once(bad, start_ms, failing[i][0].step == FAKE_SILENCE ? 2000 : 1000);
        /* The client now asks the node that answered first. */
        size_t asked = fake_node_request_count(bad);
        start_ms = client_clock_ms();
        assert_int_equal(conclave_query(client, "tally", NULL, 0, &result), CONCLAVE_OK);
        assert_in_range(fake_node_request_count(bad), asked,
                        asked + (client_clock_ms() - start_ms) / 1000);
        conclave_close(client);
        fake_node_stop(bad);
        fake_node_stop(good);
    }
}

/* Expects a hanging node to delay a query by about a second, whatever the timeout is. Expects
 * conclave_ask to end with its own timeout. */
static void a_hung_node_costs_a_second(void **state)
{
    (void)state;
    static const struct fake_script silent[] = {{.step = FAKE_SILENCE}};
    static const struct fake_script well[] = {{.step = FAKE_ANSWER, .result = PACKED(answer_42)}};
    struct fake_node *bad = fake_node_start(SCRIPT(silent));
    struct fake_node *good = fake_node_start(SCRIPT(well));
    const char *endpoints[] = {fake_node_address(bad), fake_node_address(good)};
    struct conclave_client *client = client_of(endpoints, 2, 30000);
    struct conclave_bytes result;
    uint64_t start_ms = client_clock_ms();
    assert_int_equal(conclave_query(client, "tally", NULL, 0, &result), CONCLAVE_OK);
    assert_in_range(client_clock_ms() - start_ms, 900, 9000); /* not a third of the timeout */
    assert_asked_once(bad, start_ms, 2000);
    conclave_close(client);
    client = client_of(endpoints, 1, ENOUGH_MS);
    start_ms = client_clock_ms();
    assert_int_equal(conclave_ask(client, 0, "status", NULL, 0, 1000, &result),
                     CONCLAVE_UNKNOWN_OUTCOME);
    assert_in_range(client_clock_ms() - start_ms, 950, ENOUGH_MS / 3);
    conclave_close(client);
    fake_node_stop(bad);
    fake_node_stop(good);
}

/* Interrupts the client as soon as the node has a request. */
struct interrupter {
    struct conclave_client *client;
    struct fake_node *node;
};

static void *interrupt_when_asked(void *context)
{
    struct interrupter *this = context;
    while (fake_node_request_count(this->node) == 0) {
        (void)sched_yield();
    }
    conclave_interrupt(this->client);
    return NULL;
}

static void an_interrupt_ends_calls(void **state)
{
    (void)state;
    static const struct fake_script silent[] = {{.step = FAKE_SILENCE}};
    struct fake_node *node = fake_node_start(SCRIPT(silent));
    const char *endpoints[] = {fake_node_address(node)};
    struct conclave_client *client = client_of(endpoints, 1, 10 * ENOUGH_MS);
    struct interrupter interrupter = {client, node};
    struct conclave_bytes result;
    pthread_t thread;
    uint64_t index;
    uint64_t start_ms = client_clock_ms();
    assert_int_equal(pthread_create(&thread, NULL, interrupt_when_asked, &interrupter), 0);
    assert_int_equal(conclave_query(client, "tally", NULL, 0, &result), CONCLAVE_NO_LEADER);
    assert_int_equal(pthread_join(thread, NULL), 0);
    assert_int_equal(conclave_query(client, "tally", NULL, 0, &result), CONCLAVE_UNREACHABLE);
    assert_int_equal(conclave_watch(client, &index), CONCLAVE_UNREACHABLE);
    assert_true(client_clock_ms() - start_ms < ENOUGH_MS);
    conclave_close(client);
    fake_node_stop(node);
}

/* Expects the client to wait for the time in a rate_limited answer, without asking this node or
 * another one. */
static void rate_limits_are_waited_for(void **state)
{
    (void)state;
    static const struct fake_script limited[] = {
        {.step = FAKE_LIMITED, .text = "300"}, {.step = FAKE_ANSWER, .result = PACKED(answer_42)}};
    struct fake_node *node = fake_node_start(SCRIPT(limited));
    struct fake_node *other = fake_node_start(SCRIPT(limited));
    const char *endpoints[] = {fake_node_address(node), fake_node_address(other)};
    struct conclave_client *client = client_of(endpoints, 2, 20000);
    struct conclave_bytes result;
    uint64_t start_ms = client_clock_ms();
    assert_int_equal(conclave_query(client, "tally", NULL, 0, &result), CONCLAVE_OK);
    assert_bytes(result, answer_42, sizeof answer_42);
    uint64_t took_ms = client_clock_ms() - start_ms;
    assert_in_range(took_ms, 290, 15000);
    if (took_ms < 1000) { /* otherwise a request may have timed out */
        assert_int_equal(fake_node_request_count(node), 2);
        assert_int_equal(fake_node_request_count(other), 0);
    }
    conclave_close(client);
    fake_node_stop(node);
    fake_node_stop(other);
}

/* Expects a rate-limited call to end with its timeout. The timeout allows a second request, but not
 * a third. Repeats the test if the second request was not answered in time, as on a busy
 * machine. */
static void rate_limits_end_with_the_time(void **state)
{
    (void)state;
    static const struct fake_script always[] = {{.step = FAKE_LIMITED, .text = "1500"}};
    enum conclave_code code = CONCLAVE_NO_LEADER;
    for (unsigned tries = 0; code == CONCLAVE_NO_LEADER && tries < 20; tries++) {
        struct fake_node *node = fake_node_start(SCRIPT(always));
        struct conclave_client *client = client_of_one(node, 2500);
        struct conclave_bytes result;
        uint64_t start_ms = client_clock_ms();
        code = conclave_query(client, "tally", NULL, 0, &result);
        assert_in_range(client_clock_ms() - start_ms, 1500, 15000);
        assert_in_range(fake_node_request_count(node), 1, 2);
        conclave_close(client);
        fake_node_stop(node);
    }
    assert_int_equal(code, CONCLAVE_RATE_LIMITED);
}

/* Answers like a node that gets no final checkpoint within `timeout_ms`, the only parameter. */
static enum conclave_code wait_in_vain(void *context, struct slice method, struct slice params,
                                       struct buffer *answer)
{
    (void)context;
    (void)method;
    (void)answer;
    struct codec_tree tree;
    TRY(codec_parse(&tree, params));
    (void)poll(NULL, 0, (int)tree.root.via.map.ptr[0].val.via.u64);
    codec_tree_close(&tree);
    return CONCLAVE_NOT_FINAL;
}

/* The first of several nodes gets only a second, and an election can delay a checkpoint longer. */
static void a_receipt_is_awaited_beyond_the_first_try(void **state)
{
    (void)state;
    static const struct fake_script late[] = {{.step = FAKE_COMPUTE, .compute = wait_in_vain},
                                              {.step = FAKE_ANSWER, .result = PACKED(answer_42)}};
    struct fake_node *node = fake_node_start(SCRIPT(late));
    const char *endpoints[] = {fake_node_address(node), fake_node_nobody()};
    struct conclave_client *client = client_of(endpoints, 2, ENOUGH_MS);
    struct conclave_bytes result;
    assert_int_equal(conclave_query(client, "record.receipt", NULL, 0, &result), CONCLAVE_OK);
    assert_bytes(result, answer_42, sizeof answer_42);
    conclave_close(client);
    fake_node_stop(node);
}

static void a_node_that_does_not_wait_is_asked_once(void **state)
{
    (void)state;
    static const struct fake_script never[] = {{.step = FAKE_ERROR, .text = "not_final"}};
    struct fake_node *node = fake_node_start(SCRIPT(never));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    struct conclave_bytes result;
    assert_int_equal(conclave_query(client, "record.receipt", NULL, 0, &result),
                     CONCLAVE_NOT_FINAL);
    assert_int_equal(fake_node_request_count(node), 1);
    conclave_close(client);
    fake_node_stop(node);
}

/* Expects the client to reconnect after the node has closed an idle connection. */
static void query_survives_an_idle_connection_lost(void **state)
{
    (void)state;
    static const struct fake_script script[] = {
        {.step = FAKE_EVENT, .result = PACKED(answer_42), .event = PACKED(event_x)},
        {.step = FAKE_ANSWER, .result = PACKED(answer_42)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    struct conclave_bytes result;
    assert_int_equal(conclave_query(client, "tally", NULL, 0, &result), CONCLAVE_OK);
    assert_int_equal(conclave_query(client, "tally", NULL, 0, &result), CONCLAVE_OK);
    assert_bytes(result, answer_42, sizeof answer_42);
    conclave_close(client);
    fake_node_stop(node);
}

static void query_says_why_it_failed(void **state)
{
    (void)state;
    static const struct {
        struct fake_script script;
        enum conclave_code code;
        bool at_once;
    } cases[] = {
        {{.step = FAKE_ERROR, .text = "unknown_poll"}, CONCLAVE_UNKNOWN_POLL, true},
        {{.step = FAKE_ERROR, .text = "bad_request"}, CONCLAVE_BAD_REQUEST, true},
        {{.step = FAKE_ERROR, .text = "corrupt"}, CONCLAVE_CORRUPT, true},
        {{.step = FAKE_ERROR, .text = "no_leader"}, CONCLAVE_NO_LEADER, false},
        {{.step = FAKE_ERROR, .text = "not_leader"}, CONCLAVE_NO_LEADER, false},
        {{.step = FAKE_ERROR, .text = "busy"}, CONCLAVE_BUSY, false},
        {{.step = FAKE_SILENCE}, CONCLAVE_NO_LEADER, false},
        {{.step = FAKE_HANG_UP}, CONCLAVE_NO_LEADER, false},
    };
    struct client_attempt attempts[sizeof cases / sizeof cases[0]] = {0};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        client_attempt_start(&attempts[i], &cases[i].script, 1, false);
    }
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        client_attempt_expect(&attempts[i], cases[i].code);
    }
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        /* The other calls continue while a further try could still be answered. */
        const bool waited = attempts[i].took_ms >= PATIENCE_MS - 250;
        assert_int_equal(waited, !cases[i].at_once);
        assert_int_equal(attempts[i].result.size, 0);
        const struct conclave_failure *failure = conclave_last_failure(attempts[i].client);
        assert_int_equal(failure->code, cases[i].code);
        assert_true(failure->message[0] != '\0');
        assert_string_equal(failure->endpoint, fake_node_address(attempts[i].node));
        if (cases[i].at_once) {
            assert_string_equal(failure->message, "the node says so");
        }
        client_attempt_end(&attempts[i]);
    }
}

static void without_nodes_the_cluster_is_unreachable(void **state)
{
    (void)state;
    const char *endpoints[] = {fake_node_nobody()};
    struct conclave_client *client = client_of(endpoints, 1, 300);
    struct conclave_bytes result;
    uint8_t nonce[16];
    static const uint8_t none[16];
    assert_int_equal(conclave_query(client, "tally", NULL, 0, &result), CONCLAVE_UNREACHABLE);
    assert_non_null(strstr(conclave_last_failure(client)->message, "connection refused"));
    assert_int_equal(client_submit(client, nonce, &result), CONCLAVE_UNREACHABLE);
    assert_memory_equal(nonce, none, sizeof none);
    assert_int_equal(conclave_last_command(client).size, 0);
    conclave_close(client);
}

/* Submits a command that may be in the log after the first try, and that a node refuses at the
 * second one. Returns false if a try was not answered in time, as on a busy machine. */
static bool submit_in_doubt(void)
{
    static const struct fake_script script[] = {
        {.step = FAKE_HELLO}, {.step = FAKE_HANG_UP}, {.step = FAKE_ERROR, .text = "no_leader"}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, 1000);
    struct conclave_bytes result;
    uint8_t nonce[16];
    enum conclave_code code = client_submit(client, nonce, &result);
    const char *message = conclave_last_failure(client)->message;
    bool in_doubt = fake_node_request_count(node) > 2 &&
                    slice_is_text(fake_node_method(node, 1), "submit");
    bool refused = in_doubt && strstr(message, "no leader is known") != NULL;
    if (in_doubt) {
        assert_int_equal(code, CONCLAVE_UNKNOWN_OUTCOME);
        assert_null(strstr(message, "the node says so"));
    }
    conclave_close(client);
    fake_node_stop(node);
    return refused;
}

/* Expects an unknown outcome, because the first try may be in the log although a node refuses the
 * second one. */
static void an_unknown_outcome_is_not_contradicted(void **state)
{
    (void)state;
    for (unsigned tries = 1; !submit_in_doubt(); tries++) {
        assert_true(tries < 20);
    }
}

static void asking_one_node_does_not_try_again(void **state)
{
    (void)state;
    static const struct fake_script silent[] = {{.step = FAKE_SILENCE}};
    static const struct fake_script no_leader[] = {{.step = FAKE_ERROR, .text = "no_leader"}};
    struct fake_node *one = fake_node_start(SCRIPT(silent));
    struct fake_node *two = fake_node_start(SCRIPT(no_leader));
    const char *endpoints[] = {fake_node_address(one), fake_node_address(two), fake_node_nobody()};
    struct conclave_client *client = client_of(endpoints, 3, 2 * ENOUGH_MS);
    struct conclave_bytes result;
    uint64_t start_ms = client_clock_ms();
    assert_int_equal(conclave_ask(client, 0, "status", NULL, 0, 1000, &result),
                     CONCLAVE_UNKNOWN_OUTCOME);
    assert_int_equal(conclave_ask(client, 1, "status", NULL, 0, ENOUGH_MS, &result),
                     CONCLAVE_NO_LEADER);
    assert_int_equal(conclave_ask(client, 2, "status", NULL, 0, ENOUGH_MS, &result),
                     CONCLAVE_UNREACHABLE);
    assert_string_equal(conclave_last_failure(client)->message, "connection refused");
    assert_string_equal(conclave_last_failure(client)->endpoint, endpoints[2]);
    assert_true(client_clock_ms() - start_ms < ENOUGH_MS);
    assert_int_equal(fake_node_request_count(one), 1);
    assert_int_equal(fake_node_request_count(two), 1);
    conclave_close(client);
    fake_node_stop(one);
    fake_node_stop(two);
}

static void events_follow_a_watch(void **state)
{
    (void)state;
    static const struct fake_script script[] = {
        {.step = FAKE_EVENT, .result = PACKED(index_7), .event = PACKED(event_x)},
        {.step = FAKE_ANSWER, .result = PACKED(index_7)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    const char *endpoints[] = {fake_node_nobody(), fake_node_address(node)};
    struct conclave_client *client = client_of(endpoints, 2, ENOUGH_MS);
    struct conclave_bytes event;
    uint64_t index = 0;
    assert_int_equal(conclave_next_event(client, 10, &event), CONCLAVE_UNREACHABLE);
    assert_int_equal(conclave_watch(client, &index), CONCLAVE_OK);
    assert_int_equal(index, 7);
    assert_int_equal(conclave_next_event(client, ENOUGH_MS, &event), CONCLAVE_OK);
    assert_bytes(event, event_x, sizeof event_x);
    assert_int_equal(conclave_next_event(client, ENOUGH_MS, &event), CONCLAVE_UNREACHABLE);
    assert_int_equal(conclave_watch(client, &index), CONCLAVE_OK);
    assert_int_equal(conclave_next_event(client, 20, &event), CONCLAVE_UNKNOWN_OUTCOME);
    conclave_close(client);
    fake_node_stop(node);
}

static bool identify(void *context, struct conclave_identity *identity)
{
    *identity = (struct conclave_identity){.member = "ada", .secret_key = context};
    return true;
}

/* Expects the reason from the second proof of a revoked key. A node that lags accepts the first
 * proof, and refuses the read when it has caught up. */
static void a_revoked_key_is_reported(void **state)
{
    (void)state;
    static const uint8_t bytes[32] = {0};
    static uint8_t secret_key[64];
    struct buffer hello;
    buffer_init(&hello, 256);
    codec_write_map(&hello, 3);
    codec_write_text(&hello, "cluster");
    codec_write_bytes(&hello, slice_of(bytes, 16));
    codec_write_text(&hello, "challenge");
    codec_write_bytes(&hello, slice_of(bytes, 32));
    codec_write_text(&hello, "node");
    codec_write_u64(&hello, 1);
    assert_int_equal(hello.status, CONCLAVE_OK);
    const struct fake_script script[] = {
        {.step = FAKE_ERROR, .text = "proof_needed"},
        {.step = FAKE_ANSWER, .result = buffer_slice(&hello)},
        {.step = FAKE_ANSWER, .result = PACKED(answer_42)},
        {.step = FAKE_ERROR, .text = "proof_needed"},
        {.step = FAKE_ANSWER, .result = buffer_slice(&hello)},
        {.step = FAKE_ERROR, .text = "key_revoked"},
    };
    struct fake_node *node = fake_node_start(SCRIPT(script));
    const char *endpoint = fake_node_address(node);
    const struct conclave_options options = {.endpoints = &endpoint,
                                             .endpoint_count = 1,
                                             .timeout_ms = ENOUGH_MS,
                                             .identify = identify,
                                             .identify_context = secret_key};
    struct conclave_client *client;
    struct conclave_bytes result;
    assert_int_equal(conclave_open(&options, &client), CONCLAVE_OK);
    assert_int_equal(conclave_query(client, "poll.list", NULL, 0, &result), CONCLAVE_KEY_REVOKED);
    assert_int_equal(fake_node_request_count(node), 6);
    conclave_close(client);
    fake_node_stop(node);
    buffer_close(&hello);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rate_limits_are_waited_for),
        cmocka_unit_test(rate_limits_end_with_the_time),
        cmocka_unit_test(a_receipt_is_awaited_beyond_the_first_try),
        cmocka_unit_test(a_node_that_does_not_wait_is_asked_once),
        cmocka_unit_test(addresses_are_host_and_port),
        cmocka_unit_test(open_refuses_what_is_no_address),
        cmocka_unit_test(cluster_id_is_asked_once),
        cmocka_unit_test(params_get_a_timeout),
        cmocka_unit_test(params_are_a_map_in_any_form),
        cmocka_unit_test(nodes_get_some_time),
        cmocka_unit_test(query_is_answered),
        cmocka_unit_test(query_asks_the_next_node_after_a_failure),
        cmocka_unit_test(a_hung_node_costs_a_second),
        cmocka_unit_test(an_interrupt_ends_calls),
        cmocka_unit_test(query_survives_an_idle_connection_lost),
        cmocka_unit_test(query_says_why_it_failed),
        cmocka_unit_test(without_nodes_the_cluster_is_unreachable),
        cmocka_unit_test(an_unknown_outcome_is_not_contradicted),
        cmocka_unit_test(asking_one_node_does_not_try_again),
        cmocka_unit_test(events_follow_a_watch),
        cmocka_unit_test(a_revoked_key_is_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
