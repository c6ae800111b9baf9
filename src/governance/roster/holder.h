/* Changes the holders of one group. Each function may refuse after it has written
 * (trial/trial.h). */
#ifndef GOVERNANCE_HOLDER_H
#define GOVERNANCE_HOLDER_H

#include "governance/group/seats.h"

/* A group that is being changed. Its seats are written once, at the end. */
struct holders {
    struct machine_context *context;
    struct group group;
    struct seats seats;
    struct buffer record; /* of the member that holders_find or holders_load has read last */
};

/* Loads the group with its seats, or refuses an unknown name. Call holders_end in any case. */
enum conclave_code holders_begin(struct holders *holders, struct machine_context *context,
                                 struct slice name) MUST_USE;

/* Writes the seats if `code` is OK, and releases the memory. Returns `code` or a failure. */
enum conclave_code holders_end(struct holders *holders, enum conclave_code code) MUST_USE;

/* Load a member by id or by number. The member is valid until the next call of one of them. */
enum conclave_code holders_find(struct holders *holders, struct slice id, struct member *member)
    MUST_USE;
enum conclave_code holders_load(struct holders *holders, uint32_t number, struct member *member)
    MUST_USE;

/* Refuses a member whose status allows no groups. */
enum conclave_code holder_check_status(struct holders *holders, const struct member *member)
    MUST_USE;

/* Refuses if the group has no place for another holder. */
enum conclave_code holders_check_room(struct holders *holders) MUST_USE;

/* Refuses a member who has no room for the group's label, as holder_join would. */
enum conclave_code holder_check_labels(struct holders *holders, const struct member *member)
    MUST_USE;

/* Gives the group's label to the member. Labels that are no groups give way if the list is full.
 * The caller assigns the seat. `change` and `until_ms` are for the event. */
enum conclave_code holder_join(struct holders *holders, const struct member *member,
                               const char *change, uint64_t until_ms) MUST_USE;

/* Make an active holder inactive, and an inactive one active. The seat stays theirs. */
enum conclave_code holder_pause(struct holders *holders, const struct member *member,
                                const char *change) MUST_USE;
enum conclave_code holder_return(struct holders *holders, const struct member *member) MUST_USE;

/* Takes the place and the seat from a holder. A next term stays promised. */
enum conclave_code holder_leave(struct holders *holders, const struct member *member,
                                const char *change) MUST_USE;

/* Changes the group's counters by -1, 0 or 1 for a member. Its bitmap and cap follow `taken`. */
enum conclave_code holder_count(struct machine_context *context, const struct group *group,
                                const struct member *member, int taken, int active) MUST_USE;

/* Sends the event group.changed. */
enum conclave_code holder_changed(struct holders *holders, struct slice member, const char *change,
                                  uint64_t until_ms) MUST_USE;

/* Adds a member by the rules of group.add, or brings an inactive holder back. With `lenient`, the
 * member may be an active holder already. */
enum conclave_code holder_add(struct holders *holders, const struct member *member, bool lenient)
    MUST_USE;

/* Removes a member by the rules of group.remove, also from a promised next term. With `lenient`,
 * the member may have left already. */
enum conclave_code holder_remove(struct holders *holders, const struct member *member,
                                 const char *change, bool lenient) MUST_USE;

/* Adds one member to a group, or removes one, by the rules of group.add and group.remove. The
 * caller has checked the power. No argument may point into the store. */
enum conclave_code group_add_member(struct machine_context *context, struct slice name,
                                    struct slice id) MUST_USE;
enum conclave_code group_remove_member(struct machine_context *context, struct slice name,
                                       struct slice id, bool resigns) MUST_USE;

/* Keeps the groups in step with a member who is about to be written: updates the counters, and
 * takes a member whose status allows no groups out of them, which changes the labels of `after`.
 * `before` is NULL for a new member. Does nothing without a constitution. */
enum conclave_code groups_follow(struct machine_context *context, const struct member *before,
                                 struct member *after) MUST_USE;

#endif
