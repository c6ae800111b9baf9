/* conclave notify: tells members what waits for them, by a command, by mail, or by a webhook.
 * It also announces polls, results and notices in chats.
 *
 * service.c follows the log, deliver.c serves one member, plan.c decides what to send and when, and
 * send.c sends it, or queue.c if it is a mail. state.c stores what must survive a crash. For a
 * chat, news.c decides what to send, announcement.c words it, and chat.c gives it the service's
 * form. mailer/ builds --serve on these. */

#include <string.h>
#include <unistd.h>

#include "shared/session/session.h"
#include "shared/session/target.h"
#include "services/mailer/mailer.h"
#include "services/notify/service.h"
#include "services/notify/undelivered.h"
#include "shell/frame/warnings.h"

/* The options that configure notifications for the user's own member, indexed by enum
 * recipient_key. */
static const char *const setting_options[RECIPIENT_KEYS] = {
    "command", "mail",   "webhook",     "slack",  "discord", "matrix", "teams", "room",
    "token",   "secret", "quiet-hours", "digest", "zone",    "from",   "site"};

/* Returns the first of these options that the user gave, or NULL. */
static const char *find_option(const struct cli *cli, const char *const *names, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (args_given(&cli->args, names[i])) {
            return names[i];
        }
    }
    return NULL;
}

/* Checks that the options are all for the mailer, or none. Returns 0 or the exit status. */
static int check_mode(struct cli *cli)
{
    static const char *const mailer[] = {"reply-to", "listen", "invitations", "follow-settings",
                                         "alarm-after"};
    static const char *const others[] = {"config", "once", "undelivered", "resend", "test-mail"};
    bool serves = args_given(&cli->args, "serve");
    /* Of the settings, the mailer takes only the zone and those after it. */
    const char *wrong = serves ? find_option(cli, setting_options, RECIPIENT_KEY_ZONE)
                               : find_option(cli, mailer, sizeof mailer / sizeof mailer[0]);
    if (serves && wrong == NULL) {
        wrong = find_option(cli, others, sizeof others / sizeof others[0]);
    }
    return wrong == NULL
               ? 0
               : cli_usage(cli, "--%s %s --serve", wrong, serves ? "does not go with" : "needs");
}

/* Finds the option of the channel, and names a chat after it. Returns 0 or the exit status. */
static int read_channel(struct cli *cli, struct recipient *recipient)
{
    const char *chosen = NULL;
    for (size_t i = 0; i <= RECIPIENT_KEY_TEAMS; i++) {
        const char *value = args_text(&cli->args, setting_options[i]);
        if (value == NULL) {
            continue;
        }
        if (chosen != NULL) {
            return cli_usage(cli, "choose one of --%s and --%s", chosen, setting_options[i]);
        }
        chosen = setting_options[i];
        if (i < RECIPIENT_KEY_SLACK) {
            continue;
        }
        if (i != RECIPIENT_KEY_MATRIX && strstr(value, "://") != NULL) {
            return cli_usage(cli,
                             "--%s needs a file with the URL, because the URL is a secret, and "
                             "other users can see the command line",
                             chosen);
        }
        (void)snprintf(recipient->member, sizeof recipient->member, "%c%s", RECIPIENT_CHAT_MARK,
                       chosen);
    }
    return 0;
}

/* Reads the recipient from the options: a chat, or the member whose key is used. */
static int read_options(struct cli *cli, struct recipient *recipient)
{
    const char *problem;
    recipient_init(recipient);
    TRY(read_channel(cli, recipient));
    for (size_t i = 0; i < RECIPIENT_KEYS; i++) {
        const char *value = args_text(&cli->args, setting_options[i]);
        if (value != NULL && (problem = recipient_set(&cli->scope, recipient, (enum recipient_key)i,
                                                      value)) != NULL) {
            return cli_usage(cli, "--%s: %s", setting_options[i], problem);
        }
    }
    problem = recipient_check(recipient);
    if (problem != NULL) {
        return cli_usage(cli, "%s", problem);
    }
    if (recipient_is_chat(recipient)) {
        return 0;
    }
    const char *member = "";
    int status = session_own_id(cli, &member);
    (void)snprintf(recipient->member, sizeof recipient->member, "%s", member);
    return status;
}

/* Reads the recipients from the file or from the options. Returns 0 or the exit status. */
static int read_recipients(struct cli *cli, struct recipient *own, struct config *config)
{
    const char *path = args_text(&cli->args, "config");
    if (path == NULL) {
        *config = (struct config){.recipients = own, .count = 1};
        return read_options(cli, own);
    }
    const char *setting = find_option(cli, setting_options, RECIPIENT_KEYS);
    if (setting != NULL) {
        return cli_usage(cli, "--%s and --config: write all settings into the file", setting);
    }
    const char *problem = config_read(&cli->scope, path, config);
    return problem == NULL ? 0 : cli_error(cli, CONCLAVE_CONFIG, "", "%s", problem);
}

/* Serves the recipients, or runs the mailer if `config` is NULL. */
static int run_service(struct cli *cli, struct state *state, const struct config *config,
                       struct queue *queue)
{
    int status = session_connect(cli);
    if (status == 0) {
        status = state_open(cli, state);
    }
    if (status == 0) {
        status = config == NULL
                     ? mailer_run(cli, state)
                     : service_run(cli, state, config, queue, args_given(&cli->args, "once"));
    }
    state_close(state);
    return status;
}

static int run_recipients(struct cli *cli, struct state *state, const struct config *config)
{
    struct relay_settings relay;
    TRY(relay_read_options(cli, &relay));
    for (size_t i = 0; i < config->count && relay_is_smtp(&relay); i++) {
        if (config->recipients[i].channel == RECIPIENT_MAIL &&
            config->recipients[i].from[0] == '\0') {
            return cli_usage(cli, "--relay needs a sender: give --from, or `from` in the file");
        }
    }
    struct queue queue;
    int status = queue_open(&queue, cli->output.error) ? 0 : cli_no_memory(cli);
    const char *problem = status == 0 ? queue_use_relay(&queue, &relay) : NULL;
    if (problem != NULL) {
        status = cli_usage(cli, "--relay: %s", problem);
    } else if (status == 0) {
        status = args_given(&cli->args, "resend")
                     ? undelivered_send(cli, state, config, queue.relay)
                     : run_service(cli, state, config, &queue);
    }
    queue_close(&queue);
    return status;
}

static int run_test(struct cli *cli)
{
    struct relay_settings relay;
    TRY(relay_read_options(cli, &relay));
    TRY(relay_test(cli, &relay, args_text(&cli->args, "test-mail")));
    if (cli->output.json) {
        output_json(&cli->output, "notify.tested",
                    json_pack("{s:s}", "to", args_text(&cli->args, "test-mail")));
    } else if (!cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "the relay has accepted the test mail\n");
    }
    return 0;
}

/* Keeps the mailer from reading with its user's own key, which that member may remove. Without a
 * host's reader key, the default of the releases must go on working. */
static void avoid_default_key(struct cli *cli)
{
    if (target_setting(cli, "key", "CONCLAVE_KEY") != NULL || access(cli->key_path, F_OK) != 0) {
        return;
    }
    if (cli->reader_path != NULL || args_given(&cli->args, "follow-settings")) {
        cli->key_path[0] = '\0';
    } else {
        warnings_now(cli,
                     "if only members may read, the mailer uses your key %s, and stops when that "
                     "is removed. Give it a key of its own with --key FILE",
                     cli->key_path);
    }
}

static int run_notify(struct cli *cli)
{
    struct state state;
    struct recipient own;
    struct config config = {.count = 0};
    cli->stale = false; /* a node that lags would hide what is new */
    TRY(check_mode(cli));
    if (args_given(&cli->args, "test-mail")) {
        return run_test(cli);
    }
    TRY(state_find(cli, &state));
    if (!args_given(&cli->args, "state")) {
        state.directory = scope_join(&cli->scope, "", state.directory, target_state_suffix(cli));
    }
    if (args_given(&cli->args, "serve")) {
        avoid_default_key(cli);
        return run_service(cli, &state, NULL, NULL);
    }
    if (args_given(&cli->args, "undelivered")) {
        return undelivered_print(cli, &state);
    }
    int status = read_recipients(cli, &own, &config);
    if (status == 0) {
        status = run_recipients(cli, &state, &config);
    }
    if (config.recipients != &own) {
        config_close(&config);
    }
    return status;
}

static const struct args_option notify_options[] = {
    {.name = "command",
     .argument = "COMMAND",
     .help = "Run this command in a shell, with the items as JSON on its standard input, and as "
             "text in $CONCLAVE_TEXT"},
    {.name = "mail", .argument = "ADDRESS", .help = "Send a mail, with sendmail or by --relay"},
    {.name = "webhook", .argument = "URL", .help = "Send a CloudEvent by HTTP"},
    {.name = "secret",
     .argument = "FILE",
     .help = "Sign webhooks with the secret in this file, as Standard Webhooks does"},
    {.name = "slack",
     .argument = "FILE",
     .help = "Announce polls, results and notices in Slack, by the webhook URL in this file"},
    {.name = "discord",
     .argument = "FILE",
     .help = "Announce in Discord, by the webhook URL in this file"},
    {.name = "teams",
     .argument = "FILE",
     .help = "Announce in Microsoft Teams, by the webhook URL in this file"},
    {.name = "matrix", .argument = "URL", .help = "Announce in a room of this Matrix homeserver"},
    {.name = "room", .argument = "ID", .help = "The Matrix room, such as '!abc:example.org'"},
    {.name = "token", .argument = "FILE", .help = "The file with the Matrix access token"},
    {.name = "quiet-hours",
     .argument = "FROM-UNTIL",
     .help = "Send nothing in these hours, such as 22:00-07:00, except what ends before they do"},
    {.name = "digest",
     .argument = "TIME",
     .help = "Send one message a day with all that waits, at this time, such as 08:00"},
    {.name = "zone",
     .argument = "ZONE",
     .help = "The time zone of these times, such as Europe/Berlin (default: this machine's)"},
    {.name = "from", .argument = "ADDRESS", .help = "The sender of mails"},
    {.name = "site",
     .argument = "URL",
     .help = "Link to the web pages at this address in mails and chats"},
    {.name = "config", .argument = "FILE", .help = "Notify the members and chats in this file"},
    {.name = "state",
     .argument = "DIR",
     .help = "Remember here what was sent (default ~/.local/state/conclave/notify)"},
    {.name = "once", .help = "Send what is due now, and end"},
    {.name = "undelivered",
     .help = "Show the messages that are not delivered yet, or could not be"},
    {.name = "resend", .help = "Send them once more, and end"},
    {.name = "serve", .help = "Be the mailer of a web gateway, for all members"},
    {.name = "follow-settings",
     .help = "Be one of the mailers of an assembly's hosts: take the site, the sender and the "
             "relay from its settings, and share the addresses"},
    {.name = "alarm-after",
     .argument = "SECONDS",
     .help = "With --follow-settings, mail an alert when it has lasted so long (default 300)"},
    {.name = "relay",
     .argument = "URL",
     .help = "Who takes the mails: smtps://HOST:465, smtp://HOST:587 for STARTTLS, or sendmail"},
    {.name = "relay-login", .argument = "FILE", .help = "Log in with USER:PASSWORD of this file"},
    {.name = "relay-ca",
     .argument = "FILE",
     .help = "Verify the relay with these certificates (default: those of the system)"},
    {.name = "sendmail",
     .argument = "PROGRAM",
     .help = "Run this as sendmail (default: $CONCLAVE_SENDMAIL, or sendmail in PATH)"},
    {.name = "test-mail",
     .argument = "ADDRESS",
     .help = "Send one mail now, and end. Shows the relay's reply if it fails"},
    {.name = "reply-to", .argument = "ADDRESS", .help = "Where answers to the mailer's mails go"},
    {.name = "listen",
     .argument = "IP:PORT",
     .help = "Where the gateway reaches the mailer (default 127.0.0.1:8025)"},
    {.name = "invitations",
     .argument = "N",
     .help = "Mail at most so many invitations a day (default 10000)"},
    ARGS_END};

static const struct command notify_commands[] = {
    {.summary = "Tell members what waits for them, as soon as it does",
     .usage = "(--command COMMAND | --mail ADDRESS | --webhook URL | --slack FILE | --discord FILE "
              "| --teams FILE | --matrix URL | --config FILE | --serve | --test-mail ADDRESS)",
     .details =
         "Runs until it is stopped. Sends each item of the to-do list once when it is new, "
         "and again a day and an hour before its deadline. Without --config, it notifies "
         "the member whose key is used. A chat instead gets each poll that opens, its result, and "
         "each notice. docs/reference/AUTOMATION.md describes the messages, the file, and what is "
         "guaranteed. With --serve, members give their addresses and choices on "
         "the web pages: see docs/operating/MAIL.md.",
     .manual = "See NOTIFICATIONS.",
     .examples = "conclave notify --command 'notify-send Conclave \"$CONCLAVE_TEXT\"'\n"
                 "conclave notify --mail ada@example.org --quiet-hours 22:00-07:00\n"
                 "conclave notify --webhook https://example.org/hook --secret hook.secret\n"
                 "conclave notify --slack slack.url --site https://vote.example.org\n"
                 "conclave notify --config notify.ini\n"
                 "conclave notify --undelivered\n"
                 "conclave notify --serve --site https://vote.example.org --from vote@example.org "
                 "--relay smtps://smtp.example.org\n",
     .options = notify_options,
     .run = run_notify},
};

const struct command_group cli_group_notify = {"notify", "Tell members what waits for them",
                                               notify_commands, 1};
