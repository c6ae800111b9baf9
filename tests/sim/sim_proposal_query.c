/* Compares the answers to proposal.get with the model. */
#include <inttypes.h>
#include <stdio.h>

#include "sim/sim_proposals.h"
#include "sim/sim_query.h"
#include "sim/sim_tracks.h"
#include "sim/sim_unpack.h"

struct comparing {
    struct sim *sim;
    unsigned node;
    const struct sim_proposal *proposal;
};

/* Compares a text. Nil is the empty text. */
static void compare_text(const struct comparing *comparing, const msgpack_object *map,
                         const char *field, const char *expected)
{
    struct slice have = unpack_bytes(unpack_get(map, field));
    if (!slice_is_text(have, expected)) {
        sim_break(comparing->sim,
                  "I9: node %u shows %s with %s \"%.*s\", by the rules it is \"%s\"",
                  comparing->node, comparing->proposal->id, field, (int)have.size,
                  (const char *)have.data, expected);
    }
}

static void compare_number(const struct comparing *comparing, const msgpack_object *map,
                           const char *field, uint64_t expected)
{
    const msgpack_object *value = unpack_get(map, field);
    uint64_t have = unpack_u64(value, unpack_true(value));
    if (have != expected) {
        sim_break(comparing->sim,
                  "I9: node %u shows %s with %s %" PRIu64 ", by the rules it is %" PRIu64,
                  comparing->node, comparing->proposal->id, field, have, expected);
    }
}

static void compare_step(const struct comparing *comparing, const msgpack_object *step)
{
    static const char *const states[] = {"active", "returned", "done", "rejected", "withdrawn"};
    const struct sim_run *run = &comparing->proposal->run;
    compare_text(comparing, step, "state", run->track == NULL ? "" : states[run->state]);
    if (run->track == NULL) {
        return;
    }
    compare_text(comparing, step, "name", run->track->steps[run->step].name);
    compare_number(comparing, step, "since", run->since_ms);
    compare_number(comparing, step, "due", run->due_ms);
    if (run->state != SIM_ACTIVE) {
        return;
    }
    compare_number(comparing, step, "late", run->late);
    compare_number(comparing, step, "approvals", (uint64_t)__builtin_popcountll(run->approved));
    compare_number(comparing, step, "objections", (uint64_t)__builtin_popcountll(run->objected));
    /* The model does not count who may review, so it knows no `no_reviewers`. A vote that lacked a
     * poll is not stuck while a chair's poll is open. */
    if (!unpack_is(unpack_get(step, "stuck"), "no_reviewers")) {
        bool has_poll = run->track->steps[run->step].kind == SIM_VOTE &&
                        comparing->proposal->stage == SIM_VOTING;
        compare_text(comparing, step, "stuck", has_poll ? "" : run->stuck);
    }
}

static void compare_standing(const struct comparing *comparing, const msgpack_object *standing)
{
    const struct sim_proposal *proposal = comparing->proposal;
    char decision[2 * SIM_NAME] = "";
    if (proposal->stage == SIM_ACCEPTED) {
        (void)snprintf(decision, sizeof decision, "%s/%s", proposal->poll->id,
                       proposal->poll->questions[proposal->question]);
    }
    compare_text(comparing, standing, "decision", decision);
    compare_text(comparing, standing, "superseded_by",
                 proposal->replaced_by == NULL ? "" : proposal->replaced_by->id);
    compare_number(comparing, standing, "upheld", proposal->upheld);
}

static void compare(struct sim *sim, unsigned node, const struct sim_proposal *proposal)
{
    static const char *const stages[] = {"submitted", "revision", "voting",
                                         "accepted",  "rejected", "withdrawn"};
    const struct comparing comparing = {sim, node, proposal};
    struct sim_answered answer;
    if (!sim_query_open(sim, node, "proposal.get", "id", proposal->id, &answer)) {
        return;
    }
    const msgpack_object *map = &answer.unpacked.data;
    compare_text(&comparing, map, "stage", stages[proposal->stage]);
    compare_text(&comparing, map, "author", sim->model->members[proposal->author].id);
    compare_text(&comparing, map, "poll", proposal->poll == NULL ? "" : proposal->poll->id);
    compare_step(&comparing, unpack_get(map, "step"));
    if (sim->model->rules >= SIM_TRACKS_FROM) {
        compare_standing(&comparing, unpack_get(map, "standing"));
    }
    sim_count(sim, SIM_proposals_checked);
    sim_query_close(&answer);
}

void sim_proposals_compare_any(struct sim *sim, unsigned node)
{
    const struct sim_model *model = sim->model;
    if (model->proposal_count > 0 && sim_query_applied(sim, node) == model->index) {
        compare(sim, node,
                &model->proposals[sim_random_below(&sim->client_random, model->proposal_count)]);
    }
}

void sim_proposals_compare_all(struct sim *sim, unsigned node)
{
    for (unsigned i = 0; i < sim->model->proposal_count && sim->broken[0] == 0; i++) {
        compare(sim, node, &sim->model->proposals[i]);
    }
}
