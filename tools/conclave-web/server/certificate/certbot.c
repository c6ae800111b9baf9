/* See certbot.h. */
#include "server/certificate/certbot.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "client/answer/scope.h"
#include "common/base/logger.h"
#include "common/base/memory.h"
#include "common/base/sha256.h"

#define RENEW_EVERY_S (12 * 3600)
#define RETRY_FIRST_S 120
#define RETRY_MAX_S   (2 * 3600)
#define RUN_MAX_S     600
#define REASON_BYTES  400u

struct certbot {
    struct certbot_options options;
    struct scope scope;  /* owns the texts below */
    const char *lineage; /* certbot's name for the certificate */
    const char *output;  /* the file that gets certbot's messages */
    struct certbot_paths paths;
    struct event *timer; /* starts the next run, or ends a run that takes too long */
    struct event *child_ended;
    pid_t child;  /* 0: certbot is not running */
    long retry_s; /* the wait after the next failure */
};

static void wake_after(struct certbot *certbot, long seconds)
{
    (void)evtimer_add(certbot->timer, &(const struct timeval){.tv_sec = seconds});
}

static void retry_later(struct certbot *certbot, const char *reason)
{
    LOG_ERROR("cannot get a certificate by ACME", FIELD_TEXT("name", certbot->options.name),
              FIELD_TEXT("reason", reason), FIELD_TEXT("logs", certbot->options.directory),
              FIELD_U64("retry_s", (uint64_t)certbot->retry_s));
    wake_after(certbot, certbot->retry_s);
    certbot->retry_s = 2 * certbot->retry_s < RETRY_MAX_S ? 2 * certbot->retry_s : RETRY_MAX_S;
}

/* Starts the child. Returns 0 or an errno. */
static int spawn(struct certbot *certbot)
{
    const struct certbot_options *options = &certbot->options;
    /* clang-format off */
    const char *const words[] = {
        "certbot", "certonly", "--non-interactive", "--quiet", "--keep-until-expiring",
        "--agree-tos", "--email", options->mail, "--no-eff-email",
        "--domain", options->name, "--cert-name", certbot->lineage, "--key-type", "ecdsa",
        "--webroot", "--webroot-path", certbot->paths.webroot,
        "--config-dir", options->directory, "--work-dir", options->directory,
        "--logs-dir", options->directory, "--max-log-backups", "10",
        options->server == NULL ? NULL : "--server", options->server, NULL};
    /* clang-format on */
    posix_spawn_file_actions_t actions;
    if (mkdir(options->directory, 0700) != 0 && errno != EEXIST) {
        return errno;
    }
    int cause = posix_spawn_file_actions_init(&actions);
    if (cause != 0) {
        return cause;
    }
    bool ready =
        posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0) == 0 &&
        posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, certbot->output,
                                         O_WRONLY | O_CREAT | O_TRUNC, 0600) == 0 &&
        posix_spawn_file_actions_adddup2(&actions, STDOUT_FILENO, STDERR_FILENO) == 0 &&
        posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1) == 0;
    cause = ready ? posix_spawnp(&certbot->child, words[0], &actions, NULL,
                                 (char **)(uintptr_t)words, environ)
                  : ENOMEM;
    (void)posix_spawn_file_actions_destroy(&actions);
    return cause;
}

void certbot_run_now(struct certbot *certbot)
{
    if (certbot->child != 0) {
        return;
    }
    int cause = spawn(certbot);
    if (cause == 0) {
        wake_after(certbot, RUN_MAX_S);
        return;
    }
    certbot->child = 0;
    retry_later(certbot, cause == ENOENT ? "certbot is not installed: apt install certbot"
                                         : strerror(cause));
}

static void on_timer(evutil_socket_t none, short what, void *context)
{
    struct certbot *certbot = context;
    (void)none;
    (void)what;
    if (certbot->child != 0) {
        (void)kill(certbot->child, SIGKILL); /* on_child_ended schedules the next run */
    } else {
        certbot_run_now(certbot);
    }
}

/* Reads the beginning of certbot's messages as one line. */
static const char *read_reason(const struct certbot *certbot, char text[REASON_BYTES])
{
    FILE *file = fopen(certbot->output, "re");
    size_t size = file == NULL ? 0 : fread(text, 1, REASON_BYTES - 1, file);
    if (file != NULL) {
        (void)fclose(file);
    }
    for (size_t i = 0; i < size; i++) {
        if (text[i] < ' ' || text[i] > '~') {
            text[i] = ' ';
        }
    }
    text[size] = '\0';
    return size == 0 ? "certbot was killed, or failed without a message" : text;
}

static void on_child_ended(evutil_socket_t signal_number, short what, void *context)
{
    struct certbot *certbot = context;
    char reason[REASON_BYTES];
    int status;
    (void)signal_number;
    (void)what;
    if (certbot->child == 0 || waitpid(certbot->child, &status, WNOHANG) != certbot->child) {
        return;
    }
    certbot->child = 0;
    if (!WIFEXITED(status) || WEXITSTATUS(status) != 0) {
        retry_later(certbot, read_reason(certbot, reason));
        return;
    }
    certbot->retry_s = RETRY_FIRST_S;
    wake_after(certbot, RENEW_EVERY_S);
    certbot->options.succeeded(certbot->options.context);
}

/* The lineage depends on the server. Otherwise certbot would keep the certificate of a staging
 * server after the setting has changed. */
static void name_files(struct certbot *certbot)
{
    const struct certbot_options *options = &certbot->options;
    struct scope *scope = &certbot->scope;
    uint8_t hash[SHA256_BYTES];
    sha256(slice_of_text(options->server == NULL ? "" : options->server), hash);
    certbot->lineage =
        scope_format(scope, "%s-%s", options->name, scope_hex(scope, slice_of(hash, 4)));
    const char *live = scope_format(scope, "%s/live/%s", options->directory, certbot->lineage);
    certbot->output = scope_format(scope, "%s/last-run.log", options->directory);
    certbot->paths = (struct certbot_paths){
        .certificate = scope_format(scope, "%s/fullchain.pem", live),
        .key = scope_format(scope, "%s/privkey.pem", live),
        .webroot = options->directory,
    };
}

enum conclave_code certbot_open(struct event_base *base, const struct certbot_options *options,
                                struct certbot **certbot)
{
    ASSERT(base != NULL && options != NULL && certbot != NULL);
    struct certbot *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    made->options = *options;
    made->retry_s = RETRY_FIRST_S;
    made->timer = evtimer_new(base, on_timer, made);
    made->child_ended = evsignal_new(base, SIGCHLD, on_child_ended, made);
    name_files(made);
    if (made->scope.failed || made->timer == NULL || made->child_ended == NULL ||
        event_add(made->child_ended, NULL) != 0) {
        certbot_close(made);
        return CONCLAVE_NO_MEMORY;
    }
    wake_after(made, 0);
    *certbot = made;
    return CONCLAVE_OK;
}

void certbot_close(struct certbot *certbot)
{
    if (certbot == NULL) {
        return;
    }
    if (certbot->child != 0) {
        /* On SIGTERM, certbot removes its challenges and finishes writing its files. */
        (void)kill(certbot->child, SIGTERM);
        (void)waitpid(certbot->child, NULL, 0);
    }
    if (certbot->timer != NULL) {
        event_free(certbot->timer);
    }
    if (certbot->child_ended != NULL) {
        event_free(certbot->child_ended);
    }
    scope_clear(&certbot->scope);
    memory_free(certbot);
}

const struct certbot_paths *certbot_paths(const struct certbot *certbot)
{
    return &certbot->paths;
}
