/* See cluster_tokens.h. */
#include "commands/cluster/cluster_tokens.h"

#include <inttypes.h>
#include <sodium.h>
#include <string.h>

#include "client/answer/format.h"
#include "common/base/plural.h"
#include "common/json/convert.h"
#include "common/net/endpoint.h"
#include "shared/session/session.h"

#define DEFAULT_MS (24ull * 3600u * 1000u)
#define ID_DIGITS  12u /* a token's id is the start of its public key, in hexadecimal */

int cluster_token_read_terms(struct cli *cli, uint64_t nodes, struct token_terms *terms)
{
    const char *duration = args_text(&cli->args, "for");
    terms->duration_ms = DEFAULT_MS;
    if (duration != NULL &&
        (!format_parse_duration(duration, &terms->duration_ms) || terms->duration_ms == 0 ||
         terms->duration_ms >= LIMIT_NODE_TOKEN_MS)) {
        return cli_usage(cli, "--for %s: not a duration such as 1h or 30d, of at most 3650d",
                         duration);
    }
    return cli_number(cli, "nodes", 1, LIMIT_NODE_TOKEN_NODES, nodes, &terms->nodes);
}

static int submit(struct cli *cli, const struct token_terms *terms, struct token *token,
                  struct token_made *made)
{
    struct auth_key key;
    struct conclave_time time;
    char *text = scope_allocate(&cli->scope, TOKEN_TEXT_BYTES, 1);
    randombytes_buf(token->seed, sizeof token->seed);
    auth_key_from_seed(&key, token->seed);
    memcpy(made->key, key.public_key, sizeof made->key);
    auth_key_wipe(&key);
    if (text == NULL) {
        return cli_no_memory(cli);
    }
    if (token_write(token, text) != CONCLAVE_OK) {
        return cli_error(cli, CONCLAVE_BAD_VALUE, "", "the nodes' addresses do not fit a token");
    }
    conclave_time(cli->client, &time);
    made->text = text;
    made->expires_ms = time.now_ms + terms->duration_ms;
    struct answer reply = cli_submit(
        cli, "node.invite",
        PARAMS(param_bytes("key", slice_of(made->key, sizeof made->key)),
               param_number("nodes", terms->nodes), param_number("expires", made->expires_ms)));
    return reply.json == NULL ? cli->status : 0;
}

int cluster_token_make(struct cli *cli, const struct token_terms *terms, struct token *token,
                       struct token_made *made)
{
    *made = (struct token_made){.text = ""};
    int status = session_cluster_id(cli, token->cluster_id);
    status = status == 0 ? submit(cli, terms, token, made) : status;
    token_wipe(token);
    return status;
}

void cluster_token_print(struct cli *cli, const struct token_made *made, uint64_t nodes,
                         const char *join)
{
    output_print(&cli->output, OUTPUT_BOLD,
                 "This secret token admits " PLURAL_FORMAT " until %s. On each, run:\n",
                 PLURAL(nodes, "host", "hosts"), scope_time(&cli->scope, made->expires_ms));
    output_print(&cli->output, OUTPUT_PLAIN, "  echo %s | %s\n", made->text, join);
}

bool cluster_token_find_ca(struct cli *cli, uint8_t hash[AUTH_SHA256_BYTES])
{
    struct answer status = cli_ask(cli, "status", .is_quiet = true);
    return convert_hex_parse(answer_text(status, "tls.ca_hash"), hash, AUTH_SHA256_BYTES);
}

static const char *id_of(struct cli *cli, const char *key)
{
    return scope_format(&cli->scope, "%.*s", (int)ID_DIGITS, key);
}

int cluster_run_token(struct cli *cli)
{
    struct token_terms terms;
    struct token token = {.address_count = 0};
    struct token_made made;
    TRY(cluster_token_read_terms(cli, 1, &terms));
    struct answer hello = cli_ask(cli, "hello");
    if (hello.json == NULL) {
        return cli->status;
    }
    if (!cluster_token_find_ca(cli, token.ca_hash)) {
        return cli_error(
            cli, CONCLAVE_NOT_SUPPORTED,
            "add the node with `conclave cluster add`, or set [tls] ca_key on all nodes",
            "hosts cannot join by token, because node %s does not have the CA's key",
            answer_text(hello, "node"));
    }
    answer_foreach (node, hello, "nodes") {
        const char *address = answer_text(node, "2");
        if (token.address_count < LIMIT_NODES && net_endpoint_is_valid(address)) {
            (void)snprintf(token.addresses[token.address_count++], sizeof token.addresses[0], "%s",
                           address);
        }
    }
    TRY(cluster_token_make(cli, &terms, &token, &made));
    if (cli->output.json) {
        output_json(&cli->output, "token",
                    json_pack("{s:s, s:s, s:s, s:s}", "token", made.text, "key",
                              scope_hex(&cli->scope, slice_of(made.key, sizeof made.key)), "nodes",
                              scope_number(&cli->scope, terms.nodes), "expires",
                              scope_number(&cli->scope, made.expires_ms)));
    } else if (cli->output.terminal && !cli->output.quiet) {
        cluster_token_print(cli, &made, terms.nodes, "sudo conclave host join");
    } else {
        output_print(&cli->output, OUTPUT_PLAIN, "%s\n", made.text);
    }
    return 0;
}

int cluster_run_tokens(struct cli *cli)
{
    static const char *const headers[] = {"ID", "STATE", "NODES LEFT", "EXPIRES", "MADE BY"};
    struct answer tokens = cli_ask(cli, "node.tokens");
    struct output_table table;
    if (cli_printed(cli, "tokens", tokens)) {
        return cli->status;
    }
    output_table_init(&table);
    for (size_t i = 0; i < sizeof headers / sizeof *headers; i++) {
        output_table_column(&table, headers[i], OUTPUT_LEFT);
    }
    answer_foreach (token, tokens, "items") {
        output_table_cell(&table, id_of(cli, answer_text(token, "key")));
        output_table_cell(&table, answer_is(token, "state", "used_up") ? "used up"
                                  : answer_is(token, "state", "powerless")
                                      ? "its maker lost the power"
                                      : answer_text(token, "state"));
        output_table_cell(&table, answer_text(token, "nodes"));
        output_table_cell(&table, answer_format(token, "{expires:time}"));
        output_table_cell(&table, answer_text(token, "by"));
    }
    output_table_finish(&table, &cli->output, "no tokens");
    return 0;
}

int cluster_run_end_token(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    if (strlen(id) < ID_DIGITS || id[strspn(id, "0123456789abcdef")] != '\0') {
        /* The argument is not repeated, because it may be the secret token itself. */
        return cli_usage(cli, "give the token's id, as `conclave cluster tokens` shows it");
    }
    struct answer tokens = cli_ask(cli, "node.tokens");
    answer_foreach (token, tokens, "items") {
        const char *text = answer_text(token, "key");
        if (strncmp(text, id, strlen(id)) == 0 && convert_hex_parse(text, key, sizeof key)) {
            struct answer reply = cli_submit(cli, "node.uninvite",
                                             PARAMS(param_bytes("key", slice_of(key, sizeof key))));
            return cli_done(
                cli, reply,
                scope_format(&cli->scope, "the token %s admits no more hosts", id_of(cli, text)));
        }
    }
    return tokens.json == NULL
               ? cli->status
               : cli_error(cli, CONCLAVE_NOT_FOUND, "`conclave cluster tokens` lists the tokens",
                           "the cluster has no token %s", id);
}

const struct args_option cluster_token_options[] = {
    {.name = "nodes", .argument = "N", .help = "How many hosts it admits (default 1)"},
    {.name = "for", .argument = "DURATION", .help = "How long it is valid (default 24h)"},
    ARGS_END};
