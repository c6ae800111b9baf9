/* Written minutes: the text that an officer signs about one occurrence of a meeting. A correction
 * is a further revision. The texts are only in the log.
 *
 * The limit is on each writer's revisions in a day. With a limit for the occurrence, one writer
 * could use it up, and nobody could correct the last text. */
#ifndef GOVERNANCE_MINUTES_H
#define GOVERNANCE_MINUTES_H

#include "governance/group/power.h"
#include "governance/meeting/sitting.h"

struct minutes_revision {
    struct slice author;
    uint64_t time_ms;
    uint64_t index; /* of the command in the log */
    uint32_t position;
};

/* Decodes a stored value. The author points into it. */
enum conclave_code minutes_read(struct slice value, struct minutes_revision *revision) MUST_USE;

/* Finds the power that writes this group's minutes: `meetings` unless the file grants `minutes`. */
enum conclave_code minutes_power(struct kv_transaction *transaction, struct slice group,
                                 enum power *power) MUST_USE;

/* Returns the beginning of the last occurrence before `before_ms` that has begun, or 0. */
uint64_t minutes_held_before(const struct meeting *meeting, uint64_t before_ms, uint64_t now_ms);

/* Like sitting_load, but also describes an occurrence that has begun and has no record. */
enum conclave_code minutes_load_sitting(struct kv_transaction *transaction,
                                        const struct meeting *meeting, uint64_t at_ms,
                                        uint64_t now_ms, struct sitting *sitting) MUST_USE;

#endif
