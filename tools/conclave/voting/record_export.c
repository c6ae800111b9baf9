/* Queries decisions and writes their records. See record.h. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/whole_file.h"
#include "files/kept_file.h"
#include "common/json/convert.h"
#include "proposals/task_print.h"
#include "voting/record.h"

#define BALLOTS_SHOWN 50u

struct records {
    struct cli *cli;
    const char *directory;
    uint64_t index;      /* log index of the first answer of an export */
    struct answer tasks; /* of all decisions, for an export (task_list_all) */
    json_t *ballots;     /* of `poll`, because the questions of a poll follow each other */
    char poll[LIMIT_ID_BYTES + 1];
    struct buffer markdown, existing;
    uint64_t written, unchanged;
};

static void records_open(struct records *records, struct cli *cli)
{
    *records = (struct records){.cli = cli, .directory = args_word(&cli->args, 0)};
    buffer_init(&records->markdown, RECORD_BYTES);
    buffer_init(&records->existing, RECORD_BYTES);
}

static void records_close(struct records *records)
{
    json_decref(records->ballots);
    buffer_close(&records->markdown);
    buffer_close(&records->existing);
}

/* --- Queries --- */

/* Loads the first ballots of the poll. Returns 0 or the exit status. */
static int load_ballots(struct records *records, const char *poll)
{
    struct body params;
    int status = 0;
    if (records->ballots != NULL && strcmp(records->poll, poll) == 0) {
        return 0;
    }
    json_decref(records->ballots);
    (void)snprintf(records->poll, sizeof records->poll, "%s", poll);
    body_init(&params);
    body_text(&params, "poll", poll);
    body_u64(&params, "limit", BALLOTS_SHOWN);
    records->ballots =
        session_query_since(records->cli, "ballot.list", &params, records->index, &status);
    return status;
}

/* Loads the revision of the proposal that was voted on. Sets `proposal` to NULL if there is none.
 * Returns 0 or the exit status. */
static int load_proposal(struct records *records, const json_t *tally, json_t **proposal)
{
    struct body params;
    int status = 0;
    *proposal = NULL;
    if (convert_text(tally, "proposal")[0] == '\0') {
        return 0;
    }
    body_init(&params);
    body_text(&params, "id", convert_text(tally, "proposal"));
    body_u64(&params, "revision", convert_u64(tally, "proposal_revision"));
    *proposal = session_query_since(records->cli, "proposal.get", &params, records->index, &status);
    return status;
}

/* Writes the record of a decision to records->markdown. Returns 0 or the exit status. */
static int make_record(struct records *records, json_t *decision)
{
    json_t *proposal;
    int status = load_ballots(records, convert_text(decision, "poll"));
    if (status == 0) {
        status = load_proposal(records, json_object_get(decision, "tally"), &proposal);
    }
    if (status != 0) {
        return status;
    }
    struct scope scope = {.parent = &records->cli->scope};
    bool has_tasks = records->tasks.json != NULL;
    if (has_tasks) {
        task_add_listed(records->tasks, answer_borrow(&scope, decision));
    } else {
        has_tasks = task_add_to_decision(records->cli, answer_borrow(&scope, decision));
    }
    scope_clear(&scope);
    if (!has_tasks) {
        json_decref(proposal);
        return cli_failure(records->cli, NULL);
    }
    const struct record record = {
        .decision = decision, .proposal = proposal, .ballots = records->ballots};
    buffer_clear(&records->markdown);
    enum conclave_code code = record_write(&record, &records->markdown);
    json_decref(proposal);
    return code == CONCLAVE_OK ? 0
                               : cli_error(records->cli, code, "", "cannot write the record of %s",
                                           convert_text(decision, "id"));
}

int record_show(struct cli *cli, json_t *decision)
{
    struct records records;
    records_open(&records, cli);
    int status = make_record(&records, decision);
    if (status == 0) {
        (void)fwrite(records.markdown.data, 1, records.markdown.size, cli->output.file);
    }
    records_close(&records);
    json_decref(decision);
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
    bool synced = syncfs(directory) == 0;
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
static int keep_record(struct records *records, const char *decision)
{
    char path[CLI_PATH_BYTES];
    char name[RECORD_NAME_BYTES];
    struct buffer *existing = &records->existing;
    record_name(decision, name);
    int size = snprintf(path, sizeof path, "%s/%s", records->directory, name);
    if (size < 0 || size >= (int)sizeof path) {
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
    char after[2 * LIMIT_ID_BYTES + 2] = "";
    bool more = true;
    while (more) {
        struct body params;
        int status;
        body_init(&params);
        body_text(&params, "after", after[0] == '\0' ? NULL : after);
        json_t *page =
            session_query_since(records->cli, "decision.list", &params, records->index, &status);
        if (page == NULL) {
            return status;
        }
        if (records->index == 0) {
            records->index = convert_u64(page, "index");
            records->tasks = task_list_all(records->cli);
        }
        size_t i;
        json_t *decision;
        json_array_foreach(json_object_get(page, "items"), i, decision)
        {
            (void)snprintf(after, sizeof after, "%s", convert_text(decision, "id"));
            status = make_record(records, decision);
            if (status == 0) {
                status = keep_record(records, after);
            }
            if (status != 0) {
                json_decref(page);
                return status;
            }
        }
        more = convert_bool(page, "more");
        json_decref(page);
    }
    return 0;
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
