/* Works out what each step of a track demands of the members who want a proposal to pass. One such
 * demand, such as "three holders of pmc", is a gate. coalition.c, the only caller, collects the
 * gates along a way through the track, and cover.h finds the fewest members who meet them all.
 *
 * The rules are those of SEMANTICS.md, CONDITIONS.md and REVIEWS.md in docs/reference. */
#ifndef CONSTITUTION_GATES_H
#define CONSTITUTION_GATES_H

#include "client/constitution/coalition.h"
#include "client/words/flow.h"
#include "governance/tally/condition.h"

/* The numbers of the sets of members that every track has. The sets of its steps get the next
 * numbers, and equal sets share one. */
enum gates_set {
    SET_VOTERS = COVER_WEIGHTED, /* the voters of coalition_vote_step, whose weights count */
    SET_MANAGERS,
    SET_AUTHORS,
    SET_ALL,
    SETS_FIXED
};

/* What the members do who do not support the proposal. */
enum gates_mode {
    GATES_UNOPPOSED, /* they do nothing */
    GATES_OPPOSED,   /* they oppose it, but in a review the approvals arrive first */
    GATES_BLOCKED    /* they oppose it, and their objections arrive first */
};

/* The supporters must have this many heads in a set, and this weight in SET_VOTERS. */
struct gate {
    enum coalition_way way;
    uint32_t set;
    uint32_t heads;
    uint64_t weight;
};

#define GATES_MOST (2 * CONDITIONS_MOST + 8)

struct gate_list {
    uint32_t count;
    struct gate all[GATES_MOST];
};

struct gates_condition {
    struct condition parsed;
    uint32_t set;   /* of the members whose answers it counts */
    uint64_t seats; /* 0: as many as the roll has members */
};

struct gates_step {
    struct answer policy;
    uint32_t set; /* its voters, its reviewers, or those whose concerns count */
    uint32_t veto_set, expert_set;
    uint32_t condition_count;
    struct gates_condition conditions[CONDITIONS_MOST];
};

struct gates {
    const struct census *census;
    struct answer track;
    struct flow flow;
    struct gates_step steps[LIMIT_STEPS + 1];
    const uint64_t *sets[COVER_SETS];
    uint64_t lightest[COVER_SETS], heaviest[COVER_SETS]; /* the weights of each set's members */
    uint32_t set_count;
    bool is_exact; /* otherwise some gates are only estimates */

    /* The caller sets these for each author, and each recused member. */
    struct cover_demand total;
    uint32_t author_sets; /* a bitmap; 0 if the author is no member */
};

/* Finds the sets of members that the track's steps name.
 * All memory belongs to the scope of `question->track`. */
void gates_init(struct gates *gates, const struct census *census,
                const struct coalition_question *question);

/* Returns whether a step is a review that can end without any approval. */
bool gates_passes_by_silence(struct answer step);

/* Lists the gates that the supporters must meet, so that the step `index` has this end. */
void gates_of(struct gates *gates, size_t index, const char *end, enum gates_mode mode,
              struct gate_list *list);

#endif
