/* The groups whose holders have rights in a poll under a constitution: those of its electorate, of
 * its vetoes and of its experts. See groups_voting and group_has_say. */
#ifndef GOVERNANCE_ROLL_VOTING_H
#define GOVERNANCE_ROLL_VOTING_H

#include "governance/poll/poll.h"

#define EXPERT_GROUP_BYTES (sizeof LABEL_EXPERT_PREFIX + LIMIT_LABEL_BYTES)

/* Which of the poll's veto classes and domains can vote. The bits are those of a roll_voter. */
struct roll_voting {
    uint64_t veto_mask, expert_mask;
};

/* Returns the name of the group of a domain's experts, written to `bytes`. */
struct slice roll_expert_group(struct slice domain, uint8_t bytes[EXPERT_GROUP_BYTES]);

/* Sets `lapsed` to the first group of the electorate or the policy with a holder whose term is over
 * (groups_lapsed), or empties it. No roll may be built from such a group. `lapsed` may point into
 * `bytes`. */
enum conclave_code roll_voting_lapsed(const struct machine_context *context,
                                      const struct labels *electorate, const struct policy *policy,
                                      uint8_t bytes[EXPERT_GROUP_BYTES], struct slice *lapsed)
    MUST_USE;

/* Removes the groups that cannot vote from poll->electorate, and finds those of the policies that
 * can. If none remains, all members vote on an amendment, and any other poll is refused. Also
 * refuses a poll with a lapsed group. */
enum conclave_code roll_voting_find(struct machine_context *context, struct poll *poll,
                                    struct roll_voting *voting) MUST_USE;

#endif
