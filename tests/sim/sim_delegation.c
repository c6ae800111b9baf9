/* An independent implementation of delegations. See sim_delegation.h. */
#include "sim/sim_delegation.h"

#include <inttypes.h>
#include <strings.h>

#include "sim/sim_hidden.h"
#include "sim/sim_policy.h"
#include "sim/sim_query.h"
#include "sim/sim_unpack.h"

struct sim_carrying sim_delegation_read(const msgpack_object *map)
{
    return (struct sim_carrying){.steps = map == NULL ? 0 : unpack_u64(unpack_get(map, "steps"), 1),
                                 .quorum = unpack_true(unpack_get(map, "quorum"))};
}

/* --- Commands --- */

/* Reads the scope from a command's body, or from an item of delegation.list. */
static struct sim_delegation read_scope(unsigned member, const msgpack_object *map)
{
    struct sim_delegation delegation = {.member = member};
    sim_model_name(delegation.poll, unpack_get(map, "poll"));
    sim_model_name(delegation.category, unpack_get(map, "category"));
    return delegation;
}

/* Returns the member's delegation with this scope, even if it has expired, or NULL. Both texts are
 * empty for all polls. */
static struct sim_delegation *find(const struct sim_model *model, unsigned member, const char *poll,
                                   const char *category)
{
    for (size_t i = 0; i < model->delegation_count; i++) {
        struct sim_delegation *delegation = &model->delegations[i];
        if (delegation->member == member && strcmp(delegation->poll, poll) == 0 &&
            strcasecmp(delegation->category, category) == 0) {
            return delegation;
        }
    }
    return NULL;
}

static void drop(struct sim_model *model, struct sim_delegation *delegation)
{
    *delegation = model->delegations[--model->delegation_count];
}

static bool holds(const struct sim_delegation *delegation, uint64_t time_ms)
{
    return delegation->until_ms == 0 || time_ms <= delegation->until_ms;
}

static bool is_open(const struct sim_poll *poll)
{
    return poll != NULL && strcmp(poll->state, "open") == 0;
}

/* Returns false if the delegation has expired or its poll is over. */
static bool is_alive(const struct sim *sim, const struct sim_delegation *delegation)
{
    return holds(delegation, sim->model->time_ms) &&
           (delegation->poll[0] == '\0' || is_open(sim_model_poll(sim, delegation->poll)));
}

void sim_delegation_end_all(struct sim_model *model, unsigned member)
{
    for (size_t i = model->delegation_count; i > 0; i--) {
        if (model->delegations[i - 1].member == member) {
            drop(model, &model->delegations[i - 1]);
        }
    }
}

/* Adds a delegation with a new scope. This removes the member's delegations that are over. */
static void add(struct sim *sim, const struct sim_delegation *delegation)
{
    struct sim_model *model = sim->model;
    for (size_t i = model->delegation_count; i > 0; i--) {
        struct sim_delegation *other = &model->delegations[i - 1];
        if (other->member == delegation->member && !is_alive(sim, other)) {
            drop(model, other);
        }
    }
    model->delegations = sim_reserve(model->delegations, &model->delegation_capacity,
                                     sizeof *model->delegations, model->delegation_count);
    model->delegations[model->delegation_count++] = *delegation;
}

static bool may_vote(const struct sim_poll *poll, unsigned member)
{
    const struct sim_voter *voter = sim_model_voter(poll, member);
    return voter != NULL && voter->elector;
}

static bool set(struct sim *sim, unsigned author, const msgpack_object *body)
{
    struct sim_model *model = sim->model;
    struct sim_delegation delegation = read_scope(author, body);
    const struct sim_poll *poll = sim_model_poll(sim, delegation.poll);
    delegation.to = sim_model_member(model, unpack_get(body, "to"));
    delegation.until_ms = unpack_u64(unpack_get(body, "until"), 0);
    if (delegation.poll[0] != '\0' && (!is_open(poll) || !may_vote(poll, author))) {
        return false;
    }
    if (delegation.until_ms != 0 && delegation.until_ms <= model->time_ms) {
        return false;
    }
    if (delegation.to == author ||
        (delegation.to != SIM_NOBODY &&
         (!model->members[delegation.to].active || model->members[delegation.to].key_count == 0))) {
        return false;
    }
    struct sim_delegation *earlier = find(model, author, delegation.poll, delegation.category);
    if (earlier != NULL) {
        *earlier = delegation;
    } else {
        add(sim, &delegation);
    }
    return true;
}

static bool end(struct sim_model *model, unsigned author, const msgpack_object *body)
{
    const struct sim_delegation scope = read_scope(author, body);
    struct sim_delegation *delegation = find(model, author, scope.poll, scope.category);
    if (delegation != NULL) {
        drop(model, delegation);
    }
    return delegation != NULL;
}

/* Returns true if a poll is past its deadline, and its votes have not been counted yet. */
static bool awaits_count(const struct sim_model *model)
{
    bool awaits = false;
    for (unsigned i = 0; i < model->poll_count; i++) {
        awaits = awaits ||
                 (is_open(model->polls[i]) && model->time_ms > model->polls[i]->closes_ms);
    }
    return awaits;
}

const char *sim_delegation_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                                  const msgpack_object *body)
{
    bool sets = unpack_is(kind, "delegation.set");
    if (!sets && !unpack_is(kind, "delegation.end")) {
        return NULL;
    }
    if (awaits_count(sim->model) || sim_hidden_awaits_close(sim)) {
        sim_count(sim, SIM_delegation_too_late);
        return "?";
    }
    bool accepted = sets ? set(sim, author, body) : end(sim->model, author, body);
    sim_count(sim, !accepted ? SIM_delegation_refused
                   : sets    ? SIM_delegation_set
                             : SIM_delegation_ended);
    return accepted ? "ok" : "?";
}

/* --- Closing a poll --- */

/* Returns the member's delegate in the poll by the narrowest scope, or SIM_NOBODY. */
static unsigned delegate_of(struct sim *sim, const struct sim_poll *poll, unsigned member)
{
    const struct sim_model *model = sim->model;
    uint64_t end_ms = model->time_ms < poll->closes_ms ? model->time_ms : poll->closes_ms;
    const struct sim_delegation *scopes[] = {find(model, member, poll->id, ""),
                                             find(model, member, "", poll->category),
                                             find(model, member, "", "")};
    for (size_t i = 0; i < sizeof scopes / sizeof scopes[0]; i++) {
        if (scopes[i] != NULL && holds(scopes[i], end_ms)) {
            SOMETIMES(sim, scopes[i]->poll[0] != '\0', delegation_by_poll);
            SOMETIMES(sim, scopes[i]->category[0] != '\0', delegation_by_category);
            return scopes[i]->to;
        }
        SOMETIMES(sim, scopes[i] != NULL, delegation_expired);
    }
    return SIM_NOBODY;
}

static void lose(struct sim *sim, struct sim_poll *poll, enum sim_loss loss)
{
    poll->lost[loss]++;
    sim_count(sim, (enum sim_count)(SIM_vote_lost_no_ballot + (unsigned)loss));
}

/* Gives an absent voter the answers of a delegate, without vetoes and reviews. */
static void copy_ballot(struct sim_voter *voter, const struct sim_voter *delegate)
{
    voter->carried = true;
    voter->carrier = delegate->member;
    for (unsigned q = 0; q < SIM_QUESTIONS; q++) {
        const struct sim_answer *given = &delegate->answers[q];
        voter->answers[q] = (struct sim_answer){.choice = given->choice, .score = given->score};
        memcpy(voter->answers[q].values, given->values, sizeof given->values);
    }
}

/* Follows the chain of an absent voter's delegates, until one has voted or the vote is lost. */
static void follow(struct sim *sim, struct sim_poll *poll, struct sim_voter *voter)
{
    bool in_chain[SIM_MEMBERS] = {false};
    unsigned to = delegate_of(sim, poll, voter->member);
    uint64_t step = 1;
    if (to == SIM_NOBODY) {
        return;
    }
    in_chain[voter->member] = true;
    while (to != SIM_NOBODY && step <= poll->carrying.steps && may_vote(poll, to) &&
           !sim->model->members[to].out && !in_chain[to] &&
           sim_model_voter(poll, to)->ballots == 0) {
        in_chain[to] = true;
        to = delegate_of(sim, poll, to);
        step++;
    }
    if (to == SIM_NOBODY) {
        lose(sim, poll, SIM_NO_BALLOT);
    } else if (step > poll->carrying.steps) {
        lose(sim, poll, SIM_TOO_FAR);
    } else if (!may_vote(poll, to) || sim->model->members[to].out) {
        lose(sim, poll, SIM_NOT_ON_ROLL);
    } else if (in_chain[to]) {
        lose(sim, poll, SIM_CYCLE);
    } else if (sim->model->members[to].revoked) {
        lose(sim, poll, SIM_REVOKED);
    } else {
        copy_ballot(voter, sim_model_voter(poll, to));
        sim_count(sim, SIM_vote_carried);
        SOMETIMES(sim, step > 1, vote_carried_by_chain);
        SOMETIMES(sim, poll->by_cluster, track_poll_carried);
    }
}

void sim_delegation_carry(struct sim *sim, struct sim_poll *poll, bool settled)
{
    struct sim_figures direct[SIM_QUESTIONS];
    struct sim_figures whole;
    if (poll->carrying.steps == 0) {
        return;
    }
    for (unsigned q = 0; q < poll->question_count; q++) {
        sim_recount(poll, q, &direct[q]);
    }
    for (unsigned i = 0; i < poll->voter_count; i++) {
        if (poll->voters[i].elector && poll->voters[i].ballots == 0) {
            follow(sim, poll, &poll->voters[i]);
        }
    }
    for (unsigned q = 0; q < poll->question_count; q++) {
        sim_recount(poll, q, &whole);
        bool changed = strcmp(whole.outcome, direct[q].outcome) != 0;
        SOMETIMES(sim, changed, carried_changed_outcome);
        if (changed && settled) {
            sim_break(sim, "I9: poll %s closed early as %s, but is %s with the carried votes",
                      poll->id, direct[q].outcome, whole.outcome);
        }
    }
}

/* --- Comparing --- */

static void compare(struct sim *sim, unsigned node, const struct sim_poll *poll, const char *what,
                    const msgpack_object *value, uint64_t expected)
{
    uint64_t have = unpack_u64(value, 0);
    if (have != expected) {
        sim_break(sim,
                  "I9: node %u shows %s %" PRIu64 " for the delegations in poll %s, a recount "
                  "gives %" PRIu64,
                  node, what, have, poll->id, expected);
    }
}

static const msgpack_object *find_carrier(const msgpack_object *carriers, const char *id)
{
    for (uint32_t i = 0; i < unpack_size(carriers); i++) {
        if (unpack_is(unpack_get(unpack_item(carriers, i), "member"), id)) {
            return unpack_item(carriers, i);
        }
    }
    return NULL;
}

void sim_delegation_compare_poll(struct sim *sim, unsigned node, const struct sim_poll *poll,
                                 const msgpack_object *map)
{
    static const char *const losses[SIM_LOSSES] = {"no_ballot", "not_on_roll", "circle", "too_far",
                                                   "revoked"};
    uint64_t heads[SIM_MEMBERS] = {0};
    uint64_t weights[SIM_MEMBERS] = {0};
    uint64_t all[2] = {0};
    for (unsigned i = 0; i < poll->voter_count; i++) {
        const struct sim_voter *voter = &poll->voters[i];
        if (voter->carried) {
            heads[voter->carrier]++;
            weights[voter->carrier] += voter->weight;
            all[0]++;
            all[1] += voter->weight;
        }
    }
    compare(sim, node, poll, "steps", unpack_get(map, "steps"), poll->carrying.steps);
    compare(sim, node, poll, "heads", unpack_item(unpack_get(map, "carried"), 0), all[0]);
    compare(sim, node, poll, "weight", unpack_item(unpack_get(map, "carried"), 1), all[1]);
    for (unsigned i = 0; i < SIM_LOSSES; i++) {
        compare(sim, node, poll, losses[i], unpack_get(unpack_get(map, "lost"), losses[i]),
                poll->lost[i]);
    }
    for (unsigned m = 0; m < sim->model->member_count; m++) {
        const msgpack_object *carrier =
            find_carrier(unpack_get(map, "carriers"), sim->model->members[m].id);
        compare(sim, node, poll, "a carrier's heads", unpack_get(carrier, "heads"), heads[m]);
        compare(sim, node, poll, "a carrier's weight", unpack_get(carrier, "weight"), weights[m]);
    }
}

/* Compares a member's list. It may lack delegations with `until`, because a node also leaves out
 * those that have expired by its own clock. */
static void compare_list(struct sim *sim, unsigned node, unsigned member,
                         const msgpack_object *items)
{
    const struct sim_model *model = sim->model;
    unsigned listed = 0;
    unsigned lasting = 0;
    for (uint32_t i = 0; i < unpack_size(items); i++) {
        const msgpack_object *item = unpack_item(items, i);
        const struct sim_delegation scope = read_scope(member, item);
        const struct sim_delegation *known = find(model, member, scope.poll, scope.category);
        if (known == NULL || !is_alive(sim, known) ||
            known->to != sim_model_member(model, unpack_get(item, "to")) ||
            known->until_ms != unpack_u64(unpack_get(item, "until"), 0)) {
            sim_break(sim, "I9: node %u lists a delegation of %s that is not in force", node,
                      model->members[member].id);
            return;
        }
        listed += known->until_ms == 0;
    }
    for (size_t i = 0; i < model->delegation_count; i++) {
        const struct sim_delegation *known = &model->delegations[i];
        lasting += known->member == member && known->until_ms == 0 && is_alive(sim, known);
    }
    if (listed != lasting) {
        sim_break(sim, "I9: node %u lists %u lasting delegations of %s, a recount gives %u", node,
                  listed, model->members[member].id, lasting);
    }
}

void sim_delegation_compare_lists(struct sim *sim, unsigned node)
{
    const struct sim_model *model = sim->model;
    for (unsigned m = 0; model->rules >= SIM_DELEGATION_FROM && m < model->member_count; m++) {
        struct sim_answered answer;
        if (sim_query_open(sim, node, "delegation.list", "member", model->members[m].id, &answer)) {
            compare_list(sim, node, m, unpack_get(&answer.unpacked.data, "items"));
            sim_query_close(&answer);
        }
    }
}
