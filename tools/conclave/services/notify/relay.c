/* See relay.h. */
#include "services/notify/relay.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "client/words/words.h"
#include "common/base/clock.h"
#include "common/base/portable.h"
#include "shell/files/input_file.h"

#define LOGIN_BYTES 1024u
#define CA_BYTES    (4u * 1024u * 1024u)
#define SENDMAIL_MS 60000u

struct relay {
    const char *from;
    const char *program; /* NULL: SMTP */
    bool names_sender;   /* sendmail gets -f */
    struct smtp *smtp;
};

/* --- Settings --- */

static int read_text(struct cli *cli, const char *path, size_t limit, const char **text)
{
    struct buffer *contents = scope_buffer(&cli->scope, limit);
    if (contents == NULL) {
        return cli_no_memory(cli);
    }
    TRY(input_file_read_text(cli, path, limit, contents));
    *text = scope_copy(&cli->scope, buffer_slice(contents));
    return 0;
}

/* Reads "USER:PASSWORD" from a file to which other users have no access. */
static int read_login(struct cli *cli, const char *path, const char **login)
{
    struct stat info;
    const char *line = "";
    TRY(read_text(cli, path, LOGIN_BYTES, &line));
    if (stat(path, &info) == 0 && (info.st_mode & S_IRWXO) != 0) {
        return cli_error(cli, CONCLAVE_CONFIG, "",
                         "other users have access to the password: chmod 600 %s", path);
    }
    *login = scope_copy(&cli->scope, slice_of(line, strcspn(line, "\r\n")));
    return strchr(*login, ':') != NULL
               ? 0
               : cli_error(cli, CONCLAVE_CONFIG, "", "%s must have one line: USER:PASSWORD", path);
}

int relay_read_options(struct cli *cli, struct relay_settings *settings)
{
    const char *login = args_text(&cli->args, "relay-login");
    const char *ca = args_text(&cli->args, "relay-ca");
    *settings = (struct relay_settings){.url = args_text(&cli->args, "relay"),
                                        .from = args_text(&cli->args, "from"),
                                        .program = args_text(&cli->args, "sendmail")};
    const char *problem = settings->from == NULL ? NULL : mime_address_problem(settings->from);
    if (problem != NULL) {
        return cli_usage(cli, "--from: %s", problem);
    }
    if (login != NULL) {
        TRY(read_login(cli, login, &settings->login));
    }
    return ca == NULL ? 0 : read_text(cli, ca, CA_BYTES, &settings->ca);
}

bool relay_is_smtp(const struct relay_settings *settings)
{
    return settings->url != NULL && strcmp(settings->url, RELAY_SENDMAIL) != 0;
}

const char *relay_open(struct scope *scope, const struct relay_settings *settings,
                       struct relay **relay)
{
    struct relay *made = scope_allocate(scope, 1, sizeof *made);
    if (made == NULL) {
        return "out of memory";
    }
    if (settings->from != NULL && !mime_is_address(settings->from)) {
        return "the sender is not a mail address";
    }
    made->from = scope_copy(scope, slice_of_text(settings->from == NULL ? "" : settings->from));
    const char *problem = NULL;
    if (relay_is_smtp(settings)) {
        const struct smtp_options options = {settings->url, settings->login, settings->ca};
        problem = smtp_open(scope, &options, &made->smtp);
    } else {
        const char *path = settings->program != NULL ? settings->program
                                                     : getenv("CONCLAVE_SENDMAIL");
        made->program = scope_copy(
            scope, slice_of_text(path == NULL || path[0] == '\0' ? RELAY_SENDMAIL : path));
        made->names_sender = settings->url != NULL;
    }
    problem = scope->failed ? "out of memory" : problem;
    *relay = problem == NULL ? made : NULL;
    return problem;
}

/* --- Mails --- */

struct smtp_mail relay_write(const struct relay *relay, struct scope *scope,
                             const struct mime_mail *mail)
{
    struct mime_mail own = *mail;
    own.from = mail->from == NULL || mail->from[0] == '\0' ? relay->from : mail->from;
    own.has_crlf = relay->program == NULL;
    return (struct smtp_mail){.from = mime_ascii_address(scope, own.from),
                              .to = mime_ascii_address(scope, own.to),
                              .text = mime_write(scope, &own)};
}

static struct send_result run_sendmail(const struct relay *relay, struct scope *scope,
                                       struct smtp_mail mail)
{
    /* sendmail is often in /usr/sbin, which may be missing in PATH. */
    static const char run[] =
        "PATH=\"$PATH:/usr/sbin:/usr/lib\"; command -v \"$1\" >/dev/null || { "
        "echo \"there is no program $1: install a mail server, or msmtp-mta\" >&2; exit 127; }; "
        "exec \"$1\" -i ${2:+-f \"$2\"} -- \"$3\"";
    const char *const words[] = {
        "/bin/sh", "-c", run, "sh", relay->program, relay->names_sender ? mail.from : "",
        mail.to,   NULL};
    const char *const variables[] = {"LANGUAGE=C", NULL}; /* refusal.c reads its messages */
    int errors = portable_open_anonymous();
    const struct program_options options = {.words = words,
                                            .variables = variables,
                                            .input = slice_of_text(mail.text),
                                            .files = {[STDERR_FILENO] = errors},
                                            .timeout_ms = SENDMAIL_MS};
    struct program program;
    const char *problem = program_start(scope, &options, &program);
    if (problem == NULL) {
        program_wait(&program);
        problem = program_problem(scope, &program);
    }
    char output[2 * REFUSAL_BYTES] = "";
    if (errors >= 0) {
        (void)!pread(errors, output, sizeof output - 1, 0);
        (void)close(errors);
    }
    if (problem == NULL) {
        return (struct send_result){.outcome = SEND_DONE};
    }
    int status = program.has_ended && WIFEXITED(program.status) ? WEXITSTATUS(program.status) : -1;
    return refusal_of_sendmail(scope, status, scope_join(scope, ": ", problem, output), mail.to);
}

struct send_result relay_send(struct relay *relay, struct scope *scope, struct smtp_mail mail)
{
    struct smtp_failure failure;
    if (scope->failed) {
        return (struct send_result){
            .outcome = SEND_FAILED, .may_be_ours = true, .problem = "out of memory"};
    }
    if (relay->program != NULL) {
        return run_sendmail(relay, scope, mail);
    }
    if (!smtp_send(relay->smtp, &mail, &failure)) {
        return refusal_of_smtp(scope, &failure, mail.to);
    }
    return (struct send_result){.outcome = SEND_DONE};
}

int relay_test(struct cli *cli, const struct relay_settings *settings, const char *to)
{
    struct scope *scope = &cli->scope;
    struct relay *relay = NULL;
    const char *problem = mime_address_problem(to);
    if (problem != NULL) {
        return cli_usage(cli, "the recipient of the test mail: %s", problem);
    }
    if (settings->from == NULL && relay_is_smtp(settings)) {
        return cli_usage(cli, "--relay needs --from");
    }
    problem = relay_open(scope, settings, &relay);
    if (problem != NULL) {
        return cli_usage(cli, "--relay: %s", problem);
    }
    uint8_t id[16];
    randombytes_buf(id, sizeof id);
    const struct mime_mail mail = {.to = to,
                                   .subject = words_say(scope, "mail.test.subject"),
                                   .id = scope_hex(scope, slice_of(id, sizeof id)),
                                   .body = words_say(scope, "mail.test.text"),
                                   .time_ms = clock_wall_ms(&clock_system)};
    struct send_result result = relay_send(relay, scope, relay_write(relay, scope, &mail));
    return result.outcome == SEND_DONE
               ? 0
               : cli_error(cli, CONCLAVE_UNREACHABLE,
                           result.may_be_ours
                               ? "check --relay, its login, and that it may send as --from"
                               : "check the recipient's address",
                           "the relay has not accepted the test mail: %s", result.problem);
}
