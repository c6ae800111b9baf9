/* See cluster_describe.h. */
#include "commands/cluster/cluster_describe.h"

#include <string.h>

#include "client/answer/builder.h"
#include "common/schema/hosting_form.h"
#include "services/notify/mime.h"
#include "shared/session/session.h"

const struct args_option cluster_describe_options[] = {
    {.name = "name", .argument = "NAME", .help = "The group's name"},
    {.name = "logo", .argument = "FILE", .help = "A PNG, JPEG or WebP picture of at most 32 KiB"},
    {.name = "no-logo", .help = "Remove the logo"},
    {.name = "site", .argument = "URL", .help = "The address of the group's pages; empty: none"},
    {.name = "forget-site", .argument = "URL", .help = "Stop serving this former site"},
    {.name = "acme",
     .argument = "MAIL",
     .help = "Get the certificate by ACME, with this contact; accepts the server's terms"},
    {.name = "acme-server",
     .argument = "URL",
     .help = "The ACME directory (default: that of Let's Encrypt)"},
    {.name = "proxies",
     .argument = "NETWORKS",
     .help = "Serve plain HTTP to reverse proxies in these networks, which do the TLS"},
    {.name = "mail-relay",
     .argument = "URL",
     .help = "smtps://HOST:PORT, smtp://HOST:PORT or sendmail, without a login"},
    {.name = "mail-from", .argument = "ADDRESS", .help = "The sender of mails"},
    {.name = "mail-reply-to", .argument = "ADDRESS", .help = "Where answers to mails go"},
    {.name = "mail-zone",
     .argument = "ZONE",
     .help = "The time zone of mails to members who have none"},
    {.name = "mail-texts",
     .argument = "yes|no",
     .help = "Whether mails to joined members carry the texts of proposals"},
    {.name = "mail-defaults",
     .argument = "few|all",
     .help = "Which mails a member gets who has not chosen"},
    {.name = "privacy",
     .argument = "URL",
     .help = "The https address of the group's privacy notice; empty: none"},
    ARGS_END};

static const struct setting {
    const char *option, *field, *label;
    bool is_url;
} settings[] = {
    {"site", "site", "site", true},
    {"forget-site", "forget_site", "former site", true},
    {"acme", "acme", "ACME contact", false},
    {"acme-server", "acme_server", "ACME server", true},
    {"proxies", "proxies", "proxies", false},
    {"mail-relay", "mail_relay", "mail relay", true},
    {"mail-from", "mail_from", "mail sender", false},
    {"mail-reply-to", "mail_reply_to", "mail reply-to", false},
    {"mail-zone", "mail_zone", "mail zone", false},
    {"mail-texts", "mail_texts", "mail texts", false},
    {"mail-defaults", "mail_defaults", "mail defaults", false},
    {"privacy", "privacy", "privacy notice", false},
};

#define SETTINGS (sizeof settings / sizeof *settings)

void cluster_show_hosting(struct cli *cli, struct answer cluster)
{
    for (size_t i = 0; i < SETTINGS; i++) {
        output_field(&cli->output, settings[i].label, answer_text(cluster, settings[i].field));
    }
    answer_foreach (site, cluster, "former_sites") {
        output_field(&cli->output, "former site", answer_text(site, ""));
    }
}

/* Adds a setting to `fields` if its option is given, and says so in `done`. */
static int add_setting(struct cli *cli, const struct setting *setting, json_t *fields,
                       struct builder *done)
{
    const char *value = args_text(&cli->args, setting->option);
    if (value == NULL) {
        return 0;
    }
    /* A refused command stays in the log, so a URL with a login must not be sent. */
    if (setting->is_url && strpbrk(value, "@?") != NULL) {
        return cli_usage(
            cli, "--%s: a URL cannot have a login or a query, because all members can read it",
            setting->option);
    }
    if (strcmp(setting->field, "privacy") == 0 && value[0] != '\0' &&
        !hosting_is_link(slice_of_text(value))) {
        return cli_usage(cli, "--privacy: give an address such as https://example.org/privacy, in "
                              "ASCII and without spaces or a login");
    }
    /* The state machine takes only ASCII. Values other than mail addresses stay as they are. */
    value = mime_ascii_address(&cli->scope, value);
    if (json_object_set_new(fields, setting->field, json_string(value)) != 0) {
        return cli_usage(cli, "--%s: the value is not UTF-8", setting->option);
    }
    bool removes = value[0] == '\0' || strcmp(setting->field, "forget_site") == 0;
    builder_add_item(
        done, "; ",
        scope_format(&cli->scope, "%s the %s", removes ? "removed" : "set", setting->label));
    return 0;
}

int cluster_run_describe(struct cli *cli)
{
    const char *name = args_text(&cli->args, "name");
    const char *path = args_text(&cli->args, "logo");
    bool removes = args_given(&cli->args, "no-logo");
    struct buffer *logo = scope_buffer(&cli->scope, LIMIT_COMMAND_BYTES);
    json_t *fields = scope_json(&cli->scope, json_object());
    struct builder done = builder_begin(&cli->scope);
    if (logo == NULL || fields == NULL) {
        return cli_no_memory(cli);
    }
    for (size_t i = 0; i < SETTINGS; i++) {
        TRY(add_setting(cli, &settings[i], fields, &done));
    }
    if (path != NULL ? removes : name == NULL && json_object_size(fields) == 0 && !removes) {
        return cli_usage(cli,
                         "give --name, a setting such as --site, or one of --logo and --no-logo");
    }
    if (path != NULL) {
        TRY(input_file_read(cli, path, LIMIT_LOGO_BYTES, logo));
    }
    if (path != NULL && logo->size == 0) {
        return cli_usage(cli, "--logo %s: the file is empty", path);
    }
    struct slice picture = removes ? slice_of("", 0) : buffer_slice(logo);
    struct answer reply =
        cli_submit(cli, "cluster.describe",
                   PARAMS(param_text("name", name), param_fields(fields),
                          param_if(path != NULL || removes, param_bytes("logo", picture))));
    const char *renamed = name == NULL ? "" : scope_format(&cli->scope, "the name is now %s", name);
    return cli_done(cli, reply,
                    scope_join(&cli->scope, "; ", scope_safe(&cli->scope, renamed), done.text,
                               removes        ? "removed the logo"
                               : path != NULL ? "set the logo"
                                              : ""));
}
