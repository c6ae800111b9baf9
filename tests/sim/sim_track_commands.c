/* Random tracks, reviews and moves, written from docs/reference/PROCEDURE.md. */
#include <stdio.h>

#include "sim/sim_delegation.h"
#include "sim/sim_options.h"
#include "sim/sim_policy.h"
#include "sim/sim_proposals.h"
#include "sim/sim_tracks.h"
#include "sim/sim_write.h"

#define STEPS   4u
#define WELCOME "welcome"

static uint64_t draw(struct sim *sim, uint64_t bound)
{
    return sim_random_below(&sim->track_random, bound);
}

/* --- Tracks --- */

/* Returns a policy for a question without options. It can get a new version before the poll
 * opens. */
static const char *choose_policy(struct sim *sim)
{
    const struct sim_model *model = sim->model;
    const struct sim_policy *policy = &model->policies[draw(sim, model->policy_count)];
    return sim_options_needed(&policy->rule) ? model->policies[0].id : policy->id;
}

static void write_vote(struct sim *sim, struct buffer *body, const char *name)
{
    bool has_policies = draw(sim, 2) == 0;
    bool has_classes = draw(sim, 3) == 0;
    bool has_delegation = draw(sim, 3) != 0;
    codec_write_map(body, 4u + has_policies + has_classes + has_delegation);
    pair(body, "name", name);
    pair(body, "kind", "vote");
    pair(body, "policy", choose_policy(sim));
    pair_number(body, "open_for", 1000 + draw(sim, 3000));
    if (has_policies) {
        const char *category = sim_delegation_category(sim);
        codec_write_text(body, "policies");
        codec_write_map(body, 1);
        pair(body, category, choose_policy(sim));
    }
    if (has_classes) {
        pair_list(body, "classes", "general");
    }
    if (has_delegation) {
        sim_delegation_write(sim, body);
    }
}

/* Writes a review, a discussion or work. Most of them end at their deadline, so that proposals
 * reach the vote within a run. */
static void write_step(struct sim *sim, struct buffer *body, const char *name)
{
    static const char *const lates[] = {"remind", "escalate", "return", "next",
                                        "next",   "next",     "next",   "next"};
    uint64_t kind = draw(sim, 5);
    uint64_t within_ms = 1 + draw(sim, 2000);
    codec_write_map(body, kind == 0 ? 4 : kind < 3 ? 5 : 8);
    pair(body, "name", name);
    pair(body, "late", lates[draw(sim, sizeof lates / sizeof lates[0])]);
    if (kind == 0) {
        pair(body, "kind", "work");
        pair_number(body, "within", within_ms);
    } else if (kind < 3) {
        pair(body, "kind", "discussion");
        pair_number(body, "at_least", draw(sim, within_ms + 1));
        pair_number(body, "at_most", within_ms);
    } else {
        pair(body, "kind", "review");
        pair_number(body, "within", within_ms);
        pair(body, "by", draw(sim, 2) == 0 ? "expert:technical" : "general");
        pair_number(body, "approvals", 1 + draw(sim, 2));
        pair_number(body, "objections", draw(sim, 2));
        pair_flag(body, "keep_reviews", draw(sim, 3) == 0);
    }
}

static const char *write_trip(struct sim *sim, struct buffer *body)
{
    uint32_t steps = 1 + (uint32_t)draw(sim, STEPS);
    uint64_t vote = draw(sim, 8) == 0 ? steps : draw(sim, steps); /* `steps`: there is none */
    codec_write_map(body, 2);
    pair(body, "id", SIM_TRIP);
    codec_write_text(body, "track");
    codec_write_map(body, 2);
    pair_list(body, "categories", "Travel");
    codec_write_text(body, "steps");
    codec_write_array(body, steps);
    for (uint32_t i = 0; i < steps; i++) {
        char name[SIM_NAME];
        (void)snprintf(name, sizeof name, "step-%u", i);
        if (i == vote) {
            write_vote(sim, body, name);
        } else {
            write_step(sim, body, name);
        }
    }
    return "track.put";
}

/* Writes a policy by which one third of the votes is enough. */
static const char *write_welcome(struct buffer *body)
{
    codec_write_map(body, 2);
    pair(body, "id", WELCOME);
    codec_write_text(body, "policy");
    codec_write_map(body, 2);
    pair(body, "method", "yesno");
    codec_write_text(body, "pass");
    codec_write_array(body, 3);
    codec_write_u64(body, 1);
    codec_write_u64(body, 3);
    codec_write_text(body, ">=");
    return "policy.put";
}

/* Writes the track for applications. */
static const char *write_join(struct sim *sim, struct buffer *body)
{
    codec_write_map(body, 2);
    pair(body, "id", SIM_JOIN);
    codec_write_text(body, "track");
    codec_write_map(body, 2);
    pair_flag(body, "admits", true);
    codec_write_text(body, "steps");
    codec_write_array(body, 1);
    codec_write_map(body, 4);
    pair(body, "name", "vote");
    pair(body, "kind", "vote");
    pair(body, "policy", WELCOME);
    pair_number(body, "open_for", 2000 + draw(sim, 4000));
    return "track.put";
}

/* --- Proposals on tracks --- */

static bool is_in_review(const struct sim_proposal *proposal)
{
    const struct sim_run *run = &proposal->run;
    return run->track != NULL && run->state == SIM_ACTIVE &&
           run->track->steps[run->step].kind == SIM_REVIEW;
}

static bool waits(const struct sim_proposal *proposal)
{
    const struct sim_run *run = &proposal->run;
    return run->track != NULL && run->state != SIM_DONE && run->timer_ms == 0 &&
           proposal->stage != SIM_VOTING;
}

const char *sim_tracks_review(struct sim *sim, struct buffer *body)
{
    const struct sim_proposal *proposal = sim_proposal_choose(sim, is_in_review);
    if (proposal == NULL) {
        return NULL;
    }
    buffer_clear(body);
    codec_write_map(body, 3);
    pair(body, "id", proposal->id);
    pair(body, "verdict", draw(sim, 4) == 0 ? "object" : "approve");
    pair(body, "reason", "It is late.");
    return "proposal.review";
}

/* Writes a proposal.move to a random step, which may not exist, or to the end of the track. */
static const char *write_move(struct sim *sim, struct buffer *body,
                              const struct sim_proposal *proposal)
{
    const struct sim_track *track = proposal->run.track;
    uint64_t step = draw(sim, track == NULL ? 1 : track->step_count + 1);
    const char *other = draw(sim, 4) == 0 ? "nowhere" : "done";
    codec_write_map(body, 3);
    pair(body, "id", proposal->id);
    pair(body, "to", track != NULL && step < track->step_count ? track->steps[step].name : other);
    pair(body, "why", "Nobody was there.");
    return "proposal.move";
}

const char *sim_tracks_command(struct sim *sim, struct buffer *body)
{
    struct sim_tracks *tracks = sim->tracks;
    if (sim->model->rules < SIM_TRACKS_FROM || draw(sim, 4) != 0) {
        return NULL;
    }
    bool again = draw(sim, 6) == 0;
    bool may_put = tracks->asked_versions + 1 < SIM_VERSIONS; /* one is the preset */
    buffer_clear(body);
    if (may_put && (again || sim_tracks_find(sim, SIM_TRIP, "") == NULL)) {
        tracks->asked_versions++;
        return write_trip(sim, body);
    }
    if (sim_policy_of(sim->model, slice_of_text(WELCOME)) == NULL) {
        return write_welcome(body);
    }
    if (may_put && sim_tracks_find(sim, SIM_JOIN, "") == NULL) {
        tracks->asked_versions++;
        return write_join(sim, body);
    }
    const struct sim_proposal *proposal = sim_proposal_choose(sim, waits);
    return proposal != NULL && sim_proposals_have_room(sim) ? write_move(sim, body, proposal)
                                                            : NULL;
}
