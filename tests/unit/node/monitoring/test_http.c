/* Tests the HTTP server: its answers, and clients that misbehave. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "governance/machine.h"
#include "node/monitoring/http.h"
#include "common/kv/kv_memory.h"
#include "support/log_memory.h"
#include "common/net/address.h"
#include "support/loop.h"

struct fixture {
    uint64_t still_ms; /* the fixed time of the server's clock; 0: the system's clock */
    struct monitoring_server *http;
    struct monitoring_instruments instruments;
    struct replica_metrics replica;
    struct rpc_metrics rpc;
    struct sockaddr_in address;
    struct clock clock;
    struct kv *kv;
    struct log *log;
};

static struct sockaddr_in free_address(void)
{
    char text[LIMIT_ADDRESS_BYTES + 1];
    union net_address address;
    struct codec_error error;
    loop_free_address(text, sizeof text);
    assert_int_equal(net_address_parse(text, false, &address, &error), CONCLAVE_OK);
    return address.v4;
}

static uint64_t monotonic(void *context)
{
    const struct fixture *fixture = context;
    return fixture->still_ms != 0 ? fixture->still_ms : monotonic_now_ms();
}

static uint64_t wall(void *context)
{
    (void)context;
    return clock_wall_ms(&clock_system);
}

static enum conclave_code open_at(struct fixture *fixture, struct monitoring_server **http)
{
    const struct monitoring_config config = {.address = (const struct sockaddr *)&fixture->address,
                                             .address_bytes = sizeof fixture->address,
                                             .version = "1.2.3",
                                             .data_dir = "/tmp",
                                             .node_id = 1,
                                             .clock = &fixture->clock,
                                             .log = fixture->log,
                                             .kv = fixture->kv,
                                             .instruments = &fixture->instruments};
    return monitoring_server_open(&config, http);
}

static int open_fixture(void **state, uint64_t still_ms)
{
    struct fixture *fixture = calloc(1, sizeof *fixture);
    assert_non_null(fixture);
    fixture->still_ms = still_ms;
    fixture->clock = (struct clock){fixture, monotonic, wall, NULL};
    metric_histogram_init(&fixture->instruments.sync_us, &metric_scale_us);
    metric_histogram_init(&fixture->instruments.write_entries, &metric_scale_count);
    metric_histogram_init(&fixture->replica.apply_us, &metric_scale_us);
    metric_histogram_init(&fixture->replica.replicate_us, &metric_scale_us);
    metric_histogram_init(&fixture->replica.batch_commands, &metric_scale_count);
    rpc_metrics_init(&fixture->rpc);
    assert_int_equal(kv_memory_open(&fixture->kv), CONCLAVE_OK);
    assert_int_equal(log_memory_open(&fixture->log), CONCLAVE_OK);
    fixture->address = free_address();
    assert_int_equal(open_at(fixture, &fixture->http), CONCLAVE_OK);
    *state = fixture;
    return 0;
}

static int setup(void **state)
{
    return open_fixture(state, 0);
}

/* Stops the server's clock, because a view that is too old counts as a failure. */
static int setup_still(void **state)
{
    return open_fixture(state, 1000000);
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    monitoring_server_close(fixture->http);
    kv_close(fixture->kv);
    log_close(fixture->log);
    free(fixture);
    return 0;
}

static int dial(const struct fixture *fixture)
{
    int file = socket(AF_INET, SOCK_STREAM, 0);
    assert_true(file >= 0);
    assert_int_equal(
        connect(file, (const struct sockaddr *)&fixture->address, sizeof fixture->address), 0);
    return file;
}

static void send_text(int file, const char *text)
{
    assert_int_equal(send(file, text, strlen(text), MSG_NOSIGNAL), strlen(text));
}

#define ANSWER_BYTES 262144u

/* Returns everything that the other side sends before it closes the connection. */
static const char *receive(int file)
{
    static char answer[ANSWER_BYTES];
    size_t size = 0;
    ssize_t got;
    do {
        got = recv(file, answer + size, sizeof answer - 1 - size, 0);
        assert_true(got >= 0);
        size += (size_t)got;
    } while (got > 0);
    answer[size] = '\0';
    assert_int_equal(close(file), 0);
    return answer;
}

static const char *request(const struct fixture *fixture, const char *text)
{
    int file = dial(fixture);
    send_text(file, text);
    return receive(file);
}

static const char *get(const struct fixture *fixture, const char *path)
{
    char text[256];
    snprintf(text, sizeof text, "GET %s HTTP/1.1\r\nHost: x\r\n\r\n", path);
    return request(fixture, text);
}

static void expect(const char *answer, const char *status, const char *fragment)
{
    char line[64];
    snprintf(line, sizeof line, "HTTP/1.1 %s ", status);
    if (strncmp(answer, line, strlen(line)) != 0 || strstr(answer, fragment) == NULL) {
        fail_msg("expected %s with \"%s\", got: %.600s", status, fragment, answer);
    }
}

static struct monitoring_view ready_view(const struct fixture *fixture)
{
    return (struct monitoring_view){
        .phase = MONITORING_RUNNING,
        .replica =
            {.state = REPLICA_LEADER, .node_id = 1, .leader_id = 1, .term = 3, .ready = true},
        .read_known = true,
        .read_ok_ms = clock_monotonic_ms(&fixture->clock),
    };
}

static void test_pages(void **state)
{
    struct fixture *fixture = *state;
    expect(get(fixture, "/livez"), "200", "\r\n\r\nok\n");
    expect(get(fixture, "/readyz"), "503", "not ready: node: starting");
    expect(get(fixture, "/metrics"), "200", "\nconclave_ready 0\n");

    struct monitoring_view view = ready_view(fixture);
    monitoring_server_serve(fixture->http, &fixture->replica, &fixture->rpc);
    monitoring_server_publish(fixture->http, &view);
    expect(get(fixture, "/readyz"), "200", "\r\n\r\nok\n");
    expect(get(fixture, "/readyz?verbose"), "200", "[+] leader  ok: node 1, term 3\n");
    expect(get(fixture, "/readyz?verbose=1"), "200", "[+] quorum");
    expect(get(fixture, "/metrics"), "200", "\nconclave_raft_term 3\n");
    expect(get(fixture, "/metrics"), "200", "Content-Type: text/plain; version=0.0.4");
    expect(get(fixture, "/metrics"), "200", "\nconclave_ballots_total{outcome=\"answered\"} 0\n");

    const char *answer = request(fixture, "GET /metrics HTTP/1.1\r\nHost: x\r\n"
                                          "Accept: application/openmetrics-text\r\n\r\n");
    expect(answer, "200", "Content-Type: application/openmetrics-text; version=1.0.0");
    assert_string_equal(answer + strlen(answer) - 6, "# EOF\n");

    view.replica.leader_id = 0;
    monitoring_server_publish(fixture->http, &view);
    expect(get(fixture, "/readyz"), "503", "not ready: leader: none is known");
    expect(get(fixture, "/livez"), "200", "ok\n");
}

static void test_refusals(void **state)
{
    struct fixture *fixture = *state;
    expect(get(fixture, "/"), "404", "/readyz?verbose");
    expect(get(fixture, "/metrics/../etc/passwd"), "404", "/metrics");
    expect(request(fixture, "POST /metrics HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\nabc"),
           "405", "Allow: GET, HEAD");
    expect(request(fixture, "DELETE /livez HTTP/1.1\r\nHost: x\r\n\r\n"), "405", "read only");
    const char *answer = request(fixture, "HEAD /livez HTTP/1.1\r\nHost: x\r\n\r\n");
    expect(answer, "200", "Content-Length: 3");
    assert_string_equal(answer + strlen(answer) - 4, "\r\n\r\n");

    /* More headers than fit into the memory of a connection. */
    static char headers[4 * MONITORING_CONNECTION_BYTES];
    memset(headers, 'a', sizeof headers - 1);
    int file = dial(fixture);
    send_text(file, "GET /livez HTTP/1.1\r\nX: ");
    /* the server may close the connection early */
    (void)send(file, headers, sizeof headers - 1, MSG_NOSIGNAL);
    struct pollfd ended = {.fd = file, .events = POLLIN};
    assert_int_equal(poll(&ended, 1, 60000), 1);
    assert_int_equal(close(file), 0);
    expect(get(fixture, "/livez"), "200", "ok\n");
}

/* Expects clients that never finish their requests to be disconnected when a complete request needs
 * their place. */
static void test_slow_requests_make_room_for_complete_ones(void **state)
{
    struct fixture *fixture = *state;
    int files[MONITORING_CONNECTIONS];
    for (size_t i = 0; i < MONITORING_CONNECTIONS; i++) {
        files[i] = dial(fixture);
        send_text(files[i], "GET /livez HTTP/1.1\r\nX: ");
    }
    uint64_t began_ms = monotonic_now_ms();
    int file = dial(fixture);
    send_text(file, "GET /livez HTTP/1.1\r\nHost: x\r\n\r\n");
    struct pollfd answered = {.fd = file, .events = POLLIN};
    while (poll(&answered, 1, 50) == 0) {
        assert_true(monotonic_now_ms() - began_ms < MONITORING_CONNECTION_MS);
        for (size_t i = 0; i < MONITORING_CONNECTIONS; i++) {
            (void)send(files[i], "a", 1, MSG_NOSIGNAL); /* keeps an idle timeout from expiring */
        }
    }
    expect(receive(file), "200", "ok\n");
    for (size_t i = 0; i < MONITORING_CONNECTIONS; i++) {
        assert_int_equal(close(files[i]), 0);
    }
}

/* Expects a connection to wait if the process has no free descriptor, and the port to stay open. */
static void test_no_descriptor(void **state)
{
    struct fixture *fixture = *state;
    struct rlimit limit;
    int file = socket(AF_INET, SOCK_STREAM, 0);
    assert_true(file >= 0);
    int next = dup(file); /* the lowest free descriptor */
    assert_true(next >= 0);
    assert_int_equal(close(next), 0);
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &limit), 0);
    const struct rlimit none = {(rlim_t)next, limit.rlim_max};
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &none), 0);
    int connected =
        connect(file, (const struct sockaddr *)&fixture->address, sizeof fixture->address);
    send_text(file, "GET /livez HTTP/1.1\r\nHost: x\r\n\r\n");
    struct pollfd answered = {.fd = file, .events = POLLIN};
    int early = poll(&answered, 1, 500);
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);
    assert_int_equal(connected, 0);
    assert_int_equal(early, 0);
    expect(receive(file), "200", "ok\n");
    expect(get(fixture, "/livez"), "200", "ok\n");
}

static void test_address_in_use(void **state)
{
    struct fixture *fixture = *state;
    struct monitoring_server *second;
    assert_int_equal(open_at(fixture, &second), CONCLAVE_BUSY);
    /* 192.0.2.1, an address for documentation (RFC 5737) */
    fixture->address.sin_addr.s_addr = htonl(0xc0000201);
    assert_int_equal(open_at(fixture, &second), CONCLAVE_BAD_VALUE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_pages, setup_still, teardown),
        cmocka_unit_test_setup_teardown(test_refusals, setup, teardown),
        cmocka_unit_test_setup_teardown(test_slow_requests_make_room_for_complete_ones, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(test_no_descriptor, setup, teardown),
        cmocka_unit_test_setup_teardown(test_address_in_use, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
