/* conclave verify: verifies receipts and exports without a server. */
#include <string.h>

#include "shell/frame/cli.h"
#include "shared/receipts/anchor_file.h"
#include "shared/receipts/tlog_ask.h"
#include "commands/proof/verify_export.h"
#include "commands/proof/verify_receipt.h"

static int run_verify(struct cli *cli)
{
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    bool given;
    const char *path = args_text(&cli->args, "export");
    if (path == NULL && cli->args.word_count == 0) {
        return cli_usage(cli, "name the receipts to verify, or an export with --export FILE");
    }
    if (path != NULL && args_given(&cli->args, "anchor")) {
        return cli_usage(cli, "with --export, give the anchor as a RECEIPT");
    }
    TRY(tlog_named_cluster(cli, cluster_id, &given));
    const struct verify_wish wish = {.path = path, .cluster_id = given ? cluster_id : NULL};
    return path != NULL ? verify_export(cli, &wish)
                        : verify_receipts(cli, given ? cluster_id : NULL);
}

static const struct args_option verify_options[] = {
    {.name = "export",
     .argument = "FILE",
     .help = "Verify a whole log, written by `conclave export` or `conclave backup save`"},
    {.name = "cluster",
     .argument = "ID",
     .help = "The id of the expected cluster, 32 hex digits (CONCLAVE_CLUSTER; default: the id in "
             "the export)"},
    {.name = "offline", .help = "Do not ask whether the present log still has the receipts"},
    ANCHOR_FILE_OPTION,
    {.name = "public-key",
     .argument = "KEY",
     .help = "The author's public key, as printed by `conclave key show`, or a key file: also "
             "checks the author's signature in the receipts"},
    {.name = "chair-key",
     .argument = "KEY",
     .help = "The public key of the member who appointed the signers (`conclave cluster signers "
             "--renew`), unless that was the first chair and there is no earlier anchor"},
    ARGS_END};

static const struct command verify_commands[] = {
    {.summary = "Verify receipts, or an exported log, without a server",
     .usage =
         "RECEIPT... [--cluster ID] [--public-key KEY] | --export FILE [RECEIPT...] [--cluster ID]",
     .details =
         "RECEIPT: checks that a majority of the cluster's nodes has signed the checkpoint in the "
         "receipt, that the command is in the signed tree, and that nothing was changed. Then "
         "shows what the receipt proves. You only need to trust the cluster's id. If you are "
         "logged in or name endpoints, and the cluster answers, its present log must have the "
         "command too.\n\n"
         "--export: checks every command's signature with the key that its author had at that "
         "time, decides every command again, recounts every poll, and compares the results with "
         "the published decisions. The tree over all commands must have the root that the nodes "
         "have signed, and must agree with the given receipts. If something is wrong, the message "
         "names the first fault and its place in the log. It uses all processors, and temporary "
         "files in TMPDIR (default /var/tmp), of up to three times the size of the export. Exit "
         "status: 0 "
         "if everything is proven, "
         "up to the time shown; 1 if something is wrong; 2 for wrong usage; 3 if a file does not "
         "exist; 8 if nothing is wrong, but a majority of the nodes has not signed all of the log; "
         "9 if signatures, decisions and roots are proven, but the auditor's second opinion on "
         "rights, steps or counts differs, or trustees have signed a false result. "
         "With several receipts, the first one that is not proven determines the exit status.",
     .manual = "Under a constitution, --export also checks that the rules were kept, and lists "
               "the decisions of each version. It derives all readable fields from the signed "
               "bytes again, and compares them.",
     .examples =
         "conclave verify ~/.local/share/conclave/receipts/*/lunch.bob.*.tlog-proof\n"
         "conclave verify lunch.bob.17-0.tlog-proof --public-key bob.key "
         "--cluster 59a7b4e3562e6d723599209c00ddf91e\n"
         "conclave export --out hive.jsonl\n"
         "conclave verify --export hive.jsonl\n"
         "conclave verify --export hive.jsonl ~/.local/share/conclave/receipts/*/*.tlog-proof\n"
         "conclave verify --export hive.jsonl --cluster 59a7b4e3562e6d723599209c00ddf91e\n",
     .options = verify_options,
     .words_max = CLI_WORDS_ANY,
     .run = run_verify},
};

const struct command_group cli_group_verify = {
    "verify", "Verify receipts or an exported log without a server", verify_commands,
    COUNT_OF(verify_commands)};
