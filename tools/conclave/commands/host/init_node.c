/* See init_node.h. The node's settings have its id and its CA. Its client address is usually only
 * in its log, which the node has locked, so the address is taken from its sockets in /proc. */
#include "commands/host/init_node.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/bounded_file.h"
#include "common/net/address.h"
#include "common/codec/ini_file.h"
#include "shell/files/kept_file.h"
#include "shared/session/session.h"
#include "shared/hosts/assembly.h"
#include "commands/host/units.h"

#define TCP_LISTENING "0A"
#define WORD_DIGITS   8u
#define HELLO_MS      3000u

struct node_file {
    struct scope *scope;
    const char *id, *ca, *certificate, *key, *client_certificates, *http_address;
};

static void read_setting(struct ini_file *file, struct node_file *settings)
{
    const struct {
        const char *section, *name, **value;
    } wanted[] = {{"node", "id", &settings->id},
                  {"tls", "ca", &settings->ca},
                  {"tls", "certificate", &settings->certificate},
                  {"tls", "key", &settings->key},
                  {"tls", "client_certificates", &settings->client_certificates},
                  {"http", "address", &settings->http_address}};
    for (size_t i = 0; i < sizeof wanted / sizeof *wanted; i++) {
        if (strcmp(file->section, wanted[i].section) == 0 &&
            strcmp(file->key, wanted[i].name) == 0) {
            const char *value = ini_file_value(file, INI_WORDS); /* the node has accepted it */
            *wanted[i].value = value == NULL || value[0] == '\0'
                                   ? NULL
                                   : scope_copy(settings->scope, slice_of_text(value));
        }
    }
}

/* Converts "0100007F:1C21" from /proc/net/tcp or tcp6, which print an address as 32-bit words in
 * the machine's byte order. Returns loopback for a socket that listens at all addresses. */
static const char *address_text(struct scope *scope, const char *text)
{
    union net_address address = {.v6 = {.sin6_family = AF_INET6}};
    size_t digits = strcspn(text, ":");
    uint16_t port = (uint16_t)strtoul(text + digits + (text[digits] != '\0'), NULL, 16);
    uint32_t words[4] = {0};
    if (strspn(text, "0") == digits) {
        return scope_format(scope, "127.0.0.1:%u", port);
    }
    for (size_t i = 0; i < 4 && (i + 1) * WORD_DIGITS <= digits; i++) {
        words[i] = (uint32_t)strtoul(
            scope_copy(scope, slice_of(text + i * WORD_DIGITS, WORD_DIGITS)), NULL, 16);
    }
    if (digits == WORD_DIGITS) {
        address.v4 = (struct sockaddr_in){
            .sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {words[0]}};
    } else {
        address.v6.sin6_port = htons(port);
        memcpy(&address.v6.sin6_addr, words, sizeof words);
    }
    char written[LIMIT_ADDRESS_BYTES + 1];
    net_address_text(&address, written);
    return scope_copy(scope, slice_of_text(written));
}

/* Returns the process's file descriptor of the socket, or -1 if it has none. */
static long find_descriptor(struct cli *cli, const char *process, const char *inode)
{
    const char *directory = host_path(cli, process, "fd");
    const char *wanted = scope_format(&cli->scope, "socket:[%s]", inode);
    struct directory files;
    bool is_listed = directory_read(&cli->scope, directory, NULL, &files);
    for (size_t i = 0; is_listed && i < files.count; i++) {
        char target[64] = "";
        if (readlink(host_path(cli, directory, files.names[i]), target, sizeof target - 1) > 0 &&
            strcmp(target, wanted) == 0) {
            return strtol(files.names[i], NULL, 10);
        }
    }
    return -1;
}

/* The addresses at which a node listens. A node opens its client port after its port for peers, so
 * the highest file descriptor comes first. That spares the node a warning about a strange peer. */
struct listeners {
    const char *process;   /* its directory in /proc */
    const char *http_port; /* ":7301", which is left out; NULL: none */
    const char *addresses; /* with commas */
    long highest;
};

static void add_listeners(struct cli *cli, const char *table, struct listeners *listeners)
{
    char line[512];
    FILE *file = fopen(host_path(cli, listeners->process, table), "re");
    while (file != NULL && fgets(line, sizeof line, file) != NULL) {
        char local[40], state[3], inode[24];
        /* "sl local remote state tx:rx tr:when retransmits uid timeout inode" */
        if (sscanf(line, "%*s %39s %*s %2s %*s %*s %*s %*s %*s %23s", local, state, inode) != 3 ||
            strcmp(state, TCP_LISTENING) != 0) {
            continue;
        }
        long descriptor = find_descriptor(cli, listeners->process, inode);
        const char *address = address_text(&cli->scope, local);
        if (descriptor < 0 ||
            (listeners->http_port != NULL && kept_name_ends(address, listeners->http_port))) {
            continue;
        }
        bool is_first = descriptor > listeners->highest;
        listeners->addresses = is_first
                                   ? scope_join(&cli->scope, ",", address, listeners->addresses)
                                   : scope_join(&cli->scope, ",", listeners->addresses, address);
        listeners->highest = is_first ? descriptor : listeners->highest;
    }
    if (file != NULL) {
        (void)fclose(file);
    }
}

/* Keeps the endpoint that answers as a client port. */
static int keep_client_address(struct cli *cli, const char *unit)
{
    TRY(session_connect(cli));
    for (size_t i = 0; i < cli->endpoint_count; i++) {
        struct conclave_bytes answer;
        if (conclave_ask(cli->client, i, "hello", NULL, 0, HELLO_MS, &answer) == CONCLAVE_OK) {
            return cli_set_endpoints(cli, cli->endpoints[i]);
        }
    }
    return cli_error(cli, CONCLAVE_UNREACHABLE, units_journal_hint(cli, unit),
                     "the node of %s answers at none of its addresses", unit);
}

int init_node_use(struct cli *cli, struct local_node *node)
{
    const char *instance = strchr(node->unit, '@');
    const char *name = instance == NULL ? node->unit : instance + 1;
    const char *path =
        scope_format(&cli->scope, "/etc/conclave/%.*s.ini", (int)(strrchr(name, '.') - name), name);
    struct node_file settings = {.scope = &cli->settings};
    struct ini_file file;
    ini_file_open(&file, path, BOUNDED_FILE_SETTINGS_BYTES);
    while (ini_file_next(&file)) {
        if (file.key != NULL) {
            read_setting(&file, &settings);
        }
    }
    bool is_read = ini_file_close(&file) == CONCLAVE_OK;
    if (!is_read || settings.id == NULL) {
        return cli_error(cli, CONCLAVE_CONFIG,
                         "restart that service by hand while `conclave status` says healthy",
                         "%s does not have the id of the node of %s%s%s", path, node->unit,
                         is_read ? "" : ": ", file.error);
    }
    node->id = settings.id;
    cli->ca = settings.ca;
    cli->reader_path = NULL;
    bool needs_certificate = settings.client_certificates != NULL &&
                             strcmp(settings.client_certificates, "required") == 0;
    if (!args_given(&cli->args, "cert")) {
        cli->certificate = needs_certificate ? settings.certificate : NULL;
        cli->certificate_key = needs_certificate ? settings.key : NULL;
    }
    struct listeners listeners = {
        .process = host_path(cli, "/proc", units_property(cli, node->unit, "MainPID")),
        .http_port = settings.http_address == NULL ? NULL : strrchr(settings.http_address, ':'),
        .addresses = ""};
    add_listeners(cli, "net/tcp", &listeners);
    add_listeners(cli, "net/tcp6", &listeners);
    if (listeners.addresses[0] == '\0') {
        return cli_error(cli, CONCLAVE_UNREACHABLE, units_journal_hint(cli, node->unit),
                         "the node of %s listens at no address", node->unit);
    }
    TRY(cli_set_endpoints(cli, listeners.addresses));
    return keep_client_address(cli, node->unit);
}
