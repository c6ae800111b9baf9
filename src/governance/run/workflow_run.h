/* A workflow run is the progress of one proposal on its track: the present step, its counts and
 * deadline, and the steps that have ended. Proposals on the track `direct` have none.
 *
 * Lists index the workflow runs, so that a to-do list need not read all proposals: those in review,
 * those that wait for a chair, those that may wait for their author, and open applications.
 */
#ifndef GOVERNANCE_WORKFLOW_RUN_H
#define GOVERNANCE_WORKFLOW_RUN_H

#include "governance/meeting/sitting.h"
#include "governance/proposal/proposal.h"
#include "governance/track/track_store.h"

enum workflow_run_state {
    RUN_ACTIVE = 1,
    RUN_RETURNED, /* waits for a revision */
    RUN_DONE,     /* this and the next two states end the track */
    RUN_REJECTED,
    RUN_WITHDRAWN,
    RUN_POSTPONED /* has no deadlines, until a member starts its track again */
};

/* Why a proposal cannot go forward without a chair, a manager or its author. */
enum workflow_run_stuck {
    STUCK_NOT = 0,
    STUCK_NO_REVIEWERS, /* fewer members may review the proposal than must approve it */
    STUCK_OBJECTIONS,   /* too many objections, but the proposal's stage allows no revision */
    STUCK_NO_POLL,      /* the poll could not be opened */
    STUCK_NO_QUORUM,    /* the poll had no quorum */
    STUCK_CANCELLED,    /* the poll was cancelled */
    STUCK_LATE,         /* the step is late, and its track says `escalate` */
    STUCK_ABSENT,       /* an amendment failed only because members did not vote */
    STUCK_TIED          /* under a constitution: the vote was tied, and no route leads on */
};

/* Why a step ended. */
enum step_end {
    END_NONE = 0, /* it has not ended */
    END_DONE,
    END_LATE,
    END_RETURNED,
    END_REVISED, /* a revision restarted the step */
    END_REJECTED,
    END_MOVED, /* a chair moved the proposal */
    END_WITHDRAWN,
    END_DECIDED,   /* a poll passed before the track came to its vote */
    END_REPEATED,  /* by proposal.repeat */
    END_RESTARTED, /* the track starts again, or a wait that members could not use */
    END_POSTPONED,
    END_CONVENED, /* only in events: a discussion has stopped waiting for its meeting */
    END_ROUTED    /* the step did not succeed, and its route for that case leads to a step */
};

/* Whether a proposal has the floor in a presided meeting (workflow/floor.h). */
enum run_floor {
    FLOOR_NONE,
    FLOOR_HELD,
    FLOOR_VOTING /* it has been put to the vote */
};

enum run_awaits {
    AWAITS_MEETING = 1, /* the step is in the queue for meetings */
    AWAITS_OPENING      /* the vote has the floor, and a member must open it */
};

/* The `least_ms` of a review whose time does not count, because it lacks reviewers. */
#define LEAST_UNKNOWN UINT64_MAX

/* Further calls are counted up to this one, which discounts any weight of absent members. */
#define CALLS_COUNTED 64u

/* The progress of one proposal on its track. The slices point into the store or into a copy of the
 * record. */
struct workflow_run {
    uint32_t number;    /* the proposal's number */
    struct slice id;    /* the proposal's id */
    uint32_t author;    /* member number of the proposal's author */
    struct slice track; /* the track's id */
    uint32_t version;   /* the version of the track that the proposal follows */
    uint8_t state;      /* enum workflow_run_state */
    uint8_t stuck;      /* enum workflow_run_stuck */
    uint8_t lists;      /* bit i: the run is in list i (enum workflow_run_list) */
    uint8_t admits;     /* 1: an application for membership that is not accepted yet */

    /* From STATE_VERSION_6 on (workflow/command/proposal_share.c). */
    uint32_t partner;     /* number of the member who was asked to own it jointly; 0: nobody */
    uint8_t partner_owns; /* 1: that member has accepted */

    /* The present step, or the last one. */
    uint8_t step; /* the step's index in the track */
    uint8_t of;   /* number of steps in the track */
    uint8_t kind; /* enum step_kind */
    uint8_t late; /* 1: the step's time is over */
    struct slice name;
    uint32_t steps; /* steps taken so far, including this one: its number in the history */
    uint64_t since_ms;
    uint64_t due_ms;    /* the step's deadline; 0: none */
    uint64_t timer_ms;  /* when the next timer is due; 0: none is set */
    uint64_t report_ms; /* when the next report on the work is due; 0: none */
    uint64_t asked_ms;  /* when the oldest missing report was due; 0: none is missing */

    /* Only in a review step. */
    struct slice by;
    uint32_t round; /* history number of the step in which the current count of reviews began */
    uint32_t approvals;
    uint32_t needed;
    uint32_t objections;
    uint32_t allowed;

    struct slice poll; /* id of the poll of a vote step; empty: none */

    /* From STATE_VERSION_5 on, for reviews that outlast a revision (`keep_reviews`). */
    uint32_t done;       /* bit i: the proposal has finished step i of this track */
    uint8_t kept_step;   /* the unfinished review in which the proposal was last revised */
    uint32_t kept_round; /* the round with which that review goes on; 0: none */

    /* Only on the tracks of a constitution. */
    uint32_t constitution;   /* the version that the proposal follows; 0: another track */
    uint32_t recused;        /* number of the member who neither reviews nor votes; 0: nobody */
    uint32_t policy_version; /* see placement_policy_version */
    uint8_t waits;           /* 1: the vote waits in the queue of `pool` (workflow_vote.c) */
    uint8_t awaits_meeting;  /* 0, or enum run_awaits (workflow/workflow_meeting.h) */
    uint8_t pool;            /* enum poll_pool */
    uint8_t call;            /* 0, or from 2 on the number of a further call of an amendment */
    uint8_t everybody;       /* 1: nobody voted in a further call, so all active members vote */
    uint8_t open_ballots;    /* 1: a hidden vote on this amendment failed, so the next is open */
    uint32_t restores;       /* the count of restores when the step began */
    /* In a review with `at_least`: the time of the timer that ends its least time, 0 after that
     * timer, or LEAST_UNKNOWN. In a discussion: the end of its latest quiet time, or 0. */
    uint64_t least_ms;
    uint8_t attempts;           /* how often the present step may begin for one revision */
    uint8_t begun[LIMIT_STEPS]; /* how often each step has begun for this revision */
    uint8_t came_by;            /* 1 + the enum route_end that led to the present step; 0: none */
    struct slice last_poll;     /* id of the latest poll whose outcome took a route; empty: none */
    struct slice passed;        /* id of the latest poll that this revision passed; empty: none */

    /* Only where somebody presides (workflow/floor.h). */
    uint8_t floor;             /* enum run_floor */
    struct sitting_id sitting; /* where it has the floor */
    uint64_t floor_ms;         /* since when it has the floor */
    uint64_t carried_ms;       /* it comes first at meetings that begin from then on; 0: at none */

    /* Only for an attached proposal (workflow/attached/attached.h). */
    uint32_t main;          /* the number of its main proposal; 0: it is not attached */
    uint32_t main_revision; /* the revision of the main proposal for which it was written */
    uint32_t sponsors;      /* of an option: how many members approve its newest revision */
    uint32_t nominee;       /* of an option: the number of its candidate; 0: a rival text */
    uint8_t attaches;       /* enum track_attaches; ATTACHES_NONE once it is enacted */
    uint8_t has_turn;       /* 1: its vote may open; workflow/turn.h uses it for the others */
    uint8_t attached_lists; /* bit i: it is in the list i (enum attached_list) */

    /* The check that returned or withdrew the proposal, or refused its poll. Must be the last
     * field, because workflow_run_load does not clear its details. */
    struct refusal why;
};

/* A step that has ended. */
struct past_step {
    uint8_t step; /* the step's index in the track */
    uint8_t end;  /* enum step_end */
    uint64_t since_ms;
    uint64_t until_ms;
    struct slice by;    /* the member who ended the step by hand; empty: none */
    uint64_t why_index; /* log index of the command with that member's reason */
    uint32_t why_position;
    uint8_t cause;  /* 1 + the enum route_end with which it ended; 0: none, or no constitution */
    bool exhausted; /* its route led to a step that had no attempt left */
};

const char *workflow_run_state_name(uint8_t state);

/* Returns whether the member is the proposal's author or its second owner. */
static inline bool workflow_run_is_owner(const struct workflow_run *run, uint32_t member)
{
    return run->author == member || (run->partner_owns != 0 && run->partner == member);
}

/* Returns whether the run is stuck in such a way that a repeat by its author uses an attempt. */
static inline bool workflow_run_repeat_is_attempt(const struct workflow_run *run)
{
    return run->stuck == STUCK_NO_QUORUM || run->stuck == STUCK_TIED;
}

const char *workflow_run_stuck_name(uint8_t stuck); /* NULL for STUCK_NOT */

/* Returns "" for END_NONE. END_ROUTED has the name of its `cause` (struct past_step). */
const char *step_end_name(uint8_t end, uint8_t cause);

/* Loads the workflow run of a proposal. Returns NOT_FOUND if the proposal is on the track `direct`.
 * The slices point into the store, or into `copy` if it is not NULL. */
enum conclave_code workflow_run_load(struct kv_transaction *transaction, uint32_t proposal,
                                     struct buffer *copy, struct workflow_run *run) MUST_USE;

/* A workflow run with its proposal, and the version of the track that it follows. All slices point
 * into the store. */
struct workflow_view {
    struct workflow_run run;
    struct proposal proposal;
    struct track_version version;
};

/* Loads the view of a proposal that is known to have a workflow run. */
enum conclave_code workflow_view_load(struct kv_transaction *transaction, uint32_t proposal,
                                      struct workflow_view *view) MUST_USE;

/* Writes the workflow run, and updates the lists. The slices must not point into the store. */
enum conclave_code workflow_run_save(struct machine_context *context, struct workflow_run *run)
    MUST_USE;

/* Gives the workflow run an author who has no partner, and saves it. */
enum conclave_code workflow_run_transfer(struct machine_context *context, struct workflow_run *run,
                                         uint32_t author) MUST_USE;

/* Sets the candidate of an option. The caller saves the workflow run. */
enum conclave_code workflow_run_nominate(struct machine_context *context, struct workflow_run *run,
                                         uint32_t nominee) MUST_USE;

/* Returns how often the present step can still begin for this revision. */
uint32_t workflow_run_attempts_left(const struct workflow_run *run);

/* Returns whether the proposal is stuck, and its author may send proposal.repeat. */
bool workflow_run_author_repeats(const struct workflow_run *run);

/* Records the version of the track on which the steps up to the number `last` in the history were
 * taken. Called before the workflow run gets another track or version. */
enum conclave_code workflow_run_leave_track(struct machine_context *context,
                                            const struct workflow_run *run, uint32_t last) MUST_USE;

/* Loads the version of the track on which the step with this number in the history was taken. */
enum conclave_code workflow_run_track_at(struct kv_transaction *transaction,
                                         const struct workflow_run *run, uint32_t number,
                                         struct track_version *version) MUST_USE;

/* Sets `is_application` to whether the run is on a track that admits its author, and has not done
 * so. Under a constitution, `admits` is also set for an applicant's other proposals. */
[[nodiscard]] enum conclave_code workflow_run_is_application(struct kv_transaction *transaction,
                                                             const struct workflow_run *run,
                                                             bool *is_application);

/* Write and read a step that has ended. `number` is its place in the history, from 1. */
enum conclave_code past_step_save(struct machine_context *context, uint32_t proposal,
                                  uint32_t number, const struct past_step *past) MUST_USE;
enum conclave_code past_step_load(struct kv_transaction *transaction, uint32_t proposal,
                                  uint32_t number, struct past_step *past) MUST_USE;

enum workflow_run_list {
    LIST_FLOOR,   /* workflow runs that have the floor at a meeting */
    LIST_REVIEWS, /* active workflow runs in a review */
    LIST_STUCK,   /* active workflow runs that wait for a chair */
    LIST_AUTHOR, /* for each author: workflow runs that wait for a revision, are postponed, are in a
                    work step, or are stuck or in a late review under a constitution */
    LIST_APPLICATIONS, /* for each author: open applications */
    LIST_OPEN, /* active and returned workflow runs, by id; read by query/proposal/underway.c */
    LIST_DISCUSSIONS, /* active workflow runs in a discussion, if saved under STATE_VERSION_5 */
    /* Active nominations of another member than their author, and workflow runs that may wait for
     * their `partner`. They are stored in that member's LIST_AUTHOR, so that a to-do list needs no
     * further scan. */
    LIST_NOMINEE
};

/* Start a scan of one of the lists except LIST_OPEN and LIST_NOMINEE, and read its next workflow
 * run. workflow_run_next returns NOT_FOUND at the end. For LIST_AUTHOR and LIST_APPLICATIONS,
 * `author` is a member number, or 0 for all authors. For other lists it is 0. */
void workflow_run_scan(struct scan *scan, enum workflow_run_list list, uint32_t author);
enum conclave_code workflow_run_next(struct kv_transaction *transaction, struct scan *scan,
                                     struct workflow_run *run) MUST_USE;

#endif
