/* Conditions: comparisons that decide a vote or a review, such as "yes >= 2/3 of yes + no".
 *
 *     SUM (< | <= | > | >=) (NUMBER | SUM | N/D of SUM) [by weight | by affiliation] [else OUTCOME]
 *     SUM = MEASURE [in GROUP] {+ MEASURE [in GROUP]}
 *
 * docs/reference/STEPS.md is the contract. The functions are pure, and the caller supplies the
 * value of each measure. Records keep the text of a condition, so the parser must never reject a
 * text that an earlier release accepted. */
#ifndef TALLY_CONDITION_H
#define TALLY_CONDITION_H

#include "common/base/slice.h"
#include "governance/tally/tally.h"

#define CONDITIONS_MAX       8u   /* conditions of one policy, review or option */
#define CONDITION_TEXT_BYTES 256u /* the longest text */
#define CONDITION_TERMS      4u   /* measures in one sum */
#define CONDITION_NUMBER_MAX UINT64_C(1000000000000000000) /* the highest total of scores */

enum condition_scope {
    CONDITION_OF_VOTE,
    CONDITION_OF_REVIEW /* has no `else` */
};

enum condition_measure {
    /* Of votes: */
    MEASURE_YES,
    MEASURE_NO,
    MEASURE_ABSTAIN,
    MEASURE_VETO,
    MEASURE_SCORE,
    MEASURE_MAX_SCORE,
    MEASURE_PRESENT,
    /* Of both: */
    MEASURE_MISSING,
    MEASURE_ROLL,
    MEASURE_SEATS,
    /* Of reviews: */
    MEASURE_APPROVE,
    MEASURE_OBJECT,
    CONDITION_MEASURES
};

enum condition_unit {
    CONDITION_HEADS,
    CONDITION_WEIGHT,
    /* Distinct affiliations. Members without one count together as one. Each side is then a single
     * measure, so that no affiliation counts twice. `missing` is the number of affiliations from
     * which nobody has answered. */
    CONDITION_AFFILIATIONS
};

enum condition_comparison {
    CONDITION_GREATER = TALLY_GREATER,
    CONDITION_AT_LEAST = TALLY_AT_LEAST,
    CONDITION_LESS,
    CONDITION_AT_MOST
};

struct condition_term {
    enum condition_measure measure;
    struct slice group; /* empty: the whole roll */
};

struct condition_sum {
    uint32_t count;
    struct condition_term terms[CONDITION_TERMS];
};

/* All slices point into the parsed text. */
struct condition {
    struct slice text;
    struct condition_sum left;
    enum condition_comparison comparison;
    struct condition_sum right;     /* without terms if the right side is `number` */
    uint64_t number;                /* at most CONDITION_NUMBER_MAX */
    struct tally_fraction fraction; /* of `right`; 0/0 if the text has none */
    enum condition_unit unit;
    enum tally_outcome outcome; /* if the condition is not met; TALLY_FAILED by default */
};

struct condition_fault {
    uint32_t position; /* of the first wrong byte, from 1 */
    const char *cause; /* a static English phrase; at most 64 bytes, to fit into a refusal */
};

/* Parses a text from outside. Returns false and sets `fault` if it is not a condition. Does not
 * check whether the groups exist. */
bool condition_parse(struct slice text, enum condition_scope scope, struct condition *condition,
                     struct condition_fault *fault) MUST_USE;

/* Returns the value of a term. It is at most CONDITION_NUMBER_MAX. */
typedef uint64_t condition_measure_of(const void *context, const struct condition_term *term,
                                      enum condition_unit unit);

struct condition_figures {
    uint64_t have; /* the left sum */
    uint64_t of;   /* the right sum before the fraction is taken, or the number */
    /* See condition_needs. If `of` is 0, then < and >= with a fraction are never met, and this
     * value is meaningless. */
    uint64_t needs;
    bool met;
};

/* Tests a condition with the values that `measure` returns. Compares exactly, in 128 bits. */
void condition_test(const struct condition *condition, condition_measure_of *measure,
                    const void *context, struct condition_figures *figures);

/* Compares `have` with a fraction of `of`. The comparison >= is false if `of` is 0. The keys
 * `pass`, `quorum` and `veto` of a policy use this function too. */
static inline bool condition_compare(uint64_t have, enum condition_comparison comparison,
                                     struct tally_fraction fraction, uint64_t of)
{
    unsigned __int128 left = (unsigned __int128)have * fraction.denominator;
    unsigned __int128 right = (unsigned __int128)of * fraction.numerator;
    return comparison == CONDITION_GREATER    ? left > right
           : comparison == CONDITION_AT_LEAST ? left >= right && of > 0
           : comparison == CONDITION_LESS     ? left < right
                                              : left <= right;
}

/* Returns the least value that meets > or >= a fraction of `of`, or the greatest for < and <=. */
uint64_t condition_needs(enum condition_comparison comparison, struct tally_fraction fraction,
                         uint64_t of);

/* Returns the term with this index, counting the left side first, or NULL after the last term. */
static inline const struct condition_term *condition_term_at(const struct condition *condition,
                                                             uint32_t index)
{
    uint32_t left = condition->left.count;
    return index < left                            ? &condition->left.terms[index]
           : index - left < condition->right.count ? &condition->right.terms[index - left]
                                                   : NULL;
}

/* Returns the set of measures on both sides, with the bit `1 << measure` for each. */
uint32_t condition_measures(const struct condition *condition);

static inline bool condition_counts(const struct condition *condition,
                                    enum condition_measure measure)
{
    return (condition_measures(condition) >> measure & 1u) != 0;
}

/* Returns whether a term has `in GROUP`. */
bool condition_names_group(const struct condition *condition);

/* Returns the index of a group in a list, or `count` if the list does not have it. */
uint32_t condition_find_group(const struct slice *groups, uint32_t count, struct slice group);

/* Appends the condition's groups to a list, except those that it has already. Returns false if the
 * list would have more than `most`. */
bool condition_add_groups(const struct condition *condition, struct slice *groups, uint32_t *count,
                          uint32_t most);

/* Each returns the word that a condition uses. The units are "heads", "weight" and "affiliation".
 */
const char *condition_measure_name(enum condition_measure measure);
const char *condition_unit_name(enum condition_unit unit);
const char *condition_comparison_name(enum condition_comparison comparison);

#endif
