/* An independent implementation of docs/reference/PROTOCOL.md and docs/reference/SEMANTICS.md,
 * which reads only the bytes of log entries. It shares no code with src/governance,
 * src/governance/tally or src/common/codec, and unpacks with msgpack-c. It keeps everything in
 * plain arrays, and counts every tally from the ballots. Every node must give the same results for
 * an index as this model (I2, I6, I9).
 */
#ifndef TESTS_SIM_MODEL_H
#define TESTS_SIM_MODEL_H

#include <msgpack.h>

#include "node/log/log.h"
#include "sim/sim.h"

#define SIM_MEMBERS   40u
#define SIM_KEYS      40u  /* limit for all keys that a member ever has */
#define SIM_POLLS     40u  /* limit for polls opened by the chair */
#define SIM_VOTES     400u /* limit for polls opened by tracks */
#define SIM_ALL_POLLS (SIM_POLLS + SIM_VOTES)
#define SIM_QUESTIONS 3u
#define SIM_PROPOSALS 200u
#define SIM_NAME      32u
#define SIM_LABELS    4u
#define SIM_OPTIONS   4u                /* limit for the options of a question */
#define SIM_PLACES    (SIM_OPTIONS + 1) /* the options, and `none` */
#define SIM_STAGES    (SIM_OPTIONS + 1) /* limit for the stages of an stv count */

#define SIM_ACCESS_KEYS 12u /* limit for all links and spare keys that a member ever has */

#define SIM_NOBODY SIM_MEMBERS /* instead of the number of a member */

struct sim_proposal;
struct sim_step;
struct sim_track;

enum sim_choice {
    SIM_LEFT_OUT,
    SIM_YES,
    SIM_NO,
    SIM_ABSTAIN,
    SIM_SCORE,
    SIM_CHOSEN /* an answer to a question with options */
};

struct sim_share {
    uint64_t numerator, denominator;
};

struct sim_rule {
    bool score;
    bool approval, ranked, stv; /* only for questions with options, like the next four */
    uint64_t most;              /* options on an approval ballot; 0: all */
    bool skip;                  /* options that a ballot does not rank are not compared */
    bool none;                  /* "none of these" can be ranked */
    bool listed;                /* the listed order resolves ties */
    uint64_t min, max;
    char base; /* share of: 'd'ecisive votes, 'c'ast votes, 'e'ligible voters */
    struct sim_share pass;
    bool at_least;
    char quorum; /* 'h'eads, 'w'eight; 0: no quorum */
    struct sim_share quorum_share;
    bool veto, veto_explicit, veto_of_roll;
    char veto_class[SIM_NAME];
    uint64_t veto_score, justification;
    struct sim_share reject, revise;
    bool experts;
    char domain[SIM_NAME];
    uint64_t approvals, objections;
    bool required; /* a rationale is required */
    bool final;
    bool early;
    uint64_t min_open_ms;
};

struct sim_answer {
    enum sim_choice choice;
    uint64_t score;
    bool veto;
    int review; /* 1 approves, -1 objects */
    /* Only for questions with options, by the option's place in the listed order, then `none`.
     * approval: 1 for approved options; score: the scores; ranked and stv: the rank from 1, or 0 */
    uint64_t values[SIM_PLACES];
    bool vetoes[SIM_OPTIONS];
    int reviews[SIM_OPTIONS];
    bool reviewed; /* has a review of an option */
};

struct sim_voter {
    unsigned member;
    uint64_t weight;
    bool elector;
    bool vetoer[SIM_QUESTIONS]; /* is in the class that may veto the question */
    bool expert[SIM_QUESTIONS];
    uint64_t ballots; /* number of accepted ballots */
    bool carried;     /* has no ballot, and the answers are those of the member `carrier` */
    unsigned carrier;
    struct sim_answer answers[SIM_QUESTIONS];
};

struct sim_stage_votes {
    uint64_t votes[SIM_OPTIONS]; /* units of 1/100,000 */
    uint64_t spent, lost;
};

/* The result of a question with options. */
struct sim_contest {
    uint64_t votes[SIM_OPTIONS]; /* approvals, sums of scores or first preferences */
    uint64_t of;
    uint64_t none; /* the weight of the empty approvals, if a winner needs more */
    unsigned removed_leaders;
    bool passes[SIM_OPTIONS];
    unsigned leaders[SIM_OPTIONS], leader_count; /* who has a seat, in the order of election */
    bool tied;                                   /* a seat depends on a tie */
    /* ranked only: how many prefer one option to another, and the order, from 1 */
    uint64_t pairs[SIM_PLACES][SIM_PLACES];
    uint64_t paths[SIM_OPTIONS][SIM_OPTIONS];
    unsigned order[SIM_OPTIONS];
    /* stv only */
    uint64_t quota;
    struct sim_stage_votes stages[SIM_STAGES];
    unsigned stage_count;
};

/* The answers to one question. */
struct sim_answer_sums {
    uint64_t yes[2], no[2], abstain[2], scored[2]; /* heads, weight */
    uint64_t score_sum;
};

/* One question's figures, as in the answer to `tally`. */
struct sim_figures {
    uint64_t ballots, left_out;
    struct sim_answer_sums direct, carried;
    uint64_t heads, weight, veto_class, experts; /* totals of the roll */
    uint64_t support[2], quorum[2], veto[2];
    uint64_t approvals, objections;
    const char *outcome;
    struct sim_contest result; /* only for questions with options */
};

struct sim_moment {
    uint64_t index; /* the first log index with these figures */
    const char *state;
    struct sim_figures figures[SIM_QUESTIONS];
};

/* How a poll counts delegations. */
struct sim_carrying {
    uint64_t steps; /* 0: it does not */
    bool quorum;    /* carried votes count for the quorum */
};

/* Why a delegated vote is lost. */
enum sim_loss {
    SIM_NO_BALLOT,
    SIM_NOT_ON_ROLL,
    SIM_CYCLE,
    SIM_TOO_FAR,
    SIM_REVOKED,
    SIM_LOSSES
};

struct sim_delegation {
    unsigned member, to;                     /* `to` may be SIM_NOBODY */
    char poll[SIM_NAME], category[SIM_NAME]; /* both are empty if it is for all polls */
    uint64_t until_ms;                       /* 0: it does not expire */
};

struct sim_poll {
    char id[SIM_NAME];
    const char *state; /* "open", "closed", "cancelled" */
    uint64_t opened_ms, closes_ms;
    /* Without a constitution (sim_outage.h): */
    uint64_t held_ms; /* an outage keeps it from closing early before this time */
    uint64_t beyond_ms, held_beyond_ms;
    bool by_cluster;  /* it is the vote of a track */
    bool is_bound;    /* it opened under a constitution */
    bool is_audited;  /* only the auditor knows its outcome, and when it ends early */
    bool has_rules_8; /* it opened under version 8 or later */
    bool is_secret;
    bool has_slate;            /* a track's vote on options, whose choices the model ignores */
    uint64_t call;             /* from 2 for a further call on an amendment; otherwise 0 */
    char category[SIM_NAME];   /* empty: none */
    char electorate[SIM_NAME]; /* the class that votes; empty: all members */
    struct sim_carrying carrying;
    uint64_t lost[SIM_LOSSES];
    unsigned question_count;
    char questions[SIM_QUESTIONS][SIM_NAME];
    struct sim_rule rules[SIM_QUESTIONS];
    char policies[SIM_QUESTIONS][SIM_NAME];
    /* by the place of the option, or at place 0 for a question without options; NULL: none */
    struct sim_proposal *proposals[SIM_QUESTIONS][SIM_OPTIONS];
    /* the ids of the options, each one letter, in the listed order; empty: no options */
    char options[SIM_QUESTIONS][SIM_OPTIONS + 1];
    unsigned seats[SIM_QUESTIONS];                   /* only for questions with options */
    unsigned candidates[SIM_QUESTIONS][SIM_OPTIONS]; /* a member's number plus 1; 0: none */
    bool withdrawn[SIM_QUESTIONS][SIM_OPTIONS];
    bool removed[SIM_QUESTIONS][SIM_OPTIONS]; /* the chair revoked the candidate before the close */
    unsigned extensions;
    unsigned char statements[SIM_QUESTIONS][SIM_MEMBERS]; /* by author */
    struct sim_voter voters[SIM_MEMBERS];
    unsigned voter_count;
    struct sim_moment *moments; /* the figures over time */
    size_t moment_count, moment_capacity;
    bool changed;
};

struct sim_key {
    uint8_t bytes[32];
    unsigned number; /* for sim_keys_make */
    bool in_force;
    bool is_older;  /* than the key of the latest granted recovery */
    bool was_taken; /* the chair has removed it, so it still stops recoveries */
};

enum sim_purpose {
    SIM_INVITATION,
    SIM_SIGN_IN_LINK,
    SIM_PASSKEY,
    SIM_CODE,
    SIM_OPEN_LINK,
    SIM_CONFIRMED /* the new key of a recovery */
};

/* A key that signs no ordinary commands. */
struct sim_access {
    uint8_t bytes[32];
    enum sim_purpose purpose;
    uint64_t until_ms;
    bool ended, disputed, was_taken;
    bool is_older;  /* as in struct sim_key, but only for passkeys and codes */
    bool is_closed; /* only open links */
    uint64_t asks_left;
};

struct sim_member {
    char id[SIM_NAME];
    struct sim_key keys[SIM_KEYS]; /* in the order in which the member got them */
    unsigned key_count;            /* 0: the member has not joined */
    struct sim_access access[SIM_ACCESS_KEYS];
    unsigned access_count;
    enum {
        SIM_NO_RECOVERY,
        SIM_RECOVERY_WAITS,
        SIM_RECOVERY_STOPPED
    } recovery;
    uint64_t guarded_until_ms; /* until then, the older keys can stop a granted recovery */
    unsigned older_access;     /* `access_count` at that grant */
    bool join_waits;           /* for a second officer */
    unsigned renames;
    uint64_t weight;
    char classes[SIM_LABELS][SIM_NAME];
    unsigned class_count;
    char roles[SIM_LABELS][SIM_NAME];
    unsigned role_count;
    bool active;
    bool applies; /* is an applicant */
    bool historic;
    bool revoked;
    bool out;          /* by a decision or by leaving, and not revoked: carries no votes */
    bool was_inactive; /* has ever had another status than active or revoked */
};

struct sim_policy {
    char id[SIM_NAME];
    struct sim_rule rule; /* the latest version */
};

enum sim_stage {
    SIM_SUBMITTED,
    SIM_REVISION,
    SIM_VOTING,
    SIM_ACCEPTED,
    SIM_REJECTED,
    SIM_WITHDRAWN
};

enum sim_run_state {
    SIM_ACTIVE,
    SIM_RETURNED,
    SIM_DONE,
    SIM_ENDED_REJECTED,
    SIM_ENDED_WITHDRAWN
};

/* Where a proposal is on its track. */
struct sim_run {
    const struct sim_track *track; /* NULL: `direct`, which has no steps */
    unsigned step;
    enum sim_run_state state;
    const char *stuck; /* why it waits for a chair; empty: it does not */
    bool late;
    uint64_t since_ms;
    uint64_t due_ms, timer_ms;           /* 0: none */
    uint64_t least_ms;                   /* before which a discussion cannot end */
    uint64_t beyond_ms, least_beyond_ms; /* see sim_outage.h */
    uint64_t approved, objected;         /* bit m stands for the review of member m */
};

/* The reviews of a proposal that outlast its present step. */
struct sim_past {
    uint64_t reviewers; /* bit m is set if member m has a review in an earlier round */
    unsigned reached;   /* the furthest step in which it was revised since a chair moved it */
    bool is_kept;       /* that step is an unfinished review which goes on with these reviews: */
    uint64_t approved, objected;
};

struct sim_proposal {
    char id[SIM_NAME], category[SIM_NAME];
    unsigned author;
    uint64_t authors;                   /* bit m is set if member m is or was its author */
    enum sim_stage stage, stage_before; /* now, and before its latest vote */
    const struct sim_poll *poll;        /* of its latest vote, or NULL */
    unsigned question;
    bool rejected_alone;                         /* not as one of several options */
    struct sim_proposal *replaces, *replaced_by; /* or NULL */
    unsigned upheld;                             /* number of failed attempts to replace it */
    bool admits; /* is an application, and has not passed a vote yet */
    struct sim_run run;
    struct sim_past past;
};

/* The decision about a command at a position in the log. */
struct sim_decision {
    uint64_t index;
    uint32_t position;
    uint64_t time_ms;
    uint64_t not_after_ms;
    uint64_t hash;    /* of the command's bytes */
    bool first;       /* false: a copy of an earlier command, with the same answer */
    const char *code; /* "ok", an error code, or "?" for any refusal */
    uint64_t answer_index;
    uint32_t answer_position;
};

/* A stored reply: 1 for each author and nonce that was decided. */
struct sim_kept {
    unsigned author;
    uint8_t nonce[16];
    size_t decision;
};

struct sim_model {
    uint64_t index;
    uint64_t time_ms;
    struct sim_member members[SIM_MEMBERS];
    unsigned member_count;
    unsigned confirmed;         /* new keys that the chair has confirmed */
    unsigned strangers;         /* who have asked to join */
    uint32_t strangers_waiting; /* one bit for each */
    struct sim_policy policies[SIM_MEMBERS];
    unsigned policy_count;
    struct sim_proposal proposals[SIM_PROPOSALS];
    unsigned proposal_count;
    struct sim_poll *polls[SIM_ALL_POLLS];
    unsigned poll_count;
    struct sim_delegation *delegations;
    size_t delegation_count, delegation_capacity;
    struct sim_decision *decisions;
    size_t decision_count, decision_capacity;
    struct sim_kept *kept;
    size_t kept_count, kept_capacity;
    uint64_t commands, refused, ballots; /* as counted by cluster.get */
    unsigned signer;                     /* place of the key that signed the current command */
    uint64_t rules;                      /* the current state machine version */
    uint64_t batch_version;              /* of the current entry */
    bool has_acme, has_proxies;
    uint64_t archive_before; /* entries below this index may be archived; 0: none */
};

void sim_model_open(struct sim *sim);
void sim_model_close(struct sim *sim);

/* Applies the next committed entry. */
void sim_model_entry(struct sim *sim, uint64_t index, const struct log_entry *entry);

/* Returns the decision at a position in the log, or NULL. */
const struct sim_decision *sim_model_decision(const struct sim *sim, uint64_t index,
                                              uint64_t position);

/* Returns the index of the command's first occurrence in the log, or 0. */
uint64_t sim_model_has(const struct sim *sim, uint64_t hash);

struct sim_poll *sim_model_poll(const struct sim *sim, const char *id);

/* Returns the number of the member with this id, or SIM_NOBODY. */
unsigned sim_model_member(const struct sim_model *model, const msgpack_object *id);

void sim_model_set_status(struct sim_member *member, const msgpack_object *status);

/* Puts the members who are active now on the roll of a new poll. */
void sim_model_freeze_roll(struct sim_model *model, struct sim_poll *poll);

/* Adds a poll that has its roll, and takes it over. */
void sim_model_add_poll(struct sim *sim, struct sim_poll *poll);

/* Ends a poll. `state` is "closed" or "cancelled". `early`: it was settled before its deadline. */
void sim_model_end_poll(struct sim *sim, struct sim_poll *poll, const char *state, bool early);

/* Returns true if the member has this class or role. */
bool sim_model_has_label(struct sim_member *member, const char *label);

/* Returns the member's place on the roll of the poll, or NULL. */
const struct sim_voter *sim_model_voter(const struct sim_poll *poll, unsigned member);

/* Opens the poll for the vote step of a proposal's track. Returns NULL if it cannot be opened. */
const struct sim_poll *sim_model_ask(struct sim *sim, struct sim_proposal *proposal,
                                     const struct sim_step *step, const char *policy);

/* --- sim_moments.c: figures over time --- */

/* Counts a poll that the current entry has changed, and stores its figures. */
void sim_model_note_moment(struct sim *sim, struct sim_poll *poll);

/* Returns the poll's figures after the entry `index`, or NULL if the poll did not exist then. */
const struct sim_moment *sim_model_moment(const struct sim_poll *poll, uint64_t index);

/* --- sim_recount.c: counting --- */

void sim_recount(const struct sim_poll *poll, unsigned question, struct sim_figures *figures);

/* Returns true if no further ballot can change the question's outcome. */
bool sim_recount_settled(const struct sim_poll *poll, unsigned question);

#endif
