/* See mail_trial.h.
 *
 * The happy path is: write the login, the CA and the unit below /run -> start the unit, which runs
 * `conclave notify --test-mail` and waits for it -> read its output -> remove the files. */
#include "commands/host/mail_trial.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "commands/host/units.h"
#include "common/base/whole_file.h"

struct trial {
    struct cli *cli;
    const struct host *host;
    const char *unit, *unit_path;
    const char *login_path, *ca_path, *output_path;
};

/* Adds one argument to a command line of systemd.service(5). */
static void add_argument(struct builder *line, const char *text)
{
    builder_add(line, " \"");
    for (; *text != '\0'; text++) {
        if (*text == '%' || *text == '$') {
            builder_add_slice(line, slice_of(text, 1));
        } else if (*text == '"' || *text == '\\') {
            builder_add(line, "\\");
        }
        builder_add_slice(line, slice_of(text, 1));
    }
    builder_add(line, "\"");
}

/* Returns the mailer's program, from a property such as "{ path=/usr/bin/conclave ; argv[]=". */
static const char *find_program(struct cli *cli, const char *unit)
{
    const char *command = units_property(cli, unit, "ExecStart");
    const char *path = strchr(command, '/');
    const char *end = path == NULL ? NULL : strstr(path, " ; ");
    return end == NULL ? NULL : scope_copy(&cli->scope, slice_of(path, (size_t)(end - path)));
}

/* Returns the lines that turn the mailer's unit into one that sends the test mail. */
static const char *make_overrides(const struct trial *trial, const char *program,
                                  const struct relay_settings *relay, const char *to)
{
    struct scope *scope = &trial->cli->scope;
    const struct host_places *places = &trial->host->places;
    struct builder text = builder_begin(scope);
    builder_format(&text, "\n[Service]\nType=oneshot\nRestart=no\nStandardOutput=file:%s\n",
                   trial->output_path);
    if (access(places->mail_state, F_OK) != 0) { /* the host is being founded */
        builder_add(&text, "EnvironmentFile=\nStateDirectory=\n");
    }
    if (relay->login != NULL) {
        builder_format(&text, "StandardInput=file:%s\n", trial->login_path);
    }
    builder_add(&text, "ExecStart=\nExecStart=");
    add_argument(&text, scope_format(scope, "-%s", program)); /* "-": the unit never stays failed */
    builder_add(&text, " notify --json");
    add_argument(&text, scope_format(scope, "--test-mail=%s", to));
    add_argument(&text, scope_format(scope, "--from=%s", relay->from));
    add_argument(&text, scope_format(scope, "--relay=%s", relay->url));
    if (relay->login != NULL) {
        builder_add(&text, " --relay-login=-");
    }
    if (relay->ca != NULL) {
        builder_format(&text, " --relay-ca=%s", trial->ca_path);
    }
    builder_add(&text, "\n");
    return text.text;
}

static int write_file(struct cli *cli, const char *path, const char *text, unsigned mode)
{
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    return whole_file_write(path, slice_of_text(text), mode, WHOLE_FILE_REPLACE)
               ? 0
               : cli_error(cli, CONCLAVE_IO, "", "%s cannot be written: %s", path, strerror(errno));
}

static int write_files(const struct trial *trial, const struct relay_settings *relay,
                       const char *to)
{
    struct cli *cli = trial->cli;
    const char *mailer = units_of(cli, trial->host->name).mail;
    const char *program = find_program(cli, mailer);
    const char *text = units_text(cli, mailer);
    if (program == NULL || text == NULL) {
        return cli_error(cli, CONCLAVE_CONFIG,
                         "install the package, and run `systemctl daemon-reload`",
                         "systemd does not know the mailer's unit %s", mailer);
    }
    if (relay->login != NULL) {
        TRY(write_file(cli, trial->login_path, relay->login, 0600));
    }
    if (relay->ca != NULL) {
        TRY(write_file(cli, trial->ca_path, relay->ca, 0644));
    }
    text = scope_join(&cli->scope, "", text, make_overrides(trial, program, relay, to));
    return write_file(cli, trial->unit_path, text, 0644);
}

static int report_output(const struct trial *trial)
{
    struct cli *cli = trial->cli;
    struct answer output = host_read_json(cli, trial->output_path);
    if (answer_has(output, "to")) {
        return 0;
    }
    if (!answer_has(output, "message")) {
        return cli_error(cli, CONCLAVE_IO, units_journal_hint(cli, trial->unit),
                         "the test mail could not be sent from the mailer's sandbox");
    }
    const char *name = answer_text(output, "code");
    bool is_usage = conclave_code_from_name(name, strlen(name)) == CONCLAVE_USAGE;
    const char *hint = scope_join(&cli->scope, ". ", answer_text(output, "hint"),
                                  "Mail is sent by the user " HOST_MAIL_USER
                                  ", who must be able to read the files that it needs");
    return cli_error(cli, is_usage ? CONCLAVE_USAGE : CONCLAVE_UNREACHABLE, is_usage ? "" : hint,
                     "%s", answer_text(output, "message"));
}

static int send_from_unit(const struct trial *trial, const struct relay_settings *relay,
                          const char *to)
{
    TRY(write_files(trial, relay, to));
    TRY(units_run(trial->cli, "start", trial->unit));
    return report_output(trial);
}

int mail_trial_send(struct cli *cli, const struct host *host, const struct relay_settings *relay,
                    const char *to)
{
    if (host->layout->start == NULL) { /* without services, the mailer runs as this user */
        return relay_test(cli, relay, to);
    }
    char directory[] = "/run/conclave-mail-test-XXXXXX";
    if (mkdtemp(directory) == NULL || chmod(directory, 0711) != 0) {
        return cli_error(cli, CONCLAVE_IO, "", "cannot make a directory in /run: %s",
                         strerror(errno));
    }
    /* The unit is an instance, because the mailer's unit has the assembly's name as %i. */
    const char *unit =
        scope_format(&cli->scope, "%s@%s.service", directory + strlen("/run/"), host->name);
    const struct trial trial = {.cli = cli,
                                .host = host,
                                .unit = unit,
                                .unit_path = host_path(cli, "/run/systemd/system", unit),
                                .login_path = host_path(cli, directory, "login"),
                                .ca_path = host_path(cli, directory, "ca.pem"),
                                .output_path = host_path(cli, directory, "output")};
    int status = send_from_unit(&trial, relay, to);
    const char *const paths[] = {trial.unit_path, trial.login_path, trial.ca_path,
                                 trial.output_path};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        int removal = host_remove(cli, paths[i]);
        if (status == 0) {
            status = removal;
        }
    }
    (void)rmdir(directory);
    return status;
}
