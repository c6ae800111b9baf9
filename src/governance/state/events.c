/* See events.h. */
#include "governance/state/events.h"

#include "common/base/state_version.h"
#include "common/codec/writer.h"
#include "common/schema/all.h"

/* The map of ballot.in cannot count its own pairs, because the next ballot reuses its header. */
#define BALLOT_PAIRS 8u

/* Writes the pairs that all events of an entry have in common. */
static void write_head(struct buffer *event, const char *type, uint64_t index, uint64_t time_ms)
{
    codec_write_text(event, "type"); /* must be the first pair: node/rpc/access.c relies on it */
    codec_write_text(event, type);
    codec_write_text(event, "index");
    codec_write_u64(event, index);
    codec_write_text(event, "time");
    codec_write_u64(event, time_ms);
}

/* Starts an event in context->event with the pairs that all events have. */
static struct codec_map begin(struct machine_context *context, const char *type)
{
    struct buffer *event = &context->event;
    buffer_clear(event);
    context->ballot_head_bytes = 0;
    struct codec_map map = codec_map_begin(event);
    write_head(event, type, context->index, context->head.time_ms);
    codec_write_text(event, "position");
    codec_write_u64(event, context->events.count);
    return map;
}

/* Passes the packed event to the sink. */
static enum conclave_code emit(struct machine_context *context)
{
    if (context->event.status != CONCLAVE_OK) {
        return context->event.status == CONCLAVE_NO_MEMORY ? CONCLAVE_NO_MEMORY : CONCLAVE_INTERNAL;
    }
    context->sink->event(context->sink->context, buffer_slice(&context->event));
    return CONCLAVE_OK;
}

static enum conclave_code end(struct machine_context *context, struct codec_map map)
{
    codec_map_end(map);
    TRY(emit(context));
    event_list_add(&context->events, buffer_slice(&context->event));
    return CONCLAVE_OK;
}

enum conclave_code events_begin(struct machine_context *context)
{
    bool is_genesis = context->head.commands == 0; /* entries before genesis have no events */
    struct key key;
    key_begin(&key, KEY_EVENTS);
    buffer_clear(&context->record);
    encode_u64(&context->record, is_genesis ? 1 : context->index);
    return store_put(context->transaction, &key, &context->record);
}

static enum conclave_code load_begin(struct kv_transaction *transaction, uint64_t *index,
                                     uint64_t *repairs_ms)
{
    struct key key;
    key_begin(&key, KEY_EVENTS);
    struct slice value;
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    *index = decode_u64(&decoder);
    *repairs_ms = value.size > sizeof *index ? decode_u64(&decoder) : 0;
    return decoder_done(&decoder) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code events_first(struct kv_transaction *transaction, uint64_t *index)
{
    uint64_t repairs_ms;
    return load_begin(transaction, index, &repairs_ms);
}

enum conclave_code events_begin_repairs(struct machine_context *context)
{
    struct key key;
    uint64_t index;
    enum conclave_code code = events_first(context->transaction, &index);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    key_begin(&key, KEY_EVENTS);
    buffer_clear(&context->record);
    encode_u64(&context->record, index);
    encode_u64(&context->record, context->head.time_ms);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code events_first_repair(struct kv_transaction *transaction, uint64_t *time_ms)
{
    uint64_t index;
    return load_begin(transaction, &index, time_ms);
}

enum conclave_code event_emit(struct machine_context *context, const char *type, const void *event)
{
    const struct schema_event *schema = schema_find_event(slice_of_text(type));
    ASSERT(schema != NULL);
    struct codec_map map = begin(context, type);
    schema_write(schema->fields(), event, &context->event);
    return end(context, map);
}

enum conclave_code event_emit_list(struct machine_context *context, const char *type,
                                   const void *event, struct slice list)
{
    const struct schema_event *schema = schema_find_event(slice_of_text(type));
    ASSERT(schema != NULL);
    struct schema_field fields[SCHEMA_FIELDS_MAX];
    uint32_t count = schema_count(schema->fields());
    ASSERT(count > 0 && count <= SCHEMA_FIELDS_MAX);
    memcpy(fields, schema->fields(), count * sizeof fields[0]);
    ASSERT(fields[count - 1].type == SCHEMA_LIST);
    const char *last = fields[count - 1].name;
    fields[count - 1].name = NULL;
    struct codec_map map = begin(context, type);
    schema_write(fields, event, &context->event);
    codec_write_text(&context->event, last);
    codec_write_raw(&context->event, list);
    return end(context, map);
}

enum conclave_code events_pass_on(struct machine_context *context, const struct event_list *list)
{
    if (list->stored.status != CONCLAVE_OK) {
        return store_buffer_failure(&list->stored);
    }
    struct event_reader reader = {.decoder = decoder_of(buffer_slice(&list->stored))};
    struct stored_event event;
    enum conclave_code code;
    while ((code = event_reader_next(&reader, &event)) == CONCLAVE_OK) {
        ASSERT(event.packed.size > 0);
        context->sink->event(context->sink->context, event.packed);
        event_list_add(&context->events, event.packed);
    }
    ASSERT(code == CONCLAVE_NOT_FOUND && context->events.count == list->count);
    return CONCLAVE_OK;
}

enum conclave_code event_cluster_changed(struct machine_context *context, const char *reads,
                                         uint32_t auto_replace_s)
{
    const struct cluster_changed_event event = {.reads = slice_of_text(reads),
                                                .auto_replace_s = auto_replace_s};
    return event_emit(context, "cluster.changed", &event);
}

enum conclave_code event_archive_allowed(struct machine_context *context, uint64_t before)
{
    const struct archive_allowed_event event = {.before = before};
    return event_emit(context, "archive.allowed", &event);
}

enum conclave_code event_cluster_repaired(struct machine_context *context,
                                          const struct command *command)
{
    const struct cluster_repaired_event event = {.command = command->envelope->kind,
                                                 .by = command->envelope->author};
    return context->head.state_version < STATE_VERSION_5
               ? CONCLAVE_OK
               : event_emit(context, "cluster.repaired", &event);
}

enum conclave_code event_cluster_upgraded(struct machine_context *context, uint32_t rules)
{
    const struct cluster_upgraded_event event = {.rules = rules};
    return event_emit(context, "cluster.upgraded", &event);
}

enum conclave_code event_time_set(struct machine_context *context, uint64_t back_to_ms)
{
    const struct time_set_event event = {.back_to = back_to_ms};
    return event_emit(context, "time.set", &event);
}

enum conclave_code event_member_changed(struct machine_context *context, struct slice member,
                                        const char *status)
{
    const struct member_changed_event event = {.member = member, .status = slice_of_text(status)};
    return event_emit(context, "member.changed", &event);
}

enum conclave_code event_node_changed(struct machine_context *context, uint64_t node,
                                      const char *role)
{
    const struct node_changed_event event = {.node = node, .role = slice_of_text(role)};
    return event_emit(context, "node.changed", &event);
}

enum conclave_code event_seat_taken(struct machine_context *context, uint64_t voter,
                                    uint64_t standby)
{
    const struct seat_taken_event event = {.node = voter, .by = standby};
    return event_emit(context, "seat.taken", &event);
}

enum conclave_code event_policy_changed(struct machine_context *context, struct slice policy,
                                        uint32_t version)
{
    const struct policy_changed_event event = {.policy = policy, .version = version};
    return event_emit(context, "policy.changed", &event);
}

enum conclave_code event_proposal_changed(struct machine_context *context, struct slice proposal,
                                          const char *stage, uint32_t revision)
{
    const struct proposal_changed_event event = {
        .proposal = proposal, .stage = slice_of_text(stage), .revision = revision};
    return event_emit(context, "proposal.changed", &event);
}

enum conclave_code event_poll_opened(struct machine_context *context, struct slice poll,
                                     struct slice title, uint64_t closes_at_ms)
{
    const struct poll_opened_event event = {
        .poll = poll, .title = title, .closes_at = closes_at_ms};
    return event_emit(context, "poll.opened", &event);
}

/* Appends a map key that is already packed as MessagePack. This shortcut is worthwhile for
 * ballot.in, because nearly all events are ballots. */
#define PACKED_KEY(event_, head_, key_) buffer_append((event_), head_ key_, sizeof(head_ key_) - 1)

static void write_ballot(struct buffer *event, uint32_t position, const struct event_ballot *ballot)
{
    PACKED_KEY(event, "\xa8", "position");
    codec_write_u64(event, position);
    PACKED_KEY(event, "\xa4", "poll");
    codec_write_string(event, ballot->poll);
    PACKED_KEY(event, "\xa6", "member");
    codec_write_string(event, ballot->member);
    PACKED_KEY(event, "\xa6", "ballot");
    codec_write_u64(event, ballot->ballot);
    PACKED_KEY(event, "\xa7", "ballots");
    codec_write_u64(event, ballot->ballots);
}

void event_write_ballot(struct buffer *event, uint64_t index, uint64_t time_ms, uint32_t position,
                        const struct event_ballot *ballot)
{
    codec_write_map(event, BALLOT_PAIRS);
    write_head(event, "ballot.in", index, time_ms);
    write_ballot(event, position, ballot);
}

enum conclave_code event_ballot_in(struct machine_context *context,
                                   const struct event_ballot *ballot)
{
    struct buffer *event = &context->event;
    if (context->ballot_head_bytes == 0) {
        buffer_clear(event);
        codec_write_map(event, BALLOT_PAIRS);
        write_head(event, "ballot.in", context->index, context->head.time_ms);
        context->ballot_head_bytes = event->size;
    }
    event->size = context->ballot_head_bytes; /* reuse the common fields of the previous ballot */
    write_ballot(event, context->events.count, ballot);
    event_list_add_ballot(&context->events, ballot);
    return emit(context);
}

enum conclave_code event_poll_closed(struct machine_context *context, struct slice poll,
                                     const char *by, struct slice decisions)
{
    struct buffer *event = &context->event;
    struct codec_map map = begin(context, "poll.closed");
    codec_pair_string(event, "poll", poll);
    codec_pair_text(event, "by", by);
    codec_write_text(event, "decisions");
    codec_write_raw(event, decisions);
    return end(context, map);
}
