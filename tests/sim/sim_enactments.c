/* Checks that the effects of a proposal happened all or none, and once. It asks the nodes for what
 * the first and the last effect leave behind, so it depends on no event and on no auditor. */
#include <inttypes.h>
#include <stdio.h>

#include "sim/sim_constitution.h"
#include "sim/sim_policy.h"
#include "sim/sim_query.h"
#include "sim/sim_unpack.h"

static void check_meeting(struct sim *sim, unsigned node, const struct sim_motion *motion,
                          const char *which, bool expected)
{
    char id[2 * SIM_NAME];
    struct buffer reply;
    (void)snprintf(id, sizeof id, "%s-%s", motion->id, which);
    const char *const pairs[1][2] = {{"id", id}};
    buffer_init(&reply, LIMIT_ANSWER_BYTES);
    enum conclave_code code = sim_query_ask(sim, node, "meeting.get", pairs, 1, &reply);
    if (code != (expected ? CONCLAVE_OK : CONCLAVE_NOT_FOUND) &&
        !sim_query_excused(sim, node, code) && !sim_query_log_rotten(sim, node, code)) {
        sim_break(sim, "effects: %s is %s on node %u, and its %s effect is %s", motion->id,
                  expected ? "enacted" : "not enacted", node, which, conclave_code_name(code));
    }
    buffer_close(&reply);
}

/* Checks one proposal. Returns the number of effects that must have run. */
static uint32_t check(struct sim *sim, unsigned node, const struct sim_motion *motion)
{
    struct sim_answered answer;
    bool enacted = motion->enacted_index != 0 &&
                   motion->enacted_index <= sim_query_applied(sim, node);
    if (!sim_query_open(sim, node, "proposal.get", "id", motion->id, &answer)) {
        return 0;
    }
    uint32_t effects = unpack_size(unpack_get(&answer.unpacked.data, "effects"));
    bool accepted = unpack_is(unpack_get(&answer.unpacked.data, "stage"), "accepted");
    const msgpack_object *kind =
        unpack_get(unpack_get(&answer.unpacked.data, "attachment"), "kind");
    if (unpack_size(unpack_get(unpack_get(&answer.unpacked.data, "election"), "seated")) > 0) {
        effects = enacted; /* seating the winners counts as one */
    } else if (kind != NULL) {
        /* The first effect only attaches the proposal. Only a rival text runs further effects. */
        effects = unpack_is(kind, "option") ? effects - 1 : 0;
    }
    sim_query_close(&answer);
    if (effects > 0 && accepted != enacted) {
        sim_break(sim, "effects: %s is %s on node %u, but it was %s", motion->id,
                  accepted ? "accepted" : "not accepted", node,
                  enacted ? "enacted" : "not enacted");
    }
    if (strncmp(motion->id, SIM_MARKED, strlen(SIM_MARKED)) == 0) {
        check_meeting(sim, node, motion, "first", enacted);
        check_meeting(sim, node, motion, "last", enacted);
        sim_count(sim, enacted ? SIM_all_effects_found : SIM_no_effect_found);
    }
    return enacted ? effects : 0;
}

void sim_enactments_check_new(struct sim *sim)
{
    struct sim_constitution *constitution = sim->constitution;
    for (unsigned id = 1; id <= sim->node_count && constitution->attempt_count > 0; id++) {
        const struct sim_node *node = &sim->nodes[id];
        size_t *next = &constitution->checked[id].attempts;
        if (constitution->checked[id].life != node->life) {
            constitution->checked[id].life = node->life;
            *next = 0;
        }
        while (node->up && node->failure == CONCLAVE_OK && *next < constitution->attempt_count &&
               constitution->attempts[*next].index <= sim_query_applied(sim, id)) {
            (void)check(sim, id, constitution->attempts[(*next)++].motion);
        }
    }
}

/* Adds the notices of effects on one page to `counts`, which has an item for each motion. Sets
 * `after` for the next page, and returns true if there is one. */
static bool count_notices(struct sim *sim, unsigned node, char after[SIM_NAME], uint32_t *counts)
{
    const struct sim_constitution *constitution = sim->constitution;
    struct sim_answered answer;
    if (!sim_query_open(sim, node, "notice.list", "after", after, &answer)) {
        return false;
    }
    const msgpack_object *items = unpack_get(&answer.unpacked.data, "items");
    for (uint32_t i = 0; i < unpack_size(items); i++) {
        const msgpack_object *notice = unpack_item(items, i);
        const msgpack_object *kind = unpack_get(notice, "kind");
        bool of_effect = unpack_is(kind, "effect") || unpack_is(kind, "constitution");
        for (unsigned m = 0; of_effect && m < constitution->motion_count; m++) {
            counts[m] += unpack_is(unpack_get(notice, "proposal"), constitution->motions[m].id);
        }
        sim_model_name(after, unpack_get(notice, "id"));
    }
    bool more = unpack_true(unpack_get(&answer.unpacked.data, "more"));
    sim_query_close(&answer);
    return more;
}

void sim_enactments_check_all(struct sim *sim, unsigned node)
{
    const struct sim_constitution *constitution = sim->constitution;
    uint32_t notices[SIM_MOTIONS] = {0};
    char after[SIM_NAME] = "0";
    while (count_notices(sim, node, after, notices)) {
    }
    for (unsigned i = 0; i < constitution->motion_count && sim->broken[0] == 0; i++) {
        uint32_t effects = check(sim, node, &constitution->motions[i]);
        if (effects != notices[i]) {
            sim_break(sim,
                      "effects: %s ran %" PRIu32 " effects, and node %u has %" PRIu32
                      " notices of them",
                      constitution->motions[i].id, effects, node, notices[i]);
        }
    }
}
