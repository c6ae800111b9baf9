/* The beginning and the end of terms. */
#ifndef GOVERNANCE_GROUP_TERM_H
#define GOVERNANCE_GROUP_TERM_H

#include "governance/notice/notice.h"
#include "governance/roster/holder.h"

/* Adds a notice that is worded as the command with the same result. `notice` lacks only the body,
 * which names the group and the members with these ids. */
enum conclave_code holders_add_notice(struct holders *holders, struct notice notice,
                                      msgpack_object *ids, uint32_t count) MUST_USE;

/* Gives the member a new term by the rules of group.elect. May refuse after it has written. */
enum conclave_code holder_elect(struct holders *holders, const struct member *member) MUST_USE;

/* Gives an elected member a seat at stake, if possible their own: at once if it is vacant, has a
 * caretaker or is past its term, and otherwise at the end of that term. The caller has checked
 * status and cap. */
enum conclave_code holder_take_seat(struct holders *holders, const struct member *member,
                                    struct stake *stake) MUST_USE;

/* Offers the seats that fell vacant before STATE_VERSION_6 to their successors. */
enum conclave_code group_terms_upgraded(struct machine_context *context) MUST_USE;

#endif
