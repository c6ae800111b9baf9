/* See certs_list.h. */
#include "commands/cluster/certs_list.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/decimal.h"
#include "commands/cluster/certs_make.h"
#include "common/base/numbers.h"
#include "shell/files/kept_file.h"

#define SOON_DAYS 30u
#define DAYS_MAX  36500u

int certs_parse_days(struct cli *cli, unsigned otherwise, unsigned *days)
{
    const char *text = args_text(&cli->args, "days");
    uint64_t value = otherwise;
    if (text != NULL && (!decimal_parse_u64(text, &value) || value == 0 || value > DAYS_MAX)) {
        return cli_usage(cli, "--days %s: not a whole number from 1 to %u", text, DAYS_MAX);
    }
    *days = (unsigned)value;
    return 0;
}

/* --- Files --- */

struct walk {
    struct cli *cli;
    const char *directory;
    int (*each)(struct cli *cli, const char *path, void *context);
    void *context;
    unsigned count;
    int status;
};

static bool walk_on(const char *name, void *context)
{
    struct walk *walk = context;
    const char *path = scope_format(&walk->cli->scope, "%s/%s", walk->directory, name);
    walk->status = walk->each(walk->cli, path, walk->context);
    walk->count++;
    return walk->status == 0 && walk->count < CERTS_FILES_MAX;
}

int certs_each(struct cli *cli, const char *directory,
               int (*each)(struct cli *cli, const char *path, void *context), void *context)
{
    struct walk walk = {.cli = cli, .directory = directory, .each = each, .context = context};
    enum conclave_code code = kept_directory_each(directory, ".pem", walk_on, &walk);
    return code == CONCLAVE_OK ? walk.status
                               : cli_error(cli, code, "", "%s: %s", directory, strerror(errno));
}

int certs_key_path(struct cli *cli, const char *path, const char **key)
{
    size_t size = strlen(path);
    *key = "";
    if (size >= CLI_PATH_BYTES || !kept_name_ends(path, ".pem")) {
        return cli_usage(cli, "%s: a certificate's file name must end with .pem", path);
    }
    *key = scope_format(&cli->scope, "%.*s.key", (int)(size - 4), path);
    return cli->scope.failed ? cli_no_memory(cli) : 0;
}

int certs_examine(struct cli *cli, const struct issue_files *ca, const char *path,
                  struct issue_standing *standing)
{
    const char *key;
    struct tls_error error;
    TRY(certs_key_path(cli, path, &key));
    const struct issue_files files = {.certificate = path, .key = key};
    enum conclave_code code = issue_examine(ca, &files, standing, &error);
    return code == CONCLAVE_OK ? 0 : cli_error(cli, code, "", "%s", error.text);
}

/* --- Checks --- */

enum state {
    VALID,
    SOON,
    EXPIRED,
    UNTRUSTED,
    UNFINISHED,
    OTHER_KEY
};

static const char *const state_names[] = {"valid",     "expires soon", "expired",
                                          "untrusted", "unfinished",   "wrong key"};

struct listing {
    uint64_t now_ms, soon_ms;
    struct output_table table;
    struct answer items;
    size_t soon, expired, broken;
};

/* Compares the certificate's dates with the current time. */
static enum state time_state(const struct certificate *certificate, const struct listing *listing)
{
    if (certificate->ends_ms <= listing->now_ms) {
        return EXPIRED;
    }
    return certificate->ends_ms - listing->now_ms < listing->soon_ms ? SOON : VALID;
}

/* Checks that the first certificate in a file matches its key and is signed by the CA. Returns
 * VALID, or another state with the reason and the correction in `problem`. */
static enum state standing_state(struct scope *scope, const struct issue_standing *standing,
                                 const char *path, const struct certificate *certificate,
                                 const char **problem)
{
    const int stem = (int)strlen(path) - 4;
    const bool is_ca = certificate->kind == CERTIFICATE_CA;
    if (standing->key == ISSUE_KEY_BESIDE) {
        *problem =
            scope_format(scope,
                         "the key of %s is in %.*s.key.new, because a command was interrupted: run "
                         "that command again",
                         path, stem, path);
        return UNFINISHED;
    }
    if (standing->key == ISSUE_KEY_OTHER) {
        *problem = scope_format(
            scope,
            is_ca ? "%.*s.key is not the key of the newest CA in %s, because `conclave certs "
                    "rotate` was interrupted: run it again"
                  : "%.*s.key does not match %s: `conclave certs renew --new-key` makes a new pair",
            stem, path, path);
        return OTHER_KEY;
    }
    if (standing->signer == ISSUE_SIGNER_UNKNOWN && !is_ca) {
        *problem = scope_format(
            scope, "%s is not signed by the CA in ca.pem beside it: run `conclave certs renew`",
            path);
        return UNTRUSTED;
    }
    return VALID;
}

/* Checks a certificate of this cluster that has a ca.pem beside it. */
static int check_file(struct cli *cli, const char *path, const struct certificate *certificate,
                      enum state *state, const char **problem)
{
    struct issue_standing standing;
    const char *slash = strrchr(path, '/');
    size_t size = slash == NULL ? 1 : (size_t)(slash - path);
    *state = VALID;
    *problem = "";
    if (certificate->kind == CERTIFICATE_OTHER || !kept_name_ends(path, ".pem") ||
        size >= CERTS_DIRECTORY_BYTES) {
        return 0;
    }
    const char *directory = slash == NULL ? "." : scope_copy(&cli->scope, slice_of(path, size));
    const struct issue_files ca = certs_ca_files(&cli->scope, directory);
    if (access(ca.certificate, F_OK) != 0) {
        return 0;
    }
    TRY(certs_examine(cli, &ca, path, &standing));
    *state = standing_state(&cli->scope, &standing, path, certificate, problem);
    return 0;
}

/* --- Output --- */

static const char *owner_text(struct scope *scope, const struct certificate *certificate)
{
    char text[CERTIFICATE_TEXT_BYTES];
    certificate_describe_owner(certificate, text);
    return scope_copy(scope, slice_of_text(text));
}

static json_t *describe(struct scope *scope, const char *file,
                        const struct certificate *certificate, enum state state,
                        const char *problem)
{
    const char *begins = scope_time(scope, certificate->begins_ms);
    const char *ends = scope_time(scope, certificate->ends_ms);
    const char *fingerprint =
        scope_hex(scope, slice_of(certificate->fingerprint, sizeof certificate->fingerprint));
    const char *cluster =
        certificate->kind == CERTIFICATE_OTHER
            ? ""
            : scope_hex(scope, slice_of(certificate->cluster_id, sizeof certificate->cluster_id));
    return json_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:s, s:s, s:s, s:s, s:s, s:s}", "file", file,
                     "whose", owner_text(scope, certificate), "cluster", cluster, "name",
                     certificate->name, "issuer", certificate->issuer, "hosts", certificate->hosts,
                     "algorithm", certificate->algorithm, "begins", begins, "ends", ends, "state",
                     state_names[state], "sha256", fingerprint, "problem", problem);
}

static void list_one(struct listing *listing, const char *file,
                     const struct certificate *certificate, enum state standing,
                     const char *problem)
{
    struct scope *scope = listing->items.scope;
    enum state time = time_state(certificate, listing);
    enum state state = standing == VALID ? time : standing;
    listing->soon += time == SOON;
    listing->expired += time == EXPIRED;
    listing->broken += standing != VALID;
    (void)json_array_append_new(listing->items.json,
                                describe(scope, file, certificate, state, problem));
    output_table_cell(&listing->table, owner_text(scope, certificate));
    output_table_cell(&listing->table, scope_time(scope, certificate->ends_ms));
    output_table_cell(
        &listing->table,
        time == EXPIRED ? "-" : scope_duration(scope, certificate->ends_ms - listing->now_ms));
    output_table_styled(&listing->table,
                        state == VALID  ? OUTPUT_GOOD
                        : state == SOON ? OUTPUT_NOTICE
                                        : OUTPUT_BAD,
                        state_names[state]);
    output_table_cell(&listing->table, certificate->issuer);
    output_table_cell(&listing->table, file);
}

static int list_file(struct cli *cli, const char *path, void *context)
{
    struct listing *listing = context;
    struct certificate found[CERTIFICATE_BUNDLE_MAX];
    const char *problem;
    struct tls_error error;
    enum state standing;
    size_t count;
    enum conclave_code code = certificate_read(path, found, CERTIFICATE_BUNDLE_MAX, &count, &error);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "", "%s", error.text);
    }
    TRY(check_file(cli, path, &found[0], &standing, &problem));
    for (size_t i = 0; i < count; i++) {
        list_one(listing, path, &found[i], i == 0 ? standing : VALID, i == 0 ? problem : "");
    }
    return 0;
}

/* Prints the problems on standard error, unless the output is JSON. */
static void print_problems(const struct cli *cli, const struct listing *listing)
{
    (void)fflush(cli->output.file);
    answer_foreach (item, listing->items, "") {
        const char *problem = answer_text(item, "problem");
        if (problem[0] != '\0') {
            (void)fprintf(cli->output.error, "conclave: %s\n", problem);
        }
    }
    if (listing->soon + listing->expired > 0) {
        (void)fprintf(
            cli->output.error,
            "conclave: %zu expired, %zu expire within %llu days: run `conclave certs renew`\n",
            listing->expired, listing->soon, (unsigned long long)(listing->soon_ms / DAY_MS));
    }
}

/* Returns 1 if any certificate needs attention, so that scripts can detect it. */
static int status_of(const struct listing *listing)
{
    return listing->soon + listing->expired + listing->broken > 0 ? 1 : 0;
}

static void open_table(struct output_table *table)
{
    output_table_init(table);
    output_table_column(table, "WHOSE", OUTPUT_LEFT);
    output_table_column(table, "EXPIRES", OUTPUT_LEFT);
    output_table_column(table, "LEFT", OUTPUT_RIGHT);
    output_table_column(table, "STATE", OUTPUT_LEFT);
    output_table_column(table, "ISSUER", OUTPUT_SHRINK);
    output_table_column(table, "FILE", OUTPUT_LEFT);
}

static int start_listing(struct cli *cli, struct listing *listing)
{
    unsigned days = SOON_DAYS;
    *listing = (struct listing){.now_ms = clock_wall_ms(&clock_system)};
    TRY(certs_parse_days(cli, SOON_DAYS, &days));
    listing->soon_ms = days * DAY_MS;
    listing->items = answer_own(&cli->scope, json_array());
    open_table(&listing->table);
    return 0;
}

/* Prints the list as JSON or with `print`. Returns the exit status. */
static int finish_listing(struct cli *cli, struct listing *listing, int status,
                          void (*print)(struct cli *cli, struct listing *listing))
{
    if (status == 0) {
        status = status_of(listing);
        if (cli->output.json) {
            output_json(&cli->output, "certs", json_pack("{s:O}", "items", listing->items.json));
        } else {
            print(cli, listing);
        }
    }
    return status;
}

static void print_table(struct cli *cli, struct listing *listing)
{
    output_table_finish(&listing->table, &cli->output, "no certificates in this directory");
    print_problems(cli, listing);
}

int certs_run_list(struct cli *cli)
{
    const char *directory = args_word(&cli->args, 0);
    struct listing listing;
    if (strlen(directory) >= CERTS_DIRECTORY_BYTES) {
        return cli_usage(cli, "%s: the path is too long", directory);
    }
    TRY(start_listing(cli, &listing));
    int status = certs_each(cli, directory, list_file, &listing);
    if (status != 0 || cli->output.json) {
        output_table_drop(&listing.table);
    }
    return finish_listing(cli, &listing, status, print_table);
}

static void show_one(const struct output *output, struct answer item)
{
    static const char *const fields[] = {"whose", "cluster",   "name",   "issuer",
                                         "hosts", "algorithm", "begins", "ends",
                                         "state", "sha256",    "problem"};
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
        output_field(output, fields[i], answer_text(item, fields[i]));
    }
}

static void print_each(struct cli *cli, struct listing *listing)
{
    answer_foreach (item, listing->items, "") {
        if (item_index > 0) {
            output_print(&cli->output, OUTPUT_PLAIN, "\n");
        }
        show_one(&cli->output, item);
    }
}

int certs_run_show(struct cli *cli)
{
    struct listing listing;
    TRY(start_listing(cli, &listing));
    int status = list_file(cli, args_word(&cli->args, 0), &listing);
    output_table_drop(&listing.table);
    return finish_listing(cli, &listing, status, print_each);
}

int certs_report_made(struct cli *cli, const char *path)
{
    struct listing listing;
    if (cli->output.quiet && !cli->output.json) {
        return 0;
    }
    listing = (struct listing){.now_ms = clock_wall_ms(&clock_system),
                               .items = answer_own(&cli->scope, json_array())};
    open_table(&listing.table);
    int status = list_file(cli, path, &listing);
    output_table_drop(&listing.table);
    TRY(status);
    if (cli->output.json) {
        output_json(&cli->output, "certs", json_pack("{s:O}", "items", listing.items.json));
    } else {
        show_one(&cli->output, answer_at(listing.items, "0"));
        output_field(&cli->output, "file", path);
    }
    return 0;
}
