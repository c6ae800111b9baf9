/* Tests the operations section of a report. A server in this process sends the shortened answers of
 * a real Prometheus server about three nodes. One node was down for 6.5 minutes, and later two
 * nodes were down for 5.8 minutes. The expected numbers are calculated by hand from these
 * answers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>

#include "common/json/convert.h"
#include "client/report/operations/operations.h"
#include "client/report/operations/prometheus.h"
#include "unit/support/fake_http.h"
#include "unit/support/machine_json.h"

#define PARTS 3u

static struct scope scope; /* owns the texts of all tests */

/* The answer to requests that contain all of these parts. */
struct response {
    const char *parts[PARTS];
    const char *body;
};

#define VECTOR(items_) \
    "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":[" items_ "]}}"
#define NUMBER(number_) VECTOR("{\"metric\":{},\"value\":[1797903870,\"" number_ "\"]}")
#define OF_NODE(node_, number_)                                                                    \
    "{\"metric\":{\"instance\":\"127.0.0.1:2420" node_ "\"},\"value\":[1797903870,\"" number_ "\"" \
    "]}"
#define MATRIX(items_) \
    "{\"status\":\"success\",\"data\":{\"resultType\":\"matrix\",\"result\":[" items_ "]}}"
#define TIME(time_)                                                                              \
    "{\"status\":\"success\",\"data\":{\"resultType\":\"scalar\",\"result\":[" time_ ",\"" time_ \
    "\"]}}"

#define QUERY "/api/v1/query "
#define RANGE "/api/v1/query_range "

#define JOBS "query=count%20by%20%28job"
#define ALL  "query=sum%28increase%28conclave_requests_total%7Bjob%3D%22conclave%22%7D"
#define SLOW "conclave_request_duration_seconds_sum"

/* The server's answers for the period from 1797903420 to 1797903870 (Unix time). The first one that
 * matches a request is sent. */
static const struct response answers[] = {
    {{QUERY, "query=time"}, TIME("1797903891.831")},
    {{QUERY, JOBS}, VECTOR("{\"metric\":{\"job\":\"conclave\"},\"value\":[1797903870,\"3\"]}")},
    {{RANGE, "query=max%28max"}, MATRIX("")},
    {{RANGE, "%5B65s%5D"}, MATRIX("")}, /* tests/process/test_availability.mjs has other answers */
    {{QUERY, "query=avg_over_time"},
     VECTOR(OF_NODE("3", "0.12903225806451615") "," OF_NODE("1", "1") "," OF_NODE("2", "1"))},
    {{RANGE, "query=max%20by"},
     MATRIX("{\"metric\":{\"instance\":\"127.0.0.1:24203\"},\"values\":["
            "[1797903465,\"0\"],[1797903480,\"0\"],[1797903495,\"0\"],[1797903510,\"0\"],"
            "[1797903525,\"0\"],[1797903540,\"0\"],[1797903555,\"0\"],[1797903570,\"0\"],"
            "[1797903585,\"0\"],[1797903600,\"0\"],[1797903615,\"0\"],[1797903630,\"0\"],"
            "[1797903645,\"0\"],[1797903660,\"0\"],[1797903675,\"0\"],[1797903690,\"0\"],"
            "[1797903705,\"0\"],[1797903720,\"0\"],[1797903735,\"0\"],[1797903750,\"0\"],"
            "[1797903765,\"0\"],[1797903780,\"0\"],[1797903795,\"0\"],[1797903810,\"0\"],"
            "[1797903825,\"0\"],[1797903840,\"0\"],[1797903855,\"0\"]]}")},
    {{QUERY, ALL}, NUMBER("533.7931034482759")},
    {{QUERY, "query=sum%28increase%28conclave_requests_total"}, NUMBER("0")},
    {{QUERY, "query=max_over_time%28%28sum"}, NUMBER("0")},
    {{QUERY, SLOW, "time=1797903870.000"}, NUMBER("0.0272680000830974")},
    {{QUERY, SLOW, "time=1797903420.000"}, NUMBER("0.006574123076923077")},
    {{QUERY, "query=count_over_time"}, NUMBER("31")},
    {{QUERY, "conclave_disk_free_bytes"},
     VECTOR(OF_NODE("2", "0.7011224815894492") "," OF_NODE("1", "0.7011224815894492"))},
    {{QUERY, "query=max_over_time"}, VECTOR(OF_NODE("2", "0.0004950638648590704"))},
};

static bool matches(const struct response *answer, const char *request)
{
    bool all = true;
    for (size_t i = 0; i < PARTS; i++) {
        all = all && (answer->parts[i] == NULL || strstr(request, answer->parts[i]) != NULL);
    }
    return all;
}

/* Sends the first answer in `context` that matches the request, or else the first one in `answers`.
 * `context` is an array that ends with an item without a body. */
static void serve(void *context, int client, const char *request)
{
    const char *body = NULL;
    for (const struct response *own = context; body == NULL && own->body != NULL; own++) {
        body = matches(own, request) ? own->body : NULL;
    }
    for (size_t i = 0; body == NULL && i < sizeof answers / sizeof answers[0]; i++) {
        body = matches(&answers[i], request) ? answers[i].body : NULL;
    }
    (void)fake_http_reply(client, body == NULL ? "500 Internal Server Error" : "200 OK",
                          body == NULL ? "unexpected request" : body);
}

/* --- Reports --- */

static struct response none[] = {{.body = NULL}};

/* Returns a report without operations, for the period of `answers`. */
static json_t *new_report(void)
{
    return machine_json("%s", "{'period': {'since': 1797903420000, 'until': 1797903870000}, "
                              "'before': {'since': 1797902970000, 'until': 1797903420000}, "
                              "'alerts': [{'level': 'critical', 'text': 'A', 'time': 1}, "
                              "{'level': 'warning', 'text': 'B', 'time': 2}], 'operations': null}");
}

/* Adds the operations to a report. The answers in `own` take precedence over those of the
 * server. */
static json_t *add_to(json_t *report, struct response *own)
{
    struct fake_http *server = fake_http_start(serve, own);
    const char *problem = operations_add(answer_borrow(&scope, report), fake_http_url(server));
    if (problem != NULL) {
        fail_msg("%s", problem);
    }
    fake_http_stop(server);
    return report;
}

/* Expects the n-th row to be "level name value: text". */
static void expect_row(const json_t *report, size_t n, const char *expected)
{
    const json_t *row = json_array_get(machine_at(report, "operations.rows"), n);
    char found[1000];
    snprintf(found, sizeof found, "%s %s %lld: %s", convert_text(row, "level"),
             convert_text(row, "name"), json_integer_value(json_object_get(row, "value")),
             convert_text(row, "text"));
    assert_string_equal(found, expected);
}

static void a_node_was_down(void **state)
{
    (void)state;
    json_t *report = add_to(new_report(), none);
    expect_row(report, 0, "ok ConclaveDown 0: A node could serve at all times.");
    expect_row(report, 1, "ok ConclaveNodeDown 0: 127.0.0.1:24201 was available at all times.");
    expect_row(report, 2, "ok ConclaveNodeDown 0: 127.0.0.1:24202 was available at all times.");
    /* The node was up in 4 of 31 samples. The outage has 27 samples, one every 15 s. */
    expect_row(report, 3,
               "critical ConclaveNodeDown 405000: 127.0.0.1:24203 was available for 12.9 % of the "
               "time. Its longest outage took 6 min 45 s.");
    expect_row(report, 4, "ok ConclaveApiFailures 0: None of about 534 requests failed.");
    /* 27.268 ms / 6.574123 ms = 4.1478 */
    expect_row(report, 5,
               "warning ConclaveSlow 3148: Commands took 27.3 ms on average, 314.8 % more than in "
               "the period before.");
    expect_row(report, 6,
               "ok ConclaveResource 701: 127.0.0.1:24201 used up to 70.1 % of its disk.");
    assert_int_equal(json_array_size(machine_at(report, "operations.rows")), 8);
    machine_expect_at(
        report, "alerts",
        "[{'level': 'critical', 'text': 'A', 'time': 1}, {'level': 'critical', 'text': "
        "'127.0.0.1:24203 was down for 6 min 45 s.', 'time': 1797903465000}, "
        "{'level': 'warning', 'text': 'B', 'time': 2}, {'level': 'warning', 'text': "
        "'Commands took 314.8 %% longer than in the period before.', 'time': "
        "1797903420000}]");
    json_decref(report);
}

#define DOWN                                                                                   \
    "\"values\":[[1797903900,\"0\"],[1797903915,\"0\"],[1797903930,\"0\"],[1797903945,\"0\"]," \
    "[1797903960,\"0\"],[1797903975,\"0\"],[1797903990,\"0\"],[1797904005,\"0\"],[1797904020," \
    "\"0\"],"                                                                                  \
    "[1797904035,\"0\"],[1797904050,\"0\"],[1797904065,\"0\"],[1797904080,\"0\"],[1797904095," \
    "\"0\"],"                                                                                  \
    "[1797904110,\"0\"],[1797904125,\"0\"],[1797904140,\"0\"],[1797904155,\"0\"],[1797904170," \
    "\"0\"],"                                                                                  \
    "[1797904185,\"0\"],[1797904200,\"0\"],[1797904215,\"0\"],[1797904230,\"0\"]]"

/* Two of three nodes are down. The third one has no majority, so it is not ready and its requests
 * fail. */
static void the_cluster_was_down(void **state)
{
    (void)state;
    static struct response own[] = {
        {{QUERY, "query=time"}, TIME("1797904270.002")},
        {{RANGE, "query=max%28max"}, MATRIX("{\"metric\":{}," DOWN "}")},
        {{QUERY, "query=avg_over_time"}, VECTOR(OF_NODE("1", "0.1481481481481481"))},
        {{RANGE, "query=max%20by"},
         MATRIX("{\"metric\":{\"instance\":\"127.0.0.1:24201\"}," DOWN "}")},
        {{QUERY, ALL}, NUMBER("512.8962539501496")},
        {{QUERY, "query=sum%28increase%28conclave_requests_total"}, NUMBER("466.0963787498168")},
        {{QUERY, "query=max_over_time%28%28sum"}, NUMBER("0.9760638297872339")},
        {{RANGE, "query=%28sum%28rate%28conclave_requests_total"},
         MATRIX("{\"metric\":{},\"values\":[[1797903960,\"0.2683615819209039\"],"
                "[1797904020,\"0.4720801045431157\"],[1797904080,\"0.6735862448579691\"]]}")},
        {{QUERY, SLOW, "time=1797904260.000"}, NUMBER("0.0009147022117192091")},
        {{QUERY, SLOW, "time=1797903870.000"}, NUMBER("0.02899597297297297")},
        {.body = NULL},
    };
    json_t *report =
        add_to(machine_json("%s", "{'period': {'since': 1797903870000, 'until': 1797904260000}, "
                                  "'before': {'since': 1797903480000, 'until': 1797903870000}, "
                                  "'alerts': [], 'operations': null}"),
               own);
    /* 23 samples, one every 15 s */
    expect_row(report, 0,
               "critical ConclaveDown 345000: No node could serve for up to 5 min 45 s.");
    expect_row(report, 1,
               "critical ConclaveNodeDown 345000: 127.0.0.1:24201 was available for 14.8 % of the "
               "time. Its longest outage took 5 min 45 s.");
    /* 466.1 of 512.9 requests: 90.9 % */
    expect_row(report, 2,
               "critical ConclaveApiFailures 976: 90.9 % of about 513 requests failed, and up to "
               "97.6 % within 5 minutes.");
    machine_expect_at(
        report, "alerts",
        "[{'level': 'critical', 'text': 'No node could serve for 5 min 45 s.', 'time': "
        "1797903900000}, {'level': 'critical', 'text': '127.0.0.1:24201 was down for 5 "
        "min 45 s.', 'time': 1797903900000}, {'level': 'critical', 'text': '97.6 %% of "
        "the requests within 5 minutes failed.', 'time': 1797903960000}]");
    json_decref(report);
}

/* The server has 5 of 31 samples, so data is missing for 450 s - 5 * 15 s. */
static void missing_data_is_reported(void **state)
{
    (void)state;
    static struct response own[] = {
        {{QUERY, "query=count_over_time"}, NUMBER("5")},
        {{QUERY, SLOW, "time=1797903420.000"}, VECTOR("")},
        {{QUERY, ALL}, VECTOR("")},
        {.body = NULL},
    };
    json_t *report = add_to(new_report(), own);
    expect_row(report, 0,
               "warning no_data 375000: For 6 min 15 s of the period there is no data about the "
               "nodes.");
    expect_row(report, 1,
               "ok ConclaveDown 0: A node could serve at all times of which there is data.");
    expect_row(report, 5, "unknown ConclaveApiFailures 0: There were no requests.");
    expect_row(report, 6,
               "unknown ConclaveSlow 0: Commands took 27.3 ms on average. There is no data of the "
               "period before.");
    json_decref(report);
}

/* Each resource above the threshold has a row of its own. The most used resource comes first. */
static void resources_above_the_threshold(void **state)
{
    (void)state;
    static struct response own[] = {
        {{RANGE, "conclave_disk_free_bytes"},
         MATRIX("{\"metric\":{\"instance\":\"127.0.0.1:24202\"},\"values\":"
                "[[1797903600,\"0.9\"],[1797903660,\"0.9\"]]}")},
        {{RANGE, "conclave_cpus"},
         MATRIX("{\"metric\":{\"instance\":\"127.0.0.1:24201\"},\"values\":"
                "[[1797903480,\"0.95\"]]}")},
        {{QUERY, "conclave_disk_free_bytes"}, VECTOR(OF_NODE("1", "0.85") "," OF_NODE("2", "0.9"))},
        {{QUERY, "conclave_cpus"}, VECTOR(OF_NODE("1", "0.95"))},
        {.body = NULL},
    };
    json_t *report = add_to(new_report(), own);
    expect_row(report, 6,
               "warning ConclaveResource 950: 127.0.0.1:24201 used up to 95 % of its processors.");
    expect_row(report, 7,
               "warning ConclaveResource 900: 127.0.0.1:24202 used up to 90 % of its disk.");
    assert_int_equal(json_array_size(machine_at(report, "operations.rows")), 9);
    machine_expect_at(report, "alerts.5",
                      "{'level': 'warning', 'text': '127.0.0.1:24202 used 90 %% of its disk.', "
                      "'time': 1797903600000}");
    json_decref(report);
}

/* --- Servers that cannot be used --- */

/* Expects this problem, and the report to stay unchanged. `path` is appended to the server's
 * address. */
static void expect_problem(struct response *own, const char *path, const char *expected)
{
    char url[256];
    struct fake_http *server = fake_http_start(serve, own);
    json_t *report = new_report();
    json_t *before = new_report();
    snprintf(url, sizeof url, "%s%s", fake_http_url(server), path);
    const char *problem = operations_add(answer_borrow(&scope, report), url);
    assert_non_null(problem);
    assert_string_equal(problem, expected);
    assert_true(json_equal(report, before));
    json_decref(before);
    json_decref(report);
    fake_http_stop(server);
}

static void problems_are_sentences(void **state)
{
    (void)state;
    static const struct {
        struct response own[2];
        const char *problem;
    } cases[] = {
        {{{{QUERY}, "404 page not found"}},
         "the server does not answer as Prometheus does (HTTP status 200)"},
        {{{{QUERY}, "{\"status\":\"success\",\"data\":[]}"}},
         "the server does not answer as Prometheus does (HTTP status 200)"},
        {{{{QUERY, JOBS},
           "{\"status\":\"error\",\"errorType\":\"timeout\",\"error\":\"query timed "
           "out in expression evaluation\"}"}},
         "the server refused a query: query timed out in expression evaluation"},
        {{{{QUERY, JOBS},
           "{\"status\":\"success\",\"warnings\":[\"a store is down\"],\"data\":"
           "{\"resultType\":\"vector\",\"result\":[]}}"}},
         "the server has only a part of the data: a store is down"},
        {{{{QUERY, JOBS}, VECTOR("")}}, "the server has no data of Conclave nodes for this period"},
        {{{{QUERY, JOBS},
           VECTOR("{\"metric\":{\"job\":\"hive\"},\"value\":[1,\"3\"]},"
                  "{\"metric\":{\"job\":\"bees\"},\"value\":[1,\"3\"]}")}},
         "the server has the nodes of 2 clusters, such as the jobs \"bees\" and \"hive\": add "
         "?job=NAME to its URL"},
        {{{{QUERY, "query=count_over_time"}, VECTOR("")}},
         "the server has no data of the job \"conclave\" for this period"},
        {{{{QUERY, "query=time"}, TIME("1797903420")}},
         "the period has not begun yet by the server's clock"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct response own[] = {cases[i].own[0], {.body = NULL}};
        expect_problem(own, "", cases[i].problem);
    }
    expect_problem(none, "?job=a&b", "only ?job=NAME may follow the address, not ?job=a&b");
    expect_problem(none, "/?x", "only ?job=NAME may follow the address, not ?x");
    struct response hive[] = {{{QUERY, "query=count_over_time", "job%3D%22hive%22"}, VECTOR("")},
                              {.body = NULL}};
    expect_problem(hive, "/?job=hive",
                   "the server has no data of the job \"hive\" for this period");
}

/* The report says what is unknown, and shows the URL without its password. */
static void a_report_without_a_server(void **state)
{
    (void)state;
    json_t *report = new_report();
    json_object_set_new(report, "now", json_integer(7));
    operations_set_unknown(answer_borrow(&scope, report), "http://ann:secret@10.0.0.9:9090",
                           "no answer");
    assert_false(scope.failed);
    machine_expect_at(report, "operations", "%s",
                      "{'source': 'http://10.0.0.9:9090', 'problem': 'no answer', 'rows': []}");
    machine_expect_at(
        report, "alerts.2", "%s",
        "{'level': 'warning', 'text': 'Whether the nodes were available is not known, "
        "because the Prometheus server could not be used.', 'time': 7}");
    json_decref(report);
}

/* The report shows the URL without the password and the job. */
static void the_url_names_the_job(void **state)
{
    (void)state;
    char url[256];
    char shown[256];
    struct fake_http *server = fake_http_start(serve, none);
    const char *address = fake_http_url(server) + strlen("http://");
    json_t *report = new_report();
    snprintf(url, sizeof url, "http://ann:secret@%s/?job=conclave", address);
    snprintf(shown, sizeof shown, "http://%s", address);
    assert_null(operations_add(answer_borrow(&scope, report), url));
    assert_string_equal(convert_text(json_object_get(report, "operations"), "source"), shown);
    json_decref(report);
    fake_http_stop(server);
}

/* In a PromQL string, a backslash comes before each quotation mark and backslash ("String
 * literals" in Prometheus' documentation). The server only has data of the job a"b\c. */
static void the_job_is_quoted(void **state)
{
    (void)state;
    static const char escaped[] = "job%3D%22a%5C%22b%5C%5Cc%22"; /* job="a\"b\\c" in a URL */
    static struct response own[] = {
        {{QUERY, JOBS},
         VECTOR("{\"metric\":{\"job\":\"a\\\"b\\\\c\"},\"value\":[1797903870,\"3\"]}")},
        {{QUERY, "query=count_over_time", escaped}, NUMBER("31")},
        {{QUERY, "query=count_over_time"}, VECTOR("")},
        {.body = NULL},
    };
    static const char *const paths[] = {"", "/?job=a\"b\\c"};
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        char url[256];
        struct fake_http *server = fake_http_start(serve, own);
        json_t *report = new_report();
        snprintf(url, sizeof url, "%s%s", fake_http_url(server), paths[i]);
        const char *problem = operations_add(answer_borrow(&scope, report), url);
        if (problem != NULL) {
            fail_msg("%s", problem);
        }
        json_decref(report);
        fake_http_stop(server);
    }
}

/* libcurl accepts one to three slashes, but only after two of them the host is where the URL
 * standard has it (RFC 3986, section 3). */
static void urls_have_two_slashes(void **state)
{
    (void)state;
    static const char *const wrong[] = {"http:/host:9090", "http:///ann:secret@host:9090",
                                        "http:/ann:secret@host/a://b"};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        struct prometheus server;
        assert_false(prometheus_open(&server, &scope, wrong[i]));
        assert_string_equal(server.problem,
                            "two slashes must stand before the host, as in http://host:9090");
    }
}

/* The report contains the URL as JSON, which is UTF-8. */
static void urls_are_utf8(void **state)
{
    (void)state;
    struct prometheus server;
    assert_false(prometheus_open(&server, &scope, "http://host/\xff"));
    assert_string_equal(server.problem, "the URL is not valid UTF-8");
}

/* The server's text has 401 bytes. After 300 of them, half of a character would remain. */
static void long_problems_end_with_a_whole_character(void **state)
{
    (void)state;
    char answer[512] = "{\"status\":\"error\",\"error\":\"a";
    char expected[512] = "the server refused a query: a";
    for (size_t i = 0; i < 200; i++) {
        (void)snprintf(answer + strlen(answer), 3, "é");
        (void)snprintf(expected + strlen(expected), 3, "%s", i < 149 ? "é" : "");
    }
    (void)snprintf(answer + strlen(answer), 3, "\"}");
    struct response own[] = {{{QUERY, JOBS}, answer}, {.body = NULL}};
    struct fake_http *server = fake_http_start(serve, own);
    json_t *report = new_report();
    const char *problem = operations_add(answer_borrow(&scope, report), fake_http_url(server));
    assert_non_null(problem);
    assert_string_equal(problem, expected);
    operations_set_unknown(answer_borrow(&scope, report), fake_http_url(server), problem);
    assert_false(scope.failed);
    json_decref(report);
    fake_http_stop(server);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_was_down),
        cmocka_unit_test(the_cluster_was_down),
        cmocka_unit_test(missing_data_is_reported),
        cmocka_unit_test(resources_above_the_threshold),
        cmocka_unit_test(problems_are_sentences),
        cmocka_unit_test(long_problems_end_with_a_whole_character),
        cmocka_unit_test(the_url_names_the_job),
        cmocka_unit_test(the_job_is_quoted),
        cmocka_unit_test(urls_have_two_slashes),
        cmocka_unit_test(urls_are_utf8),
        cmocka_unit_test(a_report_without_a_server),
    };
    (void)unsetenv("http_proxy"); /* would also be used for 127.0.0.1 */
    (void)unsetenv("all_proxy");
    (void)unsetenv("ALL_PROXY");
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    scope_clear(&scope);
    return failed;
}
