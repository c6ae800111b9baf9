/* The short form of a rule, with which people can check a count: "yes / (yes + no) > 1/2". rule.h
 * has the sentences. A `policy` is a policy map. */
#ifndef WORDS_FORMULA_H
#define WORDS_FORMULA_H

#include "client/words/words.h"

#define FORMULA_TESTS 12u /* four keys of a policy, and eight conditions */

/* A condition of a question, with the numbers of its tally. */
struct formula_test {
    const char *name; /* "quorum", "veto", "condition", "support" or "experts" */
    struct formula_part {
        const char *text; /* "4/5 >= 1/2 of heads" */
        bool holds;
        bool good; /* this part counts in favour of passing the question */
    } parts[2];
    size_t part_count;
    const char *note; /* for example "yes / (yes + no)" */
};

/* Returns a policy on one line: "yes / (yes + no) > 1/2, quorum 1/2 of heads". */
const char *words_formula(struct answer policy);

/* Writes the conditions of a question, in the order in which they are checked. Returns their
 * number. */
size_t words_conditions(struct answer tally, struct formula_test conditions[FORMULA_TESTS]);

/* Returns one of the three message ids, depending on the policy's field `base`. */
const char *words_by_base(struct answer policy, const char *decisive, const char *cast,
                          const char *eligible);

#endif
