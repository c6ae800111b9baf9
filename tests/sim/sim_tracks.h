/* Proposals that move along a track: random commands, and an independent implementation of
 * docs/reference/PROCEDURE.md.
 *
 * The chair creates versions of a track with random steps. Members submit proposals on it, and
 * review, discuss, revise and work at random, even if they have no right to. When a vote begins,
 * the cluster opens its poll, and the outcome moves the proposal. The chair also moves proposals,
 * and opens polls about them beside the track.
 *
 * The model moves each proposal by the commands and timers in the log. Every node must have each
 * proposal in the same step as the model, since the same time (sim_proposal_query.c). This finds
 * timers that ran twice, too early, in the wrong order or never. Each vote must have been opened
 * once, with the same roll, deadline, policy, category and delegations as in the model. */
#ifndef TESTS_SIM_TRACKS_H
#define TESTS_SIM_TRACKS_H

#include <msgpack.h>

#include "sim/sim.h"
#include "sim/sim_model.h"

#define SIM_TRACKS_FROM    4u  /* the first state machine version with tracks */
#define SIM_CORRECTED_FROM 5u  /* the first version in which a revision repeats earlier steps */
#define SIM_VERSIONS       16u /* limit for the versions of all tracks */
#define SIM_STEPS          5u

/* The track with random steps, and the tracks for applications. The steps of the preset
 * SIM_MEMBERSHIP take longer than a run. SIM_JOIN has only a vote. */
#define SIM_TRIP       "trip"
#define SIM_MEMBERSHIP "membership"
#define SIM_JOIN       "join"

enum sim_step_kind {
    SIM_REVIEW,
    SIM_DISCUSSION,
    SIM_VOTE,
    SIM_WORK
};

enum sim_late {
    SIM_REMIND,
    SIM_ESCALATE,
    SIM_RETURN,
    SIM_NEXT
};

struct sim_step {
    char name[SIM_NAME];
    enum sim_step_kind kind;
    enum sim_late late;
    uint64_t within_ms;   /* `at_most` of a discussion, `open_for` of a vote */
    uint64_t at_least_ms; /* discussion only */
    /* review only */
    char by[SIM_NAME];
    uint64_t approvals, objections;
    bool keep_reviews;
    /* vote only. Proposals of `category` have `category_policy`. */
    char policy[SIM_NAME], category[SIM_NAME], category_policy[SIM_NAME];
    char electorate[SIM_NAME];
    struct sim_carrying carrying;
};

/* One version of a track. */
struct sim_track {
    char id[SIM_NAME];
    char category[SIM_NAME]; /* empty: it lists none */
    bool admits;
    struct sim_step steps[SIM_STEPS];
    unsigned step_count;
};

/* After a member has changed, a timer counts the open reviews again, one proposal at a time. */
struct sim_sweep {
    uint64_t timer_ms; /* 0: there is no sweep */
    unsigned next;     /* the proposals before this place are done */
    bool again;        /* a member has changed since the first of them was counted */
};

struct sim_tracks {
    struct sim_track versions[SIM_VERSIONS]; /* of all tracks, oldest first */
    unsigned version_count;
    unsigned asked_versions; /* how many the chair has sent */
    /* The earliest timer that was removed without running, since the last command that runs
     * timers; UINT64_MAX: none. */
    uint64_t overtaken_ms;
    struct sim_sweep sweep;
};

void sim_tracks_open(struct sim *sim);
void sim_tracks_close(struct sim *sim);

/* --- Random commands (sim_track_commands.c) --- */

/* Writes a command about tracks if the chair wants one now. Returns its kind, or NULL. */
const char *sim_tracks_command(struct sim *sim, struct buffer *body);

/* Writes a proposal.review. Returns its kind, or NULL if no proposal is on a track. */
const char *sim_tracks_review(struct sim *sim, struct buffer *body);

/* --- The model (sim_tracks.c). Functions that decide return "?" for any refusal. --- */

/* Decides a track.put by the chair. */
const char *sim_tracks_put(struct sim *sim, const msgpack_object *body);

/* Returns the latest version of the track with this id, or of the track that lists the category if
 * the id is empty. Returns NULL if there is none. */
const struct sim_track *sim_tracks_find(const struct sim *sim, const char *id,
                                        const char *category);

/* Decide a proposal.review by an active member, and a proposal.move by the chair. */
const char *sim_tracks_decide_review(struct sim *sim, struct sim_proposal *proposal,
                                     unsigned author, const msgpack_object *body);
const char *sim_tracks_decide_move(struct sim *sim, struct sim_proposal *proposal,
                                   const msgpack_object *body);

/* Tell the track what has happened to a proposal. They ignore proposals without a track. */
void sim_tracks_submitted(struct sim *sim, struct sim_proposal *proposal);
void sim_tracks_revised(struct sim *sim, struct sim_proposal *proposal);
void sim_tracks_withdrawn(struct sim *sim, struct sim_proposal *proposal);
void sim_tracks_transferred(struct sim *sim, struct sim_proposal *proposal);
void sim_tracks_concern_ended(struct sim *sim, struct sim_proposal *proposal);
void sim_tracks_task_finished(struct sim *sim, struct sim_proposal *proposal);
/* `outcome` is "tied" if another option was chosen. The proposal has its new stage. */
void sim_tracks_decided(struct sim *sim, struct sim_proposal *proposal, const char *outcome);

/* Returns true if the member has reviewed the proposal, in any round. */
bool sim_tracks_has_reviewed(const struct sim_proposal *proposal, unsigned member);

/* Called when a member's status, weight or labels have changed, and after an upgrade. */
void sim_tracks_reviewers_changed(struct sim *sim);

/* Called for each internal command of a batch. */
void sim_tracks_internal_command(struct sim *sim, struct slice bytes);

/* Returns the earliest timer that has not run yet, or UINT64_MAX. */
uint64_t sim_tracks_next(const struct sim *sim);

/* Returns the earliest timer after which the cluster may open a poll, or UINT64_MAX. */
uint64_t sim_tracks_next_vote(const struct sim *sim);

#endif
