/* Reads the transparency log of a surviving node.
 *
 * The happy path is: replay every entry with the auditor's code, which decides commands as nodes do
 * -> compare the result with the stored state and with the signed checkpoints -> report the entries
 * after the last comparison as the tail. For a backup, the log is then read a second time and
 * written with the result of each command. The failure modes are: a damaged entry (the error has
 * its index, because the entries before it can be recovered), and a log that differs from what was
 * signed.
 *
 * Signatures are not verified here. `conclave restore` verifies them, with everything else in the
 * backup. */
#include "node/daemon/recover_tlog.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "proof/backup/backup_write.h"
#include "common/base/clock.h"
#include "common/base/memory.h"
#include "common/base/version.h"
#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "node/consensus/checkpoint/signer_set.h"
#include "node/daemon/recover_amend.h"
#include "governance/machine.h"
#include "proof/tlog/tree.h"

#define LINE_BYTES_MAX (4u * LIMIT_FRAME_BYTES)

/* --- The tail --- */

static void count_kind(struct recover_tail *tail, const char *name)
{
    unsigned i = 0;
    while (i < tail->kind_count && strcmp(tail->kinds[i].name, name) != 0) {
        i++;
    }
    if (i == RECOVER_KINDS) {
        i--; /* the table is full: count other kinds with the last one */
    } else if (i == tail->kind_count) {
        tail->kind_count++;
        (void)snprintf(tail->kinds[i].name, RECOVER_KIND_BYTES, "%s", name);
    }
    tail->kinds[i].count++;
}

/* Returns the poll's id in the command's body, or "" if there is no valid one. */
static struct slice poll_of(const struct envelope *envelope)
{
    static const struct codec_field fields[] = {{"poll", CODEC_STRING, false, 0, 0, 0}};
    struct slice poll = {0};
    struct codec_error error;
    if (codec_decode_map(envelope->body, fields, 1, false, &poll, &error) != CONCLAVE_OK ||
        !envelope_id_valid(poll)) {
        return slice_of_text("");
    }
    return poll;
}

static void add_command(struct recover_tail *tail, uint64_t index, struct slice command,
                        enum conclave_code code)
{
    struct envelope envelope;
    struct codec_error error;
    char kind[RECOVER_KIND_BYTES] = "(not readable)";
    char line[RECOVER_LINE_BYTES];
    (void)snprintf(line, sizeof line, "log %" PRIu64 ": %s", index, kind);
    if (envelope_decode(&envelope, command, &error) == CONCLAVE_OK) {
        struct slice poll = poll_of(&envelope);
        if (envelope_label_valid(envelope.kind)) {
            (void)snprintf(kind, sizeof kind, "%.*s", (int)envelope.kind.size,
                           (const char *)envelope.kind.data);
        }
        (void)snprintf(line, sizeof line, "log %" PRIu64 ": %s by %.*s%s%.*s%s%s", index, kind,
                       (int)envelope.author.size, (const char *)envelope.author.data,
                       poll.size > 0 ? " in " : "", (int)poll.size,
                       poll.size > 0 ? (const char *)poll.data : "",
                       code == CONCLAVE_OK ? "" : ", refused: ",
                       code == CONCLAVE_OK ? "" : conclave_code_name(code));
        envelope_close(&envelope);
    }
    count_kind(tail, kind);
    tail->commands++;
    if (tail->shown_count < RECOVER_SHOWN) {
        memcpy(tail->shown[tail->shown_count++], line, sizeof line);
    }
}

/* --- Replaying --- */

static enum conclave_code expect_root(struct recover_tlog *record,
                                      const struct checkpoint_claim *claim, const char *name)
{
    if (claim->size == 0) {
        return CONCLAVE_OK;
    }
    struct audit_expected expected = {.at = claim->size, .hash = claim->root};
    (void)snprintf(expected.name, sizeof expected.name, "%s", name);
    if (claim->size > record->signed_leaves) {
        record->signed_leaves = claim->size;
    }
    return audit_expect_add(&record->replay.expect, &expected);
}

struct reading {
    struct recover_tlog *record;
    struct settings_error *error;
    uint64_t index; /* index of the last entry read */
    struct warrants warrants;
};

static enum conclave_code other_tlog(struct reading *reading, const char *what)
{
    settings_error_set(reading->error,
                       "%s: its log is another than %s, at entry %" PRIu64
                       ": take another survivor, and keep this directory as evidence "
                       "(docs/reference/RECORD.md)",
                       reading->record->survivor->path, what, reading->index);
    return CONCLAVE_NOT_PROVEN;
}

/* Returns true if no log can have both `applied` and an entry with this index and term. */
static bool contradicts(struct replica_position applied, uint64_t index, uint64_t term)
{
    return index == applied.index ? term != applied.term
                                  : index < applied.index && term > applied.term;
}

/* Marks the entries up to `index` as decided, and begins a new tail. */
static void set_decided(struct recover_tlog *record, uint64_t index)
{
    if (index > record->decided_index) {
        record->decided_index = index;
        memset(&record->tail, 0, sizeof record->tail);
    }
}

static enum conclave_code replay_batch(struct reading *reading, uint64_t index, struct slice data)
{
    struct recover_tlog *record = reading->record;
    struct audit_replay *replay = &record->replay;
    struct batch batch;
    uint64_t leaves_before = replay->tree.size;
    enum conclave_code code = audit_replay_batch(replay, index, data);
    if (code == CONCLAVE_OK) {
        code = batch_decode(&batch, data);
    }
    if (code != CONCLAVE_OK) {
        settings_error_set(reading->error, "%s: entry %" PRIu64 " of its log: %s",
                           record->survivor->path, index,
                           code == CONCLAVE_NO_MEMORY
                               ? conclave_code_text(code)
                               : "this program cannot replay it: was it written by a newer one?");
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_CORRUPT;
    }
    record->commands += batch.command_count;
    if (index > record->decided_index) {
        record->tail.entries++;
        for (uint32_t i = 0; i < batch.command_count && i < replay->command_count; i++) {
            struct slice command = {0};
            if (codec_get_bytes(&batch.commands[i], &command) == CONCLAVE_OK) {
                add_command(&record->tail, index, command, replay->codes[i]);
            }
        }
    }
    batch_close(&batch);
    if (replay->broken != NULL) {
        return other_tlog(reading, replay->broken->name);
    }
    for (size_t i = 0; i < replay->expect.count; i++) {
        uint64_t size = replay->expect.items[i].at;
        if (size > leaves_before && size <= replay->tree.size) {
            set_decided(record, index);
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code replay_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    struct reading *reading = context;
    struct recover_tlog *record = reading->record;
    const struct recover_survivor *survivor = record->survivor;
    reading->index = index;
    record->entries++;
    enum conclave_code code = CONCLAVE_OK;
    if (entry->type == LOG_ENTRY_COMMAND) {
        struct buffer amended;
        buffer_init(&amended, WARRANTS_AMENDED_BYTES);
        code = recover_amend(&reading->warrants, record->replay.kv, index, entry->data, &amended);
        if (code == CONCLAVE_OK) {
            code = replay_batch(reading, index,
                                amended.size > 0 ? buffer_slice(&amended) : entry->data);
        }
        buffer_close(&amended);
    } else if (index > record->decided_index) {
        record->tail.entries++;
    }
    if (code == CONCLAVE_OK && index == survivor->applied_index &&
        memcmp(survivor->digest, record->replay.digest, sizeof survivor->digest) != 0) {
        code = other_tlog(reading, "its state was made of");
    }
    for (unsigned i = 0; code == CONCLAVE_OK && i < record->survivor_count; i++) {
        const struct recover_survivor *witness = &record->survivors[i];
        if (contradicts(witness->last_applied, index, entry->term)) {
            code = other_tlog(reading, witness == survivor ? "it has applied"
                                                           : "a further survivor has applied");
        }
    }
    return code;
}

static enum conclave_code load_name(struct recover_tlog *record, struct settings_error *error)
{
    struct kv_transaction *transaction;
    struct machine_cluster cluster;
    TRY(kv_begin(record->replay.kv, false, &transaction));
    enum conclave_code code = machine_cluster(transaction, &cluster);
    if (code == CONCLAVE_OK &&
        memcmp(cluster.id, record->survivor->identity.cluster_id, sizeof cluster.id) != 0) {
        settings_error_set(error,
                           "%s: its log ends before the entry that founded this cluster: the node "
                           "was still joining",
                           record->survivor->path);
        code = CONCLAVE_CONFIG;
    } else if (code == CONCLAVE_OK) {
        (void)snprintf(record->name, sizeof record->name, "%.*s", (int)cluster.name.size,
                       (const char *)cluster.name.data);
    }
    kv_abort(transaction);
    if (code == CONCLAVE_NOT_FOUND) {
        settings_error_set(error, "%s: its log does not contain the genesis of its cluster",
                           record->survivor->path);
        code = CONCLAVE_CONFIG;
    }
    return code;
}

enum conclave_code recover_tlog_read(struct recover_tlog *record, struct settings_error *error)
{
    ASSERT(record != NULL && record->survivor != NULL && record->last_index >= 1 && error != NULL);
    const struct recover_survivor *survivor = record->survivor;
    struct reading reading = {.record = record, .error = error};
    error->text[0] = '\0';
    enum conclave_code code = audit_replay_open(&record->replay);
    for (unsigned i = 0; code == CONCLAVE_OK && i < record->survivor_count; i++) {
        const struct checkpoint_facts *saved = &record->survivors[i].saved;
        code = expect_root(record, &saved->final, "a majority of the nodes has signed");
        if (code == CONCLAVE_OK) {
            code = expect_root(record, &saved->signed_last, "a node has signed");
        }
    }
    if (code == CONCLAVE_OK) {
        const uint64_t known_index = survivor->decided_index;
        record->decided_index = known_index < record->last_index ? known_index : record->last_index;
        /* Search the whole log, because warrants after `last_index` count too. The replay reports
         * unreadable entries. */
        code = log_read(survivor->log, 1, survivor->last_index, warrants_find, &reading.warrants);
        if (code != CONCLAVE_NO_MEMORY) {
            code = log_read(survivor->log, 1, record->last_index, replay_entry, &reading);
        }
    }
    warrants_close(&reading.warrants);
    if (code == CONCLAVE_OK) {
        code = load_name(record, error);
    }
    struct log_archive archive;
    if (code == CONCLAVE_ARCHIVED &&
        log_archive_of(survivor->log, reading.index + 1, &archive) == CONCLAVE_OK) {
        settings_error_set(error,
                           "%s: entry %" PRIu64 " of its log is archived, and the file is missing "
                           "or cannot be read: put " LOG_ARCHIVE_NAME " back",
                           survivor->path, reading.index + 1, archive.first, archive.last);
    } else if (code == CONCLAVE_CORRUPT && error->text[0] == '\0') {
        settings_error_set(error,
                           "%s: entry %" PRIu64 " of its log is damaged, of %" PRIu64
                           ". Take another survivor; when there is none, --up-to %" PRIu64
                           " takes what stands before it, and the rest is lost",
                           survivor->path, reading.index + 1, survivor->last_index, reading.index);
    } else if (code != CONCLAVE_OK && error->text[0] == '\0') {
        settings_error_set(error, "%s: %s", survivor->path, conclave_code_text(code));
    }
    return code;
}

bool recover_tlog_lacks(const struct recover_tlog *record, char what[RECOVER_LINE_BYTES])
{
    uint64_t leaves = record->replay.tree.size;
    if (record->signed_leaves > leaves) {
        (void)snprintf(what, RECOVER_LINE_BYTES,
                       "nodes have signed %" PRIu64 " leaves of the record, and here are %" PRIu64
                       ": the last %" PRIu64 " are lost",
                       record->signed_leaves, leaves, record->signed_leaves - leaves);
        return true;
    }
    const struct recover_survivor *furthest = record->survivor;
    for (unsigned i = 0; i < record->survivor_count; i++) {
        if (record->survivors[i].decided_index > furthest->decided_index) {
            furthest = &record->survivors[i];
        }
    }
    const uint64_t known_index = furthest->decided_index;
    if (known_index > record->last_index) {
        (void)snprintf(what, RECOVER_LINE_BYTES,
                       "%s had applied entry %" PRIu64 ", and here is entry %" PRIu64
                       " the last: %" PRIu64 " are lost",
                       furthest == record->survivor ? "this node" : "another survivor", known_index,
                       record->last_index, known_index - record->last_index);
        return true;
    }
    return false;
}

void recover_tlog_close(struct recover_tlog *record)
{
    ASSERT(record != NULL);
    audit_replay_close(&record->replay);
}

/* --- The backup --- */

struct writing {
    struct recover_tlog *record;
    FILE *file;
    struct kv_transaction *transaction; /* reads the state after the last entry */
    /* log time has been set back, so it may differ from the entries' timestamps */
    bool set_back;
    struct buffer line;
    enum conclave_code *codes; /* array of LIMIT_BATCH_COMMANDS */
    uint64_t decisions;
};

static enum conclave_code put_line(struct writing *writing, const char *name)
{
    enum conclave_code code = writing->line.status;
    if (code == CONCLAVE_OK) {
        code = backup_write_line(writing->file, name, buffer_slice(&writing->line));
    }
    buffer_clear(&writing->line);
    return code;
}

static enum conclave_code write_head(struct writing *writing)
{
    const struct recover_tlog *record = writing->record;
    const struct replica_identity *identity = &record->survivor->identity;
    const struct audit_replay *replay = &record->replay;
    struct buffer *line = &writing->line;
    char node[24];
    (void)snprintf(node, sizeof node, "%" PRIu64, identity->node_id);
    struct codec_map map = codec_map_begin(line);
    codec_pair_bytes(line, "cluster", slice_of(identity->cluster_id, sizeof identity->cluster_id));
    codec_pair_text(line, "name", record->name);
    codec_pair_u64(line, "from", 1);
    codec_pair_u64(line, "to", record->last_index);
    codec_pair_u64(line, "time", replay->time_ms);
    codec_pair_bytes(line, "digest", slice_of(replay->digest, sizeof replay->digest));
    codec_pair_u64(line, "taken", clock_wall_ms(&clock_system));
    codec_pair_text(line, "node", node);
    codec_pair_text(line, "from_state", "recovered");
    codec_pair_text(line, "version", version_number);
    codec_write_text(line, "recovery");
    struct codec_map recovery = codec_map_begin(line);
    codec_pair_u64(line, "node", identity->node_id);
    codec_pair_u64(line, "decided", record->decided_index);
    codec_pair_u64(line, "signed", record->signed_leaves);
    codec_map_end(recovery);
    codec_map_end(map);
    return put_line(writing, "backup");
}

static enum conclave_code write_checkpoint(struct writing *writing)
{
    const struct checkpoint_facts *saved = &writing->record->survivor->saved;
    if (saved->final.size == 0 || saved->final.size > writing->record->replay.tree.size) {
        return CONCLAVE_OK;
    }
    struct signing_links links;
    signing_links_init(&links);
    enum conclave_code code = signing_links_of(writing->transaction,
                                               writing->record->survivor->identity.cluster_id,
                                               buffer_slice(&saved->note), &links);
    /* Ignore NOT_FINAL here, because the verification of the backup reports it. */
    if (code == CONCLAVE_OK || code == CONCLAVE_NOT_FINAL) {
        struct codec_map map = codec_map_begin(&writing->line);
        codec_pair_u64(&writing->line, "size", saved->final.size);
        codec_write_text(&writing->line, "note");
        codec_write_string(&writing->line, buffer_slice(&saved->note));
        if (links.count > 0) {
            codec_write_text(&writing->line, "links");
            codec_write_array(&writing->line, links.count);
            codec_write_raw(&writing->line, buffer_slice(&links.packed));
        }
        codec_map_end(map);
        code = put_line(writing, "checkpoint");
    }
    buffer_close(&links.packed);
    return code;
}

/* Writes the fields in the order of log.read, so that an export of the new cluster has the same
 * lines. */
static void write_content(struct writing *writing, const struct batch *batch)
{
    struct buffer *line = &writing->line;
    codec_write_text(line, "closes");
    codec_write_array(line, batch->close_count);
    for (uint32_t i = 0; i < batch->close_count; i++) {
        struct slice poll = {0};
        enum conclave_code rv = codec_get_string(&batch->closes[i], &poll);
        ASSERT(rv == CONCLAVE_OK); /* batch_decode has checked it */
        codec_write_string(line, poll);
    }
    codec_write_text(line, "commands");
    codec_write_array(line, batch->command_count);
    for (uint32_t i = 0; i < batch->command_count; i++) {
        struct slice command = {0};
        enum conclave_code rv = codec_get_bytes(&batch->commands[i], &command);
        ASSERT(rv == CONCLAVE_OK);
        struct codec_map map = codec_map_begin(line);
        codec_pair_bytes(line, "command", command);
        codec_pair_text(line, "code", conclave_code_name(writing->codes[i]));
        codec_map_end(map);
    }
    if (batch->version >= BATCH_WITH_INTERNAL_COMMANDS) {
        codec_write_text(line, "notices");
        codec_write_array(line, batch->internal_count);
        for (uint32_t i = 0; i < batch->internal_count; i++) {
            struct slice internal_command = {0};
            enum conclave_code rv =
                codec_get_bytes(&batch->internal_commands[i], &internal_command);
            ASSERT(rv == CONCLAVE_OK);
            codec_write_bytes(line, internal_command);
        }
    }
}

/* Sets `time_ms` to the entry's log time if it differs from the timestamp because log time was set
 * back, else to 0. */
static enum conclave_code find_log_time(const struct writing *writing, uint64_t index,
                                        const struct batch *batch, uint64_t *time_ms)
{
    struct tree_entry entry;
    *time_ms = 0;
    if (!writing->set_back ||
        batch->command_count + batch->close_count + batch->internal_count == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = tree_entry_of_index(writing->transaction, index, &entry);
    if (code == CONCLAVE_OK && entry.time_ms != batch->time_ms) {
        *time_ms = entry.time_ms;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static enum conclave_code write_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    static const char *const types[] = {
        [LOG_ENTRY_COMMAND] = "batch",
        [LOG_ENTRY_BARRIER] = "barrier",
        [LOG_ENTRY_CONFIGURATION] = "configuration",
    };
    struct writing *writing = context;
    struct batch batch = {.command_count = 0};
    uint32_t count = 0;
    enum conclave_code code = CONCLAVE_OK;
    bool is_batch = entry->type == LOG_ENTRY_COMMAND;
    if (is_batch) {
        struct slice data = entry->data;
        code = amended_load(writing->transaction, index, &data);
        code = code == CONCLAVE_OK ? batch_decode(&batch, data) : code;
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_CORRUPT;
    }
    if (batch.command_count > 0) {
        code = machine_codes(writing->transaction, index, writing->codes, LIMIT_BATCH_COMMANDS,
                             &count);
        code = code == CONCLAVE_OK && count < batch.command_count ? CONCLAVE_CORRUPT : code;
    }
    uint64_t log_time_ms = 0;
    if (code == CONCLAVE_OK) {
        code = find_log_time(writing, index, &batch, &log_time_ms);
    }
    if (code == CONCLAVE_OK) {
        struct codec_map map = codec_map_begin(&writing->line);
        codec_pair_u64(&writing->line, "index", index);
        codec_pair_u64(&writing->line, "term", entry->term);
        codec_pair_text(&writing->line, "type", types[entry->type]);
        codec_pair_u64(&writing->line, "time", batch.time_ms);
        if (log_time_ms != 0) {
            codec_pair_u64(&writing->line, "log_time", log_time_ms);
        }
        write_content(writing, &batch);
        codec_map_end(map);
        code = put_line(writing, "entry");
    }
    if (is_batch) {
        batch_close(&batch);
    }
    return code;
}

/* --- Results of commands --- */

struct command_reading {
    uint32_t position;
    struct buffer *command;
};

static enum conclave_code copy_command(void *context, uint64_t index, const struct log_entry *entry)
{
    struct command_reading *reading = context;
    struct batch batch;
    struct slice command = {0};
    (void)index;
    if (entry->type != LOG_ENTRY_COMMAND || batch_decode(&batch, entry->data) != CONCLAVE_OK) {
        return CONCLAVE_CORRUPT;
    }
    enum conclave_code code = CONCLAVE_NOT_FOUND;
    if (reading->position < batch.command_count) {
        code = codec_get_bytes(&batch.commands[reading->position], &command);
    }
    if (code == CONCLAVE_OK) {
        buffer_append(reading->command, command.data, command.size);
        code = reading->command->status;
    }
    batch_close(&batch);
    return code;
}

static enum conclave_code read_command(void *context, uint64_t index, uint32_t position,
                                       struct buffer *command)
{
    const struct recover_tlog *record = context;
    struct command_reading reading = {.position = position, .command = command};
    if (index < 1 || index > record->last_index) {
        return CONCLAVE_NOT_FOUND;
    }
    return log_read(record->survivor->log, index, index, copy_command, &reading);
}

struct page {
    const msgpack_object *items;
    bool more;
};

static enum conclave_code write_page(struct writing *writing, const struct page *page,
                                     struct buffer *after)
{
    static const struct codec_field fields[] = {{"id", CODEC_STRING, true, 0, 0, 0}};
    for (uint32_t i = 0; i < page->items->via.array.size; i++) {
        const msgpack_object *item = &page->items->via.array.ptr[i];
        struct codec_error why;
        struct slice id = {0};
        TRY(codec_decode_map(item, fields, 1, false, &id, &why));
        TRY(backup_write_map(writing->file, "decision", item));
        writing->decisions++;
        buffer_clear(after);
        buffer_append(after, id.data, id.size);
    }
    return after->status;
}

static enum conclave_code ask_page(struct writing *writing, struct slice after,
                                   struct buffer *answer)
{
    struct recover_tlog *record = writing->record;
    const struct machine_log log = {.context = record, .read_command = read_command};
    struct codec_tree tree;
    struct codec_error why;
    struct codec_map map = codec_map_begin(&writing->line);
    if (after.size > 0) {
        codec_write_text(&writing->line, "after");
        codec_write_string(&writing->line, after);
    }
    codec_pair_u64(&writing->line, "limit", LIMIT_PAGE_ITEMS);
    codec_map_end(map);
    enum conclave_code code = codec_parse(&tree, buffer_slice(&writing->line));
    if (code == CONCLAVE_OK) {
        code = machine_query(writing->transaction, &log, slice_of_text("decision.list"), &tree.root,
                             record->last_index,
                             slice_of(record->replay.digest, sizeof record->replay.digest), answer,
                             &why);
        codec_tree_close(&tree);
    }
    buffer_clear(&writing->line);
    return code;
}

static enum conclave_code write_decisions(struct writing *writing)
{
    static const struct codec_field fields[] = {
        {"items", CODEC_ARRAY, true, offsetof(struct page, items), 0, 0},
        {"more", CODEC_BOOL, true, offsetof(struct page, more), 0, 0},
    };
    struct buffer answer, after;
    struct page page = {.more = true};
    enum conclave_code code = CONCLAVE_OK;
    buffer_init(&answer, LINE_BYTES_MAX);
    buffer_init(&after, 4u * LIMIT_ID_BYTES);
    while (code == CONCLAVE_OK && page.more) {
        struct codec_tree tree;
        struct codec_error why;
        buffer_clear(&answer);
        code = ask_page(writing, buffer_slice(&after), &answer);
        if (code != CONCLAVE_OK) {
            break;
        }
        code = codec_parse(&tree, buffer_slice(&answer));
        if (code != CONCLAVE_OK) {
            break;
        }
        code = codec_decode_map(&tree.root, fields, 2, false, &page, &why);
        if (code == CONCLAVE_OK) {
            page.more = page.more && page.items->via.array.size > 0;
            code = write_page(writing, &page, &after);
        }
        codec_tree_close(&tree);
    }
    buffer_close(&answer);
    buffer_close(&after);
    return code;
}

static enum conclave_code write_end(struct writing *writing)
{
    struct codec_map map = codec_map_begin(&writing->line);
    codec_pair_u64(&writing->line, "entries", writing->record->entries);
    codec_pair_u64(&writing->line, "commands", writing->record->commands);
    codec_pair_u64(&writing->line, "decisions", writing->decisions);
    codec_map_end(map);
    return put_line(writing, "end");
}

static enum conclave_code write_all(struct writing *writing)
{
    struct recover_tlog *record = writing->record;
    struct machine_times times;
    TRY(machine_times(writing->transaction, &times));
    writing->set_back = times.offset_ms != 0;
    TRY(write_head(writing));
    TRY(write_checkpoint(writing));
    TRY(log_read(record->survivor->log, 1, record->last_index, write_entry, writing));
    TRY(write_decisions(writing));
    TRY(write_end(writing));
    return backup_file_seal(writing->file);
}

enum conclave_code recover_tlog_write(struct recover_tlog *record, FILE *file,
                                      struct settings_error *error)
{
    ASSERT(record != NULL && record->replay.kv != NULL && file != NULL && error != NULL);
    struct writing writing = {.record = record, .file = file};
    buffer_init(&writing.line, LINE_BYTES_MAX);
    writing.codes = memory_allocate_zeroed(LIMIT_BATCH_COMMANDS, sizeof *writing.codes);
    enum conclave_code code = writing.codes == NULL
                                  ? CONCLAVE_NO_MEMORY
                                  : kv_begin(record->replay.kv, false, &writing.transaction);
    if (code == CONCLAVE_OK) {
        code = write_all(&writing);
        int failed = errno;
        kv_abort(writing.transaction);
        errno = failed;
    }
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "the backup cannot be written: %s",
                           code == CONCLAVE_IO ? strerror(errno) : conclave_code_text(code));
    }
    buffer_close(&writing.line);
    memory_free(writing.codes);
    return code;
}
