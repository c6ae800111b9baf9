/* See prometheus.h. */
#include "client/report/operations/prometheus.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "common/codec/utf8.h"
#include "client/fetch/fetch.h"
#include "client/answer/params.h"

#define URL_BYTES_MAX 511u
#define JOB_BYTES_MAX 126u /* limit of a job's name after escaping */
#define FORM_BYTES    32768u
#define TIMEOUT_MS    120000u /* Prometheus servers end a query after this time by default */
#define STEPS_MAX     10000u  /* most time steps in one range query; servers allow 11,000 */

bool prometheus_fail(struct prometheus *server, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *problem = scope_vformat(server->scope, format, arguments);
    va_end(arguments);
    /* Drop a truncated character at the end, because the report's JSON needs valid UTF-8. */
    server->problem = scope_copy(server->scope, codec_utf8_whole(slice_of_text(problem)));
    return false;
}

/* Returns the part of a URL after "https://". Returns NULL if there are not exactly two slashes,
 * because libcurl also accepts one or three. */
static const char *find_authority(const char *url)
{
    const char *slashes = url + strcspn(url, "/");
    return strspn(slashes, "/") == 2 ? slashes + 2 : NULL;
}

/* Returns the URL without the user and password before its host. */
static const char *without_user(struct scope *scope, const char *url)
{
    const char *authority = find_authority(url);
    ASSERT(authority != NULL);
    size_t size = strcspn(authority, "/");
    const char *host = authority;
    for (size_t i = 0; i < size; i++) {
        host = authority[i] == '@' ? authority + i + 1 : host;
    }
    return scope_format(scope, "%.*s%s", (int)(authority - url), url, host);
}

bool prometheus_open(struct prometheus *server, struct scope *scope, const char *url)
{
    *server = (struct prometheus){.scope = scope, .job = "", .problem = ""};
    const char *problem = fetch_check_url(scope, url);
    if (problem != NULL) {
        return prometheus_fail(server, "%s", problem);
    }
    if (!codec_utf8_valid(slice_of_text(url))) {
        return prometheus_fail(server, "the URL is not valid UTF-8");
    }
    if (find_authority(url) == NULL) {
        return prometheus_fail(server,
                               "two slashes must stand before the host, as in http://host:9090");
    }
    size_t size = strcspn(url, "?#");
    const char *job = url + size;
    while (size > 0 && url[size - 1] == '/') {
        size--;
    }
    if (size > URL_BYTES_MAX) {
        return prometheus_fail(server, "the URL has %zu bytes, at most %u are allowed", size,
                               URL_BYTES_MAX);
    }
    server->url = scope_copy(scope, slice_of(url, size));
    if (scope->failed) {
        return prometheus_fail(server, "not enough memory");
    }
    server->shown = without_user(scope, server->url);
    if (*job == '\0') {
        return true;
    }
    if (strncmp(job, "?job=", 5) != 0 || job[5] == '\0' || strpbrk(job, "&%#+") != NULL) {
        return prometheus_fail(server, "only ?job=NAME may follow the address, not %.100s", job);
    }
    return prometheus_set_job(server, job + 5);
}

bool prometheus_set_job(struct prometheus *server, const char *job)
{
    struct builder escaped = builder_begin(server->scope);
    for (; *job != '\0' && escaped.size < JOB_BYTES_MAX; job++) {
        builder_add(&escaped, *job == '"' || *job == '\\' ? "\\" : "");
        builder_add_slice(&escaped, slice_of(job, 1));
    }
    server->job = escaped.text;
    return *job == '\0' || prometheus_fail(server, "the name of the job is too long");
}

/* --- Requests --- */

/* Returns a query in which $job and $period are replaced. */
static const char *expand(const struct prometheus *server, const char *query,
                          const struct prometheus_period *period)
{
    struct builder text = builder_begin(server->scope);
    while (*query != '\0') {
        if (strncmp(query, "$job", 4) == 0) {
            builder_format(&text, "job=\"%s\"", server->job);
            query += 4;
        } else if (strncmp(query, "$period", 7) == 0) {
            builder_format(&text, "%" PRIu64 "s",
                           (period->until_ms - period->since_ms + 999) / 1000);
            query += 7;
        } else {
            builder_add_slice(&text, slice_of(query++, 1));
        }
    }
    return text.text;
}

/* Returns the result in the server's response, or a missing answer if the response is an error. */
static struct answer read_result(struct prometheus *server, struct scope *scope,
                                 const struct fetch_answer *response)
{
    json_t *json = json_loadb((const char *)response->body.data, response->body.size, 0, NULL);
    struct answer body = json == NULL ? answer_borrow(scope, NULL) : answer_own(scope, json);
    struct answer result = answer_at(body, "data.result");
    if (answer_is(body, "status", "error")) {
        (void)prometheus_fail(server, "the server refused a query: %.300s",
                              answer_text(body, "error"));
    } else if (!answer_is(body, "status", "success") || !json_is_array(result.json)) {
        (void)prometheus_fail(server,
                              "the server does not answer as Prometheus does (HTTP status %u)",
                              response->status);
    } else if (answer_count(body, "warnings") > 0) {
        (void)prometheus_fail(server, "the server has only a part of the data: %.300s",
                              answer_text(body, "warnings.0"));
    } else {
        return result;
    }
    return answer_borrow(scope, NULL);
}

/* Sends a request with text params to an endpoint of the API, such as "query". The result belongs
 * to `scope`. */
static struct answer request(struct prometheus *server, struct scope *scope, const char *endpoint,
                             const struct param *params)
{
    struct fetch_answer response;
    struct buffer form;
    struct answer result = answer_borrow(scope, NULL);
    const char *url = scope_format(scope, "%s/api/v1/%s", server->url, endpoint);
    const char *problem = NULL;
    buffer_init(&form, FORM_BYTES);
    for (; problem == NULL && params->type != PARAM_END; params++) {
        problem = fetch_form_add(&form, params->key, params->text);
    }
    ASSERT(form.status != CONCLAVE_TOO_LARGE);
    const struct fetch_request post = {
        .url = url, .body = buffer_slice(&form), .timeout_ms = TIMEOUT_MS};
    if (form.status != CONCLAVE_OK || server->scope->failed) {
        (void)prometheus_fail(server, "not enough memory");
    } else if (problem != NULL || (problem = fetch(scope, &post, &response)) != NULL) {
        (void)prometheus_fail(server, "%s", problem);
    } else {
        result = read_result(server, scope, &response);
        fetch_close(&response);
    }
    buffer_close(&form);
    return result;
}

static struct param param_seconds(struct scope *scope, const char *key, uint64_t time_ms)
{
    return param_text(
        key, scope_format(scope, "%" PRIu64 ".%03" PRIu64, time_ms / 1000, time_ms % 1000));
}

struct answer prometheus_ask(struct prometheus *server, const char *query,
                             const struct prometheus_period *period)
{
    return request(server, server->scope, "query",
                   PARAMS(param_text("query", expand(server, query, period)),
                          param_seconds(server->scope, "time", period->until_ms)));
}

/* --- Values --- */

/* Returns the number in [time, "number"], or NaN. */
static double number_of(struct answer pair)
{
    const char *text = answer_text(pair, "1");
    char *end;
    double number = strtod(text, &end);
    return text[0] != '\0' && *end == '\0' ? number : (double)NAN;
}

double prometheus_value(struct answer item)
{
    return number_of(answer_at(item, "value"));
}

const char *prometheus_label(struct answer item, const char *name)
{
    return answer_text(answer_at(item, "metric"), name);
}

bool prometheus_ask_number(struct prometheus *server, const char *query,
                           const struct prometheus_period *period, double *value)
{
    struct answer result = prometheus_ask(server, query, period);
    *value = prometheus_value(answer_item(result, 0));
    return result.json != NULL;
}

bool prometheus_ask_time(struct prometheus *server, uint64_t *now_ms)
{
    struct answer result =
        request(server, server->scope, "query", PARAMS(param_text("query", "time()")));
    double seconds = number_of(result);
    if (result.json == NULL) {
        return false;
    }
    if (!(seconds >= 0 && seconds < 1e12)) {
        return prometheus_fail(server, "the server does not answer as Prometheus does");
    }
    *now_ms = (uint64_t)(seconds * 1000);
    return true;
}

/* --- Values over time --- */

static void add_samples(struct answer result, prometheus_sample add, void *context)
{
    answer_foreach (series, result, "") {
        answer_foreach (value, series, "values") {
            double seconds = json_number_value(answer_item(value, 0).json);
            if (seconds >= 0 && seconds < 1e12) {
                add(context, prometheus_label(series, "instance"),
                    (uint64_t)(seconds * 1000 + 0.5));
            }
        }
    }
}

bool prometheus_scan(struct prometheus *server, const char *query,
                     const struct prometheus_period *period, uint64_t step_ms,
                     prometheus_sample add, void *context)
{
    const char *text = expand(server, query, period);
    uint64_t at_ms = (period->since_ms + step_ms - 1) / step_ms * step_ms;
    bool good = true;
    for (; good && at_ms < period->until_ms; at_ms += STEPS_MAX * step_ms) {
        struct scope round = {.parent = server->scope};
        uint64_t last_ms = at_ms + (STEPS_MAX - 1) * step_ms;
        last_ms = last_ms < period->until_ms ? last_ms : period->until_ms - 1;
        struct answer result = request(
            server, &round, "query_range",
            PARAMS(param_text("query", text), param_seconds(&round, "start", at_ms),
                   param_seconds(&round, "end", last_ms), param_seconds(&round, "step", step_ms)));
        add_samples(result, add, context);
        good = result.json != NULL;
        scope_clear(&round);
    }
    return good;
}
