/* conclave host mail, and the mail options of `found`. See mail.h.
 *
 * The happy path is: read the assembly's settings -> check the key's power -> send a test mail ->
 * retire a mailer that was set up by hand -> submit the settings that differ -> store the login.
 * Nothing changes until the relay has accepted the test mail, and each later step can be repeated.
 */
#include "commands/host/mail.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/trouble/trouble.h"
#include "commands/host/former_mailer.h"
#include "commands/host/host_commands.h"
#include "commands/host/mail_trial.h"
#include "commands/host/reach.h"
#include "commands/host/units.h"
#include "common/base/clock.h"
#include "common/schema/hosting_form.h"
#include "shared/keys/passphrase.h"
#include "shared/session/session.h"
#include "shell/terminal/prompt.h"

static const struct setting {
    const char *option, *field;
    bool (*is_valid)(struct slice text);
    const char *form;
} settings[] = {
    {"relay", "mail_relay", hosting_is_relay,
     "smtps://HOST:PORT, smtp://HOST:PORT or sendmail, without a login"},
    {"from", "mail_from", hosting_is_mail, "a mail address"},
    {"reply-to", "mail_reply_to", hosting_is_mail, "a mail address"},
    {"zone", "mail_zone", hosting_is_zone, "a time zone such as Europe/Berlin"},
    {"mail-texts", "mail_texts", hosting_is_yes_or_no, "yes or no"},
};

#define SETTINGS (sizeof settings / sizeof *settings)

/* --- Options --- */

bool host_mail_is_given(const struct cli *cli)
{
    static const char *const options[] = {"relay",      "from",     "reply-to",
                                          "zone",       "mail",     "relay-login",
                                          "relay-user", "relay-ca", "mail-texts"};
    bool is_given = false;
    for (size_t i = 0; i < sizeof options / sizeof *options; i++) {
        is_given = is_given || args_given(&cli->args, options[i]);
    }
    return is_given;
}

static const char *choose(const struct host_mail *mail, struct answer cluster, const char *field)
{
    return answer_text(answer_at(mail->settings, field).json != NULL ? mail->settings : cluster,
                       field);
}

int host_mail_read(struct cli *cli, struct answer cluster, struct host_mail *mail)
{
    *mail = (struct host_mail){.settings = answer_own(&cli->scope, json_object()),
                               .address = args_text(&cli->args, "mail")};
    for (const struct setting *each = settings; each < settings + SETTINGS; each++) {
        const char *value = args_text(&cli->args, each->option);
        value = value == NULL ? NULL : mime_ascii_address(&cli->scope, value);
        if (value == NULL || strcmp(value, answer_text(cluster, each->field)) == 0) {
            continue;
        }
        /* The message leaves out the value, which may have a password in it. */
        if (value[0] != '\0' && !each->is_valid(slice_of_text(value))) {
            return cli_usage(cli, "--%s: not %s", each->option, each->form);
        }
        if (json_object_set_new(mail->settings.json, each->field, json_string(value)) != 0) {
            return cli_no_memory(cli);
        }
    }
    if (mail->address != NULL && strcmp(mail->address, "none") == 0) {
        mail->address = NULL;
        mail->ends_alarms = true;
    }
    if (mail->address != NULL && !mime_is_address(mail->address)) {
        return cli_usage(cli, "--mail %s: not a mail address", mail->address);
    }
    mail->relay.url = choose(mail, cluster, "mail_relay");
    mail->relay.from = choose(mail, cluster, "mail_from");
    return mail->relay.url[0] != '\0' && mail->relay.from[0] != '\0'
               ? 0
               : cli_usage(cli, "mail needs --relay URL and --from ADDRESS");
}

static int ask_password(struct cli *cli, const char *user, struct host_mail *mail)
{
    struct passphrase password = {.size = 0};
    int status = passphrase_ask_password(
        cli, scope_format(&cli->scope, "%s at %s", user, mail->relay.url),
        "give USER:PASSWORD with --relay-login FILE, or in CONCLAVE_RELAY_LOGIN", &password);
    mail->relay.login =
        scope_format(&cli->scope, "%s:%.*s", user, (int)password.size, password.text);
    passphrase_wipe(&password);
    return status;
}

int host_mail_read_secrets(struct cli *cli, struct host_mail *mail)
{
    const char *user = args_text(&cli->args, "relay-user");
    const char *variable = getenv("CONCLAVE_RELAY_LOGIN");
    if (user != NULL && args_given(&cli->args, "relay-login")) {
        return cli_usage(cli, "give only one of --relay-user and --relay-login");
    }
    struct relay_settings given;
    TRY(relay_read_options(cli, &given));
    mail->relay.ca = given.ca != NULL ? given.ca : mail->relay.ca;
    mail->relay.login = given.login != NULL                       ? given.login
                        : variable != NULL && variable[0] != '\0' ? variable
                                                                  : mail->relay.login;
    TRY(user != NULL ? ask_password(cli, user, mail) : 0);
    /* The mailer's file is JSON, which has only UTF-8. */
    json_t *texts = json_pack("[s?, s?]", mail->relay.login, mail->relay.ca);
    bool is_valid = texts != NULL &&
                    (mail->relay.login == NULL || strchr(mail->relay.login, ':') != NULL);
    json_decref(texts);
    return is_valid ? 0
                    : cli_usage(cli, "the relay's login must be one line USER:PASSWORD in UTF-8, "
                                     "and its CA must be PEM");
}

int host_mail_ask_texts(struct cli *cli, struct host_mail *mail)
{
    if (args_given(&cli->args, "mail-texts") || cli->output.json || !isatty(STDIN_FILENO)) {
        return 0;
    }
    output_words(&cli->output, 0,
                 "Mails can carry the texts of proposals and comments, so that members need not "
                 "open the pages to read them. The mail providers can then read them too.");
    bool agrees = prompt_agrees(&cli->output, "Put these texts into mails? [y/N]: ");
    if (json_object_set_new(mail->settings.json, "mail_texts",
                            json_string(agrees ? "yes" : "no")) != 0) {
        return cli_no_memory(cli);
    }
    return 0;
}

/* --- The test mail --- */

int host_mail_test(struct cli *cli, const struct host *host, const struct host_mail *mail)
{
    const char *to = mail->address != NULL ? mail->address : mail->relay.from;
    TRY(mail_trial_send(cli, host, &mail->relay, to));
    if (!cli->output.json && !cli->output.quiet) {
        output_field(&cli->output, "test mail", scope_format(&cli->scope, "sent to %s", to));
    }
    return 0;
}

/* --- The mailer's directory. These steps run as the mailer's user. --- */

struct storage {
    struct host *host;
    const struct host_mail *mail;
    const char *member;
    struct answer stored; /* relay.json; missing if it is for another relay */
    uint64_t given_ms;    /* its time, for any relay */
};

static int load(struct cli *cli, void *context)
{
    struct storage *storage = context;
    struct answer stored =
        host_read_json(cli, host_path(cli, storage->host->places.mail_state, "relay.json"));
    bool is_relevant = answer_is(stored, "relay", storage->mail->relay.url);
    storage->given_ms = answer_u64(stored, "given");
    storage->stored = is_relevant ? stored : answer_borrow(&cli->scope, NULL);
    return 0;
}

static bool has_new_secrets(const struct host_mail *mail, struct answer stored)
{
    return strcmp(answer_text(stored, "login"),
                  mail->relay.login != NULL ? mail->relay.login : "") != 0 ||
           strcmp(answer_text(stored, "ca"), mail->relay.ca != NULL ? mail->relay.ca : "") != 0;
}

static int write_file(struct cli *cli, struct host *host, const char *name, json_t *json)
{
    return host_write_json(cli, host, host_path(cli, host->places.mail_state, name),
                           scope_json(&cli->scope, json), 0600);
}

static int store(struct cli *cli, void *context)
{
    struct storage *storage = context;
    const struct host_mail *mail = storage->mail;
    TRY(load(cli, storage));
    if (storage->stored.json == NULL || has_new_secrets(mail, storage->stored)) {
        /* The newest login wins among the hosts, also if an earlier one came from a fast clock. */
        uint64_t now_ms = clock_wall_ms(&clock_system);
        uint64_t given_ms = now_ms > storage->given_ms ? now_ms : storage->given_ms + 1;
        TRY(write_file(cli, storage->host, "relay.json",
                       json_pack("{s:s, s:s*, s:s*, s:I}", "relay", mail->relay.url, "login",
                                 mail->relay.login, "ca", mail->relay.ca, "given",
                                 (json_int_t)given_ms)));
    }
    if (mail->address != NULL || mail->ends_alarms) {
        storage->host->changed = true;
        TRY(write_file(cli, storage->host, "operator.json",
                       json_pack("{s:s}", "address", mail->ends_alarms ? "" : mail->address)));
    }
    return storage->member == NULL || mail->address == NULL
               ? 0
               : write_file(
                     cli, storage->host, "first.json",
                     json_pack("{s:s, s:s}", "member", storage->member, "address", mail->address));
}

int host_mail_store(struct cli *cli, struct host *host, const struct host_mail *mail,
                    const char *member)
{
    struct storage storage = {.host = host, .mail = mail, .member = member};
    return host_act_as(cli, host, HOST_MAIL_USER, store, &storage);
}

/* --- The command --- */

/* Checks that the cluster will accept new settings, before anything is sent or changed. */
static int prepare_change(struct cli *cli)
{
    if (access(cli->key_path, F_OK) != 0) {
        return cli_error(cli, CONCLAVE_NOT_FOUND,
                         "name the key file with --key FILE. A browser saves one on the page "
                         "Account, under \"For the command line\"",
                         "only a holder of the power nodes can change the assembly's mail, and "
                         "there is no key file %s",
                         cli->key_path);
    }
    TRY(session_load_key(cli));
    struct answer member = cli_ask(cli, "member.get", PARAMS(param_text("id", cli->author)));
    if (member.json == NULL) {
        return cli->status;
    }
    return trouble_concerns(member) ? 0
                                    : cli_error(cli, CONCLAVE_UNAUTHORISED, "",
                                                "only a holder of the power nodes can change the "
                                                "assembly's mail, and %s is none",
                                                cli->author);
}

static int describe(struct cli *cli, struct host *host, const json_t *fields)
{
    host->changed = true;
    return cli_submit(cli, "cluster.describe", PARAMS(param_fields(fields))).json == NULL
               ? cli->status
               : 0;
}

/* The mailers also forget the login, because a newer entry without one replaces it. */
static int turn_off(struct cli *cli, struct host *host, struct answer cluster)
{
    const struct host_mail mail = {.relay.url = answer_text(cluster, "mail_relay")};
    if (host_mail_is_given(cli)) {
        return cli_usage(cli, "--off goes with no other mail option");
    }
    if (mail.relay.url[0] == '\0') {
        return 0;
    }
    TRY(prepare_change(cli));
    TRY(describe(cli, host, scope_json(&cli->scope, json_pack("{s:s}", "mail_relay", ""))));
    return host_mail_store(cli, host, &mail, NULL);
}

/* Any holder of `nodes` can name a relay. So a password goes only to one that this host's operator
 * has named, now or earlier, or has seen in the prompt for the password. */
static int check_relay_is_meant(struct cli *cli, const struct host_mail *mail, struct answer stored)
{
    if (mail->relay.login == NULL || stored.json != NULL || !relay_is_smtp(&mail->relay) ||
        args_given(&cli->args, "relay") || args_given(&cli->args, "relay-user")) {
        return 0;
    }
    return cli_error(cli, CONCLAVE_CONFIG, "give --relay with the relay that the login is for",
                     "the assembly's relay is %s, and this host has had no login for it",
                     mail->relay.url);
}

static int turn_on(struct cli *cli, struct host *host, struct answer cluster,
                   struct host_mail *mail)
{
    struct storage storage = {.host = host, .mail = mail};
    const char *member = NULL;
    TRY(host_mail_read(cli, cluster, mail));
    bool has_new_settings = answer_count(mail->settings, "") > 0;
    TRY(has_new_settings ? prepare_change(cli) : 0);
    if (has_new_settings || args_given(&cli->args, "key")) {
        TRY(session_own_id(cli, &member));
    }
    TRY(host_act_as(cli, host, HOST_MAIL_USER, load, &storage));
    mail->relay.login = json_string_value(answer_at(storage.stored, "login").json);
    mail->relay.ca = json_string_value(answer_at(storage.stored, "ca").json);
    TRY(host_mail_read_secrets(cli, mail));
    TRY(check_relay_is_meant(cli, mail, storage.stored));
    bool has_work = has_new_settings || has_new_secrets(mail, storage.stored) ||
                    !args_given(&cli->args, "if-changed");
    if (has_work) {
        TRY(host_mail_test(cli, host, mail));
    }
    TRY(host->layout->start != NULL ? former_mailer_retire(cli, host) : 0);
    TRY(has_new_settings ? describe(cli, host, mail->settings.json) : 0);
    TRY(has_work ? host_mail_store(cli, host, mail, member) : 0);
    /* The unit grants the use of Postfix when it starts, and Postfix may be newer than that. */
    const char *verb = relay_is_smtp(&mail->relay) ? "start" : "restart";
    return has_work && host->layout->start != NULL
               ? units_run(cli, verb, units_of(cli, host->name).mail)
               : 0;
}

static void print(struct cli *cli, const struct host *host, const struct host_mail *mail)
{
    const struct output *output = &cli->output;
    if (output->json) {
        output_json(output, "host_mail",
                    json_pack("{s:b, s:s, s:s?, s:s?}", "changed", host->changed, "name",
                              host->name, "relay", mail->relay.url, "from", mail->relay.from));
    } else if (!output->quiet) {
        output_field(output, "mail",
                     mail->relay.url == NULL ? "off"
                                             : scope_format(&cli->scope, "from %s, through %s",
                                                            mail->relay.from, mail->relay.url));
        output_field(output, "alerts to", mail->address == NULL ? "" : mail->address);
        output_field(output, "changed", host->changed ? "yes" : "nothing");
    }
}

int host_run_mail(struct cli *cli)
{
    struct host host;
    struct host_mail mail = {.address = NULL};
    TRY(host_open_named(cli, &host));
    if (!host.finished || access(host_path(cli, host.places.mail, "mail.env"), F_OK) != 0) {
        return cli_error(cli, CONCLAVE_CONFIG,
                         "after a new package, run `conclave host upgrade`. Otherwise repeat "
                         "`conclave host found` or `join`",
                         "this host has no mailer in %s", host.places.mail);
    }
    struct answer cluster = host_ask_cluster(cli, &host, cli->timeout_ms);
    if (cluster.json == NULL) {
        return cli_error(cli, CONCLAVE_UNREACHABLE, "`conclave status` shows the nodes",
                         "the cluster of %s does not answer", host.name);
    }
    TRY(args_given(&cli->args, "off") ? turn_off(cli, &host, cluster)
                                      : turn_on(cli, &host, cluster, &mail));
    print(cli, &host, &mail);
    return 0;
}
