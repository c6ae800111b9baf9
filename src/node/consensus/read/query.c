/* Answers queries from the state, and log.read from the log. */
#include <stddef.h>
#include <stdio.h>

#include "common/base/log_repeat.h"
#include "common/base/memory.h"
#include "common/base/numbers.h"
#include "common/base/seeded.h"
#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "node/consensus/catchup/archived.h"
#include "node/consensus/core.h"
#include "node/consensus/halt/store_watch.h"
#include "node/consensus/propose/batch.h"
#include "node/consensus/read/command_reader.h"
#include "node/consensus/read/entry_read.h"
#include "node/consensus/read/tlog.h"
#include "governance/machine.h"
#include "governance/text/withheld.h"

/* A node counts as running for this long after its last message. */
#define RUNNING_WITHIN_MS 3000u

#define LOG_READ_METHOD        "log.read"
#define LOG_ORIGINAL_METHOD    "log.original" /* only for members and trustees */
#define LOG_READ_LIMIT_DEFAULT 100u

/* --- log.read --- */

struct page {
    struct kv_transaction *transaction;
    struct buffer items; /* packed entries */
    uint32_t count;
    enum conclave_code *codes; /* room for LIMIT_BATCH_COMMANDS codes */
    /* log time has been set back, so it may differ from the entries' timestamps */
    bool set_back;
    bool masks; /* commands with withheld texts are masked */
};

/* Begins the map of an entry. The caller adds its content, and ends it. */
static struct codec_map begin_entry(struct buffer *buffer, uint64_t index, uint64_t term,
                                    const char *type, uint64_t time_ms)
{
    struct codec_map map = codec_map_begin(buffer);
    codec_write_text(buffer, "index");
    codec_write_u64(buffer, index);
    codec_write_text(buffer, "term");
    codec_write_u64(buffer, term);
    codec_write_text(buffer, "type");
    codec_write_text(buffer, type);
    codec_write_text(buffer, "time");
    codec_write_u64(buffer, time_ms);
    return map;
}

static enum conclave_code write_commands(struct page *page, const struct batch *batch)
{
    struct buffer *buffer = &page->items;
    struct buffer masked;
    enum conclave_code rv = CONCLAVE_OK;
    buffer_init(&masked, LIMIT_ANSWER_BYTES);
    codec_write_text(buffer, "commands");
    codec_write_array(buffer, batch->command_count);
    for (uint32_t i = 0; rv == CONCLAVE_OK && i < batch->command_count; i++) {
        struct slice command;
        uint32_t withholding = 0;
        rv = codec_get_bytes(&batch->commands[i], &command);
        ASSERT(rv == CONCLAVE_OK); /* batch_decode has checked it */
        if (page->masks) {
            buffer_clear(&masked);
            rv = withheld_from_command(page->transaction, command, page->codes[i] == CONCLAVE_OK,
                                       &withholding, &masked);
        }
        struct codec_map map = codec_map_begin(buffer);
        codec_write_text(buffer, "command");
        codec_write_bytes(buffer, withholding == 0 ? command : buffer_slice(&masked));
        codec_write_text(buffer, "code");
        codec_write_text(buffer, conclave_code_name(page->codes[i]));
        if (withholding != 0) {
            codec_write_text(buffer, "withheld");
            codec_write_u64(buffer, withholding);
        }
        codec_map_end(map);
    }
    buffer_close(&masked);
    return rv;
}

/* Writes the field `notices`, even if the batch has no internal commands: its presence shows that
 * the batch format supports them. */
static void write_internal_commands(struct buffer *buffer, const struct batch *batch)
{
    codec_write_text(buffer, "notices");
    codec_write_array(buffer, batch->internal_count);
    for (uint32_t i = 0; i < batch->internal_count; i++) {
        struct slice internal_command;
        enum conclave_code rv = codec_get_bytes(&batch->internal_commands[i], &internal_command);
        ASSERT(rv == CONCLAVE_OK); /* batch_decode has checked it */
        codec_write_bytes(buffer, internal_command);
    }
}

/* Finds the log time of an entry; 0 if it equals the timestamp. */
static enum conclave_code find_log_time(const struct page *page, uint64_t index,
                                        const struct batch *batch, uint64_t *time_ms)
{
    struct tree_entry entry;
    *time_ms = 0;
    if (!page->set_back || batch->command_count + batch->close_count + batch->internal_count == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code rv = tree_entry_of_index(page->transaction, index, &entry);
    if (rv == CONCLAVE_OK && entry.time_ms != batch->time_ms) {
        *time_ms = entry.time_ms;
    }
    return rv == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : rv;
}

static enum conclave_code write_batch_entry(struct page *page, uint64_t index, uint64_t term,
                                            const struct batch *batch)
{
    uint32_t count = 0;
    enum conclave_code rv =
        machine_codes(page->transaction, index, page->codes, LIMIT_BATCH_COMMANDS, &count);
    if (rv != CONCLAVE_OK && !(rv == CONCLAVE_NOT_FOUND && batch->command_count == 0)) {
        return rv == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : rv;
    }
    if (count < batch->command_count) {
        return CONCLAVE_CORRUPT;
    }
    uint64_t log_time_ms;
    TRY(find_log_time(page, index, batch, &log_time_ms));
    struct codec_map map = begin_entry(&page->items, index, term, "batch", batch->time_ms);
    if (log_time_ms != 0) {
        codec_write_text(&page->items, "log_time");
        codec_write_u64(&page->items, log_time_ms);
    }
    codec_write_text(&page->items, "closes");
    codec_write_array(&page->items, batch->close_count);
    for (uint32_t i = 0; i < batch->close_count; i++) {
        struct slice poll;
        rv = codec_get_string(&batch->closes[i], &poll);
        ASSERT(rv == CONCLAVE_OK);
        codec_write_string(&page->items, poll);
    }
    TRY(write_commands(page, batch));
    if (batch->version >= BATCH_WITH_INTERNAL_COMMANDS) {
        write_internal_commands(&page->items, batch);
    }
    codec_map_end(map);
    return CONCLAVE_OK;
}

static enum conclave_code write_entry(struct page *page, uint64_t index,
                                      const struct log_entry *entry)
{
    if (entry->type != LOG_ENTRY_COMMAND) {
        bool barrier = entry->type == LOG_ENTRY_BARRIER;
        struct codec_map map =
            begin_entry(&page->items, index, entry->term, barrier ? "barrier" : "configuration", 0);
        codec_write_text(&page->items, "closes");
        codec_write_array(&page->items, 0);
        codec_write_text(&page->items, "commands");
        codec_write_array(&page->items, 0);
        codec_map_end(map);
        return page->items.status;
    }
    struct batch batch;
    enum conclave_code rv = batch_decode(&batch, entry->data);
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_CORRUPT;
    }
    rv = write_batch_entry(page, index, entry->term, &batch);
    batch_close(&batch);
    return rv == CONCLAVE_OK ? page->items.status : rv;
}

/* Adds an entry to the page. Returns TOO_LARGE to end the page before an entry that would exceed
 * its limit. The first entry always fits, because of LIMIT_BATCH_BYTES. */
static enum conclave_code page_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    struct page *page = context;
    size_t size_before = page->items.size;
    if (page->count > 0 && size_before + entry->data.size > LIMIT_PAGE_BYTES) {
        return CONCLAVE_TOO_LARGE;
    }
    TRY(write_entry(page, index, entry));
    if (page->count > 0 && page->items.size > LIMIT_PAGE_BYTES) {
        page->items.size = size_before;
        return CONCLAVE_TOO_LARGE;
    }
    page->count++;
    return CONCLAVE_OK;
}

struct log_read_params {
    uint64_t from;
    uint64_t limit;
};

static const struct codec_field log_read_fields[] = {
    {"from", CODEC_U64, true, offsetof(struct log_read_params, from), 1, 0},
    {"limit", CODEC_U64, false, offsetof(struct log_read_params, limit), 1, LIMIT_PAGE_ITEMS},
    {"stale", CODEC_ANY, false, 0, 0, 0},      /* used by the RPC server */
    {"timeout_ms", CODEC_ANY, false, 0, 0, 0}, /* used by the RPC server */
};

static enum conclave_code fill_page(struct replica *replica, struct page *page,
                                    const struct log_read_params *params)
{
    uint64_t applied_index = replica->state.applied_index;
    if (params->from > applied_index) {
        return CONCLAVE_OK;
    }
    uint64_t last_index = applied_index;
    if (params->limit <= applied_index - params->from) {
        last_index = params->from + params->limit - 1;
    }
    enum conclave_code rv =
        entry_read(replica, page->transaction, params->from, last_index, page_entry, page);
    replica->archived_index = rv == CONCLAVE_ARCHIVED ? params->from + page->count
                                                      : replica->archived_index;
    if (rv == CONCLAVE_ARCHIVED && page->count > 0) {
        /* return the readable entries; the next page reports the missing file */
        return CONCLAVE_OK;
    }
    return rv == CONCLAVE_TOO_LARGE && page->items.status == CONCLAVE_OK ? CONCLAVE_OK : rv;
}

static void write_page(const struct replica *replica, const struct page *page,
                       const struct log_read_params *params, struct buffer *answer)
{
    uint64_t applied_index = replica->state.applied_index;
    struct codec_map map = codec_map_begin(answer);
    codec_write_text(answer, "index");
    codec_write_u64(answer, applied_index);
    codec_write_text(answer, "items");
    codec_write_array(answer, page->count);
    if (page->count > 0) {
        codec_write_raw(answer, buffer_slice(&page->items));
    }
    codec_write_text(answer, "more");
    codec_write_bool(answer,
                     params->from <= applied_index && page->count <= applied_index - params->from);
    codec_write_text(answer, "last");
    codec_write_u64(answer, applied_index);
    codec_map_end(map);
}

/* Decodes the parameters. `stale` and `timeout_ms` are used by the RPC server, not here. */
static enum conclave_code decode_params(const msgpack_object *object,
                                        struct log_read_params *params, struct codec_error *error)
{
    struct {
        struct log_read_params params;
        const msgpack_object *ignored;
    } target = {.params = {.limit = LOG_READ_LIMIT_DEFAULT}};
    struct codec_field fields[COUNT_OF(log_read_fields)];
    memcpy(fields, log_read_fields, sizeof fields);
    for (size_t i = 2; i < COUNT_OF(fields); i++) {
        fields[i].offset = sizeof(struct log_read_params);
    }
    enum conclave_code rv =
        codec_decode_map(object, fields, COUNT_OF(fields), true, &target, error);
    *params = target.params;
    return rv;
}

static bool reads_log(struct slice method)
{
    return slice_is_text(method, LOG_READ_METHOD) || slice_is_text(method, LOG_ORIGINAL_METHOD);
}

static enum conclave_code read_log(struct replica *replica, struct kv_transaction *transaction,
                                   const msgpack_object *object, bool original,
                                   struct buffer *answer, struct codec_error *error)
{
    struct log_read_params params;
    TRY(decode_params(object, &params, error));
    struct page page = {.transaction = transaction,
                        .set_back = replica->times.offset_ms != 0,
                        .masks = replica->times.withholds && !original};
    page.codes = memory_allocate(LIMIT_BATCH_COMMANDS * sizeof *page.codes);
    if (page.codes == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    buffer_init(&page.items, 2u * LIMIT_FRAME_BYTES);
    enum conclave_code rv = fill_page(replica, &page, &params);
    if (rv == CONCLAVE_OK) {
        write_page(replica, &page, &params, answer);
        rv = answer->status;
    } else {
        codec_error_set(error, "the log cannot be read: %s", conclave_code_text(rv));
    }
    buffer_close(&page.items);
    memory_free(page.codes);
    return rv;
}

/* --- Answering. A query changes nothing, so a bug in it need not stop the node. --- */

/* Limit of failed assertions for each query method, because each one leaks memory. */
#define ASSERTIONS_MAX 100u

struct answering {
    struct replica *replica;
    struct store_watch watch;
    struct command_reader reader;
    struct slice method;
    const msgpack_object *params;        /* the parameters, if this answers a query */
    struct slice command;                /* the command, if this screens one (machine_screen) */
    struct machine_screening *screening; /* for machine_screen_hidden */
    struct buffer *answer;
    struct codec_error *error;
};

static enum conclave_code answer_query(void *context)
{
    struct answering *answering = context;
    struct replica *replica = answering->replica;
    struct kv_transaction *transaction = &answering->watch.base;
    struct slice method = answering->method;
    TRY(SEEDED_FAULT("query", method, transaction, answering->answer));
    if (reads_log(method)) {
        return read_log(replica, transaction, answering->params,
                        slice_is_text(method, LOG_ORIGINAL_METHOD), answering->answer,
                        answering->error);
    }
    if (tlog_is_query(method)) {
        return tlog_query(replica, transaction, method, answering->params, answering->answer,
                          answering->error);
    }
    const struct machine_log log = {.context = &answering->reader,
                                    .read_command = command_reader_read,
                                    .now_ms = batch_stamp_ms(replica) - replica->times.offset_ms,
                                    .withholds_nothing = !replica->times.withholds};
    return machine_query(transaction, &log, method, answering->params, replica->state.applied_index,
                         slice_of(replica->state.digest, sizeof replica->state.digest),
                         answering->answer, answering->error);
}

/* Returns the method's record of failed assertions, or a free slot for it. */
static struct failed_query *find_failed(struct halt *halt, struct slice method)
{
    struct failed_query *failed = halt->failed_queries;
    while (failed < &halt->failed_queries[HALT_FAILED_QUERIES - 1] && failed->count > 0 &&
           !slice_is_text(method, failed->method)) {
        failed++;
    }
    return failed;
}

static enum conclave_code report_bug(const struct answering *answering, enum conclave_code code)
{
    struct halt *halt = &answering->replica->halt;
    char method[sizeof halt->failed_queries[0].method];
    char cause[REPLICA_CAUSE_BYTES];
    (void)snprintf(method, sizeof method, "%.*s", (int)answering->method.size,
                   (const char *)answering->method.data);
    halt_cause(cause, code, &halt->assertion);
    if (halt->assertion.file != NULL) {
        struct failed_query *failed = find_failed(halt, answering->method);
        memcpy(failed->method, method, sizeof method);
        failed->count++;
    }
    halt->failed_query_count++;
    LOG_REPEATING(LOGGER_ERROR, 0, "a query failed because of a bug", FIELD_TEXT("method", method),
                  FIELD_TEXT("cause", cause));
    codec_error_set(answering->error, "%s failed because of a bug (%s): please report it", method,
                    cause);
    return CONCLAVE_INTERNAL;
}

/* Calls `run` with a read transaction. Stops the replica only if the disk is damaged. */
static enum conclave_code answer_guarded(struct answering *answering,
                                         enum conclave_code (*run)(void *context))
{
    struct replica *replica = answering->replica;
    struct halt *halt = &replica->halt;
    if (find_failed(halt, answering->method)->count >= ASSERTIONS_MAX) {
        codec_error_set(answering->error,
                        "this query has failed %u times because of a bug, and this node refuses it "
                        "until it is restarted",
                        ASSERTIONS_MAX);
        halt->failed_query_count++;
        return CONCLAVE_INTERNAL;
    }
    struct kv_transaction *transaction;
    TRY(kv_begin(replica->config.kv, false, &transaction));
    size_t size_before = answering->answer->size;
    store_watch_open(&answering->watch, transaction);
    command_reader_open(&answering->reader, replica);
    halt->log_damaged = false;
    halt->assertion.file = NULL;
    enum conclave_code rv = guard_run(run, answering, &halt->assertion);
    command_reader_close(&answering->reader);
    kv_abort(transaction);
    if (rv != CONCLAVE_CORRUPT && rv != CONCLAVE_INTERNAL) {
        return rv;
    }
    answering->answer->size = size_before;
    if (answering->watch.failure != CONCLAVE_CORRUPT && !halt->log_damaged) {
        return report_bug(answering, rv);
    }
    replica_fail(replica, CONCLAVE_CORRUPT, "data that a query reads is corrupt");
    return CONCLAVE_CORRUPT;
}

/* --- Public functions --- */

enum conclave_code replica_query(struct replica *replica, struct slice method,
                                 const msgpack_object *params, struct buffer *answer,
                                 struct codec_error *error)
{
    ASSERT(replica != NULL && params != NULL && answer != NULL && error != NULL);
    error->text[0] = 0;
    if (!reads_log(method) && !tlog_is_query(method) && !machine_is_query(method)) {
        return CONCLAVE_UNKNOWN_METHOD;
    }
    struct answering answering = {
        .replica = replica, .method = method, .params = params, .answer = answer, .error = error};
    enum conclave_code rv = answer_guarded(&answering, answer_query);
    if (rv == CONCLAVE_ARCHIVED) {
        archived_error(replica, replica->archived_index, error);
    }
    return rv;
}

enum conclave_code replica_author(struct replica *replica, struct slice author,
                                  struct machine_author *out)
{
    ASSERT(replica != NULL && out != NULL);
    struct kv_transaction *transaction;
    TRY(kv_begin(replica->config.kv, false, &transaction));
    enum conclave_code rv = machine_session_author(transaction, author, out);
    kv_abort(transaction);
    return rv;
}

enum conclave_code replica_reply(struct replica *replica, struct slice author, struct slice nonce,
                                 struct slice envelope, struct buffer *reply)
{
    ASSERT(replica != NULL && reply != NULL);
    struct kv_transaction *transaction;
    TRY(kv_begin(replica->config.kv, false, &transaction));
    enum conclave_code rv = machine_reply(transaction, author, nonce, envelope, reply);
    kv_abort(transaction);
    return rv;
}

/* All nodes ask each other for the time once a second (clocks.h), so a follower can tell too. A
 * node that has just started cannot, and assumes that all nodes run. */
static bool is_running(void *context, uint64_t node_id)
{
    const struct replica *replica = context;
    return node_id == replica->config.node_id ||
           replica->now_ms - replica->opened_ms < RUNNING_WITHIN_MS ||
           contact_within(replica, node_id, RUNNING_WITHIN_MS);
}

static enum conclave_code screen_command(void *context)
{
    struct answering *answering = context;
    struct replica *replica = answering->replica;
    const struct machine_peers peers = {replica, is_running};
    return machine_screen(&answering->watch.base,
                          batch_stamp_ms(replica) - replica->times.offset_ms, answering->command,
                          &peers, answering->answer);
}

enum conclave_code replica_screen(struct replica *replica, struct slice command,
                                  struct buffer *reply)
{
    ASSERT(replica != NULL && reply != NULL);
    struct codec_error error;
    struct answering answering = {.replica = replica,
                                  .method = slice_of_text("submit"),
                                  .command = command,
                                  .answer = reply,
                                  .error = &error};
    return answer_guarded(&answering, screen_command);
}

static enum conclave_code screen_hidden(void *context)
{
    struct answering *answering = context;
    struct replica *replica = answering->replica;
    return machine_screen_hidden(&answering->watch.base,
                                 batch_stamp_ms(replica) - replica->times.offset_ms,
                                 answering->command, answering->screening);
}

enum conclave_code replica_screen_hidden(struct replica *replica, struct slice command,
                                         struct machine_screening *screening)
{
    ASSERT(replica != NULL && screening != NULL);
    struct answering answering = {.replica = replica,
                                  .method = slice_of_text("submit"),
                                  .command = command,
                                  .screening = screening,
                                  .answer = &screening->bytes,
                                  .error = &screening->error};
    return answer_guarded(&answering, screen_hidden);
}

enum conclave_code replica_reads_public(struct replica *replica, bool *reads_public)
{
    ASSERT(replica != NULL && reads_public != NULL);
    struct kv_transaction *transaction;
    TRY(kv_begin(replica->config.kv, false, &transaction));
    enum conclave_code rv = machine_reads_public(transaction, reads_public);
    kv_abort(transaction);
    return rv;
}
