/* Finds the fewest members who fill a number of places in each of several sets, and have a total
 * weight in the first set.
 *
 * This is weighted set multicover, which is NP-hard. But members who are in the same sets differ
 * only in weight, and a constitution has few such kinds. The search is a branch and bound over how
 * many members each kind gives, the heaviest first. It branches only on kinds that are in several
 * sets besides the first, because a greedy choice is optimal for the others. If the budget runs
 * out, the result is still a valid choice, but a smaller one may exist. */
#ifndef CONSTITUTION_COVER_H
#define CONSTITUTION_COVER_H

#include "client/constitution/census.h"

#define COVER_SETS     24u
#define COVER_WEIGHTED 0u         /* the set whose weight counts */
#define COVER_NONE     UINT32_MAX /* no kind, or no number of members is enough */

/* Members who are in the same sets. */
struct cover_kind {
    uint32_t sets; /* a bitmap */
    uint32_t count;
    uint32_t *ranks; /* ascending */
    uint64_t *sums;  /* sums[n] is the weight of the first n members */
    /* The position of a member who takes no part, or COVER_NONE. The caller may set it. */
    uint32_t absent;
};

struct cover {
    const struct census *census;
    struct cover_kind *kinds;
    uint32_t kind_count;
    uint64_t budget;                  /* how many more times the search may look at a kind */
    bool is_exact;                    /* the budget has been enough so far */
    uint32_t *taken, *limits, *trial; /* of the search: a number for each kind */
};

struct cover_demand {
    uint32_t heads[COVER_SETS];
    uint64_t weight;
};

/* Sorts the members into kinds. An unused set is NULL. Returns false if memory runs out. */
bool cover_init(struct cover *cover, struct scope *scope, const struct census *census,
                const uint64_t *const sets[COVER_SETS], uint64_t budget) MUST_USE;

static inline bool cover_is_in(const struct cover_kind *kind, uint32_t set)
{
    return (kind->sets >> set & 1u) != 0;
}

static inline uint32_t cover_present(const struct cover_kind *kind)
{
    return kind->count - (kind->absent != COVER_NONE);
}

/* Returns the heads of all sets and the weight of the first, without absent members. */
struct cover_demand cover_total(const struct cover *cover);

/* Returns the fewest members who meet the demand and include one of the kind `first`, unless that
 * is COVER_NONE. Returns `known` if that is not more, or if no members can meet the demand. */
uint32_t cover_fewest(struct cover *cover, const struct cover_demand *demand, uint32_t first,
                      uint32_t known);

/* Like cover_fewest, but one member of the kind `spared` is not available, unless that is
 * COVER_NONE. */
uint32_t cover_fewest_without(struct cover *cover, const struct cover_demand *demand,
                              uint32_t spared, uint32_t known);

/* Charges the budget for one look at all kinds. Returns false if it has run out. */
bool cover_spend(struct cover *cover) MUST_USE;

#endif
