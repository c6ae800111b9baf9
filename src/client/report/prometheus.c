/* See prometheus.h. */
#include "client/report/prometheus.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/codec/utf8.h"
#include "client/fetch/fetch.h"
#include "common/json/convert.h"

#define QUERY_BYTES 8192u
#define TIMEOUT_MS  120000u /* Prometheus servers end a query after this time by default */
#define STEPS_MAX   10000u  /* times in one request; servers allow 11,000 */

/* Writes the reason of a failure to server->problem, and returns false. If the reason is cut, it
 * ends with a whole character, because reports contain it as JSON. */
static bool fail(struct prometheus *server, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static bool fail(struct prometheus *server, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(server->problem, sizeof server->problem, format, arguments);
    va_end(arguments);
    server->problem[codec_utf8_whole(slice_of_text(server->problem)).size] = '\0';
    return false;
}

/* Returns the part of a URL after "https://". Returns NULL if there are not exactly two slashes,
 * because libcurl also accepts one or three. */
static const char *find_authority(const char *url)
{
    const char *slashes = url + strcspn(url, "/");
    return strspn(slashes, "/") == 2 ? slashes + 2 : NULL;
}

/* Copies the URL without the user and password before its host. */
static void copy_shown(char shown[PROMETHEUS_URL_BYTES], const char *url)
{
    const char *authority = find_authority(url);
    ASSERT(authority != NULL);
    size_t size = strcspn(authority, "/");
    const char *host = authority;
    for (size_t i = 0; i < size; i++) {
        host = authority[i] == '@' ? authority + i + 1 : host;
    }
    (void)snprintf(shown, PROMETHEUS_URL_BYTES, "%.*s%s", (int)(authority - url), url, host);
}

bool prometheus_open(struct prometheus *server, const char *url)
{
    char problem[FETCH_PROBLEM_BYTES];
    *server = (struct prometheus){.job = ""};
    if (!fetch_accepts(url, problem)) {
        return fail(server, "%s", problem);
    }
    if (!codec_utf8_valid(slice_of_text(url))) {
        return fail(server, "the URL is not valid UTF-8");
    }
    if (find_authority(url) == NULL) {
        return fail(server, "two slashes must stand before the host, as in http://host:9090");
    }
    size_t size = strcspn(url, "?#");
    const char *job = url + size;
    while (size > 0 && url[size - 1] == '/') {
        size--;
    }
    if (size >= sizeof server->url) {
        return fail(server, "the URL has %zu bytes, at most %zu are allowed", size,
                    sizeof server->url - 1);
    }
    memcpy(server->url, url, size);
    copy_shown(server->shown, server->url);
    if (*job == '\0') {
        return true;
    }
    if (strncmp(job, "?job=", 5) != 0 || job[5] == '\0' || strpbrk(job, "&%#+") != NULL) {
        return fail(server, "only ?job=NAME may follow the address, not %.100s", job);
    }
    return prometheus_set_job(server, job + 5);
}

bool prometheus_set_job(struct prometheus *server, const char *job)
{
    size_t size = 0;
    for (; *job != '\0' && size + 2 < sizeof server->job; job++) {
        if (*job == '"' || *job == '\\') {
            server->job[size++] = '\\';
        }
        server->job[size++] = *job;
    }
    server->job[size] = '\0';
    return *job == '\0' || fail(server, "the name of the job is too long");
}

/* --- Requests --- */

/* Replaces $job and $period in a query. */
static void expand(char query[QUERY_BYTES], const char *from, const struct prometheus *server,
                   const struct prometheus_period *period)
{
    size_t size = 0;
    while (*from != '\0') {
        size_t room = QUERY_BYTES - size;
        int written;
        if (strncmp(from, "$job", 4) == 0) {
            written = snprintf(query + size, room, "job=\"%s\"", server->job);
            from += 4;
        } else if (strncmp(from, "$period", 7) == 0) {
            written = snprintf(query + size, room, "%" PRIu64 "s",
                               (period->until_ms - period->since_ms + 999) / 1000);
            from += 7;
        } else {
            written = snprintf(query + size, room, "%c", *from++);
        }
        ASSERT(written >= 0 && (size_t)written < room);
        size += (size_t)written;
    }
}

/* Returns the result in the server's answer, or NULL if the answer is an error. */
static json_t *read_answer(struct prometheus *server, const struct fetch_answer *answer)
{
    json_t *json = json_loadb((const char *)answer->body.data, answer->body.size, 0, NULL);
    const char *status = convert_text(json, "status");
    json_t *data = json_object_get(json, "data");
    json_t *result = NULL;
    if (strcmp(status, "error") == 0) {
        (void)fail(server, "the server refused a query: %.300s", convert_text(json, "error"));
    } else if (strcmp(status, "success") != 0 || !json_is_array(json_object_get(data, "result"))) {
        (void)fail(server, "the server does not answer as Prometheus does (HTTP status %u)",
                   answer->status);
    } else if (json_array_size(json_object_get(json, "warnings")) > 0) {
        (void)fail(server, "the server has only a part of the data: %.300s",
                   convert_item_text(json_object_get(json, "warnings"), 0));
    } else {
        result = json_incref(json_object_get(data, "result"));
    }
    json_decref(json);
    return result;
}

struct parameter {
    const char *name; /* NULL after the last one */
    const char *value;
};

/* Sends a request to an endpoint of the API, such as "query". */
static json_t *request(struct prometheus *server, const char *endpoint,
                       const struct parameter *parameters)
{
    char url[PROMETHEUS_URL_BYTES + 32];
    char problem[FETCH_PROBLEM_BYTES];
    struct fetch_answer answer;
    struct buffer form;
    json_t *result = NULL;
    bool made = true;
    buffer_init(&form, 4 * QUERY_BYTES);
    for (; made && parameters->name != NULL; parameters++) {
        made = fetch_form_add(&form, parameters->name, parameters->value, problem);
    }
    ASSERT(form.status != CONCLAVE_TOO_LARGE);
    (void)snprintf(url, sizeof url, "%s/api/v1/%s", server->url, endpoint);
    if (form.status != CONCLAVE_OK) {
        (void)fail(server, "not enough memory");
    } else if (!made || !fetch(&(struct fetch_request){.url = url,
                                                       .body = buffer_slice(&form),
                                                       .timeout_ms = TIMEOUT_MS},
                               &answer, problem)) {
        (void)fail(server, "%s", problem);
    } else {
        result = read_answer(server, &answer);
        fetch_close(&answer);
    }
    buffer_close(&form);
    return result;
}

#define TIME_BYTES 32u

static const char *time_text(char text[TIME_BYTES], uint64_t time_ms)
{
    (void)snprintf(text, TIME_BYTES, "%" PRIu64 ".%03u", time_ms / 1000,
                   (unsigned)(time_ms % 1000));
    return text;
}

json_t *prometheus_ask(struct prometheus *server, const char *query,
                       const struct prometheus_period *period)
{
    char text[QUERY_BYTES];
    char time[TIME_BYTES];
    expand(text, query, server, period);
    const struct parameter parameters[] = {
        {"query", text}, {"time", time_text(time, period->until_ms)}, {NULL, NULL}};
    return request(server, "query", parameters);
}

/* --- Values --- */

/* Returns the number in [time, "number"], or NaN. */
static double number_of(const json_t *pair)
{
    const char *text = convert_item_text(pair, 1);
    char *end;
    double number = strtod(text, &end);
    return text[0] != '\0' && *end == '\0' ? number : (double)NAN;
}

double prometheus_value(const json_t *item)
{
    return number_of(json_object_get(item, "value"));
}

const char *prometheus_label(const json_t *item, const char *name)
{
    return convert_text(json_object_get(item, "metric"), name);
}

bool prometheus_ask_number(struct prometheus *server, const char *query,
                           const struct prometheus_period *period, double *value)
{
    json_t *result = prometheus_ask(server, query, period);
    *value = prometheus_value(json_array_get(result, 0));
    json_decref(result);
    return result != NULL;
}

bool prometheus_ask_time(struct prometheus *server, uint64_t *now_ms)
{
    static const struct parameter parameters[] = {{"query", "time()"}, {NULL, NULL}};
    json_t *result = request(server, "query", parameters);
    double seconds = number_of(result);
    json_decref(result);
    if (result == NULL) {
        return false;
    }
    if (!(seconds >= 0 && seconds < 1e12)) {
        return fail(server, "the server does not answer as Prometheus does");
    }
    *now_ms = (uint64_t)(seconds * 1000);
    return true;
}

/* --- Values over time --- */

static void take_result(const json_t *result, prometheus_take take, void *context)
{
    for (size_t i = 0; i < json_array_size(result); i++) {
        const json_t *series = json_array_get(result, i);
        const json_t *values = json_object_get(series, "values");
        for (size_t j = 0; j < json_array_size(values); j++) {
            double seconds = json_number_value(json_array_get(json_array_get(values, j), 0));
            if (seconds >= 0 && seconds < 1e12) {
                take(context, prometheus_label(series, "instance"),
                     (uint64_t)(seconds * 1000 + 0.5));
            }
        }
    }
}

bool prometheus_scan(struct prometheus *server, const char *query,
                     const struct prometheus_period *period, uint64_t step_ms, prometheus_take take,
                     void *context)
{
    char text[QUERY_BYTES];
    char start[TIME_BYTES];
    char end[TIME_BYTES];
    char step[TIME_BYTES];
    expand(text, query, server, period);
    uint64_t first_ms = (period->since_ms + step_ms - 1) / step_ms * step_ms;
    for (uint64_t at_ms = first_ms; at_ms < period->until_ms; at_ms += STEPS_MAX * step_ms) {
        uint64_t last_ms = at_ms + (STEPS_MAX - 1) * step_ms;
        last_ms = last_ms < period->until_ms ? last_ms : period->until_ms - 1;
        const struct parameter parameters[] = {{"query", text},
                                               {"start", time_text(start, at_ms)},
                                               {"end", time_text(end, last_ms)},
                                               {"step", time_text(step, step_ms)},
                                               {NULL, NULL}};
        json_t *result = request(server, "query_range", parameters);
        if (result == NULL) {
            return false;
        }
        take_result(result, take, context);
        json_decref(result);
    }
    return true;
}
