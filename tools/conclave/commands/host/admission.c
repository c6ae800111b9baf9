/* See admission.h. */
#include "commands/host/admission.h"

#include <inttypes.h>
#include <sodium.h>
#include <string.h>
#include <unistd.h>

#include "common/auth/join.h"
#include "common/auth/node_author.h"
#include "common/json/convert.h"
#include "common/net/endpoint.h"
#include "commands/host/daemon.h"
#include "commands/host/hosting.h"
#include "commands/host/parts.h"
#include "commands/host/reach.h"
#include "commands/host/restoring.h"
#include "shared/hosts/settings.h"
#include "commands/people/enrol.h"

#define HELLO_MS 10000u

/* The contents of the file `joining`, which has them in hexadecimal. */
struct secrets {
    uint8_t seed[crypto_sign_SEEDBYTES];
    uint8_t ticket_token[JOIN_TOKEN_BYTES];
};

struct admission {
    struct host *host;
    const struct token *token; /* may be NULL */
    uint64_t deadline_ms;
    uint64_t replaces; /* --replace; 0: not given */
    struct secrets secrets;
    struct auth_key key;    /* of the new node */
    struct auth_key signer; /* the key of the lost node or of the token */
    struct join_ticket ticket;
    struct answer credentials;
};

static const char *joining_path(struct cli *cli, const struct host *host)
{
    return host_path(cli, host->places.home, "joining");
}

/* --- Before the cluster is changed --- */

/* Nodes at loopback addresses and nodes at other addresses cannot reach each other. One node of the
 * host's own kind is enough, or any node could block all joins by announcing an address. */
static int check_loopback(struct cli *cli, const struct host *host, struct answer hello)
{
    const char *own = host_public_endpoint(cli, host, HOST_PEER);
    const char *id = NULL, *other = NULL;
    answer_foreach (node, hello, "nodes") {
        id = answer_text(node, "0");
        other = answer_text(node, "1");
        if (host_is_loopback(own) == host_is_loopback(other)) {
            return 0;
        }
    }
    if (id == NULL) {
        return 0;
    }
    if (host_is_loopback(own)) {
        return cli_error(cli, CONCLAVE_USAGE,
                         "give the address at which the others reach this host with --address",
                         "node %s at %s could not reach this host at the loopback address %s", id,
                         other, own);
    }
    return cli_error(cli, CONCLAVE_USAGE,
                     "give that node another address first: repeat `conclave host found` or `join` "
                     "on its host with --address",
                     "node %s has the loopback address %s, so the cluster is for one machine, and "
                     "this host has the address %s",
                     id, other, own);
}

/* Asks in short attempts, so that the user learns why the command waits. */
static int greet(struct cli *cli, struct host *host, uint64_t deadline_ms)
{
    const struct param *params =
        PARAMS(param_bytes("cluster", slice_of(host->cluster, sizeof host->cluster)));
    struct answer hello;
    bool said = false;
    TRY(host_connect(cli, NULL, NULL));
    conclave_set_timeout(cli->client, cli->timeout_ms < HELLO_MS ? cli->timeout_ms : HELLO_MS);
    do {
        hello = cli_ask(cli, "hello", params, .is_quiet = true);
    } while (hello.json == NULL &&
             conclave_code_exit_status(cli->cluster.code) ==
                 conclave_code_exit_status(CONCLAVE_UNREACHABLE) &&
             host_wait(cli, deadline_ms, conclave_last_failure(cli->client)->message, &said));
    if (hello.json == NULL) {
        return cli_failure_hinted(
            cli,
            "start the other nodes, or name one with --endpoint HOST:PORT. If "
            "all have lost their data, use `conclave host found --restore`",
            NULL);
    }
    host->name = host->name == NULL ? answer_text(hello, "name") : host->name;
    host->joins_acme = answer_has(hello, "acme");
    return check_loopback(cli, host, hello);
}

static int make_secrets(struct cli *cli, struct admission *admission)
{
    randombytes_buf(&admission->secrets, sizeof admission->secrets);
    auth_key_from_seed(&admission->key, admission->secrets.seed);
    const char *text =
        scope_hex(&cli->scope, slice_of(&admission->secrets, sizeof admission->secrets));
    return host_write(cli, admission->host, joining_path(cli, admission->host), slice_of_text(text),
                      0600);
}

static bool read_secrets(struct cli *cli, struct admission *admission)
{
    const char *text = host_read(cli, joining_path(cli, admission->host));
    if (text == NULL ||
        !convert_hex_parse(text, (uint8_t *)&admission->secrets, sizeof admission->secrets)) {
        return false;
    }
    auth_key_from_seed(&admission->key, admission->secrets.seed);
    return true;
}

/* --- node.join --- */

/* Submits node.join, and repeats it while the node that it replaces still counts as reachable.
 * Reports no failure, because the caller may have another key to try. */
static enum conclave_code submit(struct cli *cli, const struct admission *admission,
                                 struct answer *reply)
{
    const struct host *host = admission->host;
    struct key_request request = {.member = NODE_AUTHOR};
    uint8_t hash[AUTH_SHA256_BYTES];
    bool said = false;
    TRY(key_request_sign(&request, &admission->key, host->cluster));
    join_token_hash(slice_of(admission->secrets.ticket_token, JOIN_TOKEN_BYTES), hash);
    const struct param *fields =
        PARAMS(param_bytes("key", slice_of(request.key, sizeof request.key)),
               param_bytes("proof", slice_of(request.proof, sizeof request.proof)),
               param_text("peer", host_public_endpoint(cli, host, HOST_PEER)),
               param_text("client", host_public_endpoint(cli, host, HOST_CLIENT)),
               param_bytes("token", slice_of(hash, sizeof hash)),
               param_if(args_given(&cli->args, "standby"), param_text("role", "standby")),
               param_if(admission->replaces != 0, param_number("replaces", admission->replaces)));
    enum conclave_code code = CONCLAVE_OK;
    do {
        code = host_submit(cli, &admission->signer, "node.join", fields, reply);
    } while (
        answer_is(*reply, "reason", "node_reachable") &&
        host_wait(cli, admission->deadline_ms, conclave_last_failure(cli->client)->message, &said));
    return code;
}

static bool load_lost_key(struct cli *cli, struct admission *admission)
{
    char owner[LIMIT_ID_BYTES + 1];
    const struct host *host = admission->host;
    return host->node_id != 0 && auth_key_load(host_path(cli, host->places.node, "node.key"), owner,
                                               &admission->signer) == CONCLAVE_OK;
}

static int refuse(struct cli *cli, const struct host *host, enum conclave_code code,
                  struct answer reply)
{
    if (code == CONCLAVE_NO_MEMORY) {
        return cli_no_memory(cli);
    }
    if (answer_is(reply, "reason", "node_reachable") && host->node_id != 0) {
        return cli_failure_hinted(
            cli,
            scope_format(&cli->scope,
                         "if this machine is a copy of that node's, clear it with `conclave host "
                         "leave %s --delete --force --give-up-polls`, and join with a token",
                         host->name),
            reply.json);
    }
    const char *hint =
        reply.json == NULL ? "a majority of the voting nodes must run. Then repeat the command"
        : code == CONCLAVE_KEY_REVOKED ? "get a new token with `conclave cluster token`"
        : answer_is(reply, "reason", "node_reachable")
            ? "a second node on one machine needs its own --peer-port and --client-port"
            : NULL;
    return cli_failure_hinted(cli, hint, reply.json);
}

/* The lost node's key goes first, because it uses up no token. */
static int ask_to_join(struct cli *cli, struct admission *admission)
{
    struct answer reply = answer_borrow(&cli->scope, NULL);
    TRY(host_connect(cli, NULL, NULL));
    bool has_key = load_lost_key(cli, admission);
    if (!has_key && admission->token == NULL) {
        return cli_usage(cli, "this host has lost its node's key: give a token on standard input");
    }
    enum conclave_code code = has_key ? submit(cli, admission, &reply) : CONCLAVE_KEY_REVOKED;
    bool is_key_refused = code != CONCLAVE_OK && reply.json != NULL &&
                          !answer_is(reply, "reason", "node_reachable");
    if (admission->token != NULL && (!has_key || is_key_refused)) {
        auth_key_from_seed(&admission->signer, admission->token->seed);
        code = submit(cli, admission, &reply);
    }
    int status = 0;
    if (answer_is(reply, "reason", "node_key_taken")) { /* the interrupted node was removed */
        status = make_secrets(cli, admission);
        code = status == 0 ? submit(cli, admission, &reply) : CONCLAVE_OK;
    }
    return code == CONCLAVE_OK ? status : refuse(cli, admission->host, code, reply);
}

/* --- node.credentials --- */

/* Sets admission->credentials, which stay missing if the cluster does not accept the new key. */
static int ask_credentials(struct cli *cli, struct admission *admission)
{
    TRY(host_connect(cli, NODE_AUTHOR, &admission->key));
    admission->credentials = cli_ask(cli, "node.credentials", .is_quiet = true);
    enum conclave_code code = cli->cluster.code;
    bool is_unknown = code == CONCLAVE_UNKNOWN_AUTHOR || code == CONCLAVE_BAD_SIGNATURE ||
                      code == CONCLAVE_KEY_REVOKED;
    return admission->credentials.json != NULL || is_unknown ? 0 : cli_query_failure(cli, code);
}

/* The node that answers may not have applied the join yet. */
static int await_credentials(struct cli *cli, struct admission *admission)
{
    int status;
    do {
        status = ask_credentials(cli, admission);
    } while (status == 0 && admission->credentials.json == NULL &&
             host_wait(cli, admission->deadline_ms, NULL, NULL));
    return status == 0 && admission->credentials.json == NULL ? cli_failure(cli, NULL) : status;
}

/* --- Files --- */

/* Takes the node's id, the other nodes and the settings from the credentials. Leaves out a node
 * with an invalid address, because the addresses go into settings that a shell may read. */
static void read_credentials(struct cli *cli, struct admission *admission)
{
    struct host *host = admission->host;
    struct join_ticket *ticket = &admission->ticket;
    struct builder others = builder_begin(&cli->scope);
    host->node_id = ticket->node_id = answer_u64(admission->credentials, "node");
    answer_foreach (node, admission->credentials, "nodes") {
        if (answer_u64(node, "id") == host->node_id) {
            (void)snprintf(ticket->peer_address, sizeof ticket->peer_address, "%s",
                           answer_text(node, "peer"));
            (void)snprintf(ticket->client_address, sizeof ticket->client_address, "%s",
                           answer_text(node, "client"));
        } else if (ticket->node_count < LIMIT_NODES - 1 &&
                   net_endpoint_is_valid(answer_text(node, "peer")) &&
                   net_endpoint_is_valid(answer_text(node, "client"))) {
            struct join_node *other = &ticket->nodes[ticket->node_count++];
            other->node_id = answer_u64(node, "id");
            (void)snprintf(other->address, sizeof other->address, "%s", answer_text(node, "peer"));
            builder_add_item(&others, ",", answer_text(node, "client"));
        }
    }
    host->endpoints = others.text;
    hosting_learn(cli, host, admission->credentials);
    memcpy(ticket->cluster_id, host->cluster, sizeof ticket->cluster_id);
    memcpy(ticket->token, admission->secrets.ticket_token, sizeof ticket->token);
    ticket->has_token = true;
}

static int write_keys(struct cli *cli, struct admission *admission)
{
    struct host *host = admission->host;
    const char *place = host->places.node;
    const char *path = host_path(cli, place, "node.key");
    enum conclave_code code =
        key_file_replace(path, scope_format(&cli->scope, "node%" PRIu64, host->node_id),
                         &admission->key, slice_of_text(""), &key_file_cost_standard);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "", "%s cannot be written: %s", path, conclave_code_text(code));
    }
    TRY(host_write(cli, host, host_path(cli, place, "ca.key"),
                   slice_of_text(answer_text(admission->credentials, "ca_key")), 0600));
    return host_write(cli, host, host_path(cli, place, "ca.pem"),
                      slice_of_text(answer_text(admission->credentials, "ca")), 0644);
}

static int write_ticket(struct cli *cli, struct admission *admission, const char *path)
{
    struct buffer *text = scope_buffer(&cli->scope, JOIN_TICKET_BYTES);
    if (text == NULL) {
        return cli_no_memory(cli);
    }
    join_ticket_write(text, &admission->ticket);
    return text->status != CONCLAVE_OK
               ? cli_no_memory(cli)
               : host_write(cli, admission->host, path, buffer_slice(text), 0600);
}

static int install(struct cli *cli, struct admission *admission)
{
    struct host *host = admission->host;
    const char *ticket = host_path(cli, host->places.node, "ticket");
    read_credentials(cli, admission);
    host->changed = true;
    TRY(host_parts_check(cli, host));
    TRY(write_keys(cli, admission));
    TRY(write_ticket(cli, admission, ticket));
    TRY(host_parts_write(cli, host));
    TRY(host_daemon_prepare(cli, host, "--join", ticket, NULL));
    TRY(host_remove(cli, ticket));
    TRY(host->finished ? 0 : host_keep_former_backup(cli, host));
    host->finished = true;
    TRY(host_save(cli, host));
    return host_remove(cli, joining_path(cli, host));
}

static int admit(struct cli *cli, struct admission *admission)
{
    struct host *host = admission->host;
    TRY(cli_number(cli, "replace", 1, UINT32_MAX, 0, &admission->replaces));
    TRY(greet(cli, host, admission->deadline_ms));
    TRY(host_create(cli, host));
    TRY(host_save(cli, host));
    if (host->node_id != 0) {
        TRY(host_call(cli, host, host->layout->stop));
    }
    TRY(read_secrets(cli, admission) ? ask_credentials(cli, admission)
                                     : make_secrets(cli, admission));
    if (admission->credentials.json == NULL) {
        TRY(ask_to_join(cli, admission));
        TRY(await_credentials(cli, admission));
    }
    return install(cli, admission);
}

int host_admit(struct cli *cli, struct host *host, const struct token *token, uint64_t deadline_ms)
{
    struct admission admission = {.host = host, .token = token, .deadline_ms = deadline_ms};
    int status = admit(cli, &admission);
    sodium_memzero(&admission, sizeof admission);
    return status;
}
