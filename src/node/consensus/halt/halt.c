/* See halt.h. */
#include "node/consensus/halt/halt.h"

#include <stdio.h>

#include "common/base/logger.h"
#include "node/consensus/apply.h"
#include "node/consensus/checkpoint/checkpoint_saved.h"
#include "node/consensus/halt/lookahead.h"
#include "node/consensus/membership/membership.h"
#include "node/consensus/propose/upgrade.h"

/* Returns how long a halt report stays valid, and how long a leader in the minority waits before it
 * transfers leadership. */
static uint64_t grace_period_ms(const struct replica *replica)
{
    return 2u * (uint64_t)replica->config.election_ms;
}

enum conclave_code halt_open(struct replica *replica, struct kv_transaction *transaction)
{
    struct halt *halt = &replica->halt;
    halt->scanned_index = replica->state.applied_index;
    TRY(checkpoint_load_promise(replica));
    TRY(amended_last(transaction, &halt->amended_index, &halt->warrant_index));
    if (halt->amended_index == 0) {
        return CONCLAVE_OK;
    }
    /* The node may have stopped before it withdrew a signed root that covers the unamended
     * entry. */
    struct tree_entry amended;
    enum conclave_code rv = tree_entry_of_index(transaction, halt->amended_index, &amended);
    if (rv == CONCLAVE_OK) {
        checkpoint_amending(replica, amended.first);
    }
    return rv == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : rv;
}

/* --- Reports --- */

static void send_reports(struct replica *replica)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    struct halt *halt = &replica->halt;
    const struct message_halted report = {.entry = halt->at.place.entry,
                                          .scanned_index = halt->scanned_index};
    halt->report_ms = replica->now_ms + replica->config.election_ms / 3u;
    for (unsigned i = 0; i < configuration->n; i++) {
        uint64_t node_id = configuration->servers[i].id;
        if (node_id != replica->config.node_id && upgrade_runs(replica, node_id) != 0) {
            message_write_halted(&replica->message, &report);
            replica_send(replica, node_id);
        }
    }
}

void halt_reported(struct replica *replica, uint64_t node_id, const struct message_halted *halted)
{
    struct halt *halt = &replica->halt;
    struct halt_report *place = &halt->reports[0];
    for (size_t i = 0; i < LIMIT_NODES && place->node_id != node_id; i++) {
        struct halt_report *report = &halt->reports[i];
        place = report->node_id == node_id || report->until_ms < place->until_ms ? report : place;
    }
    halt->reported_ms = replica->now_ms + grace_period_ms(replica);
    *place =
        (struct halt_report){.node_id = node_id, .halted = *halted, .until_ms = halt->reported_ms};
}

/* Returns the entry at which a node is halted, or 0. */
static uint64_t halted_at(const struct replica *replica, uint64_t node_id)
{
    const struct halt *halt = &replica->halt;
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        const struct halt_report *report = &halt->reports[i];
        /* A node that has not found the newest warrant yet does not count: it is about to
         * resume. */
        if (report->node_id == node_id && replica->now_ms < report->until_ms &&
            report->halted.scanned_index >= halt->warrant_index) {
            return report->halted.entry;
        }
    }
    return node_id == replica->config.node_id ? halt->at.place.entry : 0;
}

/* The reachable voters, and the entries at which they are halted. */
struct sides {
    unsigned count;
    unsigned majority; /* of all voters */
    uint64_t node_ids[LIMIT_NODES];
    uint64_t entries[LIMIT_NODES];
};

static struct sides find_sides(const struct replica *replica)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    struct sides sides = {.count = 0};
    unsigned voters = 0;
    for (unsigned i = 0; i < configuration->n && sides.count < LIMIT_NODES; i++) {
        uint64_t node_id = configuration->servers[i].id;
        bool votes = configuration->servers[i].role == RAFT_VOTER;
        voters += votes;
        if (votes && (node_id == replica->config.node_id ||
                      contact_within(replica, node_id, grace_period_ms(replica)))) {
            sides.node_ids[sides.count] = node_id;
            sides.entries[sides.count++] = halted_at(replica, node_id);
        }
    }
    sides.majority = voters / 2 + 1;
    return sides;
}

static unsigned count_at(const struct sides *sides, uint64_t entry)
{
    unsigned count = 0;
    for (unsigned i = 0; i < sides->count; i++) {
        count += sides->entries[i] == entry;
    }
    return count;
}

bool halt_is_shared(const struct replica *replica)
{
    const struct sides sides = find_sides(replica);
    ASSERT(replica->halt.at.place.entry != 0);
    return count_at(&sides, replica->halt.at.place.entry) >= sides.majority;
}

enum conclave_code halt_refusal(const struct replica *replica)
{
    bool halted = replica->halt.at.place.entry != 0;
    if (!halted && replica->now_ms >= replica->halt.reported_ms) {
        return CONCLAVE_OK;
    }
    const struct sides sides = find_sides(replica);
    if (sides.count - count_at(&sides, 0) < sides.majority) {
        return halted ? CONCLAVE_NO_LEADER : CONCLAVE_OK;
    }
    return lookahead_expects(replica) ? CONCLAVE_NO_LEADER : CONCLAVE_HALTED;
}

/* Returns a random voter of the majority if this node is not on the majority's side: this node is
 * halted and the majority is not, or the majority is halted at an entry at which this node is not.
 * Otherwise returns 0. */
static uint64_t find_other_side(const struct replica *replica)
{
    const struct sides sides = find_sides(replica);
    uint64_t first = random_next(replica->config.random) % LIMIT_NODES;
    for (unsigned i = 0; i < sides.count; i++) {
        uint64_t at = (first + i) % sides.count;
        if (sides.entries[at] != replica->halt.at.place.entry &&
            count_at(&sides, sides.entries[at]) >= sides.majority) {
            return sides.node_ids[at];
        }
    }
    return 0;
}

/* Transfers leadership to the majority's side. If the majority is not halted, a halted leader would
 * hold it up. If the majority is halted, a leader that has applied the entry could not check a
 * warrant, because that needs the state before the entry. */
static void follow_majority(struct replica *replica)
{
    struct halt *halt = &replica->halt;
    uint64_t node_id = replica_can_propose(replica) ? find_other_side(replica) : 0;
    if (node_id == 0 || halt->minority_ms == 0) {
        halt->minority_ms = node_id == 0 ? 0 : replica->now_ms;
    } else if (replica->now_ms >= halt->minority_ms + grace_period_ms(replica)) {
        LOG_WARN("this node and the majority are not halted alike: transferring leadership",
                 FIELD_U64("peer", node_id),
                 FIELD_U64("peer_halted_at", halted_at(replica, node_id)));
        halt->minority_ms = 0;
        membership_transfer(replica, node_id);
    }
}

/* --- Halting and resuming --- */

static void halt_at(struct replica *replica, const struct replica_place *place, const char *cause)
{
    struct halt *halt = &replica->halt;
    char part[PART_TEXT_BYTES];
    ASSERT(halt->at.place.entry == 0 && place->entry == replica->state.applied_index + 1);
    halt->at.place = *place;
    (void)snprintf(halt->at.cause, sizeof halt->at.cause, "%s", cause);
    halt->report_ms = 0;
    LOG_ERROR("this node cannot apply an entry, and is halted: see conclave cluster set-aside",
              FIELD_U64("entry", place->entry), FIELD_TEXT("part", part_text(place->part, part)),
              FIELD_TEXT("cause", cause));
}

void halt_cause(char cause[REPLICA_CAUSE_BYTES], enum conclave_code code,
                const struct guard_failure *assertion)
{
    if (assertion->file != NULL) {
        (void)snprintf(cause, REPLICA_CAUSE_BYTES, "assertion at %s:%d", assertion->file,
                       assertion->line);
    } else {
        (void)snprintf(cause, REPLICA_CAUSE_BYTES, "error %s", conclave_code_name(code));
    }
}

void halt_failed(struct replica *replica, const struct replica_place *place,
                 enum conclave_code code, const struct guard_failure *assertion)
{
    ASSERT(place->entry > replica->state.applied_index);
    if (replica->halt.suspect_index != place->entry) {
        replica->halt.suspect_index = place->entry;
        return;
    }
    char cause[REPLICA_CAUSE_BYTES];
    halt_cause(cause, code, assertion);
    halt_at(replica, place, cause);
}

void halt_resume(struct replica *replica)
{
    struct halt *halt = &replica->halt;
    halt->suspect_index = 0;
    if (halt->at.place.entry != 0) {
        LOG_INFO("this node tries the entry again", FIELD_U64("entry", halt->at.place.entry));
        halt->at = (struct replica_halt){0};
        replica->work_pending = true;
        send_reports(replica);
    }
}

/* Limits `last_index` so that the entry `index` begins a transaction. Returns true if it is the
 * next entry. */
static bool stop_before(const struct replica *replica, uint64_t index, uint64_t *last_index)
{
    uint64_t next_index = replica->state.applied_index + 1;
    if (index > next_index && index <= *last_index) {
        *last_index = index - 1;
    }
    return index == next_index;
}

uint64_t halt_limit(struct replica *replica, uint64_t last_index)
{
    struct halt *halt = &replica->halt;
    const struct checkpoint_promise *promise = &replica->checkpoints.promise;
    const struct replica_place *crashed = &replica->config.crashed.place;
    if (halt->at.place.entry == 0 && stop_before(replica, promise->entry, &last_index)) {
        if (lookahead_has_valid(replica, promise->entry, promise->part)) {
            checkpoint_end_promise(replica);
        } else {
            const struct replica_place place = {.entry = promise->entry, .part = promise->part};
            halt_at(replica, &place, "it has agreed to set this aside");
        }
    }
    if (halt->at.place.entry == 0 && stop_before(replica, crashed->entry, &last_index) &&
        warrants_last_for(&halt->warrants, crashed->entry) <= crashed->warrant_index) {
        halt_at(replica, crashed, "the process crashed");
    }
    if (stop_before(replica, halt->suspect_index, &last_index) &&
        last_index > halt->suspect_index) {
        last_index = halt->suspect_index;
    }
    return halt->at.place.entry != 0 ? replica->state.applied_index : last_index;
}

/* --- Rebuilding --- */

static enum conclave_code empty_store(struct replica *replica)
{
    struct kv_transaction *transaction;
    TRY(kv_clear(replica->config.kv));
    TRY(kv_begin(replica->config.kv, false, &transaction));
    enum conclave_code rv = apply_refresh(replica, transaction);
    kv_abort(transaction);
    return rv;
}

void halt_rebuild(struct replica *replica, uint64_t index)
{
    struct halt *halt = &replica->halt;
    enum conclave_code rv = empty_store(replica);
    if (rv != CONCLAVE_OK) {
        replica_fail(replica, rv, "cannot empty the state in order to rebuild it");
        return;
    }
    replica->state = (struct state){0};
    replica->tree = (struct merkle_tree){0};
    /* A leader must not act on the state until the rebuild has reached the present commit index. */
    if (replica->ready_index < replica->commit_index) {
        replica->ready_index = replica->commit_index;
    }
    replica->signing.links_size = 0;
    replica->signatures.ahead.index = 0;
    replica->signatures.checked.next_index = 0; /* next_index and next_size describe the old tree */
    replica->signatures.checked.next_size = 0;
    checkpoint_forget_tree(replica);
    warrants_close(&halt->warrants);
    halt->scanned_index = 0;
    halt->amended_index = 0;
    halt->quiet_index = index;
    replica->work_pending = true;
    halt_resume(replica);
}

/* Reacts to a final checkpoint beyond this node's tree: a majority has applied the entry. It may be
 * the amended entry, so this waits if a warrant is about to be found. */
static void follow_checkpoint(struct replica *replica)
{
    struct halt *halt = &replica->halt;
    uint64_t entry = halt->at.place.entry;
    bool promised = replica->checkpoints.promise.entry == entry;
    if ((!promised && halt->rebuilt_index == entry) || lookahead_expects(replica)) {
        return;
    }
    if (promised) {
        checkpoint_end_promise(replica);
        halt_resume(replica);
        return;
    }
    LOG_WARN("a majority has applied the entry: rebuilding the state, which may be damaged",
             FIELD_U64("entry", entry));
    halt->rebuilt_index = entry;
    if (!replica->config.crashed.again) { /* otherwise the node would crash after every start */
        replica->config.crashed.place.entry = 0;
    }
    halt_rebuild(replica, entry);
}

void halt_run(struct replica *replica)
{
    struct halt *halt = &replica->halt;
    if (halt->at.place.entry == 0 && replica->now_ms >= halt->reported_ms) {
        halt->minority_ms = 0;
        return;
    }
    follow_majority(replica);
    if (halt->at.place.entry != 0 && replica->now_ms >= halt->report_ms) {
        send_reports(replica);
    }
    if (halt->at.place.entry != 0 && checkpoint_final_is_ahead(replica)) {
        follow_checkpoint(replica);
    }
}
