/* Polls that share a roll.
 *
 * Freezing a roll reads every member and writes a copy of each. Two polls have the same roll if
 * their electorate, veto classes and domains are equal, and no member has changed in between. Then
 * the later poll refers to the earlier roll. Under versions before STATE_VERSION_4, every poll has
 * its own roll.
 */
#ifndef GOVERNANCE_ROLL_SHARE_H
#define GOVERNANCE_ROLL_SHARE_H

#include "governance/poll/poll.h"

/* Returns true for an imported poll that names a class. From STATE_VERSION_4 on, the roll of such a
 * poll has members of any status. */
bool roll_ignores_status(const struct poll *poll);

/* Finds an earlier roll that fits the poll, and sets poll->roll and its sums. Returns NOT_FOUND if
 * the poll needs its own roll. */
enum conclave_code roll_share_find(struct machine_context *context, struct poll *poll) MUST_USE;

/* Makes the poll's new roll available to later polls. */
enum conclave_code roll_share_put(struct machine_context *context, const struct poll *poll)
    MUST_USE;

#endif
