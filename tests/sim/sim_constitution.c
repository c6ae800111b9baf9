/* Follows the events of a cluster with a constitution. See sim_constitution.h. */
#include "sim/sim_constitution.h"

#include <stdlib.h>

#include "sim/sim_delegation.h"
#include "sim/sim_hidden.h"
#include "sim/sim_joining.h"
#include "sim/sim_keys.h"
#include "sim/sim_policy.h"
#include "sim/sim_recovery.h"
#include "sim/sim_replay.h"
#include "sim/sim_unpack.h"

#define PLAYED_ONE_IN 5u
#define LEAPS         3u /* in a run, because a leap also ends all terms, steps and polls */

void sim_constitution_open(struct sim *sim, uint64_t seed)
{
    struct sim_constitution *constitution = sim->constitution =
        sim_checked(calloc(1, sizeof *constitution));
    struct sim_random *random = &constitution->random;
    random->state = seed;
    constitution->is_played = (sim_random_below(random, PLAYED_ONE_IN) == 0 &&
                               !sim->options.hidden && !sim->options.tokens) ||
                              sim->options.constitution;
    constitution->adopt_ms = sim_random_below(random, 5000);
    constitution->file_seed = sim_random_next(random);
    constitution->skips_month = sim_random_below(random, 3) == 0;
    if (constitution->is_played) {
        sim_replay_open(sim);
    }
}

void sim_constitution_close(struct sim *sim)
{
    sim_replay_close(sim);
    free(sim->constitution->attempts);
    free(sim->constitution);
}

/* --- Members and polls --- */

/* Reads who is out, because no event says whether an officer or a decision has set a status. */
static void read_out(struct sim *sim)
{
    for (unsigned i = 0; i < sim->model->member_count; i++) {
        struct sim_member *member = &sim->model->members[i];
        struct sim_answered answer;
        if (!member->active && !member->applies && !member->revoked) {
            member->out =
                unpack_get(sim_replay_get(sim, "member.get", member->id, &answer), "out") != NULL;
            sim_query_close(&answer);
        }
    }
}

static void follow_member(struct sim *sim, const msgpack_object *event)
{
    struct sim_model *model = sim->model;
    const msgpack_object *status = unpack_get(event, "status");
    unsigned number = sim_model_member(model, unpack_get(event, "member"));
    if (number == SIM_NOBODY) {
        ASSERT(model->member_count < SIM_MEMBERS);
        number = model->member_count++;
        sim_model_name(model->members[number].id, unpack_get(event, "member"));
        sim_keys_begin(&model->members[number]);
    }
    if (unpack_is(status, "revoked")) {
        (void)sim_keys_revoke(sim, number);
    } else {
        sim_model_set_status(&model->members[number], status);
        read_out(sim);
    }
}

static void read_roll(struct sim *sim, struct sim_poll *poll)
{
    struct sim_answered answer;
    const msgpack_object *items =
        unpack_get(sim_replay_get(sim, "poll.roll", poll->id, &answer), "items");
    for (uint32_t i = 0; i < unpack_size(items); i++) {
        const msgpack_object *item = unpack_item(items, i);
        poll->voters[poll->voter_count++] =
            (struct sim_voter){.member = sim_model_member(sim->model, unpack_get(item, "member")),
                               .weight = unpack_u64(unpack_get(item, "weight"), 0),
                               .elector = true};
    }
    sim_query_close(&answer);
}

/* Adds a poll to the model. The policies of the files have no vetoes or experts. */
static void follow_opening(struct sim *sim, const msgpack_object *event)
{
    struct sim_constitution *constitution = sim->constitution;
    struct sim_answered answer;
    struct sim_poll *poll = sim_checked(calloc(1, sizeof *poll));
    sim_model_name(poll->id, unpack_get(event, "poll"));
    const msgpack_object *map = sim_replay_get(sim, "poll.get", poll->id, &answer);
    const msgpack_object *question = unpack_item(unpack_get(map, "questions"), 0);
    const msgpack_object *rule = unpack_get(question, "rule");
    ASSERT(unpack_size(unpack_get(map, "questions")) == 1);
    sim_model_name(poll->category, unpack_get(map, "category"));
    sim_model_name(poll->questions[0], unpack_get(question, "question"));
    sim_model_name(poll->policies[0], unpack_get(question, "policy"));
    poll->question_count = 1;
    poll->rules[0] = sim_policy_read(rule);
    poll->has_slate = unpack_size(unpack_get(question, "options")) > 0;
    poll->is_audited = poll->has_slate || unpack_size(unpack_get(rule, "conditions")) > 0 ||
                       unpack_get(rule, "close_when") != NULL;
    poll->by_cluster = unpack_is(unpack_get(map, "author"), "");
    poll->is_bound = true;
    poll->call = unpack_u64(unpack_get(map, "call"), 0);
    if (unpack_get(unpack_get(map, "delegation"), "steps") != NULL) {
        poll->carrying = sim_delegation_read(unpack_get(map, "delegation"));
    }
    poll->opened_ms = sim->model->time_ms;
    poll->closes_ms = unpack_u64(unpack_get(event, "closes_at"), 0);
    SOMETIMES(sim, unpack_true(unpack_get(map, "straw")), straw_poll_opened);
    SOMETIMES(sim, unpack_get(map, "recused") != NULL, member_recused);
    SOMETIMES(sim, poll->call > 0, further_call);
    sim_query_close(&answer);
    read_roll(sim, poll);
    sim_model_add_poll(sim, poll);
    if (poll->call > 0 && constitution->call == NULL) {
        constitution->call = poll;
        constitution->leap_at_ms = sim->now_ms + sim_random_below(&constitution->random, 2500);
    }
}

/* The auditor checks the new deadline. */
static void follow_time_back(struct sim *sim, const msgpack_object *event)
{
    char id[SIM_NAME];
    sim_model_name(id, unpack_get(event, "poll"));
    struct sim_poll *poll = sim_model_poll(sim, id);
    poll->closes_ms = unpack_u64(unpack_get(event, "closes_at"), 0);
    poll->changed = true;
}

static void note_outcome(struct sim *sim, const struct sim_poll *poll, const msgpack_object *event)
{
    const msgpack_object *outcome = unpack_item(unpack_item(unpack_get(event, "decisions"), 0), 1);
    bool has_conditions = poll->is_audited && !poll->has_slate;
    SOMETIMES(sim, has_conditions && unpack_is(outcome, "passed"), conditions_met);
    SOMETIMES(sim, has_conditions && unpack_is(outcome, "failed"), conditions_unmet);
    SOMETIMES(sim, strcmp(poll->policies[0], "casting") == 0, casting_vote_held);
    SOMETIMES(sim, strcmp(poll->policies[0], "floor") == 0, vote_at_meeting);
    if (sim->constitution->skips_month && strcmp(poll->policies[0], "assent") == 0) {
        sim->constitution->skips_month = false;
        sim->constitution->call = poll;
    }
}

/* Ends a poll that a command, an effect or `close_when` has ended. The model closes the others
 * itself. */
static void follow_closing(struct sim *sim, const msgpack_object *event)
{
    char id[SIM_NAME];
    const msgpack_object *by = unpack_get(event, "by");
    sim_model_name(id, unpack_get(event, "poll"));
    struct sim_poll *poll = sim_model_poll(sim, id);
    bool is_late = unpack_is(by, "deadline") && sim->model->time_ms > poll->closes_ms;
    if (strcmp(poll->state, "open") == 0 &&
        (is_late || unpack_is(by, "chair") || unpack_is(by, "cancelled"))) {
        sim_model_end_poll(sim, poll, unpack_is(by, "cancelled") ? "cancelled" : "closed", false);
        sim_count(sim, SIM_bound_poll_ended_by_hand);
    } else if (poll->is_audited && unpack_is(by, "settled")) {
        sim_model_end_poll(sim, poll, "closed", false);
        sim_count(sim, SIM_closed_by_condition);
    }
    note_outcome(sim, poll, event);
}

/* --- Proposals --- */

static struct sim_motion *motion_of(struct sim *sim, const msgpack_object *id)
{
    struct sim_constitution *constitution = sim->constitution;
    for (unsigned i = 0; i < constitution->motion_count; i++) {
        if (unpack_is(id, constitution->motions[i].id)) {
            return &constitution->motions[i];
        }
    }
    ASSERT(constitution->motion_count < SIM_MOTIONS);
    struct sim_motion *motion = &constitution->motions[constitution->motion_count++];
    sim_model_name(motion->id, id);
    return motion;
}

static struct sim_motion *follow_proposal(struct sim *sim, const msgpack_object *event)
{
    struct sim_answered answer;
    struct sim_motion *motion = motion_of(sim, unpack_get(event, "proposal"));
    const msgpack_object *map = sim_replay_get(sim, "proposal.get", motion->id, &answer);
    const msgpack_object *stage = unpack_get(map, "stage");
    const msgpack_object *step = unpack_get(map, "step");
    bool active = unpack_is(unpack_get(step, "state"), "active");
    motion->author = sim_model_member(sim->model, unpack_get(map, "author"));
    motion->co_owner = sim_model_member(sim->model, unpack_get(map, "co_owner"));
    motion->offered_to = sim_model_member(sim->model, unpack_get(map, "offered_to"));
    sim_model_name(motion->step, active ? unpack_get(step, "name") : NULL);
    sim_model_name(motion->kind, active ? unpack_get(step, "kind") : NULL);
    motion->due_ms = unpack_u64(unpack_get(step, "due"), 0);
    motion->returned = unpack_is(stage, "revision");
    motion->undecided = motion->returned || unpack_is(stage, "submitted") ||
                        unpack_is(stage, "voting");
    motion->stuck = unpack_bytes(unpack_get(step, "stuck")).size > 0 ||
                    unpack_is(unpack_get(step, "state"), "postponed");
    motion->awaits_call = unpack_get(step, "meeting") != NULL;
    motion->has_floor = unpack_get(step, "floor") != NULL;
    motion->takes = unpack_size(unpack_get(unpack_get(map, "debate"), "takes")) > 0;
    if (unpack_is(unpack_get(event, "type"), "proposal.enacted")) {
        const msgpack_object *election = unpack_get(map, "election");
        const msgpack_object *kind = unpack_get(unpack_get(map, "attachment"), "kind");
        SOMETIMES(sim, unpack_is(kind, "amendment"), text_amended);
        SOMETIMES(sim, unpack_is(kind, "motion"), motion_carried);
        SOMETIMES(sim, unpack_is(kind, "option"), rival_enacted);
        SOMETIMES(sim, unpack_size(unpack_get(election, "seated")) > 0, winner_seated);
        SOMETIMES(sim, unpack_size(unpack_get(election, "skipped")) > 0, winner_skipped);
    }
    SOMETIMES(sim, unpack_true(unpack_get(step, "waits")), vote_waited);
    sim_query_close(&answer);
    return motion;
}

static void follow_step(struct sim *sim, const msgpack_object *event)
{
    struct sim_constitution *constitution = sim->constitution;
    const struct sim_motion *motion = follow_proposal(sim, event);
    const msgpack_object *end = unpack_get(event, "end");
    const msgpack_object *from = unpack_get(event, "from");
    bool was_enacting = unpack_is(from, "enact");
    bool is_done = unpack_is(end, "done");
    SOMETIMES(sim, is_done && unpack_is(from, "lazy"), lazy_consensus);
    SOMETIMES(sim, is_done && unpack_is(from, "sign-off"), review_conditions_met);
    SOMETIMES(sim, is_done && unpack_is(from, "assent"), second_vote_passed);
    SOMETIMES(sim, unpack_is(end, "objected"), objection_routed);
    SOMETIMES(sim, unpack_is(end, "failed") || unpack_is(end, "no_quorum"), vote_routed);
    SOMETIMES(sim, unpack_is(end, "postponed"), proposal_postponed);
    SOMETIMES(sim, unpack_is(end, "convened"), discussion_convened);
    SOMETIMES(sim, unpack_is(unpack_get(event, "step"), "nominations"), election_begun);
    SOMETIMES(sim, was_enacting && unpack_is(end, "returned"), enactment_failed);
    SOMETIMES(sim, was_enacting && unpack_is(end, "restarted"), enactment_waited_again);
    SOMETIMES(sim, !was_enacting && unpack_is(end, "restarted"), track_restarted);
    SOMETIMES(sim, unpack_is(end, "repeated"), step_repeated);
    if (was_enacting) {
        constitution->attempts =
            sim_reserve(constitution->attempts, &constitution->attempt_capacity,
                        sizeof *constitution->attempts, constitution->attempt_count);
        constitution->attempts[constitution->attempt_count++] =
            (struct sim_attempt){sim->model->index, motion};
    }
}

static void follow_enactment(struct sim *sim, const msgpack_object *event)
{
    struct sim_motion *motion = follow_proposal(sim, event);
    if (motion->enacted_index != 0) {
        sim_break(sim, "effects: %s was enacted twice", motion->id);
    }
    motion->enacted_index = sim->model->index;
    sim_count(sim, SIM_enacted);
    sim->report.counts[SIM_effects_ran] += unpack_u64(unpack_get(event, "effects"), 0);
}

/* --- Files, groups and notices --- */

static void follow_adoption(struct sim *sim, const msgpack_object *event)
{
    struct sim_constitution *constitution = sim->constitution;
    struct slice sha256 = unpack_bytes(unpack_get(event, "sha256"));
    ASSERT(sha256.size == sizeof constitution->sha256);
    memcpy(constitution->sha256, sha256.data, sha256.size);
    constitution->version = unpack_u64(unpack_get(event, "version"), 0);
    if (constitution->version == 1) {
        sim_count(sim, SIM_constitution_adopted);
        if (sim_random_below(&constitution->random, 4) == 0) {
            constitution->outage.at_ms = sim->now_ms +
                                         sim_random_below(&constitution->random, 8000);
        }
    } else if (unpack_is(unpack_get(event, "proposal"), "")) {
        sim_count(sim, SIM_amended_by_hand);
    } else {
        const struct sim_model *model = sim->model;
        bool by_call = false;
        for (unsigned i = 0; i < model->poll_count; i++) {
            const struct sim_poll *poll = model->polls[i];
            by_call = unpack_is(unpack_get(event, "proposal"), poll->questions[0]) ? poll->call > 0
                                                                                   : by_call;
        }
        sim_count(sim, by_call ? SIM_amended_by_further_call : SIM_amended_by_vote);
    }
}

static void follow_group(struct sim *sim, const msgpack_object *event)
{
    const msgpack_object *change = unpack_get(event, "change");
    SOMETIMES(sim, unpack_is(change, "added"), holder_added);
    SOMETIMES(sim, unpack_is(change, "elected"), successor_elected);
    SOMETIMES(sim, unpack_is(change, "seated"), term_began);
    SOMETIMES(sim, unpack_is(change, "ended"), term_ended);
    SOMETIMES(sim, unpack_is(change, "removed"), holder_removed);
    SOMETIMES(sim, unpack_is(change, "resigned"), holder_resigned);
    SOMETIMES(sim, unpack_is(change, "left"), holder_left);
    SOMETIMES(sim, unpack_is(change, "paused"), holder_paused);
    SOMETIMES(sim, unpack_is(change, "absent"), holder_made_inactive);
}

static void follow_notice(struct sim *sim, const msgpack_object *event)
{
    sim->constitution->notices = unpack_u64(unpack_get(event, "notice"), 0);
    SOMETIMES(sim, unpack_is(unpack_get(event, "kind"), "act"), power_used);
    SOMETIMES(sim, unpack_is(unpack_get(event, "kind"), "manager"), manager_acted);
}

static void follow(struct sim *sim, const msgpack_object *event)
{
    const msgpack_object *name = unpack_get(event, "type");
    if (unpack_is(name, "member.changed")) {
        follow_member(sim, event);
    } else if (unpack_is(name, "member.joined")) {
        sim_joining_follow(sim, event);
    } else if (unpack_is(name, "recovery.changed")) {
        sim_recovery_follow(sim, event);
    } else if (unpack_is(name, "departure.changed")) {
        sim_recovery_follow_departure(sim, event);
    } else if (unpack_is(name, "poll.opened")) {
        follow_opening(sim, event);
    } else if (unpack_is(name, "poll.extended") && unpack_is(unpack_get(event, "by"), "")) {
        follow_time_back(sim, event);
    } else if (unpack_is(name, "poll.closed")) {
        follow_closing(sim, event);
    } else if (unpack_is(name, "proposal.step")) {
        follow_step(sim, event);
    } else if (unpack_is(name, "proposal.enacted")) {
        follow_enactment(sim, event);
        read_out(sim);
    } else if (unpack_is(name, "proposal.changed") || unpack_is(name, "proposal.stuck") ||
               unpack_is(name, "proposal.transferred") || unpack_is(name, "proposal.shared")) {
        (void)follow_proposal(sim, event);
    } else if (unpack_is(name, "group.changed")) {
        follow_group(sim, event);
    } else if (unpack_is(name, "notice.added")) {
        follow_notice(sim, event);
    }
}

void sim_constitution_follow(struct sim *sim, uint32_t commands)
{
    struct sim_constitution *constitution = sim->constitution;
    const msgpack_object *event;
    while ((event = sim_replay_event(sim, commands)) != NULL) {
        const msgpack_object *name = unpack_get(event, "type");
        if (unpack_is(name, "constitution.adopted")) {
            follow_adoption(sim, event);
        } else if (unpack_is(name, "comment.added")) {
            constitution->comments++;
        } else if (unpack_is(name, "task.added")) {
            constitution->tasks++;
        } else if (sim_is_bound(sim)) {
            follow(sim, event);
        } else {
            sim_hidden_follow(sim, event);
        }
    }
}

/* --- Commands and time --- */

const char *sim_constitution_code(const struct sim *sim)
{
    const struct sim_model *model = sim->model;
    return sim_replay_code(sim, model->decisions[model->decision_count - 1].position);
}

const char *sim_constitution_decide(struct sim *sim, const msgpack_object *kind,
                                    const msgpack_object *body)
{
    if (!sim_is_bound(sim) && !unpack_is(kind, "constitution.apply")) {
        return NULL;
    }
    const char *code = sim_constitution_code(sim);
    bool lacks_power = strcmp(code, "not_chair") == 0;
    bool is_modelled =
        unpack_begins(kind, "delegation.") || unpack_is(kind, "member.add-key") ||
        unpack_is(kind, "member.rotate-key") || unpack_is(kind, "member.subscribe") ||
        (unpack_is(kind, "member.remove-key") && unpack_get(body, "id") == NULL) ||
        (!lacks_power && (unpack_begins(kind, "node.") || unpack_begins(kind, "cluster.")));
    SOMETIMES(sim, lacks_power, power_refused);
    SOMETIMES(sim, unpack_is(kind, "notice.acknowledge") && strcmp(code, "ok") == 0, notices_read);
    SOMETIMES(sim, unpack_is(kind, "meeting.attend") && strcmp(code, "ok") == 0, meeting_attended);
    SOMETIMES(sim, unpack_is(kind, "meeting.write-minutes") && strcmp(code, "ok") == 0,
              minutes_written);
    SOMETIMES(sim, unpack_is(kind, "meeting.take-up") && strcmp(code, "ok") == 0, item_called);
    SOMETIMES(sim, unpack_is(kind, "meeting.open-vote") && strcmp(code, "ok") == 0,
              item_put_to_vote);
    SOMETIMES(sim, unpack_is(kind, "meeting.close") && strcmp(code, "ok") == 0, meeting_closed);
    return is_modelled ? NULL : code;
}

void sim_constitution_plan_leap(struct sim *sim, uint64_t until_ms, uint64_t step_ms)
{
    struct sim_constitution *constitution = sim->constitution;
    if (constitution->wait_ends_ms == 0) {
        constitution->wait_ends_ms = until_ms;
        constitution->wait_step_ms = step_ms;
        constitution->wait_leap_at_ms = sim->now_ms + sim_random_below(&constitution->random, 2500);
    }
}

/* Lets the clocks leap to half a second before the end of a wait. */
static void leap_over_wait(struct sim *sim)
{
    struct sim_constitution *constitution = sim->constitution;
    uint64_t early_ms = sim_wall_ms(sim) + 500;
    if (early_ms < constitution->wait_ends_ms && sim->now_ms >= constitution->wait_leap_at_ms &&
        !sim->faults_over) {
        uint64_t left_ms = constitution->wait_ends_ms - early_ms;
        sim->leap_ms += left_ms < constitution->wait_step_ms ? left_ms : constitution->wait_step_ms;
        constitution->wait_leap_at_ms = sim->now_ms + 400;
        sim_say(sim, "all clocks leap towards the end of a wait");
    }
}

void sim_constitution_run(struct sim *sim)
{
    struct sim_constitution *constitution = sim->constitution;
    sim_enactments_check_new(sim);
    leap_over_wait(sim);
    sim_outage_run(sim);
    if (constitution->call == NULL || sim->now_ms < constitution->leap_at_ms) {
        return;
    }
    const struct sim_poll *poll = constitution->call;
    if ((poll->call == 0 || strcmp(poll->state, "open") == 0) && constitution->leaps < LEAPS &&
        !sim->faults_over) {
        constitution->leaps++;
        sim->leap_ms += SIM_SECOND_CALL_MS;
        sim_count(sim, SIM_clocks_leapt);
        sim_say(sim, "all clocks leap by 30 days, because of poll %s", poll->id);
    }
    constitution->call = NULL;
}

uint64_t sim_constitution_next_enactment(const struct sim *sim)
{
    uint64_t next_ms = UINT64_MAX;
    for (unsigned i = 0; i < sim->constitution->motion_count; i++) {
        const struct sim_motion *motion = &sim->constitution->motions[i];
        if (motion->due_ms != 0 && motion->due_ms < next_ms &&
            (strcmp(motion->kind, "vote") == 0 || strcmp(motion->kind, "enact") == 0)) {
            next_ms = motion->due_ms;
        }
    }
    return next_ms;
}
