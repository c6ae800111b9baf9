/* Compares nodes' answers with the model. */
#include "sim/sim_query.h"

#include <inttypes.h>

#include "common/codec/reader.h"
#include "common/codec/writer.h"
#include "sim/sim_delegation.h"
#include "sim/sim_disk.h"
#include "sim/sim_hidden.h"
#include "sim/sim_model.h"
#include "sim/sim_unpack.h"

enum conclave_code sim_query_ask(struct sim *sim, unsigned node, const char *method,
                                 const char *const pairs[][2], uint32_t pair_count,
                                 struct buffer *reply)
{
    struct buffer params;
    buffer_init(&params, 4096);
    codec_write_map(&params, pair_count);
    for (uint32_t i = 0; i < pair_count; i++) {
        codec_write_text(&params, pairs[i][0]);
        codec_write_text(&params, pairs[i][1]);
    }
    msgpack_unpacked unpacked;
    msgpack_unpacked_init(&unpacked);
    ASSERT(msgpack_unpack_next(&unpacked, (const char *)params.data, params.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    struct codec_error error = {.text = ""};
    buffer_clear(reply);
    enum conclave_code rv = replica_query(sim->nodes[node].replica, slice_of_text(method),
                                          &unpacked.data, reply, &error);
    msgpack_unpacked_destroy(&unpacked);
    buffer_close(&params);
    return rv;
}

bool sim_query_open(struct sim *sim, unsigned node, const char *method, const char *name,
                    const char *value, struct sim_answered *answer)
{
    const char *const pairs[1][2] = {{name, value}};
    buffer_init(&answer->bytes, LIMIT_ANSWER_BYTES);
    msgpack_unpacked_init(&answer->unpacked);
    enum conclave_code code = sim_query_ask(sim, node, method, pairs, 1, &answer->bytes);
    if (code != CONCLAVE_OK) {
        if (!sim_query_log_rotten(sim, node, code) && !sim_query_excused(sim, node, code)) {
            sim_break(sim, "I9: node %u says %s to %s of %s", node, conclave_code_name(code),
                      method, value);
        }
        sim_query_close(answer);
        return false;
    }
    ASSERT(msgpack_unpack_next(&answer->unpacked, (const char *)answer->bytes.data,
                               answer->bytes.size, NULL) == MSGPACK_UNPACK_SUCCESS);
    return true;
}

void sim_query_close(struct sim_answered *answer)
{
    msgpack_unpacked_destroy(&answer->unpacked);
    buffer_close(&answer->bytes);
}

struct comparing {
    struct sim *sim;
    unsigned node;
    const char *poll;
    uint64_t index;
    unsigned question;
};

static void compare(const struct comparing *comparing, const char *what, uint64_t have,
                    uint64_t expected)
{
    if (have != expected) {
        sim_break(comparing->sim,
                  "I9: node %u shows %s %" PRIu64 " of poll %s, question %u, at %" PRIu64
                  ": a recount gives %" PRIu64,
                  comparing->node, what, have, comparing->poll, comparing->question,
                  comparing->index, expected);
    }
}

static void compare_two(const struct comparing *comparing, const char *what,
                        const msgpack_object *have, const uint64_t expected[2])
{
    compare(comparing, what, unpack_u64(unpack_item(have, 0), UINT64_MAX), expected[0]);
    compare(comparing, what, unpack_u64(unpack_item(have, 1), UINT64_MAX), expected[1]);
}

/* Compares the direct answers in a tally, or those in its map `carried`. */
static void compare_answers(const struct comparing *comparing, const msgpack_object *map,
                            const struct sim_answer_sums *sums)
{
    compare(comparing, "score_sum", unpack_u64(unpack_get(map, "score_sum"), UINT64_MAX),
            sums->score_sum);
    compare_two(comparing, "yes", unpack_get(map, "yes"), sums->yes);
    compare_two(comparing, "no", unpack_get(map, "no"), sums->no);
    compare_two(comparing, "abstain", unpack_get(map, "abstain"), sums->abstain);
    compare_two(comparing, "scored", unpack_get(map, "scored"), sums->scored);
}

static void compare_figures(const struct comparing *comparing, const msgpack_object *tally,
                            const struct sim_figures *figures)
{
    compare(comparing, "ballots", unpack_u64(unpack_get(tally, "ballots"), UINT64_MAX),
            figures->ballots);
    compare(comparing, "left_out", unpack_u64(unpack_get(tally, "left_out"), UINT64_MAX),
            figures->left_out);
    compare_answers(comparing, tally, &figures->direct);
    const msgpack_object *roll = unpack_get(tally, "roll");
    compare(comparing, "roll heads", unpack_u64(unpack_get(roll, "heads"), UINT64_MAX),
            figures->heads);
    compare(comparing, "roll weight", unpack_u64(unpack_get(roll, "weight"), UINT64_MAX),
            figures->weight);
    compare(comparing, "veto class", unpack_u64(unpack_get(roll, "veto_class"), UINT64_MAX),
            figures->veto_class);
    compare(comparing, "experts", unpack_u64(unpack_get(roll, "experts"), UINT64_MAX),
            figures->experts);
}

static void compare_verdict(const struct comparing *comparing, const msgpack_object *verdict,
                            const struct sim_figures *figures)
{
    const msgpack_object *outcome = unpack_get(verdict, "outcome");
    if (!unpack_is(outcome, figures->outcome)) {
        struct slice text = unpack_bytes(outcome);
        sim_break(comparing->sim,
                  "I9: node %u says %.*s of poll %s, question %u, at %" PRIu64
                  ": a recount gives %s",
                  comparing->node, (int)text.size, (const char *)text.data, comparing->poll,
                  comparing->question, comparing->index, figures->outcome);
        return;
    }
    compare_two(comparing, "quorum", unpack_get(verdict, "quorum"), figures->quorum);
    compare_two(comparing, "veto", unpack_get(verdict, "veto"), figures->veto);
    compare_two(comparing, "support", unpack_get(verdict, "support"), figures->support);
    compare(comparing, "approvals", unpack_u64(unpack_get(verdict, "approvals"), UINT64_MAX),
            figures->approvals);
    compare(comparing, "objections", unpack_u64(unpack_get(verdict, "objections"), UINT64_MAX),
            figures->objections);
}

/* --- Results of questions with options --- */

/* Compares a map from options to numbers. `has` selects the options that must be in it. */
static void compare_options(const struct comparing *comparing, const char *what,
                            const msgpack_object *map, const char *options, const bool *has,
                            const uint64_t *expected)
{
    for (unsigned i = 0; options[i] != '\0'; i++) {
        const char id[2] = {options[i], '\0'};
        const msgpack_object *value = unpack_get(map, id);
        if (has != NULL && !has[i]) {
            compare(comparing, what, value != NULL, 0);
        } else {
            compare(comparing, what, unpack_u64(value, UINT64_MAX), expected[i]);
        }
    }
}

/* Compares who leads, in the order of election. */
static void compare_leaders(const struct comparing *comparing, const msgpack_object *array,
                            const char *options, const struct sim_contest *result)
{
    compare(comparing, "leaders", unpack_size(array), result->leader_count);
    for (unsigned i = 0; i < result->leader_count; i++) {
        const char id[2] = {options[result->leaders[i]], '\0'};
        compare(comparing, "the right leader", unpack_is(unpack_item(array, i), id), 1);
    }
}

static void compare_order(const struct comparing *comparing, const msgpack_object *map,
                          const char *options, const struct sim_contest *result)
{
    for (unsigned x = 0; options[x] != '\0'; x++) {
        const char id[2] = {options[x], '\0'};
        const msgpack_object *pairs = unpack_get(unpack_get(map, "pairs"), id);
        const msgpack_object *paths = unpack_get(unpack_get(map, "paths"), id);
        bool others[SIM_OPTIONS];
        bool passing[SIM_OPTIONS];
        for (unsigned y = 0; y < SIM_OPTIONS; y++) {
            others[y] = x != y;
            passing[y] = x != y && result->passes[x] && result->passes[y];
        }
        compare_options(comparing, "pairs", pairs, options, others, result->pairs[x]);
        compare_options(comparing, "paths", paths, options, passing, result->paths[x]);
        for (unsigned place = 1; place <= SIM_OPTIONS; place++) {
            const msgpack_object *equals = unpack_item(unpack_get(map, "order"), place - 1);
            bool found = false;
            for (uint32_t i = 0; i < unpack_size(equals); i++) {
                found = found || unpack_is(unpack_item(equals, i), id);
            }
            compare(comparing, "the place", found, result->order[x] == place);
        }
    }
}

static void compare_stages(const struct comparing *comparing, const msgpack_object *map,
                           const char *options, const struct sim_contest *result)
{
    const msgpack_object *stages = unpack_get(map, "stages");
    compare(comparing, "valid", unpack_u64(unpack_get(map, "valid"), UINT64_MAX), result->of);
    compare(comparing, "quota", unpack_u64(unpack_get(map, "quota"), UINT64_MAX), result->quota);
    compare(comparing, "stages", unpack_size(stages), result->stage_count);
    for (unsigned i = 0; i < result->stage_count; i++) {
        const msgpack_object *stage = unpack_item(stages, i);
        const struct sim_stage_votes *expected = &result->stages[i];
        compare_options(comparing, "votes of a stage", unpack_get(stage, "votes"), options,
                        result->passes, expected->votes);
        compare(comparing, "spent", unpack_u64(unpack_get(stage, "spent"), UINT64_MAX),
                expected->spent);
        compare(comparing, "lost", unpack_u64(unpack_get(stage, "lost"), UINT64_MAX),
                expected->lost);
    }
}

static void compare_result(const struct comparing *comparing, const struct sim_poll *poll,
                           const msgpack_object *map, const struct sim_figures *figures)
{
    const struct sim_rule *rule = &poll->rules[comparing->question];
    const struct sim_contest *result = &figures->result;
    const char *options = poll->options[comparing->question];
    const char *votes = rule->approval ? "approvals" : rule->score ? "sums" : "first";
    bool passed = strcmp(figures->outcome, "passed") == 0;
    compare_leaders(comparing, unpack_get(map, "leading"), options, result);
    compare(comparing, "winners", unpack_size(unpack_get(map, "winners")),
            passed ? result->leader_count - result->removed_leaders : 0);
    if (rule->ranked) {
        compare_order(comparing, map, options, result);
    } else {
        compare_options(comparing, votes, unpack_get(map, votes), options, NULL, result->votes);
    }
    if (rule->stv) {
        compare_stages(comparing, map, options, result);
    }
}

static void compare_tally(struct comparing *comparing, const struct sim_poll *poll,
                          const msgpack_object *root)
{
    struct sim *sim = comparing->sim;
    const struct sim_moment *moment = poll == NULL ? NULL
                                                   : sim_model_moment(poll, comparing->index);
    if (moment == NULL) {
        sim_break(sim, "I6: node %u shows poll %s at %" PRIu64 ", before it was opened",
                  comparing->node, comparing->poll, comparing->index);
        return;
    }
    const msgpack_object *questions = unpack_get(root, "questions");
    if (!unpack_is(unpack_get(root, "state"), moment->state) ||
        unpack_size(questions) != poll->question_count) {
        sim_break(sim, "I9: node %u has poll %s not %s at %" PRIu64, comparing->node,
                  comparing->poll, moment->state, comparing->index);
        return;
    }
    for (unsigned q = 0; q < poll->question_count; q++) {
        comparing->question = q;
        const msgpack_object *tally = unpack_item(questions, q);
        compare_figures(comparing, tally, &moment->figures[q]);
        if (poll->carrying.steps > 0 && strcmp(moment->state, "closed") == 0) {
            compare_answers(comparing, unpack_get(tally, "carried"), &moment->figures[q].carried);
        }
        compare(comparing, "the right policy",
                unpack_is(unpack_get(tally, "policy"), poll->policies[q]), 1);
        if (!poll->is_audited) {
            compare_verdict(comparing, unpack_get(tally, "verdict"), &moment->figures[q]);
        }
        if (poll->options[q][0] != '\0') {
            compare_result(comparing, poll, unpack_get(tally, "result"), &moment->figures[q]);
        }
    }
}

void sim_query_compare_tally(struct sim *sim, unsigned node, const struct sim_poll *poll,
                             const msgpack_object *tally)
{
    struct comparing comparing = {sim, node, poll->id, sim_query_applied(sim, node), 0};
    compare_tally(&comparing, poll, tally);
}

uint64_t sim_query_applied(struct sim *sim, unsigned node)
{
    struct replica_status status;
    replica_status(sim->nodes[node].replica, &status);
    return status.applied_index;
}

bool sim_query_excused(struct sim *sim, unsigned node, enum conclave_code code)
{
    bool excused = code == CONCLAVE_CORRUPT && sim_disk_state_rotten(sim->nodes[node].disk);
    SOMETIMES(sim, excused, state_rot_found);
    return excused;
}

bool sim_query_log_rotten(const struct sim *sim, unsigned node, enum conclave_code code)
{
    return code == CONCLAVE_CORRUPT && sim_disk_rotten(sim->nodes[node].disk) != 0;
}

uint64_t sim_query_tally(struct sim *sim, unsigned node, const char *poll)
{
    const char *const pairs[1][2] = {{"poll", poll}};
    struct comparing comparing = {.sim = sim, .node = node, .poll = poll};
    struct buffer reply;
    buffer_init(&reply, LIMIT_ANSWER_BYTES);
    enum conclave_code rv = sim_query_ask(sim, node, "tally", pairs, 1, &reply);
    uint64_t applied = sim_query_applied(sim, node);
    if (rv == CONCLAVE_OK) {
        msgpack_unpacked unpacked;
        msgpack_unpacked_init(&unpacked);
        ASSERT(msgpack_unpack_next(&unpacked, (const char *)reply.data, reply.size, NULL) ==
               MSGPACK_UNPACK_SUCCESS);
        comparing.index = unpack_u64(unpack_get(&unpacked.data, "index"), 0);
        if (comparing.index != applied) {
            sim_break(sim, "I6: node %u answers for %" PRIu64 " and has applied %" PRIu64, node,
                      comparing.index, applied);
        }
        compare_tally(&comparing, sim_model_poll(sim, poll), &unpacked.data);
        msgpack_unpacked_destroy(&unpacked);
    } else if (!sim_query_excused(sim, node, rv)) {
        const struct sim_poll *known = sim_model_poll(sim, poll);
        if (rv != CONCLAVE_UNKNOWN_POLL ||
            (known != NULL && sim_model_moment(known, applied) != NULL)) {
            sim_break(sim, "I6: node %u at %" PRIu64 " says %s of poll %s", node, applied,
                      conclave_code_name(rv), poll);
        }
    }
    sim_trace_bytes(sim, buffer_slice(&reply));
    buffer_close(&reply);
    return applied;
}

void sim_query_counts(struct sim *sim, unsigned node)
{
    struct buffer reply;
    buffer_init(&reply, LIMIT_ANSWER_BYTES);
    if (sim_query_ask(sim, node, "cluster.get", NULL, 0, &reply) != CONCLAVE_OK) {
        sim_break(sim, "node %u does not answer cluster.get", node);
        buffer_close(&reply);
        return;
    }
    msgpack_unpacked unpacked;
    msgpack_unpacked_init(&unpacked);
    ASSERT(msgpack_unpack_next(&unpacked, (const char *)reply.data, reply.size, NULL) ==
           MSGPACK_UNPACK_SUCCESS);
    const msgpack_object *counts = unpack_get(&unpacked.data, "counts");
    const struct {
        const char *name;
        uint64_t expected;
    } wanted[] = {{"members", sim->model->member_count},
                  {"polls", sim->model->poll_count + sim->hidden->poll_count},
                  {"ballots", sim->model->ballots},
                  {"commands", sim->model->commands},
                  {"refused", sim->model->refused}};
    for (size_t i = 0; i < sizeof wanted / sizeof wanted[0]; i++) {
        uint64_t have = unpack_u64(unpack_get(counts, wanted[i].name), UINT64_MAX);
        if (have != wanted[i].expected) {
            sim_break(sim, "I2: node %u counts %" PRIu64 " %s, a recount gives %" PRIu64, node,
                      have, wanted[i].name, wanted[i].expected);
        }
    }
    msgpack_unpacked_destroy(&unpacked);
    buffer_close(&reply);
}

void sim_query_ballots(struct sim *sim, unsigned node, const char *id)
{
    const struct sim_poll *poll = sim_model_poll(sim, id);
    struct buffer reply;
    buffer_init(&reply, LIMIT_ANSWER_BYTES);
    for (unsigned i = 0; i < poll->voter_count; i++) {
        const struct sim_voter *voter = &poll->voters[i];
        const char *member = sim->model->members[voter->member].id;
        const char *const pairs[2][2] = {{"poll", id}, {"member", member}};
        uint64_t number = 0;
        if (sim_query_ask(sim, node, "ballot.get", pairs, 2, &reply) == CONCLAVE_OK) {
            msgpack_unpacked unpacked;
            msgpack_unpacked_init(&unpacked);
            ASSERT(msgpack_unpack_next(&unpacked, (const char *)reply.data, reply.size, NULL) ==
                   MSGPACK_UNPACK_SUCCESS);
            number = unpack_u64(unpack_get(&unpacked.data, "ballot"), 0);
            msgpack_unpacked_destroy(&unpacked);
        }
        if (number != voter->ballots) {
            sim_break(sim,
                      "I2: node %u has %" PRIu64 " ballots of %s in poll %s, a recount gives "
                      "%" PRIu64,
                      node, number, member, id, voter->ballots);
        }
    }
    buffer_close(&reply);
}

void sim_query_poll(struct sim *sim, unsigned node, const char *id)
{
    const struct sim_poll *poll = sim_model_poll(sim, id);
    const struct comparing comparing = {sim, node, id, sim_query_applied(sim, node), 0};
    struct sim_answered answer;
    if (!sim_query_open(sim, node, "poll.get", "id", id, &answer)) {
        return;
    }
    const msgpack_object *map = &answer.unpacked.data;
    compare(&comparing, "opened_at", unpack_u64(unpack_get(map, "opened_at"), 0), poll->opened_ms);
    compare(&comparing, "closes_at", unpack_u64(unpack_get(map, "closes_at"), 0), poll->closes_ms);
    compare(&comparing, "no author", unpack_is(unpack_get(map, "author"), ""), poll->by_cluster);
    compare(&comparing, "the right category",
            slice_is_text(unpack_bytes(unpack_get(map, "category")), poll->category), 1);
    sim_delegation_compare_poll(sim, node, poll, unpack_get(map, "delegation"));
    sim_query_close(&answer);
}
