/* The order in which the options of a question finished, also beyond its winners. */
#ifndef AUDIT_RANKING_H
#define AUDIT_RANKING_H

#include "proof/audit/contest.h"

struct audit_ranking {
    uint8_t order[LIMIT_OPTIONS]; /* all options, the best first; equals in the listed order */
    uint8_t seated;               /* so many of the first have a seat */
    uint8_t tied;                 /* so many of the next tie for the other seats */
    uint8_t passed;               /* so many of the first may win */
};

struct audit_ranking audit_rank(const struct audit_contest *contest,
                                const struct audit_result *result);

#endif
