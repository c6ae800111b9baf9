/* Checks incoming messages and dispatches them by type. */
#include "node/consensus/raft/inbound.h"

#include "common/base/log_repeat.h"
#include "common/base/mutant.h"
#include "node/consensus/halt/endorse.h"
#include "node/consensus/membership/known_progress.h"
#include "node/consensus/propose/forward.h"
#include "node/consensus/raft/driver.h"

/* Returns a node's address. The core requires one with every message and copies it, but never uses
 * it to send. */
static const char *address_of(const struct replica *replica, uint64_t node_id)
{
    const struct raft_server *server = configuration_find(&replica->raft.configuration, node_id);
    return server == NULL ? "-" : server->address;
}

/* Gives a message to the core. The address is copied first, because the core may free the
 * configuration that contains it while it handles the message. */
static void step_message(struct replica *replica, uint64_t node_id, struct raft_message *message)
{
    char address[LIMIT_ADDRESS_BYTES + 1];
    const char *known = address_of(replica, node_id);
    size_t size = strnlen(known, LIMIT_ADDRESS_BYTES);
    memcpy(address, known, size);
    address[size] = 0;
    message->server_id = node_id;
    /* cppcheck-suppress autoVariables ; reset before this function returns */
    message->server_address = address;
    struct raft_event event = {.type = RAFT_RECEIVE, .receive = {.message = message}};
    driver_must_step(replica, &event, "the raft core refused a message");
    message->server_address = NULL;
}

/* Gives an append to the core. If it begins with a configuration, the previous configuration is
 * committed, whatever `leader_commit` says: no leader proposes a configuration before the previous
 * one is committed (membership.c). The core must know that, because it returns to the last
 * committed configuration when it drops the newest one. It normally learns of the commit when this
 * node applies the entry, but ignores that once it has a newer configuration (fault O,
 * docs/internals/CONSENSUS.md). */
static void step_append(struct replica *replica, uint64_t node_id, struct raft_message *message)
{
    struct raft *raft = &replica->raft;
    const struct raft_append_entries *append = &message->append_entries;
    uint64_t new_index = append->prev_log_index + 1;
    uint64_t old_index = raft->configuration_uncommitted_index;
    bool follows = append->n_entries > 0 && append->entries[0].type == RAFT_CHANGE &&
                   old_index != 0 && old_index < new_index && !MUTANT(configuration_goes_back);
    struct raft_configuration old = {0};
    if (follows && configuration_copy(&raft->configuration, &old) != CONCLAVE_OK) {
        raft_free(append->entries[0].batch);
        replica_fail(replica, CONCLAVE_NO_MEMORY, "no memory for a configuration");
        return;
    }
    step_message(replica, node_id, message);
    /* If the core has accepted the new configuration, the previous one is committed. */
    if (follows && raft->configuration_uncommitted_index == new_index) {
        raft_configuration_close(&raft->configuration_committed);
        raft->configuration_committed = old;
        raft->configuration_committed_index = old_index;
    } else if (follows) {
        raft_configuration_close(&old);
    }
}

/* Gives `count` entries from `first` on to the core, in one batch that the core frees. Returns
 * false if they were not accepted. */
static bool step_part(struct replica *replica, uint64_t node_id, const struct raft_message *message,
                      unsigned first, unsigned count)
{
    const struct raft_append_entries *append = &message->append_entries;
    struct raft_message part = *message;
    part.append_entries.prev_log_index = append->prev_log_index + first;
    if (first > 0) {
        part.append_entries.prev_log_term = append->entries[first - 1].term;
    }
    part.append_entries.n_entries = count;
    part.append_entries.entries = count == 0 ? NULL : &append->entries[first];
    if (count > 0) {
        size_t size = 1;
        for (unsigned i = 0; i < count; i++) {
            size += part.append_entries.entries[i].buf.len;
        }
        uint8_t *batch = raft_malloc(size);
        if (batch == NULL) {
            replica_fail(replica, CONCLAVE_NO_MEMORY, "no memory for received entries");
            return false;
        }
        uint8_t *at = batch;
        for (unsigned i = 0; i < count; i++) {
            struct raft_entry *entry = &part.append_entries.entries[i];
            if (entry->buf.len > 0) {
                memcpy(at, entry->buf.base, entry->buf.len);
            }
            entry->buf.base = at;
            entry->batch = batch;
            at += entry->buf.len;
        }
    }
    step_append(replica, node_id, &part);
    return phase_allows(replica, PHASE_STEPS) &&
           raft_last_index(&replica->raft) >= part.append_entries.prev_log_index + count;
}

/* Refuses an append of an earlier term. Fault K (docs/internals/CONSENSUS.md): the core's own
 * answer leaves the last index uninitialised. If the append was for the start of the log, it also
 * says "rejected: 0", which means success. A peer that leads in our term by then would count
 * entries that this node does not have. */
static void refuse_append(struct replica *replica, uint64_t node_id,
                          const struct raft_append_entries *append)
{
    struct raft_message answer = {.type = RAFT_APPEND_ENTRIES_RESULT};
    struct raft_append_entries_result *result = &answer.append_entries_result;
    result->term = raft_current_term(&replica->raft);
    result->rejected = append->prev_log_index == 0 ? 1 : append->prev_log_index;
    result->last_log_index = result->rejected - 1;
    if (result->last_log_index > raft_last_index(&replica->raft)) {
        result->last_log_index = raft_last_index(&replica->raft);
    }
    message_write_raft(&replica->message, &answer);
    replica_send(replica, node_id);
}

static void receive_append(struct replica *replica, uint64_t node_id, struct raft_message *message)
{
    struct raft_append_entries *append = &message->append_entries;
    if (append->term < raft_current_term(&replica->raft)) {
        refuse_append(replica, node_id, append);
        return;
    }
    if (replica_leads(replica) && append->term == raft_current_term(&replica->raft)) {
        /* A second leader of the same term is impossible in Raft, and the core does not expect
         * one. */
        LOG_ERROR("append from another leader of this term", FIELD_U64("peer", node_id),
                  FIELD_U64("term", append->term));
        replica->messages_dropped++;
        return;
    }
    catchup_learn_commit(replica, append->leader_commit);
    if (catchup_active(&replica->catchup) && append->n_entries > 0) {
        /* the entries come in chunks; the append still shows that the node leads */
        replica->messages_dropped++;
        append->n_entries = 0;
    }
    inbound_append(replica, node_id, message);
}

void inbound_append(struct replica *replica, uint64_t node_id, const struct raft_message *message)
{
    const struct raft_append_entries *append = &message->append_entries;
    unsigned first = 0;
    do {
        unsigned end = first + 1;
        while (end < append->n_entries &&
               (MUTANT(append_not_split) || append->entries[end].type != RAFT_CHANGE)) {
            end++;
        }
        unsigned count = append->n_entries == 0 ? 0 : end - first;
        if (end < append->n_entries) {
            /* M1: a configuration is always the first entry of a message */
            replica->mitigations[MITIGATION_SPLIT_APPEND]++;
        }
        if (!step_part(replica, node_id, message, first, count)) {
            return; /* refused: the rest would be refused too */
        }
        first = end;
    } while (first < append->n_entries);
}

static void receive_append_result(struct replica *replica, uint64_t node_id,
                                  struct raft_message *message)
{
    const struct raft_append_entries_result *result = &message->append_entries_result;
    raft_index match_index;
    /* M4: a rejection at or below an index that the peer is known to have is outdated. The core
     * would accept it and send committed entries again. */
    if (!MUTANT(stale_rejection_accepted) && result->rejected > 0 && replica_leads(replica) &&
        result->term == raft_current_term(&replica->raft) &&
        raft_match_index(&replica->raft, node_id, &match_index) == 0 &&
        result->rejected <= match_index) {
        replica->mitigations[MITIGATION_STALE_REJECTION]++;
        return;
    }
    step_message(replica, node_id, message);
}

static void receive_vote_result(struct replica *replica, uint64_t node_id,
                                struct raft_message *message)
{
    const struct raft_request_vote_result *result = &message->request_vote_result;
    /* No node grants a vote for a later term than the one requested. */
    if (result->vote_granted && result->term > raft_current_term(&replica->raft) + 1) {
        replica->messages_dropped++;
        return;
    }
    /* Fault L (docs/internals/CONSENSUS.md): the core reads whether it is in a pre-vote from memory
     * that only a candidate has initialised. In any other state it could mistake the term that a
     * pre-vote asked about for the real term of a node. */
    if (result->pre_vote && raft_state(&replica->raft) != RAFT_CANDIDATE) {
        replica->messages_dropped++;
        return;
    }
    if (result->vote_granted && !result->pre_vote) {
        const struct message_log_held held = {.term = result->term};
        progress_record(replica, node_id, &held);
    }
    step_message(replica, node_id, message);
}

/* Handles a request for a vote. Servers vote without consulting their own configuration (Ongaro,
 * section 4.1), but the core refuses if its configuration gives it no vote (faults R and M3,
 * docs/internals/CONSENSUS.md). The candidate may have the configuration that made this node a
 * voter, or lack the uncommitted one that removed it, and need this vote to be elected. So this
 * node counts as a voter while the core handles the request. The candidate counts only votes of
 * voters. */
static void receive_vote(struct replica *replica, uint64_t node_id, struct raft_message *message)
{
    struct raft *raft = &replica->raft;
    if (configuration_is_voter(&raft->configuration, replica->config.node_id) ||
        raft->configuration.n == 0 || raft->state == RAFT_LEADER || MUTANT(standby_refuses_vote)) {
        step_message(replica, node_id, message);
        return;
    }
    /* The core refuses all candidates while it has a leader. Forget a leader that is silent, or
     * that requests votes itself. */
    if (replica->leader_id == node_id ||
        !contact_within(replica, replica->leader_id, replica->config.election_ms)) {
        driver_forget_leader(replica);
    }
    struct configuration_loan loan;
    configuration_lend_vote(raft, &loan);
    step_message(replica, node_id, message);
    configuration_end_loan(raft, &loan);
}

/* Returns true if a message concerns elections and this node must not take part in them. A node
 * with a corrupt entry does not vote, nor does a new disk in place of a lost one until its log is
 * complete. Both accept appends, because an uncommitted entry may be replaced, but acknowledge none
 * (outbound.c). */
static bool must_abstain(const struct replica *replica, enum message_type type)
{
    return (replica->repair.index != 0 || lost_log_withholds_vote(replica)) &&
           (type == MESSAGE_VOTE || type == MESSAGE_VOTE_RESULT || type == MESSAGE_TIMEOUT_NOW);
}

static void dispatch(struct replica *replica, uint64_t node_id, struct message *message)
{
    bool ignored = blame_ignores(replica, node_id) && message->type != MESSAGE_CHECKPOINT_FINAL;
    if (ignored || must_abstain(replica, message->type)) {
        replica->messages_dropped++;
        return;
    }
    if (message->type != MESSAGE_LOST_LOG) {
        lost_log_clear(replica, node_id);
    }
    switch (message->type) {
    case MESSAGE_APPEND:
        receive_append(replica, node_id, &message->raft);
        break;
    case MESSAGE_APPEND_RESULT:
        receive_append_result(replica, node_id, &message->raft);
        break;
    case MESSAGE_VOTE_RESULT:
        receive_vote_result(replica, node_id, &message->raft);
        break;
    case MESSAGE_VOTE:
        receive_vote(replica, node_id, &message->raft);
        break;
    case MESSAGE_TIMEOUT_NOW:
        if (replica->disk_space.full) {
            break; /* a node with a full disk refuses a leadership transfer */
        }
        step_message(replica, node_id, &message->raft);
        break;
    case MESSAGE_SNAPSHOT:
        replica->mitigations[MITIGATION_SNAPSHOT_DROPPED]++;
        if (MUTANT(snapshot_accepted)) {
            message->raft.install_snapshot =
                (struct raft_install_snapshot){.term = raft_current_term(&replica->raft),
                                               .last_index = raft_last_index(&replica->raft) + 1,
                                               .last_term = raft_current_term(&replica->raft)};
            step_message(replica, node_id, &message->raft);
        }
        break;
    case MESSAGE_FORWARD:
        forward_receive(replica, node_id, &message->forward);
        break;
    case MESSAGE_FORWARD_RESULT:
        forward_result(replica, node_id, &message->forward_result);
        break;
    case MESSAGE_READ_PING:
        read_ping(replica, node_id, &message->read_round);
        break;
    case MESSAGE_READ_PONG:
        read_pong(replica, node_id, &message->read_round);
        break;
    case MESSAGE_READ_ASK:
        read_ask(replica, node_id, &message->read_ask);
        break;
    case MESSAGE_READ_ANSWER:
        read_answer(replica, node_id, &message->read_ask);
        break;
    case MESSAGE_REPAIR_ASK:
        repair_asked(replica, node_id, &message->repair);
        break;
    case MESSAGE_REPAIR_ENTRY:
        repair_answered(replica, &message->repair);
        break;
    case MESSAGE_LOST_LOG:
        lost_log_receive(replica, node_id, message->lost_log.token_hash);
        break;
    case MESSAGE_MAY_RETURN:
        /* meant for a node with a lost log, which has no replica: node/daemon/lost_log.c */
        replica->messages_dropped++;
        break;
    case MESSAGE_CATCHUP_ASK:
        catchup_asked(replica, node_id, &message->catchup_ask);
        break;
    case MESSAGE_CATCHUP_CHUNK:
        catchup_answered(replica, node_id, message);
        break;
    case MESSAGE_CATCHUP_HOLD:
        catchup_hold(replica, node_id, message->hold_ms);
        break;
    case MESSAGE_LOG_HELD:
        progress_record(replica, node_id, &message->log_held);
        break;
    case MESSAGE_CLOCK_ASK:
        clocks_asked(replica, node_id, message->clock.ask);
        break;
    case MESSAGE_CLOCK_ANSWER:
        clocks_answered(replica, node_id, message->clock.ask, message->clock.time_ms);
        break;
    case MESSAGE_CHECKPOINT:
        checkpoint_asked(replica, node_id, &message->checkpoint);
        break;
    case MESSAGE_CHECKPOINT_COSIGNED:
        checkpoint_cosigned(replica, node_id, &message->checkpoint);
        break;
    case MESSAGE_CHECKPOINT_FINAL:
        checkpoint_offered(replica, node_id, message->note);
        break;
    case MESSAGE_CHECKPOINT_HELD:
        checkpoint_held(replica, node_id, message->checkpoint.size);
        break;
    case MESSAGE_CHECKPOINT_WANTED:
        checkpoint_pace_wanted(replica, message->checkpoint.size);
        break;
    case MESSAGE_NODE_KEY:
        signing_receive_key(replica, node_id, &message->node_key);
        break;
    case MESSAGE_SIGNERS:
        signing_received(replica, node_id, &message->signers);
        break;
    case MESSAGE_HALTED:
        halt_reported(replica, node_id, &message->halted);
        break;
    case MESSAGE_ENDORSEMENT:
        endorse_received(replica, node_id, &message->endorsement);
        break;
    case MESSAGE_CONSENT:
        consent_received(replica, node_id, &message->consent);
        break;
    case MESSAGE_GATEWAY_REPORTED:
        gateway_watch_hear(replica);
        break;
    }
}

void inbound_receive(struct replica *replica, uint64_t node_id, struct slice bytes)
{
    if (node_id == 0 || node_id == replica->config.node_id) {
        replica->messages_malformed++;
        return;
    }
    struct message message;
    enum conclave_code rv = message_decode(&message, node_id, bytes);
    if (rv == CONCLAVE_NO_MEMORY) {
        replica->messages_dropped++;
        return;
    }
    if (rv != CONCLAVE_OK) {
        replica->messages_malformed++;
        if (rv == CONCLAVE_CORRUPT) {
            catchup_damaged(replica, node_id);
            return;
        }
        LOG_REPEATING(LOGGER_WARN, node_id, "malformed message from a peer",
                      FIELD_U64("peer", node_id), FIELD_U64("bytes", bytes.size),
                      FIELD_TEXT("code", conclave_code_name(rv)));
        return;
    }
    dispatch(replica, node_id, &message);
    message_close(&message);
}
