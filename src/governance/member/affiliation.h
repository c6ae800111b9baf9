/* The affiliations of members, such as their employers. They exist only under a constitution.
 *
 * Each affiliation has a number. Spellings that differ only in spaces, or in the case of Latin,
 * Greek or Cyrillic letters, have the same number.
 *
 * A "moment" is a value of the counter head.member_changes, which each declaration raises. All
 * declarations are kept, by member and moment. So a poll or review freezes the affiliations of all
 * its members by storing only the moment at which it began. */
#ifndef GOVERNANCE_AFFILIATION_H
#define GOVERNANCE_AFFILIATION_H

#include "governance/state/context.h"

#define AFFILIATION_NOW UINT64_MAX /* the moment of the latest declarations */

struct affiliation {
    uint32_t number;          /* from 1; 0: the member has none */
    uint64_t locked_until_ms; /* until then only an effect changes it */
    struct slice text;        /* as the member spelled it; points into the store */
};

/* Returns the present moment. Later declarations do not change the affiliations at this moment. */
static inline uint64_t affiliation_moment(const struct machine_context *context)
{
    return context->head.member_changes;
}

/* Loads the affiliation that the member had at a moment, with one seek. */
enum conclave_code affiliation_load(struct kv_transaction *transaction, uint32_t member,
                                    uint64_t moment, struct affiliation *affiliation) MUST_USE;

/* Finds the number of an affiliation, and assigns one if it is new. An empty text has number 0. */
enum conclave_code affiliation_number(struct machine_context *context, struct slice text,
                                      uint32_t *number) MUST_USE;

/* Stores the member's new affiliation, and begins a new moment. */
enum conclave_code affiliation_save(struct machine_context *context, uint32_t member,
                                    const struct affiliation *affiliation) MUST_USE;

#endif
