/* Plays the leader of a history. See history.h. */
/* cppcheck-suppress-file nullPointerOutOfMemory ; a test ends at such a failure */
#include "generator/history.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <unistd.h>

#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "generator/backup.h"
#include "generator/campaign.h"
#include "generator/commands.h"
#include "generator/described.h"
#include "generator/hidden.h"
#include "generator/marked.h"
#include "generator/milestones.h"
#include "generator/progress.h"
#include "generator/queries.h"
#include "generator/records.h"
#include "generator/upgraded.h"
#include "governance/cluster/node_lost.h"
#include "governance/cluster/pulse.h"
#include "governance/cluster/replacement.h"
#include "governance/cluster/signers.h"
#include "governance/timer_command.h"
#include "common/json/convert.h"
#include "support/actors.h"
#include "support/hidden_play.h"

#define START_MS        UINT64_C(1767225600000)
#define PROGRESS_ROUNDS 16u /* between two checks of progress.h */
#define CLOSES_MAX      8u
#define SHOWN_BYTES     1500

/* The sorts of histories, by their seed. */
static const struct sort {
    uint32_t first_version, last_version;
    bool adopts; /* a constitution */
} sorts[] = {
    {STATE_VERSION_4, STATE_VERSION_4, false},     {STATE_VERSION_MAX, STATE_VERSION_MAX, true},
    {STATE_VERSION_4, STATE_VERSION_MAX, false},   {STATE_VERSION_4, STATE_VERSION_4, false},
    {STATE_VERSION_MAX, STATE_VERSION_MAX, false}, {STATE_VERSION_2, STATE_VERSION_MAX, false},
    {STATE_VERSION_5, STATE_VERSION_MAX, true},    {STATE_VERSION_4, STATE_VERSION_MAX, true},
    {STATE_VERSION_5, STATE_VERSION_MAX, false}};

#define SORTS (sizeof sorts / sizeof *sorts)

/* The batch that is being made. */
struct pending {
    struct batch_parts parts;
    struct buffer commands[HISTORY_BATCH_COMMANDS];
    struct buffer internal_commands[2];
    struct slice command_slices[HISTORY_BATCH_COMMANDS], internal_slices[2];
    struct slice closes[CLOSES_MAX];
    char close_ids[CLOSES_MAX][LIMIT_ID_BYTES + 1];
};

static const struct sort *sort_of(uint64_t seed)
{
    return &sorts[seed % SORTS];
}

bool history_adopts(uint64_t seed)
{
    return sort_of(seed)->adopts;
}

void history_fail(const struct history *history, const char *format, ...)
{
    va_list arguments;
    (void)fflush(stdout);
    (void)fprintf(stderr, "seed %" PRIu64 ", entry %" PRIu64 ", version %" PRIu32 ": ",
                  history->options.seed, history->index, history->version);
    va_start(arguments, format);
    (void)vfprintf(stderr, format, arguments);
    va_end(arguments);
    (void)fputc('\n', stderr);
    _exit(1);
}

void history_expect(const struct history *history, enum conclave_code code, const char *what)
{
    if (code != CONCLAVE_OK) {
        history_fail(history, "%s failed: %s", what, conclave_code_name(code));
    }
}

void history_show(const char *label, struct slice packed)
{
    json_t *json = convert_packed_to_json(packed);
    char *text = json == NULL ? NULL : json_dumps(json, JSON_ENCODE_ANY);
    printf("%s %.*s\n", label, SHOWN_BYTES, text == NULL ? "(not JSON)" : text);
    (void)fflush(stdout);
    free(text);
    json_decref(json);
}

struct outcome history_outcome(const struct machine_decided *decided)
{
    struct outcome outcome = {.code = decided->code};
    struct codec_tree reply;
    if (decided->code != CONCLAVE_OK) {
        ASSERT(codec_parse(&reply, decided->reply) == CONCLAVE_OK);
        outcome.reason = refusal_from_name(value_bytes(value_get(&reply.root, "reason")));
        codec_tree_close(&reply);
    }
    return outcome;
}

static void note_outcome(void *outcome, const struct machine_decided *decided)
{
    *(struct outcome *)outcome = history_outcome(decided);
}

static void ignore_event(void *context, struct slice event)
{
    (void)context;
    (void)event;
}

void history_apply(const struct history *history, struct kv_transaction *transaction,
                   uint64_t index, const struct batch_parts *parts, const struct machine_sink *sink)
{
    struct buffer batch;
    buffer_init(&batch, LIMIT_BATCH_BYTES);
    batch_write_parts(&batch, parts);
    history_expect(history, batch.status, "writing a batch");
    history_expect(history, machine_apply(transaction, index, buffer_slice(&batch), sink),
                   "every node would halt: applying an entry");
    buffer_close(&batch);
}

struct outcome history_try(const struct history *history, struct kv_transaction *transaction,
                           uint64_t index, const struct batch_parts *parts)
{
    struct outcome decided = {0};
    const struct machine_sink sink = {
        .context = &decided, .reply = note_outcome, .event = ignore_event};
    history_apply(history, transaction, index, parts, &sink);
    return decided;
}

/* --- What a leader adds to a batch --- */

/* Lets time pass: usually a moment, sometimes up to the next deadline or for days. */
static uint64_t next_stamp(struct history *history, struct kv_transaction *transaction)
{
    const struct machine_times *times = &history->times;
    uint64_t due_ms;
    if (sim_random_happens(&history->random, 20)) {
        return times->stamp_ms + sim_random_below(&history->random, 40 * DAY_MS);
    }
    if (chance(&history->random, 4) && machine_next_due(transaction, &due_ms) == CONCLAVE_OK &&
        due_ms > times->time_ms && due_ms - times->time_ms < 40 * DAY_MS) {
        return due_ms + times->offset_ms - 1 + sim_random_below(&history->random, 3);
    }
    return times->stamp_ms + sim_random_below(&history->random, 2000);
}

static struct buffer *add_internal_command(struct pending *pending)
{
    struct buffer *buffer = &pending->internal_commands[pending->parts.internal_count++];
    buffer_clear(buffer);
    return buffer;
}

static void add_due(struct history *history, struct kv_transaction *transaction,
                    struct pending *pending)
{
    uint32_t timers = 0;
    history_expect(history,
                   machine_due(transaction, history->now_ms, pending->closes, CLOSES_MAX,
                               &pending->parts.close_count),
                   "finding the polls that are due");
    for (uint32_t i = 0; i < pending->parts.close_count; i++) { /* they point into the store */
        ASSERT(value_copy_id(pending->close_ids[i], pending->closes[i]));
        pending->closes[i] = slice_of_text(pending->close_ids[i]);
    }
    uint32_t most = chance(&history->random, 20) ? 1 : TIMER_RUN_MAX;
    history_expect(history, machine_timers_due(transaction, history->now_ms, most, &timers),
                   "finding the timers that are due");
    if (timers > 0) {
        timer_write_internal_command(add_internal_command(pending), most);
    }
    history->counts->closings += pending->parts.close_count;
    history->counts->timers += timers;
}

/* Reports a lost log, a replaced voter or the key of a node, whether or not it fits the state. */
static void add_node_report(struct history *history, struct pending *pending)
{
    uint64_t node_id = 1 + sim_random_below(&history->random, LIMIT_NODES);
    uint64_t other_id = 1 + sim_random_below(&history->random, LIMIT_NODES);
    uint64_t choice =
        sim_random_below(&history->random, history->version < STATE_VERSION_4 ? 2 : 4);
    struct buffer *command = add_internal_command(pending);
    if (choice == 0) {
        uint8_t token_hash[AUTH_SHA256_BYTES];
        auth_sha256(slice_of(&history->serial, sizeof history->serial), token_hash);
        node_lost_write(command, node_id, token_hash);
    } else if (choice == 1) {
        replacement_write_internal_command(command, node_id, other_id);
    } else {
        struct auth_key key;
        uint8_t proof[AUTH_SIGNATURE_BYTES];
        actor_node_key(&key, node_id);
        signers_key_statement(command, history->cluster_id, node_id);
        auth_sign(&key, buffer_slice(command), proof);
        buffer_clear(command);
        signers_write_key_internal_command(command, node_id, key.public_key, proof);
    }
}

/* Reports an outage of the nodes or the gateways, or only that they are up. Some pulses have an
 * outdated offset. */
static void add_pulse(struct history *history, struct pending *pending)
{
    bool is_resumed = chance(&history->random, 80);
    uint64_t offset_ms = history->times.offset_ms + (chance(&history->random, 5) ? 1 : 0);
    if (history->version < STATE_VERSION_8 || chance(&history->random, 40)) {
        pulse_write_internal_command(add_internal_command(pending), is_resumed, offset_ms);
        return;
    }
    const uint64_t silences_ms[] = {0, 0, 1, 30000, 3600000, 86400000, 3456000000, UINT64_MAX};
    const uint64_t silent_ms =
        silences_ms[sim_random_below(&history->random, COUNT_OF(silences_ms))];
    pulse_write_gateways(add_internal_command(pending), offset_ms, silent_ms);
}

static void begin_batch(struct history *history, struct pending *pending)
{
    struct kv_transaction *transaction;
    history_expect(history, kv_begin(history->replay.kv, false, &transaction), "reading the state");
    pending->parts = (struct batch_parts){.time_ms = next_stamp(history, transaction)};
    history->now_ms = pending->parts.time_ms - history->times.offset_ms;
    if (history->version >= STATE_VERSION_7 &&
        chance(&history->random, history->times.awaits_pulse ? 50 : 6)) {
        add_pulse(history, pending);
    } else if (chance(&history->random, 85)) { /* otherwise the leader is late */
        add_due(history, transaction, pending);
    }
    if (history->version >= STATE_VERSION_3 && chance(&history->random, 8)) {
        add_node_report(history, pending);
    }
    kv_abort(transaction);
}

/* --- Entries --- */

static void read_head(struct history *history)
{
    struct kv_transaction *transaction;
    struct machine_cluster cluster;
    history_expect(history, kv_begin(history->replay.kv, false, &transaction), "reading the state");
    history_expect(history, machine_times(transaction, &history->times), "reading log time");
    history_expect(history, machine_state_version(transaction, &history->version),
                   "reading the version");
    history_expect(history, machine_cluster(transaction, &cluster), "reading the cluster");
    memcpy(history->cluster_id, cluster.id, sizeof history->cluster_id);
    milestones_note_state(history, transaction);
    kv_abort(transaction);
}

static struct buffer *add_batch(struct history *history)
{
    if (++history->index >= history->batch_capacity) {
        history->batch_capacity = 2 * history->index;
        struct buffer *batches =
            realloc(history->batches, history->batch_capacity * sizeof *batches);
        ASSERT(batches != NULL);
        history->batches = batches;
    }
    return &history->batches[history->index];
}

static void apply_batch(struct history *history, struct pending *pending)
{
    struct batch_parts *parts = &pending->parts;
    bool later_format = history->version >= STATE_VERSION_3;
    for (uint32_t i = 0; i < parts->command_count; i++) {
        pending->command_slices[i] = buffer_slice(&pending->commands[i]);
        later_format |= slice_is_text(envelope_kind(pending->command_slices[i]), "cluster.upgrade");
    }
    for (uint32_t i = 0; i < parts->internal_count; i++) {
        pending->internal_slices[i] = buffer_slice(&pending->internal_commands[i]);
    }
    parts->version = later_format ? BATCH_WITH_INTERNAL_COMMANDS : BATCH_FIRST;
    parts->closes = pending->closes;
    parts->commands = pending->command_slices;
    parts->internal_commands = pending->internal_slices;

    uint64_t rule_changes = history->rule_changes;
    struct buffer *batch = add_batch(history);
    buffer_init(batch, LIMIT_BATCH_BYTES);
    batch_write_parts(batch, parts);
    history_expect(history, batch->status, "writing a batch");
    if (history->options.verbose) {
        printf("entry %" PRIu64 " at %" PRIu64 ": %" PRIu32 " closings, %" PRIu32 " internal\n",
               history->index, history->now_ms, parts->close_count, parts->internal_count);
    }
    described_check_batch(history, history->index, parts, buffer_slice(batch));
    if (history->version == STATE_VERSION_4 && history->people.count > 0) {
        upgraded_check_batch(history, parts);
    }
    if (audit_replay_batch(&history->replay, history->index, buffer_slice(batch)) != CONCLAVE_OK) {
        /* The replay hides the state machine's code, so apply the entry again for the report. */
        struct kv_transaction *transaction;
        history_expect(history, kv_begin(history->replay.kv, true, &transaction),
                       "trying an entry");
        (void)history_try(history, transaction, history->index, parts);
        history_fail(history, "the leaves of the entry cannot be written, so every node halts");
    }
    read_head(history);
    backup_add_entry(history, parts);
    history->now_ms = history->times.time_ms; /* it can have been set back */
    for (uint32_t i = 0; i < parts->command_count; i++) {
        commands_learn(history, parts->commands[i], history->replay.codes[i]);
    }
    if (history->rule_changes != rule_changes) {
        commands_learn_rules(history);
    }
    history->command_total += parts->command_count;
    *parts = (struct batch_parts){0};
}

void history_flush(struct history *history)
{
    if (history->pending->parts.command_count > 0) {
        history->pending->parts.time_ms = history->now_ms + history->times.offset_ms;
        apply_batch(history, history->pending);
    }
}

void history_submit(struct history *history, struct slice command)
{
    struct pending *pending = history->pending;
    struct buffer *buffer = &pending->commands[pending->parts.command_count++];
    buffer_clear(buffer);
    buffer_append(buffer, command.data, command.size);
    if (pending->parts.command_count == HISTORY_BATCH_COMMANDS ||
        command.size > LIMIT_BATCH_BYTES / (2 * HISTORY_BATCH_COMMANDS)) {
        history_flush(history);
    }
}

void history_wait(struct history *history, uint64_t time_ms)
{
    struct kv_transaction *transaction;
    history_flush(history);
    history->now_ms = time_ms > history->now_ms ? time_ms : history->now_ms;
    history->pending->parts.time_ms = history->now_ms + history->times.offset_ms;
    history_expect(history, kv_begin(history->replay.kv, false, &transaction), "reading the state");
    add_due(history, transaction, history->pending);
    kv_abort(transaction);
    if (history->pending->parts.close_count + history->pending->parts.internal_count > 0) {
        apply_batch(history, history->pending);
    }
}

static void found(struct history *history, struct pending *pending, uint32_t version)
{
    struct actor chair;
    actor_init(&chair, "chair");
    actor_genesis_of(&chair, &pending->commands[0], HISTORY_NODES, START_MS,
                     version == STATE_VERSION_2 ? 0 : version);
    pending->parts = (struct batch_parts){.time_ms = START_MS, .command_count = 1};
    history->index = 1; /* Raft's first configuration */
    history->version = version;
    history->now_ms = START_MS;
    apply_batch(history, pending);
    people_found(history, &chair.key);
    commands_begin(history);
}

/* Continues the log under a new cluster id, as after `conclave restore`. */
static void restore(struct history *history, struct pending *pending)
{
    const struct person *person = people_restorer(history);
    if (person == NULL) {
        return;
    }
    struct actor chair = {.key = *person->keys[0], .nonces = UINT32_MAX};
    struct genesis_former former = {
        .count = 1, .index = history->index, .leaves = history->replay.tree.size};
    struct merkle_hash root;
    merkle_root(&history->replay.tree, &root);
    memcpy(chair.id, person->id, sizeof chair.id);
    memcpy(former.clusters[0], history->cluster_id, sizeof former.clusters[0]);
    memcpy(former.digest, history->replay.digest, sizeof former.digest);
    memcpy(former.root, root.bytes, sizeof former.root);
    actor_restore(&chair, &pending->commands[0], HISTORY_NODES, history->now_ms, &former);
    pending->parts = (struct batch_parts){.time_ms = history->times.stamp_ms, .command_count = 1};
    apply_batch(history, pending);
}

static void play_batch(struct history *history, struct pending *pending)
{
    uint64_t left = history->options.commands - history->drafted;
    uint64_t most = chance(&history->random, 3) ? HISTORY_BATCH_COMMANDS : 3;
    uint64_t count = sim_random_between(&history->random, 1, most < left ? most : left);
    size_t size = 0;
    begin_batch(history, pending);
    if (pending->parts.close_count + pending->parts.internal_count > 0 &&
        chance(&history->random, 50)) {
        count = 0;
    }
    while (pending->parts.command_count < count &&
           size < LIMIT_BATCH_BYTES - 2 * LIMIT_COMMAND_BYTES) {
        struct buffer *command = &pending->commands[pending->parts.command_count++];
        commands_make(history, command);
        size += command->size;
    }
    history->drafted += pending->parts.command_count;
    apply_batch(history, pending);
}

static void play(struct history *history, struct pending *pending)
{
    const struct sort *sort = sort_of(history->options.seed);
    const uint64_t commands = history->options.commands;
    uint64_t restore_round = sim_random_below(&history->random, commands);
    history->adoption_at = sort->adopts
                               ? sim_random_between(&history->random, commands / 20, commands / 3)
                               : UINT64_MAX;
    files_begin(history);
    found(history, pending, sort->first_version);
    for (uint64_t round = 0; history->drafted < commands && round < 2 * commands; round++) {
        uint32_t versions = sort->last_version - sort->first_version + 1;
        history->version_most = sort->first_version +
                                (uint32_t)(versions * history->drafted / commands);
        (round == restore_round ? restore : play_batch)(history, pending);
        if (history->times.has_constitution && chance(&history->random, 50)) {
            campaign_play(history);
        }
        if (history->hides && chance(&history->random, 50)) {
            hidden_work(history);
        }
        if (history->times.has_constitution && round % PROGRESS_ROUNDS == 0) {
            progress_check(history);
        }
        queries_play(history);
        queries_play(history);
    }
    if (history->times.has_constitution) {
        campaign_amend(history);
    }
}

void history_play(const struct history_options *options, struct counts *counts)
{
    struct history *history = calloc(1, sizeof *history);
    struct pending pending;
    ASSERT(history != NULL);
    history->options = *options;
    history->random.state = options->seed;
    history->counts = counts;
    history->hides = options->seed / SORTS % 2 == 0;
    history->hides_by_nodes = options->seed / SORTS % 4 == 2;
    buffer_init(&history->sealed, SIZE_MAX);
    hidden_play_seed(options->seed);
    history->serial = 1; /* the nonce of genesis */
    history->pending = &pending;
    history->entries = tmpfile();
    ASSERT(history->entries != NULL);
    history_expect(history, audit_replay_open(&history->replay), "opening the state");
    for (size_t i = 0; i < HISTORY_BATCH_COMMANDS; i++) {
        buffer_init(&pending.commands[i], 2 * LIMIT_COMMAND_BYTES);
    }
    buffer_init(&pending.internal_commands[0], LIMIT_NOTICE_BYTES);
    buffer_init(&pending.internal_commands[1], LIMIT_NOTICE_BYTES);

    play(history, &pending);
    records_check(history);
    marked_check(history);
    backup_check_all(history);
    counts->histories++;

    for (size_t i = 0; i < HISTORY_BATCH_COMMANDS; i++) {
        buffer_close(&pending.commands[i]);
    }
    buffer_close(&pending.internal_commands[0]);
    buffer_close(&pending.internal_commands[1]);
    for (size_t i = 2; i <= history->index; i++) {
        buffer_close(&history->batches[i]);
    }
    buffer_close(&history->sealed);
    (void)fclose(history->entries);
    audit_replay_close(&history->replay);
    free(history->batches);
    free(history);
}
