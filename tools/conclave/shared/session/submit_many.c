/* See submit_many.h. */
#include "shared/session/submit_many.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <unistd.h>

#include "shared/session/target.h"
#include "shared/session/receipts_guard.h"
#include "common/codec/writer.h"
#include "common/schema/record.h"
#include "shell/frame/warnings.h"

#define PROGRESS_EVERY 500u
#define SERIES_BYTES   (LIMIT_COMMAND_BYTES - 1024u) /* leaves room for the rest of a query */
#define TRIALS_MAX     (SUBMIT_MANY_CHECKED / COMMAND_CHECK_SERIES) /* a node runs five a second */

struct sending {
    struct cli *cli; /* not changed while threads run */
    const struct submit_many *commands;
    atomic_size_t next, accepted;
    atomic_bool stopped;
    bool *is_repeated; /* per command: whether it was accepted before */
    bool shows_progress;
    pthread_mutex_t lock; /* protects the first failure */
    bool failed;
    size_t failed_at;
    struct conclave_failure failure;
};

static void fail(struct sending *sending, size_t at, const struct conclave_failure *failure)
{
    (void)pthread_mutex_lock(&sending->lock);
    if (!sending->failed) {
        sending->failed = true;
        sending->failed_at = at;
        sending->failure = *failure;
    }
    (void)pthread_mutex_unlock(&sending->lock);
    atomic_store(&sending->stopped, true);
}

/* Records a failure that did not come from the client, so that only its code is known. */
static void fail_with_code(struct sending *sending, size_t at, enum conclave_code code)
{
    struct conclave_failure failure = {.code = code};
    (void)snprintf(failure.message, sizeof failure.message, "%s", conclave_code_text(code));
    fail(sending, at, &failure);
}

static enum conclave_code repeated_code(const struct submit_many *commands)
{
    return commands->repeated == CONCLAVE_OK ? CONCLAVE_DUPLICATE_ID : commands->repeated;
}

/* Signs the i-th command with its author's key, and submits it. */
static enum conclave_code sign_and_submit(const struct sending *sending,
                                          struct conclave_client *client, size_t i,
                                          struct slice body)
{
    const struct submit_many *commands = sending->commands;
    char author[LIMIT_ID_BYTES + 1];
    struct auth_key key = sending->cli->key;
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    struct conclave_bytes reply;
    memcpy(author, sending->cli->author, sizeof author);
    if (commands->sign != NULL) {
        commands->sign(commands->context, i, author, &key);
    }
    enum conclave_code code = conclave_submit(client, author, key.secret_key, commands->kind,
                                              body.data, body.size, nonce, &reply);
    auth_key_wipe(&key);
    return code;
}

/* Submits one command. Returns false on failure. A command that was accepted before is not a
 * failure, but is recorded in `is_repeated`. */
static bool submit_one(struct sending *sending, struct conclave_client *client, size_t i)
{
    struct body body;
    struct buffer packed;
    body_init(&body);
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    sending->commands->write(sending->commands->context, i, &body);
    enum conclave_code code = body_finish(&body, &packed);
    if (code != CONCLAVE_OK) {
        fail_with_code(sending, i, code);
    } else {
        code = sign_and_submit(sending, client, i, buffer_slice(&packed));
        if (code == repeated_code(sending->commands)) {
            sending->is_repeated[i] = true;
            code = CONCLAVE_OK;
        } else if (code != CONCLAVE_OK) {
            fail(sending, i, conclave_last_failure(client));
        }
    }
    buffer_close(&packed);
    body_close(&body);
    return code == CONCLAVE_OK;
}

static void *send_commands(void *argument)
{
    struct sending *sending = argument;
    const struct cli *cli = sending->cli;
    struct conclave_failure failure = {.code = CONCLAVE_OK};
    const struct conclave_options options = {.endpoints = cli->endpoints,
                                             .endpoint_count = cli->endpoint_count,
                                             .timeout_ms = cli->timeout_ms,
                                             .ca_file = cli->ca,
                                             .certificate_file = cli->certificate,
                                             .certificate_key_file = cli->certificate_key,
                                             .failure = &failure};
    struct conclave_client *client;
    if (conclave_open(&options, &client) != CONCLAVE_OK) {
        fail(sending, atomic_load(&sending->next), &failure);
        return NULL;
    }
    target_pin(cli, client);
    enum conclave_code code = receipts_guard(sending->cli, client);
    if (code != CONCLAVE_OK) {
        fail_with_code(sending, atomic_load(&sending->next), code);
    }
    while (!atomic_load(&sending->stopped)) {
        size_t i = atomic_fetch_add(&sending->next, 1);
        if (i >= sending->commands->count || !submit_one(sending, client, i)) {
            break;
        }
        if (sending->is_repeated[i]) {
            continue;
        }
        size_t accepted = atomic_fetch_add(&sending->accepted, 1) + 1;
        if (sending->shows_progress && accepted % PROGRESS_EVERY == 0) {
            (void)fprintf(cli->output.error, "\r%zu of %zu", accepted, sending->commands->count);
        }
    }
    conclave_close(client);
    return NULL;
}

static int send_others(struct sending *sending)
{
    pthread_t threads[SUBMIT_MANY_CONNECTIONS];
    size_t count = sending->commands->count - 1;
    size_t wanted = count < SUBMIT_MANY_CONNECTIONS ? count : SUBMIT_MANY_CONNECTIONS;
    size_t started = 0;
    while (started < wanted &&
           pthread_create(&threads[started], NULL, send_commands, sending) == 0) {
        started++;
    }
    if (started == 0) {
        (void)send_commands(sending);
    }
    for (size_t i = 0; i < started; i++) {
        (void)pthread_join(threads[i], NULL);
    }
    if (sending->shows_progress) {
        (void)fprintf(sending->cli->output.error, "\r\033[K");
    }
    if (!sending->failed) {
        return 0;
    }
    return cli_error(sending->cli, sending->failure.code, NULL, "%s: %s",
                     sending->commands->name(sending->commands->context, sending->failed_at),
                     sending->failure.message);
}

/* Submits the first command by cli_submit, which explains errors. */
static int submit_first(struct sending *sending)
{
    struct cli *cli = sending->cli;
    const struct submit_many *commands = sending->commands;
    struct body body;
    body_init(&body);
    commands->write(commands->context, 0, &body);
    struct auth_key user_key = cli->key;
    char user[sizeof cli->author];
    memcpy(user, cli->author, sizeof user);
    if (commands->sign != NULL) {
        commands->sign(commands->context, 0, cli->author, &cli->key);
    }
    bool is_accepted = cli_submit(cli, commands->kind, PARAMS(param_body(&body))).json != NULL;
    body_close(&body);
    if (commands->sign != NULL) {
        memcpy(cli->author, user, sizeof user);
        cli->key = user_key;
    }
    auth_key_wipe(&user_key);
    return is_accepted ? 0 : cli->status;
}

static int send_first(struct sending *sending)
{
    struct cli *cli = sending->cli;
    enum conclave_code repeated = repeated_code(sending->commands);
    cli->expected = repeated;
    int status = submit_first(sending);
    cli->expected = CONCLAVE_OK;
    if (status != 0 && cli->client != NULL &&
        conclave_last_failure(cli->client)->code == repeated) {
        sending->is_repeated[0] = true;
        status = 0;
    }
    atomic_store(&sending->accepted, status == 0 && !sending->is_repeated[0]);
    cli->request[0] = '\0'; /* later errors are not about the first command */
    return status;
}

int submit_many(struct cli *cli, const struct submit_many *commands, size_t *accepted)
{
    ASSERT(cli != NULL && commands != NULL && commands->count > 0 && accepted != NULL);
    struct sending sending = {
        .cli = cli,
        .commands = commands,
        .next = 1,
        .is_repeated = scope_allocate(&cli->scope, commands->count, sizeof(bool)),
        .shows_progress = cli->output.error_terminal && !cli->output.quiet,
        .lock = PTHREAD_MUTEX_INITIALIZER};
    *accepted = 0;
    if (sending.is_repeated == NULL) {
        return cli_error(cli, CONCLAVE_NO_MEMORY, NULL, "out of memory");
    }
    int status = send_first(&sending);
    if (status == 0 && commands->count > 1) {
        status = send_others(&sending);
    }
    *accepted = atomic_load(&sending.accepted);
    for (size_t i = 0; i < commands->count && status == 0; i++) {
        status = sending.is_repeated[i] ? commands->on_repeated(commands->context, i) : 0;
    }
    (void)pthread_mutex_destroy(&sending.lock);
    return status;
}

/* Tries commands from `first` on, in one query. Sets `tried` as cli_check_series does. */
static int check_series(struct cli *cli, const struct submit_many *commands, size_t first,
                        size_t *tried)
{
    struct buffer *bodies = scope_buffer(&cli->scope, LIMIT_FRAME_BYTES);
    struct buffer *series = scope_buffer(&cli->scope, LIMIT_FRAME_BYTES);
    uint32_t length = 0;
    size_t size = 0;
    while (length < COMMAND_CHECK_SERIES && first + length < commands->count) {
        struct body *body = body_new(&cli->scope);
        if (body == NULL || bodies == NULL || series == NULL) {
            return cli_no_memory(cli);
        }
        commands->write(commands->context, first + length, body);
        if (body_finish(body, bodies) != CONCLAVE_OK) {
            return cli_no_memory(cli);
        }
        if (length > 0 && bodies->size > SERIES_BYTES) {
            break;
        }
        size = bodies->size;
        length++;
    }
    ASSERT(length > 0);
    if (length > 1) {
        codec_write_array(series, length);
    }
    codec_write_raw(series, slice_of(bodies->data, size));
    return cli_check_series(cli, commands->kind, buffer_slice(series), tried);
}

int submit_many_check(struct cli *cli, const struct submit_many *commands)
{
    if (!cli->key_loaded && access(cli->key_path, F_OK) != 0) {
        return 0; /* a list can be checked without a key, and then has no author */
    }
    size_t tried = 1;
    for (size_t first = 0, trials = 0; first < commands->count && tried > 0; first += tried) {
        if (trials++ == TRIALS_MAX) {
            warnings_now(cli, "the cluster has tried only the first %zu %% of this long list",
                         100 * first / commands->count);
            break;
        }
        TRY(check_series(cli, commands, first, &tried));
    }
    return 0;
}
