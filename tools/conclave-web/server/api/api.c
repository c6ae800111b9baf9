/* Dispatches the requests of the HTTP API, which docs/reference/HTTP.md describes. */
#include "server/api/api.h"

#include "client/answer/answer.h"
#include "common/base/memory.h"
#include "server/api/commands.h"
#include "server/api/mail.h"
#include "server/api/openapi.h"
#include "server/api/people.h"
#include "server/api/preview.h"
#include "server/api/reads.h"
#include "server/api/rpc.h"
#include "server/http/problem.h"
#include "server/limits.h"
#include "server/live/feed.h"
#include "server/live/stream.h"

/* Returns whether the request has the method that the path allows. */
static bool check_method(struct http_request *request, bool posts)
{
    if (http_method(request) == (posts ? HTTP_POST : HTTP_GET)) {
        return true;
    }
    http_add_header(request, "Allow", posts ? "POST" : "GET, HEAD");
    http_answer(request, 405, "text/plain; charset=utf-8",
                slice_of_text("This path does not have this method.\n"));
    return false;
}

/* Returns whether a path is served at every state machine version. Operators and trustees need
 * these to get an old cluster raised. */
static bool suits_any_version(const char *path)
{
    static const char *const paths[] = {"",       "rpc",      "events",      "status",
                                        "health", "troubles", "openapi.json"};
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        if (strcmp(path, paths[i]) == 0) {
            return true;
        }
    }
    return false;
}

void api_handle(struct gateway *gateway, struct http_request *request)
{
    const char *path = http_path(request) + strlen(API_PREFIX);
    path += path[0] == '/';
    bool is_command = strcmp(path, "commands") == 0;
    bool is_preview = strcmp(path, "preview") == 0;
    bool is_match = strcmp(path, "people/match") == 0;
    bool is_people = is_match || strcmp(path, "people/read") == 0;
    bool is_rpc = strcmp(path, "rpc") == 0;
    bool is_mail = strncmp(path, "mail", 4) == 0 && (path[4] == '\0' || path[4] == '/');
    /* The link for unsubscribing can also be opened. */
    bool posts_mail = is_mail && path[4] == '/' &&
                      (strcmp(path, "mail/unsubscribe") != 0 || http_method(request) != HTTP_GET);
    if (!check_method(request, is_command || is_preview || is_people || is_rpc || posts_mail)) {
        return;
    }
    if (is_mail) {
        mail_answer(gateway, request, path + 4);
    } else if (gateway->old_cluster[0] != '\0' && !suits_any_version(path)) {
        problem_answer(request, CONCLAVE_NOT_SUPPORTED, gateway->old_cluster);
    } else if (is_command) {
        commands_answer(gateway, request);
    } else if (is_rpc) {
        rpc_answer(gateway, request);
    } else if (is_people) {
        people_answer(gateway, request, is_match);
    } else if (is_preview) {
        preview_answer(gateway, request);
    } else if (strcmp(path, "openapi.json") == 0) {
        openapi_answer(request);
    } else if (strcmp(path, "events") != 0) {
        reads_answer(gateway, request, path);
    } else if (feed_state(gateway->feed) == FEED_STARTING) {
        stream_wait(request);
    } else if (feed_state(gateway->feed) != FEED_READY ||
               access_check(gateway, request, access_readers())) {
        stream_open(gateway, request);
    }
}

void api_handle_again(struct gateway *gateway, struct http_request *request)
{
    if (http_client_left(request)) {
        problem_answer(request, CONCLAVE_UNREACHABLE, NULL);
    } else {
        api_handle(gateway, request);
    }
}

/* --- Events --- */

static bool contains(struct slice message, const char *text)
{
    return memmem(message.data, message.size, text, strlen(text)) != NULL;
}

/* Ends the streams of readers who may have lost the right to read because of this message, and
 * notes if it closes reads. */
static void end_access(struct access *access, struct slice message)
{
    static const char head[] = "\ndata: ";
    const char *end = (const char *)message.data + message.size;
    const char *data = memmem(message.data, message.size, head, strlen(head));
    ASSERT(data != NULL);
    data += strlen(head);
    struct scope scope = {0};
    struct answer entry =
        answer_own(&scope, json_loadb(data, (size_t)(end - data), JSON_ALLOW_NUL, NULL));
    answer_foreach (event, entry, "events") {
        if (answer_is(event, "type", "member.changed")) {
            stream_end_of(answer_text(event, "member"));
        } else if (answer_is(event, "type", "cluster.changed") &&
                   answer_is(event, "reads", "members")) {
            access_close_reads(access);
        } else if (access->openness != OPENNESS_PUBLIC &&
                   (answer_is(event, "type", "constitution.adopted") ||
                    answer_is(event, "type", "cluster.upgraded"))) {
            stream_end_of(nullptr); /* either may end the reading of former members */
        }
    }
    if (scope.failed) { /* the events are unknown, so reads may now need a token */
        access_close_reads(access);
    }
    scope_clear(&scope);
}

void api_event(struct gateway *gateway, uint64_t index, struct slice message)
{
    struct api *api = gateway->api;
    /* Text written by members cannot match the patterns below, because JSON escapes quotes and line
     * breaks. */
    if (contains(message, "\nevent: reset\n")) {
        cache_forget(api->cache);
        api->resets++;
        if (api->access.openness == OPENNESS_PUBLIC) { /* a lost event may have closed reads */
            api->access.openness = OPENNESS_UNKNOWN;
        }
        access_changed(&api->access);
    } else if (contains(message, "{\"type\":\"member.changed\"") ||
               contains(message, "{\"type\":\"cluster.changed\"") ||
               contains(message, "{\"type\":\"cluster.upgraded\"") ||
               contains(message, "{\"type\":\"constitution.adopted\"")) {
        access_changed(&api->access);
        end_access(&api->access, message);
    }
    cache_know(api->cache, index);
}

enum conclave_code api_open(struct gateway *gateway)
{
    struct api *api = memory_allocate_zeroed(1, sizeof *api);
    if (api != NULL) {
        api->cache = cache_open(LIMIT_WEB_CACHE_BYTES);
    }
    if (api == NULL || api->cache == NULL) {
        memory_free(api);
        return CONCLAVE_NO_MEMORY;
    }
    (void)pthread_mutex_init(&api->health.lock, NULL);
    buffer_init(&api->health.packed, LIMIT_ANSWER_BYTES);
    gateway->api = api;
    return CONCLAVE_OK;
}

void api_close(struct gateway *gateway)
{
    if (gateway->api != NULL) {
        access_close(&gateway->api->access);
        cache_close(gateway->api->cache);
        buffer_close(&gateway->api->health.packed);
        (void)pthread_mutex_destroy(&gateway->api->health.lock);
        memory_free(gateway->api);
    }
}
