/* Finds members' rights in a poll from their groups, and counts the voters of each group.
 *
 * Under a constitution the counts are stored with the roll (record ROLL_GROUPS), because a roll has
 * only the classes of its voters, and a group can be a role. For other rolls a query counts the
 * classes.
 *
 * This runs for every member. So labels are found in a hash table, and sets of labels by a
 * set_reader. Both point into the store, so nothing may be written while the struct is in use. */
#ifndef GOVERNANCE_ROLL_GROUPS_H
#define GOVERNANCE_ROLL_GROUPS_H

#include "governance/member/member_table.h"
#include "governance/poll/poll.h"

/* A member's rights in a poll. */
struct roll_rights {
    bool elector;
    uint64_t veto_mask, expert_mask; /* as in a roll_voter */
};

struct roll_groups;

/* Returns NULL if memory runs out. */
struct roll_groups *roll_groups_new(struct kv_transaction *transaction);
void roll_groups_free(struct roll_groups *groups);

/* Gives these rights to the holders of a group. Call it before roll_groups_enrol. */
enum conclave_code roll_groups_grant(struct roll_groups *groups, struct slice group,
                                     const struct roll_rights *rights) MUST_USE;

/* Adds the rights of the member's groups to `rights`. If the member is then an elector, counts the
 * member in each of these groups. */
enum conclave_code roll_groups_enrol(struct roll_groups *groups, const struct member_row *row,
                                     struct roll_rights *rights) MUST_USE;

/* Packs the counts as an array of {group, heads, weight}, by name. */
void roll_groups_pack(const struct roll_groups *groups, struct buffer *packed);

/* Writes the pair `roll_groups` of an answer. */
enum conclave_code roll_groups_write(struct kv_transaction *transaction, const struct poll *poll,
                                     struct buffer *buffer) MUST_USE;

#endif
