/* Records which holders are inactive, and how many votes each active holder has missed.
 *
 * An inactive holder keeps the seat, but loses the group's label. So rolls, reviews and powers need
 * no rule of their own for inactivity. Only this record, the group's bitmap of holders and its
 * count of taken seats still include the member. */
#ifndef GOVERNANCE_ABSENCE_H
#define GOVERNANCE_ABSENCE_H

#include "governance/group/group_record.h"

struct absence {
    uint8_t inactive;
    uint32_t missed;   /* the number of votes that the holder has missed in a row */
    uint64_t since_ms; /* when the first missed vote opened, or when the holder became inactive */
    uint64_t until_ms; /* the deadline of the last missed vote */
};

/* Loads the record, which is all zeros if the holder is active and took part in the last vote. */
enum conclave_code absence_load(struct kv_transaction *transaction, const struct group *group,
                                uint32_t member, struct absence *absence) MUST_USE;
enum conclave_code absence_save(struct machine_context *context, const struct group *group,
                                uint32_t member, const struct absence *absence) MUST_USE;

/* Returns whether the holder must become inactive, by the group's `inactive_after`. */
bool absence_is_too_long(const struct group *group, const struct absence *absence);

/* Remove the record of one member, or all records of the group. */
enum conclave_code absence_clear(struct machine_context *context, const struct group *group,
                                 uint32_t member) MUST_USE;
enum conclave_code absences_clear(struct machine_context *context, const struct group *group)
    MUST_USE;

/* Resets the counts of missed votes in a group. Inactive holders stay inactive. */
enum conclave_code absences_reset_missed(struct machine_context *context, const struct group *group)
    MUST_USE;

/* Sets `has_place` to whether the member is a holder, also a suspended or an inactive one. */
enum conclave_code group_has_place(struct kv_transaction *transaction, const struct group *group,
                                   const struct member *member, bool *has_place) MUST_USE;

/* Writes the names of the groups in which the member is inactive, as a packed array. */
enum conclave_code absences_write_inactive(struct kv_transaction *transaction, uint32_t member,
                                           struct buffer *answer) MUST_USE;

#endif
