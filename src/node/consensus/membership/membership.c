/* Changes of the raft configuration, one server at a time (Ongaro, "Consensus: Bridging Theory and
 * Practice", chapter 4). */
#include "node/consensus/membership/membership.h"

#include "common/base/log_repeat.h"
#include "common/base/logger.h"
#include "common/base/mutant.h"
#include "node/consensus/core.h"
#include "node/consensus/propose/batch.h"
#include "node/consensus/raft/driver.h"

#define ROLE_REMOVE   (-1)
#define BARRIER_BYTES 8u /* zeros, as in the core's own barriers */

static bool knows_that_it_votes(const struct replica *replica, const struct state_voter *voter)
{
    raft_index match_index = 0;
    if (voter->since_index <= REPLICA_BOOTSTRAP_ENTRIES ||
        voter->since_index < replica->state.configuration_index) {
        return true;
    }
    return raft_match_index(&replica->raft, voter->node_id, &match_index) == 0 &&
           match_index >= voter->since_index;
}

/* M3: a voter that has not received the configuration that gave it its vote refuses to vote. If
 * more changes followed before it did, the nodes that do vote could be too few for a majority, for
 * ever, although all nodes are up. So the next change has to wait for that voter.
 *
 * Only voters of the last change are checked. The voters of genesis have known it from the start,
 * and the leader waited for those of earlier changes before the last one. They may lag or be down
 * by now, and can still be replaced.
 *
 * `except_id` is not checked, because its vote is being taken away. Without this exception a node
 * that fails just after it got its vote would block every change until it is back.
 *
 * Changes of addresses do not wait: they do not affect the votes, and the voter may be reachable
 * only at its new address. */
uint64_t membership_unaware(const struct replica *replica, uint64_t except_id)
{
    const struct state *state = &replica->state;
    for (uint32_t i = 0; !MUTANT(change_does_not_wait) && i < state->voter_count; i++) {
        uint64_t node_id = state->voters[i].node_id;
        /* A node with a lost log is skipped too: it receives no more entries and does not vote. */
        if (node_id != except_id && lost_log_stage(replica, node_id) != LOST_LOG_REMOVE &&
            !knows_that_it_votes(replica, &state->voters[i])) {
            return node_id;
        }
    }
    return 0;
}

static bool may_change(struct replica *replica, uint64_t node_id, const char *address, int role)
{
    const struct raft *raft = &replica->raft;
    if (raft->configuration_uncommitted_index != 0 || raft_transferee(raft) != 0 ||
        replica->state.configuration_index != raft->configuration_committed_index) {
        return false;
    }
    const struct raft_server *known = configuration_find(&raft->configuration, node_id);
    if (known != NULL && (int)known->role == role && strcmp(known->address, address) != 0) {
        return true; /* a new address: the voter may be reachable only there */
    }
    uint64_t unaware_id = membership_unaware(replica, role == RAFT_VOTER ? 0 : node_id);
    replica->mitigations[MITIGATION_CHANGE_WAITS] += unaware_id != 0;
    if (unaware_id != 0 &&
        !contact_within(replica, unaware_id, 2u * (uint64_t)replica->config.election_ms)) {
        LOG_REPEATING(LOGGER_WARN, unaware_id,
                      "configuration changes wait for the node that got its vote last, and it is "
                      "silent: start it, or remove or replace it",
                      FIELD_U64("node", unaware_id));
    }
    return unaware_id == 0;
}

bool membership_may_vote(struct replica *replica, uint64_t node_id)
{
    raft_index match_index = 0;
    int rv = raft_match_index(&replica->raft, node_id, &match_index);
    return rv == 0 && match_index >= replica->commit_index;
}

/* Creates the new configuration. If another server has the address, that server gets the node's old
 * one. */
static enum conclave_code change_configuration(const struct replica *replica, uint64_t node_id,
                                               const char *address, int role,
                                               struct raft_configuration *configuration)
{
    const struct raft_configuration *old = &replica->raft.configuration;
    const struct raft_server *known = configuration_find(old, node_id);
    raft_configuration_init(configuration);
    int rv = 0;
    for (unsigned i = 0; i < old->n && rv == 0; i++) {
        const struct raft_server *server = &old->servers[i];
        if (server != known) {
            bool exchange = known != NULL && role != ROLE_REMOVE &&
                            strcmp(server->address, address) == 0;
            rv = raft_configuration_add(configuration, server->id,
                                        exchange ? known->address : server->address, server->role);
        } else if (role != ROLE_REMOVE) {
            rv = raft_configuration_add(configuration, server->id, address, role);
        }
    }
    if (known == NULL && rv == 0) {
        rv = raft_configuration_add(configuration, node_id, address, role);
    }
    if (rv != 0) {
        raft_configuration_close(configuration);
        return rv == RAFT_NOMEM ? CONCLAVE_NO_MEMORY : CONCLAVE_BAD_VALUE;
    }
    return CONCLAVE_OK;
}

/* Proposes a single entry, in an append of its own, and takes ownership of its buffer. */
static enum conclave_code submit_entry(struct replica *replica, enum raft_entry_type type,
                                       struct raft_buffer buffer)
{
    struct raft_entry entry = {.term = raft_current_term(&replica->raft),
                               .type = type,
                               .buf = buffer,
                               .batch = buffer.base};
    struct raft_event event = {.type = RAFT_SUBMIT, .submit = {.entries = &entry, .n = 1}};
    int rv = driver_step(replica, &event);
    if (rv != 0) {
        raft_free(buffer.base);
        return driver_code(rv);
    }
    writer_start(replica);
    return CONCLAVE_OK;
}

static enum conclave_code submit_configuration(struct replica *replica,
                                               const struct raft_configuration *configuration)
{
    /* One change at a time, and only after the previous one is applied. */
    ASSERT(replica_can_propose(replica) && replica->raft.configuration_uncommitted_index == 0);
    ASSERT(replica->state.configuration_index == replica->raft.configuration_committed_index);
    struct raft_buffer buffer;
    return raft_configuration_encode(configuration, &buffer) != 0
               ? CONCLAVE_NO_MEMORY
               : submit_entry(replica, RAFT_CHANGE, buffer);
}

bool membership_leaves_one_voter(const struct raft_configuration *configuration,
                                 const struct raft_server *server)
{
    return !MUTANT(two_voters_lose_one) && server->role == RAFT_VOTER &&
           configuration_voters(configuration) <= 2;
}

static enum conclave_code check_arguments(const struct replica *replica, uint64_t node_id,
                                          const char *address, int role)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    const struct raft_server *known = configuration_find(configuration, node_id);
    if (node_id == 0 || role < ROLE_REMOVE || role > RAFT_SPARE) {
        return CONCLAVE_BAD_VALUE;
    }
    if (role == ROLE_REMOVE) {
        return known == NULL || membership_leaves_one_voter(configuration, known)
                   ? CONCLAVE_BAD_VALUE
                   : CONCLAVE_OK;
    }
    if (address == NULL || address[0] == 0 || strlen(address) > LIMIT_ADDRESS_BYTES) {
        return CONCLAVE_BAD_VALUE;
    }
    if (known == NULL) {
        /* A new server first receives the log without a vote. */
        return role == RAFT_VOTER || configuration->n >= LIMIT_NODES ? CONCLAVE_BAD_VALUE
                                                                     : CONCLAVE_OK;
    }
    return role != RAFT_VOTER && membership_leaves_one_voter(configuration, known)
               ? CONCLAVE_BAD_VALUE
               : CONCLAVE_OK;
}

/* Returns true if an entry of the leader's own term is committed. A configuration change must
 * follow one. Otherwise two leaders, each with an uncommitted change to the same configuration, can
 * have majorities without a common node (Ongaro's correction of 2015 to section 4.1). The core
 * begins a term with an entry only if an earlier one may be uncommitted, so a change may have to
 * add one. */
static bool has_own_commit(const struct replica *replica)
{
    return MUTANT(change_before_own_commit) || replica->commit_index >= replica->term_index;
}

/* Appends a no-op, unless the log already has an entry of this term. */
static enum conclave_code begin_term(struct replica *replica)
{
    struct raft_buffer buffer = {.len = BARRIER_BYTES};
    if (raft_last_index(&replica->raft) >= replica->term_index || replica->disk_space.full) {
        return CONCLAVE_OK;
    }
    buffer.base = raft_calloc(1, buffer.len);
    return buffer.base == NULL ? CONCLAVE_NO_MEMORY : submit_entry(replica, RAFT_BARRIER, buffer);
}

enum conclave_code membership_change(struct replica *replica, uint64_t node_id, const char *address,
                                     int role)
{
    if (!replica_leads(replica)) {
        return CONCLAVE_NOT_LEADER;
    }
    TRY(check_arguments(replica, node_id, address, role));
    if (!replica_leads_ready(replica) || batch_capped(replica) ||
        !may_change(replica, node_id, address, role) ||
        (role == RAFT_VOTER && !configuration_is_voter(&replica->raft.configuration, node_id) &&
         !membership_may_vote(replica, node_id))) {
        return CONCLAVE_BUSY;
    }
    if (!has_own_commit(replica)) {
        TRY(begin_term(replica));
        return CONCLAVE_BUSY;
    }
    struct raft_configuration configuration;
    TRY(change_configuration(replica, node_id, address, role, &configuration));
    enum conclave_code rv = submit_configuration(replica, &configuration);
    raft_configuration_close(&configuration);
    if (rv == CONCLAVE_OK) {
        LOG_INFO("configuration change proposed", FIELD_U64("server", node_id),
                 FIELD_I64("role", role));
    }
    return rv;
}

void membership_transfer(struct replica *replica, uint64_t node_id)
{
    if (!replica_can_propose(replica)) {
        return;
    }
    struct raft_event event = {.type = RAFT_TRANSFER, .transfer = {.server_id = node_id}};
    int rv = driver_step(replica, &event);
    if (rv != 0 && rv != RAFT_NOTFOUND && rv != RAFT_NOTLEADER && rv != RAFT_BADID) {
        replica_fail(replica, driver_code(rv), "cannot transfer leadership");
    }
    replica->work_pending = true; /* the leader may have changed: check at the next tick */
}

uint64_t membership_transfer_target(const struct replica *replica, uint64_t last_id)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    unsigned begin = 0;
    while (begin < configuration->n && configuration->servers[begin].id != last_id) {
        begin++;
    }
    for (unsigned i = 1; i <= configuration->n; i++) {
        const struct raft_server *server = &configuration->servers[(begin + i) % configuration->n];
        if (server->role == RAFT_VOTER && server->id != replica->config.node_id &&
            contact_within(replica, server->id, replica->config.election_ms)) {
            return server->id;
        }
    }
    return 0;
}

/* Returns the reachable voter that has most of this leader's log, or 0. The choice is not left to
 * the core: if no voter has the whole log, the core chooses any, even a dead one, and proposes
 * nothing for an election timeout. */
static uint64_t most_advanced(const struct replica *replica)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    uint64_t found_id = 0;
    raft_index most_index = 0;
    for (unsigned i = 0; i < configuration->n; i++) {
        const struct raft_server *server = &configuration->servers[i];
        raft_index match_index = 0;
        if (server->role == RAFT_VOTER && server->id != replica->config.node_id &&
            contact_within(replica, server->id, replica->config.election_ms) &&
            raft_match_index(&replica->raft, server->id, &match_index) == 0 &&
            (found_id == 0 || match_index > most_index)) {
            found_id = server->id;
            most_index = match_index;
        }
    }
    return found_id;
}

void replica_transfer(struct replica *replica)
{
    ASSERT(replica != NULL);
    replica_advance(replica);
    if (phase_allows(replica, PHASE_MESSAGES)) {
        membership_transfer(replica, most_advanced(replica));
    }
}
