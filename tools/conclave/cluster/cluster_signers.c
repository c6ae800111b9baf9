/* conclave cluster signers: shows the nodes whose signatures make a checkpoint final, and replaces
 * them if too few are left. See docs/reference/RECORD.md, "Signers". */
#include "cluster/cluster_signers.h"

#include <inttypes.h>

#include "common/auth/auth.h"
#include "common/auth/signers.h"
#include "common/base/state_version.h"
#include "common/codec/writer.h"
#include "frame/session.h"
#include "common/json/convert.h"

const struct args_option cluster_signers_options[] = {
    {.name = "renew",
     .help = "Make the current voters the signers, without the signatures of the former ones"},
    ARGS_END};

static bool is_present(const json_t *node)
{
    return json_is_true(json_array_get(node, 2));
}

/* Formats a node's public key as `conclave key show` does. */
static void key_text(const json_t *node, char text[AUTH_PUBLIC_KEY_TEXT_BYTES])
{
    uint8_t key[AUTH_PUBLIC_KEY_BYTES] = {0};
    if (convert_hex_parse(convert_item_text(node, 1), key, sizeof key)) {
        auth_public_key_text(key, text);
    }
}

static size_t print_nodes(const struct output *output, const json_t *nodes)
{
    struct output_table table;
    size_t present = 0;
    size_t i;
    const json_t *node;
    output_table_init(&table);
    output_table_column(&table, "NODE", OUTPUT_RIGHT);
    output_table_column(&table, "", OUTPUT_LEFT);
    output_table_column(&table, "KEY", OUTPUT_LEFT);
    json_array_foreach(nodes, i, node)
    {
        char key[AUTH_PUBLIC_KEY_TEXT_BYTES] = "";
        bool there = is_present(node);
        key_text(node, key);
        present += there;
        output_table_number(&table, convert_item_u64(node, 0));
        output_table_styled(&table, there ? OUTPUT_PLAIN : OUTPUT_BAD,
                            there ? "signs" : "not in the cluster any more");
        output_table_cell(&table, key);
    }
    output_table_finish(&table, output, "");
    return present;
}

static void print_signers(const struct output *output, const json_t *signers)
{
    uint64_t needed = convert_u64(signers, "needed");
    size_t present = print_nodes(output, json_object_get(signers, "nodes"));
    output_print(output, OUTPUT_DIM,
                 "signer set %" PRIu64 "; a final checkpoint needs %" PRIu64 " signatures\n",
                 convert_u64(signers, "number"), needed);
    if (present < needed) {
        output_print(output, OUTPUT_BAD,
                     "Too few signers are left: checkpoints do not become final, and no receipts "
                     "are issued. A chair must make the current voters the signers:\n"
                     "  conclave cluster signers --renew\n");
    } else if (!convert_bool(signers, "same")) {
        output_print(output, OUTPUT_PLAIN, "The signers are endorsing the next set:\n");
        (void)print_nodes(output, json_object_get(signers, "next"));
    }
}

/* Writes the signer set in the format that the nodes compare. Returns false if the answer is not
 * valid. */
static bool write_nodes(struct buffer *buffer, const json_t *nodes)
{
    bool whole = true;
    size_t i;
    const json_t *node;
    codec_write_array(buffer, (uint32_t)json_array_size(nodes));
    json_array_foreach(nodes, i, node)
    {
        uint8_t key[AUTH_PUBLIC_KEY_BYTES] = {0};
        whole = convert_hex_parse(convert_item_text(node, 1), key, sizeof key) && whole;
        codec_write_array(buffer, 2);
        codec_write_u64(buffer, convert_item_u64(node, 0));
        codec_write_bytes(buffer, slice_of(key, sizeof key));
    }
    return whole;
}

static int check_next(struct cli *cli, const json_t *signers)
{
    size_t i;
    const json_t *node;
    if (convert_bool(signers, "same")) {
        return cli_error(
            cli, CONCLAVE_NOT_SUPPORTED, "",
            "the current voters are the signers already, as far as their keys are known");
    }
    json_array_foreach(json_object_get(signers, "next"), i, node)
    {
        if (!is_present(node)) {
            return cli_error(cli, CONCLAVE_NOT_SUPPORTED,
                             "update conclaved on that node and start it, so that it makes a key; "
                             "then try again",
                             "the node that replaces node %" PRIu64 " has not reported its key yet",
                             convert_item_u64(node, 0));
        }
    }
    return 0;
}

static int renew(struct cli *cli, const json_t *signers)
{
    struct body body;
    json_t *reply;
    uint64_t number = convert_u64(signers, "number") + 1;
    int status = check_next(cli, signers);
    if (status != 0) {
        return status;
    }
    body_init(&body);
    body_u64(&body, "number", number);
    body_key(&body, "nodes");
    if (!write_nodes(&body.pairs, json_object_get(signers, "next"))) {
        body_close(&body);
        return cli_error(cli, CONCLAVE_INTERNAL, NULL, "the node's answer is not understood");
    }
    status = session_submit(cli, SIGNERS_KIND, &body, &reply);
    return status != 0
               ? status
               : session_done(cli, reply, "signer set %" PRIu64 " is in force, by your signature",
                              number);
}

int cluster_run_signers(struct cli *cli)
{
    int status;
    json_t *signers = session_query(cli, "record.signers", NULL, &status);
    if (signers == NULL) {
        return status;
    }
    if (args_given(&cli->args, "renew")) {
        status = convert_u64(signers, "rules") >= STATE_VERSION_4
                     ? renew(cli, signers)
                     : cli_error(cli, CONCLAVE_NOT_SUPPORTED,
                                 "upgrade the state machine first: conclave cluster upgrade",
                                 "changing the signers needs state machine version %u",
                                 STATE_VERSION_4);
    } else if (cli->output.json) {
        output_json(&cli->output, "signers", signers);
        return 0;
    } else {
        print_signers(&cli->output, signers);
    }
    json_decref(signers);
    return status;
}
