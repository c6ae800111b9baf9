/* Tests libconclave with a scripted HTTP server in the place of a gateway. The real one, proxies
 * and events are in tests/web/test_url_endpoints.mjs. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#include "client/library/client.h"
#include "client/library/pin.h"
#include "common/base/numbers.h"
#include "unit/support/client_calls.h"
#include "unit/support/fake_http.h"

#define PACKED_HEAD "\r\nContent-Type: application/vnd.msgpack"
#define STEPS_MAX   8u

/* A step of the server. With `response`, it answers 200 with "[1, msgid," and these bytes. */
struct step {
    const char *head, *body; /* `head`: the status and further headers; NULL: close at once */
    const char *response;
    struct conclave_client *interrupts; /* interrupt this client, and do not answer */
};

struct script {
    struct step steps[STEPS_MAX];
    size_t count; /* requests so far */
    char tokens[STEPS_MAX][256];
    uint64_t at_ms[STEPS_MAX];
};

/* The bytes are from the MessagePack specification. `hello` reports the clock CLOCK_MS. */
#define OK_STEP                    \
    {                              \
        .response = "\xc0\x81\xa4" \
                    "code\xa2ok"   \
    }
#define CLOSED_STEP                                    \
    {                                                  \
        .response = "\x93\xabpoll_closed\xa1x\x80\xc0" \
    }
#define HELLO_STEP                              \
    {                                           \
        .response = "\xc0\x82\xa7"              \
                    "cluster\xc4\x10"           \
                    "0123456789abcdef\xa5"      \
                    "clock\xce\x7f\x02\x03\x04" \
    }
#define CLOCK_MS 0x7f020304u
#define PROOF_STEP                                                                   \
    {                                                                                \
        .head = "403 Forbidden" PACKED_HEAD, .body = "\x93\xacproof_needed\xa1x\x80" \
    }

static void play(void *context, int client, const char *request)
{
    static const char name[] = "Conclave-Authorization: ";
    struct script *script = context;
    ASSERT(script->count < STEPS_MAX);
    const struct step *step = &script->steps[script->count];
    const char *token = strstr(request, name) + strlen(name);
    snprintf(script->tokens[script->count], sizeof script->tokens[0], "%.*s",
             (int)strcspn(token, "\r"), token);
    script->at_ms[script->count++] = client_clock_ms();
    if (step->response != NULL) {
        char body[128];
        snprintf(body, sizeof body, "\x94\x01%c%s", strstr(request, "\r\n\r\n")[6], step->response);
        (void)fake_http_reply(client, "200 OK\r\nConnection: close" PACKED_HEAD, body);
    } else if (step->head != NULL) {
        char head[160];
        snprintf(head, sizeof head, "%s\r\nConnection: close", step->head);
        (void)fake_http_reply(client, head, step->body == NULL ? "" : step->body);
    } else if (step->interrupts != NULL) {
        conclave_interrupt(step->interrupts);
        fake_http_await_close(client);
    }
}

static struct conclave_client *client_of_server(const struct fake_http *server)
{
    const char *url = fake_http_url(server);
    return client_of(&url, 1, ENOUGH_MS);
}

static enum conclave_code submit(struct conclave_client *client)
{
    struct conclave_bytes reply;
    return conclave_submit_signed(client, "signed", 6, &reply);
}

static enum conclave_code submit_to(struct script *script)
{
    struct fake_http *server = fake_http_start(play, script);
    struct conclave_client *client = client_of_server(server);
    enum conclave_code code = submit(client);
    conclave_close(client);
    fake_http_stop(server);
    return code;
}

static enum conclave_code query(struct conclave_client *client)
{
    struct conclave_bytes result;
    return conclave_query(client, "poll.list", NULL, 0, &result);
}

static void urls_are_checked(void **state)
{
    (void)state;
    static const char *const good[] = {"https://vote.example.org", "HTTPS://a.example:8443/b/",
                                       "https://u:p@a.example",    "http://localhost:1",
                                       "http://127.9.9.9",         "http://[::1]:8080/vote"};
    static const char *const bad[] = {"http://a.example",
                                      "http://127.0.0.1.example",
                                      "http://127.0.0.1@a.example",
                                      "http://localhost.example",
                                      "http://[::2]",
                                      "ftp://localhost",
                                      "https://",
                                      "https://a.example/join#secret",
                                      "https://a.example/?x",
                                      "https://u:sesame@a.example:99999",
                                      "https://u:ses/ame@a.example",
                                      "https://a b",
                                      "https://a.example/api/v1"};
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        conclave_close(client_of(&good[i], 1, ENOUGH_MS));
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        struct conclave_failure failure;
        struct conclave_client *client;
        const struct conclave_options options = {
            .endpoints = &bad[i], .endpoint_count = 1, .failure = &failure};
        assert_int_equal(conclave_open(&options, &client), CONCLAVE_USAGE);
        assert_null(strstr(failure.endpoint, "ame"));
        assert_null(strstr(failure.endpoint, "secret"));
    }
}

static void a_long_url_is_used_whole_and_shown_short(void **state)
{
    (void)state;
    struct script script = {.steps = {CLOSED_STEP}};
    struct fake_http *server = fake_http_start(play, &script);
    char url[1200], line[1200];
    const char *endpoint = url;
    snprintf(url, sizeof url, "http://ada:sesame@%s/%01000d/",
             fake_http_url(server) + strlen("http://"), 7);
    snprintf(line, sizeof line, "POST /%01000d/api/v1/rpc HTTP/1.1\r\n", 7);
    struct conclave_client *client = client_of(&endpoint, 1, ENOUGH_MS);
    assert_int_equal(query(client), CONCLAVE_POLL_CLOSED);
    char *request = fake_http_request(server);
    assert_memory_equal(request, line, strlen(line));
    assert_non_null(strstr(request, "\r\nAuthorization: Basic YWRhOnNlc2FtZQ==\r\n"));
    const char *shown = conclave_last_failure(client)->endpoint;
    assert_memory_equal(shown, fake_http_url(server), strlen(fake_http_url(server)));
    assert_string_equal(shown + 90, "00...");
    free(request);
    conclave_close(client);
    fake_http_stop(server);
}

/* After the first answer, the second one is a refusal. It is never final, because a proxy may have
 * given the command to a gateway whose answer was lost. */
static void a_command_that_may_have_arrived_has_an_unknown_outcome(void **state)
{
    (void)state;
    static const struct step firsts[] = {
        {.head = NULL},
        {.head = "500 Error"},
        {.head = "502 Bad Gateway"},
        {.head = "503 Unavailable\r\nContent-Type: application/problem+json"},
        {.head = "504 Gateway Timeout"},
        {.head = "403 Forbidden"},
        {.head = "404 Not Found"},
        {.head = "408 Request Timeout"},
        {.head = "429 Too Many Requests"},
        {.head = "200 OK\r\nContent-Type: text/html", .body = "<p>"},
        {.head = "200 OK" PACKED_HEAD},
        {.response = "\xc0\x81"}, /* the response is cut off */
        {.head = "500 Error" PACKED_HEAD, .body = "\x93\xa8internal\xa1x\x80"},
        {.head = "503 Unavailable" PACKED_HEAD, .body = "\x93\xadshutting_down\xa1x\x80"},
        {.response = "\x93\xa9no_leader\xa1x\x80\xc0"},
    };
    for (size_t i = 0; i < sizeof firsts / sizeof firsts[0]; i++) {
        struct script script = {.steps = {firsts[i], CLOSED_STEP}};
        assert_int_equal(submit_to(&script), CONCLAVE_UNKNOWN_OUTCOME);
        assert_int_equal(script.count, 2);
    }
}

/* `count` is the number of requests after which the call has its result. */
static void only_a_refusal_of_the_only_copy_is_final(void **state)
{
    (void)state;
    static const struct {
        struct step first, second;
        enum conclave_code code;
        size_t count;
    } cases[] = {
        {CLOSED_STEP, {0}, CONCLAVE_POLL_CLOSED, 1},
        {{.head = "401 Unauthorized"}, {0}, CONCLAVE_UNAUTHORISED, 1},
        {{.head = "413 Too Large"}, {0}, CONCLAVE_TOO_LARGE, 1},
        {{.response = "\x93\xa9no_leader\xa1x\x80\xc0"}, OK_STEP, CONCLAVE_OK, 2},
        {{.response = "\x93\xa6halted\xa1x\x80\xc0"}, {0}, CONCLAVE_UNKNOWN_OUTCOME, 1},
        {{.response = "\x93\xa4"
                      "fork\xa1x\x80\xc0"},
         {0},
         CONCLAVE_UNKNOWN_OUTCOME,
         1},
        {{.head = "502 Bad Gateway"}, {.head = "413 Too Large"}, CONCLAVE_UNKNOWN_OUTCOME, 2},
        {{.head = "502 Bad Gateway"},
         {.response = "\x93\xad"
                      "bad_signature\xa1x\x80\xc0"},
         CONCLAVE_UNKNOWN_OUTCOME,
         2},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct script script = {.steps = {cases[i].first, cases[i].second}};
        assert_int_equal(submit_to(&script), cases[i].code);
        assert_int_equal(script.count, cases[i].count);
    }
}

static void other_servers_are_named_at_once(void **state)
{
    (void)state;
    static const struct {
        struct step step;
        enum conclave_code code;
        const char *words;
    } cases[] = {
        {{.head = "200 OK\r\nContent-Type: text/html", .body = "<p>"},
         CONCLAVE_CONFIG,
         "no gateway answers"},
        {{.head = "404 Not Found"}, CONCLAVE_CONFIG, "port and path (status 404)"},
        {{.head = "308 Moved\r\nLocation: /other"}, CONCLAVE_CONFIG, "redirects"},
        {{.head = "401 Unauthorized"}, CONCLAVE_UNAUTHORISED, "https://USER:PASSWORD@HOST"},
        {{.head = "400 Bad Request",
          .body = "<title>400 No required SSL certificate was sent</title>"},
         CONCLAVE_UNAUTHORISED,
         "--cert"},
        {{.head = "403 Forbidden"}, CONCLAVE_UNAUTHORISED, "refuses the request"},
        {{.head = "413 Too Large"}, CONCLAVE_TOO_LARGE, "too large"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct script script = {.steps = {cases[i].step}};
        struct fake_http *server = fake_http_start(play, &script);
        struct conclave_client *client = client_of_server(server);
        assert_int_equal(query(client), cases[i].code);
        assert_non_null(strstr(conclave_last_failure(client)->message, cases[i].words));
        conclave_close(client);
        fake_http_stop(server);
        assert_int_equal(script.count, 1);
    }
}

static void a_url_that_has_worked_is_tried_again(void **state)
{
    (void)state;
    struct script script = {.steps = {OK_STEP, {.head = "404 Not Found"}, OK_STEP}};
    struct fake_http *server = fake_http_start(play, &script);
    struct conclave_client *client = client_of_server(server);
    assert_int_equal(query(client), CONCLAVE_OK);
    assert_int_equal(query(client), CONCLAVE_OK);
    conclave_close(client);
    fake_http_stop(server);
    assert_int_equal(script.count, 3);
}

static void answer_with_long_header(void *context, int client, const char *request)
{
    /* [1, 1, nil, {}] as an array 32, which is valid although no node writes it */
    static const char answer[] = "HTTP/1.1 200 OK\r\nContent-Length: 9" PACKED_HEAD
                                 "\r\n\r\n\xdd\0\0\0\4\1\1\xc0\x80";
    (void)context;
    (void)request;
    (void)fake_http_send(client, slice_of(answer, sizeof answer - 1));
}

static void any_form_of_an_array_is_read(void **state)
{
    (void)state;
    struct fake_http *server = fake_http_start(answer_with_long_header, NULL);
    struct conclave_client *client = client_of_server(server);
    assert_int_equal(query(client), CONCLAVE_OK);
    conclave_close(client);
    fake_http_stop(server);
}

static void retry_after_is_obeyed(void **state)
{
    (void)state;
    struct script script = {.steps = {{.head = "503 Unavailable\r\nRetry-After: 1"},
                                      OK_STEP,
                                      {.head = "429 Too Many Requests\r\nRetry-After: 500"}}};
    struct fake_http *server = fake_http_start(play, &script);
    struct conclave_client *client = client_of_server(server);
    struct conclave_bytes result;
    assert_int_equal(query(client), CONCLAVE_OK);
    for (unsigned i = 0; i < 2; i++) { /* the second call sends nothing */
        assert_int_equal(conclave_ask(client, 0, "status", NULL, 0, ENOUGH_MS, &result),
                         CONCLAVE_RATE_LIMITED);
    }
    conclave_close(client);
    fake_http_stop(server);
    assert_int_equal(script.count, 3);
    assert_true(script.at_ms[1] >= script.at_ms[0] + 1000);
}

static void an_interrupt_ends_the_wait_for_an_answer(void **state)
{
    (void)state;
    struct script script = {.count = 0};
    struct fake_http *server = fake_http_start(play, &script);
    struct conclave_client *client = client_of_server(server);
    script.steps[0].interrupts = client;
    conclave_set_timeout(client, 24u * 60u * MINUTE_MS);
    assert_int_equal(submit(client), CONCLAVE_UNKNOWN_OUTCOME);
    assert_int_equal(submit(client), CONCLAVE_UNREACHABLE);
    conclave_close(client);
    fake_http_stop(server);
    assert_int_equal(script.count, 1);
}

static uint64_t read_set_clock(void *now_ms)
{
    return *(const uint64_t *)now_ms;
}

/* Checks a token by docs/reference/HTTP.md, and returns when it expires. */
static uint64_t check_token(const char *header, const uint8_t *public_key)
{
    static const char start[] = "conclave web v1\n0123456789abcdef";
    const size_t text_size = strlen(start) + 8 + strlen("ada");
    uint8_t bytes[256];
    size_t size;
    uint64_t not_after_ms = 0;
    assert_memory_equal(header, "Bearer ", 7);
    assert_int_equal(sodium_base642bin(bytes, sizeof bytes, header + 7, strlen(header + 7), NULL,
                                       &size, NULL, sodium_base64_VARIANT_URLSAFE_NO_PADDING),
                     0);
    assert_int_equal(size, text_size + crypto_sign_BYTES);
    assert_memory_equal(bytes, start, strlen(start));
    assert_memory_equal(bytes + text_size - 3, "ada", 3);
    assert_int_equal(crypto_sign_verify_detached(bytes + text_size, bytes, text_size, public_key),
                     0);
    for (size_t i = 0; i < 8; i++) {
        not_after_ms = not_after_ms << 8u | bytes[strlen(start) + i];
    }
    return not_after_ms;
}

static void tokens_follow_the_clusters_clock_and_are_renewed(void **state)
{
    (void)state;
    struct script script = {
        .steps = {PROOF_STEP, HELLO_STEP, HELLO_STEP, OK_STEP, OK_STEP, OK_STEP, OK_STEP}};
    struct fake_http *server = fake_http_start(play, &script);
    struct conclave_client *client = client_of_server(server);
    struct conclave_key key = {.member = "ada"};
    uint8_t public_key[crypto_sign_PUBLICKEYBYTES];
    uint64_t now_ms = CLOCK_MS - 600 * MINUTE_MS;
    const struct clock clock = {&now_ms, read_set_clock, read_set_clock, NULL};
    assert_int_equal(crypto_sign_keypair(public_key, key.secret_key), 0);
    client->clock = &clock;
    client->identify = conclave_identify_key;
    client->identify_context = &key;
    assert_int_equal(query(client), CONCLAVE_OK);
    now_ms += MINUTE_MS;
    assert_int_equal(query(client), CONCLAVE_OK);
    now_ms += 59 * MINUTE_MS;
    assert_int_equal(query(client), CONCLAVE_OK);
    assert_int_equal(submit(client), CONCLAVE_OK);
    conclave_close(client);
    fake_http_stop(server);
    assert_string_equal(script.tokens[0], "none");
    uint64_t first_ms = check_token(script.tokens[3], public_key);
    assert_in_range(first_ms, CLOCK_MS + MINUTE_MS, CLOCK_MS + 15 * MINUTE_MS);
    assert_string_equal(script.tokens[4], script.tokens[3]);
    assert_int_equal(check_token(script.tokens[5], public_key), first_ms + 60 * MINUTE_MS);
    assert_string_equal(script.tokens[6], "none"); /* a command is signed itself */
}

/* Returns the result of a query if the gateway refuses the first token with this packed error. */
static enum conclave_code query_after_refusal(const char *error)
{
    const struct step refusal = {.head = "403 Forbidden" PACKED_HEAD, .body = error};
    struct script script = {
        .steps = {PROOF_STEP, HELLO_STEP, refusal, PROOF_STEP, HELLO_STEP, HELLO_STEP, OK_STEP}};
    struct fake_http *server = fake_http_start(play, &script);
    struct conclave_client *client = client_of_server(server);
    struct conclave_key key = {.member = "ada"};
    uint8_t public_key[crypto_sign_PUBLICKEYBYTES];
    assert_int_equal(crypto_sign_keypair(public_key, key.secret_key), 0);
    client->identify = conclave_identify_key;
    client->identify_context = &key;
    enum conclave_code code = query(client);
    conclave_close(client);
    fake_http_stop(server);
    return code;
}

static void a_step_of_the_clock_is_no_wrong_signature(void **state)
{
    (void)state;
    assert_int_equal(query_after_refusal("\x93\xacproof_needed\xd9\x27"
                                         "a token is valid for 15 minutes at most\x80"),
                     CONCLAVE_OK);
    assert_int_equal(query_after_refusal("\x93\xacproof_needed\xd9\x27"
                                         "the token has expired: sign another one\x80"),
                     CONCLAVE_OK);
    assert_int_equal(query_after_refusal("\x93\xacproof_needed\xa1x\x80"), CONCLAVE_BAD_SIGNATURE);
}

/* Returns the result of conclave_prove if the gateway gets no token. */
static enum conclave_code prove_in_vain(uint64_t now_ms, const char *cluster_id)
{
    struct script script = {.steps = {HELLO_STEP, HELLO_STEP, HELLO_STEP}};
    struct fake_http *server = fake_http_start(play, &script);
    struct conclave_client *client = client_of_server(server);
    struct conclave_key key = {.member = "ada"};
    const struct clock clock = {&now_ms, read_set_clock, read_set_clock, NULL};
    client->clock = &clock;
    client->identify = conclave_identify_key;
    client->identify_context = &key;
    client_pin_cluster(client, (const uint8_t *)cluster_id);
    enum conclave_code code = conclave_prove(client);
    conclave_close(client);
    fake_http_stop(server);
    for (size_t i = 0; i < script.count; i++) {
        assert_string_equal(script.tokens[i], "none");
    }
    return code;
}

static void no_token_is_signed_for_the_far_future_or_another_cluster(void **state)
{
    (void)state;
    assert_int_equal(prove_in_vain(CLOCK_MS - 25 * 60 * MINUTE_MS, "0123456789abcdef"),
                     CONCLAVE_UNREACHABLE);
    assert_int_equal(prove_in_vain(CLOCK_MS, "another cluster!"), CONCLAVE_WRONG_CLUSTER);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(urls_are_checked),
        cmocka_unit_test(a_long_url_is_used_whole_and_shown_short),
        cmocka_unit_test(a_command_that_may_have_arrived_has_an_unknown_outcome),
        cmocka_unit_test(only_a_refusal_of_the_only_copy_is_final),
        cmocka_unit_test(other_servers_are_named_at_once),
        cmocka_unit_test(a_url_that_has_worked_is_tried_again),
        cmocka_unit_test(any_form_of_an_array_is_read),
        cmocka_unit_test(retry_after_is_obeyed),
        cmocka_unit_test(an_interrupt_ends_the_wait_for_an_answer),
        cmocka_unit_test(tokens_follow_the_clusters_clock_and_are_renewed),
        cmocka_unit_test(a_step_of_the_clock_is_no_wrong_signature),
        cmocka_unit_test(no_token_is_signed_for_the_far_future_or_another_cluster),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
