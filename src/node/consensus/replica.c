/* The public functions of the replica, and the order in which it does its work.
 *
 * Most events take the same three steps: read the clock (replica_advance), handle the event, and
 * do the work that has become possible (settle). The table `work` lists that work, so it is also a
 * map of this folder. */
#include "node/consensus/replica.h"

#include "common/base/logger.h"
#include "common/base/memory.h"
#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/codec/writer.h"
#include "node/consensus/apply.h"
#include "node/consensus/core.h"
#include "node/consensus/halt/endorse.h"
#include "node/consensus/membership/known_progress.h"
#include "node/consensus/propose/batch.h"
#include "node/consensus/propose/forward.h"
#include "node/consensus/propose/upgrade.h"
#include "node/consensus/raft/driver.h"
#include "node/consensus/raft/inbound.h"
#include "node/consensus/start.h"

#define BATCH_BUFFER_BYTES   (LIMIT_BATCH_BYTES + 256u * 1024u)
#define ENTRIES_BUFFER_BYTES (LIMIT_APPEND_BYTES + 2u * BATCH_BUFFER_BYTES)
#define INFLIGHT_ENTRIES     64u

/* Largest size of a command: an envelope, its signature and their MessagePack headers. */
#define COMMAND_BYTES_MAX (LIMIT_COMMAND_BYTES + 128u)

static const char TOO_OLD[] =
    "the cluster uses a later state machine version than this conclaved supports: nothing is "
    "damaged. Install a newer conclaved, the release that the other nodes run (conclave status), "
    "and start the node with it";

/* Delay before an overdue action is tried again. */
#define BACKOFF_MS 1u

void replica_fail(struct replica *replica, enum conclave_code code, const char *what)
{
    ASSERT(code != CONCLAVE_OK && what != NULL);
    if (!phase_allows(replica, PHASE_STEPS)) {
        return;
    }
    phase_enter(replica, PHASE_FAILED);
    LOG_ERROR("the replica stops", FIELD_TEXT("what", what),
              FIELD_TEXT("code", conclave_code_name(code)));
    const struct replica_host *host = replica->config.host;
    host->failed(host->context, code, what);
}

const char *replica_reason(enum conclave_code code)
{
    if (code == CONCLAVE_BAD_VERSION) {
        return TOO_OLD;
    }
    if (code == CONCLAVE_ARCHIVED) {
        return "committed entries could not be applied: put the file with them back into "
               "archive of the data directory, where this user may read it";
    }
    return "committed entries could not be applied";
}

void replica_quarantine(struct replica *replica)
{
    if (phase_allows(replica, PHASE_STEPS)) {
        phase_enter(replica, PHASE_QUARANTINED);
        replica->work_pending = true; /* the next event answers the waiting requests */
    }
}

void replica_advance(struct replica *replica)
{
    replica->now_ms = max_u64(replica->now_ms, clock_monotonic_ms(replica->config.clock));
}

void replica_send(struct replica *replica, uint64_t node_id)
{
    ASSERT(node_id != 0 && node_id != replica->config.node_id);
    if (replica->message.status != CONCLAVE_OK) {
        replica_fail(replica, replica->message.status, "cannot build a message to a peer");
    } else if (phase_allows(replica, PHASE_MESSAGES)) {
        const struct replica_host *host = replica->config.host;
        host->send(host->context, node_id, buffer_slice(&replica->message));
    }
    buffer_clear(&replica->message);
}

/* --- Leadership --- */

static void announce_leader(struct replica *replica)
{
    ASSERT(replica->leader_id != 0);
    struct buffer event;
    buffer_init(&event, 256);
    struct codec_map map = codec_map_begin(&event);
    codec_write_text(&event, "type");
    codec_write_text(&event, "leader.changed");
    codec_write_text(&event, "index");
    codec_write_u64(&event, replica->state.applied_index);
    codec_write_text(&event, "time");
    codec_write_u64(&event, replica->times.time_ms);
    codec_write_text(&event, "leader");
    codec_write_u64(&event, replica->leader_id);
    codec_write_text(&event, "term");
    codec_write_u64(&event, replica->leader_term);
    codec_map_end(map);
    if (event.status == CONCLAVE_OK) { /* without memory, watchers miss this event */
        const struct replica_host *host = replica->config.host;
        host->event(host->context, buffer_slice(&event));
    }
    buffer_close(&event);
}

/* Detects a change of leader or term. The new leader's log may lack the commands that went to the
 * former one, so all undecided commands are submitted again. If it has them after all, the table of
 * replies keeps them from taking effect twice. */
static void update_leader(struct replica *replica)
{
    raft_id leader_id = 0;
    const char *address = NULL;
    raft_leader(&replica->raft, &leader_id, &address);
    raft_term term = raft_current_term(&replica->raft);
    if (leader_id == replica->leader_id && term == replica->leader_term) {
        return;
    }
    if (leader_id != 0) {
        metric_add(&replica->metrics.leader_changes, 1);
    } else if (replica->leader_id != 0) {
        metric_add(&replica->metrics.leader_losses, 1);
    }
    replica->leader_id = leader_id;
    replica->leader_term = term;
    blame_note_leader(replica, term, leader_id);
    pending_requeue(&replica->pending);
    pending_drop_remote(&replica->pending); /* their own nodes send them to the new leader */
    read_reset(replica);
    if (leader_id != 0 && replica->leader_announced_term != term) {
        replica->leader_announced_term = term;
        announce_leader(replica);
    }
}

/* --- Work after an event --- */

/* Ends the requests whose deadlines have passed, in a phase that allows no other work. */
static void expire_requests(struct replica *replica)
{
    replica->work_pending = false;
    if (!phase_allows(replica, PHASE_REPLIES)) {
        return;
    }
    forward_expire(replica);
    read_expire(replica);
    checkpoint_expire(replica);
}

static void refuse_if_full(struct replica *replica)
{
    if (replica->disk_space.full && replica_leads(replica)) {
        forward_refuse_full(replica);
    }
}

/* The work that an event can cause, in order. Each function returns at once if it has nothing to
 * do. */
/* clang-format off */
static void (*const work[])(struct replica *replica) = {
    /* Decide what may enter the log, and propose it. */
    update_leader,
    refuse_if_full,
    disk_space_transfer, /* a leader with a full or corrupt disk lets another node lead */
    clocks_run,          /* compares the nodes' wall clocks, which bound the timestamps */
    forwarded_run,       /* checks the signatures of commands from followers */
    upgrade_run,         /* asks the nodes before an upgrade, or a change of log time */
    pulses_run,          /* notices outages, which move deadlines */
    batch_propose,

    /* Start the write before applying entries, so that the disk works meanwhile. */
    writer_start,
    ahead_run,           /* lets other threads check the signatures of new entries */
    apply_run,
    signatures_applied,  /* forgets the checks that are no longer needed */
    update_leader,       /* an applied configuration may remove this leader */

    /* React to the new state. */
    halt_run,            /* if a bug keeps an entry from being applied */
    endorse_run,         /* collects the agreement to skip the faulty part */
    signing_run,         /* follows which nodes may sign the Merkle tree */
    checkpoint_run,      /* signs its root, for receipts */
    repair_run,          /* fetches a corrupt entry again */
    catchup_run,

    /* Serve the clients. */
    forward_run,         /* a follower sends waiting commands to the leader */
    read_run,
    read_serve,
    forward_expire,
    checkpoint_expire,

    /* Keep the configuration and the peers up to date. */
    reconciler_run,      /* adds, promotes and removes nodes, as the state demands */
    members_report,
    progress_run,
    consent_run,         /* finds out whether the state machine version can be raised */
};
/* clang-format on */

/* Does the work that an event has caused, as far as the phase allows it. */
static void settle(struct replica *replica)
{
    replica->work_pending = false;
    if (phase_allows(replica, PHASE_STEPS)) {
        disk_space_run(replica); /* first, because it can end a suspension */
    }
    if (!phase_allows(replica, PHASE_MESSAGES)) {
        expire_requests(replica);
        invariants_check(replica);
        return;
    }
    for (size_t i = 0; i < COUNT_OF(work) && phase_allows(replica, PHASE_STEPS); i++) {
        work[i](replica);
    }
    invariants_check(replica);
}

/* --- Opening and closing --- */

static void free_parts(struct replica *replica)
{
    checkpoint_close(replica);
    signing_close(&replica->signing);
    warrants_close(&replica->halt.warrants);
    signatures_close(replica);
    catchup_close(&replica->catchup);
    read_close(&replica->reads);
    pending_close(&replica->pending);
    writer_close(&replica->writer);
    cache_close(&replica->cache);
    tree_append_close(&replica->tree_append);
    buffer_close(&replica->batch);
    buffer_close(&replica->internal_command);
    buffer_close(&replica->message);
    buffer_close(&replica->entries);
    memory_free(replica->batch_items);
    memory_free(replica);
}

static enum conclave_code make_parts(const struct replica_config *config,
                                     struct replica **replica_out)
{
    struct replica *replica = memory_allocate_zeroed(1, sizeof *replica);
    if (replica == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    replica->config = *config;
    replica->next_due_ms = UINT64_MAX;
    cache_init(&replica->cache, 1);
    writer_init(&replica->writer, 1);
    tree_append_open(&replica->tree_append);
    signing_open(&replica->signing);
    buffer_init(&replica->checkpoints.genesis, COMMAND_BYTES_MAX);
    buffer_init(&replica->checkpoints.final_note, CHECKPOINT_NOTE_BYTES_MAX);
    buffer_init(&replica->checkpoints.offered_note, CHECKPOINT_NOTE_BYTES_MAX);
    buffer_init(&replica->batch, BATCH_BUFFER_BYTES);
    buffer_init(&replica->internal_command, LIMIT_NOTICE_BYTES);
    buffer_init(&replica->entries, ENTRIES_BUFFER_BYTES);
    buffer_init(&replica->message, LIMIT_PEER_FRAME_BYTES);
    catchup_open(&replica->catchup);
    read_init(&replica->reads, random_next(config->random));
    replica->incarnation = random_next(config->random);
    metric_histogram_init(&replica->metrics.batch_commands, &metric_scale_count);
    metric_histogram_init(&replica->metrics.replicate_us, &metric_scale_us);
    metric_histogram_init(&replica->metrics.apply_us, &metric_scale_us);
    replica->batch_items = memory_allocate(LIMIT_BATCH_COMMANDS * sizeof *replica->batch_items);
    if (replica->batch_items == NULL || pending_open(&replica->pending) != CONCLAVE_OK) {
        free_parts(replica);
        return CONCLAVE_NO_MEMORY;
    }
    *replica_out = replica;
    return CONCLAVE_OK;
}

static enum conclave_code make_raft(struct replica *replica)
{
    struct raft *raft = &replica->raft;
    /* Without an I/O backend or a state machine, libraft is only its core: raft_step. It requires
     * an address, which is never used. */
    if (raft_init(raft, NULL, NULL, replica->config.node_id, "-") != 0) {
        return CONCLAVE_NO_MEMORY;
    }
    raft->tracer = NULL;
    raft_set_heartbeat_timeout(raft, replica->config.heartbeat_ms);
    raft_set_election_timeout(raft, replica->config.election_ms);
    raft_set_pre_vote(raft, true); /* so that a node that was cut off cannot depose the leader */
    raft_set_max_inflight_entries(raft, INFLIGHT_ENTRIES);
    raft_seed(raft, (unsigned)(random_next(replica->config.random) & UINT32_MAX));
    return CONCLAVE_OK;
}

enum conclave_code replica_open(const struct replica_config *config, struct replica **replica_out)
{
    ASSERT(config != NULL && replica_out != NULL);
    ASSERT(config->log != NULL && config->kv != NULL && config->host != NULL);
    if (config->node_id == 0 || config->heartbeat_ms == 0 ||
        config->election_ms / 3 < config->heartbeat_ms) {
        return CONCLAVE_CONFIG;
    }
    struct replica *replica;
    TRY(make_parts(config, &replica));
    enum conclave_code rv = make_raft(replica);
    if (rv != CONCLAVE_OK) {
        free_parts(replica);
        return rv;
    }
    replica_advance(replica);
    replica->opened_ms = replica->now_ms;
    rv = start_run(replica);
    if (rv == CONCLAVE_OK) {
        rv = signatures_open(replica);
    }
    if (rv != CONCLAVE_OK) {
        replica_close(replica);
        return rv;
    }
    disk_space_applied(replica, true);
    if (!phase_allows(replica, PHASE_STEPS)) {
        replica_close(replica);
        return CONCLAVE_IO;
    }
    invariants_check(replica);
    members_report(replica);
    replica->work_pending = true;
    *replica_out = replica;
    return CONCLAVE_OK;
}

void replica_close(struct replica *replica)
{
    if (replica == NULL) {
        return;
    }
    raft_close(&replica->raft, NULL);
    free_parts(replica);
}

/* --- Events --- */

void replica_give_up(struct replica *replica)
{
    ASSERT(replica != NULL);
    replica_advance(replica);
    if (phase_allows(replica, PHASE_STEPS)) {
        forward_give_up(replica);
        read_give_up(replica);
        checkpoint_give_up(replica);
    }
}

/* Returns true if this node may lead, and may stand for election. A node whose log has lost entries
 * or has a corrupt one could not give a follower all that is committed. One that leads already goes
 * on until it has transferred leadership. */
static bool may_lead(const struct replica *replica)
{
    return phase_allows(replica, PHASE_MESSAGES) && !lost_log_withholds_vote(replica) &&
           (replica->repair.index == 0 || replica->raft.state == RAFT_LEADER);
}

void replica_tick(struct replica *replica)
{
    ASSERT(replica != NULL);
    replica_advance(replica);
    if (may_lead(replica)) {
        driver_tick(replica);
        if (phase_allows(replica, PHASE_STEPS)) {
            election_tick(replica);
        }
    }
    replica->reads.iteration_ends = true;
    settle(replica);
    replica->reads.iteration_ends = false;
}

void replica_end_iteration(struct replica *replica)
{
    ASSERT(replica != NULL);
    if (replica->work_pending) {
        replica_tick(replica);
    }
}

uint64_t replica_deadline_ms(const struct replica *replica)
{
    ASSERT(replica != NULL);
    if (!phase_allows(replica, PHASE_REPLIES)) {
        return UINT64_MAX;
    }
    if (replica->work_pending) {
        return replica->now_ms;
    }
    uint64_t deadline_ms = forward_deadline_ms(replica);
    deadline_ms = min_u64(deadline_ms, read_deadline_ms(replica));
    deadline_ms = min_u64(deadline_ms, checkpoint_deadline_ms(replica));
    if (phase_allows(replica, PHASE_STEPS)) {
        deadline_ms = min_u64(deadline_ms, disk_space_deadline_ms(replica));
    }
    if (phase_allows(replica, PHASE_MESSAGES)) {
        deadline_ms = min_u64(deadline_ms, apply_deadline_ms(replica));
        deadline_ms = min_u64(deadline_ms, repair_deadline_ms(replica));
        deadline_ms = min_u64(deadline_ms, catchup_deadline_ms(replica));
        deadline_ms = min_u64(deadline_ms, clocks_deadline_ms(replica));
    }
    if (may_lead(replica)) {
        deadline_ms = min_u64(deadline_ms, replica->timer_ms);
        deadline_ms = min_u64(deadline_ms, election_deadline_ms(replica));
        deadline_ms = min_u64(deadline_ms, batch_deadline_ms(replica));
    }
    if (deadline_ms <= replica->now_ms && !MUTANT(timer_without_floor)) {
        /* The last event could not do what was due. Trying again at once would be a busy loop. */
        return replica->now_ms + BACKOFF_MS;
    }
    return deadline_ms;
}

void replica_receive(struct replica *replica, uint64_t node_id, struct slice message)
{
    ASSERT(replica != NULL);
    replica_advance(replica);
    if (!phase_allows(replica, PHASE_MESSAGES)) {
        replica->messages_dropped++;
        settle(replica);
        return;
    }
    if (!blame_ignores(replica, node_id)) {
        contact_record(replica, node_id);
        election_contact(replica, node_id);
    }
    inbound_receive(replica, node_id, message);
    settle(replica);
}

void replica_peer_runs(struct replica *replica, uint64_t node_id, uint32_t version)
{
    ASSERT(replica != NULL && node_id != 0 && version >= STATE_VERSION_2);
    if (upgrade_runs(replica, node_id) == 0) {
        clocks_expect(&replica->clocks, node_id);
    }
    upgrade_record(replica, node_id, version);
}

bool replica_peer_repairs(const struct replica *replica, uint64_t node_id)
{
    ASSERT(replica != NULL && node_id != 0);
    return lost_log_is_reported(replica, node_id);
}

void replica_peer_lost(struct replica *replica, uint64_t node_id)
{
    ASSERT(replica != NULL && node_id != 0);
    replica_advance(replica);
    upgrade_record(replica, node_id, 0);
    if (phase_allows(replica, PHASE_MESSAGES)) {
        update_leader(replica);
        election_peer_lost(replica, node_id);
        catchup_peer_lost(replica, node_id);
    }
}

void replica_persisted(struct replica *replica, enum conclave_code code)
{
    ASSERT(replica != NULL && replica->writer.active);
    replica_advance(replica);
    if (!phase_allows(replica, PHASE_STEPS)) {
        return;
    }
    if (MUTANT(failed_write_counts)) {
        code = CONCLAVE_OK;
    }
    disk_space_written(replica, code != CONCLAVE_DISK_FULL);
    if (code == CONCLAVE_DISK_FULL) {
        /* Nothing was written, so the same write is repeated later. To Raft, the disk is slow. */
        settle(replica);
        return;
    }
    if (code != CONCLAVE_OK) {
        /* Do not retry and do not acknowledge, because the state of the disk is unknown. */
        replica_fail(replica, code, "cannot write the log");
        return;
    }
    if (phase_allows(replica, PHASE_MESSAGES)) {
        writer_done(replica);
    } else {
        replica->disk_space.written = true; /* reported to the core once its term is durable */
    }
    settle(replica);
}

void replica_saved(struct replica *replica, enum conclave_code code)
{
    ASSERT(replica != NULL);
    replica_advance(replica);
    checkpoint_saved(replica, code);
    settle(replica);
}

void replica_log_read_done(struct replica *replica)
{
    ASSERT(replica != NULL);
    replica_advance(replica);
    catchup_read_done(replica);
    settle(replica);
}

/* --- Requests --- */

/* Returns the error for a request that the phase does not allow, or OK. */
static enum conclave_code check_phase(const struct replica *replica)
{
    if (!phase_allows(replica, PHASE_STEPS)) {
        return CONCLAVE_SHUTTING_DOWN;
    }
    if (!phase_allows(replica, PHASE_MESSAGES)) {
        return CONCLAVE_DISK_FULL; /* the only cause of a suspension */
    }
    return CONCLAVE_OK;
}

/* Returns why this node cannot take the command now, or OK. Nothing has been sent then, so the
 * client can try another node. */
static enum conclave_code check_command(struct replica *replica, struct slice command)
{
    TRY(check_phase(replica));
    if (command.size == 0 || command.size > COMMAND_BYTES_MAX) {
        return CONCLAVE_TOO_LARGE;
    }
    enum conclave_code halted = halt_refusal(replica);
    if (halted != CONCLAVE_OK && !endorse_is_wanted(command)) {
        return halted; /* only the command that can end a halt gets through */
    }
    update_leader(replica);
    if (replica->leader_id == 0) {
        return CONCLAVE_NO_LEADER;
    }
    if (replica_leads(replica) && replica_disk_full(replica)) {
        return CONCLAVE_DISK_FULL;
    }
    if (replica_leads(replica) && batch_capped(replica)) {
        replica->mitigations[MITIGATION_UNCOMMITTED_CAP]++;
        return CONCLAVE_BUSY;
    }
    if (!forward_fits(replica, command.size)) {
        return CONCLAVE_BUSY;
    }
    return CONCLAVE_OK;
}

enum conclave_code replica_submit(struct replica *replica, struct slice command, uint64_t token,
                                  uint64_t timeout_ms)
{
    ASSERT(replica != NULL);
    replica_advance(replica);
    TRY(check_command(replica, command));
    /* Clients that send the same bytes share one record, and each of them is a waiter. */
    struct pending_record *record = pending_enter(&replica->pending, command);
    if (record == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    struct pending_waiter waiter = {.token = token, .deadline_ms = replica->now_ms + timeout_ms};
    if (pending_wait(&replica->pending, record, &waiter) != CONCLAVE_OK) {
        if (record->waiters == NULL) {
            pending_remove(&replica->pending, record);
            pending_record_free(record);
        }
        return CONCLAVE_NO_MEMORY;
    }
    /* Do not settle yet, so that all commands of this iteration of the event loop go into one
     * batch, or into one message to the leader. */
    replica->work_pending = true;
    return CONCLAVE_OK;
}

enum conclave_code replica_read(struct replica *replica, uint64_t token, uint64_t timeout_ms)
{
    ASSERT(replica != NULL);
    replica_advance(replica);
    TRY(check_phase(replica));
    TRY(halt_refusal(replica));
    update_leader(replica);
    if (replica->leader_id == 0) {
        return CONCLAVE_NO_LEADER;
    }
    if (replica->reads.local_count >= LIMIT_READS_IN_FLIGHT) {
        return CONCLAVE_BUSY;
    }
    TRY(read_enter(replica, token, replica->now_ms + timeout_ms));
    read_run(replica);
    return CONCLAVE_OK;
}
