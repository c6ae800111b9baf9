/* Answers `status`, from the replica's status and the host's view of the connections to peers. */
#include "node/rpc/status.h"

#include "node/rpc/answer.h"
#include "node/rpc/view.h"
#include "common/auth/fast_verify.h"
#include "common/codec/writer.h"

static const char *state_name(enum replica_state state)
{
    switch (state) {
    case REPLICA_LEADER:
        return "leader";
    case REPLICA_FOLLOWER:
        return "follower";
    case REPLICA_CANDIDATE:
        return "candidate";
    case REPLICA_UNAVAILABLE:
        return "unavailable";
    }
    UNREACHABLE("state of a replica");
}

static const char *membership_name(bool member, bool voter)
{
    return !member ? "none" : voter ? "voter" : "standby";
}

static void write_optional(struct buffer *answer, const char *name, bool known, uint64_t value)
{
    codec_write_text(answer, name);
    if (known) {
        codec_write_u64(answer, value);
    } else {
        codec_write_nil(answer);
    }
}

/* Writes by how much a clock is ahead (negative: behind), or nil if that is unknown. */
static void write_offset(struct buffer *answer, bool known, int64_t offset_ms)
{
    codec_write_text(answer, "clock_offset_ms");
    if (known) {
        codec_write_i64(answer, offset_ms);
    } else {
        codec_write_nil(answer);
    }
}

/* Writes a peer. `raft` is NULL if the configuration does not contain the node. `link` is NULL if
 * the host has no connection for it. */
static void write_peer(struct buffer *answer, uint64_t node_id, const struct replica_peer *raft,
                       const struct rpc_peer *link)
{
    struct codec_map map = codec_map_begin(answer);
    codec_pair_u64(answer, "node", node_id);
    codec_write_text(answer, "seat");
    codec_write_text(answer, membership_name(raft != NULL, raft != NULL && raft->voter));
    codec_write_text(answer, "address");
    codec_write_text(answer, raft != NULL ? raft->address : "");
    codec_write_text(answer, "connected");
    codec_write_bool(answer, link != NULL && link->connected);
    codec_write_text(answer, "error");
    codec_write_text(answer, link != NULL && link->error != NULL ? link->error : "");
    codec_write_text(answer, "reason");
    codec_write_text(answer, link != NULL && link->reason != NULL ? link->reason : "");
    write_optional(answer, "last_seen_ms", link != NULL && link->seen,
                   link != NULL ? link->last_seen_ms_ago : 0);
    bool has_rules = raft != NULL && raft->state_version != 0;
    write_optional(answer, "rules", has_rules, has_rules ? raft->state_version : 0);
    bool has_match = raft != NULL && raft->has_match;
    write_optional(answer, "match", has_match, has_match ? raft->match_index : 0);
    write_optional(answer, "lag", has_match, has_match ? raft->lag : 0);
    bool has_clock = raft != NULL && raft->has_clock;
    write_offset(answer, has_clock, has_clock ? raft->clock_offset_ms : 0);
    codec_pair_u64(answer, "forgeries", raft != NULL ? raft->forgeries : 0);
    codec_map_end(map);
}

static const struct rpc_peer *link_of(const struct rpc_peer *links, unsigned link_count,
                                      uint64_t node_id)
{
    for (unsigned i = 0; i < link_count; i++) {
        if (links[i].node_id == node_id) {
            return &links[i];
        }
    }
    return NULL;
}

static bool in_configuration(const struct replica_status *status, uint64_t node_id)
{
    for (unsigned i = 0; i < status->peer_count; i++) {
        if (status->peers[i].node_id == node_id) {
            return true;
        }
    }
    return false;
}

/* Writes the other nodes of the configuration, then those that are only connected. */
static void write_peers(struct buffer *answer, const struct replica_status *status,
                        const struct rpc_peer *links, unsigned link_count)
{
    uint32_t count = 0;
    for (unsigned i = 0; i < status->peer_count; i++) {
        count += status->peers[i].node_id != status->node_id;
    }
    for (unsigned i = 0; i < link_count; i++) {
        count += !in_configuration(status, links[i].node_id);
    }
    codec_write_text(answer, "peers");
    codec_write_array(answer, count);
    for (unsigned i = 0; i < status->peer_count; i++) {
        const struct replica_peer *peer = &status->peers[i];
        if (peer->node_id != status->node_id) {
            write_peer(answer, peer->node_id, peer, link_of(links, link_count, peer->node_id));
        }
    }
    for (unsigned i = 0; i < link_count; i++) {
        if (!in_configuration(status, links[i].node_id)) {
            write_peer(answer, links[i].node_id, NULL, &links[i]);
        }
    }
}

/* Writes the latency histogram of commands: [[at most this many microseconds, number of commands],
 * ...], and last [nil, number of all commands]. */
static void write_latency(struct buffer *answer, const struct rpc_metrics *metrics)
{
    const struct metric_histogram *histogram = &metrics->request_us[RPC_KIND_COMMAND];
    struct metric_reading reading;
    metric_read(histogram, &reading);
    codec_write_text(answer, "latency");
    codec_write_array(answer, histogram->scale->bound_count + 1);
    for (unsigned i = 0; i <= histogram->scale->bound_count; i++) {
        codec_write_array(answer, 2);
        if (i < histogram->scale->bound_count) {
            codec_write_u64(answer, histogram->scale->bounds[i]);
        } else {
            codec_write_nil(answer);
        }
        codec_write_u64(answer, reading.at_most[i]);
    }
}

static void write_health(struct buffer *answer, const struct rpc_health *health)
{
    codec_write_text(answer, "health");
    codec_write_text(answer, health->state);
    codec_write_text(answer, "why");
    codec_write_text(answer, health->why);
    codec_write_text(answer, "http");
    codec_write_text(answer, health->http);
    codec_write_text(answer, "disk");
    if (health->disk_size_bytes == 0) {
        codec_write_nil(answer);
    } else {
        struct codec_map map = codec_map_begin(answer);
        codec_pair_u64(answer, "size", health->disk_size_bytes);
        codec_pair_u64(answer, "free", health->disk_free_bytes);
        codec_map_end(map);
    }
}

static void write_security(struct buffer *answer, const struct rpc_host *host)
{
    struct rpc_security security = {.refusal = ""};
    if (host->security != NULL) {
        host->security(host->context, &security);
    }
    codec_write_text(answer, "tls");
    if (security.encrypted) {
        struct codec_map map = codec_map_begin(answer);
        codec_pair_u64(answer, "certificate_ends", security.certificate_ends_ms);
        codec_pair_u64(answer, "ca_ends", security.ca_ends_ms);
        if (security.ca_hash.size > 0) {
            codec_write_text(answer, "ca_hash");
            codec_write_bytes(answer, security.ca_hash);
        }
        codec_map_end(map);
    } else {
        codec_write_nil(answer);
    }
    codec_write_text(answer, "refusal");
    codec_write_text(answer, security.refusal);
}

static void write_root(struct buffer *answer, const char *name, const uint8_t root[32])
{
    codec_write_text(answer, name);
    codec_write_bytes(answer, slice_of(root, 32));
}

static void write_record(struct buffer *answer, const struct replica_status *status)
{
    codec_write_text(answer, "record");
    struct codec_map map = codec_map_begin(answer);
    codec_pair_u64(answer, "size", status->tlog_size);
    write_root(answer, "root", status->tlog_root);
    codec_pair_u64(answer, "final", status->final_size);
    codec_pair_u64(answer, "disagreements", status->disagreements);
    codec_write_text(answer, "diverged");
    if (status->diverged_size == 0) {
        codec_write_nil(answer);
    } else {
        struct codec_map diverged = codec_map_begin(answer);
        codec_pair_u64(answer, "size", status->diverged_size);
        write_root(answer, "own", status->diverged_own);
        write_root(answer, "other", status->diverged_other);
        codec_map_end(diverged);
    }
    codec_map_end(map);
}

/* Writes the progress of a node that is catching up, or nil. */
static void write_catch_up(struct buffer *answer, const struct replica_status *status)
{
    const struct replica_catchup *catchup = &status->catchup;
    codec_write_text(answer, "catch_up");
    if (!catchup->active) {
        codec_write_nil(answer);
        return;
    }
    struct codec_map map = codec_map_begin(answer);
    write_optional(answer, "source", catchup->source_id != 0, catchup->source_id);
    codec_pair_u64(answer, "begun", catchup->begun_index);
    codec_pair_u64(answer, "target", catchup->target_index);
    codec_pair_u64(answer, "bytes", catchup->bytes);
    codec_pair_u64(answer, "bytes_s", catchup->bytes_a_second);
    write_optional(answer, "left_s", catchup->seconds_left != UINT64_MAX, catchup->seconds_left);
    codec_map_end(map);
}

/* Writes where and why this node is halted, or nil. */
static void write_halt(struct buffer *answer, const struct replica_halt *halt)
{
    char part[PART_TEXT_BYTES];
    codec_write_text(answer, "halted");
    if (halt->place.entry == 0) {
        codec_write_nil(answer);
        return;
    }
    struct codec_map map = codec_map_begin(answer);
    codec_pair_u64(answer, "entry", halt->place.entry);
    codec_write_text(answer, "part");
    codec_write_text(answer, part_text(halt->place.part, part));
    codec_write_text(answer, "cause");
    codec_write_text(answer, halt->cause);
    codec_map_end(map);
}

static void write_raise(struct buffer *answer, const struct replica_raise *raise)
{
    static const char *const names[] = {[REPLICA_WAIT_NODE] = "node",
                                        [REPLICA_WAIT_HOLD] = "hold",
                                        [REPLICA_WAIT_BACKUP] = "backup",
                                        [REPLICA_WAIT_TRUSTEE] = "trustee",
                                        [REPLICA_WAIT_OPERATOR] = "operator"};
    if (!raise->is_wanted) {
        return;
    }
    codec_write_text(answer, "raise");
    codec_write_map(answer, 2);
    codec_pair_u64(answer, "since", raise->since_ms);
    codec_write_text(answer, "waits");
    codec_write_array(answer, raise->wait_count);
    for (unsigned i = 0; i < raise->wait_count; i++) {
        const struct replica_wait *wait = &raise->waits[i];
        struct codec_map map = codec_map_begin(answer);
        codec_write_text(answer, "reason");
        codec_write_text(answer, names[wait->kind]);
        if (wait->kind == REPLICA_WAIT_TRUSTEE) {
            codec_write_text(answer, "key");
            codec_write_bytes(answer, slice_of(wait->trustee, sizeof wait->trustee));
        } else if (wait->node_id != 0) {
            codec_pair_u64(answer, "node", wait->node_id);
        }
        codec_map_end(map);
    }
}

void status_handle(struct rpc_request *request)
{
    ASSERT(request != NULL);
    struct rpc *rpc = request->rpc;
    struct view_cluster cluster;
    enum conclave_code rv = view_cluster_open(rpc, &cluster);
    if (rv != CONCLAVE_OK) {
        answer_refuse_code(request, rv, "");
        return;
    }
    struct replica_status status;
    rpc->operations->status(rpc->replica, &status);
    ASSERT(status.peer_count <= LIMIT_NODES);
    struct rpc_peer links[LIMIT_NODES] = {0};
    unsigned link_count = rpc->host->peers(rpc->host->context, links);
    ASSERT(link_count <= LIMIT_NODES);
    struct rpc_health health = {0};
    rpc->host->health(rpc->host->context, &health);

    struct buffer *answer = answer_start(request);
    struct codec_map map = codec_map_begin(answer);
    codec_write_text(answer, "cluster");
    codec_write_bytes(answer, slice_of(status.cluster_id, sizeof status.cluster_id));
    codec_pair_u64(answer, "node", status.node_id);
    codec_write_text(answer, "name");
    codec_write_string(answer, cluster.name);
    codec_write_text(answer, "version");
    codec_write_text(answer, rpc->version);
    codec_write_text(answer, "state");
    codec_write_text(answer, state_name(status.state));
    codec_write_text(answer, "seat");
    codec_write_text(answer, membership_name(status.member, status.voter));
    codec_pair_u64(answer, "leader", status.leader_id);
    codec_pair_u64(answer, "term", status.term);
    codec_pair_u64(answer, "commit", status.commit_index);
    codec_pair_u64(answer, "applied", status.applied_index);
    codec_pair_u64(answer, "last", status.last_index);
    codec_pair_u64(answer, "time", status.log_now_ms);
    codec_pair_u64(answer, "rules", status.state_version);
    codec_pair_u64(answer, "rules_max", status.state_version_max);
    codec_write_text(answer, "ballot_checks");
    codec_write_text(answer, status.checks_ballots ? "every_node" : "receiver");
    codec_write_text(answer, "signature_library");
    codec_write_text(answer, fast_verify_library());
    codec_write_text(answer, "digest");
    codec_write_bytes(answer, slice_of(status.digest, sizeof status.digest));
    write_record(answer, &status);
    write_catch_up(answer, &status);
    write_halt(answer, &status.halt);
    write_raise(answer, &status.raise);
    codec_write_text(answer, "ready");
    codec_write_bool(answer, status.ready && status.halt.place.entry == 0);
    codec_pair_u64(answer, "uptime_ms", rpc_now_ms(rpc) - rpc->opened_at_ms);
    write_peers(answer, &status, links, link_count);
    write_security(answer, rpc->host);
    codec_pair_u64(answer, "connections", rpc->connection_count);
    codec_pair_u64(answer, "in_flight", status.in_flight);
    write_health(answer, &health);
    write_latency(answer, &rpc->metrics);
    reports_write(rpc, answer);
    codec_pair_u64(answer, "clock", status.clock_ms);
    write_offset(answer, status.has_clock, status.clock_offset_ms);
    codec_map_end(map);
    view_cluster_close(&cluster);
    answer_finish(request);
}
