/* The secret address at which calendar programs fetch a member's calendar (member.subscribe).
 *
 * The state has only the secret's hash, with which gateways compare. The address ends with the
 * device key that has made it, so that a thief keeps nothing once that device is removed. */
#ifndef GOVERNANCE_SUBSCRIPTION_H
#define GOVERNANCE_SUBSCRIPTION_H

#include "governance/member/member.h"
#include "governance/state/query.h"

/* Writes the field `subscription` of member.get, if the member has one that has not ended. */
enum conclave_code subscription_write(const struct query *query, const struct member *member)
    MUST_USE;

#endif
