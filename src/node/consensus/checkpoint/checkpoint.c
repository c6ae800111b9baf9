/* Creates, cosigns and compares checkpoints. checkpoint_saved.c saves them. */
#include "node/consensus/checkpoint/checkpoint.h"

#include <sodium.h>

#include "common/base/log_repeat.h"
#include "common/base/memory.h"
#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "node/consensus/checkpoint/checkpoint_saved.h"
#include "node/consensus/checkpoint/checkpoint_signers.h"
#include "node/consensus/checkpoint/checkpoint_spread.h"
#include "node/consensus/core.h"
#include "node/consensus/halt/lookahead.h"

/* how long a checkpoint waits for a majority's signatures before a newer one replaces it */
#define PATIENCE_MS 5000u
#define STUCK_MS    15000u /* time without a final checkpoint until checkpoint_stuck reports it */
#define TEXT_BYTES  (CHECKPOINT_ORIGIN_BYTES + 128u)

/* --- Helpers --- */

static void write_text(struct buffer *text, const struct checkpoints *checkpoints, uint64_t size,
                       const struct merkle_hash *root)
{
    char origin[CHECKPOINT_ORIGIN_BYTES];
    checkpoint_origin(checkpoints->nodes.cluster_id, origin);
    checkpoint_write(text, origin, size, root);
}

/* Returns the root that this node's tree had at an earlier size. */
static enum conclave_code own_root(struct replica *replica, uint64_t size, struct merkle_hash *root)
{
    ASSERT(size <= replica->tree.size);
    if (size == replica->tree.size) {
        merkle_root(&replica->tree, root);
        return CONCLAVE_OK;
    }
    struct kv_transaction *transaction;
    TRY(kv_begin(replica->config.kv, false, &transaction));
    struct merkle_reader reader = tree_reader(transaction);
    enum conclave_code rv = merkle_root_at(&reader, size, root);
    kv_abort(transaction);
    return rv;
}

/* --- Divergence --- */

static void quarantine(struct replica *replica, const struct checkpoint_claim *own,
                       const struct checkpoint_claim *other, const char *whose)
{
    char own_hex[2 * MERKLE_HASH_BYTES + 1];
    char other_hex[2 * MERKLE_HASH_BYTES + 1];
    struct checkpoints *checkpoints = &replica->checkpoints;
    sodium_bin2hex(own_hex, sizeof own_hex, own->root.bytes, MERKLE_HASH_BYTES);
    sodium_bin2hex(other_hex, sizeof other_hex, other->root.bytes, MERKLE_HASH_BYTES);
    LOG_ERROR("the Merkle tree of this node differs from the cluster's: the node is quarantined",
              FIELD_U64("size", own->size), FIELD_TEXT("own_root", own_hex),
              FIELD_TEXT("other_root", other_hex), FIELD_TEXT("other", whose));
    checkpoints->diverged = true;
    checkpoints->own = *own;
    checkpoints->other = *other;
    replica_quarantine(replica);
    checkpoint_save(replica);
}

/* Returns true if this node's tree has the claimed root. Sets `own` to the node's own root at that
 * size. */
static bool compare(struct replica *replica, const struct checkpoint_claim *claim,
                    struct checkpoint_claim *own)
{
    own->size = claim->size;
    enum conclave_code rv = own_root(replica, claim->size, &own->root);
    if (rv != CONCLAVE_OK) {
        replica_fail(replica, rv, "cannot read the Merkle tree");
        return false;
    }
    return merkle_hash_equal(&own->root, &claim->root);
}

/* Returns true if this node's tree has the claimed root. If it differs, this node is quarantined.
 * `whose` describes the claim in the log. */
static bool holds(struct replica *replica, const struct checkpoint_claim *claim, const char *whose)
{
    struct checkpoint_claim own;
    bool same = compare(replica, claim, &own);
    if (!same && phase_allows(replica, PHASE_STEPS) && !lookahead_expects(replica)) {
        quarantine(replica, &own, claim, whose);
    }
    return same;
}

/* Compares the last signed root with the tree. Withdraws it if it differs because an entry was
 * amended. */
static bool check_signed(struct replica *replica)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    struct checkpoint_claim own;
    if (checkpoints->signed_excused && !compare(replica, &checkpoints->signed_last, &own) &&
        phase_allows(replica, PHASE_STEPS)) {
        checkpoints->signed_last.root = (struct merkle_hash){{0}};
        checkpoint_save(replica);
    }
    checkpoints->signed_excused = false;
    return checkpoint_is_withdrawn(&checkpoints->signed_last) ||
           holds(replica, &checkpoints->signed_last, "a checkpoint signed by this node");
}

/* Compares the roots saved before the restart with the tree, once the tree has reached their sizes
 * again: the last root that this node signed, and the other node's root that caused a
 * quarantine. */
static void check_saved(struct replica *replica)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    if (checkpoints->diverged && replica->tree.size >= checkpoints->other.size &&
        holds(replica, &checkpoints->other, "a checkpoint signed by another node")) {
        LOG_WARN("the Merkle tree of this node equals the cluster's again",
                 FIELD_U64("size", checkpoints->other.size));
        checkpoints->diverged = false;
        checkpoint_save(replica);
    }
    if (phase_allows(replica, PHASE_STEPS) && !checkpoints->signed_checked &&
        replica->tree.size >= checkpoints->signed_last.size) {
        checkpoints->signed_checked = checkpoints->signed_last.size == 0 || check_signed(replica);
    }
}

/* --- Signing --- */

/* Signs `text` in the format of the key type. */
static enum conclave_code sign(struct replica *replica, enum note_key_type type, uint64_t time_s,
                               struct slice text, uint8_t signature[NOTE_ED25519_BYTES])
{
    struct buffer message;
    buffer_init(&message, TEXT_BYTES + 64u);
    note_write_message(&message, type, time_s, text);
    enum conclave_code rv = message.status;
    if (rv == CONCLAVE_OK) {
        const struct replica_signer *signer = replica->config.signer;
        signer->sign(signer->context, buffer_slice(&message), signature);
    }
    buffer_close(&message);
    return rv;
}

/* Returns true if this node may sign the root: signed sizes never decrease, and each size has one
 * root. A warrant in the log must be looked at first, because it may change the root. */
static bool may_sign(struct replica *replica, uint64_t size, const struct merkle_hash *root)
{
    const struct checkpoints *checkpoints = &replica->checkpoints;
    const struct checkpoint_claim *last = &checkpoints->signed_last;
    return checkpoints->signed_checked &&
           (size > last->size || (size == last->size && merkle_hash_equal(root, &last->root))) &&
           !lookahead_expects(replica);
}

static void note_signed(struct replica *replica, uint64_t size, const struct merkle_hash *root)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    const struct checkpoint_claim *last = &checkpoints->signed_last;
    ASSERT(checkpoints->signed_checked && size <= replica->tree.size);
    /* A node never signs a smaller tree, nor two roots of one size. */
    ASSERT(size > last->size || (size == last->size && merkle_hash_equal(root, &last->root)));
    checkpoints->signed_last = (struct checkpoint_claim){.size = size, .root = *root};
    checkpoint_save(replica);
}

/* --- Proposing --- */

static bool in_cluster(const struct replica *replica, unsigned position)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    return configuration_find(configuration, replica->checkpoints.nodes.nodes[position].id) != NULL;
}

/* Asks for the missing cosignatures of signers that are still in the cluster. */
static void ask_others(struct replica *replica)
{
    const struct checkpoints *checkpoints = &replica->checkpoints;
    const struct checkpoint_proposal *proposal = &checkpoints->proposal;
    const struct message_checkpoint ask = {
        .size = proposal->size,
        .root = slice_of(proposal->root.bytes, MERKLE_HASH_BYTES),
        .signature = slice_of(proposal->log_signature, NOTE_ED25519_BYTES),
    };
    for (unsigned i = 0; i < checkpoints->nodes.count; i++) {
        if (i != checkpoints->position && !proposal->cosigned[i].there && in_cluster(replica, i) &&
            !lookahead_lacks(replica, checkpoints->nodes.nodes[i].id)) {
            message_write_checkpoint(&replica->message, MESSAGE_CHECKPOINT, &ask);
            replica_send(replica, checkpoints->nodes.nodes[i].id);
        }
    }
}

static void propose(struct replica *replica)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    ASSERT(checkpoint_signs(replica) && !checkpoints->saving);
    struct checkpoint_proposal proposal = {
        .made_ms = replica->now_ms,
        .size = replica->tree.size,
    };
    checkpoint_pace_began(replica);
    merkle_root(&replica->tree, &proposal.root);
    if (!may_sign(replica, proposal.size, &proposal.root)) {
        return;
    }
    uint64_t time_s = clock_wall_ms(replica->config.clock) / 1000u;
    struct buffer text;
    buffer_init(&text, TEXT_BYTES);
    write_text(&text, checkpoints, proposal.size, &proposal.root);
    enum conclave_code rv = text.status;
    if (rv == CONCLAVE_OK) {
        rv = sign(replica, NOTE_ED25519, 0, buffer_slice(&text), proposal.log_signature);
    }
    if (rv == CONCLAVE_OK) {
        rv = sign(replica, NOTE_COSIGNATURE, time_s, buffer_slice(&text),
                  proposal.cosigned[checkpoints->position].signature);
    }
    buffer_close(&text);
    if (rv != CONCLAVE_OK) {
        return; /* no memory: try again in a second */
    }
    proposal.active = true;
    proposal.cosigned[checkpoints->position].there = true;
    proposal.cosigned[checkpoints->position].time_s = time_s;
    checkpoints->proposal = proposal;
    note_signed(replica, proposal.size, &proposal.root);
}

/* Replaces the final checkpoint. */
static void become_final(struct replica *replica, const struct checkpoint_claim *claim,
                         struct slice note)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    ASSERT(claim->size > checkpoints->final.size);
    struct buffer saved;
    buffer_init(&saved, CHECKPOINT_NOTE_BYTES_MAX);
    buffer_append(&saved, note.data, note.size);
    if (saved.status != CONCLAVE_OK) {
        /* no memory: this checkpoint or the next one will be offered again */
        buffer_close(&saved);
        return;
    }
    buffer_close(&checkpoints->final_note);
    checkpoints->final_note = saved;
    checkpoint_pace_finished(replica, claim->size - checkpoints->final.size);
    checkpoints->final = *claim;
    /* The last signed root may predate an amendment, so withdraw it now. After a restart,
     * checkpoint_amending would see this final checkpoint and no longer set `signed_excused`, and
     * the old root would cause a quarantine. */
    if (checkpoints->signed_excused) {
        checkpoints->signed_last.root = (struct merkle_hash){{0}};
    }
    checkpoints->patient_ms = replica->now_ms;
    checkpoint_save(replica);
    if (checkpoints->waiters != NULL) {
        replica->work_pending = true; /* the next event answers the waiting requests */
    }
}

static unsigned cosigned_count(const struct checkpoint_proposal *proposal)
{
    unsigned count = 0;
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        count += proposal->cosigned[i].there;
    }
    return count;
}

static void finish_proposal(struct replica *replica)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    struct checkpoint_proposal *proposal = &checkpoints->proposal;
    if (!proposal->active || !proposal->saved ||
        cosigned_count(proposal) + MUTANT(final_too_early) <
            checkpoint_majority(&checkpoints->nodes)) {
        return;
    }
    struct buffer note;
    struct note_key key;
    buffer_init(&note, CHECKPOINT_NOTE_BYTES_MAX);
    write_text(&note, checkpoints, proposal->size, &proposal->root);
    note_write_separator(&note);
    checkpoint_log_key(&key, &checkpoints->nodes, checkpoints->position);
    note_write_signature(&note, &key, 0, proposal->log_signature);
    for (unsigned i = 0; i < checkpoints->nodes.count; i++) {
        if (proposal->cosigned[i].there) {
            checkpoint_cosigner_key(&key, &checkpoints->nodes, i);
            note_write_signature(&note, &key, proposal->cosigned[i].time_s,
                                 proposal->cosigned[i].signature);
        }
    }
    if (note.status == CONCLAVE_OK) {
        const struct checkpoint_claim claim = {.size = proposal->size, .root = proposal->root};
        proposal->active = false;
        if (claim.size > checkpoints->final.size) {
            become_final(replica, &claim, buffer_slice(&note));
            checkpoint_spread_run(replica);
        }
    }
    buffer_close(&note);
}

static bool has_grown(const struct replica *replica)
{
    return replica->tree.size > replica->checkpoints.final.size;
}

static void make(struct replica *replica)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    struct checkpoint_proposal *proposal = &checkpoints->proposal;
    if (checkpoints->led_term != raft_current_term(&replica->raft)) {
        checkpoints->led_term = raft_current_term(&replica->raft);
        proposal->active = false;
        checkpoint_spread_reset(checkpoints);
    }
    if (replica->now_ms < checkpoint_due_ms(replica) || checkpoints->saving) {
        return;
    }
    /* Repeat the request only while the proposal is ahead of the final checkpoint. Nobody cosigns
     * it once another node has made a later checkpoint final. */
    if (proposal->active && proposal->size > checkpoints->final.size &&
        replica->now_ms - proposal->made_ms < PATIENCE_MS) {
        checkpoint_pace_began(replica);
        ask_others(replica);
    } else if (has_grown(replica)) {
        propose(replica);
    } else if (checkpoint_spread_lacking(replica) && !MUTANT(checkpoint_not_resent)) {
        checkpoint_pace_resent(replica);
    } else {
        return;
    }
    checkpoint_spread_run(replica);
}

void checkpoint_cosigned(struct replica *replica, uint64_t node_id,
                         const struct message_checkpoint *cosigned)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    struct checkpoint_proposal *proposal = &checkpoints->proposal;
    unsigned i = checkpoint_position_of(checkpoints, node_id);
    if (i == checkpoints->nodes.count || !proposal->active || cosigned->size != proposal->size) {
        return; /* the answer belongs to an earlier proposal */
    }
    if (!slice_equal(cosigned->root, slice_of(proposal->root.bytes, MERKLE_HASH_BYTES))) {
        checkpoints->disagreements++;
        LOG_ERROR("the Merkle tree of another node differs from this one",
                  FIELD_U64("peer", node_id), FIELD_U64("size", cosigned->size));
        return;
    }
    struct buffer text;
    struct note_key key;
    bool valid = false;
    buffer_init(&text, TEXT_BYTES);
    write_text(&text, checkpoints, proposal->size, &proposal->root);
    checkpoint_cosigner_key(&key, &checkpoints->nodes, i);
    if (text.status == CONCLAVE_OK && cosigned->signature.size == NOTE_ED25519_BYTES &&
        note_check_signature(&key, cosigned->time_s, buffer_slice(&text), cosigned->signature.data,
                             &valid) == CONCLAVE_OK &&
        valid) {
        proposal->cosigned[i].there = true;
        proposal->cosigned[i].time_s = cosigned->time_s;
        memcpy(proposal->cosigned[i].signature, cosigned->signature.data, NOTE_ED25519_BYTES);
        finish_proposal(replica);
    } else {
        replica->messages_dropped++;
        LOG_REPEATING(LOGGER_WARN, node_id, "a cosignature does not verify",
                      FIELD_U64("peer", node_id));
    }
    buffer_close(&text);
}

/* --- Cosigning --- */

/* Returns true if a request may be for a root from before an entry was amended. Then only a final
 * checkpoint proves that this node's tree is wrong. */
static bool may_be_outdated(const struct replica *replica)
{
    return replica->halt.warrant_index != 0;
}

void checkpoint_asked(struct replica *replica, uint64_t node_id,
                      const struct message_checkpoint *ask)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    unsigned i = checkpoint_position_of(checkpoints, node_id);
    if (i == checkpoints->nodes.count || !checkpoint_signs(replica) ||
        (ask->size < checkpoints->asked.size && !may_be_outdated(replica)) ||
        ask->size < checkpoints->signed_last.size) {
        return;
    }
    struct checkpoint_claim claim = {.size = ask->size};
    struct buffer text;
    struct note_key key;
    bool valid = false;
    memcpy(claim.root.bytes, ask->root.data, MERKLE_HASH_BYTES);
    buffer_init(&text, TEXT_BYTES);
    write_text(&text, checkpoints, claim.size, &claim.root);
    checkpoint_log_key(&key, &checkpoints->nodes, i);
    if (text.status == CONCLAVE_OK && ask->signature.size == NOTE_ED25519_BYTES &&
        note_check_signature(&key, 0, buffer_slice(&text), ask->signature.data, &valid) ==
            CONCLAVE_OK &&
        valid) {
        checkpoints->asked = claim;
        checkpoints->asked_by = node_id;
        checkpoints->asked_ms = replica->now_ms;
    } else {
        replica->messages_dropped++;
        LOG_REPEATING(LOGGER_WARN, node_id, "a checkpoint's signature does not verify",
                      FIELD_U64("peer", node_id));
    }
    buffer_close(&text);
}

static void send_cosignature(struct replica *replica, uint64_t node_id,
                             const struct checkpoint_claim *claim, uint64_t time_s,
                             struct slice signature)
{
    const struct message_checkpoint cosigned = {
        .size = claim->size,
        .root = slice_of(claim->root.bytes, MERKLE_HASH_BYTES),
        .time_s = time_s,
        .signature = signature,
    };
    message_write_checkpoint(&replica->message, MESSAGE_CHECKPOINT_COSIGNED, &cosigned);
    replica_send(replica, node_id);
}

/* Cosigns the requested checkpoint once the tree has reached its size and if the roots are
 * equal. */
static void answer_asked(struct replica *replica)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    const struct checkpoint_claim claim = checkpoints->asked;
    uint64_t node_id = checkpoints->asked_by;
    if (claim.size == 0 || checkpoints->saving || replica->tree.size < claim.size) {
        return;
    }
    checkpoints->asked = (struct checkpoint_claim){0};
    struct checkpoint_claim own;
    if (!compare(replica, &claim, &own)) {
        if (phase_allows(replica, PHASE_STEPS) && !lookahead_expects(replica)) {
            send_cosignature(replica, node_id, &own, 0, slice_of(NULL, 0));
            if (!blame_explains_root(replica, node_id) && !may_be_outdated(replica)) {
                quarantine(replica, &own, &claim, "a checkpoint signed by the leader");
            }
        }
        return;
    }
    if (!may_sign(replica, claim.size, &claim.root)) {
        return;
    }
    struct buffer text;
    struct checkpoint_answer answer = {.node_id = node_id,
                                       .time_s = clock_wall_ms(replica->config.clock) / 1000u};
    buffer_init(&text, TEXT_BYTES);
    write_text(&text, checkpoints, claim.size, &claim.root);
    enum conclave_code rv = text.status;
    if (rv == CONCLAVE_OK) {
        rv = sign(replica, NOTE_COSIGNATURE, answer.time_s, buffer_slice(&text), answer.signature);
    }
    buffer_close(&text);
    if (rv == CONCLAVE_OK) {
        checkpoints->answer = answer;
        note_signed(replica, claim.size, &claim.root);
        if (MUTANT(sign_before_durable)) {
            send_cosignature(replica, answer.node_id, &claim, answer.time_s,
                             slice_of(answer.signature, sizeof answer.signature));
        }
    }
}

/* Reads the tree size of an offered checkpoint. */
static bool read_size(struct slice bytes, uint64_t *size)
{
    struct slice line;
    return note_next_line(&bytes, &line) && note_next_line(&bytes, &line) &&
           note_read_number(line, size);
}

/* Returns true if an offered checkpoint is final, and sets `claim` to its size and root. */
static bool is_final(const struct checkpoints *checkpoints, struct slice bytes,
                     struct checkpoint_claim *claim)
{
    struct note *note = memory_allocate(sizeof *note);
    struct checkpoint_verdict verdict;
    struct codec_error error;
    if (note == NULL) {
        return false;
    }
    bool final = note_decode(note, bytes) == CONCLAVE_OK &&
                 checkpoint_verify(&verdict, note, &checkpoints->nodes, &error) == CONCLAVE_OK &&
                 verdict.final;
    if (final) {
        *claim = (struct checkpoint_claim){.size = verdict.checkpoint.size,
                                           .root = verdict.checkpoint.root};
    }
    memory_free(note);
    return final;
}

static void confirm_final(struct replica *replica, uint64_t node_id)
{
    message_write_checkpoint_size(&replica->message, MESSAGE_CHECKPOINT_HELD,
                                  replica->checkpoints.final.size);
    replica_send(replica, node_id);
}

void checkpoint_offered(struct replica *replica, uint64_t node_id, struct slice note)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    struct checkpoint_claim claim;
    uint64_t size = 0;
    if (checkpoints->nodes.count == 0) {
        /* this node has just joined and has no genesis yet; the checkpoint will be offered again */
        return;
    }
    /* Do not verify a checkpoint that is no newer than this node's, because its signers may have
     * been replaced. Just answer it. */
    bool sized = read_size(note, &size);
    if (sized && size <= checkpoints->final.size) {
        confirm_final(replica, node_id);
        if (size < checkpoints->final.size) {
            checkpoint_spread_to(replica, node_id);
        }
        return;
    }
    if (note.size > CHECKPOINT_NOTE_BYTES_MAX || !is_final(checkpoints, note, &claim)) {
        if (sized && size > replica->tree.size && replica->state_version >= STATE_VERSION_4) {
            return; /* its signers may be set by an entry that is not applied here yet */
        }
        replica->messages_dropped++;
        LOG_REPEATING(LOGGER_WARN, node_id, "an offered checkpoint is not final",
                      FIELD_U64("peer", node_id));
        return;
    }
    if (checkpoints->offered.size > checkpoints->final.size) {
        /* Keep the earlier offer. If each new offer replaced it, a node that lags would never reach
         * the offered size. This node is offered the newest checkpoint again when it confirms the
         * earlier one. */
        return;
    }
    buffer_clear(&checkpoints->offered_note);
    buffer_append(&checkpoints->offered_note, note.data, note.size);
    checkpoints->offered =
        checkpoints->offered_note.status == CONCLAVE_OK ? claim : (struct checkpoint_claim){0};
    checkpoints->offered_by = node_id;
}

/* Adopts the offered final checkpoint once the tree has reached its size. */
static void adopt_offered(struct replica *replica)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    const struct checkpoint_claim claim = checkpoints->offered;
    if (claim.size == 0 || replica->tree.size < claim.size) {
        return;
    }
    checkpoints->offered = (struct checkpoint_claim){0};
    if (claim.size > checkpoints->final.size &&
        holds(replica, &claim, "a final checkpoint, cosigned by a majority")) {
        become_final(replica, &claim, buffer_slice(&checkpoints->offered_note));
        confirm_final(replica, checkpoints->offered_by);
    }
}

/* --- Public functions --- */

bool checkpoint_stuck(const struct replica *replica)
{
    const struct checkpoints *checkpoints = &replica->checkpoints;
    uint64_t since_ms = checkpoints->patient_ms > checkpoints->grown_ms ? checkpoints->patient_ms
                                                                        : checkpoints->grown_ms;
    return checkpoints->grown_ms > 0 && replica->now_ms >= since_ms + STUCK_MS;
}

static void note_growth(struct replica *replica)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    if (replica->state.applied_index + LIMIT_UNCOMMITTED_ENTRIES < replica->commit_index) {
        /* The state lags far behind, so checkpoints do not count as stuck yet. */
        checkpoints->patient_ms = replica->now_ms;
    }
    if (!has_grown(replica)) {
        checkpoints->grown_ms = 0;
    } else if (checkpoints->grown_ms == 0) {
        checkpoints->grown_ms = replica->now_ms;
    }
}

void checkpoint_run(struct replica *replica)
{
    if (!phase_allows(replica, PHASE_STEPS) || replica->tree.size == 0) {
        return;
    }
    if (replica->checkpoints.nodes.count == 0) { /* this node joined without a log */
        enum conclave_code rv = checkpoint_open(replica);
        if (rv == CONCLAVE_OK && replica->checkpoints.awaits_restore) {
            /* this node joined a restored cluster, and has not applied the restore entry yet */
            return;
        }
        if (rv != CONCLAVE_OK || replica->checkpoints.nodes.count == 0) {
            replica_fail(replica, rv == CONCLAVE_OK ? CONCLAVE_CORRUPT : rv,
                         "cannot read the genesis");
            return;
        }
    }
    check_saved(replica);
    if (phase_allows(replica, PHASE_STEPS)) {
        adopt_offered(replica);
    }
    note_growth(replica);
    checkpoint_pace_run(replica);
    if (phase_allows(replica, PHASE_STEPS) && checkpoint_signs(replica)) {
        answer_asked(replica);
    }
    if (phase_allows(replica, PHASE_STEPS) && checkpoint_due_ms(replica) != UINT64_MAX) {
        make(replica);
    }
    checkpoint_serve(replica);
}

void checkpoint_saved(struct replica *replica, enum conclave_code code)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    struct checkpoint_answer answer = checkpoints->answer;
    struct checkpoint_proposal *proposal = &checkpoints->proposal;
    bool again = checkpoints->save_again;
    ASSERT(checkpoints->saving);
    checkpoints->saving = false;
    checkpoints->save_again = false;
    if (again) {
        checkpoint_save(replica);
        return;
    }
    checkpoints->answer = (struct checkpoint_answer){0};
    if (!phase_allows(replica, PHASE_STEPS)) {
        return;
    }
    if (code != CONCLAVE_OK) {
        proposal->active &= proposal->saved;
        return;
    }
    checkpoints->promise.durable = true;
    if (answer.node_id != 0) {
        send_cosignature(replica, answer.node_id, &checkpoints->signed_last, answer.time_s,
                         slice_of(answer.signature, sizeof answer.signature));
    }
    if (proposal->active && !proposal->saved) {
        proposal->saved = true;
        ask_others(replica);
        finish_proposal(replica); /* a cluster of one node needs no other cosignature */
    }
}

uint64_t checkpoint_deadline_ms(const struct replica *replica)
{
    const struct checkpoints *checkpoints = &replica->checkpoints;
    uint64_t deadline_ms = UINT64_MAX;
    for (const struct checkpoint_waiter *waiter = checkpoints->waiters; waiter != NULL;
         waiter = waiter->next) {
        if (waiter->deadline_ms < deadline_ms) {
            deadline_ms = waiter->deadline_ms;
        }
    }
    uint64_t due_ms = checkpoint_due_ms((struct replica *)(uintptr_t)replica);
    if (phase_allows(replica, PHASE_MESSAGES) && !checkpoints->saving && due_ms < deadline_ms &&
        (has_grown(replica) || checkpoint_spread_lacking(replica))) {
        deadline_ms = due_ms;
    }
    return deadline_ms;
}
