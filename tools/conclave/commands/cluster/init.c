/* conclave init: creates the genesis of a cluster and the configuration of its nodes.
 *
 * The genesis file is text: comment lines, and a line with `conclave-genesis-v1 ` and the signed
 * genesis command in base64url without padding. All nodes start with the same file. The hash of the
 * command's envelope is the cluster's id. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sodium.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "common/base/state_version.h"
#include "common/base/whole_file.h"
#include "client/library/address.h"
#include "commands/cluster/certs_make.h"
#include "commands/cluster/init.h"
#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "common/codec/ini_file.h"
#include "shared/session/session.h"
#include "shell/files/directory.h"
#include "shell/frame/cli.h"
#include "shared/session/node_address.h"
#include "common/json/convert.h"
#include "shared/keys/key.h"
#include "commands/cluster/init_trustees.h"

#define NOT_AFTER_AHEAD_MS LIMIT_NOT_AFTER_AHEAD_MS

/* Parses "1=127.0.0.1:7101,127.0.0.1:7201". */
static bool parse_node(struct scope *scope, const char *text, struct init_node *node)
{
    size_t id_size = strcspn(text, "=");
    if (text[id_size] != '=') {
        return false;
    }
    const char *id = scope_copy(scope, slice_of(text, id_size));
    const char *peer = text + id_size + 1;
    size_t peer_size = strcspn(peer, ",");
    if (!decimal_parse_u64(id, &node->id) || node->id == 0 || node->id > INT64_MAX ||
        peer[peer_size] != ',' || peer_size > LIMIT_ADDRESS_BYTES ||
        strlen(peer + peer_size + 1) > LIMIT_ADDRESS_BYTES) {
        return false;
    }
    node->peer = scope_copy(scope, slice_of(peer, peer_size));
    node->client = peer + peer_size + 1 + strspn(peer + peer_size + 1, " \t");
    struct client_address address;
    return client_address_parse(&address, node->peer) == CONCLAVE_OK &&
           client_address_parse(&address, node->client) == CONCLAVE_OK;
}

/* Checks a node's address. An address that is not loopback turns TLS on, because nodes without TLS
 * neither listen on such addresses nor connect to them. */
static int check_address(struct cli *cli, struct init *init, const struct init_node *node,
                         const char *text)
{
    bool loopback = true;
    int status = node_address_check(
        cli, scope_format(&cli->scope, "--node %llu", (unsigned long long)node->id), text,
        &loopback);
    init->tls = init->tls || !loopback;
    return status;
}

static int check_distinct(struct cli *cli, const struct init *init)
{
    for (size_t i = 0; i < init->node_count; i++) {
        const struct init_node *a = &init->nodes[i];
        if (strcmp(a->peer, a->client) == 0) {
            return cli_usage(cli, "node %llu has the same address for nodes and for clients: %s",
                             (unsigned long long)a->id, a->peer);
        }
        for (size_t j = i + 1; j < init->node_count; j++) {
            const struct init_node *b = &init->nodes[j];
            if (a->id == b->id) {
                return cli_usage(cli, "two nodes have the id %llu", (unsigned long long)a->id);
            }
            if (strcmp(a->peer, b->peer) == 0 || strcmp(a->client, b->client) == 0 ||
                strcmp(a->peer, b->client) == 0 || strcmp(a->client, b->peer) == 0) {
                return cli_usage(cli, "nodes %llu and %llu have the same address",
                                 (unsigned long long)a->id, (unsigned long long)b->id);
            }
        }
    }
    return 0;
}

int init_parse_nodes(struct cli *cli, struct init *init)
{
    size_t count = args_count(&cli->args, "node");
    if (count == 0 || count > LIMIT_NODES) {
        return cli_usage(cli,
                         "a cluster has 1 to %u nodes: give --node for each one (usually 3 or 5)",
                         LIMIT_NODES);
    }
    for (size_t i = 0; i < count; i++) {
        const char *text = args_nth(&cli->args, "node", i);
        if (!parse_node(&cli->scope, text, &init->nodes[i])) {
            return cli_usage(cli,
                             "--node %s: not NUMBER=PEER_ADDRESS,CLIENT_ADDRESS, such as "
                             "1=127.0.0.1:7101,127.0.0.1:7201",
                             text);
        }
        TRY(check_address(cli, init, &init->nodes[i], init->nodes[i].peer));
        TRY(check_address(cli, init, &init->nodes[i], init->nodes[i].client));
    }
    init->node_count = count;
    return check_distinct(cli, init);
}

int init_check_name(struct cli *cli, const char *name)
{
    if (name[0] == '\0' || strlen(name) > LIMIT_NAME_BYTES) {
        return cli_usage(cli, "--name: a name has 1 to %u bytes", LIMIT_NAME_BYTES);
    }
    for (const char *at = name; *at != '\0'; at++) {
        if ((unsigned char)*at < 0x20 ||
            *at == 0x7f) { /* the name is written into lines of files */
            return cli_usage(cli, "--name: a name has no control characters");
        }
    }
    return 0;
}

int init_parse_reads(struct cli *cli, const char **reads)
{
    *reads = args_given(&cli->args, "reads") ? args_text(&cli->args, "reads") : "members";
    return strcmp(*reads, "public") == 0 || strcmp(*reads, "members") == 0
               ? 0
               : cli_usage(cli, "--reads %s: not public or members", *reads);
}

static int parse_options(struct cli *cli, struct init *init)
{
    init->name = args_text(&cli->args, "name");
    init->chair = args_text(&cli->args, "chair");
    init->chair_name = args_text(&cli->args, "chair-name");
    init->out = args_text(&cli->args, "out");
    init->tls = args_given(&cli->args, "tls");
    if (init->name == NULL || init->chair == NULL || init->out == NULL) {
        return cli_usage(cli, "--name, --chair and --out are needed");
    }
    TRY(init_check_name(cli, init->name));
    TRY(init_parse_reads(cli, &init->reads));
    if (!envelope_id_valid(slice_of_text(init->chair))) {
        return cli_usage(cli, "--chair %s: not a valid member id", init->chair);
    }
    return init_parse_nodes(cli, init);
}

/* Loads the chair's key, or makes it if the file does not exist. */
static int load_chair_key(struct cli *cli, const struct init *init, bool *made)
{
    *made = access(cli->key_path, F_OK) != 0 && errno == ENOENT;
    if (*made) {
        int status = key_create_asking(cli, cli->key_path, init->chair, &cli->key);
        cli->key_loaded = status == 0;
        return status;
    }
    TRY(session_load_key(cli));
    if (strcmp(cli->author, init->chair) != 0) {
        return cli_usage(cli, "the key file %s belongs to %s, not to the chair %s", cli->key_path,
                         cli->author, init->chair);
    }
    return 0;
}

static void write_former(struct buffer *buffer, const struct genesis_former *former)
{
    codec_write_text(buffer, "former");
    struct codec_map map = codec_map_begin(buffer);
    if (former->recovered) {
        codec_write_text(buffer, "recovery");
        struct codec_map recovery = codec_map_begin(buffer);
        codec_write_text(buffer, "node");
        codec_write_u64(buffer, former->recovered_node);
        codec_write_text(buffer, "decided");
        codec_write_u64(buffer, former->decided_index);
        codec_write_text(buffer, "signed");
        codec_write_u64(buffer, former->signed_leaves);
        codec_map_end(recovery);
    }
    codec_write_text(buffer, "clusters");
    codec_write_array(buffer, former->count);
    for (uint32_t i = 0; i < former->count; i++) {
        codec_write_bytes(buffer, slice_of(former->clusters[i], sizeof former->clusters[i]));
    }
    codec_write_text(buffer, "index");
    codec_write_u64(buffer, former->index);
    codec_write_text(buffer, "digest");
    codec_write_bytes(buffer, slice_of(former->digest, sizeof former->digest));
    codec_write_text(buffer, "leaves");
    codec_write_u64(buffer, former->leaves);
    codec_write_text(buffer, "root");
    codec_write_bytes(buffer, slice_of(former->root, sizeof former->root));
    codec_write_text(buffer, "backup");
    codec_write_bytes(buffer, slice_of(former->backup, sizeof former->backup));
    codec_map_end(map);
}

static void write_body(struct buffer *buffer, const struct cli *cli, const struct init *init)
{
    const char *chair_name = init->chair_name;
    const char *reads = init->reads;
    struct codec_map map = codec_map_begin(buffer);
    if (init->former != NULL) {
        write_former(buffer, init->former);
    }
    if (init->former == NULL && STATE_VERSION_MAX > STATE_VERSION_2) {
        codec_write_text(buffer, "rules");
        codec_write_u64(buffer, STATE_VERSION_MAX);
    }
    if (reads != NULL) {
        codec_write_text(buffer, "reads");
        codec_write_text(buffer, reads);
    }
    codec_write_text(buffer, "name");
    codec_write_text(buffer, init->name);
    codec_write_text(buffer, "nodes");
    codec_write_array(buffer, (uint32_t)init->node_count);
    for (size_t i = 0; i < init->node_count; i++) {
        codec_write_array(buffer, 4);
        codec_write_u64(buffer, init->nodes[i].id);
        codec_write_text(buffer, init->nodes[i].peer);
        codec_write_text(buffer, init->nodes[i].client);
        codec_write_bytes(buffer, slice_of(init->nodes[i].public_key, AUTH_PUBLIC_KEY_BYTES));
    }
    codec_write_text(buffer, "chair");
    struct codec_map chair = codec_map_begin(buffer);
    codec_write_text(buffer, "id");
    codec_write_text(buffer, init->chair);
    codec_write_text(buffer, "key");
    codec_write_bytes(buffer, slice_of(cli->key.public_key, sizeof cli->key.public_key));
    if (chair_name != NULL) {
        codec_write_text(buffer, "name");
        codec_write_text(buffer, chair_name);
    }
    codec_map_end(chair);
    codec_write_text(buffer, "created");
    codec_write_u64(buffer, init->created_ms);
    codec_map_end(map);
}

/* Makes the key with which a node signs checkpoints, in node<N>.key. Uses an existing file. */
static int make_node_key(struct cli *cli, const struct init *init, struct init_node *node)
{
    const char *name = scope_format(&cli->scope, "node%llu", (unsigned long long)node->id);
    const char *path = node->key_path != NULL
                           ? node->key_path
                           : scope_format(&cli->scope, "%s/%s.key", init->directory, name);
    char owner[LIMIT_ID_BYTES + 1];
    struct auth_key key;
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    enum conclave_code code = auth_key_load(path, owner, &key);
    if (code == CONCLAVE_NOT_FOUND) {
        auth_key_generate(&key);
        code = auth_key_save(path, name, &key);
    }
    if (code == CONCLAVE_OK) {
        memcpy(node->public_key, key.public_key, sizeof node->public_key);
    }
    auth_key_wipe(&key);
    return code == CONCLAVE_OK ? 0
                               : cli_error(cli, code, NULL, "cannot use %s, the node's key: %s",
                                           path, conclave_code_text(code));
}

static int sign_genesis(struct cli *cli, struct init *init)
{
    static const uint8_t no_cluster[ENVELOPE_CLUSTER_BYTES];
    uint8_t nonce[ENVELOPE_NONCE_BYTES];
    uint8_t signature[ENVELOPE_SIGNATURE_BYTES];
    struct buffer envelope;
    buffer_init(&envelope, LIMIT_COMMAND_BYTES);
    if (init->former == NULL) {
        init->created_ms = clock_wall_ms(&clock_system);
    }
    randombytes_buf(nonce, sizeof nonce);
    if (init->former != NULL) {
        memcpy(nonce, GENESIS_UPGRADE_MARK, sizeof GENESIS_UPGRADE_MARK - 1);
    }
    const struct envelope head = {
        .cluster = slice_of(no_cluster, sizeof no_cluster),
        .author = slice_of_text(init->chair),
        .nonce = slice_of(nonce, sizeof nonce),
        .not_after_ms = init->created_ms + NOT_AFTER_AHEAD_MS,
        .kind = slice_of_text(init->former == NULL ? GENESIS_KIND : GENESIS_RESTORE_KIND)};
    envelope_write_head(&envelope, &head);
    write_body(&envelope, cli, init);
    enum conclave_code code = envelope.status;
    if (code == CONCLAVE_OK) {
        auth_sign(&cli->key, buffer_slice(&envelope), signature);
        auth_cluster_id(buffer_slice(&envelope), init->cluster_id);
        envelope_write_command(&init->command, buffer_slice(&envelope),
                               slice_of(signature, sizeof signature));
        code = init->command.status;
    }
    buffer_close(&envelope);
    return code == CONCLAVE_OK ? 0 : cli_error(cli, code, NULL, "%s", conclave_code_text(code));
}

/* Writes a new file, unless the path or the text may be incomplete for lack of memory. Returns 0,
 * or the exit status. */
static int write_file(struct cli *cli, const char *path, const char *text)
{
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    if (whole_file_write(path, slice_of_text(text), 0644, WHOLE_FILE_NEW)) {
        return 0;
    }
    return cli_error(cli, errno == EEXIST ? CONCLAVE_USAGE : CONCLAVE_IO,
                     errno == EEXIST
                         ? "choose another directory with --out: existing files are not overwritten"
                         : "",
                     "%s cannot be created: %s", path, strerror(errno));
}

int init_write_genesis(struct cli *cli, const struct init *init)
{
    struct scope *scope = &cli->scope;
    const char *command =
        scope_own(scope, convert_base64(buffer_slice(&init->command)), memory_free);
    if (command == NULL) {
        return cli_no_memory(cli);
    }
    const char *text = scope_format(
        scope,
        "# The genesis of the Conclave cluster \"%s\", made by conclave %s.\n"
        "# Start every node with this file: conclaved --bootstrap. Nothing in it is secret.\n"
        "# cluster %s\n"
        "# chair %s\n"
        "# created %s\n"
        "%sconclave-genesis-v1 %s\n",
        init->name, init->former == NULL ? "init" : "restore",
        scope_hex(scope, slice_of(init->cluster_id, sizeof init->cluster_id)), init->chair,
        scope_time(scope, init->created_ms), init->former == NULL ? "" : GENESIS_UPGRADE_LINE "\n",
        command);
    return write_file(cli, scope_format(scope, "%s/genesis", init->directory), text);
}

static const char *path_line(struct scope *scope, const char *key, const char *path)
{
    const char *quote = ini_file_quote(path);
    return scope_format(scope, "%s = %s%s%s\n", key, quote, path, quote);
}

static int write_configuration(struct cli *cli, const struct init *init, size_t i)
{
    unsigned long long id = init->nodes[i].id;
    struct scope *scope = &cli->scope;
    const char *data = scope_format(scope, "%s/node%llu", init->directory, id);
    const char *path = scope_format(scope, "%s.ini", data);
    const char *tls = "";
    if (init->tls) {
        const struct issue_files files = certs_node_files(&cli->scope, init->certs, id);
        tls = scope_format(scope, "\n[tls]\n%s%s%s",
                           path_line(scope, "ca", scope_format(scope, "%s/ca.pem", init->certs)),
                           path_line(scope, "certificate", files.certificate),
                           path_line(scope, "key", files.key));
    }
    const char *text = scope_format(
        &cli->scope,
        "; Node %llu of the Conclave cluster \"%s\": conclaved --config %s\n"
        "; conclaved --help lists every key. The node's addresses are in the genesis file:\n"
        "; peers %s, clients %s\n"
        "[node]\n"
        "id = %llu\n"
        "%s%s\n"
        "[log]\n"
        "level = info\n"
        "format = logfmt\n"
        "%s",
        id, init->name, path, init->nodes[i].peer, init->nodes[i].client, id,
        path_line(scope, "data_dir", data),
        path_line(scope, "node_key", scope_format(scope, "%s.key", data)), tls);
    return write_file(cli, path, text);
}

/* Checks that the configuration lines that contain the directory's path are short enough for
 * conclaved. */
static int check_lines(struct cli *cli, const struct init *init)
{
    for (size_t i = 0; i < init->node_count; i++) {
        const char *line = scope_format(&cli->scope,
                                        init->tls ? "certificate = %s/certs/node%llu.pem"
                                                  : "node_key = %s/node%llu.key",
                                        init->directory, (unsigned long long)init->nodes[i].id);
        int size = (int)strlen(line);
        if (size > INIT_LINE_BYTES) {
            return cli_usage(cli,
                             "--out: the path is %d bytes too long, because a line in a node's "
                             "configuration file has at most %d bytes",
                             size - INIT_LINE_BYTES, INIT_LINE_BYTES);
        }
    }
    return 0;
}

int init_check_new(struct cli *cli, const char *out)
{
    return access(scope_format(&cli->scope, "%s/genesis", out), F_OK) != 0
               ? 0
               : cli_error(
                     cli, CONCLAVE_USAGE,
                     "choose another directory with --out: existing files are not overwritten",
                     "%s already has the files of a cluster", out);
}

/* Creates the directory and finds its absolute path. Refuses a path that would break a line of the
 * configuration. */
int init_make_directory(struct cli *cli, struct init *init)
{
    if (strlen(init->out) + 64 > CLI_PATH_BYTES || strpbrk(init->out, "\r\n;") != NULL) {
        return cli_usage(cli, "--out: the path is too long, or has a line feed or ; in it");
    }
    char *absolute = directory_make_parents(scope_format(&cli->scope, "%s/", init->out))
                         ? realpath(init->out, NULL)
                         : NULL;
    if (absolute == NULL) {
        return cli_error(cli, CONCLAVE_IO, "", "%s cannot be created: %s", init->out,
                         strerror(errno));
    }
    init->certs = scope_format(&cli->scope, "%s/certs", absolute);
    init->directory = scope_own(&cli->scope, absolute, free);
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    TRY(init_check_new(cli, init->out));
    return check_lines(cli, init);
}

/* Makes the CA and the nodes' certificates. */
static int make_certificates(struct cli *cli, const struct init *init)
{
    TRY(certs_make_directory(cli, init->certs));
    TRY(certs_make_ca(cli, init->certs, init->cluster_id, init->name, ISSUE_P256, CERTS_CA_DAYS,
                      false));
    for (size_t i = 0; i < init->node_count; i++) {
        const struct init_node *node = &init->nodes[i];
        struct client_address peer, client;
        enum conclave_code code = client_address_parse(&peer, node->peer);
        if (code == CONCLAVE_OK) {
            code = client_address_parse(&client, node->client);
        }
        ASSERT(code == CONCLAVE_OK); /* init_parse_nodes has checked the addresses */
        const char *const hosts[] = {peer.host, client.host};
        size_t count = strcmp(peer.host, client.host) == 0 ? 1 : 2;
        TRY(certs_make_node(cli, init->certs, init->cluster_id, node->id, hosts, count, ISSUE_P256,
                            CERTS_DAYS));
    }
    return 0;
}

/* A restored cluster keeps the trustees of its backup. */
static size_t count_trustees(const struct init *init)
{
    return init->former == NULL && STATE_VERSION_MAX >= STATE_VERSION_5 ? init_trustees_count(init)
                                                                        : 0;
}

static void print_trustees(struct cli *cli, const struct init *init)
{
    if (count_trustees(init) > 0) {
        output_print(&cli->output, OUTPUT_BOLD,
                     "\nFor sealed and secret polls, start the trustees within a day:\n");
    }
    for (size_t i = 0; i < count_trustees(init); i++) {
        output_print(&cli->output, OUTPUT_PLAIN, "  conclave trustee run %s/%s\n", init->directory,
                     init_trustees_id(&cli->scope, init, i));
    }
}

static void print_next(struct cli *cli, const struct init *init, bool made)
{
    const struct output *output = &cli->output;
    const char *hex = scope_hex(&cli->scope, slice_of(init->cluster_id, sizeof init->cluster_id));
    const char *peers = scope_format(&cli->scope, "%zu", init->node_count);
    output_field(output, "cluster", init->name);
    output_field(output, "id", hex);
    output_field(output, "nodes", peers);
    output_field(output, init->former == NULL ? "chair" : "restored by", init->chair);
    output_field(output, made ? "new key" : "key",
                 cli->key_path[0] == '\0' ? "a recovery code" : cli->key_path);
    output_field(output, "directory", init->directory);
    output_field(output, "certificates", init->tls ? init->certs : "");
    if (output->quiet) {
        return;
    }
    output_print(output, OUTPUT_BOLD, "\nStart the nodes:\n");
    for (size_t i = 0; i < init->node_count; i++) {
        output_print(output, OUTPUT_PLAIN,
                     "  conclaved --config %s/node%llu.ini --bootstrap %s/genesis%s%s\n",
                     init->directory, (unsigned long long)init->nodes[i].id, init->directory,
                     init->former == NULL ? "" : " --restore ",
                     init->former == NULL ? "" : init->backup);
    }
    print_trustees(cli, init);
    output_print(output, OUTPUT_DIM,
                 "With the Debian package, do not run these commands, because a cluster is started "
                 "only once.\nFollow %s instead.\n",
                 init->former == NULL ? "docs/reference/INIT.md"
                                      : "\"Restore\" in docs/operating/BACKUPS.md");
    output_print(output, OUTPUT_BOLD,
                 "\n"
                 "Then check the cluster:\n");
    const char *key_path = cli->key_path[0] == '\0' ? "YOUR_KEY_FILE" : cli->key_path;
    char *key = realpath(key_path, NULL);
    output_print(output, OUTPUT_PLAIN,
                 "  export CONCLAVE_KEY=%s CONCLAVE_ENDPOINTS=", key == NULL ? key_path : key);
    free(key);
    for (size_t i = 0; i < init->node_count; i++) {
        output_print(output, OUTPUT_PLAIN, "%s%s", i == 0 ? "" : ",", init->nodes[i].client);
    }
    if (init->tls) {
        output_print(output, OUTPUT_PLAIN, " CONCLAVE_CA=%s/ca.pem", init->certs);
    }
    output_print(output, OUTPUT_PLAIN, "\n  conclave status\n");
    if (init->tls) {
        output_print(output, OUTPUT_DIM,
                     "\n"
                     "Copy to each node its own two files in %s, and ca.pem. Keep ca.key off the "
                     "nodes: anybody who has it can make certificates for nodes.\n",
                     init->certs);
    }
}

static void print_json(struct cli *cli, const struct init *init)
{
    const char *hex = scope_hex(&cli->scope, slice_of(init->cluster_id, sizeof init->cluster_id));
    json_t *nodes = json_array();
    for (size_t i = 0; i < init->node_count; i++) {
        json_t *node = json_pack("{s:o, s:s, s:s, s:o}", "id",
                                 json_sprintf("%llu", (unsigned long long)init->nodes[i].id),
                                 "peer", init->nodes[i].peer, "client", init->nodes[i].client,
                                 "config",
                                 json_sprintf("%s/node%llu.ini", init->directory,
                                              (unsigned long long)init->nodes[i].id));
        (void)json_array_append_new(nodes, node);
    }
    output_json(&cli->output, init->former == NULL ? "init" : "restored",
                json_pack("{s:s, s:s, s:s, s:s, s:o, s:o}", "cluster", hex, "name", init->name,
                          "chair", init->chair, "key_file", cli->key_path, "genesis",
                          json_sprintf("%s/genesis", init->directory), "nodes", nodes));
}

int init_sign(struct cli *cli, struct init *init)
{
    for (size_t i = 0; i < init->node_count; i++) {
        TRY(make_node_key(cli, init, &init->nodes[i]));
    }
    return sign_genesis(cli, init);
}

int init_write(struct cli *cli, const struct init *init)
{
    if (init->tls) {
        TRY(make_certificates(cli, init));
    }
    for (size_t i = 0; i < init->node_count; i++) {
        TRY(write_configuration(cli, init, i));
    }
    if (count_trustees(init) > 0) {
        TRY(init_trustees_write(cli, init));
    }
    return init_write_genesis(cli, init);
}

void init_print(struct cli *cli, const struct init *init, bool made)
{
    if (cli->output.json) {
        print_json(cli, init);
    } else {
        print_next(cli, init, made);
    }
}

static int make_cluster(struct cli *cli, struct init *init)
{
    bool made = false;
    TRY(parse_options(cli, init));
    TRY(init_make_directory(cli, init));
    TRY(load_chair_key(cli, init, &made));
    TRY(init_sign(cli, init));
    TRY(init_write(cli, init));
    init_print(cli, init, made);
    return 0;
}

static int run_init(struct cli *cli)
{
    struct init init = {0};
    buffer_init(&init.command, LIMIT_FRAME_BYTES);
    int status = make_cluster(cli, &init);
    buffer_close(&init.command);
    return status;
}

static const struct args_option init_options[] = {
    {.name = "name", .argument = "NAME", .help = "The cluster's name, shown to users"},
    {.name = "chair", .argument = "ID", .help = "The member id of the first chair"},
    {.name = "chair-name",
     .argument = "NAME",
     .help = "The name of the first chair, shown to users"},
    INIT_NODE_OPTION,
    INIT_TLS_OPTION,
    INIT_OUT_OPTION,
    INIT_READS_OPTION,
    KEY_PASSPHRASE_OPTION,
    ARGS_END};

static const struct command init_commands[] = {
    {.summary = "Set up a new cluster by hand: write its genesis and the nodes' configuration",
     .usage = "--name NAME --chair ID --node N=PEER,CLIENT... --out DIR [--key FILE]",
     .details = "To set up servers, use `conclave host found`, which also installs and starts the "
                "services. `init` is the way by hand: it only writes files.\n\n"
                "Writes DIR/genesis, the command that founds the cluster, signed with the chair's "
                "key. Makes that key if the file does not exist. For each node N, writes the "
                "configuration DIR/nodeN.ini and the key DIR/nodeN.key, with which the node signs "
                "checkpoints. With --tls, also makes a CA and the nodes' certificates in "
                "DIR/certs. For each node, and at least three, makes a trustee for sealed and "
                "secret polls in DIR/trusteeN, which joins the cluster at its first start. Then "
                "prints how to start the nodes. Needs no running cluster, and overwrites no files.",
     .manual = "A trustee joins only if it is started within a day.",
     .examples = "conclave init --name hive --chair alice --key alice.key --out ./hive \\\n"
                 "  --node 1=127.0.0.1:7101,127.0.0.1:7201 \\\n"
                 "  --node 2=127.0.0.1:7102,127.0.0.1:7202 \\\n"
                 "  --node 3=127.0.0.1:7103,127.0.0.1:7203\n",
     .options = init_options,
     .words_max = 0,
     .run = run_init},
};

const struct command_group cli_group_init = {
    "init", "Write a cluster's files by hand (usually: `host found`)", init_commands, 1};
