/* The groups of a constitution. A group is a class or role that the file lists, and its holders
 * are the active members who have this label.
 *
 * In a list of groups, `members` stands for all active members, and `applicants` for all
 * applicants. An empty list includes nobody. */
#ifndef GOVERNANCE_GROUP_H
#define GOVERNANCE_GROUP_H

#include "governance/member/member.h"

#define GROUP_MEMBERS    "members"
#define GROUP_APPLICANTS "applicants"
#define GROUP_AUTHOR     "author" /* only in `managers` */

/* Makes the groups of a file the groups in force: creates, changes and removes groups. `groups` is
 * the file's map, or NULL. head.constitution is already the new version. May refuse after it has
 * written (state/trial.h), and then sets `refused` to the name of the group. */
enum conclave_code groups_adopt(struct machine_context *context, const msgpack_object *groups,
                                struct slice *refused) MUST_USE;

/* Sets `exists` to whether the constitution in force has this group. */
enum conclave_code group_exists(struct kv_transaction *transaction, struct slice name, bool *exists)
    MUST_USE;

/* Sets `included` to whether the member belongs to one of the groups at log time `now_ms`. */
enum conclave_code groups_include(struct kv_transaction *transaction, const struct labels *groups,
                                  const struct member *member, uint64_t now_ms, bool *included)
    MUST_USE;

/* Copies to `voting` those groups that can vote and review: they exist, and have holders, in more
 * than half of their seats if they have seats. The slices are those of `groups`. */
enum conclave_code groups_voting(struct kv_transaction *transaction, const struct labels *groups,
                                 uint64_t now_ms, struct labels *voting) MUST_USE;

/* Counts the members who belong to one of the groups, and stops at `most`. */
enum conclave_code groups_count(struct kv_transaction *transaction, const struct labels *groups,
                                uint64_t now_ms, uint32_t most, uint32_t *count) MUST_USE;

/* Sets `lapsed` if a term in one of the groups is over, and its timer has not run yet. The labels
 * of the members are then outdated, so no roll may be built from them. */
enum conclave_code groups_lapsed(struct kv_transaction *transaction, const struct labels *groups,
                                 uint64_t now_ms, bool *lapsed) MUST_USE;

#endif
