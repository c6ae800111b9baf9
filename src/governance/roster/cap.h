/* The cap of a group limits the number of holders with the same affiliation. Suspended and inactive
 * holders count, because they can come back without a check. Holders without an affiliation do not.
 *
 * A cap refuses additions only. If another change breaks it, nobody is unseated, and all members
 * get a notice. Each group with a cap has one record, which counts its holders by affiliation. */
#ifndef GOVERNANCE_CAP_H
#define GOVERNANCE_CAP_H

#include "governance/roster/holder.h"

/* Reads `cap` from a file into the group: a number, or a text such as "1/3". */
enum conclave_code cap_parse(struct machine_context *context, const msgpack_object *value,
                             struct group *group) MUST_USE;

/* Returns how many holders may share an affiliation, which is at least 1. A fractional cap refers
 * to the seats or, in a group without seats, to the number `holders`. */
uint32_t cap_limit(const struct group *group, uint32_t holders);

/* Sets `broken` to whether some affiliation has more holders than the cap allows. */
enum conclave_code cap_is_broken(struct kv_transaction *transaction, const struct group *group,
                                 bool *broken) MUST_USE;

/* Counts the holders again after an adoption, or removes the counts if the group has no cap. */
enum conclave_code cap_recount(struct machine_context *context, const struct group *group) MUST_USE;

/* Updates the counts after a member has joined or left the group. The caller has already updated
 * the group's own counters. */
enum conclave_code cap_follow_holder(struct machine_context *context, const struct group *group,
                                     const struct member *member, bool joined) MUST_USE;

/* Updates the counts of all groups after a member has changed their affiliation. */
enum conclave_code caps_follow_affiliation(struct machine_context *context,
                                           const struct member *member, uint32_t from, uint32_t to)
    MUST_USE;

/* Refuses to add a member who would break the cap now, or once the successors take over. */
enum conclave_code cap_check_addition(struct holders *holders, const struct member *member)
    MUST_USE;

/* Refuses to elect a member who would break the cap. The holders of the seats at stake do not
 * count, because they leave unless they are elected too. Affiliations are read as of `moment`.
 * `alike` counts other winners with the same affiliation who have no seat yet. */
enum conclave_code cap_check_election(struct holders *holders, const struct member *member,
                                      const struct stake *stake, uint64_t moment, uint32_t alike)
    MUST_USE;

#endif
