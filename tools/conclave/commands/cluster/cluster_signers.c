/* conclave cluster signers: shows the nodes whose signatures make a checkpoint final, and replaces
 * them if too few are left. See docs/reference/RECORD.md, "Signers". */
#include "commands/cluster/cluster_signers.h"

#include <inttypes.h>

#include "common/auth/auth.h"
#include "common/auth/signers.h"
#include "common/codec/writer.h"
#include "shared/session/session.h"
#include "shared/keys/key.h"
#include "common/json/convert.h"

const struct args_option cluster_signers_options[] = {
    {.name = "renew",
     .help =
         "Make the current voting nodes the signers, without the signatures of the former ones"},
    ARGS_END};

static size_t print_nodes(const struct output *output, struct answer nodes)
{
    struct output_table table;
    size_t present = 0;
    output_table_init(&table);
    output_table_column(&table, "NODE", OUTPUT_RIGHT);
    output_table_column(&table, "", OUTPUT_LEFT);
    output_table_column(&table, "KEY", OUTPUT_LEFT);
    answer_foreach (node, nodes, "") {
        uint8_t key[AUTH_PUBLIC_KEY_BYTES];
        bool there = answer_has(node, "2");
        bool has_key = convert_hex_parse(answer_text(node, "1"), key, sizeof key);
        present += there;
        output_table_number(&table, answer_u64(node, "0"));
        output_table_styled(&table, there ? OUTPUT_PLAIN : OUTPUT_BAD,
                            there ? "signs" : "not in the cluster any more");
        output_table_cell(&table, has_key ? key_public_text(node.scope, key) : "");
    }
    output_table_finish(&table, output, "");
    return present;
}

static void print_signers(const struct output *output, struct answer signers)
{
    uint64_t needed = answer_u64(signers, "needed");
    size_t present = print_nodes(output, answer_at(signers, "nodes"));
    output_print(output, OUTPUT_DIM,
                 "signer set %" PRIu64 "; a final checkpoint needs %" PRIu64 " signatures\n",
                 answer_u64(signers, "number"), needed);
    if (present < needed) {
        output_print(output, OUTPUT_BAD,
                     "Too few signers are left: checkpoints do not become final, and no receipts "
                     "are issued. A chair, or a holder of the power nodes, must make the current "
                     "voting nodes the signers:\n"
                     "  conclave cluster signers --renew\n");
    } else if (!answer_has(signers, "same")) {
        output_print(output, OUTPUT_PLAIN, "The signers are endorsing the next set:\n");
        (void)print_nodes(output, answer_at(signers, "next"));
    }
}

/* Writes the signer set in the format that the nodes compare. Returns false if the answer is not
 * valid. */
static bool write_nodes(struct buffer *buffer, struct answer nodes)
{
    bool whole = true;
    codec_write_array(buffer, (uint32_t)answer_count(nodes, ""));
    answer_foreach (node, nodes, "") {
        uint8_t key[AUTH_PUBLIC_KEY_BYTES] = {0};
        whole = convert_hex_parse(answer_text(node, "1"), key, sizeof key) && whole;
        codec_write_array(buffer, 2);
        codec_write_u64(buffer, answer_u64(node, "0"));
        codec_write_bytes(buffer, slice_of(key, sizeof key));
    }
    return whole;
}

static int check_next(struct cli *cli, struct answer signers)
{
    if (answer_has(signers, "same")) {
        return cli_error(
            cli, CONCLAVE_NOT_SUPPORTED, "",
            "the current voting nodes are the signers already, as far as their keys are known");
    }
    answer_foreach (node, signers, "next") {
        if (!answer_has(node, "2")) {
            return cli_error(cli, CONCLAVE_NOT_SUPPORTED,
                             "update conclaved on that node and start it, so that it makes a key; "
                             "then try again",
                             "the node that replaces node %" PRIu64 " has not reported its key yet",
                             answer_u64(node, "0"));
        }
    }
    return 0;
}

static int renew(struct cli *cli, struct answer signers)
{
    struct body body;
    uint64_t number = answer_u64(signers, "number") + 1;
    TRY(check_next(cli, signers));
    body_init(&body);
    body_u64(&body, "number", number);
    body_key(&body, "nodes");
    if (!write_nodes(&body.pairs, answer_at(signers, "next"))) {
        body_close(&body);
        return cli_error(cli, CONCLAVE_INTERNAL, NULL, "the node's answer is not understood");
    }
    struct answer reply = cli_submit(cli, SIGNERS_KIND, PARAMS(param_body(&body)));
    body_close(&body);
    return cli_done(
        cli, reply,
        scope_format(
            &cli->scope,
            "signer set %" PRIu64
            " is in force, by your signature. Members and backups now need CONCLAVE_CHAIR_KEY=%s",
            number, key_public_text(&cli->scope, cli->key.public_key)));
}

int cluster_run_signers(struct cli *cli)
{
    struct answer signers = cli_ask(cli, "record.signers");
    if (signers.json == NULL) {
        return cli->status;
    }
    if (args_given(&cli->args, "renew")) {
        return renew(cli, signers);
    }
    if (!cli_printed(cli, "signers", signers)) {
        print_signers(&cli->output, signers);
    }
    return 0;
}
