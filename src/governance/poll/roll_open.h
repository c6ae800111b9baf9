/* The rolls of open polls, with the number of open polls for each.
 *
 * A change of a member is recorded once for each of these rolls, not for each open poll. Under
 * versions before STATE_VERSION_4, every open poll has its own roll.
 */
#ifndef GOVERNANCE_ROLL_OPEN_H
#define GOVERNANCE_ROLL_OPEN_H

#include "governance/state/context.h"

/* Add or remove an open poll with this roll. */
enum conclave_code roll_open_add(struct machine_context *context, uint32_t roll) MUST_USE;
enum conclave_code roll_open_remove(struct machine_context *context, uint32_t roll) MUST_USE;

/* Adds the rolls of all polls that are open when STATE_VERSION_4 comes into force. */
enum conclave_code roll_open_begin(struct machine_context *context) MUST_USE;

/* Scan the rolls of open polls. roll_open_next returns NOT_FOUND at the end. */
void roll_open_scan(const struct machine_context *context, struct scan *scan);
enum conclave_code roll_open_next(struct machine_context *context, struct scan *scan,
                                  uint32_t *roll) MUST_USE;

#endif
