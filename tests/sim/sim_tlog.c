/* Keys, signatures, and checks of the transparency log. */
#include "sim/sim_tlog.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/sim_check.h"
#include "sim/sim_disk.h"
#include "sim/sim_host.h"
#include "sim/sim_leaves.h"
#include "sim/sim_membership.h"
#include "sim/sim_queue.h"
#include "sim/sim_signatures.h"
#include "sim/sim_unpack.h"

#define ROOT_BYTES  SIM_ROOT_BYTES
#define KEPT_FAULTS 300u /* the highest rate of failed writes, of 10,000 */

#define SIGNERS_INTERNAL_TYPE 4u

/* What is known about a tree of a given size. */
struct known_root {
    bool seen;
    uint8_t root[ROOT_BYTES];
    unsigned cosigners; /* as bits: 1 << id */
};

struct claim {
    uint64_t size;
    uint8_t root[ROOT_BYTES];
};

struct signing_node {
    struct auth_key key;
    struct replica_signer signer;
    uint8_t *kept; /* the content of the file on the disk */
    size_t kept_size;
    uint8_t *keeping; /* the content that is being written, or NULL */
    size_t keeping_size;
    struct claim durable;     /* the last signature in `kept` */
    uint64_t signed_greatest; /* largest size signed in this event */
    uint64_t final_size;      /* latest final size that the node has shown since its start */
};

struct sim_tlog {
    struct known_root *roots; /* index: size */
    size_t roots_capacity;
    uint64_t *leaves; /* number of leaves up to each entry */
    size_t leaves_capacity;
    uint64_t last_index;
    unsigned keyless; /* the node that has lost its key; 0: none */
    unsigned fault;   /* rate of failed writes, of 10,000 */
    struct signing_node nodes[SIM_NODES + 1];
    unsigned *sets; /* signer sets, as bits; the last one is in force */
    size_t set_count;
};

static struct signing_node *signing(struct sim_node *node)
{
    return &node->sim->record->nodes[node->id];
}

/* --- Roots --- */

static struct known_root *root_at(struct sim_tlog *record, uint64_t size)
{
    if (size >= record->roots_capacity) {
        size_t grown = (size_t)size * 2 + 64;
        record->roots = sim_checked(realloc(record->roots, grown * sizeof *record->roots));
        memset(record->roots + record->roots_capacity, 0,
               (grown - record->roots_capacity) * sizeof *record->roots);
        record->roots_capacity = grown;
    }
    return &record->roots[size];
}

/* Notes a node's claim that the tree has this root at this size. */
static struct known_root *see_root(struct sim_node *node, uint64_t size, const uint8_t *root,
                                   const char *how)
{
    struct known_root *known = root_at(node->sim->record, size);
    if (sim_signatures_misled(node->sim, node->id)) {
        return known;
    }
    if (!known->seen) {
        known->seen = true;
        memcpy(known->root, root, ROOT_BYTES);
    } else if (memcmp(known->root, root, ROOT_BYTES) != 0) {
        sim_break(node->sim, "record: node %u %s another root of %" PRIu64 " leaves", node->id, how,
                  size);
    }
    return known;
}

/* --- Signing --- */

/* Reads the last two lines of a checkpoint's text: the size and the root. */
static bool read_text(struct slice text, struct claim *claim)
{
    char copy[512];
    size_t got = 0;
    char *end;
    if (text.size == 0 || text.size >= sizeof copy || text.data[text.size - 1] != '\n') {
        return false;
    }
    memcpy(copy, text.data, text.size - 1);
    copy[text.size - 1] = '\0';
    char *root = strrchr(copy, '\n');
    if (root == NULL) {
        return false;
    }
    *root++ = '\0';
    char *size = strrchr(copy, '\n');
    if (size == NULL) {
        return false;
    }
    claim->size = strtoull(size + 1, &end, 10);
    return *end == '\0' &&
           sodium_base642bin(claim->root, sizeof claim->root, root, strlen(root), NULL, &got, NULL,
                             sodium_base64_VARIANT_ORIGINAL) == 0 &&
           got == ROOT_BYTES;
}

static void sign(void *context, struct slice message, uint8_t signature[64])
{
    static const char cosigns[] = "cosignature/v1\n";
    static const char others[] = "conclave "; /* these signed texts are keys and signer sets */
    struct sim_node *node = context;
    struct signing_node *signer = signing(node);
    struct claim claim;
    auth_sign(&signer->key, message, signature);
    if (node->doomed) {
        /* a crashed node may sign entries that did not reach its disk, but the signature is never
         * sent */
        return;
    }
    if (message.size > sizeof others && memcmp(message.data, others, sizeof others - 1) == 0) {
        return;
    }
    if (!read_text(message, &claim) || claim.size == 0) {
        sim_break(node->sim, "record: node %u signs what is no checkpoint", node->id);
        return;
    }
    struct known_root *known = see_root(node, claim.size, claim.root, "signs");
    if (message.size > sizeof cosigns && memcmp(message.data, cosigns, sizeof cosigns - 1) == 0) {
        known->cosigners |= 1u << node->id;
    }
    signer->signed_greatest = claim.size > signer->signed_greatest ? claim.size
                                                                   : signer->signed_greatest;
    sim_count(node->sim, SIM_checkpoint_signed);
}

const struct replica_signer *sim_tlog_signer(struct sim_node *node)
{
    return node->id == node->sim->record->keyless ? NULL : &signing(node)->signer;
}

void sim_tlog_set_key(struct sim_node *node, const struct auth_key *key)
{
    struct signing_node *signer = signing(node);
    signer->key = *key;
    memcpy(signer->signer.public_key, key->public_key, sizeof signer->signer.public_key);
}

/* --- Writing the file --- */

struct slice sim_tlog_kept(const struct sim_node *node)
{
    const struct signing_node *signer = &node->sim->record->nodes[node->id];
    return slice_of(signer->kept, signer->kept_size);
}

/* Reads the last signature from the kept bytes: [1, payload, digest] with [cluster, size, root,
 * ...]. */
static bool read_kept(struct slice bytes, struct claim *claim)
{
    msgpack_unpacked outer;
    msgpack_unpacked inner;
    msgpack_unpacked_init(&outer);
    msgpack_unpacked_init(&inner);
    bool read = msgpack_unpack_next(&outer, (const char *)bytes.data, bytes.size, NULL) ==
                MSGPACK_UNPACK_SUCCESS;
    struct slice payload = unpack_bytes(read ? unpack_item(&outer.data, 1) : NULL);
    read = read && msgpack_unpack_next(&inner, (const char *)payload.data, payload.size, NULL) ==
                       MSGPACK_UNPACK_SUCCESS;
    struct slice root = unpack_bytes(read ? unpack_item(&inner.data, 2) : NULL);
    read = read && root.size == ROOT_BYTES;
    if (read) {
        claim->size = unpack_u64(unpack_item(&inner.data, 1), 0);
        memcpy(claim->root, root.data, ROOT_BYTES);
    }
    msgpack_unpacked_destroy(&inner);
    msgpack_unpacked_destroy(&outer);
    return read;
}

void sim_tlog_keep(struct sim_node *node, struct slice bytes)
{
    struct sim *sim = node->sim;
    struct signing_node *signer = signing(node);
    if (sim_doom(node, SIM_crash_before_keep)) {
        return;
    }
    if (signer->keeping != NULL) {
        sim_break(sim, "node %u keeps while another keeping is under way", node->id);
        return;
    }
    signer->keeping = sim_checked(malloc(bytes.size));
    signer->keeping_size = bytes.size;
    memcpy(signer->keeping, bytes.data, bytes.size);
    uint64_t takes_ms = sim_random_between(&sim->network_random, 1, 5) * (node->slow ? 100u : 1u);
    sim_queue_push(sim, (struct sim_event){.time_ms = sim->now_ms + takes_ms,
                                           .type = SIM_KEPT,
                                           .to = node->id,
                                           .life = node->life});
    (void)sim_doom(node, SIM_crash_after_keep);
}

/* Ends a write. The file is written under another name and renamed, so that it has either the new
 * content or the old one. */
static void end_keeping(struct sim_node *node, bool done)
{
    struct signing_node *signer = signing(node);
    if (!done) {
        free(signer->keeping);
    } else {
        free(signer->kept);
        signer->kept = signer->keeping;
        signer->kept_size = signer->keeping_size;
        if (!read_kept(slice_of(signer->kept, signer->kept_size), &signer->durable)) {
            sim_break(node->sim, "record: what node %u keeps cannot be read", node->id);
        }
    }
    signer->keeping = NULL;
}

enum conclave_code sim_tlog_finish(struct sim_node *node)
{
    struct sim *sim = node->sim;
    enum conclave_code rv = CONCLAVE_OK;
    if (sim_disk_is_full(node->disk)) {
        rv = CONCLAVE_DISK_FULL;
    } else if (!sim->faults_over && sim_random_happens(&sim->network_random, sim->record->fault)) {
        rv = CONCLAVE_IO;
    }
    if (rv != CONCLAVE_OK) {
        sim_count(sim, SIM_keep_error);
        sim_say(sim, "node %u cannot keep what it signed: %s", node->id, conclave_code_name(rv));
    }
    /* After a failed sync, the file may have either content. */
    end_keeping(node, rv == CONCLAVE_OK ||
                          (rv == CONCLAVE_IO && sim_random_below(&sim->network_random, 2) == 0));
    return rv;
}

void sim_tlog_interrupt(struct sim_node *node)
{
    if (signing(node)->keeping != NULL) {
        sim_count(node->sim, SIM_keep_interrupted);
        end_keeping(node, sim_random_below(&node->sim->network_random, 2) == 0);
    }
}

void sim_tlog_forget(struct sim_node *node)
{
    struct signing_node *signer = signing(node);
    ASSERT(!node->up && signer->keeping == NULL);
    free(signer->kept);
    signer->kept = NULL;
    signer->kept_size = 0;
    signer->durable = (struct claim){0};
}

/* --- Messages --- */

/* Checks a message [1, 13 (asked) or 14 (cosigned), size, root, time, signature]. */
static void check_durable(struct sim_node *node, const msgpack_object *message)
{
    const struct claim *durable = &signing(node)->durable;
    uint64_t size = unpack_u64(unpack_item(message, 2), 0);
    struct slice root = unpack_bytes(unpack_item(message, 3));
    if (unpack_bytes(unpack_item(message, 5)).size == 0) {
        /* After a forgery one of the two may have a false root. see_root checks the honest one. */
        if (!sim_signatures_any_misled(node->sim)) {
            sim_break(node->sim,
                      "record: node %u has another root of %" PRIu64 " leaves than the leader",
                      node->id, size);
        }
    } else if (size > durable->size ||
               (size == durable->size && !slice_equal(root, slice_of(durable->root, ROOT_BYTES)))) {
        sim_break(node->sim,
                  "record: node %u sends a signature of %" PRIu64
                  " leaves that it has not kept: %" PRIu64,
                  node->id, size, durable->size);
    }
}

void sim_tlog_sent(struct sim_node *node, struct slice message)
{
    if (message.size < 4 || message.data[1] != 1 ||
        (message.data[2] != 13 && message.data[2] != 14)) {
        return;
    }
    msgpack_unpacked unpacked;
    msgpack_unpacked_init(&unpacked);
    if (msgpack_unpack_next(&unpacked, (const char *)message.data, message.size, NULL) ==
        MSGPACK_UNPACK_SUCCESS) {
        check_durable(node, &unpacked.data);
    }
    msgpack_unpacked_destroy(&unpacked);
}

/* --- Committed entries --- */

/* --- Signer sets --- */

static bool has_majority(unsigned set, unsigned nodes)
{
    return __builtin_popcount(set & nodes) * 2 > __builtin_popcount(set);
}

static void add_set(struct sim_tlog *record, unsigned set)
{
    record->sets =
        sim_checked(realloc(record->sets, (record->set_count + 1) * sizeof *record->sets));
    record->sets[record->set_count++] = set;
}

/* Returns the nodes named by the first elements of a list, as bits. */
static unsigned nodes_of(const msgpack_object *list)
{
    unsigned nodes = 0;
    for (uint32_t i = 0; i < unpack_size(list); i++) {
        nodes |= 1u << unpack_u64(unpack_item(unpack_item(list, i), 0), 0);
    }
    return nodes;
}

/* Checks only the form, because running nodes verify the signatures. */
void sim_tlog_internal_command(struct sim *sim, struct slice bytes)
{
    struct sim_tlog *record = sim->record;
    msgpack_unpacked internal_command;
    msgpack_unpacked_init(&internal_command);
    ASSERT(msgpack_unpack_next(&internal_command, (const char *)bytes.data, bytes.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    const msgpack_object *set = unpack_item(&internal_command.data, 1);
    if (unpack_u64(unpack_item(&internal_command.data, 0), 0) == SIGNERS_INTERNAL_TYPE &&
        unpack_u64(unpack_item(set, 0), 0) == record->set_count) {
        unsigned in_force = record->sets[record->set_count - 1];
        unsigned by = nodes_of(unpack_item(&internal_command.data, 2));
        if ((by & ~in_force) != 0 || !has_majority(in_force, by)) {
            sim_break(sim, "record: signer set %zu is endorsed by others", record->set_count);
        }
        add_set(record, nodes_of(unpack_item(set, 1)));
        sim_say(sim, "signer set %zu is in force", record->set_count - 1);
    }
    msgpack_unpacked_destroy(&internal_command);
}

unsigned sim_tlog_signers(const struct sim *sim)
{
    return sim->record->sets[sim->record->set_count - 1];
}

bool sim_tlog_signs_alone(const struct sim *sim, unsigned node)
{
    return has_majority(sim_tlog_signers(sim), 1u << node);
}

/* Returns true if the cosigners are a majority of a signer set that is or was in force. */
static bool is_majority(const struct sim_tlog *record, unsigned cosigners)
{
    for (size_t i = 0; i < record->set_count; i++) {
        if (has_majority(record->sets[i], cosigners)) {
            return true;
        }
    }
    return false;
}

void sim_tlog_entry(struct sim *sim, uint64_t index, unsigned leads, uint32_t commands)
{
    struct sim_tlog *record = sim->record;
    ASSERT(index == record->last_index + 1);
    if (index >= record->leaves_capacity) {
        record->leaves_capacity = (size_t)index * 2 + 64;
        record->leaves =
            sim_checked(realloc(record->leaves, record->leaves_capacity * sizeof *record->leaves));
        record->leaves[0] = 0;
    }
    record->leaves[index] = record->leaves[index - 1] + leads + commands;
    record->last_index = index;
}

static uint64_t committed(const struct sim *sim)
{
    const struct sim_tlog *record = sim->record;
    return record->last_index == 0 ? 0 : record->leaves[record->last_index];
}

static void check_final(struct sim_node *node, uint64_t size)
{
    struct sim *sim = node->sim;
    struct signing_node *signer = signing(node);
    if (size == signer->final_size) {
        return;
    }
    const struct known_root *known = root_at(sim->record, size);
    if (size < signer->final_size) {
        sim_break(sim, "record: the final checkpoint of node %u shrinks to %" PRIu64 " leaves",
                  node->id, size);
    } else if (size > committed(sim)) {
        sim_break(sim, "record: %" PRIu64 " leaves are final at node %u, %" PRIu64 " are committed",
                  size, node->id, committed(sim));
    } else if (!is_majority(sim->record, known->cosigners)) {
        sim_break(sim, "record: %" PRIu64 " leaves are final at node %u, cosigned by %u", size,
                  node->id, (unsigned)__builtin_popcount(known->cosigners));
    }
    signer->final_size = size;
    sim_count(sim, SIM_checkpoint_final);
    sim_say(sim, "%" PRIu64 " leaves are final at node %u", size, node->id);
}

void sim_tlog_started(struct sim_node *node)
{
    signing(node)->final_size = 0;
    signing(node)->signed_greatest = 0;
}

void sim_tlog_check(struct sim_node *node, const struct replica_status *status)
{
    struct sim *sim = node->sim;
    struct sim_tlog *record = sim->record;
    struct signing_node *signer = signing(node);
    if (status->halt.place.entry != 0 || status->failed_queries > 0) {
        sim_break(sim, "node %u has met a bug in %s %s", node->id,
                  status->failed_queries > 0 ? "a query" : "an entry:", status->halt.cause);
        return;
    }
    if (status->diverged_size != 0 && !sim_signatures_misled(sim, node->id)) {
        sim_break(sim, "record: node %u finds its record to be another, of %" PRIu64 " leaves",
                  node->id, status->diverged_size);
        return;
    }
    if (status->applied_index <= record->last_index && status->applied_index > 0 &&
        status->tlog_size != record->leaves[status->applied_index]) {
        sim_break(sim,
                  "record: node %u has %" PRIu64 " leaves at %" PRIu64 ": the log has %" PRIu64,
                  node->id, status->tlog_size, status->applied_index,
                  record->leaves[status->applied_index]);
        return;
    }
    if (status->tlog_size > 0) {
        (void)see_root(node, status->tlog_size, status->tlog_root, "has");
    }
    if (signer->signed_greatest > committed(sim)) {
        sim_break(sim, "record: node %u signs %" PRIu64 " leaves, %" PRIu64 " are committed",
                  node->id, signer->signed_greatest, committed(sim));
    }
    signer->signed_greatest = 0;
    check_final(node, status->final_size);
}

/* --- The end of a run --- */

bool sim_tlog_final(struct sim *sim)
{
    unsigned members = 0;
    bool final = true;
    for (unsigned id = 1; id <= sim->node_count; id++) {
        struct replica_status status;
        if (!sim_is_member(sim, id)) {
            continue;
        }
        members |= 1u << id;
        if (sim->nodes[id].up) {
            replica_status(sim->nodes[id].replica, &status);
            final = final && status.final_size == committed(sim);
        } else {
            final = false;
        }
    }
    unsigned signers = sim_tlog_signers(sim);
    /* No officer removes signers in runs with tokens, so a majority of them must remain. */
    bool possible = has_majority(signers, members) || sim->options.tokens;
    SOMETIMES(sim, possible && final && (signers >> sim_leader(sim) & 1) == 0, leader_is_no_signer);
    SOMETIMES(sim, final && sim->record->keyless != 0 && sim->record->keyless == sim_leader(sim),
              leader_without_key);
    return final || !possible;
}

void sim_tlog_check_end(struct sim *sim)
{
    unsigned node = 1 + (unsigned)sim_random_below(&sim->network_random, sim->node_count);
    while (!sim_is_member(sim, node)) {
        node = 1 + node % sim->node_count;
    }
    uint8_t root[ROOT_BYTES];
    if (sim_leaves_check(sim, node, committed(sim), root)) {
        (void)see_root(&sim->nodes[node], committed(sim), root, "has leaves that give");
        SOMETIMES(sim, sim->broken[0] == 0, leaves_checked);
    }
}

/* --- Opening and closing --- */

void sim_tlog_open(struct sim *sim)
{
    sim->record = sim_checked(calloc(1, sizeof *sim->record));
    add_set(sim->record, ((1u << sim->genesis_count) - 1) << 1);
    sim->record->fault = sim_random_rate(&sim->fault_random, KEPT_FAULTS);
    /* Without commands the signers never change, so the others stay a majority. */
    if (!sim->by_command && sim->node_count >= 3 && sim_random_below(&sim->fault_random, 3) == 0) {
        sim->record->keyless = 1 + (unsigned)sim_random_below(&sim->fault_random, sim->node_count);
        sim_count(sim, SIM_key_lost);
    }
    for (unsigned id = 1; id <= SIM_NODES; id++) {
        struct signing_node *signer = &sim->record->nodes[id];
        actor_node_key(&signer->key, id);
        signer->signer = (struct replica_signer){.context = &sim->nodes[id], .sign = sign};
        memcpy(signer->signer.public_key, signer->key.public_key, sizeof signer->signer.public_key);
    }
}

void sim_tlog_close(struct sim *sim)
{
    for (unsigned id = 1; id <= sim->node_count; id++) {
        free(sim->record->nodes[id].kept);
        free(sim->record->nodes[id].keeping);
    }
    free(sim->record->roots);
    free(sim->record->leaves);
    free(sim->record->sets);
    free(sim->record);
}
