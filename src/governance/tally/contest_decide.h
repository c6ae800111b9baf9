/* Parts of contest_decide that other files of the count also need. */
#ifndef TALLY_CONTEST_DECIDE_H
#define TALLY_CONTEST_DECIDE_H

#include "governance/tally/contest.h"

/* The totals with which the votes of one option are compared. */
struct contest_base {
    uint64_t answered; /* total weight of the voters who answered, without abstentions */
    uint64_t abstained;
    uint64_t roll;
    uint64_t none; /* as in struct contest_sums */
};

/* Returns the total of which an option's votes are a share (approval and score). */
uint64_t contest_base_of(const struct tally_rule *rule, const struct contest_base *base);

/* Returns whether an option with these votes may win (approval and score). */
bool contest_votes_pass(const struct tally_rule *rule, uint64_t votes,
                        const struct contest_base *base);

/* Returns whether an option may win. `preferred` is the weight of the ballots that rank it before
 * `none`, and `against` of those that rank it behind `none`. */
bool contest_beats_none(const struct tally_rule *rule, uint64_t preferred, uint64_t against);

/* Returns the options of the set that have the most votes, or the fewest. */
contest_set contest_extreme(const uint64_t *votes, const contest_set *options, bool most);

#endif
