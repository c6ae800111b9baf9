/* conclave backup inspect: summarises the contents of a backup. Verifies only the checksum. */
#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "common/json/convert.h"
#include "proof/backup/backup_source.h"
#include "common/base/plural.h"
#include "common/base/temporary_file.h"
#include "commands/cluster/backup.h"
#include "commands/cluster/backup_count.h"

struct inspect {
    struct cli *cli;
    const char *path;
    struct backup_source source;
    struct backup_counts counts;
    bool intact;
};

static void print_json(const struct inspect *inspect)
{
    const struct backup_counts *counts = &inspect->counts;
    json_t *kinds = json_object();
    for (size_t i = 0; i < counts->kind_count; i++) {
        const struct backup_kind *kind = &counts->kinds[i];
        (void)json_object_set_new(kinds, kind->name,
                                  json_pack("{s:o, s:o}", "accepted",
                                            convert_number(kind->accepted), "refused",
                                            convert_number(kind->refused)));
    }
    json_t *object = json_pack(
        "{s:s, s:o, s:b, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, "
        "s:o, s:o, s:o}",
        "file", inspect->path, "size", convert_number(inspect->source.size_bytes), "intact",
        inspect->intact, "head", counts->head == NULL ? json_null() : json_incref(counts->head),
        "entries", convert_number(counts->entries), "decided", convert_number(counts->commands),
        "refused", convert_number(counts->refused), "copies", convert_number(counts->copies),
        "leaves", convert_number(counts->leaves), "covered", convert_number(counts->signed_leaves),
        "ballots", convert_number(counts->ballots), "revotes", convert_number(counts->revotes),
        "vetoes", convert_number(counts->vetoes), "imported", convert_number(counts->imported),
        "members", convert_number(counts->members), "revoked", convert_number(counts->revoked),
        "polls",
        json_pack("{s:o, s:o}", "open", convert_number(counts->polls - counts->closed), "closed",
                  convert_number(counts->closed)),
        "commands", kinds);
    (void)json_object_set_new(object, "decisions", convert_number(counts->decisions));
    if (counts->hidden > 0) {
        (void)json_object_set_new(object, "hidden", convert_number(counts->hidden));
    }
    if (inspect->source.parts > 0) {
        (void)json_object_set_new(object, "parts", convert_number(inspect->source.parts));
    }
    output_json(&inspect->cli->output, "inspected", object);
}

static void print_field(const struct inspect *inspect, const char *name, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

static void print_field(const struct inspect *inspect, const char *name, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *text = scope_vformat(&inspect->cli->scope, format, arguments);
    va_end(arguments);
    output_field(&inspect->cli->output, name, text);
}

static void print_kinds(const struct inspect *inspect)
{
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "COMMANDS", OUTPUT_LEFT);
    output_table_column(&table, "ACCEPTED", OUTPUT_RIGHT);
    output_table_column(&table, "REFUSED", OUTPUT_RIGHT);
    for (size_t i = 0; i < inspect->counts.kind_count; i++) {
        const struct backup_kind *kind = &inspect->counts.kinds[i];
        output_table_cell(&table, kind->name);
        output_table_number(&table, kind->accepted);
        output_table_number(&table, kind->refused);
    }
    output_table_finish(&table, &inspect->cli->output, "no commands");
}

static void print_text(const struct inspect *inspect)
{
    const struct backup_counts *counts = &inspect->counts;
    struct answer head = answer_borrow(&inspect->cli->scope, counts->head);
    const char *time = scope_time(head.scope, answer_u64(head, "time"));
    const char *taken = scope_time(head.scope, answer_u64(head, "taken"));
    print_field(inspect, "file", "%s, %" PRIu64 " bytes", inspect->path,
                inspect->source.size_bytes);
    if (inspect->source.parts > 0) {
        print_field(inspect, "parts", "%u, up to " BACKUP_PART_NAME, inspect->source.parts,
                    inspect->source.parts);
    }
    print_field(inspect, "checksum", "%s", inspect->intact ? "good" : "DAMAGED");
    print_field(inspect, "cluster", "%s", answer_format(head, "{name} ({cluster})"));
    print_field(inspect, "up to", "entry %s, at %s", answer_text(head, "to"), time);
    print_field(inspect, "taken", "%s, from node %s", taken,
                answer_format(head, answer_is(head, "node", "") ? "?{from_state}"
                                                                : "{node} ({from_state})"));
    print_field(inspect, "digest", "%s", answer_text(head, "digest"));
    print_field(inspect, "tree", PLURAL_FORMAT ", %" PRIu64 " covered by a checkpoint",
                PLURAL(counts->leaves, "leaf", "leaves"),
                counts->signed_leaves < counts->leaves ? counts->signed_leaves : counts->leaves);
    print_field(inspect, "commands",
                "%" PRIu64 " in " PLURAL_FORMAT ", %" PRIu64 " refused, %" PRIu64 " sent again",
                counts->commands, PLURAL(counts->entries, "entry", "entries"), counts->refused,
                counts->copies);
    print_field(
        inspect, "ballots",
        "%" PRIu64 ", of them " PLURAL_FORMAT ", %" PRIu64 " imported%s; " PLURAL_FORMAT,
        counts->ballots, PLURAL(counts->revotes, "revote", "revotes"), counts->imported,
        counts->hidden == 0
            ? ""
            : scope_format(&inspect->cli->scope, ", %" PRIu64 " sealed or secret", counts->hidden),
        PLURAL(counts->vetoes, "explicit veto", "explicit vetoes"));
    print_field(inspect, "members", "%" PRIu64 " admitted, %" PRIu64 " revoked", counts->members,
                counts->revoked);
    print_field(inspect, "polls", "%" PRIu64 " open, %" PRIu64 " closed, " PLURAL_FORMAT,
                counts->polls - counts->closed, counts->closed,
                PLURAL(counts->decisions, "decision", "decisions"));
    output_print(&inspect->cli->output, OUTPUT_PLAIN, "\n");
    print_kinds(inspect);
}

/* Counts the commands in the backup, up to the first damaged line. */
static int count(struct inspect *inspect)
{
    struct cli *cli = inspect->cli;
    struct backup_source *source = &inspect->source;
    enum conclave_code code = backup_source_open(source, inspect->path);
    if (code != CONCLAVE_OK) {
        return inspect->intact
                   ? cli_error(cli, code, "", "%s: %s", inspect->path, source->error.text)
                   : backup_check(cli, inspect->path);
    }
    int status = 0;
    int error = backup_count(source->file, &inspect->counts);
    if (error != 0 && !ferror(source->file)) {
        status = cli_error(cli, CONCLAVE_IO, "name another directory in TMPDIR",
                           "cannot count with a temporary file in %s: %s",
                           temporary_file_directory(), strerror(error));
    } else if (error != 0 && inspect->intact) {
        errno = error;
        status = cli_error(cli, CONCLAVE_IO, "", "%s cannot be read: %s", inspect->path,
                           backup_source_failure(source));
    } else if (inspect->counts.refused_line != 0 && inspect->intact) {
        status = cli_error(cli, CONCLAVE_NOT_PROVEN, "", "%s:%llu: %s", inspect->path,
                           (unsigned long long)inspect->counts.refused_line,
                           inspect->counts.refusal);
    }
    (void)fclose(source->file);
    return status;
}

int backup_run_inspect(struct cli *cli)
{
    struct inspect *inspect = scope_allocate(&cli->scope, 1, sizeof *inspect);
    struct codec_error error = {.text = ""};
    if (inspect == NULL) {
        return cli_no_memory(cli);
    }
    inspect->cli = cli;
    inspect->path = args_word(&cli->args, 0);
    enum conclave_code code = backup_source_check(inspect->path, NULL, &error);
    inspect->intact = code == CONCLAVE_OK;
    int status = inspect->intact || code == CONCLAVE_NOT_PROVEN ? count(inspect)
                                                                : backup_check(cli, inspect->path);
    if (status == 0 && cli->output.json) {
        print_json(inspect);
    } else if (status == 0 && !cli->output.quiet) {
        print_text(inspect);
    }
    if (status == 0 && !inspect->intact) {
        status = backup_check(cli, inspect->path);
    }
    json_decref(inspect->counts.head);
    return status;
}
