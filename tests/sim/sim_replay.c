/* See sim_replay.h. */
#include "sim/sim_replay.h"

#include <inttypes.h>
#include <stdlib.h>

#include "common/kv/kv_memory.h"
#include "governance/machine.h"
#include "proof/audit/audit.h"
#include "sim/sim_unpack.h"
#include "sim/sim_write.h"

struct event {
    uint32_t commands; /* 0 for closings and timers, otherwise its command's position plus 1 */
    size_t offset;     /* in `bytes` */
};

struct sim_replay {
    struct kv *store;
    struct audit *audit;
    uint64_t index;
    /* About the latest entry: */
    struct parts parts;
    struct audit_command commands[LIMIT_BATCH_COMMANDS];
    struct buffer bytes; /* its packed events */
    struct event *events;
    size_t event_count, event_capacity, events_taken;
    msgpack_unpacked taken;
};

void sim_replay_open(struct sim *sim)
{
    struct sim_replay *replay = sim->replay = sim_checked(calloc(1, sizeof *replay));
    ASSERT(kv_memory_open(&replay->store) == CONCLAVE_OK);
    ASSERT(audit_open_with(&(struct audit_options){0}, &replay->audit) == CONCLAVE_OK);
    buffer_init(&replay->bytes, 16u * LIMIT_BATCH_BYTES);
    msgpack_unpacked_init(&replay->taken);
}

void sim_replay_close(struct sim *sim)
{
    struct sim_replay *replay = sim->replay;
    if (replay != NULL) {
        msgpack_unpacked_destroy(&replay->taken);
        free(replay->events);
        buffer_close(&replay->bytes);
        audit_close(replay->audit);
        kv_close(replay->store);
        free(replay);
    }
}

static void note_reply(void *context, const struct machine_decided *decided)
{
    struct sim_replay *replay = context;
    replay->commands[decided->position].code = decided->code;
}

static void note_event(void *context, struct slice event)
{
    struct sim_replay *replay = context;
    struct part part = replay->parts.current;
    replay->events = sim_reserve(replay->events, &replay->event_capacity, sizeof *replay->events,
                                 replay->event_count);
    replay->events[replay->event_count++] = (struct event){
        .commands = part.kind == PART_COMMAND ? part.number + 1 : 0, .offset = replay->bytes.size};
    buffer_append(&replay->bytes, event.data, event.size);
    ASSERT(replay->bytes.status == CONCLAVE_OK);
}

static void say_events(struct sim *sim)
{
    struct sim_replay *replay = sim->replay;
    const msgpack_object *event;
    while (sim->options.verbose && (event = sim_replay_event(sim, UINT32_MAX)) != NULL) {
        char text[SIM_BROKEN_SIZE];
        (void)msgpack_object_print_buffer(text, sizeof text, *event);
        sim_say(sim, "log %" PRIu64 ": event %s", replay->index, text);
    }
    replay->events_taken = 0;
}

static enum conclave_code apply(struct sim_replay *replay, struct slice batch)
{
    struct kv_transaction *transaction;
    const struct machine_sink sink = {
        .context = replay, .reply = note_reply, .event = note_event, .parts = &replay->parts};
    replay->parts = (struct parts){0};
    ASSERT(kv_begin(replay->store, true, &transaction) == CONCLAVE_OK);
    enum conclave_code code = machine_apply(transaction, replay->index, batch, &sink);
    if (code != CONCLAVE_OK) {
        kv_abort(transaction);
        return code;
    }
    return kv_commit(transaction);
}

static enum conclave_code audit_batch(struct sim_replay *replay, struct slice bytes)
{
    struct batch batch;
    struct slice closes[LIMIT_OPEN_POLLS];
    struct slice internal_commands[LIMIT_BATCH_NOTICES];
    ASSERT(batch_decode(&batch, bytes) == CONCLAVE_OK);
    for (uint32_t i = 0; i < batch.close_count; i++) {
        closes[i] = unpack_bytes(&batch.closes[i]);
    }
    for (uint32_t i = 0; i < batch.command_count; i++) {
        replay->commands[i].bytes = unpack_bytes(&batch.commands[i]);
    }
    for (uint32_t i = 0; i < batch.internal_count; i++) {
        internal_commands[i] = unpack_bytes(&batch.internal_commands[i]);
    }
    const struct audit_entry entry = {.index = replay->index,
                                      .batch = true,
                                      .time_ms = batch.time_ms,
                                      .closes = closes,
                                      .close_count = batch.close_count,
                                      .commands = replay->commands,
                                      .command_count = batch.command_count,
                                      .with_internal_commands = batch.version != BATCH_FIRST,
                                      .internal_commands = internal_commands,
                                      .internal_count = batch.internal_count};
    enum conclave_code code = audit_entry(replay->audit, &entry);
    batch_close(&batch);
    return code;
}

void sim_replay_entry(struct sim *sim, uint64_t index, const struct log_entry *entry)
{
    struct sim_replay *replay = sim->replay;
    if (replay == NULL || sim->broken[0] != 0) {
        return;
    }
    replay->index = index;
    replay->event_count = replay->events_taken = 0;
    buffer_clear(&replay->bytes);
    bool is_batch = entry->type == LOG_ENTRY_COMMAND;
    enum conclave_code code = is_batch ? apply(replay, entry->data) : CONCLAVE_OK;
    say_events(sim);
    if (code == CONCLAVE_OK) {
        code = is_batch ? audit_batch(replay, entry->data)
                        : audit_entry(replay->audit, &(struct audit_entry){.index = index});
    }
    if (code != CONCLAVE_OK) {
        sim_break(sim, "audit: entry %" PRIu64 ": %s", index,
                  code == CONCLAVE_NOT_PROVEN ? audit_fault(replay->audit)->text
                                              : conclave_code_name(code));
    }
    sim_count(sim, SIM_entries_audited);
}

const char *sim_replay_code(const struct sim *sim, uint32_t position)
{
    return conclave_code_name(sim->replay->commands[position].code);
}

const msgpack_object *sim_replay_event(struct sim *sim, uint32_t commands)
{
    struct sim_replay *replay = sim->replay;
    if (replay == NULL || replay->events_taken == replay->event_count ||
        replay->events[replay->events_taken].commands > commands) {
        return NULL;
    }
    size_t offset = replay->events[replay->events_taken++].offset;
    ASSERT(msgpack_unpack_next(&replay->taken, (const char *)replay->bytes.data, replay->bytes.size,
                               &offset) == MSGPACK_UNPACK_SUCCESS);
    return &replay->taken.data;
}

enum conclave_code sim_replay_ask(struct sim *sim, const char *method, struct slice params,
                                  struct buffer *answer)
{
    static const uint8_t digest[16];
    struct kv_transaction *transaction;
    struct codec_error error = {.text = ""};
    struct codec_tree tree;
    ASSERT(codec_parse(&tree, params) == CONCLAVE_OK);
    ASSERT(kv_begin(sim->replay->store, false, &transaction) == CONCLAVE_OK);
    enum conclave_code code = machine_query(transaction, NULL, slice_of_text(method), &tree.root,
                                            sim->replay->index, slice_of(digest, sizeof digest),
                                            answer, &error);
    kv_abort(transaction);
    codec_tree_close(&tree);
    return code;
}

const msgpack_object *sim_replay_get(struct sim *sim, const char *method, const char *id,
                                     struct sim_answered *answer)
{
    struct buffer params;
    buffer_init(&params, LIMIT_QUERY_BYTES);
    codec_write_map(&params, 1);
    pair(&params, "id", id);
    buffer_init(&answer->bytes, LIMIT_ANSWER_BYTES);
    msgpack_unpacked_init(&answer->unpacked);
    ASSERT(sim_replay_ask(sim, method, buffer_slice(&params), &answer->bytes) == CONCLAVE_OK);
    buffer_close(&params);
    ASSERT(msgpack_unpack_next(&answer->unpacked, (const char *)answer->bytes.data,
                               answer->bytes.size, NULL) == MSGPACK_UNPACK_SUCCESS);
    return &answer->unpacked.data;
}

uint64_t sim_replay_next_due(const struct sim *sim)
{
    struct kv_transaction *transaction;
    uint64_t due_ms = 0;
    ASSERT(kv_begin(sim->replay->store, false, &transaction) == CONCLAVE_OK);
    enum conclave_code code = machine_next_due(transaction, &due_ms);
    kv_abort(transaction);
    ASSERT(code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND);
    return code == CONCLAVE_OK ? due_ms : UINT64_MAX;
}
