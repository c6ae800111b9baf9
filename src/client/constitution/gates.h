/* Works out what each step of a track demands of a proposal's supporters. One such demand, such as
 * "three holders of pmc", is called a gate. coalition.c combines the gates of the steps.
 *
 * The rules are those of SEMANTICS.md and STEPS.md in docs/reference. */
#ifndef CONSTITUTION_GATES_H
#define CONSTITUTION_GATES_H

#include "client/constitution/coalition.h"
#include "client/words/flow.h"
#include "governance/tally/condition.h"

/* Sets of members are numbered. Every track has these sets. Those that its steps name get the
 * following numbers, and equal sets share a number. */
enum gates_set {
    SET_VOTERS = COVER_WEIGHTED, /* the voters of coalition_vote_step, whose weights count */
    SET_MANAGERS,
    SET_AUTHORS,
    SET_ALL,
    SETS_FIXED
};

/* How all members other than the supporters behave. */
enum gates_mode {
    GATES_HELPED,    /* they do whatever helps most, short of supporting it */
    GATES_UNOPPOSED, /* they do nothing */
    GATES_OPPOSED,   /* they oppose it, but in a review the approvals arrive first */
    GATES_BLOCKED    /* they oppose it, and their objections arrive first */
};

/* The result of missing a gate. */
struct gate_miss {
    enum coalition_way way;
    const char *end; /* how the step ends, as a key of `routes` */
};

/* The supporters must have this many heads in a set, or this weight in SET_VOTERS. */
struct gate {
    struct gate_miss miss;
    uint32_t set;
    uint32_t heads;
    uint64_t weight;
};

#define GATES_MAX (2 * CONDITIONS_MAX + 10)

struct gate_list {
    uint32_t count;
    bool is_complete; /* a missed gate has given the wanted end, so later ones do not matter */
    struct gate all[GATES_MAX];
};

struct gates_condition {
    struct condition parsed;
    uint32_t set;   /* the members whose answers the condition counts */
    uint64_t seats; /* 0: as many as the roll has members */
};

struct gates_step {
    struct answer policy;
    uint32_t set; /* the voters, the reviewers, or the members whose concerns count */
    uint32_t veto_set, expert_set;
    uint32_t condition_count;
    struct gates_condition conditions[CONDITIONS_MAX];
};

struct gates {
    const struct census *census;
    struct answer track;
    struct flow flow;
    struct gates_step steps[LIMIT_STEPS + 1];
    const uint64_t *sets[COVER_SETS];
    uint64_t lightest[COVER_SETS], heaviest[COVER_SETS]; /* a member's weight, in each set */
    uint64_t invitees[COVER_SETS][2]; /* who have not joined: their heads, and their weight */
    uint32_t set_count;
    bool is_exact; /* otherwise some gates are only estimates */

    /* The caller sets these for each author, and each recused member. */
    struct cover_demand total;
    uint32_t author_sets; /* a bitmap of the sets that contain the author */
};

/* Finds the sets of members that the track's steps name, in the scope of `question->track`. */
void gates_init(struct gates *gates, const struct census *census,
                const struct coalition_question *question);

/* Returns whether a step is a review that can end without any approval. */
bool gates_passes_by_silence(struct answer step);

/* Returns whether the vote `index` can pass with more against than for, on a roll of any size. */
bool gates_minority_wins(const struct gates *gates, size_t index);

/* Returns whether abstentions can make a vote fail. */
bool gates_counts_abstentions(const struct gates_step *vote);

/* Returns whether a policy makes an option beat its rivals. */
bool gates_has_rivals(struct answer policy);

/* Lists the gates that the supporters must meet, so that the step `index` ends with `end`. */
void gates_of(struct gates *gates, size_t index, const char *end, enum gates_mode mode,
              struct gate_list *list);

#endif
