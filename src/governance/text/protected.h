/* The texts that are shown although they are withheld, so that an officer cannot use the power
 * `moderate` against a constitution. Without a constitution there are none, because a chair could
 * as well cancel the vote or change the rules. */
#ifndef GOVERNANCE_PROTECTED_H
#define GOVERNANCE_PROTECTED_H

#include "common/schema/texts.h"
#include "governance/state/machine_types.h"

/* Sets `shown` if the text at `place` belongs to the constitution in force. If the officer `by` has
 * withheld it, and not a vote, also if it is that officer's name, or belongs to an open binding
 * vote, or to an undecided proposal whose effects name that officer or empty one of their groups.
 *
 * From STATE_VERSION_6 on, the protection covers all texts that members are deciding on, whoever
 * has withheld them. Holding up such a proposal instead would give moderators a veto.
 *
 * From STATE_VERSION_8 on, a proposal about the officer stays protected after it is decided, with
 * its earlier revisions and its title in polls, decisions and meetings. */
enum conclave_code protected_text(struct kv_transaction *transaction,
                                  const struct texts_place *place, struct slice by, bool *shown)
    MUST_USE;

#endif
