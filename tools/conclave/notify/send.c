/* See send.h. */
#include "notify/send.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "client/fetch/fetch.h"
#include "common/json/convert.h"
#include "notify/message.h"
#include "notify/program.h"

#define PROGRAM_TIMEOUT_MS 60000u
#define WEBHOOK_TIMEOUT_MS 20000u
#define TEXT_ITEMS         20u            /* the kernel limits the size of CONCLAVE_TEXT */
#define VARIABLE_BYTES     (120u * 1024u) /* enough for the ids of all open polls */

#define RETRY_FIRST_MS UINT64_C(10000)
#define RETRY_MOST_MS  UINT64_C(21600000)
#define RETRY_ATTEMPTS 25u
#define WAIT_MOST_MS   UINT64_C(86400000)

/* --- Programs --- */

/* Writes "NAME=value". A variable cannot contain a NUL, and JSON of the cluster has none. */
static void write_variable(struct buffer *variable, const char *name, const char *value)
{
    buffer_append(variable, name, strlen(name));
    buffer_append(variable, "=", 1);
    buffer_append(variable, value, strlen(value));
    buffer_append(variable, "", 1);
}

/* Runs the user's command by the shell, because it may have arguments. The message is not part of
 * the command line. */
static void run_command(const char *command, const json_t *message, struct send_result *result)
{
    enum {
        ID,
        MEMBER,
        COUNT,
        TEXT,
        KIND,
        ABOUT,
        TITLE,
        DUE,
        SETTLE,
        VARIABLES
    };
    static const char *const names[VARIABLES] = {
        "CONCLAVE_MESSAGE",    "CONCLAVE_MEMBER",    "CONCLAVE_COUNT",
        "CONCLAVE_TEXT",       "CONCLAVE_ITEM_KIND", "CONCLAVE_ITEM_ID",
        "CONCLAVE_ITEM_TITLE", "CONCLAVE_ITEM_DUE",  "CONCLAVE_ITEM_COMMAND"};
    const json_t *first = json_array_get(message_items(message), 0);
    const char *const words[] = {"/bin/sh", "-c", command, NULL};
    const char *variables[VARIABLES + 1] = {NULL};
    struct buffer buffers[VARIABLES];
    struct buffer text;
    char count[24];
    bool complete = true;
    buffer_init(&text, VARIABLE_BYTES);
    message_text(message, TEXT_ITEMS, &text);
    buffer_append(&text, "", 1);
    (void)snprintf(count, sizeof count, "%zu", json_array_size(message_items(message)));
    const char *const values[VARIABLES] = {
        [ID] = message_id(message),
        [MEMBER] = message_member(message),
        [COUNT] = count,
        [TEXT] = text.status == CONCLAVE_OK ? (const char *)text.data : "",
        [KIND] = convert_text(first, "kind"),
        [ABOUT] = convert_text(first, "id"),
        [TITLE] = convert_text(first, "title"),
        [DUE] = convert_text(first, "due"),
        [SETTLE] = convert_text(first, "command")};
    for (size_t i = 0; i < VARIABLES; i++) {
        buffer_init(&buffers[i], VARIABLE_BYTES + 64u);
        write_variable(&buffers[i], names[i], values[i]);
        complete = complete && buffers[i].status == CONCLAVE_OK;
        variables[i] = (const char *)buffers[i].data;
    }
    char *input = json_dumps(json_object_get(message, "data"), JSON_COMPACT);
    if (!complete || input == NULL) {
        (void)snprintf(result->problem, sizeof result->problem, "out of memory");
    } else if (program_run(words, variables, slice_of(input, strlen(input)), PROGRAM_TIMEOUT_MS,
                           result->problem)) {
        result->outcome = SEND_DONE;
    }
    free(input);
    for (size_t i = 0; i < VARIABLES; i++) {
        buffer_close(&buffers[i]);
    }
    buffer_close(&text);
}

static void send_mail(const char *address, const json_t *message, uint64_t now_ms,
                      struct send_result *result)
{
    /* sendmail is often in /usr/sbin, which may be missing in PATH. */
    static const char run[] =
        "PATH=\"$PATH:/usr/sbin:/usr/lib\"; command -v sendmail >/dev/null || { "
        "echo 'conclave: there is no program sendmail: install a mail server, or msmtp-mta' >&2; "
        "exit 127; }; exec sendmail -i -- \"$1\"";
    const char *const words[] = {"/bin/sh", "-c", run, "sh", address, NULL};
    const char *const variables[] = {NULL};
    struct buffer mail;
    buffer_init(&mail, LIMIT_FETCH_BYTES);
    message_mail(message, address, now_ms, &mail);
    if (mail.status != CONCLAVE_OK) {
        (void)snprintf(result->problem, sizeof result->problem, "out of memory");
    } else if (program_run(words, variables, buffer_slice(&mail), PROGRAM_TIMEOUT_MS,
                           result->problem)) {
        result->outcome = SEND_DONE;
    }
    buffer_close(&mail);
}

/* --- Webhooks --- */

enum send_outcome send_http_outcome(unsigned status)
{
    bool may_pass = status < 400 || status >= 500 || status == 408 || status == 425 ||
                    status == 429;
    return status >= 200 && status < 300 ? SEND_DONE : may_pass ? SEND_FAILED : SEND_REFUSED;
}

/* Returns the size of the scheme, host and port of a URL. */
static size_t server_size(const char *url)
{
    const char *host = strstr(url, "://");
    return host == NULL ? 0 : (size_t)(host - url) + 3 + strcspn(host + 3, "/?#");
}

bool send_same_server(const struct recipient *a, const struct recipient *b)
{
    size_t size = server_size(a->target);
    return a->channel == RECIPIENT_WEBHOOK && b->channel == RECIPIENT_WEBHOOK &&
           size == server_size(b->target) && strncmp(a->target, b->target, size) == 0;
}

static void post(const struct recipient *recipient, const json_t *message, uint64_t now_ms,
                 struct send_result *result)
{
    char id[MESSAGE_ID_BYTES + 16];
    char stamp[48];
    char signed_by[SIGNATURE_BYTES + 24] = "webhook-signature: ";
    const char *headers[] = {"Content-Type: application/cloudevents+json; charset=utf-8", id, stamp,
                             NULL, NULL};
    char *body = json_dumps(message, JSON_COMPACT);
    struct fetch_answer answer;
    char problem[FETCH_PROBLEM_BYTES];
    if (body == NULL) {
        (void)snprintf(result->problem, sizeof result->problem, "out of memory");
        return;
    }
    struct slice bytes = slice_of(body, strlen(body));
    (void)snprintf(id, sizeof id, "webhook-id: %s", message_id(message));
    (void)snprintf(stamp, sizeof stamp, "webhook-timestamp: %" PRIu64, now_ms / 1000u);
    if (recipient->secret.size > 0) {
        signature_make(&recipient->secret, message_id(message), now_ms / 1000u, bytes,
                       signed_by + strlen(signed_by));
        headers[3] = signed_by;
    }
    const struct fetch_request request = {.url = recipient->target,
                                          .headers = headers,
                                          .body = bytes,
                                          .timeout_ms = WEBHOOK_TIMEOUT_MS};
    if (fetch(&request, &answer, problem)) {
        result->outcome = send_http_outcome(answer.status);
        result->wait_ms = answer.retry_after_ms;
        (void)snprintf(result->problem, sizeof result->problem, "the answer was HTTP status %u",
                       answer.status);
        fetch_close(&answer);
    } else {
        result->silent = true;
        (void)snprintf(result->problem, sizeof result->problem, "%s", problem);
    }
    free(body);
}

void send_message(const struct recipient *recipient, const json_t *message, uint64_t now_ms,
                  struct send_result *result)
{
    ASSERT(recipient != NULL && message != NULL && result != NULL);
    *result = (struct send_result){.outcome = SEND_FAILED};
    switch (recipient->channel) {
    case RECIPIENT_COMMAND:
        run_command(recipient->target, message, result);
        break;
    case RECIPIENT_MAIL:
        send_mail(recipient->target, message, now_ms, result);
        break;
    case RECIPIENT_WEBHOOK:
        post(recipient, message, now_ms, result);
        break;
    case RECIPIENT_NONE:
        ASSERT(false);
    }
}

uint64_t send_retry_ms(unsigned attempt, uint64_t wait_ms, uint64_t random)
{
    ASSERT(attempt > 0);
    if (attempt >= RETRY_ATTEMPTS) {
        return 0;
    }
    uint64_t most_ms = RETRY_FIRST_MS << (attempt < 13 ? attempt - 1 : 12);
    most_ms = most_ms < RETRY_MOST_MS ? most_ms : RETRY_MOST_MS;
    uint64_t retry_ms = most_ms - random % (most_ms / 2);
    wait_ms = wait_ms < WAIT_MOST_MS ? wait_ms : WAIT_MOST_MS;
    return retry_ms > wait_ms ? retry_ms : wait_ms;
}
