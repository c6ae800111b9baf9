/* Keeps the signer set up to date. See the header. */
#include "node/consensus/checkpoint/signer_set.h"

#include "common/base/log_repeat.h"
#include "common/base/memory.h"
#include "common/base/state_version.h"
#include "common/codec/writer.h"
#include "node/consensus/core.h"
#include "node/consensus/membership/membership.h"
#include "node/consensus/propose/batch.h"
#include "node/consensus/propose/upgrade.h"
#include "governance/cluster/signers.h"

#define PERIOD_MS 250u
/* How long the leader waits for more endorsements than a majority. Additional ones let proofs use a
 * shorter chain of links. */
#define PATIENCE_MS 500u
/* longest time that new voters and departing nodes wait for the next set */
#define VOTE_MS 5000u
/* the wait for the next set starts anew if has_waited was not called for this long */
#define VOTE_GAP_MS 1000u

void signing_open(struct signing *signing)
{
    signing->changed = true;
    signing_links_init(&signing->links);
}

void signing_close(struct signing *signing)
{
    buffer_close(&signing->links.packed);
}

/* The signers according to the state. */
struct view {
    struct signer_set in_force, wanted;
    bool has_key; /* the state has a key for this node */
    uint8_t key[NODE_KEY_BYTES];
    bool wanted_here; /* this node is to stay in the cluster */
};

static enum conclave_code read_view(const struct replica *replica,
                                    struct kv_transaction *transaction, struct view *view)
{
    struct node_list list;
    struct machine_founding founding;
    TRY(machine_founding(transaction, &founding));
    if (memcmp(founding.cluster_id, replica->cluster_id, sizeof replica->cluster_id) != 0) {
        return CONCLAVE_NOT_FOUND; /* a restored log whose founding entry is not applied yet */
    }
    TRY(signers_load(transaction, &view->in_force));
    TRY(signers_wanted(transaction, &view->wanted));
    TRY(node_list_load(transaction, &list));
    for (uint32_t i = 0; i < list.count; i++) {
        const struct node_record *node = &list.nodes[i];
        if (node->id == replica->config.node_id) {
            view->wanted_here = node->role != NODE_REMOVED;
            view->has_key = node->key.size == NODE_KEY_BYTES;
            if (view->has_key) {
                memcpy(view->key, node->key.data, NODE_KEY_BYTES);
            }
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code load_view(const struct replica *replica, struct view *view)
{
    struct kv_transaction *transaction;
    *view = (struct view){.has_key = false};
    TRY(kv_begin(replica->config.kv, false, &transaction));
    enum conclave_code code = read_view(replica, transaction, view);
    kv_abort(transaction);
    return code;
}

/* Signs `text` with this node's key. */
static void sign(const struct replica *replica, const struct buffer *text,
                 uint8_t signature[AUTH_SIGNATURE_BYTES])
{
    const struct replica_signer *signer = replica->config.signer;
    signer->sign(signer->context, buffer_slice(text), signature);
}

/* --- Keys --- */

static void propose_key(struct replica *replica, uint64_t node_id, struct slice key,
                        struct slice proof)
{
    struct buffer internal_command;
    buffer_init(&internal_command, LIMIT_NOTICE_BYTES);
    signers_write_key_internal_command(&internal_command, node_id, key.data, proof.data);
    if (internal_command.status == CONCLAVE_OK &&
        batch_internal_command(replica, buffer_slice(&internal_command)) == CONCLAVE_OK) {
        LOG_INFO("writing the key of a node into the state", FIELD_U64("node", node_id));
    } /* else another internal command is in progress: the node will send its key again */
    buffer_close(&internal_command);
}

/* Sends this node's key to all nodes. The leader writes it into the state. The others need it
 * because they endorse a set only with keys that they received from the nodes themselves. */
static void send_key(struct replica *replica, bool on_record)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    const struct replica_signer *signer = replica->config.signer;
    uint64_t self = replica->config.node_id;
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    struct buffer text;
    const struct message_node_key message = {
        .key = slice_of(signer->public_key, NODE_KEY_BYTES),
        /* cppcheck-suppress uninitvar ; it is written before it is read */
        .proof = slice_of(signature, sizeof signature)};
    buffer_init(&text, SIGNERS_SET_BYTES);
    signers_key_statement(&text, replica->cluster_id, self);
    if (text.status == CONCLAVE_OK) {
        sign(replica, &text, signature);
        if (!on_record && replica_leads_ready(replica)) {
            propose_key(replica, self, message.key, message.proof);
        }
        for (unsigned i = 0; i < configuration->n; i++) {
            uint64_t node_id = configuration->servers[i].id;
            if (node_id != self && upgrade_runs(replica, node_id) != 0) {
                message_write_node_key(&replica->message, &message);
                replica_send(replica, node_id);
            }
        }
    }
    buffer_close(&text);
}

/* Remembers the key that a node sent. If the table is full, it replaces a node that has left. */
static void remember_key(struct replica *replica, uint64_t node_id, struct slice key)
{
    struct signer *place = NULL;
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        struct signer *known = &replica->signing.keys[i];
        if (known->node_id == node_id) {
            place = known;
            break;
        }
        if (place == NULL &&
            configuration_find(&replica->raft.configuration, known->node_id) == NULL) {
            place = known;
        }
    }
    if (place != NULL) { /* no slot is left only if the node is in no configuration */
        place->node_id = node_id;
        memcpy(place->key, key.data, sizeof place->key);
    }
}

static bool is_confirmed(const struct replica *replica, const struct signer *node)
{
    const struct replica_signer *signer = replica->config.signer;
    if (node->node_id == replica->config.node_id) {
        return signer != NULL && memcmp(signer->public_key, node->key, sizeof node->key) == 0;
    }
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        const struct signer *known = &replica->signing.keys[i];
        if (known->node_id == node->node_id) {
            return memcmp(known->key, node->key, sizeof node->key) == 0;
        }
    }
    return false;
}

static bool is_on_record(const struct replica *replica, uint64_t node_id)
{
    struct kv_transaction *transaction;
    struct node_list list;
    if (kv_begin(replica->config.kv, false, &transaction) != CONCLAVE_OK) {
        return true; /* the node sends its key again */
    }
    const struct node_record *node =
        node_list_load(transaction, &list) == CONCLAVE_OK ? node_list_find(&list, node_id) : NULL;
    bool has_key = node == NULL || node->key.size > 0;
    kv_abort(transaction);
    return has_key;
}

void signing_receive_key(struct replica *replica, uint64_t node_id,
                         const struct message_node_key *node_key)
{
    if (replica->state_version < STATE_VERSION_4) {
        return;
    }
    remember_key(replica, node_id, node_key->key);
    /* A node that still lacks most of the log could not cosign yet. */
    if (replica_leads_ready(replica) && membership_may_vote(replica, node_id) &&
        !is_on_record(replica, node_id)) {
        propose_key(replica, node_id, node_key->key, node_key->proof);
    }
}

/* --- The set in force --- */

static void adopt_set(struct replica *replica, const struct view *view)
{
    struct signing *signing = &replica->signing;
    const struct replica_signer *signer = replica->config.signer;
    const struct signer *own = signers_find(&view->in_force, replica->config.node_id);
    bool refused = signer != NULL && view->has_key &&
                   memcmp(view->key, signer->public_key, NODE_KEY_BYTES) != 0;
    if (refused && !signing->refused) {
        LOG_ERROR("the state has another key for this node than its own: this node signs nothing",
                  FIELD_U64("node_id", replica->config.node_id));
    }
    signing->refused = refused;
    if (view->in_force.number != signing->number) {
        signing->number = view->in_force.number;
        checkpoint_adopt_signers(replica, &view->in_force);
        LOG_INFO("a new set of nodes signs checkpoints", FIELD_U64("set", signing->number),
                 FIELD_U64("nodes", view->in_force.count),
                 FIELD_TEXT("this_node", own != NULL ? "signs" : "does not sign"));
    }
}

/* --- Endorsing --- */

/* Adds an endorsement, sorted by node id. */
static void add_endorsement(struct signing *signing, uint64_t node_id,
                            const uint8_t signature[AUTH_SIGNATURE_BYTES])
{
    unsigned at = signing->endorsement_count;
    ASSERT(at < LIMIT_NODES);
    while (at > 0 && signing->endorsements[at - 1].node_id > node_id) {
        signing->endorsements[at] = signing->endorsements[at - 1];
        at--;
    }
    signing->endorsements[at].node_id = node_id;
    memcpy(signing->endorsements[at].signature, signature, AUTH_SIGNATURE_BYTES);
    signing->endorsement_count++;
}

static bool has_endorsed(const struct signing *signing, uint64_t node_id)
{
    for (unsigned i = 0; i < signing->endorsement_count; i++) {
        if (signing->endorsements[i].node_id == node_id) {
            return true;
        }
    }
    return false;
}

/* Returns true if this node has received the keys of all new signers from the nodes themselves. The
 * state alone is not enough, because the leader wrote it. */
static bool knows_new_keys(const struct replica *replica, const struct view *view)
{
    for (unsigned i = 0; i < view->wanted.count; i++) {
        const struct signer *node = &view->wanted.nodes[i];
        if (signers_find(&view->in_force, node->node_id) == NULL && !is_confirmed(replica, node)) {
            return false;
        }
    }
    return true;
}

/* Signs the wanted set. Returns false if this node may not endorse it, has not received the new
 * keys yet, or has no memory. */
static bool endorse(const struct replica *replica, const struct view *view,
                    uint8_t signature[AUTH_SIGNATURE_BYTES])
{
    const struct signer *own = signers_find(&view->in_force, replica->config.node_id);
    const struct replica_signer *signer = replica->config.signer;
    if (own == NULL || signer == NULL ||
        memcmp(own->key, signer->public_key, sizeof own->key) != 0 ||
        !knows_new_keys(replica, view)) {
        return false;
    }
    struct buffer text;
    buffer_init(&text, SIGNERS_SET_BYTES);
    signers_set_statement(&text, replica->cluster_id, &view->wanted);
    bool whole = text.status == CONCLAVE_OK;
    if (whole) {
        sign(replica, &text, signature);
    }
    buffer_close(&text);
    return whole;
}

static void ask(struct replica *replica, const struct signer_set *in_force, bool *all)
{
    struct signing *signing = &replica->signing;
    struct buffer set;
    buffer_init(&set, SIGNERS_SET_BYTES);
    signers_write_set(&set, &signing->wanted);
    *all = true;
    for (unsigned i = 0; set.status == CONCLAVE_OK && i < in_force->count; i++) {
        uint64_t node_id = in_force->nodes[i].node_id;
        if (node_id != replica->config.node_id && !has_endorsed(signing, node_id) &&
            upgrade_runs(replica, node_id) != 0) {
            const struct message_signers asked = {.set = buffer_slice(&set)};
            message_write_signers(&replica->message, &asked);
            replica_send(replica, node_id);
            *all = false;
        }
    }
    buffer_close(&set);
}

static void finish(struct replica *replica, unsigned majority, bool all)
{
    struct signing *signing = &replica->signing;
    struct buffer internal_command;
    if (signing->endorsement_count < majority ||
        (!all && replica->now_ms < signing->begun_ms + PATIENCE_MS)) {
        return;
    }
    buffer_init(&internal_command, LIMIT_NOTICE_BYTES);
    signers_write_internal_command(&internal_command, &signing->wanted, signing->endorsements,
                                   signing->endorsement_count);
    if (internal_command.status == CONCLAVE_OK &&
        batch_internal_command(replica, buffer_slice(&internal_command)) == CONCLAVE_OK) {
        /* if the internal command is lost, the endorsements are collected again */
        signing->wanted.count = 0;
    }
    buffer_close(&internal_command);
}

/* Returns true if a majority of these nodes is up. Without one, no checkpoint would become final,
 * and the set could not endorse a later one. */
static bool majority_is_up(const struct replica *replica, const struct signer_set *set)
{
    unsigned up = 0;
    for (unsigned i = 0; i < set->count; i++) {
        uint64_t node_id = set->nodes[i].node_id;
        up += node_id == replica->config.node_id ||
              contact_within(replica, node_id, 2u * (uint64_t)replica->config.election_ms);
    }
    return up >= signers_majority(set);
}

/* Collects endorsements of the wanted set. Called on the leader. */
static void collect_endorsements(struct replica *replica, const struct view *view)
{
    struct signing *signing = &replica->signing;
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    bool all;
    if (signers_equal(&view->wanted, &view->in_force) || !majority_is_up(replica, &view->wanted)) {
        signing->wanted.count = 0;
        return;
    }
    if (signing->wanted.count == 0 || signing->wanted.number != view->wanted.number ||
        !signers_equal(&signing->wanted, &view->wanted)) {
        signing->wanted = view->wanted;
        signing->endorsement_count = 0;
        signing->begun_ms = replica->now_ms;
    }
    if (!has_endorsed(signing, replica->config.node_id) && endorse(replica, view, signature)) {
        add_endorsement(signing, replica->config.node_id, signature);
    }
    ask(replica, &view->in_force, &all);
    finish(replica, signers_majority(&view->in_force), all);
}

/* Endorses a set for the leader, if it is the one that this node's own state wants. */
static void answer(struct replica *replica, uint64_t node_id, const struct signer_set *set)
{
    struct view view;
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    struct buffer packed;
    if (load_view(replica, &view) != CONCLAVE_OK || set->number != view.wanted.number ||
        !signers_equal(set, &view.wanted) || !endorse(replica, &view, signature)) {
        return; /* this node or the leader lags: the leader asks again */
    }
    buffer_init(&packed, SIGNERS_SET_BYTES);
    signers_write_set(&packed, set);
    if (packed.status == CONCLAVE_OK) {
        const struct message_signers endorsed = {
            .set = buffer_slice(&packed), .signature = slice_of(signature, sizeof signature)};
        message_write_signers(&replica->message, &endorsed);
        replica_send(replica, node_id);
    }
    buffer_close(&packed);
}

static void receive_endorsement(struct replica *replica, uint64_t node_id,
                                const struct signer_set *set, struct slice signature)
{
    struct signing *signing = &replica->signing;
    struct view view;
    struct buffer text;
    if (signing->wanted.count == 0 || set->number != signing->wanted.number ||
        !signers_equal(set, &signing->wanted) || has_endorsed(signing, node_id) ||
        load_view(replica, &view) != CONCLAVE_OK) {
        return; /* outdated */
    }
    const struct signer *node = signers_find(&view.in_force, node_id);
    buffer_init(&text, SIGNERS_SET_BYTES);
    signers_set_statement(&text, replica->cluster_id, set);
    if (node != NULL && text.status == CONCLAVE_OK &&
        auth_verify(node->key, buffer_slice(&text), signature.data)) {
        add_endorsement(signing, node_id, signature.data);
        signing->changed = true; /* perhaps the majority is complete now */
        replica->work_pending = true;
    } else {
        replica->messages_dropped++;
        LOG_REPEATING(LOGGER_WARN, node_id, "a node's signature of a signer set does not verify",
                      FIELD_U64("peer", node_id));
    }
    buffer_close(&text);
}

void signing_received(struct replica *replica, uint64_t node_id,
                      const struct message_signers *signers)
{
    struct codec_tree tree;
    struct signer_set set;
    if (replica->state_version < STATE_VERSION_4 ||
        codec_parse(&tree, signers->set) != CONCLAVE_OK) {
        replica->messages_dropped++;
        return;
    }
    bool whole = signers_read_set(&tree.root, &set) == CONCLAVE_OK;
    codec_tree_close(&tree);
    if (!whole) {
        replica->messages_dropped++;
    } else if (signers->signature.size == 0) {
        answer(replica, node_id, &set);
    } else {
        receive_endorsement(replica, node_id, &set, signers->signature);
    }
}

/* --- Public functions --- */

unsigned signing_present(const struct replica *replica)
{
    const struct checkpoint_nodes *nodes = &replica->checkpoints.nodes;
    unsigned count = 0;
    for (unsigned i = 0; i < nodes->count; i++) {
        count += configuration_find(&replica->raft.configuration, nodes->nodes[i].id) != NULL;
    }
    return count;
}

void signing_run(struct replica *replica)
{
    struct signing *signing = &replica->signing;
    struct view view;
    if (replica->state_version < STATE_VERSION_4 || replica->checkpoints.nodes.count == 0 ||
        (!signing->changed && replica->now_ms < signing->next_ms)) {
        return;
    }
    signing->changed = false;
    signing->next_ms = replica->now_ms + PERIOD_MS;
    enum conclave_code code = load_view(replica, &view);
    if (code == CONCLAVE_NOT_FOUND) {
        return;
    }
    if (code != CONCLAVE_OK) {
        replica_fail(replica, code, "cannot read the signers from the state");
        return;
    }
    adopt_set(replica, &view);
    uint64_t self = replica->config.node_id;
    bool comes = signers_find(&view.wanted, self) != NULL &&
                 signers_find(&view.in_force, self) == NULL;
    if (replica->config.signer != NULL && view.wanted_here && (!view.has_key || comes)) {
        send_key(replica, view.has_key);
    }
    if (replica_leads_ready(replica) && replica->state.applied_index >= replica->ready_index) {
        collect_endorsements(replica, &view);
    } else {
        signing->wanted.count = 0;
    }
}

/* Returns true if configuration changes have waited long enough for the next signer set. */
static bool has_waited(struct replica *replica)
{
    struct signing *signing = &replica->signing;
    if (replica->now_ms > signing->waited_ms + VOTE_GAP_MS) {
        signing->wait_ms = replica->now_ms;
    }
    signing->waited_ms = replica->now_ms;
    return replica->now_ms >= signing->wait_ms + VOTE_MS;
}

bool signing_may_vote(struct replica *replica, uint64_t node_id)
{
    struct view view;
    return replica->state_version < STATE_VERSION_4 || upgrade_runs(replica, node_id) == 0 ||
           load_view(replica, &view) != CONCLAVE_OK ||
           signers_find(&view.in_force, node_id) != NULL ||
           signing_present(replica) < signers_majority(&view.in_force) || has_waited(replica);
}

bool signing_may_leave(struct replica *replica, uint64_t node_id)
{
    struct view view;
    return replica->state_version < STATE_VERSION_4 || load_view(replica, &view) != CONCLAVE_OK ||
           signers_find(&view.in_force, node_id) == NULL ||
           signing_present(replica) < signers_majority(&view.in_force) || has_waited(replica);
}

/* --- Links --- */

/* Sets `final` to whether a majority of this set has signed the checkpoint. */
static enum conclave_code is_final_by(const uint8_t *cluster_id, const struct note *note,
                                      const struct signer_set *set, bool *final)
{
    struct checkpoint_nodes nodes;
    struct checkpoint_verdict verdict;
    struct codec_error error;
    checkpoint_nodes_of(&nodes, cluster_id, set);
    enum conclave_code code = checkpoint_verify(&verdict, note, &nodes, &error);
    *final = code == CONCLAVE_OK && verdict.final;
    return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_OK;
}

/* Finds the last signer set of which a majority has signed the checkpoint. */
static enum conclave_code find_number(struct kv_transaction *transaction, const uint8_t *cluster_id,
                                      struct slice bytes, uint64_t *number)
{
    struct signer_set set;
    bool final = false;
    enum conclave_code code = signers_load(transaction, &set);
    *number = 0;
    if (code != CONCLAVE_OK || set.number == 0) {
        return code; /* there was never another set */
    }
    struct note *note = memory_allocate(sizeof *note);
    code = note == NULL ? CONCLAVE_NO_MEMORY : note_decode(note, bytes);
    while (code == CONCLAVE_OK) {
        code = is_final_by(cluster_id, note, &set, &final);
        if (code != CONCLAVE_OK || final || set.number == 0) {
            break;
        }
        code = signers_load_number(transaction, set.number - 1, &set);
    }
    memory_free(note);
    *number = set.number;
    return code == CONCLAVE_OK && !final ? CONCLAVE_NOT_FINAL : code;
}

static void add_link(void *context, struct slice link)
{
    struct signing_links *links = context;
    codec_write_bytes(&links->packed, link);
    links->count++;
}

enum conclave_code signing_links_of(struct kv_transaction *transaction, const uint8_t *cluster_id,
                                    struct slice note, struct signing_links *links)
{
    ASSERT(cluster_id != NULL && links != NULL);
    uint64_t number;
    buffer_clear(&links->packed);
    links->count = 0;
    TRY(find_number(transaction, cluster_id, note, &number));
    TRY(signers_path(transaction, number, add_link, links));
    return links->packed.status;
}

enum conclave_code signing_find_links(struct replica *replica, struct kv_transaction *transaction)
{
    struct signing *signing = &replica->signing;
    const struct checkpoints *checkpoints = &replica->checkpoints;
    if (signing->links_size == checkpoints->final.size) {
        return CONCLAVE_OK;
    }
    if (checkpoints->final.size > replica->tree.size) {
        /* a state that is being rebuilt may lack the set that signed the checkpoint */
        return CONCLAVE_NOT_FINAL;
    }
    enum conclave_code code = signing_links_of(
        transaction, replica->cluster_id, buffer_slice(&checkpoints->final_note), &signing->links);
    signing->links_size = code == CONCLAVE_OK ? checkpoints->final.size : 0;
    return code;
}
