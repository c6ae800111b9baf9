/* See readdress.h. */
#include "node/daemon/readdress.h"

#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "common/auth/auth.h"
#include "common/base/logger.h"
#include "node/daemon/checksum_file.h"
#include "node/daemon/mirrored_file.h"
#include "node/daemon/node_file.h"
#include "node/daemon/offline.h"
#include "common/net/endpoint.h"

#define HEADING "conclave-addresses-v1\n"
#define NONE    "-" /* stands for an unknown address */

enum readdress_status {
    READDRESS_DONE = 0,
    READDRESS_FAILED = 1,
    READDRESS_USAGE = 2
};

/* --- The file --- */

static void file_path(char path[MIRRORED_FILE_PATH_BYTES], const char *data_dir)
{
    (void)snprintf(path, MIRRORED_FILE_PATH_BYTES, "%s/addresses", data_dir);
}

/* Reads a word of a line, and skips the space or newline after it. */
static bool read_word(const char **at, char end, char *word, size_t capacity)
{
    size_t size = strcspn(*at, " \n");
    if (size == 0 || size >= capacity || (*at)[size] != end) {
        return false;
    }
    memcpy(word, *at, size);
    word[size] = '\0';
    *at += size + 1;
    return true;
}

static bool read_line(const char **at, struct new_address *node)
{
    char id[24];
    char rest;
    return read_word(at, ' ', id, sizeof id) &&
           sscanf(id, "%" SCNu64 "%c", &node->node_id, &rest) == 1 && node->node_id != 0 &&
           read_word(at, ' ', node->old, sizeof node->old) &&
           read_word(at, ' ', node->peer, sizeof node->peer) &&
           read_word(at, '\n', node->client, sizeof node->client);
}

enum conclave_code new_addresses_read(const char *data_dir, struct new_addresses *addresses,
                                      struct settings_error *error)
{
    ASSERT(data_dir != NULL && addresses != NULL && error != NULL);
    char path[MIRRORED_FILE_PATH_BYTES];
    char text[CHECKSUM_FILE_BYTES_MAX];
    int why = 0;
    memset(addresses, 0, sizeof *addresses);
    file_path(path, data_dir);
    enum conclave_code code = checksum_file_read(path, text, &why);
    if (code == CONCLAVE_NOT_FOUND) {
        return CONCLAVE_OK;
    }
    if (code == CONCLAVE_OK && strncmp(text, HEADING, sizeof HEADING - 1) != 0) {
        code = CONCLAVE_CORRUPT;
    }
    const char *at = text + sizeof HEADING - 1;
    while (code == CONCLAVE_OK && *at != '\0') {
        if (addresses->count == LIMIT_NODES ||
            !read_line(&at, &addresses->nodes[addresses->count++])) {
            code = CONCLAVE_CORRUPT;
        }
    }
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: %s: say the addresses again by conclaved readdress", path,
                           why != 0 ? strerror(why) : conclave_code_text(code));
    }
    return code;
}

enum conclave_code new_addresses_save(const char *data_dir, const struct new_addresses *addresses,
                                      struct settings_error *error)
{
    ASSERT(data_dir != NULL && addresses != NULL && error != NULL);
    char path[MIRRORED_FILE_PATH_BYTES];
    char text[CHECKSUM_FILE_BYTES_MAX];
    int why = 0;
    int used = snprintf(text, sizeof text, HEADING);
    file_path(path, data_dir);
    for (unsigned i = 0; i < addresses->count; i++) {
        const struct new_address *node = &addresses->nodes[i];
        used += snprintf(text + used, sizeof text - (size_t)used, "%" PRIu64 " %s %s %s\n",
                         node->node_id, node->old, node->peer, node->client);
        ASSERT(used > 0 && (size_t)used < sizeof text);
    }
    enum conclave_code code = checksum_file_write(path, slice_of(text, (size_t)used), &why);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: cannot be written: %s", path,
                           why != 0 ? strerror(why) : conclave_code_text(code));
    }
    return code;
}

/* --- Addresses --- */

/* Returns the index of a node in `addresses`, or their count if it is not there. */
static unsigned find(const struct new_addresses *addresses, uint64_t node_id)
{
    unsigned place = 0;
    while (place < addresses->count && addresses->nodes[place].node_id != node_id) {
        place++;
    }
    return place;
}

const struct new_address *new_addresses_find(const struct new_addresses *addresses,
                                             uint64_t node_id)
{
    unsigned place = find(addresses, node_id);
    return place < addresses->count ? &addresses->nodes[place] : NULL;
}

void new_addresses_apply(const struct new_addresses *addresses, struct peers_node *nodes,
                         unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        const struct new_address *moved = new_addresses_find(addresses, nodes[i].node_id);
        if (moved != NULL && strcmp(moved->old, nodes[i].address) == 0) {
            memcpy(nodes[i].address, moved->peer, sizeof nodes[i].address);
        } else if (moved != NULL) {
            memcpy(nodes[i].other, moved->peer, sizeof nodes[i].other);
        }
    }
}

bool new_addresses_learn(struct new_addresses *addresses, uint64_t node_id, const char *address)
{
    unsigned place = find(addresses, node_id);
    if (place == LIMIT_NODES) {
        return false;
    }
    struct new_address *moved = &addresses->nodes[place];
    if (place == addresses->count) {
        *moved = (struct new_address){.node_id = node_id, .old = NONE, .client = NONE};
        addresses->count++;
    }
    if (strcmp(moved->peer, address) == 0) {
        return false;
    }
    (void)snprintf(moved->peer, sizeof moved->peer, "%s", address);
    return true;
}

bool new_addresses_settle(struct new_addresses *addresses, uint64_t self,
                          const struct peers_node *nodes, unsigned count)
{
    bool changed = false;
    for (unsigned i = 0; i < count; i++) {
        unsigned place = find(addresses, nodes[i].node_id);
        struct new_address *moved = &addresses->nodes[place];
        if (place == addresses->count || nodes[i].node_id == self) {
            continue;
        }
        if (strcmp(moved->peer, nodes[i].address) == 0) {
            *moved = addresses->nodes[--addresses->count];
            changed = true;
        } else if (strcmp(moved->old, nodes[i].address) != 0 && strcmp(moved->old, NONE) != 0) {
            memcpy(moved->old, NONE, sizeof NONE);
            changed = true;
        }
    }
    return changed;
}

/* --- The command --- */

static void help(void)
{
    (void)fputs(
        "usage: conclaved readdress NODE ID=PEER,CLIENT ...\n"
        "Sets the addresses of all nodes in a stopped node. Use it if so many nodes have moved "
        "that\n"
        "no majority can connect. NODE is the data directory or the configuration file. PEER and\n"
        "CLIENT are HOST:PORT, for the other nodes and for clients.\n"
        "\n"
        "Run the same command on each node's machine, and start the nodes. Once they have a "
        "leader,\n"
        "a chair, or a holder of the power nodes, records the addresses in the log, and from\n"
        "then on all nodes use those:\n"
        "  conclave cluster address ID --peer PEER --client CLIENT\n"
        "\n"
        "The node itself listens at its new addresses, unless listen_peer and listen_client are "
        "set.\n"
        "Each call replaces the addresses of earlier calls.\n"
        "\n"
        "exit status: 0 done, 1 a disk that failed or is full, 2 wrong usage, no data directory of "
        "a\n"
        "node, or one in use\n",
        stdout);
}

static enum conclave_code copy_address(const char *text, size_t size, char *address,
                                       struct settings_error *error)
{
    struct net_endpoint parsed;
    struct codec_error why;
    if (size > LIMIT_ADDRESS_BYTES) {
        settings_error_set(error, "readdress: an address has at most %u bytes",
                           LIMIT_ADDRESS_BYTES);
        return CONCLAVE_CONFIG;
    }
    memcpy(address, text, size);
    address[size] = '\0';
    if (net_endpoint_parse(address, &parsed, &why) != CONCLAVE_OK) {
        settings_error_set(error, "readdress: %s", why.text);
        return CONCLAVE_CONFIG;
    }
    if (parsed.kind == NET_HOST_AUTO) {
        settings_error_set(error, "readdress: %s: give an IP address or a host name", address);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

/* Returns the node's address in the log, as last stored in the file `seat`. */
static const char *old_address(const struct node_file *node_file, uint64_t node_id)
{
    if (node_id == node_file->ticket.node_id) {
        return node_file->ticket.peer_address;
    }
    for (unsigned i = 0; i < node_file->ticket.node_count; i++) {
        if (node_file->ticket.nodes[i].node_id == node_id) {
            return node_file->ticket.nodes[i].address;
        }
    }
    return NULL;
}

/* Parses an argument such as "2=10.0.0.2:7101,10.0.0.2:7201". */
static enum conclave_code parse_argument(const char *word, const struct node_file *node_file,
                                         struct new_addresses *addresses,
                                         struct settings_error *error)
{
    uint64_t node_id = 0;
    int start = 0;
    const char *comma = strchr(word, ',');
    if (sscanf(word, "%" SCNu64 "=%n", &node_id, &start) != 1 || start == 0 || comma == NULL) {
        settings_error_set(error, "readdress: %s: not of the form ID=PEER,CLIENT", word);
        return CONCLAVE_CONFIG;
    }
    const char *old = old_address(node_file, node_id);
    if (old == NULL || new_addresses_find(addresses, node_id) != NULL) {
        settings_error_set(error, "readdress: %s: %s", word,
                           old == NULL ? "this node knows no such node in the cluster"
                                       : "the node is named twice");
        return CONCLAVE_CONFIG;
    }
    struct new_address *node =
        &addresses->nodes[addresses->count++]; /* has space for every node in the file `seat` */
    node->node_id = node_id;
    (void)snprintf(node->old, sizeof node->old, "%s", old);
    TRY(copy_address(word + start, (size_t)(comma - word - start), node->peer, error));
    const char *client = comma + 1 + strspn(comma + 1, " \t");
    return copy_address(client, strlen(client), node->client, error);
}

static enum conclave_code readdress(const struct offline *offline, char **words, int count,
                                    struct new_addresses *addresses, struct settings_error *error)
{
    struct node_file node_file;
    enum conclave_code code = node_file_read(offline->path, &node_file, error);
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && node_file.ticket.node_count == 0)) {
        settings_error_set(error,
                           "%s: this node knows no others: say where it listens by listen_peer and "
                           "listen_client of its configuration",
                           offline->path);
        return CONCLAVE_CONFIG;
    }
    TRY(code);
    for (int i = 0; i < count; i++) {
        TRY(parse_argument(words[i], &node_file, addresses, error));
    }
    return new_addresses_save(offline->path, addresses, error);
}

int readdress_run(int argc, char **argv)
{
    static const struct option options[] = {{"help", no_argument, NULL, 'h'}, {NULL, 0, NULL, 0}};
    static struct new_addresses addresses;
    struct offline offline;
    struct settings_error error;
    int option = getopt_long(argc, argv, "h", options, NULL);
    if (option == 'h') {
        help();
        return READDRESS_DONE;
    }
    if (option != -1 || argc - optind < 2) {
        (void)fputs(
            "conclaved: readdress: name a node, and addresses; conclaved readdress --help\n",
            stderr);
        return READDRESS_USAGE;
    }
    if (auth_init() != CONCLAVE_OK) {
        return READDRESS_FAILED;
    }
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    enum conclave_code code = offline_open(&offline, argv[optind], &error);
    if (code == CONCLAVE_OK) {
        code = readdress(&offline, argv + optind + 1, argc - optind - 1, &addresses, &error);
        offline_close(&offline);
    }
    if (code != CONCLAVE_OK) {
        (void)fprintf(stderr, "conclaved: %s\n", error.text);
        return code == CONCLAVE_CONFIG || code == CONCLAVE_BUSY ? READDRESS_USAGE
                                                                : READDRESS_FAILED;
    }
    for (unsigned i = 0; i < addresses.count; i++) {
        (void)printf("node %" PRIu64 "  %s, clients %s  (was %s)\n", addresses.nodes[i].node_id,
                     addresses.nodes[i].peer, addresses.nodes[i].client, addresses.nodes[i].old);
    }
    return READDRESS_DONE;
}
