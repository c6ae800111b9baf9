/* Answers the parameter `votes_on` of member.get (common/auth/voter_reads.h). */
#ifndef GOVERNANCE_HAS_VOTE_H
#define GOVERNANCE_HAS_VOTE_H

#include "governance/member/member.h"
#include "governance/state/query.h"

/* Writes the pair `has_vote`: whether the subject belongs to an open poll that has the member on
 * its roll. For a member whose reading has ended, it is also true for their own commands and for
 * the result that has ended it. Writes nothing before STATE_VERSION_6. */
enum conclave_code has_vote_write(const struct query *query, const struct member *member,
                                  struct slice subject) MUST_USE;

#endif
