/* Applies committed entries to the state machine. Read it from the end: apply_run decides how far
 * to go, apply_some runs one transaction and reports its results, and apply_batch gives one entry
 * to the state machine, which calls the functions sink_* back.
 *
 * A bug in the state machine would stop every node at the same entry. The cluster can then agree to
 * skip the faulty part, which is "set aside". A "warrant" is the later entry that says so
 * (halt/halt.h). */
#include "node/consensus/apply.h"

#include "common/base/memory.h"
#include "common/base/mutant.h"
#include "common/codec/envelope.h"
#include "node/consensus/catchup/archived.h"
#include "node/consensus/checkpoint/checkpoint_saved.h"
#include "node/consensus/halt/lookahead.h"
#include "node/consensus/halt/store_watch.h"
#include "node/consensus/propose/batch.h"
#include "node/consensus/propose/forward.h"
#include "node/consensus/propose/upgrade.h"
#include "node/consensus/raft/driver.h"
#include "governance/cluster/signers.h"
#include "governance/machine.h"
#include "governance/text/withheld.h"

/* Limits of one transaction, and of the transactions in one iteration of the event loop. */
#define TRANSACTION_ENTRIES    64u
#define TRANSACTION_BYTES      (4u * 1024u * 1024u)
#define ITERATION_TRANSACTIONS 4u
/* time limit for applying entries in one iteration, so that other events do not wait long */
#define ITERATION_US 20000u
/* bytes of committed entries that a follower collects for one transaction: some 60 ballots */
#define COLLECT_BYTES (16u * 1024u)
#define COLLECT_MS    10u /* longest time that a follower waits for more entries */
#define EVENT_BYTES   (64u * 1024u * 1024u)

/* The decision of a command that is pending on this node. It is reported once the transaction is
 * committed. apply.h says why not earlier. */
struct decision {
    struct decision *next;
    struct pending_record *record;
    size_t reply_size;
    uint8_t reply[];
};

struct applying {
    struct replica *replica;
    struct kv_transaction *transaction;
    struct state state; /* copied to the replica when the transaction is committed */
    struct merkle_tree tree;
    size_t bytes;
    bool configured;            /* the last entry was a configuration */
    bool has_internal;          /* an entry had internal commands */
    enum conclave_code failure; /* error in a callback of the state machine (machine_sink) */

    const struct batch *batch; /* the entry being applied */
    struct slice data;         /* its bytes, or those of the amended entry */
    struct buffer amended;
    struct store_watch watch;
    struct kv_digest digest;
    struct parts parts;
    struct guard_failure assertion;
    uint64_t warrant_index; /* index of the entry's last warrant; 0: none */
    bool buggy;             /* applying has failed because of a bug, not because of the store */
    bool emptied;           /* an entry was set aside as a whole */
    uint64_t term;          /* term of the entry being applied */

    struct decision *first;
    struct decision **last;
    struct buffer events; /* each event is preceded by its size */
};

/* Set while this thread runs the state machine, so that the handler of a crash can name the entry
 * (replica_applying). */
static thread_local const struct applying *volatile running;

/* False only in conclaved-without-record, a build that `bench/run record` uses to measure the cost
 * of the transparency log. */
#ifdef CONCLAVE_WITHOUT_RECORD
#define KEEPS_TLOG false
#else
#define KEEPS_TLOG true
#endif

static void sink_begin(void *context, uint64_t time_ms, const struct batch *batch)
{
    struct applying *applying = context;
    applying->batch = batch;
    if (batch->internal_count > 0) {
        applying->has_internal = true;
    }
    if (!KEEPS_TLOG) {
        return;
    }
    struct tree_append *append = &applying->replica->tree_append;
    tree_append_begin(append, &applying->tree, applying->state.applied_index + 1, time_ms);
    if (batch->close_count > 0 && !MUTANT(closing_without_leaf)) {
        tree_append_closing(append, batch->closes, batch->close_count);
    }
    if (batch->internal_count > 0) {
        tree_append_internal_commands(append, batch->internal_commands, batch->internal_count);
    }
}

/* Adds the leaf of a command to the Merkle tree. */
static enum conclave_code add_leaf(struct applying *applying, const struct machine_decided *decided,
                                   struct slice command)
{
    uint8_t digest[LEAF_DIGEST_BYTES];
    struct leaf leaf = {
        .kind = LEAF_COMMAND,
        .code = slice_of_text(conclave_code_name(decided->code)),
        .envelope = decided->envelope_hash,
        .signature = decided->signature,
    };
    if (decided->repeated && !MUTANT(copy_has_command_leaf)) {
        leaf.kind = LEAF_COPY; /* so that the tree shows that it had no effect */
    }
    if (decided->envelope_hash.size == 0) { /* the command could not be decoded */
        TRY(leaf_bind(command, digest, &leaf.signature));
        leaf.envelope = slice_of(digest, sizeof digest);
    }
    tree_append_command(&applying->replica->tree_append, &leaf, decided->reply);
    return CONCLAVE_OK;
}

/* Stores the decision of a command that is pending on this node, until the transaction is
 * committed. */
static enum conclave_code note_decision(struct applying *applying, struct slice command,
                                        struct slice reply)
{
    struct pending *pending = &applying->replica->pending;
    if (pending_count(pending) == 0 || command.size == 0) {
        return CONCLAVE_OK;
    }
    struct pending_record *record = pending_find_command(pending, command);
    if (record == NULL) {
        return CONCLAVE_OK;
    }
    struct decision *decision = memory_allocate(sizeof *decision + reply.size);
    if (decision == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *decision = (struct decision){.record = record, .reply_size = reply.size};
    if (reply.size > 0) {
        memcpy(decision->reply, reply.data, reply.size);
    }
    pending_remove(pending, record);
    *applying->last = decision;
    applying->last = &decision->next;
    return CONCLAVE_OK;
}

static enum conclave_code record_reply(struct applying *applying,
                                       const struct machine_decided *decided)
{
    struct slice command;
    TRY(codec_get_bytes(&applying->batch->commands[decided->position], &command));
    if (KEEPS_TLOG) {
        TRY(add_leaf(applying, decided, command));
    }
    return note_decision(applying, command, decided->reply);
}

static void sink_reply(void *context, const struct machine_decided *decided)
{
    struct applying *applying = context;
    ASSERT(decided->position < applying->batch->command_count);
    if (applying->failure == CONCLAVE_OK) {
        applying->failure = record_reply(applying, decided);
    }
    if (decided->forged) {
        signatures_forged(applying->replica, applying->state.applied_index + 1, applying->term,
                          decided);
    }
}

static bool sink_vouch(void *context, const struct machine_signature *signature)
{
    struct applying *applying = context;
    return signatures_vouch(applying->replica, applying->state.applied_index + 1, signature);
}

static void sink_event(void *context, struct slice event)
{
    struct applying *applying = context;
    uint64_t size = event.size;
    if (applying->state.applied_index + 1 < applying->replica->halt.quiet_index) {
        return; /* watchers got these events before the state was rebuilt */
    }
    buffer_append(&applying->events, &size, sizeof size);
    buffer_append(&applying->events, event.data, event.size);
}

/* Replaces applying->data by the amended entry, if valid warrants name the entry. */
static enum conclave_code amend(struct applying *applying, uint64_t index)
{
    struct replica *replica = applying->replica;
    struct kv_transaction *transaction = &applying->watch.base;
    buffer_clear(&applying->amended);
    TRY(warrants_amend(&replica->halt.warrants, transaction, index, applying->data,
                       &applying->amended));
    if (applying->amended.size == 0) {
        return CONCLAVE_OK;
    }
    applying->data = buffer_slice(&applying->amended);
    replica->halt.amended_index = index;
    replica->halt.warrant_index = applying->warrant_index;
    checkpoint_amending(replica, applying->tree.size);
    return amended_save(transaction, index, applying->warrant_index, applying->data);
}

/* Runs the state machine on the next entry. It writes through two layers: `digest` hashes every
 * write, so that nodes can compare their states, and `watch` notes whether the store has failed. */
static enum conclave_code run_batch(void *context)
{
    struct applying *applying = context;
    uint64_t index = applying->state.applied_index + 1;
    const struct machine_sink sink = {
        .context = applying,
        .begin = sink_begin,
        .reply = sink_reply,
        .event = sink_event,
        .vouch = sink_vouch,
        .parts = &applying->parts,
        .state_version_max = applying->replica->config.state_version_max};
    if (applying->warrant_index != 0) {
        TRY(amend(applying, index));
    }
    TRY(machine_apply(&applying->digest.base, index, applying->data, &sink));
    TRY(applying->failure);
    if (KEEPS_TLOG) {
        TRY(tree_append_finish(&applying->replica->tree_append, &applying->digest.base));
    }
    return CONCLAVE_OK;
}

/* Applies an entry with commands. If the state machine fails although the store has not, the cause
 * is a bug. guard_run turns even a failed assertion into an error, so that the node can halt
 * instead of crashing at every start. */
static enum conclave_code apply_batch(struct applying *applying, uint64_t index, struct slice data)
{
    struct store_watch *watch = &applying->watch;
    store_watch_open(watch, applying->transaction);
    TRY(kv_digest_open(&applying->digest, &watch->base, applying->state.digest));
    applying->data = data;
    applying->parts = (struct parts){0};
    applying->warrant_index = warrants_last_for(&applying->replica->halt.warrants, index);
    ASSERT(running == NULL); /* one entry at a time */
    running = applying;
    enum conclave_code rv = guard_run(run_batch, applying, &applying->assertion);
    running = NULL;
    if (rv == CONCLAVE_OK) {
        kv_digest_value(&applying->digest, applying->state.digest);
        if (applying->parts.aside_count > 0 &&
            parts_is_aside(&applying->parts, (struct part){.kind = PART_ENTRY})) {
            applying->emptied = true;
        }
    } else if (watch->failure != CONCLAVE_OK) {
        rv = watch->failure;
    }
    applying->buggy = rv != CONCLAVE_BAD_VERSION && store_watch_blames_code(watch, rv);
    kv_digest_close(&applying->digest);
    return rv;
}

static struct replica_place place_of(const struct applying *applying)
{
    struct replica_place place = {.entry = applying->state.applied_index + 1,
                                  .warrant_index = applying->warrant_index};
    if (applying->parts.aside_count < PARTS_ASIDE_MAX) {
        place.part = applying->parts.current;
    }
    return place;
}

bool replica_applying(struct replica_place *place)
{
    const struct applying *applying = running;
    if (applying == NULL || applying->watch.failure != CONCLAVE_OK) {
        return false;
    }
    *place = place_of(applying);
    return true;
}

static enum conclave_code apply_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    struct applying *applying = context;
    struct state *state = &applying->state;
    ASSERT(index == state->applied_index + 1);
    applying->term = entry->term;
    switch (entry->type) {
    case LOG_ENTRY_COMMAND:
        TRY(apply_batch(applying, index, entry->data));
        break;
    case LOG_ENTRY_CONFIGURATION:
        TRY(state_configure(state, index, entry->data));
        applying->configured = true;
        break;
    case LOG_ENTRY_BARRIER:
        break;
    default:
        return CONCLAVE_CORRUPT;
    }
    state->applied_index = index;
    state->applied_term = entry->term;
    applying->bytes += entry->data.size;
    return CONCLAVE_OK;
}

/* Applies the next entry, from the cache or the log. */
static enum conclave_code apply_next(struct applying *applying)
{
    struct replica *replica = applying->replica;
    uint64_t index = applying->state.applied_index + 1;
    struct cache_entry *entry = cache_get(&replica->cache, index);
    if (entry != NULL) {
        struct log_entry view = cache_entry_view(entry);
        return apply_entry(applying, index, &view);
    }
    return log_read(replica->config.log, index, index, apply_entry, applying);
}

/* Returns true if this iteration of the event loop has used up its time. */
static bool is_late(const struct replica *replica, uint64_t begun_us)
{
    return clock_monotonic_us(replica->config.clock) - begun_us >= ITERATION_US;
}

/* Returns the event at `offset` in applying->events, and moves `offset` past it. */
static struct slice next_event(const struct buffer *events, size_t *offset)
{
    uint64_t size;
    memcpy(&size, events->data + *offset, sizeof size);
    struct slice event = slice_of(events->data + *offset + sizeof size, (size_t)size);
    *offset += sizeof size + event.size;
    return event;
}

/* Takes withheld texts out of the events for watchers. The stored events keep them. */
static enum conclave_code filter_events(struct applying *applying)
{
    struct buffer events = applying->events;
    struct buffer filtered;
    enum conclave_code rv = CONCLAVE_OK;
    buffer_init(&applying->events, EVENT_BYTES);
    buffer_init(&filtered, EVENT_BYTES);
    for (size_t offset = 0; rv == CONCLAVE_OK && offset < events.size;) {
        buffer_clear(&filtered);
        rv = withheld_from_event(applying->transaction, next_event(&events, &offset), &filtered);
        uint64_t size = filtered.size;
        buffer_append(&applying->events, &size, sizeof size);
        buffer_append(&applying->events, filtered.data, filtered.size);
    }
    buffer_close(&filtered);
    buffer_close(&events);
    TRY(rv);
    return applying->events.status;
}

/* Applies at least one entry, and at most those up to `last_index`, in the open transaction. The
 * applied index is saved in the same transaction, so no crash can make an entry count twice. */
static enum conclave_code apply_entries(struct applying *applying, uint64_t last_index,
                                        unsigned entries_max, uint64_t begun_us)
{
    struct replica *replica = applying->replica;
    for (unsigned i = 0; i < entries_max && applying->state.applied_index < last_index; i++) {
        if (i > 0 && is_late(replica, begun_us)) {
            break;
        }
        TRY(apply_next(applying));
        /* The core must learn each committed configuration, and only after the transaction. */
        if (applying->configured || applying->bytes >= TRANSACTION_BYTES) {
            break;
        }
    }
    TRY(state_save(applying->transaction, &applying->state));
    TRY(apply_refresh(replica, applying->transaction));
    TRY(applying->events.status);
    if (replica->times.withholds) {
        TRY(filter_events(applying));
    }
    return CONCLAVE_OK;
}

static enum conclave_code apply_transaction(struct applying *applying, uint64_t last_index,
                                            unsigned entries_max, uint64_t begun_us)
{
    TRY(kv_begin(applying->replica->config.kv, true, &applying->transaction));
    enum conclave_code rv = apply_entries(applying, last_index, entries_max, begun_us);
    if (rv != CONCLAVE_OK) {
        kv_abort(applying->transaction);
        return rv;
    }
    return kv_commit(applying->transaction);
}

enum conclave_code apply_refresh(struct replica *replica, struct kv_transaction *transaction)
{
    TRY(machine_times(transaction, &replica->times));
    TRY(machine_state_version(transaction, &replica->state_version));
    if (replica->state_version > upgrade_runs(replica, replica->config.node_id)) {
        return CONCLAVE_BAD_VERSION;
    }
    TRY(gateways_load(transaction, &replica->gateway_watch.applied));
    uint64_t signers;
    TRY(signers_number(transaction, &signers));
    if (signers != replica->signing.number) {
        replica->signing.changed = true;
    }
    enum conclave_code rv = machine_next_due(transaction, &replica->next_due_ms);
    if (rv == CONCLAVE_NOT_FOUND) {
        replica->next_due_ms = UINT64_MAX;
        rv = CONCLAVE_OK;
    }
    return rv;
}

static void send_events(struct replica *replica, const struct buffer *events)
{
    const struct replica_host *host = replica->config.host;
    for (size_t offset = 0; offset < events->size;) {
        host->event(host->context, next_event(events, &offset));
    }
}

/* Reports the decisions if the transaction was `committed`. Otherwise their commands stay
 * pending. */
static void end_decisions(struct applying *applying, bool committed)
{
    while (applying->first != NULL) {
        struct decision *decision = applying->first;
        applying->first = decision->next;
        if (committed) {
            forward_decided(applying->replica, decision->record,
                            slice_of(decision->reply, decision->reply_size));
            pending_record_free(decision->record);
        } else {
            pending_return(&applying->replica->pending, decision->record);
        }
        memory_free(decision);
    }
}

static void step_configuration(struct replica *replica)
{
    struct raft_event event = {.type = RAFT_CONFIGURATION,
                               .configuration = {.index = replica->state.configuration_index}};
    enum conclave_code rv = configuration_decode(
        slice_of(replica->state.configuration, replica->state.configuration_size),
        &event.configuration.conf);
    if (rv != CONCLAVE_OK) {
        replica_fail(replica, rv, "cannot decode a committed configuration");
        return;
    }
    driver_must_step(replica, &event, "the raft core refused a committed configuration");
}

/* Handles a failure to apply the entry `index` that is not caused by a bug. */
static void fail_at(struct replica *replica, enum conclave_code code, uint64_t index)
{
    if (code == CONCLAVE_DISK_FULL) {
        return; /* disk_space.c tries again */
    }
    if (code == CONCLAVE_CORRUPT && repair_request(replica, index)) {
        return; /* the entry is fetched from another node */
    }
    if (code == CONCLAVE_ARCHIVED) {
        archived_log(replica, index);
    }
    replica_fail(replica, code, replica_reason(code));
}

/* Makes the state of a committed transaction the replica's own, and tells watchers and clients. */
static void finish_committed(struct replica *replica, struct applying *applying)
{
    ASSERT(applying->state.applied_index > replica->state.applied_index);
    replica->state = applying->state;
    replica->tree = applying->tree;
    if (applying->has_internal) {
        replica->signing.changed = true;
    }
    log_note_committed(replica->config.log, replica->state.applied_index);
    batch_applied(replica);
    send_events(replica, &applying->events);
    end_decisions(applying, true);
    if (applying->emptied) {
        /* The commands of an entry that was set aside get no decision, so submit them again. Peers
         * resend theirs while their clients wait. */
        pending_requeue(&replica->pending);
        pending_drop_remote(&replica->pending);
    }
    if (phase_allows(replica, PHASE_STEPS)) {
        disk_space_applied(replica, true);
    }
    if (applying->configured && phase_allows(replica, PHASE_STEPS)) {
        step_configuration(replica);
    }
}

/* Handles a transaction that has failed with `code`. Its commands stay pending. */
static void finish_failed(struct replica *replica, struct applying *applying,
                          enum conclave_code code)
{
    if (applying->buggy) {
        const struct replica_place place = place_of(applying);
        halt_failed(replica, &place, code, &applying->assertion);
    } else {
        fail_at(replica, code, applying->state.applied_index + 1);
    }
    end_decisions(applying, false);
    if (replica->halt.at.place.entry != 0) {
        /* On a halted node, commands forwarded by peers never expire. Drop them, because they could
         * fill the table of pending commands and keep out the chair's cluster.set-aside. */
        pending_drop_remote(&replica->pending);
    }
    if (phase_allows(replica, PHASE_STEPS) && code != CONCLAVE_CORRUPT && !applying->buggy) {
        disk_space_applied(replica, false);
    }
}

/* Applies entries in one transaction. It works on copies of the replica's `state` and `tree`, so
 * after a failure the same entries can be applied again. */
static void apply_some(struct replica *replica, uint64_t last_index, unsigned entries_max,
                       uint64_t begun_us)
{
    ASSERT(replica->state.applied_index < last_index && entries_max > 0);
    ASSERT(last_index <= replica->raft.last_stored && last_index <= replica->halt.scanned_index);
    ASSERT(replica->halt.at.place.entry == 0);
    struct applying applying = {.replica = replica, .state = replica->state, .tree = replica->tree};
    uint64_t started_us = clock_monotonic_us(replica->config.clock);
    applying.last = &applying.first;
    buffer_init(&applying.events, EVENT_BYTES);
    buffer_init(&applying.amended, WARRANTS_AMENDED_BYTES);
    enum conclave_code rv = apply_transaction(&applying, last_index, entries_max, begun_us);
    if (rv == CONCLAVE_OK) {
        ASSERT(applying.state.applied_index <= last_index);
        metric_observe(&replica->metrics.apply_us,
                       clock_monotonic_us(replica->config.clock) - started_us);
        finish_committed(replica, &applying);
    } else {
        finish_failed(replica, &applying, rv);
    }
    buffer_close(&applying.events);
    buffer_close(&applying.amended);
}

/* Returns true if a follower should wait for more entries. A transaction costs more than the batch
 * that it applies, and nobody waits for the follower, because the leader answers the clients. It
 * does not wait if a read needs one of the entries. */
static bool may_collect(struct replica *replica, uint64_t last_index)
{
    if (replica_leads(replica) || replica->reads.indexed.first != NULL) {
        return false;
    }
    size_t bytes = 0;
    for (uint64_t index = replica->state.applied_index + 1; index <= last_index; index++) {
        const struct cache_entry *entry = cache_get(&replica->cache, index);
        if (entry == NULL || entry->type != LOG_ENTRY_COMMAND) {
            return false;
        }
        bytes += entry->size;
        if (bytes >= COLLECT_BYTES) {
            return false;
        }
    }
    if (replica->collect_ms == 0) {
        replica->collect_ms = replica->now_ms + COLLECT_MS;
    }
    return replica->now_ms < replica->collect_ms;
}

uint64_t apply_deadline_ms(const struct replica *replica)
{
    if (replica->collect_ms == 0) {
        return UINT64_MAX;
    }
    return replica->collect_ms;
}

/* Returns the last entry that may be applied, at most `last_index`. A warrant comes after the entry
 * that it changes. So no entry is applied until all entries up to `last_index` have been searched
 * for warrants. */
static uint64_t look_ahead(struct replica *replica, uint64_t last_index)
{
    const struct halt *halt = &replica->halt;
    if (halt->scanned_index < last_index && replica->repair.index == 0) {
        enum conclave_code rv = lookahead_run(replica, last_index);
        if (rv != CONCLAVE_OK) {
            fail_at(replica, rv, halt->scanned_index + 1);
        } else if (halt->scanned_index < last_index) {
            replica->work_pending = true;
        }
    }
    if (halt->scanned_index < last_index || !phase_allows(replica, PHASE_STEPS)) {
        return replica->state.applied_index;
    }
    return halt_limit(replica, last_index);
}

/* Returns the last entry that can be applied now. */
static uint64_t last_applicable(struct replica *replica)
{
    /* A majority may have an entry before this node's own disk does. The state must not get ahead
     * of the log, because it could then not be rebuilt after a crash. */
    uint64_t last_index = min_u64(replica->commit_index, replica->raft.last_stored);
    if (MUTANT(apply_before_commit)) {
        last_index = replica->raft.last_stored;
    }
    last_index = look_ahead(replica, last_index);
    /* Wait for the threads that check signatures, or the event loop would check them itself. */
    return min_u64(last_index, ahead_ready_index(replica));
}

void apply_run(struct replica *replica)
{
    uint64_t begun_us = clock_monotonic_us(replica->config.clock);
    for (unsigned i = 0; phase_allows(replica, PHASE_STEPS); i++) {
        const uint64_t last_index = last_applicable(replica);
        const bool has_entries = replica->state.applied_index < last_index;
        if (has_entries && i == 0 && may_collect(replica, last_index)) {
            break;
        }
        replica->collect_ms = 0;
        if (!has_entries) {
            break;
        }
        unsigned entries_max = disk_space_may_apply(replica, TRANSACTION_ENTRIES);
        if (entries_max == 0 || replica->repair.index != 0) {
            break;
        }
        if (i >= ITERATION_TRANSACTIONS || (i > 0 && is_late(replica, begun_us))) {
            replica->work_pending = true; /* let heartbeats and other events go first */
            break;
        }
        apply_some(replica, last_index, entries_max, begun_us);
    }
    if (phase_allows(replica, PHASE_STEPS)) {
        /* Stored entries can be read from the log if they are needed again. */
        cache_evict(&replica->cache, replica->raft.last_stored, LIMIT_CACHE_BYTES);
    }
}
