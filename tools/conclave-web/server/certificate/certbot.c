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

#include "client/fetch/idna.h"
#include "common/base/sha256.h"

#define OUTPUT_BYTES 4096u

const char *certbot_source(struct scope *scope, const struct certbot *certbot)
{
    uint8_t hash[SHA256_BYTES];
    sha256(slice_of_text(certbot->server == NULL ? "" : certbot->server), hash);
    return scope_hex(scope, slice_of(hash, 4));
}

/* Returns certbot's name for a certificate. It depends on the server, because certbot would
 * otherwise keep the certificate of a staging server after the setting has changed. */
static const char *lineage(struct scope *scope, const struct certbot *certbot, const char *name)
{
    return scope_format(scope, "%s-%s", name, certbot_source(scope, certbot));
}

static const char *output_path(struct scope *scope, const struct certbot *certbot)
{
    return scope_format(scope, "%s/last-run.log", certbot->directory);
}

struct credential *certbot_read(struct scope *scope, const struct certbot *certbot,
                                const char *name)
{
    const char *live =
        scope_format(scope, "%s/live/%s", certbot->directory, lineage(scope, certbot, name));
    return credential_read(scope_format(scope, "%s/fullchain.pem", live),
                           scope_format(scope, "%s/privkey.pem", live),
                           certbot_source(scope, certbot));
}

/* Starts the child. Returns 0 or an errno. */
static int spawn(struct certbot *certbot, const char *const *words, const char *output)
{
    posix_spawn_file_actions_t actions;
    if (mkdir(certbot->directory, 0700) != 0 && errno != EEXIST) {
        return errno;
    }
    int cause = posix_spawn_file_actions_init(&actions);
    if (cause != 0) {
        return cause;
    }
    bool ready =
        posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0) == 0 &&
        posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, output,
                                         O_WRONLY | O_CREAT | O_TRUNC, 0600) == 0 &&
        posix_spawn_file_actions_adddup2(&actions, STDOUT_FILENO, STDERR_FILENO) == 0 &&
        posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1) == 0;
    cause = ready ? posix_spawnp(&certbot->child, words[0], &actions, NULL,
                                 (char **)(uintptr_t)words, environ)
                  : ENOMEM;
    (void)posix_spawn_file_actions_destroy(&actions);
    return cause;
}

/* Returns the contact address with its domain in ASCII, because certbot accepts no other. */
static const char *contact(struct scope *scope, const char *mail)
{
    const char *domain = strrchr(mail, '@') + 1;
    char ascii[IDNA_DOMAIN_BYTES];
    return idna_to_ascii(domain, ascii) == NULL
               ? scope_format(scope, "%.*s%s", (int)(domain - mail), mail, ascii)
               : mail;
}

const char *certbot_start(struct scope *scope, struct certbot *certbot, const char *name,
                          uint64_t now_ms)
{
    ASSERT(certbot->child == 0);
    /* clang-format off */
    const char *const words[] = {
        "certbot", "certonly", "--non-interactive", "--keep-until-expiring",
        "--agree-tos", "--email", contact(scope, certbot->mail), "--no-eff-email",
        "--domain", name, "--cert-name", lineage(scope, certbot, name), "--key-type", "ecdsa",
        "--webroot", "--webroot-path", certbot->directory,
        "--config-dir", certbot->directory, "--work-dir", certbot->directory,
        "--logs-dir", certbot->directory, "--max-log-backups", "10",
        certbot->server == NULL ? NULL : "--server", certbot->server, NULL};
    /* clang-format on */
    const char *output = output_path(scope, certbot);
    int cause = scope->failed ? ENOMEM : spawn(certbot, words, output);
    certbot->started_ms = now_ms;
    if (cause == 0) {
        return NULL;
    }
    certbot->child = 0;
    return cause == ENOENT ? "certbot is not installed: apt install certbot" : strerror(cause);
}

/* Replaces `text` by the last error of the ACME server in the log of the last run, if it has one.
 */
static void read_server_error(struct scope *scope, const struct certbot *certbot,
                              char text[OUTPUT_BYTES])
{
    static const char mark[] = "acme.messages.Error: urn:ietf:params:acme:error:";
    FILE *file = fopen(scope_format(scope, "%s/letsencrypt.log", certbot->directory), "re");
    if (file == NULL) {
        return;
    }
    char line[OUTPUT_BYTES];
    while (fgets(line, sizeof line, file) != NULL) {
        if (strncmp(line, mark, strlen(mark)) == 0) {
            line[strcspn(line, "\n")] = '\0';
            (void)snprintf(text, OUTPUT_BYTES, "%s", line + strlen(mark));
        }
    }
    (void)fclose(file);
}

/* Finds the cause of a failure among certbot's messages, and returns it as one line. */
static const char *read_reason(struct scope *scope, const struct certbot *certbot)
{
    /* What precedes the cause: a failed validation, a refused request, and anything else. */
    static const char *const marks[] = {"Detail: ", "An unexpected error occurred:\n",
                                        "letsencrypt.log\n"};
    char text[OUTPUT_BYTES];
    FILE *file = fopen(output_path(scope, certbot), "re");
    text[file == NULL ? 0 : fread(text, 1, sizeof text - 1, file)] = '\0';
    if (file != NULL) {
        (void)fclose(file);
    }
    /* With Python 3.11, certbot 2.1 crashes while it passes on the server's refusal of an order. */
    if (strstr(text, "\nAttributeError: ") != NULL) {
        read_server_error(scope, certbot, text);
    }
    char *reason = text;
    for (size_t i = 0; i < sizeof marks / sizeof *marks && reason == text; i++) {
        char *mark = strstr(text, marks[i]);
        reason = mark == NULL ? text : mark + strlen(marks[i]);
    }
    for (char *at = reason; *at != '\0'; at++) {
        if (strncmp(at, "\n\n", 2) == 0 || strncmp(at, "\nAsk for help", 13) == 0) {
            *at = '\0';
            break;
        }
        *at = *at < ' ' || *at > '~' ? ' ' : *at;
    }
    return *reason == '\0' ? "certbot failed without a message" : scope_format(scope, "%s", reason);
}

bool certbot_has_ended(struct scope *scope, struct certbot *certbot, uint64_t now_ms,
                       const char **reason)
{
    ASSERT(certbot->child != 0);
    int status;
    if (waitpid(certbot->child, &status, WNOHANG) != certbot->child) {
        if (now_ms - certbot->started_ms > CERTBOT_RUN_MAX_MS) {
            (void)kill(certbot->child, SIGKILL);
        }
        return false;
    }
    certbot->child = 0;
    *reason = !WIFEXITED(status)         ? "certbot was killed, or took more than 10 minutes"
              : WEXITSTATUS(status) != 0 ? read_reason(scope, certbot)
                                         : NULL;
    return true;
}

void certbot_stop(struct certbot *certbot)
{
    if (certbot->child != 0) {
        /* On SIGTERM, certbot removes its challenges and finishes writing its files. */
        (void)kill(certbot->child, SIGTERM);
        while (waitpid(certbot->child, NULL, 0) < 0 && errno == EINTR) {
        }
        certbot->child = 0;
    }
}
