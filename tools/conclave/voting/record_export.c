/* Queries decisions and writes their records. See record.h. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/portable.h"
#include "common/base/whole_file.h"
#include "files/kept_file.h"
#include "proposals/task_print.h"
#include "voting/record.h"

#define BALLOTS_SHOWN 50u

struct records {
    struct cli *cli;
    const char *directory;
    uint64_t index;      /* log index of the first answer of an export */
    struct answer tasks; /* the tasks of all decisions, loaded once for an export (task_list_all) */
    /* The decisions of a poll come one after another, so its ballots are cached until the next
     * poll. */
    struct scope poll_scope;
    const char *poll; /* id of the poll whose ballots are cached; NULL: none yet */
    struct answer ballots;
    struct answer roll_groups; /* of the same poll, in an export */
    struct buffer markdown, existing;
    uint64_t written, unchanged;
};

static void records_open(struct records *records, struct cli *cli)
{
    *records = (struct records){
        .cli = cli, .directory = args_word(&cli->args, 0), .poll_scope = {.parent = &cli->scope}};
    buffer_init(&records->markdown, RECORD_BYTES);
    buffer_init(&records->existing, RECORD_BYTES);
}

static void records_close(struct records *records)
{
    scope_clear(&records->poll_scope);
    buffer_close(&records->markdown);
    buffer_close(&records->existing);
}

/* --- Queries --- */

/* Loads the first ballots of the poll. Returns 0 or the exit status. */
static int load_ballots(struct records *records, const char *poll)
{
    struct scope *scope = &records->poll_scope;
    if (records->poll == NULL || strcmp(records->poll, poll) != 0) {
        scope_clear(scope);
        records->roll_groups = answer_borrow(scope, NULL);
        records->poll = scope_copy(scope, slice_of_text(poll));
        records->ballots =
            cli_ask(records->cli, "ballot.list",
                    PARAMS(param_text("poll", poll), param_number("limit", BALLOTS_SHOWN)),
                    .scope = scope, .since_index = records->index);
    }
    return records->ballots.json == NULL ? records->cli->status : 0;
}

/* Adds who could vote to a decision of a list, because only decision.get has that. Call this after
 * load_ballots. Returns 0 or the exit status. */
static int add_roll_groups(struct records *records, struct answer decision)
{
    if (records->roll_groups.json == NULL) {
        struct answer whole =
            cli_ask(records->cli, "decision.get",
                    PARAMS(param_text("poll", answer_text(decision, "poll")),
                           param_text("question", answer_text(decision, "question"))),
                    .scope = &records->poll_scope, .since_index = records->index);
        if (whole.json == NULL) {
            return records->cli->status;
        }
        records->roll_groups = answer_at(whole, "roll_groups"); /* earlier releases lack it */
    }
    return records->roll_groups.json == NULL ||
                   json_object_set(decision.json, "roll_groups", records->roll_groups.json) == 0
               ? 0
               : cli_no_memory(records->cli);
}

/* Writes the record of a decision to records->markdown. Returns 0 or the exit status. */
static int make_record(struct records *records, struct answer decision)
{
    struct cli *cli = records->cli;
    const char *proposal = answer_text(decision, "tally.proposal");
    int status = load_ballots(records, answer_text(decision, "poll"));
    if (status == 0 && !answer_has(decision, "roll_groups")) {
        status = add_roll_groups(records, decision);
    }
    if (status != 0) {
        return status;
    }
    struct record record = {.decision = decision,
                            .ballots = answer_borrow(decision.scope, records->ballots.json)};
    if (proposal[0] != '\0') {
        record.proposal = cli_ask(
            cli, "proposal.get",
            PARAMS(param_text("id", proposal),
                   param_number("revision", answer_u64(decision, "tally.proposal_revision"))),
            .scope = decision.scope, .since_index = records->index);
        if (record.proposal.json == NULL) {
            return cli->status;
        }
    }
    if (records->tasks.json != NULL) {
        task_add_listed(records->tasks, decision);
    } else if (!task_add_to_decision(cli, decision)) {
        return cli_failure(cli, NULL);
    }
    buffer_clear(&records->markdown);
    enum conclave_code code = record_write(&record, &records->markdown);
    return code == CONCLAVE_OK ? 0
                               : cli_error(cli, code, "", "cannot write the record of %s",
                                           answer_text(decision, "id"));
}

int record_show(struct cli *cli, struct answer decision)
{
    struct records records;
    records_open(&records, cli);
    int status = make_record(&records, decision);
    if (status == 0) {
        (void)fwrite(records.markdown.data, 1, records.markdown.size, cli->output.file);
    }
    records_close(&records);
    return status;
}

/* --- Files --- */

/* Syncs all files that were written. Returns false on failure, with errno set. */
static bool sync_directory(const char *path)
{
    int directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0) {
        return false;
    }
    bool synced = portable_sync_files(directory);
    int cause = errno;
    (void)close(directory);
    errno = cause;
    return synced;
}

/* Returns whether the existing file is a record of this decision: its first two lines, "---" and
 * "decision: ID", are the same. A power failure may have left it empty. */
static bool is_own_file(const struct records *records)
{
    const struct buffer *text = &records->markdown;
    const uint8_t *end = memchr(text->data + 4, '\n', text->size - 4);
    size_t size = (size_t)(end - text->data) + 1;
    struct slice existing = buffer_slice(&records->existing);
    return existing.size == 0 ||
           (existing.size >= size && memcmp(existing.data, text->data, size) == 0);
}

/* Writes records->markdown to the record's file, unless the file already has this content. */
static int keep_record(struct records *records, struct scope *scope, const char *decision)
{
    struct buffer *existing = &records->existing;
    const char *name = record_name(scope, decision);
    const char *path = scope_format(scope, "%s/%s", records->directory, name);
    if (scope->failed) {
        return cli_no_memory(records->cli);
    }
    if (strlen(path) >= CLI_PATH_BYTES) {
        return cli_error(records->cli, CONCLAVE_TOO_LARGE, "", "the path of %s is too long", name);
    }
    buffer_clear(existing);
    enum conclave_code code = kept_file_read(path, existing);
    if (code == CONCLAVE_OK &&
        slice_equal(buffer_slice(existing), buffer_slice(&records->markdown))) {
        records->unchanged++;
        return 0;
    }
    if (code != CONCLAVE_NOT_FOUND && (code != CONCLAVE_OK || !is_own_file(records))) {
        return cli_error(records->cli, CONCLAVE_IO, "move it away, or export to another directory",
                         "%s is not a record of decision %s", path, decision);
    }
    if (!whole_file_write(path, buffer_slice(&records->markdown), 0644,
                          WHOLE_FILE_REPLACE_UNSYNCED)) {
        return cli_error(records->cli, errno == ENOSPC ? CONCLAVE_DISK_FULL : CONCLAVE_IO, "",
                         "cannot write %s: %s", path, strerror(errno));
    }
    records->written++;
    return 0;
}

/* Makes the directory unless it exists. Returns false on failure, with errno set. */
static bool make_directory(const char *path)
{
    struct stat found;
    if (mkdir(path, 0777) == 0) {
        return true;
    }
    if (errno == EEXIST && stat(path, &found) == 0 && !S_ISDIR(found.st_mode)) {
        errno = ENOTDIR;
    }
    return errno == EEXIST;
}

/* --- The command --- */

/* Exports all decisions, a page at a time. */
static int export_all(struct records *records)
{
    struct cli *cli = records->cli;
    struct pager decisions = pager_open(cli_source(cli), "id", "decision.list", NULL);
    pager_foreach (decision, &decisions) {
        if (records->index == 0) {
            records->index = decisions.query.since_index = answer_u64(decisions.page, "index");
            records->tasks = task_list_all(cli);
        }
        /* Freed after each decision, because a proposal can be large. */
        struct scope scope = {.parent = decision.scope};
        int status = make_record(records, answer_borrow(&scope, decision.json));
        status = status == 0 ? keep_record(records, &scope, answer_text(decision, "id")) : status;
        scope_clear(&scope);
        if (status != 0) {
            return status;
        }
    }
    return decisions.code == CONCLAVE_OK ? 0 : cli->status;
}

int record_run_export(struct cli *cli)
{
    struct records records;
    records_open(&records, cli);
    if (!make_directory(records.directory)) {
        records_close(&records);
        return cli_error(cli, errno == ENOENT ? CONCLAVE_NOT_FOUND : CONCLAVE_IO, "",
                         "cannot make the directory %s: %s", args_word(&cli->args, 0),
                         strerror(errno));
    }
    int status = export_all(&records);
    if (records.written > 0 && !sync_directory(records.directory) && status == 0) {
        status = cli_error(cli, CONCLAVE_IO, "", "cannot sync %s: %s", records.directory,
                           strerror(errno));
    }
    if (status == 0 && cli->output.json) {
        output_json(&cli->output, "records",
                    json_pack("{s:o, s:o}", "written", json_sprintf("%" PRIu64, records.written),
                              "unchanged", json_sprintf("%" PRIu64, records.unchanged)));
    } else if (status == 0 && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "wrote %" PRIu64 " of %" PRIu64 " records\n",
                     records.written, records.written + records.unchanged);
    }
    records_close(&records);
    return status;
}
