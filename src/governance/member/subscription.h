/* The secret address at which calendar programs fetch a member's calendar (member.subscribe).
 *
 * The state has only the secret's hash, with which gateways compare. The address ends with the
 * device key that has made it, so that a thief keeps nothing once that device is removed. From
 * STATE_VERSION_8 on, a recovery ends it too, because the lost device stays in force. */
#ifndef GOVERNANCE_SUBSCRIPTION_H
#define GOVERNANCE_SUBSCRIPTION_H

#include "governance/member/member.h"
#include "governance/state/query.h"

/* Ends the member's address, if there is one. */
enum conclave_code subscription_end(struct machine_context *context, uint32_t member) MUST_USE;

/* Writes the field `subscription` of member.get, if the member has one that has not ended. */
enum conclave_code subscription_write(const struct query *query, const struct member *member)
    MUST_USE;

#endif
