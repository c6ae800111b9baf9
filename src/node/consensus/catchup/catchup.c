/* Catch-up: the receiver, and the leader's part. See the header. */
#include "node/consensus/catchup/catchup.h"

#include "common/base/log_repeat.h"
#include "node/consensus/core.h"
#include "node/consensus/propose/upgrade.h"
#include "node/consensus/raft/driver.h"
#include "node/consensus/raft/inbound.h"

#define ANSWER_MS 1000u  /* time limit for a chunk; the source may serve other nodes first */
#define FIRST_MS  500u   /* time limit for the first chunk of a source, which may be down */
#define LEADER_MS 2000u  /* how long to fetch from the leader after a source timed out */
#define AVOID_MS  10000u /* how long an unresponsive source is skipped */
#define LATER_MS  5000u  /* how long to skip a source that has no newer entries */
#define RETRY_MS  50u    /* interval of attempts while there is no leader */
#define ALONE_MS  5000u  /* time without a leader after which catch-up ends */
#define HOLD_MS   1000u  /* how long the leader sends no entries after a hold request */
#define RENEW_MS  250u   /* interval at which the hold request is repeated */
#define QUIET_MS  5000u  /* pause after no source could serve this node */
#define WINDOW_MS 2000u  /* period over which rates are measured */

/* Catch-up ends when fewer than `behind_entries` / NEAR_SHARE entries are missing. The leader sends
 * the rest. */
#define NEAR_SHARE 8u

void catchup_open(struct catchup *catchup)
{
    ASSERT(catchup != NULL);
    *catchup = (struct catchup){0};
    buffer_init(&catchup->reading.entries, LIMIT_PEER_FRAME_BYTES);
    buffer_init(&catchup->reading.body, LIMIT_PEER_FRAME_BYTES);
}

void catchup_close(struct catchup *catchup)
{
    ASSERT(catchup != NULL);
    buffer_close(&catchup->reading.entries);
    buffer_close(&catchup->reading.body);
}

/* --- The leader's part --- */

bool catchup_holds(const struct replica *replica, uint64_t node_id)
{
    for (size_t i = 0; i < 2 * LIMIT_NODES; i++) {
        const struct catchup_held *held = &replica->catchup.held[i];
        if (held->node_id == node_id) {
            return replica->now_ms < held->until_ms;
        }
    }
    return false;
}

void catchup_hold(struct replica *replica, uint64_t node_id, uint64_t hold_ms)
{
    struct catchup_held *place = NULL;
    for (size_t i = 0; i < 2 * LIMIT_NODES; i++) {
        struct catchup_held *held = &replica->catchup.held[i];
        bool over = held->node_id == 0 || replica->now_ms >= held->until_ms;
        if (held->node_id == node_id || (place == NULL && over)) {
            place = held;
        }
        if (held->node_id == node_id) {
            break;
        }
    }
    if (place != NULL) { /* if the table is full, the leader keeps sending entries to the node */
        uint64_t ms = hold_ms < HOLD_MS ? hold_ms : HOLD_MS;
        *place = (struct catchup_held){.node_id = node_id, .until_ms = replica->now_ms + ms};
    }
}

static void send_hold(struct replica *replica, uint64_t hold_ms)
{
    if (replica->leader_id != 0 && replica->leader_id != replica->config.node_id) {
        message_write_catchup_hold(&replica->message, hold_ms);
        replica_send(replica, replica->leader_id);
    }
}

/* --- Beginning and end --- */

static uint64_t behind_entries(const struct replica *replica)
{
    return replica->config.catchup.behind_entries == 0 ? LIMIT_BULK_BEHIND_ENTRIES
                                                       : replica->config.catchup.behind_entries;
}

static bool has_peer(const struct replica *replica)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    for (unsigned i = 0; i < configuration->n; i++) {
        uint64_t node_id = configuration->servers[i].id;
        if (node_id != replica->config.node_id) {
            return true;
        }
    }
    /* a new node learns the configuration from the entries that it receives */
    return configuration->n == 0;
}

void catchup_learn_commit(struct replica *replica, uint64_t commit_index)
{
    struct catchup *catchup = &replica->catchup;
    uint64_t last_index = raft_last_index(&replica->raft);
    if (catchup->active) {
        /* Accept a lower target too: a new leader may know of fewer committed entries, and need
         * this node's acknowledgement to commit more. */
        catchup->target_index = commit_index;
        return;
    }
    if (commit_index <= last_index || commit_index - last_index <= behind_entries(replica) ||
        replica->now_ms < catchup->quiet_ms || !has_peer(replica)) {
        return;
    }
    LOG_INFO("far behind: fetching the log from other nodes in chunks",
             FIELD_U64("last_index", last_index), FIELD_U64("commit_index", commit_index));
    catchup->active = true;
    catchup->target_index = commit_index;
    catchup->asked_index = 0;
    catchup->ask_ms = catchup->hold_ms = catchup->begun_ms = catchup->window_ms = replica->now_ms;
    catchup->begun_index = catchup->window_index = last_index;
    catchup->write_index = 0;
    catchup->end_index = 0;
    catchup->served = false;
    catchup->leader_ms = 0;
    catchup->from_commit = false;
    catchup->bytes = catchup->window_bytes = catchup->bytes_a_second = catchup->entries_a_second =
        0;
    catchup->counts.begun++;
}

static void end(struct replica *replica)
{
    struct catchup *catchup = &replica->catchup;
    catchup->active = false;
    catchup->asked_index = 0;
    send_hold(replica, 0);
}

static void end_near(struct replica *replica)
{
    LOG_INFO("catch-up has ended: the leader sends the remaining entries",
             FIELD_U64("entries", raft_last_index(&replica->raft) - replica->catchup.begun_index),
             FIELD_U64("bytes", replica->catchup.bytes),
             FIELD_U64("ms", replica->now_ms - replica->catchup.begun_ms));
    replica->catchup.counts.ended++;
    replica->catchup.end_index = raft_last_index(&replica->raft);
    end(replica);
}

/* --- Choice of the source --- */

static bool is_over(const struct replica *replica, const struct catchup_avoided *avoided)
{
    return replica->now_ms >= avoided->until_ms ||
           raft_current_term(&replica->raft) >= avoided->until_term;
}

static bool is_avoided(const struct replica *replica, uint64_t node_id)
{
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        const struct catchup_avoided *avoided = &replica->catchup.avoided[i];
        if (avoided->node_id == node_id && !is_over(replica, avoided)) {
            return true;
        }
    }
    return false;
}

static void avoid_until(struct replica *replica, uint64_t node_id, uint64_t ms, uint64_t term)
{
    struct catchup *catchup = &replica->catchup;
    struct catchup_avoided *place = &catchup->avoided[0];
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        struct catchup_avoided *avoided = &catchup->avoided[i];
        if (avoided->node_id == node_id) {
            place = avoided;
            break;
        }
        if (avoided->until_ms < place->until_ms) {
            place = avoided;
        }
    }
    *place = (struct catchup_avoided){
        .node_id = node_id, .until_ms = replica->now_ms + ms, .until_term = term};
    catchup->asked_index = 0;
    catchup->ask_ms = replica->now_ms;
}

static void avoid(struct replica *replica, uint64_t node_id, uint64_t ms)
{
    avoid_until(replica, node_id, ms, UINT64_MAX);
}

/* Returns true if the node has answered from a later term than this node's. */
static bool is_ahead(const struct replica *replica, uint64_t node_id)
{
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        const struct catchup_avoided *avoided = &replica->catchup.avoided[i];
        if (avoided->node_id == node_id && avoided->until_term != UINT64_MAX &&
            !is_over(replica, avoided)) {
            return true;
        }
    }
    return false;
}

static bool is_reached(const struct replica *replica, uint64_t node_id)
{
    const struct replica_host *host = replica->config.host;
    return host->reaches == NULL || host->reaches(host->context, node_id);
}

/* Chooses the source of the next chunk: the last one as long as it delivers, then the next
 * follower, and the leader if there is no other. Returns 0 if there is none. */
static uint64_t next_source(const struct replica *replica)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    uint64_t last_id = replica->catchup.source_id;
    uint64_t leader_id = replica->leader_id;
    if (is_avoided(replica, leader_id) || !is_reached(replica, leader_id)) {
        leader_id = 0;
    }
    if (replica->now_ms < replica->catchup.leader_ms && leader_id != 0) {
        return leader_id;
    }
    if (last_id != 0 && last_id != replica->leader_id && !is_avoided(replica, last_id) &&
        configuration_find(configuration, last_id) != NULL) {
        return last_id;
    }
    unsigned begin = 0;
    while (begin < configuration->n && configuration->servers[begin].id <= last_id) {
        begin++;
    }
    for (unsigned i = 0; i < configuration->n; i++) {
        const struct raft_server *server = &configuration->servers[(begin + i) % configuration->n];
        if (server->id != replica->config.node_id && server->id != replica->leader_id &&
            server->role != RAFT_SPARE && !is_avoided(replica, server->id) &&
            is_reached(replica, server->id)) {
            return server->id;
        }
    }
    return leader_id;
}

/* --- Requests --- */

static void ask(struct replica *replica, uint64_t source_id)
{
    struct catchup *catchup = &replica->catchup;
    ASSERT(catchup->active && catchup->asked_index == 0); /* one request at a time */
    struct message_catchup_ask ask = {.first_index = raft_last_index(&replica->raft) + 1,
                                      .bytes_max = replica->config.catchup.chunk_bytes == 0
                                                       ? LIMIT_BULK_CHUNK_BYTES
                                                       : replica->config.catchup.chunk_bytes};
    if (catchup->from_commit) {
        ask.first_index = replica->commit_index + 1;
    }
    if (source_id != catchup->source_id) {
        LOG_INFO("fetching the log from another node", FIELD_U64("node", source_id),
                 FIELD_U64("index", ask.first_index));
        catchup->counts.sources += catchup->source_id != 0;
        catchup->served = false;
    }
    catchup->source_id = source_id;
    catchup->asked_index = ask.first_index;
    catchup->ask_ms = replica->now_ms + (catchup->served ? ANSWER_MS : FIRST_MS);
    message_write_catchup_ask(&replica->message, &ask);
    replica_send(replica, source_id);
}

/* Returns true if the next chunk may be requested: the disk is not full, and all chunks but the
 * last one are stored. */
static bool may_request_more(const struct replica *replica)
{
    return replica->raft.last_stored >= replica->catchup.write_index && !replica->disk_space.full;
}

static void measure(struct replica *replica)
{
    struct catchup *catchup = &replica->catchup;
    uint64_t passed_ms = replica->now_ms - catchup->window_ms;
    uint64_t index = replica->state.applied_index;
    if (passed_ms < WINDOW_MS) {
        return;
    }
    catchup->bytes_a_second = (catchup->bytes - catchup->window_bytes) * 1000u / passed_ms;
    catchup->entries_a_second =
        index > catchup->window_index ? (index - catchup->window_index) * 1000u / passed_ms : 0;
    catchup->window_ms = replica->now_ms;
    catchup->window_index = index;
    catchup->window_bytes = catchup->bytes;
}

static void give_up(struct replica *replica)
{
    LOG_WARN("no node can send the log in chunks: accepting the leader's appends",
             FIELD_U64("last_index", raft_last_index(&replica->raft)));
    replica->catchup.quiet_ms = replica->now_ms + QUIET_MS;
    replica->catchup.counts.given_up++;
    end(replica);
}

static void catch_up(struct replica *replica)
{
    struct catchup *catchup = &replica->catchup;
    if (raft_state(&replica->raft) != RAFT_FOLLOWER || replica->leader_id == 0) {
        catchup->asked_index = 0; /* a chunk that arrives now cannot be accepted */
        catchup->ask_ms = replica->now_ms + RETRY_MS;
        if (replica->now_ms >= catchup->hold_ms + ALONE_MS) {
            end(replica); /* the next leader's append will start it again */
        }
        return;
    }
    if (raft_last_index(&replica->raft) + behind_entries(replica) / NEAR_SHARE >=
        catchup->target_index) {
        end_near(replica);
        return;
    }
    if (replica->now_ms >= catchup->hold_ms) {
        catchup->hold_ms = replica->now_ms + RENEW_MS;
        send_hold(replica, HOLD_MS);
    }
    /* The source is not to blame for the delay if this node was paused. */
    bool slept = replica->now_ms - catchup->looked_ms > FIRST_MS;
    catchup->looked_ms = replica->now_ms;
    if (catchup->asked_index != 0 && replica->now_ms >= catchup->ask_ms && slept) {
        catchup->ask_ms = replica->now_ms + FIRST_MS;
    } else if (catchup->asked_index != 0 && replica->now_ms >= catchup->ask_ms) {
        catchup->counts.timeouts++;
        catchup->leader_ms = replica->now_ms + LEADER_MS;
        avoid(replica, catchup->source_id, AVOID_MS);
    }
    if (catchup->asked_index != 0 || replica->now_ms < catchup->ask_ms ||
        !may_request_more(replica)) {
        return;
    }
    uint64_t source_id = next_source(replica);
    if (source_id != 0) {
        ask(replica, source_id);
    } else if (is_reached(replica, replica->leader_id) && !is_ahead(replica, replica->leader_id)) {
        give_up(replica);
    } else {
        /* no node can serve, not even the leader: try again soon */
        catchup->ask_ms = replica->now_ms + RETRY_MS;
    }
}

void catchup_run(struct replica *replica)
{
    if (catchup_shows(replica)) {
        measure(replica);
    }
    if (replica->catchup.active) {
        catch_up(replica);
    }
    if (phase_allows(replica, PHASE_STEPS)) {
        catchup_serve(replica);
    }
}

uint64_t catchup_deadline_ms(const struct replica *replica)
{
    const struct catchup *catchup = &replica->catchup;
    uint64_t deadline_ms = catchup_serve_deadline_ms(replica);
    if (catchup->active) {
        /* Waiting for the disk needs no timer: the end of a write is an event, and disk_space.c
         * retries a full disk. */
        bool waits = catchup->asked_index == 0 && !may_request_more(replica);
        uint64_t own_ms = waits || catchup->hold_ms < catchup->ask_ms ? catchup->hold_ms
                                                                      : catchup->ask_ms;
        deadline_ms = own_ms < deadline_ms ? own_ms : deadline_ms;
    }
    return deadline_ms;
}

/* --- Chunks received --- */

/* Gives a chunk to the core as an append of its leader. Returns false if the core did not accept
 * it. */
static bool append_chunk(struct replica *replica, struct message *message)
{
    const struct message_catchup_chunk *chunk = &message->catchup_chunk;
    struct raft *raft = &replica->raft;
    ASSERT(raft->state == RAFT_FOLLOWER && replica->leader_id != 0);
    ASSERT(chunk->term <= raft->current_term); /* catchup.h says why */
    uint64_t last_index = chunk->first_index + chunk->entry_count - 1;
    const struct raft_message append = {.type = RAFT_APPEND_ENTRIES,
                                        .append_entries = {.term = raft_current_term(raft),
                                                           .prev_log_index = chunk->first_index - 1,
                                                           .prev_log_term = chunk->previous_term,
                                                           .leader_commit = chunk->commit_index,
                                                           .entries = message->entries,
                                                           .n_entries = chunk->entry_count}};
    raft_time timer_start = raft->election_timer_start;
    inbound_append(replica, replica->leader_id, &append);
    if (!phase_allows(replica, PHASE_STEPS)) {
        return false;
    }
    if (raft_state(raft) == RAFT_FOLLOWER) {
        driver_set_timer(replica, timer_start); /* the chunk is no sign of life from the leader */
    }
    return raft_last_index(raft) >= last_index;
}

static size_t data_bytes(const struct message *message)
{
    size_t bytes = 0;
    for (uint32_t i = 0; i < message->catchup_chunk.entry_count; i++) {
        bytes += message->entries[i].buf.len;
    }
    return bytes;
}

void catchup_answered(struct replica *replica, uint64_t node_id, struct message *message)
{
    struct catchup *catchup = &replica->catchup;
    const struct message_catchup_chunk *chunk = &message->catchup_chunk;
    if (!catchup->active || catchup->asked_index == 0 || node_id != catchup->source_id ||
        chunk->first_index != catchup->asked_index) {
        replica->messages_dropped++; /* too late, or a duplicate */
        return;
    }
    if (chunk->entry_count == 0) {
        avoid(replica, node_id, LATER_MS);
        return;
    }
    /* Reject chunks from a node in a later term: only entries committed in this node's term or
     * before are certain to be in the log of its leader. This node may not learn of the later term
     * for a long time, so it uses another source until then. */
    if (chunk->term > raft_current_term(&replica->raft)) {
        replica->messages_dropped++;
        avoid_until(replica, node_id, AVOID_MS, chunk->term);
        return;
    }
    catchup->asked_index = 0;
    catchup->ask_ms = replica->now_ms;
    if (raft_state(&replica->raft) != RAFT_FOLLOWER || replica->leader_id == 0) {
        replica->messages_dropped++;
        catchup->ask_ms = replica->now_ms + RETRY_MS;
        return;
    }
    if (!append_chunk(replica, message)) {
        if (!phase_allows(replica, PHASE_STEPS)) {
            return;
        }
        /* Either this log ends with entries that were never committed, or the previous entry could
         * not be compared. */
        catchup->counts.refused++;
        if (catchup->from_commit) {
            avoid(replica, node_id, AVOID_MS);
        }
        catchup->from_commit = !catchup->from_commit;
        return;
    }
    catchup->from_commit = false;
    catchup->served = true;
    catchup->write_index = chunk->first_index - 1;
    catchup->bytes += data_bytes(message);
    catchup->counts.chunks++;
    catchup->counts.bytes += data_bytes(message);
}

void catchup_damaged(struct replica *replica, uint64_t node_id)
{
    LOG_REPEATING(LOGGER_WARN, node_id,
                  "a chunk of the log does not match its checksum: requesting it again",
                  FIELD_U64("node", node_id));
    replica->catchup.counts.damaged++;
    if (replica->catchup.active && replica->catchup.asked_index != 0 &&
        node_id == replica->catchup.source_id) {
        avoid(replica, node_id, AVOID_MS);
        replica->work_pending = true;
    }
}

void catchup_peer_lost(struct replica *replica, uint64_t node_id)
{
    struct catchup *catchup = &replica->catchup;
    if (catchup->active && catchup->asked_index != 0 && node_id == catchup->source_id) {
        avoid(replica, node_id, LATER_MS);
        replica->work_pending = true;
    }
}

/* --- Status --- */

bool catchup_shows(const struct replica *replica)
{
    return replica->catchup.active || replica->state.applied_index < replica->catchup.end_index;
}

void catchup_status(const struct replica *replica, struct replica_catchup *status)
{
    const struct catchup *catchup = &replica->catchup;
    uint64_t applied_index = replica->state.applied_index;
    uint64_t target_index = catchup->active ? catchup->target_index : catchup->end_index;
    *status = (struct replica_catchup){.active = catchup_shows(replica), .counts = catchup->counts};
    if (!status->active) {
        return;
    }
    uint64_t left = target_index > applied_index ? target_index - applied_index : 0;
    status->source_id = catchup->active ? catchup->source_id : 0;
    status->begun_index = catchup->begun_index;
    status->target_index = target_index;
    status->bytes = catchup->bytes;
    status->bytes_a_second = catchup->bytes_a_second;
    status->seconds_left = catchup->entries_a_second == 0 ? UINT64_MAX
                                                          : left / catchup->entries_a_second;
}
