/* Decides whose reading of a private group has ended with their membership. Nodes, gateways and
 * mailers all follow reading_has_ended, and common/auth/voter_reads.h lists what remains.
 *
 * The status does not tell it, because a retired member may be a reader who never belonged to the
 * group, and a refused applicant is still an applicant. So from STATE_VERSION_8 on, the end of a
 * membership and a refusal each leave a mark. No command is decided by these marks. */
#ifndef GOVERNANCE_READING_H
#define GOVERNANCE_READING_H

#include "governance/member/member.h"

/* The values are the last part of a key in KEY_MEMBER_LEFT. */
enum reading_mark : uint8_t {
    READING_WAS_MEMBER = 1, /* ends the reading of a retired member */
    READING_WAS_REFUSED     /* ends that of an applicant too, even one who applies again */
};

/* Sets `is_former` to whether the member is revoked, or has a mark that applies to their status.
 * Sets `proposal`, unless it is null, to the number of the proposal that has decided it, or 0. */
[[nodiscard]] enum conclave_code reading_is_former(struct kv_transaction *transaction,
                                                   const struct member *member, bool *is_former,
                                                   uint32_t *proposal);

/* Sets `has_ended` to whether the group is private, and a retired member or an applicant is a
 * former one. A constitution with `leavers_read: true` excepts all but those who were refused. */
[[nodiscard]] enum conclave_code reading_has_ended(struct kv_transaction *transaction,
                                                   const struct member *member, bool *has_ended);

/* Sets `came` to whether the member was invited, or has asked to join through an open link. */
[[nodiscard]] enum conclave_code reading_came_to_join(struct kv_transaction *transaction,
                                                      const struct member *member, bool *came);

/* The functions below do nothing before STATE_VERSION_8. */

/* Removes the ids of other members from the refusal in `context`, if the reading of the refused
 * command's author has ended. Otherwise "comment 7 is by ada" would tell who writes what. */
[[nodiscard]] enum conclave_code reading_hide_members(struct machine_context *context,
                                                      uint32_t author);

/* Stores a mark. `proposal` is the number of the proposal that has decided it, or 0. */
[[nodiscard]] enum conclave_code reading_mark(struct machine_context *context, uint32_t member,
                                              enum reading_mark mark, uint32_t proposal);

/* Adds the proposal to the mark of a member whom its effect has just retired or revoked. */
[[nodiscard]] enum conclave_code reading_note_proposal(struct machine_context *context,
                                                       uint32_t member, uint32_t proposal);

/* Updates the marks for a change of status. Call it while `before` is on the list of applicants. */
[[nodiscard]] enum conclave_code reading_follow_status(struct machine_context *context,
                                                       const struct member *before,
                                                       const struct member *after);

/* Records that an application of this member was rejected. */
[[nodiscard]] enum conclave_code reading_refuse(struct machine_context *context, uint32_t member,
                                                uint32_t proposal);

/* Stores whether the constitution in force has `leavers_read: true`. */
[[nodiscard]] enum conclave_code reading_follow_constitution(struct machine_context *context);

/* Finds the log entry in which `conclave constitution found` has retired this member, or 0. Such a
 * founder keeps reading, because the group's services may run with the founder's key. */
[[nodiscard]] enum conclave_code reading_find_handover(struct kv_transaction *transaction,
                                                       struct slice member, uint64_t *index);

/* Lets a member who has just left keep reading, if that was the founder's handover. */
[[nodiscard]] enum conclave_code reading_spare_founder(struct machine_context *context,
                                                       const struct member *member);

#endif
