/* Powers: what a constitution lets members do by hand, and what its tracks let effects do. */
#ifndef GOVERNANCE_POWER_H
#define GOVERNANCE_POWER_H

#include "governance/member/member.h"

enum power {
    POWER_RULES,
    POWER_MEMBERSHIP,
    POWER_REGISTER,
    POWER_GROUP,    /* always for one group */
    POWER_POLLS,    /* for all members, or for one group */
    POWER_MEETINGS, /* likewise */
    POWER_MODERATE,
    POWER_NODES,
    POWER_RECOVER,
    /* From STATE_VERSION_6 on, and only by hand: */
    POWER_DEPART,
    POWER_PRESIDE,
    POWER_MINUTES
};

/* Reads a name such as `polls` or `group:council`. `group` is empty or a part of `name`. Returns
 * false if there is no such power. Does not check that the group exists. */
bool power_parse(struct slice name, enum power *power, struct slice *group);

/* Makes the powers of a file those in force, after groups_adopt. `powers` is the file's map, or
 * NULL. May refuse after it has written (trial/trial.h), and then sets `refused` to the power. */
enum conclave_code powers_adopt(struct machine_context *context, const msgpack_object *powers,
                                struct slice *refused) MUST_USE;

/* Loads the groups that have a power. `group` is empty if the power is not for one group. The
 * slices point into the store. */
enum conclave_code power_groups(struct kv_transaction *transaction, enum power power,
                                struct slice group, struct labels *groups) MUST_USE;

/* Sets `holds` to whether the member may use the power by hand. `polls` includes `polls:G`, and
 * `meetings` includes `meetings:G`. Without a constitution, chairs hold all powers, and operators
 * hold `nodes`. */
enum conclave_code power_holds(struct kv_transaction *transaction, const struct member *member,
                               enum power power, struct slice group, uint64_t now_ms, bool *holds)
    MUST_USE;

/* Refuses the command with NOT_CHAIR unless its author holds the power, or it is an effect that its
 * track allows. If the command succeeds, command.c adds the notice that this use needs. */
enum conclave_code power_require(struct machine_context *context, const struct command *command,
                                 enum power power, struct slice group) MUST_USE;

/* Sets `allowed` to whether power_require would accept the command. Refuses and notes nothing. */
enum conclave_code power_allows(struct machine_context *context, const struct command *command,
                                enum power power, struct slice group, bool *allowed) MUST_USE;

/* Records that a track may use a power, so that refusals can name the track. Call it after
 * powers_adopt, for each item of each track's `may`. Ignores names that are no power. */
enum conclave_code power_note_track(struct machine_context *context, struct slice name,
                                    struct slice track) MUST_USE;

/* Finds the track that power_note_track has recorded for a power. `track` points into the store,
 * or is empty. */
enum conclave_code power_track(struct kv_transaction *transaction, enum power power,
                               struct slice *track) MUST_USE;

/* Writes the names of the powers that the member holds, or that the file gives to the group, as a
 * packed array. */
enum conclave_code powers_write_held(struct kv_transaction *transaction,
                                     const struct member *member, uint64_t now_ms,
                                     struct buffer *answer) MUST_USE;
enum conclave_code powers_write_given(struct kv_transaction *transaction, struct slice group,
                                      struct buffer *answer) MUST_USE;

/* Sets `given` to whether the file gives any power to the group. */
enum conclave_code powers_given(struct kv_transaction *transaction, struct slice group, bool *given)
    MUST_USE;

#endif
