/* See endorse.h. */
#include "node/consensus/halt/endorse.h"

#include <inttypes.h>
#include <stdio.h>

#include "common/base/log_repeat.h"
#include "common/base/logger.h"
#include "node/consensus/checkpoint/checkpoint_saved.h"
#include "node/consensus/halt/lookahead.h"
#include "node/consensus/propose/batch.h"
#include "node/consensus/propose/forward.h"
#include "node/consensus/propose/upgrade.h"
#include "governance/set_aside.h"

#define PATIENCE_MS 5000u /* how long the leader waits for a majority */

bool endorse_is_wanted(struct slice command)
{
    return slice_is_text(envelope_kind(command), SET_ASIDE_KIND);
}

/* Checks the chair's signature, and loads the signers, from the state before the halted entry. */
static enum conclave_code check_state(struct replica *replica, const struct warrant *warrant,
                                      struct set_aside_signers *signers)
{
    struct kv_transaction *transaction;
    TRY(kv_begin(replica->config.kv, false, &transaction));
    enum conclave_code rv = set_aside_check_chair(transaction, warrant);
    rv = rv == CONCLAVE_OK ? set_aside_signers(transaction, signers) : rv;
    kv_abort(transaction);
    return rv;
}

/* Decodes and checks a cluster.set-aside on a halted node. Returns false, with the reason in `why`,
 * if the node cannot endorse it. */
static bool check(struct replica *replica, struct slice command, struct warrant *warrant,
                  struct set_aside_signers *signers, char why[MESSAGE_SENTENCE_BYTES])
{
    const struct replica_place *place = &replica->halt.at.place;
    const char *reason = NULL;
    char part[PART_TEXT_BYTES];
    ASSERT(place->entry == replica->state.applied_index + 1);
    if (warrant_read_command(warrant, command) != CONCLAVE_OK || warrant->entry != place->entry ||
        !part_equal(warrant->part, place->part)) {
        reason = "nothing else can be set aside";
    } else if (check_state(replica, warrant, signers) != CONCLAVE_OK) {
        reason = "only somebody who was a chair or an operator before that entry can set it aside, "
                 "or under a constitution a holder of the power nodes";
    } else if (checkpoint_final_is_ahead(replica)) {
        reason = "a majority has applied it, so it cannot be set aside: upgrade this node";
    } else if (lookahead_has_valid(replica, place->entry, place->part)) {
        reason = "that has been set aside and fails all the same: only an upgrade helps";
    }
    (void)snprintf(why, MESSAGE_SENTENCE_BYTES,
                   "node %" PRIu64 " is halted at entry %" PRIu64 ", part %s: %s",
                   replica->config.node_id, place->entry, part_text(place->part, part),
                   reason == NULL ? "" : reason);
    return reason == NULL;
}

/* Signs a checked command. Returns false if this node may not, or its promise is not durable. */
static bool endorse(struct replica *replica, const struct warrant *warrant,
                    uint8_t signature[AUTH_SIGNATURE_BYTES])
{
    const struct replica_signer *signer = replica->config.signer;
    uint8_t statement[WARRANT_STATEMENT_BYTES];
    /* Promise only if a majority is halted here too. Otherwise the promise would just keep this
     * node from applying the entry. */
    if (signer == NULL || !halt_is_shared(replica) ||
        !checkpoint_promise(replica, warrant->entry, warrant->part)) {
        return false;
    }
    signer->sign(signer->context, warrant_statement(warrant, statement), signature);
    return true;
}

/* --- The leader --- */

static struct pending_record *find_command(struct replica *replica)
{
    struct pending_record *record = replica->pending.queued.first;
    while (record != NULL && !endorse_is_wanted(slice_of(record->bytes, record->size))) {
        record = record->next;
    }
    return record;
}

static void refuse_command(struct replica *replica, struct pending_record *record, const char *why)
{
    bool maybe = record->proposed || record->forwards > 0; /* it may be in the log already */
    LOG_REPEATING(LOGGER_WARN, 0, "nothing is set aside", FIELD_TEXT("why", why));
    pending_remove(&replica->pending, record);
    forward_refused(replica, record, maybe ? CONCLAVE_UNKNOWN_OUTCOME : CONCLAVE_NOT_SUPPORTED,
                    slice_of_text(why));
    pending_record_free(record);
    replica->halt.endorsing = (struct endorsing){0};
    /* Check the next command at once, because any member can queue invalid commands ahead of a
     * chair's. */
    replica->work_pending = true;
}

/* Stores an endorsement in place of the node's earlier one. */
static void add_endorsement(struct endorsing *endorsing, uint64_t node_id, const uint8_t *signature)
{
    unsigned i = 0;
    while (i < endorsing->count && endorsing->endorsements[i].node_id != node_id) {
        i++;
    }
    if (i < LIMIT_NODES) {
        endorsing->count += i == endorsing->count;
        endorsing->endorsements[i].node_id = node_id;
        memcpy(endorsing->endorsements[i].signature, signature, AUTH_SIGNATURE_BYTES);
    }
}

static void ask(struct replica *replica, const struct warrant *warrant)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    const struct message_endorsement request = {.command = warrant->command};
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    if (endorse(replica, warrant, signature)) {
        add_endorsement(&replica->halt.endorsing, replica->config.node_id, signature);
    }
    for (unsigned i = 0; i < configuration->n; i++) {
        uint64_t node_id = configuration->servers[i].id;
        if (node_id != replica->config.node_id && upgrade_runs(replica, node_id) != 0) {
            message_write_endorsement(&replica->message, &request);
            replica_send(replica, node_id);
        }
    }
}

static void propose(struct replica *replica, struct pending_record *record,
                    const struct warrant *warrant)
{
    struct buffer bytes;
    char part[PART_TEXT_BYTES];
    buffer_init(&bytes, LIMIT_NOTICE_BYTES);
    warrant_write(&bytes, warrant);
    /* If an internal command has halted the cluster, it may be a pulse, and the next would too. */
    bool ends_outage = warrant->part.kind != PART_INTERNAL;
    /* After a failure the next round tries again. */
    if (bytes.status == CONCLAVE_OK &&
        batch_propose_alone(replica, record, buffer_slice(&bytes), ends_outage)) {
        LOG_WARN("a chair and a majority of the signers set a part of an entry aside",
                 FIELD_U64("entry", warrant->entry),
                 FIELD_TEXT("part", part_text(warrant->part, part)));
        replica->halt.endorsing = (struct endorsing){0};
    }
    buffer_close(&bytes);
}

static void collect(struct replica *replica, struct pending_record *record)
{
    struct endorsing *endorsing = &replica->halt.endorsing;
    struct warrant warrant;
    struct set_aside_signers signers;
    char why[MESSAGE_SENTENCE_BYTES];
    if (!check(replica, slice_of(record->bytes, record->size), &warrant, &signers, why)) {
        refuse_command(replica, record, why);
        return;
    }
    if (warrant.not_after_ms < batch_stamp_ms(replica) - replica->times.offset_ms) {
        refuse_command(replica, record, "the command has expired: sign it again");
        return;
    }
    ask(replica, &warrant);
    warrant.endorsement_count = endorsing->count;
    memcpy(warrant.endorsements, endorsing->endorsements, sizeof warrant.endorsements);
    if (set_aside_endorsed(&warrant, &signers)) {
        propose(replica, record, &warrant);
    } else if (replica->now_ms >= endorsing->begun_ms + PATIENCE_MS) {
        (void)snprintf(why, sizeof why,
                       "%u of %u signers agree to set it aside, and a majority must. A signer "
                       "agrees if it is halted at this part, and has never signed a checkpoint "
                       "that covers the entry",
                       warrant_endorsers(&warrant, &signers.in_force), signers.in_force.count);
        refuse_command(replica, record, why);
    }
}

void endorse_run(struct replica *replica)
{
    struct endorsing *endorsing = &replica->halt.endorsing;
    if (replica->halt.at.place.entry == 0 || replica->now_ms < endorsing->ask_ms) {
        return;
    }
    /* An entry that is not scanned yet may have a warrant from an earlier leader. */
    bool ready = replica_can_propose(replica) && replica_leads_ready(replica) &&
                 replica->halt.scanned_index >= raft_last_index(&replica->raft);
    struct pending_record *record = ready ? find_command(replica) : NULL;
    if (record == NULL || memcmp(record->id, endorsing->command_id, sizeof record->id) != 0) {
        *endorsing = (struct endorsing){.begun_ms = replica->now_ms};
    }
    if (record != NULL) {
        memcpy(endorsing->command_id, record->id, sizeof record->id);
        endorsing->ask_ms = replica->now_ms + replica->config.heartbeat_ms;
        collect(replica, record);
    }
}

/* --- Messages --- */

void endorse_received(struct replica *replica, uint64_t node_id,
                      const struct message_endorsement *endorsement)
{
    struct endorsing *endorsing = &replica->halt.endorsing;
    if (endorsement->signature.size > 0) { /* set_aside_endorsed verifies it */
        uint8_t id[MESSAGE_COMMAND_ID_BYTES];
        pending_command_id(endorsement->command, id);
        if (memcmp(id, endorsing->command_id, sizeof id) == 0) {
            add_endorsement(endorsing, node_id, endorsement->signature.data);
        }
        return;
    }
    struct warrant warrant;
    struct set_aside_signers signers;
    char why[MESSAGE_SENTENCE_BYTES];
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    if (replica->halt.at.place.entry != 0 &&
        check(replica, endorsement->command, &warrant, &signers, why) &&
        endorse(replica, &warrant, signature)) {
        const struct message_endorsement answer = {
            .command = endorsement->command, .signature = slice_of(signature, sizeof signature)};
        message_write_endorsement(&replica->message, &answer);
        replica_send(replica, node_id);
    }
}
