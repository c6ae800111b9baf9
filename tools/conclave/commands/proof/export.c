/* conclave export: writes the whole log for archives and other programs.
 *
 * JSON has one object a line, in this order:
 *
 *   conclave.export.v1      the cluster's id and name, and the first index
 *   conclave.checkpoint.v1  the newest final checkpoint, if there is one and the log is whole
 *   conclave.entry.v1       each log entry as in `log --json`, and the signed bytes in base64url
 *   conclave.decision.v1    each decision of these entries, as in `decision show --json`
 *   conclave.end.v1         the number of entries; a file without this line was cut off
 *
 * `verify --export` reads this format. MessagePack has only the entries, as in the answers of
 * log.read (docs/reference/PROTOCOL.md, "entry"), one value after the other.
 */
#include <inttypes.h>
#include <string.h>

#include "common/base/plural.h"
#include "shell/frame/cli.h"
#include "commands/proof/belenios/export_poll.h"
#include "commands/proof/export_decisions.h"

/* Writes the first line, and flushes it. */
static int write_head(struct export *export)
{
    struct answer cluster = cli_ask(export->cli, "cluster.get");
    if (cluster.json == NULL) {
        return export->cli->status;
    }
    TRY(export_line(export, "export",
                    json_pack("{s:s, s:s, s:o}", "cluster", answer_text(cluster, "cluster"), "name",
                              answer_text(cluster, "name"), "from",
                              json_sprintf("%" PRIu64, export->from))));
    return export_flush(export);
}

static int write_checkpoint(struct export *export)
{
    const struct output *output = &export->cli->output;
    bool asked = export->to != UINT64_MAX;
    TRY(export_until_covered(export));
    if (!asked && !export->covered && !output->quiet && !output->json) {
        fprintf(output->error, "conclave: no checkpoint covered the last entries in time: "
                               "they have no signatures of the nodes\n");
    }
    return 0;
}

static int write_all(struct export *export)
{
    TRY(session_connect(export->cli));
    if (export->msgpack) {
        return export_entries(export);
    }
    TRY(write_head(export));
    if (export->first == 1) {
        TRY(write_checkpoint(export));
    }
    TRY(export_entries(export));
    TRY(export_decisions(export));
    TRY(export_line(export, "end", export_counts(export)));
    return export_flush(export);
}

static void print_exported(const struct export *export, const char *path)
{
    const struct output *output = &export->cli->output;
    if (output->json) {
        output_json(output, "exported",
                    json_pack("{s:s, s:o, s:o, s:b}", "file", path, "entries",
                              json_sprintf("%" PRIu64, export->entries), "commands",
                              json_sprintf("%" PRIu64, export->commands), "covered",
                              export->covered));
    } else if (!output->quiet) {
        output_print(output, OUTPUT_PLAIN,
                     "exported " PLURAL_FORMAT " with " PLURAL_FORMAT " to %s\n",
                     PLURAL(export->entries, "entry", "entries"),
                     PLURAL(export->commands, "command", "commands"), path);
    }
}

/* Writes the entries `from` to `to` to a file, or to standard output if `path` is NULL. */
static int export_range(struct cli *cli, const char *path, uint64_t from, uint64_t to, bool msgpack)
{
    struct out_stream out = {.whole = {.fd = -1}};
    struct export export;
    int status = path == NULL ? 0 : out_stream_open(cli, &out, path, 0666);
    export_open(&export, cli, path == NULL ? NULL : &out, from, to, from == 1 && to == UINT64_MAX);
    export.msgpack = msgpack;
    if (status == 0) {
        status = write_all(&export);
    }
    if (status == 0 && path != NULL) {
        status = out_stream_commit(cli, &out, WHOLE_FILE_REPLACE);
    }
    if (status == 0 && path != NULL) {
        print_exported(&export, path);
    }
    export_close(&export);
    out_stream_close(&out);
    return status;
}

static int run_export_poll(struct cli *cli)
{
    static const char *const excluded[] = {"format", "out", "from", "to"};
    for (size_t i = 0; i < sizeof excluded / sizeof excluded[0]; i++) {
        if (args_given(&cli->args, excluded[i])) {
            return cli_usage(cli, "--belenios and --%s exclude each other", excluded[i]);
        }
    }
    const char *directory = args_word(&cli->args, 0);
    return directory == NULL
               ? cli_usage(cli, "--belenios needs a directory after the poll")
               : belenios_export_poll(cli, args_text(&cli->args, "belenios"), directory);
}

static int run_export(struct cli *cli)
{
    if (args_given(&cli->args, "belenios")) {
        return run_export_poll(cli);
    }
    if (args_word(&cli->args, 0) != NULL) {
        return cli_usage(cli, "a file is named with --out, and only --belenios takes a directory");
    }
    uint64_t from;
    uint64_t to;
    const char *format = args_text(&cli->args, "format");
    const char *path = args_text(&cli->args, "out");
    if (format != NULL && strcmp(format, "json") != 0 && strcmp(format, "msgpack") != 0) {
        return cli_usage(cli, "--format %s: not json or msgpack", format);
    }
    bool msgpack = format != NULL && strcmp(format, "msgpack") == 0;
    TRY(cli_number(cli, "from", 1, UINT64_MAX, 1, &from));
    TRY(cli_number(cli, "to", 1, UINT64_MAX, UINT64_MAX, &to));
    if (from > to) {
        return cli_usage(cli, "--from %" PRIu64 " comes after --to %" PRIu64, from, to);
    }
    if (path == NULL && msgpack && cli->output.terminal) {
        return cli_usage(
            cli,
            "MessagePack is binary and cannot be shown on a terminal: use --out FILE or a pipe");
    }
    return export_range(cli, path, from, to, msgpack);
}

static const struct args_option export_options[] = {
    {.name = "format", .argument = "FORMAT", .help = "json (lines, the default) or msgpack"},
    {.name = "out", .argument = "FILE", .help = "Write to this file (default: standard output)"},
    {.name = "from", .argument = "INDEX", .help = "The first entry (default: 1)"},
    {.name = "to",
     .argument = "INDEX",
     .help = "The last entry, whether or not the nodes have signed it (default: the last signed "
             "entry)"},
    {.name = "belenios",
     .argument = "POLL",
     .help = "Instead, write this secret poll into DIR, as an archive for belenios-tool"},
    ARGS_END};

static const struct command export_commands[] = {
    {.summary = "Write the whole log as JSON lines or MessagePack",
     .usage =
         "[--format json|msgpack] [--out FILE] [--from INDEX] [--to INDEX] | --belenios POLL DIR",
     .details =
         "JSON has one object a line: conclave.export.v1 with the cluster's id, the newest "
         "checkpoint signed by a majority of the nodes, conclave.entry.v1 for each log "
         "entry, the decisions, and conclave.end.v1 with the number of entries. An entry "
         "has each command as signed bytes (base64url) and as readable JSON. The export "
         "ends with the last entry that a majority has signed. The command waits up to 5 "
         "seconds for a checkpoint that covers all current entries. If none comes in time, "
         "or with --to, the export may have entries without signatures, and `conclave "
         "verify` reports them. MessagePack has only the entries, as in the answers of "
         "log.read. A file gets its name only when it is complete. An interrupted export "
         "leaves no file, and an existing one stays.\n\n"
         "With --belenios, an independent program can check the key, the ballots, the "
         "shuffles and the count of a decided secret poll. Use tools/check-belenios DIR from "
         "Conclave's sources, because `belenios-tool election verify` alone can miss an "
         "invalid ballot. The archive leaves out replaced and void ballots. It does not "
         "prove who voted: `conclave verify` does.",
     .examples = "conclave export --out hive.jsonl\n"
                 "conclave export | jq -r 'select(.commands) | .commands[].kind' | sort | uniq -c\n"
                 "conclave export --format msgpack --out hive.msgpack\n"
                 "conclave export --belenios board-2026 board-archive\n",
     .words_max = 1,
     .options = export_options,
     .run = run_export},
};

const struct command_group cli_group_export = {"export", "Write the whole log to a file",
                                               export_commands, 1};
