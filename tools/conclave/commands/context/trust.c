/* Lets the user of `conclave login` trust a gateway whose certificate no known CA has signed, as
 * ssh does with host keys. See login.h. */
#include <string.h>

#include "client/answer/builder.h"
#include "client/fetch/peer_certificate.h"
#include "client/library/address.h"
#include "commands/context/login.h"
#include "shared/session/session.h"

#define FINGERPRINT_BYTES crypto_hash_sha256_BYTES

/* What the gateways answer under one set of trusted certificates. */
struct survey {
    bool is_untrusted[LIMIT_ENDPOINTS];
    size_t untrusted, trusted;
};

/* Asks each gateway once, with cli->ca. A gateway counts as untrusted only if naming its
 * certificate would help, which libconclave says by pointing to --ca. An expired certificate or a
 * wrong host name is left to the later error. */
static int take_survey(struct cli *cli, struct survey *survey)
{
    struct conclave_client *client = NULL;
    *survey = (struct survey){.untrusted = 0};
    int status =
        session_open_client(cli, cli->endpoints, cli->endpoint_count, cli->timeout_ms, &client);
    for (size_t i = 0; status == 0 && i < cli->endpoint_count; i++) {
        struct conclave_bytes answer;
        if (!client_endpoint_is_url(cli->endpoints[i])) {
            continue;
        }
        enum conclave_code code =
            conclave_ask(client, i, "hello", NULL, 0, cli->timeout_ms, &answer);
        survey->is_untrusted[i] = code == CONCLAVE_UNREACHABLE &&
                                  strstr(conclave_last_failure(client)->message, "--ca") != NULL;
        survey->untrusted += survey->is_untrusted[i];
        survey->trusted += code == CONCLAVE_OK;
    }
    conclave_close(client);
    return status;
}

static const char *fingerprint_text(struct scope *scope, const uint8_t bytes[FINGERPRINT_BYTES])
{
    struct builder text = builder_begin(scope);
    for (size_t i = 0; i < FINGERPRINT_BYTES; i++) {
        builder_format(&text, "%s%02X", i == 0 ? "" : ":", bytes[i]);
    }
    return text.text;
}

/* Sets `is_named` if a --fingerprint has these bytes. Browsers and openssl differ in their letter
 * case and separators. */
static int find_fingerprint(struct cli *cli, const uint8_t bytes[FINGERPRINT_BYTES], bool *is_named)
{
    for (size_t i = 0; i < args_count(&cli->args, "fingerprint"); i++) {
        const char *text = args_nth(&cli->args, "fingerprint", i);
        uint8_t given[FINGERPRINT_BYTES];
        size_t size = 0;
        if (sodium_hex2bin(given, sizeof given, text, strlen(text), ": ", &size, NULL) != 0 ||
            size != sizeof given) {
            return cli_usage(cli, "--fingerprint %s: write the 64 hexadecimal digits of a SHA-256",
                             text);
        }
        *is_named = *is_named || memcmp(given, bytes, sizeof given) == 0;
    }
    return 0;
}

/* Returns 0 if the user trusts this certificate of a gateway. */
static int decide(struct cli *cli, const char *url, const struct peer_certificate *certificate)
{
    const char *fingerprint = fingerprint_text(&cli->scope, certificate->fingerprint);
    const char *what = cli->ca != NULL ? "is not the one that you have trusted before"
                                       : "is not signed by a CA that this machine knows";
    bool is_trusted = false;
    TRY(find_fingerprint(cli, certificate->fingerprint, &is_trusted));
    if (is_trusted) {
        return 0;
    }
    if (args_given(&cli->args, "fingerprint")) {
        return cli_error(cli, CONCLAVE_UNAUTHORISED,
                         "ask the gateway's operator: somebody may be posing as the gateway",
                         "the certificate of %s has another fingerprint: %s", url, fingerprint);
    }
    if (!login_can_ask(cli)) {
        return cli_error(cli, CONCLAVE_UNAUTHORISED,
                         "get the fingerprint from the gateway's operator, and add --fingerprint "
                         "SHA256. Or name the certificate with --ca FILE",
                         "the certificate of %s %s. Its SHA-256 fingerprint is %s", url, what,
                         fingerprint);
    }
    output_print(&cli->output, OUTPUT_NOTICE, "The certificate of %s %s.\n",
                 scope_safe(&cli->scope, url), what);
    output_print(&cli->output, OUTPUT_PLAIN,
                 "Somebody could be posing as the gateway, so ask its operator for the SHA-256 "
                 "fingerprint. This one is:\n  %s\n",
                 fingerprint);
    TRY(login_confirm(cli, "Is it the same? [y/N]: ", &is_trusted));
    return !is_trusted ? cli_error(cli, CONCLAVE_UNAUTHORISED, "", "the certificate is not trusted")
                       : 0;
}

/* Sets cli->ca to a file with the certificates of all gateways, if the user trusts the new ones.
 * Earlier certificates are dropped if no gateway can still need them. */
static int collect(struct cli *cli, const struct survey *survey)
{
    struct builder all = builder_begin(&cli->scope);
    int status = 0;
    if (cli->ca != NULL && survey->untrusted < cli->endpoint_count) {
        struct buffer *known = scope_buffer(&cli->scope, BOUNDED_FILE_SETTINGS_BYTES + 1);
        if (known == NULL) {
            return cli_no_memory(cli);
        }
        status = input_file_read(cli, cli->ca, BOUNDED_FILE_SETTINGS_BYTES, known);
        builder_format(&all, "%s\n", scope_copy(&cli->scope, buffer_slice(known)));
    }
    for (size_t i = 0; i < cli->endpoint_count && status == 0; i++) {
        const char *url = cli->endpoints[i];
        struct peer_certificate certificate;
        if (!survey->is_untrusted[i]) {
            continue;
        }
        const char *problem =
            peer_certificate_fetch(&cli->scope, url, cli->timeout_ms, &certificate);
        if (problem != NULL) {
            return cli_error(cli, CONCLAVE_UNREACHABLE, "name the certificate with --ca FILE",
                             "the certificate of %s cannot be read: %s",
                             contexts_without_passwords(&cli->scope, url), problem);
        }
        if (strstr(all.text, certificate.pem) == NULL) {
            status = decide(cli, contexts_without_passwords(&cli->scope, url), &certificate);
            builder_add(&all, certificate.pem);
        }
    }
    return status == 0 ? contexts_keep_certificates(cli, slice_of_text(all.text), &cli->ca)
                       : status;
}

int login_trust_gateways(struct cli *cli)
{
    struct survey survey;
    TRY(take_survey(cli, &survey));
    if (survey.untrusted == 0) {
        return 0;
    }
    if (cli->ca != NULL) { /* the gateways may have got certificates of a public CA since */
        const char *earlier = cli->ca;
        struct survey public;
        cli->ca = NULL;
        TRY(take_survey(cli, &public));
        if (public.untrusted == 0 && public.trusted > 0) {
            return 0;
        }
        cli->ca = earlier;
    }
    return collect(cli, &survey);
}
