/* See cluster_start.h. */
#include "commands/cluster/cluster_start.h"

#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "client/library/address.h"
#include "commands/cluster/certs_make.h"
#include "commands/cluster/cluster_tokens.h"

/* Prints a word, quoted for the shell if necessary. */
static void print_word(const struct output *output, const char *word)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                "_./:@%+=,-";
    if (word[0] != '\0' && word[strspn(word, plain)] == '\0') {
        output_print(output, OUTPUT_PLAIN, "%s", word);
        return;
    }
    output_print(output, OUTPUT_PLAIN, "'");
    for (; *word != '\0'; word++) {
        if (*word == '\'') {
            output_print(output, OUTPUT_PLAIN, "'\\''");
        } else {
            output_print(output, OUTPUT_PLAIN, "%c", *word);
        }
    }
    output_print(output, OUTPUT_PLAIN, "'");
}

static void print_option(const struct output *output, const char *option, const char *word)
{
    output_print(output, OUTPUT_PLAIN, " --%s ", option);
    print_word(output, word);
}

/* Sets `hosts` to the hosts of the node's peer and client addresses. Returns 1 if both are the
 * same, else 2. */
static size_t parse_hosts(const struct join_ticket *ticket, struct client_address addresses[2],
                          const char *hosts[2])
{
    enum conclave_code code = client_address_parse(&addresses[0], ticket->peer_address);
    if (code == CONCLAVE_OK) {
        code = client_address_parse(&addresses[1], ticket->client_address);
    }
    ASSERT(code == CONCLAVE_OK); /* the cluster has validated them */
    hosts[0] = addresses[0].host;
    hosts[1] = addresses[1].host;
    return strcmp(hosts[0], hosts[1]) == 0 ? 1 : 2;
}

/* Makes the node's certificate unless it exists. If the CA's key is not in `directory`, prints the
 * command that makes the certificate instead. */
static void provide_certificate(struct cli *cli, const struct join_ticket *ticket,
                                const char *directory, const char *certificate)
{
    struct client_address addresses[2];
    const char *hosts[2];
    const struct output *output = &cli->output;
    size_t count = parse_hosts(ticket, addresses, hosts);
    const struct issue_files ca = certs_ca_files(&cli->scope, directory);
    if (access(certificate, F_OK) == 0) {
        return;
    }
    if (access(ca.key, R_OK) == 0 &&
        certs_make_node(cli, directory, ticket->cluster_id, ticket->node_id, hosts, count,
                        ISSUE_P256, CERTS_DAYS) == 0) {
        output_print(output, OUTPUT_PLAIN, "Made the node's certificate: %s\n", certificate);
        return;
    }
    output_print(output, OUTPUT_PLAIN,
                 "First make the node's certificate, in the directory with the CA's key, ca.key:\n"
                 "  conclave certs node %" PRIu64 " --dir .",
                 ticket->node_id);
    for (size_t i = 0; i < count; i++) {
        print_option(output, "host", hosts[i]);
    }
    output_print(output, OUTPUT_PLAIN,
                 "\n"
                 "and copy node%" PRIu64 ".pem and node%" PRIu64 ".key to ",
                 ticket->node_id, ticket->node_id);
    print_word(output, directory);
    output_print(output, OUTPUT_PLAIN, "\n");
}

void cluster_start_print(struct cli *cli, const struct join_ticket *ticket, const char *path)
{
    ASSERT(cli != NULL && ticket != NULL && path != NULL);
    const struct output *output = &cli->output;
    if (output->quiet || output->json) {
        return;
    }
    bool tls = cli->ca != NULL;
    uint8_t ca_hash[AUTH_SHA256_BYTES];
    if (tls && cluster_token_find_ca(cli, ca_hash)) {
        output_print(output, OUTPUT_NOTICE,
                     "Hosts can join this cluster without tickets and certificates: see `conclave "
                     "cluster token`.\n");
    }
    const char *slash = tls ? strrchr(cli->ca, '/') : NULL;
    const char *directory =
        slash == NULL ? "." : scope_copy(&cli->scope, slice_of(cli->ca, (size_t)(slash - cli->ca)));
    const struct issue_files paths = certs_node_files(&cli->scope, directory, ticket->node_id);
    if (tls) {
        provide_certificate(cli, ticket, directory, paths.certificate);
    }
    output_print(output, OUTPUT_PLAIN,
                 "To start the node on this machine:\n"
                 "  conclaved");
    print_option(output, "node-id", scope_number(&cli->scope, ticket->node_id));
    print_option(output, "data-dir", scope_format(&cli->scope, "node%" PRIu64, ticket->node_id));
    print_option(output, "join", path);
    if (tls) {
        output_print(output, OUTPUT_PLAIN, " \\\n   ");
        print_option(output, "tls-ca", cli->ca);
        output_print(output, OUTPUT_PLAIN, " \\\n   ");
        print_option(output, "tls-certificate", paths.certificate);
        output_print(output, OUTPUT_PLAIN, " \\\n   ");
        print_option(output, "tls-key", paths.key);
    }
    output_print(
        output, OUTPUT_PLAIN,
        "\n"
        "To start it on another machine: copy %s there, and change the paths in the command.\n",
        tls ? "these four files" : "the ticket");
}
