/* The order in which the options of a question finished, also beyond its winners. */
#ifndef AUDIT_RANKING_H
#define AUDIT_RANKING_H

#include "proof/audit/contest.h"

struct audit_ranking {
    uint8_t order[LIMIT_OPTIONS];  /* all options, the best first; equals in the listed order */
    uint8_t seated;                /* how many options, from the first, have a seat */
    uint8_t tied;                  /* how many options after those tie for the other seats */
    uint8_t passed;                /* how many options, from the first, have enough support */
    uint8_t behind[LIMIT_OPTIONS]; /* for each option: how many others have more votes */
    uint8_t equals[LIMIT_OPTIONS]; /* for each: the first option that no rule tells from it */
};

struct audit_ranking audit_rank(const struct audit_rule *rule, const struct audit_contest *contest,
                                const struct audit_result *result);

#endif
