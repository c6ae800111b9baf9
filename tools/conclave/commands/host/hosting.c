/* See hosting.h. */
#include "commands/host/hosting.h"

#include <string.h>

#include "client/words/page.h"
#include "common/schema/hosting_form.h"
#include "services/notify/mime.h"
#include "shared/hosts/endpoints.h"
#include "shared/hosts/settings.h"
#include "shell/frame/warnings.h"

static const enum host_setting encryption[] = {HOST_ACME, HOST_ACME_SERVER, HOST_PROXIES};

#define ENCRYPTION_SETTINGS (sizeof encryption / sizeof *encryption)

static const char *or_empty(const char *text)
{
    return text == NULL ? "" : text;
}

static bool is_equal(const struct host *host, enum host_setting setting)
{
    return strcmp(or_empty(host->settings[setting]),
                  or_empty(host_assembly_setting(host, setting))) == 0;
}

static bool is_encryption_equal(const struct host *host)
{
    return is_equal(host, HOST_ACME) && is_equal(host, HOST_ACME_SERVER) &&
           is_equal(host, HOST_PROXIES);
}

void hosting_learn(struct cli *cli, struct host *host, struct answer answer)
{
    if (host->settings[HOST_ACME] != NULL) { /* the assembly stores only ASCII */
        host->settings[HOST_ACME] = mime_ascii_address(&cli->scope, host->settings[HOST_ACME]);
    }
    if (answer.json != NULL) {
        host->assembly = answer_own(
            &cli->scope, json_pack("{s:s*, s:O*, s:O*, s:O*, s:O*}", "site",
                                   page_site(&cli->scope, answer_text(answer, "site")),
                                   "former_sites", answer_at(answer, "former_sites").json, "acme",
                                   answer_at(answer, "acme").json, "acme_server",
                                   answer_at(answer, "acme_server").json, "proxies",
                                   answer_at(answer, "proxies").json));
    }
    if (is_equal(host, HOST_SITE)) {
        host->settings[HOST_SITE] = NULL;
    }
    bool follows = is_encryption_equal(host);
    for (size_t i = 0; follows && i < ENCRYPTION_SETTINGS; i++) {
        host->settings[encryption[i]] = NULL;
    }
    if (host->has_interim_port && host->settings[HOST_PROXIES] == NULL &&
        host_assembly_setting(host, HOST_SITE) != NULL) {
        host->settings[HOST_WEB_LISTEN] = NULL;
    }
}

json_t *hosting_own_encryption(struct cli *cli, const struct host *host)
{
    const char *acme = or_empty(host->settings[HOST_ACME]);
    const char *server = or_empty(host->settings[HOST_ACME_SERVER]);
    const char *proxies = or_empty(host->settings[HOST_PROXIES]);
    bool is_valid = acme[0] == '\0'
                        ? proxies[0] != '\0' && hosting_is_networks(slice_of_text(proxies))
                        : hosting_is_mail(slice_of_text(acme)) &&
                              (server[0] == '\0' || hosting_is_https(slice_of_text(server)));
    return scope_json(&cli->scope, is_valid ? json_pack("{s:s, s:s, s:s}", "acme", acme,
                                                        "acme_server", server, "proxies", proxies)
                                            : json_object());
}

static void warn(struct cli *cli, const struct host *host, enum host_setting setting)
{
    const char *option = host_setting_names[setting];
    const char *server = setting == HOST_ACME ? host->settings[HOST_ACME_SERVER] : NULL;
    warnings_now(cli,
                 "--%s holds only for this host, and differs from the assembly's setting. To "
                 "change that for all hosts, a holder of the power nodes runs `conclave cluster "
                 "describe --%s '%s'%s`. With --%s '', this host follows the assembly again",
                 option, option, host->settings[setting],
                 server == NULL ? "" : scope_format(&cli->scope, " --acme-server '%s'", server),
                 option);
}

void hosting_warn(struct cli *cli, const struct host *host)
{
    static const enum host_setting settings[] = {HOST_SITE, HOST_ACME, HOST_PROXIES};
    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++) {
        if (host->settings[settings[i]] != NULL) {
            warn(cli, host, settings[i]);
        }
    }
}

const char *hosting_certificate(struct cli *cli, const struct host *host)
{
    return host->settings[HOST_CERTIFICATE] != NULL               ? "files"
           : host_setting(host, HOST_PROXIES) != NULL             ? "proxy"
           : !host_site_split(cli, host_site(cli, host)).is_https ? "none"
           : host_setting(host, HOST_ACME) != NULL                ? "acme"
                                                                  : "shared";
}

const char *hosting_certificate_words(struct cli *cli, const struct host *host)
{
    const char *source = hosting_certificate(cli, host);
    if (strcmp(source, "files") == 0) {
        return host->settings[HOST_CERTIFICATE];
    }
    if (strcmp(source, "acme") == 0) {
        const char *server = host_setting(host, HOST_ACME_SERVER);
        return scope_format(&cli->scope, "by ACME, from %s",
                            server != NULL ? server : "Let's Encrypt");
    }
    if (strcmp(source, "shared") != 0) {
        return strcmp(source, "proxy") == 0 ? "none, because a proxy encrypts" : "none";
    }
    host_find_others(cli, host, NULL);
    return cli->endpoint_count == 0
               ? "self-signed, so browsers warn; see --acme and --certificate"
               : "shared with the other hosts; self-signed if none has --certificate or --acme";
}
