/* Tests the HTTP client against a server in this process. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>

#include "client/fetch/fetch.h"
#include "support/loop.h"
#include "support/scratch.h"
#include "unit/support/fake_http.h"

#define ENOUGH_MS 30000u

static struct scope scope;

/* Unsets the proxies in the environment, because they would also be used for 127.0.0.1. */
static int setup(void **state)
{
    (void)state;
    static const char *const names[] = {"http_proxy", "all_proxy", "ALL_PROXY", "no_proxy",
                                        "NO_PROXY"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        assert_int_equal(unsetenv(names[i]), 0);
    }
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    scope_clear(&scope);
    return 0;
}

/* Sends `context`, which is a whole response. */
static void answer_with(void *context, int client, const char *request)
{
    (void)request;
    (void)fake_http_send(client, slice_of_text(context));
}

/* Sends a GET request to a server that responds with `text`. Returns the problem, or NULL. */
static const char *get_text(const char *text, struct fetch_answer *answer)
{
    struct fake_http *server = fake_http_start(answer_with, (void *)(uintptr_t)text);
    const struct fetch_request request = {.url = fake_http_url(server), .timeout_ms = ENOUGH_MS};
    const char *problem = fetch(&scope, &request, answer);
    fake_http_stop(server);
    return problem;
}

static void test_get(void **state)
{
    (void)state;
    struct fake_http *server =
        fake_http_start(answer_with, "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello");
    char url[128];
    snprintf(url, sizeof url, "%s/api?query=a%%2Bb", fake_http_url(server));
    const char *const headers[] = {"Accept: application/json", NULL};
    struct fetch_answer answer;
    assert_null(fetch(
        &scope, &(struct fetch_request){.url = url, .headers = headers, .timeout_ms = ENOUGH_MS},
        &answer));
    assert_int_equal(answer.status, 200);
    assert_int_equal(answer.retry_after_ms, 0);
    assert_true(slice_is_text(buffer_slice(&answer.body), "hello"));
    fetch_close(&answer);
    char *request = fake_http_request(server);
    assert_non_null(request);
    assert_ptr_equal(strstr(request, "GET /api?query=a%2Bb HTTP/1.1\r\n"), request);
    assert_non_null(strstr(request, "\r\nAccept: application/json\r\n"));
    assert_non_null(strstr(request, "\r\nUser-Agent: conclave/"));
    free(request);
    fake_http_stop(server);
}

/* By default, libcurl waits for "100 Continue" before it sends a body of more than 1 MiB. Expects a
 * larger body to be sent without waiting. */
static void test_post(void **state)
{
    (void)state;
    struct fake_http *server = fake_http_start(answer_with, "HTTP/1.1 204 No Content\r\n\r\n");
    size_t size = 3u * 1024u * 1024u;
    char *body = malloc(size);
    assert_non_null(body);
    memset(body, 'x', size);
    const char *const headers[] = {"Content-Type: application/json", NULL};
    struct fetch_answer answer;
    assert_null(fetch(&scope,
                      &(struct fetch_request){.url = fake_http_url(server),
                                              .headers = headers,
                                              .body = slice_of(body, size),
                                              .timeout_ms = ENOUGH_MS},
                      &answer));
    assert_int_equal(answer.status, 204);
    assert_int_equal(answer.body.size, 0);
    fetch_close(&answer);
    char *request = fake_http_request(server);
    assert_non_null(request);
    assert_ptr_equal(strstr(request, "POST / HTTP/1.1\r\n"), request);
    assert_non_null(strstr(request, "\r\nContent-Type: application/json\r\n"));
    assert_null(strstr(request, "Expect"));
    const char *sent = strstr(request, "\r\n\r\n");
    assert_non_null(sent);
    assert_int_equal(strlen(sent + 4), size);
    assert_memory_equal(sent + 4, body, size);
    free(request);
    free(body);
    fake_http_stop(server);
}

/* Expects a request with an empty body to be a POST request, too. */
static void test_post_nothing(void **state)
{
    (void)state;
    struct fake_http *server = fake_http_start(answer_with, "HTTP/1.1 204 No Content\r\n\r\n");
    struct fetch_answer answer;
    assert_null(fetch(&scope,
                      &(struct fetch_request){.url = fake_http_url(server),
                                              .body = slice_of_text(""),
                                              .timeout_ms = ENOUGH_MS},
                      &answer));
    fetch_close(&answer);
    char *request = fake_http_request(server);
    assert_non_null(request);
    assert_ptr_equal(strstr(request, "POST / HTTP/1.1\r\n"), request);
    assert_non_null(strstr(request, "\r\nContent-Length: 0\r\n"));
    free(request);
    fake_http_stop(server);
}

/* Expects fetch to succeed for every complete response, whatever its status, and not to follow
 * redirects. */
static void test_statuses(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        unsigned status;
        uint64_t retry_after_ms;
    } cases[] = {
        {"HTTP/1.1 302 Found\r\nLocation: /elsewhere\r\nContent-Length: 0\r\n\r\n", 302, 0},
        {"HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n", 404, 0},
        {"HTTP/1.1 503 Busy\r\nRetry-After: 120\r\nContent-Length: 0\r\n\r\n", 503, 120000},
        {"HTTP/1.1 503 Busy\r\nRetry-After: Fri, 31 Dec 1999 23:59:59 GMT\r\n"
         "Content-Length: 0\r\n\r\n",
         503, 0},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fetch_answer answer;
        assert_null(get_text(cases[i].text, &answer));
        assert_int_equal(answer.status, cases[i].status);
        assert_int_equal(answer.retry_after_ms, cases[i].retry_after_ms);
        fetch_close(&answer);
    }
}

/* Expects our limit of a day, or the six hours to which libcurl 8.14 limits the wait. */
static void test_endless_wait(void **state)
{
    (void)state;
    struct fetch_answer answer;
    assert_null(get_text(
        "HTTP/1.1 429 Slow\r\nRetry-After: 9000000000000000000\r\nContent-Length: 0\r\n\r\n",
        &answer));
    assert_int_equal(answer.status, 429);
    assert_true(answer.retry_after_ms == 86400000 || answer.retry_after_ms == 21600000);
    fetch_close(&answer);
}

static void test_incomplete(void **state)
{
    (void)state;
    static const char *const cases[] = {
        "", "HTTP/1.1 200 OK\r\nContent-", "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nabc",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n", "what is HTTP?\r\n"};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fetch_answer answer;
        const char *problem = get_text(cases[i], &answer);
        assert_non_null(problem);
        assert_string_not_equal(problem, "");
        assert_null(answer.body.data);
    }
}

/* Sends an endless body. `context` is the pause after each part in ms. */
static void answer_endlessly(void *context, int client, const char *request)
{
    (void)request;
    static const char part[16384];
    const int *pause_ms = context;
    bool sent = fake_http_send(client, slice_of_text("HTTP/1.1 200 OK\r\n\r\n"));
    while (sent) {
        sent = fake_http_send(client, slice_of(part, *pause_ms > 0 ? 1 : sizeof part));
        (void)poll(NULL, 0, *pause_ms);
    }
}

static void answer_nothing(void *context, int client, const char *request)
{
    (void)context;
    (void)request;
    fake_http_await_close(client);
}

static void assert_problem(fake_http_answer behaviour, int pause_ms, uint64_t timeout_ms,
                           const char *expected)
{
    struct fake_http *server = fake_http_start(behaviour, &pause_ms);
    struct fetch_answer answer;
    const char *problem = fetch(
        &scope, &(struct fetch_request){.url = fake_http_url(server), .timeout_ms = timeout_ms},
        &answer);
    assert_non_null(problem);
    if (strstr(problem, expected) == NULL) {
        fail_msg("'%s' is not in: %s", expected, problem);
    }
    fake_http_stop(server);
}

static void test_too_much(void **state)
{
    (void)state;
    assert_problem(answer_endlessly, 0, ENOUGH_MS, "the answer has more than 8388608 bytes");
}

static void test_slow(void **state)
{
    (void)state;
    assert_problem(answer_nothing, 0, 50, "timed out");
    assert_problem(answer_endlessly, 1, 50, "timed out");
}

static void test_nobody_listens(void **state)
{
    (void)state;
    char address[64];
    char url[128];
    loop_free_address(address, sizeof address);
    snprintf(url, sizeof url, "http://%s/", address);
    struct fetch_answer answer;
    const char *problem =
        fetch(&scope, &(struct fetch_request){.url = url, .timeout_ms = ENOUGH_MS}, &answer);
    assert_non_null(problem);
    assert_non_null(strstr(problem, "connect"));
}

static void test_urls(void **state)
{
    (void)state;
    static const char *const good[] = {"http://example.org", "HTTPS://example.org:8443/a?b=c",
                                       "http://user:password@[::1]:9090/"};
    static const char *const bad[] = {
        "",         "example.org",         "example.org:80",           "/path",
        "http://",  "ftp://example.org/a", "file:///etc/passwd",       "http://example.org:99999/",
        "gopher:/", "nonsense://a.b",      "http://example.org/a b\n", "http:// example.org"};
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_null(fetch_check_url(&scope, good[i]));
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        struct fetch_answer answer;
        const char *problem = fetch_check_url(&scope, bad[i]);
        assert_non_null(problem);
        assert_non_null(strstr(problem, "not a"));
        assert_non_null(fetch(
            &scope, &(struct fetch_request){.url = bad[i], .timeout_ms = ENOUGH_MS}, &answer));
    }
}

/* Expects the request to a proxy to have the whole URL (RFC 9112, section 3.2.2). */
static void test_proxy(void **state)
{
    (void)state;
    struct fake_http *server =
        fake_http_start(answer_with, "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
    assert_int_equal(setenv("http_proxy", fake_http_url(server), 1), 0);
    struct fetch_answer answer;
    assert_null(fetch(
        &scope, &(struct fetch_request){.url = "http://nowhere.invalid/a", .timeout_ms = ENOUGH_MS},
        &answer));
    fetch_close(&answer);
    assert_int_equal(unsetenv("http_proxy"), 0);
    char *request = fake_http_request(server);
    assert_non_null(request);
    assert_ptr_equal(strstr(request, "GET http://nowhere.invalid/a HTTP/1.1\r\n"), request);
    free(request);
    fake_http_stop(server);
}

/* Expects passwords to be taken only from the URL, and not from ~/.netrc. */
static void test_passwords(void **state)
{
    (void)state;
    char home[SCRATCH_PATH_BYTES];
    char path[SCRATCH_PATH_BYTES];
    scratch_make(home);
    scratch_join(path, home, ".netrc");
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs("machine 127.0.0.1 login alice password secret\n", file) >= 0);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(setenv("HOME", home, 1), 0);
    struct fake_http *server =
        fake_http_start(answer_with, "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
    char url[128];
    snprintf(url, sizeof url, "http://bob:pass@%s", fake_http_url(server) + strlen("http://"));
    const char *const urls[] = {fake_http_url(server), url};
    /* "bob:pass" in Base64 */
    const char *const expected[] = {NULL, "\r\nAuthorization: Basic Ym9iOnBhc3M=\r\n"};
    for (size_t i = 0; i < 2; i++) {
        struct fetch_answer answer;
        assert_null(fetch(&scope, &(struct fetch_request){.url = urls[i], .timeout_ms = ENOUGH_MS},
                          &answer));
        fetch_close(&answer);
        char *request = fake_http_request(server);
        assert_non_null(request);
        if (expected[i] == NULL) {
            assert_null(strstr(request, "Authorization"));
        } else {
            assert_non_null(strstr(request, expected[i]));
        }
        free(request);
    }
    fake_http_stop(server);
    scratch_remove(home);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_get),
        cmocka_unit_test(test_post),
        cmocka_unit_test(test_post_nothing),
        cmocka_unit_test(test_statuses),
        cmocka_unit_test(test_endless_wait),
        cmocka_unit_test(test_incomplete),
        cmocka_unit_test(test_too_much),
        cmocka_unit_test(test_slow),
        cmocka_unit_test(test_nobody_listens),
        cmocka_unit_test(test_urls),
        cmocka_unit_test(test_proxy),
        cmocka_unit_test(test_passwords),
    };
    return cmocka_run_group_tests(tests, setup, teardown);
}
