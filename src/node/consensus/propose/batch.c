/* Proposes log entries with commands, poll closings and internal commands. See the header. */
#include "node/consensus/propose/batch.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/codec/envelope.h"
#include "node/consensus/propose/upgrade.h"
#include "node/consensus/raft/driver.h"
#include "governance/cluster/pulse.h"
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

bool batch_capped(struct replica *replica)
{
    uint64_t last_index = raft_last_index(&replica->raft);
    return !MUTANT(uncommitted_unbounded) &&
           last_index >= replica->commit_index + LIMIT_UNCOMMITTED_ENTRIES;
}

uint64_t batch_stamp_ms(const struct replica *replica)
{
    uint64_t stamp_ms = clocks_now(replica) + replica->times.offset_ms;
    if (stamp_ms < replica->times.stamp_ms) {
        stamp_ms = replica->times.stamp_ms;
    }
    return stamp_ms < replica->stamp_ms ? replica->stamp_ms : stamp_ms;
}

/* Returns true if this node may close polls and run timers: it is the leader, and has applied all
 * entries from before its leadership and its last batch that closes polls or runs timers. */
static bool may_propose_due(struct replica *replica)
{
    return replica_can_propose(replica) && replica_leads_ready(replica) &&
           replica->state.applied_index >= replica->ready_index &&
           replica->state.applied_index >= replica->due_index &&
           halt_refusal(replica) == CONCLAVE_OK;
}

static bool anything_due(struct replica *replica, uint64_t stamp_ms)
{
    return replica->next_due_ms <= stamp_ms - replica->times.offset_ms &&
           replica->now_ms >= replica->due_retry_ms && may_propose_due(replica);
}

/* --- Entries that take long to apply (work.h) --- */

/* Returns true if WORK_LONG_ENTRIES long entries are not applied yet. */
static bool long_capped(const struct replica *replica)
{
    uint32_t count = replica->long_count;
    return count >= WORK_LONG_ENTRIES &&
           replica->state.applied_index < replica->long_indexes[count % WORK_LONG_ENTRIES];
}

static void note_work(struct replica *replica, uint64_t index, uint32_t us)
{
    if (us > LIMIT_ENTRY_WORK_US / 2) {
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
    uint64_t index = raft_last_index(&replica->raft) + 1;
    *proposed_entry(replica, index) = (struct proposed_entry){
        .index = index, .proposed_us = clock_monotonic_us(replica->config.clock)};
    int rv = driver_step(replica, &event);
    if (rv == 0) {
        ASSERT(raft_last_index(&replica->raft) == index);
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
    bool switches; /* one of them is a cluster.upgrade */
};

/* Returns true if so many commands, with these totals, fit one entry. A single command always
 * fits. */
static bool fits(uint32_t count, size_t bytes, uint32_t us)
{
    return count == 1 || (bytes <= LIMIT_BATCH_BYTES &&
                          (us <= LIMIT_ENTRY_WORK_US || MUTANT(entry_work_unbounded)));
}

/* Collects waiting commands in order, as many as fit one entry. */
static struct collected collect(struct replica *replica)
{
    struct collected collected = {0};
    bool capped = long_capped(replica);
    size_t bytes = BATCH_OVERHEAD_BYTES;
    const struct pending_record *record = replica->pending.queued.first;
    while (record != NULL && collected.count < LIMIT_BATCH_COMMANDS) {
        bytes += record->size + COMMAND_HEAD_BYTES;
        uint32_t us = collected.work_us + work_us(record->work, record->size, &replica->times);
        bool asks = record->approval != UPGRADE_APPROVAL_NONE && upgrade_writes(replica);
        if (!fits(collected.count + 1, bytes, us) || (asks && !record->approved) ||
            (capped && record->work != WORK_SMALL)) {
            break; /* upgrade_run or batch_applied continues when the command can be proposed */
        }
        replica->batch_items[collected.count++] = slice_of(record->bytes, record->size);
        collected.work_us = us;
        collected.switches = collected.switches ||
                             (asks && record->approval == UPGRADE_APPROVAL_VERSION);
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
            replica->signatures.forwarded.setting_index = raft_last_index(&replica->raft);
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
    return after_halt && usual > few ? few : usual;
}

/* Finds the polls to close, or the timers to run, at the batch's log time. If there are polls to
 * close, timers wait for the next entry, because each of the two can use up the time limit of an
 * entry. */
static enum conclave_code find_due(struct replica *replica, struct kv_transaction *transaction,
                                   struct batch_parts *parts, struct slice *closes,
                                   uint32_t *timers)
{
    uint64_t time_ms = parts->time_ms - replica->times.offset_ms;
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

/* Writes the batch, with a pulse if it needs one, and with the waiting internal command. If
 * `with_due`, it also closes polls or runs timers that are due. The ids of the polls point into the
 * state, so the batch is written before the read transaction ends. Sets `timers` to the number of
 * timers that the batch runs. */
static enum conclave_code write_batch(struct replica *replica, struct batch_parts *parts,
                                      enum pulse_need pulse, bool with_due, uint32_t *timers)
{
    struct kv_transaction *transaction = NULL;
    struct slice closes[WORK_CLOSES_MAX];
    *timers = 0;
    if (with_due) {
        TRY(kv_begin(replica->config.kv, false, &transaction));
        enum conclave_code rv = find_due(replica, transaction, parts, closes, timers);
        if (rv != CONCLAVE_OK) {
            kv_abort(transaction);
            return rv;
        }
    }
    /* An entry with a pulse runs no timers, so the two share a buffer. */
    struct buffer own;
    struct slice internal_commands[2];
    buffer_init(&own, LIMIT_NOTICE_BYTES);
    if (pulse != PULSE_NONE) {
        ASSERT(!with_due);
        pulse_write_internal_command(&own, pulse == PULSE_RESUMED, replica->times.offset_ms);
        internal_commands[parts->internal_count++] = buffer_slice(&own);
    }
    if (replica->internal_command.size > 0) {
        internal_commands[parts->internal_count++] = buffer_slice(&replica->internal_command);
    }
    if (*timers > 0) {
        timer_write_internal_command(&own, *timers);
        internal_commands[parts->internal_count++] = buffer_slice(&own);
    }
    buffer_clear(&replica->batch);
    parts->closes = closes;
    parts->internal_commands = internal_commands;
    batch_write_parts(&replica->batch, parts);
    parts->closes = NULL;
    parts->internal_commands = NULL;
    enum conclave_code rv = own.status == CONCLAVE_OK ? replica->batch.status : own.status;
    buffer_close(&own);
    if (transaction != NULL) {
        kv_abort(transaction);
    }
    return rv;
}

/* Proposes one entry. Returns false if there was nothing to propose. */
static bool propose_one(struct replica *replica)
{
    uint64_t stamp_ms = batch_stamp_ms(replica);
    ASSERT(replica_leads(replica) && stamp_ms >= replica->stamp_ms);
    enum pulse_need pulse = pulses_need(replica, stamp_ms - replica->times.offset_ms);
    if (pulse == PULSE_LATER) {
        return false;
    }
    /* Such a pulse moves deadlines, so only its result shows what is due. */
    const bool moves_deadlines = pulse == PULSE_PLAIN || pulse == PULSE_RESUMED;
    bool with_due = !moves_deadlines && anything_due(replica, stamp_ms);
    struct collected collected = collect(replica);
    struct batch_parts parts = {.version = BATCH_FIRST,
                                .time_ms = stamp_ms,
                                .commands = replica->batch_items,
                                .command_count = collected.count};
    bool with_internal = replica->internal_command.size > 0;
    const bool is_idle = parts.command_count == 0 && !with_internal && !with_due;
    if (pulse == PULSE_IF_IDLE && !is_idle) {
        pulse = PULSE_NONE;
    }
    if (is_idle && pulse == PULSE_NONE) {
        return false;
    }
    if (replica->state_version >= STATE_VERSION_3 ||
        (collected.switches && !MUTANT(upgrade_in_old_format))) {
        parts.version = BATCH_WITH_INTERNAL_COMMANDS;
    }
    uint32_t timers;
    enum conclave_code rv = write_batch(replica, &parts, pulse, with_due, &timers);
    if (rv != CONCLAVE_OK) {
        replica_fail(replica, rv, "cannot create a batch");
        return false;
    }
    bool has_due = parts.close_count > 0 || timers > 0;
    if (with_due && !has_due) {
        /* Nothing was due after all: wait before the next attempt. */
        replica->due_retry_ms = replica->now_ms + replica->config.heartbeat_ms;
    }
    if ((parts.command_count == 0 && parts.internal_count == 0 && !has_due) || !submit(replica)) {
        return false;
    }
    metric_observe(&replica->metrics.batch_commands, parts.command_count);
    replica->stamp_ms = stamp_ms;
    if (has_due || moves_deadlines) {
        replica->due_index = raft_last_index(&replica->raft);
    }
    if (moves_deadlines) {
        pulses_proposed(replica);
    }
    note_work(replica, raft_last_index(&replica->raft),
              collected.work_us + timers * work_timer_us(&replica->times) +
                  parts.close_count * work_close_us(&replica->times));
    if (with_internal) {
        replica->internal_index = raft_last_index(&replica->raft);
        buffer_clear(&replica->internal_command);
    }
    mark_proposed(replica, parts.command_count);
    return true;
}

/* Writes a batch with one command and one internal command, which a pulse may precede. */
static void write_alone(struct replica *replica, uint64_t stamp_ms, struct slice command,
                        struct slice internal_command, bool with_pulse)
{
    struct buffer pulse;
    buffer_init(&pulse, LIMIT_NOTICE_BYTES);
    pulse_write_internal_command(&pulse, true, replica->times.offset_ms);
    const struct slice internal_commands[] = {buffer_slice(&pulse), internal_command};
    with_pulse = with_pulse && pulse.status == CONCLAVE_OK;
    const struct batch_parts parts = {.version = BATCH_WITH_INTERNAL_COMMANDS,
                                      .time_ms = stamp_ms,
                                      .commands = &command,
                                      .command_count = 1,
                                      .internal_commands = &internal_commands[with_pulse ? 0 : 1],
                                      .internal_count = with_pulse ? 2 : 1};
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
    write_alone(replica, stamp_ms, slice_of(record->bytes, record->size), internal_command,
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
static bool should_wait(struct replica *replica)
{
    return raft_last_index(&replica->raft) > replica->commit_index &&
           replica->pending.queued.count < WORTH_COMMANDS &&
           !anything_due(replica, batch_stamp_ms(replica));
}

void batch_propose(struct replica *replica)
{
    if (!replica_leads(replica)) {
        buffer_clear(&replica->internal_command); /* the next leader proposes its own */
    }
    if (!phase_allows(replica, PHASE_STEPS) || replica->disk_space.full ||
        !replica_can_propose(replica) || !writer_idle(replica) || clocks_awaited(replica) ||
        should_wait(replica) || halt_refusal(replica) != CONCLAVE_OK) {
        return;
    }
    while (!batch_capped(replica) && propose_one(replica)) {
    }
}

uint64_t batch_deadline_ms(struct replica *replica)
{
    if (replica->next_due_ms == UINT64_MAX || !phase_allows(replica, PHASE_STEPS) ||
        replica->disk_space.full || !may_propose_due(replica) || !writer_idle(replica) ||
        batch_capped(replica)) {
        return UINT64_MAX;
    }
    uint64_t due_ms = pulses_due_ms(replica);
    if (replica->next_due_ms < due_ms) {
        due_ms = replica->next_due_ms;
    }
    uint64_t deadline_ms = replica->now_ms;
    if (due_ms > batch_stamp_ms(replica) - replica->times.offset_ms) {
        /* Count from this node's clock, not from log time. If the clock is behind, log time stands
         * still until the clock has caught up. */
        deadline_ms += due_ms - clocks_now(replica);
    }
    return deadline_ms < replica->due_retry_ms ? replica->due_retry_ms : deadline_ms;
}
