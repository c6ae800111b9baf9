/* Members of the cluster, changed by commands. */
#include "sim/sim_membership.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/sim_members.h"
#include "sim/sim_progress.h"
#include "sim/sim_tokens.h"
#include "sim/sim_unpack.h"
#include "sim/sim_write.h"

#define VOTES          1
#define STANDS_BY      0
#define TOKEN_BYTES    32u
#define VOTERS_MIN     2u
#define NODE_LOST      1u /* type of an internal command */
#define VOTER_REPLACED 2u
#define LEADS          8u  /* the random choice that stands for node.lead */
#define AFTER_S        10u /* the lowest value of auto_replace_s */

void sim_membership_open(struct sim *sim)
{
    sim->membership = sim_checked(calloc(1, sizeof *sim->membership));
    for (unsigned id = 1; id <= sim->genesis_count; id++) {
        sim->membership->wanted[id] = SIM_WANTED_VOTER;
    }
}

void sim_membership_close(struct sim *sim)
{
    free(sim->membership);
}

/* --- Commands --- */

/* In runs with wired connections, the mesh knows only the nodes of genesis (sim_door.c). */
static bool may_add(const struct sim *sim)
{
    return !sim->wired && sim->node_count < SIM_NODES;
}

static const char *add(struct sim *sim, struct buffer *body)
{
    static const uint8_t token[TOKEN_BYTES] = {1};
    bool again = sim_draw(sim, 10) == 0; /* reuse an id */
    unsigned id = again ? 1 + (unsigned)sim_draw(sim, sim->node_count) : sim->node_count + 1;
    bool votes = sim_draw(sim, 4) != 0 && !sim->replacements;
    unsigned replaces =
        votes && sim_draw(sim, 3) == 0 ? 1 + (unsigned)sim_draw(sim, sim->node_count) : 0;
    if (!again) {
        sim_node_join(sim);
    }
    buffer_clear(body);
    codec_write_map(body, replaces != 0 ? 6 : 5);
    pair_number(body, "id", id);
    pair_address(body, "peer", 7100 + id);
    pair_address(body, "client", 7200 + id);
    codec_write_text(body, "token");
    codec_write_bytes(body, slice_of(token, sizeof token));
    pair(body, "role", votes ? "voter" : "standby");
    if (replaces != 0) {
        pair_number(body, "replaces", replaces);
    }
    return "node.add";
}

static const char *set_policy(struct sim *sim, struct buffer *body)
{
    static const uint64_t times_s[] = {AFTER_S, AFTER_S, AFTER_S, 0, AFTER_S - 1};
    uint64_t seconds = times_s[sim_draw(sim, sizeof times_s / sizeof times_s[0])];
    buffer_clear(body);
    codec_write_map(body, 1);
    pair_number(body, "auto_replace_s", seconds);
    return "cluster.set";
}

/* Makes a standby that may replace failed voters: a new node, or a voter that is demoted. */
static const char *make_spare(struct sim *sim, struct buffer *body)
{
    if (may_add(sim)) {
        return add(sim, body);
    }
    buffer_clear(body);
    codec_write_map(body, 3);
    pair_number(body, "id", 1 + sim_draw(sim, sim->node_count));
    pair(body, "role", "standby");
    codec_write_text(body, "spare");
    codec_write_bool(body, true);
    return "node.update";
}

bool sim_membership_cannot_replace(const struct sim *sim)
{
    const struct sim_membership *membership = sim->membership;
    bool has_spare = false;
    for (unsigned id = 1; id <= SIM_NODES; id++) {
        has_spare |= membership->wanted[id] == SIM_WANTED_STANDBY && !membership->held_back[id];
    }
    return membership->auto_replace_s == 0 || !has_spare;
}

const char *sim_membership_command(struct sim *sim, struct buffer *body)
{
    sim->membership_changed = true;
    const char *invite = sim->tokens != NULL ? sim_tokens_command_of_chair(sim, body) : NULL;
    if (invite != NULL) {
        return invite;
    }
    if (sim->replacements && (sim->membership->auto_replace_s == 0 || sim_draw(sim, 12) == 0)) {
        return set_policy(sim, body);
    }
    if (sim->replacements && sim_draw(sim, 3) != 0) {
        return make_spare(sim, body);
    }
    /* In runs with tokens the chair only chooses leaders. */
    uint64_t choice = sim->tokens != NULL ? LEADS : sim_draw(sim, 10);
    if (choice < 3 && may_add(sim)) {
        return add(sim, body);
    }
    bool removes = choice == 9;
    bool leads = choice == LEADS;
    bool spares = sim->replacements && sim_draw(sim, 2) == 0;
    uint64_t id = 1 + sim_draw(sim, sim->node_count + 1);
    buffer_clear(body);
    codec_write_map(body, removes || leads ? 1 : spares ? 3 : 2);
    pair_number(body, "id", id);
    if (removes || leads) {
        return removes ? "node.remove" : "node.lead";
    }
    pair(body, "role", sim_draw(sim, 2) == 0 ? "standby" : "voter");
    if (spares) {
        codec_write_text(body, "spare");
        codec_write_bool(body, sim_draw(sim, 4) != 0);
    }
    return "node.update";
}

/* --- Decisions --- */

static unsigned count_of(const struct sim_membership *membership, bool voters_only)
{
    unsigned count = 0;
    for (unsigned id = 1; id <= SIM_NODES; id++) {
        count += membership->wanted[id] == SIM_WANTED_VOTER ||
                 (membership->wanted[id] == SIM_WANTED_STANDBY && !voters_only);
    }
    return count;
}

static bool present(const struct sim_membership *membership, uint64_t id)
{
    return id <= SIM_NODES && (membership->wanted[id] == SIM_WANTED_VOTER ||
                               membership->wanted[id] == SIM_WANTED_STANDBY);
}

static void want(struct sim_membership *membership, uint64_t id, enum sim_wanted role)
{
    membership->wanted[id] = role;
    membership->commanded[id] = true;
    membership->held_back[id] = false;
}

static const char *decide_add(struct sim *sim, const msgpack_object *body)
{
    struct sim_membership *membership = sim->membership;
    uint64_t id = unpack_u64(unpack_get(body, "id"), 0);
    uint64_t replaces = unpack_u64(unpack_get(body, "replaces"), 0);
    ASSERT(id >= 1 && id <= SIM_NODES);
    if (membership->wanted[id] != SIM_WANTED_NONE) {
        return "duplicate_id";
    }
    if (count_of(membership, false) >= LIMIT_NODES) {
        return "limit_reached";
    }
    if (replaces != 0 && !present(membership, replaces)) {
        return "unknown_node";
    }
    if (replaces != 0 && membership->wanted[replaces] == SIM_WANTED_VOTER &&
        count_of(membership, true) == 1) {
        return "last_voter";
    }
    want(membership, id,
         unpack_is(unpack_get(body, "role"), "voter") ? SIM_WANTED_VOTER : SIM_WANTED_STANDBY);
    sim_count(sim, SIM_node_added);
    if (replaces != 0) {
        want(membership, replaces, SIM_WANTED_REMOVED);
        sim_count(sim, SIM_node_replaced);
    }
    return "ok";
}

void sim_membership_join(struct sim *sim, unsigned node, unsigned replaces)
{
    want(sim->membership, node, SIM_WANTED_VOTER);
    if (replaces != 0) {
        want(sim->membership, replaces, SIM_WANTED_REMOVED);
    }
}

static const char *set(struct sim *sim, const msgpack_object *body)
{
    uint64_t seconds = unpack_u64(unpack_get(body, "auto_replace_s"), 0);
    if (seconds != 0 && seconds < AFTER_S) {
        return "bad_value";
    }
    sim->membership->auto_replace_s = seconds;
    sim_count(sim, SIM_replacement_policy);
    return "ok";
}

const char *sim_membership_decide(struct sim *sim, const msgpack_object *kind,
                                  const msgpack_object *body)
{
    struct sim_membership *membership = sim->membership;
    if (unpack_is(kind, "cluster.set")) {
        return set(sim, body);
    }
    if (unpack_is(kind, "node.add")) {
        return decide_add(sim, body);
    }
    bool removes = unpack_is(kind, "node.remove");
    bool votes = unpack_is(unpack_get(body, "role"), "voter");
    bool spare = unpack_true(unpack_get(body, "spare"));
    uint64_t id = unpack_u64(unpack_get(body, "id"), 0);
    if (votes && spare) {
        return "bad_value";
    }
    if (!present(membership, id)) {
        return "unknown_node";
    }
    if (unpack_is(kind, "node.lead")) {
        bool may = membership->wanted[id] == SIM_WANTED_VOTER;
        membership->commanded[id] = membership->commanded[id] || may;
        SOMETIMES(sim, may, node_to_lead);
        return may ? "ok" : "bad_value";
    }
    unsigned least = removes && unpack_true(unpack_get(body, "force")) ? 1 : VOTERS_MIN;
    if (!votes && membership->wanted[id] == SIM_WANTED_VOTER &&
        count_of(membership, true) <= least) {
        return "last_voter";
    }
    want(membership, id,
         removes ? SIM_WANTED_REMOVED
         : votes ? SIM_WANTED_VOTER
                 : SIM_WANTED_STANDBY);
    membership->held_back[id] = !removes && !votes && !spare;
    sim_count(sim, removes ? SIM_node_removed : SIM_node_changed);
    return "ok";
}

static void replace_voter(struct sim *sim, const msgpack_object *internal_command)
{
    struct sim_membership *membership = sim->membership;
    uint64_t voter = unpack_u64(unpack_item(internal_command, 1), 0);
    uint64_t standby = unpack_u64(unpack_item(internal_command, 2), 0);
    if (voter > SIM_NODES || standby > SIM_NODES || membership->auto_replace_s == 0 ||
        membership->wanted[voter] != SIM_WANTED_VOTER ||
        membership->wanted[standby] != SIM_WANTED_STANDBY || membership->held_back[standby]) {
        sim_count(sim, SIM_seat_not_taken);
        return;
    }
    /* The leader's clock may be half as fast again, and its last contact may be a while ago. */
    if (membership->taken_ms[voter] != 0 &&
        sim->now_ms < membership->taken_ms[voter] + AFTER_S * 1000 / 3) {
        sim_break(sim, "node %" PRIu64 " loses the seat that it took %" PRIu64 " ms ago", voter,
                  sim->now_ms - membership->taken_ms[voter]);
    }
    if (sim_progress_standstill_ms(sim, (unsigned)voter) < AFTER_S * 1000 / 2) {
        sim_break(sim, "node %" PRIu64 " is replaced, but was never silent for long", voter);
    }
    SOMETIMES(sim, membership->taken_ms[voter] != 0, seat_taken_again);
    SOMETIMES(sim, sim->nodes[voter].up, seat_taken_of_one_up);
    sim_count(sim, SIM_seat_taken);
    sim_say(sim, "node %" PRIu64 " takes the seat of node %" PRIu64, standby, voter);
    want(membership, voter, SIM_WANTED_STANDBY);
    want(membership, standby, SIM_WANTED_VOTER);
    membership->taken_ms[standby] = sim->now_ms;
    sim->membership_changed = true;
}

void sim_membership_internal_command(struct sim *sim, struct slice bytes)
{
    msgpack_unpacked internal_command;
    msgpack_unpacked_init(&internal_command);
    ASSERT(msgpack_unpack_next(&internal_command, (const char *)bytes.data, bytes.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    uint64_t kind = unpack_u64(unpack_item(&internal_command.data, 0), 0);
    uint64_t id = unpack_u64(unpack_item(&internal_command.data, 1), 0);
    if (kind == VOTER_REPLACED) {
        replace_voter(sim, &internal_command.data);
    } else if (kind == NODE_LOST && present(sim->membership, id)) {
        sim->membership->commanded[id] = true; /* the leader removes the node and adds it again */
    }
    msgpack_unpacked_destroy(&internal_command);
}

/* --- Results --- */

bool sim_is_member(const struct sim *sim, unsigned node)
{
    int role = sim_members_role(sim, node);
    return !sim->by_command || (!sim->nodes[node].absent && (role == VOTES || role == STANDS_BY));
}

bool sim_membership_wanted(const struct sim *sim, unsigned node)
{
    return present(sim->membership, node);
}

bool sim_membership_settled(const struct sim *sim)
{
    const struct sim_membership *membership = sim->membership;
    for (unsigned id = 1; id <= sim->node_count; id++) {
        int role = sim_members_role(sim, id);
        bool is = membership->wanted[id] == SIM_WANTED_VOTER     ? role == VOTES
                  : membership->wanted[id] == SIM_WANTED_STANDBY ? role == STANDS_BY
                                                                 : role < 0;
        bool never_starts = sim->nodes[id].absent && membership->wanted[id] == SIM_WANTED_VOTER;
        if (membership->commanded[id] && !is && !never_starts) {
            return false;
        }
    }
    return true;
}
