/* conclave certs: makes and renews the cluster's CA and certificates. Works on files, without a
 * running cluster.
 *
 * The happy path of replacing the CA is: rotate (adds a new CA to ca.pem) -> SIGHUP to every node,
 * which then trusts both CAs -> renew (the new CA signs all certificates) -> SIGHUP -> retire
 * (removes the old CA from ca.pem) -> SIGHUP. The cluster runs all the time. */
#include <sodium.h>
#include <string.h>

#include "common/base/decimal.h"
#include "commands/cluster/certs_list.h"
#include "commands/cluster/certs_make.h"
#include "shell/frame/cli.h"

/* --- Options --- */

static int parse_directory(struct cli *cli, const char **directory)
{
    *directory = args_text(&cli->args, "dir");
    if (*directory == NULL) {
        return cli_usage(cli, "--dir DIR is needed: the directory with the certificates");
    }
    if ((*directory)[0] == '\0' || strlen(*directory) >= CERTS_DIRECTORY_BYTES) {
        return cli_usage(cli, "--dir: the path is empty or too long");
    }
    return 0;
}

static int parse_algorithm(struct cli *cli, enum issue_algorithm *algorithm)
{
    const char *text = args_text(&cli->args, "algorithm");
    *algorithm = ISSUE_P256;
    if (text == NULL || strcmp(text, "p256") == 0) {
        return 0;
    }
    if (strcmp(text, "ed25519") != 0) {
        return cli_usage(cli, "--algorithm %s: not p256 or ed25519", text);
    }
    *algorithm = ISSUE_ED25519;
    return 0;
}

/* Reads the newest CA in the directory, which has the cluster's id. */
static int read_ca(struct cli *cli, const char *directory, struct certificate *ca)
{
    struct certificate all[CERTIFICATE_BUNDLE_MAX];
    struct tls_error error;
    size_t count;
    const struct issue_files files = certs_ca_files(&cli->scope, directory);
    enum conclave_code code =
        certificate_read(files.certificate, all, CERTIFICATE_BUNDLE_MAX, &count, &error);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "`conclave certs ca` makes a CA", "%s", error.text);
    }
    *ca = all[0];
    if (ca->kind != CERTIFICATE_CA) {
        return cli_error(cli, CONCLAVE_CONFIG, "`conclave certs ca` makes a CA",
                         "%s is not the CA of a Conclave cluster", files.certificate);
    }
    return 0;
}

/* --- Making certificates --- */

static int run_ca(struct cli *cli)
{
    const char *directory, *cluster = args_text(&cli->args, "cluster");
    const char *name = args_text(&cli->args, "name");
    uint8_t cluster_id[CERTIFICATE_CLUSTER_BYTES];
    enum issue_algorithm algorithm;
    unsigned days;
    size_t size;
    TRY(parse_directory(cli, &directory));
    TRY(certs_parse_days(cli, CERTS_CA_DAYS, &days));
    TRY(parse_algorithm(cli, &algorithm));
    if (cluster == NULL ||
        sodium_hex2bin(cluster_id, sizeof cluster_id, cluster, strlen(cluster), NULL, &size,
                       NULL) != 0 ||
        size != sizeof cluster_id || strlen(cluster) != 2 * sizeof cluster_id) {
        return cli_usage(cli, "--cluster ID is needed: the cluster's id, 32 hex digits, as in "
                              "the genesis file and in `conclave status`");
    }
    TRY(certs_make_directory(cli, directory));
    TRY(certs_make_ca(cli, directory, cluster_id, name == NULL ? "" : name, algorithm, days,
                      false));
    return certs_report_made(cli, certs_ca_files(&cli->scope, directory).certificate);
}

static int run_node(struct cli *cli)
{
    const char *directory, *hosts[ISSUE_HOSTS_MAX];
    uint64_t node_id;
    struct certificate ca;
    enum issue_algorithm algorithm;
    unsigned days;
    size_t count = args_count(&cli->args, "host");
    if (!decimal_parse_u64(args_word(&cli->args, 0), &node_id) || node_id == 0 ||
        node_id > INT64_MAX) {
        return cli_usage(cli, "%s is not a node id: a number from 1", args_word(&cli->args, 0));
    }
    if (count == 0 || count > ISSUE_HOSTS_MAX) {
        return cli_usage(cli,
                         "--host is needed: the IP addresses and host names of the node, 1 to %u",
                         ISSUE_HOSTS_MAX);
    }
    for (size_t i = 0; i < count; i++) {
        hosts[i] = args_nth(&cli->args, "host", i);
    }
    TRY(parse_directory(cli, &directory));
    TRY(certs_parse_days(cli, CERTS_DAYS, &days));
    TRY(parse_algorithm(cli, &algorithm));
    TRY(read_ca(cli, directory, &ca));
    TRY(certs_make_node(cli, directory, ca.cluster_id, node_id, hosts, count, algorithm, days));
    return certs_report_made(cli, certs_node_files(&cli->scope, directory, node_id).certificate);
}

static int run_client(struct cli *cli)
{
    const char *directory, *name = args_word(&cli->args, 0);
    struct certificate ca;
    struct issue_request request = {.kind = CERTIFICATE_CLIENT, .name = name};
    struct tls_error error;
    TRY(parse_directory(cli, &directory));
    TRY(certs_parse_days(cli, CERTS_DAYS, &request.days));
    TRY(parse_algorithm(cli, &request.algorithm));
    TRY(read_ca(cli, directory, &ca));
    memcpy(request.cluster_id, ca.cluster_id, sizeof request.cluster_id);
    const struct issue_files ca_files = certs_ca_files(&cli->scope, directory);
    const struct issue_files files = certs_client_files(&cli->scope, directory, name);
    enum conclave_code code = issue_certificate(&request, &ca_files, &files, &error);
    return code == CONCLAVE_OK ? certs_report_made(cli, files.certificate)
                               : certs_fail(cli, code, &error);
}

/* --- Renewing certificates --- */

struct renewal {
    const char *directory;
    unsigned days;
};

/* Renews FILE.pem, and FILE.key if requested. */
static int renew_file(struct cli *cli, const char *path, const struct renewal *renewal)
{
    const char *key;
    struct tls_error error;
    TRY(certs_key_path(cli, path, &key));
    const struct issue_files ca = certs_ca_files(&cli->scope, renewal->directory);
    const struct issue_files files = {.certificate = path, .key = key};
    enum conclave_code code =
        issue_renewal(&ca, &files, renewal->days, args_given(&cli->args, "new-key"), &error);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "", "%s", error.text);
    }
    if (!cli->output.quiet && !cli->output.json) {
        output_print(&cli->output, OUTPUT_PLAIN, "renewed ");
        output_safe(&cli->output, OUTPUT_PLAIN, path);
        output_print(&cli->output, OUTPUT_PLAIN, "\n");
    }
    return 0;
}

static bool is_ca_file(const char *path)
{
    const char *slash = strrchr(path, '/');
    return strcmp(slash == NULL ? path : slash + 1, "ca.pem") == 0;
}

/* Renews a certificate if it belongs to a node or a client. */
static int renew_each(struct cli *cli, const char *path, void *context)
{
    return is_ca_file(path) ? 0 : renew_file(cli, path, context);
}

static void print_next_step(const struct cli *cli, const char *next)
{
    if (!cli->output.quiet && !cli->output.json) {
        output_print(&cli->output, OUTPUT_DIM, "%s\n", next);
    }
}

static int run_renew(struct cli *cli)
{
    struct renewal renewal = {.days = CERTS_DAYS};
    TRY(parse_directory(cli, &renewal.directory));
    TRY(certs_parse_days(cli, CERTS_DAYS, &renewal.days));
    if (cli->args.word_count == 0) {
        TRY(certs_each(cli, renewal.directory, renew_each, &renewal));
    }
    for (size_t i = 0; i < cli->args.word_count; i++) {
        TRY(renew_file(cli, args_word(&cli->args, i), &renewal));
    }
    print_next_step(cli, "Copy the files to their nodes, and reload each node: kill -HUP PID, or "
                         "systemctl reload conclaved");
    return 0;
}

/* --- Replacing the CA --- */

#define AFTER_ROTATE                                                                             \
    "Copy ca.pem to every node and client, and reload the nodes (SIGHUP). Then run `conclave "   \
    "certs renew`, copy the certificates and reload the nodes again. Last, run `conclave certs " \
    "retire`.\n"                                                                                 \
    "Hosts of `conclave host` issue their own certificates, so copy ca.key to them instead of "  \
    "running `certs renew`. After each reload there, run `conclave host join --name NAME`."

static int run_rotate(struct cli *cli)
{
    const char *directory;
    const char *name = args_text(&cli->args, "name");
    struct certificate ca = {.ends_ms = 0};
    struct tls_error error;
    enum issue_algorithm algorithm;
    bool finished = false;
    unsigned days;
    TRY(parse_directory(cli, &directory));
    TRY(certs_parse_days(cli, CERTS_CA_DAYS, &days));
    TRY(parse_algorithm(cli, &algorithm));
    TRY(read_ca(cli, directory, &ca));
    const struct issue_files files = certs_ca_files(&cli->scope, directory);
    enum conclave_code code = issue_finish(&files, &finished, &error);
    if (code != CONCLAVE_OK) {
        TRY(certs_fail(cli, code, &error));
    }
    if (!finished) {
        if (ca.ends_ms == CERTIFICATE_NEVER_MS && !args_given(&cli->args, "days")) {
            days = ISSUE_FOREVER; /* like the CA from `host found` that it replaces */
        }
        TRY(certs_make_ca(cli, directory, ca.cluster_id, name == NULL ? "" : name, algorithm, days,
                          true));
    }
    print_next_step(cli, finished
                             ? "Finished an interrupted change of the CA: ca.pem has the new CA "
                               "and the old one. " AFTER_ROTATE
                             : "ca.pem has a new CA beside the old one now. " AFTER_ROTATE);
    return 0;
}

struct retirement {
    struct issue_files ca;
    const char *first; /* the first certificate that would no longer be trusted */
    unsigned count;
};

/* Returns whether the file is a certificate of a node or a client. */
static bool is_shown(const char *path)
{
    struct certificate found[CERTIFICATE_BUNDLE_MAX];
    struct tls_error ignored;
    size_t count;
    return certificate_read(path, found, CERTIFICATE_BUNDLE_MAX, &count, &ignored) == CONCLAVE_OK &&
           (found[0].kind == CERTIFICATE_NODE || found[0].kind == CERTIFICATE_CLIENT);
}

static int find_former(struct cli *cli, const char *path, void *context)
{
    struct retirement *retirement = context;
    struct issue_standing standing;
    struct tls_error error;
    const char *key;
    TRY(certs_key_path(cli, path, &key));
    const struct issue_files files = {.certificate = path, .key = key};
    if (!is_shown(path)) {
        return 0;
    }
    enum conclave_code code = issue_examine(&retirement->ca, &files, &standing, &error);
    if (code != CONCLAVE_OK) {
        return certs_fail(cli, code, &error);
    }
    if (standing.signer == ISSUE_SIGNER_FORMER) {
        if (retirement->count == 0) {
            retirement->first = path;
        }
        retirement->count++;
    }
    return 0;
}

static int run_retire(struct cli *cli)
{
    const char *directory;
    struct tls_error error;
    unsigned dropped;
    TRY(parse_directory(cli, &directory));
    struct retirement retirement = {.ca = certs_ca_files(&cli->scope, directory)};
    bool finished;
    enum conclave_code code = issue_finish(&retirement.ca, &finished, &error);
    if (code == CONCLAVE_OK) {
        TRY(certs_each(cli, directory, find_former, &retirement));
    }
    if (retirement.count > 0) {
        return cli_error(cli, CONCLAVE_USAGE,
                         "run `conclave certs renew`, copy the certificates and reload the nodes; "
                         "then retire the old CA",
                         "%s is still signed by the old CA%s", retirement.first,
                         retirement.count > 1 ? ", and so are others" : "");
    }
    if (code == CONCLAVE_OK) {
        code = issue_drop_old_ca(&retirement.ca, &dropped, &error);
    }
    if (code != CONCLAVE_OK) {
        return certs_fail(cli, code, &error);
    }
    print_next_step(cli, dropped == 0
                             ? "There was only one CA: nothing was changed."
                             : "ca.pem has only the newest CA now. Copy it to every node and "
                               "client, and reload the nodes (SIGHUP).");
    return 0;
}

#define DIRECTORY_OPTION                                                                \
    {                                                                                   \
        .name = "dir", .argument = "DIR", .help = "The directory with the certificates" \
    }
#define DAYS_OPTION                                                                              \
    {                                                                                            \
        .name = "days", .argument = "N", .help = "Validity in days (default 397; for a CA 3650)" \
    }
#define ALGORITHM_OPTION                                                                   \
    {                                                                                      \
        .name = "algorithm", .argument = "NAME",                                           \
        .help = "The key's algorithm: p256 (default; all software supports it) or ed25519" \
    }

static const struct args_option ca_options[] = {
    DIRECTORY_OPTION,
    {.name = "cluster", .argument = "ID", .help = "The cluster's id, 32 hex digits"},
    {.name = "name", .argument = "NAME", .help = "The cluster's name, shown in the certificate"},
    DAYS_OPTION,
    ALGORITHM_OPTION,
    ARGS_END};
static const struct args_option node_options[] = {
    DIRECTORY_OPTION,
    {.name = "host",
     .argument = "HOST",
     .help = "An IP address or host name of the node; can be repeated",
     .repeatable = true},
    DAYS_OPTION,
    ALGORITHM_OPTION,
    ARGS_END};
static const struct args_option client_options[] = {DIRECTORY_OPTION, DAYS_OPTION, ALGORITHM_OPTION,
                                                    ARGS_END};
static const struct args_option renew_options[] = {
    DIRECTORY_OPTION,
    DAYS_OPTION,
    {.name = "new-key", .help = "Make a new key, too; otherwise the key stays"},
    ARGS_END};
static const struct args_option rotate_options[] = {
    DIRECTORY_OPTION,
    {.name = "name", .argument = "NAME", .help = "The cluster's name, shown in the certificate"},
    DAYS_OPTION,
    ALGORITHM_OPTION,
    ARGS_END};
static const struct args_option retire_options[] = {DIRECTORY_OPTION, ARGS_END};
static const struct args_option list_options[] = {
    {.name = "days",
     .argument = "N",
     .help = "Warn this many days before a certificate expires (default 30)"},
    ARGS_END};

static const struct command certs_commands[] = {
    {.verb = "ca",
     .summary = "Make a cluster's CA",
     .usage = "--dir DIR --cluster ID [--name NAME]",
     .details =
         "Writes DIR/ca.pem, which every node and client needs, and DIR/ca.key, the CA's secret "
         "key. Anybody with ca.key can make certificates for nodes, so keep it off the nodes. For "
         "a new cluster, `conclave init --tls` makes the CA and the nodes' certificates.",
     .examples = "conclave certs ca --dir ./certs --cluster 9f86d081884c7d659a2feaa0c55ad015\n",
     .options = ca_options,
     .words_max = 0,
     .run = run_ca},
    {.verb = "node",
     .summary = "Make a node's certificate",
     .usage = "N --dir DIR --host HOST...",
     .details = "Writes DIR/nodeN.pem and DIR/nodeN.key. Copy both to the node.",
     .examples = "conclave certs node 1 --dir ./certs --host 10.0.0.1 --host one.example\n",
     .options = node_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_node},
    {.verb = "client",
     .summary = "Make a client's certificate",
     .usage = "NAME --dir DIR",
     .details =
         "Writes DIR/client-NAME.pem and DIR/client-NAME.key, for --cert and --cert-key. Clients "
         "need them if the nodes have client_certificates = required in section [tls].",
     .examples = "conclave certs client alice --dir ./certs\n",
     .options = client_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_client},
    {.verb = "renew",
     .summary = "Renew certificates before they expire, or after a new CA",
     .usage = "[FILE.pem...] --dir DIR [--new-key]",
     .details = "Without a FILE, renews all certificates of nodes and clients in DIR. The new "
                "certificates have the same names and addresses, and are signed by the newest CA. "
                "Copy them to the nodes, which read them on SIGHUP without a restart.",
     .examples = "conclave certs renew --dir ./certs\n"
                 "conclave certs renew ./certs/node1.pem --dir ./certs --new-key\n",
     .options = renew_options,
     .words_max = CLI_WORDS_ANY,
     .run = run_renew},
    {.verb = "rotate",
     .summary = "Replace the CA, step 1: add a new CA beside the old one",
     .usage = "--dir DIR",
     .details =
         "Then copy ca.pem to all nodes and clients and reload the nodes (SIGHUP), so that they "
         "trust both CAs. Then run `certs renew`, copy the certificates and reload the nodes. "
         "Last, run `certs retire`, copy ca.pem and reload the nodes. The cluster keeps running.",
     .manual = "Interrupted commands can be run again.",
     .examples = "conclave certs rotate --dir ./certs\n",
     .options = rotate_options,
     .words_max = 0,
     .run = run_rotate},
    {.verb = "retire",
     .summary = "Replace the CA, last step: remove the old CA from ca.pem",
     .usage = "--dir DIR",
     .details = "Refused while a certificate in DIR is signed by the old CA.",
     .examples = "conclave certs retire --dir ./certs\n",
     .options = retire_options,
     .words_max = 0,
     .run = run_retire},
    {.verb = "list",
     .summary = "List certificates with their expiry dates and problems",
     .usage = "DIR [--days N]",
     .details = "Exit status 1 if a certificate has expired, expires within 30 days (--days), is "
                "not signed by the CA in DIR, or does not match its key file.",
     .examples = "conclave certs list ./certs\n",
     .options = list_options,
     .words_min = 1,
     .words_max = 1,
     .run = certs_run_list},
    {.verb = "show",
     .summary = "Show the contents of a certificate",
     .usage = "FILE.pem [--days N]",
     .details = "The exit status is that of `certs list`.",
     .examples = "conclave certs show ./certs/node1.pem\n",
     .options = list_options,
     .words_min = 1,
     .words_max = 1,
     .run = certs_run_show},
};

const struct command_group cli_group_certs = {"certs", "Make, renew and show TLS certificates",
                                              certs_commands, COUNT_OF(certs_commands)};
