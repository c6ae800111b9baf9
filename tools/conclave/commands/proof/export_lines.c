/* Writes the lines of an export. See export_lines.h. */
#include "commands/proof/export_lines.h"

#include <errno.h>
#include <inttypes.h>
#include <msgpack/fbuffer.h>
#include <poll.h>
#include <string.h>

#include "proof/backup/backup_write.h"
#include "common/base/clock.h"
#include "common/base/portable.h"
#include "shell/terminal/progress.h"
#include "common/json/convert.h"
#include "commands/proof/export_decisions.h"
#include "commands/proof/original.h"
#include "proof/tlog/leaf.h"

#define COVER_WAIT_MS 5000u
#define COVER_LOOK_MS 50
#define HURRY_MS      1000u

void export_open(struct export *export, struct cli *cli, struct out_stream *out, uint64_t first,
                 uint64_t to, bool whole)
{
    ASSERT(export != NULL && cli != NULL && first > 0);
    *export = (struct export){.cli = cli,
                              .source = *cli_source(cli),
                              .file = out == NULL ? cli->output.file : out->file,
                              .out = out,
                              .first = first,
                              .from = first,
                              .to = to,
                              .all_polls = whole};
    export->source.wants_page = NULL;
    export_pace_init(&export->pace);
    buffer_init(&export->polls, EXPORT_POLLS_BYTES);
}

void export_close(struct export *export)
{
    buffer_close(&export->polls);
}

/* --- Lines --- */

int export_flush(struct export *export)
{
    if (export->out != NULL) {
        return out_stream_flush(export->cli, export->out);
    }
    if (fflush(export->file) == 0 && !ferror(export->file)) {
        return 0;
    }
    int error = errno;
    /* discard the output, so that cli_main does not report the error again */
    portable_discard_output(export->file);
    clearerr(export->file);
    return cli_error(export->cli, CONCLAVE_IO, "", "the output could not be written: %s",
                     strerror(error));
}

static int conclude_write(struct export *export, enum conclave_code code)
{
    return code == CONCLAVE_OK ? 0
           : code == CONCLAVE_IO
               ? export_flush(export) /* reports the error */
               : cli_error(export->cli, code, NULL, "%s", conclave_code_text(code));
}

int export_line(struct export *export, const char *name, json_t *object)
{
    return conclude_write(export, backup_write_object(export->file, name, object));
}

json_t *export_counts(const struct export *export)
{
    return json_pack("{s:o, s:o, s:o}", "entries", json_sprintf("%" PRIu64, export->entries),
                     "commands", json_sprintf("%" PRIu64, export->commands), "decisions",
                     json_sprintf("%" PRIu64, export->decisions));
}

/* --- Entries --- */

static enum conclave_code write_entry(struct export *export, const msgpack_object *entry)
{
    uint32_t commands = backup_items(entry, "commands").size;
    export->from++;
    export->entries++;
    export->commands += commands;
    export->leaves += commands;
    export->leaves += backup_items(entry, "closes").size > 0;
    export->leaves += backup_items(entry, "notices").size > 0;
    if (export->msgpack) {
        msgpack_packer packer;
        msgpack_packer_init(&packer, export->file, msgpack_fbuffer_write);
        (void)msgpack_pack_object(&packer, *entry);
        return ferror(export->file) ? CONCLAVE_IO : CONCLAVE_OK;
    }
    export_collect_polls(export, entry);
    return backup_write_map(export->file, "entry", entry);
}

static bool has_index(const msgpack_object *entry, uint64_t index)
{
    const msgpack_object *found = backup_member(entry, "index");
    return found != NULL && found->type == MSGPACK_OBJECT_POSITIVE_INTEGER &&
           found->via.u64 == index;
}

static bool has_masked(const struct source_packed *entries)
{
    for (uint32_t i = 0; i < entries->count; i++) {
        msgpack_object_array commands = backup_items(&entries->items[i], "commands");
        for (uint32_t j = 0; j < commands.size; j++) {
            if (backup_member(&commands.ptr[j], "withheld") != NULL) {
                return true;
            }
        }
    }
    return false;
}

static void pause_after(struct export *export, struct answer page,
                        const struct source_packed *entries)
{
    unsigned pause_ms = export_pace_page(&export->pace, monotonic_now_ms(),
                                         answer_u64(page, "last"), entries->count,
                                         entries->page_bytes);
    (void)poll(NULL, 0, (int)pause_ms);
}

static int write_page(struct export *export, struct answer page,
                      const struct source_packed *entries)
{
    for (uint32_t i = 0; i < entries->count && export->from <= export->to; i++) {
        if (!has_index(&entries->items[i], export->from)) {
            return cli_error(export->cli, CONCLAVE_INTERNAL, "",
                             "the node's answer lacks entry %" PRIu64, export->from);
        }
        TRY(conclude_write(export, write_entry(export, &entries->items[i])));
    }
    if (export->paced) {
        pause_after(export, page, entries);
    }
    return export_flush(export);
}

int export_entries(struct export *export)
{
    ASSERT(export != NULL);
    struct output output = export->cli->output;
    output.quiet = output.quiet || export->out == NULL; /* the lines may go to the same terminal */
    struct progress progress = {.output = &output,
                                .clock = &clock_system,
                                .action = "writing",
                                .items = "commands",
                                .total = export->to == UINT64_MAX ? 0
                                                                  : export->to + 1 - export->first};
    struct source_packed entries;
    struct pager log = pager_open(&export->source, NULL, "log.read", .packed = &entries);
    pager_seek(&log, export->from);
    log.wanted = export->to - export->from + 1;
    int status = 0;
    progress_begin(&progress);
    while (status == 0 && export->from <= export->to && pager_next(&log)) {
        /* cppcheck-suppress uninitvar ; it is written before it is read */
        if (has_masked(&entries) && strcmp(log.query.method, "log.read") == 0) {
            /* Proofs need the signed bytes, which only members get. */
            log.query.method = "log.original";
            log.query.is_quiet = true;
            pager_seek(&log, export->from);
            log.wanted = export->to - export->from + 1;
            continue;
        }
        status = write_page(export, log.page, &entries);
        progress_show(&progress, export->entries, export->commands);
        log.page_items = export->pace.page_entries;
    }
    progress_end(&progress);
    if (log.code != CONCLAVE_OK && log.query.is_quiet) {
        return original_failure(
            export->cli, log.code,
            "the log has withheld texts, so only an active member can export it");
    }
    return log.code == CONCLAVE_OK ? status : export->cli->status;
}

/* --- Checkpoints --- */

static int write_checkpoint(struct export *export, struct answer checkpoint)
{
    if (!answer_has(checkpoint, "note")) {
        return 0;
    }
    return export_line(export, "checkpoint",
                       json_pack("{s:s, s:s, s:O*}", "size", answer_text(checkpoint, "final"),
                                 "note", answer_text(checkpoint, "note"), "links",
                                 answer_at(checkpoint, "links").json));
}

/* Where a leaf is in the log. */
struct place {
    uint64_t index; /* 0: the log has no such leaf yet */
    uint32_t position;
    bool is_command;
};

static int find_place(struct cli *cli, uint64_t leaf_number, struct place *place)
{
    struct leaf leaf;
    *place = (struct place){.index = 0};
    struct answer page = cli_ask(
        cli, "record.leaves", PARAMS(param_number("from", leaf_number), param_number("limit", 1)));
    if (page.json == NULL) {
        return cli->status;
    }
    if (leaf_number >= answer_u64(page, "size")) {
        return 0;
    }
    const char *hex = answer_text(page, "items.0");
    size_t size = strlen(hex) / 2;
    uint8_t *bytes = size < LEAF_BYTES_MAX ? scope_allocate(page.scope, size + 1, 1) : NULL;
    if (bytes == NULL || !convert_hex_parse(hex, bytes, size) ||
        leaf_decode(&leaf, slice_of(bytes, size)) != CONCLAVE_OK) {
        return cli_error(cli, CONCLAVE_INTERNAL, "", "the node's answer is not valid");
    }
    *place = (struct place){
        .index = leaf.index, .position = leaf.position, .is_command = leaf_is_command(&leaf)};
    leaf_close(&leaf);
    return 0;
}

int export_find_entry(struct cli *cli, uint64_t leaf_number, uint64_t *index)
{
    struct place place;
    int status = find_place(cli, leaf_number, &place);
    *index = place.index;
    return status;
}

int export_hurry_checkpoint(struct cli *cli, uint64_t size)
{
    struct place last = {.is_command = false};
    int status = size > 0 && !cli->stale ? find_place(cli, size - 1, &last) : 0;
    if (last.is_command) {
        conclave_set_timeout(cli->client, cli->timeout_ms < HURRY_MS ? cli->timeout_ms : HURRY_MS);
        /* A failure is ignored, because the caller asks for the checkpoint next. */
        struct answer ignored = cli_ask(
            cli, "record.receipt",
            PARAMS(param_number("index", last.index), param_number("position", last.position)),
            .is_quiet = true);
        (void)ignored;
        conclave_set_timeout(cli->client, cli->timeout_ms);
    }
    return status;
}

/* Replaces `checkpoint` by one that covers all current leaves, or by the newest one after a time
 * limit. Its scope is cleared for each attempt. Returns 0, or the exit status. */
static int await_checkpoint(struct cli *cli, struct answer *checkpoint, bool *covered)
{
    uint64_t wait_ms = cli->timeout_ms < COVER_WAIT_MS ? cli->timeout_ms : COVER_WAIT_MS;
    uint64_t give_up_ms = monotonic_now_ms() + (cli->stale ? 0 : wait_ms);
    uint64_t wanted = answer_u64(*checkpoint, "size");
    *covered = answer_u64(*checkpoint, "final") >= wanted;
    int status = *covered ? 0 : export_hurry_checkpoint(cli, wanted);
    while (status == 0 && !*covered && monotonic_now_ms() < give_up_ms) {
        scope_clear(checkpoint->scope);
        *checkpoint = cli_ask(cli, "record.checkpoint", .scope = checkpoint->scope);
        status = checkpoint->json == NULL ? cli->status : 0;
        *covered = answer_u64(*checkpoint, "final") >= wanted;
        if (!*covered) {
            (void)poll(NULL, 0, COVER_LOOK_MS);
        }
    }
    return status;
}

int export_until_covered(struct export *export)
{
    ASSERT(export != NULL);
    struct cli *cli = export->cli;
    bool asked = export->to != UINT64_MAX;
    bool in_time = false;
    uint64_t index = 0;
    struct scope *scope = scope_child(&cli->scope);
    if (scope == NULL) {
        return cli_no_memory(cli);
    }
    struct answer checkpoint = cli_ask(cli, "record.checkpoint", .scope = scope);
    if (checkpoint.json == NULL) {
        return cli->status;
    }
    if (!asked) {
        TRY(await_checkpoint(cli, &checkpoint, &in_time));
    }
    uint64_t size = answer_u64(checkpoint, "final");
    int status = 0;
    if (size > 0) {
        status = export_find_entry(cli, size - 1, &index);
    }
    if (status == 0 && size > 0 && index == 0) {
        status = cli_error(cli, CONCLAVE_INTERNAL, "run the command again",
                           "the node lacks entries that its checkpoint covers");
    }
    if (status == 0 && index <= export->to) {
        status = write_checkpoint(export, checkpoint);
    }
    if (in_time && size > 0) {
        export->to = index;
    }
    export->covered = index > 0 && index == export->to;
    return status;
}
