/* Proposes log entries with commands, poll closings and internal commands. Begin at batch_propose.
 *
 * An entry has a timestamp (`stamp_ms`) from the cluster's clocks. Deadlines are in log time, which
 * is the timestamp less an offset (struct machine_times). A "pulse" is an internal command by which
 * the leader shows that the cluster was working, or reports that it was not, so that votes get the
 * time of an outage back (pulses.h). */
#include "node/consensus/propose/batch.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/codec/envelope.h"
#include "node/consensus/propose/upgrade.h"
#include "node/consensus/raft/driver.h"
#include "governance/cluster/pulse.h"
#include "governance/cluster/raise.h"
#include "governance/set_aside.h"
#include "governance/machine.h"
#include "governance/timer_command.h"

/* Space for everything in a batch besides the commands: closings, headers, the time, a pulse and
 * another internal command. */
#define BATCH_OVERHEAD_BYTES (96u + LIMIT_NOTICE_BYTES)
#define COMMAND_HEAD_BYTES   5u

/* With so many waiting commands the leader proposes another entry although the previous one is not
 * committed yet. Waiting for 32 or 64 gave no higher throughput. Entries with two or three commands
 * cost every node a write and a transaction. */
#define WORTH_COMMANDS 16u

bool batch_capped(const struct replica *replica)
{
    return !MUTANT(uncommitted_unbounded) &&
           replica_last_index(replica) >= replica->commit_index + LIMIT_UNCOMMITTED_ENTRIES;
}

uint64_t batch_stamp_ms(const struct replica *replica)
{
    /* A clock can be set back, but an entry must not be older than one that is applied or
     * proposed. */
    uint64_t latest_ms = max_u64(replica->times.stamp_ms, replica->stamp_ms);
    return max_u64(clocks_now(replica) + replica->times.offset_ms, latest_ms);
}

static uint64_t log_time_ms(const struct replica *replica, uint64_t stamp_ms)
{
    return stamp_ms - replica->times.offset_ms;
}

/* Returns true if this node may close polls and run timers. It finds them in its state, so it must
 * have applied all entries of earlier leaders, and its own last batch that ends or moves deadlines.
 * Otherwise it would propose the same closings again. */
static bool may_propose_due(const struct replica *replica)
{
    return replica_can_propose(replica) && replica_leads_ready(replica) &&
           replica->state.applied_index >= replica->ready_index &&
           replica->state.applied_index >= replica->due_index &&
           halt_refusal(replica) == CONCLAVE_OK;
}

static bool anything_due(const struct replica *replica, uint64_t stamp_ms)
{
    return replica->next_due_ms <= log_time_ms(replica, stamp_ms) &&
           replica->now_ms >= replica->due_retry_ms && may_propose_due(replica) &&
           replica->next_due_ms <= consent_due_until_ms(replica);
}

/* --- Entries that take long to apply (work.h) --- */

/* Returns true if WORK_LONG_ENTRIES long entries are not applied yet. */
static bool long_capped(const struct replica *replica)
{
    uint32_t count = replica->long_count;
    return count >= WORK_LONG_ENTRIES &&
           replica->state.applied_index < replica->long_indexes[count % WORK_LONG_ENTRIES];
}

static void note_work(struct replica *replica, uint64_t index, uint32_t entry_us)
{
    if (entry_us > LIMIT_ENTRY_WORK_US / 2) {
        replica->long_indexes[replica->long_count % WORK_LONG_ENTRIES] = index;
        replica->long_count++;
    }
}

void batch_applied(struct replica *replica)
{
    const struct pending_record *first = replica->pending.queued.first;
    bool has_long = first != NULL && first->work != WORK_SMALL && !long_capped(replica);
    bool may_need_pulse = !replica->pulses.is_present || replica->times.awaits_pulse;
    if (replica_leads(replica) && (has_long || may_need_pulse)) {
        replica->work_pending = true;
    }
}

/* --- Measuring --- */

static struct proposed_entry *proposed_entry(struct replica *replica, uint64_t index)
{
    return &replica->proposed[index % CORE_PROPOSED_ENTRIES];
}

void batch_committed(struct replica *replica, uint64_t first_index, uint64_t last_index)
{
    uint64_t now_us = clock_monotonic_us(replica->config.clock);
    if (last_index >= first_index + CORE_PROPOSED_ENTRIES) {
        /* only the last CORE_PROPOSED_ENTRIES entries can have a time of proposal */
        first_index = last_index - CORE_PROPOSED_ENTRIES + 1;
    }
    for (uint64_t index = first_index; index <= last_index; index++) {
        struct proposed_entry *entry = proposed_entry(replica, index);
        if (entry->index == index) {
            metric_observe(&replica->metrics.replicate_us, now_us - entry->proposed_us);
            entry->index = 0;
        }
    }
}

/* --- Proposing --- */

/* Submits a copy of replica->batch to the core as an entry. */
static bool submit(struct replica *replica)
{
    struct slice data = buffer_slice(&replica->batch);
    ASSERT(replica->batch.status == CONCLAVE_OK && data.size > 0);
    void *copy = raft_malloc(data.size);
    if (copy == NULL) {
        replica_fail(replica, CONCLAVE_NO_MEMORY, "no memory for a batch");
        return false;
    }
    memcpy(copy, data.data, data.size);
    struct raft_entry entry = {.term = raft_current_term(&replica->raft),
                               .type = RAFT_COMMAND,
                               .buf = {.base = copy, .len = data.size},
                               .batch = copy};
    struct raft_event event = {.type = RAFT_SUBMIT, .submit = {.entries = &entry, .n = 1}};
    uint64_t index = replica_last_index(replica) + 1;
    *proposed_entry(replica, index) = (struct proposed_entry){
        .index = index, .proposed_us = clock_monotonic_us(replica->config.clock)};
    int rv = driver_step(replica, &event);
    if (rv == 0) {
        ASSERT(replica_last_index(replica) == index);
        return phase_allows(replica, PHASE_STEPS);
    }
    raft_free(copy);
    if (rv != RAFT_NOTLEADER) {
        replica_fail(replica, driver_code(rv), "the raft core refused a batch");
    }
    return false;
}

/* Commands for one entry, in replica->batch_items. */
struct collected {
    uint32_t count;
    uint32_t work_us;
    bool upgrades; /* one of them is a cluster.upgrade */
};

/* Returns true if so many commands, with these totals, fit one entry. A single command always
 * fits. */
static bool fits(uint32_t count, size_t bytes, uint32_t entry_us)
{
    return count == 1 || (bytes <= LIMIT_BATCH_BYTES &&
                          (entry_us <= LIMIT_ENTRY_WORK_US || MUTANT(entry_work_unbounded)));
}

/* Collects waiting commands, as many as fit one entry. It stops at a command that must wait, so
 * that no later command overtakes it. */
static struct collected collect(struct replica *replica)
{
    struct collected collected = {0};
    bool capped = long_capped(replica);
    size_t bytes = BATCH_OVERHEAD_BYTES;
    const struct pending_record *record = replica->pending.queued.first;
    while (record != NULL && collected.count < LIMIT_BATCH_COMMANDS) {
        bytes += record->size + COMMAND_HEAD_BYTES;
        uint32_t entry_us = collected.work_us +
                            work_us(record->work, record->size, &replica->times);
        if (!fits(collected.count + 1, bytes, entry_us)) {
            break;
        }
        bool needs_approval = record->approval != UPGRADE_APPROVAL_NONE && upgrade_writes(replica);
        if (needs_approval && !record->approved) {
            break; /* until upgrade_run has asked the other nodes */
        }
        if (capped && record->work != WORK_SMALL) {
            break; /* until batch_applied reports that a long entry is done */
        }
        replica->batch_items[collected.count++] = slice_of(record->bytes, record->size);
        collected.work_us = entry_us;
        if (needs_approval && record->approval == UPGRADE_APPROVAL_VERSION) {
            collected.upgrades = true;
        }
        record = record->next;
    }
    return collected;
}

static void mark_proposed(struct replica *replica, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        struct pending_record *record = replica->pending.queued.first;
        ASSERT(record != NULL && record->bytes == replica->batch_items[i].data);
        record->proposed = true;
        record->sent_ms = 0;
        if (record->setting) {
            replica->signatures.forwarded.setting_index = replica_last_index(replica);
        }
        pending_mark_sent(&replica->pending, record);
    }
}

/* Returns how many poll closings or timers an entry may have. Once any part of an entry has been
 * set aside, the limit is so low that a chair can set each of them aside separately. With more, the
 * chair would have to set the whole entry aside, and all its closings and timers would be due
 * again. */
static uint32_t due_most(bool after_halt, uint32_t usual)
{
    const uint32_t few = PARTS_ASIDE_MAX / 2; /* leaves room for faulty commands */
    if (after_halt && usual > few) {
        return few;
    }
    return usual;
}

/* Finds the polls to close, or the timers to run, at the batch's log time. If there are polls to
 * close, timers wait for the next entry, because each of the two can use up the time limit of an
 * entry. */
static enum conclave_code find_due(struct replica *replica, struct kv_transaction *transaction,
                                   struct batch_parts *parts, struct slice *closes,
                                   uint32_t *timers)
{
    uint64_t time_ms = min_u64(log_time_ms(replica, parts->time_ms), consent_due_until_ms(replica));
    bool after_halt = false;
    TRY(set_aside_any(transaction, &after_halt));
    uint32_t closes_max = due_most(after_halt, work_closes_most(&replica->times));
    TRY(machine_due(transaction, time_ms, closes, closes_max, &parts->close_count));
    if (parts->close_count > 0) {
        return CONCLAVE_OK;
    }
    uint32_t timers_max = due_most(after_halt, work_timers_most(&replica->times));
    return machine_timers_due(transaction, time_ms, timers_max, timers);
}

/* Packs `parts` into replica->batch, with its internal commands in the order in which they must
 * run: the pulse, the waiting internal command, and the command that runs `timers` timers. */
static enum conclave_code pack_batch(struct replica *replica, struct batch_parts *parts,
                                     enum pulse_need pulse, uint32_t timers)
{
    ASSERT(pulse == PULSE_NONE || timers == 0); /* so the two can share a buffer */
    struct buffer own;
    struct slice internal_commands[2];
    buffer_init(&own, LIMIT_NOTICE_BYTES);
    if (pulse != PULSE_NONE) {
        pulses_write(replica, pulse, &own);
        internal_commands[parts->internal_count++] = buffer_slice(&own);
    }
    if (replica->internal_command.size > 0) {
        internal_commands[parts->internal_count++] = buffer_slice(&replica->internal_command);
    }
    if (timers > 0) {
        timer_write_internal_command(&own, timers);
        internal_commands[parts->internal_count++] = buffer_slice(&own);
    }
    buffer_clear(&replica->batch);
    parts->internal_commands = internal_commands;
    batch_write_parts(&replica->batch, parts);
    parts->internal_commands = NULL;
    enum conclave_code rv = own.status;
    buffer_close(&own);
    TRY(rv);
    return replica->batch.status;
}

/* Packs a batch that also closes the polls, or runs the timers, that are due. Sets `timers` to the
 * number of those timers. */
static enum conclave_code pack_batch_with_due(struct replica *replica, struct batch_parts *parts,
                                              uint32_t *timers)
{
    struct kv_transaction *transaction;
    struct slice closes[WORK_CLOSES_MAX];
    TRY(kv_begin(replica->config.kv, false, &transaction));
    enum conclave_code rv = find_due(replica, transaction, parts, closes, timers);
    if (rv == CONCLAVE_OK) {
        /* The polls' ids point into the state, so pack them before the transaction ends. */
        parts->closes = closes;
        rv = pack_batch(replica, parts, PULSE_NONE, *timers);
        parts->closes = NULL;
    }
    kv_abort(transaction);
    return rv;
}

/* Returns the format of the next batch. Releases that know only state machine version 2 cannot read
 * the newer format. An upgrade uses it on purpose, so that such a node stops at that entry. */
static uint32_t batch_format(const struct replica *replica, const struct collected *collected)
{
    if (replica->state_version >= STATE_VERSION_3 ||
        (collected->upgrades && !MUTANT(upgrade_in_old_format))) {
        return BATCH_WITH_INTERNAL_COMMANDS;
    }
    return BATCH_FIRST;
}

/* What the next entry will have. */
struct plan {
    uint64_t stamp_ms;
    struct collected commands;
    enum pulse_need pulse; /* PULSE_NONE: no pulse */
    bool moves_deadlines;  /* its pulse may do that */
    bool with_due;         /* the polls or timers that are due */
    bool with_internal;    /* replica->internal_command */
};

/* Plans the next entry. Returns false if there is no need for one, or it must wait. */
static bool plan_entry(struct replica *replica, struct plan *plan)
{
    *plan = (struct plan){.stamp_ms = batch_stamp_ms(replica),
                          .with_internal = replica->internal_command.size > 0};
    plan->pulse = pulses_need(replica, log_time_ms(replica, plan->stamp_ms));
    if (plan->pulse == PULSE_LATER) {
        return false;
    }
    /* No poll may close until the deadlines have moved, or an outage could end a vote. */
    plan->moves_deadlines = plan->pulse != PULSE_NONE && plan->pulse != PULSE_IF_IDLE;
    plan->with_due = !plan->moves_deadlines && anything_due(replica, plan->stamp_ms);
    plan->commands = collect(replica);
    const bool has_work = plan->commands.count > 0 || plan->with_internal || plan->with_due;
    if (plan->pulse == PULSE_IF_IDLE && has_work) {
        plan->pulse = PULSE_NONE; /* any entry shows that the cluster was working */
    }
    return has_work || plan->pulse != PULSE_NONE;
}

/* Records that the log's last entry was proposed by this plan, with these closings and timers. */
static void note_proposed(struct replica *replica, const struct plan *plan, uint32_t closings,
                          uint32_t timers)
{
    const uint64_t index = replica_last_index(replica);
    metric_observe(&replica->metrics.batch_commands, plan->commands.count);
    replica->stamp_ms = plan->stamp_ms;
    if (closings > 0 || timers > 0 || plan->moves_deadlines) {
        replica->due_index = index;
    }
    if (plan->moves_deadlines) {
        pulses_proposed(replica, plan->pulse);
    }
    note_work(replica, index,
              plan->commands.work_us + timers * work_timer_us(&replica->times) +
                  closings * work_close_us(&replica->times));
    if (plan->with_internal) {
        replica->internal_index = index;
        buffer_clear(&replica->internal_command);
    }
    mark_proposed(replica, plan->commands.count);
}

/* Proposes one entry. Returns false if there was nothing to propose. */
static bool propose_one(struct replica *replica)
{
    ASSERT(replica_leads(replica));
    struct plan plan;
    if (!plan_entry(replica, &plan)) {
        return false;
    }
    ASSERT(plan.stamp_ms >= replica->stamp_ms);
    struct batch_parts parts = {.version = batch_format(replica, &plan.commands),
                                .time_ms = plan.stamp_ms,
                                .commands = replica->batch_items,
                                .command_count = plan.commands.count};
    uint32_t timers = 0;
    enum conclave_code rv;
    if (plan.with_due) {
        ASSERT(plan.pulse == PULSE_NONE);
        rv = pack_batch_with_due(replica, &parts, &timers);
    } else {
        rv = pack_batch(replica, &parts, plan.pulse, 0);
    }
    if (rv != CONCLAVE_OK) {
        replica_fail(replica, rv, "cannot create a batch");
        return false;
    }
    if (plan.with_due && parts.close_count == 0 && timers == 0) {
        /* Nothing was due after all. Wait, so that the search does not become a busy loop. */
        replica->due_retry_ms = replica->now_ms + replica->config.heartbeat_ms;
    }
    const bool is_empty = parts.command_count + parts.internal_count + parts.close_count == 0;
    if (is_empty || !submit(replica)) {
        return false;
    }
    note_proposed(replica, &plan, parts.close_count, timers);
    return true;
}

/* Proposes the raise of the state machine version, as an entry of its own. It waits for a pulse
 * that is needed, because any entry would hide an outage before it. It also waits until no command
 * is queued, because nobody may have checked the signatures of those. */
static void propose_raise(struct replica *replica)
{
    if (!consent_is_reached(replica) || !may_propose_due(replica) || batch_capped(replica) ||
        replica->pending.queued.first != NULL) {
        return;
    }
    const uint64_t stamp_ms = batch_stamp_ms(replica);
    const enum pulse_need pulse = pulses_need(replica, log_time_ms(replica, stamp_ms));
    if (pulse != PULSE_NONE && pulse != PULSE_IF_IDLE) {
        return;
    }
    [[gnu::cleanup(buffer_close)]] struct buffer raise;
    buffer_init(&raise, LIMIT_NOTICE_BYTES);
    raise_write_internal_command(&raise, upgrade_runs(replica, replica->config.node_id),
                                 replica->consents.shut_out_ms);
    const struct slice internal_command = buffer_slice(&raise);
    if (raise.status != CONCLAVE_OK) {
        return; /* the next event tries again */
    }
    buffer_clear(&replica->batch);
    batch_write_parts(&replica->batch, &(struct batch_parts){.version = BATCH_RAISING,
                                                             .time_ms = stamp_ms,
                                                             .internal_commands = &internal_command,
                                                             .internal_count = 1});
    if (replica->batch.status == CONCLAVE_OK && submit(replica)) {
        replica->stamp_ms = stamp_ms;
        replica->consents.proposed_index = replica_last_index(replica);
        replica->signatures.forwarded.setting_index = replica_last_index(replica);
    }
}

/* Packs a batch with one command and one internal command, which a pulse may precede. */
static void pack_alone(struct replica *replica, uint64_t stamp_ms, struct slice command,
                       struct slice internal_command, bool with_pulse)
{
    struct buffer pulse;
    struct slice internal_commands[2];
    uint32_t internal_count = 0;
    buffer_init(&pulse, LIMIT_NOTICE_BYTES);
    pulse_write_internal_command(&pulse, true, replica->times.offset_ms);
    if (with_pulse && pulse.status == CONCLAVE_OK) {
        internal_commands[internal_count++] = buffer_slice(&pulse);
    }
    internal_commands[internal_count++] = internal_command;
    const struct batch_parts parts = {.version = BATCH_WITH_INTERNAL_COMMANDS,
                                      .time_ms = stamp_ms,
                                      .commands = &command,
                                      .command_count = 1,
                                      .internal_commands = internal_commands,
                                      .internal_count = internal_count};
    buffer_clear(&replica->batch);
    batch_write_parts(&replica->batch, &parts);
    buffer_close(&pulse);
}

bool batch_propose_alone(struct replica *replica, struct pending_record *record,
                         struct slice internal_command, bool ends_outage)
{
    const uint64_t stamp_ms = batch_stamp_ms(replica);
    if (replica->disk_space.full || clocks_awaited(replica)) {
        return false;
    }
    pack_alone(replica, stamp_ms, slice_of(record->bytes, record->size), internal_command,
               ends_outage && replica->state_version >= STATE_VERSION_7);
    if (replica->batch.status != CONCLAVE_OK || !submit(replica)) {
        return false;
    }
    replica->stamp_ms = stamp_ms;
    replica->work_pending = true; /* the next event writes the entry */
    record->proposed = true;
    record->sent_ms = 0;
    pending_mark_sent(&replica->pending, record);
    return true;
}

enum conclave_code batch_internal_command(struct replica *replica, struct slice internal_command)
{
    ASSERT(internal_command.size > 0 && internal_command.size <= LIMIT_NOTICE_BYTES);
    if (!replica_can_propose(replica) || !replica_leads_ready(replica)) {
        return CONCLAVE_NOT_LEADER;
    }
    if (replica->state_version < STATE_VERSION_3) {
        return CONCLAVE_BAD_VERSION;
    }
    if (replica->internal_command.size > 0 ||
        replica->state.applied_index < replica->internal_index) {
        return CONCLAVE_BUSY;
    }
    buffer_append(&replica->internal_command, internal_command.data, internal_command.size);
    if (replica->internal_command.status != CONCLAVE_OK) {
        replica_fail(replica, replica->internal_command.status,
                     "no memory for an internal command");
        return CONCLAVE_NO_MEMORY;
    }
    replica->work_pending = true;
    return CONCLAVE_OK;
}

/* Returns true if the next entry should wait for more commands. An entry costs every node a write,
 * a transaction and messages, however small it is. So while one is being replicated, the next one
 * waits until that is committed, or until it has enough commands. This is Nagle's algorithm (RFC
 * 896), applied to entries. */
static bool should_wait(const struct replica *replica)
{
    return replica_last_index(replica) > replica->commit_index &&
           replica->pending.queued.count < WORTH_COMMANDS &&
           !anything_due(replica, batch_stamp_ms(replica));
}

/* Returns true if this node leads, and its disk can take another entry now. Waiting for the write
 * in progress is what makes batches: commands collect meanwhile. */
static bool may_append(const struct replica *replica)
{
    return phase_allows(replica, PHASE_STEPS) && replica_can_propose(replica) &&
           !replica->disk_space.full && writer_idle(replica);
}

void batch_propose(struct replica *replica)
{
    if (!replica_leads(replica)) {
        buffer_clear(&replica->internal_command); /* the next leader proposes its own */
    }
    if (!may_append(replica) || clocks_awaited(replica) || should_wait(replica) ||
        halt_refusal(replica) != CONCLAVE_OK) {
        return;
    }
    while (!batch_capped(replica) && propose_one(replica)) {
        /* More commands may wait than fit one entry. */
    }
    propose_raise(replica);
}

uint64_t batch_deadline_ms(const struct replica *replica)
{
    if (replica->next_due_ms == UINT64_MAX || !may_append(replica) || !may_propose_due(replica) ||
        batch_capped(replica) || replica->next_due_ms > consent_due_until_ms(replica)) {
        return UINT64_MAX;
    }
    uint64_t due_ms = min_u64(pulses_due_ms(replica), replica->next_due_ms);
    uint64_t deadline_ms = replica->now_ms;
    if (due_ms > log_time_ms(replica, batch_stamp_ms(replica))) {
        /* Count from this node's clock, not from log time. If the clock is behind, log time stands
         * still until the clock has caught up. */
        deadline_ms += due_ms - clocks_now(replica);
    }
    return max_u64(deadline_ms, replica->due_retry_ms);
}
