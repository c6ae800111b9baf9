/* Starts the Raft core from what is on disk. */
#include "node/consensus/start.h"

#include "common/auth/auth.h"
#include "common/base/logger.h"
#include "common/base/mutant.h"
#include "node/consensus/apply.h"
#include "node/consensus/checkpoint/checkpoint_saved.h"
#include "node/consensus/raft/driver.h"
#include "node/consensus/raft/log_scan.h"
#include "governance/machine.h"

static enum conclave_code check_identity(struct replica *replica,
                                         struct replica_identity *identity_out)
{
    struct replica_identity identity;
    TRY(replica_identity(replica->config.log, &identity));
    *identity_out = identity;
    if (identity.node_id != replica->config.node_id) {
        LOG_ERROR("the disk belongs to another node", FIELD_U64("disk_node", identity.node_id),
                  FIELD_U64("node_id", replica->config.node_id));
        return CONCLAVE_CONFIG;
    }
    memcpy(replica->cluster_id, identity.cluster_id, sizeof replica->cluster_id);
    replica->founded_index = identity.founded_index;
    replica->votes_after = identity.votes_after;
    return CONCLAVE_OK;
}

/* Checks that the state belongs to this cluster. In a restored cluster a state that lags may still
 * belong to the former cluster, whose entries this log begins with. A node that joined does not
 * know where the restored cluster begins, so it reads that from the log. */
static enum conclave_code check_cluster(const struct replica *replica,
                                        struct kv_transaction *transaction, bool joined)
{
    struct machine_founding founding;
    enum conclave_code rv = machine_founding(transaction, &founding);
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : rv;
    }
    bool same = memcmp(founding.cluster_id, replica->cluster_id, sizeof replica->cluster_id) == 0;
    bool behind = replica->state.applied_index < replica->founded_index;
    if (!same && !behind && joined) {
        uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
        TRY(checkpoint_founder(replica, founding.restored ? founding.index : 0, cluster_id));
        behind = memcmp(founding.cluster_id, cluster_id, sizeof cluster_id) == 0;
    }
    if (!same && !behind) {
        LOG_ERROR("log and state belong to different clusters");
        return CONCLAVE_WRONG_CLUSTER;
    }
    return CONCLAVE_OK;
}

/* Loads the applied position and the Merkle tree, and checks that the state belongs to this
 * cluster. */
static enum conclave_code read_state(struct replica *replica, struct kv_transaction *transaction,
                                     bool joined)
{
    TRY(state_load(transaction, &replica->state));
    TRY(check_cluster(replica, transaction, joined));
    TRY(apply_refresh(replica, transaction));
    TRY(tree_load(transaction, &replica->tree));
    return halt_open(replica, transaction);
}

static enum conclave_code load_state(struct replica *replica, bool joined)
{
    struct kv_transaction *transaction;
    TRY(kv_begin(replica->config.kv, false, &transaction));
    enum conclave_code rv = read_state(replica, transaction, joined);
    kv_abort(transaction);
    return rv;
}

/* Checks that the log has an entry that this node has applied. If not, the log has lost committed
 * entries: it was truncated, or restored from a copy. The error is INTERNAL, not CORRUPT, because
 * the state is the only evidence of the loss: a node that rebuilt its state would take part without
 * those entries. */
static enum conclave_code check_applied(struct log *log, struct replica_position applied)
{
    if (applied.index == 0) {
        return CONCLAVE_OK;
    }
    if (applied.index > log_last_index(log)) {
        LOG_ERROR("the log is shorter than the state", FIELD_U64("last_index", log_last_index(log)),
                  FIELD_U64("applied_index", applied.index));
        return CONCLAVE_INTERNAL;
    }
    uint64_t term;
    enum log_entry_type type;
    enum conclave_code rv = log_read_header(log, applied.index, &term, &type);
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : rv;
    }
    if (term != applied.term) {
        LOG_ERROR("log and state differ in the term of the last applied entry",
                  FIELD_U64("applied_index", applied.index), FIELD_U64("log_term", term),
                  FIELD_U64("state_term", applied.term));
        return CONCLAVE_INTERNAL;
    }
    return CONCLAVE_OK;
}

/* Checks that the state was built from this log. */
static enum conclave_code check_state(struct replica *replica)
{
    const struct state *state = &replica->state;
    TRY(check_applied(replica->config.log, replica_applied(replica)));
    TRY(check_applied(replica->config.log, replica->config.applied));
    return state->applied_index > 0 && state->configuration_index == 0 ? CONCLAVE_CORRUPT
                                                                       : CONCLAVE_OK;
}

/* --- Committed entries --- */

static enum conclave_code pass_configuration(void *context, uint64_t index,
                                             const struct log_entry *entry)
{
    return state_configure(context, index, entry->data);
}

static enum conclave_code pass_entry(struct log *log, uint64_t index, struct state *committed)
{
    enum log_entry_type type;
    enum conclave_code rv = log_read_header(log, index, &committed->applied_term, &type);
    if (rv == CONCLAVE_OK && type == LOG_ENTRY_CONFIGURATION) {
        rv = log_read(log, index, index, pass_configuration, committed);
    }
    committed->applied_index = index;
    return rv == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : rv;
}

/* Finds the last entry that is known to be committed, by the state, the log or the host. If that is
 * beyond the state, only index, term and configuration of `committed` are set correctly. */
static enum conclave_code find_committed(const struct replica *replica, uint64_t last_index,
                                         struct state *committed)
{
    struct log *log = replica->config.log;
    uint64_t known_index = log_committed(log);
    if (known_index > last_index) {
        LOG_ERROR("the log is shorter than what was committed", FIELD_U64("last_index", last_index),
                  FIELD_U64("committed_index", known_index));
        return CONCLAVE_INTERNAL;
    }
    if (replica->config.applied.index > known_index) {
        known_index = replica->config.applied.index;
    }
    *committed = replica->state;
    while (committed->applied_index < known_index) {
        TRY(pass_entry(log, committed->applied_index + 1, committed));
    }
    return CONCLAVE_OK;
}

/* Gives RAFT_START to the core. The committed entries take the place of a snapshot. */
static enum conclave_code start_core(struct replica *replica, const struct state *committed,
                                     struct log_vote vote, struct log_scan *log_scan)
{
    struct raft_snapshot_metadata metadata = {
        .index = committed->applied_index,
        .term = committed->applied_term,
        .configuration_index = committed->configuration_index};
    if (committed->applied_index > 0) {
        TRY(configuration_decode(slice_of(committed->configuration, committed->configuration_size),
                                 &metadata.configuration));
    }
    struct raft_event event = {
        .type = RAFT_START,
        .start = {.term = vote.term,
                  .voted_for = vote.voted_for,
                  .metadata = committed->applied_index > 0 ? &metadata : NULL,
                  .start_index = log_scan->first_index,
                  .entries = log_scan->entries,
                  .n_entries = (unsigned)log_scan->entry_count}};
    int rv = driver_step(replica, &event);
    if (rv != 0) {
        log_scan->entries = NULL; /* the library has freed both, and owns the configuration */
        log_scan->batch = NULL;
        return driver_code(rv);
    }
    enum conclave_code code = log_scan_add_terms(log_scan, &replica->raft);
    return phase_allows(replica, PHASE_STEPS) ? code : CONCLAVE_IO;
}

/* Starts a new term if this node is the only voter. The core makes an only voter leader again in
 * the term that it has. But before a crash the node may have sent entries to its standbys that it
 * has lost itself. If it then wrote other entries with the same index and term, the standbys would
 * mistake them for the ones they have. A new term prevents that. */
static enum conclave_code renew_term(struct replica *replica, struct slice configuration,
                                     struct log_vote *vote)
{
    bool sole = false;
    if (configuration.size > 0) {
        TRY(configuration_is_sole_voter(configuration, replica->config.node_id, &sole));
    }
    if (!sole || MUTANT(sole_voter_reuses_term)) {
        return CONCLAVE_OK;
    }
    if (log_last_index(replica->config.log) < replica->votes_after) {
        /* This incomplete log ends in an old configuration: the cluster had other voters when the
         * node lost its log. */
        LOG_ERROR("the log that this node is fetching ends where it was the only voter: fetching "
                  "it from the beginning");
        return CONCLAVE_CORRUPT;
    }
    *vote = (struct log_vote){.term = vote->term + 1, .voted_for = replica->config.node_id};
    return log_save_vote(replica->config.log, *vote);
}

enum conclave_code start_run(struct replica *replica)
{
    struct log *log = replica->config.log;
    struct replica_identity identity;
    TRY(check_identity(replica, &identity));
    TRY(checkpoint_open(replica));
    struct log_vote vote;
    TRY(log_load_vote(log, &vote));
    uint64_t last_index = log_last_index(log);
    bool fresh = identity.joined && last_index == 0;
    if ((!fresh && (vote.term == 0 || last_index == 0)) || last_index > UINT32_MAX) {
        /* the log has an identity, but lacks the entries that bootstrap writes before the
         * identity */
        return CONCLAVE_CORRUPT;
    }
    TRY(load_state(replica, identity.joined));
    TRY(check_state(replica));
    struct state committed;
    TRY(find_committed(replica, last_index, &committed));
    struct log_scan log_scan;
    log_scan_init(&log_scan);
    enum conclave_code rv = CONCLAVE_OK;
    if (!fresh) {
        rv = log_scan_load(&log_scan, log, &committed, vote.term);
    }
    if (rv == CONCLAVE_OK) {
        rv = renew_term(replica, log_scan.configuration, &vote);
    }
    if (rv == CONCLAVE_OK) {
        cache_init(&replica->cache, last_index + 1);
        writer_init(&replica->writer, last_index + 1);
        replica->commit_index = committed.applied_index;
        rv = start_core(replica, &committed, vote, &log_scan);
    }
    log_scan_close(&log_scan);
    return rv;
}
