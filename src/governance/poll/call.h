/* Further calls: votes on an amendment that count only a part of the absent voters. The roll of a
 * question says how large that part is (struct tally_roll). */
#ifndef GOVERNANCE_CALL_H
#define GOVERNANCE_CALL_H

#include "governance/poll/poll.h"

/* What the absent voters did to a vote. */
enum poll_absence {
    ABSENCE_NONE,    /* nothing: the vote passed, or would have failed without them too */
    ABSENCE_DECIDED, /* it would, or might, have passed if quorum and base had not counted them */
    ABSENCE_TOTAL    /* nobody voted */
};

/* Judges the vote of a track that has closed, or is closing. */
enum poll_absence poll_absence(const struct poll *poll);

/* Returns whether a vote that is closing without success might pass in a further call, because
 * that overrules a group (closing/overrule.h). Leaves the poll as it was. */
bool poll_may_overrule(struct poll *poll);

#endif
