/* Admits and changes members. Every such change passes through here, so that the groups, the rolls
 * of open polls, tasks and reviews follow it. The order of these writes must never change. */
#ifndef GOVERNANCE_MEMBER_CHANGE_H
#define GOVERNANCE_MEMBER_CHANGE_H

#include "governance/member/member.h"

/* Admits a member. Sets its number, class set, index and time, writes its records and sends the
 * event. The caller has checked that its id and key are free. Refuses more than LIMIT_MEMBERS with
 * LIMIT_REACHED. A trustee gets no event and no entry for its key. */
enum conclave_code member_insert(struct machine_context *context, struct member *member) MUST_USE;

/* Writes the changes of a member, records them in the groups and on the rolls of open polls, and
 * sends the event. A change of the status may take labels from `after` (groups_follow). */
enum conclave_code member_replace(struct machine_context *context, const struct member *before,
                                  struct member *after) MUST_USE;

/* Writes a new trustee, and sends the event (trustee_apply.c). The caller has checked that its id
 * is free. */
enum conclave_code trustee_insert(struct machine_context *context, struct slice id,
                                  const uint8_t key[MEMBER_KEY_BYTES], uint32_t operator_member)
    MUST_USE;

#endif
