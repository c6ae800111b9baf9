/* Performs raft_step and its effects. Begin at driver_step.
 *
 * Some functions here write fields of struct raft, which ties them to libraft 0.22.1. They move its
 * election timer, or avoid one of its faults, which docs/internals/CONSENSUS.md lists by letter. */
#include "node/consensus/raft/driver.h"

#include "common/base/logger.h"
#include "common/base/mutant.h"
#include "node/consensus/core.h"
#include "node/consensus/propose/batch.h"
#include "node/consensus/raft/outbound.h"

/* The shortest interval between two timeouts. The core can repeatedly ask for a time that has
 * passed, which would be a busy loop (mitigation M6). */
#define TIMER_FLOOR_MS 5u
/* A timeout that is late by more than the election timeout / LATE_PART shows that this node was
 * delayed. */
#define LATE_PART 3u

const char replica_contradicted[] =
    "another node denies entries that were committed here: a disk was rolled back";

enum conclave_code driver_code(int error)
{
    switch (error) {
    case 0:
        return CONCLAVE_OK;
    case RAFT_NOMEM:
        return CONCLAVE_NO_MEMORY;
    case RAFT_NOTLEADER:
        return CONCLAVE_NOT_LEADER;
    case RAFT_CANTCHANGE:
        return CONCLAVE_BUSY;
    case RAFT_CORRUPT:
    case RAFT_MALFORMED:
        return CONCLAVE_CORRUPT;
    case RAFT_SHUTDOWN: /* a peer denies a committed entry; not CORRUPT, a rebuild cannot help */
    default:
        return CONCLAVE_INTERNAL;
    }
}

void driver_save_vote(struct replica *replica)
{
    struct log_vote vote = {.term = raft_current_term(&replica->raft),
                            .voted_for = raft_voted_for(&replica->raft)};
    if (MUTANT(vote_not_saved)) {
        vote.voted_for = 0;
    }
    enum conclave_code rv = CONCLAVE_OK;
    if (!MUTANT(term_not_saved)) {
        rv = log_save_vote(replica->config.log, vote);
    }
    if (MUTANT(vote_despite_failed_save)) {
        rv = CONCLAVE_OK;
    }
    if (rv != CONCLAVE_OK && rv != CONCLAVE_DISK_FULL) {
        replica_fail(replica, rv, "cannot save term and vote");
        return;
    }
    /* A node that forgot its vote in a crash could vote twice in one term. So with a full disk it
     * sends nothing until the vote is saved. */
    disk_space_vote_saved(replica, rv == CONCLAVE_OK);
}

/* Adds new entries to the cache, in place of any previous ones from the same index on. The caller
 * frees the batch. */
static void cache_new_entries(struct replica *replica, const struct raft_update *update)
{
    uint64_t first_index = update->entries.index;
    const struct raft_entry *entries = update->entries.batch;
    ASSERT(first_index >= 1 && update->entries.n >= 1);
    /* A leader never replaces its own entries. */
    ASSERT(!replica_leads(replica) || first_index == cache_next_index(&replica->cache));
    if (first_index <= replica->state.applied_index) {
        /* Raft never replaces a committed entry, unless a disk has lost what it had acknowledged. A
         * peer can cause this, so it is no assertion. */
        replica_fail(replica, CONCLAVE_INTERNAL, replica_contradicted);
        return;
    }
    cache_truncate(&replica->cache, first_index);
    for (unsigned i = 0; i < update->entries.n; i++) {
        struct log_entry entry = {.term = entries[i].term,
                                  .type = (enum log_entry_type)entries[i].type,
                                  .data = slice_of(entries[i].buf.base, entries[i].buf.len)};
        if (cache_push(&replica->cache, &entry) != CONCLAVE_OK) {
            replica_fail(replica, CONCLAVE_NO_MEMORY, "no memory for new log entries");
            return;
        }
    }
    writer_entries(&replica->writer, first_index);
}

/* Handles a change of the Raft state. `appended` is true if the same step also appended
 * entries. */
static void note_state(struct replica *replica, bool appended)
{
    if (raft_state(&replica->raft) == RAFT_CANDIDATE) {
        metric_add(&replica->metrics.candidacies, 1);
    }
    /* Forget the last timestamp, because its entry may be lost and the timestamp may be ahead of
     * all clocks by now. */
    replica->stamp_ms = 0;
    if (!replica_leads(replica)) {
        return;
    }
    /* The core appends a barrier if entries of earlier terms may be uncommitted. Once everything up
     * to here is committed, this leader knows all entries that were acknowledged before. */
    replica->ready_index = replica_last_index(replica);
    /* The first entry of this term must be committed before the configuration changes. */
    if (appended) {
        replica->term_index = replica->ready_index; /* the barrier */
    } else {
        replica->term_index = replica->ready_index + 1;
    }
    /* Poll closings and internal commands that this node proposed in an earlier term are either
     * applied by then or lost. */
    replica->due_index = 0;
    replica->long_count = 0;
    replica->internal_index = replica->ready_index;
    memset(replica->proposed, 0, sizeof replica->proposed);
    clocks_reset(replica);
    metric_add(&replica->metrics.elections_won, 1);
    LOG_INFO("elected leader", FIELD_U64("term", raft_current_term(&replica->raft)),
             FIELD_U64("last_index", replica->ready_index));
}

/* Follows the core's commit index, but only upwards. The core can lower it, although a committed
 * entry stays committed (mitigation M7). */
static void note_commit(struct replica *replica)
{
    uint64_t commit_index = raft_commit_index(&replica->raft);
    if (commit_index < replica->core_commit_index) {
        replica->mitigations[MITIGATION_COMMIT_KEPT]++;
    }
    replica->core_commit_index = commit_index;
    if (commit_index > replica->commit_index || MUTANT(commit_index_goes_back)) {
        if (replica_leads(replica)) {
            batch_committed(replica, replica->commit_index + 1, commit_index);
        }
        replica->commit_index = commit_index;
    }
}

void driver_learn_commit(struct replica *replica, uint64_t index, uint64_t term)
{
    const struct raft *raft = &replica->raft;
    if (raft->state != RAFT_FOLLOWER || raft_current_term(raft) != term) {
        return;
    }
    /* Beyond `match`, this log may still have entries of a former leader, which will be
     * replaced. */
    uint64_t commit_index = min_u64(index, raft->follower_state.match);
    if (commit_index > replica->commit_index || MUTANT(commit_index_goes_back)) {
        replica->commit_index = commit_index;
    }
}

static void arm_timer(struct replica *replica)
{
    uint64_t wanted_ms = raft_timeout(&replica->raft);
    /* The floor counts from the last timeout and not from now, so that steps in between cannot
     * postpone the timer for ever. */
    uint64_t floor_ms = replica->timed_out_ms + TIMER_FLOOR_MS;
    if (MUTANT(timer_without_floor)) {
        floor_ms = 0;
    }
    if (replica->timed_out_ms == replica->now_ms && wanted_ms <= replica->now_ms) {
        replica->mitigations[MITIGATION_TIMER_FLOOR]++;
    }
    replica->timer_ms = max_u64(wanted_ms, floor_ms);
}

/* Returns true if this node must stand for election although its latest configuration gives it no
 * vote. Until that entry is committed, this log may be the newest one, and the other voters may
 * need a vote that it cannot give them (Ongaro, section 4.2.2, figure 4.6).
 *
 * Its own vote must not count, but the core counts it, and also counts one voter more than there
 * are. Winning still requires a majority of the real voters if their number is odd. If it is even,
 * they do not need this node: a majority of them is also a majority of the former configuration. */
static bool stands_without_vote(const struct replica *replica)
{
    const struct raft *raft = &replica->raft;
    return raft->configuration_uncommitted_index > replica->commit_index &&
           configuration_is_voter(&raft->configuration_committed, replica->config.node_id) &&
           configuration_voters(&raft->configuration) % 2 == 1;
}

static bool is_append(const struct raft_event *event)
{
    return event->type == RAFT_RECEIVE && event->receive.message->type == RAFT_APPEND_ENTRIES;
}

/* Performs the step. While a node loses its vote, Raft requires it to act in another role than the
 * core gives it. The core then sees a changed configuration, for this step only (faults R and
 * S). */
static int step_core(struct replica *replica, struct raft_event *event, struct raft_update *update)
{
    struct raft *raft = &replica->raft;
    const struct raft_server *self = configuration_find(&raft->configuration, raft->id);
    if (self != NULL && self->role == RAFT_VOTER) {
        return raft_step(raft, event, update); /* the usual case */
    }
    const bool times_out = event->type == RAFT_TIMEOUT;
    const bool stands_for_election =
        (raft->state == RAFT_CANDIDATE && !is_append(event)) ||
        (raft->state == RAFT_FOLLOWER && times_out && stands_without_vote(replica));
    const bool counts_its_followers = raft->state == RAFT_LEADER && times_out && self != NULL;
    struct configuration_loan loan;
    if (stands_for_election) {
        configuration_lend_vote(raft, &loan); /* or the core would not let it stand (R) */
    } else if (counts_its_followers) {
        configuration_hide_self(raft, &loan); /* or the core would count it too (S) */
    } else {
        return raft_step(raft, event, update);
    }
    int rv = raft_step(raft, event, update);
    configuration_end_loan(raft, &loan);
    return rv;
}

/* Asserts Raft's rules for term and vote after a step: the term never decreases, a node votes once
 * in a term, and every change is about to be saved. */
static void check_vote(const struct raft *raft, struct log_vote before, bool saves)
{
    /* Only the term of a restored backup can be so high that it wraps around. */
    ASSERT(raft->current_term >= before.term || before.term == UINT64_MAX);
    bool same_term = raft->current_term == before.term;
    bool same_vote = raft->voted_for == before.voted_for;
    ASSERT(!same_term || same_vote || before.voted_for == 0);
    ASSERT(saves || (same_term && same_vote));
}

int driver_step(struct replica *replica, struct raft_event *event)
{
    ASSERT(phase_allows(replica, PHASE_STEPS));
    struct raft_update update = {0};
    const struct log_vote before = {.term = replica->raft.current_term,
                                    .voted_for = replica->raft.voted_for};
    event->time = replica->now_ms;
    event->capacity = 0;
    int rv = step_core(replica, event, &update);
    if (rv != 0) {
        return rv;
    }
    bool saves = (update.flags & (RAFT_UPDATE_CURRENT_TERM | RAFT_UPDATE_VOTED_FOR)) != 0;
    if (event->type != RAFT_START) {
        check_vote(&replica->raft, before, saves);
    }
    /* Fault V: a follower that learns a later term from a candidate would continue to follow the
     * leader of the earlier term. */
    if (raft_current_term(&replica->raft) != before.term && !is_append(event)) {
        driver_forget_leader(replica);
    }
    ASSERT((update.flags & RAFT_UPDATE_SNAPSHOT) == 0); /* inbound.c drops them (M5) */
    /* Term and vote must be durable before any message tells of them. If saving fails, replica_send
     * sends nothing. */
    if (saves) {
        driver_save_vote(replica);
    }
    if ((update.flags & RAFT_UPDATE_ENTRIES) != 0) {
        if (phase_allows(replica, PHASE_STEPS)) {
            cache_new_entries(replica, &update);
        }
        raft_free(update.entries.batch[0].batch);
    }
    if (!phase_allows(replica, PHASE_STEPS)) {
        return 0;
    }
    if ((update.flags & RAFT_UPDATE_STATE) != 0) {
        note_state(replica, (update.flags & RAFT_UPDATE_ENTRIES) != 0);
    }
    if ((update.flags & RAFT_UPDATE_MESSAGES) != 0) {
        for (unsigned i = 0; i < update.messages.n && phase_allows(replica, PHASE_STEPS); i++) {
            outbound_send(replica, &update.messages.batch[i]);
        }
    }
    note_commit(replica);
    arm_timer(replica);
    return 0;
}

void driver_must_step(struct replica *replica, struct raft_event *event, const char *what)
{
    int rv = driver_step(replica, event);
    if (rv == RAFT_SHUTDOWN) {
        replica_fail(replica, driver_code(rv), replica_contradicted);
    } else if (rv != 0) {
        replica_fail(replica, driver_code(rv), what);
    }
}

/* Makes a candidate that was not elected begin with a pre-vote again. Fault U: it would start the
 * next term without a pre-vote, and keep any permission to disrupt a leader. So the term of an
 * isolated node would grow, and it would depose the leader when it returns. */
static void force_pre_vote(struct raft *raft, uint64_t now_ms)
{
    if (raft->state == RAFT_CANDIDATE && now_ms >= raft_timeout(raft)) {
        raft->candidate_state.in_pre_vote = true;
        raft->candidate_state.disrupt_leader = false;
    }
}

static void step_timeout(struct replica *replica)
{
    replica->timed_out_ms = replica->now_ms;
    force_pre_vote(&replica->raft, replica->now_ms);
    struct raft_event event = {.type = RAFT_TIMEOUT};
    driver_must_step(replica, &event, "the raft core refused a timeout");
}

void driver_time_out(struct replica *replica)
{
    struct raft *raft = &replica->raft;
    ASSERT(!replica_leads(replica));
    /* The core's timer expires at its start time plus a random timeout, so move the start back. The
     * core sets both values again when the timer has expired. */
    raft_time expires_ms = raft_timeout(raft);
    if (expires_ms > replica->now_ms) {
        raft_time early_ms = expires_ms - replica->now_ms;
        if (early_ms > raft->election_timer_start) {
            return; /* the start would be before time 0: wait for the normal timeout */
        }
        raft->election_timer_start -= early_ms;
    }
    step_timeout(replica);
}

void driver_set_timer(struct replica *replica, raft_time started_ms)
{
    ASSERT(raft_state(&replica->raft) == RAFT_FOLLOWER && started_ms <= replica->now_ms);
    replica->raft.election_timer_start = started_ms;
    arm_timer(replica);
}

/* Restarts the election timer if this timeout comes late. This node was delayed then, and has not
 * yet read the messages that arrived meanwhile. The core would consider the other nodes silent: a
 * leader would step down, a follower would start an election. The timer is not restarted twice in a
 * row, so that a node which is late every time can still start an election. */
static void restart_late_timer(struct replica *replica)
{
    struct raft *raft = &replica->raft;
    uint64_t late_ms = replica->now_ms - replica->timer_ms;
    bool is_late = late_ms > replica->config.election_ms / LATE_PART;
    bool may_expire = replica->now_ms - raft->election_timer_start >= replica->config.election_ms;
    replica->restarted_late = is_late && may_expire && !replica->restarted_late;
    if (replica->restarted_late) {
        raft->election_timer_start = replica->now_ms;
    }
}

void driver_forget_leader(struct replica *replica)
{
    struct raft *raft = &replica->raft;
    if (raft->state == RAFT_FOLLOWER && raft->follower_state.current_leader.id != 0) {
        raft_free(raft->follower_state.current_leader.address);
        raft->follower_state.current_leader.address = NULL;
        raft->follower_state.current_leader.id = 0;
    }
}

void driver_tick(struct replica *replica)
{
    if (replica->now_ms < replica->timer_ms) {
        return;
    }
    restart_late_timer(replica);
    bool leader_is_silent = replica->now_ms >= raft_timeout(&replica->raft);
    step_timeout(replica);
    /* Fault T: a node without a vote has no election timeout, so it would follow a dead leader for
     * ever, and its clients would wait. */
    if (leader_is_silent && phase_allows(replica, PHASE_STEPS)) {
        driver_forget_leader(replica);
    }
}
